"""Stages the faults behind recordings of `tests.incidents`, which also tests the probes."""

import json
import subprocess
import sys

import pytest

from tests.faults.hosts import UNSHARE
from tests.incidents.hosts import FAULTS
from tests.labs.hosts.base import can_run
from tests.support.tools import missing


@pytest.mark.long
@pytest.mark.timeout(900)
@pytest.mark.parametrize("name", FAULTS)
def test_first_finding(name):
    if reason := can_run():
        missing("hosts in namespaces", reason)
    argv = ["setpriv", "--pdeathsig=KILL", *UNSHARE, sys.executable, "-m", "tests.incidents.hosts", name]
    findings = json.loads(subprocess.check_output(argv, stdin=subprocess.DEVNULL))
    # A fault may give only advice, and none of these hosts is hardened or has a real disk.
    usual = ("not-hardened", "data-in-memory")
    first = next(f for f in findings if f["severity"] != "ok" and f["code"] not in usual)
    assert first["code"] == FAULTS[name].code, first["message"]
