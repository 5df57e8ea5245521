"""Ties each start of a node to the way that its review has shown.

A provider detects its nodes again and again, so a start can find another unit, command or data directory than
the planner did. Only the changes that the plan's own steps make are allowed.
"""

import posixpath
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cache, partial

from etcdtui.errors import EtcdtuiError, NodeError, PlanStale
from etcdtui.model.notes import Note, effect, warning
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.bootstrap import RunBootstrapStep
from etcdtui.ops.arguments.certs import RestartNeighbor
from etcdtui.ops.arguments.members import PrepareNode
from etcdtui.ops.arguments.nodes import StartNode
from etcdtui.ops.arguments.rolling import RestartWithVersion, VersionChange
from etcdtui.ops.arguments.settings import Reconfigure
from etcdtui.ops.engine.plan import Plan, Step, all_args
from etcdtui.providers.base import Provider
from etcdtui.providers.operation import Operation, StartMethod
from etcdtui.suggestions import Command

_BOOTSTRAP_SETTINGS = ("initial-cluster", "discovery")
"""Prefixes of the settings that a member with data ignores. Each step that moves data rewrites them."""
_MAX_DIFFERENCES = 3
_MAX_LINE = 4000

# -- comparing -----------------------------------------------------------------------------


def difference(node: str, reviewed: StartMethod | None, now: StartMethod, steps: Sequence[Step]) -> str:
    """Describe how a node's start differs from the reviewed one. Empty if these steps explain it all."""
    if now.is_proposal and not (reviewed and reviewed.is_proposal):
        return f"with {_label(now)}" + (f" instead of {_label(reviewed)}" if reviewed else "")
    if any(isinstance(step.args, PrepareNode) and step.node == node for step in steps):
        # That step writes the service, so it is not known at the review.
        return ""
    if reviewed is None:
        return f"with {_label(now)}"
    if (now.manager, now.service) != (reviewed.manager, reviewed.service):
        return f"with {_label(now)} instead of {_label(reviewed)}"

    changes = [*_other_places(reviewed, now), *_other_binary(reviewed, now, steps)]
    changes += _other_settings(reviewed, now, steps)
    return ", ".join(changes[:_MAX_DIFFERENCES])


def _label(method: StartMethod) -> str:
    if method.is_proposal:
        return f"a proposed command on {method.data_dir or 'data that was found'}"
    return f"the {method.manager} {method.service}" if method.service else "a command"


def _other_places(reviewed: StartMethod, now: StartMethod) -> Iterator[str]:
    if reviewed.data_dir and now.data_dir and now.data_dir != reviewed.data_dir:
        yield f"on {now.data_dir} instead of {reviewed.data_dir}"
    if reviewed.cwd and now.cwd != reviewed.cwd:
        yield f"in {now.cwd or 'the home directory'} instead of {reviewed.cwd}"
    if reviewed.uid is not None and now.uid != reviewed.uid:
        account = "the login account" if now.uid is None else f"UID {now.uid}"
        yield f"as {account} instead of UID {reviewed.uid}"


def _other_binary(reviewed: StartMethod, now: StartMethod, steps: Sequence[Step]) -> Iterator[str]:
    changes_version = any(isinstance(step.args, VersionChange) for step in steps)
    # A binary that was found in the PATH is started again with its full path.
    is_same = reviewed.binary in (now.binary, posixpath.basename(now.binary))
    if not (is_same or changes_version):
        yield f"with {now.binary} instead of {reviewed.binary}"


def _other_settings(reviewed: StartMethod, now: StartMethod, steps: Sequence[Step]) -> Iterator[str]:
    edits = all_args(steps, Reconfigure)
    restores_files = any(edit.undo and edit.settings_paths for edit in edits)
    installs_package = any(change.command for change in all_args(steps, RestartWithVersion))
    if restores_files or installs_package:
        # Both replace whole files, whose content the review does not have.
        return

    edited = {name for edit in edits for name in edit.settings}
    names = set(reviewed.settings) if reviewed.is_partial else {*reviewed.settings, *now.settings}
    for name in sorted(names - edited):
        value = now.settings.get(name, "")
        if value != reviewed.settings.get(name, "") and not name.startswith(_BOOTSTRAP_SETTINGS):
            yield f"with {name}={value}" if value else f"without {name}"


def _problem(node: str, change: str) -> str:
    return sanitize(f"{node} would start {change}, which was not reviewed", 600)


def _starts_node(step: Step) -> bool:
    return bool(step.node) and step.has(Trait.STARTS | Trait.RESTARTS)


def _current_start(provider: Provider, node: str) -> Operation | None:
    """Return the start of a node as it was last detected; None if the node cannot be started yet."""
    if provider.lifecycle is None or provider.orchestration is not None:
        return None
    try:
        return provider.lifecycle.plan_start(node).unchecked()
    except EtcdtuiError:
        return None


# -- the review ----------------------------------------------------------------------------


