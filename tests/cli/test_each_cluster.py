"""health, diagnose, wait, record and snapshot save on several clusters at once."""

import contextlib
import json
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.cli.command import Cli, one_line
from tests.support.etcd import EtcdCluster, running

NOWHERE = "{kind: endpoints, endpoints: ['127.0.0.1:9']}"


@pytest.fixture
def two(cli: Cli, tmp_path: Path) -> Iterator[dict[str, EtcdCluster]]:
    """Two clusters in the group "eu", and an unreachable profile outside the group."""
    with running(tmp_path / "a", 1) as first, running(tmp_path / "b", 1) as second:
        result = {"eu-1": first, "eu-2": second}
        profiles = ", ".join(
            f"{name}: {{kind: endpoints, endpoints: ['{item.urls[0]}'], groups: [eu]}}"
            for name, item in result.items()
        )
        cli.config(f"profiles: {{{profiles}, gone: {NOWHERE}}}")
        yield result


@pytest.mark.slow
def test_snapshot_save_runs_on_every_cluster(cli: Cli, two: dict[str, EtcdCluster], tmp_path: Path) -> None:
    for _ in range(2):
        done = cli("snapshot", "save", "eu", "--directory", str(tmp_path / "s"), "--keep", "1")
        assert done.returncode == 0, done.stderr
        assert sorted(line.partition(":")[0] for line in done.stdout.splitlines()) == list(two)
    assert len(list((tmp_path / "s").glob("*.db"))) == 2
    done = cli("snapshot", "save", "--all", "-o", "json")
    by_name = {entry["name"]: entry for entry in json.loads(done.stdout)}
    assert {name: entry["exit_code"] for name, entry in by_name.items()} == {"eu-1": 0, "eu-2": 0, "gone": 1}
    assert Path(by_name["eu-1"]["file"]).is_file()
    assert done.returncode == 1
    assert one_line(done).startswith("1 of 3 clusters: gone: no voter answers")
    refused = cli("snapshot", "save", "eu", "--file", "x.db")
    assert (refused.returncode, "use --directory" in one_line(refused)) == (2, True)


@pytest.mark.slow
@pytest.mark.usefixtures("two")
def test_health_and_diagnose_run_on_every_cluster(cli: Cli) -> None:
    done = cli("health", "eu-*", "--parallel", "1")
    assert (done.returncode, sorted(done.stdout.splitlines())) == (0, ["eu-1: healthy", "eu-2: healthy"])
    done = cli("health", "--all", "-o", "json")
    assert [entry["healthy"] for entry in json.loads(done.stdout)] == [True, True, False]
    assert done.returncode == 5
    done = cli("diagnose", "--all", "--watch", "0.1s")
    assert done.returncode == 5
    assert "gone: critical: " in done.stdout


@contextlib.contextmanager
def process(cli: Cli, *args: str) -> Iterator[subprocess.Popen[str]]:
    """Yield the running command."""
    argv = [sys.executable, "-m", "etcdtui", *args]
    with subprocess.Popen(argv, stdout=subprocess.PIPE, text=True, env=cli.environ()) as running_one:
        try:
            yield running_one
        except BaseException:
            # Otherwise Popen's context manager would wait for it forever.
            running_one.kill()
            raise


@pytest.mark.slow
@pytest.mark.usefixtures("two")
def test_wait_reports_each_cluster_separately(cli: Cli) -> None:
    assert cli("wait", "eu").returncode == 0
    with process(cli, "wait", "--all") as waiting:
        assert waiting.stdout is not None
        healthy = {waiting.stdout.readline().partition(":")[0] for _ in range(2)}
        waiting.send_signal(signal.SIGTERM)
        rest = waiting.stdout.read()
    assert (waiting.returncode, healthy) == (143, {"eu-1", "eu-2"})
    assert rest.startswith("gone: terminated: not healthy: ")


@pytest.mark.slow
@pytest.mark.usefixtures("two")
def test_one_record_process_covers_all_clusters(cli: Cli) -> None:
    with process(cli, "record", "--all") as recording:
        assert recording.stdout is not None
        begun = {recording.stdout.readline().split()[1] for _ in range(3)}
        # The kernel can deliver a signal to any thread. Addressing a worker thread's ID makes it prefer that
        # thread.
        _main, other, *_ = Path(f"/proc/{recording.pid}/task").iterdir()
        os.kill(int(other.name), signal.SIGINT)
        rest = recording.stdout.read()
    assert (recording.returncode, begun) == (0, {"eu-1", "eu-2", "gone"})
    assert rest.count(": recorded: ") == 3


@pytest.mark.slow
def test_defrag_runs_on_every_cluster(cli: Cli, tmp_path: Path) -> None:
    with running(tmp_path / "a", 3) as first, running(tmp_path / "b", 3) as second:
        profiles = ", ".join(
            f"{name}: {{kind: endpoints, endpoints: {json.dumps(pair.urls)}}}"
            for name, pair in (("one", first), ("two", second))
        )
        cli.config(f"profiles: {{{profiles}}}")
        done = cli("defrag", "--all", "--yes")
        assert (done.returncode, done.stdout.count("no member needs defragmenting")) == (0, 2)
        small = ("--min-free-bytes", "0", "--min-free-percent", "0", "--pause", "0")
        done = cli("defrag", "--all", *small)
        assert (done.returncode, "use --yes or --dry-run" in one_line(done)) == (2, True)
        done = cli("defrag", "--all", *small, "--dry-run")
        assert (done.returncode, done.stdout.count(": would defragment ")) == (0, 2)
        done = cli("defrag", "--all", *small, "--yes", "-o", "json")
        assert done.returncode == 0, done.stdout
        assert [pair["outcome"] for pair in json.loads(done.stdout)] == ["done", "done"]
