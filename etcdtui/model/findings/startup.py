"""Recognizes why a member does not start or join, from the message with which its etcd failed."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from etcdtui.model.cluster import ClusterState, EndpointRow, RunState
from etcdtui.model.findings.base import critical, names, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.consistency import replace_manually
from etcdtui.model.findings.leftovers import LIST_ARCHIVES
from etcdtui.model.findings.mounts import storage_of
from etcdtui.model.findings.rules import Trait, has_trait
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.state.availability import Absence, absence_of, service_of
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import PRESENT


@dataclass(frozen=True, slots=True)
class Failure:
    """One reason why etcd does not start or join."""

    pattern: str
    """Matches the message of etcd 3.4 to 3.7."""
    code: Code
    meaning: str
    repair: str = ""
    """The instruction for the operator. Empty if the data is unusable and the member must be replaced."""
    while_running: bool = False
    """Whether etcd logs the message and keeps running without serving."""
    is_in_facts: bool = False
    """Whether the certificate and settings checks detect it too. They know when it has been fixed."""
    needs_start: bool = True
    """Whether the member has to be started after `repair`."""
    has_files: bool = False
    """Whether the data is lost although the data directory has a WAL and a database."""
    in_pod: str = ""
    """Replaces `repair` for a pod, which the kubelet starts again."""

    @property
    def check(self) -> str:
        return self.code.check

    @property
    def is_data_gone(self) -> bool:
        return has_trait(self.code, Trait.DATA_GONE)


_SET_INITIAL_CLUSTER = "set --initial-cluster to the names and peer URLs of the member list"
REMOVE_ONE = "remove the variable or the flag"
_EXPIRED = "certificate has expired"

UNREADABLE_DATA = Failure("", Code.DATA_UNREADABLE, "its data is damaged")
"""etcdtui itself cannot parse the data directory."""
DAMAGED_DATABASE = Failure(
    r"freepages: failed to get all reachable pages|page \d+ already freed|Page expected to be|"
    r"invalid (database|page type|freelist page)|checksum error|file size too small|"
    r"failed to find database snapshot|failed to recover v3 backend from snapshot|"
    r"failed to unmarshal mvccpb|found data inconsistency with peers",
    Code.DATABASE_DAMAGED,
    "its database is damaged",
)
FAILURES = (
    Failure(r"permanently removed from the cluster", Code.MEMBER_REMOVED,
            "it was removed from the cluster, so it cannot rejoin with its data"),
    Failure(r"cluster ID mismatch", Code.OTHER_CLUSTER,
            "it belongs to another cluster, because it was started with other data or with "
            "--initial-cluster-state new", while_running=True),
    Failure(r"unmatched member while checking PeerURLs|no match found for existing member",
            Code.PEER_URL_MISMATCH,
            "its --initial-cluster has a peer URL that is not in the member list", _SET_INITIAL_CLUSTER),
    Failure(r"member count is unequal", Code.INITIAL_CLUSTER_WRONG,
            "its --initial-cluster does not list exactly the members", _SET_INITIAL_CLUSTER),
    Failure(r"no space left on device|disk quota exceeded", Code.DISK_FULL, "its disk is full",
            "free space on the disk of its data directory", in_pod="enlarge its volume"),
    Failure(r"read-only file system|input/output error", Code.DISK_FAILING,
            "its disk is read-only or failing", "check the kernel log and repair the file system",
            in_pod="make its `volumeMounts` entry writable, or repair the volume"),
    Failure(r"private key (type )?does not match", Code.CERTIFICATE_INVALID,
            "a key does not match its certificate", "install the matching key", is_in_facts=True),
    Failure(r"failed to find (any|certificate) PEM data|tls: failed to parse private key|"
            r"open \S+\.(pem|crt|key): no such file|(KeyFile and CertFile|key/cert) .*must",
            Code.CERTIFICATE_INVALID, "a certificate or key file is missing or damaged",
            "restore the file", is_in_facts=True,
            in_pod="make `volumeMounts` and the keys of the Secret match etcd's TLS paths"),
    Failure(rf"{_EXPIRED}|not yet valid", Code.TLS_EXPIRY_ERROR, "a certificate has expired",
            "renew the certificate", is_in_facts=True),
    Failure(r"(open|mkdir|stat|WAL|directory)\b[^;·]*permission denied|without desired file permission",
            Code.PERMISSION_DENIED, "etcd lacks the permission for a file",
            "give etcd's account the ownership of that path (chown -R)",
            in_pod="set `securityContext.fsGroup`, or change the volume's owner in an init container"),
    # Before "failed to purge": etcd also exits with that message if it has no file descriptor left.
    Failure(r"too many open files", Code.OPEN_FILES_EXHAUSTED, "it reached its limit of open files",
            "stop the client that leaks connections or raise LimitNOFILE",
            in_pod="stop the client that leaks connections"),
    Failure(r"/member/\.touch: not a directory", Code.MEMBER_DATA_LOST,
            "its data directory is empty, and etcdtui has fenced it: the file `member` names the archive"),
    Failure(r"has already been bootstrapped|failed to purge|/member/\S*: no such file or directory",
            Code.MEMBER_DATA_LOST, "its WAL or its whole data directory is gone"),
    Failure(r"tocommit\(\d+\) is out of range \[lastIndex\(0\)", Code.MEMBER_DATA_LOST,
            "it has started with an empty WAL, although it has acknowledged writes before", has_files=True),
    Failure(r"tocommit\(\d+\) is out of range", Code.MEMBER_DATA_LOST,
            "it lacks writes that it has acknowledged: its disk was rolled back, or has lost them",
            has_files=True),
    Failure(r"crc mismatch|max entry size limit exceeded|wal: (file|snapshot) not found|wal: slice bounds|"
            r"(failed to read(?! \w+ on stream)|cannot read|read wal error).*(WAL|unexpected EOF)|walpb:|"
            r"state\.commit \d+ is out of range",
            Code.WAL_DAMAGED, "its write-ahead log is damaged"),
    DAMAGED_DATABASE,
    Failure(r"cannot assign requested address", Code.ADDRESS_UNAVAILABLE,
            "it listens on an address that its host does not have",
            "put the host's current address into the listen and advertise URLs, start the member, "
            "then update its peer URLs", is_in_facts=True, needs_start=False,
            in_pod="put 0.0.0.0 into etcd's listen URLs, because a pod's address changes"),
    Failure(r"address already in use", Code.PORT_IN_USE, "another process listens on its port",
            "stop that process (`ss -ltnp` shows it)",
            in_pod="change the port, which another container or, with `hostNetwork`, the node uses"),
    Failure(r"file already locked|flocked by another process|another etcd process is using",
            Code.DATA_DIR_LOCKED, "another process has locked its data", "stop that process",
            while_running=True, in_pod="give each pod its own volume, with `volumeClaimTemplates`"),
    Failure(r"(?i:both) member and proxy", Code.DATA_DIR_INVALID,
            "its data directory also has the files of a v2 proxy",
            "move the directory `proxy` out of its data directory"),
    Failure(r"conflicting environment variable", Code.SETTING_BLOCKS_START,
            "a setting is both a flag and a variable", REMOVE_ONE, is_in_facts=True),
    Failure(r"flag provided but not defined|invalid (boolean )?value .* for |"
            r"--election-timeout\S* (should be|is too long)|expected IP in URL for binding",
            Code.SETTING_BLOCKS_START, "etcd rejects a setting", "correct the setting", is_in_facts=True),
    Failure(r"failed to verify flags|error verifying flags|unexpected TLS cipher suite|"
            r"couldn't find local name|but missing from --initial",
            Code.SETTING_BLOCKS_START, "etcd rejects a setting", "correct the setting"),
    Failure(r"disallowed custom content in v2store", Code.VERSION_INCOMPATIBLE,
            "its data has keys of the v2 API, which this etcd version refuses",
            "run the previous version with --enable-v2, and migrate or delete the v2 keys; upgrade only when "
            "`etcdutl check v2store` passes"),
    Failure(r"cannot be downgraded|invalid downgrade|version \S+ is not supported|"
            r"incompatible with current running",
            Code.VERSION_INCOMPATIBLE, "its etcd version does not fit its data or the cluster",
            "install the etcd version that it last ran, or that the other members run"),
)  # fmt: skip
"""The first match counts."""

_ANY_FAILURE = re.compile("|".join(failure.pattern for failure in FAILURES))
_EXPLANATIONS = frozenset(failure.check for failure in FAILURES)
_NO_PEER_TO_JOIN = "could not retrieve cluster information from the given URLs"
"""etcd asks its peers only if it has no WAL. For a new member, this error means that they are unreachable."""
_SEPARATOR = re.compile(r"; | · ")
_CRASH = re.compile(r"\b(panic|fatal error): ")


def recognize(message: str) -> Failure | None:
    """Return the failure that a log message describes; None if it is unknown."""
    if not _ANY_FAILURE.search(message):  # text of etcd
        return None
    return next(failure for failure in FAILURES if re.search(failure.pattern, message))  # text of etcd


def _reported_reason(row: EndpointRow) -> str:
    """Return the texts of the node and the last poll, which may contain etcd's last error."""
    return f"{row.node.detail if row.node is not None else ''}; {row.reading.reason}"


