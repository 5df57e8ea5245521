"""The gRPC requests of one member in a period, and the things that its clients hold."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from enum import StrEnum

from etcdtui.model.monitoring.grpc_api import CallOutcome, MethodUse, codes_for, is_error, methods_for

SERVER_FAILURES = codes_for(CallOutcome.FAILURE)
STREAMS = methods_for(MethodUse.STREAM)
DATA_METHODS = methods_for(MethodUse.DATA)


class Held(StrEnum):
    """The values are used in messages, and stored in the history."""

    WATCHERS = "watchers"
    STREAMS = "streams"
    LEASES = "leases"
    """Only those granted since the member's start: etcd does not count the others."""
    CONNECTIONS = "connections"
    """All open files of the process. All but about 30 are connections."""


def _minus(counts: Mapping[str, int], part: Mapping[str, int]) -> dict[str, int]:
    return {code: rest for code, count in counts.items() if (rest := count - part.get(code, 0)) > 0}


@dataclass(frozen=True, slots=True)
class Calls:
    """The calls of one gRPC method."""

    codes: Mapping[str, int] = field(default_factory=dict)
    """The number of finished calls, by their gRPC code."""
    open: int = 0
    """The calls that were unfinished at the end of the period."""
    timed: int = 0
    spent: float = 0.0
    """The seconds that the `timed` calls took together."""
    is_apply_time: bool = False
    """Whether `spent` leaves out the wait for raft, because etcd measures no more."""
    ours: Mapping[str, int] = field(default_factory=dict)
    """The part of `codes` that etcdtui has sent: this process, or for errors any process of this user."""

    @property
    def count(self) -> int:
        return sum(self.codes.values())

    @property
    def latency(self) -> float | None:
        """The mean in seconds; None if etcd does not measure it."""
        return self.spent / self.timed if self.timed > 0 else None

    def since(self, earlier: Calls) -> Calls:
        return replace(
            self,
            codes=_minus(self.codes, earlier.codes),
            ours=_minus(self.ours, earlier.ours),
            timed=self.timed - earlier.timed,
            spent=self.spent - earlier.spent,
        )


@dataclass(frozen=True, slots=True)
class Traffic:
    """The increase of a member's counters in a period that ends with a scrape."""

    seconds: float = 0.0
    methods: Mapping[str, Calls] = field(default_factory=dict)
    held: Mapping[Held, int] = field(default_factory=dict)
    """The growth in the period. Since the member's start, that is the current number."""
    received: float = 0.0
    sent: float = 0.0
    """Bytes from and to clients."""
    events: float = 0.0
    """Events that were sent to watchers."""
    cpu: float = 0.0
    """Seconds of CPU time."""
    deleted: float = 0.0
    """Deletions that the member has applied, whichever member received them."""

    def calls(self, method: str) -> Calls:
        return self.methods.get(method) or Calls()

    def errors(self, method: str) -> dict[str, int]:
        """Return a method's error codes with their counts, without the codes that healthy clients cause."""
        return {code: count for code, count in self.calls(method).codes.items() if is_error(method, code)}

    def of_others(self) -> Traffic:
        """Subtract our own calls from the counts. Latencies and bytes still include them."""
        methods = {
            name: replace(calls, codes=_minus(calls.codes, calls.ours), ours={})
            for name, calls in self.methods.items()
        }
        return replace(self, methods=methods)

    def rate(self, amount: float) -> float:
        return amount / self.seconds if self.seconds > 0 else 0.0

    def since(self, earlier: Traffic, seconds: float) -> Traffic:
        """Subtract the counters that the same process had `seconds` before."""
        methods = {name: calls.since(earlier.calls(name)) for name, calls in self.methods.items()}
        return Traffic(
            seconds,
            {name: calls for name, calls in methods.items() if calls.codes or calls.open},
            {kind: count - earlier.held.get(kind, 0) for kind, count in self.held.items()},
            self.received - earlier.received,
            self.sent - earlier.sent,
            self.events - earlier.events,
            self.cpu - earlier.cpu,
            self.deleted - earlier.deleted,
        )
