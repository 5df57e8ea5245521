"""The three answers that lead a review, and the notes that it hides."""

from dataclasses import replace

import pytest

from etcdtui.model.notes import Topic, effect, task, warning
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.cluster import Settled
from etcdtui.ops.arguments.keys import DeleteKey
from etcdtui.ops.arguments.maintenance import Defragment
from etcdtui.ops.arguments.members import AddMember, DiscardData, PromoteMember, RemoveMember
from etcdtui.ops.arguments.nodes import RestartNode, StartAll, StartNode, StopAll, StopNode
from etcdtui.ops.arguments.recovery import UnarchiveData
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.assurances import Assurance, Stake
from etcdtui.ops.engine.impact import impact, promises_no_loss
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.review import summary
from tests.ops.stored_args import step_args
from tests.ops.worlds import member, simple


def step(kind, number=0, **args):
    target = {"node": f"n{number}", "member": member(number).id, "peer_urls": []} if number else {}
    return Step(step_args(kind.verb, target | args), kind.verb, "")


def plan(*steps, notes=()):
    return Plan("p1", "test", "test", "lab", None, steps, notes=notes)


def restarts(*numbers):
    return [step(kind, number) for number in numbers for kind in (StopNode, StartNode)]


@pytest.mark.parametrize(
    ("state", "steps", "answer"),
    [
        (simple(), restarts(2, 3), "continue"),
        (simple(), restarts(2, 3, 1), "pause briefly"),
        (simple(down=(3,)), restarts(2), "stop at step 1"),
        (simple(down=(3,)), [step(StartNode, 3), *restarts(2)], "continue"),
        (simple(down=(3,)), [step(StopNode, 2)], "stop, and do not resume"),
        (simple(down=(3,)), [step(RemoveMember, 3), step(AddMember, 4, learner=True)], "continue"),
        (simple(), [step(StopNode, 2), *restarts(3)], "stop at step 2"),
        (simple(), [step(StopAll), step(StartAll)], "stop at step 1"),
        (simple(), [step(RemoveMember, 3), step(StopNode, 3), step(RemoveMember, 2)], "continue"),
        (simple(1), [step(RestartNode, 1)], "stop while the only voter restarts"),
        (simple(1), [step(Defragment, 1)], "stop at step 1"),
        (simple(1), [step(AddMember, 2, learner=False)], "stop at step 1"),
        (simple(2), [step(PromoteMember, 3), *restarts(2)], "continue"),
        (simple(down=(2, 3)), [step(StartNode, 2)], "already fail"),
        (replace(simple(), members_known=False), restarts(2), "unknown"),
    ],
)
def test_effect_on_writes_follows_from_the_steps(state, steps, answer):
    assert impact(plan(*steps), (), state)[Topic.OUTAGE][0].text.startswith(answer)


@pytest.mark.parametrize(
    ("steps", "loss", "undo"),
    [
        (restarts(2), "not checked for n2", "not needed"),
        ([step(StopNode, 2)], "not checked for n2", "start n2 again"),
        ([step(RemoveMember, 2)], "not checked for n2", 'none for "member.remove"'),
        ([replace(step(PromoteMember, 4), undo=step(RemoveMember, 4))], "none", "these steps can"),
        ([step(DiscardData, 2)], 'data is deleted in "node.discard"', "not possible"),
        ([step(UnarchiveData, 2)], "possible", "none for"),
    ],
)
def test_loss_and_undo_follow_from_the_steps(steps, loss, undo):
    answers = impact(plan(*steps), (), simple())
    assert answers[Topic.LOSS][0].text.startswith(loss)
    assert answers[Topic.UNDO][0].text.startswith(undo)


def stays(number):
    return Assurance(Stake.STOP, f"n{number}", "it stays")


def latest(number):
    return Assurance(Stake.START, f"n{number}", "it is the latest")


UNREAD = Unknown("it cannot be read")
NO_LEADER = simple(down=(1, 2, 3))


@pytest.mark.parametrize(
    ("state", "steps", "assurances", "answer"),
    [
        (simple(), restarts(2, 3), [stays(2), stays(3)], "none expected: it stays"),
        (simple(), restarts(2, 3), [stays(2), latest(3)], "not checked for n3: whether the data outlasts"),
        (simple(), [step(StopAll)], [stays(1)], "not checked for n2, n3"),
        (
            simple(),
            restarts(2),
            [stays(2), Assurance(Stake.STOP, "n2", UNREAD)],
            "not checked for n2: it cannot",
        ),
        (simple(down=(3,)), [step(StartNode, 3)], [], "none expected: the leader has all writes"),
        (
            simple(down=(3,)),
            [step(StartNode, 3)],
            [Assurance(Stake.START, "n3", UNREAD)],
            "not checked for n3",
        ),
        (NO_LEADER, [step(StartAll)], [latest(1), latest(2)], "not checked for n3: whether this is the data"),
        (NO_LEADER, [step(StartAll)], [latest(1), latest(2), latest(3)], "none expected: it is the latest"),
        (NO_LEADER, restarts(2), [stays(2)], "not checked for n2: whether this is the data"),
        (simple(), [step(RemoveMember, 3), step(StopNode, 3)], [stays(3)], "not checked for n3"),
        (
            simple(),
            [step(RemoveMember, 3), step(StopNode, 3), step(AddMember, 3, learner=True), step(StartNode, 3)],
            [Assurance(Stake.REMOVAL, "n3", "it has none of its own")],
            "none expected: it has none of its own",
        ),
        (simple(), [step(Defragment, 2)], [], "none expected: nothing is stopped or deleted"),
    ],
)
def test_no_loss_is_promised_only_with_an_assurance_for_each_stake(state, steps, assurances, answer):
    reviewed = replace(plan(*steps), assurances=tuple(assurances))

    (note,) = impact(reviewed, (), state)[Topic.LOSS]
    assert note.text.startswith(answer)
    assert promises_no_loss(reviewed, (), state) == answer.startswith("none expected")


def test_nothing_is_promised_after_a_poll_has_timed_out():
    reviewed = replace(plan(*restarts(2)), assurances=(stays(2),))
    assert not promises_no_loss(reviewed, [Refusal("timed out", check=Settled.name)], simple())


def test_stored_plan_has_no_assurances():
    reviewed = replace(plan(*restarts(2)), assurances=(stays(2),))
    assert promises_no_loss(reviewed, (), simple())
    assert not promises_no_loss(Plan.from_json(reviewed.to_json()), (), simple())


def test_plan_that_is_refused_for_data_never_promises_no_loss():
    refusal = Refusal("n2 has the only copy", Lift.DATA_LOSS, check="only-copy")
    first, second, *_ = summary(
        replace(plan(*restarts(2)), assurances=(stays(2),)), [refusal], state=simple()
    )
    assert (first.kind, second.kind, second.label) == ("refused", "warning", "Data loss: ")


def test_brief_review_keeps_answers_warnings_diffs_and_selected_keys():
    answers = [effect(topic.value, topic=topic) for topic in (Topic.UNDO, Topic.OUTAGE, Topic.LOSS)]
    notes = (effect("minor"), task("later"), effect("diff", lines=["+ a"]), warning("risk"), *answers)
    remarks = summary(plan(*restarts(2), notes=notes), (), state=simple())
    assert [r.text for r in remarks if not r.is_detail] == ["loss", "outage", "undo", "risk", "diff"]
    assert [r.text for r in remarks if r.is_detail] == ["minor", "later"]
    assert not any(remark.is_detail for remark in summary(plan(step(DeleteKey), notes=notes), ()))
