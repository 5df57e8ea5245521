"""Judges the error with which etcd has exited: whether the facts confirm it, and whether a start can help."""

import re
from dataclasses import replace
from itertools import takewhile

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings import startup_errors
from etcdtui.model.findings.base import on_node
from etcdtui.model.findings.causes.differences import DATA_SETTINGS
from etcdtui.model.findings.causes.incident import Cause, Incident, is_running, peer_urls
from etcdtui.model.findings.causes.last_run import changed_since_exit, last_lines, still_fails, undo_change
from etcdtui.model.findings.causes.paths import describe_paths, paths_in
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.mounts import storage_of
from etcdtui.model.findings.startup_errors import common_form
from etcdtui.model.findings.steps import step_for
from etcdtui.model.health import Remedy, Step
from etcdtui.model.observed.evidence import LogTopic
from etcdtui.model.settings.urls import split_urls
from etcdtui.model.state.space import low_disks
from etcdtui.model.text import name_list, si_bytes
from etcdtui.model.unknown import PRESENT

_CANNOT_BIND = re.compile(r"listen tcp (\[?([\da-f.:]+)\]?):\d+: bind: cannot assign")
_NO_CLUSTER = "cannot fetch cluster info"
ACKNOWLEDGED = re.compile(r"tocommit\((\d{1,20})\)")


def _newer_file(incident: Incident, row: EndpointRow, *, of_data: bool) -> str:
    files = changed_since_exit(incident, row, of_data=of_data)
    return next((f"{path} has changed since then" for path, is_newer in files.items() if is_newer), "")


def port_in_use(error: str) -> int:
    match = re.search(r":(\d{1,5}): bind: address already in use", error)
    return int(match[1]) if match else 0


