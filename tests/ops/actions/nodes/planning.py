"""Plans on fake providers, which prove nothing about real nodes."""

from etcdtui.model.cluster import ClusterState
from etcdtui.ops.actions.nodes.start_all import plan_start_all
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.plan import Plan
from etcdtui.providers.offline.data_dir import StoredData
from tests.ops.shared.nodes.disks import Disks
from tests.ops.worlds import CLUSTER, OrchestratedProvider, PlanningProvider, shown
from tests.support.fake import FakeProvider


class Bare(FakeProvider):
    """A provider without any capabilities."""

    name = "bare"
    kind = "endpoints"
    seeds = PlanningProvider.seeds
    dial = PlanningProvider.dial
    close = PlanningProvider.close


def disk(member: int, index: int, term: int = 5) -> StoredData:
    """Return stored data in which all entries except the last are known to be committed."""
    return StoredData("/data", CLUSTER, member, term, index, 10, members=3, committed=index - 1)


def disks(*indexes: int, term: int = 5) -> dict[str, StoredData]:
    """Return the stored data of n1, n2 and so on. `term` applies only to the last node."""
    last = len(indexes)
    return {f"n{n}": disk(n, index, term if n == last else 5) for n, index in enumerate(indexes, 1)}


def planned(state: ClusterState, provider: Disks) -> Plan:
    return plan_start_all(Request(state, provider, None, {}, "p1"))


def order(plan: Plan) -> list[str | None]:
    return [step.args.stored().get("node") for step in plan.steps]


class Together(OrchestratedProvider):
    """A provider whose pods all start with one call. Only some pods' data can be inspected."""

    def __init__(self, blocked: str = "", **held: StoredData | None) -> None:
        self.inspect_data, self.blocked = Disks(**held).inspect_data, blocked

    def start_blocked_reason(self) -> str:
        return self.blocked

    def plan_start_all(self):
        return shown("replicas 3")
