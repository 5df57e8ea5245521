"""Tests which polls a later phase takes over. The scripted cluster does not prove how they are dated."""

from dataclasses import replace

import pytest

from etcdtui.model.cluster import RunState
from etcdtui.ops.engine.running.polls import can_share, checked_state
from tests.ops.scripted import clock, cluster

__all__ = ["clock", "cluster"]


@pytest.fixture
def remote(cluster, monkeypatch):
    monkeypatch.setattr(type(cluster.observer), "is_remote", True, raising=False)
    return cluster


def test_executor_takes_the_poll_of_its_gate(remote):
    assert remote.fresh() is checked_state(remote)


def test_local_cluster_is_always_polled(cluster):
    cluster.fresh()
    checked_state(cluster)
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
    assert can_share(remote, state)
    assert not can_share(remote, replace(state, **gap))


@pytest.mark.parametrize(("run_state", "is_known"), [(RunState.STOPPED, True), (RunState.RUNNING, False)])
def test_silent_voter_must_be_known_to_be_stopped(remote, run_state, is_known):
    state = remote.crash(2, run_state).fresh()
    assert can_share(remote, state) is is_known
