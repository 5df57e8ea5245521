"""The `auth`, `user` and `role` commands."""

import argparse
import getpass
import sys
from collections.abc import Callable, Iterator
from typing import Any, cast

from etcdtui.cli.etcdctl import deletion
from etcdtui.cli.etcdctl.cluster import SelectedCluster, explained, opened
from etcdtui.cli.etcdctl.consent import require_consent
from etcdtui.cli.etcdctl.go_text import quoted, truth
from etcdtui.cli.etcdctl.lines import LineError, expect, pick
from etcdtui.cli.etcdctl.output import Texts, encoded, header, show, show_done, write
from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdError, NotPermitted, ProviderError, Refused
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.errors import lacks_root_role
from etcdtui.etcd.values import Permission, prefix_end
from etcdtui.model.kubernetes.keys import ROOTS
from etcdtui.ops.actions.access.permissions import AccessChange, client_at_risk
from etcdtui.ops.engine.answers import Lift, Refusal

Verb = Callable[[SelectedCluster, argparse.Namespace, list[str]], None]
_ACCESS = {"read": 0, "write": 1, "readwrite": 2}
"""authpb.Permission.Type."""
_WORKS_AS_3_4 = (
    b'etcd_server_version{server_version="3.5.',
    b'etcd_cluster_version{cluster_version="3.4"} 1',
)
"""The metrics of a member that is ahead of its cluster. etcd keeps earlier versions, with the value 0."""


def _run(args: argparse.Namespace, command: str, verbs: dict[str, Verb]) -> int:
    run, words = pick(verbs, command, args.words)
    with opened(args) as cluster:
        run(cluster, args, words)
    return 0


# -- auth ----------------------------------------------------------------------------------


def auth(args: argparse.Namespace) -> int:
    return _run(args, "auth", {"enable": _enable, "disable": _disable, "status": _status})


def _enable(cluster: SelectedCluster, args: argparse.Namespace, words: list[str]) -> None:
    expect(words, 0, "auth enable command does not accept any arguments")
    require_consent(cluster, args, _locks_kubernetes_out(cluster))
    try:
        cluster.change("AuthEnable", "AuthEnable")
    except LineError as error:
        if not (isinstance(error.cause, EtcdError) and lacks_root_role(error.cause)):
            raise
        # Like etcdctl, create the root role and grant it to the root user.
        if "root" not in cluster.ask("AuthRoleList").roles:
            cluster.change("AuthRoleAdd", "RoleAdd root", name="root")
        cluster.change("AuthUserGrantRole", "UserGrantRole root root", user="root", role="root")
        cluster.change("AuthEnable", "AuthEnable")
    write(["Authentication Enabled"])


def _locks_kubernetes_out(cluster: SelectedCluster) -> Iterator[Refusal]:
    if any(deletion.holds_kubernetes(cluster, root) for root in ROOTS):
        yield Refusal("this locks Kubernetes out", Lift.WAIVER)


def _disable(cluster: SelectedCluster, _args: argparse.Namespace, words: list[str]) -> None:
    expect(words, 0, "auth disable command does not accept any arguments")
    cluster.change("AuthDisable", "AuthDisable")
    write(["Authentication Disabled"])


def _status(cluster: SelectedCluster, args: argparse.Namespace, words: list[str]) -> None:
    expect(words, 0, "auth status command does not accept any arguments")
    answer = cluster.ask("AuthStatus")
    enabled = truth(answer.enabled)
    revision = answer.authRevision
    show(args, answer, lambda: [f"Authentication Status: {enabled}", f"AuthRevision: {revision}"])


def _keep_clients(cluster: SelectedCluster, args: argparse.Namespace, change: AccessChange) -> None:
    """Refuse a change that may take permissions from Kubernetes or Patroni."""
    require_consent(cluster, args, _locks_client_out(cluster, change))


def _locks_client_out(cluster: SelectedCluster, change: AccessChange) -> Iterator[Refusal]:
    with explained():
        try:
            client = cluster.first(lambda api: client_at_risk(cast(EtcdReader, api), change, cluster.timeout))
        except NotPermitted:
            # The role root may read everything. Without it, the change fails with etcd's own error.
            return
        except Refused as error:
            yield Refusal(f"cannot check whether this locks a client out: {error.message}", Lift.WAIVER)
            return
    if client:
        yield Refusal(f"this may lock {client} out", Lift.WAIVER)


# -- user ----------------------------------------------------------------------------------


def user(args: argparse.Namespace) -> int:
    return _run(args, "user", _USER)


def _user_list(cluster: SelectedCluster, args: argparse.Namespace, words: list[str]) -> None:
    expect(words, 0, "user list command requires no arguments")
    answer = cluster.ask("AuthUserList")
    show(args, answer, lambda: answer.users)


