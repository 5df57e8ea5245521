"""The team's history: one line for each finished plan, which every account reads from the nodes.

Any account on a node may have written a line. It is only displayed, and no check relies on it.
"""

import json
from collections.abc import Iterable
from dataclasses import asdict, dataclass

import msgspec

from etcdtui.model.formats import newer
from etcdtui.model.text import sanitize
from etcdtui.model.untrusted import read_json

HISTORY_NAME = "etcdtui-history"
MAX_PLANS = 200
"""The number of the latest plans that every node should have."""
MAX_LINES = 250
"""A node drops its first lines above this number. They are in the order of arrival, whatever the clocks."""
MAX_LINE_BYTES = 1000
MAX_BYTES = MAX_LINES * (MAX_LINE_BYTES + 1)
LINE_START = '{"format":'
"""Every line of every format begins with this."""
_MAX_TIME = 1e11


@dataclass(frozen=True, slots=True)
class FinishedPlan:
    """It has no error text, because an error can quote a stored value."""

    plan: str
    action: str
    title: str
    who: str
    began: float
    """Unix seconds on the operator's clock, like `ended`."""
    ended: float
    outcome: str
    steps_done: int = 0
    steps: int = 0
    cluster_id: str = ""
    """The ID before the plan, in hex."""
    undoes: bool = False
    started: tuple[str, ...] = ()
    """The hex IDs of the members that the plan may have started."""
    may_elect: bool = False
    rollback: str = ""
    """The result of the automatic undo, if there was one."""

    def __post_init__(self) -> None:
        if not (0 < self.began <= self.ended < _MAX_TIME):
            raise ValueError("not a period")

    @property
    def is_done(self) -> bool:
        return self.outcome == "done"

    @property
    def progress(self) -> str:
        """How far an unsuccessful plan has come."""
        steps = "" if self.is_done else f"{self.steps_done} of {self.steps} steps done"
        return ", then ".join(filter(None, (steps, self.rollback)))

    def sentence(self) -> str:
        result = ", ".join(filter(None, (self.outcome, self.progress)))
        return sanitize(f"{self.title}, run by {self.who}: {result}")

    def line(self) -> str:
        return json.dumps({"format": 1, **asdict(self)}, separators=(",", ":"))


def parse_line(line: str) -> FinishedPlan | None:
    """Return None for a line that is damaged, or from a newer etcdtui."""
    if len(line) > MAX_LINE_BYTES or not (line.startswith(LINE_START) and line.isascii()):
        return None
    try:
        stored = read_json(line)
        plan = msgspec.convert(stored, FinishedPlan)
        # This rejects lone surrogates, which no terminal or database takes.
        msgspec.json.encode(plan)
    except ValueError, OverflowError:
        return None
    return None if newer(stored) else plan


def merge(texts: Iterable[str]) -> tuple[dict[str, FinishedPlan], int]:
    """Return the plans of all nodes by their lines, oldest first, and the number of unreadable lines."""
    parsed = {line: parse_line(line) for text in texts for line in text.splitlines()}
    plans = {line: plan for line, plan in parsed.items() if plan is not None}
    return dict(sorted(plans.items(), key=lambda item: item[1].ended)), len(parsed) - len(plans)
