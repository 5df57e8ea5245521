"""Typed settings and profiles; durations and endpoints as entered by users; no YAML."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from types import MappingProxyType
from typing import ClassVar, NamedTuple
from urllib.parse import urlsplit

from etcdtui.errors import ConfigError

DEMO = "demo"
"""Name of the built-in profile: the embedded cluster that ``etcdtui demo`` starts."""
NAME = r"\w[\w.@:-]*"
"""What the name of a profile must match in full."""
NAME_HAS = "letters, digits and . _ - @ :"
PLACEHOLDERS = ("member", "id", "endpoint", "node", "host", "pod", "namespace", "cluster")
"""Placeholders of own commands, such as ``{member}``."""


class OwnCommand(NamedTuple):
    """A command of the operator on a key of the console."""

    name: str
    key: str
    run: tuple[str, ...]
    """The program and its arguments; no shell."""
    wait: bool = False
    """Whether its output stays until Enter is pressed, even after success."""
    read_only: bool = False
    """Whether it changes nothing, which makes it available in a read-only console."""


UNBOUND = "unbound"
"""Stands in a keymap for no key."""


class UiSettings(NamedTuple):
    """Settings of the console."""

    theme: str = ""
    """Name of a theme; empty for the default. The ui checks that it exists."""
    refresh: float = 1.0
    """Seconds between two readings, at least 0.1."""
    timeout: float = 1.5
    """Seconds a reading may take, at least 0.1."""
    keymap: Mapping[str, str] = MappingProxyType({})
    """Action ID -> its keys, comma-separated, as Textual's ``set_keymap`` takes them."""
    read_only: bool = False
    """Whether all actions that change a cluster are disabled."""
    columns: tuple[str, ...] = ()
    """Keys of the endpoint table's columns; empty for the defaults."""
    sort: str = ""
    """Key of the column to sort by, after a minus for the largest first."""
    commands: tuple[OwnCommand, ...] = ()


class TlsPaths(NamedTuple):
    """Paths of PEM files for TLS."""

    ca: Path | None = None
    """None: the system's certificate authorities."""
    cert: Path | None = None
    key: Path | None = None
    server_name: str = ""
    """The name to check in the server's certificate instead of the one dialed."""
    verify: bool = True
    """Whether the server's certificate is checked; a profile cannot turn this off."""


class ChangeLock(NamedTuple):
    """The key that locks a cluster for other consoles while a plan is running."""

    enabled: bool = True
    key: str = "/etcdtui/lock"
    ttl: int = 15
    """Seconds after which etcd releases the lock of a console that has died."""


class Snapshots(NamedTuple):
    """Where the snapshots of a cluster are kept, and how often ``etcdtui record`` saves one."""

    to: str = ""
    """An address such as ``s3://bucket/prod/``, or a directory; empty for the usual one."""
    keep: int = 0
    """How many of the cluster are kept; 0 for all."""
    every: float = 0.0
    """Seconds between two; 0 to save none by itself."""
    recipient: str = ""
    """The public key that they are encrypted for; empty for none."""


class OnFinding(NamedTuple):
    """Who is told when a critical finding appears or ends."""

    command: tuple[str, ...] = ()
    """A program and its arguments; no shell."""
    url: str = ""
    """Gets it as JSON."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Profile:
    """A named cluster."""

    kind: ClassVar[str] = ""
    least_timeout: ClassVar[float] = 0.0
    """Minimum timeout of a reading, unless the profile or the command line sets one."""
    name: str
    description: str = ""
    groups: tuple[str, ...] = ()
    """Names that open it together with others: ``etcdtui launch GROUP``."""
    refresh: float | None = None
    """Seconds; None for the ui's."""
    timeout: float | None = None
    """Seconds; None for the ui's."""
    read_only: bool = False
    prometheus: str = ""
    """Address of a Prometheus that watches the cluster; empty for none."""
    change_lock: ChangeLock = field(default_factory=ChangeLock)
    snapshots: Snapshots = field(default_factory=Snapshots)
    on_finding: OnFinding = field(default_factory=OnFinding)


@dataclass(frozen=True, slots=True, kw_only=True)
class LocalProfile(Profile):
    """Processes on this machine."""

    kind: ClassVar[str] = "local"
    directory: Path | None = None
    """Directory of the members' data; None for the demo's."""
    nodes: int | None = None
    """Number of members of a new cluster; None for three."""
    binary: Path | None = None
    """The etcd binary; None for the newest one found."""
    keep_running: bool = False
    """Whether the members keep running when the console quits."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ClientProfile(Profile):
    """TLS and credentials of an etcd client."""

    tls: TlsPaths | None = None
    user: str = ""
    password: str | None = field(default=None, repr=False)
    password_file: Path | None = None
    password_command: tuple[str, ...] = ()
    """A command as a list of arguments; the first line it prints is the password."""


@dataclass(frozen=True, slots=True, kw_only=True)
class EndpointsProfile(ClientProfile):
    """Client URLs."""

    kind: ClassVar[str] = "endpoints"
    endpoints: tuple[str, ...] = ()
    """``host:port``, ``http://host:port``, ``https://host:port`` or ``unix:///path``."""


