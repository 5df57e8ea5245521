"""Reads the users and roles in a database. They have no history, only one counter for all their changes."""

import hashlib
from collections.abc import Iterator
from typing import NamedTuple

from etcdtui.etcd.storage.admin_data import has_authentication
from etcdtui.etcd.storage.database import File, Tree, read_root
from etcdtui.model import wire

_PASSWORD = 2
"""A field of a user. Each member of etcd 3.4 hashes it with its own salt, so it cannot be compared."""


class AccessRules(NamedTuple):
    revision: int = 0
    """The number of changes. An untouched store begins with 0 or 1."""
    digests: frozenset[bytes] = frozenset()
    """One for each user and each role, and one if authentication is enabled."""

    @property
    def is_untouched(self) -> bool:
        return not self.digests and self.revision <= 1


def read_access(file: File) -> AccessRules:
    """Raises one of `DAMAGED`."""
    root, _ = read_root(file)
    state = dict(_items(root, b"auth"))
    records = [b"role" + role for _, role in _items(root, b"authRoles")]
    records += (b"user" + _without_password(user) for _, user in _items(root, b"authUsers"))
    if has_authentication(root):
        records.append(b"enabled")

    digests = frozenset(hashlib.sha256(record).digest() for record in records)
    return AccessRules(int.from_bytes(state.get(b"authRevision", b"")), digests)


def _items(root: Tree, name: bytes) -> Iterator[tuple[bytes, bytes]]:
    bucket = root.bucket(name)
    return ((key, value) for key, value, _ in (bucket.items() if bucket else ()))


def _without_password(user: bytes) -> bytes:
    password = wire.decode(user).get(_PASSWORD)
    return user.replace(password, b"") if isinstance(password, bytes) else user
