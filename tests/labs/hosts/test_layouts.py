"""All node actions on common third-party etcd setups. Each must either work or be refused up front."""

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import replace
from functools import partial
from pathlib import Path, PurePosixPath

import pytest

from etcdtui.config.remote import SshHost
from etcdtui.model.cluster import RunState
from etcdtui.model.leftovers import MADE_LIST
from etcdtui.model.state.comeback import Comeback
from etcdtui.model.state.host_comeback import STAYS
from etcdtui.ops.actions.settings.set_unset import running_quota
from etcdtui.runtime.member_config import settings_report
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.layouts import Layout, LayoutCluster
from tests.labs.hosts.layouts_containers import (
    CONTAINERD,
    DOCKER,
    KUBESPRAY,
    NERDCTL,
    PODMAN,
    PODMAN_UNIT,
)
from tests.labs.hosts.layouts_pods import OPENSHIFT
from tests.labs.hosts.layouts_services import (
    HAND,
    PACKAGED,
    RHEL,
    RUNIT,
    SUPERVISORD,
    TEMPLATE,
    UNIT,
)
from tests.labs.hosts.machines import Machine
from tests.labs.hosts.opened import Seen, opened
from tests.labs.hosts.scenes import refused, state_of, stop
from tests.support.releases import BUILT

pytestmark = [pytest.mark.timeout(900), pytest.mark.long]

LAYOUTS = (
    UNIT, TEMPLATE, RHEL, PACKAGED, HAND, OPENSHIFT, DOCKER, KUBESPRAY, CONTAINERD, PODMAN,
    PODMAN_UNIT, NERDCTL, RUNIT, SUPERVISORD,
)  # fmt: skip
SETTINGS_BELONG = {
    "openshift": "oc edit etcd", "runit": "`run` script",
    "supervisord": "[program] section", "containerd": "its definition", "podman-unit": "its definition",
    **dict.fromkeys(("docker", "podman", "nerdctl"), "recreate its container"),
}  # fmt: skip
"""The layouts whose settings etcdtui does not change, each with part of its advice."""
_TREE = r"""
for each in proc sys dev run tmp var/log var/cache var/lib/containers var/lib/containerd var/lib/docker \
    var/lib/nerdctl var/lib/systemd root home; do
    set -- "$@" -path "/$each" -o
done
find / -xdev \( "$@" -name __pycache__ -o -name supervise \) -prune \
    -o \( -type f -o -type l \) -printf '%p %l %m %U %s %T@\n'
"""
OWN = (
    "/srv/kv", "/var/lib/etcd", "/etc/etcd/kv",
    "/etc/etcd/etcd.conf", "/etc/systemd/system/etcd.service", "/etc/systemd/system/etcd@kv.service",
    "/etc/systemd/system/multi-user.target.wants/etcd.service", "/opt/etcd ",
    "/etc/systemd/system/multi-user.target.wants/etcd@kv.service", "/etc/kubernetes/etcd.yaml",
    "/etc/kubernetes/manifests/etcd.yaml", "/etc/etcd.env", *(
        f"/var/lib/kubelet/{notes}"
        for notes in ("pods/", "allocated_pods_state", "actuated_pods_state", "dra_manager_state")
    ),
    *(f"/etc/{folder}{MADE_LIST} " for folder in ("", "etcd/", "init.d/", "kubernetes/", "systemd/system/")),
)  # fmt: skip
"""Files that may change: etcd's own files, the lists of their backups, and the kubelet's state."""
_PROCESSES = r"""
for stat in /proc/[0-9]*/stat; do
    p=${stat#/proc/} p=${p%/stat}
    read -r line < $stat 2>/dev/null && group=$(tail -n 1 /proc/$p/cgroup 2>/dev/null) || continue
    called=${line#*(} called=${called%)*}
    set -- ${line##*) }
    echo "$p ${20} $(cut -d. -f1 /proc/uptime) $(getconf CLK_TCK) ${group##*:} $called"
done
"""
_ETCDS = {"etcd", "conmon", "docker", "ctr", "nerdctl", "podman", "containerd-shim", "kubelet"}
"""Processes that may change: etcd, its container runtime helpers, and the kubelet, as the review shows."""


Console = Callable[[], AbstractContextManager[Seen]]


def tree(machine: Machine) -> set[str]:
    """List all other files of a host with their link targets, modes, owners, sizes and mtimes."""
    lines = machine.run("sh", "-c", _TREE).splitlines()
    return {line for line in lines if not line.startswith(OWN) and "init.d/etcd" not in line}


def others(machine: Machine) -> set[str]:
    """List the pid and name of every other long-running process on a host."""
    found = set()
    lines = [line.split(" ", 5) for line in machine.run("sh", "-c", _PROCESSES).splitlines()]
    pods = {
        PurePosixPath(group).parent for *_, group, name in lines if name == "etcd" and "kubepods" in group
    }
    for pid, began, uptime, ticks, group, name in lines:
        lasting = int(uptime) - int(began) / int(ticks) > 3
        login = "/user.slice" in group or "/ssh.service" in group
        if lasting and not login and name not in _ETCDS and PurePosixPath(group).parent not in pods:
            found.add(f"{pid} {name}")
    return found


@contextmanager
def untouched(machine: Machine) -> Iterator[None]:
    """Assert that the block changes no files and stops no processes other than etcd's."""
    files, running = tree(machine), others(machine)
    yield
    assert tree(machine) ^ files == set()
    assert running - others(machine) == set()


