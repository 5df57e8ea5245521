"""The parts of membership changes that concern pods, their volumes and the PodDisruptionBudget.

A node drain counts available pods, whether or not they vote. While a cluster changes between n and n + 1
voters, there may be one more pod than voters, so quorum(n) + 1 pods must stay available. The budget is raised
to that value before the pod is added or its member is removed, so a drain cannot break the quorum. During
that time a drain may evict one pod fewer than usual. Afterwards the budget is set to the quorum of the new
size.
"""

from collections.abc import Sequence

from etcdtui.errors import CannotPlan, NodeError, ProviderError, Refused
from etcdtui.model.cluster import ClusterState, RunState
from etcdtui.model.notes import Note
from etcdtui.model.state.membership import member_by_urls
from etcdtui.model.state.quorum import quorum_of, quorum_status
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.actions.members.checks import MAX_NODE_RESTARTS, check_voter, find, member_name_in
from etcdtui.ops.arguments.members import (
    DiscardData,
    HaltIsCertain,
    HaltNode,
    JoinedByScript,
    NoMember,
    ReplaceVolume,
    SetMinAvailable,
    SetSize,
    StaysHealthy,
)
from etcdtui.ops.engine.answers import Lift, Pass, Refusal
from etcdtui.ops.engine.executors import Context, Done, executor
from etcdtui.ops.engine.plan import Step, guarded_like, with_guard
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.engine.verifications import CheckResult, verification
from etcdtui.ops.shared.clients.dependent_plans import retires_node
from etcdtui.ops.shared.rolling.checks import unhealthy_members
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import has_member_scripts
from etcdtui.providers.operation import Operation, joined
from etcdtui.providers.orchestrated import orchestrated
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.suggestions import Command


def require_removable(provider: Provider, node: str) -> None:
    """Raise CannotPlan if a pod cannot be removed together with its member."""
    if provider.orchestration is None:
        return
    # A preStop script that removes the member prevents a stop, but not a removal.
    is_last = (
        provider.orchestration.replicas.manages_members()
        and node == provider.orchestration.replicas.removal_order()[0]
    )
    if not is_last and (reason := provider.orchestration.pods.stop_blocked_reason(node)):
        hint = "give it a new member and volume"
        command = Command.action("replace-member", sanitize(node))
        raise CannotPlan(f"its node must be removed too: {reason}", hint, command=command)


# -- steps ---------------------------------------------------------------------------------


def discard_step(provider: Provider, node: str, peer_urls: tuple[str, ...], label: str) -> Step:
    """Return the step that deletes the PVCs of a removed pod. `label` names the pod in the title."""
    call = orchestrated(provider).replicas.plan_discard(node)
    guards = (NoMember(node, peer_urls),)
    return Step.of(DiscardData(node), f"delete the PVCs of {label}", call, guards=guards)


def discard_old_steps(provider: Provider, new_node: NewNode) -> list[Step]:
    """Return the step that deletes data left by a previous pod of the same name, if there is any."""
    node = new_node.name
    if provider.orchestration is None or not provider.orchestration.replicas.has_old_data(node):
        return []
    return [discard_step(provider, node, (new_node.peer_url,), f"the previous {sanitize(node)}")]


def with_halt(provider: Provider, steps: list[Step], *, is_preferred: bool = False) -> list[Step]:
    """Make the last step, which removes a member, also halt its pod if scripts could add the member again.

    Args:
        is_preferred: halt a pod without scripts too, where that is possible.
    """
    *before, remove = steps
    is_needed = has_member_scripts(provider)
    if not (remove.node and (is_needed or is_preferred)):
        return steps
    if doubt := halt_guard(provider, remove.node):
        return list(with_guard(steps, doubt)) if is_needed else steps
    remove = remove.with_fields(halt=True)
    return [
        *before,
        remove.with_call(joined((remove.call, orchestrated(provider).pods.plan_halt(remove.node)))),
    ]


def halt_guard(provider: Provider, node: str) -> HaltIsCertain | None:
    """Return the guard that takes the place of a halt that would fail."""
    doubt = orchestrated(provider).pods.halt_doubt(node)
    text = f"{node} cannot be halted, so it may still run and change the member list: {doubt}"
    return HaltIsCertain(sanitize(text)) if doubt else None


# -- executors and preconditions -------------------------------------------------------------


@executor(HaltNode)
def halt(args: HaltNode, context: Context) -> str:
    """Halt a pod. A failure is final, because only a new plan can continue without the halt."""
    try:
        orchestrated(context.provider).pods.plan_halt(args.node).run()
    except ProviderError as error:
        hint = "check the pod and its machine, then run the action again"
        raise NodeError(f"{sanitize(args.node)} was not halted: {error.message}", hint, final=True) from None
    return f"halted {sanitize(args.node)}"


@executor(SetSize)
def _set_size(args: SetSize, context: Context) -> Operation:
    return orchestrated(context.provider).replicas.plan_size(args.size)


@executor(DiscardData)
def _discard(args: DiscardData, context: Context) -> Operation:
    return orchestrated(context.provider).replicas.plan_discard(args.node)


