"""Starting, stopping and adopting a local cluster, with real etcd processes."""

import json
import os
import re
import shlex
import signal
import socket
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path

import psutil
import pytest

from etcdtui.errors import NodeError, ProviderError, UsageError
from etcdtui.model.cluster import RunState
from etcdtui.model.monitoring.log_line import stamp_of
from etcdtui.providers.base import Provider
from etcdtui.providers.local import node as local_node
from etcdtui.providers.local.cluster import cluster_version
from etcdtui.providers.local.demo import attach_demo, open_demo
from etcdtui.providers.local.ports import is_taken, port_of
from etcdtui.providers.offline.data_dir import Gap
from tests.providers.local.support import QUICK, demo, etcdctl, left_over, node, pids, wait_healthy
from tests.support.timeouts import scaled_timeout
from tests.support.tools import OLD_TOO, etcd, release
from tests.support.waiting import wait_until

EXIT_TIMEOUT = 30.0
"""Timeout in seconds for an etcd that cannot start to exit. The wait ends as soon as it exits."""


@pytest.mark.parametrize("version", OLD_TOO)
def test_data_survives_stop_kill_and_restart(tmp_path: Path, version: str) -> None:
    with demo(tmp_path, version=version) as provider:
        assert [n.run_state for n in provider.nodes()] == [RunState.RUNNING] * 3
        assert all(n.etcd_version.startswith(version) for n in provider.nodes())
        assert provider.started_here == ("n1", "n2", "n3")
        wait_healthy(provider)
        etcdctl(provider, "put", "color", "blue")

        assert provider.lifecycle.plan_stop("n1", 10).run().text.startswith("n1: stopped")
        assert (node(provider, "n1").run_state, node(provider, "n1").detail) == (RunState.STOPPED, "stopped")
        assert provider.lifecycle.plan_stop("n1", 10).run().text == "n1: is not running"
        assert provider.lifecycle.plan_kill("n2").run().text.startswith("n2: killed")
        assert (node(provider, "n2").run_state, node(provider, "n2").detail) == (
            RunState.STOPPED,
            "killed with SIGKILL",
        )
        for name in ("n1", "n2"):
            assert provider.lifecycle.plan_start(name).run().text.startswith(f"{name}: started")
            assert provider.lifecycle.plan_start(name).run().text.startswith(f"{name}: already running")
        wait_healthy(provider)
        before = pids(provider)
        assert provider.shutdown() == ("n1", "n2", "n3")
        assert provider.shutdown() == ()
        assert not any(psutil.pid_exists(pid) for pid in before)
        assert [n.run_state for n in provider.nodes()] == [RunState.STOPPED] * 3
        with pytest.raises(ProviderError, match="being closed"):
            provider.lifecycle.plan_start("n1").run()

    with demo(tmp_path, nodes=None, version=version) as again:
        wait_healthy(again)
        assert etcdctl(again, "get", "color", "--print-value-only").strip() == "blue"
    assert left_over(tmp_path) == []


def test_dial_returns_a_working_client(tmp_path: Path) -> None:
    with demo(tmp_path, 1) as provider:
        wait_healthy(provider)
        api = provider.dial(provider.seeds()[0])
        try:
            assert api.status(20).version == release()
            assert [m.name for m in api.member_list(20)] == ["n1"]
        finally:
            api.close()
        with pytest.raises(ProviderError, match="nonsense"):
            provider.dial("nonsense://")


def test_provider_implements_the_protocols(tmp_path: Path) -> None:
    with demo(tmp_path, 1, launch=False) as provider:
        assert provider.lifecycle.can_kill and provider.inspector.logs
        assert isinstance(provider, Provider) and provider.observer.nodes
        assert provider.kind == "local"
        assert provider.name == "demo"
        assert node(provider, "n1").detail == "never started"


def test_killed_node_starts_again_at_once(tmp_path: Path) -> None:
    """The node's ports are free as soon as the kill is reported."""
    with demo(tmp_path, 3) as provider:
        wait_healthy(provider)
        for _ in range(3):
            provider.lifecycle.plan_kill("n3").run()
            assert "started" in provider.lifecycle.plan_start("n3").run().text


