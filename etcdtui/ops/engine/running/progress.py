"""The progress reports of a running plan."""

from dataclasses import dataclass
from enum import StrEnum

from etcdtui.ops.engine.cancelling import (
    FIRST,
    End,
)
from etcdtui.ops.engine.plan import (
    Plan,
)


class StepPhase(StrEnum):
    GUARD = "guard"
    RUN = "run"
    VERIFY = "verify"
    DONE = "done"


@dataclass(frozen=True, slots=True)
class Progress:
    """A progress report of a running plan."""

    step_index: int
    """Zero-based index of the current step."""
    total: int
    phase: StepPhase
    text: str

    end: End = FIRST
    """The point at which the plan would stop if it were cancelled now."""
    title: str = ""
    """The title of the current step."""
    plan_title: str = ""
    """Changes when a failed plan is undone automatically."""
    is_routine: bool = False
    """Whether the text only announces the checks or repeats the step's call."""
    fraction: float | None = None
    """The completed share of the step, from 0 to 1, if the step reports it."""
    is_notice: bool = False
    """Whether the text must stay visible after the step, like a refusal that was waived."""
    plan: Plan | None = None
    """The running plan, which is an undo once the reviewed plan goes back."""
