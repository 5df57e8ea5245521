"""Judges what applications see: the errors, latency and cost of each gRPC method, and what clients hold.

Each check takes the shortest period of `Measures.traffic` that has enough evidence, and names that period.
The shortest period of all says whether the problem still goes on.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.findings import grpc_causes
from etcdtui.model.findings.base import names, run, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.rules import Trait, has_trait
from etcdtui.model.health import Finding, Remedy, Step
from etcdtui.model.monitoring.grpc_api import CallOutcome, codes_for, method_of
from etcdtui.model.monitoring.measures import RATE_WINDOW, TREND_WINDOW, Measures
from etcdtui.model.monitoring.traffic import DATA_METHODS, SERVER_FAILURES, Held, Traffic
from etcdtui.model.releases.versions import parse_version
from etcdtui.model.state.events import Severity
from etcdtui.model.text import duration, sanitize, si_bytes
from etcdtui.suggestions import Command

MIN_CALLS, MIN_RECENT_CALLS = 20, 3
"""The calls that a finding needs as evidence, and the recent calls that show that the problem goes on."""
MIN_REFUSED_WRITES = 5
"""Replaces `MIN_CALLS` for writes that fail with `_MISTAKES`. Health checks and logins do not write."""
FAILED_SHARE = 0.05
REFUSED_SHARE = 0.2
MIN_MISTAKE_RATE = 0.5
"""Calls per second from which `_MISTAKES` are reported, however many other calls succeed."""
SLOW_RETRY = 6.0
"""Seconds in which a client that retries every 5 s is seen."""
MIN_RETRY_RATE = 1 / 20
"""Calls per second of such a client, if it takes three members in turn."""
EXPECTED_IF_ONGOING = 5
"""A problem is over if this many errors were to be expected in a period that had none."""
RECENT = TREND_WINDOW - 2 * RATE_WINDOW
"""Errors are over after so many seconds without one. The longest period of a console is a little longer."""
SLOW_LATENCY = 1.0
MIN_QUEUE = 50
LOGIN_RATE = 2.0
LOGIN_QUEUE = 8
READ_RATE = 5e6
LARGE_READ = 1e6
MIN_READ_BYTES = 3e7
EVENT_RATE = 20_000
MIN_GROWING = 1000
MIN_GROWTH = 10
MANY_HELD = 20_000

_MISTAKES = codes_for(CallOutcome.MISTAKE)
_LASTING = codes_for(CallOutcome.MISTAKE, CallOutcome.EXPIRED)
"""The codes of refusals that stay until an operator acts. Others pass with an election or a compaction."""
_READ_CLIENT_LOG = "read etcd's exact error in the log of the application"
_LEAKS = {
    Held.WATCHERS: "cancel each watch that it no longer needs, or watch a prefix instead of each key",
    Held.STREAMS: "close each watch or keep-alive stream that it no longer needs",
    Held.LEASES: "reuse one lease, or revoke the leases that it no longer needs",
    Held.CONNECTIONS: "share one etcd client, or close the clients that it creates",
}


@dataclass(frozen=True)
class Errors:
    """The calls of one method that a member has answered with one code."""

    method: str
    code: str
    periods: Sequence[Traffic]
    """`Measures.traffic` without etcdtui's own calls."""
    size: float = 0.0
    """The most bytes that each of the calls can have had."""
    facts: grpc_causes.MemberFacts = field(default_factory=grpc_causes.MemberFacts)

    def count(self, period: Traffic) -> int:
        return period.calls(self.method).codes.get(self.code, 0)

    @property
    def reasons(self) -> list[grpc_causes.Reason]:
        return grpc_causes.possible_reasons(self.method, self.code, self.facts)

    @property
    def passes(self) -> bool:
        """Whether only elections, load or an alarm cause such errors."""
        return bool(self.reasons) and all(reason.passes for reason in self.reasons)

    @property
    def may_last(self) -> bool:
        """Whether the errors may be those of a client that fails until an operator acts."""
        return not self.passes and self.code not in method_of(self.method).harmless

    @property
    def quiet(self) -> Traffic | None:
        """The longest period without such an error."""
        return next((period for period in reversed(self.periods) if not self.count(period)), None)

    def excuse(self, period: Traffic) -> grpc_causes.Excuse | None:
        return grpc_causes.excuse_for(self.method, self.code, period, self.facts)


