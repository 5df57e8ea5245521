"""Base class for screens with a list and an input field that opens below it on demand."""

from __future__ import annotations

from typing import TypeVar

from textual.binding import Binding
from textual.widgets import Input

from etcdtui.ui.screens.text import Sheet
from etcdtui.ui.widgets import Grid

T = TypeVar("T")


class ListSheet(Sheet[T]):
    """A screen with a `Grid` and the input field created by `field`."""

    BINDINGS = [  # noqa: RUF012
        Binding("j", "go('down')", show=False),
        Binding("k", "go('up')", show=False),
        Binding("g", "go('top')", show=False),
        Binding("G", "go('bottom')", show=False),
        Binding("ctrl+d", "go('page_down')", show=False),
        Binding("ctrl+u", "go('page_up')", show=False),
    ]

    def action_go(self, where: str) -> None:
        self.query_one(Grid).action_go(where)

    @staticmethod
    def field() -> Input:
        """Create the input field, initially hidden."""
        # Do not select the prefilled text, so that typing appends to it.
        field = Input(compact=True, select_on_focus=False)
        field.cursor_blink = False
        field.display = False
        return field

    @property
    def asking(self) -> bool:
        """Return whether the field is open."""
        return self.query_one(Input).display

    def ask(self, placeholder: str, value: str = "") -> None:
        """Open the input field. The submitted text is passed to `answered`.

        Args:
            value: the prefilled text.
        """
        field = self.query_one(Input)
        field.placeholder, field.value = placeholder, value
        field.cursor_position = len(value)
        field.display = True
        self.set_focus(field)

    def close_field(self) -> None:
        self.set_focus(self.query_one(Grid))
        self.query_one(Input).display = False

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Close the field and pass its text to `answered`."""
        event.stop()
        self.close_field()
        if event.value:
            self.answered(event.value)

    def answered(self, text: str) -> None:
        raise NotImplementedError
