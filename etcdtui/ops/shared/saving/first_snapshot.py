"""The snapshot with which a risky plan begins, as a net for what no check foresees."""

from collections.abc import Sequence
from dataclasses import replace

from etcdtui.errors import EtcdtuiError, GuardRefused, ProviderError, StepCancelled
from etcdtui.model.cluster import ClusterState, State
from etcdtui.model.notes import Note, StepResult, effect, warning
from etcdtui.model.releases.upgrade import lowest
from etcdtui.model.releases.versions import parse_version
from etcdtui.model.state.availability import Service, service_of
from etcdtui.model.state.quorum import quorum_of
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.backups import SaveFirst
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.members import NodeDecommissioned, RemoveMember
from etcdtui.ops.arguments.nodes import StopAll
from etcdtui.ops.arguments.purposes import Purpose
from etcdtui.ops.arguments.rolling import RestartWithVersion, SwitchVersion
from etcdtui.ops.arguments.settings import Reconfigure, Restart
from etcdtui.ops.engine.action import Action, Kind, Options, Request, option
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.plan import Plan, Step, all_args, guarded_like
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.ops.shared.backups import save_snapshot
from etcdtui.ops.shared.backups.progress import progress_reporter
from etcdtui.ops.shared.backups.save_snapshot import Destination
from etcdtui.ops.shared.backups.snapshots import SnapshotError, default_location
from etcdtui.ops.shared.backups.store import SnapshotStore
from etcdtui.ops.shared.saving.backup import back_up
from etcdtui.providers.capabilities import has_pods
from etcdtui.suggestions import Option

FOLDER = "before-change"
"""Below the profile's location, so that neither retention deletes the snapshots of the other."""
KEEP = 3


class SaveOption(Options):
    no_save = option(
        "Skip the snapshot",
        Kind.BOOL,
        "otherwise one is saved before the minor version changes, or the pods of a quorum are deleted",
        flag_help="do not save a snapshot before the minor version changes, or the pods of a quorum are "
        "deleted",
    )


def with_no_save(action: Action, *, only_pods: bool = True) -> Action:
    """Add the option that skips the snapshot. An action without a form gets it only in the palette."""
    (field,) = SaveOption.fields
    field = replace(field, in_form=bool(action.fields), offered=has_pods if only_pods else None)
    return replace(action, fields=(*action.fields, field))


# -- planning ------------------------------------------------------------------------------


def with_first_snapshot(plan: Plan, request: Request, interrupted: InterruptedPlan | None) -> Plan:
    """Begin a plan with a snapshot if it deletes the pods of a quorum, or changes the minor version."""
    if plan.undoes or (interrupted is not None and not _is_snapshot_open(interrupted)):
        # The plan has its snapshot, or has begun without one. Nothing more may keep it from ending.
        saves = all_args(interrupted.forward.done if interrupted else (), SaveFirst)
        notes = (effect(f"a snapshot was saved first to {sanitize(save.place)}") for save in saves)
        return replace(plan, notes=(*plan.notes, *notes))

    # A resumed plan has its stored step, and the profile may name another location by now.
    steps = tuple(step for step in plan.steps if not isinstance(step.args, SaveFirst))
    if not _is_risky(plan, request):
        return plan
    if SaveOption.of(request).no_save:
        return _beginning_with(plan, steps, effect("no snapshot is saved first, as requested"))
    if not _may_serve(request.state, steps):
        return _beginning_with(plan, steps, effect("no snapshot is saved first, because no quorum answers"))

    settings = request.snapshot_settings
    place = f"{default_location(settings, request.state.name).rstrip('/')}/{FOLDER}/"
    args = SaveFirst(request.state.name, place, settings.recipient)
    save = Step.of(args, "save a snapshot", f"Maintenance.Snapshot of a healthy voter > {sanitize(place)}")
    kind = "an encrypted snapshot" if settings.recipient else "a snapshot"
    note = effect(f"{kind} is saved first to {sanitize(place)}, where the last {KEEP} are kept")
    return _beginning_with(plan, (guarded_like(save, steps[0]), *steps), note)


