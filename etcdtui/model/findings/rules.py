"""The table of rules: the urgency of each check, its texts, and its consequences.

The functions that find problems are listed in `_CHECKS` of this package and in `causes.detectors`.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass, field, replace
from enum import Flag, auto
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings import certificates, lost_nodes, mounts, unfinished
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding, sentence_of
from etcdtui.model.state.events import Severity
from etcdtui.model.text import sanitize

_DOCS = "https://etcd.io/docs/v3.6/"
READ_LOG = "log"
"""In `Rule.verify`, stands for the node's own command that shows the log."""
LIST_MEMBERS = "etcdctl member list -w json"
"""In `Rule.verify`, is run against the other members, and only if the member itself is silent."""


class Trait(Flag):
    """The role of a rule's findings among the others."""

    NONE = 0
    OUTAGE = auto()
    """Says that members do not serve, but not why."""
    SYMPTOM = auto()
    """Follows from the cause of its member, if that member has one."""
    NO_CAUSE = auto()
    """Never explains why a member does not serve."""
    GUESS = auto()
    """Judges a node by one sign, and gives way to a cause that has more evidence."""
    WEAK = auto()
    """A guess that also gives way to the finding of another check."""
    VAGUE = auto()
    """Explains an exit only if no single setting does."""
    OWN_REPAIR = auto()
    """Needs its repair whatever else is wrong. Only a finding from the log, which has a row, gives way."""
    DATA_GONE = auto()
    """The member can never start with its current data."""
    SLOWS = auto()
    """Explains why a member responds late."""
    OF_CLUSTER = auto()
    """Is about the whole cluster, even if it names members."""
    OF_CLIENTS = auto()
    """Is about clients, so that a diagnosis tries to name them."""
    PLANNED_MEMBER = auto()
    """Is expected of a member while a plan stops, starts or adds it."""
    PLANNED_CLUSTER = auto()
    """Is expected of the cluster during such a plan."""


class Effects(NamedTuple):
    """The findings that a problem explains. Each set has checks or codes."""

    kinds: Set[str] | None
    """Its consequences, which lose their own advice. None stands for all."""
    reaches: Callable[[ClusterState, Finding, Finding], bool] = lambda *_: True
    """Takes the cause and another problem. Returns whether the cause affects that problem's members."""
    replaces: Set[str] = frozenset()
    """These say the same, and are dropped."""
    suspends: Set[str] = frozenset()
    """These stay, without their remedy."""
    is_final: bool = False
    """Whether the causes on the nodes cannot overrule it. Its consequences get it as `Finding.root`."""


@dataclass(frozen=True, slots=True)
class Rule:
    """One check. Its place in `RULES` is its priority."""

    name: str
    """`Finding.check` of its findings, or a `Code` that shares only the texts with the rule of its check."""
    limit: str = ""
    """The condition under which it reports a problem."""
    cause: str = ""
    page: str = ""
    """The path of the relevant page in etcd's documentation."""
    traits: Trait = Trait.NONE
    verify: Mapping[str, str] = field(default_factory=dict)
    """By code, the read-only command that settles a cause which only a log line or a timeout suggests."""
    explains: Effects | None = None
    needs_quorum: bool = False
    """Whether the fix is a new member, so that it cannot end an outage."""
    alert_after: float = 60
    """Seconds that a problem must last before it alerts. The cause of an outage does not wait."""

    @property
    def link(self) -> str:
        return _DOCS + self.page


def _follows_scale_down(_state: ClusterState, cause: Finding, finding: Finding) -> bool:
    """Return whether a problem is a part of the outage after a scale-down."""
    is_stopped = finding.code is Code.MEMBER_DOWN and not {*cause.members}.isdisjoint(finding.members)
    is_outage = finding.code in (Code.QUORUM_LOST, Code.QUORUM_UNKNOWN)
    return is_stopped or is_outage or finding.follows in ("members", "quorum", "leader agreement")


def _is_former_leader(_state: ClusterState, stuck: Finding, leaders: Finding) -> bool:
    return stuck.code is Code.STALE_RAFT_TERM and set(stuck.members) <= set(leaders.members)


