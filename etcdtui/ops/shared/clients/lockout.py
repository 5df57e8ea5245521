"""Refuses changes that would lock Kubernetes' API servers or Patroni out of etcd."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import replace

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.kubernetes import KEY_PARTS, holds_kubernetes
from etcdtui.etcd.patroni import find_clusters
from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Topic, task, warning
from etcdtui.model.settings.effective import is_enabled
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.setting import Changes
from etcdtui.model.settings.values import with_changes
from etcdtui.model.state import client_access
from etcdtui.model.state.client_access import ApiClient, Obstacle
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.access import ClientsKeepAccess
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.executors import CALL_TIMEOUT
from etcdtui.ops.engine.plan import Plan, with_guard
from etcdtui.ops.engine.preconditions import Answers
from etcdtui.ops.shared.clients.restored_keys import read_restored
from etcdtui.providers.base import Provider
from etcdtui.suggestions import Command

Users = Mapping[str, Collection[str]]
"""The roles of each user."""
Lockout = tuple[ApiClient, Obstacle]


def api_clients(provider: Provider, state: ClusterState) -> list[ApiClient]:
    """Return the API servers on the reachable nodes. Raises ProviderError."""
    if provider.inspector.api_client is None:
        return []
    return [
        client
        for node in state.nodes
        if not node.unreachable and (client := provider.inspector.api_client(node.name))
    ]


def leader_reader(request: Request) -> EtcdReader | None:
    """Return a client for a responding member, preferably the leader; None if the planner has none."""
    rows = sorted(request.state.answering, key=lambda answer: not answer[1].is_leader)
    return request.reader(rows[0][0].endpoint) if request.reader and rows else None


def kubernetes_clients(request: Request) -> list[ApiClient]:
    """Return a cluster's API servers, with a placeholder for each server that cannot be ruled out."""
    state = request.state
    if clients := api_clients(request.provider, state):
        lost = Unknown("its host is unreachable")
        return [*clients, *(ApiClient(node.name, unknown=lost) for node in state.nodes if node.unreachable)]
    return [client] if (client := remote_api_servers(request)) else []


def remote_api_servers(request: Request) -> ApiClient | None:
    """Return a placeholder for API servers on other hosts; None if Kubernetes does not use the cluster."""
    client = ApiClient(endpoints=tuple(row.endpoint for row, _ in request.state.answering))
    uses = _read(request, _holds_kubernetes)
    if isinstance(uses, Unknown):
        unknown = Unknown(f"it is unknown whether Kubernetes uses this cluster: {uses.reason}")
        return replace(client, unknown=unknown)
    return client if uses else None


def _holds_kubernetes(api: EtcdReader) -> bool:
    return holds_kubernetes(api, CALL_TIMEOUT)


def _read[T](request: Request, read: Callable[[EtcdReader], T]) -> T | Unknown:
    try:
        return read(api) if (api := leader_reader(request)) else Unknown("no member responds")
    except EtcdtuiError as error:
        return Unknown(sanitize(error.message, 200))


def _lockout(client: ApiClient, obstacle: Obstacle) -> Lockout:
    if client.unknown is None:
        return client, obstacle
    return client, Obstacle(f"{obstacle.reason} ({client.unknown.reason})", is_certain=False)


def settings_for(provider: Provider, state: ClusterState, client: ApiClient) -> MemberSettings | None:
    """Return the settings of the member on a client's node, or else of the leader. None if unreadable."""
    leader = state.leader_row
    node = client.node or (leader.node.name if leader and leader.node else "")
    with suppress(EtcdtuiError):
        return (
            provider.inspector.node_config(node).settings
            if node and provider.inspector.node_config is not None
            else None
        )
    return None


def read_users(api: EtcdReader) -> dict[str, tuple[str, ...]]:
    """Return the roles of each user. Raises EtcdError."""
    return {name: api.user_roles(name, CALL_TIMEOUT) for name in api.user_names(CALL_TIMEOUT)}


