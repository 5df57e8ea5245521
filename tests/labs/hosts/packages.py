"""Debian packages for individual lab machines, downloaded once and unpacked into a running machine."""

import fcntl
import subprocess
from pathlib import Path

from tests.labs.hosts.base import BASE, CACHE
from tests.labs.hosts.machines import Machine

CONTAINERS = "[containers]\nkeyring = false\n"
"""The lab's machines may not create a keyring."""
DOCKER = '{"iptables": false, "bridge": "none", "storage-driver": "vfs"}\n'
DOCKER_UNIT = """[Service]
ExecStartPre=/bin/sh -c "for each in /sys/fs/cgroup/*/; do mount -o remount,rw,bind $each; done"
"""
"""The cgroup trees are mounted read-only in a machine, so remount them."""
STORAGE = (
    '[storage]\ndriver="vfs"\nrunroot="/run/containers/storage"\ngraphroot="/var/lib/containers/storage"\n'
)
"""podman's default storage driver does not work on a machine's overlay file system."""


def download(*packages: str) -> Path:
    """Download packages and their dependencies unless they are cached, and return their directory."""
    archives = CACHE / "-".join(("packages", *packages))
    (archives / "partial").mkdir(parents=True, exist_ok=True)
    with (CACHE / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (archives / "complete").exists():
            status = f"Dir::State::status={BASE}/var/lib/dpkg/status"
            options = ["-o", status, "-o", f"Dir::Cache::archives={archives}", "-o", "Debug::NoLocking=1"]
            argv = ["apt-get", "-y", "-q", "--no-install-recommends", "--download-only", *options]
            subprocess.run([*argv, "install", *packages], check=True, stdout=subprocess.DEVNULL)
            (archives / "complete").touch()
    return archives


def unpack(root: Path, *packages: str) -> None:
    """Unpack packages and their dependencies, without running maintainer scripts."""
    archives = download(*packages)
    # Keep the machine's /bin and /lib, which are symlinks.
    loop = 'for each in "$1"/*.deb; do dpkg-deb --fsys-tarfile "$each" |'
    script = f'{loop} tar -x --keep-directory-symlink -C "$2" || exit 1; done'
    subprocess.run(["sh", "-c", script, "sh", str(archives), str(root)], check=True)


def install(machine: Machine, *packages: str) -> None:
    """Unpack packages on a running machine and configure them for the lab, without starting anything."""
    unpack(machine.root, *packages)
    machine.write("/etc/containers/storage.conf", STORAGE)
    machine.write("/etc/containers/containers.conf", CONTAINERS)
    if {"docker.io", "containerd"} & {*packages}:
        machine.write("/etc/systemd/system/containerd.service.d/lab.conf", DOCKER_UNIT)
    if "docker.io" in packages:
        machine.write("/etc/docker/daemon.json", DOCKER)
        machine.write("/etc/systemd/system/docker.service.d/lab.conf", DOCKER_UNIT)
        machine.run("groupadd", "-rf", "docker")
    machine.run("sh", "-c", "ldconfig; systemctl daemon-reload")
