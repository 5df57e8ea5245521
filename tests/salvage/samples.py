"""Data directories of real etcd members, each with a log of the writes that etcd acknowledged."""

import contextlib
import os
import random
import shutil
import subprocess
from dataclasses import dataclass, field
from pathlib import Path

import etcdtui.etcd.rpc  # noqa: F401  (sets what etcd3 needs before it is imported)

# isort: split
import grpc
from etcd3 import etcdrpc as pb

from etcdtui.etcd.salvage import read_wal
from etcdtui.etcd.salvage.pages import DamagedFile
from etcdtui.etcd.salvage.read_database import load_database
from etcdtui.etcd.salvage.store import SalvageStore
from tests.support import tools
from tests.support.etcd import make_cluster, raise_alarm, running

AGES = ("young", "old", "restored")
"""The WAL begins at index 1; its first file was purged; the cluster began with a snapshot."""
PASSWORDS = {"root": "root-secret", "app": "app-secret"}
_PREFIXES = (b"/registry/pods/default/", b"/registry/secrets/default/", b"/app/")


@dataclass
class Writer:
    """Sends a seeded mix of requests, including ones that etcd rejects, and logs the acknowledged ones."""

    url: str
    random: random.Random
    values: dict[bytes, bytes] = field(default_factory=dict)
    modified: dict[bytes, int] = field(default_factory=dict)
    lease_of: dict[bytes, int] = field(default_factory=dict)
    leases: list[int] = field(default_factory=list)
    tokens: dict[str, str] = field(default_factory=dict)
    revision: int = 1

    def connect(self):
        self.channel = grpc.insecure_channel(self.url.removeprefix("http://"))
        self.kv, self.lease, self.auth = (
            stub(self.channel) for stub in (pb.KVStub, pb.LeaseStub, pb.AuthStub)
        )
        return self

    def call(self, method, request, user="root"):
        return method(request, timeout=60, metadata=[("token", self.tokens[user])] if self.tokens else [])

    def _log(self, response, puts=(), deleted=()):
        self.revision = response.header.revision
        for key in deleted:
            self.values.pop(key, None), self.modified.pop(key, None), self.lease_of.pop(key, None)
        for put in puts:
            self.values[put.key], self.modified[put.key] = put.value, self.revision
            self.lease_of[put.key] = put.lease

    def _new_put(self, lease=0):
        key = self.random.choice(_PREFIXES) + b"k%03d" % self.random.randrange(200)
        size = self.random.choices((40, 400, 2500, 12000), (50, 35, 12, 3))[0]
        return pb.PutRequest(key=key, value=self.random.randbytes(size), lease=lease)

    def put(self, put, user="root"):
        self._log(self.call(self.kv.Put, put, user), [put])

    def _update(self):
        """Write as Kubernetes does. One in five updates has a conflict."""
        put, other = self._new_put(), self._new_put()
        expected = self.modified.get(put.key, 0) if self.random.random() < 0.8 else 1
        compare = pb.Compare(key=put.key, target=pb.Compare.MOD, mod_revision=expected)
        puts = [put, other] if other.key != put.key and self.random.random() < 0.2 else [put]
        request = pb.TxnRequest(
            compare=[compare],
            success=[pb.RequestOp(request_put=put) for put in puts],
            failure=[pb.RequestOp(request_range=pb.RangeRequest(key=put.key))],
        )
        response = self.call(self.kv.Txn, request)
        self._log(response, puts if response.succeeded else ())

    def _nested(self):
        put, other = self._new_put(), self._new_put()
        compare = pb.Compare(key=b"/app/k1", range_end=b"/app/k11", target=pb.Compare.VERSION, version=4)
        compare.result = self.random.choice((pb.Compare.LESS, pb.Compare.GREATER, pb.Compare.NOT_EQUAL))
        inner = pb.TxnRequest(
            compare=[compare],
            success=[pb.RequestOp(request_put=put)],
            failure=[pb.RequestOp(request_put=other)],
        )
        response = self.call(self.kv.Txn, pb.TxnRequest(success=[pb.RequestOp(request_txn=inner)]))
        self._log(response, [put if response.responses[0].response_txn.succeeded else other])

    def _delete(self):
        key = self._new_put().key
        end = key[:-1] + b":" if self.random.random() < 0.1 else b""
        response = self.call(self.kv.DeleteRange, pb.DeleteRangeRequest(key=key, range_end=end))
        self._log(response, deleted=[other for other in self.values if other == key or key <= other < end])

    def _grant(self):
        self.leases.append(self.call(self.lease.LeaseGrant, pb.LeaseGrantRequest(TTL=7200)).ID)

    def _revoke(self):
        if self.leases:
            lease = self.leases.pop(self.random.randrange(len(self.leases)))
            response = self.call(self.lease.LeaseRevoke, pb.LeaseRevokeRequest(ID=lease))
            self._log(response, deleted=[key for key, held in self.lease_of.items() if held == lease])
            self.put(self._new_put(lease))

    def write(self, count, nested=True):
        weights = {
            lambda: self.put(self._new_put()): 25,
            lambda: self.put(self._new_put(), "app"): 10,
            lambda: self.put(self._new_put(self.random.choice(self.leases or [0]))): 8,
            self._update: 40, self._nested: 3, self._delete: 10, self._grant: 3, self._revoke: 1,
        }  # fmt: skip
        for operation in self.random.choices(list(weights), list(weights.values()), k=count):
            if operation == self._nested and not nested:
                continue
            try:
                operation()
            except grpc.RpcError as error:
                if not any(
                    text in error.details() for text in ("denied", "lease not found", "space exceeded")
                ):
                    raise

    def compact(self):
        self.call(self.kv.Compact, pb.CompactionRequest(revision=self.revision - 20, physical=True))

    def fill_segment(self):
        for _ in range(62):
            self.put(pb.PutRequest(key=b"/big", value=self.random.randbytes(1 << 20)))
        self._log(self.call(self.kv.DeleteRange, pb.DeleteRangeRequest(key=b"/big")), deleted=[b"/big"])

    def enable_auth(self, cluster):
        commands = (
            *(f"user add {user}:{password}" for user, password in {**PASSWORDS, "gone": "x"}.items()),
            "user grant-role root root", "role add app", "role add gone", "user grant-role app app",
            "user grant-role app gone", "role grant-permission app readwrite /app/ --prefix",
            "role grant-permission app write /registry/ --prefix", "role delete gone", "user delete gone",
            "role revoke-permission app /registry/ --prefix", "auth enable",
        )  # fmt: skip
        for command in commands:
            cluster.etcdctl(*command.split())
        self.log_in()

    def log_in(self, users=tuple(PASSWORDS)):
        for user in users:
            request = pb.AuthenticateRequest(name=user, password=PASSWORDS[user])
            self.tokens[user] = self.auth.Authenticate(request, timeout=60).token

    def read_values(self):
        request = pb.RangeRequest(key=b"/", range_end=b"0")
        try:
            page = self.call(self.kv.Range, request)
        except grpc.RpcError:
            self.log_in(["root"])
            page = self.call(self.kv.Range, request)
        return {kv.key: kv.value for kv in page.kvs}

    def dump(self):
        """Return all keys with their revisions, the revision, the leases and the permissions."""
        page = self.call(self.kv.Range, pb.RangeRequest(key=b"/", range_end=b"0"))
        alive = [
            self.call(self.lease.LeaseTimeToLive, pb.LeaseTimeToLiveRequest(ID=lease)).grantedTTL
            for lease in self.leases
        ]
        roles = self.call(self.auth.UserGet, pb.AuthUserGetRequest(name="app")).roles if self.tokens else ()
        permissions = [self.call(self.auth.RoleGet, pb.AuthRoleGetRequest(role=role)).perm for role in roles]
        keys = [
            (kv.key, kv.value, kv.create_revision, kv.mod_revision, kv.version, kv.lease) for kv in page.kvs
        ]
        return keys, page.header.revision, alive, str(permissions)


