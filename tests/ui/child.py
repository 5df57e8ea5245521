"""Runs the console on a scripted session and obeys line-based commands from `tests.ui.terminal`."""

from __future__ import annotations

import os
import sys
import threading
import time
from dataclasses import replace

from etcdtui.config.profiles import OwnCommand, UiSettings
from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.events import Severity
from etcdtui.runtime.console_signals import handle_signals
from etcdtui.ui.app import EtcdtuiApp, run_console
from etcdtui.ui.threads import post
from tests.ui.scripted import SCENES, ScriptedSession, interrupted


def bumped(old: ClusterState, by: int) -> ClusterState:
    """Return the snapshot with the first member's raft index increased."""
    first, *rest = old.rows
    assert first.reading.status is not None
    status = replace(first.reading.status, raft_index=first.reading.status.raft_index + by)
    row = replace(first, reading=replace(first.reading, status=status))
    return replace(old, rows=(row, *rest))


COMMANDS = (
    OwnCommand("well", "f6", ("sh", "-c", "stty size; read x; echo read $x on {member}"), wait=True),
    OwnCommand("killed", "f7", ("sh", "-c", "stty raw -echo; printf '\\033[?1049h'; kill -9 $$")),
    OwnCommand("lasting", "f8", ("sh", "-c", "echo $$ wai''ting; sleep 100")),
)


def lag(app: EtcdtuiApp) -> None:
    """Write to a terminal that is not being read, until the console drops its output."""
    written = threading.Semaphore(0)

    def write() -> None:
        app.copy_to_clipboard("x" * 100_000)
        written.release()

    while not app._driver._output.behind:
        post(app, write)
        written.acquire()


def wait_until_drawn(app: EtcdtuiApp) -> None:
    drawn = threading.Event()
    post(app, lambda: app.call_after_refresh(drawn.set))
    drawn.wait()


def hang(app: EtcdtuiApp) -> None:
    """Block the event loop forever."""
    blocked = threading.Event()

    def block() -> None:
        blocked.set()
        while True:
            time.sleep(0.1)

    post(app, block)
    blocked.wait()


def main() -> int:
    commands, replies, scene = int(sys.argv[1]), int(sys.argv[2]), sys.argv[3]
    left = (interrupted("p1", "restart n2", "its console ended"),) if "left" in sys.argv else ()
    session = ScriptedSession(SCENES[scene](), left=left)
    session.note(Severity.OK, "watching demo")
    app = EtcdtuiApp(session, UiSettings(commands=COMMANDS))

    def obey() -> None:
        with os.fdopen(commands) as lines:
            for line in lines:
                word, _, number = line.strip().partition(" ")
                if word == "begun":
                    session.started.wait()
                elif word == "same":
                    for _ in range(int(number)):
                        session.feed(replace(SCENES[scene](), seq=session.state().seq + 1))
                        time.sleep(0.2)
                elif word == "bump":
                    session.feed(bumped(session.state(), int(number)))
                elif word == "drawn":
                    wait_until_drawn(app)
                elif word == "lag":
                    lag(app)
                elif word == "hang":
                    hang(app)
                os.write(replies, f"{len(session.executed)} run\n".encode())

    threading.Thread(target=obey, daemon=True).start()
    with handle_signals():
        return run_console(app)


if __name__ == "__main__":
    raise SystemExit(main())
