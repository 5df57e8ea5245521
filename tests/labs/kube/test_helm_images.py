"""An upgrade checks its image before it deletes a pod."""

import pytest

from etcdtui.exit_codes import FAILED, INVALID
from tests.labs.kube import images
from tests.support.releases import BUILT

pytestmark = [pytest.mark.kube, pytest.mark.long, pytest.mark.timeout(1500)]


def template_image(helm):
    return helm.statefulset()["spec"]["template"]["spec"]["containers"][0]["image"]


def test_unusable_image_stops_no_member_and_another_tag_can_be_named(helm):
    helm.install("staying")
    old, new = BUILT["3.5"], BUILT["3.6"]
    current, pods = template_image(helm), helm.client.ready()
    repository = current.rpartition(":")[0]
    mislabeled, rebuilt = f"{repository}:{new}-mislabeled", f"{repository}:{new}-r7"
    images.containerd(helm.lab, "tag", "--force", current, mislabeled)
    images.containerd(helm.lab, "tag", "--force", current.replace(old, new), rebuilt)
    for words, code, text in (
        (("3.6.99", "db"), FAILED, f"cannot pull {repository}:3.6.99-r1"),
        ((new, "db", "--image", mislabeled), FAILED, f"contains etcd {old}, not {new}"),
        ((new, "db", "--image", current), INVALID, f"not an image of etcd {new}"),
    ):
        result = helm.cli("upgrade", *words, "--yes")
        print(result.stdout, result.stderr)
        assert result.returncode == code and text in result.stderr and "--image" in result.stderr
        assert helm.client.ready() == pods and helm.place.pods().keys() == pods.keys()
        assert template_image(helm) == current

    assert f"image.tag={new}-r7" in helm.do("upgrade", new, "--image", rebuilt)
    assert {pod["spec"]["containers"][0]["image"] for pod in helm.place.pods().values()} == {rebuilt}
    helm.assert_manageable(3, "--set", f"image.tag={new}-r7")


def test_quota_without_room_for_the_check_does_not_block_an_upgrade(helm):
    helm.install("staying", 1)
    helm.place.run("create", "quota", "pods", "--hard=pods=1")
    helm.place.wait_quota("pods")
    assert "was not checked" in helm.do("upgrade", BUILT["3.6"], "--override", "db")
    assert BUILT["3.6"] in template_image(helm)
    helm.assert_intact(1)
