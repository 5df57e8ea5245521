"""A Kubernetes cluster for StatefulSets on three kubelets, with routed pod networks and local volumes.

n1 is also the control plane, so only n2 and n3 can fail. The tests reach the API server and the pods
directly, and serve the cluster's DNS.
"""

import base64
import contextlib
import json
import shutil
from collections.abc import Iterator
from types import SimpleNamespace

import yaml

from tests.labs.hosts import kubelet
from tests.labs.hosts.lab import INNER
from tests.labs.hosts.machines import RUN, Machine, sh
from tests.labs.kube import dns, images
from tests.labs.kube.api import Api
from tests.labs.kubeadm.build import PAUSE
from tests.labs.kubeadm.cluster import ADMIN, CONFIG, IGNORED, Kubeadm
from tests.support.kube import Kube, Place
from tests.support.releases import BUILT
from tests.support.waiting import wait_until

HERE = "10.213.1.1"
"""The address of the tests on the nodes' network."""
OLD_IMAGE, IMAGE = (images.name(BUILT[minor], shell=False) for minor in ("3.5", "3.6"))
HELPER_IMAGE = "localhost/busybox:latest"
_PLUGINS = "usr/lib/cni"


def _subnet(node: Machine) -> str:
    return f"10.214.{node.name[1:]}.0/24"


