"""Writes the results to bench/results.json and into docs/measurements.md and README.md."""

import json
import os
import platform
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from datetime import UTC, datetime
from pathlib import Path

import psutil

from bench.measure import Row
from tests.support.tools import release

RESULTS = Path(__file__).with_name("results.json")
PAGE = Path(__file__).parents[1] / "docs/measurements.md"
README = Path(__file__).parents[1] / "README.md"
BEGIN, END = "<!-- make bench: begin -->", "<!-- make bench: end -->"
"""The text between these lines is generated, in both files."""
_HEADER = "| work | peer | etcdtui | peer's result | ratio | goal | met | rounds |\n" + "|---" * 8 + "|"
HEADLINES = {
    "a killed leader is shown as down": ("See that the leader was killed", ", with `watch -n 1`"),
    "`etcdtui status`, 1 of 5 members down": (
        "Get the status while 1 of 5 members is down",
        ", its default timeout",
    ),
    "list the folders above 200,000 keys": ("List the folders above 200,000 keys", ""),
}
"""The rows that the README shows, by `Row.work`: the task's name there, and a remark on the peer's figure."""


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
    """The results of one run, and its conditions. Of these, the page shows only the machine."""

    date: str = field(default_factory=lambda: f"{datetime.now(UTC):%Y-%m-%d}")
    machine: str = field(default_factory=_describe_machine)
    seconds: float = 0
    loads: list[float] = field(default_factory=lambda: [os.getloadavg()[0]])
    """The one-minute load average before the run and after each row."""
    parts: dict[str, list[Row]] = field(default_factory=dict)
    skipped: dict[str, str] = field(default_factory=dict)
    """The reason for each part that was not measured, or not completely."""


def load() -> list[Run]:
    """Return the saved runs, oldest first."""
    runs = json.loads(RESULTS.read_text())["runs"] if RESULTS.exists() else []
    for run in runs:
        run["parts"] = {name: [Row(**row) for row in rows] for name, rows in run["parts"].items()}
    return [Run(**run) for run in runs]


def save(runs: Sequence[Run], topics: Mapping[str, str]) -> None:
    """Replace the saved results. The parts of the last run replace those of the earlier runs.

    Args:
        topics: the heading of each part, in the order of the page.
    """
    *earlier, last = runs
    for run in earlier:
        run.parts = {name: rows for name, rows in run.parts.items() if name not in last.parts}
        run.skipped = {name: why for name, why in run.skipped.items() if name not in last.parts}
    runs = [*(run for run in earlier if run.parts), last]
    RESULTS.write_text(json.dumps({"runs": [asdict(run) for run in runs]}, indent=2) + "\n")
    for file, text in render_files(runs, topics).items():
        file.write_text(text)


def render_files(runs: Sequence[Run], topics: Mapping[str, str]) -> dict[Path, str]:
    """Return the text of the page and of the README, with the figures of these runs."""
    return {
        PAGE: _replace_generated(PAGE, _render_page(runs, topics)),
        README: _replace_generated(README, _render_headlines(runs, topics)),
    }


def _replace_generated(file: Path, generated: str) -> str:
    before, _, rest = file.read_text().partition(BEGIN)
    return f"{before}{BEGIN}\n\n{generated}\n\n{END}{rest.partition(END)[2]}"


def _render_headlines(runs: Sequence[Run], topics: Mapping[str, str]) -> str:
    """Return the README's table. It leaves out a row that was not measured."""
    measured = {row.work: (part, row) for run in runs for part, rows in run.parts.items() for row in rows}
    lines = ["| task | etcdtui | with etcdctl |", "|---|---|---|"]

    for work, (task, remark) in HEADLINES.items():
        if work not in measured:
            continue
        part, row = measured[work]
        anchor = topics[part].lower().replace(",", "").replace(" ", "-")
        ours, peer = _format_figures(row)
        lines.append(f"| [{task}](docs/measurements.md#{anchor}) | {ours} | {peer}{remark} |")

    return "\n".join(lines)


def _render_page(runs: Sequence[Run], topics: Mapping[str, str]) -> str:
    blocks = [*_describe_machines(runs)]
    for run in runs:
        blocks += [f"The part `{name}` is incomplete: {reason}." for name, reason in run.skipped.items()]

    rows = {name: part for run in runs for name, part in run.parts.items()}
    for topic in dict.fromkeys(topics.values()):
        names = [name for name in topics if topics[name] == topic and name in rows]
        if names:
            lines = [table_line(row) for name in names for row in rows[name]]
            command = f'`make bench PARTS="{" ".join(names)}"`'
            blocks += [f"## {topic}", command, "\n".join([_HEADER, *lines])]

    return "\n\n".join(blocks)


def _describe_machines(runs: Sequence[Run]) -> Iterator[str]:
    """Name the first run's machine, and the parts that were measured on another one."""
    usual = runs[0].machine
    yield f"Measured on {usual}."

    for run in runs:
        if run.parts and run.machine != usual:
            yield f"Measured on {run.machine}: {', '.join(f'`{name}`' for name in run.parts)}."


def table_line(row: Row) -> str:
    """Return a row as a line of a Markdown table."""
    figures = _format_figures(row)
    verdict = (_round(row.ratio), f"≤ {row.goal:g}", "yes" if row.is_met else "**no**", str(row.rounds))
    return f"| {' | '.join((row.work, row.peer_name, *figures, *verdict))} |"


def _format_figures(row: Row) -> tuple[str, str]:
    return f"{_round(row.ours)} {row.unit}", f"{_round(row.peer)} {row.unit}"


def _round(figure: float) -> str:
    return f"{figure:,.0f}" if figure >= 100 else f"{figure:.3g}"
