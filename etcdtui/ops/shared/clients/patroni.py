"""Warns that Patroni demotes PostgreSQL while etcd has no quorum, and refuses to restore a former primary."""

import shlex
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, Unreachable
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.patroni import (
    MARKER,
    PatroniCluster,
    PatroniSearch,
    find_clusters,
    read_leader,
    search_clusters,
)
from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Note, NoteKind, Topic, effect, harm, task, unchecked, warning
from etcdtui.model.releases.versions import may_have_v2_api
from etcdtui.model.state.quorum import is_healthy_voter, quorum_of, quorum_status
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.model.waivers import Risk
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.maintenance import Defragment
from etcdtui.ops.arguments.members import AddMember, PromoteMember, RemoveMember
from etcdtui.ops.arguments.nodes import StartNode, StopAll
from etcdtui.ops.arguments.purposes import Purpose
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.shared.clients.restored_keys import read_restored

SEARCH_TIMEOUT = 3.0
FILE_SEARCH_TIMEOUT = 60.0
MAX_NAMES = 10


def with_patroni(plan: Plan, state: ClusterState, reader: Callable[[str], EtcdReader]) -> Plan:
    """Return the plan with review lines for Patroni, if it interrupts quorum and a member has such keys."""
    # Without a responding member, the outage has begun. Only a restore can make it worse for Patroni.
    may_harm = state.answers or plan.pursues(Purpose.FROM_SNAPSHOT)
    if not may_harm or not interrupts_quorum(plan.steps, state):
        return plan

    if plan.pursues(Purpose.FROM_SNAPSHOT) and not plan.mode.continues:
        plan = replace(plan, notes=tuple(dict.fromkeys((*plan.notes, *_former_leaders(plan, state, reader)))))

    search = _search(state, reader)
    alike: dict[PatroniCluster, list[PatroniCluster]] = {}
    for cluster in search.clusters:
        alike.setdefault(cluster._replace(scope="", group=""), []).append(cluster)

    has_quorum = quorum_status(state).has_quorum
    notes: list[Note] = []
    for same in alike.values():
        notes += (replace(note, topic=Topic.PATRONI) for note in _notes(same, plan, has_quorum=has_quorum))
    warnings = [note for note in notes if note.kind is NoteKind.WARNING]

    if search.errors:
        subject = "whether Patroni has further scopes" if alike else "whether Patroni uses this cluster"
        notes.append(unchecked(subject, search.errors[0].message, topic=Topic.PATRONI))

    # The notes of an earlier review are replaced only by a newer result.
    kept = [note for note in plan.notes if note.topic is not Topic.PATRONI or (search.errors and not alike)]
    return replace(plan, notes=(*warnings, *kept, *(note for note in notes if note not in warnings)))


def _former_leaders(plan: Plan, state: ClusterState, reader: Callable[[str], EtcdReader]) -> Iterator[Note]:
    """Yield a harm for each leader in the snapshot that may not be the primary any more."""
    leaders = read_restored(plan, (MARKER.encode(),), _leaders) or {}
    way = "pause and stop Patroni on all nodes, and afterwards start it on the primary first"
    if isinstance(leaders, Unknown):
        text = f"the snapshot may name a former primary of Patroni ({sanitize(leaders.reason, 200)})"
        yield harm(Risk.OLD_PATRONI_STATE, f"{text}: {way}")
        return

    for cluster, saved in leaders.items():
        current = ""
        # Any other member may have missed the last failover.
        if (leader := state.leader_row) is not None:
            with suppress(EtcdtuiError):
                current = read_leader(reader(leader.endpoint), cluster, state.scaled(SEARCH_TIMEOUT))
        if saved and saved != current:
            now = f"its primary is {sanitize(current, 80)}" if current else "its primary is unknown"
            text = f"the snapshot makes {sanitize(saved, 80)} the leader of Patroni ({_name(cluster)})"
            yield harm(Risk.OLD_PATRONI_STATE, f"{text}, but {now} and can be demoted: {way}")


