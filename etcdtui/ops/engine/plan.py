"""Plans, their steps and checks, and their JSON form.

The ``plan_...`` functions create plans, the operator reviews them, and `engine.runner` executes them.

Stored plans and audit logs keep some terms that the code and the documentation no longer use:

- ``guards``, ``expects``: the arguments for the preconditions of a step
- ``found.*``, ``founds``, ``founded``: create a cluster. ``found.look`` is a read-only step.
- ``piece``: one of the provider's bootstrap steps
- ``data.shelve``, ``data.unshelve``: archive a node's data for a restore or recovery, and move it back
- ``shelf``: the ID of that archive
- ``kept``: the ID of a password or value that is only in memory
- ``own``: whether the step itself has made the change, so that it may be undone
- ``node.set-aside``: archive the data of a node whose member is removed or replaced
- ``node.discard``: delete the data of a removed node
- ``node.empty``: replace the volumes of a pod. ``marks`` are their UIDs.
- ``node.renew``, ``renewed``: restart a node with another etcd version
- ``node-retired``: decommissioned, so that the provider no longer lists the node
- ``data.salvage``: save the database of a stopped node as a snapshot
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from enum import Enum, StrEnum
from typing import Any

import msgspec
from msgspec import UNSET, structs

from etcdtui import exit_codes
from etcdtui.errors import PlanStale
from etcdtui.model.cluster import ClusterState
from etcdtui.model.cluster_names import shorten
from etcdtui.model.identity import Identity, was_recreated
from etcdtui.model.location import Location
from etcdtui.model.notes import Note, StepResult
from etcdtui.model.state.service import Condition
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.base import (
    CHECKS,
    VERBS,
    Args,
    Arguments,
    CheckArgs,
    StepArgs,
    Trait,
    UnknownCheck,
    UnknownStep,
)
from etcdtui.ops.arguments.cluster import Settled, Wait
from etcdtui.ops.arguments.purposes import Purpose, purpose_of
from etcdtui.ops.arguments.rolling import HealthyAgain
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.assurances import Assurance
from etcdtui.ops.engine.data_seen import DataSeen
from etcdtui.providers.operation import Operation, StartMethod


@dataclass(frozen=True, slots=True)
class Expected:
    """The values that a step may find on its node. An empty field is not checked."""

    members: tuple[int, ...] = ()
    versions: tuple[str, ...] = ()
    settings: dict[str, tuple[str, ...]] | None = None
    """By flag name. An empty value or a missing name means that the flag is not set."""
    start: StartMethod | None = None
    """The start that the review has shown. Without one, only a node that the plan sets up is started."""


@dataclass(frozen=True, slots=True)
class Step:
    """One request or command in a plan."""

    args: StepArgs
    """Its class is the kind of step, and selects the executor."""
    title: str
    """A short description for the operator."""
    call: str
    """One readable line: the request to etcd, or `Operation.summary`."""
    guards: tuple[CheckArgs, ...] = ()
    """The preconditions that need the planner's arguments. Others apply by the step's verb."""
    verify: CheckArgs | None = None
    """Evaluated on fresh cluster states after the step, until it passes."""
    verify_timeout: float = 30.0
    """The step fails if its verification does not pass within this many seconds."""
    undo: Step | None = None
    """The step that reverses this step; None if there is none."""
    final: bool = False
    """Whether the step is irreversible. After it, neither it nor earlier steps can be undone."""
    again: bool = False
    """Whether to repeat the step after an interruption even if its verification passes, which it may anyway.
    """
    commands: tuple[str, ...] = ()
    """The `Operation.commands`, for the details of the review. The runner reports other commands."""
    expects: Expected = Expected()
    """The arguments of the preconditions ``as-expected`` and ``same-start``, which the pipeline records."""

    @classmethod
    def of(
        cls,
        args: StepArgs,
        title: str,
        call: str | Operation,
        *,
        guards: Iterable[CheckArgs] = (),
        verify: CheckArgs | None = None,
        verify_timeout: float = 30.0,
        undo: Step | None = None,
        final: bool = False,
        again: bool = False,
    ) -> Step:
        """Return a step for a call. Raises ProviderError if the operation's check refuses it."""
        step = cls(args, title, "", tuple(guards), verify, verify_timeout, undo, final, again)
        return step.with_call(call)

    def with_call(self, call: str | Operation) -> Step:
        """Return the step with another operation for its review. A string only describes the same one."""
        if isinstance(call, str):
            return replace(self, call=call, commands=())
        call.check()
        return replace(self, call=call.summary, commands=call.commands).with_start(call.start)

    def with_start(self, method: StartMethod | None) -> Step:
        return replace(self, expects=replace(self.expects, start=method))

    def with_fields(self, **fields: Any) -> Step:
        """Return the step with other values for some of its arguments."""
        return replace(self, args=structs.replace(self.args, **fields))

    def has(self, traits: Trait) -> bool:
        """Return whether the step has any of these traits."""
        return self.args.has(traits)

    def awaits(self, kind: type[CheckArgs]) -> bool:
        """Return whether the step has this kind of verification."""
        return isinstance(self.verify, kind)

    @property
    def verb(self) -> str:
        """The stored name of its kind, for example ``node.stop``."""
        return self.args.verb

    @property
    def node(self) -> str:
        """The argument ``node``; empty if the step has none."""
        return getattr(self.args, "node", None) or ""

    @property
    def member(self) -> int | None:
        """The argument ``member``; None if the step has none, or its member has not been added yet."""
        member = getattr(self.args, "member", None)
        return member if isinstance(member, int) else None

    @property
    def peer_urls(self) -> tuple[str, ...]:
        """The argument ``peer_urls``; empty if the step has none."""
        return getattr(self.args, "peer_urls", None) or ()

    @property
    def own_undo(self) -> Step | None:
        """The undo step, or None if another client may have made the change.

        Such a step plans the argument ``own`` as False, and its executor sets it when it makes the change.
        """
        return self.undo if getattr(self.args, "own", True) else None

    def to_json(self) -> dict[str, Any]:
        return {
            "verb": self.verb,
            "args": self.args.stored(),
            "title": self.title,
            "call": self.call,
            "guards": [_stored_check(check) for check in self.guards],
            "verify": None if self.verify is None else _stored_check(self.verify),
            "verify_timeout": self.verify_timeout,
            "undo": None if self.undo is None else self.undo.to_json(),
            "final": self.final,
            "again": self.again,
            "commands": self.commands,
            "expects": asdict(self.expects),
        }

    @classmethod
    def from_json(cls, data: object) -> Step:
        """Return a step from untrusted JSON in the current format. Raises ValueError."""
        stored = msgspec.convert(data, dict[str, Any])
        parts = msgspec.convert(stored, _StoredParts)
        rest = msgspec.convert({**stored, "args": {}, "guards": (), "verify": None, "undo": None}, cls)

        kind = VERBS.get(parts.verb)
        return replace(
            rest,
            args=_typed(kind, parts.verb, parts.args) if kind else UnknownStep(parts.verb, parts.args),
            guards=tuple(check.typed(verifies=False) for check in parts.guards),
            verify=None if parts.verify is None else parts.verify.typed(verifies=True),
            undo=None if parts.undo is None else cls.from_json(parts.undo),
        )


