"""The addresses, paths and settings of a healthy cluster."""

import os
from dataclasses import dataclass
from pathlib import Path

NODES = ("n1", "n2", "n3")
VERSIONS = ("3.4", "3.5", "3.6", "3.7")
ADDRESS = {node: f"192.0.2.1{node[1]}" for node in NODES}
HOSTNAME = {node: f"etcd-{letter}.example.test" for node, letter in zip(NODES, "abc", strict=True)}
CONSOLE_ADDRESS, UNUSED_ADDRESS = "192.0.2.100", "192.0.2.77"
CLIENT_PORT, PEER_PORT = 2379, 2380
BINARY, CONFIG, PKI = "/usr/local/bin/etcd", "/etc/etcd/etcd.yaml", "/etc/etcd/pki"
DISK, DATA = "/var/lib/etcd", "/var/lib/etcd/data"
VOLUME = "/run/volume"
"""Where the disk is while it is not mounted."""
LOG, PID_FILE = "/var/log/etcd/etcd.log", "/run/etcd/etcd.pid"
UID = 42379
ETC_HOSTS = "127.0.0.1 localhost\n" + "".join(f"{ADDRESS[node]} {HOSTNAME[node]}\n" for node in NODES)
_TLS_KEYS = ("cert-file", "key-file", "trusted-ca-file", "client-cert-auth", "auto-tls", "client-cert-file",
             "client-key-file")  # fmt: skip


def find_release(version: str) -> Path:
    """Return the directory where ``make tools`` installed a minor version."""
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "etcdtui/etcd"
    directories = [binary.parent for binary in cache.glob(f"{version}.*/etcd")]
    if not directories:
        raise FileNotFoundError(f"etcd {version} is not in {cache}; run `make tools`")
    return max(directories, key=lambda path: (len(path.name), path.name)).resolve()


def locate(flag: str) -> tuple[str, str]:
    """Return a flag's section and key in the configuration file. The top-level section is empty."""
    flag = flag.lstrip("-")
    section = f"{'peer' if flag.startswith('peer-') else 'client'}-transport-security"
    if "-cert-allowed-" in flag:
        return section, flag.partition("-cert-")[2]
    if (key := flag.removeprefix("peer-")) in _TLS_KEYS:
        return section, key
    section, _, key = flag.rpartition(".")
    return section, key


@dataclass(frozen=True)
class Layout:
    version: str
    tls: bool
    names: bool
    """Whether the advertised URLs have host names instead of IP addresses."""

    def url(self, node: str, port: int = CLIENT_PORT, listen: bool = False) -> str:
        host = HOSTNAME[node] if self.names and not listen else ADDRESS[node]
        return f"{'https' if self.tls else 'http'}://{host}:{port}"

    def settings(self, node: str) -> dict:
        """Return the node's original settings by flag name."""
        settings = {
            "name": node,
            "data-dir": DATA,
            "listen-client-urls": self.url(node, listen=True),
            "advertise-client-urls": self.url(node),
            "listen-peer-urls": self.url(node, PEER_PORT, listen=True),
            "initial-advertise-peer-urls": self.url(node, PEER_PORT),
            "initial-cluster": ",".join(f"{peer}={self.url(peer, PEER_PORT)}" for peer in NODES),
            "initial-cluster-state": "new",
            "enable-grpc-gateway": True,
        }
        for prefix, stem in (("", "server"), ("peer-", "peer")) if self.tls else ():
            settings |= {
                f"{prefix}cert-file": f"{PKI}/{stem}.crt",
                f"{prefix}key-file": f"{PKI}/{stem}.key",
                f"{prefix}trusted-ca-file": f"{PKI}/ca.crt",
                f"{prefix}client-cert-auth": True,
            }
        return settings
