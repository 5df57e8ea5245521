"""Bootstraps a cluster from its profile, and tears it down."""

from collections.abc import Sequence
from dataclasses import replace
from fnmatch import fnmatchcase

from msgspec import UNSET

from etcdtui.errors import CannotPlan, NotOffered, UsageError
from etcdtui.model.bootstrap.plan import exposure
from etcdtui.model.cluster import ClusterState, Member, Node, RunState
from etcdtui.model.notes import NoteKind, StepResult, Topic, effect, suggestion, warning
from etcdtui.model.state import client_access
from etcdtui.model.state.quorum import is_unknown, quorum_status
from etcdtui.model.text import name_list, plural, sanitize
from etcdtui.ops.actions.access import auth
from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.arguments.bootstrap import (
    Bootstrapped,
    CheckForBootstrap,
    NameTyped,
    NoOtherCluster,
    ProviderStep,
    RunBootstrapStep,
    ServesNobody,
)
from etcdtui.ops.arguments.cluster import ClusterHealthy
from etcdtui.ops.arguments.nodes import NodesDown
from etcdtui.ops.engine import executors
from etcdtui.ops.engine.action import Action, Kind, Options, Request, Scope, make_plan, option
from etcdtui.ops.engine.answers import Answer, Lift, Pass, Refusal
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.engine.verifications import CheckResult, run_check, verification
from etcdtui.ops.shortcuts import can_bootstrap, shortcut
from etcdtui.providers.base import Provider
from etcdtui.providers.setup.bootstrap import Bootstrappable, BootstrapStep
from etcdtui.suggestions import Command

NODE_FAILURE_GRACE = 30.0
"""Time in seconds that a node must stay down before the bootstrap stops waiting for it."""
HEALTHY_TIMEOUT = 180.0
"""Timeout in seconds for the cluster to become healthy after all members are started."""


def bootstrappable(provider: Provider) -> Bootstrappable:
    """Raises NotOffered if the provider lacks this part."""
    if provider.bootstrap is None:
        raise NotOffered(f"{provider.name}: the profile has no `bootstrap` section")
    return provider.bootstrap


def _bootstrap_step(provider: Bootstrappable, step: BootstrapStep) -> Step:
    no_other_cluster = NoOtherCluster(provider.peer_urls())
    return Step.of(
        CheckForBootstrap(step.id) if step.read_only else RunBootstrapStep(step.id),
        step.title,
        step.operation,
        guards=(no_other_cluster,),
        verify=Bootstrapped(provider.member_names()) if step.starts else None,
        verify_timeout=HEALTHY_TIMEOUT,
        undo=_removal_step(step.undo, no_other_cluster, ServesNobody()) if step.undo is not None else None,
        final=step.final,
    )


def _refuse_other_clusters(no_other_cluster: NoOtherCluster, state: ClusterState) -> None:
    """Raise CannotPlan if another cluster or an unknown member is running on the planned nodes."""
    if not (verdict := _no_other_cluster(no_other_cluster, state)).ok:
        raise CannotPlan(verdict.reason)


def _removal_step(step: BootstrapStep, no_other_cluster: NoOtherCluster, gate: CheckArgs) -> Step:
    """Convert a teardown step or an undo step. `gate` guards the step that stops all members."""
    return Step.of(
        RunBootstrapStep(step.id),
        step.title,
        step.operation,
        guards=(no_other_cluster, gate) if step.ends else (no_other_cluster,),
        verify=NodesDown() if step.ends else None,
        verify_timeout=HEALTHY_TIMEOUT,
    )


def check_name_typed(facts: Facts) -> Answers:
    name = sanitize(facts.state.name)
    yield Refusal(f"cannot be undone: type the cluster name, {name}, to confirm", Lift.WAIVER)


def check_serves_nobody(facts: Facts) -> Answers:
    state = facts.state
    status = quorum_status(state)
    name = sanitize(state.name)
    # The cluster may still be serving if an election is in progress or this console lacks a permission.
    answering = sum(row.reading.answered for row in state.voters)
    unseen = not state.members_known and any(is_unknown(row) for row in state.rows)

    if state.members_known and status.has_quorum:
        remedy = f"resume the bootstrap, or type {name} to remove it"
        yield Refusal(f"{name} is already serving ({status.sentence()}): {remedy}", Lift.WAIVER)
    elif unseen or (status.voters and answering + status.unknown >= status.quorum):
        report = f"cannot determine whether {name} is already serving ({status.sentence()})"
        yield Refusal(f"{report}: try again, or type {name} to remove it", Lift.WAIVER)
    else:
        yield Pass("no cluster is serving there yet")


def _run_step(args: ProviderStep, context: Context) -> StepResult:
    return bootstrappable(context.provider).plan_step(args.piece).run()


