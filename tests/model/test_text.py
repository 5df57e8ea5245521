import pytest

from etcdtui.model.text import (
    about,
    coarse_rtt,
    duration,
    lower_first,
    plural,
    rtt_step,
    sanitize,
    si_bytes,
    upper_first,
)


@pytest.mark.parametrize(
    ("size", "shown"),
    # The output of go-humanize's Bytes, which etcdctl uses.
    [
        (0, "0 B"),
        (9, "9 B"),
        (10, "10 B"),
        (999, "999 B"),
        (1000, "1.0 kB"),
        (20480, "20 kB"),
        (9949, "9.9 kB"),
        (9950, "10 kB"),
        (82854982, "83 MB"),
        (2147483648, "2.1 GB"),
        (None, "-"),
    ],
)
def test_sizes_are_formatted_like_etcdctl(size: int | None, shown: str) -> None:
    assert si_bytes(size) == shown


def test_sanitize_removes_terminal_control_sequences() -> None:
    hostile = "[red]x[/]\x1b[31m\x07\u202eevil\r\n\x9b2J"
    harmless = sanitize(hostile)
    assert all(ord(c) >= 32 and not 0x7F <= ord(c) < 0xA0 for c in harmless)
    assert "\u202e" not in harmless
    assert harmless.startswith("[red]x[/]")


def test_sanitize_limits_the_length() -> None:
    assert sanitize("abcdef", 4) == "abc…"
    assert sanitize("abcd", 4) == "abcd"


def test_rtt_durations_and_plurals_are_formatted() -> None:
    assert [coarse_rtt(x) for x in (None, 0.001, 0.0049, 0.03, 0.3, 0.7, 99)] == [
        "-",
        "≤5ms",
        "≤5ms",
        "≤50ms",
        "≤0.5s",
        "≤1s",
        "≤20s",
    ]
    assert [duration(x) for x in (4.9, 190, 7500, 273600)] == ["4s", "3m10s", "2h05m", "3d04h"]
    assert (plural(1, "voter"), plural(2, "voter")) == ("1 voter", "2 voters")


def test_rtt_bucket_changes_with_hysteresis() -> None:
    assert rtt_step(None, 0.0049) == 0.005
    assert rtt_step(0.005, 0.006) == 0.005
    assert rtt_step(0.005, 0.0063) == 0.01
    assert rtt_step(0.01, 0.0049) == 0.01
    assert rtt_step(0.01, 0.0037) == 0.005
    assert rtt_step(0.1, 0.001) == 0.005
    assert rtt_step(None, 99) == 20


@pytest.mark.parametrize("text", ["root's password", "read-only mode", "a key", "undo", "data: keep it"])
def test_plain_first_word_changes_its_case(text):
    assert upper_first(text) == text.capitalize()
    assert lower_first(text.capitalize()) == text


@pytest.mark.parametrize(
    "text", ["CA key", "Kubernetes API", "StatefulSet name", "etcd's log", "gRPC port", "n1 is down", ""]
)
def test_acronym_or_name_keeps_its_case(text):
    assert lower_first(text) == upper_first(text) == text


@pytest.mark.parametrize("error", ["no log file", "n1: no log file"])
def test_error_about_a_node_names_it_once(error):
    assert about("n1", error) == "n1: no log file"