@dataclass(frozen=True)
class _Member:
    state: ClusterState
    row: EndpointRow
    stats: Measures

    @property
    def recent(self) -> Traffic:
        return self.stats.traffic[0]

    def evidence(self, is_enough: Callable[[Traffic], object]) -> Traffic | None:
        return next(filter(is_enough, self.stats.traffic), None)

    def during(self, period: Traffic) -> str:
        length = duration(max(1.0, period.seconds))
        is_total = period.seconds >= self.stats.traffic[-1].seconds
        return f"since its start {length} ago" if is_total else f"in the last {length}"

    def setting(self, name: str, default: int) -> int:
        settings = self.state.facts.settings.get(self.row.name) if self.state.facts else None
        return (
            int(settings.get(name))
            if settings and settings.get(name).isdecimal() and int(settings.get(name))
            else default
        )

    def facts(self, size: float) -> grpc_causes.MemberFacts:
        """Return the facts about failed calls that had at most `size` bytes each."""
        status = self.row.reading.status
        limit = self.setting("max-request-bytes", grpc_causes.DEFAULT_REQUEST_BYTES)
        return grpc_causes.MemberFacts(
            version=parse_version(status.version) if status else None,
            may_have_users=self.stats.has_users,
            may_be_learner=not self.row.is_voter,
            may_be_large=size > limit * 0.9,
            max_request_bytes=limit,
            max_txn_ops=self.setting("max-txn-ops", grpc_causes.DEFAULT_TXN_OPS),
        )

    def errors(self) -> Iterator[Errors]:
        """Yield each method and code with which the member has answered other clients than etcdtui."""
        periods = [period.of_others() for period in self.stats.traffic]
        for total in periods[-1:]:
            for method in sorted(total.methods):
                for code in total.errors(method):
                    errors = Errors(method, code, periods)
                    size = min(period.received / n for period in periods if (n := errors.count(period)))
                    yield replace(errors, size=size, facts=self.facts(size))

    def report(
        self, code: Code, subject: str, text: str, cause: str, manual: Step, *remedies: Remedy
    ) -> Finding:
        """Return a warning. A load that keeps the member from responding is critical, and explains that."""
        finding = warning(
            code, f"{names([self.row])} {text}", *remedies,
            about=[self.row], cause=cause, manual=manual, terms=[subject],
        )  # fmt: skip
        is_cause = self.row.reading.is_slow and code.check == "request load"
        return replace(finding, severity=Severity.CRITICAL, row=self.row.key) if is_cause else finding


def judge_requests(state: ClusterState, row: EndpointRow, stats: Measures) -> Iterator[Finding]:
    """Judge one member. Yields nothing before the second scrape."""
    if len(stats.traffic) < 2:
        return
    member = _Member(state, row, stats)
    for errors in member.errors():
        yield from _errors(member, errors)
    # The load may keep etcdtui from logging in. Commits then show that the member has a leader.
    has_leader = row.reading.answer.leader if row.reading.answer else stats.proposals
    if row.reading.is_slow or has_leader:
        # Without a leader, all requests wait.
        load = [*_logins(member), *_large_reads(member), *_fan_out(member)]
        yield from load
        for finding in _slow_methods(member):
            yield finding.caused_by(load[0].check) if load else finding
    yield from _held(member)


