"""Bootstraps a cluster on real hosts behind a jump host, with systemd, a tarball and TLS."""

import time
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.errors import NodeError
from etcdtui.model.bootstrap.plan import Discovery, DiscoveryConfig, HostsBootstrap
from etcdtui.ops.engine.plan import Outcome
from tests.labs.hosts.bare import DOMAIN, LEFT, assert_laid, bare, console, plan_for, tarball, zone
from tests.labs.hosts.lab import Lab
from tests.support.consoles import bring_up, cut_off, do, done, ready
from tests.support.notes import note_lines


@pytest.fixture
def boot(hosts: Lab, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[HostsBootstrap]:
    """Provide four empty hosts and yield a bootstrap plan for three of them."""
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "xdg"))
    with bare(hosts, 4) as machines:
        yield plan_for(machines[:3], tarball(tmp_path), is_tls_implied=True)


@pytest.mark.timeout(240)
@pytest.mark.parametrize(
    "cuts", [(6,), pytest.param(range(1, 7), marks=pytest.mark.long)], ids=["one", "all"]
)
def test_systemd_bootstrap_resumes_after_interruption(
    lab: Lab, tmp_path: Path, boot: HostsBootstrap, cuts: Sequence[int]
) -> None:
    """The cluster is then scaled onto an empty host, and destroyed including that host."""
    for steps in cuts:
        session = console(lab, tmp_path, boot, (lab.spare,))
        result = bring_up(session, stop_after=steps)
        session.close()
        assert result.outcome is Outcome.CANCELLED, result.message
    session = console(lab, tmp_path, boot, (lab.spare,))
    began = time.monotonic()
    result = bring_up(session)
    print(f"went on and was done in {time.monotonic() - began:.1f} s")
    assert result.outcome is Outcome.DONE, result.message
    node = lab.nodes[0]
    assert_laid(node)
    # A second run changes nothing, and other actions work on the running cluster.
    pid = node.run("pidof", "etcd").strip()
    result = bring_up(session)
    assert result.outcome is Outcome.DONE, result.message
    assert node.run("pidof", "etcd").strip() == pid
    done(do(session, "scale", voters=4))
    ready(session, 4)
    assert_laid(lab.spare)
    # After a restart, the new member also refuses to start without its data.
    done(do(session, "restart-node", f"m-{lab.spare.name}"))
    (line,) = lab.spare.run("sh", "-c", "grep -h ^initial-cluster: /etc/brought/*.yaml").splitlines()
    assert line.count("=") == 1
    # Destroy needs the override. It archives the data and leaves nothing else behind.
    plan = session.prepare("destroy")
    assert session.execute(plan).outcome is Outcome.REFUSED
    result = session.execute(plan, override="new")
    session.close()
    assert result.outcome is Outcome.DONE, result.message
    for machine in (*lab.nodes, lab.spare):
        (left,) = machine.run("sh", "-c", LEFT).split()
        assert left.startswith(f"/var/lib/brought/m-{machine.name}.destroyed.")


@pytest.mark.long
@pytest.mark.timeout(240)
def test_members_discover_each_other_through_dns_srv(lab: Lab, tmp_path: Path, boot: HostsBootstrap) -> None:
    members = tuple(replace(m, address=f"{m.host}.{DOMAIN}") for m in boot.members)
    plan = replace(boot, members=members, discovery=DiscoveryConfig(Discovery.SRV, domain=DOMAIN))
    with zone(lab.nodes) as served:
        session = console(lab, tmp_path, plan)
        session.fresh(5)
        served.services["_etcd-server-ssl._tcp.kv.test"] = [("n1.kv.test", 2380), ("n2.kv.test", 2380)]
        with pytest.raises(
            NodeError, match=r"_etcd-server-ssl._tcp.kv.test has no record for n3.kv.test:2380"
        ):
            session.prepare("bootstrap")
        assert lab.nodes[0].run("sh", "-c", "pidof etcd || :") == ""
        served.services["_etcd-server-ssl._tcp.kv.test"].append(("n3.kv.test", 2380))
        messages = note_lines(session.prepare("bootstrap"))
        assert "DNS must have: _etcd-server-ssl._tcp.kv.test. 300 IN SRV 0 0 2380 n1.kv.test." in messages
        result = bring_up(session)
        assert result.outcome is Outcome.DONE, result.message
        assert {m.name for m in session.fresh(5).members} == {"m-n1", "m-n2", "m-n3"}
        result = session.execute(session.prepare("destroy", None, {"data": "delete"}), override="new")
        session.close()
        assert result.outcome is Outcome.DONE, result.message


STATE = r"""
find /etc/brought /var/lib/brought /etc/systemd/system 2>/dev/null | grep brought | sort |
    grep -v -e undone -e '^/var/lib/brought$'
readlink /opt/brought/current; pidof etcd; systemctl is-enabled brought 2>/dev/null; :
"""


@pytest.mark.long
@pytest.mark.timeout(240)
def test_bootstrap_is_undone_by_another_console_from_any_step(
    lab: Lab, tmp_path: Path, boot: HostsBootstrap
) -> None:
    """The unit, configuration, certificates and directories are removed. Existing files are unchanged."""
    for node in lab.nodes:
        node.run(
            "sh", "-c", "mkdir -p /opt/brought/v3.0.0 && ln -sfn /opt/brought/v3.0.0 /opt/brought/current"
        )
    before = [node.run("sh", "-c", STATE) for node in lab.nodes]
    for steps in (2, 5, 6):
        session = console(lab, tmp_path, boot)
        result = bring_up(session, stop_after=steps)
        session.close()
        assert result.outcome is Outcome.CANCELLED, result.message
        session = console(lab, tmp_path, boot)
        session.fresh(5)
        (left,) = session.interrupted()
        plan = session.undo(left)
        if steps == 6:
            # Interrupt the undo too. The next console finishes it.
            cut_off(session, plan, 2, override="new")
            session.close()
            session = console(lab, tmp_path, boot)
            session.fresh(5)
            (left,) = session.interrupted()
            plan = session.resume(left)
        result = session.execute(plan)
        assert result.outcome is Outcome.DONE, result.message
        assert session.interrupted() == ()
        session.close()
        assert [node.run("sh", "-c", STATE) for node in lab.nodes] == before
    for node in lab.nodes:
        # The data of members that ran is archived exactly once.
        assert node.run("sh", "-c", "ls /var/lib/brought | grep -c undone").strip() == "1"
