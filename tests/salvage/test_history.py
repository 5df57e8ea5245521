"""Salvages real members whose history misleads a replay, with and without an etcd binary."""

import contextlib
import gzip
import os
import shutil
import subprocess
import tarfile

import pytest

from etcdtui.etcd.salvage.rescue import rescue
from etcdtui.ops.shared.recovery.member_files import find_files
from etcdtui.providers.offline.scratch_etcd import on_this_machine
from tests.cli.command import one_line
from tests.salvage.damage import PAGE
from tests.salvage.fuzz import no_etcd
from tests.salvage.members import member
from tests.salvage.samples import copy_data, grpc, pb
from tests.salvage.trial import read_values
from tests.support import tools
from tests.support.etcd import raise_alarm


def real_etcd(version):
    return lambda _cluster_version: on_this_machine(str(tools.etcd(version)), tools.release(version))


def both_replays(data_dir, tmp_path, version=tools.CURRENT):
    """Yield the report and the values, first with etcd and then without."""
    for find in (real_etcd(version), no_etcd):
        yield rescue(find_files(data_dir), tmp_path / "out.db", find), read_values(tmp_path / "out.db")


def put_op(key, **fields):
    return pb.RequestOp(request_put=pb.PutRequest(key=key, value=b"v", **fields))


def test_intact_database_is_not_overruled_by_a_repeated_value_or_a_rejected_put(tmp_path):
    with member(tmp_path) as (cluster, writer, data_dir):
        for key, value in (
            ("/health", "ok"),
            ("/password", "old"),
            ("/pad", "x" * 20000),
            ("/password", "new"),
        ):
            writer.put(pb.PutRequest(key=key.encode(), value=value.encode()))
        cluster.etcdctl("compact", "5", "--physical")
        with pytest.raises(grpc.RpcError, match="lease not found"):
            writer.put(pb.PutRequest(key=b"/password", value=b"rejected", lease=7))
        writer.put(pb.PutRequest(key=b"/health", value=b"ok"))
    with max(data_dir.glob("member/wal/*.wal")).open("r+b") as stream:
        os.pwrite(stream.fileno(), bytes(PAGE), 2 * PAGE)
    for rescued, values in both_replays(data_dir, tmp_path):
        assert (values, rescued.revision, rescued.holes) == (writer.values, writer.revision, ())


def test_etcd_replays_the_wal_unless_it_fails(tmp_path):
    with member(tmp_path) as (_, writer, data_dir):
        lease = writer.call(writer.lease.LeaseGrant, pb.LeaseGrantRequest(TTL=600)).ID
        writer.put(pb.PutRequest(key=b"/lock", value=b"held", lease=lease))
    (data_dir / "member/snap/db").unlink()
    for find, replayer in (
        (real_etcd(tools.CURRENT), f"etcd {tools.release()}"),
        (lambda _: on_this_machine(shutil.which("true"), "3.5.0"), "etcdtui (etcd 3.5.0 could not replay"),
    ):
        rescued = rescue(find_files(data_dir), tmp_path / "out.db", find)
        assert f"replayed by {replayer}" in rescued.source
        assert (rescued.keys, rescued.leases, rescued.revision) == (1, 1, 2)


def test_transaction_that_only_a_replay_would_apply_is_left_out_and_reported(tmp_path):
    with member(tmp_path) as (_, writer, data_dir):
        future = pb.RequestOp(request_range=pb.RangeRequest(key=b"/a", revision=99))
        with pytest.raises(grpc.RpcError, match="future revision"):
            writer.call(writer.kv.Txn, pb.TxnRequest(success=[put_op(b"/rejected"), future]))
        writer.put(pb.PutRequest(key=b"/a", value=b"v"))
    (data_dir / "member/snap/db").unlink()
    for rescued, values in both_replays(data_dir, tmp_path):
        assert values == writer.values
        assert "reads a compacted or future revision" in rescued.losses[0]


