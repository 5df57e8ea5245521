"""At 80x24, every recorded incident shows its impact, first cause and next step without scrolling."""

import re
from pathlib import Path

import pytest

from etcdtui.cli.output.diagnosis import Diagnosis
from etcdtui.cli.output.diagnosis_page import diagnosis_page
from etcdtui.model.findings.rules import ranked
from etcdtui.model.findings.steps import has_general_step
from etcdtui.model.health import sentence_of
from etcdtui.model.state.events import Severity
from etcdtui.model.views.client_impact import client_impact
from etcdtui.model.views.diagnosis import overview_of
from etcdtui.ops.command_lines import remedy_line
from etcdtui.ui.rendering.finding_lines import summary_lines
from etcdtui.ui.rendering.spans import folded
from tests.incidents.replay import FOLDER, Recording
from tests.incidents.screens import GOLDEN, SIZE, TARGET, diagnosis_of, golden_text, only_looks

INCIDENTS = [file for file in sorted(FOLDER.glob("*.yaml")) if not file.name.startswith("healthy-")]


def unwrapped(*lines: str) -> str:
    return " ".join(" ".join(lines).split())


def check_terminal(result: Diagnosis) -> None:
    lines = diagnosis_page(result, TARGET, SIZE).lines
    text = unwrapped(*lines)
    rows = sum(1 + max(0, len(line) - 1) // 80 for line in lines)
    assert rows < 24, "\n".join(lines)

    first = ranked(result.findings)[0]
    next_step = text[text.index("Next step") :]
    assert text.startswith(client_impact(result.state, result.findings).text)
    assert unwrapped(first.brief or first.message) in text

    if first.severity is Severity.WARNING and has_general_step(first) and not first.remedy:
        first = overview_of(result.findings).next_to_fix.first
    if first.remedy:
        assert remedy_line(first, result.state, TARGET).split() in [line.split() for line in lines]
    else:
        for step in first.manual:
            assert unwrapped(sentence_of((step,), TARGET)) in next_step

    # A fix starts a line of the next step, or follows a label.
    fixes = re.split(r"(?m)^  (?:- |manual: |fix: |(?=etcdtui ))", "\n".join(lines))[1:]
    fixes = [unwrapped(fix.partition("\n\n")[0]).strip("`") for fix in fixes]
    assert len(fixes) == len(set(fixes))
    for finding in result.findings:
        if command := remedy_line(finding, result.state, TARGET):
            assert text.count(command) <= 1


def check_console(result: Diagnosis) -> None:
    """Below the impact, the health check has 17 lines of 75 cells for its list."""
    cause = overview_of(result.findings).causes[0]
    lines = summary_lines(cause, lambda finding: finding.remedy, TARGET)
    assert sum(len(folded(line, 75)) for line in lines) <= 17


def check_steps(result: Diagnosis) -> None:
    overview = overview_of(result.findings)
    for group in (*overview.causes, *overview.risks, *overview.advice):
        assert group.fixes() or not only_looks(group.steps()), group.first.message


def check_verbose(result: Diagnosis) -> None:
    text = unwrapped(*diagnosis_page(result, TARGET, SIZE, verbose=True).lines)
    for finding in result.findings:
        assert unwrapped(finding.message) in text
    for clue in result.clues:
        assert unwrapped(clue.line(result.read_at, whole=True)) in text


@pytest.mark.slow
@pytest.mark.parametrize("file", INCIDENTS, ids=lambda file: file.stem)
def test_incident_fits_one_screen_and_repeats_no_fix(file: Path) -> None:
    result = diagnosis_of(Recording.read(file))
    check_terminal(result)
    check_console(result)
    check_steps(result)
    check_verbose(result)


@pytest.mark.slow
@pytest.mark.parametrize("file", sorted(GOLDEN.glob("*.txt")), ids=lambda file: file.stem)
def test_screen_matches_its_golden_file(file: Path) -> None:
    hint = "if the change is intended, run `python -m tests.incidents.screens`"
    assert golden_text(file.stem) == file.read_text(encoding="utf-8"), hint
