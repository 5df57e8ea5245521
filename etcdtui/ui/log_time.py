"""Parses the start time that a user enters in the log viewer."""

from __future__ import annotations

import re
from datetime import datetime, timedelta

from etcdtui.errors import UsageError
from etcdtui.model.text import sanitize

EXAMPLES = "14:05, 2026-11-25 14:05 or -30m"
_TYPED = re.compile(r"(?:(\d{4}-\d\d-\d\d)[ T]?)?(?:(\d\d?):(\d\d)(?::(\d\d))?)?")
_AGO = re.compile(r"-(\d{1,6})([smhd])")
_UNITS = {"s": 1, "m": 60, "h": 3600, "d": 86400}
_FORMAT = "%Y-%m-%d %H:%M:%S"


def parse_time(text: str, newest: str) -> str:
    """Return the entered time as ``YYYY-MM-DD HH:MM:SS``. Raises UsageError if it is invalid.

    A time without a date means its latest occurrence up to the newest log line.

    Args:
        newest: timestamp of the newest line in the same format; if empty, the local clock is used.
    """
    typed = text.strip()
    last = datetime.strptime(newest, _FORMAT) if newest else datetime.now()
    if ago := _AGO.fullmatch(typed):
        return (last - timedelta(seconds=int(ago[1]) * _UNITS[ago[2]])).strftime(_FORMAT)
    match = _TYPED.fullmatch(typed)
    try:
        if match is None or not typed:
            raise ValueError
        day, hour, minute, second = match.groups()
        clock = f"{int(hour or 0):02}:{minute or '00'}:{second or '00'}"
        moment = datetime.strptime(f"{day or last.date()} {clock}", _FORMAT)
    except ValueError:
        raise UsageError(f"invalid time {sanitize(text, 30)!r}", f"use {EXAMPLES}") from None
    if not day and moment > last:
        moment -= timedelta(days=1)
    return moment.strftime(_FORMAT)
