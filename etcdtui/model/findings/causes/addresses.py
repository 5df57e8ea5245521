"""Addresses that a host does not have: old ones in the member list, and foreign ones in its listen URLs."""

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.base import on_node
from etcdtui.model.findings.causes.incident import Cause, Incident, peer_urls
from etcdtui.model.findings.causes.links import is_stray
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.settings import address_repair, has_never_run
from etcdtui.model.health import Finding
from etcdtui.model.observed.evidence import parse_address
from etcdtui.model.observed.network import Layer
from etcdtui.model.settings.effective import with_hosts
from etcdtui.model.settings.member import Flaw
from etcdtui.model.settings.urls import split_urls
from etcdtui.model.state.advertised import is_loopback


def old_member_list(incident: Incident, row: EndpointRow) -> Cause | Finding | None:
    """Report hosts that have moved and whose settings were corrected."""
    if incident.node(row).is_pod:
        # `services.earlier_address` has the advice for pods.
        return None
    edited = {other.name: move for other in incident.rows if (move := _edited_move(incident, other))}
    unedited = {
        other.name: incident.settings(other).moved for other in incident.rows if incident.has_moved(other)
    }
    if not edited or row.name not in (by_member := unedited | edited):
        return None
    mismatches = incident.with_code(Code.PEER_URL_MISMATCH)
    needs_names = any(row.name in finding.members for finding in incident.problems("certificates"))
    mismatch = next((finding for finding in mismatches if finding.row == row.key), None)
    if mismatch and incident.state.leader_id is not None and not unedited and not needs_names:
        # Only the member list is left to update.
        return mismatch
    moves = {
        other.node.name: by_member[other.name]
        for other in incident.rows
        if other.node and other.name in by_member
    }
    text, remedy, step = address_repair(moves)
    return Cause(
        Code.ADDRESS_CHANGED,
        "member list",
        (row,),
        f"the member list still has old peer URLs after a move: {text}",
        "etcd dials the URLs in its data, whatever its settings say. A restart does not help.",
        (step,),
        remedies=(remedy,),
        explains=(*incident.with_code(Code.ADDRESS_CHANGED), *mismatches),
    )


def _edited_move(incident: Incident, row: EndpointRow) -> tuple[str, ...]:
    """Return the listed host and the configured one, if only the configured one leads to the node."""
    urls = incident.node(row).stored_peer_urls or peer_urls(row, incident.members)
    configured = split_urls(incident.settings(row).get("initial-advertise-peer-urls"))
    old = next(map(parse_address, urls), None)
    new = next(map(parse_address, configured), None)
    addresses = incident.node(row).addresses
    if not old or not new or old.host == new.host or is_loopback(old.url) or is_loopback(new.url):
        return ()
    nodes = incident.evidence.values()
    layers = {probe.failed for node in nodes for url in urls if (probe := node.probes.get(url))}
    # Without an edit, a name that does not resolve is more likely an outage of DNS.
    is_renamed = layers == {Layer.DNS} and incident.has_changed(row, *incident.node(row).sources)
    is_gone = is_renamed or (layers == {Layer.TCP} and is_stray(incident, row, old.url))
    probe = incident.node(row).probes.get(new.url)
    is_present = not {new.host, *(probe.addresses if probe else ())}.isdisjoint(addresses)
    return (old.host, new.host) if is_gone and is_present else ()


def foreign_listen_address(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a listen address that the host lacks, and on which etcd has never listened."""
    settings = incident.settings(row)
    lacking = [
        address
        for problem in settings.problems
        if problem.flaw is Flaw.LOST_ADDRESS
        for address in problem.other_terms
    ]
    if not lacking or incident.has_moved(row):
        return None
    # `rejected_setting` restores the value of the last good start.
    if incident.good_start(row) or not has_never_run(incident.state, row):
        return None
    hosts = dict.fromkeys(lacking, settings.moved[1] if settings.moved else "0.0.0.0")  # noqa: S104
    edits: dict[str, list[str]] = {}
    for name, setting in settings.values.items():
        if name.startswith("listen-") and (urls := with_hosts(setting.value, hosts)) != setting.value:
            # A wildcard and a loopback address cannot share a port.
            value = (
                urls if settings.moved else ",".join(url for url in split_urls(urls) if not is_loopback(url))
            )
            edits.setdefault(setting.where, []).append(f"{name}={value}")
    present = ", ".join(incident.node(row).addresses)
    return Cause(
        Code.ADDRESS_UNAVAILABLE,
        "foreign",
        (row,),
        f"{row.name} does not start: its listen URLs have {', '.join(lacking)}, which its host does not have",
        "etcd can listen only on an address of its host. A public address behind NAT belongs only in the "
        "advertised URLs and initial-cluster. Correct a mistyped address there too.",
        tuple(on_node(row.name, f"set {' and '.join(values)} in {where}") for where, values in edits.items()),
        needs_restart=True,
        proof=f"the host has {present or 'other addresses'}, and no member data",
    )
