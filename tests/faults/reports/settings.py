"""Settings with which etcd runs, but does not serve its clients."""

from tests.faults.layout import CONFIG, DATA, NODES
from tests.faults.reports.incident import (
    etcdctl,
    failing_gateways,
    failing_members_at_old_urls,
    incident,
    wait_for_log,
)
from tests.faults.world import World


@incident("etcd-io/etcd#5163", "3.4", r"localhost|127\.0\.0\.1|changed (after|since)")
def started_before_its_configuration(world: World) -> None:
    """At boot, etcd knew only its data directory. The file is right by now."""
    world.stop("n2")
    world.write("n2", CONFIG, f"name: n2\ndata-dir: {DATA}\n")
    world.start("n2")
    wait_for_log(world, "n2", "requests on 127.0.0.1:2379")
    world.reset_settings("n2")


@incident("patroni/patroni#2180", "3.4", "gateway|404", symptom=failing_gateways)
def configuration_file_without_the_gateway(world: World) -> None:
    """In older versions, the gateway is on by default only with flags."""
    world.stop("n3")
    world.remove_setting("n3", "enable-grpc-gateway")
    world.start("n3")
    etcdctl(world, "endpoint", "health", node="n3")


@incident(
    "etcd-io/website#604",
    "3.6",
    r"http://.*:2380|does not look like a TLS handshake",
    symptom=failing_members_at_old_urls,
)
def tls_enabled_only_in_the_files(world: World) -> None:
    """The member list still has http URLs."""
    world.stop(*NODES)
    world.switch_to_tls()
    world.start(*NODES)
    wait_for_log(world, "n1", "does not look like a TLS handshake")


@incident("etcd-io/etcd#16337", "3.7", "NOSPACE|quota")
def quota_full_of_live_keys(world: World) -> None:
    world.stop(*NODES)
    for node in NODES:
        world.set_setting(node, "quota-backend-bytes", 16 << 20)
    world.start(*NODES)
    etcdctl(world, "endpoint", "health")
    for number in range(40):
        put = world.etcdctl(world.layout.url("n1"), "put", f"/large/{number}", stdin="x" * 1_400_000)
        if "database space exceeded" in put.stderr:
            return
    raise AssertionError("the quota is not reached")
