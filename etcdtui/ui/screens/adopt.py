"""The panel that saves the open cluster as a profile."""

from collections.abc import Callable
from typing import cast

from textual.app import ComposeResult
from textual.widgets import Input

from etcdtui.errors import EtcdtuiError
from etcdtui.model.state.events import Severity
from etcdtui.model.text import sanitize, upper_first
from etcdtui.runtime.fleet import Fleet
from etcdtui.runtime.session import Session
from etcdtui.ui.console import Console
from etcdtui.ui.rendering.spans import Line, Span
from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.threads import run

_EXPLANATION: Line = (Span("Its snapshots and history follow. No password is saved."),)


class AdoptPanel(Panel[None]):
    """Asks for the name, saves the profile, and connects with it.

    Args:
        name: the initial text of the field.
        opened: switches the console to the profile's session, and closes this panel.
    """

    def __init__(self, fleet: Fleet, session: Session, name: str, opened: Callable[[Session], None]) -> None:
        title = f"Save {sanitize(session.state().short_name)} as a profile"
        super().__init__(title, "Enter: save · Esc: cancel", [_EXPLANATION])
        self._fleet = fleet
        self._session = session
        self._opened = opened
        self._app = cast(Console, self.app)
        self._field = Input(name, placeholder="name, such as prod", compact=True)
        self._field.cursor_blink = False

    def extra(self) -> ComposeResult:
        yield self._field

    def on_mount(self) -> None:
        self._field.focus()

    def on_input_submitted(self, event: Input.Submitted) -> None:
        event.stop()
        if not (name := event.value.strip()):
            return

        self._field.disabled = True
        self.hint("Esc: close")
        self.show([(Span("Saving"),)])
        run(
            self._app,
            self._app.tasks,
            lambda: self._fleet.save_as(self._session, name),
            lambda warnings: self._connect(name, warnings),
            self._ask_again,
        )

    def _ask_again(self, error: EtcdtuiError) -> None:
        text = upper_first(sanitize(str(error)))
        if self not in self._app.screen_stack:
            self._app.say(text, "error")
            return

        self.show([_EXPLANATION, (Span(text, "warn"),)])
        self.hint("Enter: save · Esc: cancel")
        self._field.disabled = False
        self._field.focus()

    def _connect(self, name: str, warnings: list[str]) -> None:
        console = self._app
        saved = f"Saved the profile {name}"

        def failed(error: EtcdtuiError) -> None:
            if console.screen is self:
                self.dismiss(None)
            console.tell(saved, f"Cannot open it: {error}", *warnings)

        def connected(session: Session) -> None:
            # After Esc, the operator may have begun something on the old session.
            if console.screen is self:
                self._opened(session)
                self._close_old(name)
            session.note(Severity.OK, f"saved the profile {name}")
            console.tell(saved, f"Open it with `etcdtui launch {session.target}`", *warnings)

        self.show([(Span(f"{saved}; connecting"),)])
        run(console, console.tasks, lambda: self._fleet.open(name), connected, failed)

    def _close_old(self, name: str) -> None:
        if self._session.profile != name:
            self._fleet.remove(self._session.profile)
        self._app.tasks.spawn("close", self._session.close)
