"""A chroot with the libraries of CentOS 7. It does not prove that system's kernel, shell, tools or ssh.

The functions that take `Hosts` run in their own namespaces, through `tests.released.hosts.isolated`.
"""

import contextlib
import json
import shlex
import shutil
import subprocess
from pathlib import Path

from tests.released.hosts import ADDRESSES, Hosts
from tests.support.etcd import etcdctl, running
from tests.support.pki import make_pki
from tests.support.tmux import Console
from tests.support.tools import OLD

PACKAGES = ("sysroot_linux-64=2.17", "libgcc=4.8.5")
"""From conda-forge: the glibc of CentOS 7, and the libstdc++ and libgcc of its version of GCC."""
UID = 1000
ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "HOME": "/home/ops", "LANG": "en_US.UTF-8"}
FILE = "/home/ops/etcdtui"
URLS = [f"http://{address}:2379" for address in ADDRESSES]

_SETUP = f"""
root=$1 packages=$2 file=$3
sysroot=$packages/x86_64-conda-linux-gnu/sysroot
mkdir "$root"
mount -t tmpfs -o mode=755 root "$root"
cd "$root"
mkdir -p bin dev etc home/ops lib64 proc
mkdir -m 1777 tmp
cp -a "$sysroot"/lib64/*.so* "$packages"/lib/libstdc++.so* "$packages"/lib/libgcc_s.so* lib64
cp "$sysroot/usr/bin/getconf" "$(command -v busybox)" bin
for tool in sh gzip mkdir mv rm sed tar; do ln -s busybox bin/$tool; done
cp "$sysroot/etc/nsswitch.conf" etc
echo ops:x:{UID}:{UID}::/home/ops:/bin/sh > etc/passwd
echo 127.0.0.1 localhost > etc/hosts
cp "$file" .{FILE}
chown -R {UID}:{UID} home/ops
cp -a /dev/null /dev/random /dev/urandom /dev/tty dev
ln -s /proc/self/fd dev/fd
mount -t proc proc proc
"""
_LOAD_ALL = """
import ctypes, pathlib, sys
for file in pathlib.Path(sys.prefix).rglob("*.so*"):
    ctypes.CDLL(file)
    print(file.name)
"""


class Chroot:
    """A jump host without Python, where an ordinary user has the single file."""

    def __init__(self, root: Path, packages: str, file: str) -> None:
        self.root = root
        subprocess.run(["sh", "-ec", _SETUP, "sh", root, packages, file], check=True, umask=0o022)

    def copy_in(self, *files: Path) -> None:
        """Give the user a copy of each file, under the same path."""
        for file in files:
            copy = self.root / file.relative_to("/")
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(file, copy)
            shutil.chown(copy, UID, UID)

    def command(self, *argv: str) -> list[str]:
        return ["chroot", f"--userspec={UID}:{UID}", str(self.root), *argv]

    def run(self, *argv: str) -> str:
        """Return the output of a command. Raises CalledProcessError."""
        return subprocess.check_output(self.command(*argv), env=ENVIRONMENT, text=True)


def load_libraries(hosts: Hosts, packages: str, file: str) -> dict[str, object]:
    """Unpack the file, and resolve every symbol of its shared libraries."""
    chroot = Chroot(hosts.root / "centos", packages, file)
    chroot.run(FILE, "--version")

    (python,) = chroot.root.glob("home/ops/.cache/etcdtui/standalone/*/bin/python3")
    loaded = chroot.run(f"/{python.relative_to(chroot.root)}", "-I", "-c", _LOAD_ALL)
    return {"libc": chroot.run("getconf", "GNU_LIBC_VERSION").strip(), "loaded": loaded.split()}


def write_with_tls(hosts: Hosts, packages: str, file: str) -> str:
    """Write a key with a client certificate, to a host name. Return the value that etcdctl reads."""
    chroot = Chroot(hosts.root / "centos", packages, file)
    tls = make_pki(hosts.root / "pki")
    chroot.copy_in(tls.ca, tls.client_cert, tls.client_key)

    with running(hosts.root / "etcd", 1, tls=tls) as cluster:
        url = cluster.urls[0].replace("127.0.0.1", "localhost")
        flags = (f"--endpoints={url}", f"--cacert={tls.ca}", f"--cert={tls.client_cert}")
        chroot.run(FILE, "put", "from", "centos", *flags, f"--key={tls.client_key}")
        return cluster.etcdctl("get", "from", "--print-value-only").strip()


def _read_pids(hosts: Hosts) -> dict[str, int]:
    return {name: int((hosts.root / f"{name}.pid").read_text()) for name in ("n1", "n2", "n3")}


def restart_in_console(hosts: Hosts, packages: str, file: str) -> dict[str, object]:
    """Restart n2 over SSH, in the console. Return the later output of the hosts and of etcdctl."""
    chroot = Chroot(hosts.root / "centos", packages, file)
    chroot.copy_in(*(hosts.root / name for name in ("addresses.yaml", "addresses.ssh", "id", "known_hosts")))
    hosts.start()
    before = _read_pids(hosts)

    command = shlex.join(chroot.command(FILE, "launch", *hosts.target("addresses")))
    with contextlib.closing(Console(hosts.root, "console", command, ENVIRONMENT)) as console:
        console.wait_for("3 of 3 voters healthy", 60)
        libraries = {Path(mapping.path) for mapping in console.process.memory_maps() if ".so" in mapping.path}

        console.press(":")
        console.press("restart n2")
        console.wait_for("restart n2")
        console.press("Enter")
        console.wait_for("y: run")
        console.press("y")
        console.wait_for(": Done", 60)

        console.quit()
        exit_code = console.exit_code()

    health = json.loads(etcdctl(URLS, "endpoint", "health", "-w", "json", version=OLD))
    return {
        "system libraries": sorted(path.name for path in libraries if path.parent == chroot.root / "lib64"),
        "restarted": [name for name, pid in _read_pids(hosts).items() if pid != before[name]],
        "healthy": sorted(member["endpoint"] for member in health if member["health"]),
        "exit code": exit_code,
    }
