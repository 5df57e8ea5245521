"""The hint on the demo's second line that suggests what to try while the cluster is healthy."""

from __future__ import annotations

from collections.abc import Callable

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.ui.spans import Line, Span

KILL, START = "kill-node", "start-node"


def tour(snapshot: ClusterState, selected: EndpointRow | None, key_of: Callable[[str], str]) -> Line:
    """Return the next hint; empty if there is no leader or the kill and start actions have no keys.

    Args:
        key_of: returns the key of an action by its ID, or a fallback key if the action has none.
    """
    leader, other = snapshot.leader_row, key_of("")
    if leader is None or other in (key_of(KILL), key_of(START)):
        return ()
    kill, start = (
        Span(key_of(KILL), "key", f"app.perform('{KILL}','{leader.key}')"),
        Span(key_of(START), "key"),
    )
    if selected is not None and selected.key == leader.key:
        return (kill, Span(" kills the leader, "), start, Span(" starts it again"))
    return (Span("select the leader: "), kill, Span(" kills it, "), start, Span(" starts it again"))