def test_commands_shown_are_the_commands_used(tmp_path: Path) -> None:
    root = tmp_path / "with a space"
    with demo(root, 1) as provider:
        pid = node(provider, "n1").pid
        assert shlex.split(provider.lifecycle.plan_start("n1").summary) == psutil.Process(pid).cmdline()
        assert provider.lifecycle.plan_stop("n1").summary == f"send SIGTERM to etcd (pid {pid})"
        assert provider.lifecycle.plan_kill("n1").summary == f"send SIGKILL to etcd (pid {pid})"
        provider.lifecycle.plan_kill("n1").run()
        assert provider.lifecycle.plan_stop("n1").summary == "nothing: n1 is not running"
        with pytest.raises(NodeError, match=r"n9: there is no such node \(the nodes are n1\)"):
            provider.lifecycle.plan_stop("n9", 1).run()


def test_second_open_adopts_and_leaves_running(tmp_path: Path) -> None:
    with demo(tmp_path) as provider:
        second = open_demo(tmp_path, nodes=3)
        assert pids(second) == pids(provider)
        assert second.started_here == ()
        # A node that was running at open time stays adopted, even after the second provider restarts it.
        second.lifecycle.plan_kill("n2").run()
        second.lifecycle.plan_start("n2").run()
        assert second.started_here == ()
        second.close(stop=True)
        assert len(pids(provider)) == 3
        # The first provider launched the cluster, so it also stops n2, regardless of who restarted it.
        assert provider.started_here == ("n1", "n2", "n3")
        provider.close(stop=True)
        assert left_over(tmp_path) == []


def test_second_open_stops_only_the_nodes_it_started(tmp_path: Path) -> None:
    with demo(tmp_path) as provider:
        wait_healthy(provider)  # wait for data, because an empty node is not restarted
        provider.lifecycle.plan_kill("n2").run()
        second = open_demo(tmp_path)
        assert second.started_here == ("n2",)
        assert second.shutdown() == ("n2",)
        assert [n.name for n in provider.nodes() if n.pid] == ["n1", "n3"]


def test_concurrent_opens_start_each_node_once(tmp_path: Path) -> None:
    with ThreadPoolExecutor(4) as pool:
        providers = list(pool.map(lambda _: open_demo(tmp_path, options=QUICK, settle=0), range(4)))
    try:
        assert len(left_over(tmp_path)) == 3
        assert len({tuple(pids(provider)) for provider in providers}) == 1
        assert sorted(len(provider.started_here) for provider in providers) == [0, 0, 0, 3]
    finally:
        providers[0].shutdown(everything=True)


def test_concurrent_opens_by_processes_start_each_node_once(tmp_path: Path) -> None:
    script = (
        "import sys, pathlib; from etcdtui.providers.local.demo import open_demo;"
        "open_demo(pathlib.Path(sys.argv[1]))"
    )
    openers = [subprocess.Popen([sys.executable, "-c", script, str(tmp_path)]) for _ in range(3)]
    assert [opener.wait(scaled_timeout(30)) for opener in openers] == [0, 0, 0]
    try:
        assert len(left_over(tmp_path)) == 3
    finally:
        attach_demo(tmp_path).shutdown(everything=True)
    assert left_over(tmp_path) == []


def test_attach_starts_nothing(tmp_path: Path) -> None:
    with pytest.raises(ProviderError, match=r"no demo cluster here: .*run etcdtui demo --dir "):
        attach_demo(tmp_path / "nowhere")
    assert not (tmp_path / "nowhere").exists()
    with demo(tmp_path, launch=False):
        assert [n.run_state for n in attach_demo(tmp_path).nodes()] == [RunState.STOPPED] * 3
        assert left_over(tmp_path) == []


