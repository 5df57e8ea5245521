"""Preconditions and verifications of leadership transfers, restarts and version changes."""

from etcdtui.model.cluster import ClusterState, EndpointRow, Node, RunState
from etcdtui.model.releases.upgrade import (
    Gate,
    downgrade_gates,
    downgrade_target,
    lowest,
    upgrade_gates,
    version_gates,
)
from etcdtui.model.releases.versions import Version, minor_version, parse_version
from etcdtui.model.state.quorum import TRANSFER_LAG, is_healthy_voter, is_stopping, quorum_status, raft_lag
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.rolling import (
    AllRunVersion,
    CanDowngrade,
    CanLead,
    CanSwitchBack,
    CanUpgrade,
    DowngradeReady,
    HealthyAgain,
    LeaderMoved,
    OthersHealthy,
    Restarted,
    Transfer,
    VersionSwitched,
)
from etcdtui.ops.engine.answers import Lift, Pass, Refusal, refusal_of
from etcdtui.ops.engine.node_text import describe_node, node_detail
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.engine.verifications import CheckResult, running_voters, verification

NODE_FAILURE_GRACE = 20.0
"""Seconds that a node must stay failed before its service manager is assumed to have given up."""


# -- leadership ----------------------------------------------------------------------------


def leads(transfer: Transfer, state: ClusterState) -> bool:
    """Return whether a transfer has happened."""
    leader = state.leader_id
    return leader is not None and (leader == transfer.target or transfer.source not in (None, leader))


@verification(LeaderMoved)
def _leader_moved(args: LeaderMoved, state: ClusterState) -> CheckResult:
    leader = state.leader_id
    if leader is None:
        return CheckResult(done=False, text="no leader is known yet")
    text = f"{sanitize(state.label(leader))} leads in term {state.raft_term}"
    return CheckResult(leads(args, state), text)


def check_can_lead(facts: Facts) -> Answers:
    """Check that the target is a healthy voter in sync with the leader."""
    args = facts.arguments(CanLead)
    state = facts.state
    row = state.row_of_member(args.target)
    leader = state.leader_row
    name = sanitize(state.label(args.target))

    if leads(args, state):
        yield Pass(f"{sanitize(state.label(state.leader_id))} leads already")
    elif row is None or not is_healthy_voter(state, row):
        yield Refusal(f"{name} is not a healthy voter and cannot lead")
    elif leader is None or not leader.reading.answered:
        yield Refusal("the leader does not answer, and only it can transfer leadership")
    elif (behind := raft_lag(row, leader)) > TRANSFER_LAG:
        yield Refusal(f"{name} is {behind} raft entries behind the leader", Lift.WAIVER)
    else:
        yield Pass(f"{name} is a healthy voter and up to date")


# -- releases ------------------------------------------------------------------------------


@verification(VersionSwitched)
def _switched(args: VersionSwitched, state: ClusterState) -> CheckResult:
    """Check that the stopped node will start with the given version."""
    node = state.node(args.node)
    if node is None:
        return CheckResult(done=False, text=f"node {sanitize(args.node)} is not listed")
    if node.run_state.has_process:
        return CheckResult(
            done=True, text=f"{sanitize(node.name)} is running; its next start uses the new version"
        )
    if not node.etcd_version:
        return CheckResult(done=True, text=f"the version of {sanitize(node.name)} is checked when it starts")
    text = f"{sanitize(node.name)} will start with {sanitize(node.etcd_version)}"
    return CheckResult(node.etcd_version == args.version, text)


# -- settling ------------------------------------------------------------------------------


def unhealthy_members(state: ClusterState, exclude: set[int]) -> list[str]:
    """Describe each unhealthy or stopping member whose ID is not in `exclude`."""
    return [
        f"{sanitize(row.name)} is {'stopping' if is_healthy(state, row) else row.state}"
        for row in _unhealthy_rows(state, exclude)
    ]


def _unhealthy_rows(state: ClusterState, exclude: set[int]) -> list[EndpointRow]:
    rows = (row for row in state.rows if row.member is not None and row.member.id not in exclude)
    return [row for row in rows if is_stopping(row) or not is_healthy(state, row)]


def is_healthy(state: ClusterState, row: EndpointRow) -> bool:
    """Return whether a row's member is a healthy voter, or a learner that knows the leader."""
    status = row.reading.status
    if row.member is not None and row.member.is_learner:
        return (
            row.reading.answered
            and status is not None
            and status.leader != 0
            and status.leader == state.leader_id
        )
    return is_healthy_voter(state, row)


