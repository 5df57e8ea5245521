"""StatefulSets whose replicas were lowered with kubectl, so that members have a volume but no pod."""

import contextlib
from pathlib import Path

import pytest

from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.rules import ranked
from etcdtui.ops.engine.plan import Outcome
from etcdtui.providers.kube.provider import KubeProvider
from etcdtui.runtime.session import Session
from tests.labs.kube.scenes import carried_out, no_helper_is_left, saved
from tests.labs.kube.support import POLL_TIMEOUT, console_on, names, where
from tests.providers.kube.sets import Shape, objects
from tests.support.kube import Place, image
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.kube, pytest.mark.timeout(600), pytest.mark.usefixtures("in_the_lab")]


def deploy(place: Place, size: int, source: str = "flags") -> None:
    place.apply(objects(Shape(source, sets={"etcd": size}), place.name, image()))
    place.wait_ready(size)
    place.etcdctl("put", "color", "blue")


def scale(place: Place, replicas: int) -> None:
    place.run("scale", "statefulset/etcd", f"--replicas={replicas}")
    wait_until(lambda: len(place.pods()) == replicas, f"there are {replicas} pods", 180, 0.5)


def assert_one_cluster(place: Place, size: int) -> None:
    pods = [f"etcd-{n}" for n in range(size)]
    place.etcdctl("put", "color2", "red")
    assert names(place) == pods
    for pod in pods:
        assert place.etcdctl("get", "color", "--prefix", "--print-value-only", pod=pod).split() == [
            "blue",
            "red",
        ]


def assert_archived(place: Place, pod: str, *, is_fenced: bool) -> None:
    root = place.volume(f"data-{pod}")
    member = root / "data/member"
    assert member.is_file() if is_fenced else not member.exists()
    assert len(list(root.rglob("snap/db"))) == 1


def test_recovery_needs_an_override_and_leaves_no_old_copy(place: Place, tmp_path: Path) -> None:
    """The member of etcd-1 is stopped, and the member of etcd-2 was removed."""
    deploy(place, 3)
    with console_on(place, tmp_path) as console:
        console.ready(3)
        console.do("scale", voters=2)
    scale(place, 1)
    watcher = Session(KubeProvider(where(place)), profile="test", read_only=True, timeout=POLL_TIMEOUT)
    with console_on(place, tmp_path) as console, contextlib.closing(watcher):
        console.until(lambda state: state.members_known and len(state.nodes) == 2 and not state.leader_id)
        watcher.start()
        writable, read_only = (ranked(own.diagnosis.run().findings) for own in (console.session, watcher))
        assert (writable[0].code, writable[0].remedy) == (Code.SCALED_DOWN, "start-all")
        assert [(own.code, own.members, own.follows, own.certainty) for own in writable] == [
            (own.code, own.members, own.follows, own.certainty) for own in read_only
        ]
        plan = console.prepare("recover-quorum", directory=str(tmp_path / "saved"))
        refused = console.session.execute(plan)
        assert refused.outcome is Outcome.REFUSED and "starting etcd-1 may restore" in refused.message
        carried_out(console.session, plan)
    assert_one_cluster(place, 2)
    # One pod of three cannot form a cluster.
    assert_archived(place, "etcd-2", is_fenced=False)


@pytest.mark.long
def test_former_pods_that_could_form_a_quorum_stay_fenced(place: Place, tmp_path: Path) -> None:
    deploy(place, 3)
    with console_on(place, tmp_path) as console:
        console.ready(3)
        console.do("scale", voters=1)
        console.do("snapshot-save", directory=str(tmp_path / "saved"))
        (file,) = (tmp_path / "saved").glob("*.db")
        plan = console.prepare("restore", snapshot=str(file))
        result = console.session.execute(plan, override=plan.cluster_name)

    assert result.outcome is Outcome.DONE, result.message
    for pod in ("etcd-1", "etcd-2"):
        assert_archived(place, pod, is_fenced=True)
        assert any(f"delete PVC data-{pod}" in note.text for note in result.notes)
    no_helper_is_left(place)


@pytest.mark.long
@pytest.mark.parametrize(("size", "replicas"), [(3, 0), (5, 2)])
def test_advised_start_brings_the_members_back(
    place: Place, tmp_path: Path, size: int, replicas: int
) -> None:
    deploy(place, size)
    scale(place, replicas)
    with console_on(place, tmp_path) as console:
        console.until(lambda state: len(state.nodes) == size and not state.leader_id)
        first, *others = ranked(console.session.diagnosis.run().findings)
        assert (first.code, first.remedy) == (Code.SCALED_DOWN, "start-all")
        assert not [finding for finding in others if finding.remedy]
        console.do("start-all")
    assert_one_cluster(place, size)


@pytest.mark.long
def test_snapshot_is_restored_after_scaling_to_zero(place: Place, tmp_path: Path) -> None:
    deploy(place, 3, "files")
    with console_on(place, tmp_path) as console:
        console.ready(3)
        console.do("scale", voters=2)
        file = saved(console, tmp_path / "saved")
    scale(place, 0)
    with console_on(place, tmp_path) as console:
        console.until(lambda state: len(state.nodes) == 2)
        carried_out(console.session, console.prepare("restore", snapshot=file))
    assert_one_cluster(place, 2)
    # One pod of three cannot form a cluster.
    assert_archived(place, "etcd-2", is_fenced=False)


@pytest.mark.long
def test_stopped_members_can_be_removed_in_any_order_or_replaced(place: Place, tmp_path: Path) -> None:
    deploy(place, 5)
    scale(place, 3)
    with console_on(place, tmp_path) as console:
        console.until(lambda state: len(state.nodes) == 5 and state.leader_id and len(state.answers) == 3)
        console.do("remove-member", "etcd-3")
        console.do("scale", voters=3)
        scale(place, 2)
        console.from_now()
        console.until(lambda state: state.leader_id and len(state.answers) == 2)
        console.do("replace-member", "etcd-2")
    assert_one_cluster(place, 3)