def test_reused_pid_is_not_mistaken_for_the_node(tmp_path: Path) -> None:
    stranger = subprocess.Popen(["sleep", "60"])
    with stranger, demo(tmp_path, 1) as provider:
        provider.lifecycle.plan_kill("n1").run()
        run = json.loads((tmp_path / "n1.run.json").read_text())
        run.update(pid=stranger.pid, ended_by="", exit_code=None)
        (tmp_path / "n1.run.json").write_text(json.dumps(run))
        for looking in (provider, attach_demo(tmp_path)):
            assert node(looking, "n1").pid is None
            assert looking.lifecycle.plan_kill("n1").run().text == "n1: is not running"
        assert stranger.poll() is None
        assert provider.lifecycle.plan_start("n1").run().text.startswith("n1: started")
        stranger.kill()


def test_exit_code_is_not_applied_to_a_later_process_with_the_same_pid(tmp_path: Path) -> None:
    """Another console's etcd may reuse the pid, and must not be reported as exited."""
    child, created = local_node.spawn(["false"], tmp_path / "n1.log", tmp_path / "n1")
    child.wait(scaled_timeout(10))
    assert local_node.exit_code(local_node.Run(child.pid, created, "3.5.1", 0)) == 1
    assert local_node.exit_code(local_node.Run(child.pid, created + 60, "3.5.1", 0)) is None


def test_own_child_counts_as_running_until_it_has_an_exit_code(tmp_path: Path, monkeypatch) -> None:
    """`sleep` with a hidden command line stands in for a process that is exiting."""
    child, created = local_node.spawn(["sleep", "600"], tmp_path / "n1.log", tmp_path / "n1")
    run = local_node.Run(child.pid, created, "3.5.1", 0)
    with child:
        of_another_directory = local_node.find_process(run, tmp_path / "n1")
        monkeypatch.setattr(local_node.psutil.Process, "cmdline", lambda _: [])
        found = local_node.find_process(run, tmp_path / "n1")
        child.kill()
    assert of_another_directory is None and found is not None
    assert (local_node.find_process(run, tmp_path / "n1"), local_node.exit_code(run)) == (None, -9)


def test_process_is_still_found_after_a_clock_change(tmp_path: Path) -> None:
    """The creation time shifts with the clock, but the command line still identifies the process."""
    with demo(tmp_path, 1) as provider:
        run = json.loads((tmp_path / "n1.run.json").read_text())
        run["created"] += 7200
        (tmp_path / "n1.run.json").write_text(json.dumps(run))
        assert node(attach_demo(tmp_path), "n1").pid == run["pid"]
        assert node(provider, "n1").pid == run["pid"]


def test_process_without_a_run_file_is_adopted(tmp_path: Path) -> None:
    """This happens if a console is killed between starting etcd and writing the run file."""
    with demo(tmp_path, 1) as provider:
        pid = node(provider, "n1").pid
        (tmp_path / "n1.run.json").unlink()
        other = open_demo(tmp_path)
        assert node(other, "n1").pid == pid
        assert other.started_here == ()


def test_process_without_a_run_file_is_adopted_although_its_data_looks_old(
    tmp_path: Path, monkeypatch
) -> None:
    """The files of a running etcd change while they are read."""
    with demo(tmp_path, 1) as provider:
        pid = node(provider, "n1").pid
        (tmp_path / "n1.run.json").unlink()
        monkeypatch.setattr(
            "etcdtui.providers.local.cluster.find_gap", lambda *_: Gap("n1", {"n1": 1}, False)
        )
        other = open_demo(tmp_path)
        assert (node(other, "n1").pid, other.notes) == (pid, ())


