"""Action definitions, their form fields, and the request from which an action builds its plan."""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import Enum, Flag, StrEnum, auto
from typing import Any, ClassVar, Literal, NamedTuple, Self, overload

from etcdtui.config.profiles import Snapshots
from etcdtui.errors import MembersUnknown, UsageError
from etcdtui.etcd.api import EtcdReader
from etcdtui.model.cluster import ClusterState, EndpointRow, Node
from etcdtui.model.durations import parse_duration
from etcdtui.model.health import Remedy
from etcdtui.model.identity import Identity
from etcdtui.model.notes import Note, effect
from etcdtui.model.state.space import largest_database, time_for
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.executors import Scan
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.providers.base import Provider
from etcdtui.providers.survey import Section, Surveys
from etcdtui.providers.surveyed import surveyed
from etcdtui.user_files import user_path


class Scope(StrEnum):
    """The target of an action: one node or the whole cluster."""

    NODE = "node"
    """The selected row. It is identified by member ID and node name, never by its position in the table."""
    CLUSTER = "cluster"


@dataclass(frozen=True, slots=True)
class Request:
    """The input from which an action builds a plan."""

    state: ClusterState
    provider: Provider
    row: EndpointRow | None = None
    """The target row of a `Scope.NODE` action."""
    options: Mapping[str, Any] = field(default_factory=dict)
    """The given options by name. Read them with `Options.of`."""
    plan_id: str = ""
    snapshot_settings: Snapshots = field(default_factory=Snapshots)
    """The section ``snapshots`` of the configuration."""
    reader: Callable[[str], EtcdReader] | None = None
    """Returns an endpoint's client, for review details that are expensive to read. None skips them."""
    scan: Scan | None = None
    """Reads key ranges without overloading etcd. Set whenever `reader` is."""
    leaving: frozenset[int] = frozenset()
    """If an interrupted plan is planned again: the IDs of the members that it was to remove."""
    reviewed: tuple[Step, ...] = ()
    """If a saved or interrupted plan is planned again: its steps. The new plan must not delete more."""
    surveys: Surveys = field(default_factory=dict)

    def with_surveys(self, surveys: Surveys) -> Request:
        """Return a request whose planner and checks get these facts, and do not read them again."""
        return replace(self, provider=surveyed(self.provider, surveys), surveys=surveys)


class Kind(StrEnum):
    """The type of a field's value."""

    INT = "int"
    TEXT = "text"
    CHOICE = "choice"
    BOOL = "bool"
    DURATION = "duration"
    """A duration in seconds, entered as ``90``, ``1h30m`` or ``1w``."""
    PATH = "path"
    SECRET = "secret"  # noqa: S105  # a field type, not a password
    """Text that is never displayed and never accepted on the command line."""


@dataclass(frozen=True, slots=True)
class Field:
    """An option of an action. It is a form field in the console and a flag on the command line."""

    name: str
    """Key in `Request.options`. The flag name is the same, with dashes instead of underscores."""
    label: str
    kind: Kind
    help: str = ""
    """A short hint next to the label in the form."""
    required: bool = False
    default: Any = None
    """The value of an omitted option, or a function that computes it from the request. None for none."""
    choices: Callable[[Request], tuple[str, ...]] | tuple[str, ...] = ()
    """The choices of a `Kind.CHOICE` field, or a function that computes them from the request."""
    beside: str = ""
    """Name of another field that must be set for this field to apply."""
    in_form: bool = True
    """False for an option that only the command line and the remedy of a finding set."""
    is_filter: bool = False
    """Whether omitting it selects more. The flag then refuses an empty value, and a text may be repeated."""
    is_exact: bool = False
    """Whether spaces around the text are part of it, as in the name of a key."""
    offered: Callable[[Provider], bool] | None = None
    """Returns whether the option applies to a provider. None means that it applies to all providers."""
    flag_help: str = ""
    """The flag's sentence in `--help`. A constant `default` is appended; name any other default here."""
    proposal: Callable[[Request], Any] | None = None
    """Fills the form with a value that applies only if the operator submits it."""
    is_long: bool = False
    """Whether the form wraps its text over several rows."""
    is_argument: bool = False
    """Whether an optional field is a word before the profile, and not a flag."""
    is_directory: bool = False
    """Whether a `Kind.PATH` names a directory."""


