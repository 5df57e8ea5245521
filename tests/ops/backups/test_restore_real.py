"""Nodes whose data is gone get a cluster back from object storage, by one command."""

from __future__ import annotations

import json
import os
import shutil
import signal
from pathlib import Path

import pytest

from etcdtui.providers.local.demo import attach_demo
from tests.cli.command import Cli
from tests.cli.conftest import cli, demo, wait_healthy
from tests.providers.local.support import etcdctl
from tests.support.object_storage import BUCKET, ObjectStorage

__all__ = ["cli", "demo"]


def test_restore_and_verify_trust_the_file_over_its_record(demo: Cli, tmp_path: Path) -> None:
    """Earlier versions recorded a revision from a free page, and counted the keys at that revision."""
    etcdctl(attach_demo(demo.demo), "put", "color", "blue")
    file = demo.json("snapshot", "save", "demo", "--to", str(tmp_path / "store"), "-o", "json")["file"]
    record = Path(f"{file}.json")
    record.write_text(json.dumps({**json.loads(record.read_text()), "revision": 70, "keys": 69}))
    assert "revision 2" in demo("snapshot", "verify", file).stdout
    done = demo("restore", file, "demo", "--yes", "--override", "demo")
    assert done.returncode == 0, done.stderr + done.stdout
    assert "hold 1 key, as the snapshot" in done.stdout


def test_empty_nodes_are_restored_by_one_command(storage: ObjectStorage, demo: Cli, tmp_path: Path) -> None:
    pyrage = pytest.importorskip("pyrage")
    key, secret = pyrage.x25519.Identity.generate(), tmp_path / "key.txt"
    secret.write_text(str(key))
    place = f"s3://{BUCKET}/{tmp_path.name}/"
    etcdctl(attach_demo(demo.demo), "put", "color", "blue")
    public = str(key.to_public())
    saved = demo.json("snapshot", "save", "demo", "--to", place, "--recipient", public, "-o", "json")
    assert (saved["outcome"], saved["revision"], saved["keys"]) == ("done", 2, 1)
    for row in demo.rows():
        os.kill(row["pid"], signal.SIGKILL)
        shutil.rmtree(demo.demo / row["name"])
    done = demo("restore", saved["file"], "demo", "--identity", str(secret), "--yes", "--override", "demo")
    assert done.returncode == 0, done.stderr + done.stdout
    assert "hold 1 key, as the snapshot" in done.stdout
    # No copy with all the secrets stays on this machine.
    copy = Path(saved["file"].rpartition("/")[2]).stem
    assert f"/{copy}: deleted" in done.stdout
    wait_healthy(demo)
    assert etcdctl(attach_demo(demo.demo), "get", "color", "--print-value-only").strip() == "blue"