def _leaders(api: EtcdReader) -> dict[PatroniCluster, str]:
    clusters = find_clusters(api, FILE_SEARCH_TIMEOUT)
    return {cluster: read_leader(api, cluster, FILE_SEARCH_TIMEOUT) for cluster in clusters}


def _name(cluster: PatroniCluster) -> str:
    return shlex.quote(sanitize(cluster.scope, 80)) + (cluster.group and f" --group {cluster.group[:9]}")


def _search(state: ClusterState, reader: Callable[[str], EtcdReader]) -> PatroniSearch:
    """Search the keys of the voter with the newest data."""
    answers = [(status, row.endpoint) for row in state.voters or state.rows if (status := row.reading.answer)]
    if not answers:
        return PatroniSearch([], [Unreachable("no voter responds")])

    status, url = max(answers, key=lambda answer: answer[0].raft_index)
    # k3s, RKE2 and k0s do not enable the v2 API, and their client port may not speak HTTP at all.
    with_v2 = may_have_v2_api(status.version) and not any(node.server for node in state.nodes)
    try:
        return search_clusters(reader(url), state.scaled(SEARCH_TIMEOUT), with_v2=with_v2)
    except EtcdtuiError as error:
        return PatroniSearch([], [error])


def interrupts_quorum(steps: Sequence[Step], state: ClusterState) -> bool:
    """Return whether a step takes a voter down, or adds one, and leaves too few healthy voters."""
    voters = {row.member_id: is_healthy_voter(state, row) for row in state.voters}
    members = {row.node.name: row.member_id for row in state.voters if row.node}
    for index, step in enumerate(steps):
        member = members.get(step.node, step.member)
        if isinstance(step.args, StopAll) or step.has(Trait.REPLACES_DATA):
            return True
        if isinstance(step.args, RemoveMember):
            was_healthy = voters.pop(member, False)
        elif isinstance(step.args, PromoteMember) or (
            isinstance(step.args, AddMember) and not step.args.learner
        ):
            # A new voter counts for the quorum before it has started. Its ID is not known yet.
            member = -1 - index
            was_healthy, voters[member] = True, isinstance(step.args, PromoteMember)
        elif member in voters and (
            step.has(Trait.STOPS | Trait.RESTARTS) or isinstance(step.args, (Defragment, StartNode))
        ):
            was_healthy, voters[member] = voters[member], isinstance(step.args, StartNode)
        else:
            continue
        if was_healthy and sum(voters.values()) < quorum_of(len(voters)):
            return True
        if member in voters:
            voters[member] = not step.has(Trait.STOPS)
    return False


def _notes(clusters: Sequence[PatroniCluster], plan: Plan, *, has_quorum: bool) -> Iterator[Note]:
    """Yield the notes for clusters that have the same configuration."""
    first = clusters[0]
    names = [_name(cluster) for cluster in clusters]
    more = f" and {len(names) - MAX_NAMES} more" if len(names) > MAX_NAMES else ""
    subject = f"Patroni ({', '.join(names[:MAX_NAMES])}{more})"
    others = ", and the same for each other scope" if names[1:] else ""
    pause, resume = (f"`patronictl {verb} --wait {names[0]}`" for verb in ("pause", "resume"))
    unless = ", unless the primary reaches every replica (failsafe_mode)" if first.has_failsafe else ""
    if first.is_paused:
        yield effect(f"{subject} is paused, so the outage does not demote PostgreSQL")
    elif has_quorum:
        yield warning(
            f"{subject}: PostgreSQL will be demoted to read-only if etcd is unavailable for about "
            f"{first.retry_timeout} s{unless}; run {pause} first{others}"
        )
    else:
        yield warning(
            f"{subject}: PostgreSQL is demoted to read-only until etcd has quorum again{unless}; "
            f"{pause} cannot work without quorum"
        )
    if plan.pursues(Purpose.FROM_SNAPSHOT) and not first.is_v2:
        yield warning(f"{subject} gets the configuration of the snapshot, including its pause setting")
    if first.is_paused or has_quorum:
        yield task(f"if {subject} is paused, run {resume} once etcd is healthy{others}")
    else:
        yield task(f"check with `patronictl list {names[0]}` that {subject} has a leader again")
