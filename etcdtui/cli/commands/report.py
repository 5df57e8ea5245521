"""The `report` command, which summarizes a cluster's recent history for a ticket or a post-mortem."""

import argparse
import re
import time
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from contextlib import closing
from dataclasses import dataclass
from typing import Any

from etcdtui.cli.output.evidence import clue_object
from etcdtui.cli.output.results import print_json
from etcdtui.cli.output.timeline import TITLES, Timeline, format_utc
from etcdtui.cli.session import opened
from etcdtui.config.record_names import record_name
from etcdtui.errors import AuditError, UsageError
from etcdtui.model.clues.clue import Clue
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings import findings
from etcdtui.model.findings.rules import ranked, unchecked
from etcdtui.model.health import Finding
from etcdtui.model.redaction import without_secrets
from etcdtui.model.state.quorum import quorum_status, voters_agree
from etcdtui.model.text import as_sentence, duration, sanitize
from etcdtui.model.timeline.lineage import lineage
from etcdtui.model.timeline.past import PRECISION, Work
from etcdtui.model.timeline.sightings import SYMPTOMS
from etcdtui.model.timeline.team import FinishedPlan
from etcdtui.model.verdict import judge
from etcdtui.model.views.charts import CHARTS, Values, sparkline
from etcdtui.model.views.tables import status_columns, status_objects
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ops.shared.copies.successors import was_replaced_by
from etcdtui.runtime.diagnosis.sources import gather
from etcdtui.runtime.monitoring.audited_work import audited_work, team_work
from etcdtui.runtime.monitoring.history import History, history_file, with_present

SAMPLE_DURATION = 2.0
"""Seconds to observe the members before reporting their current state."""
_CHART_WIDTH = 40
"""The width of a chart in characters."""


def report(args: argparse.Namespace) -> int:
    with opened(args) as session:
        session.read_metrics(SAMPLE_DURATION / 4)
        with closing(_history(record_name(session.profile, session.settled()))) as history:
            time.sleep(SAMPLE_DURATION)
            now = session.check_data(session.state())
            gathered = gather(session, now)
            clues = session.diagnosis.read_clues(now, (*findings(now), *gathered))
            team = session.team.read()
            works, gaps = _works(session.audit, team.plans, session.profile, now)
            since = now.wall_time - args.since
            result = Report(now, history, since, gathered, clues, works, (*gaps, *team.problems))
    if args.output == "json":
        document = result.object()
        _redact(document)
        print_json(document)
    else:
        print("\n".join(result.lines()))
    return 0


def _redact(document: dict[Any, Any] | list[Any]) -> None:
    """Cover every field, because the history also has errors and events as they were seen."""
    items = document.items() if isinstance(document, dict) else enumerate(document)
    for key, value in items:
        if isinstance(value, str):
            document[key] = without_secrets(value)
        elif isinstance(value, dict | list | tuple):
            document[key] = dict(value) if isinstance(value, dict) else list(value)
            _redact(document[key])


def _history(profile: str) -> History:
    try:
        return History(history_file(profile), lambda _: None)
    except OSError as error:
        raise UsageError(f"cannot read the history: {error}", "rename the file") from None


def _works(
    log: AuditLog, team: Sequence[FinishedPlan], profile: str, now: ClusterState
) -> tuple[list[Work], list[str]]:
    """Return the plans of all accounts, and the reason if this account's may be missing."""
    gaps = []
    try:
        lines = list(log.read())
    except AuditError as error:
        lines = []
        gaps.append(f"what was done is missing: {error.message}")
    return [*audited_work(lines, profile, now), *team_work(lines, team, now.wall_time)], gaps


@dataclass(slots=True)
class _FindingSpan:
    """A finding, with the first and last time it was seen without an interruption."""

    finding: Finding
    first: float
    last: float


