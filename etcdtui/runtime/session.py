"""A thread-safe session with one cluster: its state, events, health checks and actions."""

from __future__ import annotations

import math
import shlex
import threading
import time
from collections import deque
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any, cast

from etcdtui import paths
from etcdtui.config.profiles import ChangeLock, OnFinding, Profile, Snapshots, UiSettings
from etcdtui.errors import EtcdtuiError, Unreachable, UsageError
from etcdtui.etcd.api import EtcdReader, EtcdWriter
from etcdtui.model.cluster import DEFAULT_TIMEOUT, BackupState, ClusterState, DataLoss, EndpointRow
from etcdtui.model.state.events import Event, ReplacementDetector, Severity, between, initial_event
from etcdtui.model.state.quorum import quorum_status, voters_agree
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.providers.base import Provider, ReadOnlyProvider
from etcdtui.providers.parts.reading import Logs
from etcdtui.providers.released.adapter import adapt
from etcdtui.tasks import Tasks

if TYPE_CHECKING:
    from pathlib import Path

    from etcdtui.etcd.values import KeyValue
    from etcdtui.model.health import EndpointHealth, Finding, HealthReport
    from etcdtui.model.observed.evidence import Evidence
    from etcdtui.model.observed.facts import ClusterFacts
    from etcdtui.model.views.charts import Values
    from etcdtui.ops.engine.action import Action, Prompt
    from etcdtui.ops.engine.guards import Verdict
    from etcdtui.ops.engine.plan import Plan, Result
    from etcdtui.ops.engine.records.audit import AuditLog
    from etcdtui.ops.engine.records.store import PlanStore
    from etcdtui.ops.engine.resume import InterruptedPlan
    from etcdtui.ops.engine.runner import Progress
    from etcdtui.ops.shortcuts import Shortcut
    from etcdtui.runtime.actions import ActionService
    from etcdtui.runtime.diagnosis.data_loss import DataLossWatcher, Depth
    from etcdtui.runtime.diagnosis.facts import FactsWatcher
    from etcdtui.runtime.diagnosis.remedies import RemedyPlanner
    from etcdtui.runtime.diagnosis.remedy_watcher import RemedyWatcher
    from etcdtui.runtime.monitoring.alerts import Alerts
    from etcdtui.runtime.monitoring.backups import Backups
    from etcdtui.runtime.monitoring.history import History
    from etcdtui.runtime.polling.planned_work import PlannedWork
    from etcdtui.runtime.polling.poller import Poller

MAX_EVENTS = 2000
"""The number of events that the timeline retains."""
FIRST_ANSWER_WAIT = 3.0
"""Seconds before a cluster that has never responded is reported as down. It may still be starting."""


