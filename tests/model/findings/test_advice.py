"""A finding names an action only as a `Remedy` or in an `Instruction`, where the planner can check it."""

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from etcdtui.ops.registry import ACTIONS

PACKAGE = Path(__file__).parents[3] / "etcdtui"
NAMES = {action.id.removesuffix("-node") for action in ACTIONS}
QUOTED = "|".join(name.replace("-", "[- ]") for name in NAMES)
HYPHENATED = "|".join(name for name in NAMES if "-" in name)
IN_TEXT = re.compile(rf"`(etcdtui )?({QUOTED})(`| (?!-[A-Z]))| ({HYPHENATED})\b")
COMMAND = re.compile(rf"Command(\.action)?\('({QUOTED})'")


def actions_in_texts(source: str) -> Iterator[int]:
    """Yield the lines with a string that spells out an action, or that interpolates its `Command`."""
    nodes = list(ast.walk(ast.parse(source)))
    docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
    assignments = (node for node in nodes if isinstance(node, ast.Assign))
    commands = {
        ast.unparse(node.targets[0]) for node in assignments if COMMAND.match(ast.unparse(node.value))
    }
    for node in nodes:
        if isinstance(node, ast.Constant) and node not in docstrings and IN_TEXT.search(str(node.value)):
            yield node.lineno
        elif isinstance(node, ast.FormattedValue):
            expression = ast.unparse(node.value)
            if expression in commands or COMMAND.match(expression):
                yield node.lineno


@pytest.mark.parametrize(
    "source",
    [
        'text = "`harden` prevents that"',
        'text = "then run recover-quorum"',
        "text = f\"use {Command('upgrade')}\"",
        'shrink = Command.action("scale", voters=3); text = f"{shrink} removes them"',
    ],
)
def test_action_in_a_text_is_noticed(source: str) -> None:
    assert list(actions_in_texts(source)) == [1]


@pytest.mark.slow
def test_no_text_of_a_finding_names_an_action() -> None:
    files = [*PACKAGE.glob("model/findings/**/*.py"), *PACKAGE.glob("runtime/diagnosis/*.py")]
    sources = {file: file.read_text(encoding="utf-8") for file in (*files, PACKAGE / "model/next_step.py")}
    assert not [f"{file}:{line}" for file, source in sources.items() for line in actions_in_texts(source)]
