"""Findings for constructed cluster states: each check passing, and each way it can fail."""

import dataclasses
from typing import Any

import pytest

from etcdtui.model.cluster import (
    Alarm,
    ClusterState,
    Member,
    Node,
    RunState,
)
from etcdtui.model.distributions import Distribution, Server
from etcdtui.model.findings import findings
from etcdtui.model.findings.rules import cause_of
from etcdtui.model.findings.startup_errors import recognize
from etcdtui.model.health import Finding
from etcdtui.model.state.events import Severity
from etcdtui.model.state.topology import join_rows
from tests.model import build
from tests.model.build import member, node, up
from tests.model.build import snapshot as state_of
from tests.model.findings.states import snapshot

MIB = 1024 * 1024


def of(snap: ClusterState, name: str) -> list[Finding]:
    return [f for f in findings(snap) if f.check == name]


def one(snap: ClusterState, name: str) -> tuple[Severity, str]:
    finding = of(snap, name)
    assert len(finding) == 1, finding
    return finding[0].severity, finding[0].message


def test_healthy_cluster_has_an_ok_line_for_every_check() -> None:
    results = findings(snapshot())
    assert {f.severity for f in results} == {Severity.OK}
    assert [f.check for f in results] == [
        "leader agreement", "quorum", "members", "cluster ID", "number of voters", "learners", "alarms",
        "errors", "version skew", "index lag", "database size",
    ]  # fmt: skip
    assert one(snapshot(), "leader agreement")[1] == "3 responding voters: the leader is n1 in term 3"


@pytest.mark.parametrize(
    ("changes", "severity", "words"),
    [
        ({n: {"leader": 0} for n in (1, 2, 3)}, Severity.CRITICAL, "3 voters respond, but have no leader"),
        (
            {3: {"leader": 0}},
            Severity.CRITICAL,
            "n3 cut off from the leader: n1, n2 follow n1",
        ),
        ({2: {"leader": 2}}, Severity.CRITICAL, "2 members claim to be the leader: n1, n2"),
        ({3: {"leader": 2}}, Severity.CRITICAL, "n3 says n2"),
        ({3: {"raft_term": 4}}, Severity.WARNING, "different raft terms: 3, 4"),
    ],
)
def test_disagreement_about_the_leader_is_reported(
    changes: dict[int, dict[str, Any]], severity: Severity, words: str
) -> None:
    finding = one(snapshot(changes=changes), "leader agreement")
    assert finding[0] is severity
    assert words in finding[1]


def test_cluster_without_responding_voters_is_reported() -> None:
    results = findings(snapshot(down=(1, 2, 3)))
    assert "no voter is responding" in one(snapshot(down=(1, 2, 3)), "leader agreement")[1]
    assert not [f for f in results if f.severity is Severity.OK and f.check in ("index lag", "database size")]


@pytest.mark.parametrize(
    ("size", "down", "severity"),
    [
        (3, (), Severity.OK),
        (3, (3,), Severity.WARNING),
        (3, (2, 3), Severity.CRITICAL),
        (5, (5,), Severity.OK),
        (1, (), Severity.OK),
    ],
)
def test_quorum_severity_follows_failure_tolerance(
    size: int, down: tuple[int, ...], severity: Severity
) -> None:
    assert one(snapshot(size, down=down), "quorum")[0] is severity


def test_quorum_warning_explains_the_next_failure() -> None:
    (finding,) = of(snapshot(down=(3,)), "quorum")
    assert not cause_of(finding)
    assert finding.note == "If one more voter fails, etcd rejects all writes."


def test_quorum_is_a_warning_without_a_member_list() -> None:
    assert one(snapshot(members_known=False), "quorum")[0] is Severity.WARNING


def test_even_number_of_voters_is_a_warning() -> None:
    assert one(snapshot(4), "number of voters") == (
        Severity.WARNING,
        "4 voters tolerate no more failures than 3",
    )


def test_down_and_unstarted_members_are_reported() -> None:
    finding = of(snapshot(down=(2,), also=[Member(255, "", ("http://h9:2380",))]), "members")
    assert [f.severity for f in finding] == [Severity.WARNING] * 2
    assert "n2 is down: refused" in {f.message for f in finding}
    assert any(
        "member ff (http://h9:2380) was added but never started, and it counts for quorum" in f.message
        for f in finding
    )


