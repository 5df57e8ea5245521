"""Inspection of a stopped member's data directory, compared with the member's last status."""

import os
import shutil
import signal
import subprocess
import sys
from pathlib import Path
from unittest import mock

import pytest

from etcdtui.errors import NodeError
from etcdtui.etcd.rpc import dial
from etcdtui.providers.endpoints import target
from etcdtui.providers.offline.data_dir import (
    FilePart,
    HintedFiles,
    LocalFiles,
    ShellFiles,
    StoredData,
    download,
    inspect,
)
from tests.support.etcd import EtcdCluster, running
from tests.support.timeouts import scaled_timeout
from tests.support.tools import OLD_TOO


def _held(cluster: EtcdCluster, number: int) -> StoredData:
    """Stop the member with a signal and compare its data directory with its last status."""
    proc = cluster.procs[0]
    api = dial(target(proc.client_url))
    status = api.status(20)
    api.close()
    proc.signal(number)
    assert proc.process is not None
    proc.process.wait(scaled_timeout(20))
    held = inspect("n1", LocalFiles(proc.data_dir))
    assert held == inspect("n1", ShellFiles(str(proc.data_dir), subprocess.check_output))
    assert (held.cluster_id, held.member_id) == (status.cluster_id, status.member_id)
    assert (held.raft_term, held.raft_index) == (status.raft_term, status.raft_index)
    assert held.revision == status.revision or (held.replayed and held.revision < status.revision)
    assert held.members == 1
    # A single member commits every write, but the WAL records the commit only with the next entry.
    assert status.raft_index - 1 <= held.committed <= status.raft_index
    proc.start()
    cluster.wait_healthy()
    return held


@pytest.mark.slow
@pytest.mark.parametrize("version", OLD_TOO)
def test_inspected_data_matches_the_last_status(tmp_path: Path, version: str) -> None:
    with running(tmp_path / "c", 1, version) as cluster:
        assert _held(cluster, signal.SIGTERM).revision == 1
        api = dial(target(cluster.urls[0]))
        # Include values that exceed the read buffer, and runs of zeros that look like the end of the WAL.
        for size in (10, 100, 1000, 30_000, 700_000, 10):
            api.put(b"key", b"\0" * size + os.urandom(size), timeout=30)
        api.close()
        assert _held(cluster, signal.SIGKILL).raft_index > 8
        assert "revision 7" in _held(cluster, signal.SIGTERM).sentence()


@pytest.mark.long
def test_wal_with_several_segments_is_read(tmp_path: Path) -> None:
    with running(tmp_path / "c", 1) as cluster:
        api = dial(target(cluster.urls[0]))
        for _ in range(48):
            api.put(b"key", b"\0" * 700_000 + os.urandom(700_000), timeout=30)
        api.close()
        assert len(list((cluster.procs[0].data_dir / "member/wal").glob("*.wal"))) > 1
        _held(cluster, signal.SIGKILL)


def test_empty_and_damaged_data_directories_are_distinguished(tmp_path: Path) -> None:
    assert inspect("n1", LocalFiles(tmp_path)).empty
    with running(tmp_path / "c", 1) as cluster:
        cluster.close()
        data = cluster.procs[0].data_dir
    database = (data / "member/snap/db").read_bytes()
    # Make each page header claim a size of 16 TB.
    (data / "member/snap/db").write_bytes(database[:8192] + b"\xff" * (len(database) - 8192))
    with pytest.raises(NodeError, match=r"n1: .*/member is damaged: snap/db is truncated"):
        inspect("n1", LocalFiles(data))
    (data / "member/snap/db").write_bytes(b"\0" * 8192)
    with pytest.raises(NodeError, match=r"n1: .*/member is damaged: the database has no valid meta page"):
        inspect("n1", LocalFiles(data))
    (data / "member/snap/db").unlink()
    with pytest.raises(NodeError, match=r"damaged: there is no snap/db"):
        inspect("n1", LocalFiles(data))
    for log in (data / "member/wal").iterdir():
        log.unlink()
    assert "written 9999-12-31" in StoredData(str(data), member_id=1, modified=1 << 60).sentence()
    # Files that etcd creates before it has joined do not count as member data.
    assert inspect("n1", LocalFiles(data)).sentence() == f"{data} holds no data"


