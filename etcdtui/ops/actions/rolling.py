"""Actions for rolling restarts, upgrades, downgrades and leadership transfers."""

import os
from collections.abc import Callable, Iterable
from dataclasses import replace

from etcdtui.errors import AlreadyDone, CannotPlan, UsageError
from etcdtui.model.cluster import ClusterState, State
from etcdtui.model.notes import Note, effect, routine
from etcdtui.model.releases.upgrade import (
    DOWNGRADE_COMPAT_FLAG,
    Gate,
    cluster_version,
    downgrade_gate,
    downgrade_gates,
    downgrade_target,
    highest,
    lowest,
    needs_api,
    upgrade_gates,
    upgrade_notes,
    versions_of,
)
from etcdtui.model.releases.versions import Version, first_fixed, parse_version
from etcdtui.model.text import name_list, sanitize
from etcdtui.ops.actions.nodes.start_all import plan_start_all
from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.arguments.nodes import StartNode
from etcdtui.ops.arguments.rolling import (
    AllRunVersion,
    CanDowngrade,
    CanUpgrade,
    CheckV2Store,
    InstallVersion,
    SwitchVersion,
)
from etcdtui.ops.engine.action import Action, Field, Reach, Request, Scope, make_plan
from etcdtui.ops.engine.plan import Plan, Step, wait_step, with_guard
from etcdtui.ops.shared.containers import leave_upgrade
from etcdtui.ops.shared.planners.choice import planner_for
from etcdtui.ops.shared.rolling import steps as rolling_steps
from etcdtui.ops.shared.rolling.installations import (
    failure_notes,
    given_commands,
    with_installations,
)
from etcdtui.ops.shared.rolling.options import MIN_HEALTHY_PERIOD, PauseOption, VersionOptions
from etcdtui.ops.shared.rolling.pods import can_fetch, given_image, pull_steps
from etcdtui.ops.shared.rolling.steps import cancel_notes, cancel_steps, enable_steps, stale_downgrade
from etcdtui.ops.shortcuts import shortcut
from etcdtui.providers.capabilities import (
    data_of,
    lifecycle_of,
    offline_tools,
    on_hosts,
)
from etcdtui.suggestions import Option
from etcdtui.user_files import user_path

_NEWEST_MINOR = (3, 7)
"""The newest minor version that this release of etcdtui is tested with."""


def _recommended_upgrade(request: Request) -> str | None:
    """Return the next version without known issues: a patch release, or else the next minor version."""
    low = lowest(request.state)
    if low is None:
        return None
    if (fixed := first_fixed(low)) > low:
        return str(fixed)
    return str(first_fixed(Version((low[0], low[1] + 1, 0)))) if low[:2] < _NEWEST_MINOR else None


def _version_fields(
    choices: Callable[[Request], tuple[str, ...]],
    hint: str,
    fallback: Callable[[Request], str | None] = lambda _: None,
) -> tuple[Field, ...]:
    """Return the form fields of an upgrade or downgrade.

    Args:
        fallback: returns the version to propose if none is installed. Otherwise the last choice is proposed.
    """
    version, *others = VersionOptions.fields

    def proposal(request: Request) -> str | None:
        return (choices(request) or (fallback(request),))[-1]

    return replace(version, help=hint, proposal=proposal, choices=choices), *others


def _pause(request: Request) -> float:
    return PauseOption.of(request).pause or MIN_HEALTHY_PERIOD


def plan_rolling_restart(request: Request) -> Plan:
    """Plan to restart unhealthy nodes, then learners, followers and the leader."""
    rolling = rolling_steps.plan_order(request.state, _pause(request))
    notes = (
        *rolling_steps.order_notes(rolling),
        routine("if a step fails, the plan stops before the next node"),
    )
    names = name_list(node.name for _, node in rolling.pairs)
    return make_plan(
        request,
        ROLLING_RESTART.id,
        f"restart {names}, one at a time",
        rolling_steps.steps(request.provider, rolling),
        notes,
        tuple(row for row, _ in rolling.pairs),
        dangerous=rolling.transferee is None,
        closing=f"Restarted {names}, one at a time",
    )


ROLLING_RESTART = Action(
    **shortcut("rolling-restart"),
    help="Restart every node, one at a time, the leader last, with a healthy cluster in between",
    examples=("rolling-restart prod",),
    scope=Scope.CLUSTER,
    plan=plan_rolling_restart,
    fields=PauseOption.fields,
    group="rolling",
    reach=Reach.ALL_HOSTS | Reach.ONLY_SERVICES,
)


