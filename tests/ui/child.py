"""Runs the console on a scripted session and obeys line-based commands from `tests.ui.terminal`."""

import os
import sys
import threading
import time
from collections.abc import Callable, Iterator
from dataclasses import replace

from etcdtui.config.profiles import OwnCommand, UiSettings
from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.events import Severity
from etcdtui.polling import wait_until
from etcdtui.runtime.console_signals import handle_signals
from etcdtui.ui.app import EtcdtuiApp, run_console
from etcdtui.ui.threads import post
from tests.support.timeouts import scaled_timeout
from tests.ui.scripted import SCENES, ScriptedSession, interrupted, on_other_hosts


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


def open_screen(app: EtcdtuiApp, action: str) -> None:
    """Run an action, whichever screen has the keys, and wait for the screen that it opens."""
    depth = len(app.screen_stack)
    post(app, lambda: app.call_later(app.run_action, action))
    wait_until(lambda: len(app.screen_stack) > depth and app.screen.is_mounted, scaled_timeout(15), 0.05)
    wait_until_drawn(app)


def close_screens(app: EtcdtuiApp) -> None:
    for depth in range(len(app.screen_stack), 1, -1):
        post(app, lambda: app.screen.dismiss(None) and None)
        wait_until(lambda depth=depth: len(app.screen_stack) < depth, scaled_timeout(15), 0.05)


class WideLog:
    """A log whose lines are wider than the terminal, except for the last."""

    LINES = (*(f"line {number} {'x' * 200}" for number in range(100)), "panic: the last line")

    def log_tail(self, _node: str, lines: int) -> tuple[str, ...]:
        return self.LINES[-lines:]

    def log_follow(self, node: str, stop: Callable[[], bool], lines: int = 0) -> Iterator[str]:
        yield from self.log_tail(node, lines)
        wait_until(stop, scaled_timeout(60), 0.05)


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
    session = ScriptedSession(SCENES[scene](), left=left, logs=WideLog())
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
                elif word == "scene":
                    session.feed(SCENES[number]())
                elif word == "rename":
                    session.feed(on_other_hosts())
                elif word == "open":
                    open_screen(app, number)
                elif word == "close":
                    close_screens(app)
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
