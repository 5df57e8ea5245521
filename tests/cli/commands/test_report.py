"""Tests the Markdown report."""

import html
import re

import pytest
from markdown_it import MarkdownIt

from etcdtui.cli.commands.report import _chart_rows, _escape, _redact, _table
from etcdtui.model.views.charts import CHARTS


@pytest.mark.parametrize(
    "name",
    [
        "<script>alert(1)</script>",
        "[x](https://y)",
        "![x](y)",
        "`a`",
        "__n1__",
        "a|b",
        r"\<b>",
        "&lt;",
        "n_1",
    ],
)
def test_member_names_are_not_interpreted_as_markup(name: str) -> None:
    shown = MarkdownIt().enable("table").render("\n".join(_table(["member"], [[name]])))
    (cell,) = re.findall("<td>(.*)</td>", shown)
    assert "<" not in cell and html.unescape(cell) == name


def test_charts_are_code_spans() -> None:
    rows = _chart_rows("`n1`", {chart.key: [1.0, 2.0] for chart in CHARTS})
    shown = MarkdownIt().enable("table").render("\n".join(_table("abcde", rows)))
    assert shown.count("<td><code>") == shown.count("<td>`n1`</td>") == len(CHARTS)


def test_secret_in_any_field_is_hidden() -> None:
    text = "proxy http://ops:s3cret@proxy failed"
    document = {"events": [{"text": text, "details": (text,), "count": 1}]}
    _redact(document)
    hidden = "proxy http://***@proxy failed"
    assert document == {"events": [{"text": hidden, "details": [hidden], "count": 1}]}
    assert "s3cret" not in _escape(text)