def test_transaction_that_only_older_versions_permit_is_replayed_by_them_and_reported(tmp_path):
    with member(tmp_path, "3.4.23") as (cluster, writer, data_dir):
        writer.enable_auth(cluster)
        lease = writer.call(writer.lease.LeaseGrant, pb.LeaseGrantRequest(TTL=600)).ID
        writer.put(pb.PutRequest(key=b"/job", value=b"v", lease=lease))
        writer.call(writer.kv.Txn, pb.TxnRequest(success=[put_op(b"/app/worker", lease=lease)]), "app")
    (data_dir / "member/snap/db").unlink()
    (by_etcd, values), (by_us, _) = both_replays(data_dir, tmp_path, "3.4.23")
    assert values.keys() == {b"/job", b"/app/worker"}
    assert "versions differ" in by_etcd.losses[0] and "versions differ" in by_us.losses[0]


def test_nested_transaction_during_a_nospace_alarm_is_reported(tmp_path):
    with member(tmp_path) as (_, writer, data_dir):
        header = writer.call(writer.kv.Put, pb.PutRequest(key=b"/a", value=b"v")).header
        raise_alarm(writer.url, header.member_id, "NOSPACE")
        nested = pb.RequestOp(request_txn=pb.TxnRequest(success=[put_op(b"/nested")]))
        with contextlib.suppress(grpc.RpcError):
            writer.call(writer.kv.Txn, pb.TxnRequest(success=[nested]))
        served = writer.read_values()
    (data_dir / "member/snap/db").unlink()
    (by_etcd, values), (by_us, _) = both_replays(data_dir, tmp_path)
    assert values == served
    assert "during a NOSPACE alarm" in by_etcd.losses[0] and "during a NOSPACE alarm" in by_us.losses[0]


def test_negative_compaction_revision_is_left_out(tmp_path):
    with member(tmp_path) as (cluster, writer, data_dir):
        writer.write(60)
        writer.compact()
        cluster.etcdctl("defrag")
    content = (data_dir / "member/snap/db").read_bytes()
    (tmp_path / "db").write_bytes(content.replace(b"scheduledCompactRev\0", b"scheduledCompactRev\x80"))
    for rescued, values in both_replays(tmp_path / "db", tmp_path):
        assert (values, rescued.revision) == (writer.values, writer.revision)
        assert rescued.damage == ("the database has 1 unreadable part",)


def test_wal_of_another_member_is_not_applied(samples, tmp_path):
    with member(tmp_path) as (cluster, writer, data_dir):
        writer.put(pb.PutRequest(key=b"/own", value=b"v"))
        cluster.etcdctl("defrag")
    files = find_files(data_dir, samples("young").data_dir / "member/wal")
    assert "the WAL was not used" in rescue(files, tmp_path / "out.db", no_etcd).losses[-1]
    assert read_values(tmp_path / "out.db") == writer.values


@pytest.fixture(scope="module")
def unflushed(tmp_path_factory):
    """Return a data directory with /first in its database, and /second only in its WAL."""
    root = tmp_path_factory.mktemp("unflushed")
    with member(root) as (cluster, _, data_dir):
        cluster.etcdctl("put", "/first", "v")
        cluster.etcdctl("put", "/other", "v")
        cluster.etcdctl("defrag")
        older = (data_dir / "member/snap/db").read_bytes()
        cluster.etcdctl("put", "/second", "v")
    (data_dir / "member/snap/db").write_bytes(older)
    copy = copy_data(data_dir, root / "var/lib/etcd")
    os.truncate(max(copy.glob("member/wal/*.wal")), 1 << 16)
    return copy


@pytest.mark.parametrize("name", ["member/snap/db", "member/wal", "w:", "w:gz", "w:xz"])
def test_wal_is_found_next_to_a_database_and_in_an_archive(unflushed, cli, tmp_path, name):
    source = unflushed / name
    if name.startswith("w:"):
        with tarfile.open(source := tmp_path / "copy", name) as archive:
            archive.add(unflushed, "../../etcd")
    cli("salvage", str(source), "--to", str(tmp_path / "out/new.db"))
    assert read_values(tmp_path / "out/new.db").keys() == {b"/first", b"/other", b"/second"}
    assert not (tmp_path / "etcd").exists() and len(list((tmp_path / "out").iterdir())) == 1