def _is_snapshot_open(interrupted: InterruptedPlan) -> bool:
    return any(isinstance(step.args, SaveFirst) for step, _ in interrupted.open)


def _beginning_with(plan: Plan, steps: tuple[Step, ...], note: Note) -> Plan:
    """The note comes first, because a brief review shows only the first effects."""
    undone_before = plan.undone_before and plan.undone_before + len(steps) - len(plan.steps)
    return replace(plan, steps=steps, notes=(note, *plan.notes), undone_before=undone_before)


def _is_risky(plan: Plan, request: Request) -> bool:
    archives_data = plan.rebuilds or any(stop.hold for stop in all_args(plan.steps, StopAll))
    if archives_data:
        return False
    if _changes_minor_version(plan.steps, request.state):
        return True
    return has_pods(request.provider) and _deletes_quorum(plan, request.state)


def _changes_minor_version(steps: Sequence[Step], state: ClusterState) -> bool:
    """Taking an unfinished upgrade back does not count: the cluster still has the lower version."""
    low = lowest(state)
    changes = (*all_args(steps, SwitchVersion), *all_args(steps, RestartWithVersion))
    targets = (parse_version(change.version) for change in changes)
    return any(low is None or target is None or target.minor != low.minor for target in targets)


def _deletes_quorum(plan: Plan, state: ClusterState) -> bool:
    """Return whether the steps end the pods of a quorum, at once or one after the other."""
    ending = [step for step in plan.steps if _ends_pod(step)]
    if plan.pursues(Purpose.REMOVES_CLUSTER) or any(step.has(Trait.ALL_NODES) for step in ending):
        return True

    voters = [row.node for row in state.voters] if state.members_known else list(state.nodes)
    ended = [pod for pod in voters if pod and any(pod.is_named(step.node) for step in ending)]
    return bool(ended) and len(ended) >= quorum_of(len(voters))


def _ends_pod(step: Step) -> bool:
    is_stop = step.has(Trait.STOPS | Trait.RESTARTS) and not isinstance(step.args, RemoveMember)
    return is_stop or step.awaits(NodeDecommissioned)


def _may_serve(state: ClusterState, steps: Sequence[Step]) -> bool:
    """A cluster that denies us access may well serve, unless the plan itself is the repair of that."""
    if not state.answers and all(node.run_state.has_ended for node in state.nodes):
        return False

    service = service_of(state)
    is_offline = any(edit.restart is Restart.OFFLINE for edit in all_args(steps, Reconfigure))
    return service is Service.SERVING or not (service.is_outage or is_offline)


# -- the step ------------------------------------------------------------------------------


@executor(SaveFirst)
def _save_first(args: SaveFirst, context: Context) -> StepResult:
    try:
        return _save(args, context)
    except StepCancelled:
        raise
    except EtcdtuiError as error:
        way = error.hint or "remove the cause, and try again"
        hint = f"{way}; to go on without a snapshot, use {Option('no_save')}"
        raise GuardRefused(f"the snapshot cannot be saved: {error.message}", hint) from None


def _save(args: SaveFirst, context: Context) -> StepResult:
    """Once the snapshot is stored, its flaws are warnings: they change neither the plan nor its exit code."""
    state = context.state()
    denied = [row for row in state.rows if row.state is State.NOT_PERMITTED]
    if denied and not state.answers:
        problem = sanitize(f"{denied[0].name} denies access: {denied[0].reading.reason}", 400)
        raise ProviderError(problem, "log in as a user with etcd's root role")

    row = save_snapshot.source(state)
    to = Destination(SnapshotStore.at(args.place), args.cluster, recipient=args.recipient, keep=KEEP)
    progress = progress_reporter(save_snapshot.status_of(row).db_size, is_estimate=True)
    row, saved = back_up(context.reader, context.provider, state, row, to, progress)

    flaws = [saved.omission] if saved.omission else []
    try:
        save_snapshot.apply_retention(context.reader(row.endpoint), saved, KEEP, 0)
    except SnapshotError as error:
        flaws.append(error.message)
    return StepResult(f"saved first: {saved.sentence()}", tuple(map(warning, flaws)))
