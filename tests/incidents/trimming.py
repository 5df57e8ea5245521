"""Makes a recording small, and fit to publish."""

import os
import re
import socket
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from tests.incidents.replay import Recording, outcome_of, replay

PRIVATE = re.compile(r"PRIVATE KEY-|eyJ[\w-]{10,}\.|://[^/\s:@]+:[^/\s@*]+@|pytest-of-|/\.cache/|/\.venv/")
"""Keys, tokens, passwords in URLs, and the paths of a developer's machine."""
_ROUTINE = re.compile(r'"level":"(info|debug)"| [IND] \| | INFO: ')


def scrub(text: str) -> str:
    for pattern, neutral in (
        (r"(/[\w.-]+)*/pytest-of-\w+/pytest-\d+(/popen-gw\d+)?/[\w.-]+", "/srv"),
        (r"(/[\w.-]+)*/(\.cache|\.venv)/", "/opt/"),
        (r"(/tmp|/dev/shm)/[\w.-]+(/test_\w+)?", "/srv"),
        (re.escape(str(Path(__file__).parents[2])), "/opt/etcdtui"),
        (rf"(?<![\w./-]){re.escape(socket.gethostname())}(?![\w./-])", "machine"),
        (r"eyJ[\w-]{10,}\.[\w.-]+", "TOKEN"),
    ):
        text = re.sub(pattern, neutral, text)
    return text


def trim(recording: Recording) -> Recording:
    """Drop routine and repeated log lines, as far as no finding needs them."""

    def result(candidate: Recording) -> object:
        findings = replay(candidate)
        return outcome_of(findings), sorted(finding.code for finding in findings if finding.is_problem)

    wanted = result(recording)
    for node in recording.incident.evidence.values():
        # Local members inherit the developer's environment. Most variables are read without their value.
        variables = node.surroundings.variables.items()
        node.surroundings.variables = {
            name: value for name, value in variables if value and value not in os.environ.get(name, "")
        }
    limits = ((repeats, routine) for repeats in (1, 3, 25, 250) for routine in (0, 1, repeats))
    candidates = (_with_shorter_logs(recording, *limit) for limit in limits)
    return next((candidate for candidate in candidates if result(candidate) == wanted), recording)


def _with_shorter_logs(recording: Recording, repeats: int, routine: int) -> Recording:
    def shorten[T](lines: Sequence[T]) -> list[T]:
        seen = Counter[str]()
        kept = []
        for line in reversed(lines):
            shape = re.sub(r"[\da-f]*\d[\da-f]*", "", str(line))
            seen[shape] += 1
            if seen[shape] <= (routine if _ROUTINE.search(shape) else repeats):
                kept.append(line)
        return kept[::-1]

    incident = recording.incident
    evidence = {name: replace(node, log=shorten(node.log)) for name, node in incident.evidence.items()}
    logs = {key: log._replace(recent=shorten(log.recent)) for key, log in recording.logs.items()}
    return replace(recording, incident=replace(incident, evidence=evidence), logs=logs)
