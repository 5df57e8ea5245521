"""Severities, findings and the health report."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, NamedTuple

from etcdtui.model.observed.network import Link
from etcdtui.model.state.events import Severity
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.views.tables import Json
from etcdtui.suggestions import Command

if TYPE_CHECKING:
    from etcdtui.model.clues.clue import Clue
    from etcdtui.model.cluster import ClusterState
    from etcdtui.model.monitoring.measures import Measures
    from etcdtui.model.observed.facts import Problem


@dataclass(frozen=True, slots=True)
class EndpointHealth:
    """The result of ``etcdctl endpoint health`` for one endpoint."""

    endpoint: str
    name: str
    health: bool | None
    """None if it was not checked, such as a learner or a member behind a load balancer. `note` says why."""
    took: float | None = None
    """Duration of the linearizable read in seconds."""
    error: str = ""
    note: str = ""
    """Additional information that is not an error, such as ``learner``."""
    is_learner: bool = False
    is_waiting: bool = False
    """Whether it stands in for a result that has not arrived yet."""


class Remedy(NamedTuple):
    """An action that may fix a finding, with its arguments."""

    action: str
    """`Action.id`, such as ``replace-member``."""
    row: str = ""
    """`EndpointRow.key` or node name of the target; empty for an action on the whole cluster."""
    options: tuple[tuple[str, str], ...] = ()
    """Names of the action's fields and their values, as an operator would type them."""
    override: bool = False
    """Before planning: whether checks may be waived. After planning: whether that is required."""
    waived: str = ""
    """After planning: the checks to waive, as the value of ``--waive``."""

    @property
    def key(self) -> str:
        """Identifies the action and its target."""
        return f"{self.action} {self.row}"


class Instruction(NamedTuple):
    """A step of a manual fix that ends with etcdtui commands, or that is done on certain nodes."""

    text: str
    commands: tuple[Command, ...] = ()
    nodes: tuple[str, ...] = ()
    otherwise: str = ""
    """The same step without etcdtui. It is shown if a command would be refused."""
    is_optional: bool = False
    """Whether the step is left out unless its commands can be planned now."""

    def sentence(self, target: Sequence[str]) -> str:
        place = f"on {name_list(self.nodes)}, " if self.nodes else ""
        commands = " and ".join(command.shown(target) for command in self.commands)
        return f"{place}{self.text} {commands}".rstrip()


Step = str | Instruction
Manual = tuple[Step, ...]


def sentence_of(steps: Manual, target: Sequence[str] = ()) -> str:
    """Join manual steps for display. `target` has the cluster's arguments."""
    return sanitize("; ".join(step if isinstance(step, str) else step.sentence(target) for step in steps))


