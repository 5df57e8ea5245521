"""The member metrics that are recorded over time and drawn as charts."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from etcdtui.model.monitoring.measures import Measures
from etcdtui.model.text import si_bytes


def seconds(value: float) -> str:
    """Format a duration, e.g. ``4 ms`` or ``1.2 s``."""
    return f"{value * 1000:.3g} ms" if value < 1 else f"{value:.3g} s"


def _size(value: float) -> str:
    return si_bytes(round(value))


def _round_trip(measures: Measures) -> float | None:
    return max(measures.round_trips.values(), default=None)


@dataclass(frozen=True, slots=True)
class Chart:
    """The definition of one member metric's chart."""

    key: str
    """The metric's name in the history."""
    title: str
    value: Callable[[Measures], float | None]
    text: Callable[[float], str]
    trifle: float
    """Changes up to this amount, or up to 10 % of the value, are not shown."""
    exact: bool = False
    """Whether every change is shown, because the table next to the charts shows the same value."""

    def is_significant_change(self, old: float | None, new: float | None) -> bool:
        """Return whether the difference between two values is large enough to show."""
        if old is None or new is None:
            return old is not new
        if self.exact:
            return self.text(old) != self.text(new)
        return abs(new - old) > max(self.trifle, old / 10)


CHARTS: tuple[Chart, ...] = (
    Chart("fsync", "disk fsync p99", lambda m: m.fsync, seconds, 0.002),
    Chart("db_commit", "db commit p99", lambda m: m.commit, seconds, 0.002),
    Chart("round_trip", "peer round trip", _round_trip, seconds, 0.002),
    Chart("proposals", "proposals", lambda m: m.proposals, lambda value: f"{value:.3g}/s", 1),
    Chart("size", "database", lambda m: m.size, _size, 0, exact=True),
    Chart("memory", "memory", lambda m: m.memory, _size, 1e7),
    Chart("received", "from clients", lambda m: m.received, lambda value: f"{_size(value)}/s", 1e3),
    Chart("watchers", "watchers", lambda m: m.watchers, lambda value: f"{value:.0f}", 0),
)
"""All charts, most important first."""

Values = Sequence[float | None]
"""Evenly spaced samples of a metric, oldest first. None marks a missing sample."""


def latest(values: Values) -> float | None:
    return next((value for value in reversed(values) if value is not None), None)


def steady(chart: Chart, values: Values) -> Values:
    """Suppress small changes in the values, so that the chart does not flicker."""
    out: list[float | None] = []
    shown: float | None = None
    for value in values:
        if value is not None and chart.is_significant_change(shown, value):
            shown = value
        out.append(None if value is None else shown)
    return out


_BARS = "▁▂▃▄▅▆▇█"


def sparkline(values: Values) -> str:
    """Return one bar character per value, scaled from 0 to the maximum. Missing values are blank."""
    top = max((value for value in values if value is not None), default=0.0)
    return "".join(
        " " if value is None else _BARS[min(7, int(value * 8 / top))] if top > 0 else _BARS[0]
        for value in values
    )
