"""Salvages damaged copies of real data directories. Real etcdutl and etcd judge the snapshots."""

import fcntl
import hashlib
import json
import os
import random
import subprocess
import sys

import pytest

from etcdtui.etcd.salvage.pages import write_database
from etcdtui.etcd.salvage.store import BUCKETS, revision_key
from etcdtui.model.wire import encode
from etcdtui.ops.shared.backups import snapshots
from tests.cli.command import one_line
from tests.salvage import fuzz
from tests.salvage.damage import KINDS, PAGE
from tests.salvage.samples import AGES, copy_data, serving
from tests.salvage.trial import VERSIONS, damaged_copy, read_values, salvage
from tests.support.tools import CURRENT


def checksums(directory):
    files = (path for path in directory.rglob("*") if path.is_file())
    return {path: hashlib.sha1(path.read_bytes()).digest() for path in files}


def damage_value(database, value, replacement):
    """Overwrite bytes in the middle of every copy of a value."""
    database.write_bytes(database.read_bytes().replace(value[20 : 20 + len(replacement)], replacement))


@pytest.mark.slow
@pytest.mark.parametrize("age", ["young", "restored"])
def test_seeded_damage_never_hides_a_loss(samples, tmp_path, age):
    sample = samples(age)
    for seed, kind in enumerate(KINDS):
        run = salvage(sample, damaged_copy(sample, kind, seed, tmp_path), tmp_path)
        assert run.is_exact or run.verdict != "complete", kind
        if age == "young" and kind.startswith("database:"):
            assert (run.verdict, run.is_exact) == ("complete", True), kind
        elif age == "restored":
            assert run.verdict != "complete", kind
        if kind in ("WAL: truncated", "WAL: missing"):
            assert run.verdict == "may be incomplete", kind


@pytest.mark.parametrize(
    ("version", "age"),
    [
        pytest.param(version, age, marks=() if (version, age) == (CURRENT, "young") else pytest.mark.long)
        for version in VERSIONS
        for age in AGES
    ],
)
def test_etcd_serves_the_same_revisions_leases_and_users(samples, cli, tmp_path, version, age):
    sample = samples(age) if version == CURRENT else samples(age, version)
    data_dir = damaged_copy(
        sample, "database: " + ("missing" if age == "young" else "torn meta page"), 1, tmp_path
    )
    before = checksums(data_dir)
    result = cli.json("salvage", str(data_dir), "--to", str(tmp_path / "out/rescued.db"), "-o", "json")
    assert result["verdict"] == ("complete" if age == "young" else "no loss found"), result["losses"]
    assert (result["keys"], result["users"], result["roles"]) == (len(sample.writer.values), 2, 1)
    assert result["groups"].keys() == {"pods", "secrets", "/app/"}
    assert checksums(data_dir) == before
    assert [path.name for path in (tmp_path / "out").iterdir()] == ["rescued.db"]
    with serving(tmp_path / "restored", version, tmp_path / "out/rescued.db") as cluster:
        sample.writer.url = cluster.urls[0]
        sample.writer.connect().log_in()
        assert sample.writer.dump() == sample.dump
        sample.writer.channel.close()


def test_wal_from_index_1_repairs_a_value_that_looks_intact(samples, tmp_path):
    sample = samples("young")
    data_dir, writer = copy_data(sample.data_dir, tmp_path / "data"), sample.writer
    recent = sorted(writer.modified, key=writer.modified.get)[-100]
    damage_value(data_dir / "member/snap/db", writer.values[recent], b"bit rot!")
    assert salvage(sample, data_dir, tmp_path).is_exact


def test_partial_result_says_so_and_recommends_a_better_backup(samples, cli, tmp_path):
    sample = samples("restored")
    data_dir = copy_data(sample.data_dir, tmp_path / "data")
    whole = cli.json("salvage", str(data_dir), "--to", str(tmp_path / "whole.db"), "-o", "json")
    backup = tmp_path / "home/data/etcdtui/snapshots/prod/backup.db"
    backup.parent.mkdir(parents=True)
    (tmp_path / "whole.db").rename(backup)
    size, digest = snapshots.check(backup)
    origin = {"cluster": "prod", "cluster_id": whole["cluster_id"], "member": "", "version": "", "time": 0}
    figures = {"size": size, "sha256": digest, "revision": whole["revision"], "keys": whole["keys"]}
    snapshots.origin_file(backup).write_text(json.dumps(origin | figures))

    (data_dir / "member/snap/db").unlink()
    result = cli("salvage", str(data_dir), "--to", str(tmp_path / "partial.db"))
    assert result.returncode == 1
    assert result.stdout.startswith("may be incomplete: ")
    assert "deleted keys may be back" in result.stdout
    assert f"the backup {backup}" in result.stdout and "is recommended" in result.stdout
    assert read_values(tmp_path / "partial.db")