@dataclass
class Sample:
    version: str
    age: str
    data_dir: Path
    writer: Writer
    dump: tuple
    """`Writer.dump` shortly before the member was killed."""


def restore(version, snapshot, proc, *flags):
    """Restore a snapshot as the data of a member, with the tool of an etcd version."""
    tool = tools.etcd(version, "etcdctl" if version == "3.4" else "etcdutl")
    argv = [
        tool, "snapshot", "restore", snapshot, "--data-dir", proc.data_dir, "--name", proc.name,
        "--initial-cluster", f"{proc.name}={proc.peer_url}", "--initial-advertise-peer-urls", proc.peer_url,
    ]  # fmt: skip
    env = {**os.environ, "ETCDCTL_API": "3"}
    result = subprocess.run([*argv, *flags], capture_output=True, text=True, env=env, check=False)
    assert result.returncode == 0, result.stderr[-2000:]


@contextlib.contextmanager
def serving(root, version, snapshot, *flags):
    """Yield a real member that was restored from a snapshot."""
    cluster = make_cluster(root, 1, version, extra=flags, heartbeat_ms=10, election_ms=100)
    restore(version, snapshot, cluster.procs[0])
    try:
        cluster.start()
        cluster.wait_healthy()
        yield cluster
    finally:
        cluster.close()


