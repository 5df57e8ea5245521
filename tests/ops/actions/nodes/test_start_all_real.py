"""`start-all` on SSH hosts with real etcd, whose data directories are empty."""

import os
import re
import subprocess
import sys

import pytest

from tests.released.hosts import ADDRESSES, isolated

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]


def start_all(hosts, peers):
    # The search for a member's data also finds the data of other tests, unless their peer URLs differ.
    port = 2480 if peers == "none" else 2481
    for n, address in enumerate(ADDRESSES, 1):
        file = hosts.root / f"n{n}.yaml"
        settings = file.read_text()
        if peers == "none":
            settings = re.sub("initial-cluster: .*", f"initial-cluster: n{n}=http://{address}:2380", settings)
        file.write_text(settings.replace(":2380", f":{port}"))

    hosts.configure("all", ADDRESSES)
    argv = [sys.executable, "-m", "etcdtui", "start-all", *hosts.target("all"), "--yes"]
    environ = {**os.environ, "XDG_STATE_HOME": str(hosts.root / "state")}
    done = subprocess.run(argv, env=environ, input="", capture_output=True, text=True, check=False)
    return done.returncode, done.stdout + done.stderr


def test_hosts_that_found_one_cluster_each_are_no_success():
    code, output = isolated(start_all, "none")
    assert code == 1 and "the nodes run separate clusters" in output, output


def test_hosts_that_found_one_cluster_together_are_a_success():
    code, output = isolated(start_all, "all")
    assert code == 0 and "3 of 3 voters healthy" in output, output
