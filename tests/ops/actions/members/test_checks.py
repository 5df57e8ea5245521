"""Guards and verifications of membership changes, evaluated on the cluster states they must distinguish."""

from dataclasses import replace
from typing import Any

import pytest

from etcdtui.errors import NotOffered
from etcdtui.model.cluster import ClusterState, Member, RunState
from etcdtui.model.findings.consistency import MEMBER_LAG_WARNING
from etcdtui.ops.actions.members.checks import MAX_NODE_RESTARTS, RESTART_GRACE, member_name_in
from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.arguments.members import OfMember
from etcdtui.ops.engine.verifications import run_check
from etcdtui.providers.base import is_managed
from etcdtui.providers.capabilities import lifecycle_of
from tests.model.state.states import at, seen, since
from tests.ops.actions.members.planning import follows, with_node
from tests.ops.random_worlds import peer
from tests.ops.reviews import evaluate
from tests.ops.stored_args import check_args
from tests.ops.worlds import ManagingProvider

NOBODY = ClusterState("lab", members_error="no answer")
OLD_LIST = replace(seen(3), members_error="no answer")


def ref(number: int, **more: Any) -> dict[str, Any]:
    return {"member": number, "peer_urls": [peer(number)], "node": f"n{number}", **more}


def new(number: int = 51, **more: Any) -> dict[str, Any]:
    """Return the arguments for a member whose ID is not known yet."""
    return {"member": None, "peer_urls": [peer(number)], "node": f"n{number}", **more}


def allows(change: str, seat: dict[str, Any]) -> CheckArgs:
    return check_args("etcd-allows", {**seat, "change": change, "learner": seat.get("learner", True)})


def after(change: str, seat: dict[str, Any]) -> CheckArgs:
    return check_args("quorum-after-change", {**seat, "change": change, "learner": seat.get("learner", True)})


def counted(number: int, voters: int) -> CheckArgs:
    return check_args("voters-as-planned", ref(number, change="remove", voters=voters))


LEARNER = seen(3, learner="answers")


