"""A fake session that shows snapshots built by the test. It proves nothing about polling or changing etcd."""

import threading
import time
from collections import deque
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from etcdtui.config.profiles import Snapshots
from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import (
    Alarm,
    ClusterState,
    EndpointRow,
    EndpointStatus,
    Member,
    Node,
    Reading,
    RunState,
    State,
)
from etcdtui.model.health import EndpointHealth, Finding, HealthReport
from etcdtui.model.state.events import Event, Severity
from etcdtui.ops.arguments.cluster import Wait
from etcdtui.ops.engine.action import Action, Field, Kind, Prompt, Request, Scope, as_notes, prompts
from etcdtui.ops.engine.answers import Answer, Lift, Pass, Refusal
from etcdtui.ops.engine.consent import NO_CONSENT, Consent
from etcdtui.ops.engine.plan import Outcome, Plan, Result, Step
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ops.engine.records.store import StepState, StepStatus, StoredPlan
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.ops.engine.running.progress import Progress, StepPhase
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.providers.parts.reading import Logs
from etcdtui.providers.process_identity import ProcessIdentity
from etcdtui.runtime.fleet import NoCluster
from etcdtui.runtime.monitoring.history import History
from etcdtui.runtime.session import Session
from etcdtui.runtime.team_history import TeamHistory
from etcdtui.tasks import Tasks
from tests.ops.stored_args import step_args
from tests.support.timeouts import scaled_timeout

CLUSTER = 0xCDF818194E3A8C32
IDS = (0x8211F1D0F64F3269, 0x91BC3C398FB3C146, 0xFD422379FDA50E48, 0xA8266ECF031671F3, 0x6E3BD23AE5F1EAE0)
NOW = 1_700_000_000.0


@dataclass
class Ep:
    """One endpoint of a fake cluster."""

    name: str
    state: State = State.FOLLOWER
    learner: bool = False
    reason: str = ""
    run: RunState = RunState.RUNNING
    index: int = 1842
    version: str = "3.5.36"
    errors: tuple[str, ...] = ()
    term: int = 4
    leaderless: bool = False
    size: int = 20480
    seen: bool = True
    applied: int | None = None


def snapshot(eps: Sequence[Ep], *, known: bool = True, name: str = "demo", **fields: Any) -> ClusterState:
    """Build a cluster snapshot from these endpoints."""
    leader = next((IDS[i] for i, e in enumerate(eps) if e.state is State.LEADER), 0)
    rows = []
    for i, ep in enumerate(eps):
        status = EndpointStatus(
            CLUSTER, IDS[i], 900, ep.term, ep.version, ep.size, 0 if ep.leaderless else leader, ep.index,
            ep.index if ep.applied is None else ep.applied, ep.errors, 16384, ep.learner,
        )  # fmt: skip
        answered = ep.state in (State.LEADER, State.FOLLOWER, State.LEARNER)
        url = f"http://127.0.0.1:{12379 + i * 2}"
        if answered:
            reading = Reading(None, status, "", 0.0021, 100.0, 100.0)
        else:
            reading = Reading(ep.state, status if ep.seen else None, ep.reason, None, 100.0,
                              86.0 if ep.seen else None)  # fmt: skip
        member = Member(IDS[i], ep.name, (f"http://127.0.0.1:{12380 + i * 2}",), (url,), ep.learner)
        pid = 4711 + i if ep.run is RunState.RUNNING else None
        detail = f"pid {pid}" if pid else "exited: killed by SIGKILL"
        node = Node(
            ep.name, ep.run, detail, pid, ep.name, member.peer_urls, (url,), f"/var/lib/etcd/{ep.name}"
        )
        rows.append(EndpointRow(url, reading, member if known else None, node))
    members = tuple(r.member for r in rows if r.member) if known else ()
    values: dict[str, Any] = {"alarms": (), "taken_at": 100.2, "wall_time": NOW}
    return ClusterState(name, tuple(rows), members, known, **{**values, **fields})


REFUSED = "connection refused: nothing listens on 127.0.0.1:12379"


def healthy(n: int = 3, **fields: Any) -> ClusterState:
    """Return a healthy cluster with n1 as the leader."""
    return snapshot([Ep(f"n{i + 1}", State.LEADER if i == 0 else State.FOLLOWER) for i in range(n)], **fields)


def leader_killed() -> ClusterState:
    dead = Ep("n1", State.DOWN, reason=REFUSED, run=RunState.FAILED)
    return snapshot([dead, Ep("n2", State.LEADER, term=5), Ep("n3", term=5)])


