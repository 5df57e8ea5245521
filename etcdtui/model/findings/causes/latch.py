"""Finds a member that cannot start because etcdtui was interrupted while it moved a separate WAL."""

import posixpath

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.causes.incident import Cause, Incident
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Remedy
from etcdtui.model.leftovers import LATCH_NAME


def interrupted_move(incident: Incident, row: EndpointRow) -> Cause | None:
    """The latch looks like a wrong data directory, and the emptied WAL directory like lost data."""
    latch = posixpath.join(incident.settings(row).get("data-dir"), LATCH_NAME)
    files = incident.node(row).files
    if latch in files:
        status = files[latch]
        is_latched = status is not None and status.is_directory
    else:
        is_latched = f"/{LATCH_NAME}: is a directory" in incident.exit_error(row)  # text of etcd
    if not is_latched:
        return None

    is_pod = row.node is not None and bool(row.node.describe_command)
    # A start completes the move on a host. An unfinished plan decides first which data may run.
    can_start = not is_pod and not incident.state.unfinished
    return Cause(
        Code.FENCE_LEFT,
        "latch",
        (row,),
        f"{row.name} cannot start: etcdtui was interrupted while it moved the WAL",
        f"The directory {latch} keeps etcd from starting on half of its data.",
        (f"resume or undo that plan, or else follow {latch}/README",),
        remedies=(Remedy("start-node", row.key),) if can_start else (),
        proof=f"{latch} is a directory",
    )
