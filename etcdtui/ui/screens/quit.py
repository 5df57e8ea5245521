"""The confirmation shown when quitting would stop clusters that the console started."""

from collections.abc import Iterable, Sequence
from typing import Protocol, runtime_checkable

from textual.binding import Binding

from etcdtui.model.text import sanitize
from etcdtui.runtime.session import Session
from etcdtui.ui.rendering.spans import Line, Span
from etcdtui.ui.screens.panel import Panel


@runtime_checkable
class Keeper(Protocol):
    """A provider that stops the nodes it started when the console exits."""

    name: str
    keep_running: bool
    """Whether to leave the nodes running instead."""

    @property
    def started_here(self) -> tuple[str, ...]:
        """Return the nodes that would be stopped."""


def keepers(sessions: Iterable[Session]) -> list[Keeper]:
    """Return the providers whose nodes stop when the console exits."""
    providers = dict.fromkeys(getattr(session, "whole_provider", None) for session in sessions)
    return [p for p in providers if isinstance(p, Keeper) and not p.keep_running and p.started_here]


class LeavePanel(Panel[str]):
    """Asks whether to stop the clusters that the console started. Returns ``stop``, ``keep`` or None."""

    GUARDED = True
    BINDINGS = [  # noqa: RUF012
        Binding("y", "answer('stop')", show=False),
        Binding("k", "answer('keep')", show=False),
    ]

    def __init__(self, keepers: Sequence[Keeper]) -> None:
        lines: list[Line] = [
            (
                Span(f"{sanitize(provider.name)} stops when this console exits: ", "strong"),
                Span(f"{', '.join(map(sanitize, provider.started_here))} will be stopped. The data is kept."),
            )
            for provider in keepers
        ]
        super().__init__("Quit?", "y: stop and quit · k: keep running and quit · Esc: stay", lines)

    def action_answer(self, answer: str) -> None:
        self.dismiss(answer)
