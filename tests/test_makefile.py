"""Tests `make help`, and that `make test` has the tests of the guarantees."""

import re
import shlex
import subprocess
import sys

import pytest

from tests.examples.documented import ROOT


def make(*arguments: str) -> str:
    """Run make without the variables of a make that has started these tests."""
    argv = ["env", "-u", "MAKEFLAGS", "make", "--no-print-directory", *arguments]
    return subprocess.run(argv, cwd=ROOT, capture_output=True, text=True, check=True).stdout


def test_help_describes_every_target() -> None:
    makefile = (ROOT / "Makefile").read_text()
    targets = set(re.findall(r"^([a-z][a-z-]*):", makefile, re.M))
    described = dict(re.findall(r"^  ([a-z-]+) +(\S.*)$", make("help"), re.M))

    assert described.keys() == targets
    assert described["help"] == "List the targets."


@pytest.mark.timeout(300)
def test_make_test_runs_a_case_of_every_local_guarantee() -> None:
    links = re.findall(r"\[`(test_\w+)`\]\(\.\./(\S+\.py)\)", (ROOT / "docs/guarantees.md").read_text())
    named = {f"{file}::{name}" for name, file in links if not file.startswith("tests/labs/")}
    assert len(named) > 20

    command = shlex.split(make("--dry-run", "test").splitlines()[-1])
    markers = command[command.index("-m", command.index("pytest")) + 1]
    argv = [sys.executable, "-m", "pytest", "--collect-only", "-q", "-m", markers, *sorted(named)]
    listed = subprocess.run(argv, cwd=ROOT, capture_output=True, text=True, check=True).stdout

    assert not named - {line.partition("[")[0] for line in listed.splitlines()}