executor(CheckForBootstrap)(_run_step)
executor(RunBootstrapStep)(_run_step)


def check_no_other_cluster(facts: Facts) -> Answers:
    yield _no_other_cluster(facts.arguments(NoOtherCluster), facts.state)


def _no_other_cluster(args: NoOtherCluster, state: ClusterState) -> Answer:
    if not state.members_known:
        return Pass("no cluster is running there")
    known = [*args.peers, *(args.grown or ())]
    if not state.answers:
        # A console still has the member list of a plain cluster that it has torn down.
        known += [url.replace("https://", "http://", 1) for url in known]
    unknown = [m for m in state.members if not any(_matches_any(url, known) for url in m.peer_urls)]
    if not unknown:
        return Pass("the running cluster belongs to this plan")
    if args.grown is not UNSET and len(unknown) < len(state.members):
        return Refusal("; ".join(_unmanaged(member, state) for member in unknown))
    names = ", ".join(sanitize(m.name) or f"{m.id:x}" for m in unknown)
    text = f"another cluster is already running there, with unknown members {names}"
    if len(unknown) < len(state.members):
        text += "; if they were added later, add them to `members` in the profile"
    return Refusal(text)


def _unmanaged(member: Member, state: ClusterState) -> str:
    """Explain why a member blocks the teardown: it would be left running without a quorum."""
    name = sanitize(member.label)
    urls = sanitize(", ".join(member.peer_urls))
    row = state.row_of_member(member.id)
    occupied = {other.node.name for other in state.rows if other.node and other.member and other is not row}
    silent = [n.name for n in state.nodes if n.run_state is RunState.UNKNOWN and n.name not in occupied]
    where = "its node is not managed by this profile"
    remedy = "remove it first, or add its host to the profile"
    if silent and (row is None or row.node is None or row.node.name in silent):
        where = f"may run on {sanitize(', '.join(silent))}, whose state is unknown"
        remedy = "make that host reachable, or remove the member first"
    return f"{name} ({urls}) is also a member, and {where}: it would keep running without a quorum: {remedy}"


def _matches_any(url: str, patterns: list[str]) -> bool:
    # Only use fnmatch for wildcards, because it treats the brackets of an IPv6 address as a character class.
    return any(url == pattern or ("*" in pattern and fnmatchcase(url, pattern)) for pattern in patterns)


@verification(Bootstrapped)
def _bootstrapped(args: Bootstrapped, state: ClusterState) -> CheckResult:
    down = [n for n in state.nodes if n.run_state is RunState.FAILED or _is_stopped(n, args)]
    if down:
        # A member that exits because its peers are not up yet is restarted within the grace period.
        return CheckResult(done=False, text=_reasons(down), lost=True, stable_for=NODE_FAILURE_GRACE)
    starting = [n for n in state.nodes if n.run_state is RunState.STARTING and n.detail]
    members = {member.name for member in state.members}
    if state.members_known and (missing := [n for n in args.members if n not in members]):
        return CheckResult(done=False, text=f"{', '.join(map(sanitize, missing))} has not joined yet")
    result = run_check(ClusterHealthy(), state)
    if result.done or not starting:
        return result
    return CheckResult(done=False, text=f"{result.text}; {_reasons(starting)}")


def _is_stopped(node: Node, args: Bootstrapped) -> bool:
    """Return whether a node is stopped and belongs to a planned member, as opposed to being a spare host."""
    return node.run_state is RunState.STOPPED and node.member_name in args.members


def _reasons(nodes: Sequence[Node]) -> str:
    """Return the service manager's status for the nodes, grouping nodes that have the same status."""
    alike: dict[str, list[Node]] = {}
    for node in nodes:
        # A pod's detail names the pod and its PVC, so pods are compared by their brief status.
        alike.setdefault(node.brief or node.detail, []).append(node)
    return "; ".join(map(_shared_reason, alike.values()))


def _shared_reason(nodes: Sequence[Node]) -> str:
    first = nodes[0]
    text = f"{name_list(node.name for node in nodes)}: {sanitize(first.detail, 300)}"
    is_exact = all(node.detail == first.detail for node in nodes)
    return text if is_exact else f"{text} (shown for {sanitize(first.name)})"


