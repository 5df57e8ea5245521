"""The PodDisruptionBudget of a bootstrapped StatefulSet tracks the number of voters at every step."""

import shlex
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
import yaml

from etcdtui.errors import GuardRefused
from etcdtui.model.bootstrap.plan import Tls
from etcdtui.model.state.quorum import quorum_of
from etcdtui.ops.arguments.members import SetMinAvailable
from etcdtui.ops.engine.plan import Outcome, Plan
from etcdtui.ops.engine.running.progress import Progress
from etcdtui.runtime.session import Session
from tests.labs.kube.scenes import plan_for, session_on
from tests.labs.kube.support import cli_on, prepared, specs
from tests.support.consoles import bring_up, cut_off
from tests.support.kube import Place
from tests.support.notes import note_lines

pytestmark = [pytest.mark.kube, pytest.mark.timeout(400)]


def kept(place: Place) -> int:
    """Return the budget's minAvailable, read with kubectl."""
    minimum: int = place.get("pdb", "etcd")["spec"]["minAvailable"]
    return minimum


def said_by(plan: Plan) -> list[int]:
    return [step.args.keep for step in plan.steps if isinstance(step.args, SetMinAvailable)]


def carried_out(session: Session, plan: Plan, place: Place) -> None:
    """Run a plan, asserting after each step that no drain allowed by the budget could break the quorum."""

    def watch(report: Progress) -> None:
        if report.phase != "done":
            return
        shot = session.fresh(5)
        voters = {m.name for m in shot.members if not m.is_learner}
        ready = set(place.ready())
        # Worst case: only minAvailable pods remain, and they include every non-voter.
        assert kept(place) - len(ready - voters) >= quorum_of(len(voters)), report

    result = session.execute(plan, progress=watch)
    assert result.outcome is Outcome.DONE, result.message


@pytest.mark.long
def test_budget_follows_scale_up_and_foreign_budget_is_not_changed(place: Place, tmp_path: Path) -> None:
    with session_on(place, tmp_path, plan_for(place, Tls.NONE)) as session:
        assert bring_up(session).outcome is Outcome.DONE
        assert kept(place) == 2
        plan = prepared(session, "scale", voters=4)
        assert Plan.from_json(plan.to_json()) == plan and said_by(plan) == [3]
        assert any("set `members: 4` in its `bootstrap`" in text for text in note_lines(plan))
        carried_out(session, plan, place)
        assert kept(place) == quorum_of(4)
        # A manually changed budget is corrected without adding or removing a node.
        place.run("patch", "pdb", "etcd", "--type=merge", "-p", '{"spec": {"minAvailable": 1}}')
        plan = prepared(session, "scale", voters=4)
        assert [step.verb for step in plan.steps] == [SetMinAvailable.verb]
        carried_out(session, plan, place)
        # The profile still has three members, but a bootstrap must not scale back to three.
        with pytest.raises(GuardRefused, match="with unknown members etcd-3"):
            bring_up(session)
        # For a budget managed by another tool, the review shows a kubectl command, and that command works.
        place.run("label", "pdb", "etcd", "app.kubernetes.io/managed-by=Helm", "--overwrite")
        plan = prepared(session, "scale", voters=3)
        assert said_by(plan) == []
        (remark,) = [text for text in note_lines(plan) if "PodDisruptionBudget" in text]
        assert "would keep 3 of 3 pods, and etcdtui does not manage it" in remark
        kubectl, *words = shlex.split(remark.partition(": kubectl")[2])
        place.kube.run(kubectl, *words)
        assert kept(place) == quorum_of(3)


@pytest.mark.long
def test_budget_is_correct_after_interrupted_scaling_undo_and_resume(place: Place, tmp_path: Path) -> None:
    """After the profile is updated as the review suggests, `render` matches the live objects."""
    boot = plan_for(place, Tls.NONE)
    with session_on(place, tmp_path, boot) as session:
        assert bring_up(session).outcome is Outcome.DONE
        grow = prepared(session, "scale", voters=5)
        assert said_by(grow) == [3, 4, 3]
        # Interrupt when the second new member is about to be added. Undo must restore the original state.
        second = [i for i, step in enumerate(grow.steps) if step.verb == "member.add"][1]
        cut_off(session, grow, second)
        assert kept(place) == 4
    with session_on(place, tmp_path, boot) as session:
        session.fresh(5)
        (left,) = session.interrupted()
        carried_out(session, session.undo(left), place)
        assert kept(place) == 2 and len(session.fresh(5).voters) == 3
        grow = prepared(session, "scale", voters=5, delete_data=True)
        cut_off(session, grow, 2)
        (left,) = session.interrupted()
        carried_out(session, session.resume(left), place)
        assert kept(place) == quorum_of(5) == 3 and len(session.fresh(5).voters) == 5
    rendered(place, tmp_path, replace(boot, members=5))
    with session_on(place, tmp_path, replace(boot, members=5)) as session:
        again = bring_up(session)
        assert again.outcome is Outcome.DONE, again.message
        shrink = prepared(session, "scale", voters=3)
        assert said_by(shrink) == [4, 3, 2]
        carried_out(session, shrink, place)
        assert kept(place) == 2
        # Likewise, bootstrapping a profile that still has five members must not scale up to five.
        again = bring_up(session)
        assert again.outcome is Outcome.FAILED and again.steps_done == 0
        assert "the cluster exists without etcd-3, etcd-4; a bootstrap does not add members" in again.message
        assert len(place.pods()) == 3
    rendered(place, tmp_path, boot)


def rendered(place: Place, root: Path, boot: Any) -> None:
    """Assert that `render` matches the live objects and can be applied with the same field manager."""
    cli = cli_on(place, root, boot)
    done = cli("render", "new", "--existing")
    assert done.returncode == 0, done.stderr
    before = specs(place)
    for resource in yaml.safe_load_all(done.stdout):
        there = before[f"{resource['kind']} {resource['metadata']['name']}"]
        if resource["kind"] == "ConfigMap":
            assert there == resource["data"]
    place.run("apply", "--server-side", "--field-manager=etcdtui", "-f", "-", stdin=done.stdout)
    assert specs(place) == before
