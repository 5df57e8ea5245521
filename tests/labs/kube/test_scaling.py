"""Scaling a real StatefulSet with learners must leave no stray members and no stale data."""

from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.errors import EtcdtuiError, PlanStale
from etcdtui.model.notes import Topic
from etcdtui.ops.engine.plan import Outcome
from tests.labs.kube.scenes import no_helper_is_left
from tests.labs.kube.support import as_somebody, console_on, documented_rules, leader_of, names
from tests.support.consoles import cut_off, done
from tests.support.kube import Place

pytestmark = [pytest.mark.kube, pytest.mark.timeout(400)]


def pvcs(place: Place) -> list[str]:
    return sorted(c["metadata"]["name"] for c in place.get("pvc")["items"])


def test_scale_up_uses_learners_and_scale_down_can_remove_the_leader(place: Place, tmp_path: Path) -> None:
    """Runs with only the documented permissions."""
    place.config_files(1)
    place.wait_ready(1)
    reading, acting = documented_rules()
    rights = as_somebody(place, tmp_path / "kubeconfig", [*reading, *acting])
    with console_on(place, tmp_path, kubeconfig=rights) as console:
        console.ready(1)
        plan = console.prepare("scale", voters=3)
        assert [s.args.learner for s in plan.steps if s.verb == "member.add"] == [True, True]
        console.do("scale", voters=3)
        assert names(place) == ["etcd-0", "etcd-1", "etcd-2"]
        console.ready(3)
        if leader_of(console.session) != "etcd-2":
            console.do("move-leader", "etcd-2")
        with pytest.raises(EtcdtuiError, match="its node must be removed too: etcd-0: Kubernetes stops"):
            console.prepare("remove-member", "etcd-0")
        console.do("scale", voters=1)
        assert names(place) == ["etcd-0"] and sorted(place.pods()) == ["etcd-0"]
        assert pvcs(place) == ["data-etcd-0", "data-etcd-1", "data-etcd-2"]
        assert sorted(place.get("configmap", "etcd-config")["data"]) == ["etcd-0.yaml"]
        stale = [
            f.message for f in console.session.diagnosis.check_health().findings if f.code == "pvc-left-over"
        ]
        assert len(stale) == 2
        # A separate step deletes a removed member's data before its pod name is reused.
        again = console.prepare("scale", voters=2)
        discard = again.steps[0]
        assert discard.verb == "node.discard" and "DELETE" in " ".join((discard.call, *discard.commands))
        console.do("scale", voters=2)
        assert names(place) == ["etcd-0", "etcd-1"]
        assert pvcs(place) == ["data-etcd-0", "data-etcd-1", "data-etcd-2"]
        last = console.prepare("scale", voters=1, delete_data=True).steps[-1]
        assert last.verb == "node.discard" and last.args.stored() == {"node": "etcd-1"}


@pytest.mark.long
def test_stale_scale_plan_does_not_touch_a_newer_member(place: Place, tmp_path: Path) -> None:
    """The new etcd-1 has the same name, pod and peer URL as the first one."""
    place.config_files(1)
    place.wait_ready(1)
    with console_on(place, tmp_path) as console:
        console.ready(1)
        plan = console.prepare("scale", voters=2)
        cut_off(console.session, plan, [step.verb for step in plan.steps].index("member.add") + 2)
        (left,) = console.session.interrupted()
        undo = console.session.undo(left)
        console.do("scale", voters=1)
        console.do("scale", voters=2)
        titles = [step.title for step in console.session.resume(left).steps]
        assert titles == ["close the plan", "hand the StatefulSet back"]
        with pytest.raises(PlanStale, match="the membership has changed since"):
            console.session.execute(undo)
        done(console.session.execute(console.session.undo(left)))
        result = console.session.execute(replace(undo, members=None, origin=""))
        assert result.outcome is Outcome.REFUSED, result.message
        assert names(place) == ["etcd-0", "etcd-1"]
        console.from_now()
        console.ready(2)


def test_old_volume_is_deleted_only_if_the_cluster_has_its_writes(place: Place, tmp_path: Path) -> None:
    """After scaling down, the remaining pod loses its volume and starts empty."""
    place.config_files(2)
    place.wait_ready(2)
    place.etcdctl("put", "color", "blue")
    with console_on(place, tmp_path, helper_image="localhost/busybox:latest") as console:
        console.ready(2)
        console.do("scale", voters=1)
        assert all(note.topic is not Topic.LOSS for note in console.prepare("scale", voters=2).notes)

    place.run("delete", "statefulset/etcd", "configmap/etcd-config", "pvc/data-etcd-0")
    place.config_files(1)
    place.wait_ready(1)
    with console_on(place, tmp_path, helper_image="localhost/busybox:latest") as console:
        console.ready(1)
        result = console.session.execute(console.prepare("scale", voters=2), override="test")
        assert (result.outcome, result.loses_data) == (Outcome.REFUSED, True)
        assert "etcd-1 has 1 write that the cluster lacks" in result.message
    assert pvcs(place) == ["data-etcd-0", "data-etcd-1"]
    no_helper_is_left(place)
