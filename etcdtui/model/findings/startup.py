"""Recognizes why a member does not start or join, from the message with which its etcd failed."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from etcdtui.model.cluster import ClusterState, EndpointRow, RunState
from etcdtui.model.findings.base import critical, names, warning
from etcdtui.model.findings.consistency import replace_manually
from etcdtui.model.findings.mounts import storage_of
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.quorum import quorum_status
from etcdtui.model.text import sanitize


@dataclass(frozen=True, slots=True)
class Failure:
    """One reason why etcd does not start or join."""

    pattern: str
    """Matches the message of etcd 3.4 to 3.7."""
    check: str
    meaning: str
    manual: str
    """The instruction for the operator. Empty if the data is unusable and the member must be replaced."""
    while_running: bool = False
    """Whether etcd logs the message and keeps running without serving."""
    is_in_facts: bool = False
    """Whether the certificate and settings checks detect it too. They know when it has been fixed."""


_REPLACE = ""
_DATA_IS_GONE = ("lost data", "damaged data")
_CORRECT = "correct the setting, then start the member"

FAILURES = (
    Failure(r"permanently removed from the cluster", "removed member",
            "it was removed from the cluster, so its data is unusable", _REPLACE),
    Failure(r"cluster ID mismatch", "cluster ID",
            "it belongs to another cluster, because it was started with other data or with "
            "--initial-cluster-state new", _REPLACE, while_running=True),
    Failure(r"unmatched member while checking PeerURLs", "peer URLs",
            "its --initial-cluster has a peer URL that is not in the member list",
            "set --initial-cluster to the names and peer URLs of the member list, then start the member"),
    Failure(r"member count is unequal", "startup", "its --initial-cluster does not list exactly the members",
            "set --initial-cluster to the names and peer URLs of the member list, then start the member"),
    Failure(r"no space left on device|disk quota exceeded", "disk space", "its disk is full",
            "free space on the disk of its data directory, then start the member"),
    Failure(r"read-only file system|input/output error", "startup", "its disk is read-only or failing",
            "check the kernel log and repair the file system, then start the member"),
    Failure(r"private key (type )?does not match", "certificates", "a key does not match its certificate",
            "install the matching key, then start the member", is_in_facts=True),
    Failure(r"failed to find (any|certificate) PEM data|tls: failed to parse private key|"
            r"open \S+\.(pem|crt|key): no such file|(KeyFile and CertFile|key/cert) .*must",
            "certificates", "a certificate or key file is missing or damaged",
            "restore the file, then start the member", is_in_facts=True),
    Failure(r"certificate [^;]*has expired|not yet valid", "certificates", "a certificate has expired",
            "renew the certificate, then start the member", is_in_facts=True),
    Failure(r"(open|mkdir|stat|WAL|directory)\b[^;·]*permission denied|without desired file permission",
            "startup", "its account may not access a file",
            "give etcd's account the ownership of that path (chown -R), then start the member"),
    # Before "failed to purge": etcd also exits with that message if it has no file descriptor left.
    Failure(r"too many open files", "open files", "it reached its limit of open files",
            "stop the client that leaks connections or raise LimitNOFILE, then start the member"),
    Failure(r"has already been bootstrapped|failed to purge|/member/\S*: no such file or directory",
            "lost data", "its WAL or its whole data directory is gone", _REPLACE),
    Failure(r"crc mismatch|max entry size limit exceeded|wal: (file|snapshot) not found|wal: slice bounds|"
            r"(failed to read(?! \w+ on stream)|cannot read|read wal error).*(WAL|unexpected EOF)|walpb:|"
            r"tocommit\(\d+\) is out of range|state\.commit \d+ is out of range",
            "damaged data", "its write-ahead log is damaged", _REPLACE),
    Failure(r"freepages: failed to get all reachable pages|page \d+ already freed|Page expected to be|"
            r"invalid (database|page type|freelist page)|checksum error|file size too small|"
            r"failed to find database snapshot|failed to recover v3 backend from snapshot|"
            r"failed to unmarshal mvccpb|found data inconsistency with peers|in bbolt at startup|"
            r"is damaged: snap/db",
            "damaged data", "its database is damaged", _REPLACE),
    Failure(r"/member is damaged", "damaged data", "its data is damaged", _REPLACE),
    Failure(r"cannot assign requested address", "startup",
            "it listens on an address that its host does not have",
            "put the host's current address into the listen and advertise URLs, start the member, "
            "then run update-peer-urls", is_in_facts=True),
    Failure(r"address already in use", "startup", "another process listens on its port",
            "stop that process (`ss -ltnp` shows it), then start the member"),
    Failure(r"file already locked|flocked by another process|another etcd process is using", "startup",
            "another etcd uses its data directory", "stop that process, then start the member",
            while_running=True),
    Failure(r"flag provided but not defined|invalid (boolean )?value .* for |"
            r"conflicting environment variable|"
            r"--election-timeout\S* (should be|is too long)|expected IP in URL for binding",
            "settings", "etcd rejects a setting", _CORRECT, is_in_facts=True),
    Failure(r"failed to verify flags|error verifying flags|unexpected TLS cipher suite|"
            r"couldn't find local name|but missing from --initial",
            "settings", "etcd rejects a setting", _CORRECT),
    Failure(r"cannot be downgraded|invalid downgrade|version \S+ is not supported|"
            r"incompatible with current running",
            "startup", "its etcd version does not fit its data or the cluster",
            "install the etcd version that the other members run, then start the member"),
)  # fmt: skip
"""The first match counts."""

_ANY_FAILURE = re.compile("|".join(failure.pattern for failure in FAILURES))
_EXPLANATIONS = frozenset(failure.check for failure in FAILURES)
_NO_PEER_TO_JOIN = "could not retrieve cluster information from the given URLs"
"""etcd asks its peers only if it has no WAL. For a new member, this error means that they are unreachable."""
_CRASH = re.compile(r"\b(panic|fatal error): ")


def recognize(message: str) -> Failure | None:
    """Return the failure that a log message describes; None if it is unknown."""
    if not _ANY_FAILURE.search(message):
        return None
    return next(failure for failure in FAILURES if re.search(failure.pattern, message))


def reported_reason(row: EndpointRow) -> str:
    """Return the texts of the node and the last poll, which may contain etcd's last error."""
    return f"{row.node.detail if row.node is not None else ''}; {row.reading.reason}"


