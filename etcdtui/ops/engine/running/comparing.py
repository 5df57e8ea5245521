"""Gives each start, stop and kill of a plan the survey with which it compares its node."""

from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial

from etcdtui.model.cluster import ClusterState
from etcdtui.ops.arguments.nodes import KillNode, StartNode, StopNode
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.engine.running.run import Run
from etcdtui.providers.survey import Section, Surveys
from etcdtui.providers.surveyed import take_surveys
from etcdtui.providers.transaction import BEFORE_START, Transaction, within


class Comparisons:
    """The latest survey of each node, from the review or from the node's last step."""

    def __init__(self, run: Run, reviewed: Surveys) -> None:
        self._run = run
        self._surveys = dict(reviewed)
        self.acted_at: dict[int, float | None] = {}
        """`Transaction.acted_at`, by the index of its step."""

    def renew(self, step: Step) -> None:
        """Survey a node that has changed. Its checks follow, so that a further change is noticed too."""
        self._surveys |= take_surveys(self._run.context.provider, {step.node: Section.SERVICE})

    @contextmanager
    def around(self, index: int) -> Iterator[None]:
        """Within the block, the step with this index is a transaction if it can be one."""
        run = self._run
        step = run.plan.steps[index]
        before = self._surveys.pop(step.node, None)
        survey = run.context.provider.inspector.survey
        is_single_change = isinstance(step.args, (StartNode, StopNode, KillNode))
        if survey is None or not is_single_change or _is_looping(step.node, run.state):
            yield
            return

        following = run.plan.steps[index + 1 : index + 2]
        starts_next = any(
            isinstance(later.args, StartNode) and later.node == step.node for later in following
        )
        sections = BEFORE_START if starts_next else Section.SERVICE
        # Without a stamp, nothing would show that the survey is outdated.
        comparable = before if before is not None and before.stamp is not None else None
        transaction = Transaction(comparable, partial(survey, step.node, sections))
        with within(transaction):
            yield
        self.acted_at[index] = transaction.acted_at
        if transaction.after is not None and starts_next:
            self._surveys[step.node] = transaction.after


def _is_looping(name: str, state: ClusterState) -> bool:
    """Return whether a node's service keeps restarting it, so that it would never be found unchanged."""
    node = state.node(name)
    row = state.row_of_node(name)
    has_answered = row is not None and row.reading.answered
    return node is not None and (node.is_restarting or (node.respawns > 0 and not has_answered))
