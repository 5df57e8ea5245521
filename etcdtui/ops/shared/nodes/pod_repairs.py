"""Decides which obstacles to a pod's return a plan does not meet, or repairs."""

from etcdtui.model.state.comeback import Lack, Obstacle, Origin
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.members import ReplaceVolume
from etcdtui.ops.arguments.nodes import StopNode
from etcdtui.ops.arguments.recovery import AbandonVolume
from etcdtui.ops.arguments.rolling import RestartWithVersion
from etcdtui.ops.arguments.settings import Reconfigure
from etcdtui.ops.engine.plan import all_args
from etcdtui.ops.engine.preconditions import Facts
from etcdtui.providers.parts.orchestration import Orchestration

_OF_NEW_PODS = (Origin.ADMISSION, Origin.PLACEMENT, Origin.ROLLOUT, Origin.SETTINGS)


def is_avoided(obstacle: Obstacle, pod: str, facts: Facts) -> bool:
    parts = facts.provider.orchestration
    if parts is None:
        return False
    if obstacle.origin in _OF_NEW_PODS and _keeps_pod(pod, parts, facts):
        return True

    steps = facts.plan.steps
    gets_new_volume = any(
        isinstance(step.args, (ReplaceVolume, AbandonVolume)) and step.node == pod for step in steps
    )
    if obstacle.lack is Lack.DATA:
        # The planner has judged the loss of that volume.
        return gets_new_volume and obstacle.origin is not Origin.EPHEMERAL

    match obstacle.origin:
        case Origin.PLACEMENT:
            return gets_new_volume
        case Origin.COLD_START:
            return not facts.plan.has(Trait.ALL_NODES)
        case Origin.ROLLOUT:
            return _tries_repair_first(obstacle, pod, facts)
        case Origin.SETTINGS:
            edits = all_args(steps, Reconfigure)
            return any(edit.undo or obstacle.terms in (None, *edit.settings) for edit in edits)
        case Origin.ADMISSION:
            # A policy may reject only the old image. The pull finds one that rejects only the new image.
            image = next((change.image for change in all_args(steps, RestartWithVersion)), "")
            return bool(image) and parts.pods.admits_image(pod, image)
        case _:
            return False


def _keeps_pod(pod: str, parts: Orchestration, facts: Facts) -> bool:
    """Return whether the steps only stop its container, which then starts again as it was."""
    stops = (step for step in facts.steps if step.has(Trait.STOPS | Trait.RESTARTS))
    is_only_stopped = all(isinstance(step.args, StopNode) for step in stops)
    return is_only_stopped and bool(parts.pods.in_place_notes(pod)) and not parts.replicas.manages_members()


def _tries_repair_first(obstacle: Obstacle, pod: str, facts: Facts) -> bool:
    """Return whether a failing pod is changed before this one. The check runs again before each restart."""
    for step in facts.plan.steps[facts.index :]:
        if step.node in obstacle.shown_by and isinstance(
            step.args, (Reconfigure, RestartWithVersion, ReplaceVolume)
        ):
            return True
        if step.has(Trait.STOPS | Trait.RESTARTS) and (step.node == pod or step.has(Trait.ALL_NODES)):
            # An undo brings back the template with which this pod has run.
            return facts.plan.undoes and isinstance(step.args, (Reconfigure, RestartWithVersion))
    return False
