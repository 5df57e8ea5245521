"""Reads the certificates and settings of all members, as far as the provider has access to them."""

import contextlib
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from urllib.parse import urlsplit

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import ClusterState, EndpointRow, State
from etcdtui.model.observed.facts import CertificateFact, ClusterFacts, Role, Unchecked
from etcdtui.model.releases.versions import parse_version
from etcdtui.model.settings.effective import startup_problems, with_rejoin_problems
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.urls import url_repair
from etcdtui.model.state.advertised import is_loopback
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.providers.base import Provider
from etcdtui.providers.certs.member import MemberTls
from etcdtui.providers.certs.validate import inspect
from etcdtui.providers.endpoints import is_tls
from etcdtui.providers.settings.node_config import NodeConfig
from etcdtui.tasks import run_all

HANDSHAKE_TIMEOUT = 2.0
READ_TIMEOUT = 20.0
"""Seconds for which a review waits for the facts."""
_Configs = Iterable[tuple[EndpointRow, NodeConfig | None]]
_LOAD_FAILURE = "ALERT_INTERNAL_ERROR"
"""etcd loads its key pair for every handshake, and sends this TLS alert if that fails."""


@dataclass(slots=True)
class _Member:
    """Collects the results for one member from several threads."""

    row: EndpointRow
    tls: MemberTls
    errors: dict[Role | None, Unknown] = field(default_factory=dict)
    """The reason why a port (by role) or the configuration (None) has not been read."""


def read_facts(provider: Provider, state: ClusterState, timeout: float) -> ClusterFacts:
    """Read all facts in parallel, within `timeout` seconds. Never raises: see `ClusterFacts.unchecked`."""
    rows = {row.name: row for row in reversed(state.rows) if _is_member(state, row)}
    configs = [(row, None) for row in reversed(rows.values())]
    return _facts(state, _read_members(provider, configs, timeout, state.scaled(HANDSHAKE_TIMEOUT)))


def read_file_facts(
    provider: Provider,
    state: ClusterState,
    rows: Iterable[EndpointRow],
    timeout: float,
    beside: Sequence[Callable[[], None]],
) -> ClusterFacts:
    """Like `read_facts`, for some members and without handshakes. `beside` are reads to run meanwhile."""
    return _facts(state, _read_members(provider, [(row, None) for row in rows], timeout, None, beside))


def _facts(state: ClusterState, members: Sequence[_Member]) -> ClusterFacts:
    certificates = _certificates([member.tls for member in members])
    return ClusterFacts(
        certificates,
        {
            member.row.name: _settings(member.tls.config, member.row, state)
            for member in members
            if member.tls.config
        },
        tuple(unchecked for member in members for unchecked in _unchecked(member)),
        len({fact.certificate.fingerprint for fact in certificates if fact.certificate}),
        data_uses={
            member.row.name: member.tls.config.data_use
            for member in members
            if member.tls.config and member.tls.config.data_use
        },
    )


def read_tls(provider: Provider, configs: _Configs, timeout: float) -> list[MemberTls]:
    """Return the validator's input for members whose files have been read already."""
    return [member.tls for member in _read_members(provider, configs, timeout, HANDSHAKE_TIMEOUT)]


def _read_members(
    provider: Provider,
    configs: _Configs,
    timeout: float,
    handshake: float | None,
    beside: Sequence[Callable[[], None]] = (),
) -> list[_Member]:
    members = [_Member(row, _member_tls(row, config)) for row, config in configs]
    tasks = list(beside)
    for member in members:
        readers: dict[Role | None, Callable[[], None]] = {
            role: partial(_read_port, provider, member, role, url, handshake)
            for role, url in _ports(member.row)
            if handshake is not None
        }
        if not member.tls.config and member.row.node and provider.inspector.node_config is not None:
            readers[None] = partial(
                _read_config, provider.inspector.node_config, member, member.row.node.name
            )
        member.errors = dict.fromkeys(readers, Unknown(f"no answer within {timeout:g} s", has_failed=True))
        tasks += [partial(_attempt, member, source, read) for source, read in readers.items()]
    run_all(tasks, "facts", timeout)
    # Threads that are overdue must not change the results any more.
    return [
        _Member(member.row, replace(member.tls, served={**member.tls.served}), {**member.errors})
        for member in members
    ]


