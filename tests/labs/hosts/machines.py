"""A lab machine: a systemd-nspawn container that boots systemd on an overlay of the base tree."""

import contextlib
import hashlib
import os
import shutil
import signal
import socket
import subprocess
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from etcdtui.polling import wait_until
from tests.labs.hosts import old_tools
from tests.labs.hosts.base import BASE, CACHE, releases
from tests.support.timeouts import scaled_timeout

LAB = os.environ.get("HOSTS_LAB", "etl")
"""The lab's name. A second concurrent lab needs a different name and its own network namespace."""
RUN = CACHE / f"run-{LAB}"
"""Directory for the overlays of running machines."""
CGROUPS = tuple(
    root
    for root in map(Path, ("/sys/fs/cgroup/systemd", "/sys/fs/cgroup/unified", "/sys/fs/cgroup"))
    if (root / "cgroup.procs").exists()
)
"""The cgroup hierarchies in which systemd tracks its units."""
_PATH = "/usr/sbin:/usr/bin:/sbin:/bin"
_INTO = 'for group in $0; do echo $$ > "$group/cgroup.procs" || exit 1; done; exec "$@"'
_POWER_SUPPLY = r"""
pid_file=$1 groups=$2 links=$3 into=$4; shift 4
attach() {
    for link in $links; do
        for _ in $(seq 300); do ip link set "${link%:*}" master "${link#*:}" up && break; sleep 0.1; done
    done 2>/dev/null
}
while :; do
    sh -c 'echo $$ > "$0"; exec "$@"' "$pid_file" sh -c "$into" "$groups" "$@"
    [ $? = 133 ] || exit
    for link in $links; do ip link delete "${link%:*}"; done 2>/dev/null
    find $groups -mindepth 1 -depth -type d -delete
    attach &
done
"""
"""Runs systemd-nspawn, and again whenever that exits with 133, because its machine has rebooted itself."""


def sh(*argv: str, check: bool = True) -> str:
    """Run a command on the local machine and return its stdout."""
    done = subprocess.run(argv, capture_output=True, text=True, check=False, timeout=60)
    if check and done.returncode:
        raise RuntimeError(f"{' '.join(argv)}: {done.stderr.strip()}")
    return done.stdout


@dataclass(frozen=True)
class Nic:
    """A network interface: its bridge and its address in CIDR notation."""

    bridge: str
    address: str