def _user_get(cluster: SelectedCluster, args: argparse.Namespace, words: list[str]) -> None:
    expect(words, 1, "user get command requires user name as its argument")
    answer = cluster.ask("AuthUserGet", name=words[0])
    if args.detail:
        write([f"User: {words[0]}"])
        for name in answer.roles:
            write([""])
            _show_role(args, cluster.ask("AuthRoleGet", role=name), name)
        return
    show(args, answer, lambda: [f"User: {words[0]}", " ".join(["Roles:", *answer.roles])])


def _user_add(cluster: SelectedCluster, args: argparse.Namespace, words: list[str]) -> None:
    expect(words, 1, "user add command requires user name as its argument")
    name = words[0]
    password = args.new_user_password or ""
    if not args.no_password and not password:
        name, colon, password = words[0].partition(":")
        if colon and not name:
            raise LineError("empty user name is not allowed")
        if not colon:
            cluster.check_writable()
            password = _new_password(args, name)
    fields: dict[str, Any] = {"name": name, "password": "" if args.no_password else password}
    if args.no_password:
        fields["options"] = {"no_password": True}
    else:
        require_consent(cluster, args, _empties_password(cluster))
    show_done(args, cluster.change("AuthUserAdd", f"UserAdd {name}", **fields), f"User {name} created")


def _empties_password(cluster: SelectedCluster) -> Iterator[Refusal]:
    """etcd 3.5 replicates a password in a form that a member with 3.4 stores as an empty one."""
    with suppress(EtcdError, ProviderError):
        metrics = cluster.first(lambda api: cast(EtcdReader, api).metrics(cluster.timeout)).metrics
        if all(series in metrics for series in _WORKS_AS_3_4):
            text = "the members that still run etcd 3.4 would store an empty password"
            yield Refusal(f"{text}: finish the upgrade to 3.5 first", Lift.WAIVER)


def _new_password(args: argparse.Namespace, name: str) -> str:
    """Ask for a password twice, or read it from standard input. Raises LineError."""
    if args.interactive is False:
        return (sys.stdin.readline().split() or [""])[0]
    if not sys.stdin.isatty():
        raise LineError("failed to ask password: no terminal; use --interactive=false")
    password = getpass.getpass(f"Password of {name}: ")
    if not password:
        raise LineError("empty password")
    if getpass.getpass(f"Type password of {name} again for confirmation: ") != password:
        raise LineError("given passwords are different")
    return password


def _user_delete(cluster: SelectedCluster, args: argparse.Namespace, words: list[str]) -> None:
    expect(words, 1, "user delete command requires user name as its argument")
    _keep_clients(cluster, args, AccessChange(user=words[0]))
    answer = cluster.change("AuthUserDelete", f"UserDelete {words[0]}", name=words[0])
    show_done(args, answer, f"User {words[0]} deleted")


def _user_passwd(cluster: SelectedCluster, args: argparse.Namespace, words: list[str]) -> None:
    expect(words, 1, "user passwd command requires user name as its argument")
    cluster.check_writable()
    fields = {"name": words[0], "password": _new_password(args, words[0])}
    require_consent(cluster, args, _empties_password(cluster))
    answer = cluster.change("AuthUserChangePassword", f"UserChangePassword {words[0]}", **fields)
    show_done(args, answer, "Password updated")


def _grant_role(cluster: SelectedCluster, args: argparse.Namespace, words: list[str]) -> None:
    expect(words, 2, "user grant command requires user name and role name as its argument")
    name, role_name = words
    description = f"UserGrantRole {name} {role_name}"
    answer = cluster.change("AuthUserGrantRole", description, user=name, role=role_name)
    show_done(args, answer, f"Role {role_name} is granted to user {name}")


def _revoke_role(cluster: SelectedCluster, args: argparse.Namespace, words: list[str]) -> None:
    expect(words, 2, "user revoke-role requires user name and role name as its argument")
    name, role_name = words
    _keep_clients(cluster, args, AccessChange(name, role_name))
    description = f"UserRevokeRole {name} {role_name}"
    answer = cluster.change("AuthUserRevokeRole", description, name=name, role=role_name)
    show_done(args, answer, f"Role {role_name} is revoked from user {name}")


_USER: dict[str, Verb] = {
    "list": _user_list,
    "get": _user_get,
    "add": _user_add,
    "delete": _user_delete,
    "passwd": _user_passwd,
    "grant-role": _grant_role,
    "revoke-role": _revoke_role,
}

# -- role ----------------------------------------------------------------------------------


def role(args: argparse.Namespace) -> int:
    return _run(args, "role", _ROLE)


def _role_list(cluster: SelectedCluster, args: argparse.Namespace, words: list[str]) -> None:
    expect(words, 0, "role list command requires no arguments")
    answer = cluster.ask("AuthRoleList")

    def lines() -> Texts:
        yield from header(answer, args)
        yield " ".join(['"Roles" :', *map(quoted, answer.roles)])

    show(args, answer, lambda: answer.roles, lines)


