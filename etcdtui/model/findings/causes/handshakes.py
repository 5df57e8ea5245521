"""Explains failed TLS handshakes between members, from the logs of both sides and from the probes.

It needs no access to the TLS files, so it also works where they are in Secrets.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from etcdtui.model import tls_errors
from etcdtui.model.clues.logs import MIN_PORT_CHECKS
from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.base import names, on_node
from etcdtui.model.findings.causes.incident import Cause, Incident, is_running, mentions, peer_urls
from etcdtui.model.findings.causes.links import are_connected, own_link
from etcdtui.model.findings.causes.pods.common import of_pod
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding, Step
from etcdtui.model.kubernetes.pods import Pod
from etcdtui.model.observed.evidence import LogGroup, LogTopic, parse_address
from etcdtui.model.observed.network import Layer, Link
from etcdtui.model.text import plural, sanitize
from etcdtui.model.tls_errors import Side, TlsError

MAX_AGE = 60.0
"""Seconds. A rejected peer retries several times a second, so an older error is over."""
_ALLOWED = frozenset({"peer-cert-allowed-cn", "peer-cert-allowed-hostname"})
_INCOMING = re.compile(
    r'rejected connection(?! on client)(?P<port> on peer)?.*?(?:remote-addr(?:=|": ")|from ")'
    r"\[?(?P<address>[\da-f.:]+)\]?:\d+"
)
"""etcd 3.4 does not log whether the connection was to its peer port."""


class Rejection(NamedTuple):
    """A failed handshake between two members."""

    error: TlsError
    reporter: EndpointRow
    remote: EndpointRow | None
    """None if the connection came from an address that is not known to be a member's."""
    name: str
    """The name or address that a certificate lacks."""
    is_incoming: bool
    quote: str = ""
    """The error as the reporter has logged it. Empty for a probe."""
    times: int = 0

    @property
    def sides(self) -> tuple[EndpointRow | None, EndpointRow | None]:
        """The rejecter and the rejected member."""
        return (self.remote, self.reporter) if self.error.is_alert else (self.reporter, self.remote)


class Advice(NamedTuple):
    rejection: Rejection
    reason: str
    step: Step
    needs_restart: bool = False


