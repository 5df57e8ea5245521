"""Which plans begin with a snapshot, on modeled clusters. The save itself is tested on real etcd."""

from dataclasses import replace

import pytest

from etcdtui.config.profiles import Snapshots
from etcdtui.model.cluster import ClusterState, State
from etcdtui.ops.actions.rolling import plan_upgrade
from etcdtui.ops.arguments.backups import SaveFirst
from etcdtui.ops.arguments.bootstrap import RunBootstrapStep
from etcdtui.ops.arguments.members import DecommissionNode, NodeDecommissioned, RemoveMember
from etcdtui.ops.arguments.nodes import KillNode, QuorumAfterLoss, RestartNode, StopAll, StopNode
from etcdtui.ops.arguments.settings import Reconfigure, Restart
from etcdtui.ops.engine.action import Request, as_notes
from etcdtui.ops.engine.plan import Mode, Plan, Step
from etcdtui.ops.engine.resume import finish_plan
from etcdtui.ops.engine.review import summary
from etcdtui.ops.registry import find_action
from etcdtui.ops.shared.checks.only_copy import depends_on_data
from etcdtui.ops.shared.saving.first_snapshot import with_first_snapshot
from tests.ops.actions.rolling.planning import ReleasesProvider, versions
from tests.ops.engine.interrupted import left
from tests.ops.reviews import review
from tests.ops.worlds import CLUSTER, ManagingProvider, OrchestratedProvider, silent, simple
from tests.support.notes import note_lines

UP = simple(3)
LOCKED_OUT = replace(UP, rows=tuple(replace(row, reading=silent(State.NOT_PERMITTED)) for row in UP.rows))


def step(args, **fields):
    return Step.of(args, args.verb, "", **fields)


def restarts(*numbers):
    return [step(RestartNode(f"n{number}", "run")) for number in numbers]


def edits(restart):
    return [step(Reconfigure(f"n{number}", restart, "id", (), ())) for number in (1, 2, 3)]


def removals(*numbers):
    steps = []
    for number in numbers:
        pod = f"n{number}"
        steps += [
            step(RemoveMember(number, node=pod)),
            step(DecommissionNode(pod), verify=NodeDecommissioned(pod)),
        ]
    return steps


STOP_ALL = step(StopAll(), guards=[QuorumAfterLoss((1, 2, 3))])


def plan_of(steps, action="test", **fields):
    return Plan("p1", action, "test", "lab", CLUSTER, tuple(steps), **fields)


def passed(plan, state=UP, interrupted=None, provider=OrchestratedProvider, **options):
    return with_first_snapshot(plan, Request(state, provider(), options=options), interrupted)


def saves(plan):
    return [index for index, planned in enumerate(plan.steps) if isinstance(planned.args, SaveFirst)]


@pytest.mark.parametrize(
    ("voters", "steps", "expected"),
    [
        (3, [STOP_ALL], [0]),
        (3, restarts(2, 3, 1), [0]),
        (3, restarts(2, 3), [0]),
        (3, edits(Restart.ROLLING), [0]),
        (3, removals(3, 2), [0]),
        (1, restarts(1), [0]),
        (1, [step(KillNode("n1"))], [0]),
        (1, [step(StopNode("n1", 30))], [0]),
        (3, restarts(2), []),
        (3, restarts(2, 2), []),
        (1, restarts(2), []),
        (3, edits(Restart.NONE), []),
        (5, removals(5, 4), []),
        (3, [step(StopAll(hold=True))], []),
    ],
)
def test_snapshot_comes_first_if_the_pods_of_a_quorum_end(voters, steps, expected):
    assert saves(passed(plan_of(steps), simple(voters))) == expected


def test_hosts_and_rebuilds_need_none_but_a_teardown_does():
    assert not saves(passed(plan_of([STOP_ALL]), provider=ManagingProvider))
    assert not saves(passed(plan_of(restarts(1, 2, 3), "restore")))
    assert saves(passed(plan_of(restarts(1), "destroy")))


