"""Redundant terminal output is skipped without changing how the screen looks."""

import re

import pytest
from hypothesis import given
from hypothesis import strategies as st

from etcdtui.ui.textual_patches.terminal import Frame

WIDTH, HEIGHT = 12, 4
STYLES = (
    "",
    "1",
    "2;4",
    "38;2;1;2;3",
    "1;38;2;1;2;3;48;2;30;40;50",
    "48;5;130",
    "31;42",
    "7;97;100",
    "38;5;4;1",
)


class Screen:
    """A minimal terminal emulator that tracks the cursor, the active styles and the text."""

    def __init__(self) -> None:
        self.cells: dict[tuple[int, int], tuple[str, frozenset[str]]] = {}
        self.place = (1, 1)
        self.style: dict[str, str] = {}

    def feed(self, output: str) -> None:
        for row, column, codes, end, text in re.findall(
            r"\x1b\[(\d+);(\d+)H|\x1b\[([\d;]*)m|(\n)|([^\x1b\n]+)", output
        ):
            if row:
                self.place = (int(row), int(column))
            elif end:
                self.place = (self.place[0] + 1, 1)
            elif text:
                for character in text:
                    self.cells[self.place] = (character, frozenset(self.style.values()))
                    self.place = (self.place[0], self.place[1] + 1)
            else:
                self._set(codes.split(";"))

    def _set(self, codes: list[str]) -> None:
        while codes:
            code = codes.pop(0)
            if code in ("", "0"):
                self.style = {}
            elif code in ("38", "48"):
                more = [codes.pop(0) for _ in range(4 if codes[0] == "2" else 2)]
                self.style[code[0]] = ";".join((code, *more))
            elif code in ("39", "49"):
                self.style.pop(code[0], None)
            elif len(code) > 1:
                self.style["4" if code[:-1] in ("4", "10") else "3"] = code
            else:
                self.style[f"+{code}"] = code


piece = st.tuples(
    st.integers(1, HEIGHT), st.integers(1, WIDTH), st.text("ab ★", min_size=1, max_size=5),
    st.sampled_from(STYLES), st.sampled_from(("", "\n")),
)  # fmt: skip
writes = st.lists(st.lists(piece, max_size=6), max_size=6)


def drawn(pieces: list[tuple[int, int, str, str, str]]) -> str:
    """Return output as Textual writes it."""
    return "".join(
        f"\x1b[{row};{column}H" + (f"\x1b[{style}m{text}\x1b[0m" if style else text) + end
        for row, column, text, style, end in pieces
    )


@pytest.mark.slow
@given(writes)
def test_reduced_output_renders_the_same_screen(updates: list[list[tuple[int, int, str, str, str]]]) -> None:
    whole, shorter, frame = Screen(), Screen(), Frame()
    for update in updates:
        output = drawn(update)
        less = frame.difference(output)
        whole.feed(output)
        shorter.feed(less)
        assert shorter.cells == whole.cells
        assert shorter.style == {}
        assert frame.difference(output) == "" or len(update) > 1 or output.endswith("H")


def test_unchanged_cells_are_skipped_until_the_frame_is_reset() -> None:
    frame, output = Frame(), "\x1b[1;1H\x1b[1;31mab\x1b[0m\x1b[1;31mcd\x1b[0m"
    assert frame.difference(output) == "\x1b[1;1H\x1b[1;31mabcd\x1b[0m"
    assert frame.difference(output) == ""
    assert frame.difference("\x1b[2J") == "\x1b[2J"
    assert frame.difference(output) != ""
    frame.forget()
    assert frame.difference(output) != ""


def test_other_escape_sequences_pass_through_unchanged() -> None:
    frame = Frame()
    for output in (
        "\x1b]52;c;YQ==\x07",
        "\x1b[?2026h",
        "\x1b[?1049h\x1b[?25l",
        "\x1b[>1u",
        "\x1b7\x1b8",
        "\x07",
    ):
        assert frame.difference(output) == output


def test_wide_character_is_always_written() -> None:
    frame, output = Frame(), "\x1b[1;1Ha界b"
    assert frame.difference(output) == frame.difference(output) == output