def test_member_waiting_for_peers_is_not_reported_as_frozen() -> None:
    states = (RunState.RUNNING, RunState.STOPPED, RunState.STOPPED)
    silent = build.snapshot(
        [build.down(reason="it may be frozen")] * 3, nodes=[build.node(n, s) for n, s in enumerate(states, 1)]
    )
    waits, *stopped = of(silent, "members")
    assert (waits.message, waits.follows) == ("n1 is running and waits for its peers", "members")
    assert [finding.remedy for finding in stopped] == ["start-node"] * 2


def test_member_with_missing_files_is_offered_replacement() -> None:
    why = "ended by itself: failed to purge snap db file: open /d/member/snap: no such file or directory"
    gone = build.snapshot(
        [build.up(1), build.up(2), build.down()], nodes=[build.node(3, RunState.FAILED, detail=why)]
    )
    (finding,) = of(gone, "lost data")
    assert (finding.severity, finding.remedy) == (Severity.CRITICAL, "replace-member")


def test_unresponsive_learner_is_reported() -> None:
    learner = Member(9, "n9", ("http://h9:2380",), (), is_learner=True)
    assert one(snapshot(also=[learner]), "learners") == (
        Severity.WARNING,
        "n9 is a learner that was not promoted: it does not respond",
    )


@pytest.mark.parametrize(
    ("index", "words"), [(50, "it is still catching up"), (99, "it is in sync: promote it")]
)
def test_learner_finding_shows_whether_it_is_in_sync(index: int, words: str) -> None:
    base = snapshot(changes={3: {"is_learner": True, "raft_index": index}})
    members = tuple(dataclasses.replace(m, is_learner=m.id == 3) for m in base.members)
    readings = {row.endpoint: row.reading for row in base.rows}
    finding = one(
        dataclasses.replace(base, members=members, rows=join_rows(members, (), readings)), "learners"
    )
    assert words in finding[1]


def test_node_without_a_member_is_reported() -> None:
    base = snapshot()
    nodes = [Node(f"n{n}", RunState.RUNNING, peer_urls=(f"http://h{n}:2380",)) for n in (1, 2, 3)]
    readings = {row.endpoint: row.reading for row in base.rows}

    def with_nodes(*listed: Node) -> ClusterState:
        return dataclasses.replace(base, nodes=listed, rows=join_rows(base.members, listed, readings))

    assert one(with_nodes(*nodes), "nodes") == (Severity.OK, "a member runs on each of 3 nodes")
    severity, text = one(with_nodes(*nodes, Node("n4", RunState.STOPPED)), "nodes")
    assert severity is Severity.WARNING
    assert text.startswith("n4 is stopped and is not in the member list")


def test_alarms_are_reported_with_their_remedies() -> None:
    assert one(snapshot(alarms=(Alarm(2, "NOSPACE"),)), "alarms") == (Severity.CRITICAL, "NOSPACE on n2")
    raised = of(snapshot(alarms=(Alarm(1, "CORRUPT"), Alarm(2, "NOSPACE"))), "alarms")
    assert [finding.remedy for finding in raised] == ["replace-member", "free-space"]
    of_removed_members = of(snapshot(alarms=(Alarm(9, "CORRUPT"), Alarm(9, "NOSPACE"))), "alarms")
    assert [finding.remedy for finding in of_removed_members] == ["disarm-alarm"] * 2
    assert [finding.remedy for finding in of(snapshot(alarms=(Alarm(0, "CORRUPT"),)), "alarms")] == [""]
    found = one(snapshot(alarms=None, alarms_error="not permitted"), "alarms")
    assert found == (Severity.NOT_CHECKED, "not permitted")


def test_endpoint_of_another_cluster_is_critical() -> None:
    assert one(snapshot(changes={3: {"cluster_id": 8}}), "cluster ID") == (
        Severity.CRITICAL,
        "these endpoints belong to another cluster: n3",
    )