def wal_ends_at_a_sector_boundary(data_dir):
    """This is true for one in 64 intact files. Salvage must then assume that a sector may be missing."""
    with max(data_dir.glob("member/wal/*.wal")).open("rb") as stream:
        records = read_wal._records(stream.fileno(), os.fstat(stream.fileno()).st_size)
        return max(end for *_, end in records) % read_wal.BLOCK == 0


def was_killed_in_a_commit(data_dir, scratch):
    """A commit reuses the pages of the last transaction but one. A torn meta page is then a second fault."""
    with (data_dir / "member/snap/db").open("rb") as stream:
        file = DamagedFile(stream)
        del file.roots[0]
        store, damage = load_database(file, lambda: SalvageStore(scratch), lambda _after, _last: False)
    store.close()
    return damage.no_meta_page or any(damage.severity)


def make_sample(root, version, age, writes=400):
    """Write to a new member, and kill it while its database is behind its WAL."""
    with contextlib.ExitStack() as stack:
        flags = ["--bcrypt-cost=4", "--snapshot-count=200"]
        cluster = stack.enter_context(
            running(root / "a", 1, version, extra=flags, heartbeat_ms=10, election_ms=100)
        )
        writer = Writer(cluster.urls[0], random.Random(f"{version} {age}")).connect()
        writer.write(writes)
        if age == "young":
            member = writer.call(writer.kv.Range, pb.RangeRequest(key=b"x")).header.member_id
            raise_alarm(writer.url, member, "NOSPACE")
            # etcd versions differ in whether they reject a nested transaction during the alarm.
            writer.write(20, nested=False)
            cluster.etcdctl("alarm", "disarm")
        elif age == "old":
            writer.fill_segment()
            writer.write(60)
            writer.compact()
            cluster.etcdctl("defrag")
        else:
            cluster.etcdctl("snapshot", "save", str(root / "first.db"))
            cluster.close()
            cluster = stack.enter_context(serving(root / "b", version, root / "first.db"))
            writer.url = cluster.urls[0]
            writer.connect()
        writer.enable_auth(cluster)
        writer.write(writes // 2)
        writer.compact()
        writer.write(writes)
        dump = writer.dump()
        cluster.close()
        writer.channel.close()
    data_dir = cluster.procs[0].data_dir
    # Check only after etcd has exited, because it can append records after the last write.
    if wal_ends_at_a_sector_boundary(data_dir) or was_killed_in_a_commit(data_dir, root / "scratch"):
        (root / "again").mkdir()
        return make_sample(root / "again", version, age, writes + 1)
    assert {key: value for key, value, *_ in dump[0]} == writer.values
    if age == "old":
        # etcd purges the oldest file once there are five.
        first, _ = sorted(data_dir.glob("member/wal/*.wal"))
        first.unlink()
    return Sample(version, age, data_dir, writer, dump)


def copy_data(source, target):
    """Copy a data directory without writing the preallocated zeros."""
    shutil.rmtree(target, ignore_errors=True)
    for path in (*source.glob("member/snap/*"), *source.glob("member/wal/*.wal")):
        copy = target / path.relative_to(source)
        copy.parent.mkdir(parents=True, exist_ok=True)
        with path.open("rb") as reader, copy.open("wb") as stream:
            while (block := reader.read(1 << 20)) != bytes(len(block)):
                stream.write(block)
            stream.truncate(path.stat().st_size)
    return target
