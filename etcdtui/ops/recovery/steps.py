"""Steps that restore a snapshot or recover a lost quorum."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from etcdtui.errors import EtcdtuiError, UsageError
from etcdtui.model.cluster import EndpointRow, Node, State
from etcdtui.model.membership import cluster_id, member_id
from etcdtui.model.quorum import quorum_of
from etcdtui.model.settings.effective import moved_peer_urls
from etcdtui.model.text import sanitize
from etcdtui.ops import nodes
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.data_checks import read_data, unmounted
from etcdtui.ops.engine.plan import Check, Step, wait_step
from etcdtui.ops.recovery.alarms import CLEAR_ALARMS
from etcdtui.ops.recovery.checks import NEW_CLUSTER
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import HasOfflineTools, is_managed, managed
from etcdtui.providers.data_dir import StoredData
from etcdtui.providers.node_config import HasNodeConfig
from etcdtui.providers.orchestrated import Orchestrated

HEALTHY_TIMEOUT = 90.0
"""Timeout in seconds for the new cluster to become healthy."""
PODS_HEALTHY_TIMEOUT = 300.0
"""Start scripts can wait for their peers for minutes before they run etcd."""

Pair = tuple[EndpointRow | None, Node]
"""A node, and the row of its member if that is known."""


def can_force_new_cluster(provider: Provider) -> bool:
    """Return whether a provider can recover a lost quorum, with or without ``--force-new-cluster``."""
    return is_managed(provider) and isinstance(provider, HasOfflineTools | Orchestrated)


def pairs_of(request: Request) -> tuple[Pair, ...]:
    """Return all reachable nodes. If the member list is known, only nodes that run a member.

    Raises UsageError if there are none.
    """
    state = request.state
    if not state.nodes:
        raise UsageError(f"{sanitize(state.name)}: no nodes are known", sanitize(state.provider_error))
    pairs = tuple((state.row_of_node(node.name), node) for node in state.nodes if not node.unreachable)
    # A pod's scripts may have removed its member. That pod starts with the others, so it needs the new data.
    has_scripts = isinstance(request.provider, Orchestrated) and request.provider.manages_members()
    if state.members_known and not has_scripts:
        pairs = tuple((row, node) for row, node in pairs if row is not None and row.member is not None)
    if not pairs:
        raise UsageError(f"{sanitize(state.name)}: no host of a member can be reached")
    return pairs


def unmanaged_members(request: Request) -> dict[str, bool]:
    """Map the name of each member that has no node in this profile to whether it responds."""
    rows = (row for row in request.state.rows if row.member is not None and row.node is None)
    return {sanitize(row.name): row.reading.answered for row in rows}


def absent_sentences(request: Request, survivor: str = "") -> tuple[str, ...]:
    """Describe the consequences for members on unreachable hosts. Empty if all hosts are reachable.

    Measured with etcd 3.6: a member that ``--force-new-cluster`` has removed exits as soon as it reaches the
    survivor. A new cluster ID does not stop the old members.

    Args:
        survivor: the node that keeps the cluster ID, or empty if a new cluster is created.
    """
    state = request.state
    gone = [sanitize(node.name) for node in state.nodes if node.unreachable]
    gone = list(dict.fromkeys((*gone, *unmanaged_members(request))))
    if not gone:
        return ()
    names, voters = ", ".join(gone), max(len(state.voters), len(state.nodes))
    consequences = [f"warning: unreachable nodes keep their old data: {names}"]
    if len(gone) < quorum_of(voters):
        consequences.append(
            f"{names} alone cannot elect a leader: run `etcdtui replace-member` once they are back"
        )
    elif survivor:
        consequences.append(
            f"warning: start {names} only while {survivor} runs and they can reach it: it rejects them. "
            "Otherwise they elect a leader and serve as a second cluster"
        )
        consequences.append("once they are back, run `etcdtui replace-member`")
    else:
        consequences.append(
            f"warning: {names} can elect a leader and then serve the old data at the old addresses. "
            "Keep them off the network until etcd is disabled there, then run `etcdtui replace-member`"
        )
    return tuple(consequences)


def held_data(provider: Provider, pairs: Sequence[Pair]) -> dict[str, StoredData]:
    """Inspect the data of the nodes whose members do not respond. Unreadable nodes are omitted."""
    answers = {node.name: row and row.reading.answer for row, node in pairs}
    # With authentication and no leader, a status comes from the metrics, and has no cluster ID and term.
    return read_data(
        provider, [name for name, status in answers.items() if not (status and status.cluster_id)]
    )


def held_clusters(pairs: Sequence[Pair], held: Mapping[str, StoredData]) -> tuple[int, ...]:
    """Return the IDs of all clusters that the nodes hold data for, from their status or from `held`."""
    answers = [row.reading.status for row, _ in pairs if row is not None and row.reading.answered]
    running = {status.cluster_id for status in answers if status is not None and status.cluster_id}
    return tuple(sorted(running | {data.cluster_id for data in held.values() if not data.empty}))


def new_peer_urls(provider: Provider, node: Node, listed: Sequence[str]) -> tuple[str, ...]:
    """Return a node's configured peer URLs if they differ from the member list, else an empty tuple."""
    if not isinstance(provider, HasNodeConfig) or set(node.peer_urls) & set(listed):
        return ()
    try:
        return moved_peer_urls(provider.node_config(node.name).settings, listed)
    except EtcdtuiError:
        return ()


