"""Diagnoses incidents from public reports, and follows the advice of the first finding."""

import json
import re
import subprocess
import sys

import pytest

from tests.faults.hosts import UNSHARE
from tests.faults.reports.run import INCIDENTS
from tests.labs.hosts.base import can_run
from tests.support.tools import missing

SCREEN_LINES = 24
UNSEEN = {
    "keepalive_pings_without_requests": "etcd does not log that it closes these connections",
    "client_of_the_v2_api": "etcd neither logs nor counts these requests",
}
UNREPAIRED = {"login_for_each_request": "make the client log in once"}
"""The advice that a test cannot carry out."""


@pytest.mark.long
@pytest.mark.timeout(900)
@pytest.mark.parametrize("name", INCIDENTS)
def test_cause_is_on_the_first_screen_and_its_fix_works(name, tmp_path):
    if reason := can_run():
        missing("hosts in namespaces", reason)
    file = tmp_path / "result.json"
    argv = [*UNSHARE, sys.executable, "-m", "tests.faults.reports.run", name, file]
    subprocess.run(["setpriv", "--pdeathsig=KILL", *argv], stdin=subprocess.DEVNULL, check=True)
    result = json.loads(file.read_text())
    assert result["before"], "the staging has done no harm"
    screen = "\n".join(result["diagnosis"].splitlines()[:SCREEN_LINES])
    is_shown = re.search(INCIDENTS[name].cause, screen)
    if name in UNSEEN and not is_shown:
        pytest.xfail(UNSEEN[name])
    assert is_shown, screen
    if name in UNREPAIRED:
        assert UNREPAIRED[name] in result["findings"][0]["manual"], screen
    else:
        assert not result["after"], f"{screen}\n{result['fix']}"
