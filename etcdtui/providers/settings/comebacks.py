"""Reads the facts for `Inspector.comebacks` on hosts and in local clusters, all at once."""

from collections.abc import Mapping, Sequence
from functools import partial

from etcdtui.model.cluster import ClusterState, EndpointRow, RunState
from etcdtui.model.observed.facts import Role
from etcdtui.model.observed.mounts import NodeStorage
from etcdtui.model.state.comeback import Comeback
from etcdtui.model.state.host_comeback import STOPPED, host_comeback
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.providers.base import Provider
from etcdtui.providers.settings.facts import READ_TIMEOUT, read_file_facts, tls_urls


def read_comebacks(provider: Provider, names: Sequence[str], state: ClusterState) -> Mapping[str, Comeback]:
    start_obstacle = provider.inspector.start_obstacle or (lambda _: "")
    storage = provider.inspector.node_storage or (lambda _: NodeStorage())

    answers: dict[str, Comeback] = {}
    running: dict[str, EndpointRow] = {}
    for name in names:
        node = state.node(name)
        row = state.row_of_node(name)
        if node is None or node.unreachable or node.run_state is RunState.UNKNOWN:
            answers[name] = Comeback(Unknown("the state of its node is unknown"))
        elif node.run_state.has_ended:
            answers[name] = STOPPED
        elif row is None:
            answers[name] = Comeback(Unknown("its etcd is no known member"))
        else:
            running[name] = row
    if not running:
        return answers

    timeout = state.scaled(READ_TIMEOUT)
    overdue = Unknown(f"no answer within {timeout:g} s", has_failed=True)
    services: dict[str, str | Unknown] = dict.fromkeys(running, overdue)
    storages: dict[str, NodeStorage | Unknown] = dict.fromkeys(running, overdue)

    def read_service(name: str) -> None:
        services[name] = attempt(partial(start_obstacle, name))

    def read_storage(name: str) -> None:
        storages[name] = attempt(partial(storage, name))

    beside = [partial(read, name) for name in running for read in (read_service, read_storage)]
    facts = read_file_facts(provider, state, _with_peers(state, list(running.values())), timeout, beside)
    for name, row in running.items():
        answers[name] = host_comeback(state, facts, row, storages[name], services[name])
    return answers


def _with_peers(state: ClusterState, rows: Sequence[EndpointRow]) -> list[EndpointRow]:
    """With TLS between the members, a node also needs the certificates of those that it reconnects to."""
    if not any(tls_urls(row)[Role.PEER] for row in rows):
        return list(rows)
    reachable = (row for row in state.rows if row.member and row.node and not row.node.unreachable)
    peers = (row for row in reachable if row.reading.answered)
    return list({row.name: row for row in (*peers, *rows)}.values())
