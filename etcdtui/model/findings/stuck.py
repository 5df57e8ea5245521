"""Checks of a member that runs but is blocked."""

from collections.abc import Iterable, Iterator

from etcdtui.model.cluster import ClusterState, EndpointRow, EndpointStatus
from etcdtui.model.findings.base import critical, names, observing, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding
from etcdtui.model.observed.facts import COMPARED_SETTINGS

_STEP_DOWN_MARGIN = 0.5
"""Seconds added to the two election timeouts that a cut-off leader needs to step down."""


@observing
def hanging(row: EndpointRow, log: Iterable[str], metrics: bytes, timed_out: bool) -> Iterator[Finding]:
    """Explain why a member does not answer. `timed_out` is about a status request after its metrics came."""
    name = names([row])
    if any("too many open files" in line for line in log):
        yield critical(Code.OPEN_FILES_EXHAUSTED, f"{name} has no file descriptors left", row=row)
    elif b"\netcd_disk_defrag_inflight 1" in metrics:
        text = f"{name} is being defragmented"
        cause = "A member answers no requests during defragmentation."
        yield critical(Code.DEFRAGMENTING, text, row=row, cause=cause)
    elif timed_out:
        text = f"{name} is stuck: it serves its metrics, but status requests time out"
        yield critical(Code.STATUS_TIMEOUT, text, row=row)


def step_down_time(state: ClusterState, row: EndpointRow) -> float:
    """Return the seconds within which a member that is only cut off from its peers forgets its leader."""
    settings = state.facts.settings.get(row.name) if state.facts else None
    value = settings.get("election-timeout") if settings else ""
    milliseconds = int(value if value.isdecimal() else COMPARED_SETTINGS["election-timeout"])
    return 2 * milliseconds / 1000 + _STEP_DOWN_MARGIN


def stale_term(
    row: EndpointRow, before: EndpointStatus, after: EndpointStatus | None, term: int, wait: float
) -> Iterator[Finding]:
    """Report a blocked raft loop. `after` is the status `wait` seconds later; None if that is too long."""
    terms = f"it stays in raft term {before.raft_term}, while the quorum is in term {term}"
    if after is None:
        text = f"{names([row])} is stuck, or was cut off less than {wait:g} s ago: {terms}"
        yield warning(Code.STALE_RAFT_TERM, text, row=row, manual="if this stays, repair its disk or network")
    elif (after.raft_term, after.leader) == (before.raft_term, before.leader):
        yield critical(Code.STALE_RAFT_TERM, f"{names([row])} is stuck: {terms}", row=row)
