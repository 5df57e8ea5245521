"""Data directories on which etcd does not start."""

from tests.faults.layout import DATA, NODES
from tests.faults.reports.incident import etcdctl, fail_to_start, incident
from tests.faults.world import World
from tests.support.waiting import wait_until


@incident("etcd-io/etcd#12522", "3.7", "snap/db.*(root|permission denied)")
def defragmented_as_root(world: World) -> None:
    world.stop("n2")
    world.sh("n2", f"etcdutl defrag --data-dir {DATA}", check=True)
    fail_to_start(world, "n2", "permission denied")


@incident("etcd-io/etcd#3149", "3.5", "proxy")
def proxy_directory_beside_the_member(world: World) -> None:
    """Current versions no longer create the directory next to a member, but still refuse it."""
    world.stop("n2")
    world.sh("n2", f"sudo -u etcd mkdir {DATA}/proxy", check=True)
    fail_to_start(world, "n2", "both member and proxy")


@incident("etcd-io/etcd#4220", "3.5", r"\.snap|snap(shot)? file|wal: file not found")
def empty_raft_snapshots(world: World) -> None:
    """A full disk has left only empty raft snapshots, and etcd has purged the start of the WAL."""
    world.stop("n3")
    world.set_setting("n3", "snapshot-count", 5)
    world.set_setting("n3", "max-wals", 1)
    world.start("n3")
    # Each transaction fails its comparison, so it fills the WAL but not the database.
    for _ in range(110):
        etcdctl(world, "txn", node="n3", stdin=f'version("/none") = "1"\n\nput /none {"x" * 1_400_000}\n\n\n')
    first_segment = world.path("n3", f"{DATA}/member/wal/{0:016}-{0:016}.wal")
    wait_until(lambda: not first_segment.exists(), "etcd purges the first WAL segment", 90)
    world.stop("n3")
    world.sh("n3", f"truncate -s 0 {DATA}/member/snap/*.snap", check=True)
    fail_to_start(world, "n3", "wal: file not found")


@incident("etcd-io/etcd#8892", "3.4", r"\bWAL\b|consistent.index|raft log")
def wal_deleted_on_all_members(world: World) -> None:
    """Raft starts again at index 1, and etcd skips the entries below the database's index."""
    puts = (
        f'for n in $(seq 300); do curl -s -d \'{{"key": "YQ=="}}\' {world.layout.url("n1")}/v3/kv/put; done'
    )
    world.sh("n1", puts, check=True)
    world.stop(*NODES)
    for node in NODES:
        world.sh(node, f"rm {DATA}/member/wal/*", check=True)
    world.start(*NODES)
