"""Tests `make help`, the Python environment, and that `make test` has the tests of the guarantees."""

import re
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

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


# Stand-ins for Python. They show which commands make runs, and not that venv or pip work.
CURRENT_PYTHON = """#!/bin/sh
case "$1 $2" in
"-m venv") mkdir -p "$3/bin" && cp "$0" "$3/bin/python" && touch "$3/pyvenv.cfg";;
"-m pip") echo pip >>installs;;
esac
"""
OLD_PYTHON = """#!/bin/sh
[ "$1" = --version ] && echo "Python 3.11.2"
"""


def project(root: Path, python: str, venv: str = ".venv") -> Path:
    """Copy the Makefile, and return an installed environment with this Python, or with a dangling link."""
    shutil.copy(ROOT / "Makefile", root)
    files = ("pyproject.toml", "requirements/dev.txt", "requirements/build.txt", f"{venv}/pyvenv.cfg")
    for name in (*files, f"{venv}/.dev-installed", f"{venv}/.demo-installed", f"{venv}/bin/etcdtui"):
        (root / name).parent.mkdir(exist_ok=True)
        (root / name).touch()
    for name, text in (("current", CURRENT_PYTHON), ("old", OLD_PYTHON)):
        (root / name).write_text(text)
        (root / name).chmod(0o755)
    (root / venv / "bin/python").symlink_to(root / python)
    return root / venv


def install(venv: Path, python: str, stamp: str = ".dev-installed") -> subprocess.CompletedProcess[str]:
    variables = (f"PYTHON=./{python}", f"VENV={venv.name}", "CLOCK=true")
    argv = ["env", "-u", "MAKEFLAGS", "make", *variables, f"{venv.name}/{stamp}"]
    return subprocess.run(argv, cwd=venv.parent, capture_output=True, text=True, check=False)


@pytest.mark.parametrize("stamp", [".demo-installed", ".dev-installed"])
@pytest.mark.parametrize(("python", "is_rebuilt"), [("old", True), ("gone", True), ("current", False)])
def test_environment_is_rebuilt_only_without_a_current_python(tmp_path, python, is_rebuilt, stamp):
    venv = project(tmp_path, python)

    done = install(venv, "current", stamp)

    assert done.returncode == 0, done.stderr
    assert (venv / stamp).exists()
    assert (venv / "bin/etcdtui").exists() is not is_rebuilt
    assert (tmp_path / "installs").exists() is is_rebuilt


@pytest.mark.parametrize(("python", "found"), [("old", "is Python 3.11.2."), ("gone", "is not available.")])
def test_environment_stays_if_no_python_can_replace_it(tmp_path, python, found):
    venv = project(tmp_path, "old")

    done = install(venv, python)

    assert done.returncode and found in done.stderr and "uv python install 3.15" in done.stderr
    assert (venv / "bin/etcdtui").exists()


def test_environment_with_another_name_is_not_deleted(tmp_path):
    venv = project(tmp_path, "old", "mine")

    done = install(venv, "current")

    assert done.returncode and "Delete it" in done.stderr
    assert (venv / "bin/etcdtui").exists()
