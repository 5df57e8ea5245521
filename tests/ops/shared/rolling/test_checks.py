"""Guards, verifications and executors of leadership transfers, restarts and version changes."""

from collections.abc import Callable
from dataclasses import replace
from types import SimpleNamespace
from typing import Any

import pytest

from etcdtui.errors import DeadlineExceeded, NotOffered, Refused, Unreachable
from etcdtui.model.cluster import ClusterState, EndpointRow, Reading, RunState
from etcdtui.model.state.quorum import TRANSFER_LAG
from etcdtui.ops import registry  # noqa: F401  # registers the executors
from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.engine.executors import EXECUTORS
from etcdtui.ops.engine.verifications import run_check
from etcdtui.ops.shared.rolling.checks import NODE_FAILURE_GRACE, is_healthy
from tests.model.state.states import at, seen
from tests.ops.actions.members.planning import follows, with_node
from tests.ops.actions.rolling.planning import lost, says
from tests.ops.reviews import evaluate
from tests.ops.scripted import Cluster, clock, cluster
from tests.ops.stored_args import check_args, step_args
from tests.ops.worlds import PlanningProvider

__all__ = ["clock", "cluster"]

STOPPED, FAILED, RUNNING = RunState.STOPPED, RunState.FAILED, RunState.RUNNING
LEARNER = seen(3, learner="answers")
FAR = 10 * TRANSFER_LAG


def target(member: int, source: int | None = None, name: str = "leader-target") -> CheckArgs:
    return check_args(name, {"target": member, "from": source})


@pytest.mark.parametrize(
    ("check", "state", "ok", "overridable", "reason"),
    [
        (target(2), seen(3), True, False, "n2 is a healthy voter and up to date"),
        (target(1), seen(3), True, False, "n1 leads already"),
        (target(2, 3), seen(3), True, False, "n1 leads already"),
        (target(2, 1), seen(3), True, False, "n2 is a healthy voter"),
        (target(2, 1), seen(3, leader=0), False, False, "n2 is not a healthy voter and cannot lead"),
        (target(9, 1), LEARNER, False, False, "n9 is not a healthy voter and cannot lead"),
        (target(7, 1), seen(3), False, False, "7 is not a healthy voter and cannot lead"),
        (target(2, 1), seen(3, down=(1,)), False, False, "the leader does not answer"),
        (target(2, 1), at(seen(3), {1: FAR, 2: FAR - TRANSFER_LAG}), True, False, "n2 is a healthy voter"),
        (target(2, 1), at(seen(3), {1: FAR, 2: FAR - TRANSFER_LAG - 1}), False, True, "n2 is 1001 raft entr"),
        (check_args("others-well", apart=[]), seen(3), True, False, "all other members are healthy: 3 of 3"),
        (check_args("others-well", apart=[]), seen(3, down=(3,)), False, True, "not all members are healthy"),
        (check_args("others-well", apart=[3]), seen(3, down=(3,)), True, False, "all other members are heal"),
        (check_args("others-well", apart=[]), LEARNER, True, False, "all other members are healthy"),
        (check_args("others-well", apart=[]), lost(LEARNER), False, True, "not all members are healthy"),
        (check_args("others-well", apart=[]), follows(LEARNER, 9, 0), False, True, "not all members are hea"),
        (check_args("others-well", apart=[]), ClusterState("lab"), False, True, "the member list is unknown"),
    ],
)  # fmt: skip
def test_rolling_guard_verdicts(
    check: CheckArgs, state: ClusterState, ok: bool, overridable: bool, reason: str
) -> None:
    verdict = evaluate(check, state)
    assert (verdict.ok, verdict.overridable) == (ok, overridable), verdict.reason
    assert verdict.reason.startswith(reason), verdict.reason


def settled(node: str = "n3", member: int | None = 3, **more: Any) -> CheckArgs:
    args = {"node": node, "member": member, "apart": [], "hold": 5.0, "version": None, **more}
    return check_args("settled", args)


def renewed(member: int | None = 3) -> CheckArgs:
    return check_args("renewed", node="n3", member=member, run="old")


def ready(enabled: bool) -> CheckArgs:
    return check_args("downgrade-ready", version="3.5", enabled=enabled)


def new_run(snapshot: ClusterState, state: RunState = RUNNING, run: str = "new") -> ClusterState:
    return with_node(snapshot, 3, run=run, run_state=state)


RUN: dict[str, Any] = {"run": "old"}
ENABLED: dict[str, Any] = {"downgrade_enabled": True, "storage_version": "3.5.0"}
ALL = {"version": "3.5.1", "apart": []}
ONE_UP = seen(3, down=(1, 2, 3))


