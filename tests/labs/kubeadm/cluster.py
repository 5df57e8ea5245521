"""A Kubernetes cluster of one or three control planes, with kubectl as the judge of each API server."""

import contextlib
import shutil
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path

import yaml

from etcdtui.polling import attempts
from tests.labs.hosts import kubelet
from tests.labs.hosts.lab import NODES, Lab
from tests.labs.hosts.machines import RUN, Machine, sh
from tests.labs.hosts.packages import install
from tests.labs.kubeadm.build import ETCD, IMAGES, LAYER, VERSION
from tests.support.releases import FOLDER
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until

ADMIN = "/etc/kubernetes/admin.conf"
MANIFEST = "/etc/kubernetes/manifests/etcd.yaml"
CONFIG = "/root/kubeadm.yaml"
BALANCER = "10.213.1.2:6443"
IGNORED = "--ignore-preflight-errors=SystemVerification,FileContent--proc-sys-net-ipv4-ip_forward"
"""The checks of `kubeadm init`, `join` and `upgrade` that a container cannot pass."""
_HAPROXY = f"""\
defaults
    timeout connect 2s
    timeout client 1h
    timeout server 1h
    option redispatch
listen api
    bind {BALANCER}
    option httpchk GET /readyz
    default-server check check-ssl verify none inter 2s fall 2 rise 1
"""


