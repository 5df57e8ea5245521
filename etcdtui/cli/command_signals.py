"""Stops a command gracefully on SIGTERM, SIGHUP, Ctrl+C or its deadline. A plan survives SIGHUP."""

import contextlib
import os
import signal
import sys
import threading
from collections import deque
from collections.abc import Callable, Iterator
from concurrent.futures import Future
from functools import partial
from types import FrameType
from typing import TYPE_CHECKING

from etcdtui.cli.output.printing import can_redraw
from etcdtui.debug_log import suppress
from etcdtui.runtime import lost_terminal
from etcdtui.tasks import Tasks

if TYPE_CHECKING:
    from etcdtui.ops.engine.cancelling import End
    from etcdtui.ops.engine.plan import Plan
    from etcdtui.ops.engine.running.progress import Progress

DEADLINE = signal.SIGALRM
"""The signal that is raised when the deadline expires."""
SIGNALS = {
    signal.SIGINT: "interrupted",
    signal.SIGTERM: "terminated",
    signal.SIGHUP: "terminal closed",
    DEADLINE: "deadline reached",
}
_REPEAT_INTERVAL = 0.5
"""Interval in seconds at which the deadline signal is repeated."""
_RETRY_DELAY = 0.1
"""Seconds after which a signal is sent again if Python has dropped its exception."""
_WRITE_TIMEOUT = 1.0
"""Seconds after which a plan continues although its terminal accepts no output."""
Handler = Callable[[int, FrameType | None], None]


class Stopped(BaseException):
    """Raised in the main thread by a signal handler to abort the command immediately."""

    def __init__(self, number: int) -> None:
        super().__init__(SIGNALS.get(signal.Signals(number), ""))
        self.number = number


def stop_at_once(number: int, _frame: FrameType | None) -> None:
    """Signal handler that aborts immediately by raising Stopped."""
    raise Stopped(number)


@contextlib.contextmanager
def handling(handler: Handler) -> Iterator[None]:
    """Install a signal handler for this context. Signals that are ignored, as under nohup, stay ignored."""
    if threading.current_thread() is not threading.main_thread():
        yield
        return
    before = {number: signal.getsignal(number) for number in SIGNALS}
    try:
        for number, old in before.items():
            if old is not signal.SIG_IGN:
                signal.signal(number, handler)
        yield
    finally:
        for number, old in before.items():
            signal.signal(number, old)


@contextlib.contextmanager
def stopping_at_once() -> Iterator[None]:
    """Raise Stopped from this context on a signal, whichever code the signal interrupts."""
    before = sys.unraisablehook
    thread = threading.get_ident()
    retries = Tasks("")

    def resend(number: int) -> None:
        if not retries.closed.wait(_RETRY_DELAY):
            signal.pthread_kill(thread, number)

    def retry(dropped: sys.UnraisableHookArgs) -> None:
        # Python prints and drops an exception in a finalizer, and every import runs one.
        if isinstance(dropped.exc_value, Stopped):
            # On a busy machine, the signal can arrive before this hook has returned.
            try:
                # Not `schedule`: the signal may have interrupted code that holds the pool's lock.
                retries.spawn("signal", partial(resend, dropped.exc_value.number))
            except Stopped:
                retry(dropped)
        else:
            before(dropped)

    with handling(stop_at_once):
        try:
            sys.unraisablehook = retry
            yield
        finally:
            sys.unraisablehook = before
            retries.close()


@contextlib.contextmanager
def ignoring_suspend() -> Iterator[None]:
    """Ignore Ctrl+Z in this context, including in child processes.

    A suspended plan would leave its node stopped and the cluster locked until the operator noticed.
    """
    if threading.current_thread() is not threading.main_thread():
        yield
        return
    before = signal.signal(signal.SIGTSTP, signal.SIG_IGN)
    try:
        yield
    finally:
        signal.signal(signal.SIGTSTP, before)


