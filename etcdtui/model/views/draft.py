"""Converts a value to text for an editor and back, so that untouched bytes stay the same."""

from __future__ import annotations

import unicodedata

from etcdtui.errors import UsageError
from etcdtui.model.kubernetes.objects import ENVELOPE, encryption
from etcdtui.model.views.line_changes import merge, split_lines
from etcdtui.model.views.value_syntax import (
    Mistake,
    Syntax,
    find_mistake,
    fold,
    is_one_line,
    starts_like_json,
    syntax_of,
    unfold,
)

MAX_UNFOLDED = 512 << 10
"""Longer one-line JSON stays on one line, because the editor is slow with more lines."""
_CONTROL_PICTURES = 0x2400


class Draft:
    """The rules for editing one value. Raises UsageError if the value is not text.

    Editors split lines at characters such as CR or U+2028, and drop others. So the text has only LF, and
    each control character is replaced with a stand-in that the value does not contain.
    """

    def __init__(self, value: bytes) -> None:
        if value.startswith(ENVELOPE) or encryption(value):
            raise UsageError("Kubernetes' binary objects cannot be edited", "use kubectl edit")
        text = _decoded(value)
        self.syntax = syntax_of(text)
        self.has_crlf = _has_only_crlf(text)
        self.is_unfolded = self.syntax is Syntax.JSON and is_one_line(text) and len(text) <= MAX_UNFOLDED
        """Whether the value is one line of JSON, which is edited on several lines."""
        present = set(text)
        self._unused = (chr(code) for code in range(0x10FFFD, 0x3FFFF, -1) if chr(code) not in present)
        self._stand_ins = {
            code: chr(_CONTROL_PICTURES + code)
            for code in range(32)
            if chr(code) in present - {"\n", "\t"} and chr(_CONTROL_PICTURES + code) not in present
        }
        text = text.replace("\r\n", "\n") if self.has_crlf else text
        self.text = self.hide(unfold(text) if self.is_unfolded else text)
        """The value as the editor's first text."""

    def hide(self, text: str) -> str:
        """Replace control characters other than LF and tab with their stand-ins."""
        for character in sorted(set(text) - {"\n", "\t"}):
            is_control = unicodedata.category(character) in ("Cc", "Cf", "Zl", "Zp")
            if is_control and ord(character) not in self._stand_ins:
                self._stand_ins[ord(character)] = next(self._unused)
        return text.translate(self._stand_ins)

    def _reveal(self, text: str) -> str:
        return text.translate({ord(stand_in): code for code, stand_in in self._stand_ins.items()})

    def _with_line_ends(self, text: str) -> bytes:
        return (text.replace("\n", "\r\n") if self.has_crlf else text).encode("utf-8", "surrogateescape")

    def value_of(self, text: str) -> bytes:
        """Return the value to store for the editor's text."""
        text = self._reveal(text)
        return self._with_line_ends(fold(text) if self.is_unfolded and starts_like_json(text) else text)

    def mistake_in(self, text: str, syntax: Syntax) -> Mistake | None:
        """Return the first syntax error of the value to store, at its place in the editor's text."""
        stored = find_mistake(self.value_of(text).decode(errors="replace"), syntax)
        return stored and (find_mistake(self._reveal(text), syntax) or stored)

    def to_file(self, text: str) -> bytes:
        """Return the content of a file for an external editor."""
        return self._with_line_ends(text)

    def from_file(self, content: bytes, before: str) -> str:
        """Return the text of the edited file, and adopt its line ends. Raises UsageError.

        Args:
            before: the text that was passed to `to_file`.
        """
        text = _decoded(content)
        if "\n" in text:
            self.has_crlf = _has_only_crlf(text)
        text = text.replace("\r\n", "\n") if self.has_crlf else text
        # Editors such as vi end every file with a line break.
        return self.hide(text if before.endswith("\n") else text.removesuffix("\n"))


def _decoded(value: bytes) -> str:
    try:
        return value.decode()
    except UnicodeDecodeError as error:
        raise UsageError(f"only text can be edited: byte {error.start + 1} is not valid UTF-8") from None


def _has_only_crlf(text: str) -> bool:
    return 0 < text.count("\r\n") == text.count("\n")


def merge_values(base: bytes, ours: bytes, theirs: bytes) -> bytes | None:
    """Return a value with the changes of both sides; None if they collide, or together break the syntax."""
    try:
        texts = [value.decode() for value in (base, ours, theirs)]
    except UnicodeDecodeError:
        return None
    syntaxes = {syntax_of(text) for text in texts}
    is_unfolded = syntaxes == {Syntax.JSON} and all(map(is_one_line, texts))
    lines = merge(*(split_lines(unfold(text) if is_unfolded else text) for text in texts))
    if lines is None:
        return None
    merged = fold("".join(lines)) if is_unfolded else "".join(lines)
    return merged.encode() if syntax_of(merged) in syntaxes else None
