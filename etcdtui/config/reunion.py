"""Merges two sets of a cluster's state files, after it got a profile or an earlier version split them."""

import glob
import json
import sqlite3
from collections.abc import Callable, Mapping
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

    for file in _copy_state(source, target, _MERGERS):
        file.unlink(missing_ok=True)
    return True


def copy_files(source: str, target: str) -> None:
    """Add the state of one `record_name` to another. The source may still be in use. Raises OSError."""
    _copy_state(source, target, {"held": _with_more_data, "requests": _newer, "defrag": _newer})


def copy_host_files(source: str, target: str) -> None:
    """Copy the last processes and the hints of a profile's hosts. Raises OSError."""
    for directory, pattern in (("processes", ".*.json"), ("hints", ".json")):
        prefix = paths.of_profile(directory, source, "")
        for file in prefix.parent.glob(glob.escape(prefix.name) + pattern):
            copy = paths.of_profile(directory, target, file.name.removeprefix(prefix.name))
            if not copy.exists() or copy.stat().st_mtime < file.stat().st_mtime:
                paths.replace_file(copy, paths.read_private(file))


def _copy_state(source: str, target: str, mergers: Mapping[str, Callable[[Any, Any], Any]]) -> list[Path]:
    """Return the source's files that are no longer needed."""
    # Read everything first, so that an unreadable file changes nothing.
    merged = {}
    for directory, merge in mergers.items():
        files = [paths.of_profile(directory, name, ".json") for name in (target, source)]
        if files[1].exists():
            merged[directory] = _merge_records(files, merge)

    history = paths.of_profile("history", source, ".sqlite")
    _copy_history(history, paths.of_profile("history", target, ".sqlite"))
    copied = [Path(f"{history}{suffix}") for suffix in ("", "-wal", "-shm")]

    for directory, record in merged.items():
        paths.replace_file(paths.of_profile(directory, target, ".json"), json.dumps(record))
        copied.append(paths.of_profile(directory, source, ".json"))
    return copied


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
    if older["cluster_id"] != newer["cluster_id"] and older["cluster_id"] and newer["cluster_id"]:
        return newer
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


def _copy_history(source: Path, target: Path) -> None:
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
