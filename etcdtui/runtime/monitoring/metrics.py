"""Scrapes the metrics of the endpoints and retains the scrapes that are needed to compute rates."""

import time
from collections import Counter
from collections.abc import Mapping
from dataclasses import replace
from email.utils import parsedate_to_datetime

from etcdtui.errors import EtcdtuiError
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.own_errors import with_own_errors
from etcdtui.model.monitoring.measures import Measures
from etcdtui.model.monitoring.metrics import OWN_CALLS, STARTED, Scrape, keep, measure, parse

RETRY_INTERVAL = 60.0
"""Seconds until a failed scrape is retried."""


class MetricsReader:
    """Scrapes endpoints on request, and stores their measures."""

    def __init__(self) -> None:
        self._scrapes: dict[str, tuple[Scrape, ...]] = {}
        self._measures: dict[str, Measures] = {}
        self._counted: dict[str, Counter[tuple[str, ...]]] = {}
        """The last `MetricsResponse.own_calls`, by endpoint."""
        self._due: dict[str, float] = {}
        self._slow = set[str]()
        """The endpoints whose scrape has timed out before."""
        self.errors: dict[str, str] = {}
        """The error of the last scrape, by endpoint."""

    def measures(self) -> Mapping[str, Measures]:
        return dict(self._measures)

    def read(self, url: str, reader: EtcdReader, timeout: float, *, is_silent: bool = False) -> None:
        """Scrape an endpoint unless it has failed recently. A failure is recorded in `errors`.

        Args:
            is_silent: whether its status has timed out. A failure then says nothing about its metrics.
        """
        now = time.monotonic()
        asked = time.time()
        if now < self._due.get(url, 0):
            return
        try:
            published = reader.metrics(timeout * (2 if url in self._slow or is_silent else 1))
            answered = time.time()
            scrape = parse(published.metrics, now)
        except (EtcdtuiError, ValueError) as error:
            # A busy member needs longer, and its metrics matter most. It gets a second, longer attempt.
            is_retried = time.monotonic() - now >= timeout and url not in self._slow
            self._slow |= {url} if is_retried and not is_silent else set()
            if not is_silent:
                self._due[url] = now if is_retried else now + RETRY_INTERVAL
                self.errors[url] = str(error)
            return
        if scrape.families:
            self.errors.pop(url, None)
        else:
            self.errors[url] = "/metrics has no etcd metrics"
        scrape = self._with_own_calls(url, scrape, Counter(dict(published.own_calls.items())))
        self._scrapes[url] = scrapes = keep(self._scrapes.get(url, ()), scrape)
        before = self._measures.get(url)
        measures = measure(scrapes)
        clock = _clock(published.date, asked, answered, before.clock if before is not None else None)
        uptime = asked + clock[0] - measures.started if clock and measures.started else None
        *periods, total = measures.traffic
        age = max(uptime or asked - (measures.started or asked), *(period.seconds for period in periods), 1.0)
        traffic = (*periods, replace(total, seconds=age))
        measures = replace(measures, clock=clock, uptime=uptime, traffic=traffic)
        self._measures[url] = with_own_errors(measures, url, asked)

    def _with_own_calls(self, url: str, scrape: Scrape, counted: Counter[tuple[str, ...]]) -> Scrape:
        """Add our calls to this etcd process. Both the process and the connection can have been replaced."""
        before = self._counted.get(url, Counter())
        self._counted[url] = counted
        calls = counted - before if counted >= before else counted.copy()
        for previous in self._scrapes.get(url, ())[-1:]:
            if previous.value(STARTED) == scrape.value(STARTED):
                calls.update(previous.families[OWN_CALLS])
        return replace(scrape, families={**scrape.families, OWN_CALLS: calls})


def _clock(
    date: str, asked: float, answered: float, before: tuple[float, float] | None
) -> tuple[float, float] | None:
    """Return bounds for how far a member's clock is ahead of ours, or None without a valid Date header.

    The header has a resolution of one second. Scrapes hit different fractions of a second, so intersecting
    their bounds narrows the result.

    Args:
        before: the bounds from earlier scrapes.
    """
    try:
        server_time = parsedate_to_datetime(date).timestamp()
    except ValueError:
        return None
    least = server_time - answered
    most = server_time + 1 - asked
    if before is not None and max(least, before[0]) <= min(most, before[1]):
        return max(least, before[0]), min(most, before[1])
    # This is the first scrape, or one of the clocks was adjusted.
    return least, most
