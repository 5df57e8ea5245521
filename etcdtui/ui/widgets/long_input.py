"""A field for one line of text that is wider than the terminal."""

from textual import events
from textual.message import Message
from textual.widgets import TextArea


class LongInput(TextArea):
    """Wraps its text, so that all of it can be read while it is edited. Enter submits it."""

    DEFAULT_CSS = """
    LongInput { width: 1fr; height: auto; max-height: 12; }
    """

    class Submitted(Message):
        """Enter was pressed."""

    def __init__(self, value: str, field_id: str) -> None:
        super().__init__(value, id=field_id, compact=True, highlight_cursor_line=False)
        self.cursor_blink = False

    @property
    def value(self) -> str:
        """The text as one line. A pasted command may have continued lines."""
        return self.text.replace("\\\n", " ").replace("\n", " ")

    def on_mount(self) -> None:
        self.move_cursor(self.document.end)

    def on_key(self, event: events.Key) -> None:
        if event.key == "enter":
            event.stop()
            event.prevent_default()
            self.post_message(self.Submitted())
