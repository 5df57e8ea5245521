"""Renders the cluster state as table cells and text lines."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import cache

from rich.cells import cell_len

from etcdtui.model.cluster import ACTIVITY_GLYPH, GLYPHS, ClusterState, EndpointRow, EndpointStatus, State
from etcdtui.model.releases.versions import minor_version
from etcdtui.model.state.availability import reason_of
from etcdtui.model.state.events import Severity
from etcdtui.model.state.quorum import (
    QuorumStatus,
    after_losing,
    is_healthy_voter,
    is_unknown,
    quorum_status,
)
from etcdtui.model.text import coarse_rtt, duration, plural, sanitize, si_bytes
from etcdtui.model.verdict import judge
from etcdtui.model.views.row_hint import row_hint
from etcdtui.model.views.sheets import state_style
from etcdtui.model.views.tables import (
    SHORT_TITLES,
    Column,
    Sheet,
    errors_text,
    not_in_use,
)
from etcdtui.ui.rendering.headline import INTERRUPTED, Headline, headline, outage_badge, shown_verdict
from etcdtui.ui.rendering.spans import (
    Line,
    Span,
    cut_clauses,
    fitted,
    joined,
    spread,
    width_of,
    without_middle,
    wrapped,
)

DOT = Span(" · ", "dim")
SIGN = {
    Severity.CRITICAL: ("✖", "bad"),
    Severity.WARNING: ("▲", "warn"),
    Severity.OK: ("✔", "ok"),
    Severity.ADVICE: ("i", "dim"),
    Severity.NOT_CHECKED: ("?", "dim"),
}
PLAIN_DETAILS = frozenset({"endpoint", "id", "version", "raft_term", "raft_index"})
"""Columns that the detail lines show as title and value if the table hides them."""
MIN_BACKLOG = 100
"""Fewer unapplied raft entries than this are normal under load, so the detail lines omit them."""
_VERBS = {INTERRUPTED: "resume", "snapshot-save": "save a snapshot", "settings-set": "change settings"}
"""Labels for the remedies whose ID does not read as a verb."""
SHORT_WIDTH = 7
"""Cells that a column with a short title reserves for growing values."""


@cache
def _with_short_title(column: Column) -> Column:
    return replace(column, title=SHORT_TITLES[column.key], width=min(column.width, SHORT_WIDTH))


def compact_columns(columns: Sequence[Column], sheet: Sheet, wanted: Sequence[str]) -> tuple[Column, ...]:
    """Shorten the titles. Leave out the age and the errors while they are empty, unless they are `wanted`."""
    texts = sheet.texts()
    empty = {key for key in ("age", "errors") if key not in wanted and set(texts[key]) <= {"", "-"}}

    compact = []
    for column in columns:
        if column.key in SHORT_TITLES:
            compact.append(_with_short_title(column))
        elif column.key not in empty:
            compact.append(column)
    return tuple(compact)


def _identity(state: ClusterState, width: int) -> Line:
    """Return the cluster's name and facts. The ID is left out first if they do not fit."""
    versions = sorted({sanitize(s.version) for s in state.answers})
    parts: list[Sequence[Span]] = [[Span(f" {sanitize(state.short_name, 24)} ", "badge")]]
    if versions:
        parts.append([Span("etcd " + " + ".join(versions), "warn" if len(versions) > 1 else "")])
    if state.leader_id is not None:
        name = sanitize(state.label(state.leader_id), 24)
        parts.append(
            [Span(f"{GLYPHS[State.LEADER]} leader {name}", "leader"), Span(f", term {state.raft_term}")]
        )
    elif state.answers:
        parts.append([Span("No leader", "dim" if state.as_planned else "bad")])
    if state.members_known:
        learners = sum(m.is_learner for m in state.members)
        extra = f", {plural(learners, 'learner')}" if learners else ""
        parts.append([Span(plural(len(state.members), "member") + extra)])
    first, *rest = parts
    cluster_id = [Span(f"{state.cluster_id:x}", "dim")] if state.cluster_id is not None else []
    choices = ([cluster_id, *rest], rest, rest[:-1])
    lines = [(*first, Span(" "), *joined(facts, DOT)) for facts in choices]
    return next((line for line in lines if width_of(line) <= width), lines[-1])


