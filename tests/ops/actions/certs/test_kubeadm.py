"""Plans of `certs renew-kubeadm` for mocked hosts. Only tests/labs/kubeadm proves that they work."""

from dataclasses import replace
from unittest.mock import Mock

import pytest

from etcdtui.errors import GuardRefused
from etcdtui.model.cluster import Node, RunState
from etcdtui.model.state.dependents import Dependent, Readiness
from etcdtui.ops.actions.certs.kubeadm import plan_kubeadm_renewal
from etcdtui.ops.engine.action import Request
from etcdtui.providers.certs.kubeadm import KubeadmFile, KubeadmPki
from etcdtui.providers.parts.reading import Observer
from tests.model.findings.states import snapshot
from tests.ops.actions.certs.support import DAY, Authority
from tests.support.notes import note_lines


def plan(expired=(), keys=("ca", "etcd/ca"), lost=(), broken=()):
    ca = Authority()
    pems = {
        name: ca.issue(name, seconds=-1 if name in expired else 99 * DAY)[0]
        for name in ("apiserver", "etcd/peer", "kubelet")
    }
    pems |= dict.fromkeys(("ca", "etcd/ca"), ca.cert)
    files = {name: KubeadmFile(name, f"/pki/{name}.crt", pem.encode()) for name, pem in pems.items()}
    provider = Mock(former_names=())
    provider.observer, provider.orchestration = Observer(), None
    provider.name, provider.kind = "mocked", "ssh"
    provider.control_planes.kubeadm().read.return_value = KubeadmPki(
        "/pki", files, dict.fromkeys(keys, b""), pods=("api",)
    )
    provider.inspector.dependents = lambda node: [
        Dependent("api", node, Readiness.NOT_READY if node in broken else Readiness.READY)
    ]
    state = snapshot(down=lost)
    rows = [
        row if row.member_id in lost else replace(row, node=Node(row.name, RunState.RUNNING))
        for row in state.rows
    ]
    return plan_kubeadm_renewal(Request(replace(state, rows=tuple(rows)), provider))


def nodes_of(plan, verb):
    return [step.args.node for step in plan.steps if step.verb == f"kubeadm.{verb}"]


def test_broken_control_plane_is_restarted_first():
    assert nodes_of(plan(broken=["n3"]), "restart-pods") == ["n3", "n1", "n2"]


def test_kubelet_is_restarted_only_for_its_own_certificate():
    assert not nodes_of(plan(["apiserver"]), "restart-kubelet")
    assert nodes_of(plan(["kubelet"]), "restart-kubelet") == ["n1", "n2", "n3"]


def test_certificate_of_an_external_ca_is_left_out_until_it_is_due():
    assert plan(keys=["ca"]).steps[0].call.endswith("2 files; kubeadm certs renew apiserver")
    with pytest.raises(GuardRefused, match=r"peer.crt: /pki/etcd/ca.key is missing"):
        plan(["etcd/peer"], keys=["ca"])


def test_plan_waits_for_kubectl_only_if_it_reaches_a_quorum():
    assert nodes_of(plan(lost=(3,)), "kubectl") == ["n1", "n2"]
    alone = plan(lost=(2, 3))
    assert nodes_of(alone, "restart-pods") == ["n1"] and not nodes_of(alone, "kubectl")
    assert any("kubectl fails until" in line and "n2, n3" in line for line in note_lines(alone))
