"""Parsing and spelling durations."""

import random
import re

import pytest

from etcdtui.model.durations import go_nanoseconds, parse_duration, spell_duration


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("7", "7 seconds"),
        ("1w", "1 week"),
        ("1h30m", "1 hour 30 minutes"),
        ("1m 500ms", "1 minute 0.5 seconds"),
    ],
)
def test_duration_is_parsed_and_spelled_out(text, words):
    assert spell_duration(parse_duration(text)) == words


@pytest.mark.parametrize(
    "text", ["", "h", "1h30", "-1h", "1M", "1mo", "5mm", "1 2h", "1h,2h", "inf", "9" * 400]
)
def test_invalid_or_ambiguous_duration_is_rejected(text):
    assert parse_duration(text) is None


@pytest.mark.parametrize(
    ("text", "expected"),
    [("0", 0), ("1h0m0.1s", 3_600_100_000_000), ("5", None), ("1d", None), ("1h 5m", None), ("-1s", None)],
)
def test_etcd_gets_only_the_syntax_of_go(text, expected):
    assert go_nanoseconds(text) == expected


def test_spelled_duration_parses_to_the_same_seconds():
    for seconds in random.Random(1).sample(range(10**8), 500):
        assert parse_duration(re.sub(r" ([a-z])[a-z]+ ?", r"\1", spell_duration(seconds))) == seconds