def _voter_markers(state: ClusterState, well: str = "ok") -> Line:
    """Return a status marker for each voter and learner.

    Args:
        well: the tone used for healthy voters.
    """
    markers = []
    for row in state.voters:
        if is_healthy_voter(state, row):
            markers.append(Span("● ", well))
        elif row.activity is not None:
            markers.append(Span(f"{ACTIVITY_GLYPH} ", "learner"))
        elif row.routine_text:
            markers.append(Span(f"{ACTIVITY_GLYPH} ", "warn"))
        elif is_unknown(row):
            markers.append(Span("? ", "warn"))
        else:
            # A hollow marker means that the voter responds but does not follow the current leader.
            markers.append(Span("○ ", "warn") if row.reading.answered else Span("✖ ", "bad"))
    markers += [Span("◐ ", "learner") for m in state.members if m.is_learner]
    return tuple(markers)


def _key_hint(key_of: Callable[[str], str], remedy: str = "", row: str = "") -> Line:
    """Return a remedy's key with its verb, or the health check's key if the remedy has none."""
    key = key_of(remedy)
    verb = "check"
    action = "app.health"
    if key != key_of(""):
        verb = _VERBS.get(remedy) or remedy.removesuffix("-node").replace("-", " ")
        action = "app.unfinished" if remedy == INTERRUPTED else f"app.perform('{remedy}','{row}')"
    return (DOT, Span(key, "key", action), Span(f": {verb}", "", action)) if key else ()


def is_connecting(state: ClusterState) -> bool:
    """Return whether the first answers that decide the quorum are still missing."""
    now = quorum_status(state)
    if state.pending and (not now.known or any(row.is_pending for row in state.voters)):
        return True
    has_result = state.provider_error or any(row.reading.read_at for row in state.rows)
    return (now.voters == 0 or not now.known) and not has_result


def _unknown_line(state: ClusterState, tail: Line, width: int, waited: str) -> Line:
    """Return a line that explains why the quorum status is unknown, or an empty line if it is known."""
    now = quorum_status(state)
    markers = _voter_markers(state)
    tone = "bad" if judge(state).service.is_critical else "warn"
    if now.confirmed:
        return ()
    if is_connecting(state):
        text = f"Connecting for {waited}" if waited else "Connecting"
        if state.pending or waited:
            text += f": waiting for {', '.join(state.pending) or 'the first answer'}"
        return fitted((*markers, Span(text, "dim")), width)
    if now.voters == 0 or not now.known:
        hint = next((r.reading.hint for r in state.rows if r.reading.hint), "")
        error = state.members_error if state.rows else state.provider_error
        why = f"Voters unknown: {sanitize(error) or 'no endpoint is responding'}"
        if hint and not state.answers:
            # Show only the hint. The row's detail lines show the error.
            denied = any(r.state is State.NOT_PERMITTED for r in state.rows)
            why = f"{'Not permitted' if denied else 'No answer'}: {sanitize(hint)}"
        line: Line = (*markers, Span(why, tone))
    elif now.is_uncertain:
        text = f" {now.count_text()} · quorum {now.quorum} · "
        text += f"status of {plural(now.unknown, 'voter')} unknown"
        line = (*markers, Span(" Quorum unknown ", "caution"), Span(text, tone))
    else:
        return ()
    return (*fitted(line, width - width_of(tail)), *tail)


def _tolerance(now: QuorumStatus) -> tuple[Line, ...]:
    """Return the voter health and failure tolerance in several variants, from longest to shortest."""
    if now.confirmed:
        confirmed = Span("Quorum confirmed", "strong")
        reachable = f"{now.healthy} of {now.voters} voters reachable" if now.known else "behind a gRPC proxy"
        return (confirmed, Span(f" by a read · {reachable}")), (confirmed,), ()
    healthy = now.count_text()
    quorum = f" · quorum {now.quorum}"
    if not now.has_quorum:
        return (Span(healthy + quorum, "bad"),), (Span(healthy, "bad"),), ()
    if now.failure_tolerance:
        left = Span(f"failure tolerance: {now.failure_tolerance}", "ok")
    else:
        left = Span(" Failure tolerance: 0 ", "caution")
    return (
        (Span(f"{healthy}{quorum} · ", "strong"), left),
        (Span(f"{healthy} · ", "strong"), left),
        (Span(healthy, "strong"),),
        (),
    )


MIN_PROBLEM_WIDTH = 34
"""Width in cells that is reserved for the problem text before less urgent details are added."""


