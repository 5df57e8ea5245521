"""Counts the requests behind the keys `c`, `x`, `s` and `r`, on real sshd and etcd. Nothing is timed.

Each command and each request to etcd is at least one round trip. Polls are left out, because their number
depends on how long etcd takes.
"""

import contextlib
import logging
import math
import re
import subprocess
from collections import Counter

import pytest

from etcdtui.cli.session import running
from etcdtui.config.load import load
from etcdtui.config.profiles import UiSettings
from etcdtui.ops.engine import lock, preconditions
from etcdtui.ops.engine.plan import Outcome
from etcdtui.providers.factory import open_provider
from etcdtui.providers.offline import data_dir
from etcdtui.providers.ssh import provider
from etcdtui.providers.ssh.host import host
from tests.released.hosts import ADDRESSES, NAMESPACES, isolated
from tests.support.consoles import READ_TIMEOUT
from tests.support.waiting import wait_until

KINDS = ("full probes", "inspections", "commands", "requests to etcd", "round trips in a row")
LIMITS = {
    "c": (2, 1, 10, 3, 0),
    "c, stopped": (2, 1, 11, 4, 0),
    "x": (1, 0, 1, 1, 0),
    "x, y": (1, 0, 3, 5, 3),
    "s": (1, 1, 1, 2, 1),
    "s, y": (1, 0, 3, 5, 3),
    "r": (2, 1, 4, 1, 0),
    "r, y": (2, 1, 4, 5, 4),
}
"""By `KINDS`. Commands are counted on the member's own host, which gets the most. A probe or an inspection
is usually a section of one of them.

The round trips in a row are the commands and requests that the key's own thread sends, to any host.

A review sends one script. That of `r` adds a trial start, because etcd's file is as young as its process.

After `y`, the commands are the lock, the search for dependents, and one script for each step. A start
compares the data with its survey instead of inspecting it; see `test_changed_hosts.py`.
"""
RETRIES = (1, 1, 2, 4, 6)
"""Allowed beyond the limits: on a busy machine, a file changes while it is read, or a leader is elected."""
LISTINGS = (data_dir._LIST, data_dir._LIST_AND_READ)
REQUEST = re.compile(r"(\S+) (run|start|KV/\w+|Lease/Lease(?:Grant|Revoke)) ?(.*): started")


class Requests(logging.Handler):
    """Counts the requests in the debug log."""

    def __init__(self, address):
        super().__init__()
        self.address = address
        self.counts = Counter()
        self.by_key = {}

    def emit(self, record):
        request = REQUEST.fullmatch(record.getMessage())
        if not request or record.threadName in ("etcdtui-probe", "etcdtui-shared", "etcdtui-compare"):
            return

        target, _, script = request.groups()
        sections = script.split("+")
        # The reads that no hint has covered depend on the files; see `test_data_dir.py`.
        follows_pointer = sections == [data_dir._READ.name]
        if record.threadName == "MainThread" and not follows_pointer:
            self.counts["round trips in a row"] += 1

        if record.name == "etcdtui.etcd":
            self.counts["requests to etcd"] += 1
        elif self.address in target and not follows_pointer and script != "history.sh":
            self.counts["commands"] += 1
            self.counts["full probes"] += "survey.sh" in sections
            self.counts["inspections"] += any(listing.name in sections for listing in LISTINGS)

    @contextlib.contextmanager
    def of(self, key):
        self.counts.clear()
        yield
        self.by_key[key] = [self.counts[kind] for kind in KINDS]


def count_requests(hosts):
    # No timer expires on a busy machine. This function has a process of its own.
    host.MIN_FULL_PROBE_INTERVAL = host.FULL_PROBE_INTERVAL = math.inf
    preconditions.REUSE_PERIOD = math.inf
    provider.PROBE_WAIT = 60
    lock.boottime = lambda: 100.0

    hosts.start()
    profile = load(hosts.root / "addresses.yaml").profiles["prod"]
    with running(
        open_provider(profile), profile, UiSettings(timeout=READ_TIMEOUT), read_only=False
    ) as session:
        wait_until(lambda: len(session.settled(fresh=True).answers) == 3, "all members respond")
        address = next(
            name for name in ADDRESSES if not session.state().row_of_node(name).reading.status.is_leader
        )
        requests = Requests(address)
        logging.getLogger("etcdtui").addHandler(requests)
        logging.getLogger("etcdtui").setLevel(logging.DEBUG)

        def check(key):
            with requests.of(key):
                session.diagnosis.run()

        def perform(key, action):
            with requests.of(key):
                plan = session.prepare(action, session.settled().row_of_node(address))
                session.verdicts(plan)
            with requests.of(f"{key}, y"):
                result = session.execute(plan)
            assert result.outcome is Outcome.DONE, result.message

        check("c")
        perform("r", "restart-node")
        perform("x", "stop-node")
        check("c, stopped")
        perform("s", "start-node")
    return requests.by_key


@pytest.mark.slow
@pytest.mark.timeout(400)
def test_keys_make_few_requests():
    if subprocess.call([*NAMESPACES, "true"]):
        pytest.skip("this account cannot create namespaces")

    counts = isolated(count_requests)

    for key, limits in LIMITS.items():
        for kind, count, limit, retries in zip(KINDS, counts[key], limits, RETRIES, strict=True):
            assert count <= limit + retries, f"{key}: {count} {kind} in {counts}"
    # Retries are rare, so further reads in several keys are a change of the code.
    costlier = [key for key, limits in LIMITS.items() if sum(counts[key][:2]) > sum(limits[:2])]
    assert len(costlier) <= 1, counts
    assert counts["x"][KINDS.index("commands")] == 1, "a check reads the host beside the survey"
    assert sum(counts[key][2] > LIMITS[key][2] for key in ("x, y", "s, y", "r, y")) <= 1, counts

    for key in ("s", "s, y", "r", "r, y"):
        expected = [count for count, limit in zip(counts[key], LIMITS[key], strict=True) if limit]
        assert all(expected), f"{key} has skipped a check"