@contextlib.contextmanager
def deferred_signals() -> Iterator[None]:
    """Defer signals until the end of this context.

    An exception while a C extension is building its types, such as etcd's protobuf messages, causes a
    segmentation fault.
    """
    received: list[int] = []
    with handling(lambda number, _frame: received.append(number)):
        yield
    if received:
        signal.raise_signal(received[0])


@contextlib.contextmanager
def deadline(seconds: float | None) -> Iterator[None]:
    """Raise the deadline signal in this context after `seconds`. None disables the deadline."""
    if not seconds:
        yield
        return
    try:
        # Repeat the signal, because a library may swallow the exception.
        signal.setitimer(signal.ITIMER_REAL, seconds, _REPEAT_INTERVAL)
        yield
    finally:
        signal.setitimer(signal.ITIMER_REAL, 0)


class OrderlyStop:
    """Cancels a plan gracefully on the first signal (see `Progress.end`); the second raises Stopped.

    A terminal that hangs or is gone is no order to stop, however many SIGHUPs it causes.
    """

    def __init__(self, plan: Plan) -> None:
        self.cancel = threading.Event()
        self.number = 0
        """Number of the first signal received, or 0."""
        self.plan = plan
        """The running plan, or its automatic undo."""
        self._reviewed = plan.id
        self._end: End | None = None
        """The point at which the plan would stop if cancelled. None before its first step."""
        self._begun = 0
        """Number of steps that have started."""
        self._tasks = Tasks("output")
        self._writes = deque[Callable[[], None]]()
        self._writer: Future[None] | None = None

    def handle(self, number: int, _frame: FrameType | None) -> None:
        if number == signal.SIGHUP:
            lost_terminal.hang_up()
            return
        if number == self.number == DEADLINE:
            return
        if self.number:
            raise Stopped(number)
        self.request(number)
        text = f"etcdtui: {SIGNALS[signal.Signals(number)]}: {self._next()}; a second signal stops at once\n"
        # Do not use print(), because the signal may have interrupted another print().
        with suppress(OSError, ValueError):
            # On a terminal, the cursor may be at the end of the running step's line.
            start = "\r\x1b[K" if can_redraw(sys.stderr) else ""
            os.write(sys.stderr.fileno(), f"{start}{text}".encode())

    def _next(self) -> str:
        if self._end is None:
            return "stopping before the first step"
        if self.plan.id != self._reviewed:
            return "stopping once the plan is undone"
        return self._end.announcement(self.plan)

    def request(self, number: int) -> None:
        self.number = self.number or number
        self.cancel.set()

    def write(self, output: Callable[[], None]) -> None:
        """Print progress. A stalled terminal gets it later, so that no node stays stopped meanwhile."""
        self._writes.append(output)
        if self._writer is not None and not self._writer.done():
            return
        if not sys.stdout.isatty():
            self._flush()
            return
        self._writer = self._tasks.submit("progress", self._flush)
        with contextlib.suppress(TimeoutError):
            self._writer.result(_WRITE_TIMEOUT)

    def close(self) -> None:
        """Wait until all progress is printed, or its terminal is gone."""
        with contextlib.closing(self._tasks):
            if self._writer is not None:
                self._writer.result()
        self._flush()
        lost_terminal.store_unseen()

    def _flush(self) -> None:
        while self._writes:
            try:
                self._writes.popleft()()
            except OSError as error:
                if lost_terminal.explains(error):
                    lost_terminal.hang_up()
                else:
                    self.request(signal.SIGPIPE)

    def follow(self, progress: Progress) -> None:
        plan = progress.plan or self.plan
        if plan.id != self.plan.id and progress.phase == "guard":
            # An undo is stored, and takes the place of the plan, only with its first step.
            return
        self.plan = plan
        self._begun = progress.step_index + (progress.phase != "guard")
        self._end = progress.end

    def where(self) -> str:
        """Describe the most recently started step. Empty before the first step."""
        at = self._begun
        steps = self.plan.steps
        return f"step {at} of {len(steps)} ({steps[at - 1].title})" if at else ""
