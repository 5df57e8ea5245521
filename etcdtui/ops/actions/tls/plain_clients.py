"""The precondition that keeps plain HTTP on while clients use it."""

from collections.abc import Iterable
from functools import partial
from urllib.parse import urlsplit

from etcdtui.errors import NodeError
from etcdtui.model.observed.connections import WATCH_PERIOD
from etcdtui.model.settings.urls import is_plain, with_tls
from etcdtui.model.state.advertised import parse_ip
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.actions.settings.new_settings import read_settings
from etcdtui.ops.actions.tls.members import CLIENT_LISTENERS, PING, pings_clients, urls_of
from etcdtui.ops.arguments.tls import NoPlainClients
from etcdtui.ops.engine.answers import Lift, Pass, Refusal
from etcdtui.ops.engine.preconditions import Answers, Facts, required
from etcdtui.providers.capabilities import on_hosts
from etcdtui.tasks import parallel

MAX_LISTED = 12

_Clients = list[tuple[str, bool | None]]
"""The label of each connection's client, and whether it uses TLS."""


def check_no_plain_clients(facts: Facts) -> Answers:
    """Refuse while a client uses plain HTTP, or if that cannot be ruled out."""
    if facts.is_diagnosis:
        return

    nodes = facts.arguments(NoPlainClients).nodes
    results = parallel("clients", lambda node: attempt(partial(_clients_of, facts, node)), nodes)
    unread = [result for result in results if isinstance(result, Unknown)]
    clients = [client for result in results if not isinstance(result, Unknown) for client in result]
    plain = dict.fromkeys(label for label, uses_tls in clients if uses_tls is False)
    idle = dict.fromkeys(label for label, uses_tls in clients if uses_tls is None and label not in plain)

    if plain:
        text = f"these clients still use plain HTTP, and would be locked out: {_listed(plain)}"
        yield Refusal(f"{text}; first move them to TLS", Lift.WAIVER, subjects=tuple(plain))
    if idle:
        text = f"these clients are idle, and may still use plain HTTP: {_listed(idle)}"
        yield Refusal(f"{text}; first check their settings", Lift.WAIVER, subjects=tuple(idle))
    for unknown in unread:
        yield required(Unknown(f"whether clients still use plain HTTP ({unknown.reason})"))
    if not (plain or idle or unread):
        yield Pass(f"no client has used plain HTTP for {WATCH_PERIOD} s")


def _listed(labels: Iterable[str]) -> str:
    names = sorted(labels)
    more = f" and {len(names) - MAX_LISTED} more" if len(names) > MAX_LISTED else ""
    return ", ".join(sanitize(name, 120) for name in names[:MAX_LISTED]) + more


def _clients_of(facts: Facts, name: str) -> _Clients:
    if (node := facts.state.node(name)) is None:
        raise NodeError(f"{name}: its host was not read")
    if node.run_state.has_ended:
        # A resumed plan may find its node stopped.
        return []

    settings = read_settings(facts.provider, name)
    if not settings.is_complete:
        raise NodeError(f"{name}: some of etcd's settings are unknown")
    listeners = urls_of(settings, *CLIENT_LISTENERS)
    if not (plain := list(filter(is_plain, listeners))):
        return []

    running = facts.provider.inspector.running_settings(name) or {}
    is_pinged = pings_clients(running.get(PING))
    ports = {urlsplit(url).port or 0 for url in plain}
    clients = []
    for connection in on_hosts(facts.provider).client_connections(name, ports, WATCH_PERIOD):
        listener = next((url for url in plain if accepts(url, *connection.server)), None)
        # etcd's JSON gateway is a client of its own process.
        if listener is not None and (not connection.pid or connection.pid != node.pid):
            uses_tls = with_tls(listener) in listeners and connection.uses_tls(is_pinged=is_pinged)
            clients.append((connection.label + _origin(connection.address, name), uses_tls))
    return clients


def _origin(address: str, node: str) -> str:
    ip = parse_ip(address)
    return f" on {node}" if ip and ip.is_loopback else ""


def accepts(listener: str, address: str, port: int) -> bool:
    """Return whether a connection is for this listener. Another etcd may have the port at another address."""
    parts = urlsplit(listener)
    own = parse_ip(parts.hostname or "0.0.0.0")  # noqa: S104  # etcd's meaning of an empty host
    target = parse_ip(address)
    if parts.port != port or target is None:
        return False
    # The only name that etcd listens on is localhost.
    return target.is_loopback if own is None else own.is_unspecified or own == target
