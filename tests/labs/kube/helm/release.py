"""A release that the real Helm installs, and the checks that must pass after every action."""

import shutil
import subprocess
import time
from pathlib import Path

import pytest
import yaml

from tests.cli.command import Cli
from tests.labs.kube import settings
from tests.labs.kube.helm.build import VARIANTS, helm_binary
from tests.labs.kube.helm.client import ServiceClient
from tests.support.releases import BUILT
from tests.support.waiting import wait_until

NAME = "db-etcd"
PASSWORD = "root-password-of-the-test"
VOLUMES = 12
TIMEOUT = 900
"""Seconds for a command or a rollout."""


def variants(*, in_ci=None):
    """Return all variants as test parameters. The others are marked as long."""
    return [pytest.param(name, marks=() if name == in_ci else pytest.mark.long) for name in VARIANTS]


class HelmRelease:
    """The release ``db``, and an etcdtui with the default profile ``db`` for it."""

    def __init__(self, place, root):
        self.place = place
        self.root = root
        self.lab = settings.from_environment()
        self.cli = Cli(root, timeout=TIMEOUT)

    def source(self, variant, version):
        """Return the chart and its values for one of `build.VARIANTS`."""
        image = {"repository": f"localhost/{variant}/etcd", "tag": f"{version}-r1"}
        return Path(__file__).with_name("chart"), {"like": 12 if variant == "probing" else 8, "image": image}

    def install(self, variant, replicas=3, *flags, etcd="3.5"):
        """Install the chart and wait for its pods. Authentication is on, except in Milvus's variant."""
        self.password = "" if variant == "staying" else PASSWORD
        self.client = ServiceClient(self.place.name, NAME, self.password)
        self.chart, values = self.source(variant, BUILT[etcd])
        (self.root / "values.yaml").write_text(yaml.safe_dump(values))
        self._create_volumes()
        self._write_profile()
        own = f"replicaCount={replicas},persistence.storageClass={self.place.name}"
        auth = f"auth.rbac.create={bool(self.password)},auth.rbac.rootPassword={self.password}"
        self.helm(
            "install", "db", self.chart, "-f", self.root / "values.yaml", "--set", f"{own},{auth}", *flags
        )
        self.wait_ready(replicas)
        with self.client.writing():
            return self

    def _write_profile(self):
        kube = self.place.kube
        profile = {"kind": "kube", "kubeconfig": kube.kubeconfig, "namespace": self.place.name, "timeout": 4}
        if self.password:
            file = self.root / "password"
            file.touch(0o600)
            file.write_text(self.password)
            profile |= {"user": "root", "password_file": str(file)}
        self.cli.config(yaml.safe_dump({"profiles": {"db": {**profile, "context": kube.context}}}))

    def _create_volumes(self):
        """Create ``local`` volumes, because ``fsGroup`` does not apply to the default StorageClass."""
        owner, volumes = self.place.name, []
        on_any_node = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "Exists"}]}
        for name in (f"{owner}-{number}" for number in range(VOLUMES)):
            (self.lab.state_dir / "volumes" / owner / name).mkdir(parents=True)
            spec = {
                "storageClassName": owner,
                "capacity": {"storage": "10Gi"},
                "accessModes": ["ReadWriteOnce"],
                "local": {"path": f"/tmp/hostpath_pv/{owner}/{name}"},
                "nodeAffinity": {"required": {"nodeSelectorTerms": [on_any_node]}},
            }
            metadata = {"name": name, "labels": {"test": owner}}
            volumes.append(
                {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": metadata, "spec": spec}
            )
        self.place.apply(volumes)

    def delete_volumes(self):
        self.place.kube.run("delete", "pv", "-l", f"test={self.place.name}", "--wait=false")
        shutil.rmtree(self.lab.state_dir / "volumes" / self.place.name, ignore_errors=True)

    def volume(self, pod):
        """Return the directory on this machine that a pod mounts at /bitnami/etcd."""
        name = self.place.get("pvc", f"data-{pod}")["spec"]["volumeName"]
        return self.lab.state_dir / "volumes" / self.place.name / name

    def helm(self, *words):
        command = [helm_binary(self.lab), "-n", self.place.name, *words]
        environ = self.cli.environ(KUBECONFIG=self.place.kube.kubeconfig)
        result = subprocess.run(command, env=environ, capture_output=True, text=True, check=False)
        assert result.returncode == 0, result.stderr
        return result.stdout

    def do(self, *words):
        """Run an action under the writer, assert that it succeeds, and return its output."""
        with self.client.writing():
            return self.repair(*words)

    def repair(self, *words):
        """Like `do`, without the writer: for a broken cluster, or an action that discards writes."""
        started = time.monotonic()
        result = self.cli(*words, "db", "--yes")
        output = result.stdout + result.stderr
        print(f"$ etcdtui {' '.join(words)}  # {time.monotonic() - started:.0f} s\n{output}")
        assert result.returncode == 0, output[-2000:]
        return output

    def statefulset(self):
        return self.place.get("statefulset", NAME, "--show-managed-fields")

    def wait_ready(self, count):
        wait_until(lambda: len(self.client.ready()) == count, f"the Service has {count} ready pods", 300, 0.5)

    def assert_intact(self, count):
        """Assert that `count` ready pods are the voters of one cluster, with all acknowledged writes."""
        self.wait_ready(count)
        pods, cluster_ids = self.client.ready(), set()
        for pod, address in pods.items():
            response = self.client.read(address, "cluster/member/list")
            cluster_ids.add(response["header"]["cluster_id"])
            members = [(member.get("name", ""), "isLearner" in member) for member in response["members"]]
            assert sorted(members) == [(name, False) for name in sorted(pods)], pod
            assert not set(self.client.acknowledged) - self.client.keys(address), pod
        assert len(cluster_ids) == 1

    def upgrade(self, *flags):
        """Run ``helm upgrade --reuse-values`` and wait for the rollout, which needs ``RollingUpdate``."""
        self.helm("upgrade", "db", self.chart, "--reuse-values", *flags)
        try:
            self.place.run("rollout", "status", f"statefulset/{NAME}", timeout=TIMEOUT)
        except subprocess.TimeoutExpired:
            # The logs are deleted with the namespace.
            logs = self.place.run("logs", f"statefulset/{NAME}", "--all-pods", "--tail=10")
            pytest.fail(f"the rollout stalled:\n{self.place.run('get', 'pods')}\n{logs}", pytrace=False)

    def restart(self, pod):
        """Delete a pod with kubectl, and wait until its successor is ready."""
        old = self.client.ready().get(pod)
        self.place.delete_pods(pod)
        wait_until(lambda: self.client.ready().get(pod, old) != old, f"{pod} is ready again", 300, 0.5)

    def assert_manageable(self, count, *flags):
        """Assert that the cluster is intact, also after ``helm upgrade`` and a restart of every pod."""
        self.assert_intact(count)
        before = self.client.ready()
        with self.client.writing():
            self.upgrade("--set", f"replicaCount={count}", *flags)
            self.wait_ready(count)
            for pod, _ in sorted(before.items() & self.client.ready().items()):
                self.restart(pod)
        self.assert_intact(count)
