"""Judges recorded facts again. This proves nothing about the probes and the planner, whose answers are data.

The checks of the polled state and of the logs, the causes, their order and the choice of a fix all run.
The findings of the provider and of the other `SOURCES` are recorded as they were.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, fields, replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest.mock import patch

import yaml

from etcdtui.errors import EtcdtuiError, ManagedElsewhere
from etcdtui.model.findings.causes import explain
from etcdtui.model.findings.causes.incident import Incident
from etcdtui.model.findings.causes.links import peer_links
from etcdtui.model.findings.causes.roots import without_conflicts
from etcdtui.model.findings.logs import Log, log_findings
from etcdtui.model.findings.rules import manual_of, ranked
from etcdtui.model.findings.versions import merge_known_issues
from etcdtui.model.health import EndpointHealth, Finding, Remedy
from etcdtui.runtime.diagnosis import health, remedies, sources
from tests.incidents import codec

FOLDER = Path(__file__).with_name("recorded")
_REFUSALS = {"data at risk": remedies._DataAtRisk, "just failed": remedies._JustFailed}


@dataclass(frozen=True)
class Recording:
    about: str
    """The fault that was staged."""
    expected: Mapping[str, object]
    """See `outcome_of`."""
    incident: Incident
    """Without findings."""
    endpoints: tuple[EndpointHealth, ...] = ()
    skipped: tuple[Finding, ...] = ()
    of_provider: Sequence[Finding] = ()
    of_sources: Sequence[Finding] = ()
    hashes: Sequence[object] = ()
    """The result or the error of each comparison of the data."""
    plans: Sequence[tuple[Remedy, Remedy | tuple[str, str]]] = ()
    """Each remedy with the planner's answer."""
    refused_commands: Sequence[tuple[Remedy, str]] = ()
    logs: Mapping[str, Log] = field(default_factory=dict)
    """By the key of the row."""

    @classmethod
    def of(cls, about: str, expected: Mapping[str, object], facts: Mapping[str, Any]) -> Recording:
        known = {item.name: facts[item.name] for item in fields(cls) if item.name in facts}
        known["incident"] = replace(facts["incident"], findings=())
        known["plans"] = tuple(facts["plans"].items())
        return cls(about, expected, **known)

    @classmethod
    def read(cls, file: Path) -> Recording:
        return cls(**codec.load(file.read_text(encoding="utf-8")))

    def write(self, file: Path) -> None:
        facts = {name: value for name, value in vars(self).items() if name not in ("about", "expected")}
        file.write_text(f"{self._head()}\n{codec.dump(facts)}", encoding="utf-8")

    def write_head(self, file: Path) -> None:
        """Leave the recorded facts as they are, so that the diff shows only the new result."""
        facts = file.read_text(encoding="utf-8").partition("\n\n")[2]
        file.write_text(f"{self._head()}\n{facts}", encoding="utf-8")

    def _head(self) -> str:
        head = {"about": self.about, "expected": self.expected}
        return yaml.safe_dump(head, sort_keys=False, allow_unicode=True, width=1000)


def refusal_of(error: Exception) -> tuple[str, str]:
    if isinstance(error, ManagedElsewhere) and error.is_distribution:
        return "distribution", error.advice
    return next((name for name, kind in _REFUSALS.items() if isinstance(error, kind)), "refused"), str(error)


class _Planner(remedies.RemedyPlanner):
    def __init__(self, recording: Recording) -> None:
        self._request = SimpleNamespace(state=recording.incident.state)
        self._answers = dict(recording.plans)
        self._refused_commands = dict(recording.refused_commands)

    def refusal_of_command(self, remedy: Remedy) -> str:
        return self._refused_commands.get(remedy, "")

    def plan(self, remedy: Remedy) -> Remedy:
        answer = self._answers.get(remedy, Remedy(f"{remedy.action} (never planned)"))
        if isinstance(answer, Remedy):
            return answer
        kind, message = answer
        if kind == "distribution":
            raise ManagedElsewhere(message, message, {}, is_distribution=True)
        raise _REFUSALS.get(kind, EtcdtuiError)(message)


def incident_of(recording: Recording) -> Incident:
    """Return the input of the cause checks."""
    state = replace(recording.incident.state)  # A copy, because findings are cached by state.
    report = health.report_of(state, recording.endpoints, recording.skipped, state.wall_time)
    report = replace(report, findings=merge_known_issues((*report.findings, *recording.of_provider)))
    rows = (row for row in state.rows if row.key in recording.logs)
    logged = (finding for row in rows for finding in log_findings(state, row, recording.logs[row.key]))
    hashes = [EtcdtuiError(result) if isinstance(result, str) else result for result in recording.hashes]
    with_hashes = len(hashes) > (len({gap.behind for gap in state.revision_gaps}) == 1)
    with (
        patch.object(sources, "gather", lambda *_: (*logged, *recording.of_sources)),
        patch.object(sources, "hash_data", side_effect=hashes),
    ):
        session = SimpleNamespace(state=lambda: state)
        findings = sources.complete(session, state, report, with_hashes=with_hashes)
    return replace(recording.incident, state=state, findings=findings)


def replay(recording: Recording) -> tuple[Finding, ...]:
    incident = incident_of(recording)
    return without_conflicts(_Planner(recording).choose_all(explain(incident, peer_links(incident))))


def outcome_of(findings: Iterable[Finding]) -> dict[str, object]:
    """Return the first finding with its fix, and the other root causes. Empty for a healthy cluster."""
    problems = ranked(findings)
    if not problems:
        return {}
    first = problems[0]
    outcome = {
        "first": f"{first.severity.value} {first.code} {first.certainty}".strip(),
        "members": tuple(sorted(set(first.members))),
        "fix": _fix(first),
        "manual": manual_of(first),
        "others": tuple(f"{item.code} {_fix(item)}".strip() for item in problems[1:] if not item.follows),
    }
    return {key: value for key, value in outcome.items() if value}


def _fix(finding: Finding) -> str:
    for remedy in finding.remedies[:1]:
        words = (remedy.action, remedy.row, *map("=".join, remedy.options), "--override" * remedy.override)
        return " ".join(filter(None, words))
    return ""
