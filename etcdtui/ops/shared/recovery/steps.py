"""Steps that restore a snapshot or recover a lost quorum."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import NamedTuple

from etcdtui.errors import EtcdtuiError, UsageError
from etcdtui.model.cluster import ClusterState, EndpointRow, Node
from etcdtui.model.notes import Note, Topic, effect, harm, task, warning
from etcdtui.model.settings.effective import moved_peer_urls
from etcdtui.model.settings.urls import cluster_entries, valid_urls
from etcdtui.model.state.membership import cluster_id, member_id
from etcdtui.model.state.quorum import quorum_of
from etcdtui.model.text import name_list, plural, sanitize
from etcdtui.model.unknown import split
from etcdtui.model.waivers import Risk
from etcdtui.ops.arguments.nodes import NodeStopped
from etcdtui.ops.arguments.recovery import (
    REVISION_BUMP,
    ArchiveData,
    NewClusterHealthy,
    RestoreNode,
    RevertStartSettings,
    StageRestore,
    UnarchiveData,
    UnstageRestore,
    UpdateSoleMember,
)
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.node_data import read_data
from etcdtui.ops.engine.plan import Step, wait_step
from etcdtui.ops.shared.nodes.data_checks import quorum_to_elect
from etcdtui.ops.shared.nodes.steps import Pair
from etcdtui.ops.shared.planners.choice import planner_for
from etcdtui.ops.shared.recovery import pods as statefulset
from etcdtui.ops.shared.recovery.alarms import CLEAR_ALARMS
from etcdtui.ops.shared.recovery.executors import plan_restore, plan_stage, plan_unstage
from etcdtui.ops.shared.recovery.v2_keys import V2Transfer
from etcdtui.providers.base import Provider, is_managed
from etcdtui.providers.capabilities import data_of
from etcdtui.providers.offline.data_dir import StoredData, newest
from etcdtui.suggestions import Command


def can_force_new_cluster(provider: Provider) -> bool:
    """Return whether a provider can recover a lost quorum, with or without ``--force-new-cluster``."""
    return is_managed(provider) and (
        data_of(provider).tools is not None or provider.inspector.needs_helper_pod
    )


def pairs_of(request: Request) -> tuple[Pair, ...]:
    """Return all reachable nodes. If the member list is known, only nodes that run a member.

    Raises UsageError if there are none.
    """
    state = request.state
    if not state.nodes:
        hint = sanitize(state.provider_error)
        if not hint:
            hint = f"on new hosts, create an empty cluster with {Command('bootstrap')}, then restore into it"
        raise UsageError(f"{sanitize(state.name)}: no nodes are known", hint)

    planner = planner_for(request.provider)
    left_out = planner.left_out(state)
    pairs = tuple((state.row_of_node(node.name), node) for node in state.nodes if node not in left_out)
    if state.members_known:
        pairs = tuple(filter(planner.is_rebuilt, pairs))
    if not pairs:
        raise UsageError(f"{sanitize(state.name)}: no host of a member can be reached")
    return pairs


def unmanaged_members(request: Request) -> dict[str, bool]:
    """Map the name of each member that has no node in this profile to whether it responds."""
    rows = (row for row in request.state.rows if row.member is not None and row.node is None)
    return {sanitize(row.name): row.reading.answered for row in rows}


class _Absent(NamedTuple):
    """The nodes and members that a plan cannot reach."""

    names: str
    size: int


def _absent(request: Request) -> _Absent:
    state = request.state
    nodes = planner_for(request.provider).left_out(state)
    members = list(unmanaged_members(request))

    # A host that never answered has not told its member, so it may be the host of any of `members`.
    rows = {node.name: state.row_of_node(node.name) for node in nodes}
    hosts = [sanitize(name) for name, row in rows.items() if row is None or row.member is None]
    hosts = [host for host in hosts if host not in members]
    known = [sanitize(name) for name, row in rows.items() if row is not None and row.member is not None]

    names = ", ".join((*known, *(members or hosts)))
    if members and hosts:
        names += f" (unreachable hosts: {', '.join(hosts)})"
    # With the member list, the other hosts are known to be spare.
    unnamed = len(members) if state.members_known else max(len(members), len(hosts))
    return _Absent(names, len(known) + unnamed)


def count_members(peers: Iterable[tuple[int, tuple[str, ...]]]) -> int:
    """Count the members in a database. After a restore with etcd 3.4, it has the old members too."""
    return len({urls for _, urls in peers})


def stored_members(held: Mapping[str, StoredData]) -> int:
    """Return the number of members that the newest data lists; 0 if no node has data."""
    data = newest(held.values())
    return count_members(data.peers) if data else 0


def absent_notes(request: Request, survivor: str = "", listed: int = 0) -> Iterator[Note]:
    """Describe the members that a rebuild leaves out, and refuse if they can go on as a second cluster.

    Measured with etcd 3.6: a member that ``--force-new-cluster`` has removed exits as soon as it reaches the
    survivor. A new cluster ID does not stop the old members.

    Args:
        survivor: the node that keeps the cluster ID, or empty if a new cluster is created.
        listed: the number of members according to stored data, in case no member answers.
    """
    state = request.state
    names, gone = _absent(request)
    voters = max(len(state.voters), 1) if state.members_known else listed or len(state.nodes)

    outside = 0 if state.members_known else listed - max(len(state.nodes), len(state.rows))
    if outside > 0:
        gone += outside
        names = ", ".join(filter(None, (names, f"{plural(outside, 'member')} outside this profile")))
    if not names:
        return

    yield warning(f"unreachable nodes keep their old data: {names}")

    command = Command("replace-member")
    if gone < quorum_of(voters):
        yield effect(f"{names} alone cannot elect a leader: run {command} once they are back")
        return

    unless = f", unless they reach {survivor} first" if survivor else ""
    yield harm(
        Risk.SECOND_CLUSTER,
        f"{names} can elect a leader and serve the old data as a second cluster{unless}: "
        "make their hosts reachable, or else keep them off the network until etcd is disabled there",
    )
    yield effect(f"once they are back, run {command}")


def bump_beyond(revision: int, state: ClusterState, held: Mapping[str, StoredData]) -> int:
    """Return the bump that takes a revision far beyond the cluster's, which earlier bumps have raised."""
    seen = [status.revision for status in state.answers]
    seen += (data.latest_revision for data in held.values())
    if state.data_loss is not None:
        seen.append(state.data_loss.revision)

    ahead = max(0, max(seen, default=0) - revision)
    return REVISION_BUMP * (1 + round(ahead / REVISION_BUMP))


