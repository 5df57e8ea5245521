"""Finds etcd settings that a target version would reject or ignore."""

import re
from collections.abc import Iterable, Mapping, Sequence

from etcdtui.model.releases.versions import Version, range_of
from etcdtui.model.settings.setting import Setting
from etcdtui.model.text import sanitize

V2_OFF_SINCE = Version((3, 4, 0))
"""Older versions serve the v2 API by default."""
V2_REMOVED_IN = Version((3, 6, 0))
REJECTS_TWICE_SINCE = Version((3, 4, 0))
"""Older versions let a flag override its variable."""

_KNOWN: Mapping[str, str] = {
    "0.0<3.4.0": "ca-file peer-ca-file",
    "0.0<3.5.0": "debug experimental-backend-bbolt-freelist-type log-output log-package-levels "
    "logger=capnslog",
    "0.0<3.6.0": "enable-v2 experimental-enable-v2v3 proxy proxy-dial-timeout proxy-failure-wait "
    "proxy-read-timeout proxy-refresh-interval proxy-write-timeout v2-deprecation=not-yet",
    "0.0<3.7.0": "discovery discovery-proxy experimental-compaction-batch-limit "
    "experimental-corrupt-check-time experimental-enable-lease-checkpoint experimental-initial-corrupt-check "
    "experimental-peer-skip-client-san-verification",
    "3.4.10<": "auth-token-ttl unsafe-no-fsync",
    "3.4.11<3.7.0": "experimental-watch-progress-notify-interval",
    "3.4.16<3.7.0": "experimental-warning-apply-duration",
    "3.4.20<3.5.0 3.5.2<3.7.0": "experimental-enable-lease-checkpoint-persist",
    "3.4.20<3.5.0 3.5.5<": "max-concurrent-streams",
    "3.4.25<3.5.0 3.5.8<": "listen-client-http-urls tls-max-version tls-min-version",
    "3.4.31<3.5.0": "next-cluster-version-compatible",
    "3.5.0<": "backend-bbolt-freelist-type client-cert-file client-key-file enable-log-rotation "
    "log-rotation-config-json peer-client-cert-file peer-client-key-file raft-read-timeout "
    "raft-write-timeout self-signed-cert-validity socket-reuse-address socket-reuse-port v2-deprecation",
    "3.5.0<3.7.0": "experimental-bootstrap-defrag-threshold-megabytes "
    "experimental-distributed-tracing-address experimental-distributed-tracing-instance-id "
    "experimental-distributed-tracing-service-name experimental-downgrade-check-time "
    "experimental-enable-distributed-tracing experimental-memory-mlock "
    "experimental-txn-mode-write-with-shared-buffer",
    "3.5.5<3.7.0": "experimental-compact-hash-check-enabled experimental-compact-hash-check-time",
    "3.5.11<3.7.0": "experimental-distributed-tracing-sampling-rate",
    "3.5.14<3.7.0": "experimental-snapshot-catchup-entries experimental-stop-grpc-service-on-defrag",
    "3.5.16<3.7.0": "experimental-compaction-sleep-interval",
    "3.5.32<3.6.0 3.6.13<": "v2-deprecation=write-only-skip-check",
    "3.6.0<": "bootstrap-defrag-threshold-megabytes compact-hash-check-time compaction-batch-limit "
    "compaction-sleep-interval corrupt-check-time discovery-cacert discovery-cert discovery-dial-timeout "
    "discovery-endpoints discovery-insecure-skip-tls-verify discovery-insecure-transport "
    "discovery-keepalive-time discovery-keepalive-timeout discovery-key discovery-password "
    "discovery-request-timeout discovery-token discovery-user distributed-tracing-address "
    "distributed-tracing-instance-id distributed-tracing-sampling-rate distributed-tracing-service-name "
    "downgrade-check-time enable-distributed-tracing feature-gates log-format max-learners memory-mlock "
    "peer-skip-client-san-verification snapshot-catchup-entries warning-apply-duration "
    "warning-unary-request-duration watch-progress-notify-interval",
    "3.6.0<3.7.0": "experimental-warning-unary-request-duration",
}
"""Maps version ranges (see `range_of`) to the settings, or setting values, that only those versions support.

`tests/model/releases/test_upgrade_settings.py` checks this table against the ``--help`` of each version.
"""
_RELEASES = {name: releases for releases, names in _KNOWN.items() for name in names.split()}


