"""Converts the files and records that earlier releases have written to the history.

Consoles of several releases can share a file, so its format number does not describe each record.
"""

import sqlite3
from dataclasses import replace

import msgspec

from etcdtui.model.cluster import ClusterState
from etcdtui.model.location import Location
from etcdtui.model.views.charts import CHARTS


class _FormerFields(msgspec.Struct):
    place: str = ""
    """Now `Location.uid`."""


def add_missing_columns(database: sqlite3.Connection) -> None:
    """Add a column for each chart that is newer than the file."""
    columns = {name for _, name, *_ in database.execute("PRAGMA table_info(measures)")}
    for chart in CHARTS:
        if chart.key not in columns:
            database.execute(f"ALTER TABLE measures ADD COLUMN {chart.key}")


def decode[T](record: bytes, kind: type[T]) -> T:
    """Decode the JSON of a state or an event that any release has stored."""
    try:
        value = msgspec.json.decode(record, type=kind)
    except msgspec.ValidationError:
        value = msgspec.json.decode(_with_problems_as_objects(record), type=kind)

    place = msgspec.json.decode(record, type=_FormerFields).place
    if place and isinstance(value, ClusterState):
        return replace(value, location=Location(uid=place))
    return value


def _with_problems_as_objects(record: bytes) -> bytes:
    """A problem with the settings was only its text."""
    data = msgspec.json.decode(record)
    for settings in data["facts"]["settings"].values():
        settings["problems"] = [{"text": p} if isinstance(p, str) else p for p in settings["problems"]]
    return msgspec.json.encode(data)
