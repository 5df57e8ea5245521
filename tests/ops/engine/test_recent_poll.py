"""Tests when an executor uses the last poll. The scripted cluster does not prove that the poller dates it."""

from dataclasses import replace

import pytest

from etcdtui.model.cluster import RunState
from etcdtui.ops.engine.recent_poll import is_reusable, recent_state
from tests.ops.scripted import clock, cluster

__all__ = ["clock", "cluster"]


@pytest.fixture
def remote(cluster, monkeypatch):
    monkeypatch.setattr(type(cluster.observer), "is_remote", True, raising=False)
    return cluster


@pytest.mark.parametrize(("age", "polls"), [(0.4, 1), (0.6, 2)])
def test_executor_polls_again_only_if_the_last_poll_is_old(remote, age, polls):
    remote.fresh()
    recent_state(remote.wait(age))
    assert remote.count("fresh") == polls


def test_local_cluster_is_always_polled(cluster):
    cluster.fresh()
    recent_state(cluster)
    assert cluster.count("fresh") == 2


@pytest.mark.parametrize(
    "gap",
    [
        {"pending": ("the member list",)},
        {"timed_out": ("the probe of n2",)},
        {"provider_error": "no route"},
        {"members_error": "timed out"},
        {"members_known": False},
    ],
    ids=lambda gap: next(iter(gap)),
)
def test_incomplete_poll_is_not_reused(remote, gap):
    state = remote.fresh()
    assert is_reusable(remote, state, remote.clock.now)
    assert not is_reusable(remote, replace(state, **gap), remote.clock.now)


@pytest.mark.parametrize(("run_state", "is_known"), [(RunState.STOPPED, True), (RunState.RUNNING, False)])
def test_silent_voter_must_be_known_to_be_stopped(remote, run_state, is_known):
    state = remote.crash(2, run_state).fresh()
    assert is_reusable(remote, state, remote.clock.now) is is_known
