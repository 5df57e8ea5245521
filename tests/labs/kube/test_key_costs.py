"""Counts the round trips behind the keys `x`, `s` and `S` on a StatefulSet. Nothing is timed.

These are the requests that a key's own thread sends one after another. Polls are left out, and so is the wait
for the pod, because their number depends on how long the kubelet takes. Other threads take the locks, and
send the dry runs of `x`.
"""

import logging
import math
import re
import threading

import pytest

from etcdtui.ops.engine import preconditions
from tests.labs.kube.support import console_on
from tests.support.consoles import done

pytestmark = [pytest.mark.kube, pytest.mark.timeout(600)]
LIMITS = {"x": 1, "x, y": 3, "s": 4, "s, y": 5, "S": 6}
RETRIES = 3
"""Allowed beyond the limits: a patch can conflict with the controller's update of the status."""
SCALING = re.compile(r"\S+ PATCH \S+/statefulsets/etcd: started")
LAST_CHECK = re.compile(r".*closing check: [\d.]+ ms, ok")


def round_trips(records):
    count = 0
    is_waiting = False
    for record in records:
        if record.thread != threading.get_ident():
            continue

        text = record.getMessage()
        is_request = record.name in ("etcdtui.kube", "etcdtui.etcd") and text.endswith(": started")
        if is_request and not is_waiting:
            count += 1
        if SCALING.fullmatch(text):
            is_waiting = True
        elif LAST_CHECK.fullmatch(text):
            is_waiting = False
    return count


def test_keys_make_few_round_trips(place, tmp_path, caplog, monkeypatch):
    monkeypatch.setattr(preconditions, "REUSE_PERIOD", math.inf)
    place.config_files(3)
    place.wait_ready(3)
    counts = {}

    def counted(key, work, *args):
        caplog.clear()
        with caplog.at_level(logging.DEBUG, "etcdtui"):
            result = work(*args)
        counts[key] = round_trips(list(caplog.records))
        return result

    with console_on(place, tmp_path) as console:
        session = console.session
        console.ready(3)
        counted("S", session.prepare, "scale", None, {"voters": 5})
        for key, action in (("x", "stop-node"), ("s", "start-node")):
            plan = counted(key, session.prepare, action, console.row("etcd-2"))
            done(counted(f"{key}, y", session.execute, plan))

    for key, limit in LIMITS.items():
        assert 0 < counts[key] <= limit + RETRIES, str(counts)
