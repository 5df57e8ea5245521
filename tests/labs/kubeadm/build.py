"""Builds the overlay layer of a kubeadm host: containerd, Kubernetes and the images, but no etcd."""

import fcntl
import os
import shutil
import stat
import subprocess
import sys
import tarfile
from pathlib import Path

from tests.labs.hosts import base, kubelet
from tests.labs.hosts.packages import DOCKER_UNIT, download, unpack
from tests.labs.kube.images import Archive, etcd_files, libraries
from tests.support.releases import BUILT, FOLDER

VERSION = "1.34.3"
ETCD = BUILT["3.6"]
LAYER = base.CACHE / f"kubeadm-2-{VERSION}-{ETCD}"
"""Increment the first number whenever the contents change."""
COMPONENTS = ("kube-apiserver", "kube-controller-manager", "kube-scheduler")
IMAGES = "/opt/images.tar"
PAUSE = "registry.k8s.io/pause:3.10.1"
_KUBE_LAB = base.CACHE.parent / f"kube-{VERSION}"

_FILES = {
    "etc/containerd/config.toml": f"""\
version = 2
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "{PAUSE}"
  disable_apparmor = true
  restrict_oom_score_adj = true
""",
    "etc/systemd/system/containerd.service.d/lab.conf": DOCKER_UNIT,
    "usr/lib/systemd/system/kubelet.service": kubelet.UNIT,
    "usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf": """\
[Unit]
After=containerd.service
[Service]
Environment="KUBELET_CONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf \\
  --kubeconfig=/etc/kubernetes/kubelet.conf --config=/var/lib/kubelet/config.yaml"
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
ExecStartPre=/bin/sh /usr/local/lib/before-kubelet
""",
    # With any network configuration, the node becomes Ready. Only pods on the host's network can start.
    "etc/cni/net.d/99-loopback.conf": '{"cniVersion": "0.3.1", "name": "lo", "type": "loopback"}\n',
    # kubeadm and the kubelet need a default route. The jump host does not forward.
    "etc/systemd/network/10-host0.network.d/route.conf": "[Network]\nGateway=10.213.1.2\n",
}


def build() -> None:
    """Build the layer unless it exists. This needs the network, so it runs outside the lab's namespace."""
    base.build()
    with (base.CACHE / "kubeadm.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if LAYER.exists():
            return
        fetch = [sys.executable, "-m", "tests.labs.kube", "build"]
        subprocess.run(fetch, env={**os.environ, "KUBE_LAB_RELEASE": VERSION}, check=True)
        part = LAYER.with_name(f"{LAYER.name}.part")
        shutil.rmtree(part, ignore_errors=True)
        _furnish(part)
        part.rename(LAYER)


def _furnish(tree: Path) -> None:
    for name in ("bin", "lib", "sbin"):
        (tree / "usr" / name).mkdir(parents=True)
        (tree / name).symlink_to(f"usr/{name}")
    unpack(tree, "containerd")
    download("haproxy")
    for name in ("kubeadm", "kubelet", "kubectl"):
        shutil.copy(_KUBE_LAB / "conda/bin" / name, tree / "usr/bin")
        (tree / "usr/bin" / name).chmod(0o755)
    for path, text in _FILES.items():
        (tree / path).parent.mkdir(parents=True, exist_ok=True)
        (tree / path).write_text(text)
    # Whiteouts hide Debian's etcd in the base tree.
    for folder in ("usr/bin", "usr/lib/systemd/system", "etc/default", "etc/init.d", "var/lib"):
        (tree / folder).mkdir(parents=True, exist_ok=True)
        for file in (base.BASE / folder).glob("etcd*"):
            os.mknod(tree / folder / file.name, stat.S_IFCHR, 0)
    (tree / "opt").mkdir(exist_ok=True)
    _write_images(tree / IMAGES.lstrip("/"))


def _write_images(path: Path) -> None:
    """Write distroless images under the names that kubeadm expects."""
    with tarfile.open(path, "w") as tar:
        archive = Archive(tar)
        archive.image([PAUSE], [archive.layer({"pause": _KUBE_LAB / "bin/pause"})], "/pause")
        archive.image([f"registry.k8s.io/etcd:{ETCD}-0"], [archive.layer(etcd_files(FOLDER / ETCD))], "etcd")
        # conda-forge's binaries are position-independent, and need the loader even without shared libraries.
        loader = libraries([Path("/bin/true")])
        for name in COMPONENTS:
            layer = archive.layer({f"usr/local/bin/{name}": _KUBE_LAB / "conda/bin" / name, **loader})
            archive.image([f"registry.k8s.io/{name}:v{VERSION}"], [layer], name)
        archive.end()