def test_process_without_a_run_file_is_adopted_before_it_listens(tmp_path: Path) -> None:
    """The next console may start before etcd has opened its ports."""
    with demo(tmp_path, 1) as provider:
        wait_healthy(provider)
        own = node(provider, "n1")
        argv = shlex.split(provider.lifecycle.plan_start("n1").summary)
        provider.lifecycle.plan_stop("n1", 10).run()
        # etcd reads its configuration first, so a FIFO blocks it until the test writes the file.
        flags = [word for word in argv[1 : -len(QUICK)] if not re.match(r"--[\w-]+=", word)]
        settings = json.dumps({flag[2:]: value for flag, value in zip(flags[::2], flags[1::2], strict=True)})
        pipe = tmp_path / "configuration"
        os.mkfifo(pipe)
        child, _ = local_node.spawn([*argv, "--config-file", str(pipe)], tmp_path / "n1.log", tmp_path / "n1")
        assert not any(is_taken(port_of(url)) for url in (*own.client_urls, *own.peer_urls))
        provider.lifecycle.plan_start("n1").run()
        assert node(provider, "n1").pid == child.pid
        with pipe.open("w") as stream:
            stream.write(settings)
            # etcd reads the file twice.
            pipe.unlink()
            pipe.write_text(settings)
        wait_healthy(provider)


def test_frozen_node_is_reported_and_can_be_stopped(tmp_path: Path) -> None:
    with demo(tmp_path, 1) as provider:
        wait_healthy(provider)
        pid = node(provider, "n1").pid
        assert pid is not None
        os.kill(pid, signal.SIGSTOP)
        wait_until(lambda: node(provider, "n1").run_state is RunState.FROZEN, "frozen")
        assert f"kill -CONT {pid}" in node(provider, "n1").detail
        assert provider.lifecycle.plan_start("n1").run().text.startswith("n1: already running")
        assert provider.lifecycle.plan_stop("n1", 10).run().text.startswith("n1: stopped")


def test_crash_is_reported_with_its_reason_in_every_console(tmp_path: Path) -> None:
    with demo(tmp_path) as provider:
        wait_healthy(provider)
        other = attach_demo(tmp_path)
        victims = {n.name: n.pid for n in provider.nodes()}
        assert victims["n1"] and victims["n2"]
        os.kill(victims["n1"], signal.SIGKILL)
        wait_until(lambda: node(provider, "n1").run_state is RunState.FAILED, "failed")
        assert node(provider, "n1").detail == "terminated by SIGKILL"
        assert [size > free for free, size in node(provider, "n1").disks] == [True]
        # The exit code is saved in the run file for other processes.
        assert json.loads((tmp_path / "n1.run.json").read_text())["exit_code"] == -signal.SIGKILL
        # Ignore the free disk space, which changes between two polls.
        assert replace(node(other, "n1"), disks=()) == replace(node(provider, "n1"), disks=())
        # Like systemd, treat an external SIGTERM as a clean stop.
        os.kill(victims["n2"], signal.SIGTERM)
        wait_until(lambda: node(provider, "n2").run_state is RunState.STOPPED, "stopped")
        assert node(provider, "n2").detail == "terminated by SIGTERM"


@pytest.mark.parametrize("version", OLD_TOO)
def test_port_in_use_error_has_the_port_the_pid_and_a_hint(tmp_path: Path, version: str) -> None:
    with demo(tmp_path, 1, version, launch=False) as provider:
        port = port_of(provider.seeds()[0])
        with socket.socket() as squatter:
            squatter.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)  # ignore connections in TIME_WAIT
            squatter.bind(("0.0.0.0", port))
            squatter.listen()
            wanted = (
                rf"^n1: port {port} of 127.0.0.1 is taken by pid {os.getpid()} \(.*\) \(stop that process"
            )
            with pytest.raises(NodeError, match=wanted):
                provider.lifecycle.plan_start("n1").run()
        assert provider.lifecycle.plan_start("n1").run().text.startswith("n1: started")


def test_launch_is_undone_when_a_node_cannot_start(tmp_path: Path) -> None:
    with demo(tmp_path, launch=False) as provider:
        (tmp_path / "n2").write_text("in the way")
        with pytest.raises(NodeError, match=r"n2: .*n2: the data directory is a file"):
            provider.launch()
        assert left_over(tmp_path) == []
        # The launch succeeds once the problem is fixed.
        (tmp_path / "n2").unlink()
        provider.launch()
        assert len(pids(provider)) == 3
        provider.lifecycle.plan_kill("n3").run()
        (tmp_path / "n3").rename(tmp_path / "aside")
        (tmp_path / "n3").write_text("in the way")
        adopting = open_demo(tmp_path)
        assert "n3: the data directory is a file" in adopting.notes[0]
        assert len(pids(adopting)) == 2


