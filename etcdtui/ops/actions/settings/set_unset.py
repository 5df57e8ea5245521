"""Actions that set and unset etcd's settings on all members, one at a time."""

import difflib
import json
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from etcdtui.config import writer
from etcdtui.debug_log import suppress
from etcdtui.errors import AlreadyDone, CannotPlan, EtcdtuiError, NodeError, UsageError
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.exit_reason import last_run
from etcdtui.model.cluster import EndpointRow
from etcdtui.model.notes import Note, effect, routine, warning
from etcdtui.model.redaction import without_variables
from etcdtui.model.settings import values
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.pasted import split_assignments
from etcdtui.model.settings.setting import Changes
from etcdtui.model.settings.values import DEFAULT_QUOTA, MODE, QUOTA, RETENTION, is_same
from etcdtui.model.text import name_list, sanitize
from etcdtui.ops.actions.settings.new_settings import check_all_nodes, check_changes, read_settings
from etcdtui.ops.arguments.base import Args
from etcdtui.ops.arguments.settings import ExpectedSettings, Restart, UpdateProfile
from etcdtui.ops.engine.action import (
    Action,
    Kind,
    Options,
    Reach,
    Request,
    Scope,
    WordList,
    make_plan,
    option,
)
from etcdtui.ops.engine.answers import Refusal
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.verifications import CheckResult
from etcdtui.ops.shared.containers import leave_settings
from etcdtui.ops.shared.maintenance import steps as maintenance_steps
from etcdtui.ops.shared.maintenance.checks import QUOTA_FULL_PERCENT
from etcdtui.ops.shared.maintenance.executors import running_quota
from etcdtui.ops.shared.reconfigure import NodeChange, change_steps, verifier
from etcdtui.ops.shared.rolling import steps as rolling_steps
from etcdtui.providers.base import Provider, is_managed
from etcdtui.providers.capabilities import settings_of
from etcdtui.providers.settings.node_files import FileEdit
from etcdtui.suggestions import Command

LOG_LINES = 500
_LOGGED = ("snapshot-count", "heartbeat-interval", "election-timeout", "max-request-bytes", "pre-vote", MODE)
"""Settings that etcd's log line ``starting an etcd server`` reports in a comparable form."""


# -- running values ------------------------------------------------------------------------


def _logged_values(provider: Provider, node: str) -> dict[str, str]:
    """Return the settings that etcd logged at its last start, if that line is still near the end."""
    with suppress(EtcdtuiError, ValueError):
        lines = (
            provider.inspector.logs.log_tail(node, LOG_LINES) if provider.inspector.logs is not None else ()
        )
        # etcd 3.4's default logger omits the settings, and an earlier run must not be taken for this one.
        for line in reversed(last_run(lines)):
            if '"starting an etcd server"' in line:  # text of etcd
                fields = json.loads(line[line.index("{") :])
                return {name: str(value).lower() for name, value in fields.items()}
    return {}


def _mismatch(
    provider: Provider, row: EndpointRow, changes: Changes, reader: Callable[[str], EtcdReader] | None
) -> str:
    """Return the first difference between the changes and what a member runs with; empty if none."""
    node = row.node.name if row.node else row.name
    started_with = provider.inspector.running_settings(node)
    if started_with is None:
        return f"the settings of the process on {node} cannot be read"
    # A lower log level or another destination leaves the line of an earlier start as the last one.
    logs_start = started_with.get("log-level", "info") in ("info", "debug") and "log-outputs" not in changes
    logged = _logged_values(provider, node) if logs_start and changes.keys() & {*_LOGGED, RETENTION} else {}
    for name, value in changes.items():
        actual = started_with.get(name) or None
        if name == QUOTA and (quota := running_quota(row, reader)) and is_same(name, actual, value):
            actual = value if quota == (int(value or 0) or DEFAULT_QUOTA) else str(quota)
        elif value and value != "0" and name in logged and is_same(name, actual, value):
            is_comparable = name in _LOGGED or (name == RETENTION and not value.isdecimal())
            actual = logged[name] if is_comparable else actual
        if not is_same(name, actual, value):
            return (
                f"{node} runs with {name}={sanitize(actual or '(default)', 80)}, not {value or '(default)'}"
            )
    return ""


@verifier("settings.running")
def _runs_with(node: str, args: Args, context: Context) -> CheckResult:
    """Check the running process, its metrics and its log."""
    row = context.state().row_of_node(node)
    changes = ExpectedSettings.read(args).changes
    if row is None:
        return CheckResult(done=False, text=f"{node} is not listed")
    mismatch = _mismatch(context.provider, row, changes, context.reader)
    return CheckResult(not mismatch, mismatch or f"{node} runs with {_summary(changes)}")


def _summary(changes: Changes) -> str:
    return ", ".join(f"{name}={value or '(default)'}" for name, value in changes.items())


# -- planning ------------------------------------------------------------------------------