def quorum_lost() -> ClusterState:
    dead = [Ep(n, State.DOWN, reason=REFUSED, run=RunState.FAILED) for n in ("n1", "n2")]
    return snapshot([*dead, Ep("n3", leaderless=True, errors=("etcdserver: no leader",))])


def with_learner() -> ClusterState:
    return snapshot(
        [Ep("n1", State.LEADER), Ep("n2"), Ep("n3"), Ep("n4", State.LEARNER, learner=True, index=1200)]
    )


def nospace() -> ClusterState:
    errors = (f"memberID:{IDS[0]} alarm:NOSPACE ",)
    eps = [
        Ep("n1", State.LEADER, errors=errors, size=2147483648),
        Ep("n2", errors=errors),
        Ep("n3", errors=errors),
    ]
    return snapshot(eps, alarms=(Alarm(IDS[0], "NOSPACE"),))


def frozen() -> ClusterState:
    cold = Ep(
        "n2", State.DOWN, reason="no answer within 1.5s: the process may be frozen", run=RunState.FROZEN
    )
    return snapshot([Ep("n1", State.LEADER), cold, Ep("n3")])


def not_permitted() -> ClusterState:
    reason = "permission denied: Status needs the root role"
    eps = [Ep(f"n{i}", State.NOT_PERMITTED, reason=reason, seen=False) for i in (1, 2, 3)]
    return snapshot(
        eps, known=False, members_error="permission denied", alarms=None, alarms_error="permission denied"
    )


def before_first() -> ClusterState:
    rows = tuple(EndpointRow(f"http://127.0.0.1:{p}") for p in (12379, 12381, 12383))
    return ClusterState("demo", rows, taken_at=100.0, wall_time=NOW)


def newer() -> ClusterState:
    """Return a 3.6 cluster that fills all sixteen columns."""
    base = healthy(3)
    rows = []
    for row in base.rows:
        assert row.reading.status is not None
        status = replace(row.reading.status, version="3.6.1", storage_version="3.6.0", db_size_quota=2**31,
                         downgrade_enabled=False, downgrade_target_version="")  # fmt: skip
        rows.append(replace(row, reading=replace(row.reading, status=status)))
    return replace(base, rows=tuple(rows))


def on_other_hosts() -> ClusterState:
    """Return a healthy cluster whose members etcd1 to etcd3 run on the hosts n1 to n3."""
    base = healthy(3)
    rows = []
    for number, row in enumerate(base.rows, 1):
        assert row.member is not None
        rows.append(replace(row, member=replace(row.member, name=f"etcd{number}")))
    return replace(base, rows=tuple(rows), members=tuple(row.member for row in rows if row.member))


SCENES: Mapping[str, Callable[[], ClusterState]] = {
    "healthy": healthy, "five": lambda: healthy(5), "leader_killed": leader_killed,
    "quorum_lost": quorum_lost, "learner": with_learner, "nospace": nospace, "frozen": frozen,
    "not_permitted": not_permitted,    "before_first": before_first, "newer": newer,
}  # fmt: skip


def verdict(ok: bool, reason: str, overridable: bool = False) -> Answer:
    check = "scripted"
    return (
        Pass(reason, check=check)
        if ok
        else Refusal(reason, Lift.WAIVER if overridable else Lift.REPAIR, check=check)
    )


def interrupted(plan_id: str, title: str, why: str) -> InterruptedPlan:
    """Return a plan whose console crashed during the second of three steps."""
    steps = tuple(Step(step_args("node.stop"), command, "") for command in ("stop n2", "start n2", "check"))
    plan = Plan(plan_id, "restart-node", title, "demo", CLUSTER, steps)
    states = tuple(StepState(mark) for mark in (StepStatus.DONE, StepStatus.RUNNING, StepStatus.PENDING))
    owner = ProcessIdentity("host", "", 1, "")
    stored = StoredPlan(plan, states, "demo", "local", owner, {}, "2026-01-02T03:04:05.000+00:00")
    return InterruptedPlan(stored, why)


def _field(name: str, label: str, kind: Kind, text: str, proposal: Any, *choices: str) -> Field:
    return Field(name, label, kind, text, name == "voters", lambda _: proposal, lambda _: choices)


VOTERS = _field("voters", "Voters", Kind.INT, "how many there shall be", 5)
WAIT = _field("pause", "Pause", Kind.DURATION, "between two nodes", 5.0)
HOW = _field("how", "How", Kind.CHOICE, "in which way", "learner", "learner", "voter")


def _unplanned(_: Request) -> Plan:
    raise AssertionError("the scripted session makes the plans")


def _action(action_id: str, title: str, key: str, text: str, *fields: Field) -> Action:
    scope = Scope.NODE if action_id.endswith("-node") else Scope.CLUSTER
    return Action(
        id=action_id,
        title=title,
        key=key,
        help=text,
        scope=scope,
        plan=_unplanned,
        fields=fields,
        is_for_down_node=action_id == "start-node",
    )


