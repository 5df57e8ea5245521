"""A pytest plugin that reruns a few failed tests once, unless one of them guards data.

`.ci/run` enables it with ``RERUN=1``. The first failure is always printed in full, and a test that passes
only in the rerun is reported as flaky.
"""

from __future__ import annotations

import os
import re
import subprocess
import sys
from collections.abc import Generator

import pytest

MAX_FAILURES = 2
"""More failures than this in one run are not a coincidence."""
GUARDS_DATA = re.compile(
    r"ops/(engine|members)|released|chaos|backup|snapshot|restor|recover|salvage|purge|delet|undo|resum"
    r"|lost|los[ei]|wipe|data|disk|volume|pvc|guard|quorum|(?<![a-z])lock"
)
"""Matches the IDs of tests that guard data. A rare failure of such a test may be a rare loss of data."""

_failed: dict[str, bool] = {}
"""By test ID: whether the failed test guards data."""
_verifies_writes = False


def never_rerun() -> None:
    """Mark the current test as one that guards data, whatever its name."""
    global _verifies_writes
    _verifies_writes = True


def pytest_runtest_logstart() -> None:
    global _verifies_writes
    _verifies_writes = False


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport() -> Generator[None, pytest.TestReport, pytest.TestReport]:
    report = yield
    # xdist sends a report's attributes from the worker to the controller.
    report.verifies_writes = _verifies_writes
    return report


def pytest_runtest_logreport(report: pytest.TestReport) -> None:
    if report.failed:
        # The report of a crashed worker lacks the attribute.
        guards_data = getattr(report, "verifies_writes", True) or GUARDS_DATA.search(report.nodeid)
        _failed[report.nodeid] = bool(guards_data or _failed.get(report.nodeid))


def pytest_collectreport(report: pytest.CollectReport) -> None:
    if report.failed:
        _failed[report.nodeid] = True


@pytest.hookimpl(wrapper=True)
def pytest_cmdline_main(config: pytest.Config) -> Generator[None, int, int]:
    """Rerun in a new process after this run has ended, so that the tests get new fixtures and labs."""
    # Tests that start pytest themselves must not inherit the setting.
    enabled = os.environ.pop("RERUN", "")
    status = yield
    stopped_early = config.option.maxfail
    if not enabled or stopped_early or status != pytest.ExitCode.TESTS_FAILED:
        return status
    if not 0 < len(_failed) <= MAX_FAILURES or any(_failed.values()):
        return status
    print(f"Running again: {' '.join(_failed)}", flush=True)
    command = [sys.executable, "-m", "pytest", "-m", config.option.markexpr, *_failed]
    if subprocess.run(command, cwd=config.rootpath, check=False).returncode:
        return status
    for test in _failed:
        print(f"FLAKY {test}: passed in the rerun. Fix the cause of the failure above.")
    return pytest.ExitCode.OK