@pytest.mark.parametrize(
    ("check", "state", "ok", "overridable", "reason"),
    [
        (allows("add", new()), seen(3), True, False, "etcd will add n51"),
        (allows("add", new()), NOBODY, False, False, "the member list is not known: no answer"),
        (allows("add", new()), seen(3, down=(3,)), False, True, 'etcd says "etcdserver: unhealthy cluster"'),
        (allows("add", new()), LEARNER, False, False, 'etcd says "etcdserver: too many learner members'),
        (allows("add", new()), since(seen(3), {2: 4.5}), True, False,
         "etcd requires members to be connected for 5 s"),
        # An unstarted member or one with the same ID counts as already added. Another running member with
        # that URL conflicts.
        (allows("add", new(20)), seen(3, unstarted=1), True, False, "etcd will add n20"),
        (allows("add", ref(2)), seen(3), True, False, "etcd will add n2"),
        (allows("add", new(2)), seen(3), False, False, 'etcd says "etcdserver: Peer URLs already exists"'),
        (allows("remove", ref(7)), seen(3), True, False, "etcd will remove n7"),
        (allows("remove", ref(3)), seen(3, down=(2,)), False, True, "etcd says"),
        (allows("promote", ref(2)), seen(3), True, False, "etcd will promote n2"),
        (allows("promote", ref(9)), LEARNER, True, False, "etcd will promote n9"),
        (allows("promote", ref(9)), at(LEARNER, {9: 10}), True, False, "n9 is at index 10 of 1000; etcd req"),
        (allows("promote", ref(9)), seen(3, learner="silent"), False, False, "etcd says"),
        (allows("promote", ref(7)), seen(3), False, False, 'etcd says "etcdserver: member not found"'),
        (after("add", new()), seen(3), True, False, "afterwards: 3 of 3 voters healthy"),
        (after("add", new(learner=False)), seen(3), True, False, "afterwards: 3 of 4 voters healthy, quorum"),
        (after("add", new(learner=False)), seen(1), False, True,
         "adding n51 as a voter would leave 1 of 2 voters healthy, quorum is 2: the cluster rejects writes"),
        (after("promote", ref(9)), LEARNER, True, False, "afterwards: 4 of 4 voters healthy"),
        (after("promote", ref(9)), seen(1, learner="silent"), False, True,
         "promoting n9 would leave 1 of 2 voters healthy, quorum is 2"),
        (after("promote", ref(2)), seen(3), True, False, "afterwards: 3 of 3 voters healthy"),
        (after("remove", ref(3)), seen(3), True, False, "afterwards: 2 of 2 voters healthy"),
        (after("remove", ref(3)), seen(3, down=(3,)), True, False, "afterwards: 2 of 2 voters healthy"),
        (after("remove", ref(9)), LEARNER, True, False, "afterwards: 3 of 3 voters healthy"),
        (after("remove", ref(1)), seen(1), False, False, "n1 is the last voter and cannot be removed"),
        (after("remove", ref(3)), seen(3, down=(2,)), False, True,
         "removing n3 would leave 1 of 2 voters healthy, quorum is 2"),
        (after("remove", ref(3)), OLD_LIST, False, True, "quorum unknown"),
        (check_args("quorum-after-change", ref(7, change="remove")), seen(3), True, False,
         "afterwards: 3 of 3"),
        (counted(3, 3), seen(3), True, False, "3 voters, as planned"),
        (counted(3, 2), seen(3), False, False, "3 voters instead of 2: the membership changed"),
        (counted(7, 2), seen(3), True, False, "n7 has already been removed"),
        (check_args("voters-as-planned", new(change="add", voters=2)), seen(3), False, False,
         "3 voters instead"),
        (counted(3, 3), OLD_LIST, False, True, "quorum unknown"),
        (check_args("quorum-if-cut-off", member=1), seen(1), True, False,
         "quorum does not depend on this member"),
        (check_args("quorum-if-cut-off", member=9), LEARNER, True, False,
         "quorum does not depend on this member"),
        (check_args("quorum-if-cut-off", member=2), seen(2), False, True, "if its peers cannot reach n2"),
        (check_args("quorum-if-cut-off", member=2), seen(3), True, False, "if its peers cannot reach n2"),
        (check_args("quorum-if-cut-off", member=2), OLD_LIST, False, True, "quorum unknown"),
        (check_args("holds-no-vote", ref(7)), seen(3), True, False, "n7 is no longer a member"),
        (check_args("holds-no-vote", ref(7)), OLD_LIST, False, True,
         "the member list is outdated: no answer"),
        (check_args("holds-no-vote", ref(2)), OLD_LIST, False, False,
         "n2 is a voter: remove it before its node"),
        (check_args("holds-no-vote", ref(7)), NOBODY, True, False, "n7 is no longer a member"),
        (check_args("holds-no-vote", ref(9)), LEARNER, True, False, "n9 does not count for quorum"),
        (check_args("holds-no-vote", ref(20)), seen(3, unstarted=1), True, False,
         "n20 does not count for quorum"),
    ],
)  # fmt: skip
def test_guards(check: CheckArgs, state: ClusterState, ok: bool, overridable: bool, reason: str) -> None:
    verdict = evaluate(check, state)
    assert (verdict.ok, verdict.overridable) == (ok, overridable), verdict.reason
    assert verdict.reason.startswith(reason), verdict.reason


FAILED = RunState.FAILED
JOINED = {"apart": [], "hold": 6.0}
NEW_THIRD = ref(3, **JOINED, is_new=True)
BEHIND = 100_000


