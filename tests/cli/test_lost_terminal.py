"""A plan on a real cluster survives its terminal, and the next launch shows the result."""

import contextlib
import json
import os
import pty
import signal
import subprocess
import sys
import termios

import psutil
import pytest

from etcdtui import paths
from etcdtui.runtime import lost_terminal
from tests.support.etcd import running
from tests.support.timeouts import scaled_timeout
from tests.support.tmux import Console
from tests.support.waiting import wait_until

MISSED = "after the terminal was lost: restart n"
HANG_UP_AT_EACH_RECORD = """
import os, signal, sys
from etcdtui.cli import main
from etcdtui.ops.engine.plan_log import PlanLog
write = PlanLog.write
PlanLog.write = lambda *args, **details: (os.kill(os.getpid(), signal.SIGHUP), write(*args, **details))
sys.exit(main())
"""


def audited(cli, phase):
    lines = cli.audit.read_text().split("\n")[:-1] if cli.audit.exists() else []
    return [entry for entry in map(json.loads, lines) if entry["phase"] == phase]


def has_exited_after_sighup(process):
    with contextlib.suppress(psutil.NoSuchProcess):
        process.send_signal(signal.SIGHUP)
        return process.status() == psutil.STATUS_ZOMBIE
    return True


def assert_finished(cli):
    ends = audited(cli, "end")
    assert [end["outcome"] for end in ends] == ["done"] * ends[0]["total"]
    assert cli("status", "demo").returncode == 0
    assert not list(cli.root.rglob("crash-*"))


def in_tmux(cli, name, *args):
    return contextlib.closing(Console(cli.root, name, list(args), cli.environ()))


def begin_in_console(cli, console, action):
    console.wait_for("3 of 3 voters healthy")
    console.press(":")
    console.press(action)
    console.wait_for(action)
    console.press("Enter")
    console.wait_for("y: run")
    console.press("y")
    wait_until(lambda: audited(cli, "begin"), "the first step", 60)


def test_command_finishes_after_many_hangups_and_the_console_shows_it(demo):
    with in_tmux(demo, "first", "restart", "n2", "demo", "--yes") as command:
        wait_until(lambda: audited(demo, "begin"), "the first step", 60)
    wait_until(lambda: has_exited_after_sighup(command.process), "the exit", 90)
    assert_finished(demo)
    with in_tmux(demo, "second", "launch", "demo") as console:
        console.wait_for(f"done at .*{MISSED}2")
    assert not demo("plans", "demo").stderr


@pytest.mark.slow
def test_console_finishes_after_many_hangups_and_plans_shows_it_once(demo):
    with in_tmux(demo, "first", "launch", "demo") as console:
        begin_in_console(demo, console, "restart n2")
    wait_until(lambda: has_exited_after_sighup(console.process), "the exit", 90)
    assert_finished(demo)
    assert [MISSED in demo("plans", "demo").stderr for _ in range(2)] == [True, False]


@pytest.mark.slow
def test_command_on_several_clusters_finishes_all_after_many_hangups(cli):
    with running(cli.root / "a", 3) as first, running(cli.root / "b", 3) as second:
        profiles = {
            name: {"kind": "endpoints", "endpoints": list(cluster.urls)}
            for name, cluster in (("a", first), ("b", second))
        }
        config = cli.root / "fleet.yaml"
        config.write_text(json.dumps({"profiles": profiles}))
        argv = [sys.executable, "-c", HANG_UP_AT_EACH_RECORD, "defrag", "--all", "--parallel", "1", "--yes"]
        argv += ["--min-free-percent", "0", "--min-free-bytes", "0", "--config", str(config)]
        master, slave = pty.openpty()
        os.close(master)
        with os.fdopen(slave, "wb") as terminal:
            done = subprocess.run(
                argv, stdout=terminal, stderr=subprocess.PIPE, env=cli.environ(), check=False
            )
        assert done.returncode == 0, done.stderr
        for name in profiles:
            assert "done at " in cli("plans", name, "--config", str(config)).stderr


@pytest.mark.long
def test_terminated_console_leaves_no_node_stopped(demo):
    with in_tmux(demo, "first", "launch", "demo") as console:
        begin_in_console(demo, console, "rolling-restart")
        console.process.terminate()
        wait_until(lambda: console.ended, "the exit", 60)
        assert console.exit_code() == 143
    assert audited(demo, "cancelled")
    assert demo("status", "demo").returncode == 0


@pytest.mark.long
@pytest.mark.parametrize("is_seen", [False, True])
def test_result_before_a_late_hangup_is_kept_unless_a_key_was_pressed(demo, is_seen):
    with in_tmux(demo, "first", "launch", "demo") as console:
        begin_in_console(demo, console, "restart n2")
        console.wait_for(": Done")
        if is_seen:
            console.press("u")
            console.wait_for("No interrupted operations")
    wait_until(lambda: has_exited_after_sighup(console.process), "the exit", 60)
    assert (MISSED in demo("plans", "demo").stderr) != is_seen


@pytest.mark.slow
def test_plan_does_not_wait_for_a_stalled_terminal(demo):
    """The terminal then closes without any signal, as it does for a disowned job."""
    master, slave = pty.openpty()
    termios.tcflow(slave, termios.TCOOFF)
    argv = [sys.executable, "-m", "etcdtui", "restart", "n2", "demo", "--yes"]
    env = demo.environ(TERM="xterm")
    with subprocess.Popen(argv, stdin=slave, stdout=slave, stderr=slave, env=env) as process:
        try:
            wait_until(lambda: len(audited(demo, "end")) >= 2, "both steps", 60)
        finally:
            os.close(slave)
            os.close(master)
        assert process.wait(scaled_timeout(60)) == 0
    assert_finished(demo)
    assert MISSED in demo("plans", "demo").stderr


def test_damaged_foreign_and_newer_results_are_left_alone(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    directory = paths.state_dir() / "results"
    directory.mkdir(parents=True)
    record = {"cluster": "prod", "title": "\x1b[2J", "outcome": "done", "ended_at": "", "lines": ["\x1b[2J"]}
    others = [[], {}, record | {"lines": 1}, record | {"cluster": "test"}, record | {"format": 2}]
    for number, data in enumerate([record, *others]):
        (directory / f"{number}.json").write_text(json.dumps(data))
    (result,) = lost_terminal.take_missed("prod")
    assert "\x1b" not in result.heading + result.lines[0]
    assert len(list(directory.iterdir())) == len(others)
