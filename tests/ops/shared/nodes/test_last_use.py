"""When a node may start on its data. The signs are made up, and prove nothing about the search of a host."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from etcdtui.model.cluster import RunState
from etcdtui.model.observed.mounts import MissingMount
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.cluster import HasQuorum
from etcdtui.ops.arguments.nodes import StartNode
from etcdtui.ops.arguments.recovery import CopyData
from etcdtui.ops.engine.plan import Plan, Step, wait_step
from etcdtui.ops.engine.preconditions import Facts, Precondition, review
from etcdtui.ops.shared.nodes.last_use import check_last_use
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.offline.raft_log import LogStart
from etcdtui.providers.parts.hosts import LastUse, Origin
from tests.model.state.states import seen
from tests.ops.actions.members.planning import with_node
from tests.ops.random_worlds import peer

OWN = StoredData("/disk", 1, 3, raft_term=2, raft_index=50, revision=9, modified=100, start=LogStart(500))
MOVED = replace(OWN, path="/ssd", raft_index=90, committed=90, modified=200)
RESTORED = replace(
    MOVED, cluster_id=7, member_id=8, raft_index=9, peers=((8, (peer(3),)),), start=LogStart(900)
)
SSD = (MissingMount("/ssd", "/etc/fstab", "mount /ssd"),)
CLEAN = LastUse(Origin.COMMAND, OWN)
DOUBTED = CLEAN._replace(missing_disks=SSD)
ASSURED, UNCHECKED, REFUSED = "assured", "not checked", "refused"
WAIT = wait_step("wait", HasQuorum(), 1)


def start(*names):
    return tuple(Step.of(StartNode(name), "", "") for name in names)


def reviewed(uses, steps=None, *, down=(1, 2, 3), running=(), **n3):
    def last_use(node, *, is_thorough):
        assert is_thorough == (len(down) > 1), "only a start without a leader is worth a whole search"
        return uses.get(node, CLEAN)

    state = with_node(seen(3, down=down), 3, peer_urls=(peer(3),), **n3)
    for number in down:
        state = with_node(
            state, number, run_state=RunState.RUNNING if number in running else RunState.STOPPED
        )
    provider = SimpleNamespace(host_access=SimpleNamespace(last_use=last_use))
    plan = Plan("p", "start-node", "", "lab", 1, steps or start("n3"))
    request = SimpleNamespace(state=state, provider=provider, reader=object(), surveys={})
    return review([Precondition("used-last", (), check_last_use)], Facts(plan, plan.steps, request))


def outcome(plan):
    if plan.refusals:
        assert all(refusal.loses_data for refusal in plan.refusals)
        return REFUSED
    is_assured = plan.assurances and not any(isinstance(given.basis, Unknown) for given in plan.assurances)
    return ASSURED if is_assured else UNCHECKED


@pytest.mark.parametrize("origin", Origin)
@pytest.mark.parametrize(
    ("own", "other", "expected"),
    [
        pytest.param(OWN, replace(OWN, path="/backup", modified=900), ASSURED, id="a later backup"),
        pytest.param(OWN, replace(RESTORED, raft_term=1), ASSURED, id="a restore that never ran"),
        pytest.param(OWN, replace(RESTORED, peers=()), ASSURED, id="another cluster"),
        pytest.param(OWN, replace(RESTORED, modified=50), ASSURED, id="the data before a restore"),
        pytest.param(
            replace(OWN, modified=900, start=LogStart(800, is_restored=True)),
            replace(MOVED, start=LogStart(is_purged=True)),
            ASSURED,
            id="the data before a restore that kept the IDs",
        ),
        pytest.param(OWN, MOVED, REFUSED, id="the data was copied"),
        pytest.param(OWN, RESTORED, REFUSED, id="a manual restore"),
        pytest.param(StoredData("/disk"), RESTORED, REFUSED, id="the data was moved"),
        pytest.param(
            replace(OWN, raft_term=3, modified=900), MOVED, REFUSED, id="the old copy has run again"
        ),
    ],
)
def test_only_newer_data_refuses(origin, own, other, expected):
    assert outcome(reviewed({"n3": LastUse(origin, own, (other,))})) == expected


@pytest.mark.parametrize(
    ("signs", "service", "command", "others"),
    [
        ({}, ASSURED, ASSURED, ASSURED),
        ({"own_mounts": SSD}, REFUSED, REFUSED, REFUSED),
        ({"later_run": "its log shows a later run"}, REFUSED, REFUSED, REFUSED),
        ({"missing_disks": SSD}, UNCHECKED, REFUSED, REFUSED),
        ({"cut": "the time ran out"}, UNCHECKED, UNCHECKED, REFUSED),
        ({"lacks_root": True}, UNCHECKED, UNCHECKED, UNCHECKED),
        ({"unread": Unknown("denied")}, UNCHECKED, REFUSED, REFUSED),
        ({"unread": Unknown("timeout", has_failed=True)}, REFUSED, REFUSED, REFUSED),
    ],
)
def test_doubt_never_assures(signs, service, command, others):
    outcomes = [outcome(reviewed({"n3": LastUse(origin, OWN, **signs)})) for origin in Origin]
    assert outcomes == [service, command, others, others]


def test_refusal_names_the_command_that_starts_the_newest_data():
    others = (replace(MOVED, path="/backup", raft_index=70), MOVED)
    (refusal,) = reviewed({"n3": CLEAN._replace(other_data=others, takes_other_data=True)}).refusals
    assert "start n3 --data-dir /ssd" in refusal.reason


def test_another_container_with_the_same_url_is_not_the_member():
    assert outcome(reviewed({"n3": CLEAN._replace(other_data=(RESTORED,))}, container="etcd")) == ASSURED
    assert outcome(reviewed({"n3": CLEAN._replace(other_data=(MOVED,))}, container="etcd")) == REFUSED


def test_doubt_is_harmless_only_beside_a_certain_quorum():
    everyone = start("n1", "n2", "n3")
    assert outcome(reviewed({"n3": DOUBTED}, everyone)) == ASSURED
    assert outcome(reviewed({"n3": DOUBTED}, start("n1", "n3"))) == REFUSED
    assert outcome(reviewed({"n2": DOUBTED, "n3": DOUBTED}, everyone)) == REFUSED
    assert outcome(reviewed({"n3": CLEAN._replace(other_data=(RESTORED,))}, everyone)) == REFUSED


def test_doubted_node_must_not_elect_a_voter_that_lags():
    uses = {"n1": CLEAN._replace(own=replace(OWN, raft_index=51)), "n3": DOUBTED}
    assert outcome(reviewed(uses, start("n1", "n2", "n3"))) == REFUSED
    assert outcome(reviewed(uses, (*start("n1", "n2"), WAIT, *start("n3")))) == ASSURED


def test_voter_that_waits_on_doubted_data_counts_too():
    assert outcome(reviewed({"n1": CLEAN._replace(own_mounts=SSD)}, running=(1,))) == REFUSED
    assert outcome(reviewed({}, running=(1,))) == ASSURED


@pytest.mark.parametrize(
    ("use", "is_refused"),
    [
        (CLEAN._replace(other_data=(MOVED,)), True),
        (CLEAN._replace(unread=Unknown("timeout", has_failed=True)), True),
        (CLEAN._replace(unread=Unknown("denied")), False),
        (CLEAN, False),
    ],
)
def test_with_a_leader_only_a_remembered_command_is_compared(use, is_refused):
    assert bool(reviewed({"n3": use}, down=(3,), remembered_at=1.0).refusals) == is_refused
    assert not reviewed({"n3": use}, down=(3,)).refusals


def test_recovery_refuses_a_doubted_source_and_newer_data_on_any_host():
    def recover(uses):
        return reviewed(uses, (Step.of(CopyData("n1", "p"), "", ""), *start("n1"))).refusals

    newer = CLEAN._replace(other_data=(MOVED,))
    assert not recover({"n3": DOUBTED})
    assert recover({"n1": DOUBTED})
    assert recover({"n3": newer})
    assert not recover({"n1": CLEAN._replace(own=replace(OWN, raft_index=95)), "n3": newer})


@pytest.mark.parametrize(("orchestration", "expected"), [(None, ASSURED), (object(), UNCHECKED)])
def test_without_hosts_only_a_local_cluster_is_assured(orchestration, expected):
    provider = SimpleNamespace(
        host_access=None,
        orchestration=orchestration,
        observer=SimpleNamespace(is_remote=False),
        inspector=SimpleNamespace(inspect_data=lambda _node: OWN),
    )
    plan = Plan("p", "start-node", "", "lab", 1, start("n3"))
    facts = Facts(plan, plan.steps, SimpleNamespace(state=seen(3, down=(1, 2, 3)), provider=provider))
    assert outcome(review([Precondition("used-last", (), check_last_use)], facts)) == expected
