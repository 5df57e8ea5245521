"""Keeps the settings of a bootstrapped StatefulSet in step with its size."""

from __future__ import annotations

from etcdtui.model.text import plural
from etcdtui.ops.arguments.bootstrap import ResizeSettings
from etcdtui.ops.engine.executors import Context, Done, executor
from etcdtui.ops.engine.plan import Step
from etcdtui.providers.base import Provider
from etcdtui.providers.orchestrated import Orchestrated, orchestrated


def resized_steps(provider: Provider, members: int) -> list[Step]:
    """Return the step that updates the member count in the node settings, if the profile defines them."""
    call = provider.plan_resize(members) if isinstance(provider, Orchestrated) else None
    title = f"update the settings to {plural(members, 'member')}"
    return [Step.of(ResizeSettings(members), title, call)] if call else []


@executor(ResizeSettings)
def _resize(args: ResizeSettings, context: Context) -> Done:
    return orchestrated(context.provider).plan_resize(args.members) or "the profile has no node settings"