def check_others_healthy(facts: Facts) -> Answers:
    state = facts.state
    apart = set(facts.arguments(OthersHealthy).apart)
    if not state.members_known:
        yield Refusal("the member list is unknown, so the members' health cannot be checked", Lift.WAIVER)
    elif unhealthy := unhealthy_members(state, apart):
        members = (row.key for row in _unhealthy_rows(state, apart))
        text = f"not all members are healthy: {', '.join(unhealthy)}"
        yield Refusal(text, Lift.WAIVER, subjects=tuple(members))
    else:
        yield Pass(f"all other members are healthy: {quorum_status(state).sentence()}")


@verification(HealthyAgain)
def _healthy_again(args: HealthyAgain, state: ClusterState) -> CheckResult:
    """Check that a member and all others have been continuously healthy for some seconds.

    etcd treats a member as connected only after 5 s (``server/etcdserver/cluster_util.go``).
    """
    node = state.node(args.node)
    if args.run and (not_yet := _not_renewed(args, node)):
        return not_yet
    if node is not None and node.run_state.has_ended:
        return CheckResult(done=False, text=describe_node(node), lost=True, stable_for=3.0)
    row = _row_of(args, state)
    name = sanitize(row.name if row is not None else args.node)
    if row is None or not is_healthy(state, row):
        condition = f"{row.state} {sanitize(row.reading.reason)}".strip() if row is not None else "not there"
        return CheckResult(done=False, text=f"{name} is not healthy yet: {condition}")
    status = row.reading.status
    wanted = args.version
    if wanted and status is not None and parse_version(status.version) != parse_version(wanted):
        return CheckResult(
            done=False,
            text=f"{name} runs etcd {sanitize(status.version)}, not {wanted}",
            lost=True,
            stable_for=3.0,
        )
    if unhealthy := unhealthy_members(state, {*args.apart, row.member_id or 0}):
        return CheckResult(done=False, text=f"{name} is healthy; {', '.join(unhealthy)}")
    version = f" with etcd {sanitize(status.version)}" if status is not None else ""
    others = ", and so are the others" if len(state.members) > 1 else ""
    text = f"{name} is healthy{version} for {args.hold:g} s{others}: {quorum_status(state).sentence()}"
    return CheckResult(done=True, text=text, stable_for=args.hold)


def _row_of(args: HealthyAgain | Restarted, state: ClusterState) -> EndpointRow | None:
    return state.row_of_node(args.node) if args.member is None else state.row_of_member(args.member)


def _not_renewed(args: HealthyAgain | Restarted, node: Node | None) -> CheckResult | None:
    """Return a failed result until the service manager has restarted the node, then None."""
    name = sanitize(args.node)
    detail = node_detail(node) if node is not None else ""
    if node is None or node.run_state is RunState.STOPPED:
        return CheckResult(done=False, text=f"{name} is not there yet{detail}")
    if node.run == args.run:
        return CheckResult(done=False, text=f"{name} has not been restarted yet{detail}")
    if node.run_state is RunState.FAILED:
        return CheckResult(
            done=False, text=f"{name} has failed{detail}", lost=True, stable_for=NODE_FAILURE_GRACE
        )
    return None if node.run_state is RunState.RUNNING else CheckResult(done=False, text=describe_node(node))


@verification(Restarted)
def _upgraded(args: Restarted, state: ClusterState) -> CheckResult:
    """Check that the node was restarted, and that its member is healthy and in sync with the leader.

    While too few members are running for a quorum, no member can be healthy, so a process that stays up
    passes.
    """
    node = state.node(args.node)
    if not_yet := _not_renewed(args, node):
        return not_yet
    row = _row_of(args, state)
    name = sanitize(row.name if row is not None else args.node)
    leader = state.leader_row
    if row is None or not is_healthy(state, row):
        up, quorum = running_voters(state)
        if up < quorum:
            return CheckResult(
                done=True, text=f"{name} runs and waits: {up} running, quorum is {quorum}", stable_for=2.0
            )
        return CheckResult(
            done=False,
            text=f"{name} is not healthy yet: {sanitize(row.reading.reason) if row else 'not there'}",
        )
    if leader is not None and (behind := raft_lag(row, leader)) > TRANSFER_LAG:
        return CheckResult(done=False, text=f"{name} is {behind} raft entries behind the leader")
    return CheckResult(
        done=True, text=f"{name} was restarted, is healthy and in sync: {quorum_status(state).sentence()}"
    )


