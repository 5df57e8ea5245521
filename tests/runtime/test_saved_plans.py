"""Tests which differences between a saved plan and today's plan `run` accepts."""

from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.runtime.actions import _outline


def plan(action, *steps):
    """Return a plan of steps such as ``node.stop n1 7``: a verb, a node and a member."""
    words = (step.split() for step in steps)
    made = (Step(verb, dict(zip(("node", "member"), args, strict=False)), "", "") for verb, *args in words)
    return Plan("1", action, "", "prod", 1, tuple(made))


def is_accepted(saved, new):
    return _outline(new, saved) == _outline(saved, saved)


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