def with_current_starts(plan: Plan, provider: Provider, earlier: Sequence[Step] = ()) -> Plan:
    """Record the starts as the preconditions have just read them. Stored steps get the current start.

    Args:
        earlier: the steps of the interrupted plan, if this plan resumes or undoes one.
    """
    start_of = cache(partial(_current_start, provider))
    notes: list[Note] = []

    def update(step: Step) -> Step:
        operation = start_of(step.node) if _starts_node(step) else None
        if operation is None or (now := operation.start) is None:
            return step

        shown = step.expects.start
        if not plan.mode.continues:
            # A node that has changed during the planning is refused when the plan starts.
            return step.with_start(now) if shown is None or shown.line == now.line else step
        if any(isinstance(other.args, PrepareNode) and other.node == step.node for other in plan.steps):
            return step
        notes.extend(_notes_on_stored(step, now, (*earlier, *plan.steps)))
        return step.with_call(operation) if isinstance(step.args, StartNode) else step.with_start(now)

    edited: set[str] = set()

    def reviewed(step: Step) -> Step:
        step = update(step)
        follows_edit = step.node in edited and isinstance(step.args, StartNode)
        start = start_of(step.node) if follows_edit else None
        return replace(step, call=start.after_edit().summary) if start and start.outline else step

    steps = []
    for step in plan.steps:
        if isinstance(step.args, Reconfigure) and step.args.settings_paths:
            edited.add(step.node)
        # The undo of a stored step is updated when it gets its own review.
        undo = step.undo if step.undo is None or plan.mode.continues else reviewed(step.undo)
        steps.append(replace(reviewed(step), undo=undo))
    return replace(plan, steps=tuple(steps), notes=tuple(dict.fromkeys((*notes, *plan.notes))))


def _notes_on_stored(step: Step, now: StartMethod, steps: Sequence[Step]) -> Iterator[Note]:
    stored = step.expects.start
    if stored is not None and (change := difference(step.node, stored, now, steps)):
        yield warning(sanitize(f"unlike in the interrupted plan, {step.node} starts {change}", 600))
    if not isinstance(step.args, StartNode) and now.binary and (stored is None or stored.line != now.line):
        # The stored call of such a step has several operations, and cannot be made again.
        yield effect(sanitize(f"current command of {step.node}: {now.line}", _MAX_LINE))


def require_saved_starts(saved: Plan, new: Plan) -> None:
    """Raise PlanStale if the plan that was made from a saved one starts a node in another way."""
    starts = {step.node: step.expects.start for step in saved.steps if _starts_node(step)}
    for step in filter(_starts_node, new.steps):
        reviewed, now = starts.get(step.node), step.expects.start
        if reviewed is None or now is None:
            # Earlier releases have not saved their starts. The new plan has its own review.
            continue

        if reviewed.service or now.is_partial:
            # A restart may be saved to apply a later edit of the unit, and root may be locked by now.
            reviewed = replace(reviewed, settings={}, is_partial=True, cwd="")
        if change := difference(step.node, reviewed, now, new.steps):
            raise PlanStale(f"the saved plan cannot run: {_problem(step.node, change)}", "make a new plan")


# -- the running plan ----------------------------------------------------------------------


def changed_starts(plan: Plan, steps: Iterable[Step], provider: Provider) -> Iterator[str]:
    """Describe the starts among these steps that are already known to differ. Reads nothing."""
    for step in filter(_starts_node, steps):
        reviewed = step.expects.start
        operation = None if reviewed is None else _current_start(provider, step.node)
        if operation is None or operation.start is None:
            continue
        if change := difference(step.node, reviewed, operation.start, plan.steps):
            yield _problem(step.node, change)


def require_reviewed_start(plan: Plan, index: int, now: StartMethod, provider: Provider) -> None:
    """Raise PlanStale or NodeError if a step is about to start its node in another way than reviewed."""
    step = plan.steps[index]
    if isinstance(step.args, (RunBootstrapStep, RestartNeighbor)):
        # The first has just written the service from the profile, and the second names its unit.
        return

    # A failed switch of the version runs the start that follows it.
    starts = (later for later in plan.steps[index:] if later.node == step.node and _starts_node(later))
    reviewed = next(starts, step).expects.start
    if reviewed is None and not _describes_start(provider, step.node):
        return
    if not (change := difference(step.node, reviewed, now, plan.steps)):
        return

    problem = _problem(step.node, change)
    if index == 0 and isinstance(step.args, StartNode):
        raise PlanStale(problem, start_advice(has_begun=False))
    raise NodeError(problem, start_advice(has_begun=True))


def _describes_start(provider: Provider, node: str) -> bool:
    """A provider from a recipe shows only a text, also if it delegates the start to a built-in one."""
    operation = _current_start(provider, node)
    return operation is None or operation.start is not None


def start_advice(*, has_begun: bool) -> str:
    return f"review that start with {Command('resume')}" if has_begun else "make a new plan"
