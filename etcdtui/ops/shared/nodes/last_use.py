"""The precondition that a node starts on the data that it used last.

A log or a unit shows only that a directory was used once. A leader has all writes, so the hosts are searched
thoroughly only while there is none.
"""

from collections.abc import Collection, Mapping, Sequence
from itertools import takewhile
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState, Node, RunState
from etcdtui.model.observed.mounts import MissingMount, mount_step
from etcdtui.model.state.quorum import quorum_of
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.model.waivers import Risk
from etcdtui.ops.arguments.backups import SaveStoppedNode
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.nodes import StartNode
from etcdtui.ops.arguments.recovery import CopyData, RestoreNode
from etcdtui.ops.engine.answers import Refusal, refusal_of
from etcdtui.ops.engine.assurances import Assurance, Stake
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.engine.preconditions import Answers, Facts, optional
from etcdtui.ops.engine.stakes import nodes_at_stake
from etcdtui.ops.shared.copies.logs import has_same_log
from etcdtui.ops.shared.nodes.data_checks import quorum_to_elect
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.parts.hosts import HostAccess, LastUse, Origin
from etcdtui.suggestions import Command, Option
from etcdtui.tasks import parallel

ONLY_DIRECTORY = "each node has only one data directory"
NOTHING_NEWER = "no newer data was found, and no disk is missing"
QUORUM_IS_CERTAIN = "a quorum starts on the data that it used last"


class Doubt(NamedTuple):
    """The reason why a node's data may not be the last that its member has used."""

    reason: str
    remedy: str = ""
    """Empty if the doubt only rules out a promise. Nothing on the host then speaks against the data."""


def check_last_use(facts: Facts) -> Answers:
    """Assure the nodes that start on their last data, and refuse if one may not."""
    provider = facts.provider
    state = facts.state
    if (hosts := provider.host_access) is None:
        is_local = provider.orchestration is None and not provider.observer.is_remote
        if is_local and provider.inspector.inspect_data is not None:
            started = nodes_at_stake(facts.steps, Stake.START, state)
            yield from (Assurance(Stake.START, name, ONLY_DIRECTORY) for name in started)
        return

    source = next(
        (step.node for step in facts.steps if isinstance(step.args, (CopyData, SaveStoppedNode))), ""
    )
    if source and not (facts.plan.mode.continues and facts.plan.is_mid_rebuild):
        yield from _check_recovery(facts, hosts, source)
    elif gets_other_data(facts.plan) or facts.plan.has(Trait.REPLACES_DATA) or facts.plan.creates_cluster:
        return
    elif state.leader_id is not None or facts.is_diagnosis:
        yield from _check_nearby(facts, hosts, _starting(facts))
    elif starting := _starting(facts):
        yield from _check_election(facts, hosts, starting)


def gets_other_data(plan: Plan) -> bool:
    is_restore = any(isinstance(step.args, RestoreNode) for step in plan.steps)
    return plan.has(Trait.JOINS) or is_restore or (plan.mode.continues and plan.is_mid_rebuild)


def _starting(facts: Facts) -> list[Node]:
    """Return the nodes that the steps start, except those that already run on their data and restart."""
    started = {step.node for step in facts.steps if isinstance(step.args, StartNode)}
    stopped = {step.node for step in facts.steps if step.has(Trait.STOPS)}
    nodes = (node for node in facts.state.nodes if node.name in started)
    return [node for node in nodes if not (node.name in stopped and node.run_state.has_process)]


def _search(hosts: HostAccess, nodes: Sequence[Node], *, is_thorough: bool) -> dict[str, LastUse]:
    uses = parallel("traces", lambda node: hosts.last_use(node.name, is_thorough=is_thorough), nodes)
    return {node.name: use for node, use in zip(nodes, uses, strict=True)}


