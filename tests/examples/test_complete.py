"""Every command and every documented example has a test that types it in a terminal."""

import ast
import shlex

from etcdtui.cli.entrypoint import command_first
from etcdtui.cli.parsing.help import leaf_commands
from etcdtui.cli.parsing.parser import build_parser
from tests.examples.documented import ROOT, arguments, commands, help_examples, lines_in

LOCAL = sorted(ROOT.glob("tests/examples/test_*.py"))
IN_LABS = sorted(ROOT.glob("tests/labs/*/test_examples.py"))
NEED_A_LAB = {
    "allow-api-servers", "bootstrap", "certs enable", "certs renew", "certs renew-kubeadm",
    "certs rotate-ca", "change-address", "destroy", "doctor", "harden", "reboot",
}  # fmt: skip
PLACEHOLDERS = {"PROFILE": "prod", "NAME": "prod"}


def typed(files, *, with_long=True):
    found = set()
    for file in files:
        for test in ast.parse(file.read_text()).body:
            if not (isinstance(test, ast.FunctionDef) and test.name.startswith("test_")):
                continue
            is_long = "pytest.mark.long" in map(ast.unparse, test.decorator_list)
            if "shell" in [argument.arg for argument in test.args.args] and (with_long or not is_long):
                found.update(map(arguments, lines_in(test)))
    return found


def commands_without(runs):
    names = {command.prog.removeprefix("etcdtui ") for command in leaf_commands(build_parser())}
    return names - {" ".join(command_first(argv)[:count]) for argv in runs for count in (1, 2)}


def test_every_example_is_run():
    runs = typed([*LOCAL, *IN_LABS])
    missing = {
        f"{place}: etcdtui {shlex.join(argv)}"
        for place, argv in (*commands(), *help_examples())
        if argv[-1] != "--help" and tuple(PLACEHOLDERS.get(word, word) for word in argv) not in runs
    }
    assert not missing, "\n".join(("add these to the tests, see CONTRIBUTING.md:", *sorted(missing)))


def test_every_command_is_run():
    assert not commands_without(typed([*LOCAL, *IN_LABS]))


def test_every_local_command_has_a_test_that_is_not_long():
    assert commands_without(typed(LOCAL, with_long=False)) == NEED_A_LAB