class Kubeadm:
    """The hosts n1 to n3 of the hosts lab as control planes. With three, haproxy runs on the jump host."""

    def __init__(self, size: int) -> None:
        self.nodes = tuple(
            replace(node, layer=LAYER, volumes=("/var/lib/containerd",)) for node in NODES[:size]
        )
        self.lab = Lab(self.nodes)
        self._created = RUN / f"kubeadm-{size}"

    def __getitem__(self, name: str) -> Machine:
        return self.lab[name]

    def on_all(self, function: Callable[[Machine], object]) -> None:
        with ThreadPoolExecutor() as pool:
            list(pool.map(function, self.nodes))

    # -- lifecycle -------------------------------------------------------------------------------------

    @property
    def exists(self) -> bool:
        return self._created.exists() and self.lab.jump.pid is not None

    def up(self) -> None:
        """Create the cluster. If it exists, reboot it from the disks that were saved after its creation."""
        if self.exists:
            self.on_all(_revert)
            self.on_all(lambda node: node.power(True))
            self.lab.wait_ssh()
        else:
            self._create()
        self.wait_ready()

    def down(self) -> None:
        self.lab.down()

    def _create(self) -> None:
        self.down()
        self.lab.up()
        self.on_all(self._prepare)
        first, *others = self.nodes
        if others:
            install(self.lab.jump, "haproxy")
            servers = "".join(f"    server {node.name} {node.address}:6443\n" for node in self.nodes)
            self.lab.jump.write("/etc/haproxy/haproxy.cfg", _HAPROXY + servers)
            self.lab.jump.run("systemctl", "start", "haproxy")
        first.run("kubeadm", "init", "--config", CONFIG, IGNORED, timeout=400)
        for node in others:
            self.join(node, first)
        self.wait_ready()
        wait_until(self._has_ready_pods, timeout=180, pause=1)
        # All members pause together, so that the copies are like the disks after one power cut.
        self.on_all(lambda node: node.run("pkill", "-STOP", "-x", "etcd"))
        self.on_all(
            lambda node: sh("cp", "-a", "--sparse=always", f"{node.home}/upper", f"{node.home}/saved")
        )
        self.on_all(lambda node: node.run("pkill", "-CONT", "-x", "etcd"))
        self._created.touch()

    def _has_ready_pods(self) -> bool:
        return self.kubectl(self.nodes[0], "get", "pods", "-A").count(" 1/1 ") == 4 * len(self.nodes)

    def _prepare(self, node: Machine) -> None:
        node.run("sh", "-c", "rm -f /etc/resolv.conf; : > /etc/resolv.conf")
        node.write("/usr/local/lib/before-kubelet", kubelet.PREPARE.replace("NAME", node.name))
        root = kubelet.CGROUP_ROOT.replace("NAME", node.name)
        start = f"/usr/bin/kubelet $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS --cgroup-root=/{root}"
        node.write(
            "/etc/systemd/system/kubelet.service.d/lab.conf", f"[Service]\nExecStart=\nExecStart={start}\n"
        )
        node.write(CONFIG, yaml.safe_dump_all([self.configuration(), self.kubelet_configuration()]))
        node.run("sh", "-ec", "systemctl enable -q containerd kubelet; systemctl start containerd")
        self._import_images(node)

    def _import_images(self, node: Machine) -> None:
        node.run("ctr", "-n", "k8s.io", "images", "import", IMAGES, timeout=300)

    def kubelet_configuration(self) -> dict[str, object]:
        return kubelet.CONFIG

    def configuration(self, **more: object) -> dict[str, object]:
        return {
            "apiVersion": "kubeadm.k8s.io/v1beta4",
            "kind": "ClusterConfiguration",
            "kubernetesVersion": f"v{VERSION}",
            "etcd": {"local": {"imageTag": f"{ETCD}-0"}},
            "dns": {"disabled": True},
            "proxy": {"disabled": True},
            **({"controlPlaneEndpoint": BALANCER} if len(self.nodes) > 1 else {}),
            **more,
        }

    def join(self, node: Machine, through: Machine) -> None:
        """Add a control plane with `kubeadm join`."""
        upload = ("kubeadm", "init", "phase", "upload-certs", "--upload-certs", "--config", CONFIG)
        key = through.run(*upload).split()[-1]
        command = through.run("kubeadm", "token", "create", "--print-join-command", "--certificate-key", key)
        node.run(*command.split(), IGNORED, timeout=400)

    def reboot(self, node: Machine, while_off: Callable[[Path], object] = lambda _: None) -> None:
        """Cut the power and boot again. `while_off` gets the node's root directory."""
        node.power(False)
        while_off(node.root)
        node.power(True)
        self.lab.wait_ssh(node.name)

    # -- the judge -------------------------------------------------------------------------------------

    def kubectl(self, node: Machine, *args: str, stdin: str = "") -> str:
        """Run kubectl against this node's own API server. Raises RuntimeError if it fails."""
        server = (f"--kubeconfig={ADMIN}", f"--server=https://{node.address}:6443", "--request-timeout=10s")
        return node.run("kubectl", *server, *args, stdin=stdin)

    def assert_works(self, *nodes: Machine) -> None:
        """Assert, without waiting, that these API servers (default: all) are ready and accept a write."""
        for node in nodes or self.nodes:
            assert self.kubectl(node, "get", "--raw", "/readyz") == "ok"
            written = '{"metadata": {"generateName": "written-"}}'
            self.kubectl(
                node, "create", "--raw", "/api/v1/namespaces/kube-public/configmaps", "-f-", stdin=written
            )

    def wait_ready(self, *nodes: Machine, timeout: float = 180) -> None:
        for _ in attempts(scaled_timeout(timeout), 1):
            with contextlib.suppress(RuntimeError):
                return self.assert_works(*nodes)
        return self.assert_works(*nodes)

    def etcdctl(self, node: Machine, *args: str) -> str:
        """Run this machine's etcdctl against a node's etcd."""
        pki = node.root / "etc/kubernetes/pki/etcd"
        tls = (f"--cacert={pki}/ca.crt", f"--cert={pki}/server.crt", f"--key={pki}/server.key")
        return sh(
            *node.from_here(str(FOLDER / ETCD / "etcdctl"), "--endpoints=https://127.0.0.1:2379", *tls, *args)
        )


def _revert(node: Machine) -> None:
    """Power a node off, and put back its saved disk. containerd's directory stays as it is."""
    node.power(False)
    sh("umount", "-l", str(node.root), check=False)
    for part in ("upper", "work"):
        shutil.rmtree(node.home / part, ignore_errors=True)
    sh("cp", "-a", f"{node.home}/saved", f"{node.home}/upper")
    node.mount()
