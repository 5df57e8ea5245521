"""Tests the lifecycle of a cluster bootstrapped with systemd, TLS and authentication."""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import pytest

from etcdtui.model.bootstrap.plan import Tls
from etcdtui.model.cluster import EndpointRow
from etcdtui.ops.engine.plan import Outcome
from etcdtui.runtime.session import Session
from tests.labs.hosts.bare import LEFT, assert_laid, bare, console, plan_for, tarball
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.machines import Machine
from tests.support.consoles import bring_up, do, done, ready
from tests.support.notes import note_lines
from tests.support.waiting import wait_until

ALL = {"m-n1", "m-n2", "m-n3", "m-n4"}


@contextmanager
def bootstrapped(lab: Lab, root: Path) -> Iterator[tuple[Session, tuple[Machine, ...]]]:
    """Yield a session on a healthy three-host cluster whose profile has a fourth, empty host."""
    (root / "secret").write_text("s3cret\n")
    with bare(lab, 4) as machines:
        boot = plan_for(machines[:3], tarball(root), tls=Tls.GENERATED, auth=True)
        session = console(lab, root, boot, machines[3:], etcd_password_file=root / "secret")
        with closing(session):
            result = bring_up(session)
            assert result.outcome is Outcome.DONE, result.message
            yield session, machines


def row_of(session: Session, node: str) -> EndpointRow:
    row = session.state().find(node)
    assert row is not None
    return row


def put(session: Session, value: bytes) -> None:
    """Write the `color` key."""
    session.writer(session.fresh(5).members[0].id).put(b"color", value, 5)


def colors(session: Session) -> set[str]:
    """Return the values of `color` on all members, using linearizable reads."""
    values = [session.writer(member.id).get(b"color", 5) for member in session.fresh(5).members]
    return {pair.value.decode() if pair else "" for pair in values}


def grow(session: Session, further: Machine) -> None:
    """Add a member on the spare host, and check that it is set up like the bootstrapped ones."""
    done(do(session, "scale", voters=4))
    assert {member.name for member in ready(session, 4).members} == ALL
    assert_laid(further)


def heal(session: Session, node: Machine) -> None:
    """Kill a member and delete its data, so that it crash-loops under systemd. Then replace it."""
    old = row_of(session, node.name).member_id
    node.run("sh", "-c", f"systemctl kill -s KILL brought; rm -rf /var/lib/brought/m-{node.name}/member")
    wait_until(lambda: not row_of(session, node.name).reading.answered, "it is down")
    done(do(session, "replace-member", node.name))
    assert {member.name for member in ready(session, 4).members} == ALL
    assert row_of(session, node.name).member_id != old


def archives(machine: Machine) -> str:
    """A replaced member has one too, if systemd had already restarted it on its empty directory."""
    return machine.run("sh", "-c", "find /var/lib/brought -name '*.shelf-*' -o -name '*.aside-*' | sort")


def end(session: Session, machines: tuple[Machine, ...]) -> None:
    """Destroy the cluster, including the added member. Data that was archived earlier is kept."""
    kept = [archives(machine) for machine in machines]
    plan = session.prepare("destroy", None, {"data": "delete"})
    assert any(
        "members added later are removed too, their nodes decommissioned: n4" in line
        for line in note_lines(plan)
    )
    done(session.execute(plan, override="new"))
    assert session.interrupted() == ()
    left = [machine.run("sh", "-c", LEFT) for machine in machines]
    assert left == kept


@pytest.mark.long
@pytest.mark.timeout(300)
def test_cluster_is_scaled_repaired_restored_and_destroyed(
    hosts: Lab, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "xdg"))
    with bootstrapped(hosts, tmp_path) as (session, machines):
        put(session, b"blue")
        grow(session, machines[3])
        heal(session, machines[1])
        assert colors(session) == {"blue"}
        done(do(session, "snapshot-save", directory=str(tmp_path / "saved")))
        (file,) = (tmp_path / "saved").glob("*.db")
        put(session, b"red")
        before = session.fresh(5).cluster_id
        done(do(session, "restore", override="new", snapshot=str(file)))
        assert ready(session, 4).cluster_id != before
        assert colors(session) == {"blue"}
        (first,) = archives(machines[0]).split()
        for machine in machines:
            paths = [path for path in archives(machine).split() if "/m-n2.aside-" not in path]
            assert paths == [first.replace("n1", machine.name)]
        end(session, machines)
