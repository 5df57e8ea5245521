"""Delays one stage of discovery, and records the plans and findings of a new session."""

import contextlib
import re
import threading
import time
from functools import partial
from unittest import mock

from etcdtui.errors import EtcdtuiError
from etcdtui.ops.engine.action import Scope
from tests.support.notes import note_lines

OPTIONS = {
    "password": "secret",
    "again": "secret",
    "peer_urls": "http://127.0.0.9:2380",
    "addresses": "n3=127.0.0.9",
    "voters": "2",
    "settings": "snapshot-count=5000",
    "names": "heartbeat-interval",
    "version": "3.6.0",
    "prefix": "/none/",
    "snapshot": "/nonexistent.db",
}
"""A value for each required field. A refusal of the value is compared like a plan."""


@contextlib.contextmanager
def delayed(owner, method, applies=lambda *_: True, *, seconds):
    """Hold back the calls of a method until `seconds` after its first call."""
    original, deadlines = getattr(owner, method), []

    def slow(*args, **kwargs):
        if applies(*args):
            deadlines.append(time.monotonic() + seconds)
            time.sleep(max(0, deadlines[0] - time.monotonic()))
        return original(*args, **kwargs)

    with mock.patch.object(owner, method, slow):
        yield
    assert deadlines, f"{method} was never called"


@contextlib.contextmanager
def held(owner, method, applies=lambda *_: True):
    """Hold back the calls of a method until the block ends."""
    original, released = getattr(owner, method), threading.Event()

    def blocked(*args, **kwargs):
        if applies(*args):
            released.wait()
        return original(*args, **kwargs)

    with mock.patch.object(owner, method, blocked):
        try:
            yield
        finally:
            released.set()


def plans(session, node):
    """Return the steps and consequences of every action, or its refusal, from the first settled state."""
    state = session.settled()
    assert not state.timed_out
    results = {"rows": [(row.name, row.state, row.node and row.node.run_state) for row in state.rows]}
    # Later polls must not complete the state for the actions that are planned later.
    with mock.patch.object(session, "settled", lambda **_: state):
        for action in session.actions():
            options = {field.name: OPTIONS[field.name] for field in action.fields if field.required}
            row = state.find(node) if action.scope is Scope.NODE else None
            try:
                plan = session.prepare(action.id, row, options)
                lines = [*(f"{step.verb}: {step.title}" for step in plan.steps), *note_lines(plan)]
            except EtcdtuiError as error:
                lines = [f"refused: {error}"]
            # Sizes, times, free ports and new IDs differ between two plans.
            results[action.id] = [re.sub(r"\b[0-9a-f]{8,}\b|(?<![\w-])\d[\d.]+", "#", line) for line in lines]
    return results


def findings(session):
    report = session.diagnosis.run()
    return sorted((f.check, f.severity, f.row, f.remedy) for f in report.findings)


def outcomes(open_session, node, delay=contextlib.nullcontext):
    """Return the plans and the findings, each from a session that has only just been opened."""
    with delay(), open_session() as session:
        results = plans(session, node)
    with delay(), open_session() as session:
        return results | {"findings": findings(session)}


def assert_delays_change_nothing(open_session, node, stages, seconds=2.0):
    """Compare the outcomes under each delay with the outcomes without one."""
    expected = outcomes(open_session, node)
    assert f"node.stop: stop {node}" in expected["stop-node"]
    for name, stage in stages.items():
        delay = partial(delayed, *stage, seconds=seconds)
        while (actual := outcomes(open_session, node, delay)) != expected:
            # Repeat the stage only if the cluster itself has changed, for example by an election.
            before, expected = expected, outcomes(open_session, node)
            differences = {key: (actual[key], before[key]) for key in before if actual[key] != before[key]}
            assert expected != before, f"{name}: {differences}"
