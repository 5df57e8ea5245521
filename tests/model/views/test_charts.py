"""Charts stay flat while values change only insignificantly."""

import pytest

from etcdtui.model.views.charts import CHARTS, latest, sparkline, steady

MEMORY = next(chart for chart in CHARTS if chart.key == "memory")
MB = 1e6


@pytest.mark.parametrize(
    ("values", "drawn"),
    [([100, 104, 97, 109], "████"), ([10, 15, 4], "███"), ([None, 100, None, 300], " ▃ █"), ([0, 0], "▁▁")],
)
def test_small_differences_are_drawn_flat(values: list[float | None], drawn: str) -> None:
    taken = [None if value is None else value * MB for value in values]
    assert sparkline(steady(MEMORY, taken)) == drawn
    assert latest(taken) == taken[-1]


def test_size_change_is_significant_only_if_the_table_would_show_it() -> None:
    size = next(chart for chart in CHARTS if chart.key == "size")
    assert size.is_significant_change(33_000, 36_000) and not size.is_significant_change(1_300_000, 1_300_400)