@pytest.mark.parametrize(
    ("check", "state", "found", "text"),
    [
        # The expected result is (done, lost, required stable time).
        (target(1, None, "leader-moved"), seen(3), (True, False, 0), "n1 leads in term 5"),
        (target(2, None, "leader-moved"), seen(3), (False, False, 0), "n1 leads in term 5"),
        (target(2, 3, "leader-moved"), seen(3), (True, False, 0), "n1 leads in term 5"),
        (target(2, 1, "leader-moved"), seen(3), (False, False, 0), "n1 leads in term 5"),
        (target(2, 1, "leader-moved"), seen(3, leader=0), (False, False, 0), "no leader is known yet"),
        (settled(), seen(3), (True, False, 5), "n3 is healthy with etcd 3.5.1 for 5 s, and so are the other"),
        (settled(member=None), seen(3), (True, False, 5), "n3 is healthy"),
        (settled(), seen(3, down=(3,)), (False, True, 3), "n3 is stopped"),
        (settled(), with_node(seen(3), 3, run_state=FAILED, detail="exit 1"),
         (False, True, 3), "n3 has failed"),
        (settled(), seen(3, denied=(3,)), (False, False, 0), "n3 is not healthy yet: not permitted permissi"),
        (settled("n7", 7), seen(3), (False, False, 0), "n7 is not healthy yet: not there"),
        (settled(), seen(3, down=(2,)), (False, False, 0), "n3 is healthy; n2 is down"),
        (settled(apart=[2]), seen(3, down=(2,)), (True, False, 5), "n3 is healthy"),
        (settled(version="3.5.1"), seen(3), (True, False, 5), "n3 is healthy"),
        (settled(version="3.5.2"), seen(3), (False, True, 3), "n3 runs etcd 3.5.1, not 3.5.2"),
        (settled(**RUN), new_run(seen(3)), (True, False, 5), "n3 is healthy"),
        (settled(**RUN), new_run(seen(3), run="old"), (False, False, 0), "n3 has not been restarted yet"),
        (settled(**RUN), new_run(seen(3), FAILED), (False, True, NODE_FAILURE_GRACE), "n3 has failed"),
        (settled(**RUN), new_run(seen(3), STOPPED), (False, False, 0), "n3 is not there yet"),
        (settled(**RUN), new_run(seen(3), RunState.STARTING), (False, False, 0), "n3 is starting"),
        (settled("n7", 7, **RUN), seen(3), (False, False, 0), "n7 is not there yet"),
        (renewed(), new_run(seen(3)), (True, False, 0), "n3 was restarted, is healthy and in sync"),
        (renewed(None), new_run(seen(3)), (True, False, 0), "n3 was restarted"),
        (renewed(), new_run(seen(3), run="old"), (False, False, 0), "n3 has not been restarted yet"),
        (renewed(), new_run(seen(3, denied=(3,))), (False, False, 0), "n3 is not healthy yet: permission de"),
        (renewed(), new_run(follows(seen(3, down=(2,)), 3, 0)), (False, False, 0), "n3 is not healthy yet"),
        (renewed(), new_run(ONE_UP), (True, False, 2), "n3 runs and waits: 1 running, quorum is 2"),
        (renewed(), new_run(at(seen(3), {1: FAR, 3: FAR - TRANSFER_LAG})), (True, False, 0), "n3 was restar"),
        (renewed(), new_run(at(seen(3), {1: FAR, 3: 0})), (False, False, 0), "n3 is 10000 raft entries behi"),
        (check_args("release-switched", node="n3", version="3.5.9"),
         with_node(seen(3), 3, run_state=STOPPED, etcd_version="3.5.9"), (True, False, 0),
         "n3 will start with 3.5.9"),
        (check_args("release-switched", node="n3", version="3.5.9"),
         with_node(seen(3), 3, run_state=STOPPED, etcd_version="3.5.1"), (False, False, 0),
         "n3 will start with 3.5.1"),
        (check_args("release-switched", node="n3", version="3.5.9"), seen(3, down=(3,)),
         (True, False, 0), "the version of n3 is checked when it starts"),
        (check_args("release-switched", node="n3", version="3.5.9"),
         with_node(seen(3), 3, etcd_version="3.5.1"), (True, False, 0), "n3 is running; its next start"),
        (check_args("release-switched", node="n7", version="3.5.9"), seen(3),
         (False, False, 0), "node n7 is not listed"),
        (check_args("all-run", ALL), seen(3), (True, False, 0), "all members run etcd 3.5.1"),
        (check_args("all-run", ALL), says(seen(3), 2, version="3.4.9"),
         (False, False, 0), "n2 does not answer w"),
        (check_args("all-run", ALL), seen(3, down=(2,)),
         (False, False, 0), "n2 does not answer with etcd 3.5.1"),
        (check_args("all-run", ALL), lost(seen(3)),
         (False, False, 0), "n3 does not answer with etcd 3.5.1 yet"),
        (check_args("all-run", {**ALL, "apart": [2]}), seen(3, down=(2,)),
         (True, False, 0), "all members run et"),
        (check_args("all-run", ALL), says(seen(3), 2, storage_version="3.6.0"),
         (False, False, 0), "n2 still sto"),
        (check_args("all-run", ALL), says(seen(3), 2, storage_version="3.5.0"),
         (True, False, 0), "all members r"),
        (check_args("all-run", ALL), says(seen(3), 2, downgrade_enabled=True),
         (False, False, 0), "n2 reports th"),
        (ready(True), says(seen(3, down=(2,)), **ENABLED), (False, False, 0), "n2 does not answer"),
        (ready(True), says(seen(3), **ENABLED), (True, False, 0), "all members are ready to run etcd 3.5"),
        (ready(True), says(seen(3), 1, 2, **ENABLED), (False, False, 0), "n3 reports that the downgrade is"),
        (ready(True), says(seen(3), downgrade_enabled=True), (False, False, 0), "n1 still stores data in"),
        (ready(False), seen(3), (True, False, 0), "cancelled"),
        (ready(False), says(seen(3), 2, **ENABLED), (False, False, 0), "n2 reports that the"),
    ],
)  # fmt: skip
def test_rolling_verification_results(
    check: CheckArgs, state: ClusterState, found: tuple[bool, bool, float], text: str
) -> None:
    result = run_check(check, state)
    assert (result.done, result.lost, result.stable_for) == found, result.text
    assert result.text.startswith(text), result.text


