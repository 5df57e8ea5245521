"""Removing a member whose start script adds it again. The scripted cluster proves nothing about pods."""

from types import SimpleNamespace

import pytest

from etcdtui.errors import GuardRefused, NodeError
from etcdtui.ops.actions.members import executors, pods
from etcdtui.ops.arguments.members import RemoveMember
from etcdtui.ops.engine.executors import execute
from etcdtui.ops.engine.plan import Step
from tests.ops.random_worlds import peer
from tests.ops.scripted import Api, clock, cluster

__all__ = ["clock", "cluster"]

REMOVE = "n1: remove n3"


@pytest.fixture(autouse=True)
def halting(cluster, monkeypatch):
    monkeypatch.setattr(executors, "halt", lambda args, _: cluster.sent.append(f"halt {args.node}"))


def remove(cluster, node="n3", halt=True):
    cluster.fresh()
    return execute(Step.of(RemoveMember(3, (peer(3),), node, halt), "", ""), cluster).text


def add_again(cluster):
    Api(cluster, 1).member_add([peer(3)], 1, learner=False)
    cluster.sent.pop()


@pytest.mark.parametrize(
    ("is_down", "options", "sent"),
    [
        # A voter that responds may be needed for the quorum of its own removal.
        (False, {}, [REMOVE, "halt n3"]),
        (True, {}, ["halt n3", REMOVE, "halt n3"]),
        (True, {"halt": False}, [REMOVE]),
        (True, {"node": None}, [REMOVE]),
    ],
)
def test_node_is_halted_as_early_as_the_quorum_allows(cluster, is_down, options, sent):
    if is_down:
        cluster.crash(3)
    assert "added it again" not in remove(cluster, **options)
    assert cluster.sent == sent


def test_member_that_its_script_has_added_again_is_removed_too(cluster):
    cluster.on("member.remove done", lambda: add_again(cluster))
    assert "its script added it again" in remove(cluster)
    assert cluster.sent == [REMOVE, "halt n3"] * 2
    assert [member.id for member in cluster.fresh().members] == [1, 2]


def test_second_removal_is_refused_without_a_quorum(cluster):
    cluster.on("member.remove done", lambda: add_again(cluster)).on(
        "member_list done", lambda: cluster.crash(2)
    )
    with pytest.raises(GuardRefused):
        remove(cluster)
    assert cluster.sent.count(REMOVE) == 1


@pytest.mark.parametrize(("is_down", "sent"), [(True, []), (False, [REMOVE])])
def test_failed_halt_ends_the_plan(cluster, monkeypatch, is_down, sent):
    def plan_halt(_node):
        raise NodeError("no confirmation")

    monkeypatch.setattr(executors, "halt", pods.halt)
    monkeypatch.setattr(
        pods, "orchestrated", lambda _: SimpleNamespace(pods=SimpleNamespace(plan_halt=plan_halt))
    )
    if is_down:
        cluster.crash(3)
    with pytest.raises(NodeError, match="n3 was not halted: no confirmation") as failure:
        remove(cluster)
    assert failure.value.final and cluster.sent == sent
