"""The fate of a failing member, such as an exit or a kill, and the problems that can explain it."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from enum import Flag, auto
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState, EndpointRow, RunState, State
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.startup_errors import needs_peers, recognize
from etcdtui.model.health import Finding
from etcdtui.model.observed.facts import Defect
from etcdtui.model.state.events import Severity


class Fate(Flag):
    """A member has several of these if the facts do not tell them apart."""

    NONE = 0
    NEVER_RAN = auto()
    REJECTED = auto()
    """It exited at its settings, before it opened its data or used the network."""
    EXITED = auto()
    KILLED = auto()
    """It was killed or stopped, and has logged no error."""
    NOT_LISTENING = auto()
    NOT_REACHED = auto()
    """It listens, but it does not reach the others, is not reached, or does not answer."""

    ENDED = NEVER_RAN | REJECTED | EXITED | KILLED
    RUNS = NOT_LISTENING | NOT_REACHED
    ANY = ENDED | RUNS


class MemberFate(NamedTuple):
    fate: Fate
    check: str = ""
    """The check to which its error belongs. That check's problems explain it, whatever its fate."""


_STARTS = ("start-node", "start-all")
_AFTER_SETTINGS = Fate.ANY & ~Fate.REJECTED
_BY_FATE: dict[Fate, tuple[str, ...]] = {
    # These are failures of their own, or must be repaired before any start.
    Fate.ANY: (
        "unfinished operation", "mounts", "data loss", "newer data", "lost data", "data", "membership",
        "alarms", "removed member", "restored data", "cluster ID", "client access", "files",
        "startup", "replicas", "pods", "members", "quorum", "leader agreement", "errors", "API server",
        "nodes", "leftovers", "drift", "rights", "version skew", "learners", Code.CHECK_FAILED,
    ),
    Fate.ANY & ~Fate.NEVER_RAN: ("settings",),
    _AFTER_SETTINGS: (
        "damaged data", "peer URLs", "disk space", "memory", "limits", "open files", "restarts",
        Code.ADDRESS_UNAVAILABLE, Code.DISK_FAILING, Code.KUBEADM_CERTIFICATES_EXPIRY,
    ),
    Fate.RUNS: (
        "stuck member", "unknown cause", "disk latency", "request load", "slow requests", "held by clients",
        "flood", "writes", "index lag", "elections", "failed calls", Code.SETTING_BLOCKS_RESTART,
        Code.MEMORY_NEAR_LIMIT, Code.OPEN_FILES_HIGH, Code.DISK_SPACE_LOW,
    ),
    Fate.NOT_REACHED: (
        "certificates", "network", "clocks", "advertised addresses", Code.TIMEOUTS_DIFFER,
    ),
    # etcd takes a proxy's status 403 for its own removal.
    Fate.NOT_REACHED | Fate.EXITED: ("proxy",),
    Fate.NONE: (
        "HTTP API", "file permissions", "refused requests", "database size", "compaction", "snapshots",
        "alerts", "fragmentation", "slow watchers", "restore", "placement", "initial state", "known issues",
        "access", "durability", "number of voters", Code.QUOTAS_DIFFER, Code.CERTIFICATE_EXPIRING,
        Code.CERTIFICATE_BREAKS_GATEWAY, "data in use",
    ),
}  # fmt: skip
EXPLAINS = {kind: fate for fate, kinds in _BY_FATE.items() for kind in kinds}
"""The fates that a problem can explain, by its code or else by its check. A test demands each code."""


def outcome_of(row: EndpointRow, error: str | None = None) -> MemberFate:
    """Return the fate of a member that does not serve.

    Args:
        error: the error of its last run, or empty if it had none. None if its log was not read.
    """
    node = row.node
    if row.reading.answered:
        return MemberFate(Fate.NOT_REACHED)
    if node is None or node.run_state is RunState.UNKNOWN:
        return MemberFate(Fate.ANY)
    if node.run_state in (RunState.RUNNING, RunState.FROZEN):
        return MemberFate(Fate.RUNS)

    text = node.detail if error is None else error
    failure = recognize(text)
    if failure is not None and failure.check == "settings":
        fate = Fate.REJECTED
    elif failure is not None or error:
        fate = Fate.EXITED
    elif error is None and node.run_state is not RunState.STOPPED:
        fate = Fate.ENDED
    else:
        fate = Fate.NEVER_RAN | Fate.KILLED

    if needs_peers(text):
        fate |= Fate.NOT_REACHED
    if node.run_state is RunState.STARTING:
        fate |= Fate.NEVER_RAN | Fate.RUNS
    return MemberFate(fate, failure.check if failure else "")


def can_explain(problem: Finding | Code, outcome: MemberFate) -> bool:
    is_only_expiring = isinstance(problem, Finding) and {Defect.EXPIRING} == {x.kind for x in problem.defects}
    fates = Fate.NONE if is_only_expiring else _fates_of(problem)
    return bool(fates & outcome.fate) or (bool(fates) and problem.check == outcome.check)


def _fates_of(problem: Finding | Code) -> Fate:
    """A check without a rule, such as a failed login on a host, may explain anything."""
    code = problem if isinstance(problem, Code) else problem.code
    return EXPLAINS.get(code, EXPLAINS.get(problem.check, Fate.ANY))


def polled_outcomes(state: ClusterState) -> dict[str, MemberFate]:
    """Return the outcome of each member that is known not to answer, by its name."""
    members = (row for row in state.rows if row.member is not None or not state.members_known)
    silent = (row for row in members if not (row.reading.answered or row.is_pending or row.activity))
    return {row.name: outcome_of(row) for row in silent if row.node is not None or row.state is State.DOWN}


def set_aside(findings: Iterable[Finding], outcomes: Mapping[str, MemberFate]) -> tuple[Finding, ...]:
    """Mark the problems that cannot explain why a member fails. `outcomes` has the failing members."""
    findings = tuple(findings)
    marked = [replace(finding, is_aside=_is_aside(finding, findings, outcomes)) for finding in findings]
    obstacle = next((finding for finding in marked if blocks_start(finding, outcomes)), None)
    if obstacle is None:
        return tuple(marked)
    return tuple(
        replace(finding, waits_for=obstacle.check) if finding.remedy in _STARTS else finding
        for finding in marked
    )


def blocks_start(finding: Finding, outcomes: Mapping[str, MemberFate]) -> bool:
    """Return whether a certificate has not stopped a member, but would keep it from rejoining."""
    is_fatal = finding.is_aside and any(defect.is_fatal for defect in finding.defects)
    return is_fatal and any(
        Fate.KILLED in outcomes[name].fate for name in finding.members if name in outcomes
    )


def _is_aside(finding: Finding, findings: Sequence[Finding], outcomes: Mapping[str, MemberFate]) -> bool:
    if not outcomes or not finding.is_problem or finding.follows:
        return False
    if any(other.follows == finding.check and other.root in (None, finding.identity) for other in findings):
        return False

    named = set(filter(None, finding.members))
    if finding.severity is Severity.CRITICAL and not named <= outcomes.keys():
        # It is a failure of its own, on a member that still answers.
        return False
    # A fault of one member, such as its certificate or its firewall, can also cut off another.
    return not any(can_explain(finding, outcome) for outcome in outcomes.values())
