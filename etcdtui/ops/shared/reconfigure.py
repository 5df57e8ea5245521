"""Changes files or settings on one node at a time: write, restart, verify, and roll back on failure.

Each node is a single step that can be repeated, so a plan never stops with a node half changed unless its
console exits. Content such as private keys is produced when the step runs and is never stored in the plan.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from msgspec import structs

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, NodeError, UsageError
from etcdtui.model.cluster import RunState
from etcdtui.model.notes import StepResult
from etcdtui.model.settings.setting import Changes
from etcdtui.model.state.space import largest_database, time_for
from etcdtui.model.text import name_list, sanitize
from etcdtui.ops.arguments.base import Args, Arguments
from etcdtui.ops.arguments.nodes import NodeRunState
from etcdtui.ops.arguments.rolling import HealthyAgain
from etcdtui.ops.arguments.settings import Reconfigure, Restart
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.engine.verifications import CheckResult, run_check
from etcdtui.ops.engine.waiting import WaitEnd, wait_for
from etcdtui.ops.shared import written_files
from etcdtui.ops.shared.planners.choice import planner_for
from etcdtui.ops.shared.rolling import steps as rolling_steps
from etcdtui.providers.capabilities import settings_of
from etcdtui.providers.operation import Operation, joined
from etcdtui.providers.progress import report_progress

STARTUP_PERIOD = 2.0
"""Seconds that a process must keep running to count as started, if etcd's API cannot be asked."""

Producer = Callable[[str, Args, Context], Mapping[str, bytes]]
"""Returns the new files of a node by path."""
Verifier = Callable[[str, Args, Context], CheckResult]
"""Checks that a change is in effect on a node."""
_PRODUCERS: dict[str, Producer] = {}
_VERIFIERS: dict[str, Verifier] = {}


def producer(name: str) -> Callable[[Producer], Producer]:
    """Register a function for `NodeChange.producer`."""
    return lambda function: _PRODUCERS.setdefault(name, function)


def verifier(name: str) -> Callable[[Verifier], Verifier]:
    """Register a function for `NodeChange.verifier`."""
    return lambda function: _VERIFIERS.setdefault(name, function)


@dataclass(frozen=True, slots=True)
class NodeChange:
    """The change of one node. Without `paths` and `settings`, the node is only restarted."""

    node: str
    title: str
    paths: tuple[str, ...] = ()
    """The files that the producer may replace."""
    producer: str = ""
    verifier: str = ""
    args: Arguments = field(default_factory=Arguments)
    """Arguments of the producer and the verifier. They are stored, so they must not be secret."""
    timeout: float = 30.0
    """Seconds to wait for the verifier."""
    settings: Changes = field(default_factory=dict)
    settings_paths: tuple[str, ...] = ()
    """The paths from `Settings.preview_settings`."""


def change_steps(
    request: Request, changes: Sequence[NodeChange], restart: Restart, *, tag: str = ""
) -> tuple[Step, ...]:
    """Return the steps for all nodes. Raises an error that names the node if a file cannot be replaced.

    Args:
        tag: distinguishes the backups if a plan changes the same file several times.
    """
    for change in changes:
        if change.paths:
            settings_of(request.provider).check_files(change.node, change.paths)
    backup_id = request.plan_id + tag
    if restart is not Restart.ROLLING:
        return tuple(_step(request, change, restart, backup_id) for change in changes)
    rolling = rolling_steps.plan_order(request.state)
    by_node = {change.node: change for change in changes}
    pairs = [(row, node) for row, node in rolling.pairs if node.name in by_node]
    if missing := sorted(by_node.keys() - {node.name for _, node in pairs}):
        raise UsageError(f"{name_list(missing)}: not a member of the cluster")
    steps: list[Step] = []
    for turn in rolling_steps.turns(replace(rolling, pairs=tuple(pairs))):
        steps += (*turn.transfer, _step(request, by_node[turn.node.name], restart, backup_id, turn))
    return tuple(steps)


def _step(
    request: Request,
    change: NodeChange,
    restart: Restart,
    backup_id: str,
    turn: rolling_steps.Turn | None = None,
) -> Step:
    args = Reconfigure(change.node, restart, backup_id, change.paths, change.settings_paths)
    guards = turn.guards("restarting") if turn else ()
    if turn:
        args = structs.replace(args, member=turn.row.member_id, apart=turn.exclude, hold=turn.stable_for)
    before, after = (
        planner_for(request.provider).calls_around_edit(request.state, change.node)
        if args.restarts
        else ([], [])
    )
    paths = sanitize(", ".join((*change.settings_paths, *change.paths)), 1000)

    def call(verb: str) -> Operation:
        return joined((*before, *([f"{verb} {paths}"] if paths else []), *after))

    title = f"restore the previous files of {sanitize(change.node)}"
    undo = Step.of(structs.replace(args, undo=True), title, call("restore"), guards=guards, again=True)
    args = structs.replace(
        args, settings=dict(change.settings), producer=change.producer, verifier=change.verifier,
        args=change.args.stored(), timeout=change.timeout,
    )  # fmt: skip
    return Step.of(args, change.title, call("back up and replace"), guards=guards, undo=undo, again=True)


