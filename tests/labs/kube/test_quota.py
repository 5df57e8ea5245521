"""A ResourceQuota that blocks a scale-up: the Kubernetes error is shown and the plan can be undone."""

import threading
from pathlib import Path

import pytest

from etcdtui.ops.engine.plan import Outcome
from etcdtui.ops.engine.running.progress import Progress, StepPhase
from tests.labs.kube.support import console_on, hurried, names
from tests.support.kube import Place

WHY = "exceeded quota: few"

pytestmark = [pytest.mark.kube, pytest.mark.timeout(240)]


@pytest.mark.long
def test_exceeded_pod_quota_is_reported_and_the_scale_up_is_undone(place: Place, tmp_path: Path) -> None:
    place.config_files(1)
    place.wait_ready(1)
    place.run("create", "quota", "few", "--hard=pods=1")
    place.wait_quota("few")
    notified = threading.Event()

    def watch(report: Progress) -> None:
        if report.phase is StepPhase.VERIFY and WHY in report.text:
            notified.set()

    with console_on(place, tmp_path) as console:
        console.ready(1)
        # Cancelling the wait shows the reason. Resuming fails for the same reason.
        plan = console.prepare("scale", voters=2)
        first = console.session.execute(plan, progress=watch, cancel=notified)
        assert first.outcome is Outcome.FAILED and WHY in first.message, first.message
        (left,) = console.session.interrupted()
        again = console.session.execute(hurried(console.session.resume(left)))
        assert again.outcome is Outcome.FAILED and WHY in again.message, again.message
        (left,) = console.session.interrupted()
        undone = console.session.execute(console.session.undo(left))
        assert undone.outcome is Outcome.DONE, undone.message
    assert names(place) == ["etcd-0"]
    assert place.get("statefulset", "etcd")["spec"]["replicas"] == 1
