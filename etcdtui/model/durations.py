"""Durations that operators type, such as ``1h30m``."""

import re

import durationpy

_UNITS = {"week": 604_800, "day": 86_400, "hour": 3600, "minute": 60, "second": 1}
_NUMBER = re.compile(r"\d{1,19}(\.\d+)?|\.\d+")
_SPACED_UNIT = re.compile(r" ?([a-z]+) ?")


def parse_duration(text: str) -> float | None:
    """Return the seconds of a text such as ``90``, ``1w`` or ``1h 30m``; None if it is invalid."""
    if _NUMBER.fullmatch(text):
        return float(text)
    return _seconds(_SPACED_UNIT.sub(r"\1", text))


def go_nanoseconds(text: str) -> int | None:
    """Parse a duration for etcd or etcdctl, which need a unit of at most hours; None if it is invalid."""
    seconds = _seconds(text)
    if seconds is None or re.search("[dwy]", text):
        return None
    return round(seconds * 10**6) * 1000


def _seconds(text: str) -> float | None:
    # The library would take a mistyped 5mm for five months.
    if text.startswith("-") or "mm" in text:
        return None
    try:
        return durationpy.from_str(text).total_seconds()
    except durationpy.DurationError:
        return None


def spell_duration(seconds: float) -> str:
    """Return a duration in words, such as ``7 seconds`` or ``1 hour 30 minutes``."""
    words = []
    rest = round(seconds, 3)
    for unit, size in _UNITS.items():
        count, rest = divmod(rest, size) if size > 1 else (round(rest, 3), 0)
        if count:
            words.append(f"{count:g} {unit}{'' if count == 1 else 's'}")
    return " ".join(words) or "0 seconds"
