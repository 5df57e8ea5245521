"""Pods on a Kubernetes node that is not Ready. The conditions are copied from a real cluster."""

import pytest

from etcdtui.model.cluster import RunState
from etcdtui.model.unknown import Unknown
from etcdtui.providers.kube.statefulset.observe.lost_pods import with_node_state
from etcdtui.providers.kube.statefulset.observe.state import pod_state
from tests.providers.kube.statefulset.observe.objects import READY, pod

MARKED = [{"type": "Ready", "status": "False"}, {"type": "ContainersReady", "status": "True"}]
UNREADY = [
    {"type": kind, "status": "False", "reason": "ContainersNotReady"} for kind in ("Ready", "ContainersReady")
]
GATED = [{"type": "Ready", "status": "False", "reason": "ReadinessGatesNotReady"}, MARKED[1]]
UP, DOWN = (
    {"status": {"conditions": [{"type": "Ready", "status": status}]}} for status in ("True", "Unknown")
)
FORBIDDEN = Unknown("may not get nodes")


@pytest.mark.parametrize(
    ("status", "node", "problem"),
    [
        ({"conditions": MARKED}, DOWN, "is not Ready"),
        ({"conditions": UNREADY}, DOWN, "is not Ready"),
        ({"conditions": MARKED}, {}, "no longer exists"),
        ({"conditions": MARKED}, FORBIDDEN, "is not Ready"),
        ({"conditions": UNREADY, "deleted": True}, FORBIDDEN, "has not confirmed the pod's deletion"),
        ({"conditions": MARKED, "deleted": True}, UP, ""),
        ({"conditions": UNREADY}, FORBIDDEN, ""),
        ({"conditions": GATED}, FORBIDDEN, ""),
        ({"conditions": READY}, FORBIDDEN, ""),
        ({"conditions": UNREADY, "phase": "Failed"}, DOWN, ""),
    ],
)
def test_status_from_a_lost_node_is_unknown(status, node, problem):
    given = pod(**status)
    given["spec"]["nodeName"] = "m1"
    state = pod_state(with_node_state(given, {"m1": node}), "etcd")
    assert state.node_problem == (problem and f"Kubernetes node m1 {problem}")
    assert (state.run_state is RunState.UNKNOWN) == bool(problem)