class _StoredCheck(msgspec.Struct):
    name: str
    args: Args = {}

    def typed(self, *, verifies: bool) -> CheckArgs:
        if self.name not in CHECKS:
            return UnknownCheck(self.name, self.args)
        kind = CHECKS[self.name][0]
        if self.name == Settled.name:
            # The only name that two classes share.
            kind = HealthyAgain if verifies else Settled
        return _typed(kind, self.name, self.args)


class _StoredParts(msgspec.Struct):
    """The parts of a stored step whose class depends on a name beside them, which msgspec cannot decode."""

    verb: str
    args: Args
    guards: tuple[_StoredCheck, ...] = ()
    verify: _StoredCheck | None = None
    undo: Args | None = None


def _typed[A: Arguments](kind: type[A], name: str, args: Args) -> A:
    try:
        return kind.read(args)
    except msgspec.ValidationError as error:
        raise ValueError(f"the arguments of {name}: {error}") from None


def _stored_check(check: CheckArgs) -> dict[str, Any]:
    return {"name": check.name, "args": check.stored()}


def all_args[A: StepArgs](steps: Iterable[Step], kind: type[A]) -> list[A]:
    """Return the arguments of the steps of one kind."""
    return [step.args for step in steps if isinstance(step.args, kind)]


WAIT_CALL = "Maintenance.Status of every endpoint"
"""The `Step.call` of a step that only waits for its verification."""


