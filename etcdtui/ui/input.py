"""The base of the console and the wizard: handles input in order, in panels only once they are visible."""

from __future__ import annotations

import asyncio
import time
from collections import deque
from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING

from textual.app import App, ReturnType
from textual.css.query import NoMatches
from textual.driver import Driver
from textual.errors import NoWidget
from textual.events import CursorPosition, Event, Key, MouseDown, MouseEvent, MouseUp, Paste, Resize
from textual.filter import LineFilter
from textual.message_pump import MessagePump
from textual.widget import Widget

from etcdtui.runtime.console_signals import on_request
from etcdtui.ui import themes
from etcdtui.ui.keyboard import ALT, Background
from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.terminal import Terminal, robust_driver

if TYPE_CHECKING:
    from etcdtui.ui.threads import FromThread

PAUSE = 0.3
"""Seconds without a key or click before a guarded panel accepts any: nobody reads it in less."""
DRAWN_WAIT = 2.0
"""Seconds until a terminal is asked again whether it has drawn a panel."""
_ROUNDS = 2
"""Visits to every widget on a key's path: its action posts a message, whose handler may post another."""


class InputApp(App[ReturnType]):
    """An application that finishes one key before it handles the next.

    Textual queues keys at the widget that has the focus when they arrive, and runs bindings later. Keys that
    arrive together would act in another order than typed: in the wrong field, or in a panel that was not
    open yet. A guarded panel (`Panel.GUARDED`) also discards keys pressed before the terminal has drawn it,
    however slow the connection: the terminal's answer arrives after those keys.
    """

    ENABLE_COMMAND_PALETTE = False

    def __init__(self) -> None:
        super().__init__()
        self._inputs: deque[Event] = deque()
        self._handling = False
        self._pressed_at = float("-inf")
        self._hidden: Panel[object] | None = None
        """The panel that waits until the terminal has drawn it."""
        self.own_theme = ""
        """The theme that was chosen by itself; empty if one was named."""
        self._column = 0
        """Column of the last cursor query, by which the terminal's answers are told apart."""
        self._terminal_answers = False

    def get_driver_class(self) -> type[Driver]:
        """Return a driver that survives the loss of the terminal."""
        return robust_driver(super().get_driver_class())

    def get_theme_variable_defaults(self) -> dict[str, str]:
        """Return defaults for theme variables that only this console has."""
        return themes.defaults(self.current_theme)

    def get_line_filters(self) -> Sequence[LineFilter]:
        """Return Textual's color filters; none for the theme without color."""
        return () if self.theme == themes.PLAIN else super().get_line_filters()

    def exit_on_signal(self) -> Callable[[], None]:
        """Exit when a signal asks for it; return a function that ends this."""
        loop = asyncio.get_running_loop()

        def request() -> None:
            loop.call_soon_threadsafe(self.exit)

        return on_request(request)

    def on_background(self, message: Background) -> None:
        """Use the theme for a light background, unless one was named."""
        if self.own_theme == self.theme:
            self.use_theme(themes.for_background(self.theme, light=message.light))

    def use_theme(self, name: str) -> None:
        """Load a theme and use it."""
        spec, _ = themes.find_theme(name)
        if spec is not None:
            self.register_theme(spec.to_textual())
            self.theme = spec.name

    def on_from_thread(self, message: FromThread) -> None:
        """Run a callback from another thread."""
        message.callback()

    def _handle_exception(self, error: Exception) -> None:
        """Exit with the error, unless already exiting: a screen that opens then has no widgets to find."""
        if not (self._exit and isinstance(error, NoMatches)):
            super()._handle_exception(error)

    async def on_event(self, event: Event) -> None:
        """Queue input; handle all other events at once."""
        if isinstance(event, CursorPosition):
            self._terminal_answers = True
            if (event.x, event.y) == (self._column - 1, 1):
                self._drawn()
        elif isinstance(event, Key | Paste | MouseDown | MouseUp) and not event.is_forwarded:
            if isinstance(event, Key) and event.key.startswith(ALT) and not self.is_bound(event.key):
                event = Key("escape", "\x1b")
            self._inputs.append(event)
            if not self._handling:
                await self._handle_next()
        else:
            if isinstance(event, Resize) and isinstance(self._driver, Terminal):
                self._driver.forget()
            await super().on_event(event)

    async def _handle_next(self) -> None:
        """Handle the next input that is not discarded; continue once all widgets have processed it."""
        self._handling = True
        while self._inputs:
            event = self._inputs.popleft()
            discarded = self.discards(event)
            self._pressed_at = time.monotonic()
            if discarded:
                # The other half of a click may not be discarded; alone it must not count as one.
                self.screen.suppress_click()
                continue
            path = [*self._target(event).ancestors_with_self]
            await super().on_event(event)
            await self._pass_on([*path * _ROUNDS, self])
            return
        self._handling = False

    def _target(self, event: Event) -> Widget:
        if isinstance(event, MouseEvent):
            try:
                return self.get_widget_at(event.x, event.y)[0]
            except NoWidget:
                return self.screen
        return self.focused or self.screen

    async def _pass_on(self, path: Sequence[MessagePump]) -> None:
        """Visit these in turn, each once it has handled its messages; skip those that were removed."""
        for at, node in enumerate(path):
            if node.call_later(self._pass_on, path[at + 1 :]):
                return
        await self._handle_next()

    def is_bound(self, key: str) -> bool:
        """Return whether an Alt+key has a function here; every other one is Esc, and the key is dropped.

        Esc and a key typed quickly cannot be told from it, see `keyboard`. A panel that stays open would take
        the next key for an answer.
        """
        del key
        return False

    def discards(self, event: Event) -> bool:
        """Return whether a key or click was not meant for what has the focus now."""
        screen = self.screen
        if not isinstance(screen, Panel) or screen.ready:
            return False
        return not (isinstance(event, Key) and event.key == "escape" and screen.ESCAPABLE)

    # -- panels that must be seen ----------------------------------------------------------

    def guard(self, panel: Panel[object]) -> None:
        """Make a panel that was just drawn ready once the operator can see it."""
        self._hidden = panel
        # Row 2: a function key's code looks like an answer from row 1.
        self._column = self._column % 8 + 2
        self._ask(self._column)

    def _ask(self, column: int) -> None:
        if isinstance(self._driver, Terminal):
            self._driver.ask_cursor(2, column)
            self.set_timer(DRAWN_WAIT, lambda: self._unanswered(column))
        elif self._hidden is not None:
            self._hidden.allow()

    def _unanswered(self, column: int) -> None:
        if column == self._column and self._hidden is not None:
            if self._terminal_answers:
                self._ask(column)
            else:
                self._drawn()

    def _drawn(self) -> None:
        """Wait for a pause, then accept keys."""
        panel = self._hidden
        if panel is None or self.screen is not panel:
            return
        left = self._pressed_at + PAUSE - time.monotonic()
        if left > 0:
            self.set_timer(left, self._drawn)
        else:
            self._hidden = None
            panel.allow()
