"""The reads that the checks of an action will ask for, so that they can run at once.

These lists only save time. A read that is missing here happens when its check asks for it.
"""

import threading
from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager, nullcontext
from functools import partial

from etcdtui.model.cluster import ClusterState, EndpointRow, Node, RunState
from etcdtui.ops.arguments.nodes import StartNode
from etcdtui.ops.engine.action import Action, Reads
from etcdtui.ops.engine.plan import Plan
from etcdtui.providers.base import Provider
from etcdtui.providers.moment import is_sharing, one_moment
from etcdtui.providers.progress import report_progress
from etcdtui.providers.tools import Work


def moment_of_review(
    action: Action, provider: Provider, state: ClusterState, row: EndpointRow | None
) -> AbstractContextManager[None]:
    """Return the context in which to plan an action. It reports the reads that are still running."""
    node = row.node if row is not None else None
    if node is not None and provider.orchestration is not None and action.reads_pod_ahead:
        pod = _on_each([node], "pod", provider.inspector.dependents)
        # With `responds`, this reads only the volume's objects.
        volume = _on_each([node], "volume", partial(provider.orchestration.machines.obstacle, responds=True))
        return one_moment((pod | volume).values())
    if provider.host_access is None or action.read_ahead is None:
        return nullcontext()

    reads = action.read_ahead(provider, state, node)
    if reads is None:
        return nullcontext()

    reads |= _on_each(state.nodes, "dependents", provider.inspector.dependents)
    return one_moment(_reporting(reads))


def reads_for_start(provider: Provider, state: ClusterState, node: Node | None) -> Reads | None:
    if node is None or not node.run_state.has_ended:
        return None
    settings = _on_each([node], "settings", provider.inspector.next_settings)
    return settings | _on_each(state.nodes, "data", provider.inspector.inspect_data)


def reads_for_stop(provider: Provider, state: ClusterState, node: Node | None) -> Reads | None:
    ask = provider.inspector.comebacks
    if node is None or not node.run_state.has_process or ask is None:
        return None
    return _on_each([node], "data in use", lambda name: ask([name], state))


def reads_for_restart(provider: Provider, state: ClusterState, node: Node | None) -> Reads | None:
    if node is None or not node.run_state.has_process:
        return None
    settings = _on_each(state.nodes, "settings", provider.inspector.node_config)
    data = _on_each([node], "data", provider.inspector.inspect_data)
    return settings | data | (reads_for_stop(provider, state, node) or {})


def reads_for_restore(provider: Provider, state: ClusterState, _node: Node | None) -> Reads | None:
    """These run while the planner verifies the snapshot."""
    if provider.host_access is None or provider.data is None:
        return None
    reads = _on_each(state.nodes, "restore tool", provider.data.can_bump)
    missing_tools = partial(provider.host_access.missing_tools, work=[Work.DATA])
    return reads | _on_each(state.nodes, "tools", missing_tools)


def moment_of_start(provider: Provider, state: ClusterState, name: str) -> AbstractContextManager[None]:
    """Read a node's data and settings at once. The settings of an only member are not checked."""
    if is_sharing():
        # The runner has begun the moment.
        return nullcontext()

    node = state.node(name)
    if node is None or not node.run_state.has_ended:
        return nullcontext()
    if provider.orchestration is not None:
        return one_moment(_on_each([node], "data", provider.inspector.inspect_in_place).values())
    if provider.host_access is None or len(state.nodes) == 1:
        return nullcontext()

    reads = _on_each([node], "settings", provider.inspector.next_settings)
    reads |= _on_each([node], "data", provider.inspector.inspect_data)
    return one_moment(reads.values())


def moment_of_first_step(provider: Provider, state: ClusterState, plan: Plan) -> AbstractContextManager[None]:
    """If a plan begins with a start, read the node while the guards poll. Call it with the locks held."""
    if plan.steps and isinstance(plan.steps[0].args, StartNode):
        return moment_of_start(provider, state, plan.steps[0].node)
    return nullcontext()


def _on_each(nodes: Sequence[Node], subject: str, read: Callable[[str], object] | None) -> Reads:
    reads: Reads = {}
    for node in nodes:
        if read is not None and node.run_state is not RunState.UNKNOWN:
            reads[f"the {subject} of {node.name}"] = partial(read, node.name)
    return reads


def _reporting(reads: Reads) -> list[Callable[[], None]]:
    running = list(reads)
    in_order = threading.Lock()

    def run(description: str) -> None:
        try:
            reads[description]()
        finally:
            with in_order:
                running.remove(description)
                report_progress(f"reading {running[0]}" if running else "checking")

    return [partial(run, description) for description in reads]
