"""The elections and restarts of the last hour that etcdtui has not caused: from logs, or else metrics."""

from collections.abc import Collection, Iterable, Iterator, Sequence

from etcdtui.model.clues.changes import RECENT_PERIOD, last_change
from etcdtui.model.clues.clue import Clue, ClueKind
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.findings.metrics import current_measures
from etcdtui.model.monitoring.measures import TREND_WINDOW, Measures
from etcdtui.model.observed.elections import OwnWork
from etcdtui.model.observed.evidence import Evidence, NodeEvidence, Start
from etcdtui.model.releases.versions import minor_version
from etcdtui.model.text import duration
from etcdtui.model.timeline.team import FinishedPlan

MARGIN = 1.5
"""Seconds by which a time can be wrong. Metrics and the raft lines of etcd 3.4 have only whole seconds."""
_ELECTION_MARGIN = 0.5
"""Seconds after a step. It is below the election timeout, so that a crash after the step is not excused."""
_LOG_DELAY = 10.0
"""Seconds from the start of a process to its first log line."""
_MAX_PLANS = 3
_FROM_METRICS = "according to the metrics, which show only the last start"


def launches(evidence: Evidence) -> Iterator[OwnWork]:
    """A local cluster is started and stopped without a plan, and only etcdtui starts its members."""
    times = {name: node.launched_at for name, node in evidence.items() if node.launched_at}
    for name, moment in times.items():
        yield OwnWork(0.0, moment + MARGIN, frozenset({name}), may_elect=moment == min(times.values()))


def team_work(state: ClusterState, plans: Iterable[FinishedPlan]) -> Iterator[OwnWork]:
    for plan in plans:
        rows = (row for row in state.rows if row.member and row.member.hex_id in plan.started)
        yield OwnWork(plan.began, plan.ended, frozenset(row.name for row in rows), plan.may_elect)


def plan_clues(state: ClusterState, plans: Sequence[FinishedPlan]) -> list[Clue]:
    """The last plans of other accounts. Their clocks may be ahead of ours."""
    recent = [plan for plan in plans if abs(state.wall_time - plan.ended) < RECENT_PERIOD]
    times = {plan: min(plan.ended, state.wall_time) for plan in recent[-_MAX_PLANS:]}
    return [Clue(ClueKind.PLAN, (), plan.sentence(), first=at, last=at) for plan, at in times.items()]


def restart_clues(
    state: ClusterState, evidence: Evidence, work: Sequence[OwnWork], reported: Collection[str]
) -> Iterator[Clue]:
    """Members that have restarted equally often share a clue. A finding has the `reported` members."""
    groups: dict[tuple[ClueKind, str, int, bool], dict[str, list[float]]] = {}
    for row in state.rows:
        if row.member is None or row.name in reported:
            continue
        kind, starts = _restarts(state, row, evidence.get(row.name, NodeEvidence()))
        if times := _unplanned(state, starts, (step for step in work if row.name in step.members)):
            key = (kind, starts[times[-1]], len(times), not row.reading.answered)
            groups.setdefault(key, {})[row.name] = times

    for (kind, text, count, is_down), members in groups.items():
        times = [moment for moments in members.values() for moment in moments]
        yield Clue(kind, tuple(members), text, count, min(times), max(times), is_minor=is_down)


def _restarts(state: ClusterState, row: EndpointRow, node: NodeEvidence) -> tuple[ClueKind, dict[float, str]]:
    """Return a description of each restart by its time. The kind is START if it may be a first start."""
    measures = _measured(state).get(row.name)
    started = _started(measures) if measures else 0.0
    if any(start.began_at and node.our_time(start.began_at) > started - _LOG_DELAY for start in node.starts):
        # A start with a change has a clue of its own.
        changed_at, _ = last_change(node.starts)
        return ClueKind.RESTART, {
            node.our_time(start.began_at): _ending(start, is_first=start is node.starts[0])
            for start in node.starts
            if start.had_data and start.member_id and not start.is_unused and start.began_at != changed_at
        }

    older = (other for other in _measured(state).values() if _started(other) < started - MARGIN)
    if any(row.key in other.lost_peers for other in older):
        return ClueKind.RESTART, {started: _FROM_METRICS}
    return ClueKind.START, {started: _FROM_METRICS} if _is_older_than_its_processes(state) else {}


def _ending(start: Start, *, is_first: bool) -> str:
    if start.follows_shutdown:
        return "after a normal shutdown"
    return "its earlier run is not in the log" if is_first else "its earlier run logged no shutdown"


