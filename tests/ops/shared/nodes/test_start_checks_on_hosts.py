"""The checks before a start that need hosts. The provider is a fake, and proves nothing about real disks."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from etcdtui.errors import AlreadyDone, GuardRefused, NotOffered, NotReadable
from etcdtui.model.cluster import RunState
from etcdtui.model.waivers import Risk
from etcdtui.ops.engine import node_data
from etcdtui.ops.engine.node_data import foreign_data
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.records import last_seen
from etcdtui.ops.shared.nodes.data_checks import (
    StartCheck,
    awaits_kubelet,
    check_start,
    check_votes,
    data_without_leader,
)
from etcdtui.ops.shared.nodes.startable import check_startable
from tests.ops.actions.members.planning import with_node
from tests.ops.actions.nodes.planning import disks, order, planned
from tests.ops.actions.rolling.planning import lost, says
from tests.ops.reviews import evaluate
from tests.ops.shared.nodes.disks import (
    ALL_DOWN,
    EMPTY,
    ONE_DOWN,
    Disks,
    Hosts,
    bootstrapped,
    full,
    never_started,
    unlisted,
)
from tests.ops.stored_args import step_args
from tests.ops.worlds import (
    CLUSTER,
    ManagingProvider,
    answer,
    member,
    node,
    picture,
    shown,
    silent,
    simple,
    url,
)
from tests.support.notes import note_lines


def healthy(**more):
    return Hosts(**{"n1": full(1), "n2": full(2), "n3": full(3)} | more)


STARTING = with_node(ONE_DOWN, 3, run_state=RunState.STARTING)


@pytest.mark.parametrize(
    ("provider", "fields", "awaits"),
    [
        (Hosts().having(static_pods=["n3"]), {}, True),
        (Hosts().having(static_pods=["n3"]), {"pid": 7}, False),
        (Hosts().having(static_pods=["n3"]), {"run_state": RunState.STOPPED}, False),
        (Hosts(), {}, False),
        (SimpleNamespace(lifecycle=SimpleNamespace(plan_restart=shown), host_access=None), {}, False),
    ],
)
def test_only_a_static_pod_without_a_process_awaits_the_kubelet(provider, fields, awaits):
    assert awaits_kubelet(provider, replace(STARTING.node("n3"), **fields)) is awaits


def test_static_pod_in_its_back_off_is_checked_and_started():
    assert "lost its data" in check_start(Hosts(n3=EMPTY).having(static_pods=["n3"]), STARTING, "n3").problem
    assert order(planned(STARTING, healthy().having(static_pods=["n3"]))) == ["n3", None]
    with pytest.raises(AlreadyDone):
        planned(STARTING, healthy())


def test_etcd_that_has_outlived_its_server_is_started():
    assert order(planned(with_node(simple(3), 3, has_outlived_server=True), healthy())) == ["n3", None]


@pytest.mark.parametrize(
    ("held", "state", "is_blamed"),
    [
        (full(3, 100), ONE_DOWN, False),
        (full(3, 50), ONE_DOWN, True),
        (EMPTY, ONE_DOWN, True),
        (EMPTY, never_started(ONE_DOWN), True),
    ],
)
def test_missing_mount_is_named_if_the_data_is_old_or_gone(held, state, is_blamed):
    last_seen.accept("n3", full(3, 90))
    check = check_start(Hosts(n3=held).having(unmounted=["n3"]), state, "n3")
    assert ("/disk" in check.problem, check.overridable) == (is_blamed, False)
    assert "/disk" not in check_start(Hosts(n3=held), state, "n3").problem


@pytest.mark.parametrize(("members", "is_refused"), [(1, False), (2, True), (3, True)])
def test_force_new_cluster_is_refused_unless_the_member_is_alone(members, is_refused):
    provider = Hosts(n3=full(3, members=members)).having(flags=["--force-new-cluster"])
    check = check_start(provider, ONE_DOWN, "n3")
    assert (bool(check.problem), "etcd.service" in check.hint) == (is_refused, is_refused)


class InContainer(Hosts):
    def inspect_data(self, node):
        raise NotOffered(f"{node}: its data is inside the container")


class WithoutSettings(Hosts):
    def node_config(self, node):
        raise NotReadable(f"{node}: /etc/default/etcd: Permission denied")


@pytest.mark.parametrize(("members", "risks"), [(1, []), (3, [Risk.SPLIT_BY_START])])
def test_unreadable_settings_refuse_a_start_and_a_restart_unless_the_member_is_alone(members, risks):
    provider = WithoutSettings(n3=full(3, members=members))
    assert [note.risk for note in check_start(provider, ONE_DOWN, "n3").warnings] == risks

    serving = simple(3)
    assert [note.risk for note in check_startable(provider, serving, [serving.row_of_node("n3")])] == risks


@pytest.mark.parametrize("flags", [[], ["--force-new-cluster"]])
def test_force_new_cluster_is_refused_if_the_data_is_out_of_reach(flags):
    provider = InContainer().having(flags=flags)
    check = check_start(provider, ONE_DOWN, "n3")
    assert ("force-new-cluster" in check.problem, check.overridable) == (bool(flags), False)


@pytest.mark.parametrize(
    ("state", "held", "awaits_others"),
    [
        (never_started(simple(3, down=(2, 3))), {}, True),
        (never_started(simple(3, down=(2, 3))), {"n3": replace(EMPTY, archived="/old")}, False),
        (unlisted(ALL_DOWN), {}, True),
        (unlisted(ALL_DOWN), {"n1": None, "n2": EMPTY}, True),
        (ONE_DOWN, {}, False),
    ],
)
def test_empty_node_waits_only_if_a_quorum_can_clear_the_doubt(state, held, awaits_others):
    check = check_start(healthy(**{"n3": EMPTY} | held), state, "n3")
    assert check.problem and check.awaits_others is awaits_others


def test_empty_node_starts_without_a_quorum_only_if_it_cannot_outvote_data():
    pair = never_started(simple(3, down=(3,)))
    pair = replace(pair, members=pair.members[1:], rows=pair.rows[1:], nodes=pair.nodes[1:])
    assert not check_start(Hosts(n2=full(2), n3=EMPTY), pair, "n3").problem
    # A cluster is new only while every member that responds is at revision 1.
    five, provider = never_started(simple(5, down=(3, 4, 5))), Hosts(n3=EMPTY)
    provider.held |= {f"n{n}": bootstrapped(n) for n in (1, 2, 4, 5)}
    assert not check_start(provider, says(five, revision=1), "n3").problem
    assert check_start(provider, says(says(five, revision=1), 2, revision=2), "n3").problem
    # Without a member list, responses prove nothing, so the disks decide.
    assert "n1 has some" in check_start(healthy(n3=EMPTY), unlisted(ONE_DOWN), "n3").problem
    assert not check_start(Hosts(n1=EMPTY, n2=EMPTY, n3=EMPTY), unlisted(ONE_DOWN), "n3").problem


@pytest.mark.parametrize(
    ("fields", "is_replaced"),
    [
        ({}, True),
        ({"problem": "old", "overridable": True, "awaits_others": True}, True),
        ({"problem": "old"}, False),
        ({"problem": "old", "overridable": True, "loses_data": True}, False),
    ],
)
def test_stale_election_replaces_only_a_milder_problem(fields, is_replaced):
    held = disks(100, 90, 700)
    check = StartCheck("n2", held["n2"], **fields)
    found = check_votes(Disks(**held), simple(3, down=(2, 3)), check)
    assert (found is not check) is is_replaced
    assert not is_replaced or (found.loses_data, found.awaits_others) == (True, False)


def test_data_without_a_leader_omits_old_statuses_and_members_without_a_node():
    state = lost(simple(3))
    assert data_without_leader(Disks(n1=None, n2=None, n3=None), state, {}).keys() == {"n1", "n2"}
    state = picture((member(1), member(2)), (node(1),), {url(1): answer(1), url(2): answer(2)})
    assert data_without_leader(Disks(n1=None), state, {}).keys() == {"n1"}


@pytest.mark.parametrize(
    ("cluster_id", "clusters", "inspected", "is_refused"),
    [(CLUSTER, (CLUSTER,), [], False), (7, (CLUSTER,), ["n1"], True), (7, (), [], False)],
)
def test_host_is_inspected_fully_only_if_its_cluster_id_is_foreign(
    monkeypatch, cluster_id, clusters, inspected, is_refused
):
    monkeypatch.setattr(node_data, "stored_cluster_id", lambda data: data.cluster_id)
    provider = Hosts(n1=replace(full(1), cluster_id=cluster_id))
    plan = Plan("p1", "test", "test", "lab", CLUSTER, (), clusters=clusters)
    step = Step(step_args("data.shelve", node="n1"), "", "")
    assert (bool(foreign_data(provider, plan, step, ALL_DOWN)), provider.asked) == (is_refused, inspected)
    assert not foreign_data(ManagingProvider(), plan, step, ALL_DOWN)


@pytest.mark.parametrize(
    ("broken", "empty", "started", "last_word"),
    [
        (["n3"], [], ["n1", "n2", None], "n3: the kubelet fails: it stays stopped"),
        (["n2", "n3"], [], ["n1"], "too few members can start"),
        (["n2"], ["n3"], ["n1"], "too few members can start"),
        ([], ["n2", "n3"], ["n1"], "too few members have data"),
    ],
)
def test_start_all_leaves_out_a_node_whose_kubelet_fails(broken, empty, started, last_word):
    plan = planned(ALL_DOWN, healthy(**dict.fromkeys(empty, EMPTY)).having(broken_kubelets=broken))
    assert order(plan) == started
    assert last_word in " ".join(note_lines(plan))


def test_start_all_counts_the_running_nodes_for_the_quorum():
    plan = planned(simple(3, down=(2, 3)), healthy().having(broken_kubelets=["n3"]))
    assert order(plan) == ["n2", None] and plan.steps[0].verify.name != "member-healthy"
    with pytest.raises(GuardRefused, match="the kubelet fails"):
        planned(ONE_DOWN, healthy().having(broken_kubelets=["n3"]))


def test_kubelet_of_an_unreachable_host_is_not_asked():
    state = with_node(ONE_DOWN, 3, unreachable=True)
    assert order(planned(state, healthy().having(broken_kubelets=["n3"]))) == ["n3", None]


@pytest.mark.parametrize(
    ("state", "rolled_back", "blames_all"),
    [(ALL_DOWN, (1, 2, 3), True), (ALL_DOWN, (1, 2), False), (simple(3, down=(2, 3)), (2, 3), False)],
)
def test_start_all_advises_a_replacement_only_if_a_member_has_its_latest_data(state, rolled_back, blames_all):
    for number in rolled_back:
        last_seen.accept(f"n{number}", full(number, 101))
    plan = planned(state, healthy())
    reasons = [evaluate(guard, state).reason for step in plan.steps for guard in step.guards]
    assert len(reasons) == len(rolled_back)
    assert all(("no member has its latest data" in reason) is blames_all for reason in reasons)


def test_start_all_puts_the_guard_against_a_stale_leader_before_the_first_start():
    plan = planned(ALL_DOWN, Disks(**disks(100, 90, 700, term=4)))
    assert [guard.loses_data for guard in plan.steps[0].guards] == [True]
    assert len({step.node for step in plan.steps if step.node}) == 3


def test_endpoint_without_a_node_does_not_disturb_start_all():
    nodes = (node(1), node(2, RunState.STOPPED))
    state = picture((member(1), member(2)), nodes, {url(1): answer(1, 0), url(2): silent(), url(9): silent()})
    assert order(planned(state, healthy())) == ["n2", None]
