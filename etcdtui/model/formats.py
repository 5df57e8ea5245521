"""Format versions of the small JSON records that etcdtui stores.

A record without a ``format`` key has format 1. The key is only written from format 2 on, because older
releases reject or drop some of these records if they contain an unknown key.
"""

from __future__ import annotations

from collections.abc import Mapping


def newer(record: Mapping[str, object]) -> str:
    """Return an error message if a record has a format newer than 1, otherwise an empty string."""
    number = record.get("format")
    if not isinstance(number, int) or number <= 1:
        return ""
    return f"written by a newer etcdtui (format {number}, this one reads up to 1)"