@pytest.mark.parametrize("version", OLD_TOO)
def test_damaged_data_is_reported_with_the_etcd_error(tmp_path: Path, version: str) -> None:
    with demo(tmp_path, 1, version, launch=False) as provider:
        for name in ("snap/db", "wal/0000000000000000-0000000000000000.wal"):
            file = tmp_path / "n1" / "member" / name
            file.parent.mkdir(parents=True)
            file.write_text("garbage")
        provider.launch(EXIT_TIMEOUT)
        assert "member is damaged" in provider.notes[-1]
        assert node(provider, "n1").run_state is RunState.STOPPED

        # Without a WAL, only etcd reads the database.
        file.unlink()
        with pytest.raises(NodeError, match=r"^n1: etcd exited with \d: .*invalid database"):
            provider.launch(EXIT_TIMEOUT)
        assert node(provider, "n1").run_state is RunState.FAILED
        assert "invalid database" in node(provider, "n1").detail


@pytest.mark.parametrize("version", OLD_TOO)
def test_bad_flag_is_reported_with_the_etcd_error(tmp_path: Path, version: str) -> None:
    for flag, words in (
        ("--nonsense", "flag provided but not defined"),
        ("--election-timeout=10", "5 times"),
    ):
        root = tmp_path / flag[2:6]
        with pytest.raises(NodeError, match=rf"^n1: etcd exited with \d: .*{words}.*its log is"):
            open_demo(root, nodes=1, binary=etcd(version), options=[flag], settle=EXIT_TIMEOUT)
        assert left_over(root) == []


@pytest.mark.parametrize("version", OLD_TOO)
def test_watch_for_an_early_exit_ends_when_the_nodes_serve(tmp_path: Path, version: str) -> None:
    with demo(tmp_path, version=version, launch=False) as provider:
        provider.launch(settle=24 * 3600)
        assert all(cluster_version(url) for url in provider.seeds())


@pytest.mark.parametrize("version", OLD_TOO)
def test_node_that_listens_and_then_learns_of_its_removal_is_reported(tmp_path: Path, version: str) -> None:
    with demo(tmp_path, version=version) as provider:
        wait_healthy(provider)
        provider.lifecycle.plan_stop("n3", 10).run()
        members = json.loads(etcdctl(provider, "member", "list", "-w=json"))["members"]
        etcdctl(provider, "member", "remove", *(f"{m['ID']:x}" for m in members if m["name"] == "n3"))

        with pytest.raises(NodeError, match=r"^n3: etcd exited with \d: .*removed"):
            provider.launch(EXIT_TIMEOUT)


def test_missing_binary_is_reported(tmp_path: Path) -> None:
    binary = tmp_path / "etcd"
    binary.write_bytes(etcd().read_bytes())
    binary.chmod(0o755)
    provider = open_demo(tmp_path / "demo", nodes=1, binary=binary, launch=False)
    binary.unlink()
    with pytest.raises(NodeError, match=f"n1: {binary} is missing"):
        provider.lifecycle.plan_start("n1").run()


def test_invalid_node_counts_are_rejected(tmp_path: Path) -> None:
    for count in (0, 10):
        with pytest.raises(UsageError, match=f"--nodes {count}: a demo has 1 to 9 nodes"):
            open_demo(tmp_path, nodes=count, launch=False)
    assert open_demo(tmp_path, launch=False).notes == ()
    with pytest.raises(UsageError, match=r"--nodes 5: the demo in .* has 3 nodes \(omit --nodes, or move"):
        open_demo(tmp_path, nodes=5, launch=False)
    even = open_demo(tmp_path / "even", nodes=4, launch=False)
    assert even.notes == ("4 voters tolerate no more failures than 3: an odd number is better",)


