"""Fixtures for bootstrap tests: up to five hosts without etcd, a release tarball and a private DNS server."""

import contextlib
import tarfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from etcdtui.config.remote import SshProfile
from etcdtui.model.bootstrap.plan import BinarySource, HostsBootstrap, MemberPlan, ReleasePlan
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.providers.factory import open_provider
from etcdtui.runtime.session import Session
from tests.labs.hosts.clusters import LabCluster
from tests.labs.hosts.lab import JUMP, Lab, here
from tests.labs.hosts.machines import Machine
from tests.support.releases import DEBIAN
from tests.support.tools import etcd as etcd_binary
from tests.support.tools import release
from tests.support.waiting import wait_until
from tests.support.zone import Zone, serving

VERSION = release()
OLDER = f"/opt/etcd-v{DEBIAN}/etcd"
"""Debian's etcd 3.4, which is installed on every host."""
DOMAIN = "kv.test"
LEFT = "pidof etcd; ls -d /etc/brought/* /var/lib/brought/* /etc/systemd/system/brought* 2>/dev/null; :"
"""Lists the processes and files that must be gone after a teardown that deletes data."""
CLEAN = (
    "systemctl disable -q --now brought 2>/dev/null; userdel kv 2>/dev/null; systemctl reset-failed; "
    "rm -rf /etc/systemd/system/brought.service /etc/brought /opt/brought /var/lib/brought /home/*/.cache; "
    "systemctl daemon-reload; :"
)


def inner(machine: Machine) -> str:
    """Return a machine's address on the nodes' network."""
    return machine.nics[-1].address.split("/")[0]


def _strip(machine: Machine) -> None:
    LabCluster.clear(machine)
    machine.run("sh", "-c", CLEAN)


@contextlib.contextmanager
def bare(lab: Lab, size: int = 3) -> Iterator[tuple[Machine, ...]]:
    """Yield `size` hosts without etcd, and clean them again afterwards. The jump host serves as the fifth."""
    machines = (*lab.hosts, lab.jump)[:size]
    if JUMP in machines:
        JUMP.write("/etc/sudoers.d/ops", "ops ALL=(ALL) NOPASSWD: ALL\n", 0o440)
    with ThreadPoolExecutor(len(machines)) as pool:
        list(pool.map(_strip, machines))
    try:
        yield machines
    finally:
        with ThreadPoolExecutor(len(machines)) as pool:
            list(pool.map(_strip, machines))
        if JUMP in machines:
            JUMP.run("rm", "-f", "/etc/sudoers.d/ops")


def assert_laid(machine: Machine) -> None:
    """Assert that the member runs under the bootstrap's unit and cannot bootstrap a second cluster."""
    name = f"m-{machine.name}"
    # etcd notifies systemd only once it is ready to serve clients.
    active = ("systemctl", "is-active", "brought")
    wait_until(lambda: machine.run(*active, check=False) == "active\n", "the unit is active")
    unit = machine.run("systemctl", "show", "brought", "--value", "-p",
                       "ActiveState,User,NRestarts,UnitFileState")  # fmt: skip
    assert sorted(unit.split()) == ["0", "active", "enabled", "kv"]
    assert machine.run("readlink", "/opt/brought/current").strip().endswith(f"v{VERSION}")
    config = f"/etc/brought/{name}.yaml"
    assert "existing" in machine.run("cat", config)
    owned = f"stat -c '%a %U:%G' /etc/brought/tls/{name}/*-key.pem {config} /var/lib/brought/{name}"
    modes = machine.run("sh", "-c", owned).splitlines()
    assert modes == ["640 root:kv", "640 root:kv", "640 root:kv", "700 kv:kv"]


def tarball(folder: Path, version: str = VERSION, *more_tools: str) -> ReleasePlan:
    """Build a release tarball from a real etcd. Defaults to the version under test."""
    path = folder / f"etcd-v{version}-linux-amd64.tar.gz"
    with tarfile.open(path, "w:gz", compresslevel=1) as tar:
        for tool in ("etcd", "etcdctl", *more_tools):
            tar.add(etcd_binary(version, tool), f"etcd-v{version}-linux-amd64/{tool}")
    return ReleasePlan(version, BinarySource.TARBALL, str(path))


def plan_for(machines: tuple[Machine, ...], release: ReleasePlan, **more: Any) -> HostsBootstrap:
    """Return a bootstrap plan that uses dedicated paths, a dedicated unit and a dedicated user."""
    return HostsBootstrap(
        members=tuple(MemberPlan(m.name, f"m-{m.name}", inner(m)) for m in machines),
        release=release,
        unit="brought.service",
        data_dir="/var/lib/brought/{name}",
        config_dir="/etc/brought",
        install_dir="/opt/brought",
        run_as_user="kv",
        **more,
    )


def console(
    lab: Lab, root: Path, boot: HostsBootstrap, further: tuple[Machine, ...] = (), **more: Any
) -> Session:
    """Open a new session. `further` lists profile hosts that are not in the plan's member table."""
    hosts = (*(member.host for member in boot.members), *(machine.name for machine in further))
    provider = open_provider(
        SshProfile(name="new", hosts=hosts, ssh_config=lab.ssh_config, bootstrap=boot, **more)
    )
    audit, store = AuditLog(root / "audit.jsonl"), PlanStore(root / "plans")
    session = Session(provider, profile="new", timeout=1.5, audit=audit, store=store)
    session.start()
    return session


@contextlib.contextmanager
def zone(machines: tuple[Machine, ...]) -> Iterator[Zone]:
    """Run a nameserver for the hosts' names on their network, and make the hosts use it."""
    hosts = {f"{machine.name}.{DOMAIN}": inner(machine) for machine in machines}
    with here() as address:
        for machine in machines:
            machine.run("sh", "-c", f"echo nameserver {address} > /etc/resolv.conf")
        with serving(address, hosts) as served:
            yield served
