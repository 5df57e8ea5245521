"""Recognizes why a member does not start or join, from the message with which its etcd failed."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace

from etcdtui.model.cluster import ClusterState, Damage, EndpointRow, RunState
from etcdtui.model.findings.base import critical, names, observed, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.consistency import replace_manually
from etcdtui.model.findings.leftovers import LIST_ARCHIVES
from etcdtui.model.findings.mounts import storage_of
from etcdtui.model.findings.startup_errors import (
    DAMAGED_DATABASE,
    EXPIRED,
    FAILURES,
    UNREADABLE_DATA,
    Failure,
    recognize,
    shortened,
)
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.state.availability import Absence, absence_of, service_of
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import PRESENT

_EXPLANATIONS = frozenset(failure.check for failure in FAILURES)
_NO_PEER_TO_JOIN = "could not retrieve cluster information from the given URLs"
"""etcd asks its peers only if it has no WAL. For a new member, this error means that they are unreachable."""
_SEPARATOR = re.compile(r"; | · ")
_CRASH = re.compile(r"\b(panic|fatal error): ")


def _reported_reason(row: EndpointRow) -> str:
    """Return the texts of the node and the last poll, which may contain etcd's last error."""
    return f"{row.node.detail if row.node is not None else ''}; {row.reading.reason}"


def reported_failure(row: EndpointRow) -> Failure | None:
    """Return the failure that the node or the last poll reports."""
    expiry = EXPIRED if EXPIRED in (row.reading.tls_error or "") else ""
    return recognize(f"{_reported_reason(row)}; {expiry}")


def failures(state: ClusterState) -> Iterator[Finding]:
    """Explain the members that do not answer, from the error that their provider found in the log."""
    for row in state.rows:
        if row.reading.answered or row.node is None:
            continue
        message = _reported_reason(row)
        if failure := reported_failure(row):
            yield from explain(state, row, failure, message)
        elif _NO_PEER_TO_JOIN in message and _is_failed_pod_in_outage(state, row):  # text of etcd
            yield unknown_failure(state, row, message)
        elif row.node.run_state is RunState.FAILED and (crash := _CRASH.search(message)):  # text of etcd
            text = f"{names([row])} crashed: {_quote(message, crash.start())}"
            yield warning(Code.CRASHED, text, Remedy("start-node", row.key), row=row)


def damaged_data(state: ClusterState) -> Iterator[Finding]:
    """Report the stopped members whose files are damaged, unless their etcd has reported a failure."""
    for damage in state.damaged_data:
        row = state.row_of_node(damage.node)
        if row and row.node and row.node.run_state.has_ended and not (row.activity or reported_failure(row)):
            yield from explain_damage(state, row, damage)


def explain_damage(state: ClusterState, row: EndpointRow, damage: Damage) -> Iterator[Finding]:
    failure = DAMAGED_DATABASE if damage.is_database else UNREADABLE_DATA
    for finding in explain(state, row, failure, damage.message):
        yield observed(_as_fact(row, finding, failure))


def confirmed(row: EndpointRow, finding: Finding) -> Finding:
    """Return a finding that has a proof. If it is from `explain`, it now states what the error suggested."""
    failure = recognize(finding.terms[0]) if finding.terms and not finding.is_observed else None
    return _as_fact(row, finding, failure) if failure and failure.code is finding.code else finding


def _as_fact(row: EndpointRow, finding: Finding, failure: Failure) -> Finding:
    return replace(finding, message=f"{names([row])}: {failure.meaning} ({finding.terms[0]})")


def _is_failed_pod_in_outage(state: ClusterState, row: EndpointRow) -> bool:
    """No poll reads the volume of such a pod, so only its error shows that a start cannot help."""
    has_failed = row.node is not None and row.node.describe_command and row.node.run_state is RunState.FAILED
    return bool(has_failed and row.member and row.member.client_urls) and service_of(state).is_outage


def explain(state: ClusterState, row: EndpointRow, failure: Failure, message: str) -> Iterator[Finding]:
    """Yield the hypothesis for a logged failure, unless it is outdated. `message` has the error to quote."""
    if failure.is_in_facts and _facts_are_complete(state, row):
        return
    if failure.check == "lost data" and not failure.has_files and storage_of(state, row).data is PRESENT:
        # The disk was mounted, or the directory was moved back, after etcd had logged this.
        return
    is_retired = state.members_known and row.member is None and row.node and row.node.run_state.has_ended
    if is_retired and failure.is_data_gone:
        # The message is about data that no member uses any more, for example after a recovery.
        return
    match = re.search(failure.pattern, message)  # text of etcd
    error = _quote(message, match.start() if match else len(message))
    is_unclear = failure.check == "cluster ID" and not quorum_status(state).has_quorum
    # Both sides log a mismatch, and without a quorum either of them may have the data.
    meaning = "it and a peer have different cluster IDs" if is_unclear else failure.meaning
    repair = failure.repair if failure.needs_start else ""
    manual = f"{repair}, then start the member" if repair else failure.repair or replace_manually(row)
    if failure.in_pod and row.node is not None and row.node.describe_command:
        manual = repair = failure.in_pod
    yield critical(
        failure.code,
        f"{names([row])}: its last error suggested at the time that {meaning} ({error})",
        *_remedies(state, row, failure),
        row=row,
        manual=(manual, LIST_ARCHIVES) if failure.code is Code.DISK_FULL else manual,
        repair=repair,
        terms=(error, "initial-cluster") if failure.code is Code.PEER_URL_MISMATCH else (error,),
    )


