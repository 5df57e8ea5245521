"""The `report` command, which summarizes a cluster's recent history for a ticket or a post-mortem."""

import argparse
import re
import time
from collections.abc import Iterable, Iterator, Sequence
from contextlib import closing
from dataclasses import dataclass
from typing import Any

from etcdtui.cli.output.evidence import clue_object
from etcdtui.cli.output.results import print_json
from etcdtui.cli.session import opened
from etcdtui.config.record_names import record_name
from etcdtui.errors import UsageError
from etcdtui.model.clues.clue import Clue
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings import findings
from etcdtui.model.findings.rules import ranked, unchecked
from etcdtui.model.health import Finding
from etcdtui.model.redaction import without_secrets
from etcdtui.model.state.quorum import quorum_status, voters_agree
from etcdtui.model.text import duration, sanitize
from etcdtui.model.views.charts import CHARTS, Values, sparkline
from etcdtui.model.views.tables import status_columns, status_objects
from etcdtui.runtime.diagnosis.sources import gather
from etcdtui.runtime.monitoring.history import History, history_file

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
            result = Report(now, history, now.wall_time - args.since, gathered, clues)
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


@dataclass(slots=True)
class _FindingSpan:
    """A finding, with the first and last time it was true."""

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
    ) -> None:
        self._now = now
        self._since = since
        self._clues = clues
        evidence = tuple(evidence)
        self._unchecked = unchecked((*findings(now), *evidence))
        self._findings = _over_time([*history.changes(since, now.wall_time), now], evidence)
        # Read after the states, so that the events count the unreadable ones.
        self._events = history.events(now.wall_time, since)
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
            "since": _format_utc(self._since),
            "until": _format_utc(self._now.wall_time),
            "quorum": quorum_status(self._now).sentence(),
            "endpoints": list(status_objects(self._now)),
            "findings": [
                {"severity": s.finding.severity.value, "check": s.finding.check, "code": s.finding.code,
                 "message": sanitize(s.finding.message), "details": list(map(sanitize, s.finding.details)),
                 "first": _format_utc(s.first), "last": _format_utc(s.last)}
                for s in self._findings
            ],
            "not_checked": [
                {"check": f.check, "code": f.code, "message": f.message} for f in self._unchecked
            ],
            "evidence": [clue_object(clue) for clue in self._clues],
            "events": [
                {"time": _format_utc(e.wall_time), "severity": e.severity.value, "kind": e.kind,
                 "text": e.text}
                for e in self._events
            ],
            "metrics": self._charts,
        }  # fmt: skip

    def lines(self) -> Iterator[str]:
        """Yield the report as Markdown."""
        now = self._now
        span = duration(self._now.wall_time - self._since)
        yield from (f"# etcd cluster {_escape(now.name)}", "")
        yield from (
            f"{_format_utc(now.wall_time)}, and the {span} before. {_escape(quorum_status(now).sentence())}.",
            "",
        )
        columns = [c for c in status_columns(now) if any(c.text(now, row) for row in now.rows)]
        yield from _table(
            [c.title for c in columns], ([c.text(now, row) for c in columns] for row in now.rows)
        )
        yield from ("", "## Findings", "")
        if self._findings:
            yield from _table(
                ("first", "last", "severity", "finding", ""), map(self._finding, self._findings)
            )
        else:
            yield "None."
        if self._unchecked:
            yield from ("", "Not checked:", "")
            yield from (f"- {_escape(f.check)}: {_escape(f.message)}" for f in self._unchecked)
        if self._clues:
            yield from ("", "## Evidence", "")
            yield from (f"- {_escape(clue.line(now.wall_time, whole=True))}" for clue in self._clues)
        yield from ("", "## Timeline", "")
        events = ((_format_utc(e.wall_time), e.severity.value, e.text) for e in self._events)
        yield from _table(("time", "severity", "event"), events)
        yield from ("", "## Metrics", "")
        rows = (row for name, charts in self._charts.items() for row in _chart_rows(name, charts))
        yield from _table(("member", "metric", f"{span}, from 0 to the highest", "highest", "last"), rows)

    def _finding(self, seen: _FindingSpan) -> Sequence[str]:
        last = "now" if seen.last == self._now.wall_time else _format_utc(seen.last)
        return (
            _format_utc(seen.first),
            last,
            seen.finding.severity.value,
            seen.finding.check,
            seen.finding.message,
        )


def _over_time(states: Sequence[ClusterState], evidence: Iterable[Finding]) -> list[_FindingSpan]:
    """Return each finding once, with the first and last time it was true. Elections are skipped.

    Args:
        evidence: findings from logs and other sources outside the polled state.
    """
    seen: dict[tuple[str, str], _FindingSpan] = {}
    for state in filter(voters_agree, states):
        for finding in ranked(findings(state)):
            existing = seen.setdefault(
                (finding.check, finding.message),
                _FindingSpan(finding, state.wall_time, state.wall_time),
            )
            existing.last = state.wall_time
    now = states[-1].wall_time
    seen |= {
        (finding.check, finding.message): _FindingSpan(finding, now, now) for finding in ranked(evidence)
    }
    order = {id(f): n for n, f in enumerate(ranked(span.finding for span in seen.values()))}
    return sorted(seen.values(), key=lambda span: order[id(span.finding)])


def _chart_rows(name: str, charts: dict[str, Values]) -> Iterator[Sequence[str]]:
    for chart in CHARTS:
        values = [value for value in charts[chart.key] if value is not None]
        if any(values):
            line = _Code(sparkline(charts[chart.key]))
            yield name, chart.title, line, chart.text(max(values)), chart.text(values[-1])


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


def _format_utc(moment: float) -> str:
    return time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime(moment))
