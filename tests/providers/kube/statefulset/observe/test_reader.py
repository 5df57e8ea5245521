"""Tests repeated reads of related objects. The fake API does not prove how Kubernetes orders changes."""

import copy

import pytest

from tests.providers.kube.sets import Shape
from tests.providers.kube.statefulset.pods.offline import SPACE, Objects
from tests.providers.kube.statefulset.pods.offline import offline as offline

SET = f"/apis/apps/v1/namespaces/{SPACE}/statefulsets/etcd"
NAMESPACE = f"/api/v1/namespaces/{SPACE}"


class Counting(Objects):
    rounds = 0

    def find(self, path):
        self.rounds += path == NAMESPACE
        return copy.deepcopy(super().find(path))


def annotate(objects):
    objects[SET]["metadata"].setdefault("annotations", {})["note"] = "new"


def change_template(objects):
    objects[SET]["spec"]["template"]["spec"]["containers"][0]["image"] = "example.test/etcd:3.6.9"


def replace_pod(objects):
    path = f"{NAMESPACE}/pods/etcd-1"
    objects[path] = copy.deepcopy(objects[path])
    objects[path]["metadata"]["uid"] = "another"


@pytest.mark.parametrize(("change", "rounds"), [(annotate, 1), (change_template, 2), (replace_pod, 2)])
def test_related_objects_are_read_again_only_if_the_references_have_changed(offline, change, rounds):
    api = Counting(Shape("files"), 0)
    provider = offline(api)
    provider.refresh()
    change(api.objects)
    api.rounds = 0

    provider.refresh_all()

    assert api.rounds == rounds


def test_any_change_renews_related_objects_that_were_read_earlier(offline):
    api = Counting(Shape("files"), 0)
    provider = offline(api)
    provider.refresh()
    annotate(api.objects)
    api.rounds = 0

    provider.refresh()

    assert api.rounds == 1
