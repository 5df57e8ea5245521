"""Fake providers with stored data. They prove nothing about real disks."""

from dataclasses import replace
from types import SimpleNamespace

from etcdtui.errors import NodeError
from etcdtui.model.cluster import ClusterState, Member
from etcdtui.model.observed.mounts import MissingMount
from etcdtui.model.settings.arguments import of_argv
from etcdtui.model.settings.effective import resolve
from etcdtui.providers.offline.data_dir import DataDamaged, StoredData
from etcdtui.providers.parts.hosts import HostAccess, LastUse
from etcdtui.providers.settings.node_config import NodeConfig
from tests.ops.random_worlds import peer
from tests.ops.worlds import CLUSTER, ManagingProvider, PlanningProvider, shown, simple, stubs
from tests.support.fake import ITSELF

EMPTY = StoredData("/data")


def full(member: int, index: int = 100, term: int = 5, members: int = 3) -> StoredData:
    return StoredData("/data", CLUSTER, member, term, index, 10, members=members)


def bootstrapped(member: int) -> StoredData:
    """Return the data of a new cluster's member that is still waiting for its peers."""
    return StoredData("/data", CLUSTER, member, 1, 3, 1, members=3)


class Disks(PlanningProvider):
    """A provider with each node's data by name. None stands for damaged data."""

    def __init__(self, **held: StoredData | None) -> None:
        self.held, self.asked = held, list[str]()

    def inspect_data(self, node: str) -> StoredData:
        self.asked.append(node)
        if (data := self.held[node]) is None:
            raise DataDamaged(f"{node}: damaged", "", is_database=True)
        return data


def unlisted(state: ClusterState) -> ClusterState:
    """Return the state in which no member responds and no member list was ever read."""
    rows = tuple(replace(row, member=None) for row in state.rows)
    return replace(state, rows=rows, members=(), members_known=False)


def never_started(state: ClusterState) -> ClusterState:
    """Return the state in which n3 was added but has never run."""
    added = Member(3, "", (peer(3),))
    rows = tuple(replace(r, member=added) if r.member and r.member.id == 3 else r for r in state.rows)
    return replace(state, rows=rows, members=(*state.members[:2], added))


ONE_DOWN, ALL_DOWN = simple(3, down=(3,)), simple(3, down=(1, 2, 3))


class Hosts(Disks, ManagingProvider, stubs(HostAccess)):
    flags, unmounted, static_pods, broken_kubelets = (), (), (), ()

    def having(self, **fields):
        vars(self).update(fields)
        return self

    def node_config(self, node):
        return NodeConfig(resolve(of_argv(["etcd", *self.flags], "etcd.service")))

    def node_storage(self, node):
        mounts = (MissingMount("/disk", "/etc/fstab", "mount /disk"),) * (node in self.unmounted)
        return SimpleNamespace(missing=lambda: mounts)

    def last_use(self, node, *, is_thorough):
        return LastUse(own=self.held[node])

    def plan_restart(self, node):
        return shown("restart") if node in self.static_pods else None

    control_planes = ITSELF

    def require_kubelet(self, node):
        if node in self.broken_kubelets:
            raise NodeError(f"{node}: the kubelet fails")

    def data_files(self, node):
        return self.held[node]
