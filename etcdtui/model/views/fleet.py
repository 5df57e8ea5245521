"""The overview of many clusters: one line per cluster, with the most severe problems first."""

from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum

from etcdtui.model.cluster import ACTIVITY_GLYPH, ClusterState
from etcdtui.model.findings import findings
from etcdtui.model.findings.rules import ranked, unchecked
from etcdtui.model.state.availability import Service, reason_of
from etcdtui.model.state.events import Severity
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import has_words, sanitize, si_bytes
from etcdtui.model.verdict import judge
from etcdtui.model.views.tables import Cell, ColumnLayout, Sheet


class FleetCondition(StrEnum):
    """The overall health of a cluster, ordered from worst to best."""

    NO_QUORUM = "no quorum"
    CRITICAL = "critical"
    UNREACHABLE = "unreachable"
    WARNING = "warning"
    CLOSED = "not opened"
    """A password is missing, for example; opening the cluster prompts for it."""
    CHANGING = "changing"
    """A running plan stops, starts or adds members."""
    CONNECTING = "connecting"
    HEALTHY = "healthy"
    STOPPED = "not running"


_ORDER = tuple(FleetCondition)
GLYPHS = {
    FleetCondition.NO_QUORUM: ("✖", "bad"),
    FleetCondition.CRITICAL: ("✖", "bad"),
    FleetCondition.UNREACHABLE: ("?", "bad"),
    FleetCondition.WARNING: ("▲", "warn"),
    FleetCondition.CLOSED: ("○", "warn"),
    FleetCondition.CHANGING: (ACTIVITY_GLYPH, "learner"),
    FleetCondition.CONNECTING: ("…", "dim"),
    FleetCondition.HEALTHY: ("●", "ok"),
    FleetCondition.STOPPED: ("○", "dim"),
}
"""The glyph and the color tone of each condition."""


@dataclass(frozen=True, slots=True)
class ClusterSummary:
    """One cluster's line in the overview."""

    name: str
    """The name of its profile."""
    condition: FleetCondition
    voters: int = 0
    healthy_voters: int = 0
    leader: str = ""
    version: str = ""
    db_size: int | None = None
    """The database size of the largest member."""
    db_size_quota: int | None = None
    finding: str = ""
    """The most urgent problem, or the reason that the cluster could not be read."""

    @property
    def rank(self) -> tuple[int, str]:
        """The sort key: worst condition first, then the name."""
        return _ORDER.index(self.condition), self.name

    def matches(self, words: str) -> bool:
        """Return whether the displayed text contains all of these words."""
        text = " ".join((self.name, self.condition, self.leader, self.version, self.finding))
        return has_words(text, words)

    def object(self) -> dict[str, object]:
        return {
            "name": sanitize(self.name),
            "health": self.condition.value,
            "voters": self.voters or None,
            "healthy_voters": self.healthy_voters if self.voters else None,
            "leader": self.leader or None,
            "version": self.version or None,
            "db_size": self.db_size,
            "db_size_quota": self.db_size_quota or None,
            "finding": self.finding or None,
        }


def summarize(name: str, state: ClusterState, problem: str = "") -> ClusterSummary:
    """Summarize a cluster's state in one line.

    Args:
        problem: the error that prevents polling; shown as long as no member responds.
    """
    answers = state.answers
    if not answers and (problem or not any(row.reading.read_at for row in state.rows)):
        why = sanitize(_reason(state) or problem or state.provider_error, 300)
        return ClusterSummary(
            name, FleetCondition.UNREACHABLE if why else FleetCondition.CONNECTING, finding=why
        )
    quorum = quorum_status(state)
    problems = ranked(findings(state))
    skipped = ", ".join(dict.fromkeys(finding.check for finding in unchecked(findings(state))))
    finding = problems[0].message if problems else f"not checked: {skipped}" if skipped else ""
    interrupted = [record for record in state.outdated_records if record.is_own]
    if interrupted and not problems:
        finding = interrupted[-1].sentence()
    verdict = judge(state)
    if state.as_planned and not any(f.severity is Severity.CRITICAL for f in problems):
        condition = FleetCondition.CHANGING
        finding = state.activities or finding
    elif verdict.service in (Service.NO_QUORUM, Service.NO_LEADER):
        condition = FleetCondition.NO_QUORUM
    elif verdict.service.is_critical or not answers:
        condition = FleetCondition.UNREACHABLE
        finding = _reason(state) or finding
    elif problems:
        critical = problems[0].severity is Severity.CRITICAL
        condition = FleetCondition.CRITICAL if critical else FleetCondition.WARNING
    else:
        condition = FleetCondition.HEALTHY if verdict.is_whole else FleetCondition.WARNING
    largest = max(answers, key=lambda s: s.db_size, default=None)
    leader = state.leader_id
    return ClusterSummary(
        name,
        condition,
        quorum.voters if quorum.known else 0,
        quorum.healthy,
        "" if leader is None else sanitize(state.label(leader), 40),
        "+".join(sorted({sanitize(s.version, 20) for s in answers})),
        None if largest is None else largest.db_size,
        None if largest is None else largest.db_size_quota,
        sanitize(finding, 300),
    )


def _reason(state: ClusterState) -> str:
    """Return the error of the first polled endpoint."""
    asked = (row for row in state.rows if row.endpoint and row.reading.read_at)
    return next((reason_of(state, row) for row in asked), "")


COLUMNS = (
    ColumnLayout("number", "", 1, rank=1),
    ColumnLayout("name", "cluster", 16),
    ColumnLayout("health", "health", 13),
    ColumnLayout("voters", "voters", 6, right=True),
    ColumnLayout("leader", "leader", 10, rank=1.2),
    ColumnLayout("version", "version", 7, rank=1.1),
    ColumnLayout("db_size", "db size", 7, rank=1.3, right=True),
    ColumnLayout("quota", "of quota", 5, rank=1.4, right=True),
    ColumnLayout("errors", "finding", 30),
)


def sheet(summaries: Iterable[ClusterSummary], numbers: dict[str, int]) -> Sheet:
    """Return the cluster list as cells, with the worst condition first.

    Args:
        numbers: the number key that opens each cluster, by name. It does not change with the order.
    """
    return Sheet(
        tuple(column.key for column in COLUMNS),
        tuple((s.name, cells(s, numbers.get(s.name, 0))) for s in sorted(summaries, key=lambda s: s.rank)),
    )


def cells(summary: ClusterSummary, number: int) -> tuple[Cell, ...]:
    """Return the cells of a cluster's row, one for each of `COLUMNS`."""
    glyph, tone = GLYPHS[summary.condition]
    size = summary.db_size
    quota = summary.db_size_quota
    short = summary.healthy_voters < summary.voters
    share = f"{size * 100 // quota} %" if size is not None and quota else "-"
    return (
        Cell(str(number) if 0 < number < 10 else "", "key"),
        Cell(sanitize(summary.name), "strong"),
        Cell(f"{glyph} {summary.condition.value}", tone),
        Cell(f"{summary.healthy_voters}/{summary.voters}" if summary.voters else "-", tone if short else ""),
        Cell(summary.leader or "-", ""),
        Cell(summary.version or "-", "warn" if "+" in summary.version else ""),
        Cell(si_bytes(size), ""),
        Cell(share, ""),
        Cell(summary.finding, tone if summary.condition is not FleetCondition.CONNECTING else "dim"),
    )
