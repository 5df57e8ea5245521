"""Runs a real kubelet with containerd on a lab host, for the static pods in a directory.

The Kubernetes lab builds the kubelet and the images. There is no API server, so mirror pods are not tested.
"""

import io
import json
import shutil
import tarfile
from collections.abc import Mapping
from typing import IO

import yaml

from tests.labs.hosts.machines import LAB, Machine
from tests.labs.hosts.packages import install
from tests.labs.kube import images, settings
from tests.support.tools import missing

_CONTAINERD = f"""\
version = 2
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "{images.PAUSE}"
  disable_apparmor = true
  restrict_oom_score_adj = true
  [plugins."io.containerd.grpc.v1.cri".containerd]
    # The usual one does not work on the overlay that a machine is.
    snapshotter = "native"
"""

# The unit as installed by the kubelet and kubeadm packages.
UNIT = """\
[Unit]
Description=kubelet: The Kubernetes Node Agent
Documentation=https://kubernetes.io/docs/
Wants=network-online.target
After=network-online.target

[Service]
ExecStart=/usr/bin/kubelet $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS
Restart=always
StartLimitInterval=0
RestartSec=10

[Install]
WantedBy=multi-user.target
"""

_DROP_IN = """\
[Service]
Environment="KUBELET_CONFIG_ARGS=ARGUMENTS"
ExecStartPre=/bin/sh /usr/local/lib/before-kubelet
"""

CGROUP_ROOT = f"{LAB}-NAME-kubelet"
"""A separate cgroup root per machine. Machines may share cgroup trees, and a kubelet kills unknown pods."""

PREPARE = f"""\
# A machine has these read-only.
for tree in /sys/fs/cgroup/*/; do
    mount -o remount,rw,bind $tree
    mkdir -p $tree/{CGROUP_ROOT}
    for file in cpuset.cpus cpuset.mems; do
        [ ! -e $tree/$file ] || cat $tree/$file > $tree/{CGROUP_ROOT}/$file
    done
done
# The kernel's log is not for machines: here nothing ever comes.
ln -sf /dev/ptmx /dev/kmsg
# What it would set in the kernel that all machines share.
for each in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \\
    kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
    file=/proc/sys/${{each%=*}} value=${{each#*=}}
    [ "$(cat $file)" = $value ] && continue
    echo $value > /run/$(basename $file)
    mount --bind /run/$(basename $file) $file
done
"""

CONFIG = {
    "apiVersion": "kubelet.config.k8s.io/v1beta1",
    "kind": "KubeletConfiguration",
    "containerRuntimeEndpoint": "unix:///run/containerd/containerd.sock",
    "cgroupDriver": "cgroupfs",
    "failCgroupV1": False,
    "failSwapOn": False,
    "makeIPTablesUtilChains": False,
    "resolvConf": "",
    "evictionHard": {"memory.available": "100Mi", "nodefs.available": "1%", "imagefs.available": "1%"},
    "imageGCHighThresholdPercent": 100,
    "imageGCLowThresholdPercent": 99,
}
_STANDALONE = {
    "authentication": {"anonymous": {"enabled": False}, "webhook": {"enabled": False}},
    "authorization": {"mode": "AlwaysAllow"},
}

START = """
systemctl start containerd
ctr -n k8s.io images import --no-unpack /root/images.tar >/dev/null; rm /root/images.tar
systemctl start kubelet
"""
END = f"""
systemctl stop kubelet
for each in $(ctr -n k8s.io tasks ls -q); do ctr -n k8s.io tasks rm -f $each; done
systemctl stop containerd; pkill -x containerd-shim
find /sys/fs/cgroup/*/{LAB}-$(hostname)-kubelet -depth -type d -exec rmdir {{}} + 2>/dev/null
rm -rf /var/lib/kubelet /etc/systemd/system/kubelet.service* /usr/bin/kubelet
"""


def put(machine: Machine, config_file: str, folder: str, names: Mapping[str, str], flag: str = "") -> None:
    """Install the binaries, the unit, the configuration and the images.

    Args:
        folder: the static pod directory.
        names: maps the image names in the manifests to images of the Kubernetes lab.
        flag: a kubelet flag that sets the directory, instead of the configuration file.
    """
    program = settings.from_environment().cache_dir / "bin" / "kubelet"
    if not program.exists():
        missing("the kubelet", "make lab-kube builds it")
    install(machine, "containerd")
    shutil.copy(program, machine.root / "usr/bin/kubelet")
    copy_images(machine, {images.PAUSE: images.PAUSE, **names})
    config = CONFIG | _STANDALONE | {"cgroupRoot": "/" + CGROUP_ROOT.replace("NAME", machine.name)}
    if not flag:
        config["staticPodPath"] = folder
    as_yaml = config_file.endswith(".yaml")
    machine.write(config_file, yaml.safe_dump(config) if as_yaml else json.dumps(config, indent=2))
    machine.write("/etc/containerd/config.toml", _CONTAINERD)
    machine.write("/usr/local/lib/before-kubelet", PREPARE.replace("NAME", machine.name))
    machine.write("/etc/systemd/system/kubelet.service", UNIT)
    arguments = f"--config={config_file}" + (f" {flag}={folder}" if flag else "")
    machine.write("/etc/systemd/system/kubelet.service.d/lab.conf", _DROP_IN.replace("ARGUMENTS", arguments))


def copy_images(machine: Machine, names: Mapping[str, str]) -> None:
    """Copy images from the Kubernetes lab to ``/root/images.tar`` under new names."""
    archives = [*settings.from_environment().cache_dir.glob("images-*.tar")]
    if not archives:
        missing("the images", "make lab-kube makes them")
    with tarfile.open(archives[0]) as whole, tarfile.open(machine.root / "root/images.tar", "w") as part:
        named = {
            tag: image for image in json.load(_file(whole, "manifest.json")) for tag in image["RepoTags"]
        }
        chosen = [named[ours] | {"RepoTags": [theirs]} for theirs, ours in names.items()]
        for path in {path for image in chosen for path in (image["Config"], *image["Layers"])}:
            part.addfile(whole.getmember(path), _file(whole, path))
        about = tarfile.TarInfo("manifest.json")
        data = json.dumps(chosen).encode()
        about.size = len(data)
        part.addfile(about, io.BytesIO(data))


def _file(tar: tarfile.TarFile, path: str) -> IO[bytes]:
    file = tar.extractfile(path)
    assert file is not None
    return file
