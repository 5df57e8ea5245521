"""Writes and reads the team's history on the nodes; see `etcdtui.model.timeline.team`."""

import re
import time
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import Future, wait
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from etcdtui.model.clues.changes import RECENT_PERIOD
from etcdtui.model.cluster import ClusterState
from etcdtui.model.redaction import MASK, without_secrets
from etcdtui.model.state.events import UNSHARED, Event, Severity
from etcdtui.model.text import plural, sanitize
from etcdtui.model.timeline.team import MAX_BYTES, MAX_LINE_BYTES, MAX_PLANS, FinishedPlan, merge
from etcdtui.model.unknown import Unknown, attempt, split
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.engine.executors import only_reads
from etcdtui.ops.engine.plan import Outcome, Plan, Result
from etcdtui.ops.engine.records.audit import who
from etcdtui.providers.base import Provider
from etcdtui.providers.parts.history import HistoryFile
from etcdtui.runtime.diagnosis.failed_fixes import members_started_by
from etcdtui.tasks import Tasks, parallel

_RECENT_BYTES = 8 << 10
_FIRST_READ_DELAY = 3.0
"""Seconds in which a new console has the connections to itself."""
_READ_INTERVAL = 60.0
_CLOSE_TIMEOUT = 15.0
_VALUE = re.compile(r"=\S*[^\s,]")
"""As in ``set NAME=VALUE, NAME=VALUE``. The value of a setting has no spaces."""


class TeamPlans(NamedTuple):
    plans: tuple[FinishedPlan, ...] = ()
    """Oldest first."""
    problems: tuple[str, ...] = ()
    """The reasons why plans may be missing. They are safe to print."""
    is_unread: bool = False
    """Whether the nodes have a history, and none of them could be read."""


def operator() -> str:
    """Return this account as the history names it."""
    account = who()
    return sanitize(" as ".join(filter(None, (account["sudo_user"], account["user"]))), 80)


class TeamHistory:
    """The history of one open cluster. No failure of it is an error.

    Args:
        publish: adds events to the timeline.
    """

    def __init__(self, provider: Provider, publish: Callable[[list[Event]], None]) -> None:
        self._provider = provider
        self._publish = publish
        self._tasks = Tasks("team history")
        self._writes: Sequence[Future[None]] = ()

    def close(self) -> None:
        """Wait for the lines that are being written."""
        self._tasks.close(_CLOSE_TIMEOUT)

    def record(self, result: Result, began: float, state: ClusterState) -> None:
        """Start to write the line of a plan, unless it has changed nothing or has left no cluster."""
        plan = result.plan
        has_begun = result.steps_done or result.outcome in (Outcome.FAILED, Outcome.UNKNOWN)
        lacks_nodes = plan.removes_cluster or (plan.creates_cluster and result.outcome is not Outcome.DONE)
        if has_begun and not lacks_nodes and not only_reads(plan.steps):
            write = partial(self._write, _finished(result, began, state), self._writes)
            self._writes = [self._tasks.spawn("write", write)]

    def _write(self, plan: FinishedPlan, earlier: Sequence[Future[None]]) -> None:
        # A write replaces the whole file, so two at once could lose a line.
        wait(earlier)
        texts, errors = self._on_all(lambda file: file.append([plan.line()]))
        wanted = list(merge(texts.values())[0])[-MAX_PLANS:]

        def catch_up(file: HistoryFile) -> str:
            """A node that is new, or was down, gets the lines that it lacks."""
            has = set(texts[file.name].splitlines() if file.name in texts else wanted)
            missing = [line for line in wanted if line not in has]
            return file.append(missing) if missing else ""

        self._on_all(catch_up)
        if errors and not texts:
            text = f"other accounts will not see this plan in the history: {_reasons(errors)}"
            self._publish([Event(time.time(), UNSHARED, Severity.WARNING, text)])

    def read(self, max_bytes: int = MAX_BYTES) -> TeamPlans:
        """Return the plans of all accounts, from all nodes that can be read."""
        texts, errors = self._on_all(lambda file: file.read(max_bytes))
        plans, unreadable = merge(texts.values())
        problems = []
        if errors:
            problems.append(f"the plans of other accounts may be missing: {_reasons(errors)}")
        if unreadable:
            lines = plural(unreadable, "line")
            problems.append(f"skipped {lines} of the history on the nodes: damaged, or from a newer etcdtui")
        return TeamPlans(tuple(plans.values()), tuple(problems), bool(errors) and not texts)

    def read_with_password(self, state: ClusterState) -> TeamPlans:
        """Like `read`, but ask for a sudo password if no host can be read without one."""
        team = self.read()
        if team.is_unread and (hosts := self._provider.host_access) is not None:
            for node in state.nodes:
                if attempt(partial(hosts.unlock_records, node.name, changes_files=True)) is True:
                    team = self.read()
                if not team.problems:
                    break
        return team

    def of_colleagues(self) -> list[FinishedPlan]:
        """Return the last plans of other accounts."""
        me = operator()
        return [plan for plan in self.read(_RECENT_BYTES).plans if plan.who != me]

    def watch(self, tasks: Tasks) -> None:
        """Add the plans of other accounts to the timeline, from the last hour on, until `tasks` close."""

        def announce(seen: frozenset[FinishedPlan], since: float) -> None:
            plans = self.of_colleagues()
            self._publish([_event(plan) for plan in plans if plan not in seen and plan.ended > since])
            tasks.schedule("team history", partial(announce, seen.union(plans), since), _READ_INTERVAL)

        first = partial(announce, frozenset[FinishedPlan](), time.time() - RECENT_PERIOD)
        tasks.schedule("team history", first, _FIRST_READ_DELAY)

    def _on_all(self, work: Callable[[HistoryFile], str]) -> tuple[dict[str, str], dict[str, Unknown]]:
        files = self._provider.history_files()
        results = parallel("history", lambda file: attempt(partial(work, file)), files)
        return split({file.name: result for file, result in zip(files, results, strict=True)})


def _finished(result: Result, began: float, state: ClusterState) -> FinishedPlan:
    plan = result.plan
    started = [members_started_by(step, state) for step in plan.steps[: result.steps_done + 1]]
    names = {name for members in started for name in members or ()}
    finished = FinishedPlan(
        plan.id,
        plan.action,
        _public_title(plan),
        operator(),
        round(began, 3),
        round(max(began, time.time()), 3),
        result.outcome.value,
        result.steps_done,
        len(plan.steps),
        "" if plan.cluster_id is None else f"{plan.cluster_id:x}",
        plan.undoes,
        tuple(row.member.hex_id for row in state.rows if row.member and row.name in names),
        any(members is not None for members in started),
        result.rollback.value if result.rollback else "",
    )
    return finished if len(finished.line()) <= MAX_LINE_BYTES else replace(finished, title=plan.action)


def _public_title(plan: Plan) -> str:
    """Leave out keys and the values of settings, because any account on a host may read the history."""
    if plan.has(Trait.EDITS_KEYS):
        return plan.action
    return sanitize(_VALUE.sub(f"={MASK}", without_secrets(plan.title)), 160)


def _event(plan: FinishedPlan) -> Event:
    # The other account's clock may be ahead.
    at = min(plan.ended, time.time())
    return Event(at, "action", Severity.OK if plan.is_done else Severity.WARNING, plan.sentence())


def _reasons(errors: Mapping[str, Unknown]) -> str:
    reasons = dict.fromkeys(error.reason for error in errors.values())
    return sanitize("; ".join(reasons), 300)
