"""Derives the timeline's events from the differences between two cluster states."""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import StrEnum

from etcdtui.model.cluster import NO_ANSWER, Activity, ClusterState, EndpointRow, Route, RunState, State
from etcdtui.model.state.availability import service_of
from etcdtui.model.state.quorum import cut_off, is_healthy_voter, quorum_status, views
from etcdtui.model.text import duration, natural_order, sanitize


class Severity(StrEnum):
    OK = "ok"
    WARNING = "warning"
    CRITICAL = "critical"
    ADVICE = "advice"
    """Only for findings: an optional improvement. It affects no exit code and no alert."""
    NOT_CHECKED = "not checked"
    """Only for findings: the check could not run."""


@dataclass(frozen=True, slots=True)
class Event:
    """One line of the timeline."""

    wall_time: float
    """Unix seconds."""
    kind: str
    """``down``, ``up``, ``leader``, ``member``, ``alarm``, ``quorum``, ``node``, ``action``, ``provider``,
    ``alert``."""
    severity: Severity
    text: str
    """Sanitized text; see `etcdtui.model.text.sanitize`."""
    member_id: int | None = None
    plan: str = ""
    """ID of the plan that the session was running, if any. Its last ``action`` event is its result."""
    routine_for: str = ""
    """The node, if this is a warning that a node gets whenever it is started or stopped."""


UNSHARED = "unshared"
"""The kind of the event for a plan that no node has taken into the team's history."""
_ROUTINE_KINDS = frozenset({"action", "node", "member", "up", "provider"})


def fold_plans(events: Sequence[Event]) -> list[tuple[Event, list[Event]]]:
    """Return the timeline's entries, oldest first: an event, and the events that are folded into it.

    A plan's routine events are folded into its result, or into its start while it runs. Problems, elections
    and the recovery of a member or connection that failed during the plan keep their own entries.
    """
    heads = {event.plan: event for event in events if event.plan and event.kind == "action"}
    folded: dict[str, list[Event]] = {plan: [] for plan in heads}
    failed = {(event.plan, event.member_id) for event in events if event.kind == "down"}
    disturbed = {e.plan for e in events if e.kind == "provider" and e.severity is not Severity.OK}
    entries = []
    for event in events:
        # A lost route is reported for several members at once, without an ID.
        recovers = event.kind == "up" and bool({(event.plan, event.member_id), (event.plan, None)} & failed)
        recovers |= event.kind == "provider" and event.plan in disturbed
        is_routine = event.severity is Severity.OK and event.kind in _ROUTINE_KINDS and not recovers
        if event is heads.get(event.plan):
            entries.append((event, folded[event.plan]))
        elif event.plan in heads and is_routine:
            folded[event.plan].append(event)
        else:
            entries.append((event, []))
    return entries


def _reachability(now: float, old: EndpointRow, new: EndpointRow) -> Event | None:
    name = sanitize(new.name)
    if new.activity is not None and not new.reading.answered:
        return None
    gone = new.member is None or (new.node is not None and new.node.run_state.has_ended)
    was_expected = old.activity is not None and not (old.activity is Activity.STOPPING and gone)
    if (old.reading.answered or was_expected) and not new.reading.answered:
        if new.routine_text:
            return Event(now, "down", Severity.WARNING, f"{name} is {new.routine_text}", new.member_id)
        reason = sanitize(new.reading.reason)
        return Event(now, "down", Severity.CRITICAL, f"{name} {new.state.value}: {reason}", new.member_id)
    if new.reading.answered and not old.reading.answered and old.reading.read_at is not None:
        after = ""
        if old.reading.answered_at is not None and new.reading.answered_at is not None:
            after = f" after {duration(new.reading.answered_at - old.reading.answered_at)}"
        return Event(now, "up", Severity.OK, f"{name} is up{after}: {new.state.value}", new.member_id)
    bad = (State.DOWN, State.NOT_PERMITTED)
    if old.state in bad and new.state in bad and old.state is not new.state:
        text = f"{name} {new.state.value}: {sanitize(new.reading.reason)}"
        return Event(now, "down", Severity.WARNING, text, new.member_id)
    return None


def _leader(now: float, old: ClusterState, new: ClusterState) -> Event | None:
    if new.leader_id == old.leader_id:
        return None
    if new.leader_id is None:
        text = f"(last leader: {sanitize(old.label(old.leader_id))}, term {old.raft_term or '?'})"
        if quorum_status(new).is_uncertain and not new.answers:
            return Event(now, "leader", Severity.WARNING, f"leader unknown {text}")
        return Event(now, "leader", Severity.CRITICAL, f"no leader {text}")
    text = f"{sanitize(new.label(new.leader_id))} leads in term {new.raft_term}"
    if old.leader_id is not None:
        text += f" (before: {sanitize(old.label(old.leader_id))} in term {old.raft_term})"
    return Event(now, "leader", Severity.OK, text, new.leader_id)


