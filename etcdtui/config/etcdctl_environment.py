"""Reads etcdctl's environment variables: ETCDCTL_ENDPOINTS, ETCDCTL_CACERT and others."""

import csv
import os
from collections.abc import Mapping
from dataclasses import dataclass, field

from etcdtui.config.profiles import endpoint, split_user
from etcdtui.errors import UsageError
from etcdtui.model.durations import go_nanoseconds
from etcdtui.model.text import sanitize

COMMAND_TIMEOUT = 5.0
"""etcdctl's default command timeout in seconds (``etcdctl/ctlv3/ctl.go``)."""

# These are exactly the values that Go's strconv.ParseBool accepts.
TRUE = ("1", "t", "T", "TRUE", "true", "True")
FALSE = ("0", "f", "F", "FALSE", "false", "False")


@dataclass(frozen=True, slots=True)
class EtcdctlEnvironment:
    """Parsed ETCDCTL_* variables. A field is None or empty if its variable is unset or empty."""

    endpoints: tuple[str, ...] = ()
    cacert: str = ""
    cert: str = ""
    key: str = ""
    user: str = ""
    password: str | None = field(default=None, repr=False)
    """None if the user must be prompted for the password."""
    insecure_transport: bool = True
    """If False, TLS is required even if no TLS file is given."""
    dial_timeout: float | None = None
    """Dial timeout in seconds. It is validated but not used."""
    command_timeout: float | None = None
    """Command timeout in seconds."""
    skip_verify: bool = False


def etcdctl_environment(environ: Mapping[str, str]) -> EtcdctlEnvironment:
    """Parse the ETCDCTL_* variables in `environ`.

    An empty variable is treated as unset, as in etcdctl (``pkg/flags/flag.go``, setFlagFromEnv).

    Raises UsageError, naming the variable, if a value is invalid.
    """
    user, password = split_user(environ.get("ETCDCTL_USER", ""), environ.get("ETCDCTL_PASSWORD", ""))
    return EtcdctlEnvironment(
        endpoints=_endpoints(environ.get("ETCDCTL_ENDPOINTS", "")),
        cacert=environ.get("ETCDCTL_CACERT", ""),
        cert=environ.get("ETCDCTL_CERT", ""),
        key=environ.get("ETCDCTL_KEY", ""),
        user=user,
        password=password,
        insecure_transport=boolean(environ, "ETCDCTL_INSECURE_TRANSPORT", default=True),
        dial_timeout=timeout(environ, "ETCDCTL_DIAL_TIMEOUT"),
        command_timeout=timeout(environ, "ETCDCTL_COMMAND_TIMEOUT"),
        skip_verify=boolean(environ, "ETCDCTL_INSECURE_SKIP_TLS_VERIFY", default=False),
    )


def go_duration(text: str) -> float:
    """Convert a Go duration such as ``5s``, ``1m30s``, ``1.5h`` or ``300ms`` to seconds.

    Raises ValueError if the duration is negative or invalid. Go requires a unit.
    """
    nanoseconds = go_nanoseconds(text)
    if nanoseconds is None:
        raise ValueError(text)
    return nanoseconds / 10**9


def _endpoints(value: str) -> tuple[str, ...]:
    # Parse the value as one CSV record, like cobra's StringSlice.
    fields = value.split(",")
    if '"' in value:
        fields = next(csv.reader([value]), [])
    urls = []
    for item in filter(None, map(str.strip, fields)):
        try:
            urls.append(endpoint(item))
        except ValueError as error:
            # Docker does not strip the quotes from values in an --env-file.
            hint = "remove the quotes" if set(item) & set("'\"") or '"' in value else ""
            raise UsageError(f"ETCDCTL_ENDPOINTS: {error}, got {sanitize(item, 60)!r}", hint) from None
    return tuple(urls)


def boolean(environ: Mapping[str, str], variable: str, *, default: bool) -> bool:
    """Parse a boolean variable. Raises UsageError."""
    value = environ.get(variable, "")
    if not value:
        return default
    if value not in TRUE + FALSE:
        raise UsageError(
            f"{variable}: {sanitize(value, 60)!r} is neither true nor false", "set true or false"
        )
    return value in TRUE


def timeout(environ: Mapping[str, str], variable: str) -> float | None:
    """Parse a timeout variable into seconds, or None if it is unset or empty. Raises UsageError."""
    value = environ.get(variable, "")
    if not value:
        return None
    try:
        seconds = go_duration(value)
    except ValueError:
        raise UsageError(
            f"{variable}: {sanitize(value, 60)!r} is not a duration", "write it as 5s, 500ms or 1m30s"
        ) from None
    if not seconds:
        raise UsageError(
            f"{variable}: {sanitize(value, 60)!r} must be greater than zero", "set it to 5s, for example"
        )
    return seconds


def tool_environment() -> dict[str, str]:
    """Return the environment for etcdctl and etcdutl, which fail if a variable conflicts with a flag."""
    kept = {key: value for key, value in os.environ.items() if not key.startswith(("ETCD_", "ETCDCTL_"))}
    return {**kept, "ETCDCTL_API": "3"}
