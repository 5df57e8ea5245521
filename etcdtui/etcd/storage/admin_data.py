"""Reads the alarms and users in a database, which a restore brings back together with the keys."""

from collections.abc import Mapping
from pathlib import Path
from typing import NamedTuple

from etcdtui.errors import NodeError, os_errors
from etcdtui.etcd.storage.database import DAMAGED, Tree, local_file, read_root
from etcdtui.model import wire

_ALARM_TYPES = {1: "NOSPACE", 2: "CORRUPT"}
_ALARM_MEMBER, _ALARM_TYPE, _USER_ROLES = 1, 2, 3
"""Field numbers in etcdserverpb.AlarmMember and authpb.User."""


class AdminData(NamedTuple):
    alarms: frozenset[str]
    """The types of the active alarms."""
    users: Mapping[str, tuple[str, ...]] | None
    """The roles of each user; None if authentication is disabled."""


def read_admin_data(path: Path) -> AdminData:
    """Read a few pages of a snapshot. Raises NodeError."""
    try:
        with os_errors(NodeError, f"{path}: cannot be read"), local_file(path) as file:
            top, _ = read_root(file)
            alarms, auth, users = (
                {key: value for key, value, _ in bucket.items()} if (bucket := top.bucket(name)) else {}
                for name in (b"alarm", b"auth", b"authUsers")
            )
        kinds = frozenset(_ALARM_TYPES.get(wire.decode(key).get(_ALARM_TYPE, 0), "UNKNOWN") for key in alarms)
        roles = {name.decode(errors="replace"): _roles(user) for name, user in users.items()}
    except DAMAGED as error:
        raise NodeError(f"{path} is damaged or not a snapshot: {error}", "use another one") from None
    return AdminData(kinds, roles if auth.get(b"authEnabled") == b"\1" else None)


def has_authentication(root: Tree) -> bool:
    """Return whether clients have to log in. Raises one of `DAMAGED`."""
    bucket = root.bucket(b"auth")
    return bucket is not None and any(key == b"authEnabled" and any(on) for key, on, _ in bucket.items())


def corrupt_members(root: Tree) -> tuple[int, ...]:
    """Return the IDs that the CORRUPT alarms of a database name. Raises one of `DAMAGED`."""
    bucket = root.bucket(b"alarm")
    alarms = [wire.decode(key) for key, _, _ in bucket.items()] if bucket else []
    corrupt = (alarm for alarm in alarms if _ALARM_TYPES.get(alarm.get(_ALARM_TYPE, 0)) == "CORRUPT")
    return tuple(alarm.get(_ALARM_MEMBER, 0) for alarm in corrupt)


def _roles(user: bytes) -> tuple[str, ...]:
    roles = (value for number, _, value in wire.fields(user) if number == _USER_ROLES)
    return tuple(role.decode(errors="replace") for role in roles)