def _check_nearby(facts: Facts, hosts: HostAccess, starting: Sequence[Node]) -> Answers:
    """A manually started member must not return on an old copy, on which it crashes or forgets its votes."""
    nodes = [node for node in starting if node.remembered_at is not None]
    surveyed = {name: survey.nearby_use for name, survey in facts.request.surveys.items()}
    uses = {name: use for name, use in surveyed.items() if isinstance(use, LastUse)}
    uses |= _search(hosts, [node for node in nodes if node.name not in uses], is_thorough=False)
    for node in nodes:
        use = uses[node.name]
        if newer := _newer_data(node, use):
            yield _refuse_older(node, use, newer)
        elif use.unread is not None and (use.unread.has_failed or facts.state.leader_id is None):
            yield _refuse_doubt(node, _failed_search(use.unread))
        elif use.unread is not None:
            yield optional(use.unread.about(f"whether {node.name} has newer data elsewhere"))


def _check_election(facts: Facts, hosts: HostAccess, starting: Sequence[Node]) -> Answers:
    """The voters that already wait for a quorum take part too, perhaps on an old copy since their boot."""
    state = facts.state
    waiting = [node for node in state.nodes if node.run_state.has_process and _may_vote(state, node)]
    nodes = [*starting, *(node for node in waiting if node not in starting)]
    uses = _search(hosts, nodes, is_thorough=True)

    doubts: dict[str, Doubt] = {}
    older = set()
    for node in nodes:
        use = uses[node.name]
        if newer := _newer_data(node, use):
            # It may have continued as a cluster of its own, so a quorum of the others does not help.
            yield _refuse_older(node, use, newer)
            older.add(node.name)
            doubts[node.name] = Doubt(f"{newer.path} is newer")
        elif doubt := _doubt(node, use):
            doubts[node.name] = doubt

    certain = [node.name for node in nodes if node.name not in doubts and _may_vote(state, node)]
    if doubts and not older and _elects_complete_leader(facts, uses, certain):
        yield from (Assurance(Stake.START, node.name, QUORUM_IS_CERTAIN) for node in starting)
        return

    for node in nodes:
        if (doubt := doubts.get(node.name)) and doubt.remedy:
            yield _refuse_doubt(node, doubt)

    others = [name for name in doubts if all(node.name != name for node in starting)]
    for node in starting:
        basis: str | Unknown = NOTHING_NEWER
        if node.name in doubts:
            basis = Unknown(doubts[node.name].reason)
        elif others:
            basis = Unknown(f"{name_list(others)} may run on old data ({doubts[others[0]].reason})")
        yield Assurance(Stake.START, node.name, basis)


def _may_vote(state: ClusterState, node: Node) -> bool:
    row = state.row_of_node(node.name)
    return not state.members_known or (row is not None and row.is_voter)


def _elects_complete_leader(facts: Facts, uses: Mapping[str, LastUse], certain: Collection[str]) -> bool:
    """Return whether the certain voters have all writes, and no node with fewer can win the election."""
    held = {name: use.own for name, use in uses.items() if use.own is not None and not use.own.empty}
    witnesses = [held[name] for name in certain if name in held]
    quorum = max([quorum_to_elect(facts.state), *(quorum_of(data.members) for data in witnesses)])
    if len(witnesses) < quorum:
        return False

    # A plan can wait for a leader before it starts the rest.
    first = {step.node for step in takewhile(lambda step: isinstance(step.args, StartNode), facts.steps)}
    first |= {node.name for node in facts.state.nodes if node.run_state.has_process}
    electorate = first & uses.keys() if len(first & uses.keys()) >= quorum else set(uses)

    best = max(data.progress for data in witnesses)
    behind = [name for name in electorate if name not in held or held[name].progress < best]
    return len(behind) < quorum


def _check_recovery(facts: Facts, hosts: HostAccess, source: str) -> Answers:
    """The whole cluster continues from one directory, so no host may have a newer one."""
    nodes = [
        node for node in facts.state.nodes if node.name == source or node.run_state is not RunState.UNKNOWN
    ]
    if facts.is_diagnosis:
        yield from _check_nearby(facts, hosts, [node for node in nodes if node.name == source])
        return

    uses = _search(hosts, nodes, is_thorough=True)
    kept = uses[source].own if source in uses else None
    for node in nodes:
        use = uses[node.name]
        newer = _newer_data(node, use)
        if newer and node.name != source and kept is not None:
            newer = newer if _is_newer(newer, kept) else None
        if newer:
            yield _refuse_older(node, use, newer)
        elif node.name == source and (doubt := _doubt(node, use)) and doubt.remedy:
            yield _refuse_doubt(node, doubt)


