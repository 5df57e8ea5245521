"""The colleague's access to the nodes of each provider: a shell, systemctl or kubectl."""

import base64
import contextlib
import copy
import subprocess
from abc import ABC, abstractmethod
from collections.abc import Iterator
from pathlib import Path

import yaml

from tests.chaos.hosts import HostStage
from tests.chaos.kube import KubeStage
from tests.chaos.stage import Stage
from tests.labs.hosts.clusters import UNIT
from tests.support.tools import etcd, release
from tests.support.waiting import wait_until

Settings = dict[str, str | bool]


class Site(ABC):
    """The nodes as they were configured before the incident."""

    def __init__(self, stage: Stage, token: str) -> None:
        self.stage = stage
        self.token = token
        self.peer_urls = {member["name"]: member["peerURLs"][0] for member in stage.members()}
        self.names = sorted(self.peer_urls)
        self.can_run_alone = self.names
        self.restore_tool = "etcdctl" if stage.version.startswith("3.4") else "etcdutl"

    @abstractmethod
    def start(self, names: list[str], settings: Settings) -> None:
        """Put the configuration back, with these changes, and start the nodes that do not run."""

    @abstractmethod
    def stop_all(self) -> None:
        """Stop etcd everywhere."""

    @abstractmethod
    def disks(self, snapshot: Path) -> contextlib.AbstractContextManager[str]:
        """Let `run` reach the data of the stopped nodes, and yield the path of the snapshot there."""

    @abstractmethod
    def run(self, name: str, *argv: str) -> str:
        """Run a command at a node's data, and return its output."""

    @abstractmethod
    def data_dir(self, name: str) -> str:
        """Return the path of a node's data for `run`."""


def site_of(stage: Stage) -> Site:
    if isinstance(stage, KubeStage):
        return KubeSite(stage)
    if isinstance(stage, HostStage):
        return HostSite(stage)
    return LocalSite(stage)


def _flags(settings: Settings) -> list[str]:
    return [f"--{name}={value}" for name, value in settings.items()]


class LocalSite(Site):
    """Uses the provider only as a service manager, below its checks."""

    def __init__(self, stage: Stage) -> None:
        self._cluster = stage.provider._cluster
        super().__init__(stage, self._cluster.spec.token)
        self.restore_tool = str(etcd(stage.version, self.restore_tool))
        self._file = self._cluster.directory / "cluster.json"
        self._configuration = self._file.read_text()

    def start(self, names: list[str], settings: Settings) -> None:
        for node in self.stage.provider.nodes():
            if node.name not in self.names:
                self.stage.halt(node.name)

        self._file.write_text(self._configuration)
        for name in names:
            if not self.stage.node(name).pid:
                argv = [*self._cluster.command(name), *_flags(settings)]
                self._cluster.node(name).start(argv, release(self.stage.version))

    def stop_all(self) -> None:
        for node in self.stage.provider.nodes():
            self.stage.provider.lifecycle.plan_stop(node.name, 60).run()

    def disks(self, snapshot: Path) -> contextlib.AbstractContextManager[str]:
        return contextlib.nullcontext(str(snapshot))

    def run(self, name: str, *argv: str) -> str:
        return subprocess.run(argv, capture_output=True, text=True, check=True).stdout

    def data_dir(self, name: str) -> str:
        return str(self._cluster.directory / name)


class HostSite(Site):
    """Three hosts with a systemd unit."""

    UNIT_FILE = "/etc/systemd/system/kvstore.service"

    def __init__(self, stage: HostStage) -> None:
        super().__init__(stage, "lab")
        self._lab = stage.lab
        self._cluster = stage.cluster
        self.restore_tool = f"/opt/etcd/{self.restore_tool}"

    def start(self, names: list[str], settings: Settings) -> None:
        for name in names:
            flags = _flags(self._cluster.settings(self._lab[name]) | settings)
            self.run(name, "rm", "-rf", self.UNIT_FILE, f"{self.UNIT_FILE}.d")
            self._lab[name].write(self.UNIT_FILE, UNIT.format(flags=" ".join(flags)))
            self.run(name, "systemctl", "enable", "kvstore")
            self.run(name, "systemctl", "reset-failed")
        for name in names:
            self.run(name, "systemctl", "start", "--no-block", "kvstore")

    def stop_all(self) -> None:
        for machine in self._lab.hosts:
            machine.run("systemctl", "stop", "kvstore", check=False)

    def disks(self, snapshot: Path) -> contextlib.AbstractContextManager[str]:
        for machine in self._lab.nodes:
            machine.run("sh", "-c", "base64 -d >/root/nightly.db", stdin=_encoded(snapshot))
        return contextlib.nullcontext("/root/nightly.db")

    def run(self, name: str, *argv: str) -> str:
        return self._lab[name].run(*argv)

    def data_dir(self, name: str) -> str:
        return self._cluster.data_of(self._lab[name])


