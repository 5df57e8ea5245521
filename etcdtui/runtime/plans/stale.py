"""An interrupted plan whose action is planned again."""

from dataclasses import replace
from typing import NamedTuple

from etcdtui.errors import (
    CannotPlan,
)
from etcdtui.model.notes import warning
from etcdtui.ops.engine import resume
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.plan import Mode, Plan
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.ops.shared.interrupted.reviewed_inputs import (
    find_unreviewed,
)
from etcdtui.ops.shared.interrupted.staleness import foreign_nodes


class StalePlan(NamedTuple):
    """The plan, and how the cluster has changed since."""

    interrupted: InterruptedPlan
    changes: tuple[str, ...]
    copies: CopyReader

    def replaced_by(self, plan: Plan) -> Plan:
        notes = plan.notes
        if self.changes:
            notes = (warning(f"planned again, because {self.sentence()}"), *notes)
        return replace(
            plan,
            title=f"finish: {plan.title}",
            notes=notes,
            origin=self.interrupted.id,
            mode=Mode.REPEATED,
            changed_since=self.changes,
            starts_over=bool(foreign_nodes(self.interrupted, self.copies)),
        )

    def require_as_reviewed(self, plan: Plan, request: Request) -> None:
        """Raise CannotPlan if the new plan has a file or a target that the interrupted plan lacks."""
        state = request.state
        if other := find_unreviewed(self.interrupted.all_steps, plan, state, request.provider):
            hint, command = resume.way_back(self.interrupted, state)
            raise CannotPlan(other.problem, other.advice(hint), command=command)

    def sentence(self) -> str:
        return f"the cluster has changed since the interruption ({'; '.join(self.changes)})"
