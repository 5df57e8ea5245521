"""Durations that operators type, such as ``1h30m``."""

from __future__ import annotations

_UNITS = {"week": 604_800, "day": 86_400, "hour": 3600, "minute": 60, "second": 1}


def spell_duration(seconds: float) -> str:
    """Return a duration in words, such as ``7 seconds`` or ``1 hour 30 minutes``."""
    words, rest = [], round(seconds, 3)
    for unit, size in _UNITS.items():
        count, rest = divmod(rest, size) if size > 1 else (round(rest, 3), 0)
        if count:
            words.append(f"{count:g} {unit}{'' if count == 1 else 's'}")
    return " ".join(words) or "0 seconds"
