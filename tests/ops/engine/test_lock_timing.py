"""Tests the change lock with expiring leases, lost responses and competing consoles."""

import os
import re
import threading
from collections.abc import Callable
from dataclasses import replace

import pytest

from etcdtui.config.profiles import ChangeLock
from etcdtui.errors import DeadlineExceeded, NodesLocked, Refused
from etcdtui.model.cluster import Alarm
from etcdtui.ops.engine.lock import (
    UNPROTECTED,
    LockOwner,
    NodeLockHeldError,
    PlanNodeLock,
    candidates,
    check_lock,
    held,
    holder_of,
)
from etcdtui.ops.engine.plan import Outcome
from etcdtui.ops.engine.records.audit import who
from etcdtui.providers import process_identity
from etcdtui.providers.process_identity import _start_time
from tests.ops.actions.rolling.planning import lost
from tests.ops.engine.timing import HERE, KEY, LOCK, planned, taken
from tests.ops.reviews import run
from tests.ops.scripted import TTL, Cluster, clock, cluster
from tests.ops.worlds import answer, member, node, picture, simple, url

__all__ = ["clock", "cluster"]

DONE, FAILED, REFUSED = Outcome.DONE, Outcome.FAILED, Outcome.REFUSED
ELECTION = Refused("no leader", details="etcdserver: no leader")
SILENCE = DeadlineExceeded("no answer in 1.5 s")
BUSY = Refused("too many requests", details="etcdserver: too many requests")
DENIED = Refused("permission denied", details="etcdserver: permission denied")
PARENT = replace(HERE, pid=os.getppid(), started=_start_time(os.getppid()) or "")
HELD = f"{KEY} is held until the plan ends"
ALL = ["lock with lease 1", "stop n2", "start n2", "revoke lease 1"]


def expired(cluster: Cluster) -> Cluster:
    cluster.leases[1] = 0.0
    return cluster


def suspended(cluster: Cluster) -> Cluster:
    """Suspend the console's machine for an hour."""
    cluster.clock.slept += 3600
    return cluster


Script = Callable[[Cluster], object]