_WEAKEST = Trait.GUESS | Trait.WEAK | Trait.VAGUE
RULES = (
    Rule("unfinished operation",
         "a restore, recovery, membership change or upgrade is half done",
         "The plan is still running, has failed, or its console was killed.", "op-guide/recovery/",
         # The upgrade of a stopped cluster starts all nodes, whatever data they have now.
         explains=Effects(unfinished.TRACES, unfinished.reaches, suspends={Code.VERSION_HAS_ISSUES},
                          is_final=True)),
    Rule("mounts",
         "a data or WAL directory is below a mount of fstab or systemd that is not mounted",
         "The disk failed to mount at boot, or was unmounted.",
         "op-guide/hardware/",
         explains=Effects(None, mounts.reaches)),
    Rule("data loss",
         "the cluster lacks writes that one node still has, or that it held before",
         "The data directories of a quorum were deleted or replaced, or are not mounted.",
         "op-guide/recovery/",
         explains=Effects({"lost data", "data", "membership", "damaged data", "removed member", "cluster ID",
                           "stuck member", "startup", "members", "quorum", "replicas", "leader agreement",
                           "index lag", "network"}, replaces={"restored data"}),
         alert_after=0),
    Rule("newer data",
         "a former member or an archive has committed writes that the serving cluster lacks",
         "The cluster was restored, emptied or started with force-new-cluster without these writes.",
         "op-guide/recovery/",
         Trait.NO_CAUSE | Trait.OF_CLUSTER),
    Rule("data in use",
         "the next start of a running member would not find the files that it has open",
         "The files were deleted or moved, the settings name other ones, or the stop removes them.",
         "op-guide/recovery/", Trait.NO_CAUSE),
    Rule("lost data",
         "the data directory of a voter is gone or older than before", "",
         "op-guide/recovery/",
         Trait.DATA_GONE | Trait.GUESS, needs_quorum=True,
         alert_after=0),
    Rule("data",
         "members have different revisions at the same raft index, or different hashes (`diagnose --data`)",
         "A disk fault or an etcd bug changed a member's data.",
         "op-guide/data_corruption/",
         alert_after=0),
    Rule("membership",
         "endpoints have the same member ID, or different member lists",
         "Part of the cluster was restored or restarted as a new cluster.",
         "op-guide/recovery/",
         Trait.PLANNED_MEMBER,
         explains=Effects({Code.SEVERAL_LEADERS}, lambda _state, cause, _: cause.code is Code.SPLIT_BRAIN),
         alert_after=0),
    Rule("alarms",
         "an alarm is active", "",
         "op-guide/maintenance/",
         Trait.NO_CAUSE,
         alert_after=0),
    Rule("damaged data",
         "a member exited because its WAL or database is damaged",
         "Power or the disk may have failed during a write.",
         "op-guide/recovery/",
         Trait.DATA_GONE | Trait.GUESS, needs_quorum=True,
         alert_after=0),
    Rule("removed member",
         "a node has the data of a member that was removed", "",
         "op-guide/runtime-configuration/",
         Trait.PLANNED_MEMBER, needs_quorum=True,
         verify={Code.MEMBER_REMOVED: LIST_MEMBERS},
         alert_after=300),
    Rule("peer URLs",
         "a member's peer URL differs from the member list, and its peers cannot reach it",
         "Its address or its peer port was changed.", "op-guide/runtime-configuration/"),
    Rule("client access",
         "etcd's authentication or settings reject a Kubernetes API server", "",
         "op-guide/authentication/rbac/"),
    Rule("certificates",
         "a certificate is invalid, or expires within 30 days (a CA: 180 days)", "",
         "op-guide/security/",
         Trait.OWN_REPAIR,
         verify={Code.TLS_EXPIRY_LOGGED: READ_LOG},
         explains=Effects({"members", "quorum", "leader agreement"}, certificates.reaches,
                          replaces={Code.TLS_EXPIRY_ERROR})),
    Rule("disk space",
         "a data disk has less than 10 % and less than 8 GB free", "",
         "op-guide/hardware/",
         verify={Code.DISK_FULL: "df -h"}),
    Rule("memory",
         "a member was OOM-killed, or uses 90 % of its memory limit",
         "The limit is too low, or clients read very large ranges.", "op-guide/hardware/",
         Trait.SLOWS, verify={Code.OOM_KILLED: "dmesg -T"}),
    Rule("restored data",
         "the revision is lower than it was in the last 24 hours",
         "The cluster was restored, or has lost data.",
         "op-guide/recovery/",
         alert_after=0),
    Rule("stuck member",
         "a member serves its metrics, but its status requests time out or show an old raft term",
         "etcd is blocked on its database or its WAL, usually because the disk hangs.", "op-guide/hardware/",
         Trait.SYMPTOM,
         verify={Code.STATUS_TIMEOUT: "iostat -x 1 5", Code.STALE_RAFT_TERM: "iostat -x 1 5"},
         explains=Effects({Code.SEVERAL_LEADERS}, _is_former_leader),
         alert_after=300),
    Rule("cluster ID",
         "an endpoint belongs to another cluster",
         "The address now belongs to another cluster, or a member was started as a new cluster.",
         "op-guide/clustering/",
         Trait.GUESS, needs_quorum=True,
         verify={Code.OTHER_CLUSTER: LIST_MEMBERS},
         alert_after=0),
    Rule("advertised addresses",
         "members on different machines, or an only member with remote clients, advertise a loopback address",
         "That address is etcd's default.",
         "op-guide/configuration/"),
    Rule("settings",
         "a setting keeps a member from starting or serving, or quotas or timeouts differ", "",
         "op-guide/configuration/",
         Trait.GUESS | Trait.VAGUE),
    Rule("files",
         "the binary, the configuration file or a file's permissions keep a member from starting", "",
         "op-guide/configuration/"),
    Rule("limits",
         "a limit of a member's process, cgroup or host is reached",
         "The limit is too low for etcd.", "op-guide/hardware/",
         Trait.SLOWS),
    Rule("proxy",
         "a proxy variable sends a member's connections to a proxy, and they fail",
         "etcd obeys HTTP_PROXY and HTTPS_PROXY unless NO_PROXY has the address.", "op-guide/configuration/"),
    Rule("startup",
         "a member cannot start because of its host, or has crashed with a panic", "",
         "op-guide/failures/",
         _WEAKEST,
         verify={Code.PORT_IN_USE: "ss -ltnp", Code.DATA_DIR_LOCKED: "lslocks", Code.DISK_FAILING: "dmesg -T",
                 Code.ADDRESS_UNAVAILABLE: "ip address", Code.START_FAILED: READ_LOG, Code.CRASHED: READ_LOG,
                 Code.PERMISSION_DENIED: READ_LOG},
         alert_after=300),
    Rule(Code.JOINS_WITHOUT_DATA, traits=_WEAKEST, needs_quorum=True, alert_after=0),
    Rule("replicas",
         "a StatefulSet was scaled below its number of members, and the quorum is lost",
         "Scaling a StatefulSet stops pods, but their members still count for the quorum.",
         "op-guide/runtime-configuration/",
         explains=Effects(None, _follows_scale_down)),
    Rule("pods",
         "Kubernetes does not start a pod, kills it, or does not publish its name or address",
         "The StatefulSet, or an object that it needs, is wrong or missing.", "op-guide/kubernetes/"),
    Rule("unknown cause",
         "a member runs but does not serve, and no other rule explains that", "",
         "op-guide/failures/"),
    Rule(Code.POD_NODE_LOST, traits=Trait.NO_CAUSE | _WEAKEST, explains=Effects(None, lost_nodes.reaches)),
    Rule("members",
         "a member is down, unreachable or never started, or access is denied",
         "Its process, machine or network is down.", "op-guide/failures/",
         Trait.OUTAGE | Trait.PLANNED_MEMBER | Trait.PLANNED_CLUSTER,
         alert_after=600),
    Rule("quorum",
         "fewer voters are healthy than the quorum needs, or the failure tolerance is 0", "",
         "op-guide/failures/",
         Trait.OUTAGE | Trait.OF_CLUSTER | Trait.PLANNED_CLUSTER,
         alert_after=0),
    Rule("leader agreement",
         "voters report different leaders, or none",
         "A link between members is broken, or an election is in progress.", "op-guide/failures/",
         Trait.OUTAGE | Trait.OF_CLUSTER | Trait.PLANNED_CLUSTER),
    Rule("HTTP API",
         "a member answers gRPC requests, but not the same requests over HTTP", "",
         "dev-guide/api_grpc_gateway/"),
    Rule("API server",
         "a Kubernetes API server on a member's host is not ready",
         "It is starting, or its settings or its kubelet are broken.",
         "op-guide/failures/",
         Trait.NO_CAUSE),
    Rule("file permissions",
         "other accounts on a host can write a configuration file, a key or a certificate", "",
         "op-guide/security/"),
    Rule("refused requests",
         "etcd keeps refusing the calls of one method with one code, a client's TLS handshakes or its token",
         "",
         "op-guide/monitoring/",
         Trait.OF_CLIENTS),
    Rule("request load",
         "clients keep logging in, read 5 MB per second in large ranges, or get 20,000 events per second",
         "One kind of request takes the CPU time and the memory of the member.", "op-guide/performance/",
         Trait.SLOWS | Trait.OF_CLIENTS),
    Rule("disk latency",
         "p99 WAL fsync latency is above 0.5 s, or p99 backend commit latency above 0.25 s",
         "The disk is too slow or shared with other workloads.",
         "op-guide/hardware/",
         Trait.SLOWS,
         alert_after=300),
    Rule("network",
         "a node cannot reach a member, messages are lost, or round trips repeatedly take over 0.15 s",
         "The network between the members is slow or broken.", "tuning/",
         Trait.SYMPTOM, verify={Code.PEERS_DISCONNECTED: READ_LOG}),
    Rule("elections",
         "the leader changed 4 times in 15 minutes",
         "Heartbeats arrive late because of a slow disk, CPU starvation or a bad link.", "tuning/"),
    Rule("restarts",
         "the service manager restarted a member in the last 15 minutes",
         "The member exited, or was killed by the OOM killer or after a failed probe.",
         "op-guide/hardware/",
         Trait.SYMPTOM),
    Rule(Code.SLOW_METHOD, traits=Trait.SLOWS | Trait.OF_CLIENTS),
    Rule("slow requests",
         "200 requests in the last hour took over 100 ms to apply, or a method takes a second on average",
         "The disk or CPU is too slow, or clients read very large ranges.", "faq/",
         Trait.SLOWS),
    Rule("flood",
         "one prefix has 70 % of the data, and is large or grows fast",
         "A client creates keys faster than they are deleted.", "op-guide/maintenance/"),
    Rule("writes",
         "there are 100 writes per second, and one prefix has over half of them (`diagnose --writes`)",
         "One client floods the store.",
         "op-guide/maintenance/"),
    Rule("failed calls",
         "at least 20 calls and 5 % of one method fail in etcd, and they keep failing",
         "Requests fail during elections, with a full database or on an overloaded member.",
         "op-guide/monitoring/",
         Trait.SYMPTOM | Trait.OF_CLIENTS),
    Rule("index lag",
         "1,000 committed entries are not applied, or a member is 5,000 entries behind",
         "The member cannot keep up because its disk or CPU is too slow.", "tuning/",
         Trait.SYMPTOM | Trait.PLANNED_MEMBER,
         alert_after=300),
    Rule("database size",
         "the database uses 80 % of its quota, or will reach the quota within 4 hours", "",
         "op-guide/maintenance/"),
    Rule("compaction",
         "an uncompacted store has 100,000 old revisions or 10 % of its quota, or auto-compaction differs",
         "Auto-compaction is off by default, so the database grows until NOSPACE.", "op-guide/maintenance/"),
    Rule("snapshots",
         "a scheduled snapshot is overdue: 30 minutes late for `every: 6h`, 2 hours for `24h`",
         "`etcdtui record` is not running, or it cannot save snapshots.", "op-guide/recovery/",
         alert_after=0),
    Rule("alerts",
         "the last delivery to a target of `on_finding` failed", "",
         "op-guide/monitoring/"),
    Rule("fragmentation",
         "less than half of a database file is in use, with over 100 MB in use",
         "Compaction frees pages, but only defragmentation shrinks the file.", "op-guide/maintenance/"),
    Rule("open files",
         "a member uses 80 % of its file descriptors, or has none left",
         "Clients hold too many connections.",
         "op-guide/hardware/",
         Trait.OF_CLIENTS,
         verify={Code.OPEN_FILES_EXHAUSTED: "ss -tnp"}),
    Rule("held by clients",
         "1,000 watchers, streams, leases or connections keep growing, or there are 20,000",
         "A client opens them and does not close them.", "op-guide/monitoring/",
         Trait.SLOWS | Trait.OF_CLIENTS),
    Rule("slow watchers",
         "100 watchers are behind, or one stays behind",
         "A client or its network is too slow for the rate of events.", "op-guide/monitoring/",
         Trait.OF_CLIENTS),
    Rule("clocks",
         "the clocks of two members differ by more than a second", "",
         "op-guide/hardware/"),
    Rule("learners",
         "a learner was not promoted", "",
         "learning/design-learner/",
         Trait.PLANNED_MEMBER),
    Rule("nodes",
         "a node runs no member of this cluster",
         "Its member was removed, as in a recovery, or never added.", "op-guide/runtime-configuration/",
         Trait.GUESS | Trait.WEAK | Trait.PLANNED_MEMBER),
    Rule("leftovers",
         "a fence, gate or update strategy of etcdtui will block a start or a rollout",
         "An earlier operation has left it.", "",
         Trait.NO_CAUSE | Trait.PLANNED_CLUSTER),
    Rule("drift",
         "a host's service or a StatefulSet does not agree with the member list, or is unsafe", "", "",
         Trait.NO_CAUSE | _WEAKEST),
    Rule(Code.PROCESS_NOT_RESPONDING, traits=Trait.SYMPTOM | Trait.NO_CAUSE),
    Rule("rights", "an account or a host lacks a permission or a tool that an action needs"),
    Rule("restore", "snapshots probably cannot be restored"),
    Rule("placement",
         "one machine has so many voters that its loss costs the quorum, and other machines exist", "",
         "op-guide/failures/",
         Trait.PLANNED_CLUSTER),
    Rule("durability",
         "advice: a data or WAL directory is on a tmpfs or ramfs", "",
         "op-guide/hardware/"),
    Rule("initial state",
         "advice: a member would start with an empty data directory if its data were lost", "",
         "op-guide/configuration/"),
    Rule("access",
         "advice: other machines can use a port without TLS, or without a certificate and a login", "",
         "op-guide/security/"),
    Rule("known issues",
         "the etcd version has known bugs that affect data or security", "",
         "upgrades/"),
    Rule("version skew",
         "members run different etcd versions",
         "An upgrade or downgrade was not finished.", "upgrades/"),
    Rule("number of voters",
         "the number of voters is even", "",
         "faq/",
         Trait.PLANNED_CLUSTER),
    Rule("errors",
         "a member reports an error in its status", "",
         "op-guide/monitoring/",
         Trait.OUTAGE),
)  # fmt: skip
"""The most urgent first."""

