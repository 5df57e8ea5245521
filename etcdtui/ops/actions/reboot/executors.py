"""Executors that patch and reboot a host. After a failure on a host that is up, its member serves again."""

from functools import partial

from etcdtui.errors import EtcdtuiError, GuardRefused, NodeError, NoHostAnswers
from etcdtui.model.notes import StepResult
from etcdtui.model.text import sanitize
from etcdtui.model.verdict import stopped_nodes
from etcdtui.ops.actions.reboot.checks import other_minor
from etcdtui.ops.arguments.reboot import RebootHost, RunCommand
from etcdtui.ops.engine.answers import Refusal
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.plan import Outcome
from etcdtui.ops.engine.running.run import PlanStopped
from etcdtui.ops.shared.nodes.restart_check import check_restart
from etcdtui.ops.shared.nodes.steps import start_again
from etcdtui.ops.shared.rolling.executors import follow_command
from etcdtui.providers.capabilities import on_hosts
from etcdtui.suggestions import Command


@executor(RunCommand)
def _run_command(args: RunCommand, context: Context) -> StepResult:
    """Run the command while etcd is up, so that a slow or failed download costs no vote."""
    node = args.node
    if args.is_done:
        return StepResult(f"{node}: the command has succeeded before")

    before = context.state().node(node)
    was_running = before is not None and before.run_state.has_process
    machine = on_hosts(context.provider).machine(node)
    try:
        result = machine.plan_command(args.command, args.job, partial(follow_command, node)).run()
    except NodeError as error:
        error.message += _start_if_stopped(node, context) if was_running else ""
        raise

    # The command may have changed the settings or the binary.
    for answer in check_restart(context.provider, context.settled(fresh=True), [node]):
        if isinstance(answer, Refusal):
            raise answer.as_error()
    return StepResult(
        result.text + (_start_if_stopped(node, context) if was_running else ""), args={"is_done": True}
    )


@executor(RebootHost)
def _reboot(args: RebootHost, context: Context) -> StepResult:
    machine = on_hosts(context.provider).machine(args.node)
    stopped = stopped_nodes(context.fresh())
    running = [name for name in args.nodes if name not in stopped]
    if running and not machine.has_rebooted(args.boot, args.job):
        # Only the step that stops it checks the quorum.
        raise GuardRefused(
            f"{sanitize(running[0])} is not stopped", "stop it again", command=Command("resume")
        )

    try:
        return machine.plan_reboot(args.boot, args.job, args.timeout).run()
    except NoHostAnswers as error:
        # After an error, the runner would wait for the lost connection once more.
        advice = f"check its console; once it is up, run {Command('resume')}"
        advice += f", or else {Command.action('replace-member', args.node)}"
        raise PlanStopped(Outcome.FAILED, sanitize(f"{error.message}; {advice}")) from None
    except NodeError as error:
        error.message += _start_if_stopped(args.node, context)
        raise


def _start_if_stopped(name: str, context: Context) -> str:
    """Start a node with the usual checks, and return a suffix for the step's message."""
    try:
        state = context.settled(fresh=True)
        if (node := state.node(name)) is None or not node.run_state.has_ended:
            return ""
        if refusal := next(other_minor(context.provider, state, name), None):
            raise refusal.as_error()
        return f"; {start_again(name, context).text}"
    except EtcdtuiError as error:
        return f"; etcd was not started again: {error}"
