"""A sample of `make failed-reads` on hosts: the full run of each situation, and the reads that did harm."""

import re
import subprocess
import sys

import pytest

pytestmark = [pytest.mark.hosts, pytest.mark.timeout(400)]


@pytest.mark.parametrize(
    "scope",
    [
        pytest.param(
            ["--story=failures", "--situation=n2 could not", "--first", r"--read=2\.2 .*survey\.sh fails"],
            id="another cluster",
        ),
        pytest.param(
            ["--story=manual_processes", "--situation=moved", r"--read=2\.1 later_runs\.sh fails"],
            id="an old command",
            marks=pytest.mark.long,
        ),
        pytest.param(
            ["--story=archives", "--situation=archive", r"--read=comparison\.json"],
            id="an old answer",
            marks=pytest.mark.long,
        ),
    ],
)
def test_sample_of_failed_reads_permits_no_more(scope):
    argv = [sys.executable, "-m", "tests.failed_reads", "hosts", "--jobs=2", *scope]
    done = subprocess.run(argv, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    assert re.search(r" [1-9]\d* repetitions", done.stdout), "no read has that name any more"
