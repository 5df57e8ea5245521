"""A sample of `make failed-reads` on hosts: the full run of each situation, and the reads that did harm."""

import re
import subprocess
import sys

import pytest

pytestmark = [pytest.mark.hosts, pytest.mark.timeout(400)]


@pytest.mark.parametrize(
    ("story", "situation", "read"),
    [
        ("failures", "n2 could not", r"survey\.sh"),
        ("manual_processes", "moved", r"2\.1 later_runs\.sh fails"),
        ("archives", "archive", r"comparison\.json"),
    ],
    ids=["another cluster", "an old command", "an old answer"],
)
def test_sample_of_failed_reads_permits_no_more(story, situation, read):
    scope = [f"--story={story}", f"--situation={situation}", f"--read={read}", "--jobs=2"]
    argv = [sys.executable, "-m", "tests.failed_reads", "hosts", *scope]
    done = subprocess.run(argv, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    assert re.search(r" [1-9]\d* repetitions", done.stdout), "no read has that name any more"
