"""The action that gives Kubernetes' API servers access to etcd: a user, and settings that admit them."""

import contextlib
from collections.abc import Iterator, Sequence
from dataclasses import replace

from etcdtui.debug_log import suppress
from etcdtui.errors import AlreadyDone, CannotPlan, NotPermitted, UsageError
from etcdtui.etcd.access import Credentials
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.notes import Note, effect, warning
from etcdtui.model.settings.setting import Changes
from etcdtui.model.state import client_access
from etcdtui.model.state.client_access import ROOT, ApiClient
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import sanitize
from etcdtui.ops.actions.certs.root_login import dial_as_root, find_ca_key
from etcdtui.ops.actions.settings.set_unset import review_lines
from etcdtui.ops.arguments.access import GrantRoot
from etcdtui.ops.arguments.nodes import QuorumAfterLoss
from etcdtui.ops.arguments.settings import Restart
from etcdtui.ops.engine import executors
from etcdtui.ops.engine.action import Action, Kind, Options, Request, Scope, make_plan, option
from etcdtui.ops.engine.executors import CALL_TIMEOUT, Context, executor
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.safety.service import read_dependents
from etcdtui.ops.shared.clients import dependents, lockout
from etcdtui.ops.shared.maintenance.executors import voter
from etcdtui.ops.shared.reconfigure import NodeChange, change_steps
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import has_hosts, settings_of
from etcdtui.providers.certs.parse import common_name_of, load
from etcdtui.suggestions import Command


def plan_allow(request: Request) -> Plan:
    """Plan to remove everything on etcd's side that rejects the API servers on the members' hosts."""
    provider = request.provider
    state = request.state
    if not (clients := lockout.api_clients(provider, state)):
        hint = f"create its user with {lockout.user_commands()}"
        raise UsageError(f"{sanitize(state.name)}: no API server was found on the members' hosts", hint)
    changes = {client.node: needed for client in clients if (needed := _settings_changes(request, client))}
    edits = {
        node: settings_of(provider).preview_settings(node, node_settings)
        for node, node_settings in changes.items()
    }
    if stuck := [node for node, node_edits in edits.items() if not node_edits]:
        names = ", ".join(changes[stuck[0]])
        raise CannotPlan(f"{sanitize(stuck[0])}: cannot edit the source of {names}", "edit it manually")
    node_changes = [
        NodeChange(
            node, f"change the settings of {sanitize(node)} and restart it", settings=changes[node],
            settings_paths=tuple(edit.path for edit in node_edits),
        )
        for node, node_edits in edits.items()
    ]  # fmt: skip
    # The same settings may reject etcdtui, which then cannot see the quorum.
    restart = Restart.ROLLING if quorum_status(state).has_quorum else Restart.OFFLINE
    steps = change_steps(request, node_changes, restart) if changes else ()
    notes = list(review_lines(provider, edits))
    if changes and restart is Restart.OFFLINE:
        notes.insert(0, warning("the members are restarted without checking their health in between"))
        steps = (replace(steps[0], guards=(QuorumAfterLoss(nodes=tuple(changes)),)), *steps[1:])
    if not changes and (grant := _grant_step(request, clients, notes)):
        servers = read_dependents(provider, [client.node for client in clients])
        notes += servers.warnings()
        steps = (grant, dependents.wait_step(servers.known)) if servers.known else (grant,)
    if not steps:
        raise AlreadyDone(f"etcd's settings and users admit {', '.join(client.label for client in clients)}")
    what = f"the API servers access to {sanitize(state.name)}"
    return make_plan(request, ALLOW_API_SERVERS.id, f"give {what}", steps, notes, (), closing=f"Gave {what}")


def _settings_changes(request: Request, client: ApiClient) -> Changes:
    """Return the changes that admit a client. Raises CannotPlan if only the client can be changed."""
    settings = lockout.settings_for(request.provider, request.state, client)
    changes = dict[str, str | None]()
    if not settings:
        return changes

    for obstacle in client_access.obstacles(client, settings):
        if obstacle.is_certain and not obstacle.changes:
            raise CannotPlan(f"etcd rejects {client.label}: {obstacle.reason}", "change its --etcd-* flags")
        changes |= obstacle.changes if obstacle.is_certain else {}
    return changes