@dataclass(frozen=True)
class Machine:
    """One host of the lab.

    Args:
        name: the hostname. The container's name is the same, prefixed with the lab's name.
        nics: the first is named ``host0``, and an optional second one ``inner0``.
        layer: a directory whose files are added to the base tree. Defaults to the etcd releases.
        volumes: directories that are not on the overlay, so that they can hold other overlays.
    """

    name: str
    nics: tuple[Nic, ...]
    layer: Path | None = None
    volumes: tuple[str, ...] = ()

    @property
    def home(self) -> Path:
        return RUN / self.name

    @property
    def root(self) -> Path:
        """The machine's root directory, as seen from outside the container."""
        return self.home / "root"

    @property
    def address(self) -> str:
        return self.nics[0].address.split("/")[0]

    def mount(self) -> None:
        for part in ("upper", "work", "root", *(f"volumes{path}" for path in self.volumes)):
            (self.home / part).mkdir(parents=True, exist_ok=True)
        options = (
            f"lowerdir={self.layer or releases()}:{BASE},upperdir={self.home}/upper,workdir={self.home}/work"
        )
        sh("mount", "-t", "overlay", "overlay", "-o", options, str(self.root))

    def prepare(self, authorized_keys: str, hosts: str) -> None:
        """Mount the overlay and write this machine's own files. `hosts` contains lines for /etc/hosts."""
        self.mount()
        etc = self.root / "etc"
        (etc / "hostname").write_text(f"{self.name}\n")
        (etc / "machine-id").write_text(hashlib.md5(self.name.encode()).hexdigest() + "\n")
        (etc / "hosts").write_text(f"127.0.0.1 localhost\n{hosts}")
        for place, nic in zip(("host0", "inner0"), self.nics, strict=False):
            unit = f"[Match]\nName={place}\n[Network]\nAddress={nic.address}\nLinkLocalAddressing=no\n"
            (etc / "systemd" / "network" / f"10-{place}.network").write_text(unit)
        # Debian's etcd starts after network.target, which does not wait for addresses, and exits without one.
        waits = etc / "systemd" / "system" / "systemd-networkd.service.d" / "addresses.conf"
        waits.parent.mkdir()
        waits.write_text("[Service]\nExecStartPost=/lib/systemd/systemd-networkd-wait-online -i host0\n")
        for account in ("root", "ops", "op", "pat", "nosudo"):
            home = self.root / ("root" if account == "root" else f"home/{account}")
            owner = home.stat()
            ssh = home / ".ssh"
            ssh.mkdir(mode=0o700, exist_ok=True)
            keys = ssh / "authorized_keys"
            keys.write_text(authorized_keys)
            keys.chmod(0o600)
            for path in (ssh, keys):
                os.chown(path, owner.st_uid, owner.st_gid)
        # sudo checks this password for every command, and Debian's default hash is slow on purpose.
        chpasswd = ["chpasswd", "--root", self.root, "--crypt-method", "SHA512", "--sha-rounds", "1000"]
        subprocess.run(chpasswd, input="pat:pat-secret\n", text=True, check=True)
        # Each daemon-reload would run a dozen generators that have nothing to do in a container.
        (etc / "systemd" / "system-generators").mkdir(exist_ok=True)
        for generator in (self.root / "lib/systemd/system-generators").glob("systemd-*"):
            if generator.name != "systemd-fstab-generator":
                (etc / "systemd" / "system-generators" / generator.name).symlink_to(os.devnull)
        # Many Go processes share the cores, so further threads would only add overhead.
        (etc / "systemd" / "system.conf").write_text("[Manager]\nDefaultEnvironment=GOMAXPROCS=1\n")
        for name in old_tools.TOOLS:
            tool = self.root / "usr/local/bin" / name
            tool.write_text(old_tools.SCRIPT)
            tool.chmod(0o755)
        sh("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(etc / "ssh" / "ssh_host_ed25519_key"))
        (etc / "ssh" / "sshd_config.d" / "lab.conf").write_text(
            "HostKey /etc/ssh/ssh_host_ed25519_key\nUseDNS no\nMaxStartups 100\nMaxSessions 100\n"
        )

    def _interfaces(self) -> list[str]:
        """Return the names of the host-side veth interfaces."""
        return [f"vb-{LAB}-{self.name}"] + [f"{LAB}-{self.name}-i"] * (len(self.nics) - 1)

    @property
    def cgroups(self) -> list[Path]:
        """The machine's own cgroups. If they were shared, its systemd would remove other machines' units."""
        return [root / f"{LAB}-{self.name}" for root in CGROUPS]

    def boot(self) -> None:
        """Start the machine without waiting for it to boot. Each boot has a new boot ID."""
        for group in self.cgroups:
            group.mkdir(exist_ok=True)
        first, *others = self.nics
        links = (f"{name}:{nic.bridge}" for name, nic in zip(self._interfaces(), self.nics, strict=True))
        argv = [
            "sh", "-c", _POWER_SUPPLY, "sh", str(self.home / "pid"), " ".join(map(str, self.cgroups)),
            " ".join(links), _INTO,
            "systemd-nspawn", "-q", "-D", str(self.root), "--boot", f"--network-bridge={first.bridge}",
            "--register=no", "--keep-unit", f"--machine={LAB}-{self.name}", "--console=pipe",
            "--system-call-filter=@keyring",  # required by docker
            *(f"--network-veth-extra={LAB}-{self.name}-i:inner0" for _ in others),
            *(f"--bind={self.home}/volumes{path}:{path}" for path in self.volumes),
        ]  # fmt: skip
        with (self.home / "console.log").open("ab") as log:
            supply = subprocess.Popen(
                argv, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True
            )
        (self.home / "supply").write_text(str(supply.pid))

    def connect(self, timeout: float = 15) -> None:
        """Wait for the machine's interfaces and attach them to their bridges."""
        deadline = time.monotonic() + scaled_timeout(timeout)
        for name, nic in zip(self._interfaces(), self.nics, strict=True):
            # Do not use /sys/class/net, which still shows the outer namespace after `unshare -n`.
            while name not in dict(socket.if_nameindex()).values():
                if time.monotonic() > deadline:
                    log = (self.home / "console.log").read_text(errors="replace")[-1500:]
                    raise RuntimeError(f"{self.name} has no interface {name}:\n{log}")
                time.sleep(0.05)
            sh("ip", "link", "set", name, "master", nic.bridge, "up")

    @property
    def pid(self) -> int | None:
        """The PID of systemd-nspawn, or None if the machine is not running."""
        return self._pid_in("pid")

    def _pid_in(self, file: str) -> int | None:
        try:
            pid = int((self.home / file).read_text())
            command = Path(f"/proc/{pid}/cmdline").read_bytes()
        except OSError, ValueError:
            return None
        return pid if f"--machine={LAB}-{self.name}".encode() in command.split(b"\0") else None

    def init(self) -> int:
        """Return the host PID of the machine's init process."""
        pid = self.pid
        children = Path(f"/proc/{pid}/task/{pid}/children").read_text().split() if pid else []
        if not children:
            raise RuntimeError(f"{self.name} does not run")
        return int(children[0])

    def run(self, *argv: str, check: bool = True, stdin: str = "", timeout: float = 60) -> str:
        """Run a command in the machine as root and return its stdout.

        Bypasses SSH and the old-tool wrappers.
        """
        done = subprocess.run(
            ["nsenter", "-t", str(self.init()), "-a", *argv], env={**os.environ, "PATH": _PATH},
            input=stdin, capture_output=True, text=True, check=False, timeout=timeout,
        )  # fmt: skip
        if check and done.returncode:
            raise RuntimeError(f"{self.name}: {' '.join(argv)}: {done.stderr.strip() or done.stdout.strip()}")
        return done.stdout

    def etcd_pid(self) -> str:
        """Return the PID of the oldest etcd as the machine sees it, or an empty string."""
        return self.run("pgrep", "-ox", "etcd", check=False).strip()

    def signal_etcd(self, number: int) -> bool:
        """Send a signal to etcd, and return whether it was running."""
        with contextlib.suppress(RuntimeError):
            if pid := self.etcd_pid():
                self.run("kill", f"-{int(number)}", pid)
                return True
        return False

    def write(self, path: str, text: str, mode: int = 0o644) -> None:
        """Write a file on the running machine."""
        self.run("sh", "-c", 'mkdir -p "$(dirname "$1")" && cat > "$1" && chmod "$2" "$1"',
                 "sh", path, f"{mode:o}", stdin=text)  # fmt: skip

    @contextlib.contextmanager
    def without(self, path: str) -> Iterator[None]:
        """Delete a file on the machine when the context exits."""
        try:
            yield
        finally:
            self.run("rm", "-f", path)

    def from_here(self, *argv: str) -> list[str]:
        """Return the argv that runs a local command in the machine's network namespace."""
        return ["nsenter", "-t", str(self.init()), "-n", *argv]

    def power(self, on: bool, timeout: float = 15) -> None:
        """Cut the power (SIGKILL to all processes), or boot again with the existing disk."""
        if on:
            if self.pid is None and self._pid_in("supply") is None:
                self.boot()
                self.connect()
            return
        self._end([signal.SIGKILL], timeout)

    def halt(self) -> None:
        """Shut down gracefully, or by force after a few seconds."""
        with contextlib.suppress(RuntimeError, subprocess.TimeoutExpired):
            self.run("systemctl", "poweroff", "--force", check=False)
        self._end([signal.SIGTERM, signal.SIGKILL], 5)

    def _end(self, signals: Sequence[int], timeout: float) -> None:
        if supply := self._pid_in("supply"):
            with contextlib.suppress(ProcessLookupError):
                os.kill(supply, signal.SIGKILL)
            wait_until(lambda: self._pid_in("supply") is None, scaled_timeout(timeout), 0.01)
        for number in signals:
            pid = self.pid
            if pid is None:
                break
            if number == signal.SIGKILL:
                with contextlib.suppress(RuntimeError, ProcessLookupError):
                    os.kill(self.init(), number)
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, number)
            deadline = time.monotonic() + scaled_timeout(timeout)
            while self.pid is not None and time.monotonic() < deadline:
                with contextlib.suppress(ChildProcessError):
                    os.waitpid(pid, os.WNOHANG)
                time.sleep(0.05)
        # Processes exit some time after systemd-nspawn. Their leftover cgroups would stall the next kubelet.
        wait_until(self._remove_cgroups, scaled_timeout(timeout), 0.05)
        # The kernel removes the interfaces only some time after the last process exits, which would break a
        # reboot.
        for name in self._interfaces():
            sh("ip", "link", "delete", name, check=False)

    def _remove_cgroups(self) -> bool:
        # In the hierarchies that systemd does not use, the kubelet's cgroup is below its starter's.
        kubelet = (
            "-name",
            f"{LAB}-{self.name}-kubelet",
            "-print",
            "-prune",
            "-o",
            "-name",
            "kubepods",
            "-prune",
        )
        groups = [*self.cgroups, *map(Path, sh("find", "/sys/fs/cgroup", *kubelet, check=False).splitlines())]
        for group in groups:
            sh("find", str(group), "-depth", "-type", "d", "-delete", check=False)
        return not any(group.exists() for group in groups)

    def remove(self) -> None:
        """Unmount and delete the overlay. The machine must be stopped."""
        if self.root.exists():
            sh("umount", "-l", str(self.root), check=False)
        shutil.rmtree(self.home, ignore_errors=True)
