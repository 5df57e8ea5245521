"""Tests that renamed commands and flags still work under their old names, and print the new name."""

import pytest

from etcdtui.cli.parsing.parser import build_parser
from etcdtui.errors import UsageError


@pytest.mark.parametrize(
    ("old", "today"),
    [
        ("finish a1 prod --yes", "resume a1 prod --yes"),
        ("demo --keep", "demo --keep-running"),
        ("scale 3 --discard", "scale 3 --delete-data"),
        ("scale 3 --no-discard prod", "scale 3 --no-delete-data prod"),
        ("defrag --share=30 --free 5", "defrag --min-free-percent=30 --min-free-bytes 5"),
        ("restore f.db --bump 0", "restore f.db --revision-bump 0"),
        ("render prod --founded", "render prod --existing"),
        ("adopt prod --replace", "adopt prod --overwrite"),
    ],
)
def test_old_name_works_and_prints_the_new_name(
    old: str, today: str, capsys: pytest.CaptureFixture[str]
) -> None:
    args = build_parser(old.split()[0]).parse_args(old.split())
    output = capsys.readouterr().err.splitlines()
    assert args == build_parser(today.split()[0]).parse_args(today.split())
    assert capsys.readouterr().err == ""
    renamed = [(a, b) for a, b in zip(old.split(), today.split(), strict=True) if a != b]
    assert output == [f"etcdtui: {a.split('=')[0]} is now called {b.split('=')[0]}" for a, b in renamed]


def test_old_names_are_hidden(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit):
        build_parser().parse_args(["--help-all"])
    assert "finish" not in capsys.readouterr().out
    with pytest.raises(SystemExit):
        build_parser("demo").parse_args(["demo", "--help"])
    assert "--keep " not in capsys.readouterr().out


def test_old_flag_name_applies_only_to_its_own_command() -> None:
    with pytest.raises(UsageError, match="unrecognized arguments: --founded"):
        build_parser("status").parse_args(["status", "--founded"])
    args = build_parser("demo").parse_args(["demo"])
    assert not args.keep_running
