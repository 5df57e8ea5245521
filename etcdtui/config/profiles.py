"""Typed settings and profiles, and parsers for durations and endpoints. This module does not use YAML."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from types import MappingProxyType
from typing import ClassVar, NamedTuple
from urllib.parse import urlsplit

from etcdtui.errors import ConfigError
from etcdtui.model.cluster import DEFAULT_TIMEOUT
from etcdtui.model.cluster_names import shorten
from etcdtui.model.durations import parse_duration

DEMO = "demo"
"""Name of the built-in profile for the local cluster that ``etcdtui demo`` starts."""
SSH_TRANSPORTS = ("auto", "paramiko", "openssh")
SECRET_REFERENCE = r"[a-z0-9][a-z0-9.-]*(/[\w.-]+)?"  # noqa: S105
"""Matches ``NAME`` or ``NAME/KEY`` of a Kubernetes Secret."""
NAME = r"\w[\w.@:-]*"
"""Regex that a profile name must match in full."""
NAME_HAS = "letters, digits and . _ - @ :"
PLACEHOLDERS = ("member", "id", "endpoint", "node", "host", "pod", "namespace", "cluster")
"""Placeholders that custom commands can use, such as ``{member}``."""


class OwnCommand(NamedTuple):
    """A custom command that the operator has bound to a key in the console."""

    name: str
    key: str
    run: tuple[str, ...]
    """The command and its arguments. No shell is used."""
    wait: bool = False
    """Whether to keep the output on screen until Enter is pressed, even after success."""
    read_only: bool = False
    """Whether the command changes nothing, so that it is also available in a read-only console."""


UNBOUND = "unbound"
"""Keymap value that removes a key binding."""


class UiSettings(NamedTuple):
    theme: str = ""
    """Theme name, or empty for the default. The UI layer checks that the theme exists."""
    refresh: float = 1.0
    """Poll interval in seconds, at least 0.1."""
    timeout: float = DEFAULT_TIMEOUT
    """Timeout of one poll in seconds, at least 0.1."""
    keymap: Mapping[str, str] = MappingProxyType({})
    """Maps action IDs to comma-separated keys, in the format of Textual's ``set_keymap``."""
    read_only: bool = False
    """Whether all actions that change a cluster are disabled."""
    columns: tuple[str, ...] = ()
    """Column keys of the endpoint table. Empty for the default columns."""
    sort: str = ""
    """Key of the column to sort by. A leading minus sorts in descending order."""
    commands: tuple[OwnCommand, ...] = ()


class TlsPaths(NamedTuple):
    ca: Path | None = None
    """CA bundle. None uses the system's certificate authorities."""
    cert: Path | None = None
    key: Path | None = None
    server_name: str = ""
    """Name to verify in the server's certificate, instead of the hostname that is dialed."""
    verify: bool = True
    """Whether to verify the server's certificate. A profile cannot turn this off."""


class ChangeLock(NamedTuple):
    """Settings of the etcd key that locks out other consoles while a plan is running."""

    enabled: bool = True
    key: str = "/etcdtui/lock"
    ttl: int = 15
    """Lease TTL in seconds. etcd releases the lock after this time if its console dies."""


class Snapshots(NamedTuple):
    """Settings for where snapshots are stored and how often ``etcdtui record`` saves one."""

    to: str = ""
    """A URL such as ``s3://bucket/prod/``, or a directory. Empty for the default directory."""
    keep: int = 0
    """Number of snapshots to retain for this cluster. 0 retains all of them."""
    every: float = 0.0
    """Interval between automatic snapshots in seconds. 0 disables them."""
    recipient: str = ""
    """Public key to encrypt snapshots with. Empty disables encryption."""


RECORD_CHECK = "record"
"""Stands for the jobs of `record` in ``on_finding.after`` and in the key of an alert."""


class OnFinding(NamedTuple):
    """Notification targets for when a critical finding appears or is resolved."""

    command: tuple[str, ...] = ()
    """A command and its arguments. No shell is used."""
    url: str = ""
    """Webhook URL that receives the finding as JSON."""
    alertmanager: tuple[str, ...] = ()
    """The base URL of each instance."""
    apprise: tuple[str, ...] = ()
    """Service URLs in Apprise's format."""
    after: tuple[tuple[str, float], ...] = ()
    """Checks, each with the seconds that its problem must last before it alerts."""

    @property
    def has_targets(self) -> bool:
        return bool(self.command or self.url or self.alertmanager or self.apprise)