def is_stopped(request: Request) -> bool:
    """Return whether all nodes are stopped and the provider can start them individually."""
    known = request.state.nodes
    stopped = bool(known) and all(node.run_state.has_ended for node in known)
    return stopped and not planner_for(request.provider).starts_together


def _upgrade_while_stopped(
    request: Request, version: str, checks: tuple[Step, ...], notes: tuple[Note, ...]
) -> Plan:
    """Plan to run the steps `checks`, switch all stopped nodes to a version, and then start them."""
    lifecycle = lifecycle_of(request.provider)
    name = sanitize(request.state.name)
    installed = {release.version for release in lifecycle.releases()}
    steps = [*checks]
    for node in request.state.nodes:
        before = lifecycle.node_release(node.name)
        back = SwitchVersion(node.name, before)
        undo = rolling_steps.switch_step(lifecycle, back) if before in installed else None
        steps.append(rolling_steps.switch_step(lifecycle, SwitchVersion(node.name, version), undo))
    for step in plan_start_all(request).steps:
        if isinstance(step.args, StartNode):
            step = step.with_call(lifecycle.plan_start(step.node, version))
        steps.append(step)
    gated = with_guard(steps, CanUpgrade(version, stopped=True))
    notes += (effect("all nodes are stopped: they are switched to the new version, then started together"),)
    title = f"start {name} with etcd {version}"
    closing = f"Started {name} with etcd {version}"
    return make_plan(request, UPGRADE.id, title, gated, notes, (), dangerous=True, closing=closing)


def _target_version(request: Request, choices: tuple[str, ...]) -> tuple[str, Version]:
    """Return the requested version, which defaults to the last choice.

    Raises UsageError if the version is not installed and the provider cannot install it.
    """
    provider = request.provider
    if _tarball(request):
        on_hosts(request.provider)
    text = VersionOptions.of(request).version or (choices[-1] if choices else "")
    if provider.host_access is not None:
        text = text.removeprefix("v")
    installed = [release.version for release in lifecycle_of(provider).releases()]
    fetched = can_fetch(request.provider, text)
    source = given_commands(request).install or _tarball(request)
    if text not in installed and not fetched and not (text and source):
        _require_switchable(request, text)
        problem = f"etcd {sanitize(text)} is not available" if text else "no other etcd is available"
        hints = (f"available: {', '.join(installed) or 'none'}", *planner_for(provider).ways_to_install())
        raise UsageError(problem, "; ".join(hints))
    version = parse_version(text)
    if version is None:
        raise UsageError(f"{sanitize(text)} is not an etcd version")
    if given_commands(request).install and text != str(version):
        raise UsageError(f"{sanitize(text)}: expected the version as etcd reports it, such as 3.5.32")
    return text, version


def _require_switchable(request: Request, version: str) -> None:
    """Raise ProviderError if a node cannot switch versions at all, so that we do not ask for a tarball."""
    provider = request.provider
    if provider.host_access is not None:
        for node in request.state.nodes:
            lifecycle_of(provider).plan_switch(node.name, version)


def _tarball(request: Request) -> str:
    """Return the absolute path or URL of the requested tarball, or an empty string."""
    given = VersionOptions.of(request).release
    return str(user_path(given).absolute()) if given and "://" not in given else given


def _install_steps(request: Request, version: str) -> tuple[Step, ...]:
    """Return the step that installs a release where it is missing and checks that all nodes can use it."""
    provider = request.provider
    if provider.host_access is None or given_commands(request).install:
        return ()
    source = _tarball(request)
    digest = VersionOptions.of(request).sha256.lower()
    # The step needs no file if all hosts have the version, and otherwise reports a missing one.
    if not digest and os.access(source, os.R_OK):
        digest = provider.host_access.tarball_checksum(source)
    title = f"install etcd {version}" if source else f"check that etcd {version} is installed"
    call = provider.host_access.plan_install(version, source, digest)
    return (Step.of(InstallVersion(version, source, digest), title, call),)


def upgrade_choices(request: Request) -> tuple[str, ...]:
    """Return the installed versions that the cluster can be upgraded to, oldest first."""
    low, high, current = (f(request.state) for f in (lowest, highest, cluster_version))
    if low is None or high is None or current is None:
        return ()
    return tuple(
        release.version
        for release in lifecycle_of(request.provider).releases()
        if (version := parse_version(release.version)) is not None
        # If a downgrade is enabled, also offer the running version, because upgrading to it cancels the
        # downgrade.
        and (version > low or (version == low and downgrade_target(request.state)))
        and version.minor >= high.minor
        and version.minor <= (current[0], current[1] + 1)
    )


