"""A text area for untrusted values, with highlighting for JSON and YAML."""

import re

from rich.text import Text
from textual.widgets import TextArea
from textual.widgets.text_area import EditResult, Location, Selection

from etcdtui.model.text import sanitize
from etcdtui.model.views.draft import ValueDraft
from etcdtui.ui.rendering.spans import tone_style, variables_of

MAX_LINE = 4000
"""Longer lines are neither highlighted nor wrapped. Textual renders a whole line for each of its rows."""
_STRING = r"""(?:"(?:[^"\\]|\\.)*+"|(?<!\w)'[^']*+')"""
_TOKEN = re.compile(
    rf"(?P<dim>(?<!\S)#.*)"
    rf"|(?P<title>{_STRING}(?=\s*:)|(?<![^\s{{,])\w[\w./-]*+(?=:(?:\s|$)))"
    rf"|(?P<ok>{_STRING})"
    r"|(?P<learner>(?<![^\s:,\[])(?:-?\d[\d.eE+-]*+|true|false|null)(?![^\s,\]}]))"
)
"""Matches the tokens of one line. Each group is named after its tone."""


class ValueArea(TextArea):
    """Edits the text of a `ValueDraft`."""

    DEFAULT_CSS = """
    ValueArea, ValueArea:focus { height: 1fr; border: none; padding: 0 1; background: $background; }
    ValueArea { scrollbar-size: 1 1; }
    """

    def __init__(self, draft: ValueDraft) -> None:
        self.draft = draft
        super().__init__(
            draft.text, soft_wrap=_can_wrap(draft.text), tab_behavior="indent", show_line_numbers=True
        )
        self.cursor_blink = False
        self.indent_type = "tabs" if "\n\t" in draft.text else "spaces"

    def get_line(self, line_index: int) -> Text:
        text = self.document.get_line(line_index)
        line = Text("\t".join(map(sanitize, text.split("\t"))), end="", no_wrap=True)
        # The syntax of a new value is not known yet.
        if (self.draft.syntax or not self.draft.text) and len(text) <= MAX_LINE:
            variables = variables_of(self.app)
            for token in _TOKEN.finditer(text):
                line.stylize(tone_style(str(token.lastgroup), variables), *token.span())
        return line

    def replace(
        self, insert: str, start: Location, end: Location, *, maintain_selection_offset: bool = True
    ) -> EditResult:
        """Insert typed or pasted text. Terminals paste line breaks as CR."""
        if insert != self.app.clipboard:
            insert = re.sub(r"\r\n?", "\n", insert)
        text = self.draft.hide(insert.replace("\r\n", "\n") if self.draft.has_crlf else insert)
        self.soft_wrap = self.soft_wrap and _can_wrap(text)
        return super().replace(text, start, end, maintain_selection_offset=maintain_selection_offset)

    def replace_all(self, text: str) -> None:
        """Replace the text with another text of the draft, as one edit that can be undone."""
        self.soft_wrap = self.soft_wrap and _can_wrap(text)
        self.history.checkpoint()
        super().replace(text, self.document.start, self.document.end)
        self.history.checkpoint()

    def action_copy(self) -> None:
        super().action_copy()
        self._reveal_clipboard()

    def action_cut(self) -> None:
        if not self.read_only:
            super().action_cut()
            self._reveal_clipboard()

    def _reveal_clipboard(self) -> None:
        if (text := self.draft.reveal(self.app.clipboard)) != self.app.clipboard:
            self.app.copy_to_clipboard(text)

    def find(self, words: str) -> bool:
        """Select the next occurrence after the cursor, ignoring case. Return whether there is one."""
        text, (row, column) = self.text, max(self.selection)
        pattern = re.compile(re.escape(words), re.IGNORECASE)
        cursor = sum(len(line) + 1 for line in self.document.lines[:row]) + column
        if match := pattern.search(text, cursor) or pattern.search(text):
            start, end = ((text.count("\n", 0, at), at - text.rfind("\n", 0, at) - 1) for at in match.span())
            self.selection = Selection(start, end)
            self.scroll_cursor_visible(center=True)
        return match is not None


def _can_wrap(text: str) -> bool:
    return max(map(len, text.split("\n"))) <= MAX_LINE
