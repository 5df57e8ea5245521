"""The review above a prompt is brief, and the answer `d` prints the rest."""

import io
import sys

import pytest

from etcdtui.cli.output import printing
from etcdtui.cli.output.review_output import Detail, format_review
from etcdtui.errors import UsageError
from etcdtui.model.notes import effect
from etcdtui.ops.engine.answers import Answer, Check
from etcdtui.ops.engine.consent import Consent
from etcdtui.ops.engine.plan import Plan, Step
from tests.ops.worlds import simple
from tests.ui.scripted import on_other_hosts


def test_d_prints_the_details_and_is_no_consent(monkeypatch, capsys):
    notes = tuple(effect(f"note {n}") for n in range(9))
    plan = Plan("p", "test", "test", "lab", None, (Step("node.start", {}, "start", "run"),) * 30, notes=notes)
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
    step = Step("node.stop", {"node": "n2"}, "stop n2", "docker stop n2")
    notes = (effect("edit the file of n2", lines=("+ name: n2",)),)
    plan = Plan("p", "test", "stop n2", "lab", None, (step,), notes=notes)

    lines = format_review(plan, (), on_other_hosts(), (), Detail.STEPS).splitlines()

    assert lines[0] == "stop etcd2 (n2)"
    assert [line.strip() for line in lines[-4:]] == [
        "edit the file of etcd2 (n2)",
        "+ name: n2",
        "1. stop etcd2 (n2)",
        "docker stop n2",
    ]


@pytest.mark.parametrize(
    ("is_at_prompt", "waived", "label"),
    [(True, "risk", "ACCEPTED RISK"), (True, "other", "REFUSED"), (False, "risk", "REFUSED")],
)
def test_full_review_at_a_prompt_does_not_look_refused_after_a_waiver(is_at_prompt, waived, label):
    plan = Plan("p", "test", "test", "lab", None, (Step("node.stop", {}, "stop", "run"),))
    verdicts = (Answer(ok=False, reason="no quorum", overridable=True, check=Check("risk")),)
    consent = Consent(waived=frozenset({waived}))

    review = format_review(plan, verdicts, simple(), (), Detail.STEPS, consent, is_at_prompt=is_at_prompt)
    (line,) = (line for line in review.splitlines() if "no quorum" in line)
    assert line.startswith(label)
