"""Gives a real etcd cluster a seeded history, kills it, and records what etcd served last.

`make_aged` leaves the data directories, and `Aged.local_cluster` runs a copy of them as a local cluster.
The seed fixes the steps and the requests. IDs, election winners and page layouts differ between runs.
"""

import contextlib
import os
import random
import shutil
import subprocess
import urllib.request
from dataclasses import dataclass, replace
from pathlib import Path

from etcdtui.model.releases.versions import minor_version
from etcdtui.providers.local.cluster_file import ClusterSpec, NodeSpec, save_spec
from etcdtui.providers.local.demo import open_demo
from tests.providers.local.support import QUICK
from tests.salvage.samples import PASSWORDS, copy_data, pb
from tests.support import tools
from tests.support.aged_state import Gateway, Record, State, agreed_state
from tests.support.aged_writer import UNKNOWN_LEASE, AgingWriter, may_be_rejected, write_v2
from tests.support.etcd import free_ports, make_cluster
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until

LAST_TAIL = b"/app/tail-last/"
"""The prefix of the puts that only `Aged.deposed` has. No later entry in its WAL overwrites them."""
_ALWAYS = ("compact", "compact", "defragment", "expire_lease", "change_permissions", "change_permissions")
_CHANCES = {
    "enable_authentication": 0.6, "add_and_remove_learners": 0.7, "lose_tail": 0.7, "exceed_quota": 0.4,
    "fill_wal_file": 0.1,
}  # fmt: skip
_WRITES_PER_STEP = 40


def steps_of(seed):
    """Return the names of a seed's steps, which are methods of `_Aging`.

    ``seed % 3`` is 0 for a WAL that begins at index 1, 1 for purged WAL files, and 2 for an earlier restore.
    """
    generator = random.Random(f"steps {seed}")
    steps = [*_ALWAYS, *(step for step, chance in _CHANCES.items() if generator.random() < chance)]
    for remainder, step in ((1, "purge_wal"), (2, "restore")):
        if seed % 3 == remainder or (seed % 3 and generator.random() < 0.2):
            steps.append(step)
    generator.shuffle(steps)
    return tuple(steps)


@dataclass
class Aged:
    """A killed cluster. Tests change only copies of it."""

    root: Path
    seed: int
    version: str
    spec: ClusterSpec
    state: State
    compacted: int
    """The revision of the last compaction."""
    history: dict[bytes, list[tuple[int, Record | None]]]
    """`Gateway.history` since `compacted`."""
    deposed: str
    """The member that died as leader with an uncommitted tail, and missed the last writes; or empty."""

    def __str__(self):
        deposed = f", {self.deposed} deposed" if self.deposed else ""
        return f"seed {self.seed}, etcd {self.version}, members {' '.join(self.names)}{deposed}"

    @property
    def names(self):
        return [node.name for node in self.spec.nodes]

    @property
    def current_names(self):
        """The members that have all acknowledged writes."""
        return [name for name in self.names if name != self.deposed]

    @property
    def urls(self):
        return [node.client_url for node in self.spec.nodes]

    @property
    def has_whole_wal(self):
        """Whether the WAL begins at index 1. It has a gap if the member received a snapshot from a leader."""
        return self.seed % 3 == 0

    def data_dir(self, name="n1"):
        return self.root / name

    def older_database(self, name="n1"):
        """Return the member's database as it was about 100 requests before the end."""
        return self.root / f"{name}.older.db"

    @contextlib.contextmanager
    def local_cluster(self, directory, *, launch=True):
        """Yield the provider of a copy. The data contains the ports, so only one copy can run at a time."""
        directory.mkdir(mode=0o700, parents=True)
        for name in self.names:
            copy_data(self.data_dir(name), directory / name).chmod(0o700)
        save_spec(directory, self.spec)
        provider = open_demo(directory, binary=tools.etcd(self.version), launch=False)
        try:
            if launch:
                provider.launch(0)
                differences = self.state.differences(agreed_state(self.urls))
                assert not differences, f"etcd itself did not recover its state: {differences}"
            yield provider
        finally:
            provider.shutdown(everything=True)


def make_aged(root, seed, version=tools.CURRENT, members=1, *, may_require_login=True):
    """Age a new cluster of one or three members. With three and an odd seed, one ends as a deposed leader.

    Args:
        may_require_login: False turns authentication off near the end, as a local cluster needs it.
    """
    aging = _Aging(root, seed, tools.release(version), members)
    with contextlib.closing(aging):
        aging.begin()
        for step in steps_of(seed):
            getattr(aging, step)()
            aging.write()
        if aging.requires_login and not may_require_login:
            aging.gateway.call("auth/disable")
            aging.requires_login = False
        return aging.finish()


