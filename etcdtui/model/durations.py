"""Durations that operators type, such as ``1h30m``."""

import re

_UNITS = {"week": 604_800, "day": 86_400, "hour": 3600, "minute": 60, "second": 1}
_SUFFIXES = {"ms": 0.001} | {unit[0]: size for unit, size in _UNITS.items()}
_NUMBER = r"\d{1,19}(?:\.\d+)?"
_PART = rf"({_NUMBER})\s*({'|'.join(_SUFFIXES)})\s*"


def parse_duration(text: str) -> float | None:
    """Return the seconds of a text such as ``90``, ``1w`` or ``1h30m``; None if it is invalid."""
    if re.fullmatch(_NUMBER, text):
        return float(text)
    if not re.fullmatch(f"(?:{_PART})+", text):
        return None
    return sum(float(number) * _SUFFIXES[unit] for number, unit in re.findall(_PART, text))


def spell_duration(seconds: float) -> str:
    """Return a duration in words, such as ``7 seconds`` or ``1 hour 30 minutes``."""
    words = []
    rest = round(seconds, 3)
    for unit, size in _UNITS.items():
        count, rest = divmod(rest, size) if size > 1 else (round(rest, 3), 0)
        if count:
            words.append(f"{count:g} {unit}{'' if count == 1 else 's'}")
    return " ".join(words) or "0 seconds"
