"""The output of `--help`."""

import argparse
import re
import shlex
from collections.abc import Iterator

import pytest

from etcdtui.cli import main
from etcdtui.cli.entrypoint import command_first
from etcdtui.cli.parsing.help import COMMON, EXAMPLES, examples, sections
from etcdtui.cli.parsing.parser import build_parser


@pytest.fixture(scope="module")
def commands() -> dict[str, argparse.ArgumentParser]:
    """Return the parser of every command by name."""
    (subparsers,) = (a for a in build_parser()._actions if isinstance(a, argparse._SubParsersAction))
    return dict(subparsers.choices)


def test_every_command_is_listed_under_a_help_subject(commands: dict[str, argparse.ArgumentParser]) -> None:
    assert sorted(name for names in sections().values() for name in names) == sorted(commands)


def test_every_command_has_examples_that_are_valid(commands: dict[str, argparse.ArgumentParser]) -> None:
    parser = build_parser()
    for name, command in commands.items():
        assert list(examples(command)), name
        for line in examples(command):
            assert f"{line} ".startswith(f"etcdtui {name} ")
            words = shlex.split(line.partition(" > ")[0].partition(" | ")[0])
            assert parser.parse_args(command_first(words[1:])).command is not None, line


def help_texts(parser: argparse.ArgumentParser) -> Iterator[str]:
    yield parser.description or ""
    for action in parser._actions:
        yield action.help or ""
        if isinstance(action, argparse._SubParsersAction):
            yield from (choice.help or "" for choice in action._choices_actions)
            for command in action.choices.values():
                yield from help_texts(command)


def test_acronyms_and_names_keep_their_case_in_all_help_texts() -> None:
    texts = set(help_texts(build_parser()))
    assert any("this CA key" in text for text in texts)
    names = "kubernetes|helm|bitnami|patroni|prometheus|Etcd(ctl|utl|tui)?|Kubeadm|Systemd"
    wrong = re.compile(rf"(?<![\w./-])((?!gRPC)[a-z][A-Z]+|{names})(?![\w./-])")
    assert not [text for text in texts if wrong.search(text)]


def test_overview_fits_one_screen_and_leads_to_all_commands(commands, capsys):
    def printed(*words):
        with pytest.raises(SystemExit) as end:
            main(words)
        assert end.value.code == 0
        return capsys.readouterr().out

    lines = printed("--help").splitlines()
    assert len(lines) < 24 and max(map(len, lines)) <= 80
    assert set(" ".join(COMMON.values()).split()) <= set(commands)
    for line, _ in EXAMPLES:
        assert build_parser().parse_args(line.split()).command is not None
    everything = printed("--help-all")
    assert everything == printed("help", "all") and "Exit codes" in everything
    assert all(f"\n  {name}" in everything for name in commands)


def test_help_flag_and_help_command_print_the_same(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit):
        main(["scale", "--help"])
    text = capsys.readouterr().out
    assert text.startswith("usage: etcdtui scale N [PROFILE] [options]\n")
    assert text.partition("\nexamples:\n")[2].startswith("  etcdtui scale 5 prod\n")
    with pytest.raises(SystemExit):
        main(["help", "scale"])
    assert capsys.readouterr().out == text


@pytest.mark.parametrize("command", ["restart", "snapshot save", "certs list", "get", "ctl get"])
def test_options_that_select_a_cluster_are_only_in_the_full_help(command, capsys):
    def flags_and_text(flag):
        with pytest.raises(SystemExit) as end:
            main([*command.split(), flag])
        assert end.value.code == 0
        text = capsys.readouterr().out
        return set(re.findall(r"^  (?:-\w, )?(--[\w-]+)", text, re.M)), text

    (own, text), (everything, _) = flags_and_text("--help"), flags_and_text("--help-all")

    assert "--config" in own and own < everything
    assert {"--ssh", "--cacert", "--context"} <= everything - own
    assert text.count("--help-all") == 1


def test_help_of_adopt_has_the_options_that_it_needs(commands):
    assert "\n  --cacert FILE" in commands["adopt"].format_help()


def test_own_options_come_first_as_sentences_with_defaults(commands, monkeypatch):
    monkeypatch.setenv("COLUMNS", "400")
    text = commands["restore"].format_help()
    flags = re.findall(r"^  (?:-\w, )?(--[\w-]+)", text, re.M)
    assert flags[:4] == ["--identity", "--revision-bump", "--lost", "--yes"]
    assert flags.index("--yes") < flags.index("--help")
    assert re.search(r"--revision-bump N +Raise the revision by N, .*\(default: 1000000000\)\.\n", text)
    assert "(default: 5s)." in commands["defrag"].format_help()


@pytest.mark.parametrize(
    ("line", "error"),
    [
        ("stauts", "unknown command 'stauts'; did you mean status? (etcdtui --help-all)"),
        ("frob", "unknown command 'frob' (etcdtui --help-all)"),
        ("snapshot sav", "unknown command 'sav'; did you mean save? (etcdtui snapshot --help)"),
        ("snapshot save --frob", "unrecognized arguments: --frob (etcdtui snapshot save --help)"),
        (
            "stop n1 --dryrun",
            "unrecognized arguments: --dryrun; did you mean --dry-run? (etcdtui stop --help)",
        ),
        ("certs --wid", "unrecognized arguments: --wid; did you mean --wide? (etcdtui certs list --help)"),
        (
            "status --endpoint=a:1",
            "unrecognized arguments: --endpoint=a:1; did you mean --endpoints? (etcdtui status --help)",
        ),
    ],
)
def test_usage_error_points_to_the_relevant_help(
    line: str, error: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(line.split()) == 2
    assert capsys.readouterr().err == f"etcdtui: {error}\n"
