"""The read-only lists of etcd's users, roles and permissions."""

from collections.abc import Iterable, Sequence

from etcdtui.etcd.accounts import Accounts, Grant, read_accounts
from etcdtui.model.key_names import key_name
from etcdtui.model.text import natural_order
from etcdtui.runtime.lookups.leader import TIMEOUT, leader_api
from etcdtui.runtime.session import Session
from etcdtui.ui.rendering.spans import Span
from etcdtui.ui.screens.lists.base import ListAction, ListColumn, ListScreen

_ENABLED = Span("Authentication is enabled", "dim")
_DISABLED = Span("Authentication is disabled: every client may read and write all keys", "warn")


def _ranges(grants: Iterable[Grant]) -> str:
    return ", ".join(dict.fromkeys(grant.keys for grant in grants)) or "-"


def _grant_pairs(grants: Iterable[Grant]) -> list[tuple[str, str]]:
    return [(grant.permission.access, f"{grant.keys}  (role {grant.role})") for grant in grants]


class _AccountsScreen[T](ListScreen[T, None]):
    """A list about users and roles. With `accounts` from another list, it opens without a request."""

    def __init__(self, session: Session, accounts: Accounts | None = None) -> None:
        super().__init__(session)
        self._given = accounts
        self.accounts = accounts or Accounts(is_enabled=False, users={}, roles={})

    def listed(self) -> Sequence[T]:
        """Return the items of `accounts`."""
        raise NotImplementedError

    def read(self) -> Sequence[T]:
        self.accounts = self._given or read_accounts(leader_api(self.session), TIMEOUT)
        self._given = None
        self.notes = [(_ENABLED if self.accounts.is_enabled else _DISABLED,)]
        return self.listed()


class _NamesScreen(_AccountsScreen[str]):
    """A list of users or of roles."""

    def grants(self, name: str) -> Sequence[Grant]:
        raise NotImplementedError

    def key_of(self, item: str) -> str:
        return item

    def range_columns(self) -> Sequence[ListColumn[str]]:
        return (
            ListColumn(
                "read", "may read", 20, lambda n: _ranges(g for g in self.grants(n) if g.allows("read"))
            ),
            ListColumn(
                "write", "may write", 20, lambda n: _ranges(g for g in self.grants(n) if g.allows("write"))
            ),
        )


class UsersScreen(_NamesScreen):
    """Lists all users, or those with a role."""

    EMPTY_TEXT = "No users. `etcdtui user add NAME` creates one"

    def __init__(self, session: Session, accounts: Accounts | None = None, role: str | None = None) -> None:
        super().__init__(session, accounts)
        self._role = role

    def list_title(self) -> str:
        return "Users" if self._role is None else f"Users with the role {self._role}"

    def listed(self) -> Sequence[str]:
        users = self.accounts.users if self._role is None else self.accounts.users_with(self._role)
        return sorted(users, key=natural_order)

    def grants(self, name: str) -> Sequence[Grant]:
        return self.accounts.of_user(name)

    def _roles(self, user: str) -> str:
        return ", ".join(self.accounts.users.get(user, ())) or "-"

    def columns(self) -> Sequence[ListColumn[str]]:
        return (
            ListColumn("user", "user", 14, str),
            ListColumn("roles", "roles", 14, self._roles),
            *self.range_columns(),
        )

    def details(self, item: str) -> Sequence[tuple[str, str]]:
        return [("user", item), ("roles", self._roles(item)), *_grant_pairs(self.grants(item))]

    def actions(self) -> Sequence[ListAction[str]]:
        return (ListAction("enter", "permissions", self._open),)

    def _open(self, user: str) -> None:
        self.app.push_screen(PermissionsScreen(self.session, self.accounts, user))


class RolesScreen(_NamesScreen):
    TITLE_TEXT = "Roles"
    EMPTY_TEXT = "No roles. `etcdtui role add NAME` creates one"

    def listed(self) -> Sequence[str]:
        # A user can have the role root although it was never created.
        granted = (role for roles in self.accounts.users.values() for role in roles)
        return sorted({*self.accounts.roles, *granted}, key=natural_order)

    def grants(self, name: str) -> Sequence[Grant]:
        return self.accounts.of_role(name)

    def _users(self, role: str) -> str:
        return ", ".join(sorted(self.accounts.users_with(role), key=natural_order)) or "-"

    def columns(self) -> Sequence[ListColumn[str]]:
        return (
            ListColumn("role", "role", 14, str),
            ListColumn("users", "users", 14, self._users),
            *self.range_columns(),
        )

    def details(self, item: str) -> Sequence[tuple[str, str]]:
        permissions = ((grant.permission.access, grant.keys) for grant in self.grants(item))
        return [("role", item), ("users", self._users(item)), *permissions]

    def actions(self) -> Sequence[ListAction[str]]:
        return (ListAction("enter", "users", self._open),)

    def _open(self, role: str) -> None:
        self.app.push_screen(UsersScreen(self.session, self.accounts, role))


class PermissionsScreen(_AccountsScreen[Grant]):
    """Lists the permissions of a user."""

    EMPTY_TEXT = "No permissions"

    def __init__(self, session: Session, accounts: Accounts, user: str) -> None:
        super().__init__(session, accounts)
        self._user = user

    def list_title(self) -> str:
        return f"Permissions of {self._user}"

    def listed(self) -> Sequence[Grant]:
        return list(dict.fromkeys(self.accounts.of_user(self._user)))

    def key_of(self, item: Grant) -> str:
        return repr(item)

    def columns(self) -> Sequence[ListColumn[Grant]]:
        return (
            ListColumn("access", "access", 9, lambda grant: grant.permission.access),
            ListColumn("keys", "keys", 30, lambda grant: grant.keys, order=lambda g: g.permission.key),
            ListColumn("role", "role", 14, lambda grant: grant.role),
        )

    def details(self, item: Grant) -> Sequence[tuple[str, str]]:
        return [*super().details(item), ("command", item.command)]


class KeyAccessScreen(UsersScreen):
    """Lists for each user whether it may read and write a key. Those with access come first."""

    def __init__(self, session: Session, key: bytes) -> None:
        super().__init__(session)
        self._key = key

    def list_title(self) -> str:
        return f"Access to {key_name(self._key)}"

    def listed(self) -> Sequence[str]:
        return sorted(super().listed(), key=lambda user: not self.grants(user))

    def grants(self, name: str) -> Sequence[Grant]:
        return self.accounts.of_user(name, self._key)

    def _verdict_column(self, access: str) -> ListColumn[str]:
        def is_allowed(user: str) -> bool:
            return self.accounts.allows(user, access, self._key)

        return ListColumn(
            access,
            access,
            5,
            lambda user: "yes" if is_allowed(user) else "no",
            tone=lambda user: "ok" if is_allowed(user) else "dim",
        )

    def _reasons(self, user: str) -> str:
        return ", ".join(f"{grant.role}: {grant.keys}" for grant in self.grants(user)) or "-"

    def columns(self) -> Sequence[ListColumn[str]]:
        return (
            ListColumn("user", "user", 14, str),
            self._verdict_column("read"),
            self._verdict_column("write"),
            ListColumn("reason", "granted by role", 20, self._reasons),
        )
