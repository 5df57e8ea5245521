"""Replays changes of users and roles, and checks permissions.

etcd checks permissions when it applies an entry, so the WAL also holds the writes that were denied.
"""

import base64
from typing import Any

import bcrypt

from etcdtui.etcd.salvage.store import SalvageStore, repeated
from etcdtui.model.wire import decode, encode

READ, WRITE, _READ_WRITE = range(3)
USERS = b"authUsers"
ROLES = b"authRoles"
ROOT = b"root"
# Field numbers of InternalRaftRequest.
_ENABLE = 1000
_DISABLE = 1011
_USER_ADD = 1100
_USER_DELETE = 1101
_PASSWORD = 1103
_GRANT_ROLE = 1104
_REVOKE_ROLE = 1105
_ROLE_ADD = 1200
_ROLE_DELETE = 1201
_GRANT = 1203
_REVOKE = 1204
_BCRYPT_COST = 10


def range_end(key: bytes, end: bytes) -> bytes:
    """Return the exclusive end of a range. In etcd, no end means one key, and ``\\0`` means no limit."""
    return b"\xff" * 4096 if end == b"\0" else end or key + b"\0"


class Auth:
    """The users and roles in a store."""

    def __init__(self, store: SalvageStore) -> None:
        self._store = store
        self.enabled = store.get(b"auth", b"authEnabled") == b"\1"
        self.revision = store.number(b"auth", b"authRevision") or 1
        self.doubts: set[str] = set()
        """See `Replay`."""

    def _roles(self, user: bytes) -> list[bytes]:
        return repeated(self._store.get(USERS, user) or b"", 3)

    def is_root(self, user: bytes) -> bool:
        """Return whether a user has the root role."""
        return ROOT in self._roles(user)

    def permits(self, user: bytes, access: int, key: bytes, end: bytes = b"") -> bool:
        """Return whether the permissions of a user's roles cover a range."""
        roles = (self._store.get(ROLES, name) or b"" for name in self._roles(user))
        granted = (decode(permission) for role in roles for permission in repeated(role, 2))
        ranges = sorted(
            (permission.get(2, b""), permission.get(3, b""))
            for permission in granted
            if permission.get(1, READ) in (access, _READ_WRITE)
        )
        covered = key
        for first, last in ranges:
            if first <= covered:
                covered = max(covered, range_end(first, last))
        return covered >= range_end(key, end)

    def set_enabled(self, enabled: bool) -> None:
        self.enabled = enabled
        self._store.put(b"auth", b"authEnabled", bytes((enabled,)))

    def apply(self, kind: int, request: dict[int, Any], user: bytes) -> None:
        """Apply a request, unless etcd rejects it or it changes nothing."""
        if self.enabled and not self.is_root(user):
            return
        name = request.get(1, b"")
        if kind == _ENABLE:
            self.set_enabled(self.is_root(ROOT))
        elif kind == _DISABLE and self.enabled:
            self.set_enabled(False)
            self.revision += 1
        elif name and _USER_ADD <= kind <= _REVOKE_ROLE:
            self.revision += self._change_user(kind, name, request)
        elif name and _ROLE_ADD <= kind <= _REVOKE:
            self.revision += self._change_role(kind, name, request)
        self._store.put(b"auth", b"authRevision", self.revision.to_bytes(8))

    def _change_user(self, kind: int, name: bytes, request: dict[int, Any]) -> bool:
        stored = self._store.get(USERS, name)
        roles = self._roles(name)
        role = request.get(2, b"")
        if (stored is None) != (kind == _USER_ADD):
            return False
        user = decode(stored or b"")
        protected = self.enabled and name == ROOT
        password = user.get(2, b"")
        options = request.get(3, b"") if stored is None else user.get(4, b"")
        if kind == _USER_DELETE and not protected:
            self._store.put(USERS, name, None)
            return True
        if kind in (_USER_ADD, _PASSWORD):
            hashed = request.get(4 if kind == _USER_ADD else 3, b"")
            password = b"" if decode(options).get(1) else _password_hash(request.get(2, b""), hashed)
        elif kind == _GRANT_ROLE and role not in roles and (role == ROOT or self._store.get(ROLES, role)):
            roles = sorted((*roles, role))
        elif kind == _REVOKE_ROLE and role in roles and not (protected and role == ROOT):
            roles.remove(role)
        else:
            return False
        self._store.put(USERS, name, encode((1, name), (2, password), *((3, r) for r in roles), (4, options)))
        return True

    def _change_role(self, kind: int, name: bytes, request: dict[int, Any]) -> bool:
        stored = self._store.get(ROLES, name)
        if (stored is None) != (kind == _ROLE_ADD):
            return False
        if kind == _ROLE_DELETE and not (self.enabled and name == ROOT):
            self._store.put(ROLES, name, None)
            for user, _ in list(self._store.items(USERS)):
                self._change_user(_REVOKE_ROLE, user, {2: name})
            return True
        permissions = {_range_of(decode(granted)): granted for granted in repeated(stored or b"", 2)}
        if kind == _GRANT:
            wanted = _range_of(decode(request.get(2, b"")))
            if not wanted[0] or wanted[0] >= range_end(*wanted):
                self.doubts.add("a permission for an invalid range")
                return False
            permissions[wanted] = request[2]
        elif kind == _REVOKE and _range_of(request) in permissions:
            del permissions[_range_of(request)]
        elif kind != _ROLE_ADD:
            return False
        self._store.put(
            ROLES, name, encode((1, name), *((2, permissions[key]) for key in sorted(permissions)))
        )
        return True


def _range_of(permission: dict[int, Any]) -> tuple[bytes, bytes]:
    return permission.get(2, b""), permission.get(3, b"")


def _password_hash(password: bytes, hashed: bytes) -> bytes:
    """Return the bcrypt hash of a password. etcd 3.4 writes the password itself to the WAL."""
    if hashed:
        return base64.b64decode(hashed)
    return bcrypt.hashpw(password[:72], bcrypt.gensalt(_BCRYPT_COST, b"2a"))
