"""The rules of the health check: when each finds something, the usual cause, and etcd's page about it."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace

from etcdtui.model.events import Severity
from etcdtui.model.health import Finding

_DOCS = "https://etcd.io/docs/v3.6/"


@dataclass(frozen=True, slots=True)
class Rule:
    """What a check looks for."""

    name: str
    """`Finding.check` of what it finds."""
    limit: str
    """When it finds something."""
    cause: str
    """What is behind it, in a sentence."""
    page: str
    """Of etcd's documentation."""

    @property
    def link(self) -> str:
        """Return the address of the page."""
        return _DOCS + self.page


RULES = (
    Rule("lost data", "a voter without its data could take part in elections",
         "An emptied disk forgets what its member has acknowledged.", "op-guide/recovery/"),
    Rule("alarms", "any alarm is active",
         "NOSPACE: the database reached its quota, and etcd takes no more writes. CORRUPT: data differ.",
         "op-guide/maintenance/"),
    Rule("damaged data", "a member ended with a checksum that is wrong, or a file that is missing",
         "Power or disk failed while etcd wrote; starting it again does not help.", "op-guide/recovery/"),
    Rule("data", "comparing the data of all members finds a difference",
         "A disk or an early etcd 3.5 was at fault; clients read whatever their member holds.",
         "op-guide/data_corruption/"),
    Rule("removed member", "a node runs the data of a member that was removed",
         "A removed member cannot join again with its old data.", "op-guide/runtime-configuration/"),
    Rule("peer URLs", "a member has another address than in the member list, and ended or is cut off",
         "The address of the machine changed.", "op-guide/runtime-configuration/"),
    Rule("certificates", "a certificate has expired, does not fit, or expires within 7 days",
         "Members and clients refuse each other until it is replaced.", "op-guide/security/"),
    Rule("disk space", "less than 10 % and 8 GB of a data disk are free",
         "etcd ends when it cannot write, and may damage its files.", "op-guide/hardware/"),
    Rule("memory", "a member ran out of memory and was killed, or uses 90 % of its limit",
         "The limit is too low, or clients read very much at once.", "op-guide/hardware/"),
    Rule("restored data", "the revision is lower than it was within the last day",
         "An older snapshot was restored: restart what watches the cluster, such as controllers.",
         "op-guide/recovery/"),
    Rule("cluster ID", "an endpoint belongs to another cluster",
         "An address was given to another cluster, or a member was started as a new cluster.",
         "op-guide/clustering/"),
    Rule("advertised addresses", "members advertise the loopback address, and are reached from elsewhere",
         "It is etcd's default: other machines, this one too, look for them on themselves.",
         "op-guide/configuration/"),
    Rule("members", "a member is down, not permitted or never started",
         "Its process, machine or network is down.", "op-guide/failures/"),
    Rule("quorum", "fewer voters respond than a quorum; or none may fail any more",
         "Without a quorum etcd rejects all writes.", "op-guide/failures/"),
    Rule("leader agreement", "voters name different leaders, or none",
         "A link between members is broken, or an election takes long.", "op-guide/failures/"),
    Rule("disk latency", "1 % of the log's writes take 0.5 s, or of the commits 0.25 s",
         "The disk is too slow or shared; etcd needs 10 ms.", "op-guide/hardware/"),
    Rule("network", "a round trip between members takes 0.15 s, or messages are lost",
         "The network between members is slow or broken.", "tuning/"),
    Rule("elections", "4 changes of the leader in 15 minutes",
         "A slow disk, a busy machine or a bad link lets heartbeats come late.", "tuning/"),
    Rule("restarts", "a member restarted by itself within the last 15 minutes",
         "It crashed, or ran out of memory and was killed.", "op-guide/hardware/"),
    Rule("slow requests", "200 requests in the last hour took over 100 ms to apply",
         "The disk or processor is too slow, or clients read very much at once.", "faq/"),
    Rule("writes", "of 100 writes a second half are below one prefix (`diagnose --writes`)",
         "One client floods the store: stop it first, then delete, compact and defragment.",
         "op-guide/maintenance/"),
    Rule("failed calls", "5 % of at least 100 calls a minute fail",
         "Clients meet elections, a full database or an overloaded member.", "op-guide/monitoring/"),
    Rule("index lag", "1,000 entries are not applied, or a member is 5,000 behind",
         "The member cannot keep up: its disk or processor is too slow.", "tuning/"),
    Rule("database size", "80 % of the quota are used, or will be within 4 hours",
         "At the quota etcd stops taking writes.", "op-guide/maintenance/"),
    Rule("snapshots", "the last good one is older than the profile's `snapshots.every`, by a twelfth",
         "`etcdtui record` does not run, or cannot save them.", "op-guide/recovery/"),
    Rule("fragmentation", "less than half of a database is in use, and that is more than 100 MB",
         "Compaction frees pages; only defragmenting shrinks the file.", "op-guide/maintenance/"),
    Rule("open files", "80 % of the permitted files are open",
         "Too many clients; at the limit etcd takes no connections.", "op-guide/hardware/"),
    Rule("slow watchers", "100 watchers or more wait for events that they cannot take fast enough",
         "A client or its network is slow.", "op-guide/monitoring/"),
    Rule("clocks", "the clocks of two members differ by a second",
         "etcd itself works all the same; certificates and the times in logs do not.", "op-guide/hardware/"),
    Rule("learners", "a learner was not promoted",
         "It has no vote, and only one learner is taken at a time.", "learning/design-learner/"),
    Rule("nodes", "nodes, members and their service do not agree",
         "A change was interrupted, or made by hand.", "op-guide/runtime-configuration/"),
    Rule("initial state", "a member would start without its data if that were lost",
         "Its --initial-cluster-state is new, as at the bootstrap, or its --initial-cluster names others: "
         "it would vote again, and has forgotten writes.", "op-guide/configuration/"),
    Rule("known issues", "a release with a fault that can cost data or security",
         "It was fixed in a later release.", "upgrades/"),
    Rule("version skew", "members run different releases",
         "An upgrade was not finished.", "upgrades/"),
    Rule("number of voters", "it is even",
         "An even number tolerates no more failures than one voter less.", "faq/"),
    Rule("errors", "a member reports an error of its own",
         "See its log.", "op-guide/monitoring/"),
)  # fmt: skip
"""The most urgent first."""