MOMENTS: dict[str, tuple[Script, Outcome, list[str], str]] = {
    "no other console": (lambda c: None, DONE, ALL, HELD),
    "the lock is held": (taken, REFUSED, [], "ops@bastion has locked the cluster: restart n3, since"),
    "another console takes the lock first": (
        lambda c: c.on("put_if", lambda: taken(c)), REFUSED, ["revoke lease 1"], "has locked",
    ),
    "another console takes and releases the lock five times": (
        lambda c: [c.on("put_if", lambda: taken(c, replace(HERE, started="0")), n) for n in range(1, 6)],
        DONE, ["revoke lease 1", "lock with lease 2", *ALL[1:3], "revoke lease 2"], HELD,
    ),
    "the lock is held on this machine": (lambda c: taken(c, PARENT), REFUSED, [], "has locked"),
    "the lock key was not written by etcdtui": (
        lambda c: taken(c, None), REFUSED, [],
        f"a key that etcdtui did not write has locked the cluster "
        f"(inspect the key {KEY}, or set change_lock.key",
    ),
    "the lock has no lease": (
        lambda c: taken(c).write(KEY, c.keys[KEY].value), REFUSED, [], f"(inspect the key {KEY}, or set",
    ),
    "the holder on this machine has exited": (lambda c: taken(c, replace(HERE, started="0")), DONE, ALL, ""),
    "the lock expires during a step and stays free": (
        lambda c: c.on("node.stop", lambda: expired(c).wait(2)),
        DONE, ["lock with lease 1", "stop n2", "lock with lease 2", "start n2", "revoke lease 2"], "",
    ),
    "the lock expires during a step and another console takes it": (
        lambda c: c.on("node.stop", lambda: taken(expired(c).wait(2))),
        FAILED, ["lock with lease 1", "stop n2"],
        "stopped before step 2 of 2 (start n2): the change lock was lost: ops@bastion has locked the cluster",
    ),
    "another console takes it while this machine sleeps": (
        lambda c: c.on("node.stop", lambda: taken(expired(suspended(c)))),
        FAILED, ["lock with lease 1", "stop n2"],
        "stopped before step 2 of 2 (start n2): the change lock was lost: ops@bastion has locked the cluster",
    ),
    "the owner is unknown during the plan": (
        lambda c: c.on("node.stop", lambda: c.wait(3 * TTL).fail("get", BUSY, times=999)), DONE, ALL, HELD,
    ),
    "the owner is unknown and renewals fail": (
        lambda c: c.fail("lease_keep_alive", SILENCE, times=999).on(
            "node.stop", lambda: c.wait(2 * TTL).fail("get", BUSY, times=999)
        ),
        FAILED, [*ALL[:2], ALL[3]],
        "stopped before step 2 of 2 (start n2): status of the change lock unknown: too many requests",
    ),
    "the owner is unknown and the lock has expired": (
        lambda c: c.on("node.stop", lambda: expired(c).wait(2 * TTL).fail("get", BUSY, times=999)),
        FAILED, [*ALL[:2], ALL[3]], "stopped before step 2 of 2 (start n2): status of the change lock unknow",
    ),
    "the user loses read permission": (
        lambda c: c.on("node.stop", lambda: c.wait(2).fail("get", DENIED, times=999)), DONE, ALL[:3],
        f"other consoles can make changes meanwhile: the lock {KEY} cannot be written",
    ),
    "a step takes longer than its lease": (
        lambda c: c.on("node.stop", lambda: c.wait(10 * TTL)).on(
            "node.stop done", lambda: c.sent.append("still held" if c.key(KEY) else "expired")
        ),
        DONE, [*ALL[:2], "still held", *ALL[2:]], "",
    ),
    "renewals fail for a while": (
        lambda c: c.fail("lease_keep_alive", SILENCE, 2, 15).on("node.stop", lambda: c.wait(3 * TTL)),
        DONE, ALL, "",
    ),
    "an election while taking the lock": (lambda c: c.fail("lease_grant", ELECTION), DONE, ALL, HELD),
    "a timeout while requesting the lock": (lambda c: c.fail("get", SILENCE, 1, 6), DONE, ALL, HELD),
    "an election while confirming the lock": (
        lambda c: c.on("node.stop", lambda: c.wait(2)).fail("get", ELECTION, 2, 9), DONE, ALL, "",
    ),
    "the response to the lock request is lost": (
        lambda c: c.fail("put_if done", SILENCE), DONE, [ALL[0], *ALL], HELD,
    ),
    "the owner is unknown": (
        lambda c: c.fail("get", BUSY, times=99), REFUSED, [], "status of the change lock unknown",
    ),
    "the user has no write permission": (
        lambda c: c.fail("get", DENIED, times=99), DONE, ["stop n2", "start n2"],
        f"{UNPROTECTED}: the lock {KEY} cannot be written: permission denied",
    ),
}  # fmt: skip
"""Per scenario: the script, the outcome, the requests sent, and the expected message or audit note."""


@pytest.mark.parametrize("what", MOMENTS)
def test_plan_outcome_for_each_lock_scenario(cluster: Cluster, what: str) -> None:
    script, outcome, sent, message = MOMENTS[what]
    script(cluster)
    result = run(planned(cluster), cluster, lock=LOCK)
    assert (result.outcome, cluster.sent) == (outcome, sent), result.message
    notes = [record["result"] for record in cluster.audit.read() if record["phase"] == "lock"]
    assert any(message in text for text in (result.message, *notes)), (result.message, notes)
    assert not any(thread.name == "etcdtui-lock" for thread in threading.enumerate())


