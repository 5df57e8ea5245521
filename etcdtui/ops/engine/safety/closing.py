"""The closing check of every plan: everything that worked before the first step works after the last.

The exceptions are the outages that follow from the plan's own steps, which its review has announced.
"""

import time
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import replace
from typing import NamedTuple

from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.dependents import POD, Dependent, label_of
from etcdtui.model.state.quorum import is_healthy_voter, quorum_of
from etcdtui.model.state.service import QUORUM, WRITES, Condition, Subject, etcd_nodes
from etcdtui.ops.arguments.cluster import RepeatClosingCheck, WaitForDependents
from etcdtui.ops.arguments.maintenance import PROBE
from etcdtui.ops.arguments.members import AddMember, DropHost
from etcdtui.ops.arguments.nodes import StartNode
from etcdtui.ops.arguments.purposes import Purpose
from etcdtui.ops.arguments.recovery import CopyData, UnarchiveData
from etcdtui.ops.engine.cancelling import ALL_NODES, left_down
from etcdtui.ops.engine.executors import CALL_TIMEOUT, Context, executor
from etcdtui.ops.engine.lock import REQUEST_TIMEOUT
from etcdtui.ops.engine.plan import Plan, Step, all_args
from etcdtui.ops.engine.safety.identity import removed_by
from etcdtui.ops.engine.safety.service import DIAGNOSE, UNREAD, check_service, subject_of

RECOVERY_TIMEOUT = 45.0
"""Seconds for an election, and for the dependents to reconnect."""
ELECTION_TIMEOUT = 5.0
"""Seconds to retry a test write that did not succeed before the plan either."""
STABLE_PERIOD = 2.5
"""Seconds that a dependent must stay ready. Its first answer may be cached from before the change."""
CHECK_INTERVAL = 0.25


class Closing(NamedTuple):
    """The result of the closing check."""

    broken: tuple[Condition, ...] = ()
    """Conditions that had to hold. They fail the plan."""
    remaining: tuple[Condition, ...] = ()
    """Conditions that failed before the plan too, or that could not be checked."""
    needs_attention: bool = False
    """Whether a client is broken although etcd serves it, or a required condition could not be checked."""


def lost_dependents(
    steps: Sequence[Step], state: ClusterState, among: Iterable[Dependent]
) -> list[Dependent]:
    """Return the dependents whose members are all stopped or removed after these steps."""
    down = _nodes_left_down(steps, state)
    if down:
        down |= {node.name for node in state.nodes if node.run_state.has_ended}
    return [dependent for dependent in among if etcd_nodes(dependent, state) <= down]


def _lost_subjects(plan: Plan, state: ClusterState, conditions: dict[Subject, Condition]) -> set[Subject]:
    dependents = [condition.dependent for condition in conditions.values() if condition.dependent]
    lost = lost_dependents(plan.steps, state, dependents)
    return {subject_of(dependent.name, dependent.node, state) for dependent in lost}


def _nodes_left_down(steps: Sequence[Step], state: ClusterState) -> set[str]:
    names = left_down(steps)
    return {node.name for node in state.nodes if ALL_NODES in names or any(map(node.is_named, names))}


def gives_up_quorum(plan: Plan, state: ClusterState) -> bool:
    """Return whether the steps leave too few voters running. The checks have required an override for it."""
    if plan.removes_cluster:
        return True

    down = _nodes_left_down(plan.steps, state)
    if down and not state.members_known:
        return True

    removed = removed_by(plan.steps)
    # etcd counts a new voter at once, but without a node, only the operator can start it.
    unstarted = [add for add in all_args(plan.steps, AddMember) if not add.learner and not add.node]
    if not (down or removed or unstarted):
        return False

    voters = [row for row in state.voters if row.member_id not in removed]
    up = [row for row in voters if is_healthy_voter(state, row) and not (row.node and row.node.name in down)]
    return len(up) < quorum_of(len(voters) + len(unstarted))


def _rebuilds(plan: Plan) -> bool:
    """Return whether the purpose of a plan is a working cluster, so that it must end with one."""
    is_recovery = Purpose.FROM_SURVIVOR in plan.purpose or any(
        isinstance(step.args, CopyData) for step in plan.steps
    )
    return not plan.undoes and (is_recovery or plan.new_cluster_id is not None)


def check_step(required: Collection[Subject]) -> Step:
    """Return the step that is stored after a failed closing check. `resume` repeats only this step."""
    call = f"KV.Txn with a false condition on {PROBE}, and the readiness check of each dependent"
    return Step.of(RepeatClosingCheck(tuple(sorted(required))), "check that the cluster works", call)


@executor(RepeatClosingCheck)
def _check_again(_args: RepeatClosingCheck, _context: Context) -> str:
    """Do nothing. The runner's closing check follows."""
    return "checked quorum, writes and the dependents again"


def _with_unknown(failing: Sequence[Condition], waiting: Sequence[Condition]) -> list[Condition]:
    """A condition that still had time to recover is unknown, not broken."""
    return [replace(failure, works=None) if failure in waiting else failure for failure in failing]


