"""The command line of every temporary etcd: hidden from clients and peers, with the limits of its node."""

import re
from typing import NamedTuple

from etcdtui.model.releases.versions import parse_version
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.setting import Setting
from etcdtui.model.settings.values import QUOTA
from etcdtui.model.settings.versions import is_version_specific, refused

UNKNOWN_SETTINGS = MemberSettings({}, is_complete=False)
NO_QUOTA = "-1"
_NUMBER = r"-?\d{1,18}"
_BOOLEAN = r"(?i)true|false|[tf01]|"
_PERSIST = "experimental-enable-lease-checkpoint-persist"
_LIMITS = {
    QUOTA: _NUMBER,
    "max-request-bytes": _NUMBER,
    "max-txn-ops": _NUMBER,
    "max-learners": _NUMBER,
    "bcrypt-cost": _NUMBER,
    _PERSIST: _BOOLEAN,
    "v2-deprecation": "write-only-skip-check",
}
"""The settings that decide which data etcd starts with and how it applies entries, with their valid values.

Since etcd 3.6, a lease checkpoint is always persisted, so its feature gates are not needed.
"""


class Place(NamedTuple):
    """The data directory of a temporary etcd, and the URLs on which it listens."""

    data_dir: str
    client_url: str = "unix://client:1"
    """By default, a socket in the working directory."""
    peer_url: str = "unix://peer:1"


def isolation(name: str, place: Place) -> dict[str, str]:
    """Return the settings that keep an etcd away from the files, ports and peers of the node's member."""
    advertised = place.peer_url if place.peer_url.startswith("http") else "http://127.0.0.1:2380"
    return {
        "name": name, "data-dir": place.data_dir,
        "listen-client-urls": place.client_url, "advertise-client-urls": place.client_url,
        "listen-peer-urls": place.peer_url, "initial-advertise-peer-urls": advertised,
        "initial-cluster": f"{name}={advertised}",
    }  # fmt: skip


def temporary_flags(
    name: str, place: Place, settings: MemberSettings = UNKNOWN_SETTINGS, version: str = ""
) -> list[str]:
    """Return the flags of a temporary etcd.

    It has no quota unless the node's quota is certain. etcd's default would raise NOSPACE in a large store,
    and the alarm would stay in the data.

    Args:
        settings: the effective settings of the node whose data it runs on.
        version: the version of the binary. Settings that it does not support are left out.
    """
    limits = {
        limit: value or "true"
        for limit, pattern in _LIMITS.items()
        if limit in settings.values and re.fullmatch(pattern, value := settings.get(limit), re.ASCII)
        if _accepts(version, Setting(limit, value, "", is_flag=True))
    }
    if _PERSIST in limits:
        # etcd refuses to start with that flag alone.
        limits["experimental-enable-lease-checkpoint"] = "true"
    if not settings.is_complete or QUOTA not in limits:
        limits[QUOTA] = NO_QUOTA
    return [f"--{flag}={value}" for flag, value in (isolation(name, place) | limits).items()]


def _accepts(version: str, flag: Setting) -> bool:
    release = parse_version(version)
    return not (is_version_specific(flag.name) if release is None else refused([flag], release))