def _members(now: float, old: ClusterState, new: ClusterState) -> list[Event]:
    if not (old.members_known and new.members_known):
        return []
    before = {m.id: m for m in old.members}
    after = {m.id: m for m in new.members}
    if before.keys().isdisjoint(after):
        # This is another cluster, which `ReplacementDetector` reports.
        return []
    out = []
    for mid in after.keys() - before.keys():
        role = "learner" if after[mid].is_learner else "voter"
        name = f"{sanitize(after[mid].name)} ({mid:x})" if after[mid].name else f"{mid:x}"
        text = f"member {name} added as {role}"
        out.append(Event(now, "member", Severity.OK, text, mid))
    for mid in before.keys() - after.keys():
        text = f"member {sanitize(before[mid].label)} ({mid:x}) removed"
        planned = any(row.member_id == mid and row.activity for row in (*old.rows, *new.rows))
        out.append(
            Event(now, "member", Severity.OK if planned or new.as_planned else Severity.WARNING, text, mid)
        )
    for mid in before.keys() & after.keys():
        one = before[mid]
        two = after[mid]
        changes = []
        if one.is_learner and not two.is_learner:
            changes.append("promoted to voter")
        if one.name != two.name:
            changes.append("has started" if not one.name else f"is now called {sanitize(two.name)}")
        if one.peer_urls != two.peer_urls:
            changes.append(f"has peer addrs {sanitize(','.join(two.peer_urls))}")
        out += [Event(now, "member", Severity.OK, f"member {sanitize(two.label)} {c}", mid) for c in changes]
    return out


def _alarms(now: float, old: ClusterState, new: ClusterState) -> list[Event]:
    if new.alarms is None:
        return []
    before = set(old.alarms or ())
    after = set(new.alarms)
    out = []
    for alarms, severity, ending in (
        (after - before, Severity.CRITICAL, ""),
        (before - after, Severity.OK, " disarmed"),
    ):
        for alarm in sorted(alarms, key=lambda a: (natural_order(new.label(a.member_id)), a.kind)):
            text = f"alarm {alarm.kind} on {sanitize(new.label(alarm.member_id))}{ending}"
            out.append(Event(now, "alarm", severity, text, alarm.member_id))
    return out


def _nodes(now: float, old: ClusterState, new: ClusterState) -> list[Event]:
    before = {node.name: node.run_state for node in old.nodes}
    out = []
    for node in new.nodes:
        was = before.get(node.name, RunState.UNKNOWN)
        if was in (RunState.UNKNOWN, node.run_state) or node.run_state is RunState.UNKNOWN:
            continue
        bad = node.run_state in (RunState.FAILED, RunState.FROZEN)
        detail = f" ({sanitize(node.detail)})" if node.detail not in ("", node.run_state.value) else ""
        text = f"node {sanitize(node.name)} {node.run_state.phrase}{detail}"
        out.append(Event(now, "node", Severity.WARNING if bad else Severity.OK, text))
    return out


def _quorum(now: float, old: ClusterState, new: ClusterState) -> Event | None:
    before = quorum_status(old)
    after = quorum_status(new)
    service = service_of(new)
    same = (before.has_quorum, before.is_uncertain) == (after.has_quorum, after.is_uncertain)
    if not before.known or not after.known or (same and service.is_outage <= service_of(old).is_outage):
        return None
    if after.has_quorum:
        how = "confirmed" if before.is_uncertain else "restored"
        return Event(now, "quorum", Severity.OK, f"quorum {how}: {after.sentence()}")
    if after.is_uncertain:
        severity = Severity.CRITICAL if service.is_outage else Severity.WARNING
        return Event(now, "quorum", severity, f"quorum unknown: {after.sentence()}")
    return Event(now, "quorum", Severity.CRITICAL, f"quorum lost: {after.count_text()}")


def _partition(now: float, old: ClusterState, new: ClusterState) -> list[Event]:
    """Return events for the members that were cut off from the leader or follow it again."""
    before, after = ({row.key: row for row in cut_off(shot)} for shot in (old, new))
    out = []
    if lost := [sanitize(row.name) for key, row in after.items() if key not in before and not row.activity]:
        text = f"{', '.join(lost)} cut off from the leader: {sanitize(views(new))}"
        out.append(Event(now, "quorum", Severity.WARNING, text))
    for key in before.keys() - after.keys():
        if (row := new.row_by_key(key)) is not None and is_healthy_voter(new, row):
            text = f"{sanitize(row.name)} follows the leader again"
            out.append(Event(now, "quorum", Severity.OK, text, row.member_id))
    return out