def move_steps(provider: Provider, pair: Pair, data: StoredData | None) -> tuple[Step, ...]:
    """Return the step that updates the survivor's peer URLs if its address has changed.

    ``--force-new-cluster`` keeps the old URLs, and new members could not reach the survivor there.
    """
    row, node = pair
    stored = dict(data.peers).get(data.member_id, ()) if data is not None else ()
    listed = row.member.peer_urls if row is not None and row.member is not None else stored
    if not (urls := new_peer_urls(provider, node, listed)):
        return ()
    text = sanitize(", ".join(urls))
    title = f"set the peer URLs of {sanitize(node.name)} to {text}"
    call = f"Cluster.MemberUpdate(peerURLs=[{text}])"
    return (Step("member.update-sole", {"node": node.name, "peer_urls": list(urls)}, title, call),)


def peer_urls(provider: Provider, row: EndpointRow | None, node: Node) -> tuple[str, ...]:
    """Return the current peer URLs of the member on a node. Raises UsageError if they are unknown."""
    urls = node.peer_urls
    if row is not None and row.member is not None:
        urls = new_peer_urls(provider, node, row.member.peer_urls) or row.member.peer_urls
    if not urls:
        raise UsageError(f"{sanitize(node.name)}: its peer URL is not known", "start it, or configure it")
    return urls


def dry_run_step(provider: Provider) -> tuple[Step, ...]:
    """Return a dry run step if the provider supports one. Raises ProviderError if it cannot restore."""
    if not isinstance(provider, Orchestrated):
        return ()
    call = provider.describe_dry_run()
    return (Step(verb="restore.rehearse", args={}, title="dry run of the restore", call=call),)


def stop_steps(provider: Provider, pairs: Sequence[Pair], *, healthy: bool = True) -> tuple[Step, ...]:
    """Return the steps that stop all running nodes: the leader last, or all with one orchestrator call.

    Args:
        healthy: whether the undo waits for healthy members. Use False if there is no quorum.
    """
    if isinstance(provider, Orchestrated):
        # This also stops failed nodes, which would otherwise be restarted. The undo waits only for the nodes
        # that were running.
        ran = [node.name for _, node in pairs if not node.run_state.has_ended]
        return (nodes.stop_all_step(provider, "nodes-stopped", _start_all_step(provider, ran)),)
    running = [pair for pair in pairs if not pair[1].run_state.has_ended or pair[1].is_restarting]
    running.sort(key=lambda pair: pair[0] is not None and pair[0].state is State.LEADER)
    return tuple(
        replace(
            nodes.stop_step(provider, row, node, ()),
            # A node in a crash loop would fail to start again, and with it the whole undo.
            undo=None if node.is_restarting else nodes.start_step(provider, row, node, wait=healthy),
        )
        for row, node in running
    )


def _start_all_step(provider: Orchestrated, names: Sequence[str]) -> Step:
    """Return the step that starts all nodes with one call and waits until the named nodes are running."""
    return replace(nodes.start_all_step(provider), verify=Check("nodes-run", {"nodes": list(names)}))


def start_steps(provider: Provider, pairs: Sequence[Pair], token: str) -> tuple[Step, ...]:
    """Return the steps that start the restored nodes; undoing them stops the nodes."""
    if isinstance(provider, Orchestrated):
        start = _start_all_step(provider, [node.name for _, node in pairs])
        return (replace(start, undo=nodes.stop_all_step(provider, "nodes-stopped", None)),)
    return tuple(_start_step(provider, *pair, token) for pair in pairs)