class ClosingCheck:
    """Records what works when it is created, and checks it again after a plan."""

    def __init__(self, context: Context) -> None:
        self._context = context
        state = context.state()
        self._before = check_service(context, state, state.scaled(REQUEST_TIMEOUT))
        self._announced: set[Subject] = set()
        self.required: set[Subject] = set()

    def expect(self, plan: Plan, state: ClusterState) -> None:
        """Determine the required conditions, given the state in which a plan's first checks have passed."""
        if any(isinstance(step.args, UnarchiveData) for step in plan.steps):
            # Archived data comes back with the problems that the cluster had. They are only reported.
            return

        if not _rebuilds(plan) and gives_up_quorum(plan, state):
            self._announced = {QUORUM}
            return

        self._announced = _lost_subjects(plan, state, self._before)
        for drop in all_args(plan.steps, DropHost):
            # The dependents on a host that leaves the profile cannot be read any more.
            self._announced |= {subject_of(subject.name, drop.node, state) for subject in self._before}
        if isinstance(last := plan.steps[-1].args, StartNode):
            # The plan does not wait for the readiness probe of this pod.
            self._announced.add(subject_of(POD, last.node, state))
        self.required = {subject for subject, condition in self._before.items() if condition.works}
        if _rebuilds(plan):
            self.required |= {QUORUM, WRITES}
        for earlier in all_args(plan.steps, RepeatClosingCheck):
            self.required |= {subject_of(name, node, state) for name, node in earlier.required}
        self.required -= self._announced

    def run(
        self,
        plan: Plan,
        state: ClusterState | None,
        report: Callable[[str], None],
        is_cancelled: Callable[[], bool],
    ) -> Closing:
        """Wait until everything that is required works, or until that is not to be expected any more.

        Args:
            state: a state that was polled after the last step, if there is one.
        """
        if QUORUM in self._announced:
            return Closing()

        has_waited = any(isinstance(step.args, WaitForDependents) for step in plan.steps)
        with_dependents = has_waited or any(s.node for s in (*self._before, *self.required))
        began = time.monotonic()
        is_stable = isinstance(plan.steps[-1].args, WaitForDependents)

        while True:
            elapsed = time.monotonic() - began
            state = state or self._poll()
            # A write that was sent to a dead leader is never answered, so the first attempts are short.
            timeout = state.scaled(min(REQUEST_TIMEOUT + elapsed / 2, CALL_TIMEOUT))
            now = check_service(self._context, state, timeout, with_dependents=with_dependents)
            failing = self._failing(plan, now, state)

            waiting = [failure for failure in failing if elapsed < state.scaled(self._timeout(failure))]
            dependents = [condition.dependent for condition in now.values() if condition.dependent]
            has_server = any(not dependent.is_pod for dependent in dependents)
            is_early = has_server and not is_stable and elapsed < STABLE_PERIOD
            is_hopeless = any(self._is_final(failure) for failure in failing)
            if is_hopeless or not (waiting or is_early):
                return self._judge(failing)

            if is_cancelled():
                return self._judge(_with_unknown(failing, waiting))

            if waiting:
                report(f"closing check: {waiting[0].problem}")
            time.sleep(CHECK_INTERVAL)
            state = None

    def _poll(self) -> ClusterState:
        try:
            return self._context.fresh()
        except EtcdtuiError:
            return self._context.state()

    def _failing(self, plan: Plan, now: dict[Subject, Condition], state: ClusterState) -> list[Condition]:
        """Return the conditions that do not hold, omitting the consequences of another failure."""
        for subject in (QUORUM, WRITES):
            if not now[subject].works:
                # An API server can be ready under NOSPACE, and a pod fails its probe only some time later.
                return [now[subject]]

        # Without quorum, no dependent was known before the plan.
        announced = self._announced | (_lost_subjects(plan, state, now) - self.required)
        failing = []
        for subject, condition in now.items():
            if not condition.works and subject not in announced:
                failing.append(condition)

        for subject in sorted(self.required - now.keys()):
            node = state.node(subject.node)
            label = label_of(*subject)
            if Subject(UNREAD, subject.node) in now or (node is not None and node.unreachable):
                failing.append(Condition(subject, None, f"{label} could not be checked", DIAGNOSE))
            else:
                failing.append(
                    Condition(subject, works=False, problem=f"{label} was not found any more", fix=DIAGNOSE)
                )

        return failing

    def _timeout(self, condition: Condition) -> float:
        if condition.subject in self.required:
            return RECOVERY_TIMEOUT + (condition.dependent.probe_time if condition.dependent else 0)
        return ELECTION_TIMEOUT if condition.is_transient else 0.0

    def _is_final(self, condition: Condition) -> bool:
        return condition.needs_repair and condition.subject in self.required

    def _judge(self, failing: Sequence[Condition]) -> Closing:
        broken = []
        remaining = []
        for condition in failing:
            if condition.subject in self.required and condition.works is False:
                broken.append(condition)
            else:
                remaining.append(condition)

        needs_attention = any(self._needs_attention(condition) for condition in remaining)
        return Closing(tuple(broken), tuple(remaining), needs_attention)

    def _needs_attention(self, condition: Condition) -> bool:
        if condition.subject in self.required:
            return True
        if condition.dependent is None or condition.dependent.is_pod:
            return False
        return condition.works is False and not condition.lacks_etcd
