"""The node lock when another console holds it or takes it over, or when it cannot be queried."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from pathlib import Path
from unittest.mock import patch

import pytest

from etcdtui.config.profiles import ChangeLock
from etcdtui.errors import DeadlineExceeded, NodeError, NodesLocked
from etcdtui.ops.arguments.base import Lock
from etcdtui.ops.arguments.cluster import Wait
from etcdtui.ops.engine import executors
from etcdtui.ops.engine.consent import Consent
from etcdtui.ops.engine.lock import UNPROTECTED, LockOwner, check_lock, find, held
from etcdtui.ops.engine.plan import Outcome, Step
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.providers import process_identity
from tests.ops.engine.timing import planned
from tests.ops.engine.timing import taken as takes_the_key
from tests.ops.random_worlds import Seat, World
from tests.ops.reviews import run
from tests.ops.scripted import TTL, Clock, Cluster, clock
from tests.ops.stored_args import step_args
from tests.support.fake import ITSELF

__all__ = ["clock"]

DONE, FAILED, REFUSED = Outcome.DONE, Outcome.FAILED, Outcome.REFUSED
OTHER = LockOwner("ops@bastion", replace(process_identity.current(), host="bastion"), "p9", "restart n3", 1.0)
LOCK = ChangeLock(ttl=TTL)
TIMEOUT = DeadlineExceeded("no answer in 1.5 s")


@dataclass
class Nodes(Cluster):
    """A fake cluster with a node lock. Scripts can hook into ``lock_nodes`` and ``unlock_nodes``."""

    holder: str = ""
    forcible: bool = False

    def nodes_locked(self) -> NodesLocked | None:
        with self.call("nodes_locked"):
            return NodesLocked(self.holder, forcible=self.forcible) if self.holder not in ("", "us") else None

    locking = ITSELF

    def lock_nodes(self, holder: str, *, force: bool = False) -> Held:
        taken = self.nodes_locked()
        if taken is not None and not (force and self.forcible):
            raise taken
        assert LockOwner.decode(holder.encode()).plan == "p1"
        with self.call("lock_nodes", "take the nodes over" if taken else "lock the nodes"):
            self.holder = "us"
            return Held(self)


@dataclass
class Held:
    """The node lock while the plan holds it."""

    nodes: Nodes

    def lost(self) -> bool:
        return self.nodes.holder != "us"

    def release(self) -> None:
        with self.nodes.call("unlock_nodes", "unlock the nodes"):
            # Do not release a lock that another console has taken over.
            self.nodes.holder = "" if self.nodes.holder == "us" else self.nodes.holder


@pytest.fixture
def nodes(clock: Clock, tmp_path: Path) -> Nodes:
    world = World([Seat(n, n) for n in (1, 2, 3)], "3.6.17", leader=1)
    return Nodes(clock, AuditLog(tmp_path / "audit.jsonl"), world)


def taken(nodes: Nodes, forcible: bool = False) -> Nodes:
    nodes.holder, nodes.forcible = OTHER.encode().decode(), forcible
    return nodes


def without_quorum(nodes: Nodes) -> Nodes:
    nodes.crash(2).crash(3)
    nodes.fresh(1)
    return nodes


Script = Callable[[Nodes], object]
BOTH = ["lock the nodes", "lock with lease 1", "stop n2", "start n2", "unlock the nodes", "revoke lease 1"]
ALONE = ["lock the nodes", "start n2", "unlock the nodes"]
NO_QUORUM = "without a quorum the lock cannot be written (1 of 3 voters responding, 2 needed: quorum lost)"
FULL = NodeError("no permission")

MOMENTS: dict[str, tuple[str, Script, str | None, Outcome, list[str], str]] = {
    "no other console": ("restart-node", lambda n: None, None, DONE, BOTH, "/etcdtui/lock is held until"),
    "another console holds the node lock": ("restart-node", taken, None, REFUSED, [], "ops@bastion has"),
    "the node lock cannot be taken over": ("restart-node", taken, "lab", REFUSED, [], "ops@bastion has"),
    "the holder may have disconnected": (
        "restart-node", lambda n: taken(n, True), None, REFUSED, [], "ops@bastion has locked the cluster",
    ),
    "the node lock is taken over": (
        "restart-node", lambda n: taken(n, True), "lab", DONE, ["take the nodes over", *BOTH[1:]], "",
    ),
    "locking fails": (
        "restart-node", lambda n: n.fail("nodes_locked", FULL), None, DONE, [*BOTH[1:4], BOTH[5]], "",
    ),
    "unlocking fails": (
        "restart-node", lambda n: n.fail("unlock_nodes done", FULL), None, DONE, BOTH, "",
    ),
    "another console holds only the change lock": (
        "restart-node", lambda n: takes_the_key(n, since=n.clock.time() - 60), None, REFUSED,
        ["lock the nodes", "unlock the nodes"], "ops@bastion has locked the cluster",
    ),
    "there is no quorum": (
        "start-node", without_quorum, None, DONE, ALONE, "the nodes are locked until the",
    ),
    "there is neither quorum nor lock": (
        "start-node", lambda n: without_quorum(n).fail("nodes_locked", FULL, times=9), None, DONE,
        ["start n2"],
        f"{UNPROTECTED}: {NO_QUORUM}; the nodes cannot be locked: no permission",
    ),
}  # fmt: skip
"""Scenarios: action on n2, script, typed override, outcome, calls sent, start of the expected message."""


@pytest.mark.parametrize("what", MOMENTS)
def test_node_lock_scenario(nodes: Nodes, what: str) -> None:
    action, script, typed, outcome, sent, message = MOMENTS[what]
    script(nodes)
    result = run(planned(nodes, action), nodes, lock=LOCK, override=typed)
    assert (result.outcome, nodes.sent) == (outcome, sent), result.message
    notes = [record["result"] for record in nodes.audit.read() if record["phase"] == "lock"]
    assert any(text.startswith(message) for text in (result.message, *notes)), (result.message, notes)
    assert result.overridable is (what == "the holder may have disconnected")


def test_node_lock_is_enough_if_the_key_is_free_and_writes_time_out(nodes: Nodes) -> None:
    nodes.fail("lease_grant", TIMEOUT, times=9999)
    result = run(planned(nodes), nodes, lock=LOCK)

    assert (result.outcome, result.waived) == (DONE, ())
    assert nodes.sent == ["lock the nodes", "stop n2", "start n2", "unlock the nodes"]


def test_plan_with_only_the_node_lock_stops_if_a_colleague_takes_the_key(nodes: Nodes) -> None:
    nodes.fail("lease_grant", TIMEOUT, times=9999)
    with held(LOCK, planned(nodes), nodes, print) as lock:
        assert lock.check(nodes.wait(2).fresh()) == ""

        takes_the_key(nodes)
        assert lock.check(nodes.wait(2).fresh()).startswith("another console took the change lock")


@pytest.mark.parametrize(("call", "error"), [("get", TIMEOUT), ("nodes_locked", FULL)])
def test_plan_is_refused_if_writes_time_out_and_a_lock_is_unknown(nodes: Nodes, call, error) -> None:
    nodes.fail("lease_grant", TIMEOUT, times=9999).fail(call, error, times=9999)
    result = run(planned(nodes), nodes, lock=LOCK)

    assert (result.outcome, result.waivable) == (REFUSED, ("change-lock",))
    assert "stop n2" not in nodes.sent


def test_node_lock_is_taken_over_only_with_its_own_waiver(nodes: Nodes) -> None:
    plan = planned(taken(without_quorum(nodes), True), "start-node")

    refused = run(plan, nodes, lock=LOCK, consent=Consent(waived=frozenset({"quorum-after-loss"})))
    assert (refused.waivable, nodes.sent) == (("change-lock",), [])

    result = run(plan, nodes, lock=LOCK, consent=Consent(waived=frozenset(refused.waivable)))
    assert (result.outcome, [waiver.check for waiver in result.waived]) == (DONE, ["change-lock"])


@pytest.mark.parametrize(("owner", "outcome"), [(process_identity.current(), DONE), (OTHER.owner, REFUSED)])
def test_undo_takes_over_only_the_lock_of_its_own_lost_connection(nodes: Nodes, owner, outcome) -> None:
    plan = replace(planned(without_quorum(nodes), "start-node"), origin=OTHER.plan)
    nodes.holder = replace(OTHER, owner=owner).encode().decode()
    nodes.forcible = True
    assert run(plan, nodes, lock=LOCK).outcome is outcome


def test_review_shows_the_node_lock_holder_without_a_quorum(nodes: Nodes) -> None:
    assert check_lock(LOCK, without_quorum(nodes)).reason == "no other console is changing the nodes"
    verdict = check_lock(LOCK, taken(nodes, True))
    assert (verdict.ok, verdict.overridable) == (False, True)
    assert "type the cluster's name to take over" in verdict.reason
    verdict = check_lock(LOCK, taken(nodes))
    assert (verdict.ok, verdict.overridable) == (False, False)
    assert verdict.reason.endswith("(wait until it finishes)")


def test_plan_fails_if_the_node_lock_is_taken_over(nodes: Nodes) -> None:
    plan = planned(without_quorum(nodes), "start-node")
    unseen = replace(plan.steps[0], verify=None)
    again = replace(plan, steps=(unseen, unseen))
    nodes.on("node.start done", lambda: (nodes.wait(2), taken(nodes), nodes.crash(2)))
    result = run(again, nodes, lock=LOCK)
    assert (result.outcome, nodes.sent[:2]) == (FAILED, ALONE[:2])
    assert "another console has locked the nodes: ops@bastion has" in result.message


@pytest.mark.parametrize(
    ("verb", "declared", "locks"),
    [
        ("hash.compare", Lock.NONE, (False, False)),
        ("write.prove", Lock.CLUSTER, (True, False)),
        ("certs.restart-neighbor", Lock.NODES, (True, True)),
        ("note.write", Lock.NODES, (True, True)),
    ],
)
def test_plan_holds_the_locks_that_its_executors_declare(nodes: Nodes, verb, declared, locks) -> None:
    seen = []

    def record(_args, context) -> str:
        seen.append((find(context, LOCK.key)[0] is not None, nodes.holder == "us"))
        return ""

    steps = (Step(Wait(), "wait", ""), Step(step_args(verb), "step", ""))
    assert steps[1].args.lock is declared
    with patch.dict(executors.EXECUTORS, {verb: record}):
        run(replace(planned(nodes, "restart-node"), steps=steps), nodes, lock=LOCK)
    assert seen == [locks]


@pytest.mark.parametrize(
    ("began_down", "has_node_lock", "age", "is_leftover"),
    [(True, True, 60, True), (True, True, -60, False), (True, False, 60, False), (False, True, 60, False)],
)
def test_key_from_before_an_outage_is_taken_over_only_by_the_holder_of_the_nodes(
    nodes: Nodes, began_down, has_node_lock, age, is_leftover
) -> None:
    plan = planned(nodes)
    if began_down:
        without_quorum(nodes)
    if not has_node_lock:
        nodes.fail("nodes_locked", FULL)
    with held(LOCK, plan, nodes, print) as lock:
        takes_the_key(nodes.recover(2).recover(3), since=nodes.clock.time() - age)
        assert (not lock.check(nodes.wait(2).fresh())) is is_leftover


def test_plan_that_needs_no_node_locks_them_without_a_quorum(nodes: Nodes) -> None:
    plan = replace(planned(nodes), steps=(Step(Wait(), "wait", "wait"),))
    with held(LOCK, plan, without_quorum(nodes), print):
        assert (nodes.holder, nodes.count("get")) == ("us", 0)


def test_lost_node_lock_is_released_before_it_is_taken_again(nodes: Nodes) -> None:
    with held(LOCK, planned(nodes), without_quorum(nodes), print) as lock:
        nodes.holder = ""
        assert not lock.check(nodes.wait(2).state())
        assert nodes.sent == ["lock the nodes", "unlock the nodes", "lock the nodes"]
    assert check_lock(LOCK, nodes).ok