def test_download_skips_only_the_zeros_at_the_end(tmp_path):
    content, received = b"first" + bytes(5 << 20) + b"after a zeroed part" + bytes(20 << 20), []
    (tmp_path / "member/wal").mkdir(parents=True)
    (tmp_path / "member/wal/0.wal").write_bytes(content)

    def run(argv):
        received.append(subprocess.check_output(argv))
        return received[-1]

    assert download(ShellFiles(str(tmp_path), run), tmp_path / "copy", "*") == 1
    assert (tmp_path / "copy/wal/0.wal").read_bytes() == content
    assert sum(map(len, received)) < 9 << 20


ZSTD = "import sys, compression.zstd as z; sys.stdout.buffer.write(z.compress(sys.stdin.buffer.read()))"


@pytest.mark.parametrize(
    ("kind", "tool", "script", "compressed_reads", "most_bytes"),
    [
        ("text", "gzip", 'exec /bin/gzip "$@"', 4, 1 << 20),
        ("text", "zstd", f"exec {sys.executable} -c '{ZSTD}'", 4, 1 << 20),
        ("random", "gzip", 'exec /bin/gzip "$@"', 1, 14 << 20),
        ("text", "gzip", "exit 127", 1, 14 << 20),
        ("text", "gzip", "/bin/head -c 1000 | /bin/gzip", 1, 14 << 20),
        ("text", "zstd", f"{sys.executable} -c '{ZSTD}' | /bin/head -c 30", 1, 14 << 20),
        ("text", "gzip", "echo no archive", 1, 14 << 20),
    ],
    ids=["gzip", "zstd", "encrypted", "no gzip", "short read", "short frame", "other output"],
)
def test_download_is_compressed_if_that_helps(tmp_path, kind, tool, script, compressed_reads, most_bytes):
    content = b"apiVersion: v1\n" * 900_000 if kind == "text" else os.urandom(13 << 20)
    (tmp_path / "member/snap").mkdir(parents=True)
    (tmp_path / "member/snap/db").write_bytes(content)
    (tmp_path / tool).write_text(f'#!/bin/sh\necho >> "{tmp_path}/calls"\n{script}\n')
    (tmp_path / tool).chmod(0o755)
    for name in ("sh", "dd", "stat", "ls", "cmp"):
        (tmp_path / name).symlink_to(shutil.which(name))
    received = []

    def run(argv):
        received.append(subprocess.check_output(argv, env={"PATH": str(tmp_path)}))
        return received[-1]

    download(ShellFiles(str(tmp_path), run), tmp_path / "copy", "*")
    assert (tmp_path / "copy/snap/db").read_bytes() == content
    assert len((tmp_path / "calls").read_text()) == compressed_reads
    assert sum(map(len, received)) < most_bytes


@pytest.mark.usefixtures("tools")
def test_download_is_compressed_with_either_set_of_tools(tmp_path):
    content = b"apiVersion: v1\n" * 600_000
    (tmp_path / "member/snap").mkdir(parents=True)
    (tmp_path / "member/snap/db").write_bytes(content)
    received = []

    def run(argv):
        received.append(subprocess.check_output(argv))
        return received[-1]

    download(ShellFiles(str(tmp_path), run), tmp_path / "copy", "*")
    assert (tmp_path / "copy/snap/db").read_bytes() == content
    assert sum(map(len, received)) < 5 << 20


@pytest.mark.slow
def test_hints_save_round_trips_and_outdated_ones_change_nothing(tmp_path: Path) -> None:
    with running(tmp_path, 1) as cluster:
        (proc,) = cluster.procs

        def inspect_with(hints):
            run = mock.Mock(side_effect=subprocess.check_output)
            files = HintedFiles(ShellFiles(str(proc.data_dir), run), hints)
            assert files.describe("n1") == inspect("n1", LocalFiles(proc.data_dir))
            return files.next_hints(), run.call_count

        proc.kill()
        hints, _ = inspect_with(())
        assert inspect_with(hints) == (hints, 1)
        for wrong in (FilePart("wal/purged.wal", 0, 1), FilePart("snap/db", 1 << 20, 1)):
            assert inspect_with((wrong, *hints))[0] == hints

        proc.start()
        cluster.wait_healthy()
        cluster.etcdctl("put", "key", "x" * 100_000)
        proc.kill()
        assert inspect_with(hints)[0] != hints

        (proc.data_dir / "member").rename(tmp_path / "aside")
        assert inspect_with(hints)[0] == ()
