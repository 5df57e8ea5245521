"""Executors for leadership transfers, restarts and version changes."""

from dataclasses import replace
from functools import partial

from etcdtui.errors import (
    DeadlineExceeded,
    GuardRefused,
    NodeError,
    OutcomeUnknown,
    ProviderError,
    Refused,
    StepCancelled,
    Unreachable,
)
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.notes import StepResult
from etcdtui.model.releases.upgrade import downgrade_target
from etcdtui.model.releases.versions import minor_version
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.nodes import QuorumAfterLoss
from etcdtui.ops.arguments.rolling import (
    CancelDowngrade,
    CheckV2Store,
    EnableDowngrade,
    InstallVersion,
    MoveLeader,
    RestartWithVersion,
    SwitchVersion,
    ValidateDowngrade,
)
from etcdtui.ops.engine.answers import Refusal
from etcdtui.ops.engine.executors import CALL_TIMEOUT, Context, Done, executor, raise_if_cancelled
from etcdtui.ops.shared.checks.quorum import quorum_after_loss
from etcdtui.ops.shared.nodes.executors import stop
from etcdtui.ops.shared.nodes.restart_check import check_restart
from etcdtui.ops.shared.nodes.steps import start_again
from etcdtui.ops.shared.rolling.checks import leads
from etcdtui.ops.shared.rolling.pods import upgrade_pod
from etcdtui.polling import wait_until
from etcdtui.providers.base import STOP_TIMEOUT
from etcdtui.providers.capabilities import lifecycle_of, offline_tools, on_hosts
from etcdtui.providers.operation import Operation
from etcdtui.providers.progress import report_progress


@executor(MoveLeader)
def _move_leader(args: MoveLeader, context: Context) -> str:
    state = context.fresh()
    if leads(args, state):
        return f"{sanitize(state.label(state.leader_id))} leads already"
    leader = state.leader_id
    if leader is None:
        raise Refused("no leader to transfer leadership from", "wait for an election")
    try:
        context.writer(leader).move_leader(args.target, CALL_TIMEOUT)
    except DeadlineExceeded, Unreachable, Refused:
        # The transfer may have succeeded even though the response was lost or an election interfered.
        if not leads(args, context.fresh()):
            raise
    return f"leadership moved from {sanitize(state.label(leader))} to {sanitize(state.label(args.target))}"


# -- releases ------------------------------------------------------------------------------


@executor(SwitchVersion)
def _switch(args: SwitchVersion, context: Context) -> StepResult | str:
    lifecycle = lifecycle_of(context.provider)
    try:
        return lifecycle.plan_switch(args.node, args.image or args.version).run()
    except ProviderError as error:
        if not args.start:
            raise
        message = f"{error.message}; {lifecycle.plan_start(args.node).run().text} as before"
        raise NodeError(message, error.hint, command=error.command, final=error.final) from None


@executor(InstallVersion)
def _install(args: InstallVersion, context: Context) -> Operation:
    return on_hosts(context.provider).plan_install(args.version, args.source, args.sha256)


@executor(RestartWithVersion)
def _upgrade(args: RestartWithVersion, context: Context) -> Done:
    return _upgrade_with_command(args, context) if args.command else upgrade_pod(context.provider, args)


def follow_command(node: str, text: str) -> None:
    """Report the progress of an operator's command, and stop waiting for it if the plan is cancelled."""
    report_progress(text)
    try:
        raise_if_cancelled("")
    except StepCancelled:
        problem = f"cancelled, but the command keeps running on {sanitize(node)} and may restart etcd"
        raise OutcomeUnknown(problem, "resuming the plan waits for it") from None


def _upgrade_with_command(args: RestartWithVersion, context: Context) -> StepResult:
    """Run the command while etcd is up, so that a slow or failed download costs no vote."""
    node = args.node
    installation = on_hosts(context.provider).installation(node)
    quorum = QuorumAfterLoss(nodes=(node,), doing="restarting")
    is_overridden = not quorum_after_loss(quorum, context.state()).ok

    def keeps_quorum() -> bool:
        return quorum_after_loss(quorum, context.fresh()).ok

    installed = installation.plan_command(args.command, args.version, partial(follow_command, node)).run()
    if installation.runs_installed_binary():
        return replace(installed, text=f"{installed.text}, which is running already")
    # The command may have changed the settings, and another member may have failed while it ran.
    for answer in check_restart(context.provider, context.settled(fresh=True), [node]):
        if isinstance(answer, Refusal):
            raise answer.as_error()
    if not is_overridden and not wait_until(keeps_quorum, CALL_TIMEOUT, 0.5):
        reason = quorum_after_loss(quorum, context.state()).reason
        raise GuardRefused(f"{installed.text}, but {reason}", "resume the plan when the others are healthy")
    stop(lifecycle_of(context.provider), node, STOP_TIMEOUT)
    return installed.then(start_again(node, context))


@executor(CheckV2Store)
def _check_v2(args: CheckV2Store, context: Context) -> Operation:
    return offline_tools(context.provider).plan_v2_check(args.node)


# -- the downgrade API of 3.6 and newer ----------------------------------------------------


def _enabled_downgrade(context: Context) -> str:
    """Return the target version of the enabled downgrade, or an empty string. Uses a fresh state.

    Raises Refused if a member's status lacks the downgrade field, e.g. when read through an old etcdctl.
    """
    state = context.fresh()
    for row in state.rows:
        status = row.reading.status
        if status is None or not row.reading.answered or minor_version(status.version) < (3, 6):
            continue
        if status.downgrade_enabled is None:
            raise Refused(
                f"{sanitize(row.name)}: its etcdctl does not report whether a downgrade is enabled",
                "install etcdctl 3.6 or newer there, or permit port forwarding",
            )
    return downgrade_target(state)


@executor(ValidateDowngrade)
def _validate(args: ValidateDowngrade, context: Context) -> str:
    """Call Maintenance.Downgrade VALIDATE, which changes nothing."""
    if target := _enabled_downgrade(context):
        return f"a downgrade to {sanitize(target)} is enabled already"
    version = _leader(context).downgrade("validate", args.version, CALL_TIMEOUT)
    return f"the cluster, at version {sanitize(version)}, can be downgraded to {args.version}"


@executor(EnableDowngrade)
def _enable(args: EnableDowngrade, context: Context) -> str:
    if target := _enabled_downgrade(context):
        if minor_version(target) == minor_version(args.version):
            return f"the downgrade to {sanitize(target)} is enabled already"
        raise Refused(f"a downgrade to {sanitize(target)} is enabled", "finish it, or cancel it")
    _leader(context).downgrade("enable", args.version, CALL_TIMEOUT)
    return f"the downgrade to {args.version} is enabled"


@executor(CancelDowngrade)
def _cancel(_args: CancelDowngrade, context: Context) -> str:
    """Call Maintenance.Downgrade CANCEL on a member that reports the downgrade (it has the newer version)."""
    if not _enabled_downgrade(context):
        return "no downgrade is enabled"
    state = context.state()
    aware = [status.member_id for status in state.answers if status.downgrade_enabled]
    member = state.leader_id if state.leader_id in aware or not aware else aware[0]
    if member is None:
        raise Refused("no leader", "wait for an election")
    context.writer(member).downgrade("cancel", "", CALL_TIMEOUT)
    return "the downgrade is cancelled"


def _leader(context: Context) -> EtcdWriter:
    """Return the API client for the leader. Raises Refused if there is no leader."""
    leader = context.state().leader_id
    if leader is None:
        raise Refused("no leader", "wait for an election")
    return context.writer(leader)
