"""The cluster state of a provider on fake objects. It proves nothing about etcd."""

from etcdtui.model.cluster import ClusterState, Member, Reading
from etcdtui.model.state.topology import join_rows
from etcdtui.providers.kube.provider import KubeProvider
from tests.model.build import up
from tests.providers.kube.sets import Shape
from tests.providers.kube.statefulset.pods.offline import SPACE
from tests.support.releases import BUILT


def seen(provider: KubeProvider, shape: Shape) -> ClusterState:
    """Return the cluster state in which every running pod is a healthy member."""
    hosts = {
        pod: f"{pod}.{shape.service(s)}.{SPACE}.svc.cluster.local"
        for s in shape.sets
        for pod in shape.pods(s)
    }
    members = tuple(
        Member(at, pod, (f"http://{host}:2380",), (f"http://{host}:2379",))
        for at, (pod, host) in enumerate(hosts.items(), 1)
    )
    provider.refresh()
    # A session does this when it connects to the members.
    provider.siblings.look_for(hosts.values())
    nodes = provider.nodes()
    run = {node.name for node in nodes if str(node.run_state) == "running"}
    leader = next((m.id for m in members if m.name in run), 0)
    readings: dict[str, Reading] = {
        m.client_urls[0]: up(m.id, leader, version=BUILT["3.5"]) for m in members if m.name in run
    }
    rows = join_rows(members, nodes, readings)
    return ClusterState("test", rows, members, True, nodes=nodes, taken_at=100.0, refresh=1e9)
