"""Charts of a member's metrics over time."""

import math
import time
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from functools import partial
from itertools import groupby
from statistics import median
from typing import NamedTuple

from textual.binding import Binding

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.text import duration, sanitize
from etcdtui.model.views.charts import CHARTS, Chart, Values, latest, sparkline, steady
from etcdtui.runtime.monitoring.history import History
from etcdtui.runtime.session import Session
from etcdtui.ui.console import AboutMember, Console
from etcdtui.ui.rendering.spans import Line, Span, fitted, spread, width_of
from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.threads import load, run

LIMITS = {"fsync": 0.01, "db_commit": 0.025}
"""Latency thresholds in seconds, by chart key. Above them, etcd's documentation calls a disk too slow."""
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


def plot(values: Values, height: int, limit: float = 0.0, *, highest: float = 0.0) -> list[str]:
    """Return a line chart that is `height` lines tall, with two values per character.

    Args:
        limit: value to draw as a dotted line, or 0 for none.
        highest: the value that the scale must reach, to share it with other charts.
    """
    highest = max((highest, *(v for v in values if v is not None)))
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


PERIODS = {900.0: "15 minutes", 3600.0: "hour", 21_600.0: "6 hours", 86_400.0: "day"}
"""Selectable chart periods in seconds, with their labels."""
PROMETHEUS_PERIODS = {604_800.0: "week", 2_419_200.0: "4 weeks"}
"""Additional periods if the metrics come from Prometheus."""
_LOWER_BARS = str.maketrans("▃▄▅▆▇█", "▂▃▄▄▅▆")
"""A bar of full height would merge with the chart above it."""
_TITLE_WIDTH = 16
_VALUE_WIDTH = 9
_INTERVAL = 5.0
"""Interval in seconds for reloading the history."""
_STALE_AGE = 45.0
"""Age in seconds after which a member's latest values are marked as stale."""
_MAX_AGE = 60.0
"""Maximum time in seconds between redraws of the main screen's charts, even if little has changed."""


def _text(chart: Chart, value: float | None) -> str:
    return "-" if value is None else chart.text(value)


def _exceeds(values: Values, limit: float) -> bool:
    return bool(limit) and any(value is not None and value > limit for value in values)