@pytest.mark.parametrize(
    ("others", "severity"),
    [
        ("3.5.33", Severity.WARNING),
        ("3.6.1", Severity.WARNING),
        ("3.7.0", Severity.CRITICAL),
        ("4.5.36", Severity.CRITICAL),
    ],
)
def test_version_skew_is_reported(others: str, severity: Severity) -> None:
    finding = one(snapshot(changes={3: {"version": others}}), "version skew")
    assert finding[0] is severity
    assert f"{others} (n3)" in finding[1]


@pytest.mark.parametrize(
    ("change", "severity", "words"),
    [
        ({"raft_applied_index": 100 - 50}, Severity.OK, "up to date"),
        ({"raft_index": 5000, "raft_applied_index": 3999}, Severity.WARNING, "1001 committed entries"),
        ({"raft_index": 5000, "raft_applied_index": None}, Severity.OK, "up to date"),
        ({"raft_index": 5100, "raft_applied_index": 0}, Severity.CRITICAL, "5100 committed entries"),
        ({"raft_index": 6000, "raft_applied_index": 6000}, Severity.WARNING, "entries behind"),
    ],
)
def test_raft_index_lag_is_reported(change: dict[str, Any], severity: Severity, words: str) -> None:
    finding = of(snapshot(changes={2: change}), "index lag")
    assert finding[0].severity is severity
    assert words in finding[0].message


@pytest.mark.parametrize(
    ("percent", "quota", "severity"),
    [
        (79, 100, Severity.OK),
        (81, 100, Severity.WARNING),
        (96, 100, Severity.CRITICAL),
        (96, None, Severity.OK),
        (96, 0, Severity.OK),
    ],
)
def test_database_near_its_quota_is_reported(percent: int, quota: int | None, severity: Severity) -> None:
    change = {"db_size": percent * MIB, "db_size_in_use": percent * MIB}
    change["db_size_quota"] = quota * MIB if quota is not None else None  # type: ignore[assignment]
    assert of(snapshot(changes={2: change}), "database size")[0].severity is severity


@pytest.mark.parametrize(
    ("used", "size", "worth_it"), [(101, 203, True), (101, 201, False), (99, 900, False), (None, 900, False)]
)
def test_fragmented_database_is_offered_defrag(used: int | None, size: int, worth_it: bool) -> None:
    change = {"db_size": size * MIB, "db_size_in_use": None if used is None else used * MIB}
    finding = of(snapshot(changes={2: change}), "fragmentation")
    assert [(f.severity, f.remedy) for f in finding] == ([(Severity.WARNING, "defrag")] if worth_it else [])


def test_errors_from_members_are_sanitized() -> None:
    severity, message = one(snapshot(changes={2: {"errors": ("\x1b[2Jno leader",)}}), "errors")
    assert severity is Severity.WARNING
    assert message == "n2 reports: \ufffd[2Jno leader"


def test_exit_without_file_descriptors_is_not_taken_for_lost_data():
    error = "failed to purge wal file: open /var/lib/etcd/member/wal: too many open files"
    assert recognize(error).check == "open files"


@pytest.mark.parametrize("server", [None, *map(Server.usual, Distribution)])
def test_loopback_client_urls_are_intended_only_with_k0s(server):
    urls = {"client_urls": ("https://127.0.0.1:2379",)}
    members = [member(n, peer_urls=(f"https://192.0.2.{n}:2380",), **urls) for n in (1, 2, 3)]
    state = state_of(
        [up(1), up(2), up(3)], members=members, nodes=[node(n, server=server) for n in (1, 2, 3)]
    )
    is_intended = server == Server.usual(Distribution.K0S)
    assert any(own.code == "loopback-advertised" for own in findings(state)) != is_intended


@pytest.mark.parametrize("alarms", [(), (Alarm(2, "NOSPACE"),)], ids=["before the alarm", "alarm"])
@pytest.mark.parametrize(("quota", "remedy"), [(8192, "settings-set"), (1_000_000, "free-space")])
def test_space_is_freed_only_if_the_quota_can_hold_a_database(alarms, quota, remedy) -> None:
    sizes = {"db_size": max(quota, 20_480), "db_size_in_use": max(quota, 16_384), "db_size_quota": quota}
    problems = [
        finding for finding in findings(snapshot(changes={2: sizes}, alarms=alarms)) if finding.remedy
    ]
    assert {finding.remedy for finding in problems} == {remedy}
