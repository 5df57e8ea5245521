"""The settings that etcdtui can change: their types, and the checks of new values and their combinations."""

import difflib
import re
from collections.abc import Container, Iterator
from dataclasses import replace

from etcdtui.errors import UsageError
from etcdtui.model.durations import go_nanoseconds
from etcdtui.model.settings.effective import startup_problems
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.setting import FILE_KEYS, Changes, Setting
from etcdtui.model.settings.urls import split_urls
from etcdtui.model.settings.versions import is_version_specific, refused
from etcdtui.model.text import sanitize
from etcdtui.suggestions import Command

QUOTA = "quota-backend-bytes"
RETENTION = "auto-compaction-retention"
MODE = "auto-compaction-mode"
DEFAULT_QUOTA = 2 << 30
USELESS_RETENTION_HOURS = 720
_EXPERIMENTAL = "experimental-"
_NAMES_BY_TYPE = {
    "size": "quota-backend-bytes max-request-bytes",
    "milliseconds": "heartbeat-interval election-timeout",
    "number": "snapshot-count max-snapshots max-wals max-txn-ops backend-batch-limit bcrypt-cost "
    "auth-token-ttl max-concurrent-streams max-learners compaction-batch-limit snapshot-catchup-entries "
    "bootstrap-defrag-threshold-megabytes distributed-tracing-sampling-rate self-signed-cert-validity",
    "duration": "backend-batch-interval grpc-keepalive-min-time grpc-keepalive-interval "
    "grpc-keepalive-timeout corrupt-check-time compact-hash-check-time compaction-sleep-interval "
    "downgrade-check-time warning-apply-duration warning-unary-request-duration "
    "watch-progress-notify-interval",
    "boolean": "pre-vote strict-reconfig-check initial-election-tick-advance enable-pprof enable-v2 "
    "enable-grpc-gateway enable-log-rotation enable-distributed-tracing memory-mlock debug "
    "experimental-initial-corrupt-check experimental-compact-hash-check-enabled "
    "experimental-enable-lease-checkpoint experimental-enable-lease-checkpoint-persist "
    "experimental-stop-grpc-service-on-defrag experimental-txn-mode-write-with-shared-buffer",
    "list": "log-outputs cipher-suites",
    "text": "auto-compaction-retention listen-metrics-urls auth-token cors host-whitelist feature-gates "
    "distributed-tracing-address distributed-tracing-service-name distributed-tracing-instance-id",
    "periodic|revision": MODE,
    "debug|info|warn|error|panic|fatal": "log-level",
    "json|console": "log-format",
    "zap|capnslog": "logger",
    "basic|extensive": "metrics",
    "array|map": "backend-bbolt-freelist-type",
    "TLS1.2|TLS1.3": "tls-min-version tls-max-version",
    "not-yet|write-only|write-only-skip-check": "v2-deprecation",
}
TYPES = {
    name: kind
    for kind, names in _NAMES_BY_TYPE.items()
    for base in names.split()
    for name in (base, _EXPERIMENTAL + base)
    if name == base or is_version_specific(name)
}
"""The type of each setting that can be changed. A type with ``|`` lists the valid values."""
_PROTECTED = {
    r"name|initial-cluster.*|discovery.*|force-new-cluster|proxy.*": (
        "defines the identity of a member or its cluster", "add, replace or remove members instead"),
    r"data-dir|wal-dir|config-file": (
        "defines where etcd finds its data", "stop the member and move its files manually"),
    r"(listen|advertise|initial-advertise)-(client|peer)(-http)?-urls": (
        "defines a member's address", "use {addresses}"),
    r".*((cert|key|ca|crl)-file|auto-tls|cert-auth|allowed-(cn|hostname)|san-verification)": (
        "can lock out members and clients", "use {certs} for certificates, or edit it manually"),
    r"unsafe-no-fsync": ("loses acknowledged writes in a crash", "edit it manually"),
    r"raft-(read|write)-timeout|socket-reuse-(address|port)|log-rotation-config-json|log-package-levels": (
        "is not supported by etcdtui", "edit it manually"),
}  # fmt: skip
_SIZE = re.compile(r"(\d{1,19}(?:\.\d+)?)(?:([kmgt])(i?))?b?", re.IGNORECASE | re.ASCII)
_BOOLEANS = {"true": "true", "1": "true", "t": "true", "false": "false", "0": "false", "f": "false"}
_YAML_BOOLEANS = {"yes": "true", "on": "true", "no": "false", "off": "false"}
_EXAMPLES = {
    "size": "a size such as 8GiB, 500MB or 1048576", "milliseconds": "milliseconds, such as 1000 or 1s",
    "number": "a whole number", "duration": "a duration such as 500ms, 10m or 2h", "boolean": "true or false",
}  # fmt: skip
_FORMS = {
    RETENTION: ("", "a duration such as 1h, or a number"),
    "listen-metrics-urls": (r"((https?|unixs?)://[^,/]+:\d+(,|$))+", "URLs such as http://127.0.0.1:2381"),
}
"""The pattern and the description of text values that have a structure that a trial start does not check."""
WORKING_RANGES = {
    "max-request-bytes": ("256KiB", "etcd rejects every larger write", "10MiB", "large writes delay others"),
    QUOTA: ("16MiB", "NOSPACE will soon block all writes", "8GiB", "members need that much memory and disk"),
    "max-txn-ops": ("16", "etcd rejects every larger transaction", "", ""),
    "max-concurrent-streams": ("100", "a client's watches can block its other requests", "", ""),
    "snapshot-count": ("100", "members write snapshots constantly", "1000000", "the raft log fills memory"),
    "heartbeat-interval": ("10", "the unit is milliseconds", "", ""),
    "election-timeout": ("100", "every slow disk write will cause an election", "", ""),
    "auth-token-ttl": ("10", "tokens expire before clients can use them", "", ""),
    "bcrypt-cost": ("4", "etcd ignores it", "14", "each login takes seconds of CPU time"),
}  # fmt: skip
"""The lowest and the highest value that work well, each with the consequence of passing it."""
_LOCKED_OUT_CLIENTS: dict[tuple[str, str | None], str] = {
    ("tls-min-version", "TLS1.3"): "clients without TLS 1.3, such as etcdctl before 3.5.8",
    ("enable-grpc-gateway", "false"): "clients of the HTTP API, such as Patroni and APISIX",
}


