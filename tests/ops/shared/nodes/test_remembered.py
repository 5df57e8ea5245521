"""When a remembered command may start etcd. The traces are made up; `tests.failed_reads` has real ones."""

import time
from dataclasses import replace
from types import SimpleNamespace

import pytest

from etcdtui.errors import NodeError, NotReadable
from etcdtui.model.notes import effect
from etcdtui.ops.arguments.nodes import StartNode
from etcdtui.ops.arguments.recovery import RestoreNode
from etcdtui.ops.engine.answers import Answer
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.preconditions import Facts, review
from etcdtui.ops.engine.review import summary
from etcdtui.ops.preconditions import all_preconditions
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.offline.raft_log import LogStart
from etcdtui.providers.parts.hosts import LaterRuns
from tests.model.state.states import seen
from tests.ops.actions.members.planning import with_node
from tests.ops.random_worlds import peer

OWN = StoredData("/disk", 1, 3, raft_term=2, raft_index=50, revision=9, modified=100, start=LogStart(500))
MOVED = replace(OWN, path="/ssd", raft_index=90, modified=200)
RESTORED = replace(
    MOVED, cluster_id=7, member_id=8, raft_index=9, peers=((8, (peer(3),)),), start=LogStart(900)
)


def reviewed(found, own=OWN, age=3 * 3600, missing=(), more_steps=(), down=(3,)):
    def later_runs(_node):
        if isinstance(found, Exception):
            raise found
        return found

    provider = SimpleNamespace(
        host_access=SimpleNamespace(
            later_runs=later_runs, proposal=lambda _node: None, missing_secrets=lambda _node: missing
        ),
        inspector=SimpleNamespace(inspect_data=lambda _node: own),
    )
    state = with_node(seen(3, down=down), 3, remembered_at=age and time.time() - age, peer_urls=(peer(3),))
    plan = Plan("p", "start-node", "", "lab", 1, (*more_steps, Step.of(StartNode("n3"), "", "")))
    table = [entry for entry in all_preconditions() if entry.name == "remembered-command"]
    return review(table, Facts(plan, plan.steps, SimpleNamespace(state=state, provider=provider)))


def flag_for(refusal: Answer) -> str:
    return "--accept-data-loss" if refusal.loses_data else "--waive" if refusal.overridable else "none helps"


@pytest.mark.parametrize(
    ("found", "own", "flags"),
    [
        pytest.param(LaterRuns(), OWN, [], id="a reboot"),
        pytest.param(LaterRuns((), (replace(MOVED, raft_index=50),)), OWN, [], id="a backup"),
        pytest.param(
            LaterRuns((), (replace(RESTORED, raft_term=1),)), OWN, [], id="a restore that never ran"
        ),
        pytest.param(LaterRuns((), (replace(RESTORED, peers=()),)), OWN, [], id="another cluster"),
        pytest.param(LaterRuns((), (MOVED,)), OWN, ["--accept-data-loss"], id="the data was copied"),
        pytest.param(LaterRuns((), (RESTORED,)), OWN, ["--accept-data-loss"], id="a manual restore"),
        pytest.param(LaterRuns((), (RESTORED,)), StoredData("/disk"), ["--accept-data-loss"], id="moved"),
        pytest.param(LaterRuns(("listen-peer-urls=http://new",)), OWN, ["--waive"], id="other URLs"),
        pytest.param(NodeError("timeout"), OWN, ["--accept-data-loss"], id="the search has failed"),
    ],
)
def test_start_needs_a_flag_only_if_the_host_contradicts_the_command(found, own, flags):
    assert list(map(flag_for, reviewed(found, own).refusals)) == flags


@pytest.mark.parametrize(("down", "flags"), [((3,), []), ((1, 2, 3), ["--accept-data-loss"])])
def test_search_that_is_not_permitted_refuses_only_without_a_leader(down, flags):
    assert list(map(flag_for, reviewed(NotReadable("permission denied"), down=down).refusals)) == flags


@pytest.mark.parametrize("more_steps", [(), (Step(RestoreNode.verb, {}, "", ""),)], ids=["start", "restore"])
def test_start_without_secrets_needs_a_waiver(more_steps):
    (refusal,) = reviewed(LaterRuns(), missing=("GOPROXY",), more_steps=more_steps).refusals
    assert flag_for(refusal) == "--waive" and "without GOPROXY" in refusal.reason


def test_review_gives_the_age_of_the_command():
    plan = reviewed(LaterRuns())
    plan = replace(plan, notes=(*(effect(f"note {n}") for n in range(5)), *plan.notes))
    brief = [remark.text for remark in summary(plan, ()) if not remark.is_detail]
    assert "remembered command of n3: last seen running 3h00m ago" in brief
    assert not reviewed(NodeError("never asked"), age=None).consequences
