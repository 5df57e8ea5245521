"""A console stops the nodes it started on every signal except SIGKILL, after which they are adopted."""

import contextlib
import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

import psutil
import pytest

from etcdtui.model.cluster import RunState
from etcdtui.providers.local.demo import attach_demo, open_demo
from tests.providers.local.support import QUICK, left_over, node, pids
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until

SCRIPT = """
import sys, time
from pathlib import Path
from etcdtui.cli.commands.launch import Cleanup
from etcdtui.providers.local.demo import open_demo
from etcdtui.runtime import console_signals

print("opening", flush=True)
with console_signals.handle_signals(), Cleanup() as cleanup:
    provider = open_demo(Path(sys.argv[1]), options=sys.argv[3:], launch=False)
    cleanup.finish(lambda: provider.close(stop=sys.argv[2] != "keep") or "")
    provider.launch()
    print("running", flush=True)
    for _ in range(600):
        # Short: a signal that comes just before Python begins to wait is handled after it.
        time.sleep(0.05)
    raise RuntimeError("nobody ended it")
"""


@contextlib.contextmanager
def console(directory: Path, keep: bool = False) -> Iterator[subprocess.Popen[str]]:
    argv = [sys.executable, "-c", SCRIPT, str(directory), "keep" if keep else "", *QUICK]
    process = subprocess.Popen(
        argv,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
        env={**os.environ, "ETCD_NAME": "wrong"},
    )
    try:
        yield process
    finally:
        process.kill()
        process.communicate()
        for pid in left_over(directory):
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)


def until(process: subprocess.Popen[str], word: str) -> None:
    assert process.stdout is not None
    for line in process.stdout:
        if line.strip() == word:
            return
    raise AssertionError(process.stderr.read() if process.stderr else "")


@pytest.mark.parametrize(
    "number",
    [
        signal.SIGHUP,
        *(pytest.param(signum, marks=pytest.mark.long) for signum in (signal.SIGTERM, signal.SIGINT)),
    ],
)
def test_termination_signals_leave_no_process(tmp_path: Path, number: signal.Signals) -> None:
    with console(tmp_path) as process:
        until(process, "running")
        assert len(left_over(tmp_path)) == 3
        process.send_signal(number)
        code = process.wait(scaled_timeout(15))
        assert left_over(tmp_path) == []
        # After an unhandled KeyboardInterrupt, Python kills itself with SIGINT.
        assert code == (-number if number is signal.SIGINT else 128 + number)


@pytest.mark.parametrize("delay_ms", [0, 20, 60, 120, 200])
def test_signal_in_the_middle_of_the_launch_leaves_no_process(tmp_path: Path, delay_ms: int) -> None:
    with console(tmp_path) as process:
        until(process, "opening")
        # The sleep is intentional: each delay interrupts the launch at a different point.
        time.sleep(delay_ms / 1000)
        process.send_signal(signal.SIGTERM)
        code = process.wait(scaled_timeout(15))
        assert code in (143, -signal.SIGTERM), process.stderr.read() if process.stderr else ""
        assert left_over(tmp_path) == []


def test_repeated_signals_do_not_interrupt_the_cleanup(tmp_path: Path) -> None:
    with console(tmp_path) as process:
        until(process, "running")
        for number in (signal.SIGTERM, signal.SIGTERM, signal.SIGHUP):
            process.send_signal(number)
        assert process.wait(scaled_timeout(15)) in (143, 129)
        assert left_over(tmp_path) == []


def test_children_have_no_terminal_and_no_etcd_variables(tmp_path: Path) -> None:
    with console(tmp_path) as process:
        until(process, "running")
        for pid in left_over(tmp_path):
            assert "ETCD_NAME" not in psutil.Process(pid).environ()
            assert os.getsid(pid) == pid
            assert Path(f"/proc/{pid}/fd/0").readlink() == Path("/dev/null")
        assert (tmp_path / "n1").stat().st_mode & 0o777 == 0o700


def test_zombie_of_another_console_is_not_shown_as_running(tmp_path: Path) -> None:
    with console(tmp_path) as process:
        until(process, "running")
        provider = attach_demo(tmp_path)
        pid = node(provider, "n1").pid
        assert pid is not None
        os.kill(pid, signal.SIGKILL)
        wait_until(lambda: node(provider, "n1").run_state is RunState.FAILED, "failed")
        # The parent is sleeping and has not reaped the process.
        assert psutil.Process(pid).status() == psutil.STATUS_ZOMBIE
        assert node(provider, "n1").detail == "exited unexpectedly: no reason in its log"


def test_keep_leaves_the_cluster_running(tmp_path: Path) -> None:
    with console(tmp_path, keep=True) as process:
        until(process, "running")
        process.send_signal(signal.SIGTERM)
        assert process.wait(scaled_timeout(15)) == 143
        assert len(left_over(tmp_path)) == 3
        assert attach_demo(tmp_path).shutdown(everything=True) == ("n1", "n2", "n3")


def test_nodes_are_adopted_after_the_console_is_killed(tmp_path: Path) -> None:
    with console(tmp_path) as process:
        until(process, "running")
        before = left_over(tmp_path)
        process.kill()
        process.wait(scaled_timeout(15))
        provider = open_demo(tmp_path)
        assert sorted(pids(provider)) == sorted(before)
        assert provider.started_here == ()
        provider.close(stop=True)
        assert len(pids(provider)) == 3
        assert provider.shutdown(everything=True) == ("n1", "n2", "n3")
        assert left_over(tmp_path) == []
