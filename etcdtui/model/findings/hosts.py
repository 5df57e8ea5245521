"""Checks for drift between the members and the units, processes and data on their hosts."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple
from urllib.parse import urlsplit

from etcdtui.model.cluster import ClusterState
from etcdtui.model.events import Severity
from etcdtui.model.findings.base import ok, problem, warning
from etcdtui.model.findings.mounts import hides_etcd
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.mounts import MissingMount
from etcdtui.model.text import sanitize

CHECK = "drift"


class HostFacts(NamedTuple):
    name: str
    address: str
    has_etcd: bool
    mismatches: Sequence[str]
    starts_empty: bool
    """Whether its etcd would bootstrap or vote again if it lost its data."""
    needs_password: bool
    lost_file: str = ""
    """The configuration file in its start command, if that file is missing or empty."""
    unmounted: Sequence[MissingMount] = ()
    """For a host without etcd, the missing mounts where etcd's files usually are."""


def drift(hosts: Sequence[HostFacts], state: ClusterState) -> Iterator[Finding]:
    """Yield a finding for each mismatch, or an OK finding, and the advice to harden the hosts."""
    texts = (f"{sanitize(host.name)}: {text}" for host in hosts if host.has_etcd for text in host.mismatches)
    mismatches = [*_without_etcd(hosts, state), *(warning(CHECK, text) for text in texts)]
    yield from mismatches or [ok(CHECK, "members, units, processes and data agree")]
    unused = {row.node.name for row in state.rows if row.node and not row.member and state.members_known}
    if names := [sanitize(host.name) for host in hosts if host.starts_empty and host.name not in unused]:
        text = f"{', '.join(names)}: would start with an empty data directory; `harden` prevents that"
        # Planning a remedy reads root's files, and advice does not justify a password prompt.
        would_prompt = any(host.needs_password for host in hosts)
        remedies = Remedy("harden"), Remedy("harden", options=(("restart", "yes"),))
        yield problem(Severity.ADVICE, "initial state", text, *(() if would_prompt else remedies))


def _without_etcd(hosts: Sequence[HostFacts], state: ClusterState) -> Iterator[Finding]:
    """Yield the members that are down and whose host has no etcd service."""
    for own in () if state.rows else hosts:
        if own.unmounted:
            yield hides_etcd(own.name, own.unmounted, "")
    for path in () if state.rows else sorted({host.lost_file for host in hosts if not host.unmounted} - {""}):
        yield _lost_file(", ".join(host.name for host in hosts if host.lost_file == path), path)
    for row in state.rows:
        if row.member is None or row.reading.answered:
            continue
        names = {urlsplit(url).hostname for url in (*row.member.peer_urls, *row.member.client_urls)}
        host = next((host for host in hosts if {host.address.lower(), host.name.lower()} & names), None)
        named = host or next((own for own in hosts if own.name == row.name), None)
        if named and named.unmounted:
            yield hides_etcd(named.name, named.unmounted, row.key)
        elif named and named.lost_file:
            yield _lost_file(named.name, named.lost_file, row.key)
        elif host is not None and not host.has_etcd:
            label = f"member {sanitize(row.member.label)} ({row.member.hex_id})"
            yield warning(
                CHECK,
                f"{label} is down, and nothing on {host.name} is set up to run it: no unit, static pod or "
                "process. Remove the member to free the host",
                Remedy("remove-member", row.key),
            )


def _lost_file(hosts: str, file: str, row: str = "") -> Finding:
    name, path = sanitize(hosts), sanitize(file, 200)
    manual = (
        f"on {name}, restore {path} from a backup or with your configuration management; "
        "then run `etcdtui start-all PROFILE`"
    )
    text = f"{name}: the configuration file {path} is missing or empty"
    return problem(Severity.CRITICAL, "files", text, row=row, manual=manual)


def failed_login(host: str, reason: str) -> Finding:
    return problem(Severity.CRITICAL, host, reason)


def root_access(host: str, access: str, *, is_enough: bool, can_ask: bool) -> Finding:
    """Judge an account's permissions on a host. With `can_ask`, a sudo password may still give it root."""
    if is_enough:
        return ok(host, access)
    severity = Severity.WARNING if can_ask else Severity.CRITICAL
    return problem(severity, host, f"{access}; changes need root, see `etcdtui rights`")
