"""The audit list pairs the records of direct changes, which have no plan ID in any release."""

import random
from datetime import UTC, datetime
from typing import Any

from etcdtui.ops.engine.records.audit import Phase, Record
from etcdtui.ui.screens.lists.audit import changes


def direct(call: str, at: float, outcome: str | None = None, took: float | None = None) -> dict[str, Any]:
    phase = Phase.END if outcome else Phase.BEGIN
    record = Record(phase, "p", "endpoints", "c", None, "", call.split()[0], 1, 1, call, outcome, "", took)
    return {**record.to_json(), "time": datetime.fromtimestamp(at, UTC).isoformat(timespec="milliseconds")}


def test_overlapping_and_killed_requests_keep_their_outcomes() -> None:
    rng, records, wanted = random.Random(78), [], []
    for at in range(200):
        call = rng.choice(["Put a", "Put b", "LeaseGrant 5 s", "UserAdd u"])
        outcome, took = rng.choice(["done", "failed", "unknown", None]), rng.uniform(0.01, 9)
        records += [direct(call, at), *([direct(call, at + took, outcome, took)] if outcome else [])]
        wanted.append((call, outcome or "interrupted"))
    records.sort(key=lambda record: record["time"])
    assert [(change.title, change.outcome) for change in changes(records)] == wanted[::-1]


def test_incomplete_records_are_listed() -> None:
    records = [
        direct("Put a", 0, "failed"),
        direct("Put a", 1),
        direct("Put a", 2),
        direct("Put a", 3, "done"),
    ]
    assert [change.outcome for change in changes(records)] == ["done", "interrupted", "failed"]


def test_plan_without_steps_is_done() -> None:
    record = Record(Phase.PLAN, "p", "local", "c", 1, "id", "start-all", 0)
    assert changes([record.to_json()])[0].outcome == "done"
