"""Lets background threads prompt the user in the console, for example for a host password.

A provider gets its prompter before Textual is imported. A thread uses the lazy names only after `attach`.
"""

import threading
from collections.abc import Callable, Sequence
from typing import Any

from textual.app import App

from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.threads import post
lazy from etcdtui.ui.screens.prompts import ChoicePanel, HostKeyPanel, SecretPanel


class ConsolePrompter:
    """Shows one prompt at a time; blocks callers until the console is running."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        """Held while a prompt is open."""
        self._attached = threading.Event()
        self._app: App[Any] | None = None
        self._answered: threading.Event | None = None

    @property
    def is_asking(self) -> bool:
        """Whether a thread waits for a prompt, or for its answer."""
        return self._lock.locked()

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

    def _ask[T](self, make: Callable[[], Panel[T]]) -> T | None:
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