class Workers(Kubeadm):
    def __init__(self) -> None:
        super().__init__(3)
        self._created = RUN / "kubeadm-workers"
        self.kube = Kube(str(RUN / "kubeconfig"), "kubernetes-admin@kubernetes", lab=False)

    def up(self) -> None:
        """Create the cluster unless it exists."""
        if not self.exists:
            self._create()
        self.api = Api(SimpleNamespace(api_url=f"https://{self.nodes[0].address}:6443", pki_dir=RUN))

    def _create(self) -> None:
        self.down()
        self.lab.up()
        self.lab.jump.power(False)
        sh("ip", "address", "add", f"{HERE}/24", "dev", INNER)
        self.on_all(self._prepare)
        first, *others = self.nodes
        first.run("kubeadm", "init", "--config", CONFIG, IGNORED, timeout=400)
        join = first.run("kubeadm", "token", "create", "--print-join-command").split()
        for node in others:
            node.run(*join, IGNORED, timeout=400)
        self.kubectl(first, "taint", "node", first.name, "node-role.kubernetes.io/control-plane-")
        local = {
            "apiVersion": "storage.k8s.io/v1",
            "kind": "StorageClass",
            "metadata": {
                "name": "local",
                "annotations": {"storageclass.kubernetes.io/is-default-class": "true"},
            },
            "provisioner": "kubernetes.io/no-provisioner",
            "volumeBindingMode": "WaitForFirstConsumer",
        }
        self.kubectl(first, "create", "-f-", stdin=json.dumps(local))
        self._copy_credentials(first)
        self._created.touch()

    @property
    def exists(self) -> bool:
        return self._created.exists() and self.nodes[0].pid is not None

    def _copy_credentials(self, node: Machine) -> None:
        text = node.run("cat", ADMIN)
        (RUN / "kubeconfig").touch(0o600)
        (RUN / "kubeconfig").write_text(text)
        shutil.copy(node.root / "etc/kubernetes/pki/ca.crt", RUN)
        user = yaml.safe_load(text)["users"][0]["user"]
        for name, key in (("admin.crt", "client-certificate-data"), ("admin.key", "client-key-data")):
            (RUN / name).write_bytes(base64.b64decode(user[key]))

    def configuration(self, **more: object) -> dict[str, object]:
        # On a busy machine, they would lose their leases and exit.
        alone = {"extraArgs": [{"name": "leader-elect", "value": "false"}]}
        endpoint = f"{self.nodes[0].address}:6443"
        return super().configuration(
            controlPlaneEndpoint=endpoint, controllerManager=alone, scheduler=alone, **more
        )

    def _prepare(self, node: Machine) -> None:
        sh("ip", "route", "add", _subnet(node), "via", node.address)
        peers = (other for other in self.nodes if other != node)
        routes = "".join(f"[Route]\nDestination={_subnet(p)}\nGateway={p.address}\n" for p in peers)
        node.write("/etc/systemd/network/10-host0.network.d/pods.conf", f"[Network]\nIPForward=yes\n{routes}")
        node.run("systemctl", "restart", "systemd-networkd")
        (node.root / _PLUGINS).mkdir(exist_ok=True)
        for name in ("bridge", "host-local", "loopback"):
            shutil.copy(f"/{_PLUGINS}/{name}", node.root / _PLUGINS)
        node.run("sh", "-c", f"mkdir -p /opt/cni; ln -s /{_PLUGINS} /opt/cni/bin")
        addresses = {"type": "host-local", "subnet": _subnet(node), "routes": [{"dst": "0.0.0.0/0"}]}
        network = {"cniVersion": "0.4.0", "name": "pods", "type": "bridge", "isGateway": True}
        node.write("/etc/cni/net.d/10-pods.conf", json.dumps({**network, "ipam": addresses}))
        super()._prepare(node)
        own = {name: name for name in (OLD_IMAGE, IMAGE, HELPER_IMAGE, images.AS_IN_THE_WILD)}
        kubelet.copy_images(node, {PAUSE: images.PAUSE, **own})
        node.run("ctr", "-n", "k8s.io", "images", "import", "/root/images.tar", timeout=300)

    def _import_images(self, node: Machine) -> None:
        if node == self.nodes[0]:
            super()._import_images(node)

    def kubelet_configuration(self) -> dict[str, object]:
        return {**super().kubelet_configuration(), "clusterDNS": [HERE]}

    def serve_dns(self) -> None:
        """Answer the pods' queries until this process exits."""
        dns.start(self.api, HERE)

    def add_volumes(self, place: Place, claim: str, spares: int = 2) -> None:
        """Reserve a volume on n1 for pod 0, on n2 for pod 1 and on n3 for pod 2. Add spare ones to each."""
        volumes = []
        for ordinal, node in enumerate(self.nodes):
            here = {"key": "kubernetes.io/hostname", "operator": "In", "values": [node.name]}
            for number in range(1 + spares):
                name = f"{place.name}-{node.name}-{number}"
                node.run("mkdir", "-p", f"/srv/{name}")
                reserved = {"claimRef": {"namespace": place.name, "name": f"{claim}-etcd-{ordinal}"}}
                spec = {
                    "storageClassName": "local",
                    "capacity": {"storage": "10Gi"},
                    "accessModes": ["ReadWriteOnce"],
                    "local": {"path": f"/srv/{name}"},
                    "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [here]}]}},
                    **({} if number else reserved),
                }
                volumes.append(
                    {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": name}, "spec": spec}
                )
        place.apply(volumes)

    # -- failures --------------------------------------------------------------------------------------

    def is_ready(self, name: str) -> bool:
        node = self.api.get(f"/api/v1/nodes/{name}")
        conditions = {condition["type"]: condition["status"] for condition in node["status"]["conditions"]}
        return conditions["Ready"] == "True" and not node["spec"].get("taints")

    def wait_for(self, *names: str, ready: bool) -> None:
        wait_until(lambda: all(self.is_ready(n) is ready for n in names), f"{names} ready: {ready}", 180, 1)

    @contextlib.contextmanager
    def powered_off(self, *names: str) -> Iterator[None]:
        """Cut the power. Kubernetes notices that only after 50 s."""
        for name in names:
            self[name].power(False)
        try:
            yield
        finally:
            for name in names:
                self[name].power(True)
            self.wait_for(*names, ready=True)

    @contextlib.contextmanager
    def cut_off(self, name: str) -> Iterator[None]:
        """Drop the traffic between a kubelet and the API server. The node's pods keep their network."""
        node, server = self[name], self.nodes[0].address
        rules = (
            f"add table ip cut; add chain ip cut in {{ type filter hook input priority 0; }}; "
            f"add rule ip cut in ip saddr {server} drop"
        )
        sh(*node.from_here("nft", rules))
        try:
            yield
        finally:
            sh(*node.from_here("nft", "delete table ip cut"))
            self.wait_for(name, ready=True)

    @contextlib.contextmanager
    def cordoned(self, name: str) -> Iterator[None]:
        self.kube.run("cordon", name)
        try:
            yield
        finally:
            self.kube.run("uncordon", name)
            self.wait_for(name, ready=True)

    @contextlib.contextmanager
    def policy(self, place: Place, resource: str, operation: str, rule: str) -> Iterator[None]:
        """Make admission deny an operation in a namespace unless this CEL expression holds."""
        head = {"apiVersion": "admissionregistration.k8s.io/v1", "metadata": {"name": place.name}}
        rules = [
            {"apiGroups": [""], "apiVersions": ["v1"], "operations": [operation], "resources": [resource]}
        ]
        own = {"matchLabels": {"kubernetes.io/metadata.name": place.name}}
        spec = {
            "matchConstraints": {"resourceRules": rules, "namespaceSelector": own},
            "validations": [{"expression": rule}],
        }
        binding = {"policyName": place.name, "validationActions": ["Deny"]}
        kind = "ValidatingAdmissionPolicy"
        place.apply(
            [{**head, "kind": kind, "spec": spec}, {**head, "kind": f"{kind}Binding", "spec": binding}]
        )
        probes = {
            "UPDATE": ("set", "image", "pod/etcd-0", "etcd=a::b"),
            "DELETE": ("delete", resource, "--all"),
        }

        def is_enforced() -> bool:
            try:
                place.run(*probes[operation], "--dry-run=server")
            except RuntimeError as error:
                return "denied" in str(error)
            return False

        try:
            wait_until(is_enforced, "the policy is enforced", 60, 0.5)
            yield
        finally:
            self.kube.run("delete", f"{kind},{kind}Binding", place.name)
