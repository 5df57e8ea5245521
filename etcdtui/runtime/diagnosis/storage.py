"""Reads whether the nodes' data disks are mounted, and whether they have data."""

from collections.abc import Mapping
from dataclasses import replace
from functools import partial

from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import ClusterState, RunState
from etcdtui.model.observed.facts import ClusterFacts
from etcdtui.model.observed.mounts import NodeStorage
from etcdtui.providers.base import Provider
from etcdtui.providers.inspection import TIMEOUT
from etcdtui.tasks import run_all


def read_storage(provider: Provider, state: ClusterState) -> Mapping[str, NodeStorage]:
    """Read all reachable nodes in parallel. Never raises: see `NodeStorage.unchecked`."""
    if (node_storage := provider.inspector.node_storage) is None:
        return {}
    names = [
        node.name for node in state.nodes if not node.unreachable and node.run_state is not RunState.UNKNOWN
    ]
    timeout = state.scaled(TIMEOUT)
    storage = {name: NodeStorage(unchecked=f"{name}: no answer within {timeout:g} s") for name in names}

    def read(name: str) -> None:
        try:
            storage[name] = node_storage(name)
        except EtcdtuiError as error:
            storage[name] = NodeStorage(unchecked=error.message)

    run_all((partial(read, name) for name in names), "storage", timeout)
    # Threads that are overdue must not change the results any more.
    return dict(storage)


def with_storage(provider: Provider, state: ClusterState) -> ClusterState:
    """Add the storage to a state without facts, if a member is down or data is lost."""
    is_well = state.data_loss is None and all(row.reading.answered for row in state.rows)
    if state.facts or is_well or not (storage := read_storage(provider, state)):
        return state
    return replace(state, facts=ClusterFacts(storage=storage))
