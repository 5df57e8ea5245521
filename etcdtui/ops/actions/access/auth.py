"""Creates users and roles; enables and disables authentication."""

import contextlib
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace

from etcdtui.debug_log import suppress
from etcdtui.errors import (
    DeadlineExceeded,
    EtcdtuiError,
    NotOffered,
    NotPermitted,
    OutcomeUnknown,
    Refused,
    Unreachable,
    UsageError,
)
from etcdtui.etcd.access import Credentials
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.errors import is_transient
from etcdtui.etcd.values import Permission, prefix_range
from etcdtui.model.notes import Note, StepResult, harm
from etcdtui.model.state.client_access import ROOT, ApiClient, can_log_in
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import sanitize
from etcdtui.model.waivers import Risk
from etcdtui.ops.actions.access.permissions import AccessChange, client_at_risk
from etcdtui.ops.arguments.access import CanChangeUsers, CreateRoot, CreateUser, DisableAuth, EnableAuth
from etcdtui.ops.arguments.cluster import ClusterHealthy
from etcdtui.ops.engine import executors
from etcdtui.ops.engine.action import Action, Kind, Options, Request, Scope, make_plan, option
from etcdtui.ops.engine.answers import Pass, Refusal
from etcdtui.ops.engine.executors import CALL_TIMEOUT, Context, executor
from etcdtui.ops.engine.plan import Plan, Step, all_args
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.shared.clients import lockout
from etcdtui.ops.shared.maintenance.executors import voter
from etcdtui.providers.base import Provider
from etcdtui.suggestions import Command, Option

ACCESS = ("readwrite", "read", "write")
SETTLE_TIMEOUT = 60.0


def root_step(secret_id: str) -> Step:
    """Return the step that creates the root user with the root role, given the ID of its password."""
    return Step.of(
        CreateRoot(secret_id),
        "create the user root",
        "Auth.UserAdd(root, password: not shown), Auth.RoleAdd(root), Auth.UserGrantRole(root, root); "
        "an existing root gets this password",
        guards=(CanChangeUsers(),),
    )


def enable_step(secret_id: str) -> Step:
    """Return the step that enables authentication and logs in as root."""
    args = EnableAuth(secret_id, own=False)
    call = "Auth.AuthEnable(); then this console logs in as root"
    return _switch_step(Step.of(args, "enable authentication", call), undo=_DISABLE)


_DISABLE = Step.of(DisableAuth(own=False), "disable authentication", "Auth.AuthDisable()")


def _switch_step(step: Step, undo: Step | None) -> Step:
    guards = (CanChangeUsers(),)
    healthy = ClusterHealthy()
    return replace(step, guards=guards, verify=healthy, verify_timeout=SETTLE_TIMEOUT, undo=undo, again=True)


def check_can_change_users(facts: Facts) -> Answers:
    """Check that the cluster has a quorum. User changes go through Raft like any other write."""
    status = quorum_status(facts.state)
    if status.has_quorum:
        yield Pass(status.sentence())
    else:
        yield Refusal(f"users cannot be changed without a quorum: {status.sentence()}")


@executor(CreateRoot)
def _root(args: CreateRoot, context: Context) -> str:
    api = voter(context)
    root = Credentials(ROOT, executors.get_secret(args.secret_id))
    if api.auth_is_on(CALL_TIMEOUT):
        # etcd requires root when auth is enabled
        if ROOT not in api.user_names(CALL_TIMEOUT):  # pragma: no cover
            raise Refused("authentication is already enabled, and there is no user root")
        return "authentication is already enabled: root is not changed"
    result = "created root"
    if ROOT in api.user_names(CALL_TIMEOUT):
        api.user_password(root, CALL_TIMEOUT)
        result = "root existed and now has the given password"
    else:
        api.user_add(root, CALL_TIMEOUT)
    if ROOT not in api.role_names(CALL_TIMEOUT):
        api.role_add(ROOT, CALL_TIMEOUT)
    if ROOT not in api.user_roles(ROOT, CALL_TIMEOUT):
        api.user_grant(ROOT, ROOT, CALL_TIMEOUT)
    return f"{result}, with the role root"


@executor(CreateUser)
def _user(args: CreateUser, context: Context) -> str:
    api = voter(context)
    name = args.user
    user = Credentials(name, executors.get_secret(args.secret_id))
    exists = name in api.user_names(CALL_TIMEOUT)
    roles = api.user_roles(name, CALL_TIMEOUT) if exists else ()
    # While authentication is disabled, an existing user with no role or only its own role is assumed to be
    # left over from an interrupted plan, and is reused.
    if exists and (api.auth_is_on(CALL_TIMEOUT) or set(roles) - {name}):
        raise Refused(f"a user {sanitize(name)} already exists", "choose another name")
    if name not in api.role_names(CALL_TIMEOUT):
        api.role_add(name, CALL_TIMEOUT)
    api.role_allow(name, args.access, args.prefix.encode(), CALL_TIMEOUT)
    if exists:
        api.user_password(user, CALL_TIMEOUT)
    else:
        api.user_add(user, CALL_TIMEOUT)
    if name not in roles:
        api.user_grant(name, name, CALL_TIMEOUT)
    result = "existed and now has the given password" if exists else "was created"
    return f"{sanitize(name)} {result}, with a role of the same name"


