"""A review says of rollouts and PVCs only what the objects show."""

from dataclasses import replace

import pytest

from etcdtui.providers.kube.statefulset.observe.spec import read_set
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState
from etcdtui.providers.kube.statefulset.pods.side_effects import (
    describe_removed_volume,
    notes_on_removed_volumes,
    notes_on_stop_in_place,
)
from tests.providers.kube.statefulset.observe.objects import manifest

PVC = "datadir-etcd-2"


def walkthrough(hook=None, pvc=None, **fields):
    """Return the walkthrough's StatefulSet. `hook` replaces its preStop command."""
    resource = manifest("self-managed")
    if hook is not None:
        container = resource["spec"]["template"]["spec"]["containers"][0]
        container["lifecycle"]["preStop"]["exec"]["command"] = hook.split()
    etcd = replace(read_set(resource), replicas=3, **fields)
    return StatefulSetState(etcd, {}, {PVC: {"metadata": pvc or {}}})


def text_of(notes):
    return " / ".join(note.text for note in notes)


@pytest.mark.parametrize(
    ("in_order", "on_delete", "blocks", "warns"),
    [(True, False, True, False), (False, False, False, True), (False, True, False, False)],
)
def test_stop_blocks_rollouts_only_if_pods_are_ordered(in_order, on_delete, blocks, warns):
    text = text_of(notes_on_stop_in_place(walkthrough(in_order=in_order, on_delete=on_delete), "etcd-0"))
    assert ("blocks rollouts" in text, "would delete other pods" in text) == (blocks, warns)
    assert "PodDisruptionBudget" not in text


@pytest.mark.parametrize(
    ("hook", "may_erase"),
    [(None, True), ("/scripts/stop.sh", True), ("sh -c sleep 5; rm -r /data", True), ("", False),
     ("/bin/sh -c sleep 5", False)],
)  # fmt: skip
def test_hook_may_erase_the_volume_of_a_removed_pod(hook, may_erase):
    state = walkthrough(hook)
    assert ("may erase" in text_of(notes_on_removed_volumes(state))) == may_erase
    assert ("may erase" in describe_removed_volume(state, "etcd-2")) == may_erase


def test_volume_that_kubernetes_deletes_is_not_said_to_be_left():
    assert "is left" in describe_removed_volume(walkthrough(""), "etcd-2")
    for state in (walkthrough("", deletes_pvcs=True), walkthrough("", {"deletionTimestamp": "now"})):
        assert describe_removed_volume(state, "etcd-2") == f"Kubernetes deletes PVC {PVC}"
        assert any(note.kind == "warning" for note in notes_on_removed_volumes(state))
    assert "leaves their PVCs" not in text_of(notes_on_removed_volumes(walkthrough("", pvcs=())))