def test_lock_is_checked_and_renewed_only_as_often_as_needed(cluster: Cluster) -> None:
    """It is checked before the first step and after a second has passed, and renewed three times per TTL."""
    owner: list[LockOwner] = []
    cluster.on("node.stop", lambda: owner.append(LockOwner.decode(cluster.keys[KEY].value)))
    assert run(planned(cluster), cluster, lock=LOCK).outcome is DONE
    assert (cluster.count("get"), cluster.count("lease_keep_alive")) == (1, 0)
    assert (owner[0].who, owner[0].owner, owner[0].plan) == (who()["user"], process_identity.current(), "p1")
    cluster.on("node.stop", lambda: cluster.wait(1.5))
    assert run(planned(cluster), cluster, lock=LOCK).outcome is DONE
    assert cluster.count("get") == 3
    cluster.on("node.stop", lambda: cluster.wait(10 * TTL - 1))
    assert run(planned(cluster), cluster, lock=LOCK).outcome is DONE
    assert cluster.count("lease_keep_alive") == 29
    # While n3 is unresponsive for a few seconds, polling it must not also query the lock each time.
    asked = cluster.count("get")
    cluster.on("node.stop", lambda: cluster.wait(1.5))
    cluster.on("node.stop done", lambda: cluster.fields.update(members_error="no answer"))
    cluster.clock.at(cluster.clock.now + 9, cluster.fields.clear)
    plan = planned(cluster)
    guarded = replace(plan.steps[1], guards=plan.steps[0].guards[-1:])
    run(replace(plan, steps=(plan.steps[0], guarded)), cluster, lock=LOCK)
    assert cluster.count("get") - asked < 12


def test_lock_is_not_revoked_after_quorum_is_lost(cluster: Cluster) -> None:
    cluster.crash(3)
    cluster.fresh(1)
    plan = planned(cluster, "stop-node")
    assert run(plan, cluster, lock=LOCK, override="lab").outcome is DONE
    # The lease cannot be revoked without a quorum, so the lock expires instead.
    assert cluster.sent == ["lock with lease 1", "stop n2"]


@pytest.mark.parametrize(
    ("lock", "notes"),
    [(None, []), (ChangeLock(enabled=False), [f"{UNPROTECTED}: the change lock is disabled"])],
)
def test_disabled_lock_is_noted_in_the_audit_log(
    cluster: Cluster, lock: ChangeLock | None, notes: list[str]
) -> None:
    assert run(planned(cluster), cluster, lock=lock).outcome is DONE
    assert [r["result"] for r in cluster.audit.read() if r["phase"] == "lock"] == notes
    assert cluster.sent == ["stop n2", "start n2"]
    off = check_lock(ChangeLock(enabled=False), cluster)
    assert (off.ok, off.warning, cluster.count("get")) == (True, True, 0)


def test_lock_check_waits_a_limited_time_for_an_election(cluster: Cluster) -> None:
    cluster.world.leader = 0
    cluster.fresh(1)
    began = cluster.clock.now
    cluster.fail("get", ELECTION, times=6)
    assert check_lock(LOCK, cluster).reason == "no other console is changing this cluster"
    cluster.fail("get", ELECTION, times=999)
    verdict = check_lock(LOCK, cluster)
    assert (verdict.ok, verdict.warning) == (True, True)
    assert 4 < cluster.clock.now - began < 7


def test_unknown_lock_status_can_be_overridden(cluster: Cluster) -> None:
    cluster.fail("get", BUSY, times=999)
    verdict = check_lock(LOCK, cluster)
    assert (verdict.ok, verdict.overridable) == (False, True)
    assert run(planned(cluster), cluster, lock=LOCK).overridable
    assert run(planned(cluster), cluster, lock=LOCK, override="lab").outcome is DONE
    assert cluster.sent == ["stop n2", "start n2"]
    notes = [record["result"] for record in cluster.audit.read() if record["phase"] == "lock"]
    assert notes == [f"{UNPROTECTED}: status of the change lock unknown: too many requests"]


def test_plan_that_restores_quorum_runs_without_the_lock(cluster: Cluster) -> None:
    cluster.crash(2)
    cluster.crash(3)
    cluster.fresh(1)
    verdict = check_lock(LOCK, cluster)
    assert (verdict.ok, verdict.warning) == (True, True)
    assert run(planned(cluster, "start-node"), cluster, lock=LOCK).outcome is DONE
    notes = [record["result"] for record in cluster.audit.read() if record["phase"] == "lock"]
    assert notes == [verdict.reason]
    assert cluster.sent == ["start n2"]


def test_lock_cannot_be_written_during_a_nospace_alarm(cluster: Cluster) -> None:
    cluster.fields["alarms"] = (Alarm(1, "NOSPACE"),)
    cluster.fresh(1)
    assert "run out of space" in check_lock(LOCK, cluster).reason


