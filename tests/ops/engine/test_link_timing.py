"""A scripted loss of the connection. It does not prove that a provider detects one."""

import pytest

from etcdtui.errors import NodeError, OutcomeUnknown
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.link import LINK_TIMEOUT, MAX_LOSSES
from etcdtui.ops.engine.plan import Outcome
from etcdtui.ops.registry import ACTIONS
from etcdtui.providers.parts.reading import Observer
from tests.ops.reviews import run
from tests.ops.scripted import clock, cluster

__all__ = ["clock", "cluster"]


@pytest.fixture
def cut(cluster, clock, monkeypatch):
    """Return a function that cuts the connection for some seconds at a moment of the script."""
    monkeypatch.setattr(Observer, "lost_link", lambda *_: cluster.fields.get("provider_error", ""))

    def at(moment, seconds, *, fails=True, nth=1):
        def lose():
            cluster.fields["provider_error"] = "no route"
            clock.at(clock.now + seconds, cluster.fields.clear)
            if fails:
                raise OutcomeUnknown("no answer")

        cluster.on(moment, lose, nth)

    return at


def perform(cluster, action_id="restart-node", **options):
    action = next(action for action in ACTIONS if action.id == action_id)
    state = cluster.state()
    return run(action.plan(Request(state, cluster, state.row_of_node("n2"), {}, "p")), cluster, **options)


@pytest.mark.parametrize("fails", [True, False])
@pytest.mark.parametrize("moment", ["node.stop", "node.stop done", "node.start", "node.start done"])
def test_plan_goes_on_when_the_connection_returns(cluster, cut, moment, fails):
    seen = []
    cut(moment, LINK_TIMEOUT - 10, fails=fails)
    result = perform(cluster, progress=seen.append)

    assert (result.outcome, cluster.sent) == (Outcome.DONE, ["stop n2", "start n2"]), result.message
    assert [report.text for report in seen if report.is_notice] == [
        "connection lost; waiting up to 5 minutes for it: no route",
        "the connection is back",
    ]


def test_wait_ends_after_the_stated_time(cluster, clock, cut):
    began = clock.now
    cut("node.start", 2 * LINK_TIMEOUT)
    result = perform(cluster)

    assert result.outcome is Outcome.UNKNOWN
    assert "has not returned within 5 minutes" in result.message
    assert clock.now - began == pytest.approx(LINK_TIMEOUT, abs=5)


def test_step_is_guarded_again_before_it_is_repeated(cluster, clock, cut):
    cut("node.stop", 60)
    clock.at(clock.now + 30, lambda: cluster.crash(3))
    assert (perform(cluster).outcome, cluster.sent) == (Outcome.FAILED, [])


def test_step_that_always_breaks_the_connection_is_given_up(cluster, cut):
    for nth in range(1, 10):
        cut("node.start", 5, nth=nth)
    assert (perform(cluster).outcome, cluster.count("node.start")) == (Outcome.UNKNOWN, MAX_LOSSES + 1)


def test_other_failure_is_not_repeated(cluster, cut):
    cluster.fail("node.start", NodeError("n2: no such unit"))
    assert (perform(cluster).outcome, cluster.count("node.start")) == (Outcome.FAILED, 1)


def test_plan_that_has_nothing_to_start_does_not_wait(cluster, clock, cut):
    began = clock.now
    cut("node.stop", 60)
    assert perform(cluster, "stop-node").outcome is Outcome.UNKNOWN
    assert clock.now - began < 5
