"""Plans for pods on lost machines, and advice for kubectl, on a fake API. No server is tested."""

import copy
import json

import pytest

from etcdtui.errors import GuardRefused
from etcdtui.model.notes import NoteKind
from etcdtui.ops.engine.action import Request
from etcdtui.ops.reach import plan_within_reach
from etcdtui.ui.rendering.footer import useful_keys
from tests.providers.kube.sets import shape_of
from tests.providers.kube.statefulset.pods.offline import BY_ID, SPACE, Objects
from tests.providers.kube.statefulset.pods.offline import offline as offline
from tests.providers.kube.statefulset.pods.planning import seen


@pytest.mark.parametrize("action", ["stop-node", "restart-node", "kill-node", "stop-all", "start-all"])
def test_action_that_needs_a_lost_machine_is_refused(offline, action):
    api = Objects(shape_of())
    pod = api.objects[f"/api/v1/namespaces/{SPACE}/pods/etcd-1"]
    pod["spec"] = {**pod["spec"], "nodeName": "gone"}
    pod["status"]["conditions"] = [{"type": "Ready", "status": "False"}]
    state = seen(provider := offline(api), api.shape)
    with pytest.raises(GuardRefused, match="etcd-1: its machine is not Ready"):
        plan_within_reach(BY_ID[action], Request(state, provider, state.find("etcd-1"), {}, "p"))


@pytest.mark.parametrize("is_rejected", [False, True])
def test_stop_is_not_offered_after_admission_has_rejected_it(offline, is_rejected):
    provider = offline(api := Objects(shape_of()))
    provider.rejects_halts = is_rejected
    state = seen(provider, api.shape)
    assert ("stop-node" in useful_keys(state, state.find("etcd-1"))) is not is_rejected
    assert "stop-node" in useful_keys(state, state.find("etcd-2"))


@pytest.mark.parametrize(("applied", "warnings"), [(2, 0), (3, 1)])
def test_next_kubectl_apply_is_judged_by_the_applied_manifest(offline, applied, warnings):
    api = Objects(shape_of())
    data = api.objects[f"/apis/apps/v1/namespaces/{SPACE}/statefulsets/etcd"]
    manifest = copy.deepcopy(data)
    manifest["spec"]["replicas"] = applied
    data["metadata"] |= {
        "annotations": {"kubectl.kubernetes.io/last-applied-configuration": json.dumps(manifest)},
        "managedFields": [{"manager": "kubectl-client-side-apply", "fieldsV1": {"f:spec": {}}}],
    }
    owner = offline(api).orchestration.owner
    notes = owner.revert_warnings((), ["etcd-2"], "")
    assert sum(note.kind is NoteKind.WARNING for note in notes) == warnings
    assert not any("image" in note.text for note in owner.tasks_to_keep())
