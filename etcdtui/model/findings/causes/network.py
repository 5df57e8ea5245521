"""Derives causes from the shape of the failing links: all, a row, a column, or single links."""

import contextlib
import ipaddress
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.base import on_node
from etcdtui.model.findings.causes.handshakes import advice_for
from etcdtui.model.findings.causes.incident import Cause, Incident, is_running, mentions, without_row
from etcdtui.model.findings.causes.links import are_connected, client_links, is_stray, listens
from etcdtui.model.findings.causes.search import Search
from etcdtui.model.findings.causes.unknown import frequent_error
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Step
from etcdtui.model.observed.evidence import Address, parse_address
from etcdtui.model.observed.network import Layer, Link
from etcdtui.model.state.events import Severity
from etcdtui.model.text import name_list

_DROPS_BY_DEFAULT = re.compile(
    r"hook (input|output) .*policy drop|^-P (INPUT|OUTPUT) DROP|^-A INPUT -j (DROP|REJECT)|^reject with"
)
_ROUTES = ("blackhole ", "unreachable ", "prohibit ")
_OPEN_CONNECTIONS = "Open connections still work, so this becomes an outage at the next restart."


def peer_causes(layer: Layer, search: Search) -> Iterator[Cause]:
    """Yield the causes for the links that fail at a layer, between members that are not yet explained."""
    incident = search.incident
    explained = search.explained
    blocked = {row.name for cause in search.causes if cause.code.check == "network" for row in cause.rows}
    running = {row.name for row in incident.rows if is_running(row)}
    usable = [
        link
        for link in incident.links
        if link.source != link.target and link.target in running
        if link.target not in explained and link.source not in blocked
        if link.source not in explained or (layer is Layer.TCP and link.source not in running)
        if link.is_checked or link.url in incident.evidence[link.source].probes
    ]
    for where, group, blamed in shapes(usable, layer):
        cause = _cause(incident, "peer", layer, where, group, blamed)
        # The node's curl or OpenSSL may reject a handshake that etcd accepts.
        if not (layer is Layer.TLS and cause.is_warning):
            yield cause


def dns_causes(search: Search) -> Iterator[Cause]:
    return peer_causes(Layer.DNS, search)


def tcp_causes(search: Search) -> Iterator[Cause]:
    return peer_causes(Layer.TCP, search)


def mtu_causes(search: Search) -> Iterator[Cause]:
    return peer_causes(Layer.MTU, search)


def tls_causes(search: Search) -> Iterator[Cause]:
    return peer_causes(Layer.TLS, search)