def _colored(drawing: str, values: Values, limit: float, tone: str) -> Line:
    """Return a line of a chart, in the warning color wherever the values exceed the limit."""
    per_cell = max(1, len(values) // max(1, len(drawing)))
    runs = groupby(enumerate(drawing), lambda cell: _exceeds(values[cell[0] * per_cell :][:per_cell], limit))
    return tuple(Span("".join(char for _, char in cells), "warn" if over else tone) for over, cells in runs)


def _sparkline_width(width: int) -> int:
    return max(1, width // 2 - _TITLE_WIDTH - _VALUE_WIDTH - 3)


def _period_label(label: str, seconds: float, covered: float, until: float) -> str:
    """Return ``last hour``, or the time of the oldest sample if the history is shorter than the period."""
    if covered >= seconds * 0.9:
        return f"last {label}"
    return time.strftime(
        "since %H:%M" if covered < 86_400 else "since %d %b", time.localtime(until - covered)
    )


def strip_lines(
    charts: Mapping[str, Values], now: Mapping[str, float | None], width: int, *, old: bool = False
) -> list[Line]:
    """Return the main screen's charts in two columns, each with a title, sparkline and latest value.

    Args:
        old: True if the member's latest values are stale. Only their history is shown then.
    """
    room = _sparkline_width(width)
    cells = []
    for chart in CHARTS:
        values, (limit, _) = steady(chart, charts[chart.key][-room:]), limit_of(chart, None)
        bars = compact_chart(values).translate(_LOWER_BARS).ljust(room)
        line = _colored(bars, values, 0 if old else limit, "dim" if old else "ok")
        value = "-" if old else _text(chart, now[chart.key])
        tone = "dim" if old else "warn" if _exceeds([now[chart.key]], limit) else "strong"
        cells.append(
            (Span(f" {chart.title:<{_TITLE_WIDTH}}", "dim"), *line, Span(f" {value:<{_VALUE_WIDTH}} ", tone))
        )
    half = len(cells) // 2
    return [(*one, *other) for one, other in zip(cells[:half], cells[half:], strict=True)]


class _Subject(NamedTuple):
    """Identifies a drawing of the charts."""

    row: str
    at: float | None
    """None for the live view."""
    width: int
    is_silent: bool


def _is_silent(row: EndpointRow) -> bool:
    """Return whether a member does not respond, so that even its recent metrics are outdated."""
    return not (row.reading.answered or row.is_pending)


class ChartStrip:
    """The selected member's charts on the main screen. They are only redrawn after significant changes."""

    def __init__(self, app: Console, session: Session, history: History) -> None:
        self._app = app
        self._session = session
        self._history = history
        self._read: tuple[_Subject | None, float] = (None, 0.0)
        """The subject and time of the last history query."""
        self._drawn: tuple[_Subject | None, float] = (None, 0.0)
        """The subject and time of the last redraw."""
        self._shown: dict[str, float | None] = {}
        """The latest values, as displayed."""

    def update(self, at: float | None) -> None:
        """Reload the history up to the time `at` (None for now), if a reload is due."""
        app = self._app
        row = self._app.main.selected
        if row is None:
            return
        subject = _Subject(row.key, at, app.size.width, _is_silent(row))
        now = time.monotonic()
        width = app.size.width
        if subject == self._read[0] and now - self._read[1] < _INTERVAL:
            return
        self._read = (subject, now)
        until = at or time.time()
        read = partial(self._history.charts, row.key, until)
        run(app, app.session.tasks, lambda: fit_to_data(read, min(PERIODS), _sparkline_width(width)),
            lambda data: self._show(*data, row, subject),
            # The history reports its errors itself.
            lambda _: app.main.show_charts("", []))  # fmt: skip

    def _show(
        self, charts: Mapping[str, Values], covered: float, row: EndpointRow, subject: _Subject
    ) -> None:
        if self._session is not self._app.session or subject != self._read[0]:
            # The user selected another cluster or member while the history was loading.
            return
        current = {chart.key: latest(charts[chart.key]) for chart in CHARTS}
        if subject != self._drawn[0]:
            self._shown = current
        changed = {
            c.key: current[c.key]
            for c in CHARTS
            if c.is_significant_change(self._shown[c.key], current[c.key])
        }
        if subject == self._drawn[0] and not changed and time.monotonic() - self._drawn[1] < _MAX_AGE:
            return
        self._drawn = (subject, time.monotonic())
        self._shown |= changed
        known = any(value is not None for value in current.values())
        age = min(age_of(values, covered) for values in charts.values())
        last = f"{duration(age)} ago" if known and age > _STALE_AGE else ""
        period = _period_label(PERIODS[min(PERIODS)], min(PERIODS), covered, subject.at or time.time())
        title = f"Metrics of {sanitize(row.name, 40)}, {last or period}"
        if subject.is_silent:
            title += " (not responding)"

        # Keep the pane visible while empty, so that the layout does not shift when the first values arrive.
        lines: list[Line] = [(Span(" No metrics" if subject.is_silent else " No metrics yet", "dim"),)]
        if known:
            lines = strip_lines(charts, self._shown, subject.width, old=bool(last) or subject.is_silent)
        self._app.main.show_charts(title, lines)


def _heading(
    chart: Chart, values: Values, seconds: float, quota: int | None, is_silent: bool
) -> tuple[Span, Span]:
    """Return a chart's title with the latest value, dimmed if that is stale, and its limit and peak."""
    highest = max((value for value in values if value is not None), default=None)
    if highest is None:
        return Span(f"{chart.title}: -", "strong"), Span("")
    age, (limit, limit_label) = age_of(values, seconds), limit_of(chart, quota)
    ago = f", {duration(age)} ago" if is_silent or age > max(_STALE_AGE, seconds / 50) else ""
    tone = "dim" if ago else "warn" if _exceeds([latest(values)], limit) else "strong"
    facts = " · ".join(filter(None, (limit_label, f"highest {chart.text(highest)}")))
    return Span(f"{chart.title}: {_text(chart, latest(values))}{ago}", tone), Span(facts, "dim")


def chart_lines(
    charts: Mapping[str, Values],
    width: int,
    height: int,
    until: float,
    seconds: float,
    quota: int | None = None,
    *,
    is_silent: bool = False,
) -> list[Line]:
    """Return large charts in two columns, each with its latest and highest value, and a time axis.

    Args:
        until: end of the time range, as Unix time.
        seconds: length of the time range.
        quota: the backend quota in bytes, or None if unknown.
    """
    column = width // 2 - 1
    heads = [_heading(chart, charts[chart.key], seconds, quota, is_silent) for chart in CHARTS]
    is_narrow = any(width_of(head) + 2 > column for head in heads)
    blocks = []
    for chart, (title, facts) in zip(CHARTS, heads, strict=True):
        values, (limit, _), is_stale = charts[chart.key], limit_of(chart, quota), title.tone == "dim"
        block: list[Line] = [(title,), (facts,)] if is_narrow else [spread((title,), (facts,), column)]
        drawing = plot(values, max(2, height - is_narrow), limit)
        tone = "dim" if is_stale else "ok"
        blocks.append(block + [_colored(row, values, 0 if is_stale else limit, tone) for row in drawing])
    lines = [
        (*spread(one, (), column), Span("  "), *fitted(other, column))
        for left, right in zip(blocks[::2], blocks[1::2], strict=True)
        for one, other in zip(left, right, strict=True)
    ]
    form = "%H:%M:%S" if seconds < 600 else "%H:%M" if seconds <= 90_000 else "%d %b"
    start, end = (time.strftime(form, time.localtime(at)) for at in (until - seconds, until))
    scale = axis(start, end, column)
    return [*lines, (Span(f"{scale}  {scale}", "dim"),)]


def _odd_ones(chart: Chart, values: Sequence[float | None]) -> set[int]:
    """Return the positions of the values that are more than twice the median of the other members."""
    odd = set()
    for place, value in enumerate(values):
        others = [other for n, other in enumerate(values) if n != place and other is not None]
        if value is not None and others and value > 2 * median(others) + chart.trifle:
            odd.add(place)
    return odd


def comparison_lines(
    members: Sequence[tuple[str, Mapping[str, Values]]],
    width: int,
    height: int,
    seconds: float,
    silent: Collection[str] = (),
) -> list[Line]:
    """Return a row for each metric and a column for each member. The charts of a row have the same scale.

    Args:
        members: the name and the charts of each member.
        height: the lines of one chart.
        silent: the names of the members that do not respond.
    """
    column = _column_width(width, len(members))

    def row(title: str, cells: Iterable[Span]) -> Line:
        padded = (span for cell in cells for span in spread(fitted((cell,), column - 1), (), column))
        return (Span(f"{title:<{_TITLE_WIDTH}}", "dim"), *padded)

    lines = [row("", (Span(sanitize(name, 40), "title") for name, _ in members))]
    for chart in CHARTS:
        series = [charts.get(chart.key, ()) for _, charts in members]
        now: list[float | None] = []
        for (name, _), values in zip(members, series, strict=True):
            is_stale = name in silent or age_of(values, seconds) > max(_STALE_AGE, seconds / 50)
            now.append(None if is_stale else latest(values))

        odd = _odd_ones(chart, now)
        tones = ["warn" if n in odd else "dim" if value is None else "ok" for n, value in enumerate(now)]
        texts = (("▲" if n in odd else "") + _text(chart, value) for n, value in enumerate(now))
        # A narrow column has no room for the space before a unit.
        texts = (text if len(text) < column else text.replace(" ", "") for text in texts)
        lines.append(
            row(chart.title, (Span(t, "warn" if n in odd else "strong") for n, t in enumerate(texts)))
        )
        top = max((value for values in series for value in values if value is not None), default=0.0)
        plots = (plot(values, height, highest=top) for values in series)
        lines += (row("", map(Span, drawings, tones, strict=True)) for drawings in zip(*plots, strict=True))
    return lines


def _column_width(width: int, count: int) -> int:
    return max(4, (width - _TITLE_WIDTH) // count)


class ChartsScreen(Panel[None], AboutMember):
    """Shows the charts of one member, or of all members side by side.

    Args:
        at: end of the time range as Unix time, or None for now.
    """

    DEFAULT_CSS = "ChartsScreen.-tall #panel { min-height: 84%; }"
    BINDINGS = [  # noqa: RUF012
        Binding("plus,equals_sign", "period(-1)", show=False),
        Binding("minus", "period(1)", show=False),
        Binding("right,l,n", "member(1)", show=False),
        Binding("left,h,N", "member(-1)", show=False),
        Binding("a", "all", show=False),
        Binding("m", "close", show=False),
    ]

    def __init__(
        self, session: Session, rows: Sequence[EndpointRow], row: EndpointRow, at: float | None
    ) -> None:
        super().__init__("Metrics", "+ -: period · a: all members or one · ← →: member · Esc: close")
        self.add_class("-tall")
        self._session = session
        self._periods = PERIODS | (PROMETHEUS_PERIODS if session.prometheus else {})
        self._rows = rows
        self._row = row
        self.row_key = row.key
        self._at = at
        self._period = 0
        self._shows_all = False
        self._read_at = 0.0

    def on_mount(self) -> None:
        self._read()

    def update_state(self, state: ClusterState) -> None:
        """Reload the history if a reload is due."""
        if self._at is None and time.monotonic() - self._read_at > _INTERVAL:
            self._rows = [state.row_by_key(row.key) or row for row in self._rows]
            self._row = state.row_by_key(self.row_key) or self._row
            self._read()

    def action_period(self, by: int) -> None:
        self._period = min(max(0, self._period + by), len(self._periods) - 1)
        self._read()

    def action_member(self, by: int) -> None:
        keys = [row.key for row in self._rows]
        self._row = self._rows[(keys.index(self.row_key) + by) % len(keys)]
        self.row_key = self._row.key
        self._shows_all = False
        self._read()

    def action_all(self) -> None:
        self._shows_all = not self._shows_all
        self._read()

    def _read_all(self, width: int, until: float, seconds: float) -> None:
        rows = self._rows
        count = 2 * (_column_width(width, len(self._rows)) - 1)

        def read(period: float, buckets: int) -> dict[str, Values]:
            charts = ((n, self._session.charts(row, until, period, buckets)) for n, row in enumerate(rows))
            return {f"{n} {key}": values for n, series in charts for key, values in series.items()}

        def show(data: tuple[Mapping[str, Values], float]) -> None:
            if not self._shows_all:
                return
            charts, covered = data
            members = [
                (row.name, {chart.key: charts.get(f"{n} {chart.key}", ()) for chart in CHARTS})
                for n, row in enumerate(rows)
            ]
            period = _period_label(self._periods[seconds], seconds, covered, until)
            self.heading((Span("Metrics of all members  ", "title"), Span(f"{period} · ▲ stands out", "dim")))
            height = max(1, (self.size.height * 4 // 5 - 4) // len(CHARTS) - 1)
            silent = [row.name for row in rows if _is_silent(row)]
            self.show(comparison_lines(members, width, height, covered, silent))

        self._load(lambda: fit_to_data(read, seconds, count), show)

    def _load[T](self, read: Callable[[], T], show: Callable[[T], object]) -> None:
        def failed(error: Exception) -> None:
            self.heading((Span(str(error), "bad"),))

        load(self, self._session.tasks, read, show, failed, subject="reading the metrics")

    def _read(self) -> None:
        self._read_at = time.monotonic()
        width = self.size.width - 4
        row = self._row
        seconds = list(self._periods)[self._period]
        until = time.time() if self._at is None else self._at
        if self._shows_all:
            self._read_all(width, until, seconds)
            return

        def show(data: tuple[Mapping[str, Values], float]) -> None:
            if self._shows_all:
                return
            (charts, covered), label = data, self._periods[seconds]
            period = _period_label(label, seconds, covered, until)
            period = period if label in period else f"last {label}, with data {period}"
            self.heading((Span(f"Metrics of {sanitize(row.name, 40)}  ", "title"), Span(period, "dim")))
            height = max(2, min(6, (self.size.height * 4 // 5 - 4) // (len(CHARTS) // 2) - 1))
            status = row.reading.status
            quota = status.db_size_quota if status is not None else None
            self.show(chart_lines(charts, width, height, until, covered, quota, is_silent=_is_silent(row)))

        count = 2 * max(1, width // 2 - 1)
        read = partial(self._session.charts, row, until)
        self._load(lambda: fit_to_data(read, seconds, count), show)
