"""Base app of the console and the wizard. It handles input in order, and only once a panel is visible."""

import asyncio
import os
import signal
import time
from collections import deque
from collections.abc import Callable, Sequence
from typing import Any

from textual.app import App, ReturnType, SuspendNotSupported
from textual.css.query import NoMatches
from textual.driver import Driver
from textual.errors import NoWidget
from textual.events import CursorPosition, Event, Key, MouseDown, MouseEvent, MouseUp, Paste, Resize
from textual.filter import LineFilter
from textual.message_pump import MessagePump
from textual.widget import Widget
from textual.worker import WorkerFailed

from etcdtui.debug_log import suppress
from etcdtui.runtime import lost_terminal
from etcdtui.runtime.console_signals import on_request
from etcdtui.tasks import Tasks
from etcdtui.ui import themes
from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.textual_patches import screens
from etcdtui.ui.textual_patches.keyboard import ALT, Background
from etcdtui.ui.textual_patches.terminal import Terminal, robust_driver
from etcdtui.ui.threads import FromThread

GUARDED_PANEL_DELAY = 0.3
"""Seconds without input before a guarded panel accepts input. A panel cannot be read faster than this."""
CURSOR_QUERY_TIMEOUT = 2.0
"""Seconds to wait for the terminal to confirm that it has drawn a panel, before querying it again."""
_MESSAGE_ROUNDS = 2
"""Passes over the widgets on a key's path. Two are needed: a message handler may post another message."""
ESCAPE = ("escape", "\x1b")

screens.install()


