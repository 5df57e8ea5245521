"""Advice for a cluster that anyone on the network can use."""

from collections.abc import Iterator
from contextlib import suppress
from enum import StrEnum
from urllib.parse import urlsplit

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.findings.base import observing, problem
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding
from etcdtui.model.observed.facts import ClusterFacts
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.values import is_same
from etcdtui.model.state.advertised import is_loopback
from etcdtui.model.state.events import Severity
from etcdtui.model.text import name_list
from etcdtui.model.verdict import judge


class Port(StrEnum):
    CLIENT = "client"
    PEER = "peer"


def without_certificate(state: ClusterState, facts: ClusterFacts, port: Port) -> tuple[str, ...]:
    """Return the members that accept connections to a port from other machines without a certificate."""
    return tuple(row.name for row in state.rows if _is_open(row, facts.settings.get(row.name), port))


def _is_open(row: EndpointRow, settings: MemberSettings | None, port: Port) -> bool:
    if row.member is None:
        return False

    urls = row.member.client_urls if port is Port.CLIENT else row.member.peer_urls
    if settings is not None and (listened := settings.get(f"listen-{port}-urls")):
        urls = tuple(listened.split(","))
    schemes = set(map(_scheme_for_others, urls))
    if "http" in schemes:
        return True
    if "https" not in schemes or settings is None or not settings.is_complete:
        return False

    prefix = "peer-" if port is Port.PEER else ""
    is_required = is_same("client-cert-auth", settings.get(f"{prefix}client-cert-auth", "false"), "true")
    return not is_required and not settings.get(f"{prefix}trusted-ca-file")


def _scheme_for_others(url: str) -> str:
    """Return the scheme of a URL; empty if only its own machine can use it, or if it is invalid."""
    with suppress(ValueError):
        return "" if is_loopback(url) else urlsplit(url).scheme
    return ""


@observing
def open_ports(state: ClusterState) -> Iterator[Finding]:
    # During an outage, this advice would be mistaken for the fix.
    if state.facts is None or judge(state).service.is_critical:
        return

    if members := state.facts.open_client_ports:
        harm = "can read and change all keys, without a certificate or a login"
    elif members := state.facts.open_peer_ports:
        harm = "can use the peer port, without a certificate or a login"
    else:
        return
    text = f"anyone who can reach {name_list(members)} {harm}"
    yield problem(Severity.ADVICE, Code.OPEN_TO_NETWORK, text)
