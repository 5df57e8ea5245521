"""Chart rendering: constant values, limit markers, the time axis and stale values."""

from etcdtui.model.views.charts import CHARTS, Values
from etcdtui.ui.screens.charts import chart_lines, compact_chart, fit_to_data, plot

BLANK = "⠀"


def test_constant_value_is_drawn_as_a_flat_line() -> None:
    assert compact_chart([5.0, None, 5.0]) == "─ ─"
    assert compact_chart([5e7, 6e7]) == "──" and compact_chart([0.0, 0.0]) == "──"
    assert compact_chart([0.0, 8.0]) == "▁█"
    lines = plot([5e7] * 20, 4)
    assert [line for line in lines if line.strip(BLANK)] == ["⣀" * 10]


def test_limit_is_drawn_only_when_values_are_near_it() -> None:
    near, far = plot([0.004] * 20, 4, 0.01), plot([0.0001] * 20, 4, 0.01)
    assert any("┄" in line for line in near)
    assert not any("┄" in line for line in far)


def test_charts_show_a_time_axis_and_the_age_of_stale_values() -> None:
    charts: dict[str, Values] = {chart.key: [None] * 100 for chart in CHARTS}
    charts["memory"] = [5e7] * 50 + [None] * 50
    charts["size"] = [1e9] * 100
    lines = chart_lines(charts, 120, 3, 1_700_000_000.0, 3600, quota=2_000_000_000)
    texts = ["".join(span.text for span in line) for line in lines]
    head = next(line for line, text in zip(lines, texts, strict=True) if "memory: 50 MB, 30m" in text)
    assert any(span.tone == "dim" and "memory" in span.text for span in head)
    drawn = lines[lines.index(head) + 1 : lines.index(head) + 4]
    assert [span.tone for line in drawn for span in line if span.tone] == ["ok", "dim"] * 3
    assert "quota 2.0 GB · highest 1.0 GB" in texts[lines.index(head)]
    assert any("┄" in line[0].text for line in drawn)
    assert texts[-1].count(" ─") == 2 and texts[-1].count(":") == 4


def test_short_history_fills_the_whole_width() -> None:
    def read(seconds: float, count: int) -> dict[str, Values]:
        ages = [(count - 1 - n) * seconds / count for n in range(count)]
        return {"memory": [age if age < 60 else None for age in ages]}

    charts, covered = fit_to_data(read, 3600, 72)
    assert covered == 60 and len(charts["memory"]) == 72
    assert list(dict.fromkeys(charts["memory"])) == list(range(55, -1, -5))
    assert fit_to_data(lambda _, count: {"memory": [None] * count}, 900, 60) == ({"memory": [None] * 60}, 900)


def test_only_values_above_the_limit_have_the_warning_color() -> None:
    charts: dict[str, Values] = {chart.key: [None] * 100 for chart in CHARTS}
    charts["fsync"] = [0.002] * 60 + [0.2] * 40
    head, _, body, *_ = chart_lines(charts, 102, 3, 1_700_000_000.0, 3600)
    assert head[0].tone == "warn"
    assert [(len(span.text), span.tone) for span in body[:2]] == [(30, "ok"), (20, "warn")]


def test_titles_are_whole_at_80_columns() -> None:
    charts: dict[str, Values] = {chart.key: [0.00343] * 74 for chart in CHARTS}
    lines = ["".join(span.text for span in line) for line in chart_lines(charts, 76, 2, 1_700_000_000.0, 900)]
    assert "db commit p99: 3.43 ms" in lines[0] and "limit 25 ms · highest 3.43 ms" in lines[1]
    assert all(len(line) <= 76 and "…" not in line for line in lines)
