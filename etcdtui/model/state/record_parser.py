"""Parses the stored records of `unfinished`. It is apart because `make demo` imports that without msgspec."""

import re

import msgspec

from etcdtui.model.formats import newer
from etcdtui.model.state.unfinished import MAX_RECORD_BYTES, MAX_RECORDS, UNREADABLE, OperationRecord
from etcdtui.model.untrusted import read_json

_PLAN_ID = re.compile(r"[A-Za-z0-9][A-Za-z0-9_-]{0,80}")


def parse_records(text: str | bytes) -> tuple[OperationRecord, ...]:
    """Parse untrusted text. Never raises."""
    if not text:
        return ()
    try:
        stored = dict(read_json(text[:MAX_RECORD_BYTES]))
        local = {"is_own": False, "is_repaired": False}
        entries = [{**entry, **local} for entry in stored["operations"][-MAX_RECORDS:]]
        records = msgspec.convert(entries, tuple[OperationRecord, ...])
        # The history stores the records, and its encoder rejects lone surrogates.
        msgspec.json.encode(records)
    except ValueError, KeyError, TypeError, OverflowError:
        return (UNREADABLE,)
    return records if not newer(stored) and all(map(_is_valid, records)) else (UNREADABLE,)


def _is_valid(record: OperationRecord) -> bool:
    has_ids = all(map(_PLAN_ID.fullmatch, (record.id, record.plan)))
    return has_ids and all(
        0 <= number < 1 << 64 for number in (record.new_cluster_id, record.revision, record.raft_term)
    )
