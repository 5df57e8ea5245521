"""The preconditions that keep a membership change from beginning if it could not be completed."""

from functools import partial

from etcdtui.model.state.advertised import is_loopback
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.actions.members.checks import find
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.members import AddMember, ArchiveOldData, PromoteMember, RemoveMember, SetSize
from etcdtui.ops.engine.answers import Refusal
from etcdtui.ops.engine.plan import Step, all_args
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.shared.clients.dependent_plans import retires_node
from etcdtui.ops.shared.rolling.checks import unhealthy_members
from etcdtui.providers.capabilities import has_hosts, provisioning_of
from etcdtui.suggestions import Command


def check_healthy_to_scale(facts: Facts) -> Answers:
    """Refuse to scale while a member that stays is unhealthy. A change that has begun may be completed."""
    changes = [step for step in facts.steps if step.has(Trait.CHANGES_MEMBERS)]
    if not facts.plan.performs("scale") or not changes:
        return
    if facts.plan.mode.continues and not isinstance(changes[0].args, (AddMember, RemoveMember, SetSize)):
        return

    if unhealthy := unhealthy_members(facts.state, _members_in_hand(facts)):
        yield Refusal(
            f"not all members are healthy: {', '.join(unhealthy)}", hint="start, replace or remove them first"
        )


def _members_in_hand(facts: Facts) -> set[int]:
    """Return the members that the remaining steps add or start again, or remove before they add any."""
    state = facts.state
    members = set()
    has_added = False
    for step in facts.steps:
        starts_again = facts.plan.mode.continues and step.has(Trait.STARTS)
        if _adds_node(step) or starts_again:
            row = state.row_of_node(step.node)
            member = row.member if row else None
            if member is None and isinstance(step.args, AddMember):
                member = find(step.args, state.members)
        elif isinstance(step.args, RemoveMember) and not has_added:
            member = find(step.args, state.members)
        else:
            continue

        has_added |= _adds_node(step)
        if member is not None:
            members.add(member.id)
    return members


def check_pods_reach_members(facts: Facts) -> Answers:
    """Refuse to add a pod that could not connect to a member, which is common with one replica."""
    is_growing = facts.plan.performs("add-member", "scale") and any(map(_adds_node, facts.steps))
    if facts.provider.orchestration is None or not is_growing:
        return

    for row in facts.state.rows:
        if row.member and row.node and row.member.peer_urls and all(map(is_loopback, row.member.peer_urls)):
            name = sanitize(row.name)
            url = sanitize((*row.node.peer_urls, "URL")[0])
            yield Refusal(
                f"a new pod cannot reach {name} at its peer URL {sanitize(row.member.peer_urls[0])}",
                hint="make it listen on the pod's address, then change its peer URL",
                command=Command.action("update-peer-urls", name, peer_urls=url),
            )


def _adds_node(step: Step) -> bool:
    return step.has(Trait.JOINS) and bool(step.node) and not retires_node(step)


def check_learner_stays_up(facts: Facts) -> Answers:
    """Refuse to promote a learner whose pod is about to stop. etcd responds until its last moment."""
    parts = facts.provider.orchestration
    if parts is None:
        return

    for step in facts.steps:
        if step.has(Trait.JOINS | Trait.STARTS):
            # The later promotions are asked about when their pods run.
            return
        if not isinstance(step.args, PromoteMember):
            continue
        member = find(step.args, facts.state.members)
        row = facts.state.row_of_member(member.id) if member and member.is_learner else None
        if row and row.node and (why := parts.pods.leaving_reason(row.node.name)):
            yield Refusal(
                f"{sanitize(row.name)} must not become a voter: {why}", hint="wait until it runs again"
            )


def check_can_archive(facts: Facts) -> Answers:
    """Refuse to remove a member if archiving its data would then fail."""
    if not has_hosts(facts.provider):
        return

    removed = {removal.node for removal in all_args(facts.steps, RemoveMember)}
    for archive in all_args(facts.steps, ArchiveOldData):
        if archive.node not in removed:
            continue
        operation = attempt(partial(provisioning_of(facts.provider).plan_archive_old_data, archive.node))
        if isinstance(operation, Unknown):
            hint = "repair or mount its disk first; if the disk is lost for good, use remove-member"
            yield Refusal(
                f"the data of {sanitize(archive.node)} may be intact: {operation.reason}", hint=hint
            )
