"""Converts a value to text for an editor and back, so that untouched bytes stay the same."""

import unicodedata

from etcdtui.errors import UsageError
from etcdtui.model.kubernetes.objects import ENVELOPE, encryption
from etcdtui.model.views.line_changes import merge, split_lines
from etcdtui.model.views.value_syntax import (
    Mistake,
    Syntax,
    find_mistake,
    fold,
    is_json,
    syntax_of,
    unfold,
)

MAX_UNFOLDED, _MAX_LINES = 512 << 10, 50_000
"""Longer one-line JSON stays on one line, because the editor is slow with more lines."""
_CONTROL_PICTURES = 0x2400


class ValueDraft:
    """The rules for editing one value. Raises UsageError if the value is not text.

    The console's text area splits lines at characters such as CR or U+2028, and drops others. So its text has
    only LF, and each control character is replaced with a stand-in. Stand-ins never leave the text area.
    """

    def __init__(self, value: bytes) -> None:
        if value.startswith(ENVELOPE) or encryption(value):
            raise UsageError("Kubernetes' binary objects cannot be edited", "use kubectl edit")
        text = _decoded(value)
        self.syntax = syntax_of(text)
        self.has_crlf = _has_only_crlf(text)
        self.is_unfolded = _unfolded(text) is not None
        """Whether the value is one line of JSON, which is edited on several lines."""
        self._used = set[str]()
        self._unused = (chr(code) for code in range(0x10FFFD, 0x3FFFF, -1) if chr(code) not in self._used)
        self._stand_ins: dict[int, str] = {}
        self.text = self._editable(text)
        """The value as the editor's first text."""

    def _editable(self, text: str) -> str:
        text = text.replace("\r\n", "\n") if self.has_crlf else text
        return self.hide((_unfolded(text) or text) if self.is_unfolded else text)

    def hide(self, text: str) -> str:
        """Replace control characters other than LF and tab, and characters that serve as stand-ins."""
        characters = set(text) - {"\n", "\t"}
        stand_ins = set(self._stand_ins.values())
        self._used |= characters
        for character in sorted(characters):
            is_control = unicodedata.category(character) in ("Cc", "Cf", "Zl", "Zp")
            if (is_control or character in stand_ins) and (code := ord(character)) not in self._stand_ins:
                has_picture = code < 32 and chr(_CONTROL_PICTURES + code) not in self._used
                self._stand_ins[code] = chr(_CONTROL_PICTURES + code) if has_picture else next(self._unused)
        return text.translate(self._stand_ins)

    def reveal(self, text: str) -> str:
        """Undo `hide`."""
        return text.translate({ord(stand_in): code for code, stand_in in self._stand_ins.items()})

    def value_of(self, text: str) -> bytes:
        """Return the value to store for the editor's text."""
        text = self.reveal(text)
        text = fold(text) if self.is_unfolded and is_json(text) else text
        return (text.replace("\n", "\r\n") if self.has_crlf else text).encode("utf-8", "surrogateescape")

    def mistake_in(self, text: str, syntax: Syntax) -> Mistake | None:
        """Return the first syntax error in the editor's text."""
        return find_mistake(self.reveal(text), syntax)

    def from_file(self, content: bytes, before: bytes) -> str:
        """Return the text of a file from an external editor, and adopt its line ends. Raises UsageError.

        Args:
            before: the content of the file before the editor ran.
        """
        text = _decoded(content)
        # A CR that the text area shows as a character must not become part of a line end.
        is_crlf = _has_only_crlf(text) and (self.has_crlf or b"\r" not in before)
        if not before.endswith(b"\n"):
            # Editors such as vi end every file with a line break.
            text = text.removesuffix("\r\n" if is_crlf else "\n")
        if "\n" in text:
            self.has_crlf = is_crlf
        return self._editable(text)


def _unfolded(text: str) -> str | None:
    unfolded = unfold(text) if len(text) <= MAX_UNFOLDED else None
    return unfolded if unfolded and unfolded.count("\n") < _MAX_LINES else None


def _decoded(value: bytes) -> str:
    try:
        return value.decode()
    except UnicodeDecodeError as error:
        raise UsageError(f"only text can be edited: byte {error.start + 1} is not valid UTF-8") from None


def _has_only_crlf(text: str) -> bool:
    return "\r\n" in text and text.count("\r\n") == text.count("\n")


def merge_values(base: bytes, ours: bytes, theirs: bytes) -> bytes | None:
    """Return a value with the changes of both sides; None if they collide, or together break the syntax."""
    try:
        texts = [value.decode() for value in (base, ours, theirs)]
    except UnicodeDecodeError:
        return None
    syntaxes = {syntax_of(text) for text in texts}
    unfolded = list(filter(None, map(unfold, texts)))
    is_unfolded = len(unfolded) == len(texts)
    lines = merge(*map(split_lines, unfolded if is_unfolded else texts))
    if lines is None:
        return None
    merged = fold("".join(lines)) if is_unfolded else "".join(lines)
    return merged.encode() if syntax_of(merged) in syntaxes else None
