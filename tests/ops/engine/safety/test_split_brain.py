"""Stopping nodes with another cluster ID. The fake provider does not prove that a pod stops."""

import pytest

from etcdtui.errors import ProviderError
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.safety.split_brain import stop_foreign_nodes
from tests.ops.stored_args import step_args
from tests.ops.worlds import OrchestratedProvider, answer, member, node, picture, url


class Pods(OrchestratedProvider):
    stopped = ()

    def quarantine_node(self, node):
        self.stopped += (node,)
        return "it was stopped"


def check(provider, verb, reported, planned, founds=None):
    numbers = range(1, len(reported) + 1)
    readings = {url(n): answer(n, cluster=reported[n - 1]) for n in numbers}
    state = picture(tuple(map(member, numbers)), tuple(map(node, numbers)), readings)
    plan = Plan(
        "id", "action", "title", "test", planned, (Step(step_args(verb, node="n2"), "", ""),), founds=founds
    )
    return stop_foreign_nodes(provider, plan, 1, state)


@pytest.mark.parametrize(
    ("verb", "reported", "planned", "founds", "stopped"),
    [
        ("node.start", (7, 8), 7, None, ("n2",)),
        ("node.restart", (7, 8, 8), 7, None, ("n2",)),
        ("node.restart", (7, 0, 7), 7, None, ()),
        ("member.defrag", (7, 8, 7), 7, None, ()),
        ("nodes.start", (8, 7, 7), None, None, ("n1",)),
        ("nodes.start", (7, 8), None, None, ()),
        ("nodes.start", (8, 8, 8), 7, None, ()),
        ("nodes.start", (8, 8, 7), 7, 8, ("n3",)),
    ],
)
def test_only_started_nodes_of_a_second_cluster_are_stopped(verb, reported, planned, founds, stopped):
    provider = Pods()
    assert bool(check(provider, verb, reported, planned, founds)) == bool(stopped)
    assert provider.stopped == stopped


def test_failure_to_stop_is_reported_with_the_cause():
    class Forbidden(OrchestratedProvider):
        def quarantine_node(self, node):
            raise ProviderError("may not patch pods")

    message = check(Forbidden(), "node.start", (7, 8), 7)
    assert "n2 reports cluster ID 8 instead of 7: it may still serve" in message and "patch pods" in message
