"""Everything that is known about an incident, and the form in which a check reports its cause."""

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property

from etcdtui.model.cluster import ClusterState, EndpointRow, Member, Route, RunState
from etcdtui.model.findings.base import on_node
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.startup_errors import needs_peers, shortened
from etcdtui.model.health import Finding, Manual, Remedy, Step
from etcdtui.model.monitoring.measures import TREND_WINDOW
from etcdtui.model.observed.evidence import Evidence, NodeEvidence, Start, parse_address
from etcdtui.model.observed.facts import ClusterFacts
from etcdtui.model.observed.network import Link
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.tls import FILE_KINDS
from etcdtui.model.text import duration

PROBATION_PERIOD = 3600.0
"""Seconds during which a start is not yet taken as good: a member can start and still be unusable."""
_CLIENT_REJECTED = re.compile(
    r"(?i)certificate[_ ]required|BAD_CERTIFICATE|ALERT_(UNKNOWN_CA|HANDSHAKE_FAILURE)|Unwrap failed"
    r"|in-progress write"
)
"""The errors of a TLS client if the server wants a certificate that the client does not have."""


@dataclass(frozen=True, slots=True)
class Cause:
    """A root cause. Causes with the same check and topic on several nodes become one finding."""

    code: Code
    topic: str
    rows: tuple[EndpointRow, ...]
    """The members whose failure it explains."""
    message: str
    reason: str = ""
    """See `Finding.cause`."""
    steps: Manual = ()
    """The manual fix."""
    needs_restart: bool = False
    remedies: tuple[Remedy, ...] = ()
    explains: tuple[Finding, ...] = ()
    """Its consequences, beyond the usual symptoms of a member that does not serve."""
    is_warning: bool = False
    is_advice: bool = False
    details: tuple[str, ...] = ()
    proof: str = ""
    verify: Step = ""
    """See `Finding` for both. Without either, the message must consist of values that were just read."""
    held_back: tuple[EndpointRow, ...] = ()
    """The members that are down only because they wait for `rows`."""
    facts: tuple[str, ...] = ()
    """Details that are shown at once, because the message alone does not lead to a repair."""
    edits_settings: bool = False
    """Whether the restart must use other settings than the last start."""


def distinct_rows(state: ClusterState) -> tuple[EndpointRow, ...]:
    """Return one row for each name. Wrong settings can split a node from its member, or repeat a name."""
    rows: dict[str, EndpointRow] = {}
    counts = Counter(member.name for member in state.members)
    for row in state.rows:
        if row.member and row.node and counts[row.member.name] > 1:
            row = replace(row, member=replace(row.member, name=row.node.name))
        first = rows.setdefault(row.name, row)
        if first.node is None and row.member is None and not first.reading.answered:
            rows[row.name] = replace(first, node=row.node)
    return tuple(rows.values())


def is_serving(state: ClusterState, row: EndpointRow) -> bool:
    status = row.reading.answer
    return status is not None and bool(status.leader) and state.is_ours(status)


def is_running(row: EndpointRow) -> bool:
    return row.reading.answered or (row.node is not None and row.node.run_state is RunState.RUNNING)


def peer_urls(row: EndpointRow, members: Iterable[Member]) -> list[str]:
    """Return the URLs at which the other members expect a row's member."""
    names = (row.name, row.node.member_name) if row.node else ()
    source = row.member or next((m for m in members if m.name and m.name in names), None) or row.node
    return list(filter(parse_address, source.peer_urls if source else ()))


def without_row(state: ClusterState, members: Sequence[Member]) -> list[Member]:
    """Return the members that only a peer port has listed, as with ``--this-host`` during an outage."""
    known = {url for row in state.rows for url in peer_urls(row, members)}
    return [] if state.members_known else [member for member in members if known.isdisjoint(member.peer_urls)]


def client_urls(row: EndpointRow) -> list[str]:
    source = row.member or row.node
    return list(filter(parse_address, source.client_urls if source else ()))


