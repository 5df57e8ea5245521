"""The filter input that `/` opens."""

from collections.abc import Callable

from textual.widgets import Input


class FilterField(Input):
    """An input field that filters as the user types. Enter returns to the list.

    Args:
        changed: called with the text whenever it changes.
        done: called on Enter.
        words: initial text.
    """

    DEFAULT_CSS = """
    FilterField, FilterField:focus { height: 1; border: none; padding: 0 1; background: $background; }
    """

    def __init__(
        self,
        changed: Callable[[str], object],
        done: Callable[[], object],
        words: str = "",
        *,
        placeholder: str = "filter",
    ) -> None:
        super().__init__(words, placeholder=placeholder, compact=True)
        self.cursor_blink = False
        self._changed = changed
        self._done = done

    def on_input_changed(self, event: Input.Changed) -> None:
        event.stop()
        self._changed(event.value)

    def on_input_submitted(self, event: Input.Submitted) -> None:
        event.stop()
        self._done()
