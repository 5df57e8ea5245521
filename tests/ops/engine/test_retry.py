"""Retries of planning, with a fake clock. They do not prove that a real cluster recovers in that time."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from etcdtui.errors import MembersUnknown
from etcdtui.ops.engine import retry
from etcdtui.ops.engine.running.gate import GUARD_WAIT
from tests.model.build import snapshot, up

KNOWN = snapshot([up(1)])
UNKNOWN = replace(KNOWN, members_known=False, members_error="timed out")


def polling(*states):
    polls = iter(states)
    return SimpleNamespace(settled=lambda **_: next(polls))


@pytest.fixture
def slow_planning(monkeypatch):
    """Planning can read files on every host, which may take longer than the time for retries."""
    clock = SimpleNamespace(now=0.0, monotonic=lambda: clock.now, sleep=lambda _: None)
    monkeypatch.setattr(retry, "time", clock)

    def attempt(state):
        clock.now += 2 * GUARD_WAIT
        if not state.members_known:
            raise MembersUnknown("the member list is not known")
        return "a plan"

    return attempt


def test_slow_planning_is_retried(slow_planning):
    assert retry.retry_during_transition(slow_planning, polling(UNKNOWN, KNOWN)) == "a plan"


def test_slow_planning_is_retried_only_once(slow_planning):
    with pytest.raises(MembersUnknown):
        retry.retry_during_transition(slow_planning, polling(UNKNOWN, UNKNOWN, KNOWN))