class Options:
    """The typed options of an action. A subclass declares each of them with `option`."""

    fields: ClassVar[tuple[Field, ...]] = ()
    """In the order of the form: the class's own options, then the inherited ones."""
    declared: ClassVar[dict[str, Field]]
    """The fields by attribute. A trailing underscore, as in ``from_``, is not part of the field's name."""

    def __init_subclass__(cls) -> None:
        cls.declared = {}
        for base in cls.__mro__:
            for name, value in vars(base).items():
                if isinstance(value, Field):
                    cls.declared.setdefault(name, replace(value, name=name.removesuffix("_")))
        cls.fields = tuple(cls.declared.values())

    def __init__(self, given: Mapping[str, Any]) -> None:
        for name, spec in self.declared.items():
            value = given.get(spec.name)
            setattr(self, name, _value_if_omitted(spec) if value is None else value)

    @classmethod
    def of(cls, request: Request) -> Self:
        """Return the options of a request. The console and the commands both get their defaults here."""
        given = dict(request.options)
        for spec in cls.fields:
            if given.get(spec.name) is None and not spec.required:
                given[spec.name] = _resolve(request, spec.default)
        return cls(given)


def _value_if_omitted(field: Field) -> Any:
    if field.default is not None and not callable(field.default):
        return field.default
    if field.kind in (Kind.INT, Kind.DURATION):
        return None
    return False if field.kind is Kind.BOOL else ""


_TextKind = Literal[Kind.TEXT, Kind.CHOICE, Kind.PATH, Kind.SECRET]


@overload
def option(label: str, kind: _TextKind, hint: str = "", **details: Any) -> str: ...
@overload
def option(label: str, kind: Literal[Kind.BOOL], hint: str = "", **details: Any) -> bool: ...
@overload
def option(label: str, kind: Literal[Kind.INT], hint: str = "", *, default: int, **details: Any) -> int: ...
@overload
def option(label: str, kind: Literal[Kind.INT], hint: str = "", **details: Any) -> int | None: ...
@overload
def option(label: str, kind: Literal[Kind.DURATION], hint: str = "", **details: Any) -> float | None: ...
def option(label: str, kind: Kind, hint: str = "", **details: Any) -> Any:
    """Declare a member of `Options`. Its kind gives its type, and `details` are attributes of `Field`.

    An omitted option has its default, or is empty, False or None.
    """
    return Field("", label, kind, hint, **details)


class Reach(Flag):
    """The hosts that an action works on, if the profile reaches its nodes over SSH."""

    NONE = 0
    OWN_HOST = auto()
    ALL_HOSTS = auto()
    ALL_RECORDS = auto()
    """It changes the record of unfinished operations on each host that it reaches."""
    ONLY_SERVICES = auto()
    """It starts and stops services there, and changes no files."""


class Goal(Enum):
    """The state in which an interrupted plan has nothing left to do, also after a manual repair."""

    MEMBERSHIP = auto()
    """Its removed members are gone, and its added members are healthy voters."""
    NEW_MEMBER = auto()
    """As `MEMBERSHIP`, but a new plan would add a second member beside an unhealthy member."""
    SNAPSHOT = auto()
    """The cluster has been restored from its snapshot."""
    QUORUM = auto()
    """The cluster has its quorum again, and all of its data."""


