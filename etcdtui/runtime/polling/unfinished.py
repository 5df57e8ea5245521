"""Sorts the records on the nodes and the plans of this account into unfinished operations and advice."""

import os
from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import datetime
from functools import lru_cache
from pathlib import Path
from typing import NamedTuple

from etcdtui import paths
from etcdtui.errors import StoreError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.unfinished import OperationRecord, merge_records
from etcdtui.providers.base import Provider, file_stamp
lazy from etcdtui.model.state.repair import (
    has_same_processes,
    has_traces,
    is_seen_repaired,
    is_whole,
    may_be_cause,
)
lazy from etcdtui.ops.engine.records.lookup import belongs_to
lazy from etcdtui.ops.engine.records.store import PlanStore, StoredPlan
lazy from etcdtui.ops.engine.resume import InterruptedPlan, as_interrupted
lazy from etcdtui.ops.shared.interrupted.as_record import may_have_stopped_members, record_of
lazy from etcdtui.runtime.diagnosis.repair import is_data_repaired

MAX_PREPARATION = 3600
"""The seconds after which a plan that has stopped no member is taken to have died."""


class _Operation(NamedTuple):
    record: OperationRecord
    may_be_cause: bool
    """Whether it can be the reason why members are down."""


class OperationWatcher:
    """Judges the records of one session. `plans` returns the directory of this account's plans."""

    def __init__(self, provider: Provider, plans: Callable[[], Path]) -> None:
        self._provider = provider
        self._plans = plans
        self._repaired: frozenset[tuple[str, object]] = frozenset()
        """The result of the last `check`: plan IDs, each with the leadership for which it holds."""

    def mark(self, state: ClusterState) -> ClusterState:
        """Set `ClusterState.unfinished` and `ClusterState.outdated_records`. It reads no node."""
        plans = self._plans()
        unfinished: tuple[OperationRecord, ...] = ()
        outdated: tuple[OperationRecord, ...] = ()

        for record, is_suspect in _operations(state, plans):
            is_checked = (record.plan, state.leadership) in self._repaired
            if is_checked or is_seen_repaired(state, record) or was_seen_repaired(plans, record.plan):
                outdated += (replace(record, is_repaired=True),)
            elif is_suspect or (not record.replaces_data and has_traces(state, record)):
                unfinished += (record,)
            else:
                outdated += (record,)

        if (unfinished, outdated) == (state.unfinished, state.outdated_records):
            return state
        return replace(state, unfinished=unfinished, outdated_records=outdated)

    def check(self, state: ClusterState) -> None:
        """Look for a repair in the data, and store it, so that the record explains no later outage."""
        plans = self._plans()
        repaired = set()
        for record in (*state.unfinished, *state.outdated_records):
            if was_seen_repaired(plans, record.plan):
                continue

            is_repaired = is_seen_repaired(state, record)
            if record.replaces_data and not is_repaired:
                is_repaired = is_data_repaired(self._provider, state, record)
                if is_repaired:
                    repaired.add((record.plan, state.leadership))

            if is_repaired and is_whole(state, record) and not _may_be_preparing(state, record):
                paths.save_record(_repair_file(plans, record.plan), "")
        self._repaired = frozenset(repaired)


def _may_be_preparing(state: ClusterState, record: OperationRecord) -> bool:
    """Return whether the cluster may be whole only because another account's plan has yet to stop it."""
    if record.is_own or not has_same_processes(state, record):
        return False
    try:
        began = datetime.fromisoformat(record.continued or record.started).timestamp()
    except ValueError, OverflowError:
        return False
    return state.wall_time - began < MAX_PREPARATION


def was_seen_repaired(plans: Path, plan_id: str) -> bool:
    """Return whether this account has seen the cluster whole after the plan had stopped."""
    return os.path.lexists(_repair_file(plans, plan_id))


def _repair_file(plans: Path, plan_id: str) -> Path:
    return plans / "repaired" / plan_id


def _plan_files(plans: Path) -> list[Path]:
    try:
        return [path for path in plans.iterdir() if path.suffix == ".json"]
    except OSError:
        # `plans` and the timeline report a directory that cannot be read.
        return []


def _operations(state: ClusterState, plans: Path) -> Iterator[_Operation]:
    """Yield the plans without a record, and then the records in the order of the nodes."""
    running: set[str] = set()
    interrupted: dict[str, InterruptedPlan] = {}
    for file in _plan_files(plans):
        stamp = file_stamp(file)
        if (entry := _read_plan(file, stamp)) is None:
            continue
        if entry.running:
            running.add(entry.id)
        elif belongs_to(entry, state) and (plan := _read_interrupted(file, stamp)):
            interrupted[entry.id] = plan

    on_nodes = []
    for record in dict.fromkeys(record for node in state.nodes for record in node.operations):
        # A poll can be older than the end of the plan, and a host may have missed that end.
        has_ended = os.path.lexists(plans / "finished" / f"{record.plan}.json")
        if not has_ended and record.plan not in running:
            on_nodes.append(replace(record, is_own=record.plan in interrupted))

    recorded = {record.plan for record in on_nodes}
    for plan in sorted(interrupted.values(), key=lambda plan: (plan.is_mid_rebuild, plan.started)):
        if plan.id not in recorded:
            record = record_of(plan)
            yield _Operation(record, may_have_stopped_members(plan, record, state))

    for record in merge_records(on_nodes):
        yield _Operation(record, may_be_cause(state, record))


@lru_cache(maxsize=32)
def _read_plan(file: Path, _stamp: tuple[int, ...]) -> StoredPlan | None:
    try:
        return PlanStore(file.parent).get(file.stem)
    except StoreError:
        return None


@lru_cache(maxsize=16)
def _read_interrupted(file: Path, stamp: tuple[int, ...]) -> InterruptedPlan | None:
    entry = _read_plan(file, stamp)
    if entry is None:
        return None
    return as_interrupted(entry, PlanStore(file.parent))