def wait_step(title: str, check: CheckArgs, timeout: float, guards: Iterable[CheckArgs] = ()) -> Step:
    """Return a step that only waits until its verification passes."""
    return Step.of(Wait(), title, WAIT_CALL, guards=guards, verify=check, verify_timeout=timeout)


class Mode(StrEnum):
    """The origin of a plan."""

    FRESH = "fresh"
    SAVED = "saved"
    """Planned again from a plan file."""
    REPEATED = "repeated"
    """Planned again, in place of an interrupted plan."""
    RESUMED = "resumed"
    UNDO = "undo"
    RESUMED_UNDO = "resumed-undo"

    @property
    def continues(self) -> bool:
        """Whether the steps come from an interrupted plan, and not from a planner."""
        return self in (Mode.RESUMED, Mode.UNDO, Mode.RESUMED_UNDO)


@dataclass(frozen=True, slots=True)
class Plan:
    """The steps that an action will run on one cluster."""

    id: str
    """A unique ID, included in each of the plan's audit log lines."""
    action: str
    """ID of the action in the registry."""
    title: str
    cluster_name: str
    cluster_id: int | None
    """The plan stops if the endpoints belong to another cluster. None if the ID was unknown."""
    steps: tuple[Step, ...]
    member_ids: tuple[int, ...] = ()
    """The affected members; each must still be in the member list."""
    dangerous: bool = False
    """Whether the plan may block the cluster or discard data. A schedule never runs such a plan."""
    founds: int | None = None
    """The stored name of `new_cluster_id`."""
    origin: str = ""
    """ID of the interrupted plan whose place this plan takes; empty if there is none."""
    undoes: bool = field(default=False, init=False)
    """Whether the steps revert the action. It follows from `mode`, and is a field for the JSON output."""
    undone_before: int = 0
    """If one of the first N steps fails, they are undone immediately, so that no node stays stopped."""
    members: tuple[int, ...] | None = None
    """IDs of all members at planning time; None if the member list was unknown."""
    clusters: tuple[int, ...] = ()
    """IDs of the clusters whose data the nodes held at planning time. The plan touches no other data."""
    target: str = ""
    """`EndpointRow.key` of the row that the action applies to; empty for the cluster."""
    options: Args = field(default_factory=dict)
    """The options of the action, without secrets."""
    notes: tuple[Note, ...] = ()
    """The effects, warnings and tasks for the review, most important first."""
    closing: str = ""
    """The change as a sentence for the summary, such as ``Stopped n2``."""
    subject: str = ""
    """The title of the first plan, which this plan may resume or undo."""
    mode: Mode = Mode.FRESH
    is_mid_rebuild: bool = False
    """Whether the plan continues a rebuild that has begun to move data, so that the nodes differ."""
    location: Location = field(default_factory=Location)
    """`ClusterState.location`, which distinguishes clusters with the same ID."""
    data_seen: DataSeen | None = None
    """The old data that a rebuild gives up."""
    refusals: tuple[Refusal, ...] = ()
    """The refusals from reading the nodes for the review. The runner asks those preconditions again."""
    changed_since: tuple[str, ...] = ()
    """If a stale plan was planned again: how the cluster differed from the state that it had left."""
    starts_over: bool = False
    """Whether others have replaced the data since the stale plan, so that an undo leaves its steps alone."""
    is_ad_hoc: bool = field(default=False, compare=False)
    """Whether the cluster has no profile. It is not stored; `lookup.moved_to` sets it for a stored plan."""
    assurances: tuple[Assurance, ...] = field(default=(), compare=False)
    """The proofs for the review's line about data loss. They are not stored, so each review needs its own."""

    def __post_init__(self) -> None:
        object.__setattr__(self, "undoes", self.mode in (Mode.UNDO, Mode.RESUMED_UNDO))
        object.__setattr__(self, "subject", self.subject if self.origin and self.subject else self.title)

    @property
    def short_name(self) -> str:
        """The cluster's name to show and to type. Untrusted text."""
        return shorten(self.cluster_name) if self.is_ad_hoc else self.cluster_name

    @property
    def accepted_names(self) -> tuple[str, ...]:
        """The names that confirm the plan."""
        return self.short_name, self.cluster_name

    @property
    def new_cluster_id(self) -> int | None:
        """ID of the new cluster that the plan creates in place of the old one. It is stored as `founds`."""
        return self.founds

    def is_elsewhere(self, state: ClusterState) -> bool:
        """Return whether the plan is for a cluster in another place, whatever its ID."""
        if was_recreated(self.location.uid, state.location):
            return True
        planned = Identity(self.cluster_name, location=self.location)
        return bool(self.location) and not Identity.of(state).owns(planned)

    def is_for(self, state: ClusterState) -> bool:
        """Return whether the plan was made for this cluster, or creates it."""
        if self.is_elsewhere(state):
            return False
        if self.cluster_id is None or state.cluster_id is None:
            return self.cluster_name in state.names
        return state.cluster_id in (self.cluster_id, self.new_cluster_id)

    def performs(self, *actions: str) -> bool:
        """Return whether the plan carries out one of these actions. An undo keeps `action`, but does not."""
        return self.action in actions and not self.undoes

    @property
    def purpose(self) -> Purpose:
        """The purpose of the action, also if this plan undoes it."""
        return purpose_of(self.action)

    def pursues(self, purpose: Purpose) -> bool:
        """Return whether the plan carries out an action with this purpose. An undo does not."""
        return purpose in self.purpose and not self.undoes

    @property
    def rebuilds(self) -> bool:
        return self.pursues(Purpose.REBUILDS)

    @property
    def creates_cluster(self) -> bool:
        return self.pursues(Purpose.CREATES_CLUSTER)

    @property
    def removes_cluster(self) -> bool:
        return (Purpose.CREATES_CLUSTER if self.undoes else Purpose.REMOVES_CLUSTER) in self.purpose

    @property
    def may_lack_nodes(self) -> bool:
        """Whether it creates or removes the cluster, so that its StatefulSet or nodes may not exist."""
        return Purpose.CREATES_CLUSTER in self.purpose or Purpose.REMOVES_CLUSTER in self.purpose

    def restarts_with_data(self, step: Step) -> bool:
        """Return whether a step may start etcd on data that has to be compared again first."""
        return not self.rebuilds and step.has(Trait.MAY_RESTART)

    def has(self, traits: Trait) -> bool:
        """Return whether any step has any of these traits."""
        return any(step.has(traits) for step in self.steps)

    def to_json(self) -> dict[str, Any]:
        values = asdict(replace(self, steps=()))
        del values["is_ad_hoc"], values["assurances"]
        return {
            **values,
            "steps": [step.to_json() for step in self.steps],
            "refusals": [_stored_refusal(refusal) for refusal in self.refusals],
        }

    @classmethod
    def from_json(cls, data: Mapping[str, Any]) -> Plan:
        """Return a plan from untrusted JSON in the current format. Raises KeyError or ValueError."""
        stored = msgspec.convert(data, dict[str, Any])
        refusals = msgspec.convert(stored.get("refusals", ()), list[dict[str, Any]])
        steps = msgspec.convert(stored["steps"], list[Any])

        plan = msgspec.convert({**stored, "steps": (), "refusals": (), "assurances": ()}, cls)
        msgspec.convert({"options": plan.options}, dict[str, dict[str, str | int | float | bool]])
        return replace(
            plan, steps=tuple(map(Step.from_json, steps)), refusals=tuple(map(_loaded_refusal, refusals))
        )