def held_data(provider: Provider, pairs: Sequence[Pair]) -> dict[str, StoredData]:
    """Inspect the data of the nodes whose members do not respond. Unreadable nodes are omitted."""
    answers = {node.name: row and row.reading.answer for row, node in pairs}
    # With authentication and no leader, a status comes from the metrics, and has no cluster ID and term.
    silent = [name for name, status in answers.items() if not (status and status.cluster_id)]
    held, _ = split(read_data(provider, silent))
    return held


def held_clusters(pairs: Sequence[Pair], held: Mapping[str, StoredData]) -> tuple[int, ...]:
    """Return the IDs of all clusters that the nodes hold data for, from their status or from `held`."""
    answers = [row.reading.status for row, _ in pairs if row is not None and row.reading.answered]
    running = {status.cluster_id for status in answers if status is not None and status.cluster_id}
    stored = {data.cluster_id for data in held.values() if not data.empty}
    return tuple(sorted(running | stored))


def new_peer_urls(provider: Provider, node: Node, listed: Sequence[str]) -> tuple[str, ...]:
    """Return a node's configured peer URLs if they differ from the member list, else an empty tuple."""
    if provider.inspector.node_config is None or set(node.peer_urls) & set(listed):
        return ()
    try:
        return moved_peer_urls(provider.inspector.node_config(node.name).settings, listed)
    except EtcdtuiError:
        return ()


