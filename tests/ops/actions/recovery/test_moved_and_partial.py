"""Recovery steps for unusual members. The provider and the states are built, and prove nothing about etcd."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from etcdtui.errors import NodeError
from etcdtui.model.cluster import RunState
from etcdtui.ops.arguments.recovery import CopyData, RestoreNode, UpdateSoleMember
from etcdtui.ops.engine.executors import execute
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.shared.planners.choice import planner_for
from etcdtui.ops.shared.recovery import executors, steps
from etcdtui.providers.operation import Operation
from tests.ops.actions.rolling.planning import says
from tests.ops.random_worlds import peer
from tests.ops.shared.nodes.disks import Hosts, full, unlisted
from tests.ops.worlds import CLUSTER, PlanningProvider, simple

NEW = "http://10.0.0.9:2380"
FLAGS = [f"--listen-peer-urls={NEW}", f"--initial-advertise-peer-urls={NEW}"]
STORED = replace(full(1), peers=((1, (peer(1),)),))
DOWN = simple(1, down=(1,))


def pairs(state):
    return [(row, row.node) for row in state.rows]


@pytest.mark.parametrize(
    ("row", "data", "running_at", "is_moved"),
    [
        (DOWN.rows[0], None, NEW, True),
        (unlisted(DOWN).rows[0], STORED, NEW, True),
        (None, STORED, NEW, True),
        (None, None, NEW, False),
        (DOWN.rows[0], STORED, peer(1), False),
    ],
)
def test_survivor_gets_the_peer_url_at_which_it_listens_now(row, data, running_at, is_moved):
    provider, node = Hosts().having(flags=FLAGS), replace(DOWN.nodes[0], peer_urls=(running_at,))
    moves = steps.move_steps(provider, (row, node), data)
    assert [step.args for step in moves] == [UpdateSoleMember("n1", (NEW,))] * is_moved
    assert steps.peer_urls(provider, row, node) == (running_at,)


@pytest.mark.parametrize(
    ("state", "node", "is_sent"),
    [(simple(1), "n1", True), (simple(2), "n1", False), (simple(1), "n9", False)],
)
def test_peer_url_is_changed_only_for_the_sole_member(state, node, is_sent):
    sent = []
    api = SimpleNamespace(member_update=lambda member, urls, _timeout: sent.append((member, urls)))
    context = SimpleNamespace(state=lambda: state, fresh=lambda: state, writer=lambda _: api)
    step = Step.of(UpdateSoleMember(node, (NEW,)), "", "")
    if is_sent:
        execute(step, context)
    else:
        with pytest.raises(NodeError, match="not the only member"):
            execute(step, context)
    assert sent == [(1, (NEW,))] * is_sent


@pytest.mark.parametrize(
    ("args", "revision"),
    [
        (RestoreNode("n1", "s.db", {}, "t", 0, v2="v2.json"), 10),
        (RestoreNode("n1", "s.db", {}, "t", 0, staged=True, v2="v2.json"), None),
        (CopyData("n1", "old", v2="v2.json"), 10),
    ],
)
def test_new_data_gets_the_saved_v2_keys(monkeypatch, args, revision):
    added, provider = [], Hosts(n1=full(1))
    provider.plan_restore = provider.plan_copy = lambda *_, **__: Operation("", str)
    monkeypatch.setattr(executors, "offline_tools", lambda provider: provider)
    monkeypatch.setattr(executors, "add_saved_keys", lambda _provider, *words: added.append(words))
    result = execute(Step.of(args, "", ""), SimpleNamespace(provider=provider, state=lambda: DOWN))
    assert (added, result.args.get("revision")) == ([("n1", "v2.json")], revision)


def test_disk_is_read_if_the_status_has_no_cluster_id():
    """With authentication and no leader, a status comes from the metrics."""
    state, provider = says(simple(2), 2, cluster_id=0), Hosts(n1=full(1), n2=full(2))
    assert steps.held_data(provider, pairs(state)).keys() == {"n2"}
    assert steps.held_data(provider, [(None, state.nodes[0])]).keys() == {"n1"}
    assert steps.held_clusters(pairs(state), {}) == (CLUSTER,)


@pytest.mark.parametrize("is_restarting", [True, False])
def test_node_in_a_crash_loop_is_stopped_and_stays_down_after_an_undo(is_restarting):
    node = replace(DOWN.nodes[0], run_state=RunState.FAILED, is_restarting=is_restarting)
    stops = planner_for(PlanningProvider()).stop_for_rebuild([(DOWN.rows[0], node)])
    assert [(step.node, step.undo) for step in stops] == [("n1", None)] * is_restarting