@executor(EnableAuth)
def _enable(args: EnableAuth, context: Context) -> StepResult | str:
    """Enable authentication and verify it by logging in as root."""
    api = voter(context)
    provider = context.provider
    if provider.observer.log_in is None:
        raise NotOffered(f"{provider.name}: a {provider.kind} provider has no users")
    before = provider.observer.etcd_user()
    root = Credentials(ROOT, executors.get_secret(args.secret_id))
    was_on = api.auth_is_on(CALL_TIMEOUT)
    if not was_on:
        _switch(context, api.auth_enable, on=True)
    provider.observer.log_in(root)
    try:
        api.user_names(CALL_TIMEOUT)
    except NotPermitted as error:
        if was_on:
            # Authentication was enabled earlier with a different root password. Restore the previous login.
            provider.observer.log_in(before)
        raise Refused(f"root cannot log in: {error.message}") from None
    result = "logged in as root"
    return (
        f"authentication was already enabled; {result}" if was_on else StepResult(result).with_args(own=True)
    )


def _switch(context: Context, call: Callable[[float], None], *, on: bool) -> None:
    """Send one enable or disable request. If the response is lost, check whether it took effect.

    Raises OutcomeUnknown if the response was lost (e.g. during an election) and the change is not visible
    yet.
    """
    try:
        call(CALL_TIMEOUT)
    except (Refused, DeadlineExceeded, Unreachable) as error:
        if isinstance(error, Refused) and not is_transient(error):
            raise
        context.fresh()
        if voter(context).auth_is_on(CALL_TIMEOUT) is not on:
            raise OutcomeUnknown(error.message, error.hint) from error


@executor(DisableAuth)
def _disable_now(_args: DisableAuth, context: Context) -> StepResult | str:
    api = voter(context)
    if not api.auth_is_on(CALL_TIMEOUT):
        return "authentication was already disabled"
    _switch(context, api.auth_disable, on=False)
    return StepResult("authentication disabled; users are kept").with_args(own=True)


def has_users(provider: Provider) -> bool:
    return provider.observer.log_in is not None


def plan_auth_enable(request: Request) -> Plan:
    """Plan to create the root user and an optional additional user, then enable authentication."""
    options = AuthOptions.of(request)
    password = options.password
    if password != options.again:
        raise UsageError("Passwords do not match", "type the same password twice")
    secret_id = executors.put_secret(password)
    steps: list[Step] = [root_step(secret_id)]
    if name := options.new_user:
        steps.append(_first_user(request, name))
    steps.append(enable_step(secret_id))
    plain = any(row.endpoint.startswith("http://") for row in request.state.rows)
    consequences: tuple[Note | str, ...] = (
        *_unlimited_user(options),
        "clients without credentials will be rejected",
        *(["without TLS, passwords cross the network as plain text"] if plain else []),
        "this console logs in as root; set the user in the profile for the next launch",
    )
    what = f"authentication on {sanitize(request.state.name)}"
    title = f"enable {what}"
    closing = f"Enabled {what}"
    return make_plan(request, AUTH_ENABLE.id, title, tuple(steps), consequences, (), closing=closing)


def _unlimited_user(options: AuthOptions) -> Iterator[Note]:
    if options.new_user and not options.prefix:
        text = f"{sanitize(options.new_user)} would get {options.access} access to all keys"
        yield harm(Risk.OPEN_ACCESS, f"{text}; limit it with {Option('prefix')}")


def check_auth_admits_clients(facts: Facts) -> Answers:
    """Refuse to enable authentication unless Kubernetes keeps its access."""
    if not facts.plan.performs(AUTH_ENABLE.id):
        return

    request = facts.request
    clients = lockout.kubernetes_clients(request)
    api = lockout.leader_reader(request)
    new_users = all_args((*facts.executed, *facts.steps), CreateUser)
    if api is None:
        yield from lockout.possible_lockout(
            "this may lock out clients: no member responds, so users are unknown"
        )
    elif not clients and not new_users:
        return
    elif api.auth_is_on(CALL_TIMEOUT):
        for user in all_args(facts.steps, CreateUser):
            yield from _check_new_role(api, user)
    elif clients:
        yield from _check_users(request, api, clients, [user.user for user in new_users])


def _check_new_role(api: EtcdReader, user: CreateUser) -> Answers:
    """The new user's permission affects clients if a role of that name exists."""
    permission = Permission(user.access, *prefix_range(user.prefix.encode()))
    if client := client_at_risk(api, AccessChange("", user.user, permission), CALL_TIMEOUT):
        text = f"this may lock out {client}: it narrows the role {sanitize(user.user)}"
        yield from lockout.possible_lockout(text)


