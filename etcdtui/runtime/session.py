"""A thread-safe session with one cluster: its state, events, diagnosis and actions."""

import contextlib
import math
import shlex
import threading
import time
from collections import deque
from collections.abc import Callable, Iterator, Mapping
from concurrent import futures
from dataclasses import replace
from functools import cached_property, lru_cache, partial
from pathlib import Path
from typing import Any, cast

from etcdtui import paths
from etcdtui.config.profiles import ChangeLock, OnFinding, Profile, Snapshots, UiSettings
from etcdtui.config.record_names import SPLIT_EVENT, has_other_routes, record_name, take_announcement
from etcdtui.errors import EtcdtuiError, Unreachable, UsageError
from etcdtui.etcd.api import EtcdReader, EtcdWriter
from etcdtui.imports import resolve_lazy_imports
from etcdtui.model.cluster import DEFAULT_TIMEOUT, BackupState, ClusterState, DataLoss, EndpointRow
from etcdtui.model.identity import processes_of
from etcdtui.model.state.availability import Service, service_of
from etcdtui.model.state.events import Event, ReplacementDetector, Severity, between, initial_event
from etcdtui.model.state.quorum import voters_agree
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.ops.engine.records.last_seen import remember
from etcdtui.providers.base import Provider, ReadOnlyProvider
from etcdtui.providers.parts.reading import Logs
from etcdtui.runtime import lost_terminal
from etcdtui.runtime.diagnosis.data_loss import DataLossWatcher, Depth
from etcdtui.runtime.diagnosis.held_before import unreadable
from etcdtui.runtime.polling.poller import Poller
from etcdtui.runtime.polling.state import NEVER
from etcdtui.runtime.polling.unfinished import OperationWatcher
from etcdtui.runtime.worker import report_internal_error
from etcdtui.tasks import Tasks
lazy from etcdtui.etcd.values import KeyValue
lazy from etcdtui.model.views.charts import Values
lazy from etcdtui.ops.engine.action import Action, Prompt
lazy from etcdtui.ops.engine.answers import Answer
lazy from etcdtui.ops.engine.consent import Consent
lazy from etcdtui.ops.engine.plan import Plan, Result
lazy from etcdtui.ops.engine.records.audit import AuditLog
lazy from etcdtui.ops.engine.records.store import PlanStore
lazy from etcdtui.ops.engine.resume import InterruptedPlan
lazy from etcdtui.ops.engine.running.progress import Progress
lazy from etcdtui.providers.survey import Surveys
lazy from etcdtui.runtime.actions import ActionService
lazy from etcdtui.runtime.diagnosis.service import DiagnosisService
lazy from etcdtui.runtime.keys.browser import KeyReader
lazy from etcdtui.runtime.monitoring.alerts import Alerts
lazy from etcdtui.runtime.monitoring.backups import Backups, last_state
lazy from etcdtui.runtime.monitoring.history import MAX_QUEUED_WRITES, History, history_file
lazy from etcdtui.runtime.monitoring.prometheus import Prometheus
lazy from etcdtui.runtime.polling.planned_work import PlannedWork
lazy from etcdtui.runtime.team_history import TeamHistory

