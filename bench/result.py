"""Writes the results of one run to bench/results.json and into docs/measurements.md."""

from __future__ import annotations

import json
import os
import platform
import statistics
from dataclasses import asdict, dataclass, field
from datetime import UTC, datetime
from pathlib import Path

import psutil

from bench.measure import Row
from tests.support.tools import release

RESULTS = Path(__file__).with_name("results.json")
PAGE = Path(__file__).parents[1] / "docs/measurements.md"
BEGIN, END = "<!-- make bench: begin -->", "<!-- make bench: end -->"
"""The text of the page between these lines is generated."""
_HEADER = "| work | peer | etcdtui | peer's result | ratio | goal | met | rounds |\n" + "|---" * 8 + "|"


def _describe_machine() -> str:
    lines = Path("/proc/cpuinfo").read_text().splitlines()
    models = (line.partition(":")[2].strip() for line in lines if line.startswith("model name"))
    return (
        f"{os.cpu_count()} cores ({next(models, platform.machine())}), "
        f"{psutil.virtual_memory().total / 2**30:.0f} GiB of memory, {platform.system()}, "
        f"Python {platform.python_version()}, etcd {release()}"
    )


@dataclass
class Run:
    """The results of one run, and the conditions under which they were measured."""

    date: str = field(default_factory=lambda: f"{datetime.now(UTC):%Y-%m-%d}")
    machine: str = field(default_factory=_describe_machine)
    seconds: float = 0
    loads: list[float] = field(default_factory=lambda: [os.getloadavg()[0]])
    """The one-minute load average before the run and after each row."""
    topics: dict[str, list[Row]] = field(default_factory=dict)
    skipped: dict[str, str] = field(default_factory=dict)
    """The reason for each part that was not measured, or not completely."""


def save(run: Run) -> None:
    """Replace all earlier results."""
    RESULTS.write_text(json.dumps(asdict(run), indent=2) + "\n")
    before, _, rest = PAGE.read_text().partition(BEGIN)
    PAGE.write_text(f"{before}{BEGIN}\n\n{_render(run)}\n\n{END}{rest.partition(END)[2]}")


def _render(run: Run) -> str:
    blocks = [
        f"- Run: {run.date}, {run.seconds / 60:.1f} minutes.\n- Machine: {run.machine}.\n"
        f"- Load average: {run.loads[0]:.1f} before the run. During the run, including its own load, "
        f"the median was {statistics.median(run.loads):.1f} and the maximum {max(run.loads):.1f}."
        + "".join(f"\n- The part `{name}` is incomplete: {reason}." for name, reason in run.skipped.items())
    ]
    for topic, rows in run.topics.items():
        blocks += [f"## {topic}", "\n".join([_HEADER, *map(table_line, rows)])]
    return "\n\n".join(blocks)


def table_line(row: Row) -> str:
    """Return a row as a line of a Markdown table."""
    figures = (f"{_round(figure)} {row.unit}" for figure in (row.ours, row.peer))
    verdict = (_round(row.ratio), f"≤ {row.goal:g}", "yes" if row.is_met else "**no**", str(row.rounds))
    return f"| {' | '.join((row.work, row.peer_name, *figures, *verdict))} |"


def _round(figure: float) -> str:
    return f"{figure:,.0f}" if figure >= 100 else f"{figure:.3g}"
