"""Draws time series as braille line charts, with an optional marker for a limit."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping, Sequence

from etcdtui.model.views.charts import Chart, Values, sparkline

LIMITS = {"fsync": 0.01, "db_commit": 0.025}
"""Latency thresholds in seconds, by chart key. The etcd documentation considers a disk too slow above them.
"""
_RESOLUTION = 5.0
"""Interval in seconds between recorded samples."""
_HEADROOM = 1.25
"""Top of the y-axis as a multiple of the highest value."""
_LIMIT_VISIBLE_RATIO = 5
"""A limit is drawn only when the values reach a fifth of it. Otherwise the scale would flatten the curve."""
_LEFT, _RIGHT = (0x40, 0x04, 0x02, 0x01), (0x80, 0x20, 0x10, 0x08)
"""Bits of the dots in the left and right columns of a braille character, from bottom to top."""


def fit_to_data(
    read: Callable[[float, int], Mapping[str, Values]], seconds: float, count: int
) -> tuple[dict[str, Values], float]:
    """Return `count` values per chart and the seconds they cover, which start at the oldest sample.

    Args:
        read: returns the last so many seconds of every chart, in so many buckets.
    """

    def trimmed(period: float) -> tuple[dict[str, Values], float]:
        step = _RESOLUTION * math.ceil(period / _RESOLUTION / count)
        buckets = math.ceil(period / step)
        charts = read(buckets * step, buckets)
        known = (n for values in charts.values() for n, value in enumerate(values) if value is not None)
        first = min(known, default=0)
        return {key: values[first:] for key, values in charts.items()}, (buckets - first) * step

    charts, covered = trimmed(seconds)
    if covered < seconds / 2:
        # A shorter period has smaller buckets.
        charts, covered = trimmed(covered)
    stretched: dict[str, Values] = {
        key: [values[n * len(values) // count] for n in range(count)] for key, values in charts.items()
    }
    return stretched, covered


def compact_chart(values: Values) -> str:
    """Return a sparkline, or a flat line if the values barely change and the bars would form a block."""
    known = [value for value in values if value is not None]
    if not known or min(known) < max(known) * 3 / 4:
        return sparkline(values)
    return "".join(" " if value is None else "─" for value in values)


def plot(values: Values, height: int, limit: float = 0.0) -> list[str]:
    """Return a line chart that is `height` lines tall, with two values per character.

    Args:
        limit: value to draw as a dotted line, or 0 for none.
    """
    highest = max((v for v in values if v is not None), default=0.0)
    marked = bool(limit) and highest * _LIMIT_VISIBLE_RATIO >= limit
    top = max(highest * _HEADROOM, limit * 1.1 if marked else 0.0) or 1.0
    dots = height * 4

    def at(value: float) -> int:
        return min(dots - 1, int(value / top * dots))

    cells = [[0] * ((len(values) + 1) // 2) for _ in range(height)]
    before: int | None = None
    for place, value in enumerate(values):
        if value is None:
            before = None
            continue
        now = at(value)
        low, high = sorted((now, now if before is None else before))
        for dot in range(low, high + 1):
            cells[dot // 4][place // 2] |= (_RIGHT if place % 2 else _LEFT)[dot % 4]
        before = now
    mark = at(limit) // 4 if marked else -1
    rows = ["".join(chr(0x2800 + c) if c or n != mark else "┄" for c in row) for n, row in enumerate(cells)]
    return rows[::-1]


def axis(start: str, end: str, width: int) -> str:
    """Return a time axis labeled with its start and end."""
    return f"{start} {'─' * max(0, width - len(start) - len(end) - 2)} {end}"


def limit_of(chart: Chart, quota: int | None) -> tuple[float, str]:
    """Return a chart's limit and its label, or (0, "") if the chart has no limit.

    Args:
        quota: the member's backend quota in bytes, or None if unknown.
    """
    if chart.key == "size" and quota:
        return quota, f"quota {chart.text(quota)}"
    limit = LIMITS.get(chart.key, 0.0)
    return limit, f"limit {chart.text(limit)}" if limit else ""


def age_of(values: Sequence[float | None], seconds: float) -> float:
    """Return the age in seconds of the latest known value. `values` cover the last `seconds` seconds."""
    missing = next((n for n, value in enumerate(reversed(values)) if value is not None), len(values))
    return missing * seconds / max(1, len(values))
