"""Keeps pods that have lost their data from bootstrapping an empty cluster.

With ``initial-cluster-state: new``, such a pod fails only as long as a member answers. So its volume is
fenced before the last member stops. The fence is a file, which no change of the Kubernetes objects removes.
"""

from collections.abc import Sequence
from functools import partial

from etcdtui.model.cluster import RunState
from etcdtui.model.findings.pod_reasons import IMAGE_PULL_ERRORS
from etcdtui.model.notes import StepResult, unchecked
from etcdtui.model.state.quorum import quorum_of
from etcdtui.model.text import name_list
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.providers.kube.statefulset.data.helper_pod import FENCE_VOLUME, Helper, HelperPods
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState, pod_state
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.offline.archive import DATA
from etcdtui.providers.offline.data_dir import ShellFiles, is_blank
from etcdtui.providers.offline.fence import operator
from etcdtui.providers.operation import Operation, together
from etcdtui.providers.script import Script

# etcd may be starting, and create `member` again. Its leftovers are renamed, never deleted.
_FENCE_BLANK = Script(
    DATA,
    FENCE_VOLUME,
    """\
for _ in 1 2 3; do
    rmdir -- "$data/member/snap" "$data/member/wal" 2>/dev/null || :
    (require_empty "$data") || :
    fence_volume "$data" "$data" "$3" || :
    [ ! -f "$data/member" ] || { synced -- "$data"; exit; }
done
echo "$data/member is in use" >&2; exit 1
""",
)


def plan_fence(client: KubeProviderBase, nodes: Sequence[str]) -> Operation:
    """See `Pods.plan_fence`."""
    names = [node for node in nodes if node in client.state().node_names]
    if not names:
        return Operation("", str)
    fences = together([Operation("", partial(_fence, client, name)) for name in names])
    summary = f"block each empty volume of {name_list(names)} with a file named member, through a helper pod"
    return Operation(summary, fences.perform)


def former_pods_could_bootstrap(state: StatefulSetState) -> bool:
    """Return whether the pods above the StatefulSet's size could form a quorum with empty volumes."""
    etcd = state.etcd
    if etcd.scripted and etcd.initial_size is not None:
        # All later pods add themselves to the running cluster.
        founders = etcd.initial_size
    else:
        # The owner may bring back an initial cluster with all pods that have ever run.
        listed = {entry.partition("=")[0] for entry in etcd.initial_cluster.split(",")}
        founders = max([len(listed), *map(etcd.count_with, state.pods_with_pvcs())])
    return founders - etcd.size >= quorum_of(founders)


def _fence(client: KubeProviderBase, node: str) -> StepResult | str:
    """A failure is only a warning, because the restore may be the only way out of the outage."""
    result = attempt(lambda: _try_fence(client, node))
    if isinstance(result, Unknown):
        return StepResult("", (unchecked(f"whether {node} could bootstrap an empty cluster", result.reason),))
    return result


def _try_fence(client: KubeProviderBase, node: str) -> str | Unknown:
    pods = HelperPods(client)
    state = client.refresh_all()
    if node not in state.pods:
        if node in state.etcd.wanted:
            return Unknown("its pod does not exist yet")
        if not state.existing_pvcs(node):
            return ""
        return _fence_if_blank(pods, pods.create(node))

    status = pod_state(state.pods[node], state.etcd.container)
    has_started = status.run_state not in (RunState.STARTING, RunState.UNKNOWN)
    if not has_started or status.waiting_reason in IMAGE_PULL_ERRORS:
        return Unknown("its pod has not started")

    with pods.beside(node, status.machine, is_writable=True) as helper:
        return _fence_if_blank(pods, helper)


def _fence_if_blank(pods: HelperPods, helper: Helper) -> str:
    data_dir = helper.place.data_dir
    if not is_blank(
        ShellFiles(data_dir, lambda argv: b"".join(pods.stream(helper, argv)), helper.place.wal_dir)
    ):
        return ""
    pods.script(helper, _FENCE_BLANK, data_dir, data_dir, operator())
    return f"{helper.node} has no data, and its volume is blocked"