def _problem_line(state: ClusterState, worst: Headline, tail: Line, width: int) -> Line:
    """Return the most severe problem with the key that fixes it, plus other details if they fit."""
    now = quorum_status(state)
    rejected = worst.severity is Severity.CRITICAL and not worst.healthy
    lead: Line = _voter_markers(state, "warn" if rejected else "ok")
    if badge := outage_badge(state):
        lead += (Span(f" {badge} ", "alert"), Span(" "))
    glyph, tone = SIGN[worst.severity]
    text = f"{glyph} {worst.text}" if worst.healthy else worst.text
    room = width - width_of(lead) - width_of(tail)
    # The markers show the voters too, so their count gives way to the message.
    counts = (line for line in _tolerance(now) if width_of(line) + 3 + cell_len(text) <= room)
    if worst.healthy and (status := next(counts, ())):
        lead += (*status, DOT)
        room -= width_of(status) + 3
    alarms = [f"{sanitize(a.kind)} {sanitize(state.label(a.member_id), 12)}" for a in state.alarms or ()]
    facts: list[Line] = [(Span(f" ⚠ Alarm {alarm} ", "alert"),) for alarm in alarms if rejected]
    facts += [line for line in _tolerance(now) if now.has_quorum and not worst.healthy]
    needed = min(cell_len(text), MIN_PROBLEM_WIDTH)
    fact: Line = next((f for f in facts if needed + width_of(f) + 3 <= room), ())
    text = cut_clauses(text, room - (width_of(fact) + 3 if fact else 0))
    return (*lead, Span(text, tone), *tail, *((DOT, *fact) if fact else ()))


def _planned_line(state: ClusterState) -> Line:
    """Return the header's line for a cluster whose members a plan is stopping, starting or adding."""
    now = quorum_status(state)
    serves = f"{now.healthy} of {now.voters} voters healthy" if now.has_quorum else "no writes meanwhile"
    waits_for = "electing a leader" if state.rows else "waiting for the first member"
    activities = Span(sanitize(state.activities) or waits_for, "learner")
    return (*_voter_markers(state), activities, DOT, Span(serves, "strong"))


def _problems(state: ClusterState) -> Line:
    spans: list[Span] = []
    if state.alarms is None and state.answers:
        spans.append(Span("Alarms unknown ", "warn"))
    if state.provider_error:
        spans.append(Span(f"nodes: {sanitize(state.provider_error)} ", "warn"))
    elif state.members_error and state.members_known:
        spans.append(Span("Member list outdated ", "warn"))
    return tuple(spans)