def _grant_step(request: Request, clients: Sequence[ApiClient], notes: list[Note]) -> Step | None:
    """Return the step for the clients that lack a user, if there are any. Adds to `notes`."""
    if not request.state.answers and not any(row.endpoint for row in request.state.rows):
        raise UsageError(f"{sanitize(request.state.name)}: no member responds")
    url = next((row for row, _ in request.state.answering), request.state.rows[0]).endpoint
    users: lockout.Users | None = None
    with suppress(NotPermitted), contextlib.closing(request.provider.dial(url)) as api:
        users = lockout.read_users(api)
    if not lockout.auth_lockouts(request, clients, users or {}):
        return None
    return grant_step(request, clients, notes, is_root=users is not None)


def grant_step(request: Request, clients: Sequence[ApiClient], notes: list[Note], *, is_root: bool) -> Step:
    """Return the step that gives the API servers' users the role root. Raises CannotPlan.

    Args:
        notes: receives the notes for the review.
        is_root: whether etcdtui's own login may manage users.
    """
    provider = request.provider
    state = request.state
    for client in clients:
        if not client.user or not client_access.can_log_in(
            client, lockout.settings_for(provider, state, client)
        ):
            raise CannotPlan(
                f"{client.label} cannot log in to etcd: that needs TLS, a readable client certificate and "
                "client-cert-auth",
                "Kubernetes works only with authentication disabled",
                command=Command("auth-disable"),
            )
    users = tuple(
        dict.fromkeys((*(client.user or "" for client in clients), *_kubeadm_users(provider, clients)))
    )
    names = sanitize(", ".join(users), 300)
    notes.append(effect(f"clients with a certificate for {names} get full access, as without authentication"))
    args = GrantRoot(users)
    call = f"Auth.UserAdd(no password) and Auth.UserGrantRole(root) for {names}, unless they exist"
    if password := AllowOptions.of(request).password:
        args = GrantRoot(users, secret_id=executors.put_secret(password))
        call = f"as root: {call}"
    elif not is_root:
        key = find_ca_key(request, clients[0])
        source = sanitize(":".join(filter(None, key)), 300)
        notes.append(warning(f"etcdtui logs in as root with a temporary certificate, signed with {source}"))
        args = GrantRoot(users, ca_key=tuple(key), node=clients[0].node)
        call = f"as root: {call}"
    return Step.of(args, f"give {names} the role root", call, again=True)


def _kubeadm_users(provider: Provider, clients: Sequence[ApiClient]) -> Iterator[str]:
    """Yield the user with which `kubeadm join` and `kubeadm upgrade` connect to etcd."""
    pki = (
        provider.inspector.node_config(clients[0].node).kubeadm
        if provider.inspector.node_config is not None
        else None
    )
    if pki and (file := pki.files.get("etcd/healthcheck-client")) and (chain := load(file.pem)):
        yield from filter(None, [common_name_of(chain[0])])


@executor(GrantRoot)
def _grant(args: GrantRoot, context: Context) -> str:
    with contextlib.ExitStack() as stack:
        api: EtcdWriter
        if args.ca_key and args.node:
            api = stack.enter_context(contextlib.closing(dial_as_root(context, args.node, args.ca_key)))
        else:
            if args.secret_id and context.provider.observer.log_in is not None:
                context.provider.observer.log_in(Credentials(ROOT, executors.get_secret(args.secret_id)))
                context.fresh()
            api = voter(context)
        if ROOT not in api.role_names(CALL_TIMEOUT):
            api.role_add(ROOT, CALL_TIMEOUT)
        existing = api.user_names(CALL_TIMEOUT)
        for name in args.users:
            if name not in existing:
                api.user_add(Credentials(name, ""), CALL_TIMEOUT)
            api.user_grant(name, ROOT, CALL_TIMEOUT)
    return f"{sanitize(', '.join(args.users))}: granted the role root"


class AllowOptions(Options):
    password = option(
        "Root's password",
        Kind.SECRET,
        "only if no host has the key of etcd's CA",
        flag_help="read root's password from the first line of FILE. It is needed only if no host has the "
        "key of etcd's CA",
    )


ALLOW_API_SERVERS = Action(
    id="allow-api-servers",
    title="Allow Kubernetes API servers",
    help="Give the Kubernetes API servers access to etcd: create their user, or correct etcd's settings",
    examples=("allow-api-servers prod",),
    scope=Scope.CLUSTER,
    offered=lambda provider: provider.inspector.api_client is not None and has_hosts(provider),
    plan=plan_allow,
    fields=AllowOptions.fields,
    group="recovery",
    resumable=True,
)
