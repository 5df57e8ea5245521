"""Tables in a terminal. tests/examples prints the real ones."""

import re

from hypothesis import given
from hypothesis import strategies as st
from rich.cells import cell_len

from etcdtui.cli.output.page import Page
from etcdtui.cli.output.table import Heading, add_table
from etcdtui.model.views.tables import Cell

HEADINGS = (
    Heading("name"),
    Heading("host", 3),
    Heading("size", 2, right=True),
    Heading("error", 4, is_needed=True),
)
ROWS = [("n1", "alpha", "1 MB", ""), ("字", "beta", "20 MB", Cell("connection refused", "bad"))]


def lines(columns, headings=HEADINGS, rows=ROWS, color=False, **options):
    page = Page(columns, color=color)
    add_table(page, headings, rows, **options)
    return page.lines


def test_columns_are_left_out_by_rank_and_a_needed_one_goes_below_its_row():
    whole = ["NAME  HOST    SIZE  ERROR", "n1    alpha   1 MB", "字    beta   20 MB  connection refused"]
    assert lines(38) == lines(10, wide=True) == whole
    assert lines(37)[2:] == ["字    beta   20 MB", "  error: connection refused"]
    assert lines(17)[:2] == ["NAME   SIZE", "n1     1 MB"]
    assert lines(17)[-1] == "--wide adds host"


def test_one_long_key_does_not_move_the_others():
    key = "/two  spaces/" + "x" * 10
    rows = [("1", name) for name in ("/a", "/b", "/c", key)]
    shown = lines(30, (Heading("revision"), Heading("key")), rows)
    assert shown[3:] == ["1         /c", "1", f"  key: {key}"]


def test_color_changes_no_text():
    colored = lines(80, color=True)
    assert "\x1b[1;31mconnection refused" in colored[2]
    assert [re.sub("\x1b.*?m", "", line) for line in colored] == lines(80)


@given(st.integers(40, 120), st.lists(st.tuples(*[st.text("ab/字`", max_size=70)] * 4), max_size=6))
def test_needed_values_are_whole_and_rows_fit(columns, rows):
    shown = lines(columns, rows=rows)
    for name, _, _, error in rows:
        assert all(any(value in line for line in shown) for value in (name, error))
    assert all(cell_len(line) <= columns for line in shown if not re.match("  (name|error): ", line))
