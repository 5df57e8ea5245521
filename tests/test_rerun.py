"""CI reruns a failed test only if the failure cannot mean lost data."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

TEST = """
def {name}():
    {first_line}
    with open("{name}.runs", "a") as runs:
        runs.write("x")
    assert Path("{name}.runs").stat().st_size > {failures}
"""
WRITER = "from tests.support.writer import Writer; Writer([])"


def run(folder, names=("test_grid",), *, failures=1, first_line="pass", rerun="1", arguments=()):
    """Run tests that fail in their first runs. Return the exit code, the runs of each, and the output."""
    tests = [TEST.format(name=name, failures=failures, first_line=first_line) for name in names]
    (folder / "test_it.py").write_text("from pathlib import Path" + "".join(tests))
    environment = os.environ | {
        "PYTHONPATH": str(Path(__file__).parents[1]),
        "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
        "PYTEST_PLUGINS": "tests.support.rerun",
        "RERUN": rerun,
    }
    command = [sys.executable, "-m", "pytest", *arguments]
    result = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=False)
    return result.returncode, [(folder / f"{name}.runs").stat().st_size for name in names], result.stdout


def test_flaky_test_passes_and_is_reported_with_its_first_failure(tmp_path):
    code, runs, output = run(tmp_path)
    assert (code, runs) == (0, [2])
    assert "AssertionError" in output and "FLAKY test_it.py::test_grid" in output


def test_second_failure_fails_the_run(tmp_path):
    assert run(tmp_path, failures=2)[:2] == (1, [2])


@pytest.mark.parametrize(
    "case",
    [
        {"rerun": ""},
        {"arguments": ("-x",)},
        {"names": ("test_grid", "test_restore")},
        {"names": ("test_a", "test_b", "test_c")},
        {"first_line": WRITER, "arguments": ("-p", "xdist.plugin", "-n", "1")},
    ],
    ids=["disabled", "stopped early", "name", "too many", "writer"],
)
def test_failure_is_final(tmp_path, case):
    code, runs, _ = run(tmp_path, **case)
    assert (code, set(runs)) == (1, {1})
