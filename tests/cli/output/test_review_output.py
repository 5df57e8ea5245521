"""The review above a prompt is brief, and the answer `d` prints the rest."""

import contextlib
import io
import sys

import pytest

from etcdtui.cli.output import printing
from etcdtui.cli.output.review_output import Detail, format_review
from etcdtui.errors import UsageError
from etcdtui.model.notes import effect
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.consent import Consent
from etcdtui.ops.engine.plan import Plan, Step
from tests.ops.stored_args import step_args
from tests.ops.worlds import simple
from tests.ui.scripted import on_other_hosts


def test_d_prints_the_details_and_is_no_consent(monkeypatch, capsys):
    notes = tuple(effect(f"note {n}") for n in range(9))
    plan = Plan(
        "p", "test", "test", "lab", None, (Step(step_args("node.start"), "start", "run"),) * 30, notes=notes
    )
    brief, full = (format_review(plan, (), simple(), (), detail) for detail in (Detail.BRIEF, Detail.STEPS))
    assert [line.split(":")[0] for line in brief.splitlines()[1:4]] == ["Data loss", "Writes", "Undo"]
    assert len(brief.splitlines()) < 10
    monkeypatch.setattr(printing, "can_ask", lambda: True)
    monkeypatch.setattr(sys, "stdin", io.StringIO("d\n"))
    with pytest.raises(UsageError, match="cancelled"):
        printing.confirm("test", "--yes", "cancelled", full)
    shown = capsys.readouterr().err
    assert "note 8" in shown and "30. start" in shown and shown.count("[y/N]") == 2


def test_review_names_the_member_and_quotes_calls_and_diffs():
    step = Step(step_args("node.stop", node="n2"), "stop n2", "docker stop n2")
    notes = (effect("edit the file of n2", lines=("+ name: n2",)),)
    plan = Plan("p", "test", "stop n2", "lab", None, (step,), notes=notes)

    lines = format_review(plan, (), on_other_hosts(), (), Detail.STEPS).splitlines()

    assert lines[0] == "stop etcd2"
    assert [line.strip() for line in lines[-5:]] == [
        "edit the file of etcd2",
        "+ name: n2",
        "Members and their nodes: etcd2 (n2)",
        "1. stop etcd2",
        "docker stop n2",
    ]


@pytest.mark.parametrize("detail", [Detail.BRIEF, Detail.STEPS])
def test_only_a_check_that_is_not_waived_looks_refused(detail):
    plan = Plan("p", "test", "test", "lab", None, (Step(step_args("node.stop"), "stop", "run"),))
    verdicts = [Refusal(name, Lift.WAIVER, check=name) for name in ("one", "two")]

    review = format_review(plan, verdicts, simple(), (), detail, Consent(waived=frozenset({"one"})))

    assert review.splitlines()[1:3] == ["ACCEPTED RISK: one [one]", "REFUSED: two [two]"]


def test_sentences_wrap_between_words_and_commands_stay_whole():
    call = "run " * 20
    notes = (effect("word " * 12),)
    plan = Plan("p", "test", "test", "lab", None, (Step(step_args("node.stop"), "stop", call),), notes=notes)

    lines = format_review(plan, (), simple(), (), Detail.STEPS, columns=40).splitlines()

    assert [line.count("word") for line in lines if "word" in line] == [7, 5]
    assert lines[-1].strip() == call.strip()


@pytest.mark.parametrize(("typed", "error"), [("lab", None), ("y", "not the cluster's name"), ("", "^no$")])
def test_prompt_for_a_name_takes_no_other_answer(monkeypatch, typed, error):
    monkeypatch.setattr(printing, "can_ask", lambda: True)
    monkeypatch.setattr(sys, "stdin", io.StringIO(f"d\n{typed}\n"))

    with pytest.raises(UsageError, match=error) if error else contextlib.nullcontext():
        printing.confirm("Type it:", "--yes", "no", "details", ("lab",))