def _stored_refusal(refusal: Refusal) -> dict[str, Any]:
    return {
        "check": refusal.check,
        "reason": refusal.reason,
        "overridable": refusal.overridable,
        "loses_data": refusal.loses_data,
        "final": refusal.lift is Lift.NEW_PLAN,
    }


def _loaded_refusal(stored: Mapping[str, Any]) -> Refusal:
    lifts = {"loses_data": Lift.DATA_LOSS, "overridable": Lift.WAIVER, "final": Lift.NEW_PLAN}
    lift = next((lift for key, lift in lifts.items() if stored.get(key)), Lift.REPAIR)
    check, reason = msgspec.convert((stored.get("check"), stored.get("reason")), tuple[str, str])
    return Refusal(reason, lift, check=check)


def with_guard(steps: Sequence[Step], check: CheckArgs) -> tuple[Step, ...]:
    """Return the steps with this precondition on the first step."""
    if check in steps[0].guards:
        return tuple(steps)
    return (replace(steps[0], guards=(check, *steps[0].guards)), *steps[1:])


def guarded_like(step: Step, following: Step) -> Step:
    """Add the preconditions of the step that it prepares for, so that a refused plan has changed nothing."""
    return replace(step, guards=(*step.guards, *following.guards))


def bind_member(steps: Sequence[Step], peer_urls: Sequence[str], member: int) -> tuple[Step, ...]:
    """Fill in the member ID in all steps that identify the member only by its peer URLs.

    A later member on the same node gets the same peer URLs and name, but never the same ID.
    """

    def bound[A: Arguments](args: A) -> A:
        is_open = getattr(args, "member", UNSET) is None
        if is_open and getattr(args, "peer_urls", None) == tuple(peer_urls):
            return structs.replace(args, member=member)
        return args

    return tuple(
        replace(
            step,
            args=bound(step.args),
            guards=tuple(map(bound, step.guards)),
            verify=None if step.verify is None else bound(step.verify),
            undo=bind_member((step.undo,), peer_urls, member)[0] if step.undo else None,
        )
        for step in steps
    )


