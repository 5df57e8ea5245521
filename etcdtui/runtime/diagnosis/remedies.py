"""Asks the planner which remedy of a finding works in the current state. Nothing is executed."""

from __future__ import annotations

import copy
from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import partial
from typing import NoReturn

from etcdtui.config.profiles import Snapshots
from etcdtui.errors import EtcdtuiError, GuardRefused, ManagedElsewhere, NotOffered, UsageError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.preconditions import PRECONDITIONS, withhold_unsafe
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.text import duration, sanitize
from etcdtui.ops.arguments.cluster import OnlyCopy
from etcdtui.ops.arguments.nodes import DataIsNewer, DataIsOlder, KeepsData
from etcdtui.ops.engine import guards
from etcdtui.ops.engine.action import Kind, Request, Scope, prompts, values
from etcdtui.ops.nodes.restart_check import without_trials
from etcdtui.ops.reach import plan_within_reach
from etcdtui.ops.registry import actions_for
from etcdtui.providers.base import Provider
from etcdtui.runtime.diagnosis.failed_fixes import FailedFix
from etcdtui.tasks import run_all

PLANNING_TIMEOUT = 30.0
"""Seconds for planning the remedies of all findings. Some plans read data directories over SSH."""
_DATA_GUARDS = (DataIsNewer, DataIsOlder, KeepsData, OnlyCopy)


class _DataAtRisk(GuardRefused):
    """A guard has refused a remedy to protect data. Its manual equivalent would destroy the same data."""


class _JustFailed(EtcdtuiError):
    """The remedy has just failed. Its manual equivalent would only skip the step that stopped it."""


class RemedyPlanner:
    """Plans remedies for one state of a cluster.

    Args:
        provider: with all its parts, also if the session is read-only.
        read_only: whether the profile forbids changes, so that no changing action can be offered.
        failed: the fixes that must not be offered again.
    """

    def __init__(
        self,
        state: ClusterState,
        provider: Provider,
        backups: Snapshots,
        *,
        read_only: bool = False,
        failed: Sequence[FailedFix] = (),
    ) -> None:
        self._failed = failed
        self._request = Request(state, _without_helper_pods(provider), None, {}, "diagnose", backups)
        self._actions = {action.id: action for action in actions_for(provider, read_only)}
        self._hint = "" if read_only else provider.observer.reach_hint()
        self._unavailable = (
            "the profile is read-only" if read_only else f"not supported for kind {provider.kind}"
        )

    def plan(self, remedy: Remedy) -> Remedy:
        """Return the remedy with all required arguments. Raises EtcdtuiError if it would be refused."""
        state, action = self._request.state, self._actions.get(remedy.action)
        if action is None:
            raise UsageError(self._unavailable, self._hint)
        row = state.row_by_key(remedy.row) or state.row_of_node(remedy.row)
        if action.scope is Scope.NODE and (row is None or state.is_foreign(row)):
            raise UsageError("it requires a member of this cluster")
        request, options = replace(self._request, row=row), dict(remedy.options)
        if missing := {field.name for field in action.fields if field.required} - options.keys():
            form = (prompt for prompt in prompts(action, request) if prompt.kind is not Kind.SECRET)
            options |= {prompt.name: prompt.proposal for prompt in form if prompt.name in missing}
        with without_trials():
            plan = plan_within_reach(action, replace(request, options=values(action, options)))
        refusals = [verdict for verdict in guards.review(plan, state) if not verdict.ok]
        final = [verdict for verdict in refusals if not (remedy.override and verdict.overridable)]
        for verdict in final:
            if verdict.loses_data or verdict.check.is_a(*_DATA_GUARDS):
                raise _DataAtRisk(verdict.reason)
        if final:
            raise GuardRefused(final[0].reason)
        for failed in self._failed:
            if (failed.action, failed.row) == (action.id, row.key if row else ""):
                text = f"it failed {duration(failed.age)} ago, and no change was seen since: {failed.reason}"
                raise _JustFailed(text)
        return Remedy(action.id, row.key if row else "", tuple(options.items()), bool(refusals))

    def choose_all(self, findings: Iterable[Finding]) -> tuple[Finding, ...]:
        """Leave each finding its first candidate that can be planned within `PLANNING_TIMEOUT`, or none."""
        findings = withhold_unsafe(self._request.state, findings)
        late = EtcdtuiError(f"not planned within {PLANNING_TIMEOUT:g} s")
        # Many findings can share their remedies, such as those of certificates that expire together.
        groups = {finding.remedies for finding in findings if finding.remedies}
        chosen: dict[tuple[Remedy, ...], Remedy] = {}
        reasons: dict[Remedy, Exception] = {}

        def choose(candidates: tuple[Remedy, ...]) -> None:
            if remedy := self.first_possible(candidates, reasons):
                chosen[candidates] = remedy

        def result(finding: Finding) -> Finding:
            if remedy := chosen.get(finding.remedies):
                return finding.offering(remedy)
            refusals = (_refusal(candidate, reasons.get(candidate, late)) for candidate in finding.remedies)
            instead = (_instead(best, reasons.get(best, late)) for best in finding.remedies[:1])
            manual = tuple(filter(None, instead)) or finding.manual
            refused = tuple(candidate.action for candidate in finding.remedies)
            return replace(finding.offering(), refusals=tuple(refusals), refused=refused, manual=manual)

        run_all((partial(choose, candidates) for candidates in groups), "remedies", PLANNING_TIMEOUT)
        return tuple(map(result, findings))

    def first_possible(self, candidates: Iterable[Remedy], refused: dict[Remedy, Exception]) -> Remedy | None:
        """Return the first candidate that can be planned. Those before it are added to `refused`."""
        for candidate in candidates:
            try:
                return self.plan(candidate)
            except (EtcdtuiError, OSError) as error:
                refused[candidate] = error
        return None


def _refusal(remedy: Remedy, error: Exception) -> str:
    return f"{remedy.action.removesuffix('-node')} is not possible: {sanitize(str(error), 1000)}"


def _instead(remedy: Remedy, error: Exception) -> str:
    """Return the advice that replaces the manual equivalent of a refused remedy. Empty if that is safe."""
    if isinstance(error, _JustFailed):
        action = remedy.action.removesuffix("-node")
        return f"remove the obstacle before you retry `{action}`: {sanitize(str(error), 1000)}"
    if remedy.action not in PRECONDITIONS:
        return ""
    if isinstance(error, ManagedElsewhere) and error.is_distribution:
        return error.advice
    return _refusal(remedy, error) if isinstance(error, _DataAtRisk) else ""


def _without_helper_pods(provider: Provider) -> Provider:
    """Return a provider whose planning creates nothing: Kubernetes reads a stopped member's data in a pod."""
    if not provider.inspector.needs_helper_pod:
        return provider

    def refuse(node: str) -> NoReturn:
        raise NotOffered(f"{node}: reading its data needs a helper pod")

    limited = copy.copy(provider)
    limited.inspector = provider.inspector._replace(inspect_data=refuse)
    return limited
