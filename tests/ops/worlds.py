"""Random clusters, each with its true state and the console's view of it, and a provider that
can only plan.
"""

from dataclasses import dataclass, replace
from functools import partial
from types import SimpleNamespace
from typing import Any, NoReturn

from hypothesis import strategies as st

from etcdtui.model.cluster import ClusterState, EndpointStatus, Member, Node, Reading, RunState, State
from etcdtui.model.notes import effect
from etcdtui.model.state.quorum import quorum_of
from etcdtui.model.state.topology import join_rows
from etcdtui.providers.base import POD_TIMEOUTS
from etcdtui.providers.operation import Operation
from etcdtui.providers.parts.hosts import ControlPlanes, HostAccess
from etcdtui.providers.parts.nodes import Data, OfflineTools, Provisioning, Settings
from etcdtui.providers.parts.orchestration import (
    Budget,
    Machines,
    ObjectOwner,
    Orchestration,
    Pods,
    Replicas,
    Volumes,
)
from etcdtui.providers.setup.host_setup import HostSetup
from tests.support.fake import ITSELF, FakeLifecycle, FakeProvider

CLUSTER = 0xC1
NOW = 1000.0


class PlanningProvider(FakeLifecycle):
    """A fake provider that describes actions but cannot run them, which is enough for planning."""

    name = "lab"
    kind = "paper"

    def nodes(self) -> tuple[Node, ...]:
        raise AssertionError("planning must not list nodes")

    def plan_kill(self, node):
        return shown(f"kill {node}")

    def start_node(self, node: str) -> str:
        raise AssertionError("planning must not act")

    def stop_node(self, node: str, timeout: float) -> str:
        raise AssertionError("planning must not act")


def _must_not_act(*_args: object) -> NoReturn:
    raise AssertionError("planning must not call this")


def shown(summary: str) -> Operation:
    """Return an operation that can only be reviewed."""
    return Operation(summary, _must_not_act)


_ATTRIBUTES = {
    Provisioning: "provisioning", Data: "data", Settings: "settings", OfflineTools: "tools",
    HostAccess: "host_access", ControlPlanes: "control_planes",
}  # fmt: skip
_NOTHING_TO_REPORT = {
    None: "blank_node obstacle plan_start_dependencies proposal require_channels require_hosts "
    "require_kubelet require_root save_records",
    "": "archive_path leaving_reason read_note reverted_reason separate_wal_dir shared_api_endpoint "
    "unlisted_entry",
    False: "deletes_volumes",
    (): "end_plan in_place_notes known_records managers "
    "missing_tools planned_nodes reclaim_notes revert_warnings tasks_after_move tasks_after_removal "
    "tasks_to_keep",
}
"""The methods that most plans call, by their result on a cluster without anything special."""


def stubs(*parts: type) -> Any:
    """Return a base class that has these parts. Most of their methods fail unless they are overridden."""
    results = {name: result for result, names in _NOTHING_TO_REPORT.items() for name in names.split()}
    results["plan_setup"] = HostSetup()
    members = {_ATTRIBUTES[part]: ITSELF for part in parts if part in _ATTRIBUTES}
    for name in (name for part in parts for name in dir(part) if name[0] != "_" and name != "tools"):
        members[name] = staticmethod(partial(_return, results[name])) if name in results else _must_not_act
    return type("Stubs", (FakeProvider,), members)


def _return(result, *_args, **_kwargs):
    return result


class ManagingProvider(PlanningProvider, stubs(Provisioning, Data, Settings)):
    """A fake provider. Each test overrides the methods that its plan needs."""

    def plan_require_data(self, node):
        return None

    def plan_stage_restore(self, node, *args, **options):
        return shown(f"prepare {node}")

    def plan_unstage_restore(self, node):
        return shown(f"clean {node}")

    def data_files(self, node):
        return SimpleNamespace(
            path="/data",
            list=dict,
            read=_must_not_act,
            has_only_zeros=None,
            may_have_v2=None,
            clock_offset=0.0,
        )

    def can_bump(self, node: str) -> bool:
        return True

    def restore_disks(self, node: str) -> tuple[Any, ...]:
        return ()

    def node_settings(self, node: str) -> tuple[Any, ...]:
        return ()


class OrchestratedProvider(ManagingProvider, stubs(Pods, Replicas, Volumes, Budget, ObjectOwner, Machines)):
    """A fake StatefulSet provider. Each test overrides the methods that its plan needs."""

    timeouts = POD_TIMEOUTS
    orchestration = property(lambda self: Orchestration(*[self] * len(Orchestration._fields)))

    def return_blocked_reason(self, node: str) -> str:
        return ""

    def manages_members(self) -> bool:
        return False

    def registers_itself(self, node: str) -> bool:
        return False

    def halt_doubt(self, node: str) -> str:
        return ""

    def former_nodes(self) -> tuple[str, ...]:
        return ()

    def join_doubt(self, node: str) -> str:
        return ""

    def foreign_data_reason(self, node: str) -> str:
        return ""

    def removal_notes(self):
        return (effect("their volumes are kept"),)


def url(number: int) -> str:
    return f"http://10.0.0.{number}:2379"


def answer(
    member: int, leader: int = 1, term: int = 5, cluster: int = CLUSTER, learner: bool = False
) -> Reading:
    status = EndpointStatus(cluster, member, 10, term, "3.5.1", 20480, leader, 99, is_learner=learner)
    return Reading(None, status, "", 0.001, NOW, NOW)


