"""Finds out whether anything compacts the store regularly."""

from collections.abc import Callable

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.kubernetes import COMPACTION_KEY
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.settings import compaction_flaw
from etcdtui.ops.engine.executors import CALL_TIMEOUT
from etcdtui.providers.base import Provider
from etcdtui.suggestions import Command

TURN_ON = Command.action(
    "settings set", settings=("auto-compaction-mode=periodic", "auto-compaction-retention=1h")
)


def nodes_without_compaction(
    provider: Provider, state: ClusterState, connect: Callable[[], EtcdReader]
) -> list[str] | None:
    """Return the voters' nodes that would not compact as the leader; None if that is unknown.

    The list is empty if Kubernetes compacts the store.
    """
    with suppress(EtcdtuiError):
        if connect().get(COMPACTION_KEY, CALL_TIMEOUT):
            return []

    nodes = [voter.node.name for voter in state.voters if voter.node is not None]
    with suppress(EtcdtuiError):
        if nodes and provider.inspector.node_config is not None:
            flaws = {node: compaction_flaw(provider.inspector.node_config(node).settings) for node in nodes}
            broken = [node for node in nodes if flaws[node]]
            if broken or None not in flaws.values():
                return broken
    return None
