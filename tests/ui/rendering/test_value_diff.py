"""The diff of two values is short, safe to print, and hides no change."""

import json
import random

import pytest

from etcdtui.ui.rendering.value_diff import MAX_LINES, diff_lines
from etcdtui.ui.widgets.listing import text_of
from tests.model.views.samples import PIECES, POD, custom, random_text


def diff(old: bytes, new: bytes, *, is_full: bool = False) -> list[str]:
    return [text_of(line) for line in diff_lines(old, new, is_full=is_full)]


@pytest.mark.parametrize(
    ("old", "new", "lines"),
    [
        (b"a", b"a", []),
        (b"[INFO] a, b", b"[INFO] a, c", ["- [INFO] a, b", "+ [INFO] a, c"]),
        (b"[1.0]", b"[1.00]", ["  [", "-   1.0", "+   1.00", "  ]"]),
        ("\xe9".encode(), "e\u0301".encode(), ["- <U+00E9>", "+ e<U+0301>"]),
        (b"a", "a\ufe0f".encode(), ["- a", "+ a<U+FE0F>"]),
        (b"", b"a\n", ["+ a"]),
        (b"a", b"a\n", ["- a", "+ a↵"]),
        (b"a\r\n", b"a\n", ["- a␍", "+ a"]),
        (b"a\r\n", b"b\r\n", ["- a", "+ b"]),
        (b"a\n", b"a  \n", ["- a", "+ a··"]),
        (b"\ta b", b"  a b", ["- →a·b", "+ ··a·b"]),
        (b"a\n", b"a\n \n", ["  a", "+ ·"]),
        (b"a", "\ufeffa\x1b[2J".encode(), ["- a", "+ <U+FEFF>a<U+001B>[2J"]),
    ],
)
def test_invisible_changes_are_shown(old: bytes, new: bytes, lines: list[str]) -> None:
    assert diff(old, new) == lines


def test_one_field_of_large_one_line_json() -> None:
    old = json.dumps({f"field{n}": n for n in range(6000)}, separators=(",", ":")).encode()
    assert diff(old, old.replace(b":3000,", b":7,")) == [
        "@ line 3000",
        '    "field2998":2998,',
        '    "field2999":2999,',
        '-   "field3000":3000,',
        '+   "field3000":7,',
        '    "field3001":3001,',
        '    "field3002":3002,',
    ]


def test_long_line_is_cut_around_its_change() -> None:
    removed, added = diff(b"x" * 50_000 + b"old" + b"y" * 50_000, b"x" * 50_000 + b"new" + b"y" * 50_000)
    assert "xoldy" in removed and "xnewy" in added and len(added) < 76


def test_large_diffs_are_cut_and_say_so() -> None:
    old = "".join(f"{n}\nsame {n}\n" for n in range(5000)).encode()
    lines = diff(old, old.replace(b"same", b"other"))
    assert len(lines) == MAX_LINES + 1 and "cut" in lines[-1]
    assert "more lines" in diff(b"a\n" * 50_000, b"b\n" * 50_000)[-1]


def test_binary_values_are_compared_as_they_are_displayed() -> None:
    assert any(
        line[0] == "+" and "nginx:2" in line for line in diff(POD, POD.replace(b"nginx:1", b"nginx:2"))
    )
    assert "fe" in diff(b"\xff", b"\xfe")[1]
    assert "ff fe" in diff(b"\xff" * 70_000, b"\xff" * 69_999 + b"\xfe")[-1]
    assert "not shown" in diff(b"\xff" * 70_000, b"\xfe" + b"\xff" * 69_998 + b"\xfe")[0]


def test_viewer_compares_values_in_the_form_that_it_shows() -> None:
    assert diff(custom("1"), custom("2"), is_full=True)[-2:] == ["- spec: 1", "+ spec: 2"]
    assert diff(b'{"a":1,"b":2}', b'{"a":1,\n"b":3}', is_full=True) == [
        "The line breaks differ too", "  {", '    "a": 1,', '-   "b": 2', '+   "b": 3', "  }",
    ]  # fmt: skip


@pytest.mark.parametrize("is_full", [False, True])
def test_different_values_never_look_equal(is_full: bool) -> None:
    rng = random.Random(78)
    for _ in range(1000):
        old = rng.choice([random_text(rng).encode(), POD, custom("[1.0]"), rng.randbytes(20)])
        at = rng.choice([rng.randrange(len(old)), len(old)])
        new = old[:at] + rng.choice([*PIECES, "0", ""]).encode() + old[at + rng.randrange(2) :]
        lines = diff(old, new, is_full=is_full)
        removed, added = ([line[2:].rstrip() for line in lines if line[0] == sign] for sign in "-+")
        assert (removed == added) == (old == new), (old, new)
        assert all(line.isprintable() for line in lines)
