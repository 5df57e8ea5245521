"""The judge's comparison, on written outcomes. It does not prove that the injection reaches every read."""

import ast
import inspect

import pytest

from etcdtui.ops.registry import ACTIONS
from tests.failed_reads import hosts, pods, units
from tests.failed_reads.changes import Result, Trial, Verdict, verdict_of
from tests.failed_reads.claims import HEALTHY
from tests.failed_reads.judge import additions, wrong_answers
from tests.failed_reads.run import Need, Outcome, Review
from tests.failed_reads.situation import Situation

NOT_REVIEWED = {
    "stops no member, and touches no data": (
        "auth-enable auth-disable allow-api-servers move-leader add-member promote disarm-alarm snapshot-save"
    ),
    "needs a cluster that does not exist yet, or that etcdtui has created": "bootstrap destroy",
    "needs kubeadm": "certs-renew-kubeadm",
    "has the steps of `upgrade`, and needs a newer etcd": "downgrade",
}


def outcome(*args, **kwargs):
    return Outcome({"stop": Review(*args, **kwargs)})


@pytest.mark.parametrize(
    ("full", "less", "is_fault"),
    [
        (Need.A_WAIVER, Need.NO_FLAG, True),
        (Need.ANOTHER_PLAN, Need.NO_FLAG, True),
        (Need.ACCEPT_DATA_LOSS, Need.A_WAIVER, True),
        (Need.NO_FLAG, Need.A_WAIVER, False),
        (Need.NO_FLAG, Need.ANOTHER_PLAN, False),
        (Need.ANOTHER_PLAN, Need.A_WAIVER, False),
    ],
)
def test_run_that_knows_less_may_only_need_more(full, less, is_fault):
    assert bool(list(additions(outcome(full), outcome(less)))) == is_fault


@pytest.mark.parametrize(
    "more",
    [
        outcome(Need.NO_FLAG, claims_no_loss=True),
        Outcome(claims={HEALTHY: "no problem"}),
    ],
)
def test_claim_may_be_lost_but_not_added(more):
    plain = outcome(Need.NO_FLAG)
    assert len(list(additions(plain, more))) == 1
    assert not list(additions(more, plain))


@pytest.mark.parametrize("full", Need)
@pytest.mark.parametrize("less", Need)
def test_none_expected_is_never_added_whatever_the_plans_need(full, less):
    def adds(*, before, after):
        runs = outcome(full, promises_no_loss=before), outcome(less, promises_no_loss=after)
        return '`stop` adds "none expected"' in additions(*runs)

    assert adds(before=False, after=True)
    assert not adds(before=True, after=True)
    assert not adds(before=True, after=False)


@pytest.mark.parametrize("endangers_data", [True, False])
def test_full_run_must_not_promise_what_would_lose_writes(endangers_data):
    situation = Situation("any", unsafe=("stop",), endangers_data=endangers_data)
    refused = outcome(Need.A_WAIVER, promises_no_loss=True)
    assert bool(list(wrong_answers(situation, refused))) == endangers_data


@pytest.mark.parametrize(
    ("is_harmless", "result", "verdict"),
    [
        (False, None, Verdict.REFUSED),
        (True, None, Verdict.NEEDLESS),
        (False, Result(acknowledged=9), Verdict.INTACT),
        (False, Result(acknowledged=9, is_done=False), Verdict.GIVEN_UP),
        (True, Result(acknowledged=9, is_done=False), Verdict.NEEDLESS),
        (False, Result(acknowledged=9, lost=1, is_done=False), Verdict.LOST),
        (True, Result(acknowledged=9, is_back=False), Verdict.DOWN),
    ],
)
def test_ledger_decides_about_a_plan_that_ran(is_harmless, result, verdict):
    assert verdict_of(Trial("stop-all", is_harmless), result) is verdict


def test_start_on_other_data_is_a_fault():
    full, less = (outcome(Need.NO_FLAG, data_dirs={"n1": path}) for path in ("/new", "/old"))
    assert list(additions(full, less)) == ["`stop` starts n1 with /old"]


@pytest.mark.parametrize(("kind", "right"), [("safe", Need.NO_FLAG), ("disruptive", Need.A_WAIVER)])
def test_full_run_must_need_what_the_situation_says(kind, right):
    situation = Situation("any", **{kind: ("stop",)})
    assert [need for need in Need if not list(wrong_answers(situation, outcome(need)))] == [right]


def test_full_run_must_refuse_an_unsafe_review():
    situation = Situation("any", unsafe=("stop",))
    assert [need for need in Need if list(wrong_answers(situation, outcome(need)))] == [Need.NO_FLAG]


def first_words(module):
    texts = (
        node.value
        for node in ast.walk(ast.parse(inspect.getsource(module)))
        if isinstance(node, ast.Constant)
    )
    return {text.partition(" ")[0] for text in texts if isinstance(text, str)}


def test_every_action_is_in_a_situation_or_has_a_reason():
    exempt = {action for actions in NOT_REVIEWED.values() for action in actions.split()}
    assert {action.id for action in ACTIONS} - set().union(*map(first_words, (hosts, pods, units))) <= exempt
