"""Tests that the commands and the output which the manual of the newest release shows keep working."""

import json
from collections.abc import Sequence
from contextlib import suppress
from itertools import product

import pytest

from etcdtui.cli import main
from etcdtui.cli.output.results import print_outcome
from etcdtui.cli.parsing.arguments import Parser
from etcdtui.cli.parsing.parser import build_parser
from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import RunState, State
from etcdtui.model.notes import task
from etcdtui.model.state.events import Severity
from etcdtui.model.views.tables import member_objects, printed_columns, status_objects
from etcdtui.ops.engine.answers import Pass, answer_json
from etcdtui.ops.engine.plan import Outcome, Summary
from etcdtui.ops.engine.records.audit import Phase, Record, members_of
from etcdtui.ops.engine.records.store import read_file
from tests.released.json_paths import fields
from tests.released.records import INTERFACE, RELEASES, read
from tests.ui.scripted import ScriptedSession, healthy, newer

VALUES = ("3", "5s", "a:1", "x", "bash", "change-lock")
"""Every argument accepts at least one of these values."""
LINES = {"ctl": "ctl endpoint status"}
"""The full command line for commands that require a subcommand."""


@pytest.fixture(scope="module")
def parser() -> Parser:
    """Return the current parser for the whole command line."""
    return build_parser()


def valid(parser: Parser, command: str, places: int, flag: str = "", rest: Sequence[str] = ()) -> list[str]:
    """Return a valid command line with that flag; empty if there is none."""
    name, equals, choices = flag.partition("=")
    if (command, name) == (LINES["ctl"], "--allow-stale"):
        command = "ctl snapshot save file.db"
    values = (
        [f"{name}={value}" for value in (choices.split("|") if choices else VALUES)] if equals else [name]
    )
    for words, value in product(product(VALUES, repeat=places), values):
        argv = [*command.split(), *words, *filter(None, [value]), *rest]
        with suppress(EtcdtuiError):
            parser.parse_args(argv)
            return argv
    return []


@pytest.mark.slow
def test_released_commands_and_flags_are_still_accepted(parser: Parser) -> None:
    commands = read(INTERFACE / "commands.json")
    target = [valid(parser, "status", 0, flag)[-1] for flag in commands.pop("*").split()]
    lost = []
    for command, line in commands.items():
        words, command = line.split(), LINES.get(command, command)
        places = sum(word[0] not in "-*" and word[-1] != "?" for word in words)
        lost += [f"{command} {w}" for w in words if w[0] == "-" and not valid(parser, command, places, w)]
        if not valid(parser, command, places, rest=target if "*" in words else ()):
            lost.append(command)
    assert lost == []


def test_released_exit_codes_are_unchanged(capsys: pytest.CaptureFixture[str]) -> None:
    codes = read(INTERFACE / "exit_codes.json")
    assert {line: main(line.split()) for line in codes} == codes


def test_released_json_fields_keep_their_types(capsys: pytest.CaptureFixture[str]) -> None:
    snapshot = healthy()
    plan = read_file(RELEASES[-1] / "plan-stop.json")
    verdicts = [answer_json(Pass(""))]
    summary = Summary("", "", ("a",), (task("b"),), (task("c"),)).to_json()
    print_outcome("planned", "", plan=plan, verdicts=verdicts, refused=False, file="f", summary=summary)
    outcome = fields(json.loads(capsys.readouterr().out))
    members = members_of(snapshot)
    record = Record(Phase.END, "p", "ssh", "c", 1, "1", "stop-node", 1, outcome="done", duration=0.1,
                    members_before=members, members_after=members, waived=("quorum",),
                    commands=("true",))  # fmt: skip
    today = {
        "status": fields(status_objects(snapshot)),
        "members": fields(member_objects(snapshot)),
        "health": fields(ScriptedSession(snapshot).check_health().objects()),
        "audit": fields([record.to_json()]),
    }
    wrong = []
    for name, kinds in read(INTERFACE / "json.json").items():
        types = today.get(name, outcome)
        for path, wanted in kinds.items():
            if path not in types or (wanted and types[path] not in ("", wanted)):
                wrong.append(f"{name} {path}: {wanted or 'null'}, now {types.get(path, 'gone')}")
    assert wrong == []


def test_status_table_keeps_its_column_order() -> None:
    """Scripts select columns by position."""
    today = [f"[].{column.key}" for column in printed_columns(newer())]
    released = [path for path in read(INTERFACE / "json.json")["status"] if path in today]
    assert len(released) > 15
    # The recording has the order of the JSON output. The table prints this newer column last.
    released.sort(key=lambda path: path == "[].percentage_of_quota")
    assert today[: len(released)] == released


def test_released_enum_values_still_exist() -> None:
    """Scripts compare against these values in JSON output."""
    today = {"State": State, "RunState": RunState, "Severity": Severity, "Outcome": Outcome}
    for name, words in read(INTERFACE / "words.json").items():
        assert set(words) <= set(today[name]), name
