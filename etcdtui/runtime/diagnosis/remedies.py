"""Asks the planner which remedy of a finding works in the current state. Nothing is executed."""

import copy
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import NoReturn

from etcdtui.config.profiles import Snapshots
from etcdtui.errors import EtcdtuiError, GuardRefused, ManagedElsewhere, NotOffered, OptionNeeded, UsageError
from etcdtui.model.cluster import ClusterState, Damage
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.safe_advice import RISKY_FIXES, withhold_unsafe
from etcdtui.model.findings.steps import has_general_step, with_step
from etcdtui.model.health import Finding, Instruction, Remedy, Step
from etcdtui.model.text import duration, sanitize
from etcdtui.ops.arguments.cluster import OnlyCopy
from etcdtui.ops.arguments.nodes import DataIsOlder
from etcdtui.ops.engine.action import Kind, Request, Scope, prompts, values
from etcdtui.ops.engine.answers import KEEPS_DATA, WRITES_KEPT, refusals_in
from etcdtui.ops.engine.consent import waivable
from etcdtui.ops.engine.preconditions import Facts, current_answers
from etcdtui.ops.preconditions import PRECONDITIONS
from etcdtui.ops.reach import plan_within_reach
from etcdtui.ops.registry import ACTIONS, actions_for
from etcdtui.providers.base import Provider
from etcdtui.providers.offline.data_dir import DataDamaged
from etcdtui.providers.survey import Surveys
from etcdtui.runtime.diagnosis.failed_fixes import FailedFix
from etcdtui.suggestions import Command, is_plain_word
from etcdtui.tasks import run_all

PLANNING_TIMEOUT = 90.0
"""Seconds for planning the remedies of all findings. A replacement sends many commands over SSH."""
_ACTION_IDS = {action.name: action.id for action in ACTIONS}
_DATA_CHECKS = (DataIsOlder.name, KEEPS_DATA, OnlyCopy.name, WRITES_KEPT)


