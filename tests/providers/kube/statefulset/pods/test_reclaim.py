"""What a review says about the files of a PVC that the plan deletes. The API is a fake."""

from contextlib import closing
from dataclasses import replace

import pytest

from etcdtui.config.remote import KubeProfile
from etcdtui.model.bootstrap.plan import KubeBootstrap, Tls
from etcdtui.model.notes import NoteKind
from etcdtui.ops.actions.bootstrap import plan_destroy
from etcdtui.ops.arguments.cleanup import RemoveLeftovers, Selected
from etcdtui.ops.arguments.members import DecommissionNode, DiscardData, ReplaceVolume
from etcdtui.ops.arguments.recovery import AbandonVolume
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.review import warnings_of
from etcdtui.ops.shared.cleanup.reclaim import show_reclaim_policies
from etcdtui.providers.kube.bootstrap.provider import KubeBootstrapProvider
from etcdtui.providers.kube.connection.api import ApiError, ApiForbidden
from tests.ops.reviews import reviewed, with_reader
from tests.providers.kube.sets import shape_of
from tests.providers.kube.statefulset.pods.offline import SPACE, Objects
from tests.providers.kube.statefulset.pods.offline import offline as offline
from tests.providers.kube.statefulset.pods.planning import seen

POD = "etcd-2"
CLEANUP = RemoveLeftovers(POD, (Selected("volume", f"pvc/data-{POD}", ""),))
DELETIONS = [
    CLEANUP,
    DiscardData(POD),
    ReplaceVolume(POD, {}, ()),
    AbandonVolume(POD, {}),
    DecommissionNode(POD),
]


class Volumes(Objects):
    """The PVC of `POD` is bound to the volume `disk`. The other PVCs have no volume."""

    def __init__(self, policy, shape="scaled-delete"):
        super().__init__(shape_of(shape))
        self.policy = policy
        self.objects[f"/api/v1/namespaces/{SPACE}/persistentvolumeclaims/data-{POD}"]["spec"] = {
            "volumeName": "disk"
        }

    def get(self, path, query=None, timeout=0):
        if path != "/api/v1/persistentvolumes/disk":
            return super().get(path, query, timeout)
        if isinstance(self.policy, Exception):
            raise self.policy
        return {"spec": {"persistentVolumeReclaimPolicy": self.policy}}


def review_of(offline, api, args):
    provider = offline(api)
    request = with_reader(Request(seen(provider, api.shape), provider))
    plan = Plan("p", "test", "test", "test", None, (Step.of(args, "", ""),))
    plan = reviewed(plan, request, show_reclaim_policies)
    assert not plan.refusals
    return plan


@pytest.mark.parametrize("args", DELETIONS, ids=lambda args: args.verb)
def test_every_deletion_warns_of_a_retained_volume(offline, args):
    (note,) = warnings_of(review_of(offline, Volumes("Retain"), args))
    assert "data-etcd-2 stay on PersistentVolume disk" in note.text


@pytest.mark.parametrize("policy", ["Delete", "Recycle"])
def test_erased_volume_needs_no_warning(offline, policy):
    (note,) = review_of(offline, Volumes(policy), CLEANUP).notes
    assert note.kind is NoteKind.EFFECT and "deletes all files of PVC data-etcd-2" in note.text


@pytest.mark.parametrize(
    ("policy", "reason"),
    [(ApiForbidden("forbidden", status=403), "forbidden"), (ApiError("timeout"), "timeout"), ("New", "New")],
)
def test_policy_that_cannot_be_read_is_unknown(offline, policy, reason):
    (note,) = warnings_of(review_of(offline, Volumes(policy), CLEANUP))
    assert "policy is unknown" in note.text and reason in note.text


@pytest.mark.parametrize("args", [DecommissionNode(POD), DiscardData("etcd-1")], ids=["kept", "unbound"])
def test_pvc_that_is_kept_or_has_no_volume_gets_no_note(offline, args):
    assert not review_of(offline, Volumes("Retain", "in-order"), args).notes


@pytest.mark.parametrize(("data", "count"), [("delete", 1), ("keep", 0)])
def test_teardown_warns_of_a_retained_volume(offline, tmp_path, data, count):
    api = Volumes("Retain", "in-order")
    state = seen(offline(api), api.shape)
    for resource in api.objects.values():
        resource["metadata"]["creationTimestamp"] = "2026-01-01T00:00:00Z"

    profile = KubeProfile(
        name="test", namespace=SPACE, statefulset="etcd", bootstrap=KubeBootstrap(tls=Tls.NONE)
    )
    with closing(KubeBootstrapProvider(profile, tmp_path)) as provider:
        plan = plan_destroy(Request(replace(state, members=(), rows=()), provider, None, {"data": data}, "p"))
    assert sum("stay on PersistentVolume disk" in note.text for note in warnings_of(plan)) == count