def test_damaged_and_foreign_files_are_reported(tmp_path: Path) -> None:
    cluster = tmp_path / "cluster.json"
    for content, words in (
        ("{", "not valid JSON"),
        ("[]", "a JSON object is expected"),
        ('{"format": 2}', "format 2 is not supported; this etcdtui reads format 1"),
        ('{"format": 1, "nodes": 3}', "damaged"),
    ):
        cluster.write_text(content)
        with pytest.raises(ProviderError, match=rf"^{cluster}: {words}"):
            open_demo(tmp_path, launch=False)
    cluster.unlink()
    (tmp_path / "n2").mkdir()
    with pytest.raises(ProviderError, match=r"holds the data of n2 and no cluster\.json"):
        open_demo(tmp_path, launch=False)
    with pytest.raises(ProviderError, match="cannot be created"):
        open_demo(Path("/dev/null/demo"), launch=False)


def test_damaged_run_file_is_an_error_but_shutdown_still_works(tmp_path: Path) -> None:
    with demo(tmp_path, 1) as provider:
        pid, file = node(provider, "n1").pid, tmp_path / "n1.run.json"
        file.write_text(file.read_text().replace("{", '{"format": 1,', 1))
        assert pid and node(provider, "n1").pid == pid
        file.write_text('{"pid": 1}')
        with pytest.raises(ProviderError, match=r"n1\.run\.json: damaged"):
            provider.nodes()
        file.write_text('{"format": 2}')
        with pytest.raises(ProviderError, match=r"n1\.run\.json: written by a newer etcdtui"):
            provider.nodes()
        provider.shutdown()
        assert left_over(tmp_path) == []


def test_shutdown_works_after_the_directory_is_removed(tmp_path: Path) -> None:
    root = tmp_path / "demo"
    with demo(root) as provider:
        # Wait first, because etcd exits if its files disappear while it is creating them.
        wait_healthy(provider)
        assert len(pids(provider)) == 3
        root.rename(tmp_path / "elsewhere")
        assert provider.shutdown() == ("n1", "n2", "n3")
        assert left_over(root) == []


def test_nodes_added_by_another_console_are_seen(tmp_path: Path) -> None:
    with demo(tmp_path, 1, launch=False) as provider:
        cluster = tmp_path / "cluster.json"
        raw = json.loads(cluster.read_text())
        raw["nodes"].append({**raw["nodes"][0], "name": "n2", "client_url": "http://127.0.0.1:1"})
        (tmp_path / "new.json").write_text(json.dumps(raw))
        (tmp_path / "new.json").rename(cluster)
        assert [n.name for n in provider.nodes()] == ["n1", "n2"]
        assert provider.seeds()[1] == "http://127.0.0.1:1"


def test_log_is_read_and_followed(tmp_path: Path) -> None:
    with demo(tmp_path, 1) as provider:
        wait_healthy(provider)
        assert len(provider.log_tail("n1", 5)) == 5
        everything = provider.log_from("n1", "2000-01-01 00:00:00", 10_000)
        middle = stamp_of(everything[-1])
        assert provider.log_from("n1", middle, 3)[0] == next(x for x in everything if stamp_of(x) == middle)
        assert provider.log_from("n1", "2999-01-01 00:00:00", 10) == ()
        enough = threading.Event()
        lines: list[str] = []

        def read() -> None:
            for line in provider.log_follow("n1", enough.is_set):
                lines.append(line)
                if "skipped leadership transfer" in line:
                    enough.set()

        reader = threading.Thread(target=read)
        reader.start()

        def wrote_and_seen() -> bool:
            with (tmp_path / "n1.log").open("a") as log:
                log.write("a line of ours\n")
            return bool(lines)

        wait_until(wrote_and_seen, "following")
        provider.lifecycle.plan_stop("n1", 10).run()
        reader.join(scaled_timeout(20))
        assert enough.is_set()