def merge_members(findings: Iterable[Finding]) -> Iterator[Finding]:
    """Make one finding of a problem with clients that several members have."""
    groups: dict[object, list[Finding]] = {}
    for finding in findings:
        is_shared = finding.terms and not finding.row and has_trait(finding, Trait.OF_CLIENTS)
        groups.setdefault((finding.code, finding.terms) if is_shared else finding, []).append(finding)
    for group in groups.values():
        first, *others = sorted(dict.fromkeys(group), key=lambda finding: bool(finding.verify))
        more = tuple(name for other in others for name in other.members)
        message = first.message + (f"; likewise {sanitize(', '.join(more), 200)}" if more else "")
        details = (*first.details, *(other.message for other in others))
        yield replace(first, message=message, members=(*first.members, *more), details=details)


def errors_of(state: ClusterState, row: EndpointRow) -> list[Errors]:
    stats = state.measures.get(row.endpoint)
    return list(_Member(state, row, stats).errors()) if stats else []


def needs_longer_watch(state: ClusterState) -> bool:
    """Return whether a member has refused several calls, and may soon show that this goes on."""

    def is_undecided(member: _Member, errors: Errors) -> bool:
        recent, total = errors.periods[0], errors.periods[-1]
        seen = errors.count(recent)
        is_suspect = errors.may_last and seen < 2 and errors.count(total) - seen >= MIN_RECENT_CALLS
        is_early = (errors.quiet or recent).seconds < SLOW_RETRY * (seen + 1)
        return is_suspect and is_early and not any(_errors(member, errors))

    measured = ((row, state.measures.get(row.endpoint)) for row in state.rows)
    members = [_Member(state, row, stats) for row, stats in measured if stats and len(stats.traffic) > 1]
    return any(is_undecided(member, errors) for member in members for errors in member.errors())


def _frequent(errors: Errors) -> Traffic | None:
    """Return the shortest period with many errors, if they may go on."""
    method, code, failed = errors.method, errors.code, errors.count
    is_write = method in ("Put", "Txn", "DeleteRange")
    needed = MIN_REFUSED_WRITES if code in _MISTAKES and is_write else MIN_CALLS
    share = FAILED_SHARE if code in SERVER_FAILURES else REFUSED_SHARE

    def is_enough(period: Traffic) -> bool:
        is_steady = code in _MISTAKES and period.rate(failed(period)) >= MIN_MISTAKE_RATE
        is_frequent = is_steady or failed(period) >= share * period.calls(method).count
        return failed(period) >= needed and is_frequent and not errors.excuse(period)

    goes_on = code in _LASTING or failed(errors.periods[0]) >= MIN_RECENT_CALLS
    return next(filter(is_enough, errors.periods), None) if goes_on else None


def _repeated(errors: Errors) -> Traffic | None:
    """Return the shortest period that shows a client being refused again, however many calls succeed."""
    *periods, total = errors.periods
    for period in periods if errors.may_last and errors.count(periods[0]) else ():
        count = errors.count(period)
        is_steady = count > 1 and period.rate(count) >= MIN_RETRY_RATE
        if is_steady and errors.count(total) - count >= MIN_RECENT_CALLS and not errors.excuse(period):
            return period
    return None