# -- executors -------------------------------------------------------------------------------

LOST, RESET = DeadlineExceeded("no answer"), Unreachable("connection reset")
NOT_LEADER = Refused("not leader", details="etcdserver: not leader")
MOVE, MOVED = ["n1: move leadership to n2"], "leadership moved from n1 to n2"
Script = Callable[[Cluster], object]


def leads(cluster: Cluster, number: int) -> Callable[[], None]:
    return lambda: setattr(cluster.world, "leader", number)


@pytest.mark.parametrize(
    ("script", "source", "sent", "said"),
    [
        (lambda c: None, None, MOVE, MOVED),
        (lambda c: c.fail("move_leader done", LOST), None, MOVE, MOVED),
        (lambda c: c.fail("move_leader done", RESET), None, MOVE, MOVED),
        (lambda c: c.fail("move_leader", LOST), None, [], LOST),
        (lambda c: c.fail("move_leader", RESET), None, [], RESET),
        (lambda c: c.fail("move_leader", NOT_LEADER), None, [], NOT_LEADER),
        (lambda c: c.on("fresh", leads(c, 2)), None, [], "n2 leads already"),
        (lambda c: c.on("fresh", leads(c, 3)), 1, [], "n3 leads already"),
        (lambda c: c.on("fresh", leads(c, 0)), 1, [], "no leader to transfer leadership from"),
        # An election happens during the call. With `from` set, any other leader is accepted.
        (lambda c: c.on("move_leader", leads(c, 3)), 1, MOVE, MOVED),
        (lambda c: c.on("move_leader", leads(c, 3)), None, MOVE, "not the leader"),
    ],
)
def test_leadership_transfer_handles_lost_responses_and_elections(
    cluster: Cluster, script: Script, source: int | None, sent: list[str], said: str | Exception
) -> None:
    script(cluster)
    try:
        result = EXECUTORS["leader.move"](step_args("leader.move", {"target": 2, "from": source}), cluster)
    except (DeadlineExceeded, Unreachable, Refused) as error:
        result = error.message
    assert (cluster.sent, result) == (sent, said if isinstance(said, str) else getattr(said, "message", ""))


