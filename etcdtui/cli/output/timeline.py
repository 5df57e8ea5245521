"""Words the timeline of `report`, for a reader who was not there."""

import math
import time
from collections.abc import Iterator
from typing import Any, NamedTuple

from etcdtui.model.text import duration, name_list, plural, sanitize
from etcdtui.model.timeline.changes import changes
from etcdtui.model.timeline.lineage import Lineage
from etcdtui.model.timeline.outages import Outage, When, outages
from etcdtui.model.timeline.past import PRECISION, Work
from etcdtui.model.timeline.sightings import Depth, Kind

TITLES = ("start (UTC)", "end", "duration", "what happened", "cause", "what was done")
_MAX_PERIODS = 4
"""The number of watched periods that the summary lists."""
_MAX_TEXT = 300
_DATE_AND_TIME = "%Y-%m-%d %H:%M:%S"


def format_utc(moment: float) -> str:
    return time.strftime(f"{_DATE_AND_TIME} UTC", time.gmtime(moment))


class _Entry(NamedTuple):
    kind: str
    start: When
    end: When | None
    text: str
    cause: str = ""
    done: tuple[str, ...] = ()
    outage: Outage | None = None


class Timeline:
    """The outages, plans and changes of a cluster since a time. Its last state is the present."""

    def __init__(self, own: Lineage, since: float) -> None:
        self._own = own
        self._since = since
        self._now = own.states[-1].state.wall_time

        found = outages(own.states, own.works)
        self._outages = [outage for outage in found if outage.until >= since]
        entries = [self._outage_entry(outage) for outage in self._outages]
        entries += [_work_entry(work) for work in own.works if work.ended >= since]
        entries += [
            _Entry("change", change.when, None, change.text)
            for change in changes(own.states, own.works, found)
            if change.when.latest >= since
        ]
        self._entries = sorted(entries, key=lambda entry: entry.start.latest)

        periods = {stored.watched_since: stored.state.wall_time for stored in own.states}
        self._watched = [(max(since, a), b) for a, b in periods.items() if b > max(since, a)]

    def summary(self) -> Iterator[str]:
        """Yield the sentences that come before the table."""
        of_cluster = [
            outage for outage in self._outages if outage.subject.kind in (Kind.CLUSTER, Kind.WRITES)
        ]
        of_members = [outage for outage in self._outages if outage.subject.kind is Kind.MEMBER]
        if of_cluster:
            lengths = "; ".join(map(_brief, of_cluster[:_MAX_PERIODS]))
            more = "; and more" if len(of_cluster) > _MAX_PERIODS else ""
            yield f"{plural(len(of_cluster), 'outage')} of the cluster: {lengths}{more}"
        else:
            yield "no outage of the cluster was seen"
        if of_members:
            yield f"{plural(len(of_members), 'outage')} of individual members, planned or not"

        yield self._coverage()
        if self._own.since > self._since:
            began = format_utc(self._own.since)
            yield f"this cluster's records begin at {began}. Those of any earlier cluster here are left out"

    def _coverage(self) -> str:
        if not self._watched:
            return "no console or etcdtui record was watching, so outages may be missing"

        unwatched = self._now - self._since - sum(b - a for a, b in self._watched)
        if unwatched <= PRECISION:
            return "the cluster was watched all the time"
        periods = [
            f"from {self._clock(a)} to {'now' if b == self._now else self._clock(b)}"
            for a, b in self._watched
        ]
        if len(periods) > _MAX_PERIODS:
            periods = [f"for {duration(sum(b - a for a, b in self._watched))}, in {len(periods)} periods"]
        return f"watched {', '.join(periods)}. At other times, outages may be missing"

    def rows(self) -> list[tuple[str, ...]]:
        """Return the cells below `TITLES`. They are untrusted text."""
        return [
            (
                self._start(entry.start),
                *self._end_and_length(entry),
                entry.text,
                entry.cause,
                "; ".join(entry.done),
            )
            for entry in self._entries
        ]

    def objects(self) -> list[dict[str, Any]]:
        return [
            {
                "kind": entry.kind,
                "start": _observed(entry.start),
                "end": _observed(entry.end),
                "start_between": _bounds(entry.start),
                "end_between": _bounds(entry.end),
                "is_ongoing": entry.outage is not None and entry.outage.last_seen == self._now,
                "text": sanitize(entry.text),
                "cause": sanitize(entry.cause) or None,
                "done": [sanitize(text) for text in entry.done],
            }
            for entry in self._entries
        ]

    def watched_objects(self) -> list[dict[str, str]]:
        return [{"start": format_utc(start), "end": format_utc(end)} for start, end in self._watched]

    def _outage_entry(self, outage: Outage) -> _Entry:
        began = outage.start.latest
        earliest = outage.start.earliest
        ended = outage.end.latest if outage.end else math.inf

        # A plan that has only found the outage did not cause it.
        works = self._own.works
        if outage.is_planned:
            origins = [work for work in works if work.covers(began)]
        else:
            origins = [work for work in works if earliest and work.began <= earliest and began <= work.ended]
        reasons = [f"{'planned:' if outage.is_planned else 'began during'} {w.title}" for w in origins[-1:]]
        if not origins or any(cause.depth is not Depth.SYMPTOM for cause in outage.causes):
            reasons += _causes(outage)

        last = min(ended, outage.until + PRECISION)
        during = (work for work in self._own.works if work.began <= last and work.ended >= began)
        done = [_done(work) for work in during if work not in origins[-1:]]
        if outage.was_removed:
            done.append("it was removed from the cluster")

        cause = "; ".join(reasons) or "not recorded"
        if not done and not origins:
            done.append("nothing with etcdtui")
        kind = f"{outage.subject.kind}-outage"
        return _Entry(kind, outage.start, outage.end, _headline(outage), cause, tuple(done), outage)

    def _end_and_length(self, entry: _Entry) -> tuple[str, str]:
        outage = entry.outage
        if outage is None:
            end = entry.end
            return (self._clock(end.latest), _seconds(end.latest - entry.start.latest)) if end else ("", "")

        if outage.end is not None:
            return self._when(outage.end), _length(outage)
        if outage.last_seen == self._now:
            return "ongoing", _length(outage)
        return f"not observed: after {self._clock(outage.last_seen)}", _length(outage)

    def _start(self, when: When) -> str:
        return (
            time.strftime(_DATE_AND_TIME, time.gmtime(when.latest)) if when.is_observed else self._when(when)
        )

    def _when(self, when: When) -> str:
        if when.is_observed:
            return self._clock(when.latest)
        if when.earliest is None:
            return f"not observed: before {self._clock(when.latest)}"
        return f"not observed: between {self._clock(when.earliest)} and {self._clock(when.latest)}"

    def _clock(self, moment: float) -> str:
        """The date is left out on the day of the report."""
        is_today = time.gmtime(moment)[:3] == time.gmtime(self._now)[:3]
        return time.strftime("%H:%M:%S" if is_today else _DATE_AND_TIME, time.gmtime(moment))


