"""The one verdict on a cluster: whether it serves, which members are missing, and the next step.

Screens, exit codes, findings and alerts only present it. Unknown is never healthy, and never leads to an
action that gives up data.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import lru_cache

from etcdtui.model import next_step
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.next_step import Missing, NextStep
from etcdtui.model.state.availability import (
    Absence,
    Service,
    absence_of,
    is_out_of_sight,
    presumed_voters,
    service_of,
)
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import name_list, sanitize

Causes = frozenset[tuple[str, Absence]]
"""The row keys of the members whose failure a finding explains, each with NO_DATA or BLOCKED."""

_UNPROVEN_OUTAGES = {
    Service.NO_LEADER: "no quorum is reachable",
    Service.NO_ANSWER: "no voter answers",
    Service.NO_ACCESS: "no voter could be polled",
}
_CONDITIONS = {
    Absence.LEADERLESS: ("has no leader", "have no leader"),
    Absence.WAITING: ("waits for its peers", "wait for their peers"),
    Absence.UNREACHABLE: ("cannot be reached", "cannot be reached"),
}


@dataclass(frozen=True, slots=True)
class Verdict:
    service: Service
    seen: str
    """The observation behind `service`, for display."""
    missing: tuple[Missing, ...]
    """The members and endpoints that are not seen to serve."""
    next_step: NextStep
    """The step for the quorum, or else for the first missing member that has one."""
    is_out_of_sight: bool
    """Whether a break of our own link would look the same."""

    @property
    def serves(self) -> bool:
        return self.service is Service.SERVING

    @property
    def is_whole(self) -> bool:
        """Whether the cluster serves with all its members."""
        return self.serves and not self.missing

    def absence(self, row: EndpointRow) -> Absence | None:
        for entry in self.missing:
            if entry.row.key == row.key:
                return entry.absence
        return None

    def rows(self, *absences: Absence) -> list[EndpointRow]:
        return [row for row, absence in self.missing if absence in absences]


@lru_cache(maxsize=4)
def judge(state: ClusterState, causes: Causes = frozenset()) -> Verdict:
    """Return the verdict. The causes refine the absences and the next step, and nothing else."""
    service = service_of(state)
    missing = tuple(_missing(state, dict(causes)))
    step = _next_step(state, service, missing)

    if any(absence is Absence.BLOCKED for _, absence in causes):
        # A recovery can lose writes. A full disk or a mistyped data directory is repaired without it.
        lossless = tuple(remedy for remedy in step.remedies if remedy.action != "recover-quorum")
        step = step._replace(remedies=lossless)

    return Verdict(
        service=service,
        seen=_seen(state, service, missing),
        missing=missing,
        next_step=step,
        is_out_of_sight=is_out_of_sight(state),
    )


def _missing(state: ClusterState, causes: dict[str, Absence]) -> Iterator[Missing]:
    for row in state.rows:
        is_expected = row.member or row.endpoint or not state.members_known
        if not is_expected:
            continue

        absence = absence_of(state, row)
        if absence is None:
            continue

        # No cause can be confirmed on a machine out of reach, and none lets a member start without data.
        if absence not in (Absence.UNREACHABLE, Absence.NO_DATA):
            absence = causes.get(row.key, absence)
        yield Missing(row, absence)


def _next_step(state: ClusterState, service: Service, missing: tuple[Missing, ...]) -> NextStep:
    if state.data_loss is not None:
        # Any start could overwrite the only copy. The finding about the loss has the way out.
        return NextStep()

    if service.is_outage and state.unfinished and state.unfinished[-1].replaces_data:
        # The data may be in archives, so neither a start nor a recovery is right.
        return next_step.to_end_operation(state.unfinished[-1])

    if service.is_outage:
        voters = {row.key for row in presumed_voters(state)}
        missing_voters = [entry for entry in missing if entry.row.key in voters]
        return next_step.to_regain_quorum(state, missing_voters)

    if service is Service.SERVING:
        missing_members = [entry for entry in missing if entry.row.member]
        for entry in missing_members:
            step = next_step.to_regain_member(entry)
            if step.remedies or step.manual:
                return step

    return NextStep()


def _seen(state: ClusterState, service: Service, missing: tuple[Missing, ...]) -> str:
    quorum = quorum_status(state)
    if service is Service.NO_QUORUM and not quorum.known:
        if state.behind_proxy:
            return "a linearizable read through the gRPC proxy failed"
        if len(stopped_nodes(state)) == len(state.nodes):
            return "no member is running: quorum lost"
        return "too few members are running: quorum lost"

    if service is Service.NO_ACCESS and runs_nowhere(state):
        stopped = name_list(sanitize(name, 60) for name in stopped_nodes(state))
        return f"etcd is not running on {stopped}: quorum unknown" if stopped else "no etcd is running"

    if service not in _UNPROVEN_OUTAGES:
        return quorum.sentence()

    headline = _UNPROVEN_OUTAGES[service]
    details = ", and ".join(_describe_missing(missing))
    return f"{headline}: {details}" if details else headline


def stopped_nodes(state: ClusterState) -> list[str]:
    return [node.name for node in state.nodes if node.run_state.has_ended]


def runs_nowhere(state: ClusterState) -> bool:
    """Return whether all nodes were read, and none runs etcd."""
    return not state.provider_error and all(row.node and row.node.run_state.has_ended for row in state.rows)


def _describe_missing(missing: tuple[Missing, ...]) -> Iterator[str]:
    for absence, (singular, plural) in _CONDITIONS.items():
        names = [sanitize(entry.row.name, 60) for entry in missing if entry.absence is absence]
        if names:
            condition = singular if len(names) == 1 else plural
            yield f"{name_list(names)} {condition}"
