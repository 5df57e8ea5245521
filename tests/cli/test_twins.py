"""Two real clusters with equal IDs, one state directory and one backup location."""

import contextlib
import json
import shutil
import time
from pathlib import Path

import psutil
import pytest

from etcdtui import exit_codes
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.providers.local.demo import open_demo
from etcdtui.runtime.session import Session
from tests.providers.local.support import QUICK
from tests.runtime.monitoring.receivers import keeping, told
from tests.support.etcd import EtcdCluster, Proc, free_ports
from tests.support.tools import etcd
from tests.support.waiting import wait_until

PEER = "http://localhost:2380"
"""etcd's default. It is only advertised."""


@pytest.fixture
def twins(tmp_path):
    """`busy` has had more writes than `quiet`."""
    clusters = {}
    with contextlib.ExitStack() as stack:
        for name in ("busy", "quiet"):
            client, peer = (f"http://127.0.0.1:{port}" for port in free_ports(2))
            proc = Proc("n1", etcd(), tmp_path / name, client, PEER)
            proc.argv = [
                str(etcd()), "--name=n1", f"--data-dir={proc.data_dir}", f"--listen-peer-urls={peer}",
                f"--listen-client-urls={client}", f"--advertise-client-urls={client}",
                f"--initial-advertise-peer-urls={PEER}", f"--initial-cluster=n1={PEER}",
            ]  # fmt: skip
            clusters[name] = stack.enter_context(contextlib.closing(EtcdCluster(tmp_path, [proc])))
            proc.start()
            pid_file(proc).write_text(f"{proc.pid}\n")
            stack.callback(kill_restarted, proc)
            cluster = clusters[name]
            cluster.wait_healthy()
            for _ in range(8 if name == "busy" else 1):
                cluster.etcdctl("put", "whose", name)
        yield clusters


def pid_file(proc: Proc) -> Path:
    return proc.data_dir.with_suffix(".pid")


def wait_for_overlap(twins: dict[str, EtcdCluster]) -> None:
    """Wait until etcd's clocks, which count whole seconds, can show that both run at once."""
    busy, quiet = (twins[name].procs[0] for name in ("busy", "quiet"))

    def started(proc: Proc) -> float:
        return psutil.Process(proc.pid).create_time()

    # Starts that are whole seconds apart look like one process whose clock was set.
    while round((started(busy) - started(quiet)) * 100) % 100 == 0:
        quiet.kill()
        quiet.start()
        pid_file(quiet).write_text(f"{quiet.pid}\n")
        twins["quiet"].wait_healthy()
    wait_until(lambda: time.time() > started(quiet) + 4, timeout=10)


def kill_restarted(proc: Proc) -> None:
    with contextlib.suppress(psutil.Error):
        process = psutil.Process(int(pid_file(proc).read_text()))
        if f"--data-dir={proc.data_dir}" in process.cmdline():
            process.kill()


def configure(cli, kind: str, **clusters: EtcdCluster) -> None:
    def profile(proc: Proc) -> dict:
        if kind == "endpoints":
            return {"kind": kind, "endpoints": [proc.client_url]}
        files = {"pid_file": str(pid_file(proc)), "log_file": str(proc.log)}
        return {"kind": "ssh", "this_host": True, "sudo": False, **files}

    cli.config(json.dumps({"profiles": {name: profile(one.procs[0]) for name, one in clusters.items()}}))


def save(cli, *target: str, **environ: str) -> tuple[Path, str]:
    """Return the new snapshot and the warnings."""
    done = cli(
        "snapshot", "save", *target, "--to", str(cli.root / "backups"), "--keep", "1", "-o", "json", **environ
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return Path(json.loads(done.stdout)["file"]), done.stderr


@pytest.mark.parametrize("kind", ["endpoints", "hosts"])
def test_retention_deletes_only_the_snapshots_of_its_own_cluster(cli, twins, kind):
    configure(cli, kind, **twins, alias=twins["busy"])
    quiet, _ = save(cli, "quiet")
    first, _ = save(cli, "busy")
    second, warnings = save(cli, "alias")
    assert quiet.name.split("-")[0] == first.name.split("-")[0], "the IDs differ"
    assert set(quiet.parent.glob("*.db")) == {quiet, second}
    # Another address may lead to the same cluster, but another data directory does not.
    assert (quiet.name in warnings) == (kind == "endpoints")


@pytest.mark.slow
def test_retention_behind_a_reused_port_forward(cli, twins):
    """The twins take turns on one port, so every save also follows a restart."""
    (port,) = free_ports(1)
    for cluster in twins.values():
        (proc,) = cluster.procs
        proc.kill()
        proc.argv = [word.replace(proc.client_url, f"http://127.0.0.1:{port}") for word in proc.argv]
        proc.client_url = f"http://127.0.0.1:{port}"
    configure(cli, "endpoints", prod=twins["busy"])

    def save_from(name: str, **environ: str) -> tuple[Path, str]:
        twins[name].procs[0].start()
        twins[name].wait_healthy()
        twins[name].etcdctl("put", "saved", "again")
        saved = save(cli, "prod", **environ)
        twins[name].procs[0].kill()
        return saved

    quiet, _ = save_from("quiet")
    save_from("busy")
    busy, warnings = save_from("busy")
    assert set(quiet.parent.glob("*.db")) == {quiet, busy}
    assert f"1 snapshot that may belong to another cluster with the same ID: {quiet.name}" in warnings
    # A clone has the history of its original.
    assert busy.name in save_from("busy", ETCDTUI_MACHINE_ID="clone")[1] and busy.exists()


@pytest.mark.long
def test_retention_keeps_what_no_proof_continues(cli, twins):
    """Each save follows a restart and a compaction, and the new data outgrows the old."""
    cluster = twins["quiet"]
    (proc,) = cluster.procs
    configure(cli, "endpoints", prod=cluster)

    def night(key: str, writes: int) -> str:
        proc.start()
        cluster.wait_healthy()
        for _ in range(writes):
            answer = json.loads(cluster.etcdctl("put", key, "value", "-w", "json"))
        cluster.etcdctl("compact", str(answer["header"]["revision"]))
        file, _ = save(cli, "prod", "--accept-data-loss")
        proc.kill()
        return str(file)

    proc.kill()
    old = [night("old", 1) for _ in range(3)]
    shutil.rmtree(proc.data_dir)
    new = [night("new", 6) for _ in range(3)]

    listed = json.loads(cli("snapshot", "list", str(cli.root / "backups"), "-o", "json").stdout)
    assert {item["file"]: item["kept"] for item in listed} == {
        old[0]: "other data at the same revision",
        old[1]: "other data at the same revision",
        old[2]: "other data at the same revision",
        new[0]: "the newest whose owner is in doubt",
        new[1]: "the newest whose owner is in doubt",
        new[2]: "",
    }


@pytest.mark.slow
def test_snapshot_of_an_earlier_version_stays_if_its_owner_is_in_doubt(cli, twins):
    configure(cli, "endpoints", prod=twins["quiet"])
    old, _ = save(cli, "prod")
    record = json.loads(Path(f"{old}.json").read_text())
    del record["location"]
    Path(f"{old}.json").write_text(json.dumps(record))
    configure(cli, "endpoints", prod=twins["busy"])
    assert f"may belong to another cluster with the same ID: {old.name}" in save(cli, "prod")[1]
    assert old.name in cli("snapshot", "list", str(old.parent)).stdout


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["endpoints", "hosts"])
def test_twin_with_the_same_profile_name_has_not_lost_data(cli, twins, kind):
    def findings(name: str) -> list[str]:
        configure(cli, kind, prod=twins[name])
        report = json.loads(cli("diagnose", "prod", "-o", "json").stdout)
        return [one["message"] for one in report if "data" in one["check"].split()]

    wait_for_overlap(twins)
    before = findings("quiet")
    findings("busy")
    assert findings("quiet") == before
    save(cli, "prod")