def blocked_join(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report the failing links of a member that has exited because it reached no peer."""
    running = {other.name for other in incident.rows if other is not row and is_running(other)}
    joiner_links = [
        link
        for link in incident.links
        if link.source == row.name and link.target in running and link.is_checked
    ]
    layer = joiner_links[0].failed if joiner_links and all(link.failed for link in joiner_links) else None
    if not incident.lacked_peers(row) or layer not in (Layer.DNS, Layer.TCP, Layer.MTU):
        return None
    group = [link for link in joiner_links if link.failed is layer]
    cause = _cause(
        incident, "peer", layer, f"{row.name} reaches no peer, so it cannot start", group, [row.name]
    )
    return replace(cause, rows=(row,), needs_restart=True)


def client_causes(search: Search) -> Iterator[Cause]:
    """Yield the causes for client URLs. Members need not reach them, so only the odd one is a problem."""
    incident = search.incident
    explained = search.explained
    links = [link for link in client_links(incident) if link.target not in explained and link.is_checked]
    silent = {row.name for row in incident.rows if not row.reading.answered}
    between = [link for link in links if link.source != link.target and link.source not in explained]
    for layer in (Layer.DNS, Layer.TCP):
        failing = {link.target for link in links if link.failed is layer and link.source == link.target}
        failing &= silent
        if any(link.failed is None for link in between):
            reached = {link.target for link in between if link.failed is not layer}
            failing |= {link.target for link in between} - reached
        if group := [link for link in links if link.target in failing and link.failed is layer]:
            where = f"{_join(link.source for link in group)} cannot reach {_join(sorted(failing))}"
            yield _cause(incident, "client", layer, where, group, failing)
        elif layer is Layer.TCP and between and all(link.failed is layer for link in between):
            members = sorted({link.target for link in between})
            cause = _cause(incident, "client", layer, f"between {_join(members)}", between, members)
            reason = f"{cause.reason} This is fine if the port is open to the clients."
            yield replace(cause, rows=(), reason=reason, is_advice=True)


def unreachable_peers(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a member that waits for peers whose nodes etcdtui does not know."""
    probes = incident.node(row).probes
    texts = []
    words = set[str]()
    for member in without_row(incident.state, incident.members):
        for url in member.peer_urls[:1]:
            if (probe := probes.get(url)) and probe.failed and (address := parse_address(url)):
                texts.append(f"{member.label} at {address} ({probe.failed}: {probe.error})")
                words |= {address.host, str(address.port)}
    if not texts or incident.serves(row):
        return None
    reason = _firewall(incident, (), words) or "The other members are down, or the path to them is broken."
    step = "start those members, or open their peer ports; to see the cause, pass all hosts to --ssh"
    text = f"{row.name} runs, but cannot reach {_join(texts)}"
    return Cause(Code.PEERS_UNREACHABLE, "", (row,), text, reason, (step,))


def shapes(links: Sequence[Link], layer: Layer) -> Iterator[tuple[str, list[Link], Collection[str]]]:
    """Group the links that fail at a layer. Yields a description, the links and the affected members."""
    left = [link for link in links if link.failed is layer]
    members = list(dict.fromkeys(name for link in links for name in link[:2]))
    failing_sources = {link.source for link in left}
    failing_targets = {link.target for link in left}
    if left == list(links) and len(failing_sources) > 1 and len(failing_targets) > 1:
        yield f"{_join(members)} cannot reach each other", left, members
        return
    for name in members:
        row, column = ([link for link in links if link[end] == name] for end in (0, 1))
        row, column = (group if len(group) > 1 and set(group) <= set(left) else [] for group in (row, column))
        if row and column:
            yield f"{name} is cut off in both directions", row + column, [name]
        elif row or column:
            yield f"{name} reaches no peer" if row else f"no peer reaches {name}", row + column, [name]
        left = [link for link in left if link not in row + column]
    if left:
        targets = {link.source: _join(x.target for x in left if x.source == link.source) for link in left}
        text = " and ".join(f"{source} cannot reach {names}" for source, names in targets.items())
        yield text, left, {name for link in left for name in link[:2]}


def _cause(
    incident: Incident, side: str, layer: Layer, where: str, links: list[Link], blamed: Collection[str]
) -> Cause:
    rows = {row.name: row for row in incident.rows}
    addresses = {link: address for link in links if (address := parse_address(link.url))}
    ports = _join(str(address.port) for address in addresses.values())
    error = links[0].detail
    sources = {
        (link.target, address): _join(other.source for other in links if other.url == link.url)
        for link, address in sorted(addresses.items(), key=lambda item: item[0].target)
    }
    verify: Step = ""
    if layer is Layer.DNS:
        text = f"name resolution fails for {_join(address.host for _, address in sources)} ({error})"
        reason = "DNS or /etc/hosts has a wrong record, or none."
        steps: list[Step] = [
            on_node(names, f"make {address.host} resolve to {_address_of(incident, rows[target])}")
            for (target, address), names in sources.items()
        ]
    elif layer is Layer.TCP:
        text = f"TCP to the {side} port {ports} fails ({error})"
        words = {word for _, address in sources for word in (str(address.port), address.host)}
        targets = [(rows[target], address) for target, address in sources]
        listening = _join(row.name for row, address in targets if _is_listening(incident, row, address))
        blocked = f"etcd listens on {listening}, so a firewall, a NetworkPolicy or a route is in the way."
        reason = _firewall(incident, blamed, words) or blocked
        steps = [
            f"allow TCP from {names if side == 'peer' else 'its clients'} to {address}"
            for (_, address), names in sources.items()
        ]
        steps = [*_route_removals(incident, words)] or steps
        if doubt := _doubt(incident, targets, words):
            reason, step, verify = doubt
            steps = [step]
        if "cannot assign" in error:  # text of the kernel
            reason = "The node has no free local port."
            steps = [on_node(links[0].source, "close connections, or widen net.ipv4.ip_local_port_range")]
        rules = (rule for node in incident.evidence.values() for rule in node.firewall)
        if any(mentions(rule, f"sport {ports}") for rule in rules):
            steps.append(f"allow the replies from port {ports} too")
        if side == "peer" and not doubt and (closed := _closed_client_ports(incident, links)):
            steps.append(f"allow TCP from the clients to port {closed} too: it is blocked on the same paths")
    elif layer is Layer.MTU:
        return _lost_packets(incident, where, links, blamed)
    else:
        text = f"TCP to the {side} port {ports} works, but the {layer} check fails ({error})"
        if logged := frequent_error(incident, rows[min(blamed)]):
            text += f"; {min(blamed)} logs {logged}"
        reason = (
            "The TLS settings differ, or a peer certificate lacks the address that its node connects from."
        )
        steps = [f"compare the peer TLS settings, certificates and addresses of {_join(sorted(blamed))}"]
        if advice := advice_for(incident, links):
            reason = advice[0].reason
            steps = list(dict.fromkeys(item.step for item in advice))
    affected = tuple(row for name, row in rows.items() if name in blamed and is_running(row))
    # A member can still have a leader although its reads already fail.
    failures = (finding for finding in incident.problems("members") if finding.severity is Severity.CRITICAL)
    failing = {name for failure in failures for name in failure.members}
    is_latent = all(incident.serves(row) and row.name not in failing for row in affected)
    is_latent &= not any(incident.lacked_peers(rows[name]) for name in blamed)
    is_latent &= not any(
        are_connected(incident, rows[link.source], rows[link.target]) is False
        for link in links
        if side == "peer"
    )
    return Cause(
        {Layer.DNS: Code.DNS_FAILS, Layer.TCP: Code.TCP_FAILS}.get(layer, Code.TLS_FAILS),
        f"{side} {layer} {where}",
        affected,
        f"{where}: {text}",
        f"{reason} {_OPEN_CONNECTIONS}" if is_latent and side == "peer" else reason,
        tuple(steps),
        is_warning=is_latent,
        details=tuple(f"{link.source} to {link.url}: {link.detail}" for link in links),
        proof=f"a probe from {links[0].source} to {links[0].url} fails: {error}",
        verify=verify,
    )


def _closed_client_ports(incident: Incident, links: Sequence[Link]) -> str:
    paths = {link[:2] for link in links}
    failing = (link for link in client_links(incident) if link[:2] in paths and link.failed is Layer.TCP)
    return _join(str(address.port) for link in failing if (address := parse_address(link.url)))


def _is_listening(incident: Incident, row: EndpointRow, address: Address) -> bool:
    """Return whether a socket, a probe or the poll shows that etcd has opened its port."""
    probes = filter(None, (node.probes.get(address.url) for node in incident.evidence.values()))
    is_reached = any(probe.passed not in (None, Layer.DNS) for probe in probes)
    has_answered = row.reading.answered or row.reading.tls_error is not None
    return bool(listens(incident, row, address.url)) or is_reached or has_answered


def _doubt(
    incident: Incident, targets: Sequence[tuple[EndpointRow, Address]], words: Collection[str]
) -> tuple[str, Step, Step] | None:
    """Return a reason, a step and a check if nothing shows that etcd would answer behind a firewall."""
    if any(
        _covers(rule, word) for node in incident.evidence.values() for rule in node.firewall for word in words
    ):
        return None
    if strays := [(row, address) for row, address in targets if is_stray(incident, row, address.url)]:
        facts = (
            f"{row.name} has {_join(incident.node(row).addresses)}, not {address.host}"
            for row, address in strays
        )
        return (
            f"The member list may have an old address: {'; '.join(facts)}.",
            "restore the old address, or correct the member's URL; behind NAT, correct the translation",
            on_node(strays[0][0].name, "run `ip address`"),
        )
    for row, address in targets:
        if not _is_listening(incident, row, address):
            return (
                f"Nothing shows whether {row.name} listens at {address}.",
                f"bring back the node or the process of {row.name}; if both run, repair the network to it",
                incident.read_log(row),
            )
    return None


def _lost_packets(incident: Incident, where: str, links: Sequence[Link], blamed: Collection[str]) -> Cause:
    ends = [row for row in incident.rows if any(row.name in link[:2] for link in links)]
    sizes = {row.name: incident.node(row).surroundings.mtu for row in ends}
    listed = [
        f"{name} has " + ", ".join(f"{size} on {device}" for device, size in _devices(mtus))
        for name, mtus in sizes.items()
        if mtus
    ]
    mtu = f"MTU: {'; '.join(listed)}." if listed else ""
    host = address.host if (address := parse_address(links[0].url)) else links[0].target
    step = (
        f"lower the MTU of the hosts, or repair the path; on {links[0].source}, "
        f"`ping -M do -s SIZE {host}` finds the largest size that passes"
    )
    # Heartbeats are small, so each member may still have a leader.
    symptoms = incident.problems("quorum", "leader agreement", "members", "elections", "slow requests")
    return Cause(
        Code.LARGE_PACKETS_LOST,
        where,
        tuple(row for row in ends if row.name in blamed),
        f"{where}, but only for large packets: the MTU of the path is too small",
        f"Large writes and snapshots hang, and a restart does not help. {mtu}".strip(),
        (step,),
        explains=tuple(symptoms) if all(map(is_running, incident.rows)) else (),
        details=tuple(f"{link.source} to {link.url}: {link.detail}" for link in links),
        proof=f"from {links[0].source} to {links[0].url}, {links[0].detail}",
    )


def _devices(sizes: Mapping[str, int]) -> list[tuple[str, int]]:
    """Return the first few interfaces. A Kubernetes node has one for each pod."""
    return [item for item in sizes.items() if item[0] != "lo" or len(sizes) == 1][:3]


def _firewall(incident: Incident, blamed: Collection[str], words: Collection[str]) -> str:
    """Quote a rule or a route that has one of these ports or hosts, or else a default that drops."""
    for applies in (lambda rule: any(_covers(rule, word) for word in words), _DROPS_BY_DEFAULT.search):
        rules: dict[str, list[str]] = {}
        for name in sorted(incident.evidence, key=lambda name: (name not in blamed, name)):
            for rule in filter(applies, incident.evidence[name].firewall):
                rules.setdefault(rule, []).append(name)
        for rule, names in rules.items():
            place, kind = ("routing table", "route") if rule.startswith(_ROUTES) else ("firewall", "rule")
            return f"The {place} of {_join(names)} has the {kind} `{rule[:160]}`. A restart does not help."
    return ""


def _route_removals(incident: Incident, words: Collection[str]) -> Iterator[Step]:
    for name, node in incident.evidence.items():
        for rule in node.firewall:
            if rule.startswith(_ROUTES) and any(_covers(rule, word) for word in words):
                yield on_node(name, f"remove the route `{rule[:160]}`")


def _covers(rule: str, word: str) -> bool:
    """Return whether a rule has a port or an address, also as a part of a range or a network."""
    if word.isdecimal():
        ranges = re.findall(r"[ ,](\d{1,5})[-:](\d{1,5})\b", rule, re.ASCII)
        return mentions(rule, word) or any(int(low) <= int(word) <= int(high) for low, high in ranges)
    if "port" not in rule:
        for network in re.findall(r"(?<!!= )(?<![\w:.])[\da-f:.]+/\d+", rule):
            with contextlib.suppress(ValueError):
                if ipaddress.ip_address(word) in ipaddress.ip_network(network, strict=False):
                    return True
    return mentions(rule, word)


def _address_of(incident: Incident, row: EndpointRow) -> str:
    node_addresses = incident.node(row).addresses
    listened = [
        address for address in node_addresses if address in incident.settings(row).get("listen-peer-urls")
    ]
    return (
        (listened or node_addresses)[0]
        if len(listened or node_addresses) == 1
        else f"the address of {row.name}"
    )


def _join(words: Iterable[str]) -> str:
    return name_list(set(words))
