"""A fix that has just failed is not advised again while nothing has changed."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from etcdtui.ops.actions.nodes import start_stop  # noqa: F401  # registers the executor
from etcdtui.ops.arguments.nodes import StartNode
from etcdtui.ops.engine.plan import Outcome, Plan, Step
from etcdtui.ops.engine.records.store import StoredPlan
from etcdtui.providers.process_identity import current
from etcdtui.runtime.diagnosis.failed_fixes import FailedFix, failed_fixes
from tests.model.findings.states import snapshot

NOW = 1e9
STATE = snapshot(down=(3,), wall_time=NOW)


def stored(outcome=Outcome.FAILED, ago=60, **changes):
    plan = Plan("p", "start-node", "start n3", "test", 7, (Step.of(StartNode("n3"), "", ""),), target="3")
    saved = datetime.fromtimestamp(NOW - ago, UTC).isoformat()
    entry = StoredPlan(replace(plan, **changes), (), "test", "ssh", current(), {}, saved)
    return replace(entry, outcome=outcome, message="it exited", responding=("1", "2"))


def test_failure_holds_while_nothing_changes():
    plans = [stored(Outcome.DONE, ago=90), stored(), stored(ago=30, action="start-all", target="")]
    assert list(failed_fixes(plans, STATE, NOW - 70)) == [
        FailedFix("start-all", "", 30, "it exited"),
        FailedFix("start-node", "3", 60, "it exited"),
    ]


@pytest.mark.parametrize(
    ("plans", "state", "changed_at"),
    [
        pytest.param([stored()], STATE, NOW - 10, id="a file was edited"),
        pytest.param([stored()], snapshot(down=(2, 3), wall_time=NOW), 0, id="other members respond"),
        pytest.param([stored(), stored(Outcome.DONE, ago=30)], STATE, 0, id="a later plan succeeded"),
        pytest.param([stored(ago=1000)], STATE, 0, id="old"),
        pytest.param([stored(cluster_id=8)], STATE, 0, id="another cluster"),
        pytest.param([stored(Outcome.CANCELLED)], STATE, 0, id="cancelled"),
        pytest.param([replace(stored(), saved="?")], STATE, 0, id="invalid time"),
    ],
)
def test_fix_is_offered_again(plans, state, changed_at):
    assert not list(failed_fixes(plans, state, changed_at))
