"""Builds and caches the Debian tree (debootstrap) that every lab machine uses as its overlay base."""

import fcntl
import os
import shutil
import subprocess
import sys
from pathlib import Path

from tests.support.releases import BUILT, DEBIAN
from tests.support.tools import CURRENT, etcd, release

CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "etcdtui-lab" / "hosts"
BASE = CACHE / "base-3"
"""Increment the number whenever the contents of the tree change."""
TOOLS = {
    "debootstrap": "debootstrap",
    "systemd-nspawn": "systemd-container",
    "ssh-keygen": "openssh-client",
    "ip": "iproute2",
    "nft": "nftables",
    "nsenter": "util-linux",
}
"""Maps each required command to its Debian package."""
PACKAGES = (
    "systemd", "systemd-sysv", "dbus", "openssh-server", "iproute2", "procps", "ca-certificates",
    "sudo", "libpam-oath", "etcd-server", "etcd-client",
)  # fmt: skip


def can_run() -> str:
    """Return the reason why the lab cannot run on this machine, or an empty string."""
    if not sys.platform.startswith("linux"):
        return "the lab of hosts needs Linux"
    if os.geteuid() != 0:
        return "the lab of hosts needs root (systemd-nspawn, bridges)"
    return ""


def is_isolated() -> bool:
    """Return whether this network namespace has no default route."""
    routes = Path("/proc/net/route")
    return routes.exists() and all(line.split()[1] != "00000000" for line in routes.read_text().splitlines())


def build() -> Path:
    """Return the base tree, building it if needed. That takes about a minute and 300 MB."""
    CACHE.mkdir(parents=True, exist_ok=True)
    with (CACHE / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if lacking := [package for tool, package in TOOLS.items() if shutil.which(tool) is None]:
            subprocess.run(["apt-get", "update", "-q"], check=True, stdout=subprocess.DEVNULL)
            install = ["apt-get", "install", "-y", "-q", "--no-install-recommends", *lacking]
            subprocess.run(install, check=True, stdout=subprocess.DEVNULL)
        if not BASE.exists():
            part = CACHE / f"{BASE.name}.part"
            shutil.rmtree(part, ignore_errors=True)
            include = f"--include={','.join(PACKAGES)}"
            log = CACHE / "debootstrap.log"
            with log.open("wb") as out:
                argv = ["debootstrap", "--variant=minbase", include, "bookworm", str(part)]
                done = subprocess.run(argv, stdout=out, stderr=out, check=False)
            if done.returncode:
                raise RuntimeError(f"debootstrap failed; {log} says why")
            _furnish(part)
            part.rename(BASE)
        # Build this layer now, before the machines start in parallel and each try to build it.
        releases()
    return BASE


def _furnish(tree: Path) -> None:
    """Set up the accounts and units that all machines share.

    Debian's etcd 3.4 does not start automatically.
    """
    shutil.rmtree(tree / "var" / "cache" / "apt", ignore_errors=True)
    shutil.rmtree(tree / "var" / "lib" / "apt" / "lists", ignore_errors=True)
    for key in (tree / "etc" / "ssh").glob("ssh_host_*"):
        key.unlink()
    systemctl = ["systemctl", f"--root={tree}"]
    subprocess.run([*systemctl, "-q", "enable", "systemd-networkd"], check=True)
    subprocess.run(
        [*systemctl, "-q", "disable", "etcd", "apt-daily.timer", "apt-daily-upgrade.timer"], check=True
    )
    for left in (tree / "var" / "lib" / "etcd").iterdir():
        shutil.rmtree(left)
    for account, groups in (("ops", ""), ("op", ""), ("pat", "sudo"), ("nosudo", "")):
        more = ["-G", groups] if groups else []
        subprocess.run(["chroot", tree, "useradd", "-m", "-s", "/bin/bash", *more, account], check=True)
        subprocess.run(
            ["chroot", tree, "chpasswd"], input=f"{account}:{account}-secret\n", text=True, check=True
        )
    (tree / "etc" / "sudoers.d" / "op").write_text("op ALL=(ALL) NOPASSWD: ALL\n")


def releases() -> Path:
    """Return an overlay layer with every etcd release unpacked in /opt.

    The symlink /opt/etcd points to the version under test. That version is also in /usr/bin, for Debian's
    unit.
    """
    layer = CACHE / "-".join(("releases", *BUILT.values(), CURRENT))
    if not layer.exists():
        part = CACHE / f"{layer.name}.part"
        shutil.rmtree(part, ignore_errors=True)
        for version in (DEBIAN, *BUILT.values()):
            shutil.copytree(etcd(version).parent, part / "opt" / f"etcd-v{version}")
        (part / "opt" / "etcd").symlink_to(f"etcd-v{release()}")
        shutil.copytree(etcd().parent, part / "usr" / "bin")
        part.rename(layer)
    return layer
