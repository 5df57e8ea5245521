"""Tests saving and verifying snapshots of a real cluster from the command line."""

import json
import os
import signal
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest

from etcdtui.providers.local.demo import attach_demo
from tests.cli.command import Cli, one_line
from tests.providers.local.support import etcdctl
from tests.support import etcd as tests_etcd
from tests.support.etcd import running


@pytest.mark.slow
def test_save_verify_and_retention(demo: Cli, tmp_path: Path) -> None:
    where = tmp_path / "snapshots"
    names = set()
    for _ in range(3):
        # The names must differ even within one second and at the same revision.
        done = demo("snapshot", "save", "demo", "--directory", str(where), "--keep", "2")
        assert done.returncode == 0, done.stderr
        assert "SHA-256 verified" in done.stdout and "revision" in done.stdout
        names.add(done.stdout.split(":")[0])
    files = sorted(where.glob("*.db"))
    assert len(names) == 3
    assert len(files) == 2
    assert all(f.stat().st_mode & 0o777 == 0o600 for f in where.iterdir())
    good = demo("snapshot", "verify", str(files[-1]))
    assert good.returncode == 0
    assert "SHA-256 verified" in good.stdout
    raw = bytearray(files[-1].read_bytes())
    raw[5000] ^= 1
    broken = tmp_path / "broken.db"
    broken.write_bytes(raw)
    bad = demo("snapshot", "verify", str(broken))
    assert bad.returncode == 1
    assert "damaged: wrong checksum" in one_line(bad)
    assert "not an etcd snapshot" in one_line(demo("snapshot", "verify", str(Path(__file__))))


def test_keep_0_overrides_the_profile(demo: Cli, tmp_path: Path) -> None:
    folder = tmp_path / "snapshots"
    profile = {"kind": "local", "directory": str(demo.demo), "snapshots": {"to": str(folder), "keep": 1}}
    config = tmp_path / "config.yaml"
    config.write_text(json.dumps({"profiles": {"prod": profile}}))

    def count_after_save(*flags: str) -> int:
        assert demo.here("snapshot", "save", "prod", "--config", str(config), *flags).returncode == 0
        return len(list(folder.glob("*.db")))

    assert count_after_save() == 1
    assert count_after_save("--keep", "0") == 2
    assert count_after_save() == 1


def rotating(demo: Cli, tmp_path: Path) -> Callable[..., subprocess.CompletedProcess[str]]:
    """Return a function that saves a snapshot of a profile that keeps one in the folder `nightly`."""
    snapshots = {"to": str(tmp_path / "nightly"), "keep": 1}
    config = tmp_path / "config.yaml"
    profile = {"kind": "local", "directory": str(demo.demo), "snapshots": snapshots}
    config.write_text(json.dumps({"profiles": {"prod": profile}}))

    def save(*flags: str) -> subprocess.CompletedProcess[str]:
        done = demo.here("snapshot", "save", "prod", "--config", str(config), *flags)
        assert done.returncode == 0, done.stderr
        return done

    return save


def test_named_files_elsewhere_rotate_only_by_a_flag(demo: Cli, tmp_path: Path) -> None:
    save = rotating(demo, tmp_path)
    archive = tmp_path / "archive"
    save("--file", str(archive / "before.db"))
    save("--file", str(archive / "after.db"))
    save("--to", str(archive))
    save("--to", str(archive))
    listed = demo.json("snapshot", "list", str(archive), "-o", "json")
    assert [row["kept"] for row in listed] == ["it was given a name", "it was given a name", ""]

    done = save("--file", str(archive / "last.db"), "--keep", "1", "-o", "json")
    assert json.loads(done.stdout)["deleted"] == [row["file"] for row in listed]
    assert [file.name for file in archive.glob("*.db")] == ["last.db"]


