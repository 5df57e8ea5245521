"""A message names an option with `Option`, so that the console can show its own control instead of a flag."""

import ast
import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest

import etcdtui
from etcdtui.ops.actions.undelete import risks
from etcdtui.ops.registry import ACTIONS
from etcdtui.ops.shared.keys import undelete_flags as flags
from etcdtui.suggestions import Option
from etcdtui.ui.keymap import effective_keys
from etcdtui.ui.suggested import Offers

PACKAGE = Path(etcdtui.__file__).parent
OFFERS = Offers(ACTIONS, {}, effective_keys({}))
FIELDS = {field.name for action in ACTIONS for field in action.fields}
UNDELETE = {"from", "except", "leased", "short_lived", "changed", "since", "until", "to_files", "at"}
CONSENT = {"waive", "override", "accept_data_loss"}
FLAGS = "|".join(Option(name).flag for name in FIELDS | UNDELETE | CONSENT)
MENTION = re.compile(rf"(?<![\w-])({FLAGS}|-o json)(?![\w-])")
COMMAND_LINE = re.compile(r"`[^-][^`]*`|\b(kubectl|crictl|etcdctl|etcdtui render) .*|in a shell.*")
"""A whole command line, or advice for a shell, is right in the console too."""
OTHER_PROGRAMS = ("--initial-advertise-peer-urls", "member name (--name)", ": --version")
"""Texts with etcd's own flags."""
SHELL_ONLY = (risks.RECREATED,)
"""The console always replaces the keys that were marked."""


@cache
def modules() -> dict[str, ast.Module]:
    files = (file for file in PACKAGE.rglob("*.py") if PACKAGE / "cli" not in file.parents)
    return {str(file.relative_to(PACKAGE)): ast.parse(file.read_text()) for file in files}


def sentences(node: ast.AST) -> Iterator[str]:
    """Yield the texts with several words, except for docstrings and the help of the command line."""
    is_docstring = isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)
    if is_docstring or (isinstance(node, ast.keyword) and node.arg in ("flag_help", "examples")):
        return

    if isinstance(node, ast.JoinedStr):
        text = "".join(str(part.value) if isinstance(part, ast.Constant) else "X" for part in node.values)
    elif isinstance(node, ast.Constant):
        text = str(node.value)
    else:
        text = ""
        for child in ast.iter_child_nodes(node):
            yield from sentences(child)

    if " " in text and "\n" not in text:
        yield text


def bare_flags(text: str) -> list[str]:
    if text in SHELL_ONLY or any(part in text for part in OTHER_PROGRAMS):
        return []
    return MENTION.findall(COMMAND_LINE.sub("", text))


def test_flag_is_found_in_a_refusal_but_not_in_a_command_line() -> None:
    source = 'raise UsageError(f"{name} is healthy", "use --diverged", "`etcdtui scale --delete-data`")'
    assert [flag for text in sentences(ast.parse(source)) for flag in bare_flags(text)] == ["--diverged"]


@pytest.mark.slow
def test_no_message_spells_out_a_flag() -> None:
    found = [(file, text) for file, tree in modules().items() for text in sentences(tree) if bare_flags(text)]
    assert not found, "\n".join(map(str, found))


def named_options() -> Iterator[Option]:
    for tree in modules().values():
        for node in ast.walk(tree):
            if isinstance(node, ast.Call) and getattr(node.func, "id", "") == "Option":
                keywords = {keyword.arg: ast.literal_eval(keyword.value) for keyword in node.keywords}
                if isinstance(name := node.args[0], ast.Constant):
                    yield Option(str(name.value), **keywords)

    yield from (option for option in vars(flags).values() if isinstance(option, Option))


@pytest.mark.slow
def test_every_named_option_has_a_control_in_the_console() -> None:
    options = set(named_options())
    assert Option("before_alarm") in options

    for option in options:
        assert option.name in (UNDELETE if option.command == "undelete" else FIELDS | CONSENT), option
        text = OFFERS.option_wording(option, None, "n1")
        assert not bare_flags(text), text
        assert option.command == "undelete" or "in a shell" not in text

        for typed in re.findall(r"`:([^`]* [^`]*)`", text):
            assert OFFERS.typed(typed) or OFFERS.typed(f"{typed} 7"), typed


@pytest.mark.parametrize(
    ("option", "current", "in_shell", "in_console"),
    [
        (Option("diverged"), "replace-member", "--diverged", "`:replace-member n1 --diverged`"),
        (Option("ca_key", placeholder="FILE"), "certs-renew", "--ca-key FILE", 'the option "CA key"'),
        (Option("ca_key", placeholder="FILE"), "scale", "--ca-key FILE", "`:scale --ca-key FILE`"),
        (Option("label", "a=b"), "purge", "--label a=b", 'the option "Labels" (a=b)'),
        (Option("identity"), "", "--identity", 'the option "Secret key" of `:restore`'),
        (Option("waive", "owner-paused"), "scale", "--waive owner-paused", "the review's override"),
        (Option("leased", command="undelete"), "purge", "--leased", "`:undelete --leased`"),
        (
            Option("to_files", command="undelete"),
            "",
            "--to-files",
            "`etcdtui undelete --to-files` in a shell",
        ),
    ],
)
def test_wording(option: Option, current: str, in_shell: str, in_console: str) -> None:
    action = next((action for action in ACTIONS if action.id == current), None)
    assert str(option) == in_shell
    assert OFFERS.option_wording(option, action, "n1") == in_console
