"""Executors that start, stop, restart and kill nodes."""

from msgspec import UNSET

from etcdtui.errors import GuardRefused, NotOffered, PlanStale
from etcdtui.model.notes import StepResult
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.nodes import KillNode, RestartNode, StartAll, StartNode, StopAll, StopNode
from etcdtui.ops.engine.executors import CALL_TIMEOUT, Context, Done, executor
from etcdtui.ops.engine.records.last_seen import accept, accept_serving
from etcdtui.ops.engine.safety.transition import is_in_transition
from etcdtui.ops.shared.nodes.data_checks import check_start
from etcdtui.polling import attempts
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import lifecycle_of
from etcdtui.providers.operation import Operation, joined
from etcdtui.providers.orchestrated import orchestrated
from etcdtui.providers.parts.nodes import Lifecycle
from etcdtui.providers.progress import report_progress
from etcdtui.providers.surveyed import surveyed, take_surveys
from etcdtui.providers.transaction import BEFORE_START, current_transaction
from etcdtui.tasks import on_timeout

SLOW_STOP_THRESHOLD = 2.0
"""Delay in seconds before a slow stop is explained. Without watching clients, etcd stops within 1 s."""


@executor(StartNode)
def _start(args: StartNode, context: Context) -> StepResult:
    """Start a node, on data that is read now or that the start compares with its survey."""
    provider = context.provider
    transaction = current_transaction()
    if transaction.before is None:
        transaction.before = take_surveys(provider, {args.node: BEFORE_START}).get(args.node)

    surveys = {args.node: transaction.before} if transaction.before is not None else {}
    _require_safe_start(args, surveyed(provider, surveys), context)
    return lifecycle_of(provider).plan_start(args.node).run()


def _require_safe_start(args: StartNode, known: Provider, context: Context) -> None:
    check = check_start(known, context.state(), args.node)
    if check.problem:
        # The survey may be outdated, which only the start itself would find out.
        check = check_start(context.provider, context.state(), args.node)
    if check.problem and check.awaits_others:
        # The nodes that were just started may be forming a quorum, whose member list can be trusted.
        for _ in attempts(CALL_TIMEOUT, 0.2):
            state = context.settled(fresh=True)
            check = check_start(context.provider, state, args.node)
            if not check.problem or check.overridable or not is_in_transition(state):
                break

    accepted = check.overridable and args.raft_index is not UNSET and check.accepted() == args.raft_index
    # The review has covered data that is out of reach, or the plan itself has just stopped the node.
    if check.problem and not accepted and not check.is_unread:
        raise GuardRefused(check.problem, check.hint)
    if check.problem and check.held is not None:
        # Remember the operator's decision, so that the next start does not ask again.
        accept(args.node, check.held, context.state())


@executor(StopNode)
def _stop(args: StopNode, context: Context) -> StepResult:
    """Stop a node."""
    accept_serving(args.node, context.state())
    return stop(lifecycle_of(context.provider), args.node, args.timeout)


def stop(lifecycle: Lifecycle, node: str, timeout: float) -> StepResult:
    """Stop a node gracefully, and explain the delay if it is slow. Raises ProviderError."""
    reason = "etcd waits for clients with open watches, usually 7 s (28 s in OpenShift's build)"
    with on_timeout(SLOW_STOP_THRESHOLD, lambda: report_progress(f"stopping {sanitize(node)}: {reason}")):
        return lifecycle.plan_stop(node, timeout).run()


@executor(RestartNode)
def _restart(args: RestartNode, context: Context) -> Done:
    """Restart a node unless it has already restarted."""
    provider = context.provider
    if provider.lifecycle is None:
        raise NotOffered(f"{provider.name}: {provider.kind} providers cannot restart nodes in one step")
    state = context.fresh()
    node = state.node(args.node)
    if node is not None and args.run and node.run not in ("", args.run):
        return f"{args.node} was restarted already"
    if (restart := provider.lifecycle.plan_restart(args.node)) is None:
        raise PlanStale(f"{sanitize(args.node)} is no longer a static pod", "make a new plan")
    return restart


def plan_stop_all(provider: Provider, args: StopAll) -> Operation:
    pods = orchestrated(provider).pods
    stop = pods.plan_hold_all() if args.hold else pods.plan_stop_all()
    if not args.fence:
        return stop
    fence = pods.plan_fence(args.fence)
    # The second pass is for the volumes that were in exclusive use.
    return joined((fence, stop, Operation("", lambda: StepResult("", StepResult.of(fence.perform()).notes))))


@executor(StopAll)
def _stop_all(args: StopAll, context: Context) -> Operation:
    """Stop all nodes with a single provider call."""
    return plan_stop_all(context.provider, args)


@executor(StartAll)
def _start_all(_args: StartAll, context: Context) -> Operation:
    """Start all nodes with a single provider call."""
    return orchestrated(context.provider).pods.plan_start_all()


@executor(KillNode)
def _kill(args: KillNode, context: Context) -> Operation:
    """Kill a node."""
    return lifecycle_of(context.provider).plan_kill(args.node)
