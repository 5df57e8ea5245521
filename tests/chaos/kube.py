"""Chaos trials on a StatefulSet in the Kubernetes lab: etcd is killed or frozen, and pods are deleted."""

import contextlib
import signal
import time
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import yaml

from etcdtui.config.load import load
from etcdtui.errors import ProviderError
from etcdtui.etcd.access import Target
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.rpc import dial
from etcdtui.model.cluster import Node, RunState
from etcdtui.providers.kube.provider import KubeProvider
from tests.chaos.stage import Stage
from tests.cli.command import Cli
from tests.labs.kube.gitops import adopt, declare
from tests.support.kube import Kube, Place, image, namespace
from tests.support.tools import release
from tests.support.waiting import wait_until

NAME = "lab"
OFFERED = (
    "restart a follower", "restart the leader", "stop a follower", "move the leader", "rolling restart",
    "upgrade 3.4 to 3.5", "add a member", "grow by two", "shrink by two", "remove a follower",
    "replace a dead member", "compact", "defragment", "restore a snapshot", "recover all from a lost quorum",
    "change settings",
)  # fmt: skip
"""The operations that a StatefulSet supports. Stop and remove always target its last pod."""


class Seen:
    """The trial's view of the provider. It dials pods directly, and gives running nodes a dummy PID."""

    kind = "kube"

    def __init__(self, provider: KubeProvider) -> None:
        self.name = provider.name
        self.provider = provider
        self.seeds = provider.seeds
        self.close = provider.close

    def dial(self, url: str) -> EtcdWriter:
        """Connect directly to the pod's IP on the lab's bridge."""
        return dial(Target(url, url.partition("://")[2]))

    def nodes(self) -> tuple[Node, ...]:
        """Return the StatefulSet's current nodes."""
        return tuple(self._seen(node) for node in self.provider.nodes())

    @staticmethod
    def _seen(node: Node) -> Node:
        address = dict(node.details).get("pod address", "")
        runs = node.run_state is RunState.RUNNING and address
        urls = (f"http://{address}:2379",) if address else node.client_urls
        return replace(node, pid=1 if runs else None, client_urls=urls)


class KubeStage(Stage):
    """Three members in pods. The trial observes them with kubectl and direct connections."""

    boot_time = 20.0

    def __init__(self, cli: Cli, provider: KubeProvider, version: str, place: Place, has_owner: bool) -> None:
        super().__init__(cli, Seen(provider), version, 3, NAME)
        self.place = place
        self._sync = adopt(place) if has_owner else None
        if has_owner:
            # It syncs only on request. An owner that cannot be read would refuse most plans.
            declare(place, "argoproj.io/v1alpha1", "Application", {"syncPolicy": {}})

    def stays_down(self) -> bool:
        """Return whether most pods are scaled away or gated, or exit with an error for the second time."""
        wanted = self.place.get("sts", "etcd")["spec"]["replicas"]
        pods = self.place.pods()
        stuck = sum(_is_stuck(pods[name]) for name in map("etcd-{}".format, range(wanted)) if name in pods)
        return 2 * stuck >= wanted

    def sync_owner(self) -> bool:
        if self._sync:
            self._sync()
        return self._sync is not None

    def follower(self) -> str:
        """Return the last pod, the only one that can be stopped or removed. Moves leadership away from it."""
        nodes = [node for node in self.provider.nodes() if node.pid]
        last = nodes[-1]
        if self.leader() == last.name:
            other = next(m["ID"] for m in self.members() if m["name"] == nodes[0].name)
            self.etcdctl("move-leader", f"{other:x}", urls=[last.client_urls[0]])
            wait_until(lambda: self.leader() != last.name, "another leads")
        return last.name

    def signal(self, node: str, number: int) -> bool:
        return self.place.signal_etcd(node, number)

    def power(self, node: str, on: bool) -> bool:
        """Force-delete the pod to simulate the loss of its machine. Kubernetes then recreates it."""
        if not on:
            with contextlib.suppress(RuntimeError):
                self.place.run("delete", "pod", node, "--grace-period=0", "--force", "--wait=false")
        return True

    def halt(self, node: str) -> None:
        """Kill etcd. The kubelet starts it again."""
        self.signal(node, signal.SIGKILL)

    def reboot(self, nodes: list[str]) -> None:
        """Delete the pods that exist."""
        self.place.delete_pods(*nodes, "--grace-period=1", "--ignore-not-found")

    def lose_data(self, node: str) -> None:
        """Delete the data from inside the container.

        Errors are ignored, since it may already have crashed.
        """
        with contextlib.suppress(RuntimeError):
            self.place.run("exec", node, "--", "rm", "-rf", "/var/lib/etcd/data/member")

    def kill_for_good(self, node: str) -> None:
        """Delete the data and kill etcd, so that it cannot restart."""
        self.lose_data(node)
        self.signal(node, signal.SIGKILL)

        def failed() -> bool:
            return next(n for n in self.provider.nodes() if n.name == node).run_state is RunState.FAILED

        wait_until(failed, f"{node} fails", 60, 0.3)


def _is_stuck(pod: dict[str, Any]) -> bool:
    return "schedulingGates" in pod["spec"] or any(
        "running" not in status["state"] and status["lastState"].get("terminated", {}).get("exitCode") == 1
        for status in pod["status"].get("containerStatuses", ())
    )


@contextlib.contextmanager
def kube_staging(lab: Kube, root: Path, version: str, *, has_owner: bool = False) -> Iterator[Stage]:
    """Create the cluster for one trial in its own namespace."""
    cli = Cli(root)
    with namespace(lab) as place:
        place.config_files(3, image=image(release(version)))
        place.wait_ready(3)
        config = cli.config(yaml.safe_dump({"profiles": {NAME: place.profile(statefulset="etcd")}}))
        provider = KubeProvider(load(config).profiles[NAME])
        try:
            _connected(provider)
            yield KubeStage(cli, provider, version, place, has_owner)
        finally:
            provider.close()


def _connected(provider: KubeProvider) -> None:
    """Connect with retries, because the API server can be slow under load."""
    for _ in range(5):
        with contextlib.suppress(ProviderError):
            provider.connect(20)
            return
        time.sleep(1)
    provider.connect(20)


class KubeStaging:
    """Creates healthy clusters in the Kubernetes lab."""

    def __init__(self, lab: Kube, *, has_owner: bool = False) -> None:
        self._has_owner = has_owner
        self._lab = lab

    def __call__(
        self, root: Path, size: int, version: str, options: tuple[str, ...] = ()
    ) -> contextlib.AbstractContextManager[Stage]:
        """Create the cluster for one trial."""
        del size, options
        return kube_staging(self._lab, root, version, has_owner=self._has_owner)