def mentions(text: str, word: str) -> bool:
    """Return whether a text has a name, a path or a value that is not just part of a longer one."""
    pattern = rf"(?<![\w/])(?<!\w[.-]){re.escape(word)}(?![.-]?\w)"
    return bool(word) and re.search(pattern, text) is not None


@dataclass(frozen=True)
class Incident:
    """The input of the checks in this folder."""

    state: ClusterState
    facts: ClusterFacts
    """With all settings and certificates, unlike `ClusterState.facts`."""
    evidence: Evidence
    findings: Sequence[Finding]
    """The results of the other checks."""
    killed: Mapping[str, float] = field(default_factory=dict)
    """The Unix time at which etcdtui on this machine last killed a member, by its node."""
    links: Sequence[Link] = ()
    """The matrix of the members. `explain` sets it."""

    @cached_property
    def rows(self) -> list[EndpointRow]:
        """The members and nodes, each once. A running plan's members are left out."""
        rows = (row for row in distinct_rows(self.state) if row.member or row.node)
        return [row for row in rows if row.reading.route is not Route.PROXY and not row.activity]

    @cached_property
    def members(self) -> Sequence[Member]:
        """The member list. It comes from a peer port if no client port answers."""
        probes = (probe for node in self.evidence.values() for probe in node.probes.values())
        return self.state.members or max((probe.members for probe in probes), key=len, default=())

    def node(self, row: EndpointRow) -> NodeEvidence:
        return self.evidence.get(row.name) or NodeEvidence()

    def settings(self, row: EndpointRow) -> MemberSettings:
        return self.facts.settings.get(row.name) or MemberSettings({}, is_complete=False)

    def value_of(self, row: EndpointRow, name: str) -> str | None:
        """Return a setting: empty if it is not set, and None if that is unknown."""
        return self.node(row).value_of(name, self.settings(row))

    def serves(self, row: EndpointRow) -> bool:
        return is_serving(self.state, row)

    def is_member(self, row: EndpointRow) -> bool:
        """Without a member list, every node is taken as a member."""
        return row.member is not None or not self.state.members_known

    def references(self, row: EndpointRow) -> list[EndpointRow]:
        """Return the members to compare a row with: the others that serve."""
        return [other for other in self.rows if other is not row and other.member and self.serves(other)]

    def problems(self, *checks: str) -> list[Finding]:
        return [finding for finding in self.findings if finding.is_problem and finding.check in checks]

    def with_code(self, *codes: Code) -> list[Finding]:
        return [finding for finding in self.findings if finding.code in codes]

    def exit_error(self, row: EndpointRow) -> str:
        return "" if is_running(row) else shortened(self.node(row).exit_error)

    def ago(self, row: EndpointRow, moment: float) -> str:
        """Return the age of a time of a node's clock, as in `` 5s ago``. Empty if the time is unknown."""
        seconds = self.state.wall_time - self.node(row).our_time(moment)
        return f" {duration(max(0, seconds))} ago" if moment else ""

    def exited_at(self, row: EndpointRow) -> float:
        """Return the time of `exit_error` on the node's clock; 0 if it is unknown."""
        node = self.node(row)
        if node.pod and node.pod.etcd:
            return node.pod.etcd.exited_at
        return node.failed_at or (node.unit_failure.ended_at if node.unit_failure else 0)

    def read_log(self, row: EndpointRow) -> Step:
        """Return the step that shows the end of a member's log."""
        node = self.node(row)
        step = f"run `{node.log_command}`" if node.log_command else "read the end of etcd's output"
        return step if node.is_pod else on_node(row.name, step)

    def killing_probe(self, row: EndpointRow) -> str:
        """Return ``liveness`` or ``startup`` if that probe has recently ended a run of a pod's etcd."""
        pod = self.node(row).pod
        if (
            pod is None
            or pod.etcd is None
            or pod.etcd.exit_reason in ("", "OOMKilled")
            or self.exit_error(row)
        ):
            return ""
        if is_running(row) and self.state.wall_time - pod.etcd.exited_at > TREND_WINDOW:
            return ""
        # The kubelet drops most events of a long restart loop.
        for event in reversed(pod.events):
            kill = re.match(r"Container (\S+) failed (\w+) probe", event.message)  # text of Kubernetes
            if kill and kill[1] == pod.etcd.name and pod.etcd.exited_at - event.at < PROBATION_PERIOD:
                return kill[2]
        return ""

    def lacked_peers(self, row: EndpointRow) -> bool:
        """Return whether etcd has exited because it could not reach another machine."""
        return needs_peers(self.exit_error(row))

    def good_start(self, row: EndpointRow) -> Start | None:
        """Return the last start that served clients. A recent start counts only if it is the only one."""
        starts = self.node(row).starts
        good = [start for start in starts if start.ready_at is not None]
        is_current = len(good) > 1 and good[-1] is starts[-1] and (is_running(row) or self.exit_error(row))
        if is_current and self.state.wall_time - (good[-1].ready_at or 0) < PROBATION_PERIOD:
            good.pop()
        return good[-1] if good else None

    def change_times(self, row: EndpointRow) -> dict[str, float]:
        """Return when a node's binary, settings and TLS files were last changed, and when it was booted."""
        node = self.node(row)
        paths = dict.fromkeys((node.binary, *node.sources, *map(self.settings(row).get, FILE_KINDS)))
        times = {path: file.changed for path in paths if (file := node.files.get(path))}
        return {**times, "host rebooted": node.booted}

    @property
    def changed_at(self) -> float:
        """The latest of all `change_times`, and of the starts of the units that etcd requires."""
        times = [time for row in self.rows for time in self.change_times(row).values()]
        times += (self.node(row).dependency_started for row in self.rows)
        return max(times, default=0.0)

    def has_changed(self, row: EndpointRow, *paths: str) -> bool | None:
        """Return whether a file is newer than the last good start; None if that is unknown."""
        start = self.good_start(row)
        files = list(filter(None, map(self.node(row).files.get, paths)))
        if start is None or not start.ready_at or not files:
            return None
        return any(file.changed > start.ready_at for file in files)

    def lacks_client_certificate(self, row: EndpointRow) -> bool:
        """Return whether a member is silent because etcdtui has no certificate for it."""
        is_logged = any("didn't provide a certificate" in line for line in self.node(row).log)
        error = row.reading.tls_error
        return is_logged and error is not None and (not error or bool(_CLIENT_REJECTED.search(error)))

    def has_moved(self, row: EndpointRow) -> bool:
        """Return whether the host has lost an address that etcd has used. A mistyped one was never used."""
        good = [start for start in self.node(row).starts if start.ready_at is not None]
        logged = good[-1].settings if good else {}
        # Behind NAT, a member advertises an address that its host never had. etcd 3.4 logs no listen URLs.
        used = [value for name, value in logged.items() if name.startswith("listen-")]
        used = used or [*logged.values(), *(row.member.peer_urls if row.member else ())]
        text = " ".join(used).replace("//", " ")
        return any(mentions(text, old) for old in self.settings(row).moved[:1])

    def has_wal(self, row: EndpointRow, data_dir: str, wal_dir: str) -> bool:
        directory = wal_dir or f"{data_dir.rstrip('/')}/member/wal"
        return any(file for path, file in self.node(row).files.items() if path.startswith(f"{directory}/"))

    def may_hide_writes(self, row: EndpointRow) -> bool:
        """Return whether neither a member's status, nor its files, nor its log show what its data holds."""
        node = self.node(row)
        is_blank = bool(node.starts) and node.starts[-1].has_no_writes
        return not row.reading.answered and node.data is None and not is_blank

    def started_empty(self, row: EndpointRow) -> bool:
        """Return whether etcd has started without data since an earlier good start."""
        starts = self.node(row).starts
        good = self.good_start(row)
        position = next((at for at, start in enumerate(starts) if start is good), len(starts))
        return not all(start.had_data for start in starts[position + 1 :])
