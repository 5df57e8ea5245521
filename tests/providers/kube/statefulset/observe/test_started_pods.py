"""Tests the state of a pod whose image name a start has just restored."""

import pytest

from etcdtui.model.cluster import RunState
from etcdtui.model.kubernetes.statefulset import INVALID_IMAGE, STOPPED_SUFFIX
from etcdtui.providers.kube.statefulset.observe.state import pod_state

STOPPED = f"etcd:v3{STOPPED_SUFFIX}"


@pytest.mark.parametrize(
    ("image", "rejected", "expected"),
    [
        (STOPPED, STOPPED, RunState.STOPPED),
        ("etcd:v3", STOPPED, RunState.STARTING),
        ("etcd::v3", "etcd::v3", RunState.FAILED),
    ],
)
def test_only_an_error_about_the_present_image_is_a_failure(image, rejected, expected):
    waiting = {"reason": INVALID_IMAGE, "message": f'Failed to apply default image tag "{rejected}"'}
    pod = {
        "metadata": {"name": "db-1"},
        "spec": {"containers": [{"name": "etcd", "image": image}]},
        "status": {
            "phase": "Running",
            "containerStatuses": [{"name": "etcd", "state": {"waiting": waiting}}],
        },
    }
    assert pod_state(pod, "etcd").run_state is expected
