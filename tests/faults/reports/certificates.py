"""Certificates that the members reject."""

from dataclasses import replace

from cryptography import x509

from tests.faults.hosts import HOME
from tests.faults.layout import HOSTNAME, NODES, PEER_PORT, PKI, UNUSED_ADDRESS
from tests.faults.reports.incident import (
    etcdctl,
    failing_gateways,
    failing_members,
    failing_members_at_old_urls,
    incident,
    wait_for_log,
)
from tests.faults.world import World
from tests.support.authority import SERVER


def _peer_rejects_n1(world: World) -> object:
    tls = f"--cacert {PKI}/ca.crt --cert {PKI}/peer.crt --key {PKI}/peer.key"
    answer = world.sh("n1", f"curl -sS --http1.1 {tls} {world.layout.url('n2', PEER_PORT)}/version")
    return answer.stderr or failing_members(world)


@incident("kubernetes/kubeadm#2614", "3.4", UNUSED_ADDRESS, tls=True, symptom=_peer_rejects_n1)
def virtual_ip_as_source_address(world: World) -> None:
    """n1 connects from keepalived's address, which its peer certificate lacks."""
    world.stop("n1")
    world.sh("n1", f"ip address add {UNUSED_ADDRESS}/25 dev eth0", check=True)
    world.start("n1")
    wait_for_log(world, "n2", "does not match any of DNSNames")
    etcdctl(world, "endpoint", "health", node="n2")


@incident(
    "etcd-io/etcd#15917",
    "3.4",
    r"IP SAN|(certificate|member list|peer URL).*192\.0\.2\.1",
    tls=True,
    symptom=failing_members_at_old_urls,
)
def certificates_moved_to_names(world: World) -> None:
    """The certificates and settings now have only host names. The member list still has IP addresses."""
    world.stop(*NODES)
    world.layout = replace(world.layout, names=True)
    for node in NODES:
        for stem in ("server", "peer"):
            world.issue(node, stem, names=(HOSTNAME[node],))
        for flag, value in world.layout.settings(node).items():
            world.set_setting(node, flag, value)
    world.start(*NODES)
    wait_for_log(world, "n1", "IP SANs")


@incident("openshift/openshift-ansible#578", "3.6", r"\bCA\b.*expired|expired.*\bCA\b", tls=True)
def expired_ca(world: World) -> None:
    """The CA was valid for a month. The certificates that it has issued are still valid."""
    authority = world.authority
    authority.pem = authority._sign(authority.name, authority.key, -1, [x509.BasicConstraints(True, None)])
    world.stop(*NODES)
    (HOME / "ca.pem").write_bytes(authority.pem)
    for node in NODES:
        world.write(node, f"{PKI}/ca.crt", authority.pem)
    world.start(*NODES)
    wait_for_log(world, "n1", "certificate has expired")


@incident("etcd-io/etcd#9398", "3.4", "(?i)client ?auth|key usage", tls=True, symptom=failing_gateways)
def server_certificate_without_client_usage(world: World) -> None:
    """The gateway presents the server certificate when it connects to its own member."""
    world.stop(*NODES)
    for node in NODES:
        world.issue(node, "server", usages=(SERVER,))
    world.start(*NODES)
    wait_for_log(world, "n1", "incompatible key usage")