def is_setting(name: str) -> bool:
    """Return whether etcd has a setting of this name, as far as etcdtui knows."""
    return name in TYPES or any(re.fullmatch(pattern, name) for pattern in _PROTECTED)


def is_per_member(name: str) -> bool:
    """Return whether it is normal for a setting to differ between members."""
    return bool(re.fullmatch(r"name|initial-cluster.*|discovery.*|.*-(urls|dir|file|instance-id)", name))


def check_name(name: str, also: Container[str] = ()) -> None:
    """Raise UsageError unless etcdtui may change a setting. `also` has unknown names that are accepted."""
    for pattern, (reason, hint) in _PROTECTED.items():
        if re.fullmatch(pattern, name):
            advice = hint.format(addresses=Command("change-address"), certs=Command("certs"))
            raise UsageError(f"{sanitize(name, 60)} {reason}", advice)
    if name not in TYPES and name not in also:
        near = difflib.get_close_matches(name, TYPES, n=1) or [known for known in TYPES if name in known]
        hint = f"did you mean {near[0]}?" if name and near else "see `etcd --help`"
        raise UsageError(f"unknown setting {sanitize(name, 60)!r}", hint)


def parse_value(name: str, text: str) -> str:
    """Return a value in the form that etcd's flag takes. Raises UsageError."""
    value = _normalized(name, text)
    if value is None or (value.isdecimal() and int(value) >= 1 << 63):
        kind = TYPES[name]
        expected = _EXAMPLES.get(kind, kind.replace("|", ", ") if "|" in kind else "")
        expected = _FORMS[name][1] if name in _FORMS else expected
        raise UsageError(
            f"{name}: invalid value {sanitize(text, 60)!r}",
            f"expected {expected or 'text without spaces, quotes or shell characters'}",
        )
    return value


