"""A model of what each fault looks like from outside. Only the labs' test_verdict.py prove that."""

from dataclasses import dataclass, replace
from enum import StrEnum

from etcdtui.model.cluster import NO_ANSWER, ClusterState, Member, Node, Reading, RunState, State
from etcdtui.model.state.topology import join_rows, mark_unreachable
from tests.model.build import status


class Fault(StrEnum):
    UP = "up"
    STOPPED = "stopped"
    FROZEN = "frozen"
    NO_DISK = "no-disk"
    DEAD = "dead"
    ISOLATED = "isolated"
    """Cut off from its peers."""
    HIDDEN = "hidden"
    """Cut off from us."""


OUTAGE_LABELS = ("No quorum", "No leader", "Quorum unknown", "No answer")
PROVIDERS = ("hosts", "pods", "endpoints")
HISTORIES = ("watched", "opened", "restarted")
"""etcdtui saw the healthy cluster; it was opened during the fault; also, the members have restarted."""
_RUN_STATES = {
    Fault.STOPPED: RunState.STOPPED,
    Fault.NO_DISK: RunState.STOPPED,
    Fault.FROZEN: RunState.FROZEN,
    Fault.DEAD: RunState.UNKNOWN,
    Fault.HIDDEN: RunState.UNKNOWN,
}


@dataclass(frozen=True)
class World:
    faults: tuple[Fault, ...]
    provider: str = "hosts"
    history: str = "watched"

    def having(self, *faults: Fault) -> list[int]:
        return [number for number, fault in enumerate(self.faults, 1) if fault in faults]

    @property
    def has_quorum(self) -> bool:
        return 2 * len(self.having(Fault.UP, Fault.HIDDEN)) > len(self.faults)

    @property
    def serves_us(self) -> bool:
        return self.has_quorum and Fault.UP in self.faults

    @property
    def can_return(self) -> bool:
        """Whether a quorum still has its data."""
        return 2 * len(self.having(Fault.NO_DISK)) < len(self.faults)

    def state(self) -> ClusterState:
        numbers = range(1, len(self.faults) + 1)
        members = tuple(Member(n, f"n{n}", (f"http://h{n}:2380",), (f"http://h{n}:2379",)) for n in numbers)
        readings = {member.client_urls[0]: self._reading(member.id) for member in members}
        nodes = () if self.provider == "endpoints" else tuple(map(self._node, members))
        answers = [reading for reading in readings.values() if reading.answered]
        is_listed = bool(answers) or self.history == "watched"
        rows = join_rows(members if is_listed else (), nodes, readings)
        is_confirmed = self.serves_us and 2 * len(self.having(Fault.UP)) <= len(members)
        return ClusterState(
            "prod",
            mark_unreachable(rows, readings) if is_confirmed else rows,
            members if is_listed else (),
            members_known=is_listed,
            members_error="" if answers else NO_ANSWER,
            alarms=() if answers else None,
            nodes=nodes,
            taken_at=100.0,
            quorum_confirmed=is_confirmed,
            emptied_nodes=frozenset(f"n{n}" for n in self.having(Fault.NO_DISK) if nodes),
        )

    def _reading(self, number: int) -> Reading:
        fault = self.faults[number - 1]
        leader = self.having(Fault.UP, Fault.HIDDEN)[0] if fault is Fault.UP and self.has_quorum else 0
        answer = status(number, leader, version="3.5.36")
        if leader or (fault in (Fault.UP, Fault.ISOLATED) and self.history != "restarted"):
            return Reading(None, answer, "", 0.002, 100.0, 100.0)
        down = Reading(State.DOWN, answer if self.history == "watched" else None, "no answer", read_at=100.0)
        if fault in (Fault.DEAD, Fault.HIDDEN) and self.provider != "endpoints":
            return replace(down, outcome=State.UNKNOWN, reason="no route")
        if fault in (Fault.STOPPED, Fault.NO_DISK):
            return replace(down, reason="connection refused", was_refused=True)
        return replace(down, timed_out=True)

    def _node(self, member: Member) -> Node:
        fault = self.faults[member.id - 1]
        return Node(
            member.name,
            _RUN_STATES.get(fault, RunState.RUNNING),
            peer_urls=member.peer_urls,
            client_urls=member.client_urls,
            unreachable=fault in (Fault.DEAD, Fault.HIDDEN),
            machine=f"h{member.id}",
            describe_command=f"kubectl describe pod {member.name}" * (self.provider == "pods"),
        )
