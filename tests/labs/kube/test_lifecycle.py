"""Restarting, stopping, starting and killing real pods, within the limits of a StatefulSet."""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from etcdtui.errors import EtcdtuiError, GuardRefused
from etcdtui.model.cluster import RunState
from etcdtui.ops.shared.backups.snapshots import directory_for, snapshot_status
from etcdtui.providers.kube.provider import KubeProvider
from tests.labs.kube.support import Console, console_on, leader_of
from tests.support.kube import Place, image
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.kube, pytest.mark.timeout(400)]


@pytest.fixture
def console(three: Place, tmp_path: Path) -> Iterator[Console]:
    with console_on(three, tmp_path) as opened:
        opened.ready(3)
        yield opened


@pytest.mark.long
def test_restarting_the_leader_recreates_its_pod_and_waits_for_the_member(
    console: Console, three: Place
) -> None:
    leader = leader_of(console.session)
    before = three.pods()[leader]["metadata"]["uid"]
    message = console.do("restart-node", leader)
    assert "was restarted, is healthy and in sync: " in message
    assert three.pods()[leader]["metadata"]["uid"] != before
    console.from_now()
    assert {m["ID"] for m in three.members()} == {m.id for m in console.ready(3).members}


def test_stopped_pods_stay_members(console: Console, three: Place) -> None:
    console.do("stop-node", "etcd-1")
    assert "etcd-1" in three.pods() and len(three.members()) == 3
    assert not console.row("etcd-1").reading.answered
    console.do("start-node", "etcd-1")
    console.until(
        lambda state: (pod := state.node("etcd-1")) and pod.restarts == 1 and pod.is_restart_planned
    )
    console.do("stop-node", "etcd-2")
    assert sorted(three.pods()) == ["etcd-0", "etcd-1"] and len(three.members()) == 3
    row = console.row("etcd-2")
    assert row.node is not None and row.node.run_state is RunState.STOPPED
    with pytest.raises(EtcdtuiError, match="not running"):
        console.session.prepare("stop-node", row)
    refused = console.session.execute(console.prepare("stop-node", "etcd-1"))
    assert refused.outcome.value == "refused" and "quorum is 2" in refused.message
    console.do("start-node", "etcd-2")
    assert len(three.ready()) >= 2 and len(three.members()) == 3


def test_stop_is_checked_again_after_a_concurrent_change(
    console: Console, three: Place, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Between the stop's read and its patch, another client makes a scale-down delete the PVC."""
    provider = console.session.provider
    assert isinstance(provider, KubeProvider)

    disconnected_from = provider.disconnected_from

    def meanwhile(node: str) -> object:
        three.run("patch", "statefulset/etcd", "--patch", json.dumps(retention("Delete")))
        return disconnected_from(node)

    def retention(policy: str) -> dict[str, object]:
        return {"spec": {"persistentVolumeClaimRetentionPolicy": {"whenScaled": policy}}}

    monkeypatch.setattr(provider, "disconnected_from", meanwhile)
    try:
        result = console.session.execute(console.prepare("stop-node", "etcd-2"))
        assert result.outcome.value != "done" and "whenScaled" in result.message
        assert three.get("statefulset", "etcd")["spec"]["replicas"] == 3
    finally:
        three.run("patch", "statefulset/etcd", "--patch", json.dumps(retention("Retain")))


def test_stop_all_saves_the_replica_count_for_start_all(console: Console, three: Place) -> None:
    template = three.get("statefulset", "etcd")["spec"]["template"]
    plan = console.prepare("stop-all")

    # Without its snapshot, the plan does not begin.
    blocker = directory_for("test")
    blocker.parent.mkdir(parents=True, exist_ok=True)
    blocker.touch()
    refused = console.session.execute(console.prepare("stop-all"), override="test")
    assert refused.outcome.value == "refused" and "--no-save" in refused.message
    assert len(three.ready()) == 3 and not console.session.interrupted()
    blocker.unlink()

    result = console.session.execute(plan, override="test")
    assert result.outcome.value == "done", result.message
    (saved,) = (directory_for("test") / "before-change").glob("*.db")
    assert snapshot_status(saved).sha256 and str(saved) in result.summary.details[0]
    wait_until(lambda: not three.pods(), "no pod is left", 30, 0.5)
    with_annotation = three.get("statefulset", "etcd")["metadata"]["annotations"]
    assert with_annotation["etcdtui/stopped-from"] == "3"
    assert with_annotation["etcdtui/format"] == "1"
    assert three.get("statefulset", "etcd")["spec"]["template"] == template
    assert [n.run_state for n in console.session.fresh(5).nodes] == [RunState.STOPPED] * 3
    console.do("start-all")
    assert len(three.members()) == 3
    assert "etcdtui/stopped-from" not in (
        three.get("statefulset", "etcd")["metadata"].get("annotations") or {}
    )


def test_killed_pod_is_recreated(console: Console, three: Place) -> None:
    before = three.pods()["etcd-1"]["metadata"]["uid"]
    # With a grace period of 0, Kubernetes could start the new pod while the old one is still running.
    kill = console.prepare("kill-node", "etcd-1").steps[0]
    assert '"gracePeriodSeconds": 1' in " ".join((kill.call, *kill.commands))
    console.do("kill-node", "etcd-1")
    three.wait_ready(3)
    console.from_now()
    console.ready(3)
    assert three.pods()["etcd-1"]["metadata"]["uid"] != before


def test_rolling_restart_recreates_every_pod_with_the_leader_last(console: Console, three: Place) -> None:
    before = {name: p["metadata"]["uid"] for name, p in three.pods().items()}
    led = leader_of(console.session)
    plan = console.prepare("rolling-restart")
    restarts = [s.args.node for s in plan.steps if s.verb == "node.restart"]
    # There may have been an election in between.
    assert len(restarts) == 3 and restarts[-1] in (led, leader_of(console.session))
    result = console.session.execute(plan)
    assert result.outcome.value == "done", result.message
    after = {name: p["metadata"]["uid"] for name, p in three.pods().items()}
    assert all(after[name] != uid for name, uid in before.items())


@pytest.mark.usefixtures("in_the_lab")
def test_pod_that_was_stopped_in_place_does_not_start_as_a_removed_member(
    place: Place, tmp_path: Path
) -> None:
    place.config_files(3, image=image())
    place.wait_ready(3)
    with console_on(place, tmp_path) as console:
        console.ready(3)
        console.do("stop-node", "etcd-1")
        assert not any("not checked" in note.text for note in console.prepare("start-node", "etcd-1").notes)
        (old,) = (member for member in place.members() if member["name"] == "etcd-1")
        place.etcdctl("member", "remove", f"{old['ID']:x}")
        place.etcdctl("member", "add", "etcd-1", "--learner", f"--peer-urls={old['peerURLs'][0]}")
        console.until(lambda state: any(member.is_learner for member in state.members))
        for words in (("start-node", "etcd-1"), ("start-all",)):
            with pytest.raises(GuardRefused, match="which the cluster has removed"):
                console.prepare(*words)