def _normalized(name: str, text: str) -> str | None:
    kind = TYPES.get(name, "text")
    if not text.isascii() or len(text) > 1000:
        return None
    if kind == "size":
        size = _SIZE.fullmatch(text)
        if size is None or not size[2]:
            return str(int(size[1])) if size and size[1].isdecimal() else None
        unit = (1024 if size[3] else 1000) ** ("kmgt".index(size[2].lower()) + 1)
        return str(round(float(size[1]) * unit))
    if kind in ("number", "milliseconds") and text.isdecimal():
        # Go would read a leading zero as octal.
        return str(int(text))
    if kind == "milliseconds":
        nanoseconds = go_nanoseconds(text)
        return None if nanoseconds is None else str(nanoseconds // 10**6)
    if kind == "boolean":
        return _BOOLEANS.get(text.lower())
    is_valid: object
    if kind == "duration" or name == RETENTION:
        is_valid = go_nanoseconds(text) is not None or (name == RETENTION and text.isdecimal())
    elif kind in ("text", "list"):
        is_valid = re.fullmatch(r"[\w./:,=+@*\[\]-]+", text)
        is_valid = is_valid and re.fullmatch(_FORMS.get(name, (".*",))[0], text)
    else:
        is_valid = "|" in kind and text in kind.split("|")
    return text if is_valid else None


def seconds_of(duration: str) -> float:
    """Return the length of a Go duration; 0 for any other text."""
    return (go_nanoseconds(duration) or 0) / 10**9


def is_same(name: str, first: str | None, second: str | None) -> bool:
    """Return whether two values mean the same, such as ``1h`` and ``1h0m0s``. None is an unset value."""

    def canonical(text: str) -> object:
        if name.endswith("-urls") or name in ("initial-cluster", "cors", "host-whitelist"):
            # The order means nothing to etcd, which logs these lists sorted.
            return set(split_urls(text))
        if TYPES.get(name) == "duration" and text.isdecimal():
            return int(text)
        if (TYPES.get(name) == "duration" or name == RETENTION) and go_nanoseconds(text) is not None:
            return go_nanoseconds(text)
        return _normalized(name, text) or text

    return first == second if first is None or second is None else canonical(first) == canonical(second)


def file_values(changes: Changes, present: Container[str]) -> dict[str, object]:
    """Return changes with the types that a configuration file needs. It has the settings in `present`."""
    convert = {
        "size": int, "number": int, "milliseconds": int, "duration": go_nanoseconds,
        "boolean": lambda text: text == "true", "list": lambda text: text.split(","),
    }  # fmt: skip
    types = TYPES | dict.fromkeys(("client-cert-auth", "peer-client-cert-auth"), "boolean")
    values: dict[str, object] = {
        FILE_KEYS.get(name, name): value and convert.get(types.get(name, ""), str)(value)  # type: ignore[operator]
        for name, value in changes.items()
    }
    if changes.get(RETENTION) and MODE not in changes and MODE not in present:
        # Unlike the flag, the file has no default mode in older versions, and etcd exits without one.
        values[MODE] = "periodic"
    return values


def file_value(name: str, value: str | int) -> str | int:
    """Return a scalar with the type that a configuration file needs, quoted or not. Raises UsageError."""
    kind = TYPES.get(name)
    text = str(value).strip()
    if kind in ("size", "number", "milliseconds", "duration"):
        if re.fullmatch(r"[-+]?[0-9]{1,19}", text):
            return int(text)
        parsed = parse_value(name, text)
        return (go_nanoseconds(parsed) or 0) if kind == "duration" else int(parsed)
    if kind == "boolean":
        return parse_value(name, _YAML_BOOLEANS.get(text.lower(), text)) == "true"
    if kind is None and text.lower() in ("true", "false"):
        # No setting of etcd takes these words as text.
        return text.lower() == "true"
    return text if kind == "text" else value


def with_changes(settings: MemberSettings, changes: Changes) -> MemberSettings:
    kept = {name: setting for name, setting in settings.values.items() if name not in changes}
    new = {name: Setting(name, value, "new") for name, value in changes.items() if value is not None}
    return replace(settings, values=kept | new, is_complete=True)


def change_problems(
    settings: MemberSettings, changes: Changes, version: tuple[int, ...] | None
) -> Iterator[str]:
    """Yield the reasons why changes would have no effect or are known to fail. etcd judges the rest."""
    after = with_changes(settings, changes)
    new = {name: value for name, value in changes.items() if value is not None}
    for name, value in new.items():
        other = name.removeprefix(_EXPERIMENTAL) if name.startswith(_EXPERIMENTAL) else _EXPERIMENTAL + name
        if version and refused([Setting(name, value, "", is_flag=True)], version):
            is_renamed = other in TYPES and not refused([Setting(other, value, "", is_flag=True)], version)
            instead = f"; use {other}" if is_renamed else ""
            yield f"etcd {'.'.join(map(str, version))} does not support {name}={value}{instead}"
    before = list(startup_problems(replace(settings, is_complete=True)))
    yield from (problem.text for problem in startup_problems(after) if problem not in before)
    if changes.keys() & {RETENTION, MODE}:
        yield from _compaction_problems(after.get(RETENTION, "0"), after.get(MODE), MODE in new)
    for name in ("max-request-bytes", "max-txn-ops"):
        if new.get(name) == "0":
            yield f"{name}=0 would make etcd reject requests"


def change_warnings(changes: Changes, db_size: int) -> Iterator[str]:
    """Yield a warning for each value that etcd accepts, but that is unlikely to work."""
    for name, (low, if_lower, high, if_higher) in WORKING_RANGES.items():
        value = int(changes.get(name) or 0)
        if 0 < value < int(parse_value(name, low)):
            yield f"{name}={value} is below {low}: {if_lower}"
        elif high and value > int(parse_value(name, high)):
            yield f"{name}={value} is above {high}: {if_higher}"
        elif name == QUOTA and 0 < value * 0.8 < db_size:
            yield f"the database already uses {db_size / value:.0%} of this quota: {if_lower}"
    for name, text in changes.items():
        if name.startswith("grpc-keepalive") or name.endswith(("-check-time", RETENTION)):
            if 0 < seconds_of(text or "") < 1:
                yield f"{name}={text} is less than a second"
        elif (name, text) in _LOCKED_OUT_CLIENTS:
            yield f"{name}={text} locks out {_LOCKED_OUT_CLIENTS[name, text]}"
        elif name in ("log-outputs", "listen-metrics-urls") and "/" in (text or ""):
            yield f"not checked: whether etcd can open {text}"


def _compaction_problems(retention: str, mode: str, sets_mode: bool) -> Iterator[str]:
    if retention in ("0", "0s"):
        if sets_mode:
            yield f"{MODE} has no effect without {RETENTION}"
    elif mode == "revision" and not retention.isdecimal():
        yield f"{MODE}=revision with {RETENTION}={retention} never compacts; set {MODE}=periodic too"
    elif mode != "revision" and retention.isdecimal() and int(retention) >= USELESS_RETENTION_HOURS:
        yield (
            f"{RETENTION}={retention} means {retention} hours; "
            f"set {MODE}=revision too, or give a duration such as 1h"
        )