class InputApp(App[ReturnType]):
    """An application that finishes handling one key before it handles the next.

    Textual queues keys at the widget that has the focus when they arrive, and runs bindings later. Keys that
    arrive together could therefore act out of order: in the wrong field, or before a panel has opened. A
    guarded panel (`Panel.GUARDED`) also discards keys that were pressed before the terminal drew it. This
    works on any connection, because the terminal's reply to a cursor query arrives after those keys.
    """

    ENABLE_COMMAND_PALETTE = False

    def __init__(self) -> None:
        super().__init__()
        self.tasks = Tasks("console")
        """Work that belongs to no cluster."""
        self._inputs: deque[Event] = deque()
        self._handling = False
        self.holds_input = False
        """Whether input is only queued, until `release_input`."""
        self._pressed_at = float("-inf")
        self._hidden: Panel[object] | None = None
        """The guarded panel that the terminal has not drawn yet."""
        self.own_theme = ""
        """The automatically selected theme; empty if the user chose one."""
        self._column = 0
        """The column of the last cursor query. It identifies the matching reply."""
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
        """Exit on a termination signal. Return a function that unregisters the handler."""
        loop = asyncio.get_running_loop()

        def request() -> None:
            loop.call_soon_threadsafe(self.exit)

        return on_request(request)

    def on_background(self, message: Background) -> None:
        """Match the theme to the terminal's background, unless the user chose a theme."""
        if self.own_theme == self.theme:
            self.use_theme(themes.for_background(self.theme, light=message.light))

    def use_theme(self, name: str) -> None:
        spec, _ = themes.find_theme(name)
        if spec is not None:
            self.register_theme(spec.to_textual())
            self.theme = spec.name

    def on_unmount(self) -> None:
        self.tasks.close()

    def on_from_thread(self, message: FromThread) -> None:
        # While the console exits, its screens are removed before its last messages are handled.
        if self.is_running:
            message.callback()

    def run_or_raise(self) -> ReturnType | None:
        """Run the app. After a crash, re-raise the error so that the entry point writes a crash report."""
        result = self.run()
        if self._exception is not None:
            raise self._exception
        return result

    def _fatal_error(self) -> None:
        """Exit without Textual's traceback, which prints all local variables, including passwords."""
        self._close_messages_no_wait()

    def _handle_exception(self, error: Exception) -> None:
        """Exit with the error. NoMatches is ignored during shutdown, when a new screen has no widgets."""
        if isinstance(error, WorkerFailed) and isinstance(error.error, Exception):
            error = error.error
        if not ((self._exit or not self.is_running) and isinstance(error, NoMatches)):
            super()._handle_exception(error)

    async def on_event(self, event: Event) -> None:
        """Queue input events and handle all other events immediately."""
        if isinstance(event, CursorPosition):
            self._terminal_answers = True
            if (event.x, event.y) == (self._column - 1, 1):
                self._drawn()
        elif isinstance(event, Key | Paste | MouseDown | MouseUp) and not event.is_forwarded:
            if isinstance(event, Key) and event.key.startswith(ALT) and not self.is_bound(event.key):
                event = Key(*ESCAPE)
            lost_terminal.mark_seen()
            self._inputs.append(event)
            if not self._handling and not self.holds_input:
                await self._handle_next()
        else:
            if isinstance(event, Resize) and isinstance(self._driver, Terminal):
                self._driver.forget()
            await super().on_event(event)

    async def release_input(self) -> None:
        """Handle the input that has arrived while `holds_input` was set."""
        self.holds_input = False
        if not self._handling:
            await self._handle_next()

    async def _handle_next(self) -> None:
        """Handle the next input that is not discarded; continue once all widgets have processed it."""
        self._handling = True
        while self._inputs:
            event = await self._translate(self._inputs.popleft())
            if event is None:
                continue

            discarded = self.discards(event)
            self._pressed_at = time.monotonic()
            if discarded:
                if isinstance(event, Key) and event.key == "y":
                    self.report_early_yes()
                # Keep the other half of a discarded click (mouse up or down) from counting as a click.
                self.screen.suppress_click()
                continue
            path = [*self._target(event).ancestors_with_self]
            await super().on_event(event)
            await self._pass_on([*path * _MESSAGE_ROUNDS, self])
            return
        self._handling = False

    async def _translate(self, event: Event) -> Event | None:
        """Handle Ctrl+C and Ctrl+Z on every screen. Return the input that is left to handle."""
        if not isinstance(event, Key) or event.key not in ("ctrl+c", "ctrl+z") or self.is_bound(event.key):
            return event

        # In the editor of values, the keys undo and copy.
        is_editing = "ctrl+z" in self.screen.active_bindings
        has_selection = bool(getattr(self.focused, "selected_text", None))
        if is_editing and (event.key == "ctrl+z" or has_selection):
            return event

        if event.key == "ctrl+z":
            self.suspend_to_shell()
        elif selected := self.screen.get_selected_text():
            self.copy_to_clipboard(selected)
            self.screen.clear_selection()
        else:
            return await self.interrupt()
        return None

    async def interrupt(self) -> Key | None:
        """Handle Ctrl+C, or return the key that does."""
        return Key(*ESCAPE)

    def suspend_to_shell(self) -> None:
        with suppress(SuspendNotSupported):
            suspend(self)

    def report_early_yes(self) -> None:
        """Tell the operator that a `y` was discarded."""
        if isinstance(self.screen, Panel):
            self.screen.report_early_yes()

    def _target(self, event: Event) -> Widget:
        if isinstance(event, MouseEvent):
            try:
                return self.get_widget_at(event.x, event.y)[0]
            except NoWidget:
                return self.screen
        return self.focused or self.screen

    async def _pass_on(self, path: Sequence[MessagePump]) -> None:
        """Wait for each widget in turn to process its queued messages, skipping removed widgets."""
        for at, node in enumerate(path):
            if node.call_later(self._pass_on, path[at + 1 :]):
                return
        await self._handle_next()

    def is_bound(self, key: str) -> bool:
        """Return whether the user has bound a key here. An unbound Alt+key is treated as Esc.

        Esc followed quickly by a key looks the same as Alt+key (see `keyboard`). If the panel stayed open, it
        would take the next key as an answer.
        """
        del key
        return False

    def discards(self, event: Event) -> bool:
        """Return whether to discard a key or click because it was not intended for the current screen."""
        screen = self.screen
        if not isinstance(screen, Panel) or screen.ready:
            return False
        return not (isinstance(event, Key) and event.key == "escape" and screen.ESCAPABLE)

    # -- guarded panels --------------------------------------------------------------------

    def guard(self, panel: Panel[object]) -> None:
        self._hidden = panel
        # Query row 2, because a reply for row 1 looks like the escape sequence of a function key.
        self._column = self._column % 8 + 2
        self._query_cursor(self._column)

    def _query_cursor(self, column: int) -> None:
        if isinstance(self._driver, Terminal):
            self._driver.ask_cursor(2, column)
            self.set_timer(CURSOR_QUERY_TIMEOUT, lambda: self._on_query_timeout(column))
        elif self._hidden is not None:
            self._hidden.allow()

    def _on_query_timeout(self, column: int) -> None:
        if column == self._column and self._hidden is not None:
            if self._terminal_answers:
                self._query_cursor(column)
            else:
                self._drawn()

    def _drawn(self) -> None:
        """Accept input once no key has been pressed for `GUARDED_PANEL_DELAY`."""
        panel = self._hidden
        if panel is None or self.screen is not panel:
            return
        left = self._pressed_at + GUARDED_PANEL_DELAY - time.monotonic()
        if left > 0:
            self.set_timer(left, self._drawn)
        else:
            self._hidden = None
            panel.allow()


def suspend(app: App[Any]) -> None:
    """Give the terminal back to the shell, and return after ``fg``. Raises SuspendNotSupported.

    Textual's own action sends SIGSTOP to this process only. A parent such as make would then keep the
    terminal, and without a shell nothing could continue the process. The kernel ignores SIGTSTP in that case.
    """
    with app.suspend():
        handler = signal.signal(signal.SIGTSTP, signal.SIG_DFL)
        try:
            os.killpg(os.getpgrp(), signal.SIGTSTP)
        finally:
            signal.signal(signal.SIGTSTP, handler)