@dataclass(frozen=True, slots=True)
class Finding:
    """The result of one check. Build it with the functions in `etcdtui.model.findings.base`."""

    check: str
    """The name of the rule: ``leader agreement``, ``alarms``, ``quorum``, ..."""
    severity: Severity
    message: str
    """A one-line description."""
    remedy: str = ""
    """ID of the offered action, or empty. Before planning, it is the first candidate."""
    row: str = ""
    """`EndpointRow.key` of the affected member; empty if the finding concerns the whole cluster."""
    cause: str = ""
    """The cause in a sentence; empty for the usual cause of the rule."""
    follows: str = ""
    """`check` of the finding that caused this finding; empty for a root cause."""
    candidates: tuple[Remedy, ...] = ()
    """Actions that fix the problem, best first. The first action that can be planned is offered."""
    manual: Manual = ()
    """The steps to show if no candidate can be planned."""
    details: tuple[str, ...] = ()
    """Additional lines. The console shows them on Enter, and JSON output includes them."""
    refusals: tuple[str, ...] = ()
    """The planner's reason for refusing each candidate, if it refused all of them."""
    root: object = None
    """The `identity` of the finding that it follows, if several findings can have that check."""
    changes: tuple[str, ...] = ()
    """For each affected node, the files that are newer than its last good start, and a reboot."""
    code: str = ""
    """A `Code` for a problem. By default, the name of the check in kebab case."""
    members: tuple[str, ...] = ()
    """The members and nodes that the message names."""
    terms: tuple[str, ...] = ()
    """The settings, values and paths that it is about, or an error that names them."""
    defects: tuple[Problem, ...] = ()
    """The problems of certificates that it reports."""
    repair: str = ""
    """The manual fix of a member that has to be started afterwards, without that start."""
    refused: tuple[str, ...] = ()
    """The actions of `refusals`."""
    waits_for: str = ""
    """`check` of the finding whose fix has to come first. That finding is listed before this one."""
    proof: str = ""
    """The fact that confirms the cause, if the message is not that fact itself."""
    verify: Step = ""
    """A read-only command that settles whether the cause is right. Only a likely cause has one."""
    shown_details: int = 0
    """The number of `details` that a diagnosis shows without ``--verbose``."""
    errors: tuple[str, ...] = ()
    """The last errors of its members, if the message does not quote them. They are shown first, and whole."""
    is_aside: bool = False
    """Whether a member fails, and this problem cannot explain that. It is listed last."""
    note: str = ""
    """A remark that is no cause, such as a risk or a repair that would do harm. It is always shown."""
    brief: str = field(default="", compare=False)
    """The message without the symptom that `cause` explains. Short layouts show it instead."""
    is_observed: bool = field(default=False, compare=False)
    """Whether the message itself is a fact that was read, so that it needs no `proof`."""
    is_derived: bool = field(default=False, compare=False)
    """Whether it is a cause that follows from the values in its message, so that it needs no `proof`."""
    identity: object = field(default_factory=object, compare=False, repr=False)
    """Shared by all copies that `replace` makes."""

    def __post_init__(self) -> None:
        object.__setattr__(self, "code", self.code or self.check.lower().replace(" ", "-"))

    @property
    def remedies(self) -> tuple[Remedy, ...]:
        """The candidates, or a single remedy built from `remedy` and `row` if there are none."""
        return self.candidates or ((Remedy(self.remedy, self.row),) if self.remedy else ())

    @property
    def is_problem(self) -> bool:
        return self.severity in (Severity.WARNING, Severity.CRITICAL)

    @property
    def certainty(self) -> str:
        """``confirmed`` or ``likely``. Empty for a consequence, and for a fact that explains no failure."""
        if not self.is_problem or self.follows:
            return ""
        if self.verify or not (self.proof or self.is_observed or self.is_derived):
            return "likely"
        return "" if self.is_aside else "confirmed"

    def offering(self, *candidates: Remedy) -> Finding:
        """Return it with other candidates, the best first."""
        best = candidates[0] if candidates else Remedy("")
        return replace(self, remedy=best.action, row=best.row or self.row, candidates=candidates)

    def caused_by(self, check: str) -> Finding:
        """Return it as a consequence of another check's finding, without advice of its own."""
        return replace(self, follows=check, remedy="", candidates=(), manual=(), proof="", verify="")


@dataclass(frozen=True, slots=True)
class HealthReport:
    """The result of one run of the health checks."""

    endpoints: tuple[EndpointHealth, ...]
    findings: tuple[Finding, ...]
    wall_time: float
    """Time of the run, in Unix seconds."""
    links: tuple[Link, ...] = ()
    """The matrix of the members. Only a diagnosis has it."""
    changed_at: float = 0.0
    """Unix time of the last reboot or edit of a binary, settings or TLS file. Only a diagnosis has it."""
    measures: tuple[Measures, ...] = ()
    """The metrics that were judged. Only a diagnosis has them."""
    unseen: tuple[str, ...] = ()
    """A line for each member that the verdict misses, and whose endpoint could not be checked."""
    clues: tuple[Clue, ...] = ()
    """The evidence that no finding explains, the most useful first. Only a diagnosis has it."""
    state: ClusterState | None = field(default=None, compare=False, repr=False)
    """The state that was judged. The session's own state may have changed since."""

    @property
    def problems(self) -> list[str]:
        """The reasons why the cluster is not healthy. Learners and warnings are ignored."""
        failed = (item for item in self.endpoints if item.health is False)
        messages = [f"{sanitize(item.name or item.endpoint)}: {sanitize(item.error)}" for item in failed]
        messages += self.unseen
        messages += [sanitize(f.message) for f in self.findings if f.severity is Severity.CRITICAL]
        return messages if self.endpoints else [*messages, "no endpoints"]

    @property
    def healthy(self) -> bool:
        return not self.problems

    def objects(self) -> list[dict[str, Json]]:
        """Return the endpoints as JSON objects with etcdctl's keys, plus ``name`` and ``note``."""
        return [
            {
                "endpoint": e.endpoint,
                "name": e.name,
                "health": e.health,
                "took": e.took,
                "error": sanitize(e.error) or None,
                "note": e.note or None,
            }
            for e in self.endpoints
        ]