class Outcome(StrEnum):
    DONE = "done"
    FAILED = "failed"
    UNKNOWN = "unknown"
    """A change was sent, and its result is unknown."""
    REFUSED = "refused"
    """A precondition refused it before anything was done."""
    CANCELLED = "cancelled"
    """The operator cancelled it between two steps."""


@dataclass(frozen=True, slots=True)
class Summary:
    """The report at the end of a plan. All texts are safe to print on a terminal."""

    changed: str = ""
    """A sentence about the plan's change, or the step at which it stopped."""
    cluster: str = ""
    """Sentences about the cluster's state afterwards; empty if the plan has removed the cluster."""
    details: tuple[str, ...] = ()
    """The results of steps that have paths or figures."""
    warnings: tuple[Note, ...] = ()
    tasks: tuple[Note, ...] = ()

    def sentence(self) -> str:
        return f"{self.changed} {self.cluster}".strip()

    def to_json(self, target: Sequence[str] = ()) -> dict[str, Any]:
        """Return the summary as JSON values. `target` has the arguments that select the cluster."""
        return {
            "changed": self.changed,
            "cluster": self.cluster,
            "details": list(self.details),
            "warnings": [note.sentence(target) for note in self.warnings],
            "next_steps": [note.sentence(target) for note in self.tasks],
        }