def _errors(member: _Member, errors: Errors) -> Iterator[Finding]:
    method, code, quiet = errors.method, errors.code, errors.quiet
    period = _frequent(errors) or _repeated(errors)
    if period is None or code in method_of(method).harmless:
        return
    count = errors.count(period)
    calls = period.calls(method).count
    is_refusal = code not in codes_for(CallOutcome.FAILURE, CallOutcome.ABANDONED)
    text = f"{'refused' if is_refusal else 'failed'} {count:,} of {calls:,} {sanitize(method, 30)} calls"
    text += f" {member.during(period)} ({sanitize(code, 30)})"
    if quiet is not None:
        expected = max(period.rate(count) * quiet.seconds, count / calls * quiet.calls(method).count)
        if expected >= EXPECTED_IF_ONGOING or quiet.seconds >= RECENT:
            return
        text += f", but none {member.during(quiet)}"
    kind = Code.REQUESTS_REFUSED if is_refusal else Code.REQUESTS_FAILING
    facts, size, reasons = errors.facts, errors.size, errors.reasons
    if method in ("Lock", "Campaign"):
        # A standby that stops waiting has been excused.
        reasons = [reason for reason in reasons if reason is not grpc_causes.GAVE_UP]
    finding = _with_reasons(member.report(kind, f"{method} {code}", text, "", ""), reasons, facts)
    if grpc_causes.TOO_LARGE in reasons and size < 2 * (facts.max_request_bytes + grpc_causes.GRPC_OVERHEAD):
        finding = _too_large(finding, facts, size)
    if quiet is not None:
        watch = Command("diagnose", flags=("--watch=1m",))
        finding = replace(finding.offering(), verify=run("watch for new errors with", watch))
    yield finding


def _with_reasons(
    finding: Finding, reasons: Sequence[grpc_causes.Reason], facts: grpc_causes.MemberFacts
) -> Finding:
    """With several reasons, each step names the error to which it applies."""
    if len(reasons) == 1:
        return replace(finding, cause=reasons[0].cause(facts), manual=(reasons[0].fix(facts),))

    causes = " ".join(reason.cause(facts) for reason in reasons)
    return replace(
        finding,
        cause=f"Possible causes: {causes}" if reasons else "",
        manual=tuple(reason.conditional_fix(facts) for reason in reasons),
        verify=_READ_CLIENT_LOG,
    )


def _too_large(finding: Finding, facts: grpc_causes.MemberFacts, size: float) -> Finding:
    reason = grpc_causes.TOO_LARGE
    remedy = Remedy("settings-set", options=(("settings", grpc_causes.higher_request_limit(facts)),))
    remedies = [remedy] if facts.max_request_bytes < grpc_causes.MAX_REQUEST_BYTES else []
    return replace(
        finding.offering(*remedies),
        code=Code.REQUESTS_TOO_LARGE,
        message=f"{finding.message}: they are too large",
        cause=f"{reason.cause(facts)} A higher limit lets them through, but large writes delay all others.",
        manual=(reason.fix(facts),),
        proof=f"it received {si_bytes(round(size))} for each refused call",
        verify="",
    )


def _cpu(period: Traffic) -> str:
    return f"{period.rate(period.cpu) * 100:.0f} % of a CPU"


def _logins(member: _Member) -> Iterator[Finding]:
    def logins(period: Traffic) -> int:
        return period.calls("Authenticate").codes.get("OK", 0)

    waiting = member.recent.calls("Authenticate").open
    rate = LOGIN_RATE if waiting < LOGIN_QUEUE else 0
    period = member.evidence(
        lambda period: logins(period) >= MIN_CALLS and period.rate(logins(period)) >= rate
    )
    # Each diagnosis logs in once itself.
    if period is not None and logins(member.recent) + waiting > MIN_RECENT_CALLS:
        others = sum(period.calls(method).count for method in DATA_METHODS - {"Authenticate"})
        text = f"checked {logins(period):,} logins for {others:,} other requests {member.during(period)}"
        text += f", and used {_cpu(period)}"
        if waiting > 1:
            text += f"; {waiting:,} more are waiting"
        yield member.report(
            Code.FREQUENT_LOGINS,
            "Authenticate",
            text,
            "Each login hashes the password with bcrypt, which takes about 0.1 s of CPU time and delays all "
            "other requests. A restart does not help.",
            "make the client log in once and reuse its connection and token, or use a client certificate",
        )