_ORDER = {rule.name: place for place, rule in enumerate(RULES)}
_SEVERITIES = (Severity.CRITICAL, Severity.WARNING)


def rule_of(finding: Finding) -> Rule | None:
    """Return the rule that found it; None for a provider's own."""
    return RULES[_ORDER[finding.check]] if finding.check in _ORDER else None


def ranked(findings: Iterable[Finding]) -> tuple[Finding, ...]:
    """Return what is wrong, the most urgent first, each before what only follows from it."""
    wrong = [finding for finding in findings if finding.is_problem]
    wrong.sort(key=lambda f: (_SEVERITIES.index(f.severity), _ORDER.get(f.check, len(RULES))))
    causes = [finding for finding in wrong if not finding.follows]
    for finding in wrong:
        if finding.follows:
            # Behind what it follows from.
            same = [n for n, each in enumerate(causes) if finding.follows in (each.check, each.follows)]
            causes.insert(max(same, default=len(causes) - 1) + 1, finding)
    return tuple(causes)


def link_causes(findings: Iterable[Finding]) -> tuple[Finding, ...]:
    """Mark "member is down" as a consequence if another finding says why, and drop its remedy.

    A finding explains a down member if it has the member's `row` and is critical or reports lost data.
    Starting such a member would fail again.
    """
    findings = tuple(findings)
    causes = {
        finding.row: finding.check
        for finding in reversed(findings)
        if finding.row and finding.check != "members" and not finding.follows
        if finding.severity is Severity.CRITICAL or (finding.is_problem and finding.check == "lost data")
    }
    return tuple(
        replace(finding, follows=causes[finding.row], remedy="", candidates=(), manual="")
        if finding.check == "members" and finding.is_problem and finding.row in causes
        else finding
        for finding in findings
    )


def cause_of(finding: Finding) -> str:
    """Return what is behind a finding, in a sentence; empty if nothing is wrong, or it only follows."""
    rule = rule_of(finding)
    if not finding.is_problem or finding.follows:
        return ""
    return finding.cause or (rule.cause if rule is not None else "")


def in_brief(findings: Iterable[Finding]) -> tuple[Finding, ...]:
    """Return what is wrong as `ranked` does, with all known issues as one: for a line with room for one."""
    found = ranked(findings)
    issues = [finding for finding in found if finding.check == "known issues"]
    if len(issues) < 2:
        return found
    summary = replace(issues[0], message=f"{len(issues)} known issues of the releases in use")
    return tuple(
        summary if finding is issues[0] else finding for finding in found if finding not in issues[1:]
    )
