"""The helper pods that a plan deletes. The API is a fake, so this proves nothing about PVC protection."""

import json
import os
from dataclasses import replace

import pytest

from etcdtui.errors import NodeError
from etcdtui.providers.kube.statefulset.data import helper_owners
from etcdtui.providers.kube.statefulset.data.helper_pod import CREATOR_ANNOTATION, helper_pod
from etcdtui.providers.kube.statefulset.observe.volumes import DataPlace
from etcdtui.providers.process_identity import _start_time, current
from tests.providers.kube.sets import shape_of
from tests.providers.kube.statefulset.pods.offline import SPACE, Objects
from tests.providers.kube.statefulset.pods.offline import offline as offline

CORE = f"/api/v1/namespaces/{SPACE}"
SET = f"/apis/apps/v1/namespaces/{SPACE}/statefulsets/etcd"
RUNNING = replace(current(), pid=os.getppid(), started=_start_time(os.getppid()))
EXITED = replace(current(), started="0")
ELSEWHERE = replace(EXITED, host="bastion")


class Api(Objects):
    """etcd-2 is stopped, and a removed etcd-3 has left its PVC."""

    def __init__(self):
        super().__init__(shape_of("in-order"), 1)
        self.deleted = []
        claim = {"name": "data-etcd-3", "uid": "pvc-etcd-3"}
        self.objects[f"{CORE}/persistentvolumeclaims/data-etcd-3"] = {"metadata": claim}

    def get(self, path, query=None, timeout=0):
        found = super().get(path, query, timeout)
        if "labelSelector" not in (query or {}):
            return found
        label = query["labelSelector"].partition("=")[0]
        return {"items": [pod for pod in found["items"] if label in pod["metadata"]["labels"]]}

    def delete(self, path, uid="", **_options):
        assert uid == self.objects.pop(path)["metadata"]["uid"]
        self.deleted.append(path.rpartition("/")[2])

    def patch(self, *_request, **_options):
        """Accept the new number of replicas."""

    def add_helper(self, node, creator=None, *, suffix="-reader", phase="Running"):
        place = DataPlace("/data", "/data", ({"name": "data", "mountPath": "/data"},))
        pod = helper_pod(self.objects[SET], node, place, "")
        meta = pod["metadata"]
        meta["uid"] = meta["name"] = meta["name"] + suffix
        if creator is not None:
            meta["annotations"][CREATOR_ANNOTATION] = json.dumps(creator.to_json())
        self.objects[f"{CORE}/pods/{meta['name']}"] = {**pod, "status": {"phase": phase}}
        return meta["name"]


@pytest.mark.parametrize(
    "helper",
    [
        pytest.param({}, id="ours"),
        pytest.param({"creator": EXITED}, id="creator-exited"),
        pytest.param({"creator": ELSEWHERE, "phase": "Failed"}, id="pod-exited"),
        pytest.param({"creator": ELSEWHERE, "suffix": ""}, id="shared"),
    ],
)
def test_deleting_a_pvc_deletes_only_the_helper_pods_that_mount_it(offline, helper):
    provider = offline(api := Api())
    api.add_helper("etcd-1")
    mounting = api.add_helper("etcd-3", **helper)

    provider.orchestration.replicas.plan_discard("etcd-3").run()
    assert api.deleted == [mounting, "data-etcd-3"]


@pytest.mark.parametrize("creator", [RUNNING, ELSEWHERE], ids=["here", "elsewhere"])
def test_pvc_that_another_console_reads_is_not_deleted(offline, monkeypatch, creator):
    monkeypatch.setattr(helper_owners, "READ_TIMEOUT", 0)
    provider = offline(api := Api())
    reader = api.add_helper("etcd-3", creator)

    with pytest.raises(NodeError, match="another console") as refusal:
        provider.orchestration.replicas.plan_discard("etcd-3").run()
    assert f"delete pod {reader}" in refusal.value.hint
    assert api.deleted == []


def test_deletion_continues_once_the_other_console_has_finished(offline, monkeypatch):
    provider = offline(api := Api())
    reader = api.add_helper("etcd-3", RUNNING)

    def attempts(*_):
        yield
        del api.objects[f"{CORE}/pods/{reader}"]
        yield

    monkeypatch.setattr(helper_owners, "attempts", attempts)
    provider.orchestration.replicas.plan_discard("etcd-3").run()
    assert api.deleted == ["data-etcd-3"]


def test_start_ends_another_read_only_on_its_own_volume(offline):
    provider = offline(api := Api())
    api.add_helper("etcd-0", RUNNING)
    abandoned = api.add_helper("etcd-1", EXITED)
    in_the_way = api.add_helper("etcd-2", RUNNING)

    provider.lifecycle.plan_start("etcd-2").run()
    assert api.deleted == [abandoned, in_the_way]