def header_lines(
    state: ClusterState,
    read_only: bool,
    width: int,
    outdated: float = 0,
    key_of: Callable[[str], str] = str,
    past: str = "",
    tour: Line | None = None,
    interrupted: str = "",
    waited: str = "",
) -> tuple[Line, Line]:
    """Return the two header lines: the cluster identity, and the quorum status with any problems.

    Args:
        outdated: age of the state in seconds if the next one is overdue, else 0.
        key_of: maps an action ID to its key, falling back to the key of the health check.
        past: label of the displayed point in time, or empty for the live view.
        tour: suggestions shown while the demo cluster is healthy. None for other clusters.
        interrupted: see `headline`.
        waited: how long the console has been connecting; empty at first.
    """
    badges = [Span(past, "alert") if past else Span(f" {state.refresh:g}s ", "dim")]
    if outdated:
        badges.insert(0, Span(f" Not updated for {duration(outdated)} ", "alert"))
    if read_only:
        badges.insert(0, Span(" Read-only ", "badge"))
    if state.paused:
        badges[-1:] = [Span(" "), Span(" Paused ", "caution")]
    first = spread(_identity(state, width - width_of(badges) - 1), badges, width)
    if (worst := headline(state, interrupted)) is not None:
        hint = _key_hint(key_of, worst.remedy, worst.row)
        return first, (Span(" "), *_problem_line(state, worst, hint, width - 1))
    if state.as_planned and (state.activities or not quorum_status(state).has_quorum):
        return first, fitted((Span(" "), *_planned_line(state)), width)
    if unknown := _unknown_line(state, _key_hint(key_of), width - 1, waited):
        return first, (Span(" "), *unknown)
    markers = _voter_markers(state)
    longest, *shorter, _ = ((Span(" "), *markers, *line) for line in _tolerance(quorum_status(state)))
    if tour:
        return first, fitted((Span(" "), *markers, *_tolerance(quorum_status(state))[-2], DOT, *tour), width)
    used = width_of(longest)
    if problems := _problems(state):
        room = max(width - used - 1, width * 3 // 5)
        problems = tuple(span._replace(text=without_middle(span.text, room)) for span in problems)
        fitting = (line for line in (longest, *shorter) if width_of(line) + width_of(problems) < width)
        return first, spread(next(fitting, shorter[-1]), problems, width)
    # The provider's note is shown only if it does not shorten the quorum status.
    notes = (Span(f"{text} ", "dim") for text in _notes(sanitize(state.provider_note, 60)))
    note = next(((note,) for note in notes if used + width_of((note,)) < width), ())
    return first, spread(longest, note, width)


def _notes(text: str) -> Iterator[str]:
    """Yield a provider's note, then shorter versions of it."""
    if text:
        yield text
    name, _, rest = text.partition(" ")
    if "/" in name and rest:
        yield rest
        yield rest.partition(",")[0]


def _loss(state: ClusterState, row: EndpointRow) -> Span:
    if row.activity is not None:
        return Span(f"{sanitize(row.name, 40)} is {row.activity_text} as planned", "learner")
    text = sanitize(row_hint(state, shown_verdict(state), row))
    if not row.is_voter or not quorum_status(state).known:
        return Span(text)
    if not after_losing(state, [row]).has_quorum:
        is_lone_voter = len(state.voters) == 1 and is_healthy_voter(state, row)
        return Span(text, "warn" if is_lone_voter else "bad")
    return Span(text, "ok" if is_healthy_voter(state, row) else "warn")


def _condition(state: ClusterState, row: EndpointRow) -> Line:
    reading = row.reading
    sign = row.state_text
    style = state_style(row)
    if row.activity is not None or row.routine_text:
        return (Span(sign, style),)
    if reading.answered:
        errors = errors_text(state, row)
        error_span = Span(f"errors: {errors}", "bad") if errors else Span("no errors", "dim")
        return joined(
            [[Span(sign, style)], [Span(f"RTT {coarse_rtt(reading.shown_rtt)}")], [error_span]], DOT
        )
    if reading.answered_at is not None:
        sign += f" {duration(state.taken_at - reading.answered_at)}"
    reason = sanitize(reason_of(state, row))
    return joined([[Span(sign, style)], [Span(reason)]], DOT)


def _node(row: EndpointRow) -> list[Sequence[Span]]:
    node = row.node
    if node is None:
        return [[Span("Node not managed by this profile", "dim")]]
    bad = node.run_state.cannot_answer and row.activity is None
    parts: list[Sequence[Span]] = [
        [Span(f"node {sanitize(node.name)} "), Span(node.run_state.value, "warn" if bad else "")]
    ]
    detail = sanitize(node.detail)
    if node.pid is not None and not detail:
        parts.append([Span(f"pid {node.pid}")])
    if detail not in ("", node.run_state.value):
        parts.append([Span(detail)])
    return parts


def _storage(status: EndpointStatus) -> Iterator[str]:
    """Describe the database, and any apply backlog or version change."""
    quota = f" of {si_bytes(status.db_size_quota)}" if status.db_size_quota else ""
    unused = not_in_use(status) or 0
    yield f"db {si_bytes(status.db_size)}{quota}" + (f", {unused}% reclaimable" if unused > 0 else "")
    if status.downgrade_enabled:
        yield f"downgrade to {sanitize(status.downgrade_target_version or '?')} enabled"
    if status.storage_version and minor_version(status.storage_version) != minor_version(status.version):
        yield f"storage version {sanitize(status.storage_version)}"
    if (
        status.raft_applied_index
        and (backlog := status.raft_index - status.raft_applied_index) >= MIN_BACKLOG
    ):
        yield f"{backlog} entries not applied yet"


def detail_lines(
    state: ClusterState, row: EndpointRow | None, hidden: Sequence[Column], width: int, height: int
) -> list[Line]:
    """Return the detail lines for the selected row: failure impact, state, node and hidden columns."""
    if row is None:
        return [(Span(" No row selected", "dim"),)]
    status = row.reading.answer
    rest = [[Span(text)] for text in _storage(status)] if status else []
    for column in hidden:
        text = column.text(state, row)
        if column.key in PLAIN_DETAILS and text not in ("", "-"):
            rest.append([Span(f"{column.title} ", "dim"), Span(text)])
    known = (
        row.member is not None
        or row.reading.status is not None
        or (row.node and judge(state).service.is_outage)
    )
    first: Line = (_loss(state, row),) if known else (Span(sanitize(row.name, 40), "strong"),)
    room = width - 4
    lines = [*wrapped(first, room), *wrapped(_condition(state, row), room)]
    lines += _packed([*_node(row), *rest], room, height - len(lines))
    if len(lines) > height:
        lines[height - 1 :] = [fitted((*lines[height - 1], Span(" "), *lines[height]), room)]
    return [(Span("   " if number else " ▸ ", "title"), *line) for number, line in enumerate(lines)]


def _packed(fields: Sequence[Sequence[Span]], width: int, height: int) -> list[Line]:
    """Fill up to `height` lines with whole fields. Fields that do not fit are left to the details panel."""
    lines: list[Line] = []
    for field in fields:
        if lines and width_of((*lines[-1], DOT, *field)) <= width:
            lines[-1] += (DOT, *field)
        elif len(lines) < height:
            lines += wrapped(field, width)
    return lines