def unknown_failure(state: ClusterState, row: EndpointRow, message: str) -> Finding:
    """Return the finding for a fatal error at startup that is not in `FAILURES`."""
    has_run = row.member is not None and row.member.started
    may_be_empty = storage_of(state, row).data is not PRESENT
    if _NO_PEER_TO_JOIN in message and has_run and may_be_empty:  # text of etcd
        text = f"{names([row])} has lost its data: it has run before, but now tries to join as a new member"
        cause = "Its data directory is empty, or its volume was replaced or is not mounted."
        remedy = Remedy("replace-member", row.key)
        manual = replace_manually(row)
        return critical(Code.JOINS_WITHOUT_DATA, text, remedy, row=row, cause=cause, manual=manual)
    text = f"{names([row])} failed to start: {sanitize(shortened(message))}"
    note = "Starting it again helps only after the cause of this error is removed."
    start = Remedy("start-node", row.key)
    return warning(Code.START_FAILED, text, start, row=row, note=note)


def without_repetitions(findings: Iterable[Finding]) -> list[Finding]:
    """Keep the first explanation for each member: its node, its log and its data may each provide one."""
    explained: set[str] = set()
    kept = []
    for finding in sorted(findings, key=lambda finding: finding.check == "startup"):
        is_explanation = finding.row and finding.is_problem and finding.check in _EXPLANATIONS
        if not (is_explanation and finding.check in ("startup", "damaged data") and finding.row in explained):
            kept.append(finding)
        if is_explanation:
            explained.add(finding.row)
    return kept


def _quote(message: str, position: int) -> str:
    """Return etcd's own words around a position, without the state that a provider puts around them."""
    start = max((part.end() for part in _SEPARATOR.finditer(message[:position])), default=0)  # text of etcd
    if crash := _CRASH.search(message, start, position + 20):  # text of etcd
        start = crash.start()
    return sanitize(shortened(_SEPARATOR.split(message[start:])[0]))  # text of etcd


def _facts_are_complete(state: ClusterState, row: EndpointRow) -> bool:
    facts = state.facts
    if facts is None or row.name not in facts.settings:
        return False
    return facts.settings[row.name].is_verified and not facts.unchecked_lines({row.name})


def _only_survivor(state: ClusterState) -> str:
    """Return the only node that may have usable data, if no endpoint has returned the member list."""
    known = {row.node.name: reported_failure(row) for row in state.rows if row.node is not None}
    # A member that crashes right after the removal of its last peer still waits for that peer's vote.
    is_waiting = any(absence_of(state, row) is Absence.WAITING for row in state.rows)
    usable = [
        name
        for name, failure in known.items()
        if failure is None
        or not (failure.is_data_gone or (is_waiting and failure.code is Code.MEMBER_REMOVED))
    ]
    is_lost = not state.members_known and state.leader_id is None
    return usable[0] if is_lost and len(usable) == 1 and len(known) > 1 else ""


def has_other_peer_urls(row: EndpointRow) -> bool:
    """Return whether a node is known to advertise none of its member's peer URLs."""
    advertised = set(row.node.peer_urls) if row.node else set()
    return bool(advertised and row.member and advertised.isdisjoint(row.member.peer_urls))


def _remedies(state: ClusterState, row: EndpointRow, failure: Failure) -> Iterator[Remedy]:
    node = row.node
    if failure.check == "peer URLs" and node and has_other_peer_urls(row):
        yield Remedy("update-peer-urls", row.key, (("peer_urls", ",".join(node.peer_urls)),))
    if not failure.repair:
        yield Remedy("replace-member", row.key)
        if survivor := _only_survivor(state):
            yield Remedy("recover-quorum", options=(("node", survivor),), override=True)
        if failure.check == "damaged data" and not quorum_status(state).has_quorum:
            yield Remedy("salvage", row.key)
        # A member that was removed, or that meets another cluster, has peers which still have the data.
        if len(state.nodes) == 1 and failure.is_data_gone and not quorum_status(state).has_quorum:
            yield Remedy("restore")
