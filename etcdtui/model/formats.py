"""Format numbers of the small records that etcdtui stores as JSON objects.

A record without ``format`` has format 1. The number is written from 2 on: releases refuse or drop some of
these records if they have a key that is new to them.
"""

from __future__ import annotations

from collections.abc import Mapping


def newer(record: Mapping[str, object]) -> str:
    """Return why a record must not be read as format 1; empty if it may."""
    number = record.get("format")
    if not isinstance(number, int) or number <= 1:
        return ""
    return f"written by a newer etcdtui (format {number}, this one reads up to 1)"
