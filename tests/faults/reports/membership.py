"""Mistakes in manual restores and membership changes."""

import json

from tests.faults.harm import KEY_COUNT, MARKER, write_old_keys
from tests.faults.hosts import HOME
from tests.faults.layout import DATA, LOG, NODES, PEER_PORT
from tests.faults.reports.incident import etcdctl, fail_to_start, incident, wait_for_log
from tests.faults.world import World


def _restore_without_cluster_flags(world: World, *nodes: str) -> None:
    etcdctl(world, "snapshot", "save", "backup.db")
    world.stop(*NODES)
    for node in NODES:
        world.sh(node, f"rm -r {DATA}/member", check=True)
    for node in nodes:
        world.write(node, "/tmp/backup.db", (HOME / "backup.db").read_bytes())
        world.sh(node, f"sudo -u etcd etcdutl snapshot restore /tmp/backup.db --data-dir {DATA}", check=True)
        world.start(node)
        etcdctl(world, "put", f"/after/{node}", "restored", node=node)


def _add(world: World, node: str, name: str, others: tuple[str, ...]) -> None:
    url = world.layout.url(node, PEER_PORT)
    etcdctl(world, "member", "add", name, f"--peer-urls={url}")
    peers = [f"{other}={world.layout.url(other, PEER_PORT)}" for other in others]
    world.set_setting(node, "name", name)
    world.set_setting(node, "initial-cluster", ",".join([*peers, f"{name}={url}"]))
    world.set_setting(node, "initial-cluster-state", "existing")


def _remove(world: World, node: str) -> None:
    listing = json.loads(world.etcdctl(world.layout.url(node), "member", "list", "-w", "json").stdout)
    etcdctl(world, "member", "remove", f"{listing['header']['member_id']:x}")
    world.stop(node)


@incident("kubernetes/kubeadm#2641", "3.5", r"(separate|different|own|\d) cluster|split brain")
def each_node_restored_alone(world: World) -> None:
    """Each node becomes a cluster of one member. All three have the same cluster ID and member ID."""
    _restore_without_cluster_flags(world, *NODES)


@incident("etcd-io/etcd#7447", "3.6", "localhost:2380")
def restored_with_default_peer_url(world: World) -> None:
    """The restored member is listed at localhost, so the second member cannot join, and quorum is lost."""
    _restore_without_cluster_flags(world, "n1")
    _add(world, "n2", "n2", ("n1",))
    fail_to_start(world, "n2", "error validating peerURLs")


@incident("etcd-io/etcd#1488", "3.6", "removed")
def added_again_with_old_data(world: World) -> None:
    _remove(world, "n3")
    _add(world, "n3", "n3", ("n1", "n2"))
    fail_to_start(world, "n3", "permanently removed")


@incident("etcd-io/etcd#5244", "3.7", "same name|twice|initial-cluster|member count is unequal")
def added_with_a_taken_name(world: World) -> None:
    """etcd reads two entries of `initial-cluster` with one name as one member."""
    _remove(world, "n3")
    world.sh("n3", f"rm -r {DATA}", check=True)
    _add(world, "n3", "n2", ("n1", "n2"))
    fail_to_start(world, "n3", "member count is unequal")


def _start_over(world: World, *clusters: tuple[str, ...]) -> None:
    """Replace the cluster with smaller ones. The cluster of n1 gets the old keys."""
    world.stop(*NODES)
    for node in NODES:
        world.sh(node, f"rm -r {DATA}; : > {LOG}", check=True)
    for nodes in clusters:
        peers = ",".join(f"{node}={world.layout.url(node, PEER_PORT)}" for node in nodes)
        for node in nodes:
            world.set_setting(node, "initial-cluster", peers)
        world.start(*nodes)
    write_old_keys(world)


def _n1_does_not_serve(world: World) -> str:
    url = world.layout.url("n1")
    if (put := world.etcdctl(url, "put", "/new", "x")).returncode:
        return put.stderr
    answer = world.etcdctl(url, "get", "--prefix", "/old/")
    return "" if answer.stdout.count(MARKER) == KEY_COUNT else answer.stderr or "old keys are missing"


_OTHER_CLUSTER = r"cluster ID|(separate|different|own|other|\d) cluster"


@incident("etcd-io/etcd#2115", "3.5", _OTHER_CLUSTER, symptom=_n1_does_not_serve)
def added_host_has_its_own_cluster(world: World) -> None:
    """n1 was the only member, and now needs the vote of n2."""
    world.limit_profile("n1", "n2")
    _start_over(world, ("n1",), ("n2",))
    etcdctl(world, "member", "add", "n2", f"--peer-urls={world.layout.url('n2', PEER_PORT)}")
    wait_for_log(world, "n1", "cluster ID mismatch")


@incident("etcd-io/etcd#3206", "3.6", f"{_OTHER_CLUSTER}|not a member")
def started_without_member_add(world: World) -> None:
    """n3 bootstraps with a list of three, as it would from DNS records."""
    _start_over(world, ("n1", "n2"))
    world.start("n3")
    wait_for_log(world, "n3", "cluster ID mismatch")


@incident(
    "etcd-io/etcd#3504", "3.7", "tocommit|lost.* data|data.* (lost|empty|gone)", symptom=_n1_does_not_serve
)
def one_of_two_members_wiped(world: World) -> None:
    """n2 returns while the leader still knows how long its log was."""
    world.limit_profile("n1", "n2")
    world.set_setting("n1", "election-timeout", 5000)
    world.set_setting("n2", "election-timeout", 5000)
    _start_over(world, ("n1", "n2"))
    world.stop("n2")
    world.sh("n2", f"rm -r {DATA}/member", check=True)
    world.set_setting("n2", "initial-cluster-state", "existing")
    fail_to_start(world, "n2", "is out of range")


@incident("etcd-io/etcd#8876", "3.6", "initial-cluster-state|removed")
def added_again_with_state_new(world: World) -> None:
    """n3 computes its first member ID again, instead of asking for the new one."""
    _remove(world, "n3")
    world.sh("n3", f"rm -r {DATA}; : > {LOG}", check=True)
    _add(world, "n3", "n3", ("n1", "n2"))
    world.remove_setting("n3", "initial-cluster-state")
    fail_to_start(world, "n3", "permanently removed")


@incident("etcd-io/etcd#3589", "3.7", "initial.cluster")
def name_missing_from_initial_cluster(world: World) -> None:
    _remove(world, "n3")
    world.sh("n3", f"rm -r {DATA}; : > {LOG}", check=True)
    _add(world, "n3", "n3", ("n1", "n2"))
    peers = ",".join(f"{node}={world.layout.url(node, PEER_PORT)}" for node in ("n1", "n2"))
    world.set_setting("n3", "initial-cluster", peers)
    fail_to_start(world, "n3", "find local name")