def _headline(outage: Outage) -> str:
    name = outage.subject.name
    match outage.subject.kind:
        case Kind.CLUSTER:
            down = f" ({name_list(outage.members)} down)" if outage.members else ""
            return f"OUTAGE: the cluster had no quorum{down}"
        case Kind.WRITES:
            return f"OUTAGE: the cluster refused writes (alarm {name})"
        case Kind.MEMBER:
            return f"member {name} was out of service"
        case Kind.CONTACT:
            return "no member could be reached: the cluster or our connection to it was down"


def _causes(outage: Outage) -> list[str]:
    causes = outage.causes
    texts = [sanitize(cause.text, _MAX_TEXT) for cause in causes]
    if causes and causes[0].depth is Depth.SYMPTOM:
        return [f"not known ({'; '.join(texts)})"]
    return texts


def _brief(outage: Outage) -> str:
    text = "one of unknown length" if outage.known_seconds is None else _length(outage)
    return f"{text} (planned)" if outage.is_planned else text


def _length(outage: Outage) -> str:
    if (seconds := outage.known_seconds) is None:
        return "unknown"

    text = _seconds(seconds) if outage.is_exact else f"at least {duration(seconds)}"
    if outage.unwatched:
        text += f", if it lasted through the {_seconds(outage.unwatched)} that nobody watched"
    return text


def _seconds(seconds: float) -> str:
    return duration(round(seconds)) if seconds >= 1 else "under 1s"


def _work_entry(work: Work) -> _Entry:
    outcome = f"{work.outcome}: {sanitize(work.result, _MAX_TEXT)}" if work.result else work.outcome
    start = When(work.began, work.began)
    return _Entry("plan", start, When(work.ended, work.ended), work.title, f"run by {work.who}", (outcome,))


def _done(work: Work) -> str:
    return work.title if work.is_done else f"{work.title} ({work.outcome})"


def _observed(when: When | None) -> str | None:
    return format_utc(when.latest) if when is not None and when.is_observed else None


def _bounds(when: When | None) -> list[str | None] | None:
    if when is None or when.is_observed:
        return None
    return [None if when.earliest is None else format_utc(when.earliest), format_utc(when.latest)]