class Session:
    """One open cluster.

    Args:
        provider: closed by the session.
        profile: the profile's name, for the audit log.
        read_only: whether to refuse all changes.
        refresh: seconds between polls.
        timeout: timeout of each status request in seconds.
        audit: the log that records plan steps; the user's audit log by default.
        change_lock: stops other consoles from changing the cluster while a plan runs; None for no lock.
        store: stores running plans; the user's state directory by default.
        prometheus: the URL of a Prometheus server that monitors the cluster, or empty.
    """

    def __init__(
        self,
        provider: Provider,
        *,
        profile: str,
        read_only: bool = False,
        refresh: float = 1.0,
        timeout: float = DEFAULT_TIMEOUT,
        audit: AuditLog | None = None,
        change_lock: ChangeLock | None = None,
        store: PlanStore | None = None,
        prometheus: str = "",
    ) -> None:
        self.whole_provider = provider = adapt(provider)
        """The unrestricted provider, even in a read-only session. Controls clusters this console started."""
        self.provider = ReadOnlyProvider(provider) if read_only else provider
        """The provider, without write access in a read-only session."""
        provider.observer.use_timeout(timeout)
        self.profile = profile
        self.tasks = Tasks(profile)
        """The background work that ends when the session closes."""
        self.target = shlex.quote(profile)
        """The arguments that select this cluster in a suggested command, quoted for a shell."""
        self.read_only = read_only
        self.changes_forbidden = read_only
        """Whether the operator forbids changes. False if only the command, like `diagnose`, is read-only."""
        self._remedies: RemedyWatcher | None = None
        self._audit = audit
        self._change_lock = change_lock
        self._store = store
        self.prometheus = prometheus
        self.snapshots, self.on_finding = Snapshots(), OnFinding()
        """The profile's settings for scheduled snapshots and alerts; see `start_background_tasks`."""
        self._background_tasks: list[Alerts | Backups | DataLossWatcher | FactsWatcher] = []
        self._facts_watcher: FactsWatcher | None = None
        self._opened_at = time.time()
        self.history: History | None = None
        """The stored history of the cluster; None unless `keep_history` was called."""
        self._planned: PlannedWork | None = None
        self._reading: Poller | None = None
        self._changes: ActionService | None = None
        self._latest = ClusterState(
            provider.name, refresh=refresh, timeout=timeout, pending=("the first poll",)
        )
        self._published = self._latest
        self._agreed = self._latest
        """The state whose leader and quorum were last compared for the timeline."""
        self._replacement = ReplacementDetector()
        self._started = self._closed = False
        self._opened = False
        self._reported_interrupted = False
        self._began = time.monotonic()
        self._events: deque[Event] = deque(maxlen=MAX_EVENTS)
        self._running_plan = ""
        """ID of the plan that is running, for `Event.plan`."""
        self._watchers: list[Callable[[ClusterState], None]] = []
        self._listeners: list[Callable[[Event], None]] = []
        self._lock = threading.RLock()

    @classmethod
    def of(
        cls, provider: Provider, profile: Profile, settings: UiSettings, *, read_only: bool = False
    ) -> Session:
        """Create the session for a profile. `read_only` forbids changes regardless of the settings."""
        session = cls(
            provider,
            profile=profile.name,
            read_only=read_only or settings.read_only,
            refresh=settings.refresh,
            timeout=settings.timeout,
            change_lock=profile.change_lock,
            prometheus=profile.prometheus,
        )
        session.changes_forbidden = settings.read_only
        session.snapshots, session.on_finding = profile.snapshots, profile.on_finding
        return session

    @property
    def _poller(self) -> Poller:
        # Created on first use, so that the console's first frame does not wait for its imports.
        if self._reading is None:
            from etcdtui.runtime.polling.poller import Poller

            refresh, timeout = self._latest.refresh, self._latest.timeout
            poller = Poller(self.provider, self._arrived, refresh=refresh, timeout=timeout)
            if self.snapshots.every:
                from etcdtui.runtime.monitoring.backups import last_state

                poller.backups = last_state(self.profile, self.snapshots.every)
            with self._lock:
                self._reading = self._reading or poller
        return self._reading

    # -- start and stop --------------------------------------------------------------------

    def start(self) -> None:
        """Start polling, unless it has already started. Does not block."""
        if not self._started:
            self._started = True
            self._began = time.monotonic()
            self._poller.start()

    def close(self) -> None:
        """Stop polling, and close the connections and the provider."""
        self._closed = True
        self.tasks.close()
        self._remember(self._latest)
        if self._latest.answers:
            self._data.remember(self._latest)
        for task in self._background_tasks:
            task.close()
        if self._remedies is not None:
            self._remedies.close()
        if self._reading is not None:
            self._reading.close()
        if self.history is not None:
            self.history.close()
        self.provider.close()

    # -- state and events ------------------------------------------------------------------

    @property
    def logs(self) -> Logs | None:
        return self.provider.inspector.logs

    @property
    def audit(self) -> AuditLog:
        if self._audit is None:
            from etcdtui.ops.engine.records.audit import AuditLog

            self._audit = AuditLog(paths.audit_file())
        return self._audit

    def state(self) -> ClusterState:
        """Return the latest cluster state. It is empty before the first poll."""
        return self._latest

    snapshot = state  # the name that the recipes of released versions use

    def fresh(self, timeout: float | None = None) -> ClusterState:
        """Return a cluster state from polls that started after this call; see `Poller.fresh`.

        It also becomes the latest state, so that later plans are based on it.
        """
        state = self._poller.fresh(self._poller.patience if timeout is None else timeout)
        self._keep_latest(state)
        return state

    def settled(self, deadline: float = math.inf, *, fresh: bool = False) -> ClusterState:
        """Wait until nothing is pending, and return the state. Use it before planning or judging anything.

        The wait is limited even without a deadline; see `ClusterState.timed_out`.

        Args:
            deadline: the monotonic time at which to return even an unsettled state.
            fresh: whether all polls must have started after this call.
        """
        self.start()
        since = time.monotonic() if fresh else None
        state = self.fresh() if fresh else self.state()
        if state.pending:
            self._keep_latest(state := self._poller.settled(deadline, since))
        return state

    def _keep_latest(self, state: ClusterState) -> ClusterState:
        """Store a state unless a newer one exists. Return it with the planned work marked."""
        if self._planned is not None:
            state = self._planned.mark(state)
        with self._lock:
            if state.seq > self._latest.seq:
                self._latest = state
        return state

    @property
    def _plans_dir(self) -> Path:
        return self._store.directory if self._store else paths.plans_dir()

    def watch_plans(self) -> PlannedWork:
        """Mark the outages that plans cause from now on. `fresh`, which guards use, is not affected."""
        if self._planned is None:
            from etcdtui.runtime.polling.planned_work import PlannedWork

            self._planned = PlannedWork(self._plans_dir)
        return self._planned

    def read_metrics(self, every: float) -> None:
        """Also scrape the members' metrics, at an interval of `every` seconds."""
        from etcdtui.runtime.monitoring.metrics import MetricsReader

        if self._poller.metrics is None:
            self._poller.metrics = MetricsReader(every)
        self._poller.metrics.every = every

    def keep_history(self) -> None:
        """Store states, events and metrics on disk for a day. Errors are reported in the timeline."""
        from etcdtui.runtime.monitoring.history import MAX_QUEUED_WRITES, History, history_file

        def trouble(text: str) -> None:
            self.note(Severity.WARNING, f"no history is kept: {text}", "provider")

        def record(state: ClusterState) -> None:
            # The state is incomplete until all endpoints have been polled.
            if self._opened:
                history.record(state)

        try:
            self.history = history = History(history_file(self.profile), trouble)
        except OSError as error:
            trouble(str(error))
            return
        self.subscribe(record)
        self.subscribe_events(history.note)
        # Record earlier events too, but leave room in the queue for new ones. The history skips duplicates.
        for event in self.events()[-MAX_QUEUED_WRITES // 2 :]:
            history.note(event)

    def start_background_tasks(self, on_saved: Callable[[str], None] | None = None) -> None:
        """Start the background tasks: checks of data, certificates, settings and backups, and alerts.

        Later calls do nothing.

        Args:
            on_saved: if given, scheduled snapshots are also saved, and it is called with a line for each.
        """
        self.watch_plans()
        if self._background_tasks:
            return
        self._background_tasks += self._facts, self._data
        self.subscribe(self._data.on_poll)
        self.subscribe(self._facts.on_poll)
        if self.snapshots.every:
            from etcdtui.runtime.monitoring.backups import Backups

            self._background_tasks.append(Backups(self, self.snapshots, on_saved))
        if self.on_finding.command or self.on_finding.url:
            from etcdtui.runtime.monitoring.alerts import Alerts

            self._background_tasks.append(Alerts(self, self.on_finding))

    @property
    def _facts(self) -> FactsWatcher:
        from etcdtui.runtime.diagnosis.facts import FactsWatcher

        def publish(facts: ClusterFacts) -> None:
            self._poller.facts = facts

        def failed(text: str) -> None:
            self.note(Severity.WARNING, f"certificates and settings are not checked: {text}", "provider")

        if self._facts_watcher is None:
            self._facts_watcher = FactsWatcher(self.provider, self.reader, publish, failed, self._opened_at)
        return self._facts_watcher

    @cached_property
    def _data(self) -> DataLossWatcher:
        from etcdtui.runtime.diagnosis.data_loss import DataLossWatcher

        def publish(loss: DataLoss | None) -> None:
            if loss != self._poller.data_loss:
                self._poller.data_loss = loss
                with self._lock:
                    self._latest = replace(self._latest, data_loss=loss)
                self._poller.changed()

        def failed(text: str) -> None:
            self.note(Severity.WARNING, f"the members' data is not compared: {text}", "provider")

        return DataLossWatcher(self.provider, self.reader, publish, failed)

    def check_data(self, state: ClusterState, depth: Depth = "quiet") -> ClusterState:
        """Return a state with its `data_loss` up to date. Later states have it too. May block."""
        loss = self._data.check(state, depth)
        return state if loss == state.data_loss else replace(state, data_loss=loss)

    def unread_data(self) -> Mapping[str, Unknown]:
        """Return the nodes whose data the last `check_data` for a plan could not compare."""
        return self._data.unread

    def accept_data(self) -> None:
        """Forget what the cluster held before, because its data was replaced or given up on purpose."""
        self._data.forget(self._latest)

    def know_backups(self, state: BackupState) -> None:
        self._poller.backups = state

    def charts(self, row: EndpointRow, until: float, seconds: float, count: int) -> Mapping[str, Values]:
        """Return a member's metrics over time, from Prometheus if configured, or else from the history.

        Raises ProviderError if the Prometheus query fails.
        """
        if self.prometheus:
            from etcdtui.runtime.monitoring.prometheus import Prometheus

            settings = self.provider.observer.profile_keys()
            namespace = str(settings.get("namespace", ""))
            return Prometheus(self.prometheus, namespace).charts(self.state(), row, until, seconds, count)
        return self.history.charts(row.key, until, seconds, count) if self.history is not None else {}

    def refresh_now(self) -> None:
        self._poller.refresh_now()

    def connect_now(self) -> None:
        self.provider.observer.connect_now()

    @property
    def refresh(self) -> float:
        return self._poller.refresh

    @refresh.setter
    def refresh(self, seconds: float) -> None:
        self._poller.refresh = seconds
        self._poller.changed()

    @property
    def paused(self) -> bool:
        """Whether polling is paused. Actions and health checks still poll."""
        return self._poller.paused

    @paused.setter
    def paused(self, value: bool) -> None:
        self._poller.paused = value
        self._poller.changed()

    def subscribe(self, callback: Callable[[ClusterState], None]) -> Callable[[], None]:
        return self._join(self._watchers, callback)

    def subscribe_events(self, callback: Callable[[Event], None]) -> Callable[[], None]:
        """Call `callback` in another thread with each event. Return a function that unsubscribes."""
        return self._join(self._listeners, callback)

    def _join(self, group: list[Any], callback: Callable[[Any], None]) -> Callable[[], None]:
        with self._lock:
            group.append(callback)

        def unsubscribe() -> None:
            with self._lock:
                if callback in group:
                    group.remove(callback)

        return unsubscribe

    def events(self) -> tuple[Event, ...]:
        """Return the timeline, oldest first."""
        with self._lock:
            return tuple(self._events)

    def note(self, severity: Severity, text: str, kind: str = "action", plan: str = "") -> None:
        self._publish([Event(time.time(), kind, severity, sanitize(text), plan=plan)])

    def _arrived(self, state: ClusterState) -> None:
        state = self._keep_latest(state)
        old, self._published = self._published, state
        with self._lock:
            watchers = list(self._watchers)
        for watcher in watchers:
            watcher(state)
        try:
            self._add_events(old, state)
        except EtcdtuiError as error:
            # For example, a stored plan is unreadable. Report it in the timeline and keep polling.
            self.note(Severity.CRITICAL, str(error), "provider")

    def _add_events(self, old: ClusterState, state: ClusterState) -> None:
        """Add the events since the previous state to the timeline."""
        if len(state.answers) < len(old.answers) and not self._closed:
            self._remember(state)
            self._data.remember(old)
        if events := self.provider.observer.new_events():
            self._publish(list(map(self._planned.lower_severity, events) if self._planned else events))
        if event := self._replacement.check(state):
            self._publish([event])
        agreed = self._last_agreed(state)
        if self._opened:
            self._publish(list(between(old, state, agreed)))
        elif agreed is not state and self.can_judge(state) and (first := initial_event(state)):
            self._opened = True
            self._publish([first])
        if not self._reported_interrupted and self.ready:
            self._reported_interrupted = True
            self._report_interrupted()
            self._report_unreadable(state)

    def _last_agreed(self, state: ClusterState) -> ClusterState:
        """Return the state to compare leader and quorum with. During an election it is `state` itself."""
        if _is_planned_outage(state) or (state.pending and not voters_agree(state)):
            return state
        agreed, self._agreed = self._agreed, state
        return agreed

    @staticmethod
    def _remember(state: ClusterState) -> None:
        """Store the latest state of the members' data, which is checked before they are started again."""
        if state.cluster_id is not None:
            from etcdtui.ops.engine.safety.last_seen import remember

            remember(state)

    def _report_unreadable(self, state: ClusterState) -> None:
        from etcdtui.runtime.diagnosis.held_before import unreadable

        for problem in unreadable(state):
            self.note(Severity.WARNING, problem)

    def _report_interrupted(self) -> None:
        if not self._may_have_interrupted():
            return
        for plan in self.changes.interrupted():
            text = f"interrupted: {plan.title}: {plan.why}; resume or undo it"
            self.note(Severity.WARNING, text)
        for problem in self.changes.store.problems:
            self.note(Severity.WARNING, problem)

    @property
    def ready(self) -> bool:
        """Whether the latest state can be judged."""
        return self.can_judge(self._latest)

    def can_judge(self, state: ClusterState) -> bool:
        """Return whether a state is settled, and the cluster is not down on purpose or just starting."""
        is_starting = not state.answers and time.monotonic() - self._began < FIRST_ANSWER_WAIT
        return not (state.pending or is_starting or _is_planned_outage(state))

    def _publish(self, events: list[Event]) -> None:
        if plan := self._running_plan:
            events = [event if event.kind == "action" else replace(event, plan=plan) for event in events]
        with self._lock:
            self._events.extend(events)
            listeners = list(self._listeners)
        for event in events:
            for listener in listeners:
                listener(event)

    # -- endpoints -------------------------------------------------------------------------

    def reader(self, url: str) -> EtcdReader:
        return self._poller.api(url)

    def scan(self, start: bytes, end: bytes, revision: int) -> Iterator[KeyValue]:
        from etcdtui.runtime.keys.browser import KeyReader

        reader = KeyReader(self)
        reader.revision = revision
        return reader.scan(start, end)

    def writer(self, member_id: int) -> EtcdWriter:
        """Return write access to a member. Raises Unreachable or UsageError."""
        if self.read_only:
            raise UsageError("read-only mode", "restart without --read-only")
        state = self._latest
        row = state.rows[0] if state.behind_proxy else state.row_of_member(member_id)
        if row is None or not row.endpoint:
            raise Unreachable(f"member {member_id:x} has no endpoint")
        return cast("EtcdWriter", self._poller.api(row.endpoint))

    def check_health(
        self,
        state: ClusterState | None = None,
        timeout: float | None = None,
        on_result: Callable[[EndpointHealth], object] = bool,
    ) -> HealthReport:
        """Check the health of all endpoints and of the cluster.

        Args:
            state: a current cluster state; None polls the cluster first.
            timeout: seconds that an endpoint has to respond; by default etcdctl's timeouts, up to 7 s.
            on_result: called from another thread with each endpoint's result as soon as it is available.
        """
        from etcdtui.runtime.diagnosis import health

        state = state or self.settled(fresh=True)
        limits = {
            "dial_timeout": min(timeout or math.inf, state.scaled(2)),
            "timeout": timeout or state.scaled(5),
        }
        report = health.check(state, self.reader, wall_time=time.time(), on_result=on_result, **limits)
        return replace(report, findings=health.add_provider_findings(report.findings, self.provider, state))

    def diagnose(
        self,
        on_result: Callable[[EndpointHealth], object] = bool,
        *,
        compare_data: bool = False,
        watch_until: float = 0.0,
    ) -> HealthReport:
        """Check the health, read all other sources of facts, and plan the remedies.

        Args:
            on_result: see `check_health`.
            compare_data: whether to compare the hashes of the voters' data. A CORRUPT alarm implies it.
            watch_until: the monotonic time until which the members are polled before they are judged.
        """
        from etcdtui.model.findings.causes.folding import without_conflicts
        from etcdtui.runtime.diagnosis.sources import investigate, with_crashes
        from etcdtui.runtime.diagnosis.watching import outline, read_while_watching

        self.settled()
        early = read_while_watching(self, self._read_facts, watch_until)
        self.settled()
        self._keep_latest(self._poller.fresh(self._poller.patience, compare_all=True))
        state = self.settled()
        if early is not None and early.outline == outline(state):
            facts, evidence = early.facts, early.evidence
        else:
            state = self.check_data(state, "thorough")
            facts, evidence = self._read_facts(state), None
        state = replace(state, facts=facts.condensed(time.time()))

        def examine(state: ClusterState, evidence: Evidence | None = None) -> HealthReport:
            check = partial(self.check_health, state, on_result=on_result)
            return investigate(self, state, facts, check, with_hashes=compare_data, evidence=evidence)

        report = examine(state, evidence)
        if corrected := with_crashes(self, state):
            state, report = corrected, examine(corrected)
        return replace(report, findings=without_conflicts(self.plan_remedies(report.findings, state)))

    def _read_facts(self, state: ClusterState) -> ClusterFacts:
        from etcdtui.model.findings.causes.incident import distinct_rows
        from etcdtui.runtime.diagnosis.sources import FACTS_TIMEOUT

        return self._facts.read(replace(state, rows=distinct_rows(state)), state.scaled(FACTS_TIMEOUT))

    def compare_data(self) -> Finding:
        """Compare the data of all voters. This reads their whole databases."""
        from etcdtui.runtime.diagnosis.sources import compare_data

        return self.plan_remedies([compare_data(self)], self.state())[0]

    def plan_remedies(self, findings: Sequence[Finding], state: ClusterState) -> tuple[Finding, ...]:
        """Return the findings, each with the first remedy that can be planned now, or with none."""
        if not any(finding.remedies for finding in findings):
            return tuple(findings)
        return self._remedy_planner(state).choose_all(findings)

    def watch_remedies(self) -> None:
        """Keep `ClusterState.refused_remedies` up to date from now on. Call it once."""

        def publish(refused: frozenset[str]) -> None:
            self._poller.refused_remedies = refused
            self._poller.changed()

        def update(state: ClusterState) -> None:
            if self._remedies is None:
                # Imported here, in the poller's thread, so that the first frame does not wait for it.
                from etcdtui.runtime.diagnosis.remedy_watcher import RemedyWatcher

                self._remedies = RemedyWatcher(self._remedy_planner, publish)
            self._remedies.update(state)

        self.subscribe(update)

    def _remedy_planner(self, state: ClusterState) -> RemedyPlanner:
        from etcdtui.runtime.diagnosis.remedies import RemedyPlanner

        return RemedyPlanner(state, self.whole_provider, self.snapshots, read_only=self.changes_forbidden)

    # -- actions ---------------------------------------------------------------------------

    @property
    def changes(self) -> ActionService:
        if self._changes is None:
            # Imported lazily, so that startup does not load the code that only changes need.
            from etcdtui.runtime.actions import ActionService

            service = ActionService(self, self._change_lock, self._store)
            with self._lock:
                self._changes = self._changes or service
        return self._changes

    def actions(self) -> tuple[Action, ...]:
        return self.changes.actions()

    def shortcuts(self) -> tuple[Shortcut, ...]:
        """Return the `actions` that have a key. This imports no planner."""
        from etcdtui.ops.shortcuts import SHORTCUTS, is_available

        return tuple(entry for entry in SHORTCUTS if is_available(entry, self.provider, self.read_only))

    def prepare(
        self, action_id: str, row: EndpointRow | None = None, options: Mapping[str, Any] | None = None
    ) -> Plan:
        return self.changes.prepare(action_id, row, options)

    def prompts(
        self, action_id: str, row: EndpointRow | None = None, typed: Mapping[str, str] | None = None
    ) -> tuple[Prompt, ...]:
        return self.changes.prompts(action_id, row, typed)

    def verdicts(self, plan: Plan) -> tuple[Verdict, ...]:
        return self.changes.verdicts(plan)

    def interrupted(self) -> tuple[InterruptedPlan, ...]:
        """Return the interrupted plans of this cluster, oldest first; none in a read-only session."""
        return self.changes.interrupted() if self._may_have_interrupted() else ()

    def _may_have_interrupted(self) -> bool:
        """Return whether plans, or the snapshot copies of plans, may be left. This imports no planner."""
        if self.read_only:
            return False
        return paths.may_contain(self._plans_dir, ".json") or paths.may_contain(paths.snapshot_cache_dir())

    def resume(self, plan: InterruptedPlan) -> Plan:
        return self.changes.resume(plan)

    def undo(self, plan: InterruptedPlan) -> Plan:
        return self.changes.undo(plan)

    def dismiss(self, plan: InterruptedPlan) -> None:
        self.changes.dismiss(plan)

    def execute(
        self,
        plan: Plan,
        *,
        override: str | None = None,
        accept_data_loss: bool = False,
        progress: Callable[[Progress], None] | None = None,
        cancel: threading.Event | None = None,
    ) -> Result:
        self._running_plan = plan.id
        try:
            return self.changes.execute(
                plan, override=override, accept_data_loss=accept_data_loss, progress=progress, cancel=cancel
            )
        finally:
            self._running_plan = ""


def _is_planned_outage(state: ClusterState) -> bool:
    """Return whether a running plan is the only reason why the cluster has no quorum."""
    return state.as_planned and not (state.members_known and quorum_status(state).has_quorum)
