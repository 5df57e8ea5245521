"""Finds the environment variable that breaks a member."""

import re
from collections.abc import Sequence
from dataclasses import replace

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.base import names, on_node
from etcdtui.model.findings.causes.incident import Cause, Incident, client_urls, is_running, peer_urls
from etcdtui.model.findings.causes.links import own_link
from etcdtui.model.findings.codes import Code
from etcdtui.model.observed.evidence import parse_address
from etcdtui.model.observed.network import Layer
from etcdtui.model.observed.surroundings import proxy_variable

_ERROR_OF_PROXY = re.compile(
    r"proxyconnect|Forbidden|Proxy Authentication|Bad Gateway|Service Unavailable|Gateway Time|"
    r"Method Not Allowed|unhandled http status|unexpected http status"
)
_ERROR_OF_PEERS = re.compile(r"permanently removed|cannot fetch cluster info|retrieve cluster information")
"""etcd takes the status 403 or 410 for its removal, even if a proxy has sent it."""
_TUNING = re.compile(r"GO(MEMLIMIT|GC|DEBUG)|LD_PRELOAD")


def _proxied(incident: Incident, row: EndpointRow, urls: Sequence[str]) -> dict[str, str]:
    """Return the variable for each host that the member reaches through a proxy."""
    variables = incident.node(row).surroundings.variables
    addresses = filter(None, map(parse_address, urls))
    return {address.host: name for address in addresses if (name := proxy_variable(variables, *address))}


def proxy(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a proxy on the path to the peers, or from the HTTP API to its own member."""
    node = incident.node(row)
    error = incident.exit_error(row)
    peers = [other for other in incident.rows if other is not row and incident.is_member(other)]
    hosts = _proxied(incident, row, [url for other in peers for url in peer_urls(other, incident.members)])
    breaks_gateway = own_link(incident, row).failed is Layer.HTTP_API
    if breaks_gateway and not hosts:
        hosts = _proxied(incident, row, [url.replace("http:", "https:") for url in client_urls(row)])
    if not hosts or not incident.is_member(row):
        return None
    direct = [link for link in incident.links if link.source == row.name and link.target != row.name]
    direct = [link for link in direct if link.is_checked and link.failed in (None, Layer.RAFT)]
    logged = next((match[0] for line in node.log if (match := _ERROR_OF_PROXY.search(line))), "")
    symptoms = [finding for finding in incident.problems("network") if row.name in finding.members]
    is_cut_off = not incident.serves(row) or bool(symptoms) or any(link.failed for link in direct)
    if not (
        breaks_gateway or (is_cut_off and (direct or logged))
        if is_running(row)
        else _ERROR_OF_PEERS.search(error)
    ):
        return None
    name = next(iter(hosts.values()))
    where = node.surroundings.defined_in.get(name)
    exempt = ",".join(_all_hosts(incident))
    text = f"{row.name} connects to {', '.join(hosts)} through the proxy {node.surroundings.variables[name]}"
    step = f"add {exempt} to NO_PROXY, or remove {name}, in {where or 'the environment of etcd'}"
    cause = Cause(
        Code.PROXY_IN_PATH,
        name,
        (row,),
        f"{text}: it has {name}{f' ({where})' if where else ''}, and NO_PROXY does not exempt them",
        "etcd obeys the proxy variables.",
        (on_node(row.name, step),),
        needs_restart=True,
        explains=tuple(finding for finding in incident.problems("removed member") if finding.row == row.key),
        is_warning=incident.serves(row) and not symptoms,
    )
    if logged or (direct and (symptoms or any(link.failed for link in direct))):
        facts = []
        if direct:
            facts.append("a direct connection from the node works")
        if logged:
            facts.append(f'etcd logs "{logged}"')
        return replace(cause, proof="; ".join(facts))
    url = next((url for other in peers for url in peer_urls(other, incident.members)), row.endpoint)
    verify = f"run `curl -i --proxy {node.surroundings.variables[name]} {url}/version`"
    return replace(cause, verify=on_node(row.name, verify))


def _all_hosts(incident: Incident) -> list[str]:
    urls = (url for row in incident.rows for url in (*peer_urls(row, incident.members), *client_urls(row)))
    return sorted({address.host for address in map(parse_address, urls) if address})


def unusual_variable(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a variable of the runtime that only a failing member has."""
    surroundings = incident.node(row).surroundings
    others = [other for other in incident.references(row) if incident.node(other).surroundings.variables]
    theirs = {item for other in others for item in incident.node(other).surroundings.variables.items()}
    odd = [
        item for item in surroundings.variables.items() if _TUNING.fullmatch(item[0]) and item not in theirs
    ]
    if incident.serves(row) or incident.lacks_client_certificate(row) or not others or not odd:
        return None
    name, value = odd[0]
    where = surroundings.defined_in.get(name, "its environment")
    return Cause(
        Code.SETTING_BREAKS_MEMBER,
        name,
        (row,),
        f"{row.name} does not serve: it has {name}{value and f'={value}'}, unlike {names(others)}",
        steps=(on_node(row.name, f"remove {name} from {where}"),),
        needs_restart=True,
        verify=incident.read_log(row),
    )