class WordList(NamedTuple):
    """The form of a required field that takes several words on the command line."""

    word: str
    """The name of one word, for `--help`."""
    takes_flags: bool = False
    """Whether a word may be a flag of etcd."""
    takes_values: bool = False
    """Whether a word may be the value of the flag before it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Action:
    """An operation that is available as a key in the console and as a command on the command line."""

    id: str
    title: str
    key: str = ""
    """Comes from `etcdtui.ops.shortcuts`, which has the keys of all actions."""
    help: str
    scope: Scope
    mutating: bool = True
    offered: Callable[[Provider], bool] = lambda _provider: True
    """Returns whether a provider has the parts that the action needs."""
    plan: Callable[[Request], Plan]
    """Builds the plan without changing anything. Raises UsageError or CannotPlan if no plan is possible."""
    fields: tuple[Field, ...] = ()
    """The `fields` of the action's `Options`."""
    has_options_for: Callable[[Provider, EndpointRow | None], bool] = lambda _provider, _row: True
    """Returns whether the console offers its form for a target."""
    follow_up: Callable[[Plan], Remedy | None] = lambda _plan: None
    """Returns the action to offer after a plan has succeeded. It gets its own review."""

    # -- the command line and the console
    group: str = "node"
    """The section of `etcdtui --help-all`: node, rolling, members, maintenance, recovery or bootstrap."""
    examples: tuple[str, ...] = ()
    """Command lines for `--help` and the manual page, without the leading ``etcdtui``."""
    subcommand: str = ""
    """Its words if it is part of another command, such as ``snapshot save``."""
    word_list: WordList | None = None
    on_several_clusters: bool = False
    """Whether one command can run it on several clusters, as from a timer."""
    is_for_down_node: bool = False
    """Whether its key means the member in the console's header, if the selected one runs."""

    # -- planning
    reach: Reach = Reach.NONE
    locate: Callable[[Request], bool] | None = None
    """Passes the options that describe the node to the provider. Returns whether a new poll is needed."""
    survey: Section = Section.NONE
    """What its checks need to know about the host of its node. Without a survey, each check reads itself."""
    needs_data_check: bool = False
    """Whether its source of data depends on `ClusterState.data_loss`."""
    takes_old_member: bool = False
    """Whether its node may run the cluster from before a restore or recovery."""
    takes_foreign_pod: bool = False
    """Whether its pod may run any other cluster. Its plan must then protect that data."""

    # -- running
    sets_run_state: bool = False
    """Whether it only starts or stops nodes, which systemd or the kubelet may have done since the review."""
    adds_members: bool = False
    """Whether a failure on hosts removes the learner that it has added."""

    # -- saved and interrupted plans
    starts_by_log: bool = False
    """Whether it starts nodes in the order of their logs, so that nodes with equal logs may swap turns."""
    goal: Goal | None = None
    """Only needed if a new plan would do the work twice. Other planners raise AlreadyDone."""
    pinned_options: Callable[[Sequence[Step], Provider], Mapping[str, Any]] = lambda _steps, _provider: {}
    """Returns the options with which a new plan makes the same choices as these steps."""
    replanned: bool = False
    """Whether an interrupted plan is resumed by planning again instead of running its remaining steps."""
    resumable: bool = False
    """Whether running the action again supersedes an interrupted plan of the same action."""

    @property
    def name(self) -> str:
        """Its name in the palette and in messages: ``stop`` for ``stop-node``, else its ID."""
        return self.id.removesuffix("-node")

    @property
    def command(self) -> str:
        """The words that run it on the command line."""
        return self.subcommand or self.name


def target(request: Request, action: str) -> tuple[EndpointRow, Node]:
    """Return the row and node that an action applies to. Raises UsageError if either is missing."""
    row = request.row
    if row is None:
        raise UsageError(f"{action} needs a node", "name one")
    if row.node is None:
        raise UsageError(f"cannot {action} {sanitize(row.name)}: no node is known to run it")
    return row, row.node


def require_member_list(state: ClusterState) -> None:
    """Raise MembersUnknown unless the member list has been read."""
    if not state.members_known:
        problem = f"{sanitize(state.name)}: the member list is not known"
        raise MembersUnknown(problem, sanitize(state.members_error))


def options_to_store(action: Action, request: Request) -> dict[str, Any]:
    """Return the options for storing and logging: without secrets, and with the computed defaults.

    These defaults depend on the profile and the environment, which may differ when the plan is used again.
    """
    options = dict(request.options)
    for spec in action.fields:
        if spec.kind is Kind.SECRET:
            options.pop(spec.name, None)
        elif spec.name not in options and callable(spec.default) and (value := spec.default(request)):
            options[spec.name] = _parsed(spec, as_typed(spec, value))
    return options


def with_time_for(steps: Iterable[Step], size: int) -> tuple[Step, ...]:
    """Extend the verifications of steps and their undos. etcd reads its whole database before it serves."""

    def extended(step: Step) -> Step:
        seconds = time_for(size) if step.verify else 0
        undo = step.undo and extended(step.undo)
        return replace(step, verify_timeout=step.verify_timeout + seconds, undo=undo)

    return tuple(map(extended, steps))


def as_notes(notes: Iterable[Note | str]) -> tuple[Note, ...]:
    """Turn each plain string into an effect."""
    return tuple(effect(note) if isinstance(note, str) else note for note in notes)


