"""Looks on a node for the fact that confirms a finding. Each function returns it, or an empty string."""

from collections.abc import Callable

from etcdtui.model.cluster import EndpointRow, EndpointStatus, RunState
from etcdtui.model.findings.base import names
from etcdtui.model.findings.causes.exits import ACKNOWLEDGED, port_in_use
from etcdtui.model.findings.causes.incident import Incident, is_running
from etcdtui.model.findings.causes.last_run import still_fails
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding
from etcdtui.model.text import duration, si_bytes

_CLOCK_MARGIN = 2.0


def deliberate_stop(incident: Incident, finding: Finding, row: EndpointRow) -> str:
    node = incident.node(row)
    if finding.code is not Code.MEMBER_DOWN:
        return ""

    # A stopped pod has not failed, and may have no log to read.
    is_stopped_pod = row.node and row.node.describe_command and row.node.run_state is RunState.STOPPED
    if row.node is not None and (row.node.is_new or is_stopped_pod):
        return f"Kubernetes reports: {row.node.brief or row.node.detail}"

    # In a restart loop, the shutdown can be from before the failing starts.
    is_restarting = row.node is not None and row.node.is_restarting
    if node.was_shut_down and not (is_running(row) or is_restarting or node.unit_failure):
        return f"its log ends with a normal shutdown{incident.ago(row, node.last_logged)}"
    killed_at = incident.killed.get(row.node.name) if row.node and row.node.run_state.has_ended else None
    if killed_at and 0 < node.last_logged < killed_at + _CLOCK_MARGIN:
        return f"etcdtui killed it {duration(max(0, incident.state.wall_time - killed_at))} ago"
    if (failure := node.unit_failure) and failure.ended_at and not is_running(row) and not node.exit_error:
        return f"systemd reports: {failure.meaning}"
    return ""


def lost_data(incident: Incident, finding: Finding, row: EndpointRow) -> str:
    node = incident.node(row)
    if node.data is None:
        # A diagnosis creates no helper pod, so only etcd itself reads the volume of a failing pod.
        proof = still_fails(incident, row) if node.is_pod else ""
        return proof and f"{proof}; the volume was not read"
    if not node.data.member_id:
        data_dir = incident.settings(row).get("data-dir") or "its data directory"
        return "" if finding.is_observed else f"{data_dir} has no WAL"
    acknowledged = ACKNOWLEDGED.search(node.exit_error)
    leader = _leader(incident)
    if leader is None and acknowledged and node.data.raft_index < int(acknowledged[1]):
        return f"its data ends at raft index {node.data.raft_index}, but it acknowledged {acknowledged[1]}"
    if leader is None:
        return still_fails(incident, row, of_data=True)
    return (
        f"its data ends at raft index {node.data.raft_index} and revision {node.data.revision}, "
        f"and the leader is at {leader.raft_index} and {leader.revision}"
    )


def damaged_data(incident: Incident, finding: Finding, row: EndpointRow) -> str:
    if finding.is_observed:
        return ""
    return incident.node(row).damage or still_fails(incident, row, of_data=True)


def not_listed(incident: Incident, _finding: Finding, row: EndpointRow) -> str:
    serving = incident.references(row)
    return f"it is not in the member list of {names(serving)}" if serving and row.member is None else ""


def removal(incident: Incident, finding: Finding, row: EndpointRow) -> str:
    data = incident.node(row).data
    serving = incident.references(row)
    is_listed = row.member and row.member.started and not (data and data.member_id != row.member.id)
    if incident.state.members_known and serving and not is_listed:
        if row.member is None:
            return not_listed(incident, finding, row)
        old = f"member {data.member_id:x}" if data and data.member_id else "an earlier member"
        return f"its data is from {old}, but the member list now has {row.member.hex_id} for this node"
    if not serving and (last := _last_member(incident, row)):
        return f"the peer port of {names([last])} lists no other member"
    return ""


def _last_member(incident: Incident, removed: EndpointRow) -> EndpointRow | None:
    """Return the running member that all peer ports list as the only one."""
    probes = (probe for row in incident.rows for probe in incident.node(row).probes.values())
    listed = {member.name for probe in probes for member in probe.members}
    running = (row for row in incident.rows if row is not removed and is_running(row))
    return next((row for row in running if row.node and listed == {row.node.member_name}), None)


def other_cluster(incident: Incident, finding: Finding, row: EndpointRow) -> str:
    """Both sides log a mismatch. If the cluster is empty, a stranger with keys may have the only data."""
    data = incident.node(row).data
    leader = _leader(incident)
    if finding.code is not Code.OTHER_CLUSTER or leader is None or row.reading.answered:
        return ""
    if incident.may_hide_writes(row):
        return ""
    if data is None or not data.member_id:
        return "a quorum serves without it, and has the data" if leader.revision > 1 else ""
    if data.cluster_id == leader.cluster_id or (data.has_writes and leader.revision <= 1):
        return ""
    return f"its data has the cluster ID {data.cluster_id:x}, and the leader {leader.cluster_id:x}"


def port_owner(incident: Incident, _finding: Finding, row: EndpointRow) -> str:
    listeners = incident.node(row).surroundings.listeners
    if (port := port_in_use(incident.node(row).exit_error)) in listeners:
        return f"{listeners[port]} listens on port {port}"
    return ""


def full_disk(incident: Incident, _finding: Finding, row: EndpointRow) -> str:
    for disk in incident.node(row).surroundings.file_systems.values():
        if disk.free * 10 < disk.size:
            return f"{disk.point} has {si_bytes(disk.free)} free of {si_bytes(disk.size)}"
    return ""


def _leader(incident: Incident) -> EndpointStatus | None:
    return incident.state.leader_row.reading.answer if incident.state.leader_row else None


PROOFS: dict[str, Callable[[Incident, Finding, EndpointRow], str]] = {
    Code.MEMBER_DATA_LOST.check: lost_data,
    Code.WAL_DAMAGED.check: damaged_data,
    Code.MEMBER_REMOVED.check: removal,
    Code.DISK_FULL: full_disk,
    Code.OTHER_CLUSTER.check: other_cluster,
    Code.PORT_IN_USE: port_owner,
    Code.MEMBER_NOT_ADDED: not_listed,
    Code.POD_WITHOUT_MEMBER: not_listed,
    Code.MEMBER_DOWN.check: deliberate_stop,
}
"""By code, or else by `Rule.name`."""