def _outdated(request: Request, target: Version) -> rolling_steps.RollingPlan:
    """Return the rolling order, limited to members that are unhealthy or not yet on the target version."""
    rolling = rolling_steps.plan_order(request.state, _pause(request))
    runs = versions_of(request.state)
    left = tuple(
        (row, node)
        for row, node in rolling.pairs
        if row.member is None or row.member.id in rolling.broken or runs.get(row.member.id) != target
    )
    if not left and not stale_downgrade(request.state, target):
        raise AlreadyDone(f"all members already run etcd {target}")
    return replace(rolling, pairs=left)


def _drops_v2(request: Request, target: Version) -> bool:
    """Return whether this is an upgrade to 3.6, which does not start if there is v2 API data."""
    low = lowest(request.state)
    return target[:2] == (3, 6) and low is not None and low < (3, 6, 0)


def _v2_checks(request: Request, names: Iterable[str], target: Version) -> tuple[Step, ...]:
    """Return the steps that check these nodes for data of the v2 API, if the target does not support it."""
    provider = request.provider
    if not _drops_v2(request, target) or data_of(provider).tools is None:
        return ()
    return tuple(
        Step.of(
            CheckV2Store(name),
            f"check that {sanitize(name)} holds no data of the v2 API",
            offline_tools(provider).plan_v2_check(name),
        )
        for name in names
    )


def _rolling_steps(
    request: Request,
    rolling: rolling_steps.RollingPlan,
    version: str,
    gates: CheckArgs,
    first: Iterable[Step],
) -> tuple[Step, ...]:
    """Return the steps that fetch a version, run `first`, change each node, and wait for the cluster."""
    commands = given_commands(request)
    image = given_image(request, version)
    steps = (
        *_install_steps(request, version),
        *first,
        *rolling_steps.steps(request.provider, rolling, version, commands, image),
    )
    moved = AllRunVersion(version, tuple(sorted(rolling.exclude)))
    wait = wait_step(f"wait until the cluster has moved to etcd {version}", moved, 60.0)
    # A review shows only the preconditions of the first step, and a pull can take minutes.
    return with_guard((*pull_steps(request.provider, steps), *with_guard(steps, gates), wait), gates)


def _require_gates(gates: Iterable[Gate]) -> None:
    """Raise CannotPlan for the first precondition that is not met and cannot be overridden."""
    for gate in gates:
        if gate.hard and not gate.ok:
            raise CannotPlan(gate.text)


def plan_upgrade(request: Request) -> Plan:
    """Plan a rolling upgrade with the leader last. If all nodes are stopped, switch them all at once."""
    leave_upgrade(request, VersionOptions.of(request).version)
    text, target = _target_version(request, upgrade_choices(request))
    _require_gates(upgrade_gates(request.state, target))
    risks = map(effect, upgrade_notes(request.state, target))
    if is_stopped(request):
        names = [node.name for node in request.state.nodes]
        checks = (*_install_steps(request, text), *_v2_checks(request, names, target))
        return _upgrade_while_stopped(request, text, checks, tuple(risks))
    rolling = _outdated(request, target)
    checks = _v2_checks(request, [node.name for _, node in rolling.pairs], target)
    first = (*checks, *cancel_steps(request.state, target, rolling))
    steps = _rolling_steps(request, rolling, text, CanUpgrade(text), first)
    notes = (
        *cancel_notes(request.state, target),
        *risks,
        *rolling_steps.order_notes(rolling),
        *failure_notes(given_commands(request)),
    )
    change = f"{sanitize(request.state.name)} to etcd {text}"
    rows = tuple(row for row, _ in rolling.pairs)
    closing = f"Upgraded {change}"
    plan = make_plan(
        request, UPGRADE.id, f"upgrade {change}", steps, notes, rows, dangerous=True, closing=closing
    )
    return with_installations(plan, request, target)


UPGRADE = Action(
    **shortcut("upgrade"),
    help="Upgrade every node to a newer etcd, one at a time, the leader last",
    examples=(
        "upgrade 3.6.17 prod --dry-run",
        "upgrade 3.6.17 prod --release etcd-v3.6.17-linux-amd64.tar.gz",
        "upgrade 3.6.17 prod --install-command 'dnf install -y etcd-3.6.17'",
    ),
    scope=Scope.CLUSTER,
    plan=plan_upgrade,
    fields=_version_fields(upgrade_choices, "one minor version at a time", _recommended_upgrade),
    group="rolling",
    reach=Reach.ALL_HOSTS,
)


