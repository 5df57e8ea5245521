"""Faults in etcd's settings."""

import re
from random import Random

from tests.faults.fault import Fault, both, neighbor, word
from tests.faults.layout import (
    ADDRESS,
    CLIENT_PORT,
    DATA,
    DISK,
    HOSTNAME,
    NODES,
    PEER_PORT,
    PKI,
    UNUSED_ADDRESS,
    Layout,
    locate,
)

# Wrong values, by the first version that reads the setting from a configuration file.
_VALUES = {
    "3.4": {
        "heartbeat-interval": [1000, 500, "100ms", 0],
        "election-timeout": [5, 100, 100000, "1s"],
        "quota-backend-bytes": [8, 2048, 8192, "8GB"],
        "max-request-bytes": [10, 32, 1536, "10MB"],
        "max-txn-ops": [1, 4],
        "snapshot-count": ["10k", -1],
        "max-wals": [-1],
        "max-snapshots": ["none"],
        "max-concurrent-streams": [-1],
        "backend-batch-interval": ["100 ms"],
        "backend-batch-limit": ["10k"],
        "grpc-keepalive-timeout": ["20sec"],
        "auto-compaction-retention": ["1d", "1 hour", 1],
        "auto-compaction-mode": ["periodical", "revisions"],
        "initial-cluster-state": ["exists", "Existing", "join"],
        "force-new-cluster": [True],
        "strict-reconfig-check": ["enabled"],
        "wal-dir": [f"{DISK}/wal", "/var/lib/etcd-wal", f"{DATA}/wal"],
        "discovery-srv": ["cluster.example.test"],
        "auth-token": ["jwt", "simpel", f"jwt,priv-key={PKI}/jwt.key,sign-method=RS256"],
        "logger": ["json", "journald"],
        "log-outputs": [["/var/log/etcd.log"], ["/var/logs/etcd/etcd.log"], "stderr", ["default", "stdout"]],
        "cors": [["*"]],
    },
    "3.5": {
        "log-level": ["verbose", "trace"],
        "enable-log-rotation": [True],
        "tls-min-version": ["1.2", "TLSv1.3", "TLS1.1"],
        "tls-max-version": ["TLS1.1", "TLSv1.2"],
    },
    "3.6": {
        "log-format": ["text", "logfmt"],
        "feature-gates": ["InitialCorruptChecks=true", "StopGRPCServiceOnDefrag"],
        "compact-hash-check-time": [0, "1min"],
    },
}
_TLS_VALUES = {
    "3.4": {"cipher-suites": [["ECDHE-RSA-AES128-GCM-SHA256"], ["TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"]]},
    "3.5": {
        "peer-cert-allowed-cn": [["etcd-peer"]],
        "peer-cert-allowed-hostname": [["peers.example.test"]],
        "client-cert-allowed-hostname": [["apiserver.example.test"]],
        "peer-client-cert-file": [f"{PKI}/peer-client.crt"],
    },
}


def _wrong_urls(url: str, others: str) -> list:
    scheme, host, port = re.split("://|:", url)
    ports = (CLIENT_PORT + PEER_PORT - int(port), f"1{port}", int(port) + 10, port[:-1])
    hosts = ("127.0.0.1", UNUSED_ADDRESS, "etcd.exmaple.test")
    return [
        *(f"{scheme}://{host}:{wrong}" for wrong in ports),
        *(f"{scheme}://{wrong}:{port}" for wrong in hosts),
        *[f"{'http' if scheme == 'https' else 'https'}://{host}:{port}"] * 2,
        f"{host}:{port}", f"{scheme}://{host}", f"{url}/", others, None,
    ]  # fmt: skip


def _wrong_values(layout: Layout, node: str) -> dict[str, list]:
    """Return wrong values by flag, in the same order for every node. None removes the setting."""
    own, others = layout.settings(node), layout.settings(neighbor(node))
    values = {flag: _wrong_urls(own[flag], others[flag]) for flag in own if flag.endswith("-urls")}
    for flag in (flag for flag in own if flag.endswith("-file")):
        path = own[flag]
        confused = path[:-3] + ("key" if path.endswith("crt") else "crt")
        swapped = f"{PKI}/{'peer' if 'server' in path else 'server'}{path[-4:]}"
        values[flag] = [path[:-3] + "pem", path.replace("pki", "ssl"), confused, swapped, None]
    values["data-dir"] = [DISK, f"{DISK}/date", f"{DATA}/member", "/var/lib/etdc", None]
    values["name"] = [others["name"], HOSTNAME[node]]
    values["initial-cluster"] = [own["initial-cluster"].replace(",", separator) for separator in " ;"]
    values["listen-metrics-urls"] = [
        own["listen-client-urls"], own["listen-peer-urls"], f"http://{UNUSED_ADDRESS}:2381",
        f"{ADDRESS[node]}:2381",
    ]  # fmt: skip
    if layout.version >= "3.5":
        values["listen-client-http-urls"] = values["listen-metrics-urls"]
    for version, table in [*_VALUES.items(), *(_TLS_VALUES.items() if layout.tls else ())]:
        if version <= layout.version:
            values |= table
    return values


def _flag_words(flag: str) -> list[str]:
    section, key = locate(flag)
    words = [word(flag), word(flag.replace("-", " ")), word("ETCD_" + flag.replace("-", "_"))]
    return [*words, both(section, word(key))] if section else words


def wrong_setting(random: Random, layout: Layout, nodes: tuple[str, ...]) -> Fault:
    tables = {node: _wrong_values(layout, node) for node in nodes}
    table = tables[nodes[0]]
    flag, index = random.choice([(flag, index) for flag in table for index in range(len(table[flag]))])
    values = {node: tables[node][flag][index] for node in nodes}
    words = _flag_words(flag)
    if values[nodes[0]] is None and random.random() < 0.5:
        section, key = locate(flag)

        def misspell(world, node):
            world.remove_setting(node, flag)
            world.set_setting(node, f"{section}.{key.replace('-', '_')}", layout.settings(node)[flag])

        return Fault(
            f"{flag} spelled with underscores", nodes, [*words, word(key.replace("-", "_"))], misspell
        )
    originals = str([layout.settings(node) for node in NODES])
    for value in values.values():
        text = str(value[0] if isinstance(value, list) else value)
        # A plain word, a small number, or a value that a healthy cluster also has could match by accident.
        if len(text) > 3 and not text.isalpha() and not re.search(word(text), originals):
            words.append(word(text))
        elif value is not None and text not in originals:
            words.append(f"[\"'`]{re.escape(text)}[\"'`]")
    description = f"{flag} removed" if values[nodes[0]] is None else f"{flag}: {values[nodes[0]]}"
    return Fault(description, nodes, words, lambda world, node: world.set_setting(node, flag, values[node]))
