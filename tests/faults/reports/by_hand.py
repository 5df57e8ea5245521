"""Carries out the advice that needs an operator's judgment, or several commands."""

from tests.faults.hosts import HOME
from tests.faults.layout import DATA, NODES, PEER_PORT
from tests.faults.reports.incident import etcdctl, failing_gateways
from tests.faults.world import World
from tests.support.waiting import wait_until

_DEFAULT_MEMBER_ID = "8e9e05c52164694d"


def _run(world: World, command: str) -> None:
    result = world.etcdtui(*command.split(), "--yes")
    assert result.returncode == 0, result


def _rotate_ca(world: World) -> None:
    _run(world, "certs rotate-ca")
    _run(world, "certs rotate-ca --clients-have-bundle")


def _restore_on_all_nodes(world: World) -> None:
    etcdctl(world, "snapshot", "save", "chosen.db")
    world.stop(*NODES)
    for node in NODES:
        settings = world.layout.settings(node)
        names = ("name", "data-dir", "initial-advertise-peer-urls", "initial-cluster")
        flags = " ".join(f"--{name}={settings[name]}" for name in names)
        world.write(node, "/tmp/chosen.db", (HOME / "chosen.db").read_bytes())
        world.sh(node, f"mv {DATA} {DATA}.old", check=True)
        world.sh(node, f"sudo -u etcd etcdutl snapshot restore /tmp/chosen.db {flags}", check=True)
    world.start(*NODES)


def _correct_peer_url(world: World) -> None:
    _run(world, "recover-quorum")
    etcdctl(world, "member", "update", _DEFAULT_MEMBER_ID, f"--peer-urls={world.layout.url('n1', PEER_PORT)}")
    _run(world, "scale 3")


def _replace_for_the_gateway(world: World) -> None:
    """gRPC waits up to two minutes between its attempts to connect."""
    for node in NODES:
        world.issue(node, "server")
    wait_until(lambda: not failing_gateways(world), "the gateways reconnect", 180, 5)


def _move_proxy_directory(world: World) -> None:
    world.sh("n2", f"mv {DATA}/proxy /var/tmp", check=True)
    _run(world, "start n2")


BY_HAND = {
    "proxy_directory_beside_the_member": ("move the directory `proxy`", _move_proxy_directory),
    "server_certificate_without_client_usage": ("replace it", _replace_for_the_gateway),
    "expired_ca": ("certs rotate-ca", _rotate_ca),
    "each_node_restored_alone": ("restore that snapshot on all nodes", _restore_on_all_nodes),
    "restored_with_default_peer_url": ("recover-quorum", _correct_peer_url),
}
"""By incident: the words that the first finding's advice must have, and the operator's steps."""
