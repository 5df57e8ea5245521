"""Runs a few seeds of the fault injector, and follows the advice. `make faults` runs a hundred."""

import json
import subprocess
import sys

import pytest

from tests.faults.run import choose

FAULTS = {
    16: "trusted-ca-file: /etc/etcd/pki/ca.pem",
    27: "/var/lib/etcd/data is unreadable",
    333: "/etc/etcd/pki/ca.crt is another CA's",
}


@pytest.mark.long
@pytest.mark.timeout(600)
def test_faults_are_named_and_repaired(lab, tmp_path):
    assert {seed: choose(seed)[2].description for seed in FAULTS} == FAULTS
    seeds = ",".join(map(str, FAULTS))
    subprocess.run([sys.executable, "-m", "tests.faults", "--seeds", seeds, "--out", tmp_path], check=False)
    for seed in FAULTS:
        report = json.loads((tmp_path / f"{seed}.json").read_text())
        assert (report.get("right"), report.get("outcome")) == (True, "repaired"), json.dumps(
            report, indent=1
        )
