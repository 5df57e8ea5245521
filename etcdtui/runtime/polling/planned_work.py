"""Distinguishes outages that a running plan causes from real failures.

The plans are read from their files, so a recorder or another console on this machine also knows about them.
"""

import math
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from pathlib import Path
from typing import NamedTuple

from etcdtui.debug_log import suppress
from etcdtui.model.cluster import Activity, ClusterState, EndpointRow, Node, RunState, State
from etcdtui.model.state.events import Event, Severity
from etcdtui.model.state.quorum import is_healthy_voter, is_responding, voters_agree
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.members import NodeDecommissioned, SetSize
from etcdtui.ops.arguments.nodes import KillNode
from etcdtui.ops.arguments.reboot import RunCommand
from etcdtui.ops.engine.plan import Outcome, Step
from etcdtui.ops.engine.records.store import PlanStore, StoredPlan

ELECTION_TIMEOUT = 5.0
"""Seconds that enough responding voters may need to elect a leader before that counts as a failure."""
LAUNCH_TIMEOUT = 30.0
"""Seconds that the nodes of a local cluster may need to respond after the console has started them."""
POLL_LAG_GRACE = 3.0
"""Seconds for which polls may still show the state from before a step."""

STOP_RECORD_TTL = 900.0
"""Seconds for which a stop before the first poll is trusted. The node may have run and crashed since."""

_LAUNCH = ("", 0)
"""The `PlannedCause.id` of the console's start of a local cluster."""


class PlannedCause(NamedTuple):
    """The latest step that has stopped, started or added a member."""

    id: tuple[str, int]
    """The ID of the plan and the index of the step."""
    activity: Activity
    starts: bool = False
    """Whether the step starts a process, which must then stay up."""
    restarts: bool = False
    """Whether the step first stops the running process."""
    done: bool = False
    may_keep_running: bool = False
    """Whether the step usually leaves the process alone, so that it explains only an actual outage."""


@dataclass
class _Progress:
    """What the polls have shown of a node since its `PlannedCause` began."""

    since: float
    failed_before: bool
    done_since: float | None = None
    went_down: bool = False
    ran: bool = False
    answered: bool = False
    over: bool = False
    """Whether the member has become healthy or has failed. The step explains nothing after that."""


