"""Starts, stops and copies the etcd processes of a pair."""

import contextlib
import dataclasses
import signal

from etcdtui.errors import EtcdError
from etcdtui.etcd.access import Target
from etcdtui.etcd.rpc import dial
from etcdtui.providers.local.ports import accepts, port_of
from tests.salvage.samples import copy_data
from tests.support.etcd import make_cluster
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until


def create(directory, size, version, snapshot_count):
    """Return the members of a new cluster, without starting them."""
    flags = [f"--snapshot-count={snapshot_count}", "--strict-reconfig-check=false"]
    election_ms = 50 if size == 1 else 250
    cluster = make_cluster(
        directory, size, version, extra=flags, heartbeat_ms=election_ms // 5, election_ms=election_ms
    )
    return cluster.procs


def relocated(member, data_dir):
    """Return a stopped member with the same name, URLs and token, and another data directory."""
    argv = [str(data_dir) if word == str(member.data_dir) else word for word in member.argv]
    return dataclasses.replace(member, data_dir=data_dir, argv=argv, process=None)


def cloned(member, data_dir):
    """Like `relocated`, with a copy of the data. A running member is frozen, as for a disk snapshot."""
    is_running = member.alive()
    if is_running:
        member.freeze()
    copy_data(member.data_dir, data_dir)
    if is_running:
        member.thaw()
    return relocated(member, data_dir)


def start(member, *flags):
    """Start a member, with flags for this start only."""
    argv = member.argv
    member.argv = [*argv, *flags]
    member.start()
    member.argv = argv


def stop(member):
    if member.alive():
        member.signal(signal.SIGTERM)
        member.process.wait(scaled_timeout(30))


def connect(member):
    """Return the API of a member, once it has applied all committed writes."""

    def is_listening():
        assert member.alive(), member.log.read_text(errors="replace")[-2000:]
        return accepts(port_of(member.client_url))

    def try_to_read():
        with contextlib.ExitStack() as stack:
            api = dial(Target(member.client_url, member.client_url.removeprefix("http://")))
            stack.callback(api.close)
            # A read without a leader would wait for its timeout.
            if not api.status(2).leader:
                return None
            api.get(b"/", 2)
            stack.pop_all()
            return api

    wait_until(is_listening, f"{member.name} listens", pause=0.01)
    return wait_until(try_to_read, f"{member.name} serves", pause=0.01, ignore=EtcdError)


def leader_of(members):
    if len(members) == 1:
        return members[0]

    def find():
        for member in members:
            with contextlib.closing(connect(member)) as api:
                status = api.status(5)
            if status.is_leader:
                return member
        return None

    return wait_until(find, "a member leads")


def wal_segments(member):
    return sorted(member.data_dir.glob("member/wal/*.wal"))


def has_released_first_segment(member):
    """Return whether a raft snapshot is newer than the start of the second WAL segment."""
    snapshots = sorted(member.data_dir.glob("member/snap/*.snap"))
    segments = wal_segments(member)
    if not snapshots or len(segments) < 2:
        return False
    return _index_in_name(snapshots[-1]) > _index_in_name(segments[-1])


def _index_in_name(file):
    return int(file.stem.partition("-")[2], 16)
