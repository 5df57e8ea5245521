"""The examples of snapshots, restores, recoveries and interrupted plans."""

import json
import shutil
import subprocess
import sys

import pytest

from etcdtui.exit_codes import FAILED, REFUSED
from tests.support.object_storage import BUCKET, ObjectStorage
from tests.support.tools import etcd, missing

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]
KILLED_BEFORE_A_START = """
import os, signal
from etcdtui.cli import run
from etcdtui.providers.local.lifecycle import LocalLifecycle
LocalLifecycle._start_node = lambda *_, **__: os.kill(os.getpid(), signal.SIGKILL)
run()
"""


def revision_of(file):
    argv = [etcd("3.5", "etcdutl"), "snapshot", "status", file, "-w", "json"]
    return json.loads(subprocess.check_output(argv))["revision"]


def save_and_overwrite(shell, cluster):
    cluster.etcdctl("snapshot", "save", str(shell.home / "snapshot.db"), at=cluster.url(cluster.leader()))
    cluster.etcdctl("put", "/kept", "later")


def interrupt(shell, *words):
    """Kill a command while its nodes are stopped, and use the ID of its plan from now on."""
    argv = [sys.executable, "-c", KILLED_BEFORE_A_START, *words, "prod", "--yes", "--override=prod"]
    assert subprocess.run(argv, env=shell.cli.environ(), cwd=shell.home, check=False).returncode < 0

    (plan,) = shell.cli.json("plans", "prod", "-o", "json")
    shell.replacements["3f9c"] = plan["id"][:4]
    return plan["id"]


def test_snapshots(shell, single):
    shell.run("etcdtui snapshot save prod")
    (file,) = shell.cli.root.glob("data/etcdtui/snapshots/**/*.db")
    assert revision_of(file) == single.revision()
    assert file.name in shell.table("etcdtui snapshot list prod")

    shutil.copy(file, shell.home / "snapshot.db")
    assert f"revision {single.revision()}" in shell.run("etcdtui snapshot verify snapshot.db")
    assert "served" in shell.run("etcdtui snapshot verify snapshot.db --boot")
    assert f", {single.revision()}, " in shell.run("etcdtui snapshot status snapshot.db")
    shell.run("etcdtui snapshot restore snapshot.db --data-dir restored")
    assert revision_of(shell.home / "restored/member/snap/db") == single.revision()

    shell.replacements["FILE"] = file
    shell.run("etcdtui snapshot delete FILE")
    assert not file.exists()


@pytest.mark.long
def test_retention(shell, single):
    for _ in range(14):
        single.etcdctl("put", "/busy", "1")
        shell.cli("snapshot", "save", "prod")
    single.etcdctl("put", "/busy", "1")

    shell.run("etcdtui snapshot save prod --keep 14")
    revisions = sorted(map(revision_of, shell.cli.root.glob("data/etcdtui/snapshots/**/*.db")))
    assert revisions == list(range(single.revision() - 13, single.revision() + 1))


@pytest.mark.long
def test_object_storage(shell, single, tmp_path, request):
    keygen = shutil.which("age-keygen") or missing("age-keygen", "apt-get install age")
    subprocess.run([keygen, "-o", shell.home / "key.txt"], check=True)
    storage = ObjectStorage(tmp_path / "storage")
    request.addfinalizer(storage.kill)
    shell.cli.env |= storage.environ
    shell.replacements["bucket"] = BUCKET

    def stored(pattern):
        return sorted(file.name for file in storage.folder.glob(f"{BUCKET}/prod/{pattern}"))

    shell.run("etcdtui snapshot save prod --to s3://bucket/prod/")
    shell.run("etcdtui snapshot save prod --to s3://bucket/prod/ --keep 14")
    shell.run('etcdtui snapshot save prod --to s3://bucket/prod/ --recipient "$(age-keygen -y key.txt)"')
    names = [*stored("*.age"), *stored("*.db")]
    shell.replacements |= zip(("NAME.db.age", "old.db", "NAME.db"), names, strict=True)
    listed = shell.table("etcdtui snapshot list s3://bucket/prod/")
    assert all(name in listed for name in names)
    assert f"revision {single.revision()}" in shell.run("etcdtui snapshot verify s3://bucket/prod/NAME.db")

    for line in (
        "etcdtui restore s3://bucket/prod/NAME.db prod",
        "etcdtui restore s3://bucket/prod/NAME.db.age prod --identity key.txt",
    ):
        single.etcdctl("put", "/kept", "later")
        shell.run(line)
        single.assert_serves(1)

    shell.run("etcdtui snapshot delete s3://bucket/prod/old.db")
    shell.run("etcdtui snapshot delete s3://bucket/prod/NAME.db")
    assert not stored("*.db") and stored("*.age")