ACTIONS = (
    _action("start-node", "Start", "s", "start etcd on the node"),
    _action("stop-node", "Stop", "x", "stop etcd on the node gracefully"),
    _action("restart-node", "Restart", "r", "stop and start"),
    _action("kill-node", "Kill -9", "K", "SIGKILL"),
    _action("start-all", "Start all", "A", "start every node"),
    _action("stop-all", "Stop all", "X", "stop every node"),
    _action("scale", "Scale", "S", "grow or shrink", VOTERS, WAIT, HOW),
    _action("rolling-restart", "Rolling restart", "O", "one at a time", WAIT),
)


class ScriptedAudit(AuditLog):
    """An in-memory audit log."""

    def __init__(self, records: list[dict[str, Any]]) -> None:
        super().__init__(Path("/nonexistent"))
        self.records = records

    def read(self) -> Iterator[dict[str, Any]]:
        return iter(self.records)


@dataclass
class ScriptedSession(Session):
    """A session that never contacts etcd."""

    first: ClusterState
    read_only: bool = False
    profile: str = "demo"
    target: str = "demo"
    refresh: float = 1.0
    paused: bool = False
    verdict: tuple[Answer, ...] = (verdict(True, "quorum holds: 2 of 3 voters remain, 2 needed"),)
    refuse: EtcdtuiError | None = None
    outcome: Outcome = Outcome.DONE
    records: list[dict[str, Any]] = field(default_factory=list)
    """The audit log records."""
    report: HealthReport | None = None
    left: tuple[InterruptedPlan, ...] = ()
    logs: Logs | None = None
    history: History | None = None
    prometheus: str = ""
    waited: bool = False
    snapshots: Snapshots = field(default_factory=Snapshots)
    provider: Any = field(default_factory=NoCluster)

    def __post_init__(self) -> None:
        self.tasks = Tasks(self.profile)
        self._latest = self.first
        self._watchers: list[Callable[[ClusterState], None]] = []
        self._listeners: list[Callable[[Event], None]] = []
        self._events = deque[Event]()
        self.started = threading.Event()
        self.diagnosis = SimpleNamespace(run=self.diagnose, watch_remedies=lambda: None)
        self.team = TeamHistory(EndpointsProvider("demo", ["http://127.0.0.1:2379"]), self._events.extend)
        self.poked = 0
        self.reconnected = 0
        self.health_runs = 0
        self.health_gate = threading.Event()
        self.health_gate.set()
        self.run_gate = threading.Event()
        self.run_gate.set()
        self.ignores_cancel = False
        """Whether a plan runs to its end even if it is cancelled."""
        self.prepared: list[tuple[str, int | None]] = []
        self.options: list[Mapping[str, Any]] = []
        self.executed: list[tuple[str, str | None]] = []

    @property
    def audit(self) -> AuditLog:
        return ScriptedAudit(self.records)

    def read_metrics(self, every: float) -> None:
        del every

    def keep_history(self) -> None:
        """Do nothing: the test provides the history."""

    def start_background_tasks(self, tell: Callable[[str], None] | None = None) -> None:
        """Do nothing: the profile has no background tasks."""

    def start(self, _connected_since: float = 0.0) -> None:
        self.started.set()

    def subscribe(self, callback: Callable[[ClusterState], None]) -> Callable[[], None]:
        self._watchers.append(callback)
        return lambda: self._watchers.remove(callback)

    def subscribe_events(self, callback: Callable[[Event], None]) -> Callable[[], None]:
        self._listeners.append(callback)
        return lambda: self._listeners.remove(callback)

    def state(self) -> ClusterState:
        return self._latest

    def events(self) -> tuple[Event, ...]:
        return tuple(self._events)

    def feed(self, new: ClusterState) -> None:
        """Publish a new snapshot to all subscribers, as the poller would."""
        self._latest = new
        for watcher in list(self._watchers):
            watcher(new)

    def note(self, severity: Severity, text: str, kind: str = "action", plan: str = "") -> None:
        event = Event(NOW + len(self._events), kind, severity, text, plan=plan)
        self._events.append(event)
        for listener in list(self._listeners):
            listener(event)

    def connect_now(self) -> None:
        self.reconnected += 1

    def refresh_now(self) -> None:
        self.poked += 1

    def check_health(
        self,
        state: ClusterState | None = None,
        timeout: float | None = None,
        told: Callable[[EndpointHealth], object] = bool,
    ) -> HealthReport:
        del state, timeout
        self.health_runs += 1
        for row in self._latest.rows[:1]:
            told(EndpointHealth(row.endpoint, row.name, True, 0.0042))
        self.health_gate.wait(scaled_timeout(60))
        if self.report is not None:
            return self.report
        items = tuple(
            EndpointHealth(r.endpoint, r.name, r.reading.answered, 0.0023, clean_reason(r))
            for r in self._latest.rows
        )
        findings = (Finding("leader agreement", Severity.OK, "all members know the same leader"),
                    Finding("index lag", Severity.WARNING, "n3 is 4200 entries behind"))  # fmt: skip
        return HealthReport(items, findings, NOW + self.health_runs)

    def diagnose(self, told: Callable[[EndpointHealth], object] = bool, **_: object) -> HealthReport:
        return self.check_health(told=told)

    def end_quick_start(self) -> None:
        pass

    def actions(self) -> tuple[Action, ...]:
        return () if self.read_only else ACTIONS

    def prepare(
        self, action_id: str, row: EndpointRow | None = None, options: Mapping[str, Any] | None = None
    ) -> Plan:
        self.prepared.append((action_id, row.member_id if row else None))
        self.options.append(options or {})
        if self.refuse is not None:
            raise self.refuse
        name = (row.node.name if row.node else row.name) if row else "all"
        steps = (
            Step(step_args("node.stop"), f"stop etcd on {name}", f"kill -TERM {4711}"),
            Step(Wait(), f"wait until {name} is down", "Maintenance.Status of every other member"),
        )
        consequences = (
            f"{name} leads: an election follows",
            "2 of 3 voters remain",
        )
        ids = (row.member_id,) if row and row.member_id else ()
        return Plan(
            "p1",
            action_id,
            f"Stop {name}",
            self.first.name,
            CLUSTER,
            steps,
            ids,
            notes=as_notes(consequences),
        )

    def prompts(
        self, action_id: str, row: EndpointRow | None = None, typed: Mapping[str, str] | None = None
    ) -> tuple[Prompt, ...]:
        action = next(a for a in ACTIONS if a.id == action_id)
        provider = EndpointsProvider("demo", ["http://127.0.0.1:2379"])
        return prompts(action, Request(self._latest, provider, row), typed)

    @property
    def ready(self) -> bool:
        return bool(self.state().answers) or self.waited

    def interrupted(self) -> tuple[InterruptedPlan, ...]:
        return self.left

    def resume(self, plan: InterruptedPlan) -> Plan:
        return replace(self.prepare("resume"), origin=plan.id, title="finish: stop n2")

    def undo(self, plan: InterruptedPlan) -> Plan:
        return replace(self.prepare("undo"), origin=plan.id, title="undo: stop n2")

    def dismiss(self, plan: InterruptedPlan) -> None:
        self.left = tuple(stored for stored in self.left if stored.id != plan.id)

    def verdicts(self, plan: Plan) -> tuple[Answer, ...]:
        return self.verdict

    def execute(
        self,
        plan: Plan,
        *,
        consent: Consent = NO_CONSENT,
        progress: Callable[[Any], None] | None = None,
        cancel: threading.Event | None = None,
    ) -> Result:
        waived = consent.override or ",".join(sorted(consent.waived)) or None
        self.executed.append((plan.action, "data loss" if consent.accept_data_loss else waived))
        for n, step in enumerate(plan.steps):
            if progress:
                progress(Progress(n, len(plan.steps), StepPhase.RUN, step.call))
            self.run_gate.wait(scaled_timeout(60))
            if cancel is not None and cancel.is_set() and not self.ignores_cancel:
                return Result(plan, Outcome.CANCELLED, "stopped before the second step", n)
        self.note(Severity.OK, f"{plan.title}: {self.outcome.value}")
        return Result(plan, self.outcome, f"{plan.title}: so it ended", len(plan.steps))


def clean_reason(row: EndpointRow) -> str:
    return "" if row.reading.answered else row.reading.reason


if __name__ == "__main__":
    # Show a scene in a terminal: python -m tests.ui.scripted SCENE
    import sys

    from etcdtui.ui.app import EtcdtuiApp, run_console

    scene = SCENES[sys.argv[1] if len(sys.argv) > 1 else "healthy"]
    session = ScriptedSession(scene())

    def repeat() -> None:
        while True:
            time.sleep(0.2)
            session.feed(scene())

    threading.Thread(target=repeat, daemon=True).start()
    session.note(Severity.OK, "watching demo: 3 members, n1 leads in term 4")
    session.note(Severity.CRITICAL, f"n1 down: {REFUSED}")
    session.note(Severity.OK, "n2 leads in term 5 (before: n1 in term 4)")
    raise SystemExit(run_console(EtcdtuiApp(session)))