def test_bootstrap_has_no_quorum_to_lose():
    assert not saves(passed(plan_of([step(RunBootstrapStep("pods"))], "bootstrap"), ClusterState("lab")))


def test_teardown_needs_none_once_the_pods_are_gone():
    gone = ClusterState("lab", provider_error="no StatefulSet")
    assert not saves(passed(plan_of([step(RunBootstrapStep("pvcs"))], "destroy"), gone))


def test_only_a_change_of_the_minor_version_saves_a_snapshot():
    def first_step(version, running=("3.5.32", "3.5.32"), **options):
        request = Request(
            versions(*running),
            ReleasesProvider("3.5.36", "3.6.17"),
            options={"version": version, **options},
            snapshot_settings=Snapshots(to="s3://bucket/prod/", recipient="age1key", keep=30),
        )
        return with_first_snapshot(plan_upgrade(request), request, None).steps[0]

    assert first_step("3.6.17").args == SaveFirst("lab", "s3://bucket/prod/before-change/", "age1key")
    assert isinstance(first_step("3.6.17", ("3.5.32", "3.6.17")).args, SaveFirst)
    assert isinstance(first_step("3.5.36").args, StopNode)
    assert isinstance(first_step("3.6.17", no_save=True).args, StopNode)


def test_review_names_the_snapshot_and_keeps_the_refusals_of_the_first_change():
    plan = passed(plan_of([STOP_ALL], notes=as_notes(("one", "two", "three"))))

    assert [answer.check for answer in review(plan, UP) if not answer.ok] == ["quorum-after-loss"]
    assert any("/before-change/" in remark.text for remark in summary(plan, ()) if not remark.is_detail)
    # A cluster that has lost its data must still be stopped, although a backup of it is refused.
    assert not depends_on_data(plan)


def test_automatic_undo_covers_the_same_steps():
    assert passed(plan_of(restarts(1, 2, 3), undone_before=2)).undone_before == 3
    assert passed(plan_of(restarts(1, 2, 3))).undone_before == 0


def test_review_says_why_there_is_none():
    declined = passed(plan_of([STOP_ALL]), no_save=True)
    assert not saves(declined) and "as requested" in note_lines(declined)[0]
    without_quorum = passed(plan_of([STOP_ALL]), simple(3, down=(2, 3)))
    assert not saves(without_quorum) and "no quorum" in note_lines(without_quorum)[0]


def test_denied_access_is_no_reason_to_skip_it_unless_the_plan_works_offline():
    assert saves(passed(plan_of([STOP_ALL]), LOCKED_OUT))
    assert not saves(passed(plan_of(edits(Restart.OFFLINE)), LOCKED_OUT))


@pytest.mark.parametrize(
    ("marks", "state", "expected"),
    [("r---", UP, [0]), ("r---", simple(3, down=(2, 3)), []), ("d---", UP, []), ("dd--", UP, [])],
)
def test_resumed_plan_saves_only_a_snapshot_that_it_still_lacks(marks, state, expected):
    interrupted = left(marks, *passed(plan_of(restarts(2, 3, 1))).steps)
    resumed = passed(finish_plan(interrupted, state, "p2"), state, interrupted)
    planned_again = passed(plan_of(restarts(2, 3, 1), mode=Mode.REPEATED), state, interrupted)

    assert saves(resumed) == saves(planned_again) == expected
    assert any("was saved first" in line for line in note_lines(resumed)) == marks.startswith("d")


def test_plan_that_began_without_a_snapshot_is_finished_or_undone_without_one():
    interrupted = left("d--", *restarts(2, 3, 1))
    for mode in (Mode.RESUMED, Mode.UNDO):
        assert not saves(passed(plan_of(restarts(3, 1), mode=mode), interrupted=interrupted))


@pytest.mark.parametrize(
    ("action", "in_form"), [("stop-all", False), ("restart-node", False), ("scale", True), ("upgrade", True)]
)
def test_option_gives_no_form_to_an_action_that_has_none(action, in_form):
    assert [field.in_form for field in find_action(action).fields if field.name == "no_save"] == [in_form]
