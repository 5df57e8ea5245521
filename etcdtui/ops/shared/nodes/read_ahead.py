"""The reads that the checks of an action will ask for, so that they can run at once.

These lists only save time. A read that is missing here happens when its check asks for it.
"""

from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager, nullcontext
from functools import partial

from etcdtui.model.cluster import ClusterState, Node, RunState
from etcdtui.ops.arguments.nodes import StartNode
from etcdtui.ops.engine.plan import Plan
from etcdtui.providers.base import Provider
from etcdtui.providers.moment import is_sharing, one_moment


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


def _on_each(
    nodes: Sequence[Node], subject: str, read: Callable[[str], object] | None
) -> dict[str, Callable[[], object]]:
    reads: dict[str, Callable[[], object]] = {}
    for node in nodes:
        if read is not None and node.run_state is not RunState.UNKNOWN:
            reads[f"the {subject} of {node.name}"] = partial(read, node.name)
    return reads