class PlannedWork:
    """Marks the rows whose state is caused by a plan that is stored in `directory`. Thread-safe."""

    def __init__(self, directory: Path) -> None:
        self._lock = threading.Lock()
        self._open = _PlanFiles(directory)
        self._finished = _PlanFiles(directory / "finished")
        self._ran_at: dict[str, float] = {}
        """By node: the Unix time at which its latest run was first seen. A stop before that is outdated."""
        self._with_process: set[str] = set()
        self._progress: dict[tuple[tuple[str, int], str], _Progress] = {}
        self._planned_exits: set[str] = set()
        """Nodes whose state was `failed` in the previous poll because a plan had stopped them."""
        self._election_since: float | None = None
        self._last_seen: dict[str, tuple[StoredPlan, float]] = {}
        """By ID: the plans that were running recently, and when."""
        self._last_active: dict[str, float] = {}
        """By node: the Unix time of the last poll in which it had an activity."""
        self._last_creating = -math.inf
        """Unix time of the last poll while a plan created nodes. Pods have events before they have rows."""
        self._launching = False
        self._launch_deadline = 0.0

    def expect_launch(self) -> Callable[[], None]:
        """Treat all nodes as starting. Return a function to call once their processes were started."""

        def launched() -> None:
            self._launching, self._launch_deadline = False, time.monotonic() + LAUNCH_TIMEOUT

        self._launching = True
        return launched

    def mark(self, state: ClusterState) -> ClusterState:
        """Return the cluster state with the activities of the running plans."""
        plans = [entry for entry in self._open.read() if _is_for(entry, state)]
        return self._mark_stopped(self.explain(state, [entry for entry in plans if entry.running]), plans)

    def _mark_stopped(self, state: ClusterState, open_plans: Sequence[StoredPlan]) -> ClusterState:
        """Mark the members that a finished plan has stopped, while their nodes confirm that."""
        with self._lock:
            for node in state.nodes:
                self._ran_at.setdefault(node.name, state.wall_time - STOP_RECORD_TTL)
                if node.run_state.has_ended:
                    self._with_process.discard(node.name)
                elif node.run_state.has_process and node.name not in self._with_process:
                    self._with_process.add(node.name)
                    self._ran_at[node.name] = state.wall_time

        stopped = [row for row in state.rows if _run_state(row) is RunState.STOPPED and not row.activity]
        if not stopped:
            return state

        plans = [*(entry for entry in self._finished.read() if _is_for(entry, state)), *open_plans]
        if not plans:
            return state

        left = [row for row in stopped if _stopped_at(plans, row) > self._ran_at.get(_subject(row), math.inf)]
        if not left:
            return state
        rows = tuple(replace(row, is_left_stopped=row in left) for row in state.rows)
        return replace(state, rows=rows)

    def explain(self, state: ClusterState, plans: Sequence[StoredPlan]) -> ClusterState:
        """Return the cluster state with the activities of these plans."""
        with self._lock:
            now = state.taken_at
            self._last_seen |= {plan.id: (plan, now) for plan in plans}
            self._last_seen = {
                key: seen for key, seen in self._last_seen.items() if now - seen[1] < POLL_LAG_GRACE
            }
            launched = self._launching or time.monotonic() < self._launch_deadline
            if not self._last_seen and not launched:
                self._progress, self._planned_exits, self._election_since = {}, set(), None
                return state
            rows = []
            for row in state.rows:
                causes = [_cause(plan, row) for plan in plans]
                # Another process may finish its plan before this one has seen the member respond.
                causes += [c for plan, _ in self._last_seen.values() if (c := _cause(plan, row)) and c.starts]
                if launched:
                    causes.append(
                        PlannedCause(_LAUNCH, Activity.STARTING, starts=True, done=not self._launching)
                    )
                cause = next(filter(None, causes), None)
                rows.append(replace(row, activity=self._activity(cause, row, state) if cause else None))
            awaits_node = any(row.activity is Activity.JOINING and row.node is None for row in rows)
            if awaits_node or any(map(_is_bootstrap, plans)):
                self._last_creating = state.wall_time

            active = any(row.activity for row in rows)
            self._last_active |= {_subject(row): state.wall_time for row in rows if row.activity}
            if state.members_known and not active:
                self._launch_deadline = 0.0
            self._planned_exits = {
                _subject(r) for r in rows if r.activity and _run_state(r) is RunState.FAILED
            }
            marked = _with_rows(state, rows, stopped=self._planned_exits)
            active = active or any(_is_bootstrap(plan) or any(_begun(plan)) for plan in plans)
            return replace(marked, as_planned=self._no_other_failure(marked) and active)

    def lower_severity(self, event: Event) -> Event:
        """Return a provider's event, as information if it is a routine warning that a plan has caused."""
        last_active = max(self._last_active.get(event.routine_for, -math.inf), self._last_creating)
        if event.routine_for and event.wall_time <= last_active + POLL_LAG_GRACE:
            return replace(event, severity=Severity.OK)
        return event

    def _activity(self, cause: PlannedCause, row: EndpointRow, state: ClusterState) -> Activity | None:
        """Return the activity of a row, or None if its step does not explain its state."""
        if not cause.starts:
            return cause.activity
        key = (cause.id, _subject(row))
        run_state = _run_state(row)
        now = state.taken_at
        failed_before = key[1] in self._planned_exits or cause.id == _LAUNCH
        seen = self._progress.setdefault(key, _Progress(now, failed_before))
        if cause.done and seen.done_since is None:
            seen.done_since = now
        responds = is_responding(row)
        seen.went_down |= not responds
        seen.failed_before &= run_state is RunState.FAILED and now - seen.since < POLL_LAG_GRACE
        # Until then, an answer may come from the process that the step replaces.
        is_new = seen.went_down or cause.done or not cause.restarts
        is_current = (row.reading.read_at or 0) >= seen.since
        if run_state is RunState.FAILED:
            failed = not seen.failed_before
        elif run_state is RunState.STOPPED:
            overdue = seen.done_since is not None and now - seen.done_since >= POLL_LAG_GRACE
            failed = overdue or (seen.ran and not cause.restarts)
        else:
            failed = run_state is RunState.FROZEN or (seen.answered and row.state is State.DOWN)
        seen.ran |= run_state.has_process and is_current
        seen.answered |= responds and is_new and is_current
        is_learner = cause.activity is Activity.STARTING and row.state is State.LEARNER
        healthy = is_new and (is_learner or is_healthy_voter(state, row))
        seen.over |= failed or (healthy and is_current)
        keeps_running = cause.may_keep_running and not (seen.went_down or run_state.has_ended)
        return None if seen.over or healthy or keeps_running else cause.activity

    def _no_other_failure(self, state: ClusterState) -> bool:
        """Return whether the activities explain all members that do not respond, and a missing leader."""
        if voters_agree(state):
            self._election_since = None
        elif self._election_since is None:
            self._election_since = state.taken_at
        elif state.taken_at - self._election_since > ELECTION_TIMEOUT:
            return False
        rows = [row for row in state.rows if row.member is not None or not state.members_known]
        return all(row.activity or row.reading.answered for row in rows)


class _PlanFiles:
    """The plans of all clusters in a directory. Their files are parsed only when they change."""

    def __init__(self, directory: Path) -> None:
        self._directory = directory
        self._files: list[tuple[str, int, int]] = []
        self._stored: tuple[StoredPlan, ...] = ()

    def read(self) -> tuple[StoredPlan, ...]:
        try:
            stats = ((path.name, path.stat()) for path in self._directory.glob("*.json"))
            files = [(name, stat.st_ino, stat.st_mtime_ns) for name, stat in stats]
        except OSError:
            # A plan has just finished.
            files = []
        if files != self._files:
            self._stored = PlanStore(self._directory).entries()
            self._files = files
        return self._stored


