"""Joins members, nodes and poll results into the rows of the endpoint table."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from urllib.parse import urlsplit

from etcdtui.model.cluster import ClusterState, EndpointRow, Member, Node, Reading, Route, RunState, State
from etcdtui.model.state.advertised import advertises_loopback, is_elsewhere, is_loopback, peer_hosts
from etcdtui.model.text import natural_order


def _shares(a: Iterable[str], b: Iterable[str]) -> bool:
    return not {u.rstrip("/") for u in a}.isdisjoint(u.rstrip("/") for u in b)


def _evidence(member: Member, node: Node) -> tuple[bool, bool, bool, bool]:
    """Return whether they share a peer URL, a client URL, a name and a host (strongest first)."""
    return (
        _shares(node.peer_urls, member.peer_urls),
        _shares(node.client_urls, member.client_urls),
        bool(member.name) and member.name == (node.member_name or node.name),
        _is_unread_host_of(member, node),
    )


def _is_unread_host_of(member: Member, node: Node) -> bool:
    """Return whether the peer URL leads to a host that was not read. A loopback client URL names no host."""
    if node.peer_urls or node.run_state is not RunState.UNKNOWN or not advertises_loopback(member):
        return False
    return any(
        not is_loopback(url) and urlsplit(url).hostname in peer_hosts(member) for url in node.client_urls
    )


def _ports(urls: Iterable[str]) -> set[int | None]:
    return {urlsplit(url).port for url in urls}


def _is_of_another_cluster(
    node: Node, member: Member, readings: Mapping[str, Reading], listed: set[int]
) -> bool:
    """Return whether a node belongs to another cluster although it has the same name as a member.

    That is the case if it responds with an unlisted member ID, or if all its ports differ.
    """
    statuses = [readings[url].status for url in node.client_urls if url in readings]
    if any(status is not None and status.member_id not in listed for status in statuses):
        return True
    pairs = (node.peer_urls, member.peer_urls), (node.client_urls, member.client_urls)
    return all(mine and theirs and _ports(mine).isdisjoint(_ports(theirs)) for mine, theirs in pairs)


def _runs_elsewhere(member: Member, nodes: Iterable[Node], readings: Mapping[str, Reading]) -> bool:
    """Return whether a member responds on a node with other peer URLs, as after a restore on another host."""
    for node in nodes:
        is_named = node.run_state is RunState.RUNNING and node.member_name == member.name
        if not is_named or not node.peer_urls or _shares(node.peer_urls, member.peer_urls):
            continue
        answers = (readings[url].answer for url in node.client_urls if url in readings)
        if any(answer and answer.member_id == member.id for answer in answers):
            return True
    return False


_BY_NAME = 2
"""The index of the name match in `_evidence`. It is weak, because other clusters may use the same names."""


def _nodes_of(
    members: tuple[Member, ...], nodes: tuple[Node, ...], readings: Mapping[str, Reading], listed: set[int]
) -> dict[int, Node]:
    """Return nodes by member ID; each node belongs to one member, although names may repeat."""
    out: dict[int, Node] = {}
    taken: set[str] = set()
    for rank in range(4):
        for member in members:
            if member.id in out:
                continue
            # Two nodes match if one has a copy of the other's settings. The copy cannot bind the address.
            for node in sorted(nodes, key=lambda node: (node.run_state.has_ended, node.name != member.name)):
                if node.name in taken or not _evidence(member, node)[rank]:
                    continue
                if node.run_state is not RunState.RUNNING and _runs_elsewhere(member, nodes, readings):
                    continue
                if not (rank == _BY_NAME and _is_of_another_cluster(node, member, readings, listed)):
                    out[member.id] = node
                    taken.add(node.name)
                    break
    return out


def _urls_of(
    member: Member, node: Node | None, readings: Mapping[str, Reading], listed: set[int]
) -> tuple[list[str], str]:
    """Return the URLs at which a member is polled, best first, and the reason if there are none.

    A URL at which another listed member responds is skipped even if this member advertises it. It is common
    that all members advertise ``http://localhost:2379``.
    """

    def answers_as(url: str) -> int | None:
        status = readings[url].status
        return status.member_id if status is not None else None

    client_urls = {c.rstrip("/") for c in member.client_urls}
    others = listed - {member.id}
    advertised = [u for u in readings if u.rstrip("/") in client_urls]
    urls = [u for u in advertised if answers_as(u) not in others]
    urls += [u for u in readings if answers_as(u) == member.id and u not in urls]
    if not urls and node is not None:
        urls = [u for u in node.client_urls if u in readings and answers_as(u) not in others]
    urls.sort(key=lambda u: not (readings[u].answered and answers_as(u) == member.id))
    if advertised and not urls:
        return [], f"another member answers at {advertised[0]}"
    return urls, "" if urls else "not read yet"


def members_in_order(members: Iterable[Member]) -> tuple[Member, ...]:
    """Return members in the natural order of their names, followed by those that have never started."""
    return tuple(sorted(members, key=lambda member: (not member.name, natural_order(member.name), member.id)))


def join_rows(
    members: Iterable[Member], nodes: Iterable[Node], readings: Mapping[str, Reading]
) -> tuple[EndpointRow, ...]:
    """Join members, nodes and the poll results of each URL into the table's rows.

    First come the members, sorted by name. Then come endpoints without a member, because the member list is
    not known yet or they belong to another cluster. Nodes without a member come last.
    """
    rows: list[EndpointRow] = []
    nodes = tuple(nodes)
    members = members_in_order(members)
    listed = {m.id for m in members}
    all_readings = readings
    readings = {u: r for u, r in readings.items() if r.route is Route.DIRECT}
    node_by_id = _nodes_of(members, nodes, readings, listed)
    used_endpoints: set[str] = set()
    used_nodes = {n.name for n in node_by_id.values()}
    for member in members:
        node = node_by_id.get(member.id)
        urls, reason = _urls_of(member, node, readings, listed)
        if node is None:
            free = (n for n in nodes if n.name not in used_nodes)
            node = next((n for n in free if _shares(n.client_urls, urls)), None)
        if not urls and not member.name:
            reason = "never started: it has published no client URL"
        reading = readings[urls[0]] if urls else Reading(reason=reason)
        if reading.state is State.DOWN and is_loopback(urls[0]) and is_elsewhere(member, members, readings):
            why = f"it advertises {urls[0]}, which points to this machine instead of the member's host"
            reading = replace(reading, outcome=State.UNKNOWN, reason=why)
        used_endpoints.update(urls)
        if node is not None:
            used_nodes.add(node.name)
        rows.append(EndpointRow(urls[0] if urls else "", reading, member, node))
    others = _unclaimed(nodes, all_readings, used_endpoints, used_nodes)
    if all(row.node is not None for row in others):
        others.sort(key=lambda row: (not row.endpoint, natural_order(row.name)))
    return (*rows, *others)


def unidentified_nodes(state: ClusterState) -> tuple[Node, ...]:
    """Return the nodes that could not be read, and so may belong to a member that seems to have none."""
    if all(row.node for row in state.rows if row.member):
        return ()
    unmatched = (row.node for row in state.rows if row.node and not row.member)
    return tuple(node for node in unmatched if node.run_state is RunState.UNKNOWN)


def mark_unreachable(rows: Iterable[EndpointRow], seeds: Collection[str]) -> tuple[EndpointRow, ...]:
    """Mark unresponsive members as unknown instead of down. For a cluster with a confirmed quorum.

    Args:
        seeds: the endpoints that the operator named. They are expected to respond, so they are never hidden.
    """

    def mark(row: EndpointRow) -> EndpointRow:
        stopped = row.node is not None and row.node.run_state.cannot_answer
        silent = row.state is State.DOWN or not row.endpoint
        if row.member is None or not row.member.started or stopped or not silent:
            return row
        hidden = row.endpoint not in seeds and row.node is None and row.reading.status is None
        reading = replace(
            row.reading,
            outcome=State.UNKNOWN,
            reason=f"unreachable from here: {row.reading.reason}",
            route=Route.HIDDEN if hidden else Route.DIRECT,
        )
        return replace(row, reading=reading)

    return tuple(map(mark, rows))


def _unclaimed(
    nodes: tuple[Node, ...], readings: Mapping[str, Reading], used_endpoints: set[str], used_nodes: set[str]
) -> list[EndpointRow]:
    """Return the rows of endpoints and nodes that belong to no member."""
    rows = []
    for url, reading in readings.items():
        if url in used_endpoints:
            continue
        owners = [n for n in nodes if _shares(n.client_urls, [url])]
        node = next((n for n in owners if n.name not in used_nodes), None)
        if node is not None:
            used_nodes.add(node.name)
        elif owners and not reading.answered:
            # It is a further URL of a node that has its row.
            continue
        rows.append(EndpointRow(url, reading, None, node))
    for node in nodes:
        if node.name not in used_nodes:
            reason = "no member of this cluster runs on this node"
            rows.append(EndpointRow("", Reading(reason=reason), None, node))
    return rows


def moved(row: EndpointRow | None, state: ClusterState) -> str | None:
    """Return a row's new key if it has changed, for example because its member became known."""
    if row is None or state.row_by_key(row.key) is not None:
        return None
    for new in state.rows:
        same_node = row.node is not None and new.node is not None and row.node.name == new.node.name
        if (row.endpoint and new.endpoint == row.endpoint) or same_node:
            return new.key
    return None