def _start_step(provider: Provider, row: EndpointRow | None, node: Node, token: str) -> Step:
    start = nodes.start_step(provider, row, node, wait=False, guard=False)
    # `start.call` still shows the old command, because the node only gets its new token in the restore.
    call = f"as restored, with --initial-cluster-token {token}: {start.call}"
    return replace(start, call=call, undo=nodes.bare_stop(row, node))


def archive_step(provider: Provider, node: Node, archive_id: str, undo: bool = True) -> Step:
    """Return the step that archives the data of a node.

    Args:
        undo: whether to add an undo that moves the data back.
    """
    args = {"node": node.name, "shelf": archive_id}
    back = Step(
        verb="data.unshelve",
        args=args,
        title=f"unarchive the data of {sanitize(node.name)}",
        call=managed(provider).describe_unarchive(node.name, archive_id),
    )
    return Step(
        verb="data.shelve",
        args=args,
        title=f"archive the data of {sanitize(node.name)}",
        call=managed(provider).describe_archive(node.name, archive_id),
        guards=(Check("node-stopped", {"node": node.name}),),
        undo=back if undo else None,
    )


# -- a new cluster from one snapshot -----------------------------------------------------------


@dataclass(frozen=True, slots=True)
class ClusterRebuild:
    """The steps that create a new cluster on all nodes from a snapshot."""

    steps: tuple[Step, ...]
    founds: int
    """ID of the new cluster."""


def rebuild(
    request: Request,
    pairs: tuple[Pair, ...],
    path: Path,
    token: str,
    bump: int,
    stopped: tuple[Step, ...] = (),
) -> ClusterRebuild:
    """Return the steps that stop all nodes, archive their data, restore the snapshot on each and start them.

    Raises UsageError, ProviderError, or GuardRefused if a data disk is not mounted.

    Args:
        path: path of the snapshot.
        token: the new ``--initial-cluster-token``.
        bump: number of revisions to add.
        stopped: additional steps to run once all nodes are stopped.
    """
    provider, urls = (
        request.provider,
        {node.name: peer_urls(request.provider, row, node) for row, node in pairs},
    )
    for refusal in unmounted(provider, list(urls)).values():
        raise refusal
    founds = cluster_id(member_id(node_urls, token) for node_urls in urls.values())
    members = {name: ",".join(node_urls) for name, node_urls in urls.items()}
    healthy = Check(NEW_CLUSTER, {"cluster_id": founds, "members": len(pairs)})
    timeout = PODS_HEALTHY_TIMEOUT if isinstance(provider, Orchestrated) else HEALTHY_TIMEOUT
    steps = (
        *stop_steps(provider, pairs),
        *stopped,
        *(archive_step(provider, node, request.plan_id) for _, node in pairs),
        *(_restore_step(request, node, path, members, token, bump) for _, node in pairs),
        *start_steps(provider, pairs, token),
        wait_step(f"wait until the new cluster {founds:x} is healthy", healthy, timeout),
        CLEAR_ALARMS,
    )
    return ClusterRebuild(steps, founds)


def staged(steps: Sequence[Step]) -> tuple[Step, ...]:
    """Return the steps of a rebuild on hosts, with the slow part of each restore before the first stop."""
    restores = [step for step in steps if step.verb == "node.restore"]
    rest = (replace(step, args={**step.args, "staged": True}) if step in restores else step for step in steps)
    return (*map(_stage_step, restores), *rest)


def _stage_step(restore: Step) -> Step:
    node, name = {"node": restore.args["node"]}, sanitize(restore.args["node"])
    undo = Step("restore.unstage", node, f"delete the prepared data on {name}", "rm -r DATA_DIR.etcdtui-part")
    call = f"upload the snapshot and run the restore command of {name} in advance, into DATA_DIR.etcdtui-part"
    return Step("restore.stage", restore.args, f"prepare the restored data on {name}", call, undo=undo)


def _restore_step(
    request: Request, node: Node, path: Path, members: dict[str, str], token: str, bump: int
) -> Step:
    args = {
        "node": node.name,
        "snapshot": str(path),
        "initial_cluster": members,
        "token": token,
        "bump": bump,
    }
    provider = managed(request.provider)
    return Step(
        verb="node.restore",
        args=args,
        title=f"restore the snapshot on {sanitize(node.name)}",
        call=provider.describe_restore(node.name, str(path), members, token),
        guards=(Check("node-stopped", {"node": node.name}),),
        undo=archive_step(request.provider, node, f"{request.plan_id}-restored", undo=False),
    )
