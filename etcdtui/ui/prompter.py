"""Lets background threads prompt the user in the console, for example for a host password."""

from __future__ import annotations

import threading
from collections.abc import Callable, Sequence
from typing import Any, TypeVar

from textual.app import App, ComposeResult
from textual.binding import Binding
from textual.widgets import Input

from etcdtui.model.text import sanitize
from etcdtui.ui.rendering.spans import Span
from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.threads import post
from etcdtui.ui.widgets.listing import Entry


class SecretPanel(Panel[str]):
    GUARDED = True
    ESCAPABLE = False

    def __init__(self, prompt: str) -> None:
        note = (Span("Kept in memory until the console exits.", "dim"),)
        super().__init__(
            "Password required", "Enter: submit · Esc: cancel", [(Span(sanitize(prompt)),), note]
        )

    def extra(self) -> ComposeResult:
        """Yield the password field. Its value is not displayed or stored."""
        field = Input(password=True, compact=True)
        field.cursor_blink = False
        yield field

    def on_mount(self) -> None:
        self.query_one(Input).focus()

    def on_input_submitted(self, event: Input.Submitted) -> None:
        event.stop()
        self.dismiss(event.value)


class HostKeyPanel(Panel[bool]):
    """Asks the operator to confirm an unknown SSH host key. Only `y` accepts it."""

    GUARDED = True
    ESCAPABLE = False
    BINDINGS = [  # noqa: RUF012
        Binding("y", "accept", "accept", show=False),
        Binding("n", "close", "refuse", show=False),
    ]

    def __init__(self, host: str, fingerprint: str) -> None:
        lines = [
            (Span("Host: "), Span(sanitize(host), "strong")),
            (Span(sanitize(fingerprint), "strong"),),
            (Span("Verify this fingerprint with the host's administrator before accepting it.", "warn"),),
        ]
        super().__init__("Unknown host key", "y: accept and add to known_hosts · n, Esc: reject", lines)

    def action_accept(self) -> None:
        self.dismiss(True)


class ChoicePanel(Panel[int]):
    """Shows a list of choices. The result is the index of the selected choice, or None.

    Args:
        choices: (name, description) pairs.
        note: text to show below the selected choice.
    """

    GUARDED = True
    ESCAPABLE = False
    BINDINGS = [  # noqa: RUF012
        Binding("tab", "line(1)", show=False),
        Binding("shift+tab", "line(-1)", show=False),
    ]

    def __init__(self, title: str, choices: Sequence[tuple[str, str]], note: str = "") -> None:
        super().__init__(sanitize(title), "jk: select · Enter: open · /: filter · Esc: cancel")
        self._note = sanitize(note)
        self._choices = tuple((sanitize(name, 120), sanitize(words, 200)) for name, words in choices)

    def on_mount(self) -> None:
        width = max(len(name) for name, _ in self._choices)
        note = ((Span(self._note, "dim"),),) if self._note else ()
        lines = [(Span(f"{name:<{width}}", "strong"), Span(f"  {words}")) for name, words in self._choices]
        self.offer([Entry((line,), str(index), more=note) for index, line in enumerate(lines)])

    def action_take(self) -> None:
        """Dismiss the panel with the index of the selected choice."""
        if self.selected:
            self.dismiss(int(self.selected))


T = TypeVar("T")


class ConsolePrompter:
    """Shows one prompt at a time; blocks callers until the console is running."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        """Held while a prompt is open."""
        self._attached = threading.Event()
        self._app: App[Any] | None = None
        self._answered: threading.Event | None = None

    def attach(self, app: App[Any]) -> None:
        self._app = app
        self._attached.set()

    def detach(self) -> None:
        """Stop showing prompts; waiting callers get None."""
        self._app = None
        self._attached.set()
        if self._answered is not None:
            self._answered.set()

    def ask_secret(self, prompt: str) -> str | None:
        return self._ask(lambda: SecretPanel(prompt))

    def confirm_host_key(self, host: str, fingerprint: str) -> bool:
        return bool(self._ask(lambda: HostKeyPanel(host, fingerprint)))

    def choose(self, title: str, choices: Sequence[tuple[str, str]]) -> int | None:
        return self._ask(lambda: ChoicePanel(title, choices))

    def confirm_login(self, source: str, hint: str) -> bool:
        choices = (("Log in as root", source), ("No login", "most requests will be denied"))
        return self._ask(lambda: ChoicePanel("etcd requires a login", choices, f"Next time, {hint}")) == 0

    def leave(self) -> None:
        app = self._app
        if app is not None:
            post(app, lambda: app.exit(0))

    def _ask(self, make: Callable[[], Panel[T]]) -> T | None:
        """Open a panel in the console and wait for its result."""
        with self._lock:
            self._attached.wait()
            app = self._app
            if app is None:
                return None
            answers: list[T | None] = [None]
            self._answered = done = threading.Event()

            def answered(answer: T | None) -> None:
                answers[0] = answer
                done.set()

            post(app, lambda: app.push_screen(make(), answered))
            done.wait()
            self._answered = None
            return answers[0]