def _stopped_at(plans: Sequence[StoredPlan], row: EndpointRow) -> float:
    """Return the Unix time at which the last plan for a row has stopped it. 0 if it did something else."""
    for entry in sorted(plans, key=lambda entry: entry.saved, reverse=True):
        if (cause := _cause(entry, row)) is None:
            continue
        if cause.activity is not Activity.STOPPING or entry.outcome is not Outcome.DONE:
            break
        with suppress(ValueError):
            return datetime.fromisoformat(entry.states[cause.id[1]].time).timestamp()
    return 0.0


def with_known_stops(state: ClusterState, marked: ClusterState) -> ClusterState:
    """Copy `EndpointRow.is_left_stopped` to a state that has come directly from the poller."""
    keys = {row.key for row in marked.rows if row.is_left_stopped}
    if not keys:
        return state
    return replace(state, rows=tuple(replace(row, is_left_stopped=row.key in keys) for row in state.rows))


def _with_rows(state: ClusterState, rows: Sequence[EndpointRow], stopped: set[str]) -> ClusterState:
    """Replace the rows, and show some nodes as stopped. The etcd of a removed member exits with an error."""

    def shown(node: Node) -> Node:
        return replace(node, run_state=RunState.STOPPED, detail="") if node.name in stopped else node

    rows = [replace(row, node=shown(row.node)) if row.node is not None else row for row in rows]
    return replace(state, rows=tuple(rows), nodes=tuple(map(shown, state.nodes)))


def _is_for(entry: StoredPlan, state: ClusterState) -> bool:
    plan = entry.plan
    if plan.location.uid and state.location.uid:
        # The plan stops these nodes, whichever cluster ID they have meanwhile.
        return not plan.is_elsewhere(state)
    return plan.is_for(state)


def _subject(row: EndpointRow) -> str:
    """Return a name for a row that stays the same when its member is replaced."""
    return row.node.name if row.node is not None else row.key


def _run_state(row: EndpointRow) -> RunState:
    return row.node.run_state if row.node is not None else RunState.UNKNOWN


def _begun(entry: StoredPlan) -> Iterator[tuple[Step, PlannedCause]]:
    """Yield the steps that stop, start or add a member and have begun, each with its own effect."""
    for index, (step, state) in enumerate(zip(entry.plan.steps, entry.states, strict=True)):
        # A kill simulates a crash, which should look like one.
        if state.mark not in ("begun", "done") or isinstance(step.args, KillNode):
            continue
        if step.has(Trait.STOPS | Trait.NEEDS_MEMBER_DATA) or step.awaits(NodeDecommissioned):
            yield step, PlannedCause((entry.id, index), Activity.STOPPING)
        elif isinstance(step.args, RunCommand):
            # Without a verification, the member was unhealthy before, and the step does not bring it back.
            if step.verify is not None:
                cause = PlannedCause((entry.id, index), Activity.STARTING, starts=True, restarts=True)
                yield step, cause._replace(done=state.mark == "done", may_keep_running=True)
        elif step.has(Trait.STARTS | Trait.RESTARTS | Trait.JOINS):
            activity = Activity.JOINING if step.has(Trait.JOINS) else Activity.STARTING
            starts = step.has(Trait.STARTS | Trait.RESTARTS) or isinstance(step.args, SetSize)
            yield (
                step,
                PlannedCause(
                    (entry.id, index), activity, starts, step.has(Trait.RESTARTS), state.mark == "done"
                ),
            )


def _is_bootstrap(entry: StoredPlan) -> bool:
    return entry.plan.creates_cluster


def _cause(entry: StoredPlan, row: EndpointRow) -> PlannedCause | None:
    """Return the latest step of a plan that affects a row."""
    if _is_bootstrap(entry) and not is_responding(row) and _run_state(row) is not RunState.FAILED:
        return PlannedCause((entry.id, 0), Activity.STARTING)
    latest: PlannedCause | None = None
    for step, cause in _begun(entry):
        if _applies(step, row):
            keeps_joining = (
                latest and latest.activity is Activity.JOINING and cause.activity is Activity.STARTING
            )
            latest = cause._replace(activity=Activity.JOINING) if keeps_joining else cause
    return latest


def _applies(step: Step, row: EndpointRow) -> bool:
    if step.has(Trait.ALL_NODES) or (row.node is not None and row.node.is_named(step.node)):
        return True
    if row.member_id is not None and row.member_id == step.member:
        return True
    # A member that was just added has no name, and its node may not exist yet.
    return row.member is not None and not set(row.member.peer_urls).isdisjoint(step.peer_urls)
