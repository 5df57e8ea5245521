"""Joins sightings into outages. A time that nobody has observed stays a range."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from etcdtui.model.timeline.past import PRECISION, Stored, Work
from etcdtui.model.timeline.sightings import Cause, Fault, Kind, Sighting, Subject, of_roll, of_state

MAX_ELECTION = 5.0
"""Seconds without a common leader that are an ordinary election."""
_GLIMPSE = 10.0
"""Seconds. A shorter look tells nothing about the length of an outage, and a shorter break hides little."""
_SAME_INCIDENT = 10.0
"""Seconds by which a member's absence may exceed an outage of the cluster, and still be part of it."""


class When(NamedTuple):
    """The Unix times between which something happened. They are equal if it was observed."""

    earliest: float | None
    latest: float

    @property
    def is_observed(self) -> bool:
        return self.earliest == self.latest


@dataclass(slots=True)
class Outage:
    subject: Subject
    start: When
    last_seen: float
    end: When | None = None
    """None if it was not seen to end."""
    unwatched: float = 0.0
    """Seconds between `start` and `last_seen` in which nobody looked."""
    was_removed: bool = False
    """Whether it ended because the member left the cluster."""
    faults: list[Fault] = field(default_factory=list)
    members: list[str] = field(default_factory=list)
    """For an outage of the cluster: the members that were down."""

    @property
    def until(self) -> float:
        """The last time at which it is known to have lasted."""
        return self.end.latest if self.end and self.end.is_observed else self.last_seen

    @property
    def is_exact(self) -> bool:
        return self.start.is_observed and self.end is not None and self.end.is_observed

    @property
    def known_seconds(self) -> float | None:
        """The length that was seen. None if that is only a glimpse, which would make it look short."""
        seconds = self.until - self.start.latest
        return seconds if self.is_exact or seconds >= _GLIMPSE else None

    @property
    def is_planned(self) -> bool:
        return self.faults[0].is_planned

    @property
    def causes(self) -> list[Cause]:
        """The deepest causes, as they were first seen. Later ones may only be effects of the repair."""
        unplanned = [fault.causes for fault in self.faults if fault.causes and not fault.is_planned]
        best = max(unplanned, key=lambda causes: sorted((c.depth for c in causes), reverse=True), default=())
        depth = max((cause.depth for cause in best), default=None)
        return [cause for cause in dict.fromkeys(best) if cause.depth == depth or cause.depth]


def outages(states: Sequence[Stored], works: Sequence[Work]) -> list[Outage]:
    """Return each outage once, by its start."""
    sightings = [of_state(stored) for stored in states]
    # A plan polls on its own, so its view can be a moment ahead of a watcher's, or behind it.
    rolls = [roll for work in works for roll in work.rolls if not was_watched(states, roll.at)]
    sightings = sorted([*sightings, *map(of_roll, rolls)], key=lambda sighting: sighting.at)

    subjects = dict.fromkeys(subject for sighting in sightings for subject in sighting.seen)
    found = [outage for subject in subjects for outage in _outages_of(subject, sightings)]
    found = [outage for outage in found if not _is_routine(outage, works)]

    of_cluster = [outage for outage in found if outage.subject.kind is Kind.CLUSTER]
    for whole in of_cluster:
        members = [outage for outage in found if outage.subject.kind is Kind.MEMBER]
        down = [one for one in members if one.start.latest <= whole.until and one.until > whole.start.latest]
        whole.members = sorted({one.subject.name for one in down})
    found = [outage for outage in found if not any(_is_part(outage, whole) for whole in of_cluster)]
    return sorted(found, key=lambda outage: outage.start.latest)


def was_watched(states: Sequence[Stored], at: float) -> bool:
    return any(stored.watched_since <= at <= stored.state.wall_time for stored in states)


def _outages_of(subject: Subject, sightings: Sequence[Sighting]) -> Iterator[Outage]:
    current: Outage | None = None
    last: float | None = None
    was_unknown = False

    for sighting in sightings:
        is_listed = sighting.members is None or subject.name in sighting.members
        is_gone = subject.kind is Kind.MEMBER and not is_listed
        if subject not in sighting.seen and not is_gone:
            was_unknown = True
            continue

        at = sighting.at
        is_watched = last is not None and sighting.watched_since <= last and not was_unknown
        is_observed = is_watched or (last is not None and at - last <= PRECISION)
        when = When(at if is_observed else last, at)
        fault = sighting.seen.get(subject)

        if fault is not None:
            if current is None:
                current = Outage(subject, when, at)
            elif not is_observed and at - current.last_seen > _GLIMPSE:
                current.unwatched += at - current.last_seen
            current.last_seen = at
            current.faults.append(fault)
        elif current is not None:
            current.end = when
            current.was_removed = is_gone
            yield current
            current = None

        last = None if is_gone else at
        was_unknown = False

    if current is not None:
        yield current


def _is_routine(outage: Outage, works: Sequence[Work]) -> bool:
    """Return whether it is an election, a first start, or a member's absence within one plan."""
    is_starting = all(fault.is_start or fault.is_election for fault in outage.faults)
    if outage.start.earliest is None and outage.faults[0].is_start and is_starting:
        return True
    if outage.end is None:
        return False

    began = outage.start.latest
    if all(fault.is_election for fault in outage.faults) and outage.until - began < MAX_ELECTION:
        return True

    # The audit log does not mark a planned absence, and it gives no cause.
    is_expected = outage.is_planned or (not outage.causes and outage.start.earliest is not None)
    earliest = began if outage.is_planned else outage.start.earliest or began
    is_within_plan = any(
        work.is_done and work.covers(earliest) and work.covers(outage.until) for work in works
    )
    return outage.subject.kind is Kind.MEMBER and is_expected and is_within_plan


def _is_part(outage: Outage, whole: Outage) -> bool:
    if outage.subject.kind not in (Kind.MEMBER, Kind.CONTACT) or (outage.end is None and whole.end):
        return False
    overlaps = outage.start.latest <= whole.until and outage.until >= whole.start.latest
    begins_within = outage.start.latest >= whole.start.latest - _SAME_INCIDENT
    return overlaps and begins_within and outage.until <= whole.until + _SAME_INCIDENT