def _check_users(
    request: Request, api: EtcdReader, clients: Sequence[ApiClient], new_users: Sequence[str]
) -> Answers:
    users = {name: (name,) for name in new_users} | lockout.read_users(api) | {ROOT: (ROOT,)}
    if not clients[0].node:
        # A new user has a password, so it is meant for another client.
        users = {name: roles for name, roles in users.items() if name not in new_users}

    if not can_log_in(clients[0], lockout.settings_for(request.provider, request.state, clients[0])):
        hint = "leave authentication disabled"
    elif clients[0].node:
        hint = f"first run {Command('allow-api-servers')}"
    else:
        hint = f"first run {lockout.user_commands()}, with that common name"
    yield from lockout.check_access(lockout.auth_lockouts(request, clients, users), hint)


def _first_user(request: Request, name: str) -> Step:
    options = AuthOptions.of(request)
    if name == ROOT:
        raise UsageError("Additional user: root is created anyway", "choose another name, or none")
    if not options.new_password:
        raise UsageError(f"Password of {sanitize(name)} required")
    access = options.access
    if access not in ACCESS:
        raise UsageError(f"Access: expected one of {', '.join(ACCESS)}, got {sanitize(access, 40)!r}")
    secret_id = executors.put_secret(options.new_password)
    prefix = options.prefix
    keys = f"keys with prefix {sanitize(prefix)!r}" if prefix else "all keys"
    return Step.of(
        CreateUser(name, secret_id, access, prefix),
        f"create the user {sanitize(name)}",
        f"Auth.UserAdd({sanitize(name)}, password: not shown), Auth.RoleAdd, Auth.UserGrantRole, "
        f"Auth.RoleGrantPermission({access}, {keys}); an existing user gets this password",
        guards=(CanChangeUsers(),),
    )


class AuthOptions(Options):
    password = option(
        "Root's password",
        Kind.SECRET,
        "root has all permissions",
        required=True,
        flag_help="read root's password from the first line of FILE (default: prompt)",
    )
    again = option("Confirm password", Kind.SECRET, "type the password again", required=True)
    new_user = option(
        "Additional user",
        Kind.TEXT,
        "gets a role of the same name; empty: none",
        flag_help="also create this user, with a role of the same name (default: only root)",
    )
    new_password = option(
        "Its password",
        Kind.SECRET,
        beside="new_user",
        flag_help="read the password of --new-user from the first line of FILE (default: prompt)",
    )
    access = option(
        "Access",
        Kind.CHOICE,
        "applies to the key prefix below",
        default=ACCESS[0],
        choices=ACCESS,
        flag_help="give --new-user this access to --prefix: readwrite, read or write",
    )
    prefix = option(
        "Key prefix",
        Kind.TEXT,
        "of the additional user, such as /app/",
        flag_help="limit --new-user to the keys with this prefix, such as /app/. All keys need a waiver",
    )


AUTH_ENABLE = Action(
    id="auth-enable",
    title="Enable authentication",
    help="Create the user root and enable authentication",
    examples=("auth-enable prod --password-file root.pw",),
    scope=Scope.CLUSTER,
    offered=has_users,
    plan=plan_auth_enable,
    fields=AuthOptions.fields,
    group="bootstrap",
    resumable=True,
)


def plan_auth_disable(request: Request) -> Plan:
    """Plan to disable authentication. Undo enables it again using the root password."""
    user = request.provider.observer.etcd_user()
    is_root = user is not None and user.user == ROOT
    if not is_root and not _has_root_role(request):
        who = f"is logged in as {sanitize(user.user)}" if user else "is not logged in"
        text = f"only root can disable authentication, and this console {who}"
        raise UsageError(text, "set the user root in the profile, or use --user root")
    what = f"authentication on {sanitize(request.state.name)}"
    title = f"disable {what}"
    closing = f"Disabled {what}"
    consequences = (
        "every client that can reach etcd will have full access",
        "users, roles and passwords are kept",
    )
    undo = None
    if user and is_root:
        # Enabling it again needs root's password.
        enable = EnableAuth(executors.put_secret(user.password))
        undo = Step.of(enable, "enable authentication", "Auth.AuthEnable()")
    steps = (_switch_step(_DISABLE, undo),)
    return make_plan(
        request, AUTH_DISABLE.id, title, steps, consequences, (), dangerous=True, closing=closing
    )


def _has_root_role(request: Request) -> bool:
    """Return whether authentication is enabled, and admits this console as another user with that role."""
    if (leader := request.state.leader_row) is None:
        return False
    with suppress(EtcdtuiError), contextlib.closing(request.provider.dial(leader.endpoint)) as api:
        return api.auth_is_on(CALL_TIMEOUT) and ROOT in api.user_names(CALL_TIMEOUT)
    return False


AUTH_DISABLE = Action(
    id="auth-disable",
    title="Disable authentication",
    help="Disable authentication; users and roles are kept",
    examples=("auth-disable prod",),
    scope=Scope.CLUSTER,
    offered=has_users,
    plan=plan_auth_disable,
    group="bootstrap",
)
