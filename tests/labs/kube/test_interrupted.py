"""Interrupted restores on real pods, after someone has tried to repair the StatefulSet with kubectl."""

import json
from pathlib import Path

import pytest

from etcdtui.cli.output.verdict import problems
from etcdtui.model.findings.rules import ranked
from tests.labs.kube.gitops import adopt
from tests.labs.kube.scenes import no_helper_is_left, saved
from tests.labs.kube.support import console_on
from tests.support.consoles import cut_off, done
from tests.support.kube import Place, image
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.kube, pytest.mark.timeout(600), pytest.mark.usefixtures("in_the_lab")]


def interrupt_restore(place: Place, root: Path, after: str) -> None:
    place.etcdctl("put", "color", "blue")
    with console_on(place, root) as console:
        console.ready(1)
        file = saved(console, root / "saved")
        place.etcdctl("put", "color", "red")
        plan = console.prepare("restore", snapshot=file)
        cut_off(console.session, plan, [step.verb for step in plan.steps].index(after) + 1, "test")


@pytest.mark.parametrize(
    ("way", "account"),
    [
        ("undo", ""),
        pytest.param("resume", "", marks=pytest.mark.long),
        pytest.param("take-over", "", marks=pytest.mark.long),
        pytest.param("take-over", "colleague", marks=pytest.mark.long),
    ],
)
def test_cluster_returns_after_its_statefulset_was_recreated(
    place: Place, tmp_path: Path, way: str, account: str
) -> None:
    place.config_files(1, image=image())
    place.wait_ready(1)
    manifest = tmp_path / "set.json"
    manifest.write_text(json.dumps({**place.get("sts", "etcd"), "metadata": {"name": "etcd"}}))
    interrupt_restore(place, tmp_path, "data.shelve")
    place.run("delete", "sts/etcd")
    place.run("create", "-f", str(manifest))

    with console_on(place, tmp_path / account) as console:
        session = console.session
        wait_until(lambda: any(node.restarts for node in session.fresh(5).nodes), "the pod fails", 120)
        if not account:
            assert ranked(session.diagnosis.run().findings)[0].code == "operation-unfinished"

        plan = console.prepare(way) if way == "take-over" else getattr(session, way)(*session.interrupted())
        done(session.execute(plan))
        assert not session.interrupted()

    place.wait_ready(1)
    color = "blue" if way == "resume" else "red"
    assert place.etcdctl("get", "color", "--print-value-only").strip() == color
    no_helper_is_left(place)


@pytest.mark.long
def test_pod_that_was_let_through_the_gate_counts_and_keeps_running(place: Place, tmp_path: Path) -> None:
    place.config_files(1, image=image())
    place.wait_ready(1)
    sync = adopt(place)
    interrupt_restore(place, tmp_path, "nodes.stop")
    sync()
    wait_until(lambda: "etcd-0" in place.pods(), "the held pod", 60)
    place.run("patch", "pod/etcd-0", "--type=merge", "-p", '{"spec": {"schedulingGates": null}}')
    place.wait_ready(1)
    uid = place.pods()["etcd-0"]["metadata"]["uid"]

    with console_on(place, tmp_path) as console:
        session = console.session
        console.ready(1)
        state = session.check_data(session.settled(fresh=True))
        assert "/1 ready" in state.provider_note
        assert problems(state) == []
        done(session.execute(session.undo(*session.interrupted())))

    metadata = place.pods()["etcd-0"]["metadata"]
    assert metadata["uid"] == uid and "deletionTimestamp" not in metadata