def reported_failure(row: EndpointRow) -> Failure | None:
    """Return the failure that the node or the last poll reports."""
    expiry = _EXPIRED if _EXPIRED in (row.reading.tls_error or "") else ""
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
            yield warning(Code.CRASHED, text, Remedy("start-node", row.key), row=row, manual="read its log")


def _is_failed_pod_in_outage(state: ClusterState, row: EndpointRow) -> bool:
    """No poll reads the volume of such a pod, so only its error shows that a start cannot help."""
    has_failed = row.node is not None and row.node.describe_command and row.node.run_state is RunState.FAILED
    return bool(has_failed and row.member and row.member.client_urls) and service_of(state).is_outage


def explain(state: ClusterState, row: EndpointRow, failure: Failure, message: str) -> Iterator[Finding]:
    """Yield the finding for a failure, unless it is outdated. `message` has the error to quote."""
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
        f"{names([row])}: {meaning} ({error})",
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
    text = f"{names([row])} failed to start: {sanitize(message, 240)}"
    cause = "Starting it again helps only after the cause of this error is removed."
    start = Remedy("start-node", row.key)
    return warning(Code.START_FAILED, text, start, row=row, cause=cause, manual="read its log")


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
    return sanitize(_SEPARATOR.split(message[start:])[0], 240)  # text of etcd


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


def _remedies(state: ClusterState, row: EndpointRow, failure: Failure) -> Iterator[Remedy]:
    node = row.node
    member = row.member
    if failure.check == "peer URLs" and node and member and not set(node.peer_urls) & set(member.peer_urls):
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