def refuted(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report an error in the log that a value of the present contradicts."""
    failure = startup_errors.recognize(incident.exit_error(row))
    logged = [x for x in incident.with_code(failure.code) if x.row == row.key] if failure else []
    if not failure or not logged or not (fact := _contradiction(incident, row, failure)):
        return None
    return replace(may_start(incident, row, fact), explains=tuple(logged))


def _contradiction(incident: Incident, row: EndpointRow, failure: startup_errors.Failure) -> str:
    """Return the value that contradicts a known error; empty if there is none, or if it was not read."""
    node = incident.node(row)
    error = incident.exit_error(row)
    data = node.data
    settings = incident.settings(row)

    if failure.code is Code.MEMBER_REMOVED:
        if data and row.member and row.member.id == data.member_id and incident.references(row):
            return f"its member {row.member.hex_id} is still in the member list"
    elif acknowledged := ACKNOWLEDGED.search(error):
        if data and data.raft_index >= int(acknowledged[1]):
            return f"its WAL now reaches raft index {data.raft_index}"
    elif failure.is_data_gone:
        if data and data.member_id:
            return _newer_file(incident, row, of_data=True)
    elif (port := port_in_use(error)) and node.sockets:
        listeners = (x.value for x in settings.values.values() if x.name.startswith("listen-"))
        is_given_twice = sum(urls.count(f":{port}") for urls in listeners) > 1
        if not is_given_twice and all(socket.port != port for socket in node.sockets):
            return f"nothing listens on port {port} now"
    elif row.node is None or row.node.may_restart or node.is_pod:
        # The error of a restart loop is current, and a container has its own addresses and disks.
        return ""
    elif address := _CANNOT_BIND.search(error):
        if address[2] in (*node.addresses, *node.loopbacks):
            return f"its host has {address[2]} now"
    elif "no space left" in error and _crashes(incident, row) == 1:  # text of the kernel
        return _free_space(incident, row)
    return ""


def _free_space(incident: Incident, row: EndpointRow) -> str:
    """Describe the disks of a member's data, if all of them were read and have room."""
    paths = filter(None, map(incident.settings(row).get, DATA_SETTINGS))
    disks = [incident.node(row).surroundings.file_systems.get(path) for path in paths]
    texts = []
    for disk in disks:
        if disk is None or any(low_disks([(disk.free, disk.size)])) or disk.free_inodes * 10 < disk.inodes:
            return ""
        texts.append(f"{disk.point} has {si_bytes(disk.free)} free now")
    return " and ".join(dict.fromkeys(texts))


def _valid_certificates(incident: Incident, row: EndpointRow) -> str:
    now = incident.state.wall_time
    facts = [fact for fact in incident.facts.certificates if fact.member == row.name and fact.file]
    if not facts or any(flaw.is_fatal for fact in facts for flaw in fact.problems_at(now)):
        return ""
    return f"{name_list({fact.file for fact in facts})} can be used now"


def _crashes(incident: Incident, row: EndpointRow) -> int:
    """Count the runs of the last hour that have ended like the last one."""
    node = incident.node(row)
    crashes = [group for group in node.warnings if group.topic is LogTopic.CRASH]
    return max(crashes, key=lambda group: group.last).times if crashes else 1


def may_start(incident: Incident, row: EndpointRow, fact: str) -> Cause:
    """Return the cause for an error that is older than a fact, with a start as its fix."""
    reason = f"This error may no longer apply: {fact}."
    return replace(_exited(incident, row, incident.exit_error(row), can_succeed=True), reason=reason)


def shortened_wal(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a WAL that ends before its own database. etcd logs the same error after a rollback."""
    error = incident.exit_error(row)
    data = incident.node(row).data
    data_losses = [finding for finding in incident.with_code(Code.MEMBER_DATA_LOST) if finding.row == row.key]
    if not data_losses or data is None or not data.is_ahead:
        return None
    return Cause(
        Code.WAL_DAMAGED,
        row.name,
        (row,),
        f"{row.name}: its write-ahead log is damaged, or older than its database ({error})",
        steps=data_losses[0].manual,
        remedies=data_losses[0].remedies,
        explains=tuple(data_losses),
        proof=f"its WAL ends at raft index {data.raft_index}, and its database has applied later entries",
    )


def rejoined_as_new(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a member that was added again, but has derived its former ID from its settings."""
    node = incident.node(row)
    removals = [finding for finding in incident.with_code(Code.MEMBER_REMOVED) if finding.row == row.key]
    if not removals or row.member is None or row.member.started or not incident.references(row):
        return None
    if incident.value_of(row, "initial-cluster-state") not in ("", "new"):
        return None

    # Only the first start of a restart loop finds no data.
    failed_starts = takewhile(lambda start: start.ready_at is None, reversed(node.starts))
    bootstrap = next((start for start in failed_starts if not start.had_data), None)
    if bootstrap is None or bootstrap.member_id in ("", row.member.hex_id):
        return None

    return Cause(
        Code.MEMBER_REMOVED,
        row.name,
        (row,),
        f"{row.name} was added again, but started with initial-cluster-state=new, "
        "so it took the ID of its removed member",
        "A member that joins needs initial-cluster-state=existing and an empty data directory.",
        removals[0].manual,
        remedies=removals[0].remedies,
        explains=tuple(removals),
        proof=f"it started without data as {bootstrap.member_id}, but was added as {row.member.hex_id}",
    )


def missing_address(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report an address that etcd could not bind, if a setting still has it and the host does not."""
    node = incident.node(row)
    error = incident.exit_error(row)
    match = _CANNOT_BIND.search(error)
    # Without `ip`, the loopback addresses are unknown.
    if not match or not node.loopbacks or match[2] in (*node.addresses, *node.loopbacks):
        return None
    for setting in incident.settings(row).values.values():
        if setting.name.startswith("listen-") and f"//{match[1]}:" in setting.value:
            step = (
                f"give the host the address {match[2]} again, "
                f"or remove it from {setting.name} in {setting.where}"
            )
            return Cause(
                Code.ADDRESS_UNAVAILABLE,
                setting.name,
                (row,),
                f"{row.name} does not start: {setting.name} has {match[2]}, which its host lacks: {error}",
                steps=(on_node(row.name, step),),
                needs_restart=True,
                proof=f"the host has only {', '.join((*node.addresses, *node.loopbacks))}",
            )
    return None


def nothing_to_join(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report members that have all tried to join. etcd asks its peers only if it has no WAL."""
    members = list(filter(incident.is_member, incident.rows))
    if row not in members or not all(_NO_CLUSTER in incident.exit_error(member) for member in members):
        return None
    listed = split_urls(incident.settings(row).get("initial-cluster"))
    if len(listed) != len(members) or PRESENT in (
        storage_of(incident.state, member).data for member in members
    ):
        return None
    step = "find or mount the data directories, or restore a snapshot"
    if not any(map(incident.good_start, members)):
        step = f"if the cluster has never stored data, set initial-cluster-state=new everywhere; else {step}"
    return Cause(
        Code.INITIAL_CLUSTER_WRONG,
        "existing",
        (row,),
        "no member has data, and all have initial-cluster-state=existing, so there is no cluster to join",
        "With that setting, a member without data starts only if another one already serves.",
        (step,),
        needs_restart=True,
        proof=(proof := still_fails(incident, row)),
        verify="" if proof else incident.read_log(row),
    )


def _failing_probe(incident: Incident, row: EndpointRow) -> str:
    """Return the error of a probe, if some peers run and the node reaches none of them."""
    running = (other for other in incident.rows if other is not row and is_running(other))
    urls = (url for other in running for url in peer_urls(other, incident.members))
    probes = list(filter(None, map(incident.node(row).probes.get, urls)))
    return (
        f"{probes[0].failed}: {probes[0].error}" if probes and all(probe.failed for probe in probes) else ""
    )


def exited(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report an error that nothing else explains. A start is advised only if it can end differently."""
    node = incident.node(row)
    error = incident.exit_error(row)
    if not error or row.node is None or not row.node.run_state.has_ended:
        return None
    if not incident.is_member(row) and all(
        finding.row != row.key for finding in incident.with_code(Code.START_FAILED)
    ):
        return None
    if any(finding.remedies and finding.row in (row.key, row.name) for finding in incident.problems("drift")):
        # The StatefulSet's checks also know the errors of a chart's start script.
        return None
    cause = _exited(incident, row, error, can_succeed=False)
    if node.trial:
        return replace(cause, proof=still_fails(incident, row), verify="")

    if node.has_crashed and (crashes := _crashes(incident, row)) == 1:
        reason = "The last hour of its log has this crash only once."
        return replace(_exited(incident, row, error, can_succeed=True), reason=reason)
    if fact := _change_since_error(incident, row):
        return may_start(incident, row, fact)
    if node.has_crashed:
        return replace(cause, reason=f"{crashes} runs within an hour have ended with this error.")

    if not incident.lacked_peers(row):
        return cause
    if probe := _failing_probe(incident, row):
        return replace(cause, reason=f"Its node still reaches no peer ({probe}).")
    return replace(_exited(incident, row, error, can_succeed=True), reason="It needs its peers to start.")


def _change_since_error(incident: Incident, row: EndpointRow) -> str:
    """Return a reason why the next start can end differently; empty without one."""
    failure = startup_errors.recognize(incident.exit_error(row))
    if failure and failure.check == "lost data" and storage_of(incident.state, row).data is PRESENT:
        return "its data directory has a WAL and a database again"

    fact = _contradiction(incident, row, failure) if failure else ""
    if failure and failure.check == "certificates" and not (row.node and row.node.is_restarting):
        fact = _valid_certificates(incident, row)
    return fact or _newer_file(incident, row, of_data=False)


def start_remedies(incident: Incident, row: EndpointRow) -> tuple[Remedy, ...]:
    start = Remedy("start-node", row.key)
    stopped = [other for other in incident.rows if incident.is_member(other) and not is_running(other)]
    return (Remedy("start-all"), start) if len(stopped) > 1 else (start,)


def _exited(incident: Incident, row: EndpointRow, error: str, *, can_succeed: bool) -> Cause:
    failure = startup_errors.recognize(error)
    has_crashed = incident.node(row).has_crashed
    keeps_failing = not can_succeed or (row.node is not None and row.node.is_restarting and not has_crashed)
    step: Step | None = None
    if not can_succeed:
        step = on_node(row.name, failure.repair) if failure and failure.repair else undo_change(incident, row)
    # A known error needs no context.
    lines = () if failure else last_lines(incident.node(row))
    return Cause(
        Code.CRASHED if has_crashed else Code.START_FAILED,
        f"exit {can_succeed} {common_form(error)}",
        (row,),
        f"{row.name} {'crashed' if has_crashed else 'failed to start'}: {error}",
        "" if can_succeed else "etcdtui sees no repair since this error.",
        (step or _general_repair(incident, row),),
        needs_restart=True,
        remedies=start_remedies(incident, row) if can_succeed else (),
        is_warning=not keeps_failing,
        verify=incident.read_log(row),
        facts=(*lines, *describe_paths(incident, row)),
    )


def _general_repair(incident: Incident, row: EndpointRow) -> Step:
    """Return the step for an error that has no known repair, and that no visible change has caused."""
    if paths := paths_in(incident.exit_error(row)):
        return on_node(row.name, f"make {paths[0]} complete, and let etcd's account use it")
    return step_for(Code.START_FAILED, [row.name])
