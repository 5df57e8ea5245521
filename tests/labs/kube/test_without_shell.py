"""With an image that has no shell, a PVC is deleted only with a proof or with --accept-data-loss."""

import contextlib
import json

import pytest

from tests.failed_reads.pods import Pods
from tests.labs.kube.support import as_somebody, documented_rules
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.kube, pytest.mark.timeout(500)]
REFUSED = (3,)


@pytest.fixture
def pods(kube, tmp_path):
    with contextlib.ExitStack() as stack:
        site = Pods(tmp_path, kube, stack)
        site.reset()
        yield site


def claim(pods, n):
    return pods.place.get("pvc", f"data-db-{n}")["metadata"]


def use_documented_roles(pods):
    """They may not patch PVCs."""
    rules = [rule for role in documented_rules() for rule in role]
    config = json.loads(pods.config.read_text())
    config["profiles"]["prod"]["kubeconfig"] = str(as_somebody(pods.place, pods.root / "jane", rules))
    pods.config.write_text(json.dumps(config))


@pytest.mark.parametrize("may_patch", [True, pytest.param(False, marks=pytest.mark.long)])
def test_cluster_shrinks_and_grows_again_without_a_flag(pods, may_patch):
    pods.deploy(3, has_shell=False)
    pods.write("/orders/", 3)
    if not may_patch:
        use_documented_roles(pods)
    old = claim(pods, 2)["uid"]
    pods.etcdtui("scale", "2", "--yes")
    assert ("etcdtui/volume-notes" in claim(pods, 2)["annotations"]) == may_patch

    # The note also works from another account.
    pods.forget()
    pods.etcdtui("scale", "3", "--yes")
    assert claim(pods, 2)["uid"] != old
    assert "/orders/2" in pods.etcdctl(2, "get", "/orders/2")


@pytest.mark.long
def test_damaged_member_and_pod_that_never_joined_are_replaced_without_a_flag(pods):
    pods.deploy(3, has_shell=False)
    pods.write("/orders/", 3)
    (pods.volume(2) / "data/member/snap/db").write_bytes(b"damaged" * 10_000)
    pods.place.delete_pods("db-2")
    pods.wait_until_failing(2)
    pods.etcdtui("replace-member", "db-2", "--yes")

    pods.place.run("scale", "statefulset", "db", "--replicas=4")
    pods.wait_until_failing(3)
    pods.etcdtui("scale", "4", "--yes")
    assert "/orders/2" in pods.etcdctl(3, "get", "/orders/2")


def test_rebuilt_pvc_needs_consent_until_its_archive_is_removed(pods):
    pods.deploy(1, has_shell=False)
    use_documented_roles(pods)
    helper, snapshot = "--helper-image=localhost/busybox:latest", str(pods.root / "saved.db")
    pods.etcdtui("snapshot", "save", "--file", snapshot)
    pods.write("/orders/", 3)
    pods.etcdtui("restore", snapshot, helper, "--yes", "--waive=quorum-after-loss")
    pods.etcdtui("scale", "3", "--yes")

    pods.etcdtui("replace-member", "db-1", "--dry-run")
    assert "in an archive" in pods.etcdtui("replace-member", "db-0", "--yes", codes=REFUSED)
    pods.etcdtui("cleanup", helper, "--remove=archive", "--yes", "--accept-data-loss")
    pods.etcdtui("replace-member", "db-0", "--dry-run")

    # An earlier release has left no mark.
    pods.place.run("annotate", "statefulset", "db", "etcdtui/rebuilt-volumes-")
    assert "in an archive" in pods.etcdtui("replace-member", "db-0", "--dry-run", codes=REFUSED)


@pytest.mark.long
def test_lost_pvcs_need_consent_if_they_are_a_quorum_and_not_retained(pods):
    pods.deploy(3, has_shell=True)
    pods.write("/orders/", 3)
    pods.etcdtui("stop-all", "--yes", "--waive=quorum-after-loss")
    recover = ("recover-quorum", "--node=db-0", "--dry-run", "--override=prod")
    pods.etcdtui(*recover, "--lost=db-2")
    assert "only copy of the newest writes" in pods.etcdtui(*recover, "--lost=db-1,db-2", codes=REFUSED)

    for pod in ("db-1", "db-2"):
        volume = pods.names_of(pod)[1]
        pods.place.run("patch", "pv", volume, "-p", '{"spec": {"persistentVolumeReclaimPolicy": "Retain"}}')
    pods.etcdtui(*recover, "--lost=db-1,db-2")


def test_old_pvc_with_the_only_copy_needs_consent(pods):
    pods.deploy(2, has_shell=False)
    pods.write("/orders/", 3)
    pods.place.run("delete", "statefulset", "db")
    wait_until(lambda: not pods.place.pods(), "the pods are deleted", 120, 0.5)
    pods.place.run("delete", "pvc", "data-db-0")
    pods.deploy(1, has_shell=False)
    pods.write("/new/", 1)

    old = claim(pods, 1)["uid"]
    assert "--accept-data-loss" in pods.etcdtui("scale", "2", "--yes", "--override=prod", codes=REFUSED)
    assert claim(pods, 1)["uid"] == old
    pods.etcdtui("scale", "2", "--yes", "--accept-data-loss")
    assert claim(pods, 1)["uid"] != old