class _DataAtRisk(GuardRefused):
    """A check has refused a remedy to protect data. Its manual equivalent would destroy the same data."""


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
        surveys: Surveys | None = None,
    ) -> None:
        self._failed = failed
        request = Request(state, _without_helper_pods(provider), None, {}, "diagnose", backups)
        self._request = request.with_surveys(surveys or {})
        self._actions = {action.id: action for action in actions_for(provider, read_only)}
        self._hint = "" if read_only else provider.observer.reach_hint()
        self._unavailable = (
            "the profile is read-only" if read_only else f"not supported for kind {provider.kind}"
        )

    def plan(self, remedy: Remedy) -> Remedy:
        """Return the remedy with all required arguments. Raises EtcdtuiError if it would be refused."""
        state = self._request.state
        action = self._actions.get(remedy.action)
        if action is None:
            raise UsageError(self._unavailable, self._hint)
        row = state.row_by_key(remedy.row) or state.row_of_node(remedy.row)
        if action.scope is Scope.NODE and (row is None or state.is_foreign(row)):
            raise UsageError("it requires a member of this cluster")
        request = replace(self._request, row=row)
        options = dict(remedy.options)
        if missing := {field.name for field in action.fields if field.required} - options.keys():
            form = (prompt for prompt in prompts(action, request) if prompt.kind is not Kind.SECRET)
            options |= {prompt.name: prompt.proposal for prompt in form if prompt.name in missing}
        plan = plan_within_reach(action, replace(request, options=values(action, options)))
        answers = current_answers(PRECONDITIONS, Facts(plan, plan.steps, request))
        refusals = refusals_in(answers)
        final = [verdict for verdict in refusals if not (remedy.override and verdict.overridable)]
        for verdict in final:
            if verdict.loses_data or verdict.check in _DATA_CHECKS:
                raise _DataAtRisk(verdict.reason)
        if final:
            raise GuardRefused(final[0].reason)
        for failed in self._failed:
            if (failed.action, failed.row) == (action.id, row.key if row else ""):
                text = f"it failed {duration(failed.age)} ago, and no change was seen since: {failed.reason}"
                raise _JustFailed(text)
        waived = ",".join(waivable(refusals))
        return Remedy(action.id, row.key if row else "", tuple(options.items()), bool(refusals), waived)

    def choose_all(self, findings: Iterable[Finding]) -> tuple[Finding, ...]:
        """Leave each finding its first candidate that can be planned within `PLANNING_TIMEOUT`, or none."""
        findings = withhold_unsafe(self._request.state, map(with_step, findings))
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
            manual = finding.manual
            for best in finding.remedies[:1]:
                error = reasons.get(best, late)
                if has_general_step(finding):
                    manual = (_refusal(best, error), *manual)
                instead = self._with_missing_option(best, error) or (_instead(best, error),)
                manual = tuple(filter(None, instead)) or manual
            if finding.code is Code.MEMBER_DOWN and finding.row in obstacles:
                manual = (obstacles[finding.row],)
            refused = tuple(candidate.action for candidate in finding.remedies)
            return replace(finding.offering(), refusals=tuple(refusals), refused=refused, manual=manual)

        run_all((partial(choose, candidates) for candidates in groups), "remedies", PLANNING_TIMEOUT)
        obstacles = start_obstacles(dict(reasons))
        planned = [self._without_impossible_options(result(finding)) for finding in findings]
        return self._without_refused_commands(planned)

    def _with_missing_option(self, remedy: Remedy, error: Exception) -> tuple[Step, ...]:
        """Return the missing fact and the command that takes it; empty after any other error."""
        row = self._request.state.row_by_key(remedy.row)
        if not isinstance(error, OptionNeeded) or error.option is None:
            return ()

        target = row.name if row is not None and is_plain_word(row.name) else remedy.row or "NODE"
        command = Command.action(error.option.command, target)
        command = command.with_option(error.option.name, error.option.placeholder)
        steps: tuple[Step, ...] = sanitize(error.message, 1000), Instruction("name it, and run", (command,))

        can_replace = row is not None and row.member is not None and self._request.state.leader_id is not None
        if can_replace and error.option.name == "data_dir":
            replacement = Command.action("replace-member", target)
            steps += (Instruction("if only a copy is left, run", (replacement,)),)
        return steps

    def _without_impossible_options(self, finding: Finding) -> Finding:
        """Drop the optional steps that would be refused, or that cannot be planned in time."""
        optional = [step for step in finding.manual if isinstance(step, Instruction) and step.is_optional]
        if not optional:
            return finding

        possible: list[Step] = []

        def ask(step: Instruction) -> None:
            if all(self.first_possible([remedy], {}) for remedy in _commands(step)):
                possible.append(step)

        run_all((partial(ask, step) for step in optional), "remedies", PLANNING_TIMEOUT)
        steps = (step for step in finding.manual if step not in optional or step in possible)
        return replace(finding, manual=tuple(steps))

    def _without_refused_commands(self, findings: Sequence[Finding]) -> tuple[Finding, ...]:
        steps = (step for finding in findings if not finding.remedy for step in finding.manual)
        refusals: dict[Remedy, str] = {}

        def ask(remedy: Remedy) -> None:
            refusals[remedy] = self.refusal_of_command(remedy)

        commands = {remedy for step in steps for remedy in _commands(step)}
        run_all((partial(ask, remedy) for remedy in commands), "remedies", PLANNING_TIMEOUT)
        return tuple(replace(finding, manual=tuple(_usable_steps(finding, refusals))) for finding in findings)

    def refusal_of_command(self, remedy: Remedy) -> str:
        """Return the reason for refusing a command of a manual fix; empty if none is known."""
        if remedy.action not in self._actions:
            return self._unavailable
        try:
            # Without options, it is the start after a repair, which cannot be planned before that repair.
            if remedy.options:
                self.plan(remedy)
        except UsageError:
            return ""  # A placeholder, such as SIZE.
        except (EtcdtuiError, OSError) as error:
            return str(error)
        return ""

    def first_possible(self, candidates: Iterable[Remedy], refused: dict[Remedy, Exception]) -> Remedy | None:
        """Return the first candidate that can be planned. Those before it are added to `refused`."""
        for candidate in candidates:
            try:
                return self.plan(candidate)
            except (EtcdtuiError, OSError) as error:
                refused[candidate] = error
        return None

    def find_damage(self, refused: dict[Remedy, Exception]) -> Iterator[Damage]:
        """Plan the start of each stopped member, if any is known to be damaged. Adds to `refused`."""
        state = self._request.state
        if not state.damaged_data and not any(isinstance(error, DataDamaged) for error in refused.values()):
            return

        for row in state.rows:
            is_member = row.member is not None or not state.members_known
            if not (is_member and row.node and row.node.run_state.has_ended):
                continue
            start = Remedy("start-node", row.key)
            if start not in refused:
                self.first_possible([start], refused)
            if isinstance(error := refused.get(start), DataDamaged):
                yield Damage(row.node.name, error.message, error.is_database)


def _commands(step: Step) -> Iterator[Remedy]:
    """Yield the actions of a step. Only a step that has another way is worth planning with its options."""
    if isinstance(step, Instruction):
        for command in step.commands:
            if command == Command("cleanup"):
                # Without a selection, it only lists.
                continue
            if action := _ACTION_IDS.get(command.name.replace(" ", "-")):
                yield Remedy(action, command.node, (command.options or ()) if step.otherwise else ())


def _usable_steps(finding: Finding, refusals: Mapping[Remedy, str]) -> Iterator[Step]:
    """Replace each step whose command would be refused. Without another way, add the obstacle."""
    for step in finding.manual:
        refused = [remedy for remedy in _commands(step) if refusals.get(remedy)]
        if refused and isinstance(step, Instruction) and step.otherwise:
            yield step.otherwise
        else:
            yield step
            yield from (f"from here, {_refusal(remedy, refusals[remedy])}" for remedy in refused[:1])


def _refusal(remedy: Remedy, error: Exception | str) -> str:
    return f"{remedy.action.removesuffix('-node')} is not possible: {sanitize(str(error), 1000)}"


def start_obstacles(refused: Mapping[Remedy, Exception]) -> dict[str, str]:
    """Return the starts that a check refuses, by row. A start by hand would do the harm that it prevents."""
    return {
        remedy.row: _refusal(remedy, error)
        for remedy, error in refused.items()
        if remedy.action == "start-node" and isinstance(error, GuardRefused)
    }


def _instead(remedy: Remedy, error: Exception) -> str:
    """Return the advice that replaces the manual equivalent of a refused remedy. Empty if that is safe."""
    if isinstance(error, _JustFailed):
        action = remedy.action.removesuffix("-node")
        return f"remove the obstacle before you retry `{action}`: {sanitize(str(error), 1000)}"
    if remedy.action not in RISKY_FIXES:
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
