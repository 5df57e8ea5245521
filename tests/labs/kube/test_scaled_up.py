"""`scale` finishes or reverts a ``kubectl scale``, and `cleanup` deletes the PVCs that remain."""

import shlex
from pathlib import Path

import pytest

from etcdtui.errors import GuardRefused
from etcdtui.model.notes import NoteKind
from etcdtui.ops.engine.plan import Outcome
from tests.labs.kube.scenes import no_helper_is_left
from tests.labs.kube.support import console_on, names
from tests.support.kube import Place

pytestmark = [pytest.mark.kube, pytest.mark.timeout(400)]
SHELL = "localhost/busybox:latest"


def pvcs(place: Place) -> list[str]:
    return sorted(claim["metadata"]["name"] for claim in place.get("pvc")["items"])


@pytest.mark.long
def test_one_plan_adds_some_of_the_new_pods_and_removes_the_others(place: Place, tmp_path: Path) -> None:
    place.config_files(1)
    place.wait_ready(1)
    place.etcdctl("put", "color", "blue")
    budget = ("create", "pdb", "theirs", "--selector=app=etcd", "--max-unavailable=1")
    place.run(*budget)
    place.run("scale", "statefulset/etcd", "--replicas=3")

    with console_on(place, tmp_path, helper_image=SHELL) as console:
        console.until(lambda state: len(state.nodes) == 3 and state.leader_id is not None)
        result = console.session.execute(console.prepare("scale", voters=2))
        assert result.outcome is Outcome.DONE, result.message
        assert names(place) == ["etcd-0", "etcd-1"] and "etcd-2" not in place.pods()
        assert "blue" in place.etcdctl("get", "color", pod="etcd-1")

        # The summary repeats the warning about the budget, and its command works.
        warnings = [note for note in result.notes if note.kind is NoteKind.WARNING]
        (warning,) = [note for note in warnings if "PodDisruptionBudget theirs" in note.text]
        assert "a drain may break it" in warning.text
        place.kube.run(*shlex.split(warning.text.partition(": kubectl")[2]))
        assert place.get("pdb", "theirs")["spec"]["minAvailable"] == 2

        console.do("cleanup", remove="volume")
    assert pvcs(place) == ["data-etcd-0", "data-etcd-1"]
    no_helper_is_left(place)


@pytest.mark.long
def test_cleanup_deletes_a_volume_only_if_it_is_unused_and_has_no_own_writes(
    place: Place, tmp_path: Path
) -> None:
    place.config_files(3)
    place.wait_ready(3)
    place.etcdctl("put", "color", "blue")
    with console_on(place, tmp_path, helper_image=SHELL) as console:
        console.ready(3)
        console.do("scale", voters=1)

        reader = {"name": "reader", "image": SHELL, "imagePullPolicy": "Never", "command": ["sleep", "600"]}
        volume = {"name": "data", "persistentVolumeClaim": {"claimName": "data-etcd-1"}}
        spec = {"containers": [reader], "volumes": [volume], "terminationGracePeriodSeconds": 0}
        place.apply([{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "reader"}, "spec": spec}])
        console.do("cleanup", remove="volume")
        assert pvcs(place) == ["data-etcd-0", "data-etcd-1"]
        with pytest.raises(GuardRefused, match="pod reader uses it"):
            console.prepare("cleanup", remove="volume")

    # The remaining member loses its volume, so that etcd-1 has the only copy of the key.
    place.run("delete", "pod/reader", "statefulset/etcd", "configmap/etcd-config", "pvc/data-etcd-0")
    place.config_files(1)
    place.wait_ready(1)
    with console_on(place, tmp_path, helper_image=SHELL) as console:
        console.ready(1)
        result = console.session.execute(console.prepare("cleanup", remove="volume"), override="test")
        assert (result.outcome, result.loses_data) == (Outcome.REFUSED, True), result.message
    assert pvcs(place) == ["data-etcd-0", "data-etcd-1"]
