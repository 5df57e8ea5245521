"""The gate for advice that deletes or replaces data: such a remedy is offered only if its conditions hold.

The plan's preconditions are not enough, because a finding's manual instruction is shown when they refuse.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace

from etcdtui.model.cluster import ClusterState, EndpointRow, RunState
from etcdtui.model.findings import mounts
from etcdtui.model.findings.base import names
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import ABSENT

_Condition = Callable[[ClusterState, Sequence[EndpointRow]], str]
"""Takes the rows whose data is at stake. Returns what to do instead, or nothing if the condition holds."""


def _disks_are_mounted(state: ClusterState, rows: Sequence[EndpointRow]) -> str:
    unmounted = [row for row in rows if mounts.missing_on(state, row)]
    return f"mount the data disk of {names(unmounted)}, and start it with that data" if unmounted else ""


def _disks_were_read(state: ClusterState, rows: Sequence[EndpointRow]) -> str:
    return _bring_back([row for row in rows if mounts.read_error(state, row)])


def _hosts_were_reached(_state: ClusterState, rows: Sequence[EndpointRow]) -> str:
    return _bring_back([row for row in rows if row.node and row.node.run_state is RunState.UNKNOWN])


def _bring_back(rows: Sequence[EndpointRow]) -> str:
    text = f"bring back the host and the data disk of {names(rows)}, whose data may be intact"
    return text if rows else ""


def _cluster_has_its_data(state: ClusterState, _rows: Sequence[EndpointRow]) -> str:
    return "keep all data directories until the lost data is back" if state.data_loss else ""


def _others_have_a_copy(state: ClusterState, rows: Sequence[EndpointRow]) -> str:
    voters = state.voters if state.members_known else state.rows
    keep = f"keep the data directory of {names(rows)}"
    if all(voter in rows for voter in voters):
        return f"{keep}: no other member is known to have a copy. Salvage it, or restore a snapshot"
    if not quorum_status(state).has_quorum:
        step = "bring back the quorum, and only then replace the member"
        is_gone = all(mounts.storage_of(state, row).data is ABSENT for row in rows)
        return step if is_gone else f"{keep}; {step}"
    return ""


def _nobody_has_a_copy(state: ClusterState, _rows: Sequence[EndpointRow]) -> str:
    keeper = state.data_loss.keeper if state.data_loss else ""
    return f"recover the quorum from {sanitize(keeper, 60)}, which has the data" if keeper else ""


def _never(_state: ClusterState, _rows: Sequence[EndpointRow]) -> str:
    return "only you can decide which data to delete"


_DISKS = (_disks_are_mounted, _disks_were_read)
_ONE_MEMBER = (*_DISKS, _cluster_has_its_data, _others_have_a_copy, _hosts_were_reached)
RISKY_FIXES: Mapping[str, tuple[_Condition, ...]] = {
    "replace-member": _ONE_MEMBER,
    "remove-member": _ONE_MEMBER,
    "scale": (_cluster_has_its_data,),
    "recover-quorum": _DISKS,
    "take-over": _DISKS,
    "salvage": (*_DISKS, _nobody_has_a_copy),
    "restore": (*_DISKS, _nobody_has_a_copy, _hosts_were_reached),
    "cleanup": (*_DISKS, _cluster_has_its_data),
    "purge": (_never,),
    "destroy": (_never,),
}
"""By `Action.id`, for every action that deletes or replaces data."""


def _unmet(state: ClusterState, remedy: Remedy) -> tuple[_Condition, str] | None:
    conditions = RISKY_FIXES.get(remedy.action, ())
    rows = state.rows
    if conditions is _ONE_MEMBER:
        row = state.row_by_key(remedy.row) or state.row_of_node(remedy.row)
        if row is None or (remedy.action == "remove-member" and row.member and not row.member.started):
            # A member that has never started has no data. The planner refuses an unknown row.
            return None
        rows = (row,)
    return next(((check, instead) for check in conditions if (instead := check(state, rows))), None)


def is_safe(state: ClusterState, remedy: Remedy) -> bool:
    return _unmet(state, remedy) is None


def withhold_unsafe(state: ClusterState, findings: Iterable[Finding]) -> tuple[Finding, ...]:
    """Drop the candidates whose conditions fail. The manual fix goes with the first candidate."""

    def gate(finding: Finding) -> Finding:
        unmet = [_unmet(state, remedy) for remedy in finding.remedies]
        if not any(unmet):
            return finding
        safe = [remedy for remedy, failed in zip(finding.remedies, unmet, strict=True) if not failed]
        check, instead = unmet[0] or (None, "")
        is_explained = any(mounts.is_cut_off(state, row) for row in state.rows if row.activity is None)
        if check is _disks_are_mounted and is_explained and not safe:
            return finding.caused_by(mounts.CHECK)
        needs_quorum = check is _others_have_a_copy and not safe and not quorum_status(state).has_quorum
        manual = (instead,) if instead else finding.manual
        waits_for = "quorum" if needs_quorum else ""
        return replace(finding.offering(*safe), manual=manual, waits_for=waits_for)

    return tuple(map(gate, findings))
