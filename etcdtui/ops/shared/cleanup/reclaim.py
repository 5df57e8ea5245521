"""Adds to a review whether the files of the PVCs that the plan deletes are deleted too."""

from etcdtui.model.leftovers import VOLUME
from etcdtui.ops.arguments.recovery import AbandonVolume
from etcdtui.ops.engine.preconditions import Answers, Facts, Moment
from etcdtui.ops.shared.cleanup.deletion import selected_leftovers
from etcdtui.ops.shared.copies.retirement import pods_losing_volumes


def show_reclaim_policies(facts: Facts) -> Answers:
    """Refuse nothing. A retained volume does not count as a copy, because no pod can use it as it is."""
    parts = facts.provider.orchestration
    if parts is None or facts.is_diagnosis or facts.moment is not Moment.REVIEW:
        return

    pods = [leftover.node for leftover in selected_leftovers(facts) if leftover.kind is VOLUME]
    pods += [step.node for step in facts.steps if isinstance(step.args, AbandonVolume)]
    for pod in dict.fromkeys((*pods, *pods_losing_volumes(facts))):
        yield from parts.replicas.reclaim_notes(pod)
