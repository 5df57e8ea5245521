"""One line of evidence."""

from collections.abc import Sequence
from enum import StrEnum
from typing import NamedTuple

from etcdtui.model.text import duration, name_list, sanitize

HEALTHY_LINES = 5
PROBLEM_LINES = 8
_HEAD = 260
_TAIL = 140


class ClueKind(StrEnum):
    """The values appear in JSON."""

    PLAN = "plan"
    CRASH = "crash"
    RESTART = "restart"
    ELECTION = "election"
    PROBE = "probe"
    START = "start"
    LOG = "log"
    EVENT = "event"
    REQUESTS = "requests"
    SETTING = "setting"


_SUBJECTS = {ClueKind.ELECTION: "leader", ClueKind.PLAN: "another account's plan"}
_VERBS = {
    ClueKind.CRASH: " failed",
    ClueKind.RESTART: " restarted",
    ClueKind.ELECTION: " election",
    ClueKind.START: " started",
    ClueKind.LOG: " logged",
}


class StartChange(NamedTuple):
    member: str
    name: str
    old: str
    new: str
    """Both values are empty for an unset setting."""


class Clue(NamedTuple):
    """All text is untrusted. Times are Unix seconds on our clock, and 0 if unknown."""

    kind: ClueKind
    members: tuple[str, ...]
    text: str
    times: int = 1
    first: float = 0.0
    last: float = 0.0
    example: str = ""
    """The whole log line or response."""
    changes: tuple[StartChange, ...] = ()
    is_minor: bool = False
    """Whether it has stopped, is not new, or is a usual consequence of other problems."""
    affects_clients: bool = False

    @property
    def is_news(self) -> bool:
        """Whether clients can notice it, such as an election. A page without a problem has all news."""
        is_plain_start = self.kind is ClueKind.START and not self.changes
        is_event = self.kind in (ClueKind.PLAN, ClueKind.RESTART, ClueKind.ELECTION, ClueKind.REQUESTS)
        return is_plain_start or is_event or self.affects_clients

    def line(self, now: float, *, whole: bool = False) -> str:
        """Return it as in ``n1, n2 logged 12 times, 5m00s to 2s ago: text``."""
        ages = dict.fromkeys(duration(now - moment) for moment in (self.first, self.last) if moment)
        comma = "," if ages else ""
        count = f" {self.times:,} times{comma}" if self.times > 1 else ""
        period = f" {' to '.join(ages)} ago" if ages else ""
        subject = _SUBJECTS.get(self.kind) or sanitize(name_list(self.members), 200)
        text = sanitize(self.text)
        if len(text) > _HEAD + _TAIL and not whole:
            # A Go error ends with its reason.
            text = f"{text[:_HEAD]}…{text[-_TAIL:]}"
        return f"{subject}{_VERBS.get(self.kind, '')}{count}{period}: {text}"


def brief_lines(clues: Sequence[Clue], now: float, *, has_problems: bool, opener: str) -> list[str]:
    """Return the first few lines. The last line counts the others, which `opener` lists."""
    count = PROBLEM_LINES if has_problems else HEALTHY_LINES
    lines = [clue.line(now) for at, clue in enumerate(clues) if at < count or clue.is_news]
    if hidden := len(clues) - len(lines):
        lines[-1] += f" ({opener} lists {hidden} more)"
    return lines