def go_round(seen: Seen, new_console: Console, node: str, *, returns: bool) -> None:
    """Stop, start, restart and kill a node. `returns` is True if it restarts automatically after a kill."""
    stop(seen, node)
    # A console that has never seen the node running must also be able to start it.
    with new_console() as another:
        another.until(lambda _: state_of(another, node) is RunState.STOPPED)
        another.done("start-node", node)
    seen.settled()
    seen.done("restart-node", node)
    seen.settled()
    seen.done("kill-node", node)
    if not returns:
        seen.until(lambda s: state_of(seen, node) is RunState.STOPPED)
        seen.done("start-node", node)
    seen.settled()


def upgrade(seen: Seen, layout: Layout) -> None:
    """Upgrade all hosts, or assert that the upgrade is refused for this layout."""
    if words := layout.refused.get("upgrade"):
        reason = refused(seen, "upgrade", "", version=BUILT["3.7"])
        assert words in reason
    else:
        seen.done("upgrade", version=BUILT["3.7"])
        seen.settled()
        assert {status.version for status in seen.session.state().answers} == {BUILT["3.7"]}


def replace_and_remove(seen: Seen, new_console: Console, layout: Layout) -> None:
    """Replace the member on n1 and then remove it, or assert that these actions are refused."""
    if "stop" not in layout.refused:
        stop(seen, "n1")
        if words := layout.refused.get("replace"):
            assert words in refused(seen, "replace-member", "n1")
            with new_console() as another:
                for action in ("replace-member", "remove-member"):
                    assert words in refused(another, action, "n1")
            seen.done("start-node", "n1")
        else:
            seen.done("replace-member", "n1")
        seen.settled()
    if words := layout.refused.get("remove"):
        assert words in refused(seen, "remove-member", "n1")
    else:
        seen.done("remove-member", "n1")
        assert len(seen.session.fresh(3).members) == 2


@pytest.mark.parametrize("layout", LAYOUTS, ids=lambda layout: layout.name)
def test_every_action_works_or_is_refused_for_the_layout(hosts: Lab, tmp_path: Path, layout: Layout) -> None:
    cluster = LayoutCluster(hosts, (layout, UNIT, UNIT))
    try:
        cluster.up()
        with opened(hosts, tmp_path) as seen:
            seen.settled()
            assert layout.shown in seen.row("n1").node.detail
            named = {"n1": SshHost(unit=layout.unit)} if layout.unit else {}
            new_console = partial(opened, hosts, tmp_path / "another", host_settings=named)
            with untouched(hosts["n1"]):
                if words := layout.refused.get("stop"):
                    for action in ("stop-node", "restart-node", "kill-node"):
                        assert words in refused(seen, action, "n1")
                else:
                    go_round(seen, new_console, "n1", returns=layout.returns)
                upgrade(seen, layout)
                replace_and_remove(seen, new_console, layout)
    finally:
        cluster.down()


@pytest.mark.parametrize("layout", LAYOUTS, ids=lambda layout: layout.name)
def test_settings_are_changed_or_refused_for_the_layout(hosts: Lab, tmp_path: Path, layout: Layout) -> None:
    """The other members have the value already, so only n1 is restarted."""
    other = replace(UNIT, settings={"quota-backend-bytes": str(3 << 30)})
    cluster = LayoutCluster(hosts, (layout, other, other))
    try:
        cluster.up()
        with opened(hosts, tmp_path) as seen:
            seen.settled()
            assert seen.provider.inspector.comebacks(["n1"], seen.session.state()) == {"n1": Comeback(STAYS)}
            # Planning these checks that the files and settings allow a restart.
            if "stop" not in layout.refused:
                seen.session.prepare("restart-node", seen.row("n1"))
            if "upgrade" not in layout.refused:
                seen.session.prepare("upgrade", None, {"version": BUILT["3.7"]})
            assert not settings_report(seen.session, seen.session.state()).errors
            if words := SETTINGS_BELONG.get(layout.name):
                assert words in refused(seen, "settings-set", "", settings="quota-backend-bytes=3GiB")
            else:
                assert "NOPE" in seen.provider.inspector.try_settings("n1", {"cipher-suites": "NOPE"})
                seen.done("settings-set", settings="quota-backend-bytes=3GiB")
                assert running_quota(seen.row("n1"), seen.session.reader) == 3 << 30
    finally:
        cluster.down()


def test_manually_stopped_container_can_be_started(hosts: Lab, tmp_path: Path) -> None:
    """The console has never seen the container running."""
    cluster = LayoutCluster(hosts, (PODMAN, UNIT, UNIT))
    try:
        cluster.up()
        hosts["n1"].run("podman", "stop", "etcd")
        with opened(hosts, tmp_path) as seen:
            seen.until(lambda _: state_of(seen, "n1") is RunState.STOPPED)
            assert "podman container etcd is stopped" in seen.row("n1").node.detail
            assert "podman rm" in refused(seen, "replace-member", "n1")
            seen.done("start-node", "n1")
            seen.settled()
    finally:
        cluster.down()


def test_container_that_outlived_its_unit_is_stopped(hosts: Lab, tmp_path: Path) -> None:
    """kubespray's wrapper uses `--restart=on-failure`, so Docker can restart etcd without the unit."""
    cluster = LayoutCluster(hosts, (KUBESPRAY, UNIT, UNIT))
    try:
        cluster.up()
        with opened(hosts, tmp_path) as seen:
            seen.settled()
            hosts["n1"].run("sh", "-c", "systemctl stop etcd; docker start etcd")
            seen.until(lambda _: "outside of the unit" in seen.row("n1").node.detail)
            seen.settled()
            assert "docker stop" in seen.session.prepare("stop-node", seen.row("n1")).steps[0].call
            stop(seen, "n1")
            assert hosts["n1"].run("docker", "ps", "-q") == ""
            seen.done("start-node", "n1")
            assert hosts["n1"].run("systemctl", "is-active", "etcd").strip() == "active"
    finally:
        cluster.down()