def _role_get(cluster: SelectedCluster, args: argparse.Namespace, words: list[str]) -> None:
    expect(words, 1, "role get command requires role name as its argument")
    _show_role(args, cluster.ask("AuthRoleGet", role=words[0]), words[0])


def _show_role(args: argparse.Namespace, answer: Any, name: str) -> None:
    def simple() -> Texts:
        yield f"Role {name}"
        for title, other in (("KV Read:", 1), ("KV Write:", 0)):
            yield title
            if name == "root" and not answer.perm:
                yield "\t[, <open ended>"
            yield from (_permission(permission) for permission in answer.perm if permission.permType != other)

    def lines() -> Texts:
        yield from header(answer, args)
        kinds = {number: kind.upper() for kind, number in _ACCESS.items()}
        for permission in answer.perm:
            yield f'"PermType" :  {kinds[permission.permType]}'
            yield f'"Key" : {quoted(permission.key)}'
            yield f'"RangeEnd" : {quoted(permission.range_end)}'

    show(args, answer, simple, lines)


def _permission(permission: Any) -> bytes:
    key = bytes(permission.key)
    end = bytes(permission.range_end)
    if not end:
        return b"\t" + key
    text = b"\t[" + key + (b", <open ended>" if end == b"\0" else b", " + end + b")")
    return text + (b" (prefix " + key + b")" if key and prefix_end(key) == end else b"")


def _role_add(cluster: SelectedCluster, args: argparse.Namespace, words: list[str]) -> None:
    expect(words, 1, "role add command requires role name as its argument")
    answer = cluster.change("AuthRoleAdd", f"RoleAdd {words[0]}", name=words[0])
    show_done(args, answer, f"Role {words[0]} created")


def _role_delete(cluster: SelectedCluster, args: argparse.Namespace, words: list[str]) -> None:
    expect(words, 1, "role delete command requires role name as its argument")
    _keep_clients(cluster, args, AccessChange(role=words[0]))
    answer = cluster.change("AuthRoleDelete", f"RoleDelete {words[0]}", role=words[0])
    show_done(args, answer, f"Role {words[0]} deleted")


def _range(args: argparse.Namespace, words: list[str]) -> tuple[bytes, bytes]:
    """Return the key range of a permission. Raises LineError."""
    if args.prefix and args.from_key:
        raise LineError("--from-key and --prefix flags are mutually exclusive")
    if len(words) > 1 and (args.prefix or args.from_key):
        raise LineError(f"unexpected endkey argument with --{'prefix' if args.prefix else 'from-key'} flag")
    key = encoded(words[0])
    if args.from_key or (args.prefix and not key):
        return key or b"\0", b"\0"
    if args.prefix:
        return key, prefix_end(key)
    return key or b"\0", encoded(words[1]) if len(words) > 1 and key else b""


def _grant_permission(cluster: SelectedCluster, args: argparse.Namespace, words: list[str]) -> None:
    if len(words) < 3:
        text = "role grant command requires role name, permission type, and key [endkey] as its argument"
        raise LineError(text)
    name = words[0]
    access = words[1].lower()
    if access not in _ACCESS:
        raise LineError(f"invalid permission type: {words[1]}")
    key, end = _range(args, words[2:])
    if access != "readwrite":
        _keep_clients(cluster, args, AccessChange(role=name, permission=Permission(access, key, end)))
    permission = {"permType": _ACCESS[access], "key": key, "range_end": end}
    description = f"RoleGrantPermission {name} {access} {words[2]}"
    answer = cluster.change("AuthRoleGrantPermission", description, name=name, perm=permission)
    show_done(args, answer, f"Role {name} updated")


def _revoke_permission(cluster: SelectedCluster, args: argparse.Namespace, words: list[str]) -> None:
    if len(words) < 2:
        text = "role revoke-permission command requires role name and key [endkey] as its argument"
        raise LineError(text)
    name, shown = words[:2]
    key, end = _range(args, words[1:])
    _keep_clients(cluster, args, AccessChange(role=name, permission=Permission("none", key, end)))
    description = f"RoleRevokePermission {name} {shown}"
    answer = cluster.change("AuthRoleRevokePermission", description, role=name, key=key, range_end=end)
    where = f"key {shown}"
    if end:
        last = "<open ended>" if end == b"\0" else f"{end.decode(errors='surrogateescape')})"
        where = f"range [{shown}, {last}"
    show_done(args, answer, f"Permission of {where} is revoked from role {name}")


_ROLE: dict[str, Verb] = {
    "list": _role_list,
    "get": _role_get,
    "add": _role_add,
    "delete": _role_delete,
    "grant-permission": _grant_permission,
    "revoke-permission": _revoke_permission,
}