def test_named_files_rotate_in_the_folder_of_the_profile_with_a_message(demo: Cli, tmp_path: Path) -> None:
    save = rotating(demo, tmp_path)
    save("--file", str(tmp_path / "nightly/monday.db"))
    (tmp_path / "link").symlink_to("nightly")

    file = str(tmp_path / "link/tuesday.db")
    config = str(tmp_path / "config.yaml")
    done = demo("ctl", "--config", config, "--profile", "prod", "snapshot", "save", file)
    assert done.stdout.startswith(f"Snapshot saved at {file}\n") and "monday" not in done.stdout
    assert "deleted, beyond the last 1: monday.db" in done.stderr
    assert not (tmp_path / "nightly/monday.db").exists()


def test_compaction_on_etcd_3_4_is_no_data_loss(cli: Cli, tmp_path: Path) -> None:
    folder = str(tmp_path / "backups")
    with running(tmp_path / "cluster", 1, version="3.4") as cluster:

        def save_after(*commands: str) -> None:
            for command in commands:
                tests_etcd.etcdctl(cluster.urls, *command.split())
            done = cli("snapshot", "save", "--endpoints", cluster.urls[0], "--to", folder, "--keep", "1")
            assert done.returncode == 0, done.stderr

        save_after("put setting 1", "put /lock/a held", "put /lock/b held", "put /lock/c held")
        save_after("del /lock/ --prefix", "compact --physical 6")

    (row,) = cli.json("snapshot", "list", folder, "-o", "json")
    assert (row["revision"], row["keys"]) == (2, 1)


def test_verify_prints_the_json_fields_of_save(demo: Cli, tmp_path: Path) -> None:
    file = tmp_path / "saved.db"
    saved = json.loads(demo("snapshot", "save", "demo", "--file", str(file), "-o", "json").stdout)

    verified = json.loads(demo("snapshot", "verify", str(file), "-o", "json").stdout)
    for field in ("outcome", "file", "revision", "size", "sha256", "hash"):
        assert verified[field] == saved[field]

    raw = bytearray(file.read_bytes())
    raw[5000] ^= 1
    file.write_bytes(raw)
    damaged = demo("snapshot", "verify", str(file), "-o", "json")
    assert damaged.returncode == 1
    assert json.loads(damaged.stdout)["outcome"] == "failed"


@pytest.mark.slow
def test_unwritable_snapshot_directory_is_reported(demo: Cli, tmp_path: Path) -> None:
    (tmp_path / "file").write_text("in the way")
    done = demo.process("snapshot", "save", "demo", "--directory", str(tmp_path / "file"))
    assert done.returncode == 1
    assert str(tmp_path / "file") in one_line(done)


def test_snapshot_without_quorum_needs_allow_stale(demo: Cli, tmp_path: Path) -> None:
    """Without a quorum the latest write is unknown, so the snapshot must not look like a complete backup."""
    file = tmp_path / "backup.db"
    saved = demo("snapshot", "save", "demo", "--file", str(file), "-o", "json")
    parsed = json.loads(saved.stdout)
    assert (saved.returncode, parsed["outcome"], parsed["behind"], parsed["file"]) == (
        0,
        "done",
        0,
        str(file),
    )
    first = file.read_bytes()
    etcdctl(attach_demo(demo.demo), "put", "color", "blue")
    rows = demo.rows()
    assert parsed["member"] in {row["name"] for row in rows if not row["is_leader"]}
    for row in rows[:2]:
        os.kill(row["pid"], signal.SIGKILL)
    refused = demo("snapshot", "save", "demo", "--file", str(file), "-o", "json")
    assert refused.returncode == 3
    assert "quorum lost" in one_line(refused) and "--allow-stale" in refused.stderr
    assert json.loads(refused.stdout)["outcome"] == "refused"
    assert file.read_bytes() == first
    stale = demo("snapshot", "save", "demo", "--file", str(file), "--allow-stale")
    assert stale.returncode == 0, stale.stderr
    assert f"from {rows[2]['name']} " in stale.stdout and "lag is unknown" in stale.stdout
    assert file.read_bytes() != first
    assert demo("snapshot", "verify", str(file)).returncode == 0
