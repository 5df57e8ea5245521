"""Decides whether etcd admits a Kubernetes API server, given etcd's settings and users.

Plans refuse changes with these rules, the diagnosis reports them, and `allow-api-servers` repairs them.
"""

import contextlib
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from urllib.parse import urlsplit

from etcdtui.model.settings.effective import is_enabled
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.setting import Changes
from etcdtui.model.settings.values import seconds_of
from etcdtui.model.state.advertised import is_loopback, parse_ip
from etcdtui.model.state.dependents import label_of
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.model.unknown import Unknown

ROOT = "root"
"""Name of etcd's superuser and of its role."""
LISTEN = "listen-client-urls"
FIRST_WITH_TLS_1_3 = (1, 28)
"""Earlier Kubernetes versions have an etcd client before 3.5.8, which offers only TLS 1.2."""
_MAX_OBJECT_BYTES = 1536 * 1024
_MIN_STREAMS = 100
_PING_INTERVAL = 30.0
_GO_CIPHER_SUFFIXES = (
    "GCM_SHA256",
    "GCM_SHA384",
    "POLY1305",
    "POLY1305_SHA256",
    "128_CBC_SHA",
    "256_CBC_SHA",
)
"""With ECDHE, these are the TLS 1.2 cipher suites that Go's clients offer by default."""
SETTINGS = frozenset({
    "tls-min-version", "tls-max-version", "cipher-suites",
    "max-request-bytes", "max-concurrent-streams", "grpc-keepalive-min-time",
})  # fmt: skip
"""The settings that `settings set` can change, and that can cut off an API server."""


@dataclass(frozen=True, slots=True)
class ApiClient:
    """An API server's settings for etcd. The default is an API server that etcdtui cannot find."""

    node: str = ""
    endpoints: tuple[str, ...] = ()
    user: str | None = None
    """The common name of its client certificate. Empty if it has none, and None if that is unknown."""
    names: tuple[str, ...] | None = None
    """The subject alternative names of that certificate."""
    version: tuple[int, ...] | None = None
    """Its Kubernetes version; None if it does not respond."""
    certificate: bytes = field(default=b"", repr=False)
    trusted: bytes = field(default=b"", repr=False)
    """The content of its ``--etcd-cafile``."""
    unknown: Unknown | None = None
    """The reason why this API server may not exist."""

    @property
    def label(self) -> str:
        return label_of("kube-apiserver", self.node) if self.node else "the Kubernetes API servers"


@dataclass(frozen=True, slots=True)
class Obstacle:
    """A reason why etcd does not admit a client. The text is safe to print on a terminal."""

    reason: str
    changes: Changes = field(default_factory=dict)
    """The settings that remove it; empty if etcd's settings cannot."""
    is_certain: bool = True


def obstacles(client: ApiClient, settings: MemberSettings) -> Iterator[Obstacle]:
    """Yield the settings of the member on a client's node that keep the client from connecting."""
    if (listen := settings.get(LISTEN)) and client.endpoints and all(map(is_loopback, client.endpoints)):
        local = {port for host, port in _sockets(listen.split(",")) if _accepts_loopback(host)}
        if local.isdisjoint(port for _, port in _sockets(client.endpoints)):
            url = client.endpoints[0].replace("//localhost", "//127.0.0.1")
            text = f"it connects to {client.endpoints[0]}, but {LISTEN} is {listen}"
            yield Obstacle(sanitize(text, 400), {LISTEN: f"{url},{listen}"})
    if client.endpoints and not any(url.startswith("https://") for url in client.endpoints):
        return
    yield from _certificate_obstacles(client, settings)
    is_old = client.version is not None and client.version < FIRST_WITH_TLS_1_3
    may_be_old = is_old or client.version is None
    if settings.get("tls-min-version") == "TLS1.3" and may_be_old:
        text = "tls-min-version is TLS1.3, which Kubernetes supports for etcd only since 1.28"
        yield Obstacle(text, {"tls-min-version": None}, is_old)
    is_capped = settings.get("tls-max-version") == "TLS1.2"
    suites = settings.get("cipher-suites").split(",")
    is_offered = any("ECDHE" in suite and suite.endswith(_GO_CIPHER_SUFFIXES) for suite in suites)
    if any(suites) and not is_offered and (is_capped or may_be_old):
        text = "cipher-suites has no cipher that Kubernetes offers with TLS 1.2"
        yield Obstacle(text, {"cipher-suites": None}, is_capped or is_old)


