"""The list of gRPC methods with their rate, errors and latency. It follows the cluster's state."""

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.grpc_causes import meaning_of
from etcdtui.model.monitoring.traffic import Held, Traffic
from etcdtui.model.text import duration, sanitize
from etcdtui.model.views.charts import seconds
from etcdtui.ui.rendering.spans import Line, Span
from etcdtui.ui.screens.lists.base import ListColumn, ListScreen


class Method(NamedTuple):
    """One method on all members."""

    name: str
    periods: Mapping[str, Sequence[Traffic]]
    """`Measures.traffic` without this console's calls, by the name of the member."""
    our_rate: float

    def errors(self, period: int = 0) -> Counter[str]:
        return sum(
            (Counter(traffic[period].errors(self.name)) for traffic in self.periods.values()), Counter()
        )

    def calls(self, period: int = 0) -> int:
        return sum(traffic[period].calls(self.name).count for traffic in self.periods.values())

    @property
    def rates(self) -> dict[str, float]:
        return {
            name: traffic[0].rate(traffic[0].calls(self.name).count) for name, traffic in self.periods.items()
        }

    @property
    def rate(self) -> float:
        return sum(self.rates.values())

    @property
    def failed_share(self) -> float:
        return self.errors().total() / max(1, self.calls())

    @property
    def open(self) -> int:
        return sum(traffic[0].calls(self.name).open for traffic in self.periods.values())

    @property
    def latency(self) -> tuple[float, bool]:
        """The mean latency of the slowest member, or 0, and `Calls.is_apply_time`."""
        calls = (traffic[0].calls(self.name) for traffic in self.periods.values())
        return max(
            ((method_calls.latency or 0.0, method_calls.is_apply_time) for method_calls in calls),
            default=(0.0, False),
        )


def _rate(value: float) -> str:
    return f"{value:,.0f}/s" if value >= 10 or not value else f"{value:.2g}/s"


def _count(kind: Held, count: int) -> str:
    return f"1 {kind.removesuffix('s')}" if count == 1 else f"{count:,} {kind}"


def _latency(method: Method) -> str:
    mean, is_apply_time = method.latency
    if not mean:
        return "-"
    return f"≥ {seconds(mean)}" if is_apply_time else seconds(mean)


def _codes(errors: Counter[str]) -> str:
    return ", ".join(f"{count:,} {code}" for code, count in errors.most_common())


def _tone(method: Method) -> str:
    return "bad" if method.errors() else "" if method.calls() or method.open else "dim"


_COLUMNS: tuple[ListColumn[Method], ...] = (
    ListColumn("method", "method", 12, lambda m: m.name, tone=_tone),
    ListColumn("rate", "rate", 7, lambda m: _rate(m.rate), order=lambda m: m.rate, right=True),
    ListColumn("failed", "failed", 6, lambda m: f"{m.failed_share:.0%}" if m.errors() else "-",
               order=lambda m: m.failed_share, tone=_tone, right=True),
    ListColumn("latency", "latency", 8, _latency, order=lambda m: m.latency, right=True),
    ListColumn("open", "open", 4, lambda m: f"{m.open:,}", order=lambda m: m.open, right=True),
    ListColumn("total", "since start", 11, lambda m: f"{m.calls(-1):,}",
               order=lambda m: m.calls(-1), right=True, rank=1),
    ListColumn("ours", "etcdtui", 7, lambda m: _rate(m.our_rate) if m.our_rate else "-",
               order=lambda m: m.our_rate, tone=lambda _: "dim", right=True),
    ListColumn("errors", "errors", 12, lambda m: _codes(m.errors()), tone=_tone),
)  # fmt: skip


class RequestsScreen(ListScreen[Method, None]):
    """Lists the methods that clients have called. Failing methods come first, then the most frequent."""

    TITLE_TEXT = "Requests"
    EMPTY_TEXT = "No requests were measured yet: the rates need two polls of the members' metrics"

    def columns(self) -> Sequence[ListColumn[Method]]:
        return _COLUMNS

    def action_reload(self) -> None:
        self._show(self.session.state())

    def update_state(self, state: ClusterState) -> None:
        if self.query("#sheet-hint"):
            self._show(state)

    def _show(self, state: ClusterState) -> None:
        periods = {
            row.name: measures.traffic
            for row in state.rows
            if (row.reading.answered or row.reading.is_slow) and row.endpoint not in state.metrics_errors
            if (measures := state.measures.get(row.endpoint)) and len(measures.traffic) > 1
        }
        notes: list[Line] = []
        if periods:
            length = duration(max(1.0, *(traffic[0].seconds for traffic in periods.values())))
            held = {kind: [traffic[-1].held.get(kind, 0) for traffic in periods.values()] for kind in Held}
            # Every member has all leases.
            counts = (
                _count(kind, max(0, *per_member) if kind is Held.LEASES else sum(per_member))
                for kind, per_member in held.items()
            )
            notes.append((Span(f"Last {length}. Open: {', '.join(counts)} and files", "dim"),))
            notes.append((Span("The calls of this console count only in the column etcdtui.", "dim"),))
        if missing := [row.name for row in state.rows if row.name not in periods]:
            notes.append(
                (Span(f"Not included, without metrics: {sanitize(', '.join(missing), 200)}", "warn"),)
            )
        others = {member: [period.of_others() for period in traffic] for member, traffic in periods.items()}

        def our_rate(method: str) -> float:
            return sum(
                recent.rate(sum(recent.calls(method).ours.values())) for recent, *_ in periods.values()
            )

        methods = [
            Method(name, others, our_rate(name))
            for name in {name for traffic in periods.values() for name in traffic[-1].methods}
        ]
        self.notes = notes
        self.show_items(sorted(methods, key=lambda method: (not method.errors(), -method.rate, method.name)))

    def key_of(self, item: Method) -> str:
        return item.name

    def details(self, item: Method) -> Sequence[tuple[str, str]]:
        latency = "The mean of the slowest member. With ≥, only the time to apply it."
        return [
            *((code, meaning_of(item.name, code)) for code, _ in item.errors().most_common(2)),
            ("by member", ", ".join(f"{name} {_rate(rate)}" for name, rate in item.rates.items())),
            ("errors since start", _codes(item.errors(-1)) or "none"),
            ("latency", latency if item.latency[0] else "Measured only with --metrics=extensive, if at all."),
        ]
