"""Every way to save a snapshot, while a client writes as fast as it can. etcdutl verifies the results."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from etcdtui.etcd.rpc import dial
from etcdtui.ops.shared.backups.snapshots import find
from etcdtui.ops.shared.backups.store import SnapshotStore
from etcdtui.providers.endpoints import target
from etcdtui.providers.local.demo import open_demo
from tests.cli.commands.runs import rendered
from tests.cli.conftest import cli, etcd, wait_healthy
from tests.providers.local.support import QUICK
from tests.support.object_storage import BUCKET
from tests.support.writer import Writer

__all__ = ["cli"]


def create_free_pages(url):
    """etcd writes new revisions into free pages while it sends a snapshot. Any used cluster has them."""
    api = dial(target(url))
    for number in range(300):
        api.put(b"/big/%d" % number, os.urandom(100_000), 20)
    for number in range(0, 300, 3):
        api.delete(b"/big/%d" % number, 20)
    api.compact(api.status(20).revision, 20, physical=True)
    api.close()


def save_with_recorder(cli):
    command = [sys.executable, "-m", "etcdtui", "record", "recorded"]
    with subprocess.Popen(
        command, env=cli.environ(), stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
    ) as recorder:
        try:
            line = next(line for line in recorder.stdout if "snapshot" in line and "saved" in line)
        finally:
            recorder.terminate()
    assert "snapshot saved: " in line
    return line.partition("snapshot saved: ")[2].partition(": ")[0]


def save_with_cronjob_command(cli):
    manifests = rendered(cli, "cron")
    (container,) = manifests["CronJob"]["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"]
    config = cli.root / "cron.yaml"
    config.write_text(manifests["ConfigMap"]["data"]["config.yaml"])
    config.chmod(0o600)
    args = [str(config) if word.endswith("config.yaml") else word for word in container["args"]]
    return cli.json(*args, "-o", "json")["file"]


@pytest.mark.parametrize(
    "restored",
    [
        pytest.param(("file.db", ".age"), marks=pytest.mark.slow, id="some"),
        pytest.param((".db", ".age"), marks=pytest.mark.long, id="all"),
    ],
)
def test_snapshots_of_a_busy_cluster_match_etcdutl_and_restore(any_s3, cli, tmp_path, restored):
    """etcdutl judges every snapshot. Those whose names end as in `restored` are also restored."""
    pyrage = pytest.importorskip("pyrage")
    if (installed := find()) is None:
        pytest.skip("there is no etcdutl to compare with")
    key, identity = pyrage.x25519.Identity.generate(), tmp_path / "key.txt"
    identity.write_text(str(key))
    bucket, public = f"s3://{BUCKET}/{tmp_path.name}", str(key.to_public())
    cli.env["XDG_CACHE_HOME"] = str(tmp_path / "cache")
    provider = open_demo(cli.demo, nodes=1, options=QUICK, binary=etcd(), settle=0)
    try:
        wait_healthy(cli)
        (url,) = provider.seeds()
        profile = f"{{kind: endpoints, endpoints: ['{url}'], snapshots: {{every: 1h, to: '{bucket}/%s'}}}}"
        cli.config(f"profiles: {{recorded: {profile % 'recorded'}, cron: {profile % 'cron'}}}")
        create_free_pages(url)
        with Writer([url], pause=0):
            locations = [
                cli.json("snapshot", "save", "demo", *flags, "-o", "json")["file"]
                for flags in (
                    ("--file", f"{tmp_path}/file.db"),
                    ("--directory", f"{tmp_path}/directory"),
                    ("--to", f"{tmp_path}/to"),
                    ("--to", f"{tmp_path}/encrypted", "--recipient", public),
                    ("--to", f"{bucket}/plain"),
                    ("--to", f"{bucket}/encrypted", "--recipient", public),
                )
            ]
            locations += [save_with_recorder(cli), save_with_cronjob_command(cli)]
        revisions = []
        for location in locations:
            folder, _, name = location.rpartition("/")
            store, plain = SnapshotStore.at(folder), tmp_path / "plain.db"
            record, data = store.record(name), b"".join(store.storage.blocks(name))
            plain.write_bytes(pyrage.decrypt(data, [key]) if name.endswith(".age") else data)
            status = [installed[0], "snapshot", "status", plain, "-w", "json"]
            judged = json.loads(subprocess.run(status, capture_output=True, check=True).stdout)
            assert (record.revision, record.hash) == (judged["revision"], judged["hash"]), location
            revisions.append(record.revision)
            if not name.endswith(restored):
                continue
            done = cli(
                "restore", location, "demo", "--identity", str(identity), "--yes", "--override", "demo"
            )
            assert done.returncode == 0, done.stdout + done.stderr
            assert f"holds {record.keys:,} keys, the same as the snapshot".replace(
                ",", ""
            ) in done.stdout.replace(",", "")
        assert revisions == sorted(set(revisions)), "the writer must have been writing"
        assert not list(Path(tmp_path, "cache/etcdtui/snapshots").iterdir())
    finally:
        provider.shutdown(everything=True)