def make_plan(
    request: Request,
    action: str,
    title: str,
    steps: tuple[Step, ...],
    consequences: Iterable[Note | str],
    rows: tuple[EndpointRow, ...],
    *,
    dangerous: bool = False,
    size: int = 0,
    closing: str = "",
) -> Plan:
    """Build a plan for the request's cluster.

    Args:
        consequences: the notes for the review, most important first. A plain string is an effect.
        closing: the change as a sentence for the summary, without a period: ``Stopped n2``.
        rows: rows of the affected members, which must still exist when the plan runs.
        dangerous: see `Plan.dangerous`.
        size: the bytes of a database that no responding member reports, such as a snapshot.
    """
    return Plan(
        id=request.plan_id,
        action=action,
        title=title,
        cluster_name=request.state.name,
        is_ad_hoc=request.state.is_ad_hoc,
        cluster_id=request.state.cluster_id,
        steps=with_time_for(steps, max(size, largest_database(request.state))),
        notes=as_notes(consequences),
        closing=closing,
        member_ids=tuple(row.member.id for row in rows if row.member is not None),
        dangerous=dangerous,
        members=member_ids(request.state),
        location=Identity.of(request.state).location,
    )


def member_ids(state: ClusterState) -> tuple[int, ...] | None:
    """Return the sorted IDs of all members, or None if the member list is unknown."""
    return tuple(sorted(m.id for m in state.members)) if state.members_known else None


_YES = ("yes", "true", "on", "1", "y")
_NO = ("no", "false", "off", "0", "n")


@dataclass(frozen=True, slots=True)
class Prompt:
    """One field of a form, ready for display."""

    name: str
    label: str
    kind: Kind
    help: str
    required: bool
    proposal: str
    """The initial text of the field. For `Kind.BOOL` it is ``yes`` or ``no``."""
    choices: tuple[str, ...] = ()
    is_long: bool = False


def prompts(action: Action, request: Request, typed: Mapping[str, str] | None = None) -> tuple[Prompt, ...]:
    """Return the form fields of an action. Values in `typed` replace the defaults."""
    typed = typed or {}
    return tuple(
        Prompt(
            field.name,
            field.label,
            field.kind,
            field.help,
            field.required,
            typed.get(field.name, as_typed(field, _resolve(request, field.proposal or field.default))),
            _resolve(request, field.choices),
            field.is_long,
        )
        for field in action.fields
        if field.in_form and (field.offered is None or field.offered(request.provider))
    )


def _resolve(request: Request, value: Any) -> Any:
    return value(request) if callable(value) else value


def as_typed(field: Field, value: Any) -> str:
    """Return a field's value as an operator would type it."""
    if field.kind is Kind.BOOL:
        return "yes" if value else "no"
    if value is None:
        return ""
    return f"{value:g}s" if field.kind is Kind.DURATION else str(value)


def values(action: Action, options: Mapping[str, Any]) -> dict[str, Any]:
    """Parse and validate an action's options by field type. An empty string means that the option is unset.

    Raises UsageError, naming the field, for an unknown option, a missing option or an invalid value.
    """
    fields = {item.name: item for item in action.fields}
    for name in options:
        if name not in fields:
            raise UsageError(
                f"{action.id} takes no {sanitize(name)!r}", f"it takes {', '.join(fields) or 'none'}"
            )
    result: dict[str, Any] = {}
    for name, spec in fields.items():
        given = options.get(name)
        if isinstance(given, str) and (spec.is_exact or spec.kind is Kind.SECRET):
            given = given or None
        elif isinstance(given, str):
            given = _parsed(spec, given.strip()) if given.strip() else None
        if given is None and spec.required:
            raise UsageError(f"{spec.label} required", spec.help or f"use --{name}")
        if given is not None:
            result[name] = given
    return result


def _parsed(field: Field, text: str) -> Any:
    match field.kind:
        case Kind.INT:
            if not re.fullmatch(r"-?\d{1,19}", text):
                raise UsageError(f"{field.label}: expected a whole number, got {sanitize(text, 40)!r}")
            return int(text)
        case Kind.DURATION:
            span = parse_duration(text)
            if span is None:
                raise UsageError(
                    f"{field.label}: expected a time such as 90, 5m or 24h, got {sanitize(text, 40)!r}"
                )
            return span
        case Kind.BOOL:
            if text.lower() not in (*_YES, *_NO):
                raise UsageError(f"{field.label}: expected yes or no, got {sanitize(text, 40)!r}")
            return text.lower() in _YES
        case Kind.PATH:
            # An object storage URL must not be treated as a path.
            return text if "://" in text else str(user_path(text).absolute())
        case _:
            return text
