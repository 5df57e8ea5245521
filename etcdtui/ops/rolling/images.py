"""Chooses the image for a version change on Kubernetes, and pulls it before any pod is deleted."""

from __future__ import annotations

import re
from dataclasses import replace

from etcdtui.errors import UsageError
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.action import Field, Kind, Request
from etcdtui.ops.engine.executors import Context, Lock, executor
from etcdtui.ops.engine.plan import Args, Plan, Step
from etcdtui.providers.orchestrated import Orchestrated, orchestrated

IMAGE_FIELD = Field(
    name="image",
    label="Image",
    kind=Kind.TEXT,
    help="REPOSITORY:TAG; by default the current image, with the version replaced in its tag",
    offered=lambda provider: isinstance(provider, Orchestrated),
)
_SETS_IMAGE = ("node.renew", "release.switch")


def with_images(plan: Plan, request: Request, version: str) -> Plan:
    """Add the steps that pull the new image, and record the exact images for the change and its undo."""
    provider, given = request.provider, str(request.options.get("image") or "")
    if not isinstance(provider, Orchestrated):
        if given:
            raise UsageError("--image: this cluster does not run in a StatefulSet", "omit the flag")
        return plan
    if given and not re.fullmatch(rf"[\w./:-]+:v?{re.escape(version)}(?!\d)[\w.-]*", given, re.ASCII):
        hint = f"expected REPOSITORY:TAG, with a tag that starts with {version}"
        raise UsageError(f"--image {sanitize(given, 200)}: not an image of etcd {version}", hint)
    pulls: dict[str, Step] = {}
    steps = []
    for step in plan.steps:
        if step.verb in _SETS_IMAGE:
            node = step.args["node"]
            derived, undo = provider.node_image(node, version), step.undo
            image = given or derived
            if undo is not None:
                undo = replace(undo, args={**undo.args, "image": provider.node_image(node)})
            call = step.call.replace(derived, image)
            step = replace(step, args={**step.args, "image": image}, call=call, undo=undo)
            # One pull for each StatefulSet.
            pulls.setdefault(node.rpartition("-")[0], _pull_step(node, image, version))
        steps.append(step)
    return replace(plan, steps=(*pulls.values(), *steps))


def _pull_step(node: str, image: str, version: str) -> Step:
    return Step(
        verb="image.pull",
        args={"beside": node, "image": image, "version": version},
        title=f"check that {sanitize(image, 200)} can be pulled",
        call="POST a pod that runs `etcd --version` on each member's Kubernetes node; DELETE it",
    )


@executor("image.pull", Lock.NONE)
def _pull(args: Args, context: Context) -> str:
    """Pull an image. Args: ``image``, ``version``, ``beside`` (any node of the StatefulSet)."""
    return orchestrated(context.provider).pull_image(args["beside"], args["image"], args["version"])