def plan_set(request: Request) -> Plan:
    """Plan to give settings new values on all members."""
    changes: dict[str, str | None] = {}
    for name, text in split_assignments(SetOptions.of(request).settings):
        values.check_name(name)
        if not text:
            raise UsageError(f"{name}: a value is missing", f"write {name}=VALUE, or use `settings unset`")
        if changes.setdefault(name, value := values.parse_value(name, text)) != value:
            raise UsageError(f"{name} is given twice")
    return _plan(request, SET.id, f"set {_summary(changes)}", f"Set {_summary(changes)}", changes)


def plan_unset(request: Request) -> Plan:
    """Plan to return settings to their defaults on all members."""
    # Without its dashes, a flag does not take the next name as its value.
    names = [name for name, _ in split_assignments(re.sub(r"(?<!\S)-+", "", UnsetOptions.of(request).names))]
    listed = sanitize(", ".join(names))
    return _plan(request, UNSET.id, f"unset {listed}", f"Unset {listed}", dict.fromkeys(names))


def _plan(request: Request, action: str, title: str, closing: str, changes: Changes) -> Plan:
    if not changes:
        raise UsageError("nothing to change was given")
    provider = request.provider
    state = request.state
    rolling = rolling_steps.plan_order(state)
    for veto in check_all_nodes(state):
        raise veto.as_error(CannotPlan)
    current = {node.name: read_settings(provider, node.name) for _, node in rolling.pairs}
    for name in changes:
        # A flag that etcd does not know can be removed: it may be why a member does not start.
        values.check_name(name, {known for settings in current.values() for known in settings.values})
    if any(node.container for node in state.nodes):
        # The operator makes this change by hand, so no step will check it.
        for answer in check_changes(request, current, changes):
            if isinstance(answer, Refusal) and not answer.yields_to_consent:
                raise answer.as_error(CannotPlan)
        leave_settings(request, changes)
    edits: dict[str, tuple[FileEdit, ...]] = {}
    for row, node in rolling.pairs:
        node_edits = settings_of(provider).preview_settings(node.name, changes)
        is_written = all(is_same(n, current[node.name].get(n) or None, v) for n, v in changes.items())
        if not node_edits and not is_written:
            where = ", ".join(
                {current[node.name].values[n].where for n in changes if n in current[node.name].values}
            )
            raise NodeError(
                f"{node.name}: cannot edit the source of the setting ({where})", "edit it manually"
            )
        if not is_written or _mismatch(provider, row, changes, request.reader):
            edits[node.name] = node_edits
    typed = values.file_values(changes, getattr(bootstrap_of(provider), "settings", {}))
    profile_steps, profile_notes = profile_step(provider, {f"settings.{n}": v for n, v in typed.items()})
    alarm_steps, alarm_notes = _after_nospace(request, current, changes)
    if not edits and not profile_steps and not alarm_steps:
        raise AlreadyDone(f"every member runs with {_summary(changes)} already")
    node_changes = [
        NodeChange(
            node, f"change the settings of {sanitize(node)} and restart it", verifier="settings.running",
            args=ExpectedSettings(dict(changes)), settings=changes,
            settings_paths=tuple(edit.path for edit in node_edits),
        )
        for node, node_edits in edits.items()
    ]  # fmt: skip
    rolling = replace(rolling, pairs=tuple(pair for pair in rolling.pairs if pair[1].name in edits))
    notes = (
        *rolling_steps.order_notes(rolling),
        *review_lines(provider, edits),
        *map(warning, values.change_warnings(changes, max((s.db_size for s in state.answers), default=0))),
        *profile_notes,
        *alarm_notes,
        routine(
            "if a member does not come back with the new values, its files are restored and the plan stops"
        ),
    )
    steps = (*change_steps(request, node_changes, Restart.ROLLING), *alarm_steps, *profile_steps)
    rows = tuple(row for row, _ in rolling.pairs)
    return make_plan(
        request, action, title, steps, notes, rows, dangerous=rolling.transferee is None, closing=closing
    )


def review_lines(provider: Provider, edits: Mapping[str, Sequence[FileEdit]]) -> Iterator[Note]:
    """Yield a diff for each file, and the provider's remarks."""
    yield from diff_notes(edits)
    remarks = (
        settings_of(provider).settings_remarks(node, node_edits) for node, node_edits in sorted(edits.items())
    )
    yield from dict.fromkeys(remark for node_remarks in remarks for remark in node_remarks)


def diff_notes(edits: Mapping[str, Sequence[FileEdit]]) -> Iterator[Note]:
    """Yield a diff for each file. Nodes with the same diff share it."""
    diffs: dict[tuple[str, ...], list[str]] = {}
    for node, node_edits in sorted(edits.items()):
        for edit in node_edits:
            diffs.setdefault((edit.path, *_diff(edit)), []).append(node)
    for (path, *lines), names in diffs.items():
        yield effect(sanitize(f"{path} ({name_list(names)}):"), lines=[sanitize(line, 600) for line in lines])