def _member_tls(row: EndpointRow, config: NodeConfig | None) -> MemberTls:
    source = row.member or row.node
    status = row.reading.status
    member = MemberTls(row.name, row.reading.answered, config=config)
    member.peer_hosts = _hosts(tls_urls(row)[Role.PEER])
    member.advertised_hosts = _hosts(source.client_urls if source else ())
    member.version = parse_version(status.version) if status else None
    return member


def _is_member(state: ClusterState, row: EndpointRow) -> bool:
    return row.member is not None or (not state.members_known and not state.is_foreign(row))


def tls_urls(row: EndpointRow) -> dict[Role, list[str]]:
    """Return a member's https URLs by the role of the certificate that is presented there."""
    source = row.member or row.node
    urls = {
        Role.SERVER: (row.endpoint, *(source.client_urls if source else ())),
        Role.PEER: source.peer_urls if source else (),
    }
    return {
        role: [url for url in dict.fromkeys(role_urls) if url.startswith("https://")]
        for role, role_urls in urls.items()
    }


def uses_tls(state: ClusterState) -> bool:
    """Return whether a member that starts can depend on the files of the others."""
    return any(urls for row in state.rows for urls in tls_urls(row).values())


def _ports(row: EndpointRow) -> Iterable[tuple[Role, str]]:
    if is_tls(row.endpoint):
        yield Role.SERVER, row.endpoint
    for url in tls_urls(row)[Role.PEER][:1]:
        # Without a tunnel, the loopback address of a remote member would lead to this machine.
        if row.node is not None or not is_loopback(url) or is_loopback(row.endpoint):
            yield Role.PEER, url


def _attempt(member: _Member, source: Role | None, read: Callable[[], None]) -> None:
    try:
        read()
    except EtcdtuiError as error:
        member.errors[source] = Unknown.of(error)
    else:
        del member.errors[source]


def _read_config(read: Callable[[str], NodeConfig], member: _Member, node: str) -> None:
    member.tls.config = read(node)


def _read_port(provider: Provider, member: _Member, role: Role, url: str, timeout: float) -> None:
    with contextlib.closing(provider.dial(url)) as reader:
        try:
            certificate = reader.certificate(timeout)
        except EtcdtuiError as error:
            if _LOAD_FAILURE not in error.message:  # text of OpenSSL
                raise
            member.tls.served[role] = (url, b"")
            return
        finally:
            if role is Role.SERVER and (client := reader.target.tls):
                member.tls.client = client
                if client.server_name or not client.verify:
                    # The cluster's other clients probably do not verify the advertised names either.
                    member.tls.advertised_hosts = ()
                if client.verify:
                    member.tls.client_hosts = (client.server_name,) if client.server_name else _hosts([url])
    if not certificate:
        raise EtcdtuiError(f"this connection type does not expose the certificate of {url}")
    member.tls.served[role] = (url, certificate)


def _settings(config: NodeConfig, row: EndpointRow, state: ClusterState) -> MemberSettings:
    settings = config.settings
    peer_urls = row.member.peer_urls if row.member else ()
    settings = settings.with_problems(*startup_problems(settings))
    return with_rejoin_problems(settings, peer_urls, len(state.members))


def _certificates(members: list[MemberTls]) -> tuple[CertificateFact, ...]:
    if not any(
        member.served or member.client or (member.config and member.config.files) for member in members
    ):
        return ()
    return inspect(members)


def _hosts(urls: Iterable[str]) -> tuple[str, ...]:
    """Return the hosts in https URLs that a certificate can name."""
    hosts = (_host(url) for url in urls if url.startswith("https://") and not url_repair(url))
    return tuple(host for host in hosts if host.isascii() and host not in ("", "0.0.0.0", "::"))  # noqa: S104


def _host(url: str) -> str:
    with suppress(ValueError):
        return urlsplit(url).hostname or ""
    return ""


def _unchecked(member: _Member) -> Iterable[Unchecked]:
    name = member.row.name
    for source, error in member.errors.items():
        if source is None:
            yield Unchecked("settings", name, sanitize(error.reason, 200), error.has_failed)
        elif member.row.state is not State.DOWN:
            yield Unchecked("certificates", name, f"{source}: {sanitize(error.reason, 200)}")
    files = member.tls.config.files.values() if member.tls.config else ()
    for reason in dict.fromkeys(file.unchecked for file in files if file.unchecked):
        yield Unchecked("certificates", name, sanitize(reason, 200))
    if (pki := member.tls.config.kubeadm if member.tls.config else None) and pki.unreadable:
        yield Unchecked(
            "certificates", name, f"{sanitize(pki.unreadable[0], 200)} is not readable without sudo"
        )
