"""Finds a systemd unit that does not start etcd, or that stops it."""

import re
import shlex
from dataclasses import replace

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.base import on_node
from etcdtui.model.findings.causes.exits import start_remedies
from etcdtui.model.findings.causes.incident import PROBATION_PERIOD, Cause, Incident, is_running, peer_urls
from etcdtui.model.findings.causes.last_run import last_lines
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.mounts import storage_of
from etcdtui.model.observed.evidence import NodeEvidence
from etcdtui.model.observed.surroundings import UnitFailure
from etcdtui.model.observed.unit_results import AT_START, UNIT_RESULTS, Mark, UnitResult
from etcdtui.model.settings.urls import split_urls
from etcdtui.model.unknown import ABSENT, PRESENT

_SERIES = 3
_MARGIN = 2.0
"""Seconds that systemd may need to act on a notification or a timer."""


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
    start = () if has_data else (f"then start etcd on {row.name}, if it still has its data",)
    return Cause(
        Code.UNIT_FAILS,
        unit,
        (row,),
        message,
        "systemd does not run etcd without it, so replacing the member does not help.",
        (on_node(row.name, step), *start),
        needs_restart=has_data,
    )


def failed_unit(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report systemd's reason for the end of the last run, with the directives that are at fault."""
    node = incident.node(row)
    failure = node.unit_failure
    if failure is None or row.node is None or not incident.is_member(row):
        return None
    kind = _kind(incident, row, failure)
    if not kind:
        return None

    result = UNIT_RESULTS[kind]
    if kind != failure.kind:
        values = {name: value for name, value in failure.values.items() if name in result.directives.split()}
        failure = failure._replace(values=values)
    kills = Mark.KILLS in result.marks
    missing = " and ".join(path for path in failure.paths if node.files.get(path, path) is None)
    cause = Cause(
        Code.UNIT_STOPS_ETCD if kills else Code.UNIT_FAILS,
        # The lines about a kill have PIDs, which differ between the hosts.
        kind if kills else f"{kind} {failure.meaning}",
        (row,),
        _message(row, failure, kills=kills),
        result.reason,
        (on_node(row.name, _step(failure, result, missing)),),
        needs_restart=True,
        is_warning=incident.serves(row) or Mark.MAY_START in result.marks,
        proof=missing and f"the host lacks {missing}",
        verify=incident.read_log(row) if Mark.LIKELY in result.marks else "",
        facts=last_lines(node) if kind in ("start command", "not ready") else (),
    )

    if Mark.MAY_START in result.marks and row.node.run_state.has_ended and not failure.is_rate_limited:
        # A member that has lost its data must not be started.
        has_lost_data = storage_of(incident.state, row).data is ABSENT
        return None if has_lost_data else replace(cause, remedies=start_remedies(incident, row))

    # A unit keeps its last status after a repair. In a restart loop, that status is current.
    may_be_repaired = kind == "start command" or _may_be_repaired(node, failure)
    if not row.node.run_state.has_ended or row.node.is_restarting or not may_be_repaired:
        return cause
    reason = "systemd has not tried again since."
    return replace(
        cause, reason=reason, remedies=start_remedies(incident, row), verify=incident.read_log(row)
    )


def _kind(incident: Incident, row: EndpointRow, failure: UnitFailure) -> str:
    """Return the row of `UNIT_RESULTS` that explains the member. Empty if the unit is not at fault."""
    node = incident.node(row)
    result = UNIT_RESULTS[failure.kind]
    marks = result.marks
    if Mark.YIELDS in marks and incident.exit_error(row):
        return ""
    if Mark.REPEATED in marks and failure.times < _SERIES:
        return ""
    # A package's unit is often masked because etcd runs in another way.
    sources = (path for other in incident.rows for path in incident.node(other).sources)
    if "masked" in result.results.split() and not any(path.endswith(f"/{failure.unit}") for path in sources):
        return ""
    is_current = _is_repeating(incident, node, failure) if failure.times else incident.serves(row)
    if is_running(row) and not is_current:
        return ""
    if failure.kind == "start command":
        was_killed = bool(node.starts) and node.starts[-1].ready_at is not None and not node.was_shut_down
        return failure.kind if node.log and not was_killed else ""

    ready = [start.ready_at for start in node.starts if start.ready_at]
    has_served = any(failure.began_at < time < failure.ended_at - _MARGIN for time in ready)
    was_unready = Mark.AFTER_READY in marks and not has_served
    if incident.serves(row) or not (is_running(row) or was_unready):
        return failure.kind
    is_slow = was_unready and AT_START in result.given and not incident.exit_error(row)
    return "not ready" if is_slow and _reaches_quorum(incident, row) else ""


def _reaches_quorum(incident: Incident, row: EndpointRow) -> bool:
    """Without a quorum, etcd never becomes ready, and a timeout of its start is only an effect."""
    urls = [url for other in incident.references(row) for url in peer_urls(other, incident.members)]
    if urls:
        return not any(probe.failed for url in urls if (probe := incident.node(row).probes.get(url)))
    listed = split_urls(incident.settings(row).get("initial-cluster"))
    return max(len(incident.rows), len(incident.members), len(listed)) == 1


def _is_repeating(incident: Incident, node: NodeEvidence, failure: UnitFailure) -> bool:
    """Return whether the failure is recent, and the process has not long outlived the failed one."""
    now = incident.state.wall_time + node.clock_offset
    limit = 2 * (failure.ended_at - failure.began_at) + _MARGIN
    return now - failure.ended_at < PROBATION_PERIOD and not 0 < node.started < now - limit


def _may_be_repaired(node: NodeEvidence, failure: UnitFailure) -> bool:
    changed = [file.changed for path in failure.sources if (file := node.files.get(path))]
    is_edited = failure.is_loaded and 0 < failure.ended_at < max(changed, default=0)
    return is_edited or (bool(failure.paths) and all(map(node.files.get, failure.paths)))


def _message(row: EndpointRow, failure: UnitFailure, *, kills: bool) -> str:
    if failure.kind == "signal":
        message = f"{row.name} was killed {failure.times} times in a row: {failure.meaning}"
    elif not kills:
        message = f"{row.name} does not start: {failure.meaning}"
    elif not failure.times:
        message = f"systemd will stop {row.name} when its start times out: {failure.meaning}"
    else:
        times = f" {failure.times} times in a row" if failure.times > 1 else ""
        message = f"systemd has stopped {row.name}{times}: {failure.meaning}"

    by_file: dict[str, list[str]] = {}
    files = dict(failure.files)
    # The defaults come last.
    for name, value in sorted(failure.values.items(), key=lambda item: item[0] not in files):
        by_file.setdefault(files.get(name, failure.unit), []).append(f"{name}={value}")
    return message + "".join(f"; {file} has {', '.join(values)}" for file, values in by_file.items())


def _step(failure: UnitFailure, result: UnitResult, missing: str) -> str:
    unit = shlex.quote(failure.unit)
    files = dict(failure.files)
    names = [name for name in failure.values if re.fullmatch(result.directives.partition(" ")[0], name)]
    names = names or list(failure.values)
    places = [file for file in dict.fromkeys(map(files.get, names)) if file] or failure.sources[:1]
    if not places:
        places = [f"the unit (see `systemctl cat {unit}`)"]
    elif any(file.startswith(("/usr/", "/lib/")) for file in places):
        # A package update would overwrite an edit of that file.
        places = [f"the unit (`systemctl edit --full {unit}`)"]

    repair = f"restore {missing}" if missing else "repair that on the host"
    directive = " or ".join(names) or "the cause"
    step = result.step.format(unit=unit, file=" or ".join(places), directive=directive, repair=repair)
    commands = ["daemon-reload"] if "{file}" in result.step else []
    commands += [f"reset-failed {unit}"] if failure.is_rate_limited else []
    run = " and ".join(f"`systemctl {command}`" for command in commands)
    return f"{step}, and run {run}" if run else step