@pytest.mark.parametrize(
    ("script", "ok", "reason"),
    [
        (lambda c: None, True, "no other console"),
        (
            taken,
            False,
            r"ops@bastion has locked the cluster: restart n3, since .* \(lease expires in 15 s unless",
        ),
        (lambda c: taken(c, process_identity.current()), True, "taking over a stale lock"),
        (lambda c: taken(c, replace(HERE, pid=1, started="earlier")), True, "taking over a stale lock"),
        (lambda c: c.fail("get", ELECTION, times=5), True, "no other console"),
        (lambda c: c.fail("get", DENIED), True, "other consoles can make changes .*: permission denied"),
    ],
)
def test_review_shows_the_lock_holder(cluster: Cluster, script: Script, ok: bool, reason: str) -> None:
    script(cluster)
    verdict = check_lock(LOCK, cluster)
    assert verdict.ok is ok
    assert re.search(reason, verdict.reason), verdict.reason
    assert cluster.sent == []


def test_lock_restored_from_a_snapshot_is_ignored(cluster: Cluster) -> None:
    """In a cluster that the plan itself creates, no valid lock can be older than the plan."""
    plan = replace(planned(cluster), founds=cluster.state().cluster_id)
    taken(cluster, since=cluster.clock.time() - 60)
    assert run(plan, cluster, lock=LOCK).outcome is DONE
    taken(cluster, since=cluster.clock.time() + 60)
    assert run(plan, cluster, lock=LOCK).outcome is REFUSED
    taken(cluster, None)
    assert run(plan, cluster, lock=LOCK).outcome is REFUSED
    taken(cluster, since=cluster.clock.time() - 60)
    assert run(replace(plan, founds=7), cluster, lock=LOCK).outcome is REFUSED


def test_lock_requests_go_to_responding_voters_with_the_leader_first() -> None:
    assert list(candidates(simple(3, leader=2))) == [2, 1, 3]
    assert list(candidates(lost(simple(3)))) == [1, 2]
    readings = {url(1): answer(1), url(2): answer(2, learner=True)}
    assert list(candidates(picture((member(1), member(2, learner=True)), (node(1),), readings))) == [1]


@pytest.mark.parametrize(("since", "is_ours"), [(0.0, True), (1.7e9, True), (-1.0, False), (1e11, False)])
def test_lock_with_an_impossible_time_is_foreign(since: float, is_ours: bool) -> None:
    value = LockOwner("ops@bastion", HERE, "p9", "restart n3", since).encode()
    assert (LockOwner.decode(value).owner is not None) is is_ours


def test_lock_of_an_earlier_plan_of_this_process_is_stale(cluster: Cluster) -> None:
    own = holder_of(planned(cluster))
    assert (own.who, own.is_stale) == (who()["user"], True)


def test_lock_is_read_at_most_once_a_second(cluster: Cluster) -> None:
    with held(LOCK, planned(cluster), cluster, print) as lock:
        reads = []
        for seconds in (0.5, 0.5, 0.5, 0.75):
            before = cluster.wait(seconds).count("get")
            assert not lock.check(cluster.state())
            reads.append(cluster.count("get") - before)
    assert reads == [0, 1, 0, 1]


def test_lock_is_lost_if_another_console_has_overwritten_it_with_the_same_lease(cluster: Cluster) -> None:
    with held(LOCK, planned(cluster), cluster, print) as lock:
        cluster.write(KEY, taken(cluster).keys[KEY].value, 1)
        assert "the change lock was lost" in lock.check(cluster.wait(2).state())


def test_own_key_that_has_lost_its_lease_is_written_again(cluster: Cluster) -> None:
    """That happens if the cluster is restored from a snapshot. Nobody would renew the key."""
    with held(LOCK, planned(cluster), cluster, print) as lock:
        cluster.write(KEY, cluster.keys[KEY].value)
        assert not lock.check(cluster.wait(2).state())
        assert cluster.keys[KEY].lease == 2


