"""The summary at the end of a plan, on constructed cluster states."""

from dataclasses import replace

import pytest

from etcdtui.model.cluster import Alarm
from etcdtui.ops.engine.plan import Outcome, Plan, Result, Step
from etcdtui.ops.engine.plan_migration import notes_of
from etcdtui.ops.recovery.actions import restore_notes
from etcdtui.ops.summary import summarize
from tests.ops.worlds import silent, simple

HEALTHY = simple()
DIAGNOSE = "check the cluster: `etcdtui diagnose PROFILE`"


def ended(action="restart-node", title="restart n1", results=(("wait", ""),), **plan):
    steps = tuple(Step(verb, {}, "", "") for verb, _ in results)
    texts = tuple(text for _, text in results)
    made = Plan("3f9c", action, title, "prod", 1, steps, **plan)
    return Result(made, Outcome.DONE, texts[-1], len(steps), step_results=texts)


def summary(result, after=HEALTHY):
    return summarize(result, HEALTHY, after)


@pytest.mark.parametrize(
    ("action", "title", "changed"),
    [
        ("scale", "finish: grow to 5 voters: add n4 and n5", "Grew to 5 voters: added n4 and n5."),
        ("bootstrap", "bootstrap prod: 3 members", "Bootstrapped prod: 3 members."),
        ("key-put", "write a and stop \x1bb", "Wrote a and stop \ufffdb."),
        ("restart-node", "finish: undo: restart n1", 'Undid "restart n1".'),
        ("undelete", "bring back 9 keys as of revision 4", "7 keys written back."),
        ("note", "leave a note", 'Finished "leave a note": 7 keys written back.'),
    ],
)
def test_summary_names_the_change(action, title, changed):
    assert summary(ended(action, title, [("wait", "7 keys written back")])).changed == changed


@pytest.mark.parametrize(
    ("outcome", "fields", "changed", "tasks"),
    [
        ("refused", {}, 'Refused "restart n1": nothing was changed.', ()),
        ("cancelled", {}, 'Cancelled "restart n1" after 0 of 1 step.', ()),
        ("unknown", {}, 'The result of "restart n1" is unknown at step 1 of 1.', (DIAGNOSE,)),
        ("failed", {"rollback": "undone"}, 'Failed "restart n1" at step 1 of 1; undone.', (DIAGNOSE,)),
        (
            "failed",
            {"can_resume": True},
            'Failed "restart n1" at step 1 of 1.',
            ("to finish, run `etcdtui resume 3f9c PROFILE`",),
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
    report = summary(ended("destroy", "tear down prod"), simple(down=(1, 2, 3)))
    assert (report.sentence(), report.next_steps) == ("Tore down prod.", ())


def test_warnings_of_all_steps_are_separate_from_tasks():
    result = ended(results=[("wait", "ready; warning: api is slow"), ("wait", "")])
    report = summary(replace(result, next_steps=("update the values", "warning: Helm reverts it")))
    assert (report.warnings, report.next_steps) == (
        ("Helm reverts it", "api is slow"),
        ("update the values",),
    )


def test_recovery_suggests_scaling_only_once():
    result = ended("recover-quorum", consequences=("then scale back to 3 voters: `etcdtui scale 3`",))
    tasks = ("add the members again with `etcdtui scale 2 PROFILE`",)
    assert summary(replace(result, next_steps=tasks)).next_steps == tasks


def test_watchers_must_restart_unless_the_revision_is_known_to_be_safe():
    result = ended("restore")
    result = replace(result, plan=replace(result.plan, notes=notes_of(restore_notes(1, ()))))
    assert summary(result).next_steps == ()
    (task,) = summarize(result, simple(down=(1, 2, 3)), HEALTHY).next_steps
    assert task.startswith("restart all clients with watches")