@dataclass(frozen=True, slots=True, kw_only=True)
class Profile:
    """The configuration of one named cluster."""

    kind: ClassVar[str] = ""
    least_timeout: ClassVar[float] = 0.0
    """Minimum poll timeout. It applies unless the profile or the command line sets a timeout."""
    name: str
    description: str = ""
    groups: tuple[str, ...] = ()
    """Group names for opening several clusters together with ``etcdtui launch GROUP``."""
    former_names: tuple[str, ...] = ()
    """Earlier names of the cluster, whose snapshots, plans and CA are used too."""
    refresh: float | None = None
    """Poll interval in seconds. None uses the UI setting."""
    timeout: float | None = None
    """Poll timeout in seconds. None uses the UI setting."""
    read_only: bool = False
    prometheus: str = ""
    """URL of a Prometheus server that monitors the cluster. Empty if there is none."""
    change_lock: ChangeLock = field(default_factory=ChangeLock)
    snapshots: Snapshots = field(default_factory=Snapshots)
    on_finding: OnFinding = field(default_factory=OnFinding)
    config_file: Path | None = field(default=None, compare=False)
    """The file that defines the profile. This is not a configuration key."""

    @property
    def is_ad_hoc(self) -> bool:
        """Whether it was made from arguments or by a search, and is not in the configuration."""
        return self.config_file is None and not isinstance(self, LocalProfile)

    @property
    def names(self) -> tuple[str, ...]:
        """`name`, followed by `former_names`."""
        return self.name, *self.former_names

    @property
    def short_name(self) -> str:
        """The name to show and to type. Untrusted text."""
        return shorten(self.name) if self.is_ad_hoc else self.name


@dataclass(frozen=True, slots=True, kw_only=True)
class LocalProfile(Profile):
    """A cluster of etcd processes on this machine."""

    kind: ClassVar[str] = "local"
    directory: Path | None = None
    """Directory for the members' data. None uses the demo directory."""
    nodes: int | None = None
    """Number of members in a new cluster. None means three."""
    binary: Path | None = None
    """Path of the etcd binary. None uses the newest installed version."""
    keep_running: bool = False
    """Whether the members keep running when the console quits."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ClientProfile(Profile):
    """A profile with TLS settings and credentials for an etcd client."""

    tls: TlsPaths | None = None
    user: str = ""
    password: str | None = field(default=None, repr=False)
    password_file: Path | None = None
    password_command: tuple[str, ...] = ()
    """A command, as an argument list, whose first output line is the password."""


@dataclass(frozen=True, slots=True, kw_only=True)
class EndpointsProfile(ClientProfile):
    """A cluster that is reached directly through its client URLs."""

    kind: ClassVar[str] = "endpoints"
    endpoints: tuple[str, ...] = ()
    """``host:port``, ``http://host:port``, ``https://host:port`` or ``unix:///path``."""


class Profiles(dict[str, Profile]):
    """Valid profiles by name. Looking up an invalid profile raises its error, so the others remain usable."""

    def __init__(self, errors: Mapping[str, ConfigError]) -> None:
        super().__init__()
        self.errors = errors

    def __contains__(self, name: object) -> bool:
        """Return whether a profile with this name exists, even if it is invalid."""
        return super().__contains__(name) or name in self.errors

    def __missing__(self, name: str) -> Profile:
        """Raise the ConfigError of an invalid profile, or KeyError for an unknown name."""
        raise self.errors[name]


class Config(NamedTuple):
    ui: UiSettings = UiSettings()
    profiles: Mapping[str, Profile] = MappingProxyType({})
    default: str = ""
    """Name of the profile to open if none is specified. Empty if there is no default."""
    file: Path | None = None
    """Path of the configuration file, or None if there is no file."""
    warnings: tuple[str, ...] = ()
    """One warning for each setting that works but should be changed."""
    errors: Mapping[str, ConfigError] = MappingProxyType({})


MIN_SPAN = 0.1
MAX_SPAN = 3600.0
MAX_NODES = 9
"""Maximum number of nodes in a local cluster. etcd recommends at most seven."""
SPAN_EXPECTED = "expected a duration of at least 100ms, such as 500ms, 1s or 2.5"
ENDPOINT_EXPECTED = "expected host:port, http://host:port, https://host:port or unix:///path"


def seconds(text: str) -> float:
    """Parse a duration: ``500ms``, ``1s``, ``1m`` or a number of seconds.

    Raises ValueError if the text is invalid, below 0.1 s or above one hour.
    """
    span = parse_duration(text.strip()) or 0.0
    if span < MIN_SPAN:
        raise ValueError(SPAN_EXPECTED)
    if span > MAX_SPAN:
        raise ValueError("expected a duration of at most 1 hour")
    return span


def endpoint(text: str) -> str:
    """Validate an endpoint and strip spaces and a trailing slash. Raises ValueError if it is invalid."""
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
    """Parse a comma-separated list of endpoints. Raises ValueError, naming the invalid endpoint."""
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
    """Return the user and password from etcdctl's ``--user name[:password]`` and ``--password``.

    With ``--password``, all of `user` is the name, including colons. Otherwise the first colon separates name
    and password (``etcdctl/ctlv3/command/global.go``, authCfgFromCmd). The password is None if it must be
    prompted for.
    """
    if not user:
        return "", None
    if password:
        return user, password
    name, colon, rest = user.partition(":")
    return name, rest if colon else None