def move_steps(provider: Provider, pair: Pair, data: StoredData | None) -> tuple[Step, ...]:
    """Return the step that updates the survivor's peer URLs if its address has changed.

    ``--force-new-cluster`` keeps the old URLs, and new members could not reach the survivor there.
    """
    row, node = pair
    listed: Sequence[str] = ()
    if row is not None and row.member is not None:
        listed = row.member.peer_urls
    elif data is not None:
        listed = dict(data.peers).get(data.member_id, ())

    urls = new_peer_urls(provider, node, listed)
    return (peer_urls_step(node.name, urls),) if urls else ()


def peer_urls_step(node: str, urls: tuple[str, ...]) -> Step:
    """Return the step that sets the peer URLs of the only member."""
    text = sanitize(", ".join(urls))
    title = f"set the peer URLs of {sanitize(node)} to {text}"
    return Step.of(UpdateSoleMember(node, urls), title, f"Cluster.MemberUpdate(peerURLs=[{text}])")


def peer_urls(provider: Provider, row: EndpointRow | None, node: Node) -> tuple[str, ...]:
    """Return the current peer URLs of the member on a node. Raises UsageError if they are unknown."""
    urls = node.peer_urls
    if row is not None and row.member is not None:
        urls = new_peer_urls(provider, node, row.member.peer_urls) or row.member.peer_urls
    urls = urls or _initial_peer_urls(provider, node)
    if not urls:
        raise UsageError(f"{sanitize(node.name)}: its peer URL is not known", "start it, or configure it")
    return urls


def _initial_peer_urls(provider: Provider, node: Node) -> tuple[str, ...]:
    """Return a node's own entries in ``initial-cluster``. They may be outdated, so they come last."""
    if provider.inspector.node_config is None:
        return ()
    try:
        listed = provider.inspector.node_config(node.name).settings.get("initial-cluster")
    except EtcdtuiError:
        return ()
    return valid_urls(",".join(url for name, url in cluster_entries(listed) if name == node.member_name))


def archive_step(provider: Provider, node: Node, archive_id: str, *, optional: bool = False) -> Step:
    """Return the step that archives the data of a node. Its undo moves the data back."""
    archive = data_of(provider).plan_archive(node.name, archive_id)
    return Step.of(
        ArchiveData(node.name, archive_id, optional),
        f"archive the data of {sanitize(node.name)}",
        # The full or broken disk of a lost member must not prevent a recovery.
        archive.unchecked() if optional else archive,
        guards=(NodeStopped(node.name),),
        undo=unarchive_step(provider, node, archive_id, optional=optional),
    )


def archive_others_steps(request: Request, others: Sequence[Node], *, is_fenced: bool) -> Iterator[Step]:
    """Yield the steps that keep the old cluster from starting beside a survivor. A minority may fail.

    Args:
        is_fenced: whether the operator has disabled etcd on these nodes, so that all steps may fail.
    """
    spare_votes = quorum_to_elect(request.state) - 1 - _absent(request).size
    # If the absent nodes alone are a quorum, the operator has accepted that risk.
    tolerated = None if is_fenced or spare_votes < 0 else spare_votes

    names = tuple(node.name for node in others)
    for index, node in enumerate(others):
        args = ArchiveData(
            node.name, request.plan_id, optional=True, earlier=names[:index], tolerated=tolerated
        )
        yield replace(archive_step(request.provider, node, request.plan_id, optional=True), args=args)


def unarchive_step(provider: Provider, node: Node, archive_id: str, *, optional: bool = False) -> Step:
    return Step.of(
        UnarchiveData(node.name, archive_id, optional),
        f"unarchive the data of {sanitize(node.name)}",
        data_of(provider).plan_unarchive(node.name, archive_id),
    )


def revert_settings_step(node: str, archive_id: str) -> Step:
    title = f"revert the start settings of {sanitize(node)}"
    call = "restore its initial cluster settings, unless that would restart etcd"
    return Step.of(RevertStartSettings(node, archive_id), title, call)


