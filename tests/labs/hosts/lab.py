"""Five machines on two networks. The nodes are reachable only through the jump host."""

import contextlib
import fcntl
import os
import shutil
import socket
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any

from tests.labs.hosts.base import build
from tests.labs.hosts.machines import RUN, Machine, Nic, sh
from tests.support.account import environment
from tests.support.waiting import wait_until

OUTER, INNER = "etl0", "etl1"
GATEWAY = "10.213.0.1/24"
HERE = "10.213.1.1"
"""This machine's address on the nodes' network, while the `here` context is active."""
JUMP = Machine("jump", (Nic(OUTER, "10.213.0.2/24"), Nic(INNER, "10.213.1.2/24")))
NODES = tuple(Machine(f"n{i}", (Nic(INNER, f"10.213.1.{10 + i}/24"),)) for i in (1, 2, 3))
SPARE = Machine("n4", (Nic(INNER, "10.213.1.14/24"),))
"""A host without a member."""
MACHINES = (JUMP, *NODES, SPARE)

SSH_CONFIG = """\
Host *
    UserKnownHostsFile {run}/known_hosts
    IdentityFile {run}/id_ed25519
    IdentitiesOnly yes
    StrictHostKeyChecking yes
Host jump
    HostName 10.213.0.2
    User ops
Host n1 n2 n3 n4
    User op
    ProxyJump jump
Host n1
    HostName 10.213.1.11
Host n2
    HostName 10.213.1.12
Host n3
    HostName 10.213.1.13
Host n4
    HostName 10.213.1.14
"""


class Lab:
    """The machines, their keys, and an ssh_config that reaches them (`ssh -F CONFIG n1`).

    The jump host has the account ``ops``. The nodes have ``op`` (sudo without a password), ``pat`` (sudo with
    a password) and ``nosudo``. Each password is the account name followed by ``-secret``.
    """

    def __init__(self, hosts: tuple[Machine, ...] = (*NODES, SPARE)) -> None:
        self.machines = {m.name: m for m in (JUMP, *hosts)}
        self.jump, self.nodes, self.spare = JUMP, hosts[: len(NODES)], SPARE
        self.ssh_config = RUN / "ssh_config"
        self.key = RUN / "id_ed25519"
        self.known_hosts = RUN / "known_hosts"

    def __getitem__(self, name: str) -> Machine:
        return self.machines[name]

    @property
    def hosts(self) -> tuple[Machine, ...]:
        """The nodes and the spare host."""
        return *self.nodes, self.spare

    def profile(self, hosts: Sequence[Machine], **more: Any) -> dict[str, Any]:
        """Return the keys of a profile that reaches these hosts through the jump host."""
        names = [host.name for host in hosts]
        return {"kind": "ssh", "hosts": names, "ssh_config": str(self.ssh_config), **more}

    def up(self) -> None:
        """Boot the machines unless they are already running, and wait until every sshd responds."""
        machines = list(self.machines.values())
        if all(m.pid for m in machines):
            # If a test left machines frozen or broken, fall through and recreate them.
            with contextlib.suppress(RuntimeError, TimeoutError):
                self.wait_ssh(timeout=5)
                return
        self.down()
        RUN.mkdir(parents=True)
        sh("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(self.key))
        public = self.key.with_suffix(".pub").read_text()
        hosts = "".join(f"{m.nics[-1].address.split('/')[0]} {m.name}\n" for m in MACHINES)
        for bridge in (OUTER, INNER):
            sh("ip", "link", "add", bridge, "type", "bridge")
            sh("ip", "link", "set", bridge, "up")
        sh("ip", "address", "add", GATEWAY, "dev", OUTER)
        with ThreadPoolExecutor(len(MACHINES)) as pool:
            list(pool.map(lambda m: m.prepare(public, hosts), machines))
            list(pool.map(Machine.boot, machines))
            list(pool.map(Machine.connect, machines))
        keys = [
            f"{m.nics[0].address.split('/')[0]} " + (m.root / "etc/ssh/ssh_host_ed25519_key.pub").read_text()
            for m in machines
        ]
        self.known_hosts.write_text("".join(keys))
        self.ssh_config.write_text(SSH_CONFIG.format(run=RUN))
        self.wait_ssh()

    def power_on(self, names: Sequence[str]) -> None:
        """Boot each of the machines if it is off, and wait until every sshd responds."""
        for name in names:
            self[name].power(True)
        self.wait_ssh(*names)

    @contextlib.contextmanager
    def powered_off(self, names: Sequence[str]) -> Iterator[None]:
        """Cut the power of the machines, and boot them afterwards."""
        for name in names:
            self[name].power(False)
        try:
            yield
        finally:
            self.power_on(names)

    def reboot(self, names: Sequence[str]) -> None:
        """Cut the power of the machines, and boot them at once."""
        with self.powered_off(names):
            pass

    def wait_ssh(self, *names: str, timeout: float = 30) -> None:
        """Wait until sshd responds on these machines (default: all), as seen from the jump host."""
        for machine in [self[name] for name in names or self.machines]:
            wait_until(partial(self._answers, machine), f"the sshd of {machine.name} answers", timeout, 0.05)

    @staticmethod
    def _answers(machine: Machine) -> bool:
        if machine is JUMP:
            with contextlib.suppress(OSError), socket.create_connection((machine.address, 22), 1) as sock:
                return sock.recv(4) == b"SSH-"
            return False
        with contextlib.suppress(RuntimeError):
            output = JUMP.run(
                "timeout", "2", "bash", "-c", f"exec 3<>/dev/tcp/{machine.address}/22; head -c 4 <&3"
            )
            return output == "SSH-"
        return False

    def down(self) -> None:
        """Stop and delete the machines and networks. The cached base tree is kept."""
        with ThreadPoolExecutor(len(MACHINES)) as pool:
            list(pool.map(Machine.halt, MACHINES))
        for machine in MACHINES:
            machine.remove()
        for bridge in (OUTER, INNER):
            sh("ip", "link", "delete", bridge, check=False)
        shutil.rmtree(RUN, ignore_errors=True)

    def status(self) -> list[str]:
        """Return one status line per machine."""
        return [f"{m.name:5} {m.address:12} {'pid ' + str(m.pid) if m.pid else 'down'}" for m in MACHINES]

    def home(self, folder: Path) -> dict[str, str]:
        """Return the environment of a user with the lab's ~/.ssh/config, extended to the nodes' addresses."""
        ssh = folder / ".ssh"
        ssh.mkdir(parents=True)
        (ssh / "config").write_text(f"Host 10.213.1.*\n    User op\n{self.ssh_config.read_text()}")
        return {**os.environ, **environment(folder), "SSH_AUTH_SOCK": ""}

    @contextlib.contextmanager
    def alone(self) -> Iterator[Lab]:
        """Lock the lab for one test run. Other runs wait."""
        RUN.parent.mkdir(parents=True, exist_ok=True)
        with RUN.with_suffix(".used").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            yield self


@contextlib.contextmanager
def ready() -> Iterator[Lab]:
    """Build, lock and start the lab. Stop it afterwards unless it was already up."""
    build()
    lab = Lab()
    with lab.alone():
        stood = all(machine.pid for machine in MACHINES)
        lab.up()
        try:
            yield lab
        finally:
            if not stood:
                lab.down()


@contextlib.contextmanager
def here() -> Iterator[str]:
    """Temporarily give this machine an address on the nodes' network."""
    sh("ip", "address", "add", f"{HERE}/24", "dev", INNER)
    try:
        yield HERE
    finally:
        sh("ip", "address", "delete", f"{HERE}/24", "dev", INNER, check=False)
