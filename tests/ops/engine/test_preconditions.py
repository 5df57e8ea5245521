"""When the engine asks a precondition. The checks are stand-ins, and prove nothing about real nodes."""

import json
import math
import time
from dataclasses import replace

import pytest

from etcdtui.errors import GuardRefused, NodeError
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.base import VERBS, Trait, UnknownCheck
from etcdtui.ops.arguments.cluster import Wait
from etcdtui.ops.arguments.nodes import StartNode
from etcdtui.ops.arguments.reboot import RunCommand
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.answers import Lift, Pass, Refusal
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.preconditions import (
    REUSE_PERIOD,
    Precondition,
    Repeat,
    RunningChecks,
    current_answers,
    optional,
    required,
    review,
)
from etcdtui.ops.preconditions import DELETE_VOLUMES, TAKE_DATA_OUT_OF_SERVICE
from tests.ops.engine.interrupted import DOWN, UP, left, node
from tests.ops.reviews import evaluate, facts_of
from tests.ops.worlds import PlanningProvider
from tests.support.notes import note_lines

PLAN = left("----", node("stop", 1), node("start", 1), node("stop", 2), node("start", 2)).entry.plan


def facts(plan=PLAN, state=UP):
    return facts_of(plan, Request(state, PlanningProvider()))


@pytest.mark.parametrize(
    ("repeat", "asked"),
    [
        (Repeat.NEVER, [(0, 4)]),
        (Repeat.BEFORE_STOP, [(0, 4), (2, 2)]),
        (Repeat.BEFORE_STEP, [(0, 4), (1, 1), (3, 1)]),
        (Repeat.ONLY_BEFORE_STEP, [(1, 1), (3, 1)]),
    ],
)
def test_all_steps_are_checked_first_and_each_again_later(repeat, asked):
    calls = []

    def check(given):
        calls.append((len(given.executed), len(given.steps)))
        return ()

    running = RunningChecks([Precondition("test", (StartNode,), check, repeat)], facts, None)
    for index in range(len(PLAN.steps)):
        running.ask_nodes(PLAN, index, UP)
    assert calls == asked


def test_optional_fact_that_can_never_be_read_is_a_warning():
    plan = review([Precondition("test", (), lambda _: [optional(Unknown("the disk of n1"))])], facts())
    assert (note_lines(plan), plan.refusals) == (("warning: not checked: the disk of n1",), ())


@pytest.mark.parametrize(("answer", "has_failed"), [(required, False), (required, True), (optional, True)])
def test_unread_fact_refuses(answer, has_failed):
    unread = answer(Unknown("the disk of n1", has_failed=has_failed))
    (refusal,) = review([Precondition("test", (), lambda _: [unread])], facts()).refusals
    assert (refusal.reason, refusal.lift) == ("not checked: the disk of n1", Lift.WAIVER)


def test_refusal_that_needs_a_repair_takes_the_place_of_the_review():
    with pytest.raises(GuardRefused, match="no dd") as error:
        review([Precondition("test", (), lambda _: [Refusal("no dd", hint="install it")])], facts())
    assert error.value.hint == "install it"


@pytest.mark.parametrize(
    ("age", "was_refused", "is_asked"), [(0, False, False), (REUSE_PERIOD, False, True), (0, True, True)]
)
def test_only_a_recent_pass_of_a_slow_check_is_reused(age, was_refused, is_asked):
    table = [Precondition("test", (), lambda _: [Refusal("no", Lift.WAIVER)], is_slow=lambda _: True)]
    plan = review(table, facts()) if was_refused else PLAN
    running = RunningChecks(table, facts, time.monotonic() - age)
    assert bool(running.ask_nodes(plan, 0, UP).refusals) is is_asked


@pytest.mark.parametrize(("first", "is_asked"), [(Wait(), False), (RunCommand("n1", "patch", "job"), True)])
def test_no_pass_is_reused_after_the_operators_command(first, is_asked):
    table = [Precondition("test", (), lambda _: [Refusal("no", Lift.WAIVER)], is_slow=lambda _: True)]
    plan = replace(PLAN, steps=(Step.of(first, "", ""), *PLAN.steps))
    running = RunningChecks(table, lambda now, _state: facts(now), math.inf)
    assert bool(running.ask_nodes(plan, 1, UP).refusals) is is_asked


def test_error_during_the_plan_is_a_refusal():
    def check(_):
        raise NodeError("n1: I/O error")

    (refusal,) = RunningChecks([Precondition("test", (), check)], facts, None).ask_nodes(PLAN, 2, UP).refusals
    assert (refusal.reason, refusal.overridable) == ("n1: I/O error", False)


def test_live_precondition_is_asked_for_each_state_and_stores_no_answer():
    table = [
        Precondition(
            "test", (), lambda given: [(Pass if given.state is UP else Refusal)("a reason")], is_live=True
        )
    ]
    plan = review(table, facts(state=DOWN))
    assert plan.refusals == ()
    assert [current_answers(table, facts(plan, state))[0].ok for state in (DOWN, UP)] == [False, True]


def test_refusal_is_stored_in_the_released_form():
    plan = review([Precondition("test", (), lambda _: [Refusal("no", Lift.DATA_LOSS)])], facts())
    stored = json.loads(json.dumps(plan.to_json()))
    assert stored["refusals"] == [
        {"check": "test", "reason": "no", "overridable": False, "loses_data": True, "final": False}
    ]
    assert Plan.from_json(stored) == plan


def test_check_of_another_version_refuses():
    assert "unknown safety check" in evaluate(UnknownCheck("is-named"), UP).reason


def test_step_and_check_of_another_version_are_stored_again_unchanged():
    check = {"name": "is-named", "args": {"name": "lab"}}
    stored = node("stop").to_json() | {
        "verb": "note.write",
        "args": {"text": "hi"},
        "guards": [check],
        "verify": check,
    }
    assert Step.from_json(stored).to_json() == stored


def test_each_step_that_drops_the_data_of_a_node_is_compared():
    drops = Trait.NEEDS_MEMBER_DATA | Trait.DELETES_DATA
    verbs = {verb for verb in VERBS.values() if verb.traits & drops and verb.traits & Trait.ON_OWN_NODE}
    assert verbs and verbs <= {*TAKE_DATA_OUT_OF_SERVICE, *DELETE_VOLUMES}