def make_way_step(
    provider: Provider, node: Node, archive_id: str, suffix: str, new_cluster_id: int = 0
) -> Step:
    """Return the step that archives the new data of a node, so that an archive can be moved back."""
    args = ArchiveData(
        node.name, f"{archive_id}-{suffix}", makes_way_for=archive_id, new_cluster_id=new_cluster_id
    )
    return replace(archive_step(provider, node, args.archive_id), args=args, undo=None)


# -- a new cluster from one snapshot -----------------------------------------------------------


@dataclass(frozen=True, slots=True)
class ClusterRebuild:
    """The steps that create a new cluster on all nodes from a snapshot."""

    staging: tuple[Step, ...]
    """The slow part of each restore, if it can run before the nodes are stopped."""
    steps: tuple[Step, ...]
    """The steps for the stopped nodes."""
    new_cluster_id: int
    """ID of the new cluster."""


def rebuild(
    request: Request,
    pairs: tuple[Pair, ...],
    path: Path,
    token: str,
    bump: int,
    v2: V2Transfer,
    *,
    has_snapshot: bool = True,
) -> ClusterRebuild:
    """Return the steps that restore the snapshot beside the data of all nodes, swap the data and start them.

    Raises UsageError or ProviderError.

    Args:
        token: the new ``--initial-cluster-token``.
        bump: number of revisions to add.
        has_snapshot: whether the file exists while the nodes still run.
    """
    provider = request.provider
    urls = {node.name: peer_urls(provider, row, node) for row, node in pairs}
    new_cluster_id = cluster_id(member_id(node_urls, token) for node_urls in urls.values())
    members = {name: ",".join(node_urls) for name, node_urls in urls.items()}
    restores = {
        name: RestoreNode(name, str(path), members, token, bump, staged=True, v2=v2.path) for name in urls
    }

    staging = StageRestore("", str(path), members, token, bump)
    stage = _stage_step(provider, staging)
    # A running pod may not be able to share its volume, and a recovery saves its snapshot after the stop.
    is_early = has_snapshot and not provider.inspector.needs_helper_pod
    late_staging = () if is_early else (stage,)

    healthy = NewClusterHealthy(new_cluster_id, len(pairs))
    timeout = provider.timeouts.new_cluster
    steps = (
        *v2.steps,
        *late_staging,
        *(archive_step(provider, node, request.plan_id) for _, node in pairs),
        *(_restore_step(request, node, restores[node.name], new_cluster_id) for _, node in pairs),
        *planner_for(provider).start_rebuilt(pairs, token),
        wait_step(f"wait until the new cluster {new_cluster_id:x} is healthy", healthy, timeout),
        CLEAR_ALARMS,
        *statefulset.archive_former_steps(provider, request.plan_id),
    )

    if is_early:
        return ClusterRebuild((stage,), steps, new_cluster_id)
    beside_pods = statefulset.early_staging_steps(pairs, staging) if has_snapshot else ()
    return ClusterRebuild(beside_pods, steps, new_cluster_id)


def unstage_step(provider: Provider, names: tuple[str, ...]) -> Step:
    args = UnstageRestore("", names)
    return Step.of(args, f"delete the prepared data on {name_list(names)}", plan_unstage(provider, args))


def _stage_step(provider: Provider, args: StageRestore) -> Step:
    names = name_list(args.initial_cluster)
    undo = unstage_step(provider, tuple(args.initial_cluster))
    return Step.of(args, f"prepare the restored data on {names}", plan_stage(provider, args), undo=undo)


def _restore_step(request: Request, node: Node, args: RestoreNode, new_cluster_id: int) -> Step:
    return Step.of(
        args,
        f"restore the snapshot on {sanitize(node.name)}",
        plan_restore(request.provider, args),
        guards=(NodeStopped(node.name),),
        undo=make_way_step(request.provider, node, request.plan_id, "restored", new_cluster_id),
    )


BUMPED = effect(
    "the revision is bumped and marked as compacted, so that watchers notice", topic=Topic.UNCERTAIN_BUMP
)
RESTART_WATCHERS = task("restart all clients with watches: revisions may repeat", topic=Topic.WATCHERS)