def test_compressed_database_is_read_and_other_archives_get_one_line(unflushed, cli, tmp_path):
    def salvage(content):
        (tmp_path / "input").write_bytes(content)
        return cli("salvage", str(tmp_path / "input"), "--to", str(tmp_path / "new.db"), "--dry-run")

    def tar(*names):
        return subprocess.check_output(["tar", "-C", tmp_path, "-cz", *names])

    assert "saved: 2 keys" in salvage(gzip.compress((unflushed / "member/snap/db").read_bytes())).stdout
    for name in ("n1", "n2"):
        shutil.copytree(unflushed, tmp_path / name)
    for content, message in (
        (tar("n1", "n2"), "has several members: n1/member/snap/db, n2/member/snap/db"),
        (tar("n1")[:-300], "the archive is damaged"),
        (tar("input"), "has no etcd database or WAL"),
        (b"\x28\xb5\x2f\xfd" + bytes(99), "unpack it first: unzstd"),
    ):
        assert message in one_line(salvage(content))


@pytest.mark.parametrize("name", [".", "member/snap/db"])
def test_undelete_salvages_a_database_with_one_damaged_record(unflushed, cli, tmp_path, name):
    database = shutil.copytree(unflushed, tmp_path / "data") / "member/snap/db"
    database.write_bytes(database.read_bytes().replace(b"/first\x10", b"/first\0"))
    result = cli(
        "undelete", "/", "--from", str(tmp_path / "data" / name), "--to-files", str(tmp_path / "out")
    )
    assert "is damaged" in result.stderr and "3 keys" in result.stdout


def test_database_with_a_bumped_revision_is_not_taken_for_damaged(unflushed, tmp_path):
    flags = [
        "--skip-hash-check",
        "--bump-revision=1000",
        "--mark-compacted",
        f"--data-dir={tmp_path / 'new'}",
    ]
    restore = [tools.etcd("3.6", "etcdutl"), "snapshot", "restore", unflushed / "member/snap/db", *flags]
    subprocess.run(restore, check=True, capture_output=True)
    assert read_values(tmp_path / "new").keys() == {b"/first", b"/other"}
    assert rescue(find_files(tmp_path / "new"), tmp_path / "out.db", no_etcd).damage == ()


def test_replay_stops_at_a_gap_unless_the_database_is_lost(tmp_path):
    with member(tmp_path) as (cluster, writer, data_dir):
        writer.put(pb.PutRequest(key=b"/a", value=b"old"))
        cluster.etcdctl("defrag")
        older = (data_dir / "member/snap/db").read_bytes()
        writer.put(pb.PutRequest(key=b"/a", value=b"x" * 20000))
        for _ in range(3):
            writer.put(pb.PutRequest(key=b"/b", value=b"v"))
        unchanged = pb.Compare(key=b"/a", target=pb.Compare.MOD, mod_revision=3)
        assert writer.call(
            writer.kv.Txn, pb.TxnRequest(compare=[unchanged], success=[put_op(b"/a")])
        ).succeeded
    (data_dir / "member/snap/db").write_bytes(older)
    with max(data_dir.glob("member/wal/*.wal")).open("r+b") as stream:
        os.pwrite(stream.fileno(), bytes(PAGE), 2 * PAGE)
    for rescued, values in both_replays(data_dir, tmp_path):
        assert values == {b"/a": b"old"} and "to get the 4 readable ones" in rescued.losses[0]
    (data_dir / "member/snap/db").unlink()
    for rescued, values in both_replays(data_dir, tmp_path):
        assert values == {b"/a": b"v", b"/b": b"v"} and rescued.holes