class Rollback(Enum):
    """The automatic undo after a failure or a cancel. The values are for display."""

    UNDONE = "everything was undone"
    LEARNER_REMOVED = "the learner was removed again"
    FAILED = "the undo failed too"


@dataclass(frozen=True, slots=True)
class Waiver:
    """A refusal that has not stopped a plan, because the operator has consented."""

    check: str
    reason: str

    def sentence(self) -> str:
        return sanitize(f"waived {self.check}: {self.reason}")


@dataclass(frozen=True, slots=True)
class Result:
    plan: Plan
    outcome: Outcome
    cause: str
    """One sentence that describes the outcome, or the reason for a refusal."""
    steps_done: int = 0
    overridable: bool = False
    """For REFUSED: whether the operator may override it by typing the cluster's name."""
    loses_data: bool = False
    """For REFUSED: whether the plan runs only if the operator accepts a loss of data."""
    notes: tuple[Note, ...] = ()
    """The tasks that are left to the operator, and the warnings of the steps."""
    final: bool = False
    """Whether repeating the failed step cannot help."""
    completed: str = ""
    """For an unfinished plan: lists the completed steps."""
    to_undo: str = ""
    """For an unfinished plan: lists the steps that would undo them."""
    aftermath: tuple[str, ...] = ()
    """Describes the nodes that are stopped now, the automatic undo, and further errors."""
    can_resume: bool = False
    """Whether the plan has stopped midway, and resuming can finish it."""
    step_results: tuple[StepResult, ...] = ()
    """The result of each completed step, without its verification."""
    rollback: Rollback | None = None
    summary: Summary = Summary()
    """Set by `ActionService.execute`."""
    broken: tuple[Condition, ...] = ()
    """The conditions with which the closing check has failed the plan."""
    remaining: tuple[Condition, ...] = ()
    """The other problems that the closing check has found."""
    needs_attention: bool = False
    """See `Closing`."""
    offers_undo: bool = False
    """Whether the plan has broken the cluster's service, and can be undone."""
    waivable: tuple[str, ...] = ()
    """For REFUSED: the names of the checks that the operator would have to waive."""
    waived: tuple[Waiver, ...] = ()
    goes_back: bool = False
    """For CANCELLED: see `End`."""
    is_too_late: bool = False
    """For CANCELLED: see `End`."""

    @property
    def message(self) -> str:
        """The whole report in one line."""
        return "; ".join(filter(None, (self.cause, self.completed, self.to_undo, *self.aftermath)))

    @property
    def exit_code(self) -> int:
        is_incomplete = self.outcome is Outcome.DONE and self.needs_attention
        return exit_codes.WARNINGS if is_incomplete else exit_codes.OF_OUTCOME[self.outcome]


def check_plan(plan: Plan, state: ClusterState) -> None:
    """Raise PlanStale if the plan was created for another cluster or another membership."""
    if plan.cluster_name != state.name:
        name = sanitize(plan.cluster_name)
        raise PlanStale(f"the plan is for cluster {name}, not {sanitize(state.name)}")
    planned = plan.cluster_id
    seen = state.cluster_id
    if planned is not None and seen is not None and planned != seen:
        raise PlanStale(f"cluster ID mismatch: the plan is for {planned:x}, the endpoints belong to {seen:x}")
    if plan.is_elsewhere(state):
        raise PlanStale(f"the plan is for another cluster named {sanitize(state.name)}")
    if plan.members is None or not state.members_known:
        return
    before = set(plan.members)
    now = {m.id for m in state.members}
    added = ", ".join(f"{mid:x} is new" for mid in sorted(now - before))
    removed = ", ".join(f"{mid:x} is gone" for mid in sorted(before - now))
    if before != now:
        changes = ", ".join(text for text in (added, removed) if text)
        raise PlanStale(
            f"the membership has changed since the plan was made: {changes}",
            "make a new plan",
        )
