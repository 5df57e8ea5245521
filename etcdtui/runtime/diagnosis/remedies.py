"""Asks the planner which remedy of a finding works in the current state. Nothing is executed."""

from __future__ import annotations

import copy
import time
from collections.abc import Callable, Hashable, Iterable, Iterator
from dataclasses import replace
from functools import partial

from etcdtui.config.profiles import Snapshots
from etcdtui.errors import EtcdtuiError, GuardRefused, NotOffered, UsageError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings import findings as polled_findings
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.text import sanitize
from etcdtui.ops.engine import guards
from etcdtui.ops.engine.action import Kind, Request, Scope, prompts, values
from etcdtui.ops.registry import actions_for
from etcdtui.ops.restart_check import without_trials
from etcdtui.providers.base import Provider
from etcdtui.providers.orchestrated import Orchestrated
from etcdtui.runtime.worker import Worker
from etcdtui.shared_threads import run_all

PLANNING_TIMEOUT = 30.0
"""Seconds for planning the remedies of all findings. Some plans read data directories over SSH."""
RETRY_INTERVAL = 10.0
"""Seconds until a console plans a refused remedy again although the cluster looks the same."""


class RemedyPlanner:
    """Plans remedies for one state of a cluster.

    Args:
        provider: with all its capabilities, also if the session is read-only.
        read_only: whether the profile forbids changes, so that no changing action can be offered.
    """

    def __init__(
        self, state: ClusterState, provider: Provider, backups: Snapshots, *, read_only: bool = False
    ) -> None:
        self._request = Request(state, _without_helper_pods(provider), None, {}, "diagnose", backups)
        self._actions = {action.id: action for action in actions_for(provider, read_only)}
        self._unavailable = (
            "the profile is read-only" if read_only else f"not supported for kind {provider.kind}"
        )

    def plan(self, remedy: Remedy) -> Remedy:
        """Return the remedy with all required arguments. Raises EtcdtuiError if it would be refused."""
        state, action = self._request.state, self._actions.get(remedy.action)
        if action is None:
            raise UsageError(self._unavailable)
        row = state.row_by_key(remedy.row) or state.row_of_node(remedy.row)
        if action.scope is Scope.NODE and (row is None or state.is_foreign(row)):
            raise UsageError("it requires a member of this cluster")
        request, options = replace(self._request, row=row), dict(remedy.options)
        if missing := {field.name for field in action.fields if field.required} - options.keys():
            form = (prompt for prompt in prompts(action, request) if prompt.kind is not Kind.SECRET)
            options |= {prompt.name: prompt.proposal for prompt in form if prompt.name in missing}
        with without_trials():
            plan = action.plan(replace(request, options=values(action, options)))
        refusals = [verdict for verdict in guards.review(plan, state) if not verdict.ok]
        for verdict in refusals:
            if not (remedy.override and verdict.overridable):
                raise GuardRefused(verdict.reason)
        return Remedy(action.id, row.key if row else "", tuple(options.items()), bool(refusals))

    def choose(self, finding: Finding) -> Finding:
        """Return the finding with one candidate, the first that can be planned, or with none."""
        refusals = []
        for candidate in finding.remedies:
            try:
                remedy = self.plan(candidate)
            except (EtcdtuiError, OSError) as error:
                refusals.append(_refusal(candidate, str(error)))
            else:
                return replace(
                    finding, remedy=remedy.action, row=remedy.row or finding.row, candidates=(remedy,)
                )
        return _without_remedy(finding, refusals)

    def choose_all(self, findings: Iterable[Finding]) -> tuple[Finding, ...]:
        """Apply `choose` to all findings in parallel, for at most `PLANNING_TIMEOUT` seconds."""
        findings = tuple(findings)
        late = f"not planned within {PLANNING_TIMEOUT:g} s"
        results = [_without_remedy(f, [_refusal(remedy, late) for remedy in f.remedies]) for f in findings]

        # Many findings can share their remedies, such as those of certificates that expire together.
        groups: dict[tuple[Remedy, ...], list[int]] = {}
        for index, finding in enumerate(findings):
            groups.setdefault(finding.remedies, []).append(index)

        def choose(indexes: list[int]) -> None:
            first = findings[indexes[0]]
            chosen = self.choose(replace(first, row="", candidates=first.remedies))
            for index in indexes:
                results[index] = replace(
                    findings[index], remedy=chosen.remedy, row=chosen.row or findings[index].row,
                    candidates=chosen.candidates, refusals=chosen.refusals,
                )  # fmt: skip

        jobs = (partial(choose, indexes) for remedies, indexes in groups.items() if remedies)
        run_all(jobs, "remedies", PLANNING_TIMEOUT)
        return tuple(results)


def _refusal(remedy: Remedy, reason: str) -> str:
    return f"{remedy.action.removesuffix('-node')} is not possible: {sanitize(reason, 300)}"


def _without_remedy(finding: Finding, refusals: list[str]) -> Finding:
    return replace(finding, remedy="", candidates=(), refusals=tuple(refusals))


def _without_helper_pods(provider: Provider) -> Provider:
    """Return a provider whose planning creates nothing: Kubernetes reads a stopped member's data in a pod."""
    if not isinstance(provider, Orchestrated):
        return provider

    def refuse(node: str) -> None:
        raise NotOffered(f"{node}: reading its data needs a helper pod")

    limited = copy.copy(provider)
    vars(limited)["inspect_data"] = refuse
    return limited


class RemedyWatcher:
    """Plans the remedies of an open console in the background, whenever its problems change.

    Args:
        planner: returns the planner for a state.
        publish: receives the `Remedy.key` of all remedies that were refused.
    """

    def __init__(
        self, planner: Callable[[ClusterState], RemedyPlanner], publish: Callable[[frozenset[str]], None]
    ) -> None:
        self._planner, self._publish = planner, publish
        self._planned_for: Hashable = None
        self._planned_at = 0.0
        self._state = ClusterState("")
        self._worker = Worker(self._plan, lambda _error: None)

    def close(self) -> None:
        self._worker.close()

    def update(self, state: ClusterState) -> None:
        """Take note of a new state; does not block. A healthy cluster causes no planning."""
        candidates = tuple(_candidates(state))
        if not candidates and not state.refused_remedies:
            self._planned_for = None
            return
        rows = tuple((row.key, row.state, row.node and row.node.run_state) for row in state.rows)
        retry = state.refused_remedies and time.monotonic() - self._planned_at > RETRY_INTERVAL
        if (candidates, rows) != self._planned_for or retry:
            self._planned_for, self._state, self._planned_at = (candidates, rows), state, time.monotonic()
            self._worker.wake(again=True)

    def _plan(self) -> None:
        state, refused = self._state, set()
        planner = self._planner(state)
        for candidates in _candidates(state):
            for remedy in candidates:
                try:
                    planner.plan(remedy)
                    break
                except (EtcdtuiError, OSError):
                    refused.add(remedy.key)
        if refused != state.refused_remedies or state is not self._state:
            self._publish(frozenset(refused))


def _candidates(state: ClusterState) -> Iterator[tuple[Remedy, ...]]:
    return (finding.remedies for finding in polled_findings(state) if finding.remedies)
