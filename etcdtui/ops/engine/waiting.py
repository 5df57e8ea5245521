"""Repeats a check until it passes, fails permanently or times out."""

import time
from collections.abc import Callable
from dataclasses import dataclass
from enum import Enum, auto

from etcdtui.errors import EtcdtuiError
from etcdtui.ops.engine.verifications import CheckResult

CHECK_INTERVAL = 0.1
"""Interval in seconds between evaluations of preconditions or of a verification."""
MAX_CHECK_INTERVAL = 0.5
"""The interval of a verification grows with the wait, up to this many seconds."""
MAX_CRASHES = 5
"""A verification fails once it has seen etcd exit this often, even if it is restarted at once."""
PAUSE_RATIO = 4
"""A check can run a probe on every host, so the pause after it is this many times as long as the check."""
_RESTART_LOOP = CheckResult(
    done=False, text=f"etcd is in a restart loop: it has exited {MAX_CRASHES} times", lost=True
)


class WaitEnd(Enum):
    DONE = auto()
    LOST = auto()
    TIMED_OUT = auto()
    CANCELLED = auto()


@dataclass
class _Streak:
    """The time since which a check has had the same outcome, and the exits of etcd that it has seen."""

    since: float
    outcome: tuple[bool, bool] = (False, False)
    pid: int | None = None
    crashes: int = 0

    def add(self, result: CheckResult, now: float) -> None:
        outcome = (result.done, result.lost)
        is_other_process = self.pid is not None and result.pid not in (None, self.pid)
        if is_other_process or outcome != self.outcome:
            self.since = now
            if is_other_process or (result.lost and result.counts_as_crash):
                self.crashes += 1

        self.outcome = outcome
        # A poll between two processes has no PID. If it has seen the exit, that is counted already.
        if result.pid is not None or result.lost:
            self.pid = result.pid


def wait_for(
    check: Callable[[], CheckResult],
    timeout: float,
    report: Callable[[str], None],
    describe_error: Callable[[EtcdtuiError], str],
    is_cancelled: Callable[[], bool] = lambda: False,
    clock: Callable[[], float] | None = None,
    wait_for_change: Callable[[float], None] | None = None,
) -> tuple[WaitEnd, CheckResult]:
    """Return the reason for the end of the wait, and the last result.

    A check that passes when the time is up may still complete its `stable_for` period.

    Args:
        wait_for_change: pauses between two checks, and returns early if the cluster changes.
    """
    clock = clock or time.monotonic
    wait_for_change = wait_for_change or time.sleep
    streak = _Streak(clock())
    deadline = streak.since + timeout

    while True:
        began = clock()
        try:
            result = check()
        except EtcdtuiError as error:
            result = CheckResult(done=False, text=describe_error(error))
        now = clock()
        streak.add(result, now)
        report(result.text)

        # A slow check may have seen the process only at its beginning.
        seen_at = now if result.pid is None else max(began, streak.since)
        is_stable = seen_at - streak.since >= result.stable_for
        if result.done and is_stable:
            return WaitEnd.DONE, result
        if result.lost and (is_stable or streak.crashes >= MAX_CRASHES):
            return WaitEnd.LOST, result
        if streak.crashes >= MAX_CRASHES:
            return WaitEnd.LOST, _RESTART_LOOP
        if now >= deadline and not result.done:
            return WaitEnd.TIMED_OUT, result
        if is_cancelled():
            return WaitEnd.CANCELLED, result

        pause = PAUSE_RATIO * (now - began)
        if not result.stable_for:
            # A long wait checks less often.
            pause = max(pause, (now - streak.since) / 20)
        end = streak.since + result.stable_for if result.done else deadline
        wait_for_change(max(CHECK_INTERVAL, min(pause, MAX_CHECK_INTERVAL, end - now, result.changes_in)))
