"""Plans and locks for the scripted cluster."""

from dataclasses import replace

from etcdtui.config.profiles import ChangeLock
from etcdtui.model.notes import task
from etcdtui.ops.arguments.cluster import Wait
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.lock import LockOwner
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.registry import ACTIONS
from etcdtui.providers import process_identity
from etcdtui.providers.parts.orchestration import Orchestration
from etcdtui.providers.process_identity import ProcessIdentity
from tests.ops.scripted import TTL, Cluster, Signal

LOCK, KEY = ChangeLock(ttl=TTL), "/etcdtui/lock"
HERE = process_identity.current()
ELSEWHERE = replace(HERE, host="bastion")


def taken(cluster: Cluster, owner: ProcessIdentity | None = ELSEWHERE, *, since: float = 0.0) -> Cluster:
    """Let another console take the lock, regardless of its current holder."""
    cluster.leases[99] = cluster.clock.now + TTL
    holder = LockOwner("ops@bastion", owner, "p9", "restart n3", since or cluster.clock.time())
    cluster.write(KEY, holder.encode() if owner else b"mine", 99)
    return cluster


STOP, START = "stop n2", "start n2"
WAIT = Step(Wait(), "wait", "wait")


def planned(cluster: Cluster, action: str = "restart-node", node: str = "n2") -> Plan:
    """Plan an action. The default, a restart of n2, has two steps: stop and start."""
    row = cluster.state().row_of_node(node)
    chosen = next(a for a in ACTIONS if a.id == action)
    return chosen.plan(Request(cluster.state(), cluster, row, {}, "p1"))


class Cancel(Signal):
    """The cancellation flag."""


class Owned(Cluster):
    """Makes the scripted cluster look like a StatefulSet that a Helm release owns."""

    @property
    def orchestration(self):
        return Orchestration(None, None, None, None, owner=self, machines=None)

    def reverted_reason(self):
        return ""

    def end_plan(self):
        with self.call("end_plan"):
            return (task("reverted"),)

    def tasks_to_keep(self):
        return (task("keep it"),)
