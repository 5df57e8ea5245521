"""Adds the state of a cluster under one `record_name` to its state under another."""

import sqlite3
from collections.abc import Callable, Mapping
from contextlib import closing
from functools import reduce
from pathlib import Path
from typing import Any

from etcdtui import paths
from etcdtui.config.state_file import StateFile
from etcdtui.model.unknown import Unknown

type FileOf = Callable[[str], StateFile[Any]]
"""Returns the file of one kind of record for a name."""
type Merger = Callable[[Any, Any], Any]
"""Makes one record of an older and a newer one."""


def newer_record[T](_older: T, newer: T) -> T:
    return newer


def copy_state(source: str, target: str, mergers: Mapping[FileOf, Merger]) -> list[Path]:
    """Copy the history and some records. Return the source's files. It can be repeated after an OSError."""
    # Read everything first, so that an unreadable file changes nothing.
    merged = {}
    for file_of, merge in mergers.items():
        if file_of(source).path.exists() and (records := _oldest_first(file_of(target), file_of(source))):
            merged[file_of] = reduce(merge, records)

    history = paths.of_profile("history", source, ".sqlite")
    _copy_history(history, paths.of_profile("history", target, ".sqlite"))
    copied = [Path(f"{history}{suffix}") for suffix in ("", "-wal", "-shm")]

    for file_of, record in merged.items():
        file_of(target).write(record)
        copied.append(file_of(source).path)
    return copied


def _oldest_first(*files: StateFile[Any]) -> list[Any]:
    existing = [file for file in files if file.path.exists()]
    records = []
    for file in sorted(existing, key=lambda file: file.path.stat().st_mtime):
        record = file.read()
        if isinstance(record, Unknown):
            raise OSError(record.reason)
        if record is not None:
            records.append(record)
    return records


def _copy_history(source: Path, target: Path) -> None:
    if not source.exists():
        return

    target.touch(0o600)
    try:
        with closing(sqlite3.connect(target, timeout=2)) as database, database:
            database.execute("ATTACH ? AS other", (str(source),))
            tables = database.execute("SELECT name, sql FROM other.sqlite_master WHERE type = 'table'")
            for table, create in tables.fetchall():
                if table.isidentifier() and not table.startswith("sqlite_"):
                    _copy_table(database, table, create)
    except sqlite3.Error as error:
        raise OSError(f"{source}: {error}") from None


def _copy_table(database: sqlite3.Connection, table: str, create: str) -> None:
    def columns(schema: str) -> set[str]:
        return {name for _, name, *_ in database.execute(f"PRAGMA {schema}.table_info({table})")}

    if not columns("main"):
        database.execute(create)
    if names := ", ".join(filter(str.isidentifier, columns("main") & columns("other"))):
        database.execute(f"INSERT OR IGNORE INTO main.{table} ({names}) SELECT {names} FROM other.{table}")  # noqa: S608
