"""Restarts and version changes of pods. A new image is pulled before any pod is deleted."""

import re
from collections.abc import Iterable

from etcdtui.errors import UsageError
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.arguments.rolling import PullImage, RestartWithVersion, VersionChange
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.shared.rolling.options import VersionOptions
from etcdtui.providers.base import Provider
from etcdtui.providers.operation import Operation
from etcdtui.providers.orchestrated import orchestrated
from etcdtui.suggestions import Option

PULL_TIMEOUT = 300.0
"""Timeout in seconds for a pod with a new image to become healthy. The image may have to be pulled first."""


def can_fetch(provider: Provider, version: str) -> bool:
    """Return whether a version can be run although it is not installed."""
    return (
        provider.orchestration is not None
        and version != ""
        and provider.orchestration.pods.can_fetch(version)
    )


def given_image(request: Request, version: str) -> str:
    """Return the validated option ``--image``, or an empty string. Raises UsageError."""
    given = VersionOptions.of(request).image
    if given and request.provider.orchestration is None:
        raise UsageError(f"{Option('image')}: this cluster does not run in a StatefulSet", "omit it")
    if given and not re.fullmatch(rf"[\w./:-]+:v?{re.escape(version)}(?!\d)[\w.-]*", given, re.ASCII):
        hint = f"expected REPOSITORY:TAG, with a tag that starts with {version}"
        raise UsageError(f"{Option('image', sanitize(given, 200))}: not an image of etcd {version}", hint)
    return given


def images(provider: Provider, node: str, version: str, given: str) -> tuple[str, str]:
    """Return a node's current image and its image for a version. Both are empty if it runs no image."""
    if provider.orchestration is None:
        return "", ""
    # This refuses a StatefulSet whose version cannot be changed, even if an image is given.
    derived = provider.orchestration.pods.node_image(node, version)
    return provider.orchestration.pods.node_image(node), given or derived


def pull_steps(provider: Provider, steps: Iterable[Step]) -> tuple[Step, ...]:
    """Return the steps that pull the images which these steps set, one for each StatefulSet."""
    pulls: dict[str, PullImage] = {}
    for step in steps:
        if isinstance(change := step.args, VersionChange) and change.image:
            pull = PullImage(change.node, change.image, change.version)
            pulls.setdefault(change.node.rpartition("-")[0], pull)
    return tuple(
        Step.of(
            pull,
            f"check that {sanitize(pull.image, 200)} can be pulled",
            orchestrated(provider).pods.plan_pull(pull.beside, pull.image, pull.version),
        )
        for pull in pulls.values()
    )


@executor(PullImage)
def _pull(args: PullImage, context: Context) -> Operation:
    return orchestrated(context.provider).pods.plan_pull(args.beside, args.image, args.version)


def upgrade_step(
    provider: Provider, args: RestartWithVersion, guards: Iterable[CheckArgs], verify: CheckArgs
) -> Step:
    """Return the step that sets a pod's image and restarts it."""
    title = f"restart {sanitize(args.node)} with etcd {sanitize(args.version)}"
    call = orchestrated(provider).pods.plan_upgrade(args.node, args.image or args.version)
    return Step.of(args, title, call, guards=guards, verify=verify, verify_timeout=PULL_TIMEOUT)


def upgrade_pod(provider: Provider, args: RestartWithVersion) -> Operation:
    return orchestrated(provider).pods.plan_upgrade(args.node, args.image or args.version)
