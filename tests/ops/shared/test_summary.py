"""The summary at the end of a plan, on constructed cluster states."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from etcdtui.model.cluster import Alarm, RunState
from etcdtui.model.notes import StepResult, Topic, archived, suggestion, task, warning
from etcdtui.ops.arguments.cluster import Wait
from etcdtui.ops.engine.plan import Outcome, Plan, Result, Rollback, Step
from etcdtui.ops.shared.recovery.steps import BUMPED
from etcdtui.ops.shared.summary import summarize
from etcdtui.suggestions import Command
from tests.ops.worlds import node, picture, silent, simple, url

HEALTHY = simple()
DIAGNOSE = "check the cluster: `etcdtui diagnose prod`"


def ended(action="restart-node", title="restart n1", result="", **plan):
    result = StepResult.of(result)
    made = Plan("3f9c", action, title, "prod", 1, (Step(Wait(), "", ""),), **plan)
    return Result(made, Outcome.DONE, result.text, 1, step_results=(result,))


def summary(result, after=HEALTHY, before=HEALTHY):
    fields = summarize(result, before, after).to_json(["prod"])
    return SimpleNamespace(**{key: tuple(v) if isinstance(v, list) else v for key, v in fields.items()})


@pytest.mark.parametrize(
    ("closing", "result", "changed"),
    [
        ("Wrote a and stop \x1bb", "", "Wrote a and stop \ufffdb."),
        ("Wrote 9 keys back", StepResult("", closing="7 keys written back"), "7 keys written back."),
        ("", "written", 'Finished "leave a note": written.'),
    ],
)
def test_summary_names_the_change(closing, result, changed):
    assert summary(ended("note", "leave a note", result, closing=closing)).changed == changed


@pytest.mark.parametrize(
    ("outcome", "fields", "changed", "tasks"),
    [
        ("refused", {}, 'Refused "restart n1": nothing was changed.', ()),
        ("cancelled", {}, 'Cancelled "restart n1" after 0 of 1 step.', ()),
        ("unknown", {}, 'The result of "restart n1" is unknown at step 1 of 1.', (DIAGNOSE,)),
        (
            "failed",
            {"rollback": Rollback.UNDONE},
            'Failed "restart n1" at step 1 of 1; everything was undone.',
            (DIAGNOSE,),
        ),
        (
            "failed",
            {"can_resume": True},
            'Failed "restart n1" at step 1 of 1.',
            ("finish the plan: `etcdtui resume 3f9c prod`",),
        ),
    ],
)
def test_unfinished_plan_claims_no_success(outcome, fields, changed, tasks):
    report = summary(replace(ended(), outcome=Outcome(outcome), steps_done=0, **fields))
    assert (report.changed, report.next_steps) == (changed, tasks)


@pytest.mark.parametrize(
    ("state", "text"),
    [
        (simple(down=(3,)), "2 of 3 voters healthy, leader n1, failure tolerance 0."),
        (simple(down=(2, 3)), "No quorum: 1 of 3 voters responding."),
        (simple(down=(1, 2, 3)), "All nodes are stopped."),
        (
            replace(HEALTHY, rows=(replace(HEALTHY.rows[0], reading=silent()), *HEALTHY.rows[1:])),
            "2 of 3 voters responding, no leader yet.",
        ),
        (
            replace(simple(1), alarms=(Alarm(1, "NOSPACE"),)),
            "1 voter, failure tolerance 0. Alarm NOSPACE is active.",
        ),
    ],
)
def test_unhealthy_cluster_is_reported_after_a_successful_plan(state, text):
    report = summary(ended(), state)
    assert (report.cluster, report.next_steps) == (text, (DIAGNOSE,))


def test_removed_cluster_has_no_state_and_no_tasks():
    report = summary(ended("destroy", "tear down prod", closing="Tore down prod"), simple(down=(1, 2, 3)))
    assert (report.changed, report.cluster, report.next_steps) == ("Tore down prod.", "", ())


def test_notes_are_sorted_by_kind_and_never_taken_from_texts():
    notes = (task("update the values"), warning("Helm reverts it"), archived("n1", "/old"))
    report = summary(replace(ended(result="n1 is up (pid 7; warning: it was not responding)"), notes=notes))
    assert (report.warnings, report.next_steps) == (("Helm reverts it",), ("update the values",))
    assert report.details == ("the old data of n1 is archived in /old",)


def test_suggestion_is_shown_only_while_it_applies_and_no_task_is_left():
    result = ended(notes=(suggestion("start it again", Command("start", ("n3",)), topic=Topic.START_AGAIN),))
    assert summary(result, simple(down=(3,))).next_steps == ("start it again: `etcdtui start n3 prod`",)
    assert summary(result).next_steps == ()
    assert summary(replace(result, notes=(task("mount it"),)), simple(down=(3,))).next_steps == ("mount it",)


def test_watchers_must_restart_unless_the_revision_is_known_to_be_safe():
    result = ended("restore", notes=(BUMPED,))
    assert summary(result).next_steps == ()
    (todo,) = summary(result, before=simple(down=(1, 2, 3))).next_steps
    assert todo.startswith("restart all clients with watches")


def test_summary_names_the_only_node_that_runs_while_the_members_are_unknown():
    nodes = (node(1), node(2, RunState.STOPPED), node(3, RunState.STOPPED))
    waiting = picture((), nodes, {url(number): silent() for number in (1, 2, 3)}, known=False)
    assert summary(ended("start-node", "start n1"), waiting).cluster == "No quorum: only n1 is running."
