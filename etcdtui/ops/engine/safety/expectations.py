"""Records what each step expects to find on its node, and compares that with the node later.

An expectation allows the value at planning time and each value that the plan itself sets. So it holds at any
point of the plan and of its undo, and the review can check all steps at once.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache, partial

from etcdtui.model.cluster import ClusterState, Member
from etcdtui.model.notes import warning
from etcdtui.model.redaction import without_secrets
from etcdtui.model.settings.values import is_same
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.expectations import AsExpected
from etcdtui.ops.arguments.rolling import RestartWithVersion, SwitchVersion
from etcdtui.ops.arguments.settings import Reconfigure
from etcdtui.ops.engine.guards import Answer, guard
from etcdtui.ops.engine.plan import Expected, Plan, Step, all_args, with_guard
from etcdtui.ops.statefulset.nodes import has_member_scripts
from etcdtui.ops.statefulset.owner_plans import reverts
from etcdtui.providers.base import Provider
from etcdtui.suggestions import Command

_Settings = Mapping[str, str] | Unknown


def with_expectations(plan: Plan, state: ClusterState, provider: Provider) -> Plan:
    """Record the expectations of new steps. For stored steps, put the differences into the review."""
    if not plan.mode.continues:
        settings_of = cache(partial(_read_settings, provider))
        steps = _with_each(plan.steps, partial(_expected, plan, state, settings_of))
        return replace(plan, steps=expect_members(steps, plan.members))
    steps = plan.steps
    for difference in dict.fromkeys(d for step in steps for d in differences(plan, step, state, provider)):
        steps = with_guard(steps, difference)
    unchecked = (
        warning(f"later changes to the settings of {sanitize(step.node)} are reverted too, if there are any")
        for step in steps
        if (edit := _edit(step)) and edit.undo and step.expects.settings is None
    )
    return replace(plan, steps=steps, notes=(*plan.notes, *unchecked))


def expect_members(steps: Sequence[Step], members: tuple[int, ...] | None) -> tuple[Step, ...]:
    """Tie steps to the members at planning time. A node that the steps give a new member is exempt."""
    joining = {step.node for step in steps if step.has(Trait.JOINS)}

    def expected(step: Step) -> Expected:
        if not step.node or step.node in joining or step.expects.members:
            return step.expects
        return replace(step.expects, members=members or ())

    return _with_each(steps, expected)


def _with_each(steps: Iterable[Step], expected: Callable[[Step], Expected]) -> tuple[Step, ...]:
    def update(step: Step) -> Step:
        return replace(step, expects=expected(step), undo=step.undo and update(step.undo))

    return tuple(map(update, steps))


def _expected(
    plan: Plan, state: ClusterState, settings_of: Callable[[str], _Settings], step: Step
) -> Expected:
    if step.is_a(SwitchVersion, RestartWithVersion) and (version := _running_version(step, state)):
        targets = (*all_args(plan.steps, SwitchVersion), *all_args(plan.steps, RestartWithVersion))
        return Expected(versions=tuple(sorted({version, *(target.version for target in targets)})))
    if _edit(step) is None or isinstance(settings := settings_of(step.node), Unknown):
        return Expected()
    allowed: dict[str, tuple[str, ...]] = {name: (value,) for name, value in settings.items()}
    for edit in all_args(plan.steps, Reconfigure):
        for name, value in edit.settings.items():
            allowed[name] = tuple(dict.fromkeys((*allowed.get(name, ("",)), _masked(name, value or ""))))
    return Expected(settings=allowed)


def _edit(step: Step) -> Reconfigure | None:
    """Return the arguments of a step that edits or restores settings."""
    args = step.args_of(Reconfigure)
    return args if args is not None and args.settings_paths else None


def _running_version(step: Step, state: ClusterState) -> str:
    row = state.row_of_node(step.node)
    return status.version if row is not None and (status := row.reading.answer) else ""


def _read_settings(provider: Provider, node: str) -> _Settings:
    if (node_config := provider.inspector.node_config) is None:
        return Unknown("this connection cannot read settings")
    return attempt(
        lambda: {name: _masked(name, item.value) for name, item in node_config(node).settings.values.items()}
    )


def _masked(name: str, value: str) -> str:
    """Return a value as a plan may store it."""
    return "***" if value and "password" in name else without_secrets(value)


def replacement(step: Step, state: ClusterState) -> Member | None:
    """Return the member on a step's node if it has joined the cluster since planning."""
    expected = step.expects.members
    # A member list without any of them belongs to a restored cluster, which has its own checks.
    if not any(member.id in expected for member in state.members):
        return None
    row = state.row_of_node(step.node)
    return row.member if row is not None and row.member_id not in expected else None


def differences(plan: Plan, step: Step, state: ClusterState, provider: Provider) -> Iterator[AsExpected]:
    """Yield a guard that refuses for each expectation that the step's node does not meet."""
    yield from reverts(plan, provider)
    node = sanitize(step.node)
    advice = f"dismiss this plan with {Command('forget')}, and make a new one"
    if not plan.mode.continues:
        advice = "make a new plan"
    # The scripts of some pods replace their member whenever the plan restarts them.
    if (member := replacement(step, state)) and not has_member_scripts(provider):
        yield AsExpected(f"{node} was replaced by member {member.hex_id} since the plan was made: {advice}")
    versions = step.expects.versions
    if versions and (version := _running_version(step, state)) and version not in versions:
        text = f"{node} runs etcd {version} now, and the plan expects {' or '.join(versions)}"
        yield AsExpected(f"{sanitize(text)}: {advice}", overridable=True)
    if (edit := _edit(step)) is None or (allowed := step.expects.settings) is None:
        return
    if isinstance(settings := _read_settings(provider, step.node), Unknown):
        yield AsExpected(f"the settings of {node} are unknown: {sanitize(settings.reason)}", overridable=True)
    elif changed := ", ".join(_later_changes(edit, allowed, settings)):
        text = f"the plan would overwrite a later change on {node} ({sanitize(changed, 400)})"
        yield AsExpected(f"{text}: {advice}", overridable=True)


def _later_changes(
    edit: Reconfigure, allowed: Mapping[str, Sequence[str]], settings: Mapping[str, str]
) -> Iterator[str]:
    # An undo restores whole files.
    for name in sorted({*allowed, *settings} if edit.undo else edit.settings):
        value = settings.get(name, "")
        is_expected = any(is_same(name, value or None, other or None) for other in allowed.get(name, ("",)))
        # A member with data ignores these settings, and other steps rewrite them.
        if not is_expected and not name.startswith("initial-cluster"):
            yield f"{name}={value or '(default)'}"


@guard(AsExpected)
def _as_expected(args: AsExpected, _state: ClusterState) -> Answer:
    """Always refuse."""
    return Answer(False, args.reason, args.overridable, final=not args.overridable)