@pytest.mark.parametrize("has_root", [True, False])
def test_result_without_its_authentication_is_only_written_with_a_waiver(cli, tmp_path, has_root):
    record = encode((1, b"key"), (2, 2), (3, 2), (4, 1), (5, b"value"))
    buckets = {name: [] for name in BUCKETS} | {
        b"key": [(revision_key(2), record)],
        b"auth": [(b"authEnabled", b"\1")],
        b"authUsers": [(b"root", encode((1, b"root"), (2, b"hash"), (3, b"root")))] if has_root else [],
    }
    (tmp_path / "data").mkdir()
    with (tmp_path / "data/db").open("wb") as stream:
        write_database(stream, buckets)

    output = tmp_path / "rescued.db"
    command = ("salvage", str(tmp_path / "data/db"), "--to", str(output))
    result = cli(*command)
    assert output.exists() == has_root
    if not has_root:
        assert result.returncode == 3 and "has lost its authentication" in result.stderr
        cli(*command, "--waive", "access-kept")
        assert output.exists()


def test_undelete_reads_a_damaged_snapshot_and_says_what_it_skipped(samples, cli, tmp_path):
    sample = samples("young")
    salvage(sample, sample.data_dir, tmp_path)
    with (tmp_path / "rescued.db").open("r+b") as stream:
        os.pwrite(stream.fileno(), bytes(8 * PAGE), 30 * PAGE)
    files = tmp_path / "files"
    result = cli("undelete", "/app/", "--from", str(tmp_path / "rescued.db"), "--to-files", str(files))
    assert "may be incomplete: the database is damaged at revisions" in result.stderr
    assert result.returncode == 0 and any(files.rglob("*"))
    assert not list((tmp_path / "cache").rglob("*salvage*"))


def test_bad_input_gets_one_line(samples, cli, tmp_path):
    data_dir, output = copy_data(samples("young").data_dir, tmp_path / "data"), str(tmp_path / "new.db")
    (tmp_path / "noise").write_bytes(random.Random(1).randbytes(50_000))
    for args, message in (
        ((tmp_path / "none", "--to", output), "has neither member/snap/db nor a WAL file"),
        ((tmp_path / "noise", "--to", output), "no key is readable"),
        ((data_dir,), "add --to FILE"),
        ((data_dir, "--to", tmp_path / "noise"), "already exists"),
        ((data_dir, "--to", data_dir / "new.db"), "is inside the damaged directory"),
        ((data_dir, "--to", output, "--wal-dir", tmp_path / "none"), "cannot be read"),
    ):
        assert message in one_line(cli("salvage", *map(str, args)))
    with (data_dir / "member/snap/db").open("rb") as stream:
        fcntl.flock(stream, fcntl.LOCK_EX)
        assert "a running etcd uses it" in one_line(cli("salvage", str(data_dir), "--to", output))
    assert not (tmp_path / "new.db").exists()


def test_random_bytes_in_the_files_cause_no_crash(samples, tmp_path):
    sample, generator = samples("restored"), random.Random(7)
    for _ in range(8):
        data_dir = copy_data(sample.data_dir, tmp_path / "data")
        for path in (data_dir / "member/snap/db", *data_dir.glob("member/wal/*.wal")):
            with path.open("r+b") as stream:
                for _ in range(100):
                    # Most of the structure is at the start of a page.
                    offset = generator.randrange(100) * PAGE + generator.randrange(
                        generator.choice((64, PAGE))
                    )
                    os.pwrite(stream.fileno(), generator.randbytes(1), offset)
        assert salvage(sample, data_dir, tmp_path).verdict == "may be incomplete"


def peak_memory(directory, keys):
    """Return the size of a generated database with a zeroed page, and the peak RSS of its salvage, in MB."""

    def records():
        for revision in range(2, keys + 2):
            key = b"/registry/pods/default/%d" % revision
            yield (
                revision_key(revision),
                encode((1, key), (2, revision), (3, revision), (4, 1), (5, b"v" * 1000)),
            )

    database = directory / f"{keys}.db"
    with database.open("wb") as stream:
        write_database(stream, {b"key": records(), b"meta": ()})
        stream.seek(10 * PAGE)
        stream.write(bytes(PAGE))
    script = "import etcdtui.cli.entrypoint as e; e.main(); print(open('/proc/self/status').read())"
    argv = [sys.executable, "-c", script, "salvage", database, "--to", directory / f"{keys}.out"]
    output = subprocess.run(argv, capture_output=True, text=True, check=True).stdout
    assert f"saved: {keys - 3} keys" in output
    return database.stat().st_size >> 20, int(output.split("VmHWM:")[1].split()[0]) >> 10


@pytest.mark.long
@pytest.mark.timeout(900)
@pytest.mark.skipif(sys.platform != "linux", reason="reads /proc")
def test_memory_does_not_grow_with_the_database(tmp_path):
    small, large = peak_memory(tmp_path, 30_000), peak_memory(tmp_path, 600_000)
    print(f"(database MB, peak RSS MB): {small}, {large}")
    assert large[1] < small[1] + 10


@pytest.mark.slow
def test_mutated_files_never_crash_a_reader(tmp_path):
    files = fuzz.make_input(tmp_path)
    for seed in range(60):
        fuzz.check(files, seed, tmp_path)
