"""Tests which differences between a saved plan and today's plan `run` accepts."""

from types import SimpleNamespace

import pytest

from etcdtui.model.unknown import Unknown
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.registry import find_action
from etcdtui.ops.shared import saved_steps
from tests.ops.stored_args import step_args
from tests.ops.worlds import simple


def plan(action, *steps):
    """Return a plan of steps such as ``node.stop n1 7``: a verb, a node and a member."""
    made = []
    for verb, *words in map(str.split, steps):
        args = dict(zip(("node", "member"), [*words[:1], *map(int, words[1:])], strict=False))
        made.append(Step(step_args(verb, args), "", ""))
    return Plan("1", action, "", "prod", 1, tuple(made))


def is_accepted(saved, new):
    """n1 is the leader, and n5 is down."""
    return saved_steps.has_same_steps(find_action(new.action), saved, new, simple(5, down=(5,)), None)


def each(verbs, order):
    return [f"{verb} n{number}" for number in order for verb in verbs.split()]


RESTART = "node.stop node.start"


@pytest.mark.parametrize(
    ("saved", "new", "expected"),
    [
        (each("restore.unstage", "312"), each("restore.unstage", "123"), True),
        (each(RESTART, "54231"), each(RESTART, "52341"), True),
        (
            each("node.stop", "321") + each("node.start", "312"),
            each("node.stop", "231") + each("node.start", "123"),
            True,
        ),
        pytest.param(each(RESTART, "123"), each(RESTART, "231"), False, id="new leader"),
        pytest.param(each(RESTART, "251"), each(RESTART, "521"), False, id="failed member"),
        pytest.param(each(RESTART, "23"), each(RESTART, "24"), False, id="other member"),
        pytest.param(
            each(RESTART, "23"), each("node.stop", "23") + each("node.start", "23"), False, id="all at once"
        ),
        (each("data.shelve node.restore", "2"), each("node.restore data.shelve", "2"), False),
        (
            ["node.stop n2", "downgrade.enable", "node.stop n3"],
            ["node.stop n3", "downgrade.enable", "node.stop n2"],
            False,
        ),
        (["member.remove n5", "member.add n6"], ["member.add n6", "member.remove n5"], False),
    ],
)
def test_only_members_of_equal_rank_may_swap_their_turns(saved, new, expected):
    assert is_accepted(plan("rolling-restart", *saved), plan("rolling-restart", *new)) is expected


def test_defragmentation_keeps_the_leader_last():
    def defrag(*members):
        return Plan(
            "1",
            "defrag",
            "",
            "prod",
            1,
            tuple(Step(step_args("member.defrag", member=m), "", "") for m in members),
        )

    assert is_accepted(defrag(3, 2, 1), defrag(2, 3, 1))
    assert not is_accepted(defrag(1, 2, 3), defrag(2, 3, 1))


@pytest.mark.parametrize(("order", "expected"), [("13245", True), ("21345", False), ("12354", False)])
def test_nodes_may_start_in_another_order_only_if_their_logs_are_equal(monkeypatch, order, expected):
    newer, older, unread = SimpleNamespace(progress=(2, 9)), SimpleNamespace(progress=(2, 8)), Unknown("EIO")
    held = {"n1": newer, "n2": older, "n3": older, "n4": unread, "n5": unread}
    monkeypatch.setattr(saved_steps, "read_data", lambda *_: held)
    saved, new = (plan("start-all", *each("node.start", own)) for own in (order, "12345"))
    assert is_accepted(saved, new) is expected


def test_restore_may_begin_to_keep_v2_keys_but_not_stop_to():
    without, keeping = plan("restore", "data.shelve n1"), plan("restore", "v2.save", "data.shelve n1")
    assert is_accepted(without, keeping)
    assert not is_accepted(keeping, without)


def test_member_is_compared_if_the_saved_step_names_it():
    new = plan("rolling-restart", "node.stop n1 7")
    assert is_accepted(plan("rolling-restart", "node.stop n1"), new)
    assert not is_accepted(plan("rolling-restart", "node.stop n1 8"), new)


def test_recovery_must_keep_its_survivor_and_archive_the_same_nodes():
    saved = plan("recover-quorum", "data.shelve n2", "node.force-new n1")
    assert is_accepted(saved, plan("recover-quorum", "data.shelve n1", "data.copy n1", "data.shelve n2"))
    assert not is_accepted(saved, plan("recover-quorum", "data.shelve n2", "data.copy n2", "data.shelve n1"))
    assert not is_accepted(saved, plan("recover-quorum", "data.copy n1", "data.shelve n2", "data.shelve n3"))
