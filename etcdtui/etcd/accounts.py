"""Reads etcd's users and roles, and decides who may read or write a key."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import NamedTuple

from etcdtui.errors import EtcdError, NotPermitted
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.errors import is_permission_denied, is_user_or_role_missing
from etcdtui.etcd.values import Permission, prefix_end
from etcdtui.model.key_names import key_name, shell_word
from etcdtui.model.state.client_access import ROOT

_ALL_KEYS = (b"\0", b"\0")


class Grant(NamedTuple):
    """A permission, and the role that has it."""

    role: str
    permission: Permission

    def allows(self, access: str) -> bool:
        """Return whether it includes ``read`` or ``write``."""
        return self.permission.access in (access, "readwrite")

    @property
    def keys(self) -> str:
        """The range for display, such as ``prefix /app/``."""
        _, key, end = self.permission
        if not key:
            return "no key (the range has an empty start)"
        if (key, end) == _ALL_KEYS:
            return "all keys"
        kind = {prefix_end(key): "prefix", b"": "key", b"\0": "from key"}.get(end)
        return f"{kind} {key_name(key)}" if kind else f"range [{key_name(key)}, {key_name(end)})"

    @property
    def command(self) -> str:
        """The etcdctl command that grants the permission; empty for the role root, which needs none."""
        access, key, end = self.permission
        flag = {prefix_end(key): "--prefix", b"\0": "--from-key"}.get(end)
        bounds = (b"" if (key, end) == _ALL_KEYS else key, *([end] if end and not flag else []))
        words = (self.role.encode(), access.encode(), *bounds)
        flags = (*filter(None, (flag,)), *(["--"] if any(word.startswith(b"-") for word in words) else []))
        line = " ".join(("etcdctl role grant-permission", *flags, *map(shell_word, words)))
        return "" if self.role == ROOT else line


class Accounts(NamedTuple):
    """The users and roles of a cluster. The names are untrusted."""

    is_enabled: bool
    users: Mapping[str, Sequence[str]]
    """The roles of each user."""
    roles: Mapping[str, Sequence[Permission]]

    def of_role(self, role: str) -> list[Grant]:
        """Return the permissions of a role. The role root has all, even if it was never created."""
        permissions = [Permission("readwrite", *_ALL_KEYS)] if role == ROOT else self.roles.get(role, ())
        return [Grant(role, permission) for permission in permissions]

    def of_user(self, user: str, key: bytes | None = None) -> list[Grant]:
        """Return the permissions of a user; with a key, only those that cover it."""
        grants = (grant for role in self.users.get(user, ()) for grant in self.of_role(role))
        return [grant for grant in grants if key is None or grant.permission.covers(key)]

    def allows(self, user: str, access: str, key: bytes) -> bool:
        """Return whether etcd lets a user ``read`` or ``write`` a key now."""
        return not self.is_enabled or any(grant.allows(access) for grant in self.of_user(user, key))

    def users_with(self, role: str) -> list[str]:
        return [user for user, roles in self.users.items() if role in roles]


def read_accounts(api: EtcdReader, timeout: float) -> Accounts:
    """Read all users and roles, with a request for each. Needs quorum. Raises EtcdError."""
    try:
        users = _read_each(api.user_names(timeout), lambda name: api.user_roles(name, timeout))
        roles = _read_each(api.role_names(timeout), lambda name: api.role_permissions(name, timeout))
    except NotPermitted as error:
        if not is_permission_denied(error):
            raise
        raise NotPermitted("only a user with the role root may read the users and roles") from None
    return Accounts(api.auth_is_on(timeout), users, roles)


def _read_each[T](names: Iterable[str], read: Callable[[str], T]) -> dict[str, T]:
    """Read users or roles, and skip those that were deleted since they were listed."""
    entries = {}
    for name in names:
        try:
            entries[name] = read(name)
        except EtcdError as error:
            if not is_user_or_role_missing(error):
                raise
    return entries
