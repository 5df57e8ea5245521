"""Health check for drift between the members and the units, processes and data on their hosts."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from urllib.parse import urlsplit

from etcdtui.model.cluster import ClusterState, Member
from etcdtui.model.events import Severity
from etcdtui.model.findings.base import problem, warning
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.membership import hardening_changes
from etcdtui.model.text import sanitize
from etcdtui.providers.ssh.connection.sudo import Root
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.supervision import Action

CHECK = "drift"


def drift(hosts: Mapping[str, EtcdHost], state: ClusterState) -> tuple[Finding, ...]:
    """Return a finding for each mismatch, or a single OK finding if there are none."""
    reported = [
        warning(CHECK, f"{sanitize(host.name)}: {text}")
        for host in hosts.values()
        if not host.available
        for text in host.mismatches
    ]
    mismatches = (*_without_etcd(hosts, state), *reported)
    agree = Finding(CHECK, Severity.OK, "members, units, processes and data agree")
    return (*(mismatches or (agree,)), *_bootstrapping(hosts))


def _bootstrapping(hosts: Mapping[str, EtcdHost]) -> Iterator[Finding]:
    """Yield advice about hosts where etcd would bootstrap or vote again if it lost its data."""
    if names := [sanitize(host.name) for host in hosts.values() if _starts_empty(host)]:
        text = f"{', '.join(names)}: would start with an empty data directory; `harden` prevents that"
        # Planning a remedy reads root's files, and advice does not justify a password prompt.
        would_prompt = any(host.shell.root is Root.PASSWORD for host in hosts.values())
        remedies = (
            () if would_prompt else (Remedy("harden"), Remedy("harden", options=(("restart", "true"),)))
        )
        yield problem(Severity.ADVICE, "initial state", text, *remedies)


def _starts_empty(host: EtcdHost) -> bool:
    kept = (host.configured.command and not host.configured_file) or host.etcd.refusal(Action.CONFIGURE)[0]
    if not host.etcd.data_dir or host.available or kept:
        return False
    settings = {**host.etcd.settings, **host.etcd.next_settings}
    state = settings.get("initial-cluster-state", "")
    if state == "existing":
        return "initial-cluster" in hardening_changes(settings)
    # Without root, a missing setting may just be in a file that we cannot read.
    return state == "new" or (not state and host.shell.root in (Root.IS, Root.SUDO))


def _without_etcd(hosts: Mapping[str, EtcdHost], state: ClusterState) -> Iterator[Finding]:
    """Yield the members that are down and whose host has no etcd service."""
    for row in state.rows:
        if row.member is None or row.reading.answered:
            continue
        host = host_of(hosts, row.member)
        if host is not None and host.available:
            label = f"member {sanitize(row.member.label)} ({row.member.hex_id})"
            yield warning(
                CHECK,
                f"{label} is down, and nothing on {host.name} is set up to run it: no unit, static pod or "
                "process. Remove the member to free the host",
                Remedy("remove-member", row.key),
            )


def host_of(hosts: Mapping[str, EtcdHost], member: Member) -> EtcdHost | None:
    """Return the host whose address or name appears in the member's URLs."""
    names = {urlsplit(url).hostname for url in (*member.peer_urls, *member.client_urls)}
    return next((h for h in hosts.values() if {h.connection.hop.host.lower(), h.name.lower()} & names), None)
