"""Establishes whether pods that start without a leader have the data that they used last.

A PVC that was recreated from a volume snapshot has its old name and a valid log, so only its UID and the last
sighting of its member show the difference.
"""

from collections.abc import Iterator, Mapping

from etcdtui.model.cluster import ClusterState, Node
from etcdtui.model.text import name_list
from etcdtui.model.unknown import Unknown, split
from etcdtui.ops.arguments.nodes import DataIsOlder, StartAll
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.assurances import Assurance, Stake
from etcdtui.ops.engine.node_data import read_data
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.engine.records.last_seen import LastSeen, last_seen
from etcdtui.ops.engine.stakes import nodes_at_stake
from etcdtui.ops.shared.nodes.data_checks import quorum_to_elect
from etcdtui.ops.shared.nodes.remaining_steps import voter_data
from etcdtui.providers.offline.data_dir import StoredData, find_gap
from etcdtui.providers.offline.raft_log import started_before


def check_volumes_used_last(facts: Facts) -> Answers:
    """Assure each start of a pod, and refuse to start all pods on data that has gone back."""
    plan = facts.plan
    state = facts.state
    if facts.provider.orchestration is None or state.leader_id is not None or not facts.may_read_data:
        return
    if plan.rebuilds or plan.is_mid_rebuild:
        return

    names = nodes_at_stake(facts.steps, Stake.START, state)
    if any(isinstance(step.args, StartAll) for step in facts.steps):
        held = facts.reader(voter_data)
        yield from _check_not_rolled_back(state, held)
    else:
        # The planner has refused older data for a single pod.
        held, _ = split(read_data(facts.provider, names))

    for node in state.nodes:
        if node.name in names:
            yield Assurance(Stake.START, node.name, _basis(state, node, held.get(node.name)))


def _basis(state: ClusterState, node: Node, data: StoredData | None) -> str | Unknown:
    if data is None:
        return Unknown("the data could not be read, and may be an old copy")
    if data.empty:
        return Unknown("there is no data to start with")

    last = _sighting(state, data)
    if last is not None and data.raft_index < last.raft_index:
        return Unknown("the data is older than the member was when it was last seen")
    if last is None or not last.volume_uid or not node.volume_uid:
        return Unknown("there is no record of the PVC that was used last")
    if node.volume_uid != last.volume_uid:
        return Unknown("the PVC has been replaced since the member was last seen")
    return "the PVC is the one that was used last, and its data has not gone back"


def _sighting(state: ClusterState, data: StoredData) -> LastSeen | None:
    """Return the record of a member, unless its cluster has been created again since, with the same IDs."""
    last = last_seen(data.cluster_id, state).get(data.member_id)
    if last is None or not (data.start.founded and last.seen_at) or data.clock_offset is None:
        return last
    return last if started_before(data.start.founded, last.seen_at, data.clock_offset) else None


def _check_not_rolled_back(state: ClusterState, held: Mapping[str, StoredData]) -> Iterator[Refusal]:
    """A comparison among the pods finds nothing if all of their volumes have gone back."""
    quorum = quorum_to_elect(state)
    if state.data_loss is not None or find_gap(held, quorum) is not None:
        return

    older = {
        name: last
        for name, data in held.items()
        if not data.empty and (last := _sighting(state, data)) and data.raft_index < last.raft_index
    }
    if len(older) < quorum:
        return

    name = max(older, key=lambda name: older[name].raft_index)
    reason = (
        f"the data of {name_list(older)} has gone back: {name} has raft index {held[name].raft_index}, "
        f"but had {older[name].raft_index} at {older[name].when}; bring back the volumes that were used last"
    )
    yield Refusal(reason, Lift.DATA_LOSS, check=DataIsOlder.name)