def downgrade_choices(request: Request) -> tuple[str, ...]:
    """Return the installed versions that the cluster can be downgraded to, or else all older ones."""
    low = lowest(request.state)
    high = highest(request.state)
    if low is None or high is None:
        return ()
    installed = {
        r.version: version
        for r in lifecycle_of(request.provider).releases()
        if (version := parse_version(r.version))
    }
    below = {text: version for text, version in installed.items() if version < high}
    return tuple(text for text in below if downgrade_gate(low, high, below[text]).ok) or tuple(below)


def plan_downgrade(request: Request) -> Plan:
    """Plan to enable the downgrade if etcd requires it, then to switch one node at a time."""
    leave_upgrade(request, VersionOptions.of(request).version)
    choices = downgrade_choices(request)
    if not choices and not VersionOptions.of(request).version:
        _require_switchable(request, "")
        installs = request.provider.host_access is not None
        how = (
            f"name the version, and give its tarball as {Option('release')}"
            if installs
            else "put one on PATH"
        )
        raise UsageError("no older etcd is available", how)
    text, target = _target_version(request, choices)
    _require_gates(downgrade_gates(request.state, target))
    rolling = _outdated(request, target)
    enable = enable_steps(target) if needs_api(request.state, target) else ()
    first = (*cancel_steps(request.state, target, rolling), *enable)
    steps = _rolling_steps(request, rolling, text, CanDowngrade(text), first)
    notes = (
        *cancel_notes(request.state, target),
        *map(effect, _downgrade_sentences(request.state, target)),
        *rolling_steps.order_notes(rolling),
        *(failure_notes(commands) if (commands := given_commands(request)).install else ()),
    )
    change = f"{sanitize(request.state.name)} to etcd {text}"
    rows = tuple(row for row, _ in rolling.pairs)
    closing = f"Downgraded {change}"
    plan = make_plan(
        request, DOWNGRADE.id, f"downgrade {change}", steps, notes, rows, dangerous=True, closing=closing
    )
    return with_installations(plan, request, target)


def _downgrade_sentences(state: ClusterState, target: Version) -> tuple[str, ...]:
    low = lowest(state)
    if low is not None and low.minor == (3, 5) and target.minor < low.minor:
        return (
            "the cluster version goes down to 3.4 with the first node",
            f"keep {DOWNGRADE_COMPAT_FLAG} as long as the cluster runs 3.4: "
            "its WAL refers to 3.5 for a while",
        )
    if not needs_api(state, target):
        return ("the cluster version does not change: members of both versions work together",)
    version = target.minor
    return (
        f"the cluster version goes down to {version} at once: features of newer versions are disabled",
        "etcd finishes the downgrade automatically once every member runs the older version; "
        "it can be cancelled until the first member is downgraded",
    )


DOWNGRADE = Action(
    **shortcut("downgrade"),
    help="Downgrade all nodes to an older etcd, one at a time, if etcd supports it",
    examples=("downgrade 3.5.32 prod",),
    scope=Scope.CLUSTER,
    plan=plan_downgrade,
    fields=_version_fields(downgrade_choices, "the version that the members ran before"),
    group="rolling",
    reach=Reach.ALL_HOSTS,
)


def plan_move_leader(request: Request) -> Plan:
    """Plan to transfer leadership to the selected member, regardless of the leader at that time."""
    row = request.row
    leader = request.state.leader_row
    if row is None or row.member_id is None:
        raise UsageError("moving leadership needs a member", "select or name one")
    name = sanitize(row.name)
    if leader is None:
        raise UsageError("no leader to transfer leadership from", "wait for an election")
    if leader.member_id == row.member_id:
        raise AlreadyDone(f"{name} leads already")
    if row.state is State.LEARNER or not row.is_voter:
        raise UsageError(f"{name} is a learner: it cannot lead", "promote it first")
    step = rolling_steps.move_step(leader, row, is_exact=True)
    notes = (
        routine(f"{name} leads instead of {sanitize(leader.name)}, in a new term"),
        routine("writes pause briefly during the transfer; nothing is restarted"),
    )
    closing = f"Moved leadership from {sanitize(leader.name)} to {name}"
    return make_plan(request, MOVE_LEADER.id, step.title, (step,), notes, (leader, row), closing=closing)


MOVE_LEADER = Action(
    **shortcut("move-leader"),
    help="Transfer leadership to a member",
    examples=("move-leader n2 prod",),
    scope=Scope.NODE,
    plan=plan_move_leader,
    group="members",
)
