"""Parses terminal input: Esc followed by a key, unknown function keys, and the background color.

A terminal sends Alt+y as Esc followed by y. The same bytes arrive when a user closes a panel and keeps
typing, especially in tmux, which waits up to half a second for the second key. The two cannot be
distinguished, so both are parsed as Alt+y, and `InputApp` treats an unbound Alt+key as Esc.
"""

import re
from collections.abc import Iterable

from textual._xterm_parser import XTermParser
from textual.events import Key
from textual.keys import Keys
from textual.message import Message

_ESC = "\x1b"
_INTRODUCERS = "[O]P"
"""Characters that can start a longer sequence after Esc."""
_FUNCTION_KEY = re.compile(r"\x1b\[[\d;:]+[~@-LN-Z^-ln-z]")
"""A complete CSI sequence with numbers, which is always a single key. Excludes mouse reports (M, m)."""
_MODIFIED = re.compile(r"\x1b\[27;(\d+);(\d+)~")
"""A key in the ``modifyOtherKeys`` format of xterm and tmux: modifiers and character code."""
_COLOR = re.compile(r"\x1b\]11;rgba?:([\da-fA-F]+)/([\da-fA-F]+)/([\da-fA-F]+)[^\x07\x1b]*(?:\x07|\x1b\\)")
"""The reply to `ASK_BACKGROUND`."""
_PARTIAL_COLOR = re.compile(r"\x1b\]1[^\x07\x1b]*\x1b?$")
"""An incomplete reply to `ASK_BACKGROUND`."""
ASK_BACKGROUND = "\x1b]11;?\x07"
"""Queries the terminal's background color."""
ALT = "alt+"


class Background(Message):
    """The terminal has reported its background color."""

    def __init__(self, light: bool) -> None:
        super().__init__()
        self.light = light


class KeyParser(XTermParser):
    """Fixes Textual's parser, which drops Alt for some keys: Esc Enter becomes Enter, and Esc 2 becomes ™.

    If another sequence follows immediately, for example a terminal reply, Textual even emits both keys.
    """

    _after_esc = False
    _rest = ""

    def feed(self, data: str) -> Iterable[Message]:
        if not data:
            # The end of the input.
            return super().feed(data)
        data = self._rest + data
        self._rest = ""
        color = _COLOR.search(data)
        data = _COLOR.sub("", data)
        if partial := _PARTIAL_COLOR.search(data):
            data = data[: partial.start()]
            self._rest = partial[0]
        messages = [Background(_is_light(color.groups()))] if color is not None else []
        return [*messages, *(super().feed(data) if data else ())]

    def _sequence_to_key_events(self, sequence: str, alt: bool = False) -> Iterable[Key]:
        if sequence == _ESC:
            # The parser has abandoned an escape sequence and is replaying it as individual keys.
            self._after_esc = True
            return
        sequence = _MODIFIED.sub("\x1b[\\2;\\1u", sequence)
        alt = alt or self._after_esc
        self._after_esc = False
        if len(sequence) == 2 and sequence[0] == _ESC and sequence[1] not in _INTRODUCERS:
            sequence = sequence[1]
            alt = True
        known = False
        for event in super()._sequence_to_key_events(sequence, alt):
            known = True
            yield Key(ALT + event.key.removeprefix(ALT), None) if alt else event
        if not known and _FUNCTION_KEY.fullmatch(sequence):
            yield Key(Keys.Ignore, sequence)


def _is_light(color: Iterable[str]) -> bool:
    """Return whether a color is light. Its three components are hexadecimal numbers of any length."""
    red, green, blue = (int(part, 16) / int("f" * len(part), 16) for part in color)
    return 0.299 * red + 0.587 * green + 0.114 * blue > 0.5