@executor(ReplaceVolume)
def _empty(args: ReplaceVolume, context: Context) -> Done:
    """Replace the volumes of a node.

    A pod that keeps restarting may already have joined as the new member. Its volumes then hold that member's
    data and must not be deleted.
    """
    member = member_by_urls(context.fresh().members, args.peer_urls)
    if member is None and not args.registers_itself:
        raise Refused(
            f"{sanitize(args.node)}: no member has this node's peer URL anymore", "check the cluster again"
        )
    if member is not None and member.started:
        return f"{sanitize(args.node)} has joined already, with its current volume"
    return orchestrated(context.provider).replicas.plan_replace_volume(args.node, args.marks)


def check_pods_join(facts: Facts) -> Answers:
    """Refuse if a pod that starts without data may bootstrap its own cluster."""
    for step in facts.steps:
        starts_empty = isinstance(step.args, ReplaceVolume) or (
            isinstance(step.args, SetSize) and not retires_node(step)
        )
        if starts_empty and (doubt := orchestrated(facts.provider).replicas.join_doubt(step.node)):
            yield Refusal(doubt, Lift.WAIVER)


def check_no_member(facts: Facts) -> Answers:
    args = facts.arguments(NoMember)
    state = facts.state
    member = member_by_urls(state.members, args.peer_urls)

    if not state.members_known or state.members_error:
        yield Refusal("the member list is not known")
    elif member is not None:
        yield Refusal(f"a previous {sanitize(args.node)} is still member {member.hex_id}: remove it first")
    else:
        yield Pass(f"{sanitize(args.node)} is not a member yet")


# -- verifications ---------------------------------------------------------------------------


@verification(StaysHealthy)
def _is_steady(args: StaysHealthy, state: ClusterState) -> CheckResult:
    if not state.members_known:
        return CheckResult(done=False, text="the member list is not known yet")
    if unhealthy := unhealthy_members(state, set(args.apart)):
        return CheckResult(done=False, text=", ".join(unhealthy))
    return CheckResult(
        done=True,
        text=f"healthy for {args.hold:g} s: {quorum_status(state).sentence()}",
        stable_for=args.hold,
    )


@verification(JoinedByScript)
def _joined(args: JoinedByScript, state: ClusterState) -> CheckResult:
    """Check that a node has added its own member and that all voters stay healthy for ``hold`` seconds.

    The pod's script may fail and restart, so the check gives up only after several restarts.
    """
    node = state.node(args.node or "")
    member = find(args, state.members)
    name = member_name_in(args, state)
    row = state.row_of_member(member.id) if member is not None else None
    if node is not None and node.run_state is RunState.FAILED:
        text = f"{name} has failed ({sanitize(node.detail)})"
        return CheckResult(
            done=False, text=text, lost=(node.restarts or 0) >= MAX_NODE_RESTARTS, stable_for=3.0
        )
    if member is None or row is None:
        return CheckResult(done=False, text=f"{name} has not added itself yet")
    return check_voter(state, row, name, set(), args.hold)


class DisruptionBudget:
    """Builds the steps that update the PodDisruptionBudget, if etcdtui manages it."""

    def __init__(self, provider: Provider) -> None:
        self.provider = provider
        self.now = (
            provider.orchestration.budget.min_available() if provider.orchestration is not None else None
        )
        """``minAvailable`` after the steps planned so far. None if etcdtui does not manage the budget."""

    def around_addition(self, voters: int, steps: Sequence[Step]) -> list[Step]:
        """Wrap the steps that add one voter with budget updates. `voters` is the count before the change."""
        before = self._before(steps, quorum_of(voters) + 1)
        return [*before, *steps, *self._set_to(quorum_of(voters + 1))]

    def around_removal(self, voters: int, steps: Sequence[Step]) -> list[Step]:
        """Like `around_addition`, for the steps that remove one voter."""
        before = self._before(steps, quorum_of(voters - 1) + 1)
        # The last step has no undo. Undo cannot bring the member back, so the old budget would be wrong.
        return [*before, *steps, *self._set_to(quorum_of(voters - 1), back=False)]

    def sized_for(self, voters: int) -> list[Step]:
        """Return the step that sets the budget for this voter count, or no step if it is already correct."""
        return self._set_to(quorum_of(voters))

    def remarks(self, voters: int) -> tuple[Note, ...]:
        """Return warnings about budgets that etcdtui does not manage and that do not fit this voter count."""
        return (
            self.provider.orchestration.budget.budget_notes(voters)
            if self.provider.orchestration is not None
            else ()
        )

    def _before(self, steps: Sequence[Step], nodes: int) -> list[Step]:
        return [guarded_like(step, steps[0]) for step in self._set_to(nodes)]

    def _set_to(self, nodes: int, *, back: bool = True) -> list[Step]:
        if self.now in (None, nodes) or self.provider.orchestration is None:
            return []
        undo = _budget_step(self.provider, self.now) if back and self.now is not None else None
        self.now = nodes
        return [_budget_step(self.provider, nodes, undo)]


def _budget_step(provider: Provider, nodes: int, undo: Step | None = None) -> Step:
    title = f"require at least {plural(nodes, 'available pod')} (PodDisruptionBudget)"
    return Step.of(
        SetMinAvailable(nodes), title, orchestrated(provider).budget.plan_min_available(nodes), undo=undo
    )


@executor(SetMinAvailable)
def _set_min_available(args: SetMinAvailable, context: Context) -> Operation:
    return orchestrated(context.provider).budget.plan_min_available(args.keep)