def test_restore_and_cleanup(shell, prod):
    save_and_overwrite(shell, prod)
    shell.run("etcdtui restore snapshot.db prod")
    prod.assert_serves()

    listed = shell.table("etcdtui cleanup prod")
    leftovers = shell.cli.json("cleanup", "prod", "-o", "json")["leftovers"]
    archives = [item for item in leftovers if item["kind"] == "archive"]
    assert len(archives) == 3 and all(item["id"] in listed and item["path"] in listed for item in archives)


@pytest.mark.long
def test_variants_of_restore(shell, local):
    other = local(1, name="other")
    other.etcdctl("put", "/kept", "elsewhere")
    shell.run("etcdtui snapshot save other --file snapshot.db")
    assert (
        json.loads(shell.run("etcdtui snapshot verify snapshot.db -o json"))["revision"] == other.revision()
    )

    prod = local()
    shell.run("etcdtui restore snapshot.db prod --dry-run", REFUSED)
    prod.assert_serves()
    shell.run("etcdtui restore snapshot.db prod --waive snapshot-of-cluster")
    prod.assert_serves(kept="elsewhere")


def test_lost_quorum(shell, prod):
    prod.assert_serves()
    prod.lose("n2", "n3")
    assert "n1" in shell.run("etcdtui recover-quorum prod --dry-run")

    shell.run("etcdtui recover-quorum prod")
    prod.assert_serves(1)
    shell.run("etcdtui scale 3 prod")
    prod.assert_serves()


@pytest.mark.long
def test_recovery_from_a_chosen_member(shell, prod):
    prod.assert_serves()
    prod.stop()
    shell.run("etcdtui recover-quorum prod --node n2 --waive quorum-gone")
    assert list(prod.members()) == ["n2"]
    prod.assert_serves(1)


def damage(cluster):
    cluster.stop()
    for database in cluster.directory.glob("n?/member/snap/db"):
        with database.open("r+b") as file:
            file.write(bytes(8192))


def test_salvage(shell, single):
    damage(single)
    assert "Data loss: no loss" in shell.run("etcdtui salvage n1 prod")
    single.assert_serves(1)


@pytest.mark.long
def test_variants_of_salvage(shell, prod):
    prod.assert_serves()
    revision = prod.revision()
    prod.value("/kept", at=prod.url("n1"))
    damage(prod)

    shell.replacements["/var/lib/etcd"] = prod.directory / "n1"
    assert "another one may have had newer writes" in shell.run(
        "etcdtui salvage /var/lib/etcd --to rescued.db", FAILED
    )
    assert revision_of(shell.home / "rescued.db") == revision
    shell.run("etcdtui salvage n1 prod --dry-run")
    assert all(map(prod.is_down, prod.urls()))
    shell.run("etcdtui salvage n2 prod")
    prod.assert_serves()


def test_interrupted_restart(shell, single):
    for line in ("etcdtui resume 3f9c prod", "etcdtui undo 3f9c prod"):
        interrupt(shell, "restart", "n1")
        shell.run(line)
        single.assert_serves(1)

    assert interrupt(shell, "restart", "n1") in shell.table("etcdtui plans prod", FAILED)
    shell.run("etcdtui forget 3f9c prod")
    assert shell.cli.json("plans", "prod", "-o", "json") == []
    assert single.is_down(single.urls()[0])


def test_take_over(shell, single):
    save_and_overwrite(shell, single)
    interrupt(shell, "restore", "snapshot.db")
    shell.cli.env["XDG_STATE_HOME"] = str(shell.home / "colleague")

    shell.run("etcdtui take-over prod --dry-run")
    assert single.is_down(single.urls()[0])
    shell.run("etcdtui take-over prod")
    single.assert_serves(1)


@pytest.mark.long
def test_interrupted_restore(shell, prod):
    save_and_overwrite(shell, prod)
    for line, kept in (("etcdtui undo prod", "later"), ("etcdtui resume prod", "yes")):
        interrupt(shell, "restore", "snapshot.db")
        shell.run(line)
        prod.assert_serves(kept=kept)
