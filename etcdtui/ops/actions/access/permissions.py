"""Decides whether a change of users or roles takes permissions from Kubernetes or Patroni."""

from collections.abc import Iterable
from typing import NamedTuple

from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.kubernetes import holds_kubernetes
from etcdtui.etcd.patroni import find_clusters
from etcdtui.etcd.values import Permission, prefix_end
from etcdtui.model.kubernetes.keys import ROOTS
from etcdtui.model.state.client_access import ROOT

_EVERYTHING = Permission("readwrite", b"\0", b"\0")


class AccessChange(NamedTuple):
    """Removes a user, a role, or a role from a user. With `permission`, it changes one range of the role."""

    user: str = ""
    role: str = ""
    permission: Permission | None = None
    """The range with its new access, which replaces the old one. The access ``none`` revokes it."""

    def narrows(self, old: Permission) -> bool:
        if (new := self.permission) is None:
            return True
        return (new.key, new.end) == (old.key, old.end) and new.access not in (old.access, "readwrite")


def client_at_risk(api: EtcdReader, change: AccessChange, timeout: float) -> str:
    """Return the name of the client that a change may lock out, or an empty string. Raises EtcdError.

    Any account that can write some of a client's keys may belong to that client.
    """
    if change.user == ROOT or not api.auth_is_on(timeout):
        return ""
    existing = api.role_names(timeout)

    def permissions(roles: Iterable[str]) -> list[Permission]:
        if ROOT in (names := set(roles)):
            return [_EVERYTHING]
        return [
            permission
            for name in names.intersection(existing)
            for permission in api.role_permissions(name, timeout)
        ]

    users = [name for name in api.user_names(timeout) if name != ROOT and change.user in ("", name)]
    roles = (
        {role for name in users for role in api.user_roles(name, timeout)} if change.user else {change.role}
    )
    lost = [
        permission
        for permission in permissions(r for r in roles if change.role in ("", r))
        if change.narrows(permission)
    ]
    if not lost:
        return ""
    # An account can have separate roles for reading and writing.
    for name in users:
        if change.role in (held := api.user_roles(name, timeout)):
            roles.update(held)
    writable = [permission for permission in permissions(roles) if permission.access != "read"]

    def is_needed(prefix: bytes) -> bool:
        return all(any(_overlaps(permission, prefix) for permission in group) for group in (lost, writable))

    if any(map(is_needed, ROOTS)) and holds_kubernetes(api, timeout):
        return "Kubernetes"
    clusters = find_clusters(api, timeout) if writable else ()
    return "Patroni" if any(is_needed(cluster.prefix.encode()) for cluster in clusters) else ""


def _overlaps(permission: Permission, prefix: bytes) -> bool:
    end = permission.end or permission.key + b"\0"
    return permission.key < prefix_end(prefix) and (end == b"\0" or end > prefix)