MAX_EVENTS = 2000
"""The number of events that the timeline retains."""
FIRST_ANSWER_WAIT = 3.0
"""Seconds before a cluster that has never responded is reported as down. It may still be starting."""
_EARLY_POLL_INTERVAL = 0.1
CLOSE_TIMEOUT = 0.5
"""Seconds that `close` waits for the tasks, after it has closed the connections that they may block on."""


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
        quick: start without importing the diagnosis and the actions. The poller's threads then run no code
            of the session: there are no events, and only a call such as `settled` updates the state. Only the
            main thread may use such a session, until `end_quick_start`.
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
        quick: bool = False,
    ) -> None:
        if not quick:
            resolve_lazy_imports("etcdtui")
        self._is_quick = quick

        self.whole_provider = provider
        """The unrestricted provider, even in a read-only session. Controls clusters this console started."""
        provider.lock_key = change_lock.key if change_lock else ""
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
        self._audit = audit
        self._change_lock = change_lock
        self._store = store
        self.prometheus = prometheus
        self.snapshots = Snapshots()
        """The profile's settings for scheduled snapshots; see `start_background_tasks`."""
        self.on_finding = OnFinding()
        """The profile's settings for alerts."""

        self._is_watching = False
        self._on_close: list[Callable[[], None]] = []
        self.history: History | None = None
        """The stored history of the cluster; None unless `keep_history` was called."""
        self._history_error = ""
        self.subscriber_error = ""
        """The internal error that a subscriber has raised for the latest state, if any."""
        self._planned: PlannedWork | None = None
        self._changes: ActionService | None = None

        self._latest = ClusterState(
            provider.name,
            is_ad_hoc=provider.is_ad_hoc,
            former_names=provider.former_names,
            refresh=refresh,
            timeout=timeout,
            pending=("the first poll",),
            location=provider.observer.location(),
        )
        self._published = self._latest
        self._agreed = self._latest
        """The state whose leader and quorum were last compared for the timeline."""
        self._replacement = ReplacementDetector()

        self._is_started = False
        self._is_closed = False
        self._has_first_event = False
        self._may_be_twin = False
        self._has_reported_interrupted = False
        self._started_at = time.monotonic()

        self._events: deque[Event] = deque(maxlen=MAX_EVENTS)
        self._running_plan = ""
        """ID of the plan that is running, for `Event.plan`."""
        self._watchers: list[Callable[[ClusterState], None]] = []
        self._listeners: list[Callable[[Event], None]] = []
        self._lock = threading.RLock()

        self._poller = Poller(
            self.provider, self._arrived, refresh=refresh, timeout=timeout, tasks=self.tasks
        )
        self._operations = OperationWatcher(provider, lambda: self._plans_dir)
        self._data = DataLossWatcher(
            self.tasks, self.provider, self.reader, self._know_loss, self._data_check_failed, self._operations
        )

    @classmethod
    def of(
        cls,
        provider: Provider,
        profile: Profile,
        settings: UiSettings,
        *,
        read_only: bool = False,
        quick: bool = False,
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
            quick=quick,
        )
        session.changes_forbidden = settings.read_only
        session.snapshots = profile.snapshots
        session.on_finding = profile.on_finding
        return session

    # -- start and stop --------------------------------------------------------------------

    def start(self, connected_since: float = math.inf) -> None:
        """Start polling, unless it has already started; see `Poller.start`. Does not block."""
        if not self._is_started:
            self._is_started = True
            self._started_at = time.monotonic()
            if self.snapshots.every and self._poller.settings.backups is None:
                name = record_name(self.profile, self._latest)
                self._poller.configure(backups=last_state(name, self.snapshots.every))

        self._poller.start(connected_since)

    def poll_early(self, connected_since: float, timeout: float, is_interrupted: Callable[[], bool]) -> None:
        """Start the poller of a quick session, and wait up to `timeout` seconds for a member's response."""
        deadline = time.monotonic() + timeout
        self.watch_plans()
        # Finding the endpoints can block or fail. `start` reports the error later.
        starting = self.tasks.submit("start", partial(self._poller.start, connected_since))
        while time.monotonic() < deadline and not is_interrupted():
            if not futures.wait([starting], _EARLY_POLL_INTERVAL).done:
                continue
            if starting.exception() is not None:
                return

            state = self._poller.settled(time.monotonic() + _EARLY_POLL_INTERVAL)
            if state.answers or not state.pending:
                break

        if starting.done() and starting.exception() is None:
            # A frozen member must not delay the others for long.
            self._keep_latest(self._poller.settled(time.monotonic() + 2 * _EARLY_POLL_INTERVAL))

    def end_quick_start(self) -> None:
        """Publish the following polls. The main thread must have resolved the lazy imports."""
        if self._is_quick:
            self._is_quick = False
            self.refresh_now()

    def close(self) -> None:
        """End all tasks, and close the connections and the provider. A step that fails skips no other."""
        # A second call would store an outdated state.
        if self._is_closed:
            return
        self._is_closed = True

        self.tasks.close()
        with contextlib.ExitStack() as in_reverse:
            in_reverse.callback(self.tasks.close, CLOSE_TIMEOUT)
            with self._lock:
                parts = self._on_close
                self._on_close = []
            for close in (self.provider.close, self._poller.close, *parts):
                in_reverse.callback(close)

            self._remember(self._latest)
            if self._latest.answers:
                self._data.remember(self._latest)

    def _own(self, close: Callable[[], None]) -> None:
        """Close a part with the session, or now if the session was closed while the part started."""
        with self._lock:
            if not self.tasks.closed.is_set():
                self._on_close.append(close)
                return
        close()

    # -- state and events ------------------------------------------------------------------

    @property
    def logs(self) -> Logs | None:
        return self.provider.inspector.logs

    @property
    def audit(self) -> AuditLog:
        if self._audit is None:
            self._audit = AuditLog(paths.audit_file())
        return self._audit

    @cached_property
    def team(self) -> TeamHistory:
        team = TeamHistory(self.whole_provider, self._publish)
        self._own(team.close)
        return team

    @cached_property
    def diagnosis(self) -> DiagnosisService:
        service = DiagnosisService(self, self._poller, lambda: self._plans_dir)
        # If two threads get here at once, both must use the same service.
        return cast("DiagnosisService", vars(self).setdefault("diagnosis", service))

    def state(self) -> ClusterState:
        """Return the latest cluster state. It is empty before the first poll."""
        return self._latest

    def fresh(
        self,
        timeout: float | None = None,
        *,
        not_before: float | None = None,
        compare_all: bool = False,
    ) -> ClusterState:
        """Return a cluster state from polls that started now or at `not_before`; see `Poller.fresh`.

        It also becomes the latest state, so that later plans are based on it.
        """
        self.start()
        # No check of a plan needs the metrics, and the scrape of a started member opens new connections.
        with_metrics = compare_all or not self._running_plan
        state = self._poller.fresh(
            timeout, not_before=not_before, compare_all=compare_all, with_metrics=with_metrics
        )
        self._keep_latest(state)
        return self._operations.mark(state)

    def settled(self, deadline: float = math.inf, *, fresh: bool = False) -> ClusterState:
        """Wait until nothing is pending, and return the state. Use it before planning or judging anything.

        The wait is limited even without a deadline; see `ClusterState.timed_out`.

        Args:
            deadline: the monotonic time at which to return even an unsettled state.
            fresh: whether all polls must have started after this call.
        """
        self.start()
        if fresh:
            not_before = time.monotonic()
            state = self.fresh(not_before=not_before)
        else:
            not_before = NEVER
            state = self.state()

        if state.pending:
            state = self._poller.settled(deadline, not_before)
            self._keep_latest(state)
        return self._operations.mark(state)

    def wait_for_change(self, timeout: float) -> None:
        """Wait until a poll shows a change of the members or nodes, but at most `timeout` seconds.

        A lost connection, an election and a change of a pod each cause a poll at once.
        """
        seen = self._latest
        has_changed = threading.Event()

        def compare(state: ClusterState) -> None:
            if state.seq > seen.seq and _outline(state) != _outline(seen):
                has_changed.set()

        unsubscribe = self.subscribe(compare)
        try:
            has_changed.wait(timeout)
        finally:
            unsubscribe()

    def _keep_latest(self, state: ClusterState) -> ClusterState:
        """Store a state unless a newer one exists. Return it with the planned work marked."""
        state = self._operations.mark(state)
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
        """Mark the outages that plans cause from now on. `fresh`, which checks use, is not affected."""
        if self._planned is None:
            self._planned = PlannedWork(self._plans_dir)
        return self._planned

    def read_metrics(self, every: float) -> None:
        """Also scrape the members' metrics, at an interval of `every` seconds."""
        self._poller.configure(metrics_interval=every)

    def skip_repeats(self, seconds: float) -> None:
        """Notify the subscribers only at this interval while no answer changes. With 0, every poll does."""
        self._poller.configure(quiet_interval=seconds)

    def keep_history(self) -> str:
        """Store states, events and metrics on disk for a day. Errors are reported in the timeline.

        Returns the reason if the file cannot be opened. The call can be repeated then.
        """

        def trouble(text: str) -> None:
            self.note(Severity.WARNING, f"no history is kept: {text}", "provider")

        @lru_cache(maxsize=1)
        def choose_file(_processes: tuple[float, ...]) -> None:
            """Only a poll, or the metrics after it, tell the cluster from another one with its name."""
            history.move_to(history_file(record_name(self.profile, self._latest)))
            if text := take_announcement(self.profile):
                self.note(Severity.WARNING, text, SPLIT_EVENT)

        def follow_cluster() -> None:
            choose_file(tuple(process.started for process in processes_of(self._latest)))

        def note(event: Event) -> None:
            if self._has_first_event:
                follow_cluster()
            history.note(event)

        def record(state: ClusterState) -> None:
            # The state is incomplete until all endpoints have been polled.
            if self._has_first_event:
                follow_cluster()
                history.record(state)

        try:
            history = History(history_file(record_name(self.profile, self._latest)), trouble)
        except OSError as error:
            if str(error) != self._history_error:
                self._history_error = str(error)
                trouble(self._history_error)
            return self._history_error
        self.history = history
        self._own(history.close)

        self.subscribe(record)
        self.subscribe_events(note)
        # Record earlier events too, but leave room in the queue for new ones. The history skips duplicates.
        for event in self.events()[-MAX_QUEUED_WRITES // 2 :]:
            history.note(event)
        return ""

    def start_background_tasks(self, on_saved: Callable[[str], None] | None = None) -> None:
        """Start the background tasks: checks of data, certificates, settings and backups, and alerts.

        Later calls do nothing.

        Args:
            on_saved: if given, scheduled snapshots are also saved, and it is called with a line for each.
        """
        self.watch_plans()
        if self._is_watching:
            return
        self._is_watching = True

        seen = replace(self._latest, location=self.provider.observer.location())
        self._may_be_twin = has_other_routes(seen)
        self.subscribe(self._data.on_poll)
        self.diagnosis.watch_facts()
        self.team.watch(self.tasks)

        if self.snapshots.every:
            self._own(Backups(self, self.snapshots, on_saved).join)
        if self.on_finding.has_targets:
            self._own(Alerts(self, self.on_finding).close)

    def _know_loss(self, loss: DataLoss | None) -> None:
        emptied = self._data.emptied_nodes
        known = self._poller.settings
        if loss == known.data_loss and emptied == known.emptied_nodes:
            return

        self._poller.configure(data_loss=loss, emptied_nodes=emptied)
        with self._lock:
            self._latest = replace(self._latest, data_loss=loss, emptied_nodes=emptied)

    def _data_check_failed(self, text: str) -> None:
        self.note(Severity.WARNING, f"the members' data is not compared: {text}", "provider")

    def check_data(
        self, state: ClusterState, depth: Depth = "quiet", surveys: Surveys | None = None
    ) -> ClusterState:
        """Return a state with a current `data_loss` and `emptied_nodes`, as later states have. May block."""
        loss = self._data.check(state, depth, surveys)
        return self._operations.mark(replace(state, data_loss=loss, emptied_nodes=self._data.emptied_nodes))

    def unread_data(self) -> Mapping[str, Unknown]:
        """Return the nodes whose data the last `check_data` for a plan could not compare."""
        return self._data.unread

    def accept_data(self) -> None:
        """Forget what the cluster held before, because its data was replaced or given up on purpose."""
        self._data.forget(self._latest)

    def know_backups(self, state: BackupState) -> None:
        self._poller.configure(backups=state)

    def charts(self, row: EndpointRow, until: float, seconds: float, count: int) -> Mapping[str, Values]:
        """Return a member's metrics over time, from Prometheus if configured, or else from the history.

        Raises ProviderError if the Prometheus query fails.
        """
        if self.prometheus:
            settings = self.provider.observer.profile_keys()
            namespace = str(settings.get("namespace", ""))
            return Prometheus(self.prometheus, namespace).charts(self.state(), row, until, seconds, count)

        if self.history is None:
            return {}
        return self.history.charts(row.key, until, seconds, count)

    def refresh_now(self) -> None:
        self._poller.refresh_now()

    def connect_now(self) -> None:
        self.provider.observer.connect_now()

    @property
    def refresh(self) -> float:
        return self._poller.settings.refresh

    @refresh.setter
    def refresh(self, seconds: float) -> None:
        self._poller.configure(refresh=seconds)

    @property
    def paused(self) -> bool:
        """Whether polling is paused. Actions and health checks still poll."""
        return self._poller.settings.paused

    @paused.setter
    def paused(self, value: bool) -> None:
        self._poller.configure(paused=value)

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
        if self._is_quick:
            return
        state = self._keep_latest(state)
        old = self._published
        self._published = state

        self._notify_watchers(state)

        try:
            self._add_events(old, state)
        except EtcdtuiError as error:
            # For example, a stored plan is unreadable. Report it in the timeline and keep polling.
            self.note(Severity.CRITICAL, str(error), "provider")

    def _notify_watchers(self, state: ClusterState) -> None:
        """Call every subscriber, so that a fault in the history stops no alert. Raises the first error."""
        with self._lock:
            watchers = list(self._watchers)

        errors = []
        for watcher in watchers:
            try:
                watcher(state)
            except Exception as error:  # noqa: BLE001  # raised below
                errors.append(error)

        self.subscriber_error = report_internal_error("subscriber", errors[0]) if errors else ""
        if errors:
            raise errors[0]

    def _add_events(self, old: ClusterState, state: ClusterState) -> None:
        """Add the events since the previous state to the timeline."""
        has_lost_member = len(state.answers) < len(old.answers)
        if has_lost_member and not self.tasks.closed.is_set():
            # Only a member that responds shows which volume it uses.
            self._remember(old)
            self._remember(state)
            self._data.remember(old)

        if events := self.provider.observer.new_events():
            if self._planned:
                events = tuple(self._planned.lower_severity(event) for event in events)
            self._publish(list(events))
        if event := self._replacement.check(state):
            self._publish([event])

        agreed = self._last_agreed(state)
        is_in_transition = agreed is state
        if self._has_first_event:
            self._publish(list(between(old, state, agreed)))
        elif not is_in_transition and self.can_judge(state) and (first := initial_event(state)):
            self._has_first_event = True
            self._publish([first])

        if not self._has_reported_interrupted and self.ready:
            self._has_reported_interrupted = True
            self._report_interrupted()
            self._report_unreadable(state)

    def _last_agreed(self, state: ClusterState) -> ClusterState:
        """Return the state to compare leader and quorum with. During an election it is `state` itself."""
        is_electing = state.pending and not voters_agree(state)
        if is_electing or _is_planned_outage(state):
            return state

        agreed = self._agreed
        self._agreed = state
        return agreed

    @staticmethod
    def _remember(state: ClusterState) -> None:
        """Store the latest state of the members' data, which is checked before they are started again."""
        if state.cluster_id is not None:
            remember(state)

    def _report_unreadable(self, state: ClusterState) -> None:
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
        is_starting = not state.answers and time.monotonic() - self._started_at < FIRST_ANSWER_WAIT
        return not (state.pending or is_starting or _is_planned_outage(state) or self._awaits_process(state))

    def _awaits_process(self, state: ClusterState) -> bool:
        """Return whether the first metrics must still show whose history and alerts these are."""
        is_identified = not self._may_be_twin or bool(state.location.sites)
        reads_metrics = self._poller.settings.metrics_interval is not None
        if is_identified or not reads_metrics:
            return False

        was_scraped = bool(state.measures or state.metrics_errors)
        is_early = time.monotonic() - self._started_at < state.scaled(FIRST_ANSWER_WAIT)
        return is_early and not was_scraped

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
        reader = KeyReader(self)
        reader.revision = revision
        return reader.scan(start, end)

    def lend_nodes(self) -> tuple[Provider, ClusterState]:
        """Return the means to run a temporary etcd on a node. Raises UsageError if that is forbidden."""
        if self.changes_forbidden:
            raise UsageError("in read-only mode, nothing runs on the nodes")
        return self.whole_provider, self.settled()

    def writer(self, member_id: int) -> EtcdWriter:
        """Return write access to a member. Raises Unreachable or UsageError."""
        if self.read_only:
            raise UsageError("read-only mode", "restart without --read-only")

        state = self._latest
        row = state.rows[0] if state.behind_proxy else state.row_of_member(member_id)
        if row is None or not row.endpoint:
            raise Unreachable(f"member {member_id:x} has no endpoint")
        return cast("EtcdWriter", self._poller.api(row.endpoint))

    # -- actions ---------------------------------------------------------------------------

    @property
    def changes(self) -> ActionService:
        if self._changes is None:
            service = ActionService(self, self._change_lock, self._store)
            with self._lock:
                self._changes = self._changes or service
        return self._changes

    def actions(self) -> tuple[Action, ...]:
        return self.changes.actions()

    def prepare(
        self, action_id: str, row: EndpointRow | None = None, options: Mapping[str, Any] | None = None
    ) -> Plan:
        return self.changes.prepare(action_id, row, options)

    def prompts(
        self, action_id: str, row: EndpointRow | None = None, typed: Mapping[str, str] | None = None
    ) -> tuple[Prompt, ...]:
        return self.changes.prompts(action_id, row, typed)

    def verdicts(self, plan: Plan) -> tuple[Answer, ...]:
        return self.changes.verdicts(plan)

    def interrupted(self) -> tuple[InterruptedPlan, ...]:
        """Return the interrupted plans of this cluster, oldest first; none in a read-only session."""
        return self.changes.interrupted() if self._may_have_interrupted() else ()

    def _may_have_interrupted(self) -> bool:
        """Return whether plans, or the snapshot copies of plans, may be left."""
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
        consent: Consent | None = None,
        override: str | None = None,
        accept_data_loss: bool = False,
        progress: Callable[[Progress], None] | None = None,
        cancel: threading.Event | None = None,
    ) -> Result:
        """Run a reviewed plan. `override` and `accept_data_loss` are short for a `consent` with them."""
        consent = consent or Consent(override, accept_data_loss)
        self._running_plan = plan.id
        began = time.time()
        try:
            with lost_terminal.running_plan(cancel):
                result = self.changes.execute(plan, consent=consent, progress=progress, cancel=cancel)
                self.team.record(result, began, self._latest)
                lost_terminal.plan_ended(result, shlex.split(self.target))
            return result
        finally:
            self._running_plan = ""


def _is_planned_outage(state: ClusterState) -> bool:
    """Return whether a running plan is the only reason why the cluster has no quorum."""
    return state.as_planned and service_of(state) is not Service.SERVING


def _outline(state: ClusterState) -> object:
    """Return the facts that a plan waits for, without the figures that every write changes."""
    endpoints = [(row.key, row.state) for row in state.rows]
    nodes = [(node.name, node.run_state, node.pid, node.run, node.brief) for node in state.nodes]
    return endpoints, nodes, state.members