_DISPENSABLE = re.compile(
    r"debug|log-.*|discovery.*|proxy-.*|v2-deprecation|next-cluster-version-compatible|enable-log-rotation"
    r"|(experimental-)?((enable-)?distributed-tracing.*|warning-.*|backend-bbolt-freelist-type|memory-mlock"
    r"|compaction-(batch-limit|sleep-interval)|bootstrap-defrag-threshold-megabytes|snapshot-catchup-entries"
    r"|txn-mode-write-with-shared-buffer|downgrade-check-time)"
)
"""Settings that only affect logs, speed or the first start. Without them, data and access stay the same."""
_OFF = frozenset(("", "0", "0s", "f", "false", "off"))


def is_version_specific(name: str) -> bool:
    """Return whether only some etcd versions support a setting."""
    return name in _RELEASES


def refused(settings: Iterable[Setting], release: tuple[int, ...]) -> tuple[str, ...]:
    """Describe the settings that prevent an etcd version from starting.

    Args:
        release: the target version. A minor version means its latest patch release.
    """
    return tuple(
        _label(setting, bad)
        for setting in settings
        if (bad := not _supports(release, _with_value(setting)))
        or (setting.is_flag and not _supports(release, setting.name))
    )


def ignored(settings: Iterable[Setting], release: tuple[int, ...]) -> tuple[str, ...]:
    """Describe the settings that an etcd version ignores."""
    return tuple(
        _label(setting)
        for setting in settings
        if not setting.is_flag
        and _supports(release, _with_value(setting))
        and not _supports(release, setting.name)
    )


def in_effect(settings: Iterable[Setting], release: tuple[int, ...]) -> tuple[Setting, ...]:
    """Return the settings that are on in an etcd version, if data or access may depend on them."""
    return tuple(
        setting
        for setting in settings
        if _supports(release, setting.name)
        and setting.value.lower() not in _OFF
        and not _DISPENSABLE.fullmatch(setting.name)
    )


def set_twice(settings: Sequence[Setting]) -> tuple[str, ...]:
    """Describe the flags that are also set as variables. A configuration file turns those off."""
    if any(setting.name == "config-file" for setting in settings):
        return ()
    variables = {setting.name for setting in settings if not setting.is_flag}
    return tuple(_label(setting) for setting in settings if setting.is_flag and setting.name in variables)


def learners_allowed(nodes: Iterable[Iterable[Setting]]) -> int:
    """Return the maximum number of learners, which is the lowest ``--max-learners`` of all nodes."""
    limits = [
        next((int(s.value) for s in settings if s.name == "max-learners" and s.value.isdecimal()), 1)
        for settings in nodes
    ]
    return min(limits, default=1)


def _with_value(setting: Setting) -> str:
    return f"{setting.name}={setting.value}"


def _supports(release: tuple[int, ...], name: str) -> bool:
    """Return whether an etcd version supports a setting or a ``name=value`` pair."""
    version = Version(release if len(release) > 2 else (*release, 999))
    if name not in _RELEASES:
        return "=" in name or version < (3, 7, 0) or not name.startswith("experimental-")
    return range_of(_RELEASES[name], version) is not None


def _label(setting: Setting, value: bool = False) -> str:
    return (
        f"{'--' if setting.is_flag else ''}{sanitize(_with_value(setting) if value else setting.name, 80)} "
        f"({sanitize(setting.where, 120)})"
    )
