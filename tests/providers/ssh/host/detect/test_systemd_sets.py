"""The installed systemd lists its load states and exit statuses, and each has a row."""

import re
import shutil
import subprocess

import pytest

from etcdtui.model.observed.unit_results import UNIT_RESULTS
from etcdtui.providers.ssh.host.detect.status import SYSTEMD_EXITS


def ask(*argv):
    if not shutil.which(argv[0]):
        pytest.skip("systemd is not installed")
    return subprocess.run(argv, capture_output=True, text=True, check=True).stdout


def test_each_load_state_has_a_row():
    states = ask("systemctl", "--state=help").partition("\n\n")[0].splitlines()[1:]
    covered = {result for row in UNIT_RESULTS.values() for result in row.results.split()}
    assert set(states) - covered == {"loaded"}


def test_each_exit_status_of_systemd_has_a_row():
    listed = re.findall(r"(?m)^(\w+) +(\d+) systemd", ask("systemd-analyze", "exit-status"))
    rows = {(row.name, status) for status, row in SYSTEMD_EXITS.items()}
    assert set(listed) - rows == {("EXCEPTION", "255")}
