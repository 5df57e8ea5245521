"""Ties a plan to its cluster and its members. No operator can waive these refusals."""

from dataclasses import replace

from etcdtui.model.cluster import ClusterState
from etcdtui.model.identity import was_recreated
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.cluster import (
    MembersPresent,
    SameCluster,
    SameMembers,
)
from etcdtui.ops.arguments.members import RemoveMember
from etcdtui.ops.engine.answers import Answer, Pass, Refusal
from etcdtui.ops.engine.plan import Plan, Step


def identity_answers(plan: Plan, state: ClusterState, done: int = 0) -> list[Answer]:
    """Compare the cluster with the plan's.

    Args:
        done: the number of completed steps. Members that those steps removed need not exist.
    """
    gone = removed_by(plan.steps[:done])
    cluster = SameCluster(plan.cluster_id, plan.new_cluster_id, plan.location.uid)
    present = MembersPresent(tuple(mid for mid in plan.member_ids if mid not in gone))
    answers = [
        replace(_same_cluster(cluster, state), check=cluster.name),
        replace(_member_present(present, state), check=present.name),
    ]

    if not done and plan.members is not None and plan.has(Trait.CHANGES_MEMBERS):
        members = SameMembers(plan.members)
        answers.append(replace(_same_members(members, state), check=members.name))
    return answers


def is_same_cluster(plan: Plan, state: ClusterState) -> bool:
    """Return whether a plan could start on this cluster, with these members."""
    return all(answer.ok for answer in identity_answers(plan, state))


def changed_membership(plan: Plan, state: ClusterState, done: int) -> str:
    """Describe how others have changed the members since the review; empty if they have not.

    Args:
        done: the number of completed steps. After a step that changes the members, any list is accepted.
    """
    own_changes = Trait.CHANGES_MEMBERS | Trait.FOUNDS | Trait.REPLACES_DATA
    if plan.members is None or any(step.has(own_changes) for step in plan.steps[:done]):
        return ""
    return _same_members(SameMembers(plan.members), state).reason


def removed_by(steps: tuple[Step, ...]) -> frozenset[int]:
    """Return the IDs of the members that these steps remove, as far as the steps know them."""
    return frozenset(
        step.member for step in steps if isinstance(step.args, RemoveMember) and step.member is not None
    )


def _same_cluster(args: SameCluster, state: ClusterState) -> Answer:
    """Check the cluster's identity."""
    planned = args.cluster_id
    seen = state.cluster_id
    if was_recreated(args.place, state.location):
        return Refusal(f"the plan is for another cluster named {sanitize(state.name)}")
    if seen is not None and seen == args.new_cluster_id:
        return Pass(f"cluster {seen:x} is the one that the plan creates")
    if planned is None or seen is None:
        return Pass("cluster ID unknown: no endpoint is responding" if seen is None else "")
    if planned != seen:
        return Refusal(f"cluster ID mismatch: the plan is for {planned:x}, the endpoints belong to {seen:x}")
    return Pass(f"cluster ID matches the plan: {seen:x}")


def _member_present(args: MembersPresent, state: ClusterState) -> Answer:
    """Check that the members still exist."""
    if not args.members or not state.members_known:
        return Pass("" if not args.members else "the member list is not known")
    listed = {m.id for m in state.members}
    gone = [f"{mid:x}" for mid in args.members if mid not in listed]
    if gone:
        return Refusal(f"member {', '.join(gone)} is no longer in the member list")
    return Pass("all affected members are in the member list")


def _same_members(args: SameMembers, state: ClusterState) -> Answer:
    """Check that the membership has not changed since planning."""
    if not state.members_known or state.members_error:
        return Pass()
    before = set(args.members)
    now = {m.id for m in state.members}
    changed = [f"{sanitize(state.label(mid))} is new" for mid in sorted(now - before)]
    changed += [f"{mid:x} is gone" for mid in sorted(before - now)]
    text = f"the membership has changed since the plan was made: {', '.join(changed)}"
    return Refusal(text) if changed else Pass()
