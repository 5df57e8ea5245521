"""Plans on a StatefulSet that Argo CD or Flux manages, with a sync between two steps."""

import signal
from collections.abc import Callable
from pathlib import Path

import pytest

from etcdtui.model.cluster import ClusterState, RunState
from etcdtui.ops.engine.plan import Outcome, Plan, Result, Rollback
from etcdtui.ops.engine.running.progress import Progress, StepPhase
from tests.labs.kube.gitops import adopt, declare
from tests.labs.kube.scenes import no_helper_is_left, saved
from tests.labs.kube.support import Console, console_on, names
from tests.support.consoles import cut_off
from tests.support.kube import Place, image
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.kube, pytest.mark.timeout(600), pytest.mark.usefixtures("in_the_lab")]


def run_with_sync(console: Console, plan: Plan, after: int, sync: Callable[[], None]) -> Result:
    def watch(report: Progress) -> None:
        if (report.plan_title, report.step_index, report.phase) == (plan.title, after, StepPhase.DONE):
            sync()

    return console.session.execute(plan, override=plan.cluster_name, progress=watch)


def remove_gate(place: Place) -> None:
    """Like a sync that replaces the StatefulSet."""
    patch = '{"spec": {"template": {"spec": {"schedulingGates": null}}}}'
    place.run("patch", "sts/etcd", "--type=merge", "-p", patch)


def lose_two_volumes(place: Place, console: Console) -> None:
    """Leave only etcd-2 with data. The files of the others allow a bootstrap."""
    console.ready(3)
    place.etcdctl("put", "color", "blue", pod="etcd-2")
    console.from_now()
    for pod in ("etcd-0", "etcd-1"):
        place.run("exec", pod, "--", "rm", "-rf", "/var/lib/etcd/data/member")
        place.signal_etcd(pod, signal.SIGKILL)
    console.until(lambda state: state.leader_id is None and two_have_failed(state))


def two_have_failed(state: ClusterState) -> bool:
    return sum(node.run_state is RunState.FAILED for node in state.nodes) == 2


def indexes(plan: Plan, verb: str) -> list[int]:
    return [index for index, step in enumerate(plan.steps) if step.verb == verb]


def test_scaling_needs_an_override_and_stops_after_a_sync(place: Place, tmp_path: Path) -> None:
    place.config_files(1)
    place.wait_ready(1)
    sync = adopt(place)
    with console_on(place, tmp_path) as console:
        console.ready(1)
        plan = console.prepare("scale", voters=3)
        (refusal,) = (verdict for verdict in console.session.verdicts(plan) if not verdict.ok)
        assert "could not be read" in refusal.reason and refusal.check == "owner-paused"

        declare(
            place, "argoproj.io/v1alpha1", "Application", {"syncPolicy": {"automated": {"selfHeal": True}}}
        )
        declare(place, "kustomize.toolkit.fluxcd.io/v1", "Kustomization", {"interval": "10m"})
        place.run("label", "sts/etcd", f"kustomize.toolkit.fluxcd.io/name={place.name}")
        plan = console.prepare("scale", voters=3)
        refused = console.session.execute(plan)
        assert refused.outcome is Outcome.REFUSED and refused.overridable
        assert "--sync-policy none" in refused.message and "suspend kustomization" in refused.message

        result = run_with_sync(console, plan, indexes(plan, "member.promote")[0] - 1, sync)
        assert result.outcome is Outcome.FAILED and "overwritten the replicas" in result.message
        assert any("--sync-policy none" in note.text for note in result.notes)
        place.etcdctl("put", "still", "writable")
        undone = console.session.execute(console.session.undo(console.session.interrupted()[0]))
        assert undone.outcome is Outcome.DONE, undone.message
    assert names(place) == ["etcd-0"]


def test_sync_during_a_restore_starts_no_empty_cluster(place: Place, tmp_path: Path) -> None:
    """The sync removes the hold. It also reverts the pod's file, which then allows a bootstrap."""
    place.config_files(1, image=image())
    place.wait_ready(1)
    sync = adopt(place)
    with console_on(place, tmp_path) as console:
        console.ready(1)
        snapshot = saved(console, tmp_path)
        place.etcdctl("put", "color", "blue")

        def sync_and_wait() -> None:
            console.from_now()
            remove_gate(place)
            sync()
            console.until(lambda state: any(node.run_state is RunState.FAILED for node in state.nodes))

        plan = console.prepare("restore", snapshot=snapshot)
        result = run_with_sync(console, plan, indexes(plan, "data.shelve")[-1], sync_and_wait)
        assert result.outcome is Outcome.FAILED and "argocd-controller" in result.message
        assert result.rollback is Rollback.UNDONE, result.message
        assert any("--sync-policy none" in note.text for note in result.notes)
    place.wait_ready(1)
    assert place.etcdctl("get", "color", "--print-value-only").strip() == "blue"


def test_recovery_finishes_with_a_sync_after_every_step(place: Place, tmp_path: Path) -> None:
    place.config_files(3, image=image())
    place.wait_ready(3)
    sync = adopt(place)
    spec = place.get("sts", "etcd")["spec"]
    with console_on(place, tmp_path) as console:
        lose_two_volumes(place, console)
        plan = console.prepare("recover-quorum", directory=str(tmp_path))
        stopped = range(indexes(plan, "nodes.stop")[0], indexes(plan, "nodes.start")[0])

        def are_all_held() -> bool:
            return sum("schedulingGates" in pod["spec"] for pod in place.pods().values()) == 3

        def watch(report: Progress) -> None:
            if report.phase is StepPhase.DONE:
                sync()
                if report.step_index in stopped:
                    wait_until(are_all_held, "the sync has brought the pods back")

        result = console.session.execute(plan, override=plan.cluster_name, progress=watch)
        assert result.outcome is Outcome.DONE, result.message
    no_helper_is_left(place)
    assert place.get("sts", "etcd")["spec"] == spec
    assert place.etcdctl("get", "color", "--print-value-only").strip() == "blue"


@pytest.mark.long
def test_empty_pods_form_no_cluster_once_a_recovery_has_stopped_the_survivor(
    place: Place, tmp_path: Path
) -> None:
    """Without an owner there is no hold."""
    place.config_files(3, image=image())
    place.wait_ready(3)
    with console_on(place, tmp_path) as console:
        lose_two_volumes(place, console)
        plan = console.prepare("recover-quorum", directory=str(tmp_path))
        cut_off(console.session, plan, indexes(plan, "nodes.stop")[0] + 1, plan.cluster_name)
        console.from_now()
        place.run("scale", "sts/etcd", "--replicas=2")
        assert not console.until(lambda state: two_have_failed(state) or bool(state.answers)).answers
        rest = console.session.resume(console.session.interrupted()[0])
        result = console.session.execute(rest, override=plan.cluster_name)
        assert result.outcome is Outcome.DONE, result.message
    assert place.etcdctl("get", "color", "--print-value-only").strip() == "blue"