def _certificate_obstacles(client: ApiClient, settings: MemberSettings) -> Iterator[Obstacle]:
    if client.user == "" and (is_enabled(settings, "client-cert-auth") or settings.get("trusted-ca-file")):
        if not client.certificate:
            yield Obstacle("etcd requires a client certificate, and it has no --etcd-certfile")
        return
    for name, presented in (
        ("cn", None if client.user is None else [client.user]),
        ("hostname", client.names),
    ):
        allowed = settings.get(setting := f"client-cert-allowed-{name}")
        # A wildcard or another spelling of a name may match, which only etcd can decide.
        if allowed and presented is not None and set(presented).isdisjoint((allowed, *allowed.split(","))):
            text = f"{setting} is {allowed}, but its certificate has {', '.join(presented) or 'no such name'}"
            yield Obstacle(sanitize(text, 400), {setting: None}, not any("*" in word for word in presented))


def _sockets(urls: Iterable[str]) -> Iterator[tuple[str, int | None]]:
    for url in urls:
        with contextlib.suppress(ValueError):
            parts = urlsplit(url)
            yield parts.hostname or "", parts.port


def _accepts_loopback(host: str) -> bool:
    address = parse_ip(host)
    return host == "localhost" if address is None else address.is_loopback or address.is_unspecified


def limit_obstacles(changes: Changes) -> Iterator[Obstacle]:
    """Yield the new limits with which an API server connects, but fails later."""
    if 0 < int(changes.get("max-request-bytes") or 0) < _MAX_OBJECT_BYTES:
        yield Obstacle(f"max-request-bytes is below {si_bytes(_MAX_OBJECT_BYTES)}, the size of large objects")
    if 0 < int(changes.get("max-concurrent-streams") or 0) < _MIN_STREAMS:
        yield Obstacle(f"max-concurrent-streams is below {_MIN_STREAMS}, so watches block other requests")
    if seconds_of(changes.get("grpc-keepalive-min-time") or "") > _PING_INTERVAL:
        yield Obstacle(f"grpc-keepalive-min-time is above {_PING_INTERVAL:g}s, so etcd drops its watches")


def can_log_in(client: ApiClient, settings: MemberSettings | None) -> bool:
    """Return whether etcd takes a user from the client's certificate. An API server has no password."""
    has_tls = not client.endpoints or any(url.startswith("https://") for url in client.endpoints)
    is_off = settings is not None and settings.is_complete and not is_enabled(settings, "client-cert-auth")
    return has_tls and client.user != "" and not is_off


def auth_obstacle(
    client: ApiClient, settings: MemberSettings | None, users: Mapping[str, Collection[str]]
) -> Obstacle | None:
    """Return the reason why authentication rejects a client, given the roles of each user."""
    if not can_log_in(client, settings):
        return Obstacle("it cannot log in, because that needs TLS, a client certificate and client-cert-auth")
    if client.user is None:
        has_candidate = any(roles for name, roles in users.items() if name != ROOT)
        text = "it logs in as the common name of its client certificate"
        if has_candidate:
            return Obstacle(f"{text}, which etcdtui cannot read", is_certain=False)
        return Obstacle(f"{text}, and no user other than root has a role")
    roles = users.get(client.user)
    user = sanitize(client.user, 80)
    if roles is None:
        return Obstacle(f"its client certificate is for {user}, which is no etcd user")
    return None if ROOT in roles else Obstacle(f"its user {user} lacks the role root", is_certain=not roles)