@verification(AllRunVersion)
def _all_run(args: AllRunVersion, state: ClusterState) -> CheckResult:
    """Check that all members run the given minor version, and that no downgrade is in progress."""
    minor = minor_version(args.version)
    for member in state.members:
        if member.id in args.apart:
            continue
        row = state.row_of_member(member.id)
        status = row.reading.answer if row is not None else None
        name = sanitize(state.label(member.id))
        if status is None or minor_version(status.version) != minor:
            return CheckResult(done=False, text=f"{name} does not answer with etcd {args.version} yet")
        if (stored := minor_version(status.storage_version or "")) and stored != minor:
            return CheckResult(
                done=False,
                text=f"{name} still stores data in the format of {sanitize(status.storage_version or '')}",
            )
        if status.downgrade_enabled:
            return CheckResult(done=False, text=f"{name} reports that the downgrade is still in progress")
    return CheckResult(
        done=True, text=f"all members run etcd {args.version}, and the cluster has moved to it"
    )


# -- the downgrade API of 3.6 and newer ----------------------------------------------------


@verification(DowngradeReady)
def _ready(args: DowngradeReady, state: ClusterState) -> CheckResult:
    """Check that all members have enabled the downgrade and converted their data."""
    wanted = minor_version(args.version)
    for row in state.rows:
        if row.member is None or row.member.id in args.apart:
            continue
        name = sanitize(row.name)
        if (status := row.reading.answer) is None:
            return CheckResult(done=False, text=f"{name} does not answer")
        if bool(status.downgrade_enabled) is not args.enabled:
            return CheckResult(
                done=False,
                text=f"{name} reports that the downgrade is {'not ' if args.enabled else ''}enabled",
            )
        if args.enabled and minor_version(status.storage_version or "") != wanted:
            return CheckResult(
                done=False,
                text=f"{name} still stores data in the format of {sanitize(status.storage_version or '?')}",
            )
    return CheckResult(
        done=True, text=f"all members are ready to run etcd {args.version}" if args.enabled else "cancelled"
    )


# -- gates ---------------------------------------------------------------------------------


def check_can_upgrade(facts: Facts) -> Answers:
    args = facts.arguments(CanUpgrade)
    gates = version_gates if args.stopped else upgrade_gates
    yield from _evaluated(gates(facts.state, _version(args)))


def check_can_downgrade(facts: Facts) -> Answers:
    yield from _evaluated(downgrade_gates(facts.state, _version(facts.arguments(CanDowngrade))))


def check_can_switch_back(facts: Facts) -> Answers:
    """Check that a member can go back to an older version.

    The cluster version is raised a few seconds after all members run a higher minor version. From then on,
    etcd rejects older members (``server/etcdserver/cluster_util.go``, isCompatibleWithCluster).
    """
    args = facts.arguments(CanSwitchBack)
    state = facts.state
    low = lowest(state)
    wanted = _version(args)
    silent = any(row.member and not row.reading.answered for row in state.rows)
    enabled = parse_version(downgrade_target(state))
    # Since etcd 3.6, the storage version shows the cluster version even while a member is down.
    stored = (parse_version(status.storage_version or "") for status in state.answers)
    is_raised = any(version is not None and version.minor > wanted.minor for version in stored)

    if low is None or (silent and not is_raised) or low.minor <= wanted.minor:
        yield Pass(f"the cluster still accepts members with etcd {sanitize(args.version)}")
    elif enabled is not None and enabled.minor == wanted.minor:
        yield Pass(f"a downgrade to etcd {wanted.minor} is enabled")
    else:
        yield Refusal(
            f"every member runs etcd {low.minor}, so the cluster no longer accepts {sanitize(args.version)}: "
            "finish the upgrade, or restore a snapshot into a new cluster"
        )


def _version(args: CanUpgrade | CanDowngrade | CanSwitchBack) -> Version:
    return parse_version(args.version) or Version()


def _evaluated(gates: tuple[Gate, ...]) -> Answers:
    if all(gate.ok for gate in gates):
        yield Pass("; ".join(gate.text for gate in gates))
    yield from (refusal_of(gate.risk, gate.text) for gate in gates if gate.risk and not gate.ok)
    if closed := [gate for gate in gates if not gate.ok and not gate.risk]:
        yield Refusal(
            "; ".join(gate.text for gate in closed),
            Lift.WAIVER if not any(gate.hard for gate in closed) else Lift.REPAIR,
        )