class KubeSite(Site):
    """A StatefulSet. The lab has one machine, so one pod can mount all volumes."""

    POD = "repair"

    def __init__(self, stage: KubeStage) -> None:
        super().__init__(stage, stage.place.name)
        self._place = stage.place
        self.can_run_alone = self.names[:1]
        applied = self._place.run("apply", "view-last-applied", "statefulset/etcd")
        self._statefulset = yaml.safe_load(applied)
        self._config = yaml.safe_load(self._place.run("apply", "view-last-applied", "configmap/etcd-config"))

    def start(self, names: list[str], settings: Settings) -> None:
        for name in names:
            original = yaml.safe_load(self._place.etcd_file(name, self.names))
            self._config["data"][f"{name}.yaml"] = yaml.safe_dump(original | settings)
        statefulset = copy.deepcopy(self._statefulset)
        statefulset["spec"]["replicas"] = self.names.index(names[-1]) + 1
        self._place.apply([self._config, statefulset])

    def scale(self, replicas: int) -> None:
        self._place.scale("etcd", replicas)

    def delete(self) -> None:
        """Delete the StatefulSet with its annotations and pods. The volumes stay."""
        self._place.run("delete", "statefulset/etcd")
        self._wait_until_stopped()

    def stop_all(self) -> None:
        self.scale(0)
        self._wait_until_stopped()

    def _wait_until_stopped(self) -> None:
        wait_until(lambda: self._place.pods().keys().isdisjoint(self.names), "the pods are gone", 120, 0.5)

    @contextlib.contextmanager
    def disks(self, snapshot: Path) -> Iterator[str]:
        place = self._place
        spec = self._statefulset["spec"]
        existing = {claim["metadata"]["name"] for claim in place.get("pvc")["items"]}
        for name in self.names:
            if f"data-{name}" not in existing:
                claim = {
                    "apiVersion": "v1",
                    "kind": "PersistentVolumeClaim",
                    "metadata": {"name": f"data-{name}"},
                }
                place.apply([spec["volumeClaimTemplates"][0] | claim])

        container = {
            "name": "tools",
            "image": spec["template"]["spec"]["containers"][0]["image"],
            "command": ["sleep", "3600"],
            "volumeMounts": [{"name": name, "mountPath": f"/{name}"} for name in self.names],
        }
        pod = {
            "containers": [container],
            "volumes": [{"name": n, "persistentVolumeClaim": {"claimName": f"data-{n}"}} for n in self.names],
            # The restore resolves the peer URLs, and a stopped pod has no DNS record.
            "hostAliases": [{"ip": "127.0.0.1", "hostnames": [place.host(name) for name in self.names]}],
            "terminationGracePeriodSeconds": 0,
        }
        backup = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "backup"}}
        backup["binaryData"] = {"nightly.db": _encoded(snapshot)}
        pod["volumes"].append({"name": "backup", "configMap": {"name": "backup"}})
        container["volumeMounts"].append({"name": "backup", "mountPath": "/backup"})

        place.apply(
            [backup, {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": self.POD}, "spec": pod}]
        )
        wait_until(lambda: self.POD in place.ready(), "the repair pod runs", 120, 0.5)
        yield "/backup/nightly.db"
        place.delete_pods(self.POD)

    def run(self, name: str, *argv: str) -> str:
        return self._place.run("exec", self.POD, "--", *argv)

    def data_dir(self, name: str) -> str:
        return f"/{name}/data"


def _encoded(file: Path) -> str:
    return base64.b64encode(file.read_bytes()).decode()
