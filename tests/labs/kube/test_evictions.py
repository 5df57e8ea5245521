"""Pods that are evicted through the Eviction API in the middle of a plan."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from etcdtui.ops.engine.plan import Outcome
from etcdtui.ops.engine.running.progress import Progress
from tests.labs.kube.support import Console, console_on, names
from tests.support.kube import Place
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.kube, pytest.mark.long, pytest.mark.timeout(400)]


def settled(console: Console, action: str, after: str, act: Callable[[], None], **options: Any) -> list[str]:
    """Run an action, resuming it whenever it fails. Returns the message of each run.

    Args:
        after: the verb of the step that triggers `act`.
        act: called once the first step with that verb has finished.
    """
    plan = console.prepare(action, **options)
    index = [step.verb for step in plan.steps].index(after)

    def watch(report: Progress) -> None:
        if (report.phase, report.step_index) == ("done", index):
            act()

    result, message = console.session.execute(plan, progress=watch), []
    for _ in range(3):
        message.append(result.message)
        assert "\n" not in result.message
        if result.outcome is Outcome.DONE:
            return message
        assert result.outcome is Outcome.FAILED, result.message
        console.from_now()
        console.until(lambda shot: len(shot.answers) == len(shot.members) and shot.leader_id is not None, 60)
        (left,) = console.session.changes.interrupted()
        result = console.session.execute(console.session.changes.resume(left))
    raise AssertionError(message)


def test_plan_survives_a_pod_eviction_without_losing_quorum(place: Place, tmp_path: Path) -> None:
    place.config_files(3)
    place.wait_ready(3)
    with console_on(place, tmp_path) as console:
        leader = console.ready(3).leader_row
        assert leader is not None
        before = {name: pod["metadata"]["uid"] for name, pod in place.pods().items()}
        members = {m["ID"] for m in place.members()}
        settled(console, "rolling-restart", "node.restart", lambda: place.evict(leader.name))
        place.wait_ready(3)
        after_uids = {name: pod["metadata"]["uid"] for name, pod in place.pods().items()}
        assert all(after_uids[name] != uid for name, uid in before.items())
        assert {m["ID"] for m in place.members()} == members
        # Evict a voter after the learner is added and before it is promoted.
        console.from_now()
        console.ready(3)
        settled(console, "scale", "member.add", lambda: place.evict("etcd-1"), voters=4)
        assert names(place) == ["etcd-0", "etcd-1", "etcd-2", "etcd-3"]
        wait_until(lambda: not any(m.get("isLearner") for m in place.members()), "all vote", 30, 0.5)