def between(old: ClusterState, new: ClusterState, agreed: ClusterState | None = None) -> tuple[Event, ...]:
    """Return the events between two states of one cluster, with causes before their effects.

    Args:
        agreed: the state to compare leader and quorum with; `old` by default. Pass `new` to report no changes
            of leader or quorum.
    """
    now = new.wall_time
    events: list[Event] = list(_nodes(now, old, new))
    before = {row.key: row for row in old.rows} | {row.endpoint: row for row in old.rows if row.endpoint}
    activities = {(row.name, row.activity) for row in old.rows}
    for activity in Activity:
        # A new member has no name until its node exists.
        rows = (row for row in new.rows if row.activity is activity and row.node is not None)
        if begun := [sanitize(row.name) for row in rows if (row.name, activity) not in activities]:
            events.append(Event(now, "node", Severity.OK, f"{', '.join(begun)}: {activity} as planned"))
    alike: dict[str, list[str]] = {}
    for row in new.rows:
        was = before.get(row.key) or before.get(row.endpoint)
        if was is not None and was.reading.answered and row.state is State.UNKNOWN and not row.activity:
            alike.setdefault(sanitize(row.reading.reason), []).append(sanitize(row.name))
        elif was is not None and (event := _reachability(now, was, row)):
            events.append(event)
    # A lost route affects many endpoints, so report them in one event.
    events += [
        Event(now, "down", Severity.WARNING, f"{', '.join(names)} unknown: {reason}")
        for reason, names in alike.items()
    ]
    agreed = agreed or old
    events += [e for e in (_leader(now, agreed, new), _quorum(now, agreed, new)) if e is not None]
    events += _partition(now, agreed, new)
    return (*events, *_members(now, old, new), *_alarms(now, old, new))


def initial_event(state: ClusterState) -> Event | None:
    """Return the timeline's first event, which describes the initial state. None until it is settled."""
    if not state.rows or state.pending:
        return None
    out = [
        sanitize(r.name) for r in state.rows if not r.reading.answered and r.reading.route is not Route.HIDDEN
    ]
    if all(row.state in (State.DOWN, State.UNKNOWN) for row in state.rows):
        return Event(state.wall_time, "provider", Severity.CRITICAL, f"{NO_ANSWER}: {', '.join(out)}")
    if state.as_planned and state.activities:
        return Event(state.wall_time, "provider", Severity.OK, f"connected: {sanitize(state.activities)}")

    total = quorum_status(state)
    leader = state.leader_id
    summary = total.sentence()
    if leader:
        summary = f"{sanitize(state.label(leader))} leads in term {state.raft_term}; {summary}"
    elif not total.responding:
        summary = f"no leader; {summary}"

    missing = f"; not responding: {', '.join(out)}" if out else ""
    severity = Severity.WARNING if total.has_quorum else Severity.CRITICAL
    if not out or state.as_planned:
        severity = Severity.OK
    return Event(state.wall_time, "provider", severity, f"connected: {summary}{missing}")


REVISION_ROLLBACK_GRACE = 1.0
"""Seconds that a lower revision must persist, because a new leader may not have applied all entries yet."""


class ReplacementDetector:
    """Detects that another cluster, or the same cluster with older data, responds at the same addresses."""

    def __init__(self) -> None:
        self._cluster_id: int | None = None
        self._revision = 0
        self._behind_since: float | None = None

    def check(self, state: ClusterState) -> Event | None:
        """Return an event if the cluster was replaced or rolled back since the last call."""
        now = state.cluster_id
        if now is None or state.leader_id is None or not quorum_status(state).has_quorum:
            return None
        before = self._cluster_id
        last = self._revision
        revision = max(status.revision for status in state.answers)
        if before == now and revision < last:
            self._behind_since = self._behind_since or state.taken_at
            if state.taken_at - self._behind_since < REVISION_ROLLBACK_GRACE:
                return None
        self._cluster_id = now
        self._revision = revision
        self._behind_since = None
        if before is not None and before != now:
            text = f"another cluster responds at these addresses: ID {now:x}, previously {before:x}"
        elif before == now and revision < last:
            text = f"revision went back from {last} to {revision}: data was restored, or it is a new cluster"
        else:
            return None
        # A running restore or recovery does this on purpose.
        return Event(state.wall_time, "provider", Severity.OK if state.as_planned else Severity.WARNING, text)