def plan_bootstrap(request: Request) -> Plan:
    """Plan the provider's bootstrap steps. They are idempotent: each skips work that is already done."""
    provider = bootstrappable(request.provider)
    steps = tuple(_bootstrap_step(provider, step) for step in provider.bootstrap_steps())
    _refuse_other_clusters(NoOtherCluster(provider.peer_urls()), request.state)
    if provider.wants_users():
        steps += _users(request)
    cluster = f"{sanitize(request.state.name)}: {plural(len(provider.member_names()), 'member')}"
    remedy = 'for a new cluster, set "TLS" in the wizard, or `tls` in the profile, to generated'
    notes = (
        *(warning(f"{problem.text}: {remedy}") for problem in exposure(provider.boot)),
        effect("existing files and data are never overwritten"),
        *map(effect, provider.advice()),
        suggestion("save a first snapshot", Command("snapshot save")),
    )
    title = f"bootstrap {cluster}"
    closing = f"Bootstrapped {cluster}"
    plan = make_plan(request, BOOTSTRAP.id, title, steps, notes, (), closing=closing)
    # Clear the cluster identity. The snapshot may still hold the identity of a previous cluster.
    return replace(plan, location=replace(plan.location, uid=""), cluster_id=None)


def _users(request: Request) -> tuple[Step, ...]:
    """Return the steps that create root, with the password of the profile, and enable authentication."""
    user = request.provider.observer.etcd_user()
    if user is None or user.user != client_access.ROOT:
        who = f"the etcd user {sanitize(user.user)}" if user else "no etcd user"
        text = f"auth: the bootstrap creates the user root, but the profile has {who}"
        raise UsageError(text, "set the user to root in the profile; use auth-enable to create other users")
    kept = executors.put_secret(user.password)
    return auth.root_step(kept), auth.enable_step(kept)


BOOTSTRAP = Action(
    **shortcut("bootstrap"),
    help="Bootstrap the cluster that the profile's `bootstrap` section describes",
    examples=("bootstrap", "bootstrap prod --dry-run"),
    scope=Scope.CLUSTER,
    plan=plan_bootstrap,
    group="bootstrap",
    resumable=True,
)


KEEP = "keep"
DELETE = "delete"


def plan_destroy(request: Request) -> Plan:
    """Plan the provider's teardown steps, which always require the cluster name."""
    provider = bootstrappable(request.provider)
    data = DestroyOptions.of(request).data
    if data not in (KEEP, DELETE):
        raise UsageError(f"data: expected {KEEP} or {DELETE}, got {sanitize(data, 40)!r}")
    teardown = provider.teardown_steps(delete=data == DELETE)
    no_other_cluster = NoOtherCluster(provider.peer_urls(), provider.additional_peer_urls())
    steps = tuple(_removal_step(step, no_other_cluster, NameTyped()) for step in teardown)
    _refuse_other_clusters(no_other_cluster, request.state)
    name = sanitize(request.state.name)
    data_notes = [note for step in teardown for note in step.data_notes]
    if data == DELETE:
        fate = f"delete its {'PVCs' if data_notes else 'data'}"
    elif request.provider.orchestration is not None:
        fate = "leave only the data that is on PVCs"
    else:
        fate = "archive its data"
    later = provider.additional_nodes()
    count = plural(len(provider.member_names()) + len(later), "member")
    too = f"members added later are removed too, their nodes decommissioned: {sanitize(', '.join(later))}"
    # Before pods are deleted, the pipeline saves one.
    advice = "" if request.provider.orchestration else ": save a snapshot first if you may need the data"
    effects = (
        *(note for note in data_notes if note.kind is NoteKind.WARNING),
        effect(f"remove cluster {name} ({count}) and {fate}", topic=Topic.LOSS),
        *(note for note in data_notes if note.kind is not NoteKind.WARNING),
        *((too,) if later else ()),
        *_unknown_nodes(request.state),
        effect(f"not possible{advice}", topic=Topic.UNDO),
    )
    title = f"tear down {name}"
    closing = f"Tore down {name}"
    return make_plan(request, DESTROY.id, title, steps, effects, (), dangerous=True, closing=closing)


def _unknown_nodes(state: ClusterState) -> tuple[str, ...]:
    """Return a warning about unreachable nodes, which may run additional members."""
    silent = [node.name for node in state.nodes if node.run_state is RunState.UNKNOWN]
    if state.members_known or not silent:
        return ()
    names = sanitize(", ".join(silent))
    return (f"no member answers, and the state of {names} is unknown: other members there are not removed",)


class DestroyOptions(Options):
    data = option(
        "Data",
        Kind.CHOICE,
        "keep: archive it, or keep the PVCs; delete: delete it",
        default=KEEP,
        choices=(KEEP, DELETE),
        flag_help="`keep` archives the members' data, or keeps their PVCs. `delete` deletes it",
    )


DESTROY = Action(
    id="destroy",
    title="Tear down",
    help="Stop all members and remove the files that the bootstrap installed; data is archived by default",
    examples=("destroy prod --dry-run", "destroy prod --override prod"),
    scope=Scope.CLUSTER,
    offered=can_bootstrap,
    plan=plan_destroy,
    fields=DestroyOptions.fields,
    group="bootstrap",
    resumable=True,
)
