"""The health checks, diagnosis and remedies of one session."""

import math
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import closing
from dataclasses import replace
from functools import partial
from pathlib import Path

from etcdtui.model.clues.clue import Clue
from etcdtui.model.clues.ranking import clues_of
from etcdtui.model.cluster import ClusterState, Damage
from etcdtui.model.findings import findings as polled_findings
from etcdtui.model.findings.availability import with_slow_members
from etcdtui.model.findings.causes.incident import distinct_rows
from etcdtui.model.findings.causes.roots import without_conflicts
from etcdtui.model.findings.mounts import read_error
from etcdtui.model.findings.steps import with_step
from etcdtui.model.health import EndpointHealth, Finding, HealthReport
from etcdtui.model.observed.evidence import Evidence
from etcdtui.model.observed.facts import CertificateFact, ClusterFacts
from etcdtui.providers.survey import Surveys
from etcdtui.runtime.diagnosis import health
from etcdtui.runtime.diagnosis.earlier_traffic import watch_refusals, with_earlier_traffic
from etcdtui.runtime.diagnosis.evidence import collect
from etcdtui.runtime.diagnosis.facts import FactsWatcher
from etcdtui.runtime.diagnosis.failed_fixes import killed_members, read_failed_fixes, read_own_work
from etcdtui.runtime.diagnosis.health import COMMAND_TIMEOUT, DIAL_TIMEOUT, check_endpoints
from etcdtui.runtime.diagnosis.remedies import RemedyPlanner
from etcdtui.runtime.diagnosis.remedy_watcher import RemedyWatcher
from etcdtui.runtime.diagnosis.request_clients import with_clients
from etcdtui.runtime.diagnosis.sources import FACTS_TIMEOUT, compare_data, investigate, with_crashes
from etcdtui.runtime.diagnosis.watching import (
    PATIENCE,
    EarlyResults,
    outline,
    read_while_watching,
    slow_members,
)
from etcdtui.runtime.open_cluster import OpenCluster
from etcdtui.runtime.polling.planned_work import with_known_stops
from etcdtui.runtime.polling.poller import Poller
from etcdtui.runtime.surveys import survey_for_diagnosis, survey_for_remedies
from etcdtui.tasks import Tasks


def _without_fixes(findings: Sequence[Finding]) -> tuple[Finding, ...]:
    """Until the planner has judged a fix, it may be one that loses data."""
    return tuple(replace(finding.offering(), manual=()) for finding in findings)


