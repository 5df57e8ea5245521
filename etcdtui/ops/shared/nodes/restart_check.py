"""Checks a restart with what only its plan knows: it tries the new settings, and reads the stored data."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from functools import partial

from etcdtui.errors import EtcdtuiError, UsageError
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.notes import Note, harm, routine, warning
from etcdtui.model.observed.facts import Role, Unchecked, shared_problems
from etcdtui.model.settings.member import SettingProblem
from etcdtui.model.settings.setting import Changes
from etcdtui.model.state.host_comeback import certificate_obstacles
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.model.waivers import Risk
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.nodes import StartNode, StopNode
from etcdtui.ops.engine.answers import Refusal
from etcdtui.ops.engine.plan import all_args
from etcdtui.ops.engine.preconditions import Answers, Facts, Moment, optional
from etcdtui.ops.shared.nodes import repairs
from etcdtui.ops.shared.nodes.startable import check_startable
from etcdtui.providers.base import Provider
from etcdtui.providers.settings.facts import READ_TIMEOUT, read_facts, uses_tls
from etcdtui.tasks import Tasks

MAX_REASONS = 3


def check_restart(
    provider: Provider,
    state: ClusterState,
    nodes: Iterable[str],
    *,
    changes_version: bool = False,
    changed: Changes | None = None,
    is_thorough: bool = True,
) -> tuple[Note | Unknown | Refusal, ...]:
    """Return notes on the passed checks, and on the checks that could not run.

    Returns only a refusal if a node would not start, or would be cut off from its peers or clients. Open
    connections outlive an invalid certificate, so the cluster can look healthy until the restart.

    Args:
        changed: settings that get new values before the restart, so that their problems do not count.
        is_thorough: whether to try the settings, and to read the data.
    """
    rows = [row for row in map(state.row_of_node, nodes) if row is not None]
    if not rows or provider.inspector.node_config is None:
        return ()
    names = {row.name for row in rows}
    concerned = state if uses_tls(state) else replace(state, rows=tuple(rows))
    facts = read_facts(provider, concerned, state.scaled(READ_TIMEOUT))
    has_connections = any(row.reading.answered for row in rows)
    peers = {row.name for row in state.rows if row.reading.answered} if has_connections else set()
    reasons = [
        *(obstacle.reason for obstacle in certificate_obstacles(state, facts, names)),
        *_setting_problems(
            {name: settings.problems for name, settings in facts.settings.items() if name in names},
            changed or (),
            changes_version,
        ),
    ]
    if not reasons and is_thorough and provider.inspector.try_settings is not None:
        rejections, untried = _ask_etcd(
            provider.inspector.try_settings,
            [row for row in rows if row.name in facts.settings],
            changed or {},
        )
        errors = {
            name: [SettingProblem(text, (), (text,)) for text in texts] for name, texts in rejections.items()
        }
        reasons = _setting_problems(errors, (), changes_version)
        facts = replace(facts, unchecked=(*facts.unchecked, *untried))
        if reasons and changed:
            raise UsageError("; ".join(reasons[:MAX_REASONS]), "nothing was changed")
    if reasons:
        more = f" (and {len(reasons) - MAX_REASONS} more)" if len(reasons) > MAX_REASONS else ""
        unfit = Refusal(
            (
                f"{sanitize(name_list(names), 200)} would not rejoin after a restart: "
                f"{'; '.join(reasons[:MAX_REASONS])}{more}"
            ),
            hint="fix that first; nothing was restarted",
        )
        return (unfit,)
    of_starts = tuple(check_startable(provider, state, rows, changed or ())) if is_thorough else ()
    if refusal := next((answer for answer in of_starts if isinstance(answer, Refusal)), None):
        return (refusal,)
    if failed := [item for item in facts.unchecked if item.has_failed and item.member in names & peers]:
        return tuple(Unknown(f"settings of {item.member}: {item.reason}", has_failed=True) for item in failed)

    lines = facts.unchecked_lines(names | peers)
    checked = "settings and certificates" if facts.certificate_count else "settings"
    warnings = [warning(f"not checked: {check} of {text}") for check, text in lines]
    clients = (fact for fact in facts.certificates if fact.role is Role.API_CLIENT and fact.member in names)
    warnings += (
        harm(
            Risk.LOCKOUT,
            f"the API server cannot reconnect after the restart: {problem.message}; fix that first",
        )
        for problem in shared_problems(clients, state.wall_time)
        if problem.is_fatal
    )
    return (*of_starts, *warnings) or (routine(f"the {checked} allow a restart"),)


def _ask_etcd(
    try_settings: Callable[[str, Changes], str], rows: Sequence[EndpointRow], changes: Changes
) -> tuple[dict[str, list[str]], list[Unchecked]]:
    """Run the trial starts in parallel. Return etcd's errors by member, and the trials that could not run."""
    with Tasks("") as tasks:
        trials = {
            row.name: tasks.submit("trial", partial(try_settings, row.node.name, changes))
            for row in rows
            if row.node and not row.node.unreachable
        }
    rejections = {}
    # The request would only time out.
    lost = (row.name for row in rows if row.node and row.node.unreachable)
    untried = [Unchecked("trial start", name, "its machine does not respond") for name in lost]
    for name, trial in trials.items():
        try:
            if reason := trial.result():
                rejections[name] = [f"etcd rejects the settings: {sanitize(reason, 400)}"]
        except EtcdtuiError as error:
            untried.append(Unchecked("trial start", name, sanitize(error.message, 200)))
    return rejections, untried


def check_restarts(facts: Facts) -> Answers:
    """Run `check_restart` for the nodes that the steps restart."""
    plan = facts.plan
    if repairs.gets_other_files(facts):
        return

    started = {start.node for start in all_args(facts.steps, StartNode)}
    nodes = {stop.node for stop in all_args(facts.steps, StopNode)} & started
    nodes |= {step.node for step in facts.steps if step.has(Trait.RESTARTS)}
    if plan.undoes:
        # The undo is the repair of a node that does not start.
        nodes &= {row.node.name for row, _ in facts.state.answering if row.node}

    changes_version = repairs.changes_version(plan)
    changed = repairs.chosen_settings(facts)
    # A diagnosis plans its remedies often, also in the background.
    is_thorough = not facts.is_diagnosis and facts.moment is not Moment.STEP
    notes = check_restart(
        facts.provider,
        facts.state,
        sorted(nodes),
        changes_version=changes_version,
        changed=changed,
        is_thorough=is_thorough,
    )
    for note in notes:
        yield optional(note) if isinstance(note, Unknown) else note


def _setting_problems(
    problems: Mapping[str, Sequence[SettingProblem]], changed: Collection[str], changes_version: bool
) -> list[str]:
    """Describe the problems that the plan does not repair by changing these settings."""
    members_by_problem: dict[str, list[str]] = {}
    for name, node_problems in problems.items():
        for problem in node_problems:
            if not repairs.is_changed(problem.terms, changed, changes_version):
                members_by_problem.setdefault(problem.text, []).append(sanitize(name, 60))
    return [f"{name_list(members)}: {problem}" for problem, members in members_by_problem.items()]
