"""Merges two sets of state files that an earlier version has kept for one cluster."""

from __future__ import annotations

import json
import sqlite3
from collections.abc import Callable
from contextlib import closing
from pathlib import Path
from typing import Any

from etcdtui import paths
from etcdtui.config.state_file import read_record
from etcdtui.model.unknown import Unknown


def merge_files(source: str, target: str) -> bool:
    """Move the state of one `record_name` into another; return False if their cluster IDs differ.

    Raises OSError. It can be repeated after that.
    """
    ids = {_cluster_id(source), _cluster_id(target)} - {0}
    if len(ids) > 1:
        return False

    # Read everything first, so that an unreadable file changes nothing.
    merged = {}
    for directory, merge in _MERGERS.items():
        files = [paths.of_profile(directory, name, ".json") for name in (target, source)]
        if files[1].exists():
            merged[directory] = _merge_records(files, merge)

    _merge_history(
        paths.of_profile("history", source, ".sqlite"), paths.of_profile("history", target, ".sqlite")
    )
    for directory, record in merged.items():
        paths.replace_file(paths.of_profile(directory, target, ".json"), json.dumps(record))
        paths.of_profile(directory, source, ".json").unlink()
    return True


def _cluster_id(name: str) -> int | Unknown:
    return read_record(paths.of_profile("held", name, ".json"), lambda data: int(data["cluster_id"]), 0)


def _merge_records(files: list[Path], merge: Callable[[Any, Any], Any]) -> Any:
    record: Any = None

    def add(newer: Any) -> Any:
        return newer if record is None else merge(record, newer)

    for file in sorted(filter(Path.exists, files), key=lambda file: file.stat().st_mtime):
        record = read_record(file, add, record)
        if isinstance(record, Unknown):
            raise OSError(record.reason)
    return record


def _newer(_older: Any, newer: Any) -> Any:
    return newer


def _with_more_data(older: Any, newer: Any) -> Any:
    """The split may have hidden a loss."""
    return max(newer, older, key=lambda held: max(held["revisions"].values(), default=0))


def _union(older: Any, newer: Any) -> Any:
    if not isinstance(older, dict) or not isinstance(newer, dict):
        return newer
    return older | {key: _union(older.get(key), value) for key, value in newer.items()}


_MERGERS = {
    "findings": _union,
    "members": _union,
    "held": _with_more_data,
    "requests": _newer,
    "revisions": _newer,
    "snapshots": _newer,
}


def _merge_history(source: Path, target: Path) -> None:
    if not source.exists():
        return

    target.touch(0o600)
    try:
        with closing(sqlite3.connect(target, timeout=2)) as database, database:
            database.execute("ATTACH ? AS other", (str(source),))
            for table in ("snapshots", "events", "measures"):
                _copy_table(database, table)
    except sqlite3.Error as error:
        raise OSError(f"{source}: {error}") from None

    for suffix in ("", "-wal", "-shm"):
        Path(f"{source}{suffix}").unlink(missing_ok=True)


def _copy_table(database: sqlite3.Connection, table: str) -> None:
    def columns(schema: str) -> set[str]:
        return {name for _, name, *_ in database.execute(f"PRAGMA {schema}.table_info({table})")}

    if not columns("main"):
        for (create,) in database.execute(
            "SELECT sql FROM other.sqlite_master WHERE name = ?", (table,)
        ).fetchall():
            database.execute(create)
    if names := ", ".join(filter(str.isidentifier, columns("main") & columns("other"))):
        database.execute(f"INSERT OR IGNORE INTO main.{table} ({names}) SELECT {names} FROM other.{table}")  # noqa: S608
