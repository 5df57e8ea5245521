"""The record of unfinished operations is untrusted text."""

import json
import random
from dataclasses import replace

import msgspec
import pytest

from etcdtui.model.state.record_parser import parse_records
from etcdtui.model.state.unfinished import UNREADABLE, OperationRecord, encode_records

RECORD = OperationRecord(
    "a1", "b2", "restore", "alice@ops", "2026-01-02T03:04:05+00:00", ("n1:/data.shelf-a1",), 3, 2**63
)


def changed(**fields):
    stored = json.loads(encode_records([RECORD]))
    stored["operations"][0] |= fields
    return json.dumps(stored)


def test_records_are_read_back_and_never_claim_to_be_ours():
    assert parse_records(encode_records([replace(RECORD, is_own=True)])) == (RECORD,)
    assert parse_records(changed(is_own=True, later_field=1)) == (RECORD,)
    assert parse_records(encode_records([])) == ()


@pytest.mark.parametrize(
    "text",
    ["{", "[]", "7", b"\xff", '{"format": 2, "operations": []}', changed(id="../x"), changed(plan="--yes")],
)
def test_bad_record_is_reported_as_unreadable(text):
    assert parse_records(text) == (UNREADABLE,)


def test_any_record_can_be_shown_and_stored():
    rng = random.Random(1)
    values = [None, -1, 10**30, 1.5, True, "", "\x1b[2J\n", "\ud800", "x" * 40_000, [], [[]], ["\ud800"], {}]
    for _ in range(500):
        text = changed(**{rng.choice(OperationRecord.__slots__): rng.choice(values)})
        for record in parse_records(text[: rng.choice([len(text), rng.randrange(len(text))])]):
            assert record.sentence().isprintable()
            msgspec.json.encode(record)