_BY_NAME = {rule.name: rule for rule in RULES}
_NO_RULE = Rule("")
_ORDER = {rule.name: place for place, rule in enumerate(RULES)}
_SEVERITIES = (Severity.CRITICAL, Severity.WARNING)
_LASTING = (
    Code.VERSION_HAS_ISSUES, Code.EVEN_VOTERS, Code.VOTERS_SHARE_MACHINE, Code.LOOPBACK_ADVERTISED,
    Code.FILE_WRITABLE, Code.QUOTAS_DIFFER, Code.TIMEOUTS_DIFFER, Code.COMPACTION_DIFFERS,
)  # fmt: skip


def rule_for(subject: Finding | Code) -> Rule:
    """Return the rule that applies. A check that is not in the table has the defaults."""
    code = subject if isinstance(subject, Code) else subject.code
    return _BY_NAME.get(code) or _BY_NAME.get(subject.check, _NO_RULE)


def rule_of(finding: Finding) -> Rule | None:
    """Return the rule of a finding if it has a usual cause and a link."""
    rule = _BY_NAME.get(finding.check, _NO_RULE)
    return rule if rule.page else None


def has_trait(subject: Finding | Code, traits: Trait) -> bool:
    """Return whether the rule has any of these traits."""
    return bool(rule_for(subject).traits & traits)


