"""Starts while the records of operations are unread. The hosts and their failures are made up."""

from types import SimpleNamespace

import pytest

from etcdtui.model.cluster import RunState
from etcdtui.model.notes import Topic
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.nodes import StartNode
from etcdtui.ops.engine.impact import impact
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.shared.checks.only_copy import check_records_readable
from etcdtui.ops.shared.nodes.last_use import check_last_use
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.parts.hosts import LastUse, Origin
from tests.model.state.states import seen
from tests.ops.actions.members.planning import with_node
from tests.ops.reviews import reviewed

FAILED = Unknown("Input/output error", has_failed=True)
DENIED = Unknown("Permission denied")
CLEAN = LastUse(Origin.SERVICE, StoredData("/disk", 1, 3, raft_term=2, raft_index=50, revision=9))


def start(unread, *, down=(1, 2, 3), use=CLEAN):
    """Return the review's answer about a loss of data, and the names of its refusals."""
    state = seen(3, down=down)
    for number, reason in enumerate(unread, 1):
        state = with_node(state, number, unread_operations=reason)
    for number in down:
        state = with_node(state, number, run_state=RunState.STOPPED)

    provider = SimpleNamespace(host_access=SimpleNamespace(last_use=lambda *_, **__: use))
    request = SimpleNamespace(state=state, provider=provider, reader=object(), surveys={})
    steps = tuple(Step.of(StartNode(f"n{number}"), "", "") for number in down)
    plan = Plan("p", "start-all", "", "lab", 1, steps)
    plan = reviewed(plan, request, check_last_use, check_records_readable)

    (loss,) = impact(plan, plan.refusals, state)[Topic.LOSS]
    return loss.text, [refusal.check for refusal in plan.refusals]


@pytest.mark.parametrize(
    ("unread", "reason", "refusals"),
    [
        ((FAILED, FAILED, FAILED), FAILED.reason, ["records-readable"]),
        ((FAILED, FAILED, DENIED), DENIED.reason, []),
    ],
)
def test_start_promises_nothing_if_no_record_was_read(unread, reason, refusals):
    loss = f"not checked for n1, n2, n3: whether an operation is unfinished ({reason})"
    assert start(unread) == (loss, refusals)


@pytest.mark.parametrize(
    ("unread", "down"),
    [
        pytest.param((None, None, None), (1, 2, 3), id="all records were read"),
        pytest.param((FAILED, DENIED, None), (1, 2, 3), id="one record was read"),
        pytest.param((FAILED, FAILED, FAILED), (3,), id="the leader has all writes"),
    ],
)
def test_ordinary_start_keeps_its_promise(unread, down):
    loss, refusals = start(unread, down=down)
    assert loss.startswith("none expected") and not refusals


def test_account_without_root_gets_the_same_answer_without_the_records():
    use = CLEAN._replace(lacks_root=True)
    loss, refusals = start((DENIED, DENIED, DENIED), use=use)
    assert (loss, refusals) == start((None, None, None), use=use)
    assert not refusals
