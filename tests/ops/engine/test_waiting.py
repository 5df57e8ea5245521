"""The pace of a wait, on a fake clock."""

from types import SimpleNamespace

import pytest

from etcdtui.ops.engine import waiting
from etcdtui.ops.engine.verifications import CheckResult


@pytest.mark.parametrize(
    ("duration", "result", "pause"),
    [
        (0.001, CheckResult(False, ""), 0.1),
        (0.05, CheckResult(False, ""), 0.2),
        (2, CheckResult(False, ""), 0.5),
        (2, CheckResult(True, "", stable_for=0.3), 0.3),
        (2, CheckResult(False, "", changes_in=0.2), 0.2),
    ],
)
def test_slow_check_is_repeated_less_often(monkeypatch, duration, result, pause):
    spent = [100.0]
    monkeypatch.setattr(waiting, "time", SimpleNamespace(monotonic=lambda: sum(spent), sleep=spent.append))
    waiting.wait_for(lambda: spent.append(duration) or result, 10, bool, str)
    assert spent[2] == pytest.approx(pause)


def wait_through(polls):
    """Wait for a process that lasts 5 seconds. A poll is the PID that it has found, and its duration."""
    spent = [100.0]
    remaining = iter(polls)

    def check():
        pid, duration = next(remaining)
        spent.append(duration)
        return CheckResult(True, f"process {pid}", stable_for=5, pid=pid)

    return waiting.wait_for(check, 60, bool, str, clock=lambda: sum(spent), wait_for_change=spent.append)


def test_slow_poll_does_not_prove_that_a_process_has_lasted():
    end, result = wait_through([(1, 0), (1, 6), *[(2, 1)] * 9])
    assert (end, result.pid) == (waiting.WaitEnd.DONE, 2)


def test_poll_between_two_processes_does_not_hide_a_restart_loop():
    end, _ = wait_through((pid, 1) for number in range(1, 20) for pid in (number, None))
    assert end is waiting.WaitEnd.LOST
