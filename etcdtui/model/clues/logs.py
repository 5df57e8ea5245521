"""The warnings in the members' logs and the events of their pods that no finding explains."""

import re
from collections.abc import Collection, Iterator, Sequence

from etcdtui.model.clues.clue import Clue, ClueKind
from etcdtui.model.cluster import ClusterState, Member
from etcdtui.model.findings.codes import Code
from etcdtui.model.observed.evidence import Evidence, LogGroup, LogTopic
from etcdtui.model.state.availability import is_unreachable

ONGOING_PERIOD = 120.0
EVENT_PERIOD = 3600.0
SETTLING_PERIOD = 15.0
"""Seconds after a member's start during which its peers still log their earlier errors."""
MIN_PORT_CHECKS = 30
"""Fewer can be etcdtui's own probes. A rejected peer retries several times a second."""
MIN_STRANGER_WARNINGS = 30
"""A removal causes fewer. A process that keeps connecting without being a member causes more."""
_MEMBER_ID = re.compile(r"\b[\da-f]{12,16}\b")
_EXPLAINED_BY = {
    LogTopic.CLOCK: {Code.CLOCK_SKEW},
    LogTopic.EXPIRY: {Code.CERTIFICATE_EXPIRED, Code.CERTIFICATE_NOT_YET_VALID, Code.TLS_EXPIRY_LOGGED},
    LogTopic.NO_SPACE: {Code.ALARM_NOSPACE},
    LogTopic.SLOW: {Code.SLOW_APPLIES, Code.SLOW_DISK, Code.QUORUM_LOST},
    LogTopic.WAITING: {Code.QUORUM_LOST, Code.NO_LEADER, Code.CUT_OFF_FROM_LEADER, Code.MEMBER_WAITING},
}
_OF_RESTARTS = (LogTopic.PEER_DOWN, LogTopic.PEERS, LogTopic.WAITING)
_MINOR = (LogTopic.PEER_DOWN, LogTopic.WAITING)
_BAD_EVENT = re.compile(r"Fail|Err|Unhealthy|Evict|Preempt|NotReady|Invalid|Exceed|Warning")


def log_clues(state: ClusterState, evidence: Evidence, codes: Collection[str]) -> Iterator[Clue]:
    """Merge the groups of all members. `codes` has the code of each finding."""
    ready_times = (node.our_time(start.ready_at or 0) for node in evidence.values() for start in node.starts)
    settled_at = max(ready_times, default=0.0) + SETTLING_PERIOD
    are_all_up = all(row.reading.answer and row.reading.answer.leader for row in state.rows)
    is_any_stopped = any(row.node and row.node.run_state.cannot_answer for row in state.rows)
    merged: dict[str, list[tuple[str, LogGroup]]] = {}
    for name, node in evidence.items():
        for group in node.warnings:
            if not (
                _EXPLAINED_BY.get(group.topic, set()).intersection(codes)
                or (group.topic in _OF_RESTARTS and are_all_up and node.our_time(group.last) < settled_at)
                or (group.topic is LogTopic.PEER_DOWN and is_any_stopped)
                or may_be_our_probe(group)
                or _is_of_removal(state, group, node.our_time(group.last))
            ):
                merged.setdefault(group.key, []).append((name, group))
    return (_clue(state, evidence, groups) for groups in merged.values())


def _is_of_removal(state: ClusterState, group: LogGroup, last: float) -> bool:
    """Return whether the warnings only show that a former member has left. `last` is on our clock."""
    if group.topic not in (LogTopic.PEER_DOWN, LogTopic.PEERS, LogTopic.PEER_REMOVED):
        return False
    if not state.members_known:
        return False

    known = {f"{state.cluster_id or 0:x}", *(member.hex_id for member in state.members)}
    if group.topic is not LogTopic.PEER_REMOVED and known.issuperset(_MEMBER_ID.findall(group.text)):
        return False

    # etcd dials only members, so only a process that connects to it can keep causing these warnings.
    is_incoming = group.topic is LogTopic.PEER_REMOVED or "failed to find" in group.text  # text of etcd
    is_ongoing = group.times >= MIN_STRANGER_WARNINGS and state.wall_time - last < ONGOING_PERIOD
    return not (is_incoming and is_ongoing)


def dead_members(state: ClusterState) -> list[Member]:
    """Return the members whose process is stopped or frozen, or whose machine does not respond."""
    return [
        row.member
        for row in state.rows
        if row.member and row.node and not row.reading.answered
        if row.node.run_state.cannot_answer or is_unreachable(row)
    ]


def may_be_our_probe(group: LogGroup) -> bool:
    return group.topic is LogTopic.PORT_CHECK and group.times < MIN_PORT_CHECKS


def _clue(state: ClusterState, evidence: Evidence, groups: Sequence[tuple[str, LogGroup]]) -> Clue:
    members = tuple(name for name, _ in groups)
    latest = max((group for _, group in groups), key=lambda group: group.last)
    last = max(evidence[name].our_time(group.last) for name, group in groups)
    is_of_failing = any(row.name in members and not row.reading.answered for row in state.rows)
    is_current = state.wall_time - last < ONGOING_PERIOD and all(group.is_new for _, group in groups)
    is_of_earlier_run = all(
        0 < group.last < max((start.began_at for start in evidence[name].starts), default=0)
        for name, group in groups
    )
    is_about_dead_peer = latest.topic is LogTopic.PEERS and all(
        any(member.hex_id in group.example for member in dead_members(state)) for _, group in groups
    )
    names = {member.hex_id: member.name for member in state.members if member.name}
    return Clue(
        ClueKind.CRASH if latest.topic is LogTopic.CRASH else ClueKind.LOG,
        members,
        _MEMBER_ID.sub(lambda match: names.get(match[0], match[0]), latest.text),
        sum(group.times for _, group in groups),
        min(evidence[name].our_time(group.first) for name, group in groups),
        last,
        latest.example,
        is_minor=latest.topic in _MINOR
        or is_about_dead_peer
        or (is_of_earlier_run and latest.topic is not LogTopic.CRASH)
        or not (is_current or is_of_failing),
    )


def event_clues(state: ClusterState, evidence: Evidence) -> Iterator[Clue]:
    """Quote the last event of each kind of failure. Every start of a pod fails some probes."""
    clues: dict[str, Clue] = {}
    for name, node in evidence.items():
        if node.pod is None:
            continue
        since = state.wall_time - EVENT_PERIOD
        if node.pod.is_healthy and node.starts:
            since = max(since, (node.starts[-1].ready_at or 0) + SETTLING_PERIOD)
        has_started = any(kind == "Started" for kind, _, _ in node.pod.events)
        for kind, text, at in node.pod.events:
            if at > since and _BAD_EVENT.search(kind) and not (has_started and kind == "FailedScheduling"):
                members = (*clues[kind].members, name) if kind in clues else (name,)
                clues[kind] = Clue(
                    ClueKind.EVENT,
                    tuple(dict.fromkeys(members)),
                    f"Kubernetes event {kind}: {text}",
                    last=at,
                    example=text,
                    is_minor=node.pod.is_healthy,
                )
    return iter(clues.values())