# -- one node ------------------------------------------------------------------------------


def _newer_data(node: Node, use: LastUse) -> StoredData | None:
    """Return the last written directory that is this member's, and has writes that the node's data lacks."""
    if (own := use.own) is None:
        return None

    newer = []
    for other in use.other_data:
        is_same_member = (other.cluster_id, other.member_id) == (own.cluster_id, own.member_id)
        has_its_url = not set(node.peer_urls).isdisjoint(dict(other.peers).get(other.member_id, ()))
        # Unrelated containers have the same URLs, each in its own network.
        is_successor = (is_same_member or has_its_url) and not node.container
        is_copy = is_same_member and _share_log(other, own)
        if (is_copy or is_successor) and _is_newer(other, own):
            newer.append(other)
    return max(newer, key=lambda data: (data.progress, data.modified), default=None)


def _share_log(other: StoredData, own: StoredData) -> bool:
    """A restore can repeat the IDs. The log from before it is longer, and may no longer show its start."""
    return has_same_log(other, own) and (other.start.is_restored or not own.start.is_restored)


def _is_newer(other: StoredData, own: StoredData) -> bool:
    """Return whether a directory is neither a backup nor a restore that never ran."""
    if _share_log(other, own):
        # An old copy that was started by mistake has a higher term, but fewer entries.
        return other.progress > own.progress or other.committed > own.raft_index
    # No leader exists in term 1.
    has_served = other.has_writes and other.raft_term > 1
    return has_served and other.modified > own.modified


def _doubt(node: Node, use: LastUse) -> Doubt | None:
    """A sign against the data needs consent. A gap in the search does if nothing else points to the data."""
    is_service = use.origin is Origin.SERVICE
    if use.unread is not None:
        is_expected = (is_service or node.run_state.has_process) and not use.unread.has_failed
        return Doubt(use.unread.reason) if is_expected else _failed_search(use.unread)

    if use.own_mounts:
        return Doubt(_not_mounted(use.own_mounts), mount_step(node.name, use.own_mounts))
    if use.later_run:
        return Doubt(use.later_run, "mount or repair that data first")
    if use.missing_disks and not is_service:
        return Doubt(_not_mounted(use.missing_disks), mount_step(node.name, use.missing_disks))
    if use.missing_disks:
        return Doubt(_not_mounted(use.missing_disks))

    if use.cut:
        cut = f"the search for newer data was cut short: {use.cut}"
        longer = "search with a higher --timeout"
        if use.origin is Origin.SEARCH:
            return Doubt(cut, f"{longer}, or name the data with {Option('data_dir', command='start')}")
        if use.origin is Origin.DISABLED_UNIT:
            return Doubt(f"its unit is disabled, and {cut}", f"{longer}, or enable the unit")
        return Doubt(cut)
    return Doubt("only root can search all directories for newer data") if use.lacks_root else None


def _failed_search(error: Unknown) -> Doubt:
    return Doubt(f"the search for newer data has failed: {error.reason}", "check the host, and try again")


def _not_mounted(mounts: Sequence[MissingMount]) -> str:
    places = " and ".join(f"{mount.point} ({mount.declared_in})" for mount in mounts)
    return f"{places} {'is' if len(mounts) == 1 else 'are'} not mounted"


def _refuse_doubt(node: Node, doubt: Doubt) -> Refusal:
    text = f"{node.name} may have newer data than {node.data_dir or 'its directory'}: {doubt.reason}"
    return refusal_of(Risk.DATA_LOSS, f"{sanitize(text, 600)}; {doubt.remedy}", subjects=[node.name])


def _refuse_older(node: Node, use: LastUse, newer: StoredData) -> Refusal:
    if use.takes_other_data and not node.run_state.has_process:
        command = Command.action("start", node.name).with_option("data_dir", newer.path)
        remedy = f"start it on that data with {command}"
    else:
        remedy = "make that its data directory first"
    own = use.own.path if use.own is not None else node.data_dir
    text = f"{node.name} has newer data in {newer.path} than in {own}"
    return refusal_of(Risk.DATA_LOSS, f"{text}: {remedy}", subjects=[node.name])
