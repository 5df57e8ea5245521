"""Renders recordings as `diagnose` prints them in a terminal of 80x24."""

import re

from etcdtui.cli.output.diagnosis import Diagnosis, summarize
from etcdtui.cli.output.diagnosis_page import diagnosis_page
from etcdtui.model.clues.ranking import clues_of
from etcdtui.model.health import HealthReport, Manual, Step
from tests.incidents.replay import FOLDER, Recording, replay

GOLDEN = FOLDER.with_name("golden")
"""Has NAME.txt for some recordings. To add one, create an empty file, and run this module."""
SIZE = (80, 24)
TARGET = ["prod"]
_LOOK = re.compile(r"(then )?(check|read|look|see|find out|investigate|diagnose)\b|\S+ is not possible: ")


def only_looks(steps: Manual) -> bool:
    """Return whether no step changes anything."""

    def text(step: Step) -> str:
        return step if isinstance(step, str) else step.text

    # The start after a look would meet the same fault.
    repairs = [*steps[:1], *(step for step in steps[1:] if not text(step).startswith("then "))]
    return all(not text(step) or _LOOK.match(text(step)) for step in repairs)


def report_of(recording: Recording) -> HealthReport:
    incident = recording.incident
    findings = replay(recording)
    clues = clues_of(incident.state, incident.facts, incident.evidence, findings)
    return HealthReport(recording.endpoints, findings, incident.state.wall_time, clues=clues)


def diagnosis_of(recording: Recording) -> Diagnosis:
    return summarize(report_of(recording), (), recording.incident.state, network=False)


def golden_text(name: str) -> str:
    result = diagnosis_of(Recording.read(FOLDER / f"{name}.yaml"))
    return "\n".join(diagnosis_page(result, TARGET, SIZE).lines) + "\n"


def write_golden_files() -> None:
    for file in GOLDEN.glob("*.txt"):
        file.write_text(golden_text(file.stem), encoding="utf-8")


if __name__ == "__main__":
    write_golden_files()
