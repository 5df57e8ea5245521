"""Restores of real clusters from a snapshot store."""

import json
import os
import shutil
import signal
from pathlib import Path

import pytest

from etcdtui.errors import Refused
from etcdtui.model.cluster import ClusterState
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.ops.engine.resume import interrupted_plans
from etcdtui.ops.shared.maintenance import compare
from etcdtui.providers.local.demo import attach_demo
from tests.cli.command import Cli
from tests.cli.conftest import cli, demo, wait_healthy
from tests.providers.local.support import etcdctl
from tests.support.object_storage import BUCKET

__all__ = ["cli", "demo"]


@pytest.mark.slow
def test_restore_and_verify_trust_the_file_over_its_record(demo: Cli, tmp_path: Path) -> None:
    """Earlier versions recorded a revision from a free page, and counted the keys at that revision."""
    etcdctl(attach_demo(demo.demo), "put", "color", "blue")
    file = demo.json("snapshot", "save", "demo", "--to", str(tmp_path / "store"), "-o", "json")["file"]
    record = Path(f"{file}.json")
    record.write_text(json.dumps({**json.loads(record.read_text()), "revision": 70, "keys": 69}))
    verified = demo("snapshot", "verify", file)
    assert verified.returncode == 0 and "revision 2" in verified.stdout and "revision 70" in verified.stderr
    done = demo("restore", file, "demo", "--yes", "--override", "demo")
    assert done.returncode == 0, done.stderr + done.stdout
    assert "hold 1 key, the same as the snapshot" in done.stdout


@pytest.mark.slow
def test_empty_nodes_are_restored_by_one_command(any_s3: None, demo: Cli, tmp_path: Path) -> None:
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
    assert "hold 1 key, the same as the snapshot" in done.stdout
    # The decrypted copy must not stay on this machine.
    copy = Path(saved["file"].rpartition("/")[2]).stem
    assert f"/{copy}: deleted" in done.stdout
    wait_healthy(demo)
    assert etcdctl(attach_demo(demo.demo), "get", "color", "--print-value-only").strip() == "blue"


@pytest.mark.slow
def test_superseded_restore_does_not_return_and_leaves_no_decrypted_copy(demo, tmp_path, monkeypatch):
    pyrage = pytest.importorskip("pyrage")
    key, secret = pyrage.x25519.Identity.generate(), tmp_path / "key.txt"
    secret.write_text(str(key))
    demo.env["XDG_CACHE_HOME"] = str(tmp_path / "cache")
    cache = tmp_path / "cache/etcdtui/snapshots"
    save = ("snapshot", "save", "demo", "--to", str(tmp_path / "store"), "-o", "json")
    encrypted, plain = demo.json(*save, "--recipient", str(key.to_public()))["file"], demo.json(*save)["file"]
    restore = ("restore", encrypted, "demo", "--identity", str(secret), "--override", "demo")

    assert demo.process(*restore, "--dry-run").returncode == 0
    assert not list(cache.iterdir())

    def fail(*_, **__):
        raise Refused("injected")

    with monkeypatch.context() as patch:
        patch.setattr(compare, "hash_data", fail)
        assert demo(*restore, "--yes").returncode == 1
    # Resuming needs the copy.
    assert len(demo.json("plans", "demo", "-o", "json")) == 1 and list(cache.glob("*.db"))
    plans = tmp_path / "state/etcdtui/plans"
    (failed,) = plans.glob("*.json")
    content = failed.read_bytes()

    done = demo("restore", plain, "demo", "--override", "demo", "--yes")
    assert done.returncode == 0, done.stdout + done.stderr
    assert not failed.exists() and not list(cache.iterdir())

    # Earlier versions left the failed plan in place. In an outage, no cluster ID hides it.
    failed.write_bytes(content)
    failed.chmod(0o600)
    outage = ClusterState("demo")
    assert not interrupted_plans(PlanStore(plans), outage)

    # A restore that fails after the successful one must stay.
    with monkeypatch.context() as patch:
        patch.setattr(compare, "hash_data", fail)
        assert demo(*restore, "--yes").returncode == 1
    (interrupted,) = interrupted_plans(PlanStore(plans), outage)
    assert demo("forget", interrupted.id, "demo").returncode == 0
    assert not list(cache.iterdir())
