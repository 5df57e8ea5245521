"""Opening a local cluster starts its nodes, unless a restore was interrupted."""

from pathlib import Path

import pytest

from etcdtui import paths
from etcdtui.ops.engine.plan import Outcome, Plan, Step
from etcdtui.ops.engine.records.store import PlanStore, StepStatus
from etcdtui.providers.factory import OpenedProvider
from etcdtui.runtime.startup import prepare
from tests.ops.stored_args import step_args
from tests.ops.worlds import PlanningProvider


@pytest.mark.parametrize(("verb", "starts"), [("data.shelve", False), ("node.stop", True)])
def test_no_node_starts_in_the_middle_of_a_restore(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, verb: str, starts: bool
) -> None:
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    steps = (
        Step(step_args(verb, node="n1"), "one", ""),
        Step(step_args("node.start", node="n1"), "two", ""),
    )
    plan = Plan("p1", "restore", "restore x.db", "lab", None, steps)
    file = PlanStore(paths.plans_dir()).begin(plan, "lab", "paper")
    file.mark(0, StepStatus.DONE)
    file.end(Outcome.CANCELLED, "its console ended")
    cluster = OpenedProvider(PlanningProvider(), lambda: "3 nodes", starts=True)
    result = prepare(cluster)
    assert result == "3 nodes" if starts else "no node was started" in result and "restore x.db" in result
    # A provider that only connects is prepared anyway, because it starts no nodes.
    assert prepare(cluster._replace(starts=False)) == "3 nodes"
