"""Reads how far each member has come with TLS, and derives its settings for each round."""

import posixpath
from dataclasses import dataclass
from functools import partial

from etcdtui.errors import CannotPlan
from etcdtui.model.cluster import EndpointRow, Member
from etcdtui.model.observed.connections import PING_INTERVAL
from etcdtui.model.releases.versions import can_share_port, parse_version
from etcdtui.model.settings.effective import is_enabled
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.urls import is_plain, lacking_tls, split_urls, with_tls
from etcdtui.model.settings.values import is_same
from etcdtui.model.text import sanitize
from etcdtui.ops.actions.certs.inventory import member_rows
from etcdtui.ops.actions.settings.new_settings import read_settings
from etcdtui.ops.engine.action import Request
from etcdtui.providers.capabilities import on_hosts
from etcdtui.providers.certs.layout import own_directory_of
from etcdtui.suggestions import Command
from etcdtui.tasks import parallel

PEER_URLS = ("listen-peer-urls", "initial-advertise-peer-urls")
CLIENT_LISTENERS = ("listen-client-urls", "listen-client-http-urls")
CLIENT_URLS = (*CLIENT_LISTENERS, "advertise-client-urls")
PING = "grpc-keepalive-interval"
SECOND_PORT = 10
"""Added to a client port to get the one for TLS, if etcd cannot serve both on one."""
_PING_VALUE = f"{PING_INTERVAL}s"
_DEFAULTS = {
    **dict.fromkeys(PEER_URLS, "http://localhost:2380"),
    **dict.fromkeys(("listen-client-urls", "advertise-client-urls"), "http://localhost:2379"),
}

Changes = dict[str, str | None]


def urls_of(settings: MemberSettings, *names: str) -> list[str]:
    return [url for name in names for url in split_urls(settings.get(name) or _DEFAULTS.get(name, ""))]


def pings_clients(interval: str | None) -> bool:
    return is_same(PING, interval or None, _PING_VALUE)


@dataclass(frozen=True, slots=True)
class TlsMember:
    node: str
    row: EndpointRow
    member: Member
    settings: MemberSettings
    directory: str
    """For its new certificates. Empty if etcd would not see the host's files."""

    def path(self, name: str) -> str:
        return posixpath.join(self.directory, f"{name}.pem")

    @property
    def has_plain_peers(self) -> bool:
        return any(map(is_plain, (*self.member.peer_urls, *urls_of(self.settings, *PEER_URLS))))

    @property
    def has_plain_clients(self) -> bool:
        return any(map(is_plain, urls_of(self.settings, *CLIENT_URLS)))

    @property
    def lacks_tls_listener(self) -> bool:
        return any(lacking_tls(urls_of(self.settings, name)) for name in CLIENT_LISTENERS)

    @property
    def shares_port(self) -> bool:
        """Whether its plain client ports can serve TLS too."""
        status = self.row.reading.answer
        version = parse_version(status.version) if status else None
        return version is not None and can_share_port(version)

    def urls_with_both(self, name: str) -> list[str]:
        """Return the client URLs of a setting after round 2."""
        urls = urls_of(self.settings, name)
        for plain in lacking_tls(urls):
            start, _, port = with_tls(plain).rpartition(":")
            urls.append(f"{start}:{int(port) + (0 if self.shares_port else SECOND_PORT)}")
        return urls

    def has_certificate(self, prefix: str) -> bool:
        """Return whether the client port, or with ``peer-`` the peer port, has a certificate."""
        return bool(self.settings.get(f"{prefix}cert-file"))

    def require_verification(self, prefix: str) -> None:
        """Raise CannotPlan if a port has its own TLS settings, with which anyone could still connect."""
        has_tls = self.has_certificate(prefix) or is_enabled(self.settings, f"{prefix}auto-tls")
        if has_tls and not (self.has_certificate(prefix) and self.settings.get(f"{prefix}trusted-ca-file")):
            port = "peer" if prefix else "client"
            raise CannotPlan(
                f"{sanitize(self.node)} has TLS settings with which its {port} port demands no certificate",
                f"set its {prefix}cert-file, {prefix}key-file and {prefix}trusted-ca-file, or remove them",
            )

    def peer_certificate(self) -> Changes:
        """With these settings it still serves plain HTTP, but can dial the peers that have changed."""
        return self._files("peer-", "peer") | {"peer-client-cert-auth": "true"}

    def peers_with_tls(self) -> Changes:
        changes = self._only_tls(PEER_URLS)
        if (cluster := self.settings.get("initial-cluster")) and "=http://" in cluster:
            entries = split_urls(cluster.replace("=http://", "=https://"))
            changes["initial-cluster"] = ",".join(dict.fromkeys(entries))
        return changes

    def clients_with_both(self, *, has_users: bool) -> Changes:
        names = (name for name in CLIENT_URLS if lacking_tls(urls_of(self.settings, name)))
        changes: Changes = {name: ",".join(self.urls_with_both(name)) for name in names}
        if not self.has_certificate(""):
            # A trusted CA alone makes etcd demand a certificate. With client-cert-auth, its name would also
            # log in as that user, and the JSON gateway would reject it.
            changes |= self._files("", "server") | ({} if has_users else {"client-cert-auth": "true"})
        if self.shares_port and not self.settings.get(PING):
            changes[PING] = _PING_VALUE
        return changes

    def clients_with_tls(self) -> Changes:
        changes = self._only_tls(CLIENT_URLS)
        return changes | {PING: None} if pings_clients(self.settings.get(PING)) else changes

    def _files(self, prefix: str, role: str) -> Changes:
        files = {"cert-file": role, "key-file": f"{role}-key", "trusted-ca-file": "ca"}
        return {prefix + setting: self.path(name) for setting, name in files.items()}

    def _only_tls(self, names: tuple[str, ...]) -> Changes:
        return {
            name: ",".join(dict.fromkeys(map(with_tls, urls)))
            for name in names
            if any(map(is_plain, urls := urls_of(self.settings, name)))
        }


def read_members(request: Request) -> list[TlsMember]:
    """Raises CannotPlan unless all members run, and their settings are known."""
    rows = member_rows(request)
    return list(parallel("settings", partial(_read_member, request, rows), list(rows)))


def _read_member(request: Request, rows: dict[str, EndpointRow], node: str) -> TlsMember:
    row = rows[node]
    if row.member is None or not row.reading.answered:
        problem = f"{sanitize(node)} does not respond, and would be cut off"
        raise CannotPlan(problem, "first repair or remove it", command=Command("diagnose"))

    settings = read_settings(request.provider, node)
    if not settings.is_complete:
        hint = "use an account that can read them, and replace any variables in them with their values"
        raise CannotPlan(f"{sanitize(node)}: some of etcd's settings are unknown", hint)

    directory = on_hosts(request.provider).tls_directory(node)
    own = own_directory_of(settings.get("peer-trusted-ca-file"))
    return TlsMember(node, row, row.member, settings, directory and (own or directory))