@pytest.mark.parametrize(
    ("check", "state", "found", "text"),
    [
        # (done, lost, hold)
        (check_args("etcd-allows", new(change="add", learner=True)), seen(3),
         (True, False, 0), "all members are"),
        (check_args("etcd-allows", new(change="add", learner=True)), since(seen(3), {2: 4.5}),
         (False, False, 0), "etcd requires members to be connected for 5 s"),
        (check_args("etcd-allows", new(change="add", learner=True)), seen(3, down=(3,)),
         (False, True, RESTART_GRACE), "etcd says"),
        (check_args("member-listed", ref(9, voter=False)), LEARNER,
         (True, False, 0), "n9 is learner 9: 3 of 3"),
        (check_args("member-listed", ref(9, voter=True)), LEARNER,
         (False, False, 0), "n9 is still a learner"),
        (check_args("member-listed", ref(2, voter=True)), LEARNER, (True, False, 0), "n2 is voter 2"),
        (check_args("member-listed", new(voter=False)), LEARNER,
         (False, False, 0), "n51 is not in the member li"),
        (check_args("member-gone", ref(7)), seen(3), (True, False, 0), "n7 is no longer a member"),
        (check_args("member-gone", ref(7)), OLD_LIST, (False, False, 0), "n7 is still in the member list"),
        (check_args("member-gone", ref(2)), seen(3), (False, False, 0), "n2 is still in the member list"),
        (check_args("node-retired", ref(7)), seen(3), (True, False, 0), "n7 is no longer in the node list"),
        (check_args("node-retired", ref(2)), seen(3), (False, False, 0), "n2 is still in the node list"),
        (check_args("node-retired", ref(7)), replace(seen(3), provider_error="no route"),
         (False, False, 0), "n7 is still in the node list"),
        (check_args("learner-in-sync", ref(9)), LEARNER, (True, False, 0), "n9 is in sync with the leader"),
        (check_args("learner-in-sync", ref(2)), LEARNER, (True, False, 0), "n2 is already a voter"),
        (check_args("learner-in-sync", ref(7)), LEARNER, (False, True, RESTART_GRACE), "n7 is not a member"),
        (check_args("learner-in-sync", ref(7)), OLD_LIST,
         (False, False, RESTART_GRACE), "n7 is not a member"),
        (check_args("learner-in-sync", ref(9)), seen(3, learner="silent"),
         (False, False, 0), "n9 is not respond"),
        (check_args("learner-in-sync", ref(9)), seen(3, learner="answers", leader=0),
         (False, False, 0), "the leader is not responding"),
        (check_args("learner-in-sync", ref(9)), at(LEARNER, {9: 899}),
         (False, False, 0), "n9 is at raft index 8"),
        (check_args("learner-in-sync", ref(9)), at(LEARNER, {1: BEHIND, 9: BEHIND - MEMBER_LAG_WARNING}),
         (True, False, 0), "n9 is in sync"),
        (check_args("learner-in-sync", ref(9)), at(LEARNER, {1: BEHIND, 9: BEHIND - MEMBER_LAG_WARNING - 1}),
         (False, False, 0), "n9 is at raft index"),
        (check_args("learner-in-sync", ref(9)), follows(LEARNER, 9, 0),
         (False, False, 0), "n9 is at raft index 1000 of 1000 and does not know the leader yet"),
        (check_args("learner-in-sync", ref(9)),
         with_node(LEARNER, 9, run_state=RunState.STOPPED, detail="exit 1"),
         (False, True, RESTART_GRACE), "n9 is stopped (exit 1)"),
        # The plan does not specify the member's node.
        (check_args("learner-in-sync", {**ref(9), "node": None}), with_node(LEARNER, 9, run_state=FAILED),
         (False, True, RESTART_GRACE), "n9 has failed"),
        (check_args("learner-in-sync", ref(9)), with_node(LEARNER, 9, run_state=FAILED),
         (False, True, RESTART_GRACE), "n9 has failed"),
        # Its service manager restarts it, so a few failures are tolerated.
        (check_args("learner-in-sync", ref(9)),
         with_node(LEARNER, 9, run_state=FAILED, restarts=MAX_NODE_RESTARTS - 1),
         (False, False, RESTART_GRACE), "n9 has failed"),
        (check_args("learner-in-sync", ref(9)),
         with_node(LEARNER, 9, run_state=FAILED, restarts=MAX_NODE_RESTARTS),
         (False, True, RESTART_GRACE), "n9 has failed"),
        (check_args("learner-in-sync", ref(9)), with_node(LEARNER, 9, run_state=RunState.FROZEN, restarts=1),
         (False, True, RESTART_GRACE), "n9 is frozen"),
        (check_args("joined", ref(3, **JOINED)), seen(3),
         (True, False, 6), "n3 is a healthy voter for 6 s: 3 of"),
        (check_args("joined", ref(3, **JOINED)), since(seen(3), {1: 9, 2: 9, 3: 9}), (True, False, 6), ""),
        (check_args("joined", NEW_THIRD), since(seen(3), {1: 9, 2: 9, 3: 6}), (True, False, 1), ""),
        (check_args("joined", NEW_THIRD), since(seen(3), {1: 9, 2: 9, 3: 5}), (True, False, 6), ""),
        (check_args("joined", NEW_THIRD), since(seen(3), {1: 9, 2: 5, 3: 9}), (True, False, 6), ""),
        (check_args("joined", ref(7, **JOINED)), seen(3), (False, True, RESTART_GRACE), "n7 is not a member"),
        (check_args("joined", ref(9, **JOINED)), LEARNER, (False, False, 0), "n9 is still a learner"),
        (check_args("joined", ref(3, **JOINED)), seen(3, denied=(3,)),
         (False, False, 0), "n3 is not healthy yet: permission denied"),
        (check_args("joined", ref(3, **JOINED)), follows(seen(3), 3, 0),
         (False, False, 0), "n3 is not healthy yet: it does not know the current leader yet"),
        (check_args("joined", ref(3, **JOINED)), seen(3, down=(2,)),
         (False, False, 0), "n3 is healthy; n2 is do"),
        (check_args("joined", {**ref(3, **JOINED), "apart": [2]}), seen(3, down=(2,)),
         (True, False, 6), "n3 is"),
        (check_args("joined", ref(3, **JOINED)), seen(3, down=(3,)), (False, True, RESTART_GRACE),
         "n3 is stopped"),
        (check_args("peer-urls-set", ref(2)), seen(3), (True, False, 0), "n2 has http://10.0.0.2:2380"),
        (check_args("peer-urls-set", {**ref(2), "peer_urls": [peer(3)]}), seen(3), (False, False, 0), "n2"),
        (check_args("peer-urls-set", ref(7)), seen(3), (False, True, RESTART_GRACE), "7 is not a member"),
    ],
)  # fmt: skip
def test_verifications(
    check: CheckArgs, state: ClusterState, found: tuple[bool, bool, float], text: str
) -> None:
    result = run_check(check, state)
    assert (result.done, result.lost, result.stable_for) == found, result.text
    assert result.text.startswith(text), result.text


def test_member_label_falls_back_from_name_to_node_id_and_urls() -> None:
    unnamed = replace(seen(3), members=(Member(5, "", (peer(5),)),))
    assert member_name_in(OfMember.read(ref(2)), seen(3)) == "n2"
    assert member_name_in(OfMember.read(ref(5)), unnamed) == "n5"
    assert member_name_in(OfMember(31, (peer(5),)), unnamed) == "1f"
    assert member_name_in(OfMember(peer_urls=(peer(5), peer(6))), seen(1)) == f"{peer(5)}, {peer(6)}"


def test_growing_requires_a_provider_that_can_stop_nodes() -> None:
    class Grows(ManagingProvider):
        lifecycle = None

    assert not is_managed(Grows())
    with pytest.raises(NotOffered, match="lab: paper providers cannot start or stop nodes"):
        lifecycle_of(Grows())
    assert is_managed(ManagingProvider())
