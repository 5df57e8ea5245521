"""Keeps a plan that is resumed, or planned again, from rebooting a host twice."""

from collections.abc import Sequence
from dataclasses import replace

from etcdtui.model.text import sanitize
from etcdtui.model.unknown import attempt
from etcdtui.ops.arguments.nodes import StopNode
from etcdtui.ops.arguments.reboot import RebootHost, RunCommand
from etcdtui.ops.engine.plan import Step, all_args
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import on_hosts
from etcdtui.tasks import parallel


def rebooted_nodes(steps: Sequence[Step], provider: Provider) -> set[str]:
    """Return the nodes whose hosts confirm that they have rebooted, and need no command any more."""
    runs = all_args(steps, RunCommand)
    unpatched = {run.node for run in runs} - {run.node for run in runs if run.is_done}
    reboots = [reboot for reboot in all_args(steps, RebootHost) if unpatched.isdisjoint(reboot.nodes)]

    def has_rebooted(reboot: RebootHost) -> bool:
        machine = on_hosts(provider).machine(reboot.node)
        return attempt(lambda: machine.has_rebooted(reboot.boot, reboot.job)) is True

    answers = parallel("boot", has_rebooted, reboots)
    return {reboot.node for reboot, answer in zip(reboots, answers, strict=True) if answer}


def without_finished_reboots(steps: Sequence[Step], provider: Provider) -> tuple[Step, ...]:
    """Leave the members running whose hosts have rebooted since the interruption."""
    rebooted = rebooted_nodes(steps, provider)
    remaining = []
    for step in steps:
        if step.node in rebooted and isinstance(step.args, RebootHost):
            check = replace(step, title=f"check that {sanitize(step.node)} has rebooted")
            remaining.append(
                check.with_call("wait until its services have started").with_fields(is_done=True)
            )
        elif not (step.node in rebooted and isinstance(step.args, StopNode)):
            remaining.append(step)
    return tuple(remaining)