class Report:
    """The current state of a cluster, and its history."""

    def __init__(
        self,
        now: ClusterState,
        history: History,
        since: float,
        evidence: Iterable[Finding] = (),
        clues: Sequence[Clue] = (),
        works: Sequence[Work] = (),
        gaps: Sequence[str] = (),
    ) -> None:
        self._now = now
        self._since = since
        self._clues = clues
        evidence = tuple(evidence)
        self._unchecked = unchecked((*findings(now), *evidence))

        stored = with_present(list(history.changes(now.wall_time)), now)
        own = lineage(stored, works, was_replaced_by)
        self._timeline = Timeline(own, since)
        self._findings = _over_time([s.state for s in own.states if s.state.wall_time >= since], evidence)

        # Read after the states, so that the events count the unreadable ones.
        events = history.events(now.wall_time, max(since, own.since - PRECISION))
        self._events = [event for event in events if not event.routine_for]
        self._gaps = [event.text for event in events if event.kind == "history"]
        self._gaps += gaps

        self._charts = {
            sanitize(row.name, 60): history.charts(
                row.key, now.wall_time, now.wall_time - since, _CHART_WIDTH
            )
            for row in now.rows
        }

    def object(self) -> dict[str, Any]:
        """Return the report for JSON."""
        return {
            "cluster": sanitize(self._now.name),
            "since": format_utc(self._since),
            "until": format_utc(self._now.wall_time),
            "quorum": quorum_status(self._now).sentence(),
            "endpoints": list(status_objects(self._now)),
            "findings": [
                {"severity": s.finding.severity.value, "check": s.finding.check, "code": s.finding.code,
                 "message": sanitize(s.finding.message), "details": list(map(sanitize, s.finding.details)),
                 "first": format_utc(s.first), "last": format_utc(s.last)}
                for s in self._findings
            ],
            "not_checked": [
                {"check": f.check, "code": f.code, "message": f.message} for f in self._unchecked
            ],
            "evidence": [clue_object(clue) for clue in self._clues],
            "timeline": self._timeline.objects(),
            "watched": self._timeline.watched_objects(),
            "events": [
                {"time": format_utc(e.wall_time), "severity": e.severity.value, "kind": e.kind,
                 "text": e.text}
                for e in self._events
            ],
            "metrics": self._charts,
        }  # fmt: skip

    def lines(self) -> Iterator[str]:
        """Yield the report as Markdown."""
        now = self._now
        span = duration(now.wall_time - self._since)
        yield from (f"# etcd cluster {_escape(now.name)}", "")
        yield from (f"{format_utc(now.wall_time)}, and the {span} before.", "")
        yield f"- Now: {_escape(judge(now).seen)}."
        yield from (f"- {_escape(as_sentence(line))}" for line in (*self._timeline.summary(), *self._gaps))

        yield from ("", "## Timeline", "")
        rows = self._timeline.rows()
        yield from _table(TITLES, rows) if rows else ["Nothing is recorded."]

        yield from ("", "## Members now", "")
        columns = [c for c in status_columns(now) if any(c.text(now, row) for row in now.rows)]
        yield from _table(
            [c.title for c in columns], ([c.text(now, row) for c in columns] for row in now.rows)
        )

        yield from ("", "## Findings", "")
        if spans := [span for span in self._findings if self._is_beside_timeline(span)]:
            titles = ("first seen", "last seen", "severity", "check", "finding")
            yield from _table(titles, map(self._finding, spans))
        else:
            yield "No known problem."
        if self._unchecked:
            yield from ("", "Not checked:", "")
            yield from (f"- {_escape(f.check)}: {_escape(f.message)}" for f in self._unchecked)
        if self._clues:
            yield from ("", "## Evidence", "")
            yield from (f"- {_escape(clue.line(now.wall_time, whole=True))}" for clue in self._clues)
        yield from ("", "## Metrics", "")
        lines = (row for name, charts in self._charts.items() for row in _chart_rows(name, charts))
        yield from _table(("member", "metric", f"{span}, from 0 to the highest", "highest"), lines)

    def _is_beside_timeline(self, seen: _FindingSpan) -> bool:
        """Return whether a finding still holds, or says more than that there was an outage."""
        finding = seen.finding
        is_symptom = finding.follows or finding.check in (*SYMPTOMS, "alarms")
        return seen.last == self._now.wall_time or not is_symptom

    def _finding(self, seen: _FindingSpan) -> Sequence[str]:
        last = "now" if seen.last == self._now.wall_time else format_utc(seen.last)
        return (
            format_utc(seen.first),
            last,
            seen.finding.severity.value,
            seen.finding.check,
            seen.finding.message,
        )


def _over_time(states: Sequence[ClusterState], evidence: Iterable[Finding]) -> list[_FindingSpan]:
    """Return each period of each finding, with its latest wording. Earlier elections are skipped.

    Args:
        states: the last one is the present.
        evidence: findings from logs and other sources outside the polled state.
    """
    *past, now = states
    spans = []
    lasting: dict[tuple[str, str, int], _FindingSpan] = {}
    for state in (*filter(voters_agree, past), now):
        before = lasting
        lasting = {}
        alike = Counter[tuple[str, str]]()
        for finding in ranked(dict.fromkeys((*findings(state), *(evidence if state is now else ())))):
            alike[finding.code, finding.row] += 1
            key = (finding.code, finding.row, alike[finding.code, finding.row])
            if (span := before.get(key)) is None:
                span = _FindingSpan(finding, state.wall_time, state.wall_time)
                spans.append(span)
            span.finding = finding
            span.last = state.wall_time
            lasting[key] = span

    return [*lasting.values(), *(span for span in spans if span.last != now.wall_time)]


def _chart_rows(name: str, charts: dict[str, Values]) -> Iterator[Sequence[str]]:
    for chart in CHARTS:
        values = [value for value in charts[chart.key] if value is not None]
        if any(values):
            line = _Code(sparkline(charts[chart.key]))
            yield name, chart.title, line, chart.text(max(values))


class _Code(str):
    """A table cell that is shown as a code span. Only for text that etcdtui generates itself."""


def _cell(text: str) -> str:
    return f"`{text}`" if isinstance(text, _Code) else _escape(text)


def _table(titles: Sequence[str], rows: Iterable[Sequence[str]]) -> Iterator[str]:
    """Yield a Markdown table. The cells are treated as untrusted text."""
    yield f"| {' | '.join(titles)} |"
    yield f"|{'---|' * len(titles)}"
    for row in rows:
        yield f"| {' | '.join(map(_cell, row))} |"


_MARKUP = re.compile(r"[\\`*~\[<&]|(?<![^\W_])_|_(?![^\W_])")


def _escape(text: str) -> str:
    """Escape untrusted text so that Markdown shows it literally, without tags, links or styles."""
    return _MARKUP.sub(r"\\\g<0>", sanitize(without_secrets(text))).replace("|", "&#124;")