def user_commands() -> str:
    """Return the commands that create the user for a client certificate, for a hint."""
    return f"{Command('user add', ('CN', '--no-password'))} and {Command('user grant-role', ('CN', 'root'))}"


def auth_lockouts(request: Request, clients: Iterable[ApiClient], users: Users) -> list[Lockout]:
    """Return the clients that authentication with these users rejects."""
    lockouts = []
    for client in clients:
        settings = settings_for(request.provider, request.state, client)
        if obstacle := client_access.auth_obstacle(client, settings, users):
            lockouts.append(_lockout(client, obstacle))
        elif settings is None or not is_enabled(settings, "client-cert-auth"):
            text = "it needs client-cert-auth, and that setting cannot be read"
            lockouts.append((client, Obstacle(text, is_certain=False)))
    return lockouts


def settings_lockouts(
    request: Request, current: Mapping[str, MemberSettings], changes: Changes
) -> list[Lockout]:
    """Return the API servers that new settings would cut off, given each node's current settings."""
    lockouts: list[Lockout] = []
    if not changes.keys() & client_access.SETTINGS:
        return lockouts

    for client in kubernetes_clients(request):
        before = current.get(client.node) or next(iter(current.values()))
        known = list(client_access.obstacles(client, before))
        after = client_access.obstacles(client, with_changes(before, changes))
        new = (
            *client_access.limit_obstacles(changes),
            *(obstacle for obstacle in after if obstacle not in known),
        )
        lockouts += (_lockout(client, obstacle) for obstacle in new)
    return lockouts


def check_gateway(request: Request, changes: Changes) -> Answers:
    """Refuse changes that turn off the HTTP API while Patroni uses it."""
    if changes.get("enable-grpc-gateway") != "false":
        return

    clusters = _read(request, lambda api: find_clusters(api, CALL_TIMEOUT))
    if isinstance(clusters, Unknown):
        yield from possible_lockout(
            f"this may lock out Patroni: the search for its keys failed: {clusters.reason}"
        )
        return
    for cluster in clusters:
        text = f"this would lock out Patroni ({sanitize(cluster.scope, 80)}), which uses etcd's HTTP API"
        yield Refusal(text, hint="leave enable-grpc-gateway on")


def check_access(lockouts: Sequence[Lockout], hint: str) -> Answers:
    """Refuse a certain lockout. A possible lockout can be waived."""
    for client, obstacle in lockouts:
        if obstacle.is_certain:
            yield Refusal(f"this would lock out {client.label}: {obstacle.reason}", hint=hint)
            return
    if lockouts:
        yield from possible_lockout(_describe_possible(*lockouts[0]))


def possible_lockout(reason: str) -> Answers:
    # The override may have been typed for another precondition, so the warning is shown with --yes too.
    yield warning(reason)
    yield Refusal(reason, Lift.WAIVER)


def _describe_possible(client: ApiClient, obstacle: Obstacle) -> str:
    return f"this may lock out {client.label}: {obstacle.reason}"


def with_lockout_risk(plan: Plan, lockouts: Sequence[Lockout]) -> Plan:
    """Return a restore that needs a waiver or ends as incomplete, if its users may lock out a client."""
    if not lockouts:
        return plan

    reason = _describe_possible(*lockouts[0])
    if plan.new_cluster_id and all(client.unknown for client, _ in lockouts):
        # A cluster that needs a restore can rarely be read, and that must not block its recovery.
        has_server = any(client.node for client, _ in lockouts)
        if not has_server and not read_restored(plan, KEY_PARTS, _holds_kubernetes):
            return plan
        todo = task(f"check that the API servers work; if etcd rejects one, run {user_commands()}")
        return replace(plan, notes=(*plan.notes, warning(reason, topic=Topic.INCOMPLETE), todo))
    steps = with_guard(plan.steps, ClientsKeepAccess(reason))
    return replace(plan, steps=steps, notes=(warning(reason), *plan.notes))
