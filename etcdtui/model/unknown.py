"""The answers of a probe: present, absent, or unknown with a reason.

A probe returns `Presence` for a yes-or-no question, and ``T | Unknown`` for a value. mypy rejects both the
use of such a value and a plain ``if`` on a `Presence`, so each caller has to decide what unknown means.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from enum import Enum
from typing import Final

from etcdtui.errors import EtcdtuiError, OutcomeUnknown, ProviderError


@dataclass(frozen=True, slots=True)
class Unknown:
    """A fact that could not be read. It confirms no cause and passes no precondition."""

    reason: str
    """Untrusted text."""
    has_failed: bool = field(default=False, compare=False)
    """Whether the read should have worked. False if the account or the node's setup never allows it."""

    @classmethod
    def of(cls, error: EtcdtuiError) -> Unknown:
        return cls(error.message, has_failed=not error.is_lasting)

    def about(self, subject: str) -> Unknown:
        return replace(self, reason=f"{subject} ({self.reason})")


class Known(Enum):
    PRESENT = "present"
    ABSENT = "absent"
    """The source has answered that there is no such thing, as with ENOENT or HTTP 404."""


PRESENT: Final = Known.PRESENT
ABSENT: Final = Known.ABSENT
Presence = Known | Unknown


def attempt[T](probe: Callable[[], T]) -> T | Unknown:
    """Run a provider's probe, and return its failure as a value."""
    try:
        return probe()
    except (ProviderError, OutcomeUnknown) as error:
        return Unknown.of(error)


def split[T](facts: Mapping[str, T | Unknown]) -> tuple[dict[str, T], dict[str, Unknown]]:
    """Return the known facts and the unknown facts."""
    known = {name: fact for name, fact in facts.items() if not isinstance(fact, Unknown)}
    return known, {name: fact for name, fact in facts.items() if isinstance(fact, Unknown)}