def failures(state: ClusterState) -> Iterator[Finding]:
    """Explain the members that do not answer, from the error that their provider found in the log."""
    for row in state.rows:
        if not row.reading.answered and row.node is not None:
            yield from explain(state, row, reported_reason(row))


def explain(state: ClusterState, row: EndpointRow, message: str) -> Iterator[Finding]:
    """Yield the finding for an error of a member's etcd, if it is known or a panic."""
    failure = recognize(message)
    if failure is None:
        if (crash := _CRASH.search(message)) and row.node and row.node.run_state is RunState.FAILED:
            text = f"{names([row])} crashed: {_quote(message, crash.start())}"
            yield warning("startup", text, Remedy("start-node", row.key), manual="read its log")
        return
    if failure.is_in_facts and _facts_are_complete(state, row):
        return
    if failure.check == "lost data" and storage_of(state, row).has_data:
        # The disk was mounted, or the directory was moved back, after etcd had logged this.
        return
    is_retired = state.members_known and row.member is None and row.node and row.node.run_state.has_ended
    if is_retired and failure.check in _DATA_IS_GONE:
        # The message is about data that no member uses any more, for example after a recovery.
        return
    match = re.search(failure.pattern, message)
    is_unclear = failure.check == "cluster ID" and not quorum_status(state).has_quorum
    # Both sides log a mismatch, and without a quorum either of them may have the data.
    meaning = "it and a peer have different cluster IDs" if is_unclear else failure.meaning
    text = f"{names([row])}: {meaning} ({_quote(message, match.start() if match else 0)})"
    yield critical(
        failure.check,
        text,
        *_remedies(state, row, failure),
        row=row.key,
        manual=failure.manual or replace_manually(row),
    )


def unknown_failure(state: ClusterState, row: EndpointRow, message: str) -> Finding:
    """Return the finding for a fatal error at startup that is not in `FAILURES`."""
    has_run = row.member is not None and row.member.started
    if _NO_PEER_TO_JOIN in message and has_run and not storage_of(state, row).has_data:
        text = f"{names([row])} has lost its data: it has run before, but now tries to join as a new member"
        cause = "Its data directory is empty, or its volume was replaced or is not mounted."
        remedy, manual = Remedy("replace-member", row.key), replace_manually(row)
        return critical("startup", text, remedy, row=row.key, cause=cause, manual=manual)
    text = f"{names([row])} failed to start: {sanitize(message, 240)}"
    cause = "Starting it again helps only after the cause of this error is removed."
    return warning("startup", text, Remedy("start-node", row.key), cause=cause, manual="read its log")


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
    start = max((part.end() for part in re.finditer(r"; | · ", message[:position])), default=0)
    if crash := _CRASH.search(message, start, position + 20):
        start = crash.start()
    return sanitize(re.split(r"; | · ", message[start:])[0], 240)


def _facts_are_complete(state: ClusterState, row: EndpointRow) -> bool:
    facts = state.facts
    if facts is None or row.name not in facts.settings:
        return False
    return facts.settings[row.name].is_verified and not facts.unchecked_lines({row.name})


def _only_survivor(state: ClusterState) -> str:
    """Return the only node that may have usable data, if no endpoint has returned the member list."""
    known = {row.node.name: recognize(reported_reason(row)) for row in state.rows if row.node is not None}
    usable = [
        name for name, failure in known.items() if failure is None or failure.check not in _DATA_IS_GONE
    ]
    is_lost = not state.members_known and state.leader_id is None
    return usable[0] if is_lost and len(usable) == 1 < len(known) else ""


def _remedies(state: ClusterState, row: EndpointRow, failure: Failure) -> Iterator[Remedy]:
    node, member = row.node, row.member
    if failure.check == "peer URLs" and node and member and not set(node.peer_urls) & set(member.peer_urls):
        yield Remedy("update-peer-urls", row.key, (("peer_urls", ",".join(node.peer_urls)),))
    if failure.manual == _REPLACE:
        yield Remedy("replace-member", row.key)
        if survivor := _only_survivor(state):
            yield Remedy("recover-quorum", options=(("node", survivor),), override=True)
        if failure.check == "damaged data" and not quorum_status(state).has_quorum:
            yield Remedy("salvage", row.key)
        # A member that was removed, or that meets another cluster, has peers which still have the data.
        if len(state.nodes) == 1 and failure.check in _DATA_IS_GONE and not quorum_status(state).has_quorum:
            yield Remedy("restore")
