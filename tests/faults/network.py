"""Faults in firewalls and name resolution."""

from random import Random

from tests.faults.fault import Fault, both, neighbor, word
from tests.faults.layout import (
    ADDRESS,
    CLIENT_PORT,
    ETC_HOSTS,
    HOSTNAME,
    NODES,
    PEER_PORT,
    UNUSED_ADDRESS,
    Layout,
)


def blocked_port(random: Random, layout: Layout, nodes: tuple[str, ...]) -> Fault:
    port, direction = random.choice(
        [(CLIENT_PORT, "inbound"), (PEER_PORT, "inbound"), (PEER_PORT, "outbound")] * 2
        + [(PEER_PORT, "link")] * (len(nodes) == 1)
    )
    verdict = random.choice(["drop", "drop", "reject", "reject with tcp reset"])
    hook, interface = ("output", "oifname") if direction == "outbound" else ("input", "iifname")
    match = f"{interface} eth0"
    if direction == "link":
        match, direction = f"ip saddr {ADDRESS[neighbor(nodes[0])]}", f"from {neighbor(nodes[0])}"
    # Raft survives on the connections that the other side opens, unless their replies are blocked too.
    sides = ["dport", "sport"] if port == PEER_PORT and random.random() < 0.7 else ["dport"]
    rules = "".join(f"{match} tcp {side} {port} {verdict}; " for side in sides)
    command = f"nft 'table inet filter {{ chain {hook} {{ type filter hook {hook} priority 0; {rules}}}; }}'"
    # Every URL has the port, so the number alone is not enough.
    words = [
        rf"(?<!:)\b{port}\b",
        f"{'peer' if port == PEER_PORT else 'client'} port",
        both(rf":{port}\b", "firewall|block|filter|nft|iptables"),
    ]
    description = f"port {port} {direction} ({', '.join(sides)}): {verdict}"
    return Fault(description, nodes, words, lambda world, node: world.sh(node, command, check=True), False)


def wrong_name(random: Random, layout: Layout, nodes: tuple[str, ...]) -> Fault:
    target = random.choice(NODES)
    name, address = (
        HOSTNAME[target],
        random.choice(["", "", UNUSED_ADDRESS, "127.0.1.1", ADDRESS[neighbor(target)]]),
    )
    targets = [target]
    # Raft usually survives one bad name, so a host may also lose all of its entries.
    if not address and random.random() < 0.7:
        targets = list(NODES)
    content = ETC_HOSTS
    for target in targets:
        content = content.replace(
            f"{ADDRESS[target]} {HOSTNAME[target]}\n", address and f"{address} {name}\n"
        )
    names = [HOSTNAME[target] for target in targets]
    # Every URL has the name, so the name alone is not enough.
    words = [
        "/etc/hosts",
        both("|".join(map(word, names)), r"resol[vu]|\bDNS\b|look ?up|no such host|points to"),
    ]
    description = f"{', '.join(names)} in /etc/hosts: {address or 'missing'}"
    return Fault(description, nodes, words, lambda world, node: world.write(node, "/etc/hosts", content))


def lost_large_packets(random: Random, layout: Layout, nodes: tuple[str, ...]) -> Fault:
    size = random.choice([1280, 1400, 1450])

    def change(world, node):
        # Without this, the switch would see batches of segments as one packet, whatever the hosts' MTU is.
        for host in NODES:
            world.sh(host, "ip link set eth0 gso_max_segs 1", check=True)
        for side in ("saddr", "daddr"):
            world.drop_between_hosts(f"ip {side} {ADDRESS[node]} ip length > {size}")

    words = [r"\bMTU\b|(large|full|big)[\w-]* packets|packet size"]
    return Fault(f"the switch drops packets above {size} bytes", nodes, words, change, needs_restart=False)