@pytest.mark.parametrize(
    ("verb", "under_way", "sent", "said"),
    [
        ("validate", "", ["n1: downgrade validate 3.5"], "the cluster, at version 3.6.0, can be downgraded"),
        ("validate", "3.5.0", [], "a downgrade to 3.5.0 is enabled already"),
        ("enable", "", ["n1: downgrade enable 3.5"], "the downgrade to 3.5 is enabled"),
        ("enable", "3.5.0", [], "the downgrade to 3.5.0 is enabled already"),
        ("enable", "3.4.0", [], "a downgrade to 3.4.0 is enabled"),
        ("cancel", "", [], "no downgrade is enabled"),
        ("cancel", "3.5.0", ["n1: downgrade cancel"], "the downgrade is cancelled"),
    ],
)
def test_downgrade_executors_are_idempotent(
    cluster: Cluster, verb: str, under_way: str, sent: list[str], said: str
) -> None:
    shot = says(cluster.state(), downgrade_enabled=bool(under_way), downgrade_target_version=under_way)
    cluster.fields["rows"] = shot.rows
    try:
        result = EXECUTORS[f"downgrade.{verb}"](step_args(f"downgrade.{verb}", version="3.5"), cluster)
    except Refused as error:
        result = error.message
    assert cluster.sent == sent
    assert result.startswith(said)


def test_downgrade_is_refused_if_its_status_is_not_reported(cluster: Cluster) -> None:
    """etcdctl before 3.6 omits the field. etcd before 3.6 does not have it, which is fine."""

    def cancel(state: ClusterState) -> str:
        cluster.fields["rows"] = state.rows
        return EXECUTORS["downgrade.cancel"](step_args("downgrade.cancel"), cluster)

    silent = says(cluster.state(), 3, downgrade_enabled=None)
    told = says(silent, 1, 2, downgrade_enabled=False)
    with pytest.raises(Refused, match="n3: its etcdctl does not report whether a downgrade is enabled"):
        cancel(told)
    with pytest.raises(Refused, match="n3: its etcdctl"):
        cancel(says(told, 3, version="3.6.0"))
    for other in (says(told, 3, version="3.5.9"), lost(told)):
        assert cancel(other) == "no downgrade is enabled"
    under_way = says(told, downgrade_enabled=True, downgrade_target_version=None)
    cluster.fields["rows"] = under_way.rows
    with pytest.raises(Refused, match=r"a downgrade to \? is enabled"):
        EXECUTORS["downgrade.enable"](step_args("downgrade.enable", version="3.5"), cluster)


NEWER = seen(3, version="3.6.4")
SPARE = replace(NEWER, rows=(*NEWER.rows, EndpointRow("", Reading(reason="no member runs here"))))


@pytest.mark.parametrize(
    ("state", "version", "ok", "reason"),
    [
        (NEWER, "3.5.9", False, "every member runs etcd 3.6"),
        (NEWER, "3.6.1", True, "the cluster still accepts members with etcd 3.6.1"),
        (NEWER, "unreadable", False, "every member runs etcd 3.6"),
        (SPARE, "3.5.9", False, "every member runs etcd 3.6"),
        (lost(NEWER), "3.5.9", True, "the cluster still accepts members with etcd 3.5.9"),
        (says(NEWER, 2, version="3.5.9"), "3.5.9", True, "the cluster still accepts"),
        (ClusterState("lab"), "3.5.9", True, "the cluster still accepts"),
        (
            says(NEWER, downgrade_enabled=True, downgrade_target_version="3.5.0"),
            "3.5.9",
            True,
            "a downgrade to",
        ),
        (
            says(NEWER, downgrade_enabled=True, downgrade_target_version="3.4.0"),
            "3.5.9",
            False,
            "every member",
        ),
    ],
)
def test_switching_back_requires_that_the_cluster_accepts_the_version(
    state: ClusterState, version: str, ok: bool, reason: str
) -> None:
    verdict = evaluate(check_args("way-back", version=version), state)
    assert verdict.ok == ok
    assert verdict.reason.startswith(reason)


def test_downgrade_is_refused_without_a_leader(cluster: Cluster) -> None:
    cluster.world.leader = 0
    cluster.fields["rows"] = says(cluster.fresh(1), downgrade_enabled=False).rows
    with pytest.raises(Refused, match="no leader"):
        EXECUTORS["downgrade.enable"](step_args("downgrade.enable", version="3.5"), cluster)


@pytest.mark.parametrize("verb", ["release.switch", "release.install", "node.renew", "data.check-v2"])
def test_executor_raises_not_offered_without_the_capability(verb: str) -> None:
    with pytest.raises(NotOffered):
        EXECUTORS[verb](
            step_args(verb, node="n1", version="3.5.9"), SimpleNamespace(provider=PlanningProvider())
        )


def test_learner_is_healthy_once_it_knows_the_leader() -> None:
    def well(state: ClusterState) -> bool:
        row = state.row_of_member(9)
        assert row is not None
        return is_healthy(state, row)

    knows = seen(3, learner="answers")
    assert well(knows)
    assert not well(says(knows, 9, leader=0))
    assert not well(seen(3, learner="silent"))
    assert not well(says(knows, leader=0))
