"""Finds out whether etcd's authentication or settings lock Kubernetes' API servers out."""

from collections.abc import Iterable

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, NotPermitted
from etcdtui.etcd.kubernetes import has_live_api_server, holds_kubernetes
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.findings import api_servers
from etcdtui.model.health import Finding
from etcdtui.model.state import client_access
from etcdtui.model.state.client_access import ROOT, ApiClient, Obstacle
from etcdtui.model.state.dependents import Dependent
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.safety.service import read_dependents
from etcdtui.ops.shared.clients import lockout
from etcdtui.runtime.open_cluster import OpenCluster

TIMEOUT = 2.0


def explain_server(
    session: OpenCluster, state: ClusterState, row: EndpointRow, server: Dependent
) -> Finding | None:
    """Return the reason why etcd rejects an API server that is not ready, if it does."""
    provider = session.provider
    if (
        provider.inspector.api_client is None
        or (client := provider.inspector.api_client(server.node)) is None
    ):
        return None
    settings = lockout.settings_for(provider, state, client)
    if settings:
        for obstacle in client_access.obstacles(client, settings):
            if obstacle.is_certain:
                return api_servers.rejected_by_settings(row, client, obstacle)
    api = session.reader(row.endpoint)
    timeout = state.scaled(TIMEOUT)
    with suppress(EtcdtuiError):
        if not api.auth_is_on(timeout):
            return None
        can_log_in = client_access.can_log_in(client, settings)
        try:
            denial = client_access.auth_obstacle(client, settings, lockout.read_users(api))
        except NotPermitted:
            # Only root can list the users, so the API server's own reports are the evidence.
            denial = None if can_log_in else client_access.auth_obstacle(client, settings, {})
            if denial is None and (server.was_denied or server.is_disconnected):
                text = f"its user {sanitize(client.user or '', 80)} is missing or lacks a role"
                denial = Obstacle(text, is_certain=server.was_denied)
        if denial:
            return api_servers.rejected_by_auth(row.key, client, denial, can_log_in=can_log_in)
    return None


def find_lockout(session: OpenCluster, state: ClusterState) -> Iterable[Finding]:
    """Check a store of Kubernetes whose API servers run elsewhere, so that only its keys show them."""
    if (leader := state.leader_row) is None or not leader.reading.answered:
        return ()
    api = session.reader(leader.endpoint)
    timeout = state.scaled(TIMEOUT)
    # Without the role root, nothing of this can be read. The members' findings report that.
    with suppress(EtcdtuiError):
        if ROOT not in api.user_names(timeout) or not holds_kubernetes(api, timeout):
            return ()
        if has_live_api_server(api, timeout) or not api.auth_is_on(timeout):
            return ()
        client = ApiClient(endpoints=(leader.endpoint,))
        settings = lockout.settings_for(session.provider, state, client)
        denial = client_access.auth_obstacle(client, settings, lockout.read_users(api))
        nodes = [node.name for node in state.nodes if not node.unreachable]
        has_server = any(not dependent.is_pod for dependent in read_dependents(session.provider, nodes).known)
        if denial and denial.is_certain and not has_server:
            return (api_servers.rejected_by_auth("", client, denial, can_log_in=False),)
    return ()