class DiagnosisService:
    """Examines a session's cluster. The poller includes the results in its later states."""

    def __init__(self, session: OpenCluster, poller: Poller, plans_dir: Callable[[], Path]) -> None:
        self._session = session
        self._poller = poller
        self._plans_dir = plans_dir
        self._facts = FactsWatcher(session, lambda facts: poller.configure(facts=facts))
        self._remedies: RemedyWatcher | None = None

    def watch_facts(self) -> None:
        """Keep `ClusterState.facts` up to date from now on. Call it once."""
        self._facts.watch()

    def certificates(self) -> tuple[CertificateFact, ...]:
        """Return all certificates of the last read. `ClusterState.facts` has only those with a problem."""
        return self._facts.certificates()

    def watch_remedies(self) -> None:
        """Keep the planner's answers in `ClusterState` up to date from now on. Call it once."""

        def publish(refused: frozenset[str], damage: tuple[Damage, ...], starts: Mapping[str, str]) -> None:
            self._poller.configure(refused_remedies=refused, damaged_data=damage, start_obstacles=starts)

        self._remedies = watcher = RemedyWatcher(self._session.tasks, self._remedy_planner, publish)
        watcher.update(self._session.state())
        self._session.subscribe(watcher.update)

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
        state = state or self._session.settled(fresh=True)
        limits = {
            "dial_timeout": min(timeout or math.inf, state.scaled(health.DIAL_TIMEOUT)),
            "timeout": timeout or state.scaled(health.COMMAND_TIMEOUT),
        }
        report = health.check(
            state, self._session.reader, wall_time=time.time(), on_result=on_result, **limits
        )
        return replace(
            report, findings=health.add_provider_findings(report.findings, self._session.provider, state)
        )

    def run(
        self,
        on_result: Callable[[EndpointHealth], object] | None = None,
        *,
        on_findings: Callable[[tuple[Finding, ...]], object] = bool,
        compare_data: bool = False,
        watch_until: float = 0.0,
    ) -> HealthReport:
        """Check the health, read all other sources of facts, and plan the remedies.

        Args:
            on_result: gets each endpoint's health at once, and again when the report's own check has run.
            on_findings: gets all findings that are known so far, without their fixes.
            compare_data: whether to compare the hashes of the voters' data. A CORRUPT alarm implies it.
            watch_until: the monotonic time until which the members are polled before they are judged.
        """
        if on_result is not None:
            self._preview_health(on_result)

        def examine(early: EarlyResults | None) -> HealthReport:
            return self._examine(on_result or bool, on_findings, early, compare_data=compare_data)

        timeout = self._session.settled().timeout
        early = read_while_watching(self._session, self._read_facts, watch_until)
        watch_refusals(self._session)
        if not (slow := slow_members(self._session)):
            return examine(early)

        self._poller.configure(timeout=PATIENCE * timeout)
        try:
            report = examine(None)
        finally:
            self._poller.configure(timeout=timeout)
        late = {row.endpoint for row in slow} & {
            endpoint.endpoint for endpoint in report.endpoints if endpoint.health
        }
        rows = [row for row in self._session.state().rows if row.endpoint in late]
        return replace(report, findings=with_slow_members(report.findings, rows, timeout))

    def _preview_health(self, on_result: Callable[[EndpointHealth], object]) -> None:
        """Check the endpoints of the last poll. The report repeats that, on the state that it judges."""
        state = self._session.state()
        if state.pending:
            return

        limits = (state.scaled(DIAL_TIMEOUT), state.scaled(COMMAND_TIMEOUT))
        self._session.tasks.spawn(
            "health", partial(check_endpoints, state, self._session.reader, *limits, on_result)
        )

    def _examine(
        self,
        on_result: Callable[[EndpointHealth], object],
        on_findings: Callable[[tuple[Finding, ...]], object],
        early: EarlyResults | None,
        *,
        compare_data: bool,
    ) -> HealthReport:
        self._session.fresh(compare_all=True)
        state = with_known_stops(self._session.settled(), self._session.state())
        if self._remedies is not None:
            self._remedies.plan_again(state)
        surveys: Surveys = {}
        # The sources read the data again.
        state = replace(state, damaged_data=())
        if early is not None and early.outline == outline(state):
            facts = early.facts
            evidence = early.evidence
        else:
            surveys = survey_for_diagnosis(self._session.provider, state)
            state, facts = self._read_data_and_facts(state, surveys)
            evidence = None
        state = with_earlier_traffic(
            replace(state, facts=facts.condensed(time.time())), self._session.profile
        )
        on_findings(_without_fixes(polled_findings(state)))

        def examine(state: ClusterState, evidence: Evidence | None = None) -> HealthReport:
            check = partial(self.check_health, state, on_result=on_result)
            killed = killed_members(self._plans_dir(), state)
            return investigate(
                self._session,
                state,
                facts,
                check,
                with_hashes=compare_data,
                evidence=evidence,
                killed=killed,
                surveys=surveys,
                work=read_own_work(self._plans_dir(), state),
            )

        report = examine(state, evidence)
        if corrected := with_crashes(self._session, state):
            state = corrected
            surveys = survey_for_remedies(self._session.provider, state)
            report = examine(corrected)
        on_findings(_without_fixes(report.findings))

        planned = self.plan_remedies(
            with_clients(self._session, state, report.findings), state, report.changed_at, surveys
        )
        return replace(report, findings=without_conflicts(planned), measures=tuple(state.measures.values()))

    def _read_data_and_facts(
        self, state: ClusterState, surveys: Surveys
    ) -> tuple[ClusterState, ClusterFacts]:
        unlocked_nodes = self._session.provider.inspector.unlocked_nodes
        unlocked_before = unlocked_nodes()
        with closing(Tasks("")) as tasks:
            checking = tasks.submit("data", partial(self._session.check_data, state, "thorough", surveys))
            facts = self._read_facts(state, surveys)
            state = checking.result()

        # The check of the data may have asked for the sudo password. Otherwise a read would fail again.
        has_failed = any(read_error(replace(state, facts=facts), row) for row in state.rows)
        if has_failed and unlocked_nodes() - unlocked_before:
            facts = self._read_facts(state, surveys)
        return state, facts

    def read_clues(self, state: ClusterState, findings: Sequence[Finding]) -> tuple[Clue, ...]:
        """Probe the nodes, and return the evidence that the findings do not explain. `run` includes it."""
        facts = self._read_facts(state)
        work = read_own_work(self._plans_dir(), state)
        evidence = collect(self._session, state, facts)
        return clues_of(state, facts, evidence, findings, work, self._session.team.of_colleagues())

    def _read_facts(self, state: ClusterState, surveys: Surveys | None = None) -> ClusterFacts:
        return self._facts.read(
            replace(state, rows=distinct_rows(state)), state.scaled(FACTS_TIMEOUT), surveys
        )

    def compare_data(self) -> Finding:
        """Compare the data of all voters. This reads their whole databases."""
        return self.plan_remedies([compare_data(self._session)], self._session.state())[0]

    def plan_remedies(
        self,
        findings: Sequence[Finding],
        state: ClusterState,
        changed_at: float = 0.0,
        surveys: Surveys | None = None,
    ) -> tuple[Finding, ...]:
        """Return the findings, each with the first remedy that can be planned now, or with none.

        Args:
            changed_at: see `HealthReport.changed_at`.
        """
        if not any(finding.remedies or with_step(finding).manual for finding in findings):
            return tuple(findings)
        return self._remedy_planner(state, changed_at, surveys).choose_all(findings)

    def _remedy_planner(
        self, state: ClusterState, changed_at: float = 0.0, surveys: Surveys | None = None
    ) -> RemedyPlanner:
        session = self._session
        failed = read_failed_fixes(self._plans_dir(), state, changed_at)
        return RemedyPlanner(
            state,
            session.whole_provider,
            session.snapshots,
            read_only=session.changes_forbidden,
            failed=failed,
            surveys=survey_for_remedies(session.provider, state) if surveys is None else surveys,
        )
