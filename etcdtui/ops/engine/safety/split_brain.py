"""Stops a pod that a plan has started if it runs another cluster. Its Service would send writes to it."""

from collections import Counter
from collections.abc import Iterator, Sequence

from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.nodes import StartAll
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.providers.base import Provider
from etcdtui.providers.orchestrated import orchestrated


def stop_foreign_nodes(provider: Provider, plan: Plan, executed: int, state: ClusterState) -> str:
    """Stop the started nodes that report another cluster ID. Return the failure message, or an empty string.

    Args:
        executed: the number of steps that have been executed.
    """
    ids = {row.node.name: s.cluster_id for row in state.rows if row.node and (s := row.reading.answer)}
    counts = Counter(filter(None, ids.values()))
    if len(counts) < 2 or provider.orchestration is None:
        return ""
    # A plan that was made while all pods were down has no cluster ID.
    majority = (cluster for cluster, count in counts.items() if 2 * count > len(state.nodes))
    expected = next(
        (cluster for cluster in (plan.new_cluster_id, plan.cluster_id, *majority) if cluster in counts), None
    )
    started = set(_started_nodes(plan.steps[:executed], state))
    return "; ".join(
        f"{sanitize(node)} reports cluster ID {cluster:x} instead of {expected:x}: {_stop(provider, node)}"
        for node, cluster in ids.items()
        if expected and node in started and cluster not in (0, expected)
    )


def _started_nodes(steps: Sequence[Step], state: ClusterState) -> Iterator[str | None]:
    for step in steps:
        if isinstance(step.args, StartAll):
            yield from (node.name for node in state.nodes)
        elif step.has(Trait.STARTS | Trait.RESTARTS | Trait.MAY_RESTART):
            yield step.node
        elif step.verify is not None and step.verify.has(Trait.AWAITS_JOIN):
            yield getattr(step.verify, "node", None)


def _stop(provider: Provider, node: str) -> str:
    try:
        result = orchestrated(provider).pods.quarantine_node(node)
    except EtcdtuiError as error:
        return f"it may still serve clients, so stop it manually now ({sanitize(str(error))})"
    return f"{sanitize(result)}; check its start settings and its data, then make a new plan"