def served_state(root, version, snapshot, *flags):
    """Restore a snapshot with etcd's own tool, and return the state that etcd then serves.

    Raises OSError, HTTPException or SubprocessError if etcd cannot use the file.
    """
    shutil.rmtree(root, ignore_errors=True)
    with contextlib.closing(make_cluster(root, 1, version, heartbeat_ms=5, election_ms=25)) as cluster:
        _restore(cluster, version, snapshot, *flags)
        cluster.start()
        _wait_serving(cluster.procs[0])
        return Gateway(cluster.urls[0]).state()


def _initial_cluster(cluster):
    return ",".join(f"{proc.name}={proc.peer_url}" for proc in cluster.procs)


def _restore_command(version):
    tool = tools.etcd(version, "etcdctl" if minor_version(version) == (3, 4) else "etcdutl")
    # A cycle of pages in a damaged database makes the tool allocate memory without end.
    return ["sh", "-c", 'ulimit -d 1000000; exec "$@"', "sh", tool, "snapshot", "restore"]


def _restore(cluster, version, snapshot, *flags):
    for proc in cluster.procs:
        argv = [
            *_restore_command(version), snapshot, "--data-dir", proc.data_dir, "--name", proc.name,
            "--initial-cluster", _initial_cluster(cluster), "--initial-advertise-peer-urls", proc.peer_url,
            *flags,
        ]  # fmt: skip
        env = {"PATH": os.defpath}
        result = subprocess.run(argv, capture_output=True, timeout=scaled_timeout(20), env=env, check=False)
        if result.returncode:
            raise ChildProcessError(
                f"snapshot restore failed: {result.stderr[:1500].decode(errors='replace')}"
            )


def _wait_serving(proc):
    wait_until(lambda: not proc.alive() or Gateway(proc.client_url).is_serving(), f"{proc.log}: etcd serves")
    if not proc.alive():
        raise ChildProcessError(f"etcd exited: {proc.log.read_text(errors='replace')[-2500:]}")


def _wal_files(proc):
    return sorted(proc.data_dir.glob("member/wal/*.wal"))


def _wait_logged(leader, text, count):
    """Return True once the WAL has a text `count` times, or False if the leader steps down first."""

    def is_logged():
        with _wal_files(leader)[-1].open("rb") as stream:
            # Only `fill_wal_file` writes more, and it ends with a new file.
            return stream.read(8 << 20).count(text) >= count

    wait_until(lambda: is_logged() or not _is_leader(leader), "the leader logs the puts")
    return is_logged()


def _is_leader(proc):
    """Unlike the status, the metrics need no login, which is impossible without a quorum."""
    with urllib.request.urlopen(f"{proc.client_url}/metrics", timeout=scaled_timeout(20)) as response:
        return b"\netcd_server_is_leader 1" in response.read()