@executor(Reconfigure)
def _reconfigure(args: Reconfigure, context: Context) -> StepResult:
    node = args.node
    if args.undo:
        return _with_restart(args, context, lambda: _restore(args, context))
    for name, known in ((args.producer, _PRODUCERS), (args.verifier, _VERIFIERS)):
        if name and name not in known:
            raise UsageError(f"this version of etcdtui has no step {sanitize(name)!r}")
    files = _PRODUCERS[args.producer](node, args.args, context) if args.producer else {}
    if unplanned := sorted(files.keys() - set(args.paths)):
        problem = f"{node}: {sanitize(unplanned[0], 200)} is not in the plan"
        raise NodeError(problem, "make a new plan", final=True)
    try:
        result = _with_restart(args, context, lambda: _write(args, context, files))
        if args.verifier:
            verify = _VERIFIERS[args.verifier]
            verified = _wait_for(lambda: verify(node, args.args, context), args.timeout, context)
            result = StepResult(verified).then(result)
    except EtcdtuiError as error:
        if not (args.paths or args.settings_paths or args.restarts):
            # The step is only a check: there is nothing to roll back, and `resume` can repeat it.
            raise
        report_progress(f"rolling back {node}: {error.message}")
        try:
            restored = _with_restart(args, context, lambda: _restore(args, context))
        except EtcdtuiError as second:
            raise NodeError(f"{error.message}; the rollback failed too: {second.message}") from error
        raise NodeError(f"{error.message}; rolled back: {restored.text}", final=True) from error
    return result


def _write(args: Reconfigure, context: Context, files: Mapping[str, bytes]) -> StepResult:
    provider = context.provider
    result = StepResult("")
    if files:
        written_files.remember(provider, args.backup, files)
        result = result.then(settings_of(provider).replace_files(args.node, files, args.backup))
        _reload_credentials(context)
    if args.settings:
        apply = settings_of(provider).apply_settings
        result = result.then(apply(args.node, args.settings, args.settings_paths, args.backup))
    return result


def _restore(args: Reconfigure, context: Context) -> StepResult:
    provider = context.provider
    result = StepResult("")
    if args.settings_paths:
        result = result.then(
            settings_of(provider).revert_settings(args.node, args.settings_paths, args.backup)
        )
    if args.paths:
        result = result.then(settings_of(provider).restore_files(args.node, args.paths, args.backup))
        _reload_credentials(context)
    return result


def _reload_credentials(context: Context) -> None:
    """etcdtui may connect with the files that were replaced, and has cached them."""
    with suppress(EtcdtuiError):
        context.provider.observer.renew_credentials()


def _with_restart(args: Reconfigure, context: Context, edit: Callable[[], StepResult]) -> StepResult:
    """Run `edit`, restart the node if the step asks for it, and wait until the node is back."""
    if not args.restarts:
        return edit()
    name = args.node
    size = largest_database(context.state())
    edited, old_run = planner_for(context.provider).restart_with_edit(context, name, edit)

    def is_back() -> CheckResult:
        state = context.fresh()
        if args.restart is Restart.ROLLING:
            return run_check(
                HealthyAgain(name, args.member or None, args.apart, args.hold, run=old_run), state
            )
        node = state.node(name)
        if node is None or (old_run and node.run == old_run):
            return CheckResult(done=False, text=f"{name} has not been restarted yet")
        result = run_check(NodeRunState(name, states=(RunState.RUNNING,)), state)
        # Without a quorum, etcd does not report to systemd or the kubelet that it is ready.
        is_up = result.done or (node.run_state.may_serve and bool(node.pid or node.run))
        has_failed = node.run_state is RunState.FAILED
        return replace(result, done=is_up, lost=has_failed, stable_for=STARTUP_PERIOD)

    return edited.then(_wait_for(is_back, context.provider.timeouts.restart + time_for(size), context))


def _wait_for(check: Callable[[], CheckResult], timeout: float, context: Context) -> str:
    """Return the text of a check once it passes. Raises NodeError if it fails permanently or times out."""
    end, result = wait_for(
        check, timeout, report_progress, lambda error: error.message, wait_for_change=context.wait_for_change
    )
    if end is not WaitEnd.DONE:
        raise NodeError(f"after {timeout:g} s: {result.text}" if end is WaitEnd.TIMED_OUT else result.text)
    return result.text