def checks_with(trait: Trait) -> frozenset[str]:
    return frozenset(rule.name for rule in RULES if rule.traits & trait)


def priority(finding: Finding) -> int:
    """The lowest comes first. A check without a rule ranks below the faults, and above mere risks."""
    return _ORDER.get(rule_for(finding).name, _ORDER["drift"])


def ranked(findings: Iterable[Finding]) -> tuple[Finding, ...]:
    """Return the problems, the most urgent first, with consequences right after their cause.

    If a fix has to wait for another fix, its problem comes later.
    """
    wrong = [finding for finding in findings if finding.is_problem]
    wrong.sort(key=lambda finding: (finding.is_aside, _SEVERITIES.index(finding.severity), priority(finding)))
    roots = [finding for finding in wrong if not finding.follows]
    causes = list[Finding]()
    while roots:
        awaited = (
            n for n, root in enumerate(roots) if root.check == roots[0].waits_for and not root.waits_for
        )
        causes.append(roots.pop(next(awaited, 0)))
    for finding in wrong:
        if finding.follows:
            same = [n for n, cause in enumerate(causes) if finding.follows in (cause.check, cause.follows)]
            same_root = [
                n for n in same if finding.root and finding.root in (causes[n].identity, causes[n].root)
            ]
            causes.insert(max(same_root or same, default=len(causes) - 1) + 1, finding)
    return tuple(causes)