class _Aging:
    """A running cluster, and the steps that age it."""

    def __init__(self, root, seed, version, members):
        self.seed, self.version, self.random = seed, version, random.Random(seed)
        self.has_v2 = minor_version(version) < (3, 6)
        self.snapshot_count = self.random.choice((30, 150) if seed % 3 else (30, 150, 100_000))
        self.options = ("--bcrypt-cost=4", f"--snapshot-count={self.snapshot_count}")
        self.options += ("--enable-v2=true",) * self.has_v2
        # The strict check rejects membership changes for 5 s after each start.
        flags = [*self.options, "--strict-reconfig-check=false", "--pre-vote=true"]
        heartbeat = 20 if members == 1 else 50
        self.cluster = make_cluster(
            root, members, version, extra=flags, heartbeat_ms=heartbeat, election_ms=10 * heartbeat
        )
        self.procs = self.cluster.procs
        self.writer = AgingWriter(self.cluster.urls[0], random.Random(f"writer {seed}")).connect()
        self.requires_login, self.compacted, self.temporary_name = False, 0, ""

    def close(self):
        self.cluster.close()
        self.writer.channel.close()

    def _start(self, procs, *flags):
        """Start members, with flags for this run only, and connect to the leader."""
        for proc in procs:
            usual, proc.argv = proc.argv, [*proc.argv, *flags]
            proc.start()
            proc.argv = usual
        for proc in procs:
            _wait_serving(proc)
        self._connect()

    def _connect(self):
        def find_leader():
            self.leader = next(filter(_is_leader, self._running()), None)
            return self.leader is not None

        wait_until(find_leader, "a leader")
        self.gateway = Gateway(self.leader.client_url)
        self.writer.channel.close()
        self.writer.url, self.writer.tokens = self.leader.client_url, {}
        self.writer.connect()
        if self.requires_login:
            self.writer.log_in()

    def _running(self):
        return [proc for proc in self.procs if proc.alive()]

    def _catch_up(self):
        for proc in self._running():
            _wait_serving(proc)

    def _kill_all(self):
        self._catch_up()
        self.cluster.close()

    def _grant(self, role, prefix, kind="READWRITE"):
        permission = {"permType": kind, "key": prefix, "range_end": prefix[:-1] + b"0"}
        self.gateway.call("auth/role/grant", name=role, perm=permission)

    def _add_user(self, name, password):
        self.gateway.call("auth/user/add", name=name, password=password, options={"no_password": False})
        self.gateway.call("auth/role/add", name=name)
        self.gateway.call("auth/user/grant", user=name, role=name)

    def begin(self):
        self._start(self.procs)
        for name, password in PASSWORDS.items():
            self._add_user(name, password)
        self._grant("app", b"/app/")
        self.writer.create_namespaces()
        self.write(3 * _WRITES_PER_STEP)

    def write(self, count=_WRITES_PER_STEP):
        self.writer.write_mix(count)
        if self.has_v2:
            write_v2(self.gateway, self.random)

    def compact(self):
        self.compacted = max(self.compacted + 1, self.gateway.revision() - self.random.choice((0, 5, 30)))
        self.gateway.call("kv/compaction", revision=self.compacted, physical=True)

    def defragment(self):
        self._catch_up()
        for url in self.cluster.urls:
            Gateway(url).call("maintenance/defragment")

    def expire_lease(self):
        lease = int(self.gateway.call("lease/grant", TTL=1)["ID"])
        put = pb.PutRequest(key=b"/app/lock", value=b"a", lease=lease)
        with may_be_rejected():
            self.writer.put(put)
        self.write()
        wait_until(lambda: "kvs" not in self.gateway.call("kv/range", key=put.key), "the lease expires")
        self.gateway.call("kv/put", key=put.key, value=b"b")
        with may_be_rejected():
            self.writer.put(put)

    def enable_authentication(self):
        self.gateway.call("auth/enable")
        self.requires_login = True
        self._connect()

    def change_permissions(self):
        """Let `app` write pods for a while, and replace its second role."""
        self._grant("app", b"/registry/pods/", "WRITE")
        self.write(20)
        self.gateway.call(
            "auth/role/revoke", role="app", key=b"/registry/pods/", range_end=b"/registry/pods0"
        )
        if self.temporary_name:
            self.gateway.call("auth/role/delete", role=self.temporary_name)
            self.gateway.call("auth/user/delete", name=self.temporary_name)
        self.temporary_name = f"team{self.random.randrange(1000)}"
        self._add_user(self.temporary_name, "secret")
        self._grant(self.temporary_name, b"/registry/secrets/", self.random.choice(("READ", "WRITE")))
        self.gateway.call("auth/user/grant", user="app", role=self.temporary_name)

    def exceed_quota(self):
        alarm = {"memberID": self.gateway.call("maintenance/status")["leader"], "alarm": "NOSPACE"}
        self.gateway.call("maintenance/alarm", action="ACTIVATE", **alarm)
        self.writer.write_mix(15)
        self.gateway.call("maintenance/alarm", action="DEACTIVATE", **alarm)

    def _add_member(self, *, is_learner):
        urls = [f"http://127.0.0.1:{free_ports(1)[0]}"]
        return self.gateway.call("cluster/member/add", peerURLs=urls, isLearner=is_learner)["member"]["ID"]

    def add_and_remove_learners(self):
        for _ in range(2):
            learner = self._add_member(is_learner=True)
            self.write(10)
            self.gateway.call("cluster/member/remove", ID=learner)
            self.write(5)

    def _depose_leader(self, prefix, count):
        """Kill the leader with uncommitted puts in its WAL, continue without them, and return its process.

        A single member loses its quorum to a voter that never starts, and then gets ``--force-new-cluster``.
        """
        for attempt in range(10):
            self._connect()
            self._catch_up()
            leader, followers = self.leader, [proc for proc in self.procs if proc is not self.leader]
            marker = b"uncommitted %d %d" % (self.gateway.revision(), attempt)
            # This also opens the connection, because the leader steps down soon after it loses its quorum.
            self.writer.put(pb.PutRequest(key=b"/app/leader0", value=b"a"))
            self._catch_up()
            for follower in followers:
                follower.kill()
            if not followers:
                self._add_member(is_learner=False)
            puts = [pb.PutRequest(key=b"%s%d" % (prefix, number), value=marker) for number in range(count)]
            pending = [self.writer.call(self.writer.kv.Put.future, put) for put in puts]
            has_tail = _wait_logged(leader, marker, count)
            leader.kill()
            assert all(put.exception() for put in pending)
            if followers:
                self._start(followers)
            else:
                self._start([leader], "--force-new-cluster")
            if has_tail:
                return leader
            self._start_stopped()
        raise AssertionError("the leader always stepped down before it wrote the puts")

    def _start_stopped(self):
        self._start([proc for proc in self.procs if not proc.alive()])

    def lose_tail(self):
        self._depose_leader(b"/app/tail/", self.random.choice((1, 8, 40)))
        self.write(10)
        self._start_stopped()

    def fill_wal_file(self):
        """Write until every member begins a new WAL file. Rejected puts keep the database small."""
        put = pb.PutRequest(key=b"/big", value=b"x" * (1 << 20), lease=UNKNOWN_LEASE)
        for proc, last in [(proc, _wal_files(proc)[-1]) for proc in self.procs]:
            while _wal_files(proc)[-1] == last:
                with may_be_rejected():
                    self.writer.put(put)
                self._catch_up()

    def purge_wal(self):
        """At its start, etcd purges the files before its last raft snapshot."""
        self.fill_wal_file()
        self.write(self.snapshot_count + 20)
        self._kill_all()
        self._start(self.procs, "--max-wals=1")
        wait_until(lambda: all(len(_wal_files(proc)) == 1 for proc in self.procs), "the WAL is purged", 60)

    def restore(self):
        snapshot = self.cluster.root / "earlier.db"
        user = f"root:{PASSWORDS['root']}" if self.requires_login else ""
        revision = self.gateway.revision()
        self.cluster.etcdctl("snapshot", "save", str(snapshot), endpoints=[self.gateway.url], user=user)
        self.cluster.close()
        for proc in self.procs:
            shutil.rmtree(proc.data_dir)
        usage = subprocess.run(
            [*_restore_command(self.version), "-h"], capture_output=True, check=True
        ).stdout
        flags = ["--initial-cluster-token", self.cluster.root.name]
        if self.random.random() < 0.5 and b"--bump-revision" in usage:
            flags += ["--bump-revision=1000000", "--mark-compacted"]
            self.compacted = revision + 1_000_000
        _restore(self.cluster, self.version, snapshot, *flags)
        snapshot.unlink()
        self._start(self.procs)

    def finish(self):
        root = self.cluster.root
        self._kill_all()
        for proc in self.procs:
            shutil.copy(proc.data_dir / "member/snap/db", root / f"{proc.name}.older.db")
        # With the long interval, the last writes are only in the WAL.
        if self.random.random() < 0.8:
            for proc in self.procs:
                proc.argv.append("--backend-batch-interval=1h")
        self._start(self.procs)
        self.write(2 * _WRITES_PER_STEP)
        # The deposed leader's log is the longest, but has an older term.
        deposed = self._depose_leader(LAST_TAIL, 80).name if len(self.procs) > 1 and self.seed % 2 else ""
        self.write(5)
        state = agreed_state([proc.client_url for proc in self._running()])
        # Deletions and reading the users make etcd flush its database, so only updates follow.
        for _ in range(6):
            self.writer.update_object()
            self.writer.repeat_value()
        state = replace(state, revision=self.gateway.revision(), keys=self.gateway.keys())
        history = self.gateway.history(self.compacted)
        self._kill_all()
        assert not any(key.startswith(b"/app/tail") for key in state.keys)
        nodes, initial = [], _initial_cluster(self.cluster)
        for proc in self.procs:
            copy_data(proc.data_dir, root / proc.name)
            shutil.rmtree(proc.data_dir)
            nodes.append(
                NodeSpec(proc.name, proc.client_url, proc.peer_url, proc.name, f"{proc.name}.log", initial)
            )
        binary = str(self.procs[0].binary)
        spec = ClusterSpec("demo", root.name, tuple(nodes), binary, self.version, (*QUICK, *self.options))
        return Aged(root, self.seed, self.version, spec, state, self.compacted, history, deposed)
