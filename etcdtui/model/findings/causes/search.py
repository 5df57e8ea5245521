"""The search for causes."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from enum import Flag, auto
from typing import NamedTuple

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.causes.incident import Cause, Incident, is_running
from etcdtui.model.findings.causes.outcomes import fits
from etcdtui.model.health import Finding
from etcdtui.model.state.quorum import quorum_of, quorum_status


class When(Flag):
    """The conditions under which a detector looks for a cause."""

    ALWAYS = 0
    RUNNING = auto()
    STOPPED = auto()
    NOT_WAITING = auto()
    """Not if the remaining members only wait for a quorum."""
    CONFIRMED = auto()
    """A cause that is only likely does not count."""
    DESPITE_DATA_LOSS = auto()
    """No other detector runs then: its advice would take the side of the members that have lost the data."""


class OfMember(NamedTuple):
    """A detector that gets each member without a cause. It may return the finding of another check."""

    detect: Callable[[Incident, EndpointRow], Cause | Finding | None]
    when: When = When.ALWAYS


class OfCluster(NamedTuple):
    """A detector that runs once, and yields the causes of any members."""

    detect: Callable[[Search], Iterable[Cause]]
    when: When = When.ALWAYS


CauseDetector = OfMember | OfCluster


@dataclass
class Search:
    """The causes that were found so far. A member keeps its first cause."""

    incident: Incident
    causes: list[Cause] = field(default_factory=list)
    known: dict[str, Finding] = field(default_factory=dict)
    """The findings of other checks that explain a member, by its name."""

    @property
    def explained(self) -> set[str]:
        names = {row.name for cause in self.causes for row in (*cause.rows, *cause.held_back)}
        return names | self.known.keys()

    @property
    def open_rows(self) -> list[EndpointRow]:
        explained = self.explained
        return [row for row in self.incident.rows if row.name not in explained]

    @property
    def others_wait(self) -> bool:
        """Whether the stopped and the explained members cost the quorum, so that the others just wait."""
        state = self.incident.state
        explained = self.explained
        voters = state.voters if state.members_known else self.incident.rows
        able = sum(
            self.incident.serves(row) or (is_running(row) and row.name not in explained) for row in voters
        )
        return able < quorum_of(len(voters)) and not quorum_status(state).has_quorum

    def _fits(self, result: Cause | Finding, *rows: EndpointRow) -> bool:
        """Return whether a result can explain the fate of one of its members, if it has any."""
        problem, affected = (result.code, result.rows) if isinstance(result, Cause) else (result, rows)
        return not affected or any(fits(self.incident, row, problem) for row in affected)

    def run(self, detector: CauseDetector) -> None:
        """Add the causes that a detector finds, if its conditions hold."""
        when = detector.when
        if self.incident.state.data_loss and When.DESPITE_DATA_LOSS not in when:
            return
        if When.NOT_WAITING in when and self.others_wait:
            return

        if isinstance(detector, OfCluster):
            self.causes += [cause for cause in detector.detect(self) if self._fits(cause)]
            return

        for row in self.open_rows:
            excluding = When.STOPPED if is_running(row) else When.RUNNING
            if excluding in when:
                continue

            result = detector.detect(self.incident, row)
            if result is None or (When.CONFIRMED in when and result.verify):
                continue
            if not self._fits(result, row):
                continue
            if isinstance(result, Cause):
                self.causes.append(result)
            elif not any(result in cause.explains for cause in self.causes):
                self.known[row.name] = result
