"""Finds the threads, sockets, pipes and child processes that closed sessions leave behind.

It does not see the native threads that gRPC keeps for the whole process. Start servers before the check.
"""

import contextlib
import os
import random
import sys
import threading
import time
import traceback
import uuid
from concurrent.futures import CancelledError
from functools import partial
from pathlib import Path
from unittest import mock

from etcdtui.errors import EtcdtuiError
from etcdtui.polling import wait_until
from etcdtui.runtime.session import Session
from etcdtui.shared_threads import SHARED
from etcdtui.tasks import Tasks
from tests.support.timeouts import scaled_timeout


def _threads(*, with_idle_pool):
    frames = sys._current_frames()
    for thread in threading.enumerate():
        stack = traceback.extract_stack(frames[thread.ident]) if thread.ident in frames else []
        if with_idle_pool or not any(frame.name in ("_next", "_run_scheduler") for frame in stack):
            places = " > ".join(f"{Path(frame.filename).name}:{frame.lineno}" for frame in stack[3:])
            yield thread, f"thread {thread.name} at {places}"


def _descriptors():
    tables = "".join(Path("/proc/net", name).read_text() for name in ("tcp", "unix")).splitlines()
    for link in Path("/proc/self/fd").iterdir():
        with contextlib.suppress(OSError):
            if (target := str(link.readlink())).startswith(("socket:", "pipe:")):
                inode = target.partition("[")[2][:-1]
                yield target, f"{target} {next((line for line in tables if f' {inode}' in line), '')}"


def _processes(marker):
    """Yield our children, including zombies, and the orphans that have inherited the marker."""
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            name, _, fields = (process / "stat").read_text().rpartition(")")
            if int(fields.split()[1]) == os.getpid() or marker.encode() in (process / "environ").read_bytes():
                yield (
                    process,
                    f"process {name}) {fields.split()[0]} {(process / 'cmdline').read_bytes()[:200]}",
                )


@contextlib.contextmanager
def no_leaks(seconds=3.0):
    """Assert that everything that the block has started is gone at most `seconds` after it."""
    # The timers of another test's fixture keep the shared pool alive.
    marker, is_alone = uuid.uuid4().hex, not SHARED._later

    def resources():
        timers = ((number, f"timer {work}") for _, number, work in list(SHARED._later) if is_alone)
        return dict([*_threads(with_idle_pool=is_alone), *timers, *_descriptors(), *_processes(marker)])

    def leaks():
        return [text for resource, text in resources().items() if resource not in before]

    before = resources()
    with mock.patch.dict(os.environ, ETCDTUI_TEST_LEAKS=marker):
        yield
    assert wait_until(lambda: not leaks(), scaled_timeout(seconds), 0.05), "\n".join(["left:", *leaks()])


def _connect(session):
    session.provider.observer.connect(scaled_timeout(20))


def _poll(session):
    session.read_metrics(1)
    session.keep_history()
    session.start_background_tasks()
    session.diagnosis.watch_remedies()
    assert session.settled().answers or session.tasks.closed.is_set()


def _diagnose(session):
    session.diagnosis.run()


def _follow_log(session):
    if session.logs is not None:
        for node in session.state().nodes[:1]:
            list(session.logs.log_follow(node.name, session.tasks.closed.is_set, 5))


PHASES = (_connect, _poll, _diagnose, _follow_log)


def _until_closed(phase, session):
    try:
        phase(session)
    except EtcdtuiError, CancelledError:
        if not session.tasks.closed.is_set():
            raise


def close_at_random_moments(open_provider, *, rounds=8, seed=0, seconds=3.0):
    """Open sessions on new providers, close each during one of the `PHASES`, and assert that nothing is left.

    A first session measures the phases, so that the moments fall into them on any machine.
    """
    rng, durations, users, calls = random.Random(seed), {_follow_log: 0.2}, Tasks("user"), []
    with no_leaks(seconds):
        with contextlib.closing(Session(open_provider(), profile="leaks", refresh=0.2)) as session:
            for phase in PHASES[:-1]:
                began = time.monotonic()
                phase(session)
                durations[phase] = time.monotonic() - began
        for number in range(rounds):
            *earlier, phase = PHASES[: 1 + number % len(PHASES)]
            with contextlib.closing(Session(open_provider(), profile="leaks", refresh=0.2)) as session:
                for prepare in earlier[:2]:
                    prepare(session)
                calls.append(users.submit(phase.__name__, partial(_until_closed, phase, session)))
                # The first session also had to import the code, so early moments get more weight.
                with contextlib.suppress(TimeoutError):
                    calls[-1].result(durations[phase] * rng.random() ** 3)
    for call in calls:
        call.result()
