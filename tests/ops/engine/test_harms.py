"""A planner's note about a harm refuses its plan. The plans are stand-ins, and no etcd runs."""

import json
import time
from dataclasses import replace

import pytest

from etcdtui.model.notes import effect, harm, warning
from etcdtui.model.waivers import Risk
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.answers import Pass, refusals_in
from etcdtui.ops.engine.consent import Consent
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.engine.preconditions import Precondition, RunningChecks, current_answers, review
from etcdtui.ops.engine.review import summary, warnings_of
from etcdtui.ops.preconditions import PRECONDITIONS
from tests.ops.engine.interrupted import UP, left, node
from tests.ops.reviews import facts_of
from tests.ops.worlds import PlanningProvider

PLAN = left("-", node("stop", 1)).entry.plan
OPEN = harm(Risk.OPEN_ACCESS, "authentication would be off")
LOSS = harm(Risk.DATA_LOSS, "n1 has newer writes")


def facts(plan=PLAN, state=UP):
    return facts_of(plan, Request(state, PlanningProvider()))


def refusals(*notes):
    table = [entry for entry in PRECONDITIONS if entry.name == "harms"]
    return refusals_in(current_answers(table, facts(replace(PLAN, notes=notes))))


@pytest.mark.parametrize(
    ("consent", "left"),
    [
        (Consent(), [OPEN, LOSS]),
        (Consent(waived=frozenset({"quorum-after-loss", "harms", Risk.DATA_LOSS})), [OPEN, LOSS]),
        (Consent(waived=frozenset({Risk.OPEN_ACCESS})), [LOSS]),
        (Consent(accept_data_loss=True), [OPEN]),
    ],
)
def test_each_consent_covers_one_risk(consent, left):
    assert [refusal.reason for refusal in consent.refusals_left(refusals(OPEN, LOSS))] == [
        n.text for n in left
    ]


def test_harm_that_a_slow_check_has_just_found_still_refuses_the_start():
    table = [Precondition("other-name", (), lambda _: [OPEN], is_slow=lambda _: True)]
    plan = review(table, facts())
    (refusal,) = RunningChecks(table, facts, time.monotonic()).ask_nodes(plan, 0, UP).refusals
    assert refusal.check == Risk.OPEN_ACCESS


def test_inconvenience_refuses_nothing():
    assert refusals(warning("4 voters tolerate no more failures than 3")) == []


def test_harm_is_shown_once_as_a_refusal():
    remarks = summary(replace(PLAN, notes=(OPEN,)), refusals(OPEN))
    assert [(r.kind, r.check) for r in remarks if r.text == OPEN.text] == [("refused", "access-kept")]


def test_stored_plan_keeps_its_risks():
    stored = json.dumps(replace(PLAN, notes=(OPEN,)).to_json())
    assert Plan.from_json(json.loads(stored)).notes == (OPEN,)


def test_all_warnings_are_printed_without_a_review():
    plan = replace(PLAN, notes=(warning("first"), effect("the main effect"), warning("last"), OPEN))
    printed = warnings_of(plan, [Pass("no lock", warning=True), Pass("a quorum stays")])
    assert [note.text for note in printed] == ["first", "last", "no lock"]
