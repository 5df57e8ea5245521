"""Checks that the judge of salvage results detects losses, and accepts progress."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from tests.aged.judge import regressions
from tests.support.aged_state import Record, State

FIRST, SECOND, RECREATED = Record(b"a", 2, 2, 1, 0), Record(b"b", 2, 3, 2, 0), Record(b"a", 5, 5, 1, 0)
HISTORY = {1: None, 2: FIRST, 3: SECOND, 4: None, 5: RECREATED}


def at(revision, **changes):
    keys = {b"k": HISTORY[revision]} if HISTORY[revision] else {}
    return replace(State(revision, keys, {7: 60}, {"root": ["root"]}, {"root": []}, True, {}), **changes)


AGED = SimpleNamespace(state=at(5), history={b"k": list(HISTORY.items())})


def test_only_an_earlier_state_is_worse():
    for result in HISTORY:
        for baseline in HISTORY:
            assert bool(regressions(AGED, at(result), at(baseline))) == (result < baseline)


@pytest.mark.parametrize(
    "changes",
    [
        {"keys": {}},
        {"keys": {b"k": SECOND._replace(mod_revision=9)}},
        {"keys": {b"k": SECOND, b"uncommitted": FIRST}},
        {"leases": {}},
        {"leases": {7: 60, 8: 60}},
        {"users": {"root": []}},
        {"roles": {}},
        {"authentication": False},
    ],
)
def test_lost_or_invented_data_is_worse(changes):
    assert regressions(AGED, at(3, **changes), at(3))