def _is_older_than_its_processes(state: ClusterState) -> bool:
    """Return whether the cluster has had a raft term that no running process has seen. The first is 2."""
    measured = _measured(state).values()
    if not measured or state.leadership is None:
        return False
    starts = [_started(measures) for measures in measured]
    # By default, etcd 3.4 begins a new term about every second while it waits for its peers.
    is_3_4 = any(minor_version(status.version) == (3, 4) for _, status in state.answering)
    campaigns = round(max(starts) - min(starts)) if is_3_4 else 0
    has_old_process = state.wall_time - min(starts) > RECENT_PERIOD
    seen = max(measures.leaders_seen for measures in measured)
    return seen > 0 and not has_old_process and state.leadership[0] > 1 + seen + campaigns


def election_clues(state: ClusterState, evidence: Evidence, work: Sequence[OwnWork]) -> Iterator[Clue]:
    """The first leader after a start of all members has replaced none, so it is left out."""
    work = [step for step in work if step.may_elect]
    logged = sorted(
        seen._replace(at=node.our_time(seen.at)) for node in evidence.values() for seen in node.leaders
    )
    by_term = {seen.term: seen for seen in reversed(logged) if seen.at and seen.replaced}
    elections = {seen.at: seen for seen in by_term.values()}

    if times := _unplanned(state, elections, work, _ELECTION_MARGIN):
        names = {member.hex_id: member.label for member in state.members}
        last = elections[times[-1]]
        old, new = (names.get(member, member) for member in (last.replaced, last.leader))
        change = f"{new} again" if old == new else f"{old} → {new}"
        yield Clue(
            ClueKind.ELECTION,
            tuple(dict.fromkeys(names.get(elections[at].leader, elections[at].leader) for at in times)),
            f"{'last ' if len(times) > 1 else ''}{change} in term {last.term}",
            len(times),
            times[0],
            times[-1],
            is_minor=any(row.key == last.replaced and not row.reading.answered for row in state.rows),
        )
    elif state.leadership and all(seen.term < state.leadership[0] for seen in logged):
        yield from _counted_elections(state, work)


def _counted_elections(state: ClusterState, work: Sequence[OwnWork]) -> Iterator[Clue]:
    """A counter has no times. Its increase, and the start of its process, give the shortest known period."""
    periods = []
    for name, measures in _measured(state).items():
        started = _started(measures)
        # A process counts no election of the step that has started it, or of an earlier step.
        own = (step for step in work if name in step.members and step.began - MARGIN <= started <= step.ended)
        joined = min((step.ended for step in own), default=0.0)
        changes = {started: measures.leaders_seen - 1} if measures.leaders_seen else {}
        if measures.leaders_seen > measures.leader_changes > 0:
            changes.setdefault(max(started, state.wall_time - TREND_WINDOW), measures.leader_changes)
        for since, count in changes.items():
            planned = sum(step.ended > max(joined, since - MARGIN) for step in work)
            periods.append((state.wall_time - since, round(count) - planned))

    counts = sorted(periods)
    recent = [(seconds, count) for seconds, count in counts if seconds < RECENT_PERIOD and count > 0]
    # A log that lacks the election shows that it is probably old.
    undated = (
        [] if state.nodes else [(seconds, count) for seconds, count in counts if seconds >= RECENT_PERIOD]
    )
    seconds, count = max(recent or undated[:1], key=lambda period: period[1], default=(0.0, 0))
    if count > 0 and (leader := state.leader_row):
        yield Clue(
            ClueKind.ELECTION,
            (leader.name,),
            f"at some time in the last {duration(seconds)}; {leader.name} leads now",
            count,
            is_minor=not recent or not all(row.reading.answered for row in state.rows),
        )


def _measured(state: ClusterState) -> dict[str, Measures]:
    measured = {row.name: current_measures(state, row) for row, _ in state.answering}
    return {name: measures for name, measures in measured.items() if measures and measures.started}


def _started(measures: Measures) -> float:
    """Return the start of a member's process on our clock."""
    least, most = measures.clock or (0.0, 0.0)
    return (measures.started or 0.0) - sorted((0.0, least, most))[1]


def _unplanned(
    state: ClusterState, times: Iterable[float], work: Iterable[OwnWork], margin: float = MARGIN
) -> list[float]:
    """Return the recent times that no step explains. After its end, a step explains only an overdue one."""
    moments = sorted(times)
    planned: set[float] = set()
    for step in work:
        near = [moment for moment in moments if step.began - MARGIN <= moment <= step.ended + margin]
        planned.update(near[:1], (moment for moment in near if moment <= step.ended))
    return [
        moment for moment in moments if moment not in planned and state.wall_time - moment < RECENT_PERIOD
    ]
