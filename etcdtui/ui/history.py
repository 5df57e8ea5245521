"""Shows past cluster states from the recorded history on the main screen."""

import time
from collections.abc import Callable
from typing import TYPE_CHECKING

from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.events import Event, Severity
from etcdtui.model.text import duration
from etcdtui.runtime.session import Session
from etcdtui.ui.console import Console
from etcdtui.ui.threads import run

if TYPE_CHECKING:
    from etcdtui.runtime.monitoring.history import History

_Choose = Callable[["History", float], float | None]
_Moment = tuple[float, ClusterState, tuple[Event, ...]]
"""Time, state and the events up to that time. A state without rows means the live view."""


class Past:
    """Selects the point in time that the main screen shows."""

    def __init__(self, app: Console, session: Session) -> None:
        self._app = app
        self._session = session
        self.at: float | None = None
        """The displayed point in time as Unix time, or None for the live view."""
        self.over = False
        """Whether the console has switched to another cluster."""

    def move(self, seconds: float) -> None:
        """Move forward in time, or backward if `seconds` is negative."""
        self._go_to(lambda _history, now: now + seconds)

    def jump(self, direction: int) -> None:
        """Jump to the next failure or leader election, or to the previous one if `direction` is negative."""

        def event(history: History, now: float) -> float | None:
            events = history.events(time.time())
            times = [e.wall_time for e in events if e.kind == "leader" or e.severity is Severity.CRITICAL]
            if direction < 0:
                return max((at for at in times if at < now - 1), default=None)
            return min((at for at in times if at > now + 1), default=time.time())

        self._go_to(event)

    def leave(self) -> None:
        """Return to the live view."""
        if self.at is not None:
            self.at = None
            self._app.main.show_moment(self._session.state(), self._session.events())

    def _go_to(self, choose: _Choose) -> None:
        """Show the point in time that `choose` computes from the currently displayed time."""
        history = self._session.history
        if history is None:
            self._app.say("No history is recorded", "warning")
            return
        now = time.time() if self.at is None else self.at

        def read() -> _Moment | None:
            at = choose(history, now)
            if at is None:
                return None
            if at >= time.time() - 1:
                return time.time(), ClusterState(""), ()
            state = history.moment(at)
            return None if state is None else (at, state, history.events(at))

        run(
            self._app,
            self._session.tasks,
            read,
            self._show,
            lambda error: self._app.say(str(error), "error"),
            "past",
        )

    def _show(self, moment: _Moment | None) -> None:
        if self.over:
            return
        if moment is None:
            self._app.say("The history begins here")
            return
        self.at, state, events = moment
        if not state.rows:
            self.leave()
            return
        ago = duration(time.time() - self.at)
        clock = time.strftime("%a %H:%M:%S", time.localtime(self.at))
        self._app.main.show_moment(state, events, f" {clock} · {ago} ago · esc: now ")
