"""A month on the self-managed StatefulSet, behind a tunnel to the API server."""

import contextlib
import json
import re
import signal
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

from tests.ops.actions.certs.support import DAY, Authority
from tests.routine.world import SIZE, World
from tests.support.gate import gated
from tests.support.kube import Kube, Place, image, namespace
from tests.support.waiting import wait_until

OTHER_CONTEXT = "renamed"
PEER_FILES = {"CERT_FILE": "tls.crt", "KEY_FILE": "tls.key", "TRUSTED_CA_FILE": "ca.crt"}


class KubeWorld(World):
    largest_size = 5

    def __init__(self, place: Place, root: Path) -> None:
        self._place = place
        self._kubeconfig = root / "kubeconfig"
        self._is_renamed = False
        self._tunnel = contextlib.ExitStack()
        self.move_tunnel()

    def close(self) -> None:
        self._tunnel.close()

    def client_urls(self) -> dict[str, str]:
        return self._place.client_urls()

    def profile(self) -> dict[str, Any]:
        profile = self.direct_profile() | {"kubeconfig": str(self._kubeconfig)}
        if self._is_renamed:
            profile |= {"context": OTHER_CONTEXT, "statefulset": "etcd"}
        return profile

    def direct_profile(self) -> dict[str, Any]:
        return self._place.profile()

    def respell_profile(self) -> None:
        self._is_renamed = not self._is_renamed

    def move_tunnel(self) -> None:
        with self._tunnel.pop_all():
            draft = self._kubeconfig.with_suffix(".new")
            self._tunnel.enter_context(gated(self._place.kube, draft))

            config = yaml.safe_load(draft.read_text())
            config["contexts"].append(config["contexts"][0] | {"name": OTHER_CONTEXT})
            draft.write_text(json.dumps(config))
            draft.replace(self._kubeconfig)

    def reboot(self, node: str) -> None:
        """The lab has one machine, so only do what its reboot does to a pod: restart the container."""
        before = self._place.restarts(node)
        assert self._place.signal_etcd(node, signal.SIGTERM)
        wait_until(lambda: self._place.restarts(node) > before, f"{node} restarts", 90, 0.5)

    def evict(self, node: str) -> None:
        def is_allowed() -> bool:
            return self._place.get("pdb", "etcd-pdb")["status"]["disruptionsAllowed"] > 0

        wait_until(is_allowed, "the budget allows an eviction", 60, 0.5)
        with self._recreating(node):
            self._place.evict(node)

    def roll_out(self) -> None:
        """The pods have no readiness probe, so only a staged rollout is sure to keep the quorum."""
        self._set_partition(SIZE)
        self._place.run("rollout", "restart", "statefulset/etcd")
        for ordinal in reversed(range(SIZE)):
            with self._recreating(f"etcd-{ordinal}"):
                self._set_partition(ordinal)
            self.wait_healthy()

    def _set_partition(self, ordinal: int) -> None:
        strategy = {"type": "RollingUpdate", "rollingUpdate": {"partition": ordinal}}
        self._place.run("patch", "statefulset/etcd", "-p", json.dumps({"spec": {"updateStrategy": strategy}}))

    @contextlib.contextmanager
    def _recreating(self, node: str) -> Iterator[None]:
        def uid() -> str:
            return self._place.pods()[node]["metadata"]["uid"]

        before = uid()
        yield
        wait_until(lambda: uid() != before, f"{node} is recreated", 90, 0.5, ignore=KeyError)

    @contextlib.contextmanager
    def without(self, nodes: list[str]) -> Iterator[None]:
        """Freeze them, because the kubelet would restart a killed etcd at once."""
        try:
            for node in nodes:
                assert self._place.signal_etcd(node, signal.SIGSTOP)
            yield
        finally:
            for node in nodes:
                self._place.signal_etcd(node, signal.SIGCONT)

    def upgrade_options(self, version: str) -> list[str]:
        return ["--image", image(version)]


def _deploy(place: Place, ca: Authority) -> None:
    """Apply the self-managed manifests. They have no certificate to renew, so add TLS between the peers."""
    names = [place.host(f"etcd-{ordinal}") for ordinal in range(KubeWorld.largest_size)]
    cert, key = ca.issue("peer", names, 90 * DAY)
    files = {"ca.crt": ca.cert, "tls.crt": cert, "tls.key": key}
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "peer"}, "stringData": files}

    objects = {item["kind"]: item for item in place.manifests("self-managed")}
    pod = objects["StatefulSet"]["spec"]["template"]["spec"]
    pod["volumes"] = [{"name": "peer", "secret": {"secretName": "peer"}}]

    (container,) = pod["containers"]
    container["volumeMounts"].append({"name": "peer", "mountPath": "/tls"})
    container["command"][-1] = re.sub(r"http(://\S+:2380)", r"https\1", container["command"][-1])
    for setting, file in PEER_FILES.items():
        container["env"].append({"name": f"ETCD_PEER_{setting}", "value": f"/tls/{file}"})

    place.apply([secret, *objects.values()])
    place.wait_ready(SIZE)


@contextlib.contextmanager
def on_kube(lab: Kube, root: Path, ca: Authority) -> Iterator[World]:
    with namespace(lab) as place:
        _deploy(place, ca)
        with contextlib.closing(KubeWorld(place, root)) as world:
            world.wait_healthy()
            yield world
