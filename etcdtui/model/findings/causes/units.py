"""Finds a systemd unit that fails before etcd logs an error."""

from __future__ import annotations

import shlex
from dataclasses import replace

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.base import on_node
from etcdtui.model.findings.causes.exits import start_remedies
from etcdtui.model.findings.causes.incident import Cause, Incident
from etcdtui.model.findings.causes.last_run import last_lines
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.mounts import storage_of
from etcdtui.model.observed.surroundings import UnitFailure
from etcdtui.model.unknown import PRESENT


def failed_dependency(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a required unit that has failed. systemd then does not run etcd, and logs nothing about it."""
    dependencies = incident.node(row).failed_dependencies
    if not dependencies or not incident.is_member(row):
        return None

    unit, state, last_line = dependencies[0]
    message = f"{row.name} does not start: its unit requires {unit}, which "
    message += "has failed" if state == "failed" else f"is {state}"
    if last_line:
        message += f": {last_line[:240]}"

    quoted = shlex.quote(unit)
    step = f"repair {unit} (see `systemctl status {quoted}`), and run `systemctl start {quoted}`"
    # A member that has lost its data must not be started.
    has_data = storage_of(incident.state, row).data is PRESENT
    return Cause(
        Code.UNIT_FAILS,
        unit,
        (row,),
        message,
        "systemd does not run etcd without it, so replacing the member does not help.",
        (on_node(row.name, step),) if has_data else (on_node(row.name, step), "then diagnose again"),
        needs_restart=has_data,
        proof=f"systemd shows {unit} as {state}",
    )


def failed_unit(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report systemd's exit status with the unit's values. Its log line names the binary, which misleads."""
    node = incident.node(row)
    failure = node.unit_failure
    if failure is None or row.node is None or not incident.is_member(row):
        return None

    if failure.has_run:
        cause = _failed_command(incident, row, failure)
        may_be_repaired = True
    else:
        cause = _failed_setup(incident, row, failure)
        may_be_repaired = bool(failure.paths) and all(node.files.get(path) for path in failure.paths)

    # A unit keeps its last status after a repair. In a restart loop, that status is current.
    if cause is None or row.node.is_restarting or not may_be_repaired:
        return cause
    reason = "systemd has not tried again since. If the fault has been repaired, a start succeeds."
    return replace(
        cause, reason=reason, remedies=start_remedies(incident, row), verify=incident.read_log(row)
    )


def _failed_setup(incident: Incident, row: EndpointRow, failure: UnitFailure) -> Cause:
    files = incident.node(row).files
    missing = " and ".join(path for path in failure.paths if path in files and files[path] is None)

    message = f"{row.name} does not start: {failure.meaning}"
    if failure.values:
        values = ", ".join(f"{name}={value}" for name, value in failure.values.items())
        message += f"; {failure.unit} has {values}"

    directives = " or ".join(failure.values) or "the unit"
    # The value may be in a drop-in.
    edit = f"correct {directives} (see `systemctl cat {failure.unit}`) and run `systemctl daemon-reload`"
    step = f"repair that on the host, or {edit}"
    proof = "systemd reports this for the last start"
    if missing:
        step = f"restore {missing}, or {edit}"
        proof += f", and the host lacks {missing}"

    return Cause(
        Code.UNIT_FAILS,
        failure.meaning,
        (row,),
        message,
        "systemd fails before it runs etcd, so replacing the member does not help.",
        (on_node(row.name, step),),
        needs_restart=True,
        proof=proof,
    )


def _failed_command(incident: Incident, row: EndpointRow, failure: UnitFailure) -> Cause | None:
    """Report a start command, such as a wrapper script, that exits without an error of etcd."""
    node = incident.node(row)
    has_served = bool(node.starts) and node.starts[-1].ready_at is not None and not node.was_shut_down
    if node.exit_error or has_served or not node.log:
        return None

    return Cause(
        Code.UNIT_FAILS,
        failure.meaning,
        (row,),
        f"{row.name} does not start: {failure.meaning}",
        "etcdtui has found no error of etcd in its log.",
        (on_node(row.name, f"read the log, and check ExecStart in `systemctl cat {failure.unit}`"),),
        needs_restart=True,
        verify=incident.read_log(row),
        facts=last_lines(node),
    )