def test_lease_is_renewed_three_times_per_ttl_and_sooner_after_a_failure(cluster: Cluster) -> None:
    with held(LOCK, planned(cluster), cluster, print):
        assert cluster.wait(TTL / 3 - 0.1).count("lease_keep_alive") == 0
        assert cluster.wait(TTL * 2 / 3 + 0.2).count("lease_keep_alive") == 3
        cluster.fail("lease_keep_alive", DENIED)
        assert cluster.wait(TTL / 3 + 0.6).count("lease_keep_alive") == 5


def test_lock_that_keeps_changing_owners_is_held_before_the_plan_begins(cluster: Cluster) -> None:
    for nth in range(1, 6):
        cluster.on("put_if", lambda: taken(cluster, replace(HERE, started="0")), nth)
    notes: list[str] = []
    with held(LOCK, planned(cluster), cluster, notes.append):
        assert notes == [HELD]


def test_lock_is_not_retried_once_the_quorum_is_lost(cluster: Cluster) -> None:
    cluster.on("get", lambda: cluster.crash(2).crash(3).fresh())
    notes, began = list[str](), cluster.clock.now
    with held(LOCK, planned(cluster), cluster, notes.append):
        assert "without a quorum" in notes[0] and cluster.clock.now == began


@pytest.fixture
def remote(cluster, monkeypatch):
    monkeypatch.setattr(type(cluster.observer), "is_remote", True, raising=False)
    return cluster


def test_free_key_of_a_remote_cluster_is_written_without_a_read(remote):
    with held(LOCK, planned(remote), remote, print):
        assert (remote.count("get"), remote.sent) == (0, ["lock with lease 1"])


@pytest.mark.parametrize("moment", ["lease_grant", "lease_grant done", "put_if"])
def test_write_without_a_read_does_not_overwrite_another_lock(remote, moment):
    remote.on(moment, lambda: taken(remote))

    result = run(planned(remote), remote, lock=LOCK)

    assert (result.outcome, remote.sent) == (REFUSED, ["revoke lease 1"])
    assert LockOwner.decode(remote.keys[KEY].value).who == "ops@bastion"


def test_failed_early_lease_is_requested_again(remote):
    remote.fail("lease_grant", DENIED)

    with held(LOCK, planned(remote), remote, print):
        assert remote.keys[KEY].lease


def test_early_lease_is_replaced_if_locking_the_nodes_takes_long(remote, monkeypatch):
    monkeypatch.setattr(PlanNodeLock, "take", lambda *_, **__: remote.wait(TTL / 2))

    with held(LOCK, planned(remote), remote, print):
        assert remote.sent == ["revoke lease 1", "lock with lease 2"]


def test_early_lease_is_revoked_if_another_console_has_the_nodes(remote, monkeypatch):
    def refuse(*_, **__):
        raise NodeLockHeldError(NodesLocked("", forcible=False))

    monkeypatch.setattr(PlanNodeLock, "take", refuse)

    assert (run(planned(remote), remote, lock=LOCK).outcome, remote.sent) == (REFUSED, ["revoke lease 1"])


def test_confirmation_ahead_spares_the_next_check_its_read(remote):
    with held(LOCK, planned(remote), remote, print) as lock:
        lock.confirm_ahead(remote.wait(2).state(), planned(remote).steps[0])
        assert not lock.check(remote.wait(0.5).state())
        assert remote.count("get") == 1
        assert not lock.check(remote.wait(0.6).state())
        assert remote.count("get") == 2


def test_confirmation_ahead_does_not_hide_a_lost_lock(remote):
    with held(LOCK, planned(remote), remote, print) as lock:
        taken(remote)
        lock.confirm_ahead(remote.wait(2).state(), planned(remote).steps[0])
        assert "the change lock was lost" in lock.check(remote.state())


@pytest.mark.parametrize(("is_whole", "index", "reads"), [(True, 0, 1), (False, 0, 0), (False, 1, 1)])
def test_no_confirmation_ahead_after_a_stop_that_may_have_cost_the_quorum(remote, is_whole, index, reads):
    plan = planned(remote)
    with held(LOCK, plan, remote, print) as lock:
        if not is_whole:
            remote.crash(3)
        lock.confirm_ahead(remote.wait(2).fresh(1), plan.steps[index])
    assert remote.count("get") == reads
