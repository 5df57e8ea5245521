"""Tests that benchmark results are saved even if other benchmarks fail or are skipped."""

from __future__ import annotations

import json
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from bench import __main__ as bench
from bench import result
from bench.result import Row, bound


def well(root: Path) -> Iterator[Row]:
    yield bound(f"a row of {root.name}", 1, "ms", 2)


def broken(root: Path) -> Iterator[Row]:
    yield from well(root)
    raise TimeoutError("no snapshot")


def test_results_are_saved_and_unavailable_benchmarks_are_skipped(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """Uses the real ssh benchmark, with sshd hidden."""
    monkeypatch.setattr(result, "RESULTS", tmp_path / "results.json")
    monkeypatch.setattr(result, "PAGE", tmp_path / "measurements.md")
    parts = {"first": well, "ssh": bench.PARTS["ssh"], "second": broken, "third": well}
    monkeypatch.setattr(bench, "PARTS", parts)
    monkeypatch.setattr(shutil, "which", lambda *_args, **_more: None)
    assert bench.main([]) == 1
    lines = capsys.readouterr().out.splitlines()
    assert [line.split("  ")[0] for line in lines[1:]] == [
        "a row of first", "ssh: skipped: sshd is missing: apt-get install openssh-server", "a row of second",
        "second: failed: TimeoutError: no snapshot", "a row of third",
    ]  # fmt: skip
    kept = [row["name"] for row in json.loads((tmp_path / "results.json").read_text())]
    assert kept == ["a row of first", "a row of second", "a row of third"]
    assert bench.main(["first", "ssh"]) == 0
    assert bench.main(["nothing"]) == 2
