"""Records what each step expects to find on its node, and compares that with the node later.

An expectation allows the value at planning time and each value that the plan itself sets. So it holds at any
point of the plan and of its undo, and the review can check all steps at once.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache, partial

from etcdtui.model.cluster import ClusterState, Member
from etcdtui.model.redaction import public_value
from etcdtui.model.releases.versions import parse_version
from etcdtui.model.settings.values import is_same
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.rolling import RestartWithVersion, SwitchVersion, VersionChange
from etcdtui.ops.arguments.settings import Reconfigure
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.plan import Expected, Plan, Step, all_args
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import has_member_scripts

_Settings = Mapping[str, str] | Unknown


def with_expectations(
    plan: Plan, state: ClusterState, provider: Provider, stale: Sequence[Step] = ()
) -> Plan:
    """Record the expectations of new steps.

    Args:
        stale: the steps of a stale plan that this plan replaces. Their versions and settings stay expected,
            so that a later change by someone else is not overwritten without consent.
    """
    if plan.mode.continues:
        return plan

    settings_of = cache(partial(_read_settings, provider))
    earlier = {(step.verb, step.node): replace(step.expects, members=()) for step in stale}
    recorded = _with_each(plan.steps, partial(_expected, plan, state, settings_of))
    steps = [_expecting(step, earlier.get((step.verb, step.node), step.expects)) for step in recorded]
    return replace(plan, steps=expect_members(steps, plan.members))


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
        return _expecting(replace(step, undo=step.undo and update(step.undo)), expected(step))

    return tuple(map(update, steps))


def _expecting(step: Step, expected: Expected) -> Step:
    """The start stays, because it belongs to the step's call."""
    return replace(step, expects=replace(expected, start=step.expects.start))


def _expected(
    plan: Plan, state: ClusterState, settings_of: Callable[[str], _Settings], step: Step
) -> Expected:
    if isinstance(step.args, VersionChange) and (version := _running_version(step, state)):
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
    return step.args if isinstance(step.args, Reconfigure) and step.args.settings_paths else None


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
    return public_value(name, value) if value else ""


def replacement(step: Step, state: ClusterState) -> Member | None:
    """Return the member on a step's node if it has joined the cluster since planning."""
    expected = step.expects.members
    # A member list without any of them belongs to a restored cluster, which has its own checks.
    if not any(member.id in expected for member in state.members):
        return None
    row = state.row_of_node(step.node)
    return row.member if row is not None and row.member_id not in expected else None


def differences(step: Step, state: ClusterState, provider: Provider) -> Iterator[Refusal]:
    """Yield a refusal for each expectation that the step's node does not meet."""
    node = sanitize(step.node)
    # The scripts of some pods replace their member whenever the plan restarts them.
    if (member := replacement(step, state)) and not has_member_scripts(provider):
        yield Refusal(f"{node} was replaced by member {member.hex_id} since the plan was made", Lift.NEW_PLAN)

    versions = step.expects.versions
    if versions and (version := _running_version(step, state)) and version not in versions:
        text = f"{node} runs etcd {version} now, and the plan expects {' or '.join(versions)}"
        yield Refusal(text, Lift.WAIVER)

    if (edit := _edit(step)) is None or (allowed := step.expects.settings) is None:
        return
    if isinstance(settings := _read_settings(provider, step.node), Unknown):
        yield Refusal(f"the settings of {node} are unknown: {settings.reason}", Lift.WAIVER)
    elif changed := ", ".join(_later_changes(edit, allowed, settings)):
        text = f"the plan would overwrite a later change on {node} ({sanitize(changed, 400)})"
        yield Refusal(text, Lift.WAIVER)


def reverted(step: Step, state: ClusterState, provider: Provider) -> Iterator[str]:
    """Describe the version and the settings of a completed step that its node no longer has."""
    if isinstance(change := step.args, VersionChange):
        version = _running_version(step, state)
        if version and parse_version(version) != parse_version(change.version):
            yield f"{step.node} runs etcd {version} instead of {change.version}"

    if (edit := _edit(step)) is None or not edit.settings:
        return
    if isinstance(settings := _read_settings(provider, step.node), Unknown):
        yield f"the settings of {step.node} are unknown: {settings.reason}"
        return
    written = {name: (_masked(name, value or ""),) for name, value in edit.settings.items()}
    for setting in _later_changes(edit, written, settings):
        yield f"{step.node} has {setting} now"


def _later_changes(
    edit: Reconfigure, allowed: Mapping[str, Sequence[str]], settings: Mapping[str, str]
) -> Iterator[str]:
    # An undo restores whole files.
    for name in sorted({*allowed, *settings} if edit.undo else edit.settings):
        value = settings.get(name, "")
        expected = allowed.get(name, ("",))
        is_expected = any(is_same(name, value or None, other or None) for other in expected)
        # A member with data ignores these settings, and other steps rewrite them.
        if not is_expected and not name.startswith("initial-cluster"):
            yield f"{name}={value or '(default)'}"
