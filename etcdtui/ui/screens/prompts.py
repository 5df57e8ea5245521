"""The panels that ask for a password, a host key or a choice."""

from collections.abc import Sequence

from textual.app import ComposeResult
from textual.binding import Binding
from textual.widgets import Input

from etcdtui.model.text import sanitize
from etcdtui.ui.rendering.spans import Span
from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.widgets.listing import Entry


class SecretPanel(Panel[str]):
    GUARDED = True
    ESCAPABLE = False

    def __init__(self, prompt: str) -> None:
        note = (Span("Kept in memory until the console exits.", "dim"),)
        lines = [(Span(sanitize(line)),) for line in prompt.split("\n")]
        super().__init__("Password required", "Enter: submit · Esc: cancel", [*lines, note])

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
        self.dismiss(result=True)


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