def rejected_peer(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a member that has no leader, or lacks a peer, because its handshakes fail."""
    is_cut_off = _is_cut_off(incident, row)
    lacks = {link.target for link in incident.links if link.source == row.name and link.failed is Layer.RAFT}
    others = [other for other in incident.references(row) if other.name in lacks and incident.serves(row)]
    if is_cut_off:
        others = [other for other in incident.rows if other is not row]
    rejections = [
        rejection
        for rejection in (_logged(incident) if others else ())
        if row in rejection.sides and any(other in rejection.sides for other in others)
    ]
    links = [link for link in incident.links if link.failed is Layer.TLS and row.name in link[:2]]
    if not rejections or (links and not is_cut_off):
        return None
    evidence = [*rejections, *_probed(incident, links, rejections)]
    advice = _advise(incident, evidence, row if is_cut_off else None)
    has_repair = is_cut_off and any(rejection.error.repair.of_rejected for rejection in rejections)
    if not advice and (links or has_repair):
        # The probes prove more than an alert without a reason, or another member needs the repair.
        return None

    first = next((item.rejection for item in advice if item.rejection.quote), rejections[0])
    peers = [other for other in others if any(other in rejection.sides for rejection in rejections)]
    steps = tuple(dict.fromkeys(item.step for item in advice))
    symptom = "does not serve" if is_cut_off else f"is not connected to {names(peers)}"
    reason = advice[0].reason if advice else _meaning(first)
    needs_restart = any(item.needs_restart for item in advice)
    if needs_restart and incident.node(row).is_pod and incident.references(row):
        serving = names(incident.references(row))
        reason += f" Keep {serving} running: a restarted pod can fail in the same way."

    return Cause(
        Code.TLS_FAILS,
        "handshake",
        (row,),
        f"{row.name} fails the TLS handshake with {names(peers)}: {first.quote}",
        reason,
        steps or (f"compare the peer TLS settings and certificates of {row.name} and {names(peers)}",),
        needs_restart=needs_restart,
        proof=f"{row.name} {symptom}, and "
        f"{first.reporter.name} has logged this {plural(first.times, 'time')}",
        verify="" if advice else incident.read_log(first.sides[0] or row),
    )


@of_pod
def rejected_pod(incident: Incident, row: EndpointRow, _pod: Pod) -> Cause | None:
    """Report a pod's CA or setting before the check of the certificates blames the ones that work."""
    cause = rejected_peer(incident, row)
    if cause is None or not cause.needs_restart or not incident.references(row):
        return None
    blamed = (finding for finding in incident.problems("certificates") if _ALLOWED & set(finding.terms))
    return replace(cause, explains=tuple(blamed))


def advice_for(incident: Incident, links: Sequence[Link]) -> list[Advice]:
    """Return the repairs of the links whose probes fail. They restart nothing: the members may serve."""
    pairs = {(link.source, link.target) for link in links}
    logged = [
        rejection
        for rejection in _logged(incident)
        if any(
            rejection.reporter.name in pair and (rejection.remote is None or rejection.remote.name in pair)
            for pair in pairs
        )
    ]
    return _advise(incident, [*logged, *_probed(incident, links, logged)], None)


def _is_cut_off(incident: Incident, row: EndpointRow) -> bool:
    """A member that only etcdtui cannot reach may serve, and must not be restarted."""
    if not is_running(row) or not incident.is_member(row) or incident.serves(row):
        return False
    if own_link(incident, row).failed is Layer.RAFT:
        return True
    # The rejections soon push the start out of the lines that are read.
    views = {are_connected(incident, other, row) for other in incident.references(row)}
    groups = (group for group in incident.node(row).warnings if _is_current(incident, row, group))
    return True not in views and (False in views or any(group.topic is LogTopic.WAITING for group in groups))


def _is_current(incident: Incident, row: EndpointRow, group: LogGroup) -> bool:
    node = incident.node(row)
    is_recent = node.our_time(group.last) > incident.state.wall_time - MAX_AGE
    return is_recent and all(start.began_at <= group.last for start in node.starts)


def _logged(incident: Incident) -> list[Rejection]:
    """Return the current rejections in the members' logs. The rejecter's own words come first."""
    found = [
        (rejection, group)
        for row in filter(is_running, incident.rows)
        for group in incident.node(row).warnings
        if (rejection := _rejection(incident, row, group))
    ]
    dialers = {rejection.reporter.name for rejection, _ in found if not rejection.is_incoming}
    dialers |= {link.source for link in incident.links if link.failed is Layer.TLS}
    # In the log of etcd 3.4, an application on a member's host looks like that member.
    rejections = (
        rejection
        for rejection, group in found
        if not ((match := _INCOMING.search(group.text)) and not match["port"])
        or rejection.remote is None
        or rejection.remote.name in dialers
    )
    return sorted(rejections, key=lambda rejection: (rejection.error.is_alert, -rejection.times))


def _rejection(incident: Incident, row: EndpointRow, group: LogGroup) -> Rejection | None:
    error = tls_errors.recognize(group.error)
    if error is None or not _is_current(incident, row, group):
        return None
    others = [other for other in incident.rows if other is not row]
    if incoming := _INCOMING.search(group.text):
        # etcdtui's probes are rejected too, but less than once a second. Some send plain text to a TLS port.
        is_rare = group.times < max(MIN_PORT_CHECKS, group.last - group.first)
        is_tls = all(url.startswith("https:") for url in peer_urls(row, incident.members))
        if is_rare or (is_tls and error.repair is tls_errors.MATCH_SCHEME):
            return None
        remotes = [other for other in others if incoming["address"] in _addresses(incident, other)]
    elif group.topic is LogTopic.PEERS:
        remotes = [other for other in others if other.member and mentions(group.text, other.member.hex_id)]
    else:
        return None
    if len(remotes) > 1:
        # Members can share a host.
        remotes = [other for other in remotes if not are_connected(incident, row, other)]
    remote = remotes[0] if len(remotes) == 1 else None
    name = tls_errors.missing_name(error, group.error)
    if error.repair is tls_errors.ADD_NAME and not name:
        name = incoming["address"] if incoming else _host(incident, remote)
    quote = sanitize(group.error.replace('\\"', '"'), 400)
    return Rejection(error, row, remote, name, bool(incoming), quote, group.times)


def _probed(incident: Incident, links: Sequence[Link], logged: Sequence[Rejection]) -> Iterator[Rejection]:
    """etcd may still use an older CA file than the probe. So only a wrong name adds to the logs."""
    rows = {row.name: row for row in incident.rows}
    for link in sorted(links, key=lambda link: link.target):
        error = tls_errors.recognize(link.detail)
        address = parse_address(link.url)
        if error and address and (error.repair is tls_errors.ADD_NAME or not logged):
            name = address.host if error.repair is tls_errors.ADD_NAME else ""
            yield Rejection(error, rows[link.source], rows[link.target], name, is_incoming=False)


def _advise(incident: Incident, rejections: Sequence[Rejection], failing: EndpointRow | None) -> list[Advice]:
    """Return one repair for each file or setting, ordered by member."""
    distinct: dict[tuple[str, object], Advice] = {}
    for rejection in rejections:
        row = _culprit(incident, rejection, failing)
        if advice := _advice(incident, rejection, row, may_restart=row is failing):
            kind = (rejection.error.repair, row is rejection.sides[0], rejection.name)
            distinct.setdefault((row.name if row else "", kind), advice)
    return [distinct[key] for key in sorted(distinct, key=lambda key: key[0])]


def _culprit(incident: Incident, rejection: Rejection, failing: EndpointRow | None) -> EndpointRow | None:
    """Return the member to repair. If two members disagree, the failing member is repaired."""
    error = rejection.error
    if error.repair is tls_errors.MATCH_SCHEME:
        return rejection.reporter if rejection.is_incoming else rejection.remote
    if error.fault is not Side.EITHER:
        return rejection.reporter if error.fault is Side.REPORTER else rejection.remote
    # If both fail, one repair is enough.
    rejecter = rejection.sides[0]
    return rejecter if failing and rejecter and _is_cut_off(incident, rejecter) else failing


def _advice(
    incident: Incident, rejection: Rejection, row: EndpointRow | None, *, may_restart: bool
) -> Advice | None:
    repair = rejection.error.repair
    rejecter, rejected = rejection.sides
    reason = _meaning(rejection)
    if repair is tls_errors.ADD_NAME and rejection.is_incoming:
        reason = (
            f"{row.name if row else 'A peer'} connects from {rejection.name}, which its certificate lacks."
        )
        # A pod gets another address at its next start.
        if row is None or incident.node(row).is_pod:
            step = "make the peer certificates cover the addresses that the peers see, or remove the NAT"
            return Advice(rejection, reason, step)
    elif repair is tls_errors.ADD_NAME:
        reason += " etcd dials the URLs in its member list, whatever its settings say."
    change = repair.of_rejecter if row is rejecter else repair.of_rejected
    if not (row and rejecter and rejected and change) or (change.needs_restart and not may_restart):
        return None
    is_dialer = rejection.is_incoming != (row is rejection.reporter)
    certificates = ("peer-client-cert-file", "peer-cert-file") if is_dialer else ("peer-cert-file",)
    step = change.step.format(
        rejecter=rejecter.name,
        rejected=rejected.name,
        name=rejection.name,
        cert=_file(incident, row, certificates),
        ca=_file(incident, row, ("peer-trusted-ca-file",)),
    )
    if (pod := incident.node(row).pod) is None:
        return Advice(rejection, reason, on_node(row.name, step), change.needs_restart)
    return Advice(
        rejection, reason, pod.manifest.change(step) if change.is_setting else step, change.needs_restart
    )


def _meaning(rejection: Rejection) -> str:
    remote = rejection.remote.name if rejection.remote else "a peer"
    return tls_errors.sentence(rejection.error, rejection.reporter.name, remote)


def _file(incident: Incident, row: EndpointRow, settings: Sequence[str]) -> str:
    """Name the file of the first setting that is set; for a pod, the keys that are mounted there."""
    path = next(filter(None, (incident.value_of(row, name) for name in settings)), "")
    return _mounted(incident.node(row).pod, path) or sanitize(path, 300) or f"its {settings[-1]}"


def _mounted(pod: Pod | None, path: str) -> str:
    sources = pod.tls_sources.get(path, ()) if pod else ()
    return sanitize(" or ".join(f"key {key} of {source}" for source, key in sources), 300)


def replacement_in_pod(finding: Finding, pod: Pod) -> str:
    """Return the step that replaces a certificate which a pod presents; empty for other findings."""
    if finding.check != "certificates" or not finding.repair or not finding.terms:
        return ""
    key = _mounted(pod, finding.terms[0])
    return key and f"replace {key} and its private key with a valid pair from the cluster's CA"


def _addresses(incident: Incident, row: EndpointRow) -> set[str]:
    node = incident.node(row)
    return {*node.addresses, node.pod.address if node.pod else "", _host(incident, row)}


def _host(incident: Incident, row: EndpointRow | None) -> str:
    addresses = map(parse_address, peer_urls(row, incident.members) if row else ())
    return next((address.host for address in addresses if address), "")
