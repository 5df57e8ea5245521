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
from etcdtui.ops.preconditions import PRECONDITIONS
from etcdtui.providers.parts.hosts import LastUse
from tests.model.state.states import seen
from tests.ops.actions.members.planning import with_node
from tests.ops.stored_args import step_args
from tests.support.notes import note_lines


def reviewed(changed=(), age=3 * 3600, missing=(), more_steps=()):
    def changed_settings(_node):
        if isinstance(changed, Exception):
            raise changed
        return changed

    hosts = SimpleNamespace(
        changed_settings=changed_settings,
        last_use=lambda _node, **_: LastUse(),
        proposal=lambda _node: None,
        missing_secrets=lambda _node: missing,
    )
    state = with_node(seen(3, down=(3,)), 3, remembered_at=age and time.time() - age)
    plan = Plan("p", "start-node", "", "lab", 1, (*more_steps, Step.of(StartNode("n3"), "", "")))
    table = [entry for entry in PRECONDITIONS if entry.name == "remembered-command"]
    request = SimpleNamespace(
        state=state, provider=SimpleNamespace(host_access=hosts), reader=object(), surveys={}
    )
    return review(table, Facts(plan, plan.steps, request))


def flag_for(refusal: Answer) -> str:
    return "--accept-data-loss" if refusal.loses_data else "--waive" if refusal.overridable else "none helps"


@pytest.mark.parametrize(
    ("changed", "flags"),
    [
        pytest.param((), [], id="a reboot"),
        pytest.param(("listen-peer-urls=http://new",), ["--waive"], id="other URLs"),
        pytest.param(NodeError("timeout"), ["--waive"], id="the read has failed"),
        pytest.param(NotReadable("permission denied"), [], id="the log is private"),
    ],
)
def test_start_needs_a_flag_only_if_the_log_may_contradict_the_command(changed, flags):
    assert list(map(flag_for, reviewed(changed).refusals)) == flags


@pytest.mark.parametrize(
    "more_steps", [(), (Step(step_args(RestoreNode.verb), "", ""),)], ids=["start", "restore"]
)
def test_start_without_secrets_needs_a_waiver(more_steps):
    (refusal,) = reviewed(missing=("GOPROXY",), more_steps=more_steps).refusals
    assert flag_for(refusal) == "--waive" and "without GOPROXY" in refusal.reason


def test_review_gives_the_age_of_the_command():
    plan = reviewed()
    plan = replace(plan, notes=(*(effect(f"note {n}") for n in range(5)), *plan.notes))
    brief = [remark.text for remark in summary(plan, ()) if not remark.is_detail]
    assert "remembered command of n3: last seen running 3h00m ago" in brief
    assert not note_lines(reviewed(NodeError("never asked"), age=None))
