"""Tests how benchmark results are collected and saved. No real benchmark runs here."""

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from bench import __main__ as bench
from bench import result
from bench.measure import Row, interleave


def fast(_root: Path, _quick: bool) -> Iterator[Row]:
    yield Row("fast work", "a script", "s", 1, 1, 1, 2)


def slow(_root: Path, _quick: bool) -> Iterator[Row]:
    yield Row("slow work", "a script", "s", 1.2, 1, 3, 2)


def broken(_root: Path, _quick: bool) -> Iterator[Row]:
    raise TimeoutError("no snapshot")


@pytest.fixture
def page(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return a results page of an earlier run. The real ssh benchmark is included, with sshd hidden."""
    monkeypatch.setattr(result, "RESULTS", tmp_path / "results.json")
    monkeypatch.setattr(result, "PAGE", tmp_path / "measurements.md")
    monkeypatch.setattr(result, "README", tmp_path / "README.md")
    parts = {"broken": ("A", broken), "ssh": bench.PARTS["ssh"], "fast": ("A", fast), "slow": ("B", slow)}
    monkeypatch.setattr(bench, "PARTS", parts)
    monkeypatch.setattr(shutil, "which", lambda *_args, **_kwargs: None)
    result.PAGE.write_text(f"intro\n{result.BEGIN}\nearlier run\n{result.END}\nlimits\n")
    result.README.write_text(result.PAGE.read_text())
    return result.PAGE


def test_full_run_replaces_the_results_and_lists_missing_parts(page: Path) -> None:
    assert bench.main([]) == 1
    text = page.read_text()
    assert text.startswith("intro\n")
    assert text.endswith("\nlimits\n")
    assert "earlier run" not in text
    assert text.count("Measured on ") == 1
    assert '## A\n\n`make bench PARTS="fast"`\n' in text
    assert "`ssh` is incomplete: sshd is missing" in text
    assert "`broken` is incomplete: it failed with TimeoutError" in text
    assert "| slow work | a script | 3 s | 2 s | 1.5 | ≤ 1.2 | **no** | 1 |" in text
    assert [list(run.parts) for run in result.load()] == [["fast", "slow"]]


def test_run_writes_its_headlines_into_the_readme(page: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(result, "HEADLINES", {"slow work": ("Wait", ", by hand"), "no such work": ("X", "")})
    bench.main([])

    row = "| [Wait](docs/measurements.md#b) | 3 s | 2 s, by hand |"
    assert result.README.read_text().endswith(f"|---|\n{row}\n\n{result.END}\nlimits\n")
    assert "| 3 s | 2 s |" in page.read_text()


def test_saved_parts_replace_only_their_own_rows(page: Path) -> None:
    bench.main([])
    bench.PARTS["fast"] = ("A", lambda _root, _quick: iter([Row("faster work", "a script", "s", 1, 1, 1, 4)]))
    for _ in range(2):
        assert bench.main(["--save", "fast"]) == 0
    text = page.read_text()
    assert "| fast work |" not in text
    assert text.index("| faster work |") < text.index("| slow work |")
    assert text.count("Measured on ") == 1
    assert [list(run.parts) for run in result.load()] == [["slow"], ["fast"]]


def test_part_from_another_machine_is_named(page: Path) -> None:
    bench.main([])
    later = result.Run(machine="64 cores", parts={"fast": list(fast(page, _quick=False))})
    result.save([*result.load(), later], {"fast": "A", "slow": "B"})

    assert page.read_text().count("Measured on ") == 2
    assert "Measured on 64 cores: `fast`." in page.read_text()


def test_failed_part_keeps_its_earlier_rows(page: Path) -> None:
    bench.main([])
    bench.PARTS["fast"] = ("A", broken)
    assert bench.main(["--save", "fast", "slow"]) == 1
    assert "| fast work |" in page.read_text()
    assert "`fast` is incomplete" in page.read_text()


@pytest.mark.parametrize(
    ("argv", "code"), [("fast ssh", 0), ("slow", 1), ("broken", 1), ("--quick", 1), ("unknown", 2)]
)
def test_partial_run_saves_nothing(page: Path, argv: str, code: int) -> None:
    before = page.read_text()
    assert bench.main(argv.split()) == code
    assert page.read_text() == before
    assert not result.RESULTS.exists()


def test_growing_load_affects_both_sides_alike() -> None:
    durations = iter(range(1, 5))
    assert interleave(durations.__next__, durations.__next__, 2) == (2, 2.5, 2.5)