def condensed(findings: Iterable[Finding]) -> Iterator[Finding]:
    """Keep one line for a consequence that several members share. A different fault keeps its own line."""
    groups: dict[object, list[Finding]] = {}
    for finding in findings:
        kind = (finding.root, finding.check, finding.code, finding.terms)
        groups.setdefault(kind if finding.root else finding, []).append(finding)
    for first, *others in groups.values():
        more = dict.fromkeys(name for other in others for name in other.members if name not in first.members)
        rest = f"also affected: {sanitize(', '.join(more), 200)}" if more else f"and {len(others)} more"
        message = sanitize(first.message, 160) + (f" ({rest})" if others else "")
        yield replace(first, message=message) if first.root else first


def cause_of(finding: Finding) -> str:
    """Return the cause of a problem in a sentence; empty for a consequence of another finding."""
    if finding.severity in (Severity.OK, Severity.NOT_CHECKED) or finding.follows:
        return ""
    usual = "" if finding.note else _BY_NAME.get(finding.check, _NO_RULE).cause
    return finding.cause or (usual and f"Possible cause: {usual}")


def manual_of(finding: Finding, target: Sequence[str] = ()) -> str:
    """Return the manual fix for a problem without a remedy. `target` has the cluster's arguments."""
    if finding.remedy or finding.follows:
        return ""
    return sentence_of(finding.manual or finding.refusals[:1], target)


def certainty_of(finding: Finding, target: Sequence[str] = ()) -> str:
    """Return the fact that confirms a cause, or the command that settles it. See `Finding.certainty`."""
    step = finding.verify or finding.proof if finding.certainty else ""
    return sentence_of((step,), target)


def is_lasting(finding: Finding) -> bool:
    """Return whether a warning is a remark on the cluster's setup, which does not get worse over time."""
    return finding.severity is Severity.WARNING and finding.code in _LASTING


def advice(findings: Iterable[Finding]) -> tuple[Finding, ...]:
    return tuple(finding for finding in findings if finding.severity is Severity.ADVICE)


def unchecked(findings: Iterable[Finding]) -> tuple[Finding, ...]:
    return tuple(finding for finding in findings if finding.severity is Severity.NOT_CHECKED)
