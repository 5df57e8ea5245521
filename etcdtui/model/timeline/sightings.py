"""Reduces a stored state, or the members that a plan has seen, to what was working and what was not."""

from collections.abc import Mapping
from dataclasses import dataclass
from enum import IntEnum, StrEnum
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState, EndpointRow, RunState, State
from etcdtui.model.findings import findings
from etcdtui.model.findings.rules import ranked
from etcdtui.model.state.availability import Absence, Service, absence_of, is_out_of_sight, service_of
from etcdtui.model.state.quorum import quorum_of, voters_agree
from etcdtui.model.timeline.past import Roll, Stored

SYMPTOMS = ("members", "quorum", "leader agreement")
"""The checks whose findings say that there is an outage, but not why."""


class Kind(StrEnum):
    CLUSTER = "cluster"
    """The cluster serves no client."""
    WRITES = "writes"
    """An alarm makes it refuse writes."""
    MEMBER = "member"
    CONTACT = "contact"
    """Nothing answers, and a break of our own link would look the same."""


class Subject(NamedTuple):
    kind: Kind
    name: str = ""
    """The name of the member, which a restore keeps, or of the alarm."""


class Depth(IntEnum):
    """How much a cause explains."""

    SYMPTOM = 0
    PROCESS = 1
    FINDING = 2


class Cause(NamedTuple):
    depth: Depth
    text: str


class Fault(NamedTuple):
    causes: tuple[Cause, ...] = ()
    is_planned: bool = False
    is_election: bool = False
    """Whether enough voters respond, and only a common leader is missing."""
    is_start: bool = False
    """Whether it is a new member or pod on its way to its first answer."""


@dataclass(frozen=True, slots=True)
class Sighting:
    at: float
    watched_since: float
    seen: Mapping[Subject, Fault | None]
    """None for a subject that works. One whose state is unknown is missing."""
    members: frozenset[str] | None
    """The names in the member list; None if it is unknown."""


_CLUSTER = Subject(Kind.CLUSTER)
_CONTACT = Subject(Kind.CONTACT)
_ALARMS = {"NOSPACE": "a database has reached its quota", "CORRUPT": "etcd has found corrupt data"}
_NOT_SEEN = (Absence.UNREAD, Absence.NEVER_STARTED)


def of_state(stored: Stored) -> Sighting:
    state = stored.state
    names = frozenset(row.name for row in state.rows if row.member) if state.members_known else None
    return Sighting(state.wall_time, stored.watched_since, _seen_in(state), names)


def _seen_in(state: ClusterState) -> dict[Subject, Fault | None]:
    service = service_of(state)
    if service is not Service.SERVING and is_out_of_sight(state):
        reasons = (Cause(Depth.SYMPTOM, row.reading.reason) for row in state.rows if not row.is_pending)
        return {} if service is Service.PENDING else {_CONTACT: Fault(tuple(dict.fromkeys(reasons)))}

    seen: dict[Subject, Fault | None] = {_CONTACT: None}
    faults = []
    for row in state.rows:
        absence = absence_of(state, row)
        is_only_leaderless = absence is Absence.LEADERLESS and service is not Service.SERVING
        if absence in _NOT_SEEN or is_only_leaderless or (state.members_known and row.member is None):
            continue

        fault = None if absence is None else _fault_of(state, row, absence)
        if fault is not None:
            faults.append(fault)
        if row.member is not None and row.member.started:
            seen[Subject(Kind.MEMBER, row.name)] = fault

    if service is Service.SERVING:
        seen[_CLUSTER] = None
    elif service.is_outage:
        causes = tuple(cause for fault in faults for cause in fault.causes)
        seen[_CLUSTER] = Fault(
            causes or (Cause(Depth.SYMPTOM, "the members had no leader"),),
            is_planned=state.as_planned or (bool(faults) and all(fault.is_planned for fault in faults)),
            is_election=not voters_agree(state),
            is_start=bool(faults) and all(fault.is_start for fault in faults),
        )

    if state.alarms is not None and state.answers:
        for kind, meaning in _ALARMS.items():
            is_raised = any(alarm.kind == kind for alarm in state.alarms)
            seen[Subject(Kind.WRITES, kind)] = Fault((Cause(Depth.FINDING, meaning),)) if is_raised else None
    return seen


def _fault_of(state: ClusterState, row: EndpointRow, absence: Absence) -> Fault:
    is_new = row.member is not None and row.member.never_joined
    return Fault(
        (_cause_of(state, row, absence),),
        is_planned=row.activity is not None or row.is_left_stopped,
        is_election=absence is Absence.LEADERLESS,
        is_start=is_new or (row.node is not None and row.node.is_new),
    )


def _cause_of(state: ClusterState, row: EndpointRow, absence: Absence) -> Cause:
    problems = ranked(findings(state))
    roots = {problem.follows for problem in problems if problem.row == row.key and problem.check == "members"}
    for problem in problems:
        if problem.check in roots and problem.check not in SYMPTOMS and problem.row in ("", row.key):
            doubt = "likely: " if problem.certainty == "likely" else ""
            return Cause(Depth.FINDING, f"{doubt}{problem.message}")

    name = row.name
    node = row.node
    if absence is Absence.LEADERLESS:
        return Cause(Depth.SYMPTOM, f"{name} did not follow the leader")
    if absence is Absence.UNREACHABLE:
        return Cause(Depth.PROCESS, f"the machine of {name} did not respond")
    if node is None:
        return Cause(Depth.SYMPTOM, f"{name}: {row.reading.reason}")

    if node.run_state.cannot_answer:
        detail = f" ({node.detail})" if node.detail not in ("", node.run_state.value) else ""
        condition = "was frozen" if node.run_state is RunState.FROZEN else "was not running"
        return Cause(Depth.PROCESS, f"etcd on {name} {condition}{detail}")
    if node.is_new:
        return Cause(Depth.PROCESS, f"the pod {node.name} was new and still starting")
    return Cause(Depth.SYMPTOM, f"{name}: {row.reading.reason}")


def of_roll(roll: Roll) -> Sighting:
    """The audit log has the members' states, but no reasons."""
    if roll.members is None:
        return Sighting(roll.at, roll.at, {_CLUSTER: Fault()}, None)

    seen: dict[Subject, Fault | None] = {_CONTACT: None}
    for member in roll.members:
        if member.name and member.state is State.DOWN:
            seen[Subject(Kind.MEMBER, member.name)] = Fault()
        elif member.name and member.state in (State.LEADER, State.FOLLOWER, State.LEARNER):
            seen[Subject(Kind.MEMBER, member.name)] = None

    voters = [member.state for member in roll.members if not member.is_learner]
    needed = quorum_of(len(voters))
    if State.LEADER in voters and 1 + voters.count(State.FOLLOWER) >= needed:
        seen[_CLUSTER] = None
    elif len(voters) - voters.count(State.DOWN) < needed:
        seen[_CLUSTER] = Fault()
    return Sighting(roll.at, roll.at, seen, frozenset(member.name for member in roll.members))