def _large_reads(member: _Member) -> Iterator[Finding]:
    def is_enough(period: Traffic) -> bool:
        reads = period.calls("Range").count
        # etcd has one counter for the bytes of all methods.
        is_range = (
            period.methods.keys().isdisjoint(("Snapshot", "RangeStream")) and period.events < 10 * reads
        )
        is_much = period.sent >= max(MIN_READ_BYTES, READ_RATE * period.seconds, LARGE_READ * reads)
        return reads >= MIN_RECENT_CALLS and is_range and is_much

    period, recent = member.evidence(is_enough), member.recent
    if period is not None and (recent.sent >= LARGE_READ or recent.calls("Range").open > 1):
        reads = period.calls("Range").count
        yield member.report(
            Code.LARGE_READS,
            "Range",
            f"sent {si_bytes(round(period.sent))} for {reads:,} Range calls {member.during(period)}, "
            f"and used {_cpu(period)}",
            "A client reads large ranges again and again. etcd builds each response in memory.",
            run(
                "make the client watch the keys or read them in pages. To find its keys, run",
                Command("diagnose", flags=("--clients",)),
            ),
        )


def _fan_out(member: _Member) -> Iterator[Finding]:
    recent = member.recent
    watchers = member.stats.watchers or 0
    if recent.events >= EVENT_RATE * max(1.0, recent.seconds) and watchers >= 100:
        yield member.report(
            Code.WATCH_FAN_OUT,
            "Watch",
            f"sent {recent.events:,.0f} events to {watchers:,.0f} watchers {member.during(recent)}, "
            f"and used {_cpu(recent)}",
            "Each write is sent to many watchers.",
            "let the clients share their watches or watch narrower prefixes, or write less often",
        )


def _slow_methods(member: _Member) -> Iterator[Finding]:
    recent = member.recent
    for method in sorted(DATA_METHODS - {"Compact"} & recent.methods.keys()):
        calls = recent.calls(method)

        def is_slow(period: Traffic, method: str = method) -> bool:
            return (
                period.calls(method).timed >= MIN_CALLS
                and (period.calls(method).latency or 0) >= SLOW_LATENCY
            )

        if (calls.latency or 0) >= SLOW_LATENCY and (period := member.evidence(is_slow)):
            method_calls = period.calls(method)
            text = (
                f"took {method_calls.latency:.1f} s for each of {method_calls.timed:,} {method} calls "
                f"{member.during(period)}"
            )
        elif calls.open >= max(MIN_QUEUE, recent.rate(calls.count) * SLOW_LATENCY):
            # A call waits for as long as the member needs for the calls before it.
            text = f"has {calls.open:,} {method} calls waiting, and finished {calls.count:,}"
            text += f" {member.during(recent)}"
        else:
            continue
        manual = run("reduce the load. To find the clients, run", Command("diagnose", flags=("--clients",)))
        yield member.report(Code.SLOW_METHOD, method, f"{text}, using {_cpu(recent)}", "", manual)


def _held(member: _Member) -> Iterator[Finding]:
    *periods, total = member.stats.traffic
    memory = f"; it uses {si_bytes(round(member.stats.memory))} of memory" if member.stats.memory else ""
    for kind, count in total.held.items():
        text = f"holds {count:,} {kind}"
        if count >= MIN_GROWING and _keeps_growing(periods, kind, count):
            code = Code.HELD_GROWING
            cause = f"A client probably leaks {kind}. A restart of etcd does not help."
            text += f", {periods[0].held[kind]:,} more {member.during(periods[0])}"
        elif count >= MANY_HELD:
            code = Code.HELD_MANY
            cause = f"So many {kind} cost memory and CPU time. A client may leak them."
        else:
            continue
        manual = f"stop or restart the client, and make it {_LEAKS[kind]}"
        yield member.report(code, kind, text + memory, cause, manual)


def _keeps_growing(periods: Sequence[Traffic], kind: Held, count: int) -> bool:
    """Return whether the number grows fast enough to double within an hour, and has not been higher."""
    growth = [period.held.get(kind, 0) for period in periods]
    is_fast = growth[0] >= MIN_GROWTH and periods[0].rate(growth[0]) * 3600 >= count
    return is_fast and min(growth) > 0