class Profiles(dict[str, Profile]):
    """The valid profiles by name. Asking for one with an error raises it, and so blocks that one alone."""

    def __init__(self, errors: Mapping[str, ConfigError]) -> None:
        super().__init__()
        self.errors = errors

    def __contains__(self, name: object) -> bool:
        """Return whether there is such a profile, valid or not."""
        return super().__contains__(name) or name in self.errors

    def __missing__(self, name: str) -> Profile:
        """Raise the error of a profile."""
        raise self.errors[name]


class Config(NamedTuple):
    """A complete configuration."""

    ui: UiSettings = UiSettings()
    profiles: Mapping[str, Profile] = MappingProxyType({})
    default: str = ""
    """Name of the profile that is opened when none is named; empty for none."""
    file: Path | None = None
    """The file it was read from; None if there was none."""
    warnings: tuple[str, ...] = ()
    """One line for each setting that works but should be changed."""
    errors: Mapping[str, ConfigError] = MappingProxyType({})
    """The errors of single profiles, by their names."""


_SPAN = re.compile(r"(\d+(?:\.\d+)?|\.\d+)\s*(ms|s|m|)")
_UNITS = {"ms": 0.001, "s": 1.0, "m": 60.0, "": 1.0}
MIN_SPAN, MAX_SPAN = 0.1, 3600.0
MAX_NODES = 9
"""Maximum number of nodes of a local cluster; etcd recommends at most seven."""
SPAN_EXPECTED = "expected a duration of at least 100ms, such as 500ms, 1s or 2.5"
ENDPOINT_EXPECTED = "expected host:port, http://host:port, https://host:port or unix:///path"


def seconds(text: str) -> float:
    """Parse a duration: ``500ms``, ``1s``, ``1m`` or a number of seconds.

    Raises ValueError: it is none of these, less than 0.1 s or more than an hour; says what was expected.
    """
    found = _SPAN.fullmatch(text.strip())
    span = float(found[1]) * _UNITS[found[2]] if found else 0.0
    if span < MIN_SPAN:
        raise ValueError(SPAN_EXPECTED)
    if span > MAX_SPAN:
        raise ValueError("expected a duration of at most 1 hour")
    return span


def endpoint(text: str) -> str:
    """Parse an endpoint; strip spaces and a trailing slash. Raises ValueError: with what was expected."""
    word = text.strip().rstrip("/")
    if not re.fullmatch(r"[^\s@]+", word):
        raise ValueError(ENDPOINT_EXPECTED)
    if re.match(r"unixs?:/", word):
        return word
    # Like etcdctl, treat ":2379" as a port on this machine.
    word = re.sub(r"^(https?://)?(?=:\d+$)", r"\g<0>127.0.0.1", word)
    parts = urlsplit(word if "://" in word else f"http://{word}")
    try:
        port = parts.port
    except ValueError:
        port = None
    if parts.scheme not in ("http", "https") or not parts.hostname or not port:
        raise ValueError(ENDPOINT_EXPECTED)
    if parts.path or parts.query or parts.fragment:
        raise ValueError(ENDPOINT_EXPECTED)
    return word


def endpoints(text: str) -> tuple[str, ...]:
    """Parse a comma-separated list of endpoints. Raises ValueError: naming the one that is wrong."""
    urls = [url for url in text.split(",") if url.strip()]
    if not urls:
        raise ValueError(ENDPOINT_EXPECTED)
    out = []
    for url in urls:
        try:
            out.append(endpoint(url))
        except ValueError as error:
            raise ValueError(f"{error}, got {url.strip()!r}") from None
    return tuple(out)


def split_user(user: str, password: str = "") -> tuple[str, str | None]:
    """Return user and password from etcdctl's ``--user name[:password]`` and ``--password``.

    With ``--password``, all of `user` is the name, colons included; otherwise the first colon separates the
    two (``etcdctl/ctlv3/command/global.go``, authCfgFromCmd). The password is None if it must be asked for.
    """
    if not user:
        return "", None
    if password:
        return user, password
    name, colon, rest = user.partition(":")
    return name, rest if colon else None