@pytest.mark.slow
def test_twin_restarts_and_refuses_the_snapshot_of_the_other(cli, twins, tmp_path):
    configure(cli, "hosts", **twins)
    busy, _ = save(cli, "busy")
    done = cli("restart", "n1", "quiet", "--yes", "--override", "quiet", HOME=str(tmp_path))
    assert done.returncode == 0, done.stdout + done.stderr
    done = cli("restore", str(busy), "quiet", "--yes", HOME=str(tmp_path))
    assert done.returncode == exit_codes.REFUSED
    assert "the snapshot is of another cluster" in done.stdout + done.stderr
    assert twins["quiet"].etcdctl("get", "whose", "--print-value-only").strip() == "quiet"


@pytest.mark.slow
def test_copy_of_a_local_cluster_keeps_the_snapshot_of_the_original(cli, tmp_path):
    """They have the same ports, so they take turns."""
    files = []
    for directory in (tmp_path / "original", tmp_path / "copy"):
        if files:
            shutil.copytree(tmp_path / "original", directory)
        provider = open_demo(directory, nodes=1, options=QUICK, binary=etcd())
        try:
            cli("wait", "--local", "--dir", str(directory))
            files.append(save(cli, "--local", "--dir", str(directory))[0])
        finally:
            provider.shutdown(everything=True)
    assert len({file.name.split("-")[0] for file in files}) == 1
    assert all(file.exists() for file in files)


@pytest.mark.slow
def test_saved_plan_is_refused_by_the_twin(cli, twins, tmp_path):
    configure(cli, "hosts", prod=twins["busy"])
    file = tmp_path / "plan.json"
    assert cli("stop", "n1", "prod", "--override", "prod", "--save", str(file)).returncode == 0
    configure(cli, "hosts", prod=twins["quiet"])
    done = cli("run", str(file), "prod", "--yes")
    assert done.returncode == exit_codes.REFUSED and "another cluster" in done.stderr


@pytest.mark.slow
def test_twins_with_one_name_have_their_own_history_and_alerts(twins, tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / "state"))
    wait_for_overlap(twins)
    alerts, files = tmp_path / "alerts", set()
    for count, cluster in enumerate(twins.values(), 1):
        provider = EndpointsProvider("prod", cluster.urls)
        with contextlib.closing(Session(provider, profile="prod", refresh=0.1)) as session:
            session.on_finding = keeping(alerts)
            session.read_metrics(0.2)
            session.keep_history()
            session.start_background_tasks()
            session.start()
            wait_until(lambda: session.ready and session.state().measures, timeout=30)
            cluster.close()
            wait_until(lambda: alerts.exists() and len(told(alerts)) >= count, timeout=30, pause=0.1)  # noqa: B023
            files.add(session.history.file)
    assert len(files) == 2
    # The healthy twin has not resolved the alert of the first.
    assert {state for state, _ in told(alerts)} == {"appeared"}


@pytest.mark.slow
def test_record_of_a_recreated_cluster_does_not_leave_it_stopped(cli, twins, tmp_path):
    """Earlier versions also wrote the status of a twin into that record."""
    configure(cli, "hosts", **twins)
    cli("status", "busy")
    shutil.rmtree(next(cli.root.rglob("clusters")))
    done = cli("restart", "n1", "quiet", "--yes", "--override", "quiet", HOME=str(tmp_path))
    assert done.returncode == 0, done.stdout + done.stderr