def silent(outcome: State = State.DOWN, reason: str = "connection refused") -> Reading:
    return Reading(outcome, None, reason, None, NOW)


def node(number: int, state: RunState = RunState.RUNNING) -> Node:
    pid = 4700 + number if state in (RunState.RUNNING, RunState.FROZEN) else None
    detail = f"pid {pid}" if pid else ""
    peer = f"http://10.0.0.{number}:2380"
    return Node(f"n{number}", state, detail, pid, f"n{number}", (peer,), (url(number),))


def member(number: int, *, learner: bool = False) -> Member:
    return Member(number, f"n{number}", (f"http://10.0.0.{number}:2380",), (url(number),), learner)


def picture(
    members: tuple[Member, ...], nodes: tuple[Node, ...], readings: dict[str, Reading], *, known: bool = True
) -> ClusterState:
    listed = members if known else ()
    rows = join_rows(listed, nodes, readings)
    return ClusterState("lab", rows, listed, known, nodes=nodes, taken_at=NOW)


def simple(count: int = 3, down: tuple[int, ...] = (), leader: int = 1) -> ClusterState:
    """Return a cluster of `count` voters, with those in `down` stopped.

    Without a quorum there is no leader.
    """
    numbers = range(1, count + 1)
    if count - len(down) < quorum_of(count):
        leader = 0
    elif leader in down:
        leader = min(set(numbers) - set(down))
    return picture(
        tuple(member(n) for n in numbers),
        tuple(node(n, RunState.STOPPED if n in down else RunState.RUNNING) for n in numbers),
        {url(n): silent() if n in down else answer(n, leader) for n in numbers},
    )


@dataclass(frozen=True)
class World:
    """The true state of a cluster, and the console's snapshot of it."""

    voting: frozenset[int]
    """Voters that are running and connected to the leader. Only these really count for quorum."""
    voters: int
    state: ClusterState

    @property
    def quorum(self) -> int:
        return quorum_of(self.voters)


_ENDS = (RunState.STOPPED, RunState.FAILED, RunState.FROZEN)


@st.composite
def worlds(draw: st.DrawFn) -> World:
    """Generate clusters with voters, learners and unstarted members in random failure states."""
    count = draw(st.integers(1, 7))
    learner = count + 1 if draw(st.booleans()) else 0
    unstarted = count + 2 if draw(st.integers(0, 4)) == 0 else 0
    numbers = list(range(1, count + 1))
    ended = {n: draw(st.sampled_from(_ENDS)) for n in numbers if draw(st.integers(0, 3)) == 0}
    cut_off = {n for n in numbers if n not in ended and draw(st.integers(0, 5)) == 0}
    voting = frozenset(n for n in numbers if n not in ended and n not in cut_off)
    voters = count + (1 if unstarted else 0)
    works = len(voting) >= quorum_of(voters)
    election = works and draw(st.integers(0, 5)) == 0
    leader = draw(st.sampled_from(sorted(voting))) if works and not election else 0

    def seen(n: int) -> Reading:
        if n in ended:
            return silent()
        if n in cut_off:
            old = draw(st.sampled_from([0, *numbers]))
            # Without pre-vote, a partitioned member increases its term and then reports no leader.
            return answer(n, old, 4) if old else answer(n, 0, draw(st.integers(4, 9)))
        hidden = 9 if election else draw(st.integers(0, 9))
        if hidden == 0:
            return silent(State.DOWN, "deadline exceeded")
        if hidden == 1:
            return silent(State.NOT_PERMITTED, "permission denied")
        return silent(State.UNKNOWN, "not read yet") if hidden == 2 else answer(n, leader)

    readings = {url(n): seen(n) for n in numbers}
    members = [member(n) for n in numbers]
    nodes = [node(n, ended.get(n, RunState.RUNNING)) for n in numbers]
    if learner:
        members.append(member(learner, learner=True))
        nodes.append(node(learner))
        readings[url(learner)] = answer(learner, leader, learner=True)
    if unstarted:
        members.append(Member(unstarted, "", (f"http://10.0.0.{unstarted}:2380",)))
    nodes = [
        replace(n, run_state=RunState.UNKNOWN, pid=None) if draw(st.integers(0, 9)) == 0 else n for n in nodes
    ]
    nodes = [n for n in nodes if draw(st.integers(0, 9))]
    for foreign in range(20, 20 + draw(st.integers(0, 2))):
        readings[url(foreign)] = answer(foreign, 20, cluster=0xF0)
    if draw(st.booleans()) and 1 in voting:
        readings["http://balancer:2379"] = readings[url(1)]
    snapshot = picture(tuple(members), tuple(nodes), readings, known=draw(st.integers(0, 9)) > 0)
    if draw(st.integers(0, 9)) == 0:
        snapshot = _stale(snapshot, numbers, leader or 1)
    return World(voting, voters, snapshot)


def _stale(state: ClusterState, numbers: list[int], leader: int) -> ClusterState:
    """Return a stale snapshot from a minute ago, when all members were healthy."""
    readings = {url(n): replace(answer(n, leader), read_at=NOW - 60) for n in numbers}
    rows = join_rows(state.members, state.nodes, readings)
    return replace(state, rows=rows, paused=True)