def _diff(edit: FileEdit) -> Iterable[str]:
    """Return only the changed lines. Other lines may hold passwords, and the review is stored in the plan."""
    before, after = (without_variables(text, "(hidden)").splitlines() for text in (edit.before, edit.after))
    lines = list(difflib.unified_diff(before, after, n=0, lineterm=""))
    return (f"{line[0]} {line[1:].strip()}" for line in lines[2:] if not line.startswith("@@"))


def _after_nospace(
    request: Request, current: Mapping[str, MemberSettings], changes: Changes
) -> tuple[tuple[Step, ...], tuple[Note, ...]]:
    """Return the steps that disarm an active NOSPACE alarm if there is room, and a note for the review."""
    state = request.state
    if not state.has_nospace_alarm:
        return (), ()
    quotas = (values.with_changes(settings, changes).get(QUOTA) for settings in current.values())
    quota = min((int(text) if text.isdecimal() else 0) or DEFAULT_QUOTA for text in quotas)
    if any(status.db_size * 100 >= quota * QUOTA_FULL_PERCENT for status in state.answers):
        return (), (
            warning("the NOSPACE alarm stays, because the quota is still used up", Command("free-space")),
        )
    # The precondition would compare with the old quota as long as the metrics have not been read again.
    disarm = replace(maintenance_steps.disarm_step("NOSPACE", quota), guards=())
    steps = (disarm, maintenance_steps.verify_writes_step(request.plan_id))
    return steps, (
        effect("the NOSPACE alarm is disarmed at the end, because the databases are below the quota"),
    )


# -- the profile of a bootstrapped cluster ---------------------------------------------------


def bootstrap_of(provider: Provider) -> object:
    """Return the `bootstrap` section of the provider's profile, or None."""
    return provider.bootstrap.profile.bootstrap if provider.bootstrap is not None else None


def profile_step(
    provider: Provider, changes: Mapping[str, object]
) -> tuple[tuple[Step, ...], tuple[Note, ...]]:
    """Return the step that writes values into the profile's `bootstrap` section, and a note for the review.

    Args:
        changes: by dotted key below ``bootstrap``. None removes a key.
    """
    if provider.bootstrap is None or not changes:
        return (), ()
    file = provider.bootstrap.profile.config_file
    text = ", ".join(f"{key}: {'(removed)' if value is None else value}" for key, value in changes.items())
    try:
        if file is None:
            raise UsageError("the profile is not in a configuration file")
        writer.check_writable(file)
        written, old = writer.with_bootstrap_values(file, provider.bootstrap.profile.name, changes)
    except EtcdtuiError as error:
        return (), (warning(f"update `bootstrap` in the profile yourself ({text}): {error.message}"),)
    if written.before == written.after:
        return (), ()
    undo = Step.of(UpdateProfile(dict(old)), "restore the profile", f"edit {file}")
    step = Step.of(UpdateProfile(dict(changes)), "update the profile", f"{file}: {text}", undo=undo)
    return (step,), (effect(f"the profile's `bootstrap` section in {file} is updated too"),)


@executor(UpdateProfile)
def _write_profile(args: UpdateProfile, context: Context) -> str:
    provider = context.provider
    if provider.bootstrap is None or provider.bootstrap.profile.config_file is None:
        raise UsageError("the profile is not in a configuration file")
    written, _ = writer.with_bootstrap_values(
        provider.bootstrap.profile.config_file, provider.bootstrap.profile.name, args.values
    )
    writer.save(written)
    provider.bootstrap.replan(getattr(written.profile, "bootstrap", None))
    return f"updated profile {provider.bootstrap.profile.name} in {written.file}"


class SetOptions(Options):
    settings = option(
        "Settings",
        Kind.TEXT,
        "NAME=VALUE, such as quota-backend-bytes=8GiB",
        required=True,
        flag_help="the settings to change, such as quota-backend-bytes=8GiB",
    )


SET = Action(
    id="settings-set",
    title="Change settings",
    help="Set etcd's settings on all members and restart them one at a time",
    scope=Scope.CLUSTER,
    offered=is_managed,
    plan=plan_set,
    fields=SetOptions.fields,
    group="rolling",
    subcommand="settings set",
    word_list=WordList("NAME=VALUE", takes_flags=True, takes_values=True),
    reach=Reach.ALL_HOSTS,
)


class UnsetOptions(Options):
    names = option(
        "Settings",
        Kind.TEXT,
        "names, such as snapshot-count",
        required=True,
        flag_help="the settings to remove, such as snapshot-count",
    )


UNSET = Action(
    id="settings-unset",
    title="Unset settings",
    help="Return etcd's settings to their defaults on all members and restart them one at a time",
    scope=Scope.CLUSTER,
    offered=is_managed,
    plan=plan_unset,
    fields=UnsetOptions.fields,
    group="rolling",
    subcommand="settings unset",
    word_list=WordList("NAME", takes_flags=True),
    reach=Reach.ALL_HOSTS,
)
