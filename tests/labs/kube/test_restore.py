"""Restores and quorum recoveries on the PVCs of real pods, including interrupted plans."""

import json
from contextlib import ExitStack
from pathlib import Path
from unittest import mock

import pytest
import yaml

from etcdtui.errors import GuardRefused, NotOffered
from etcdtui.model.bootstrap.plan import Tls
from etcdtui.model.cluster import RunState
from etcdtui.model.findings.rules import ranked
from etcdtui.ops.engine.consent import Consent
from etcdtui.ops.engine.plan import Outcome, Plan, Rollback
from etcdtui.providers.kube.provider import KubeProvider
from etcdtui.runtime.session import Session
from tests.labs.kube.scenes import Combination, carried_out, no_helper_is_left, saved, session_for
from tests.labs.kube.support import as_somebody, console_on, documented_rules, names
from tests.providers.kube.sets import Shape, objects
from tests.support.consoles import bring_up, cancel_in, cut_off, done
from tests.support.gate import gated
from tests.support.kube import Place, image
from tests.support.notes import note_lines
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.kube, pytest.mark.timeout(600), pytest.mark.usefixtures("in_the_lab")]

SHELL = image()
HELPER = "localhost/busybox:latest"


def cut_off_restore(session: Session, plan: Plan, restored: int) -> None:
    """Abort a restore once only some of the pods have the new data."""
    with mock.patch("etcdtui.ops.engine.running.execution.companions", return_value=[]):
        cut_off(session, plan, [step.verb for step in plan.steps].index("node.restore") + restored, "test")


def test_snapshot_is_restored_where_the_image_has_no_shell(place: Place, tmp_path: Path) -> None:
    """Runs with only the documented permissions."""
    place.config_files(3)
    place.wait_ready(3)
    reading, acting = documented_rules()
    rights = as_somebody(place, tmp_path / "kubeconfig", [*reading, *acting])
    with console_on(place, tmp_path, kubeconfig=rights) as console:
        console.ready(3)
        place.etcdctl("put", "color", "blue")
        file = saved(console, tmp_path / "saved")
        place.etcdctl("put", "color", "red")
        with pytest.raises(NotOffered, match=r"has no shell .*helper_image in the profile.*--helper-image"):
            console.prepare("restore", snapshot=file)
    old = {m["ID"] for m in place.members()}
    with console_on(place, tmp_path, helper_image=HELPER, kubeconfig=rights) as console:
        console.ready(3)
        plan = console.prepare("restore", snapshot=file)
        assert Plan.from_json(plan.to_json()) == plan
        refused = console.session.execute(plan)
        assert refused.outcome is Outcome.REFUSED and len(place.ready()) == 3
        assert "hold 1 key, the same as the snapshot" in carried_out(console.session, plan)
        assert console.session.changes.interrupted() == ()
        no_helper_is_left(place)
        assert place.etcdctl("get", "color", "--print-value-only").strip() == "blue"
        assert {m["ID"] for m in place.members()}.isdisjoint(old) and names(place) == [
            f"etcd-{n}" for n in range(3)
        ]
        for name, text in place.get("configmap", "etcd-config")["data"].items():
            settings = yaml.safe_load(text)
            assert settings["initial-cluster-state"] == "existing", name
            assert settings["initial-cluster-token"] == f"restored-{plan.id}"
        # The configuration matches the restored data, so a recreated pod comes back as the same member.
        console.from_now()
        console.ready(3)
        console.do("restart-node", "etcd-2")


@pytest.mark.long
def test_restore_goes_back_on_cancel_and_waits_for_the_api_server(place: Place, tmp_path: Path) -> None:
    place.config_files(3)
    place.wait_ready(3)
    config = tmp_path / "kubeconfig"
    with (
        gated(place.kube, config) as gate,
        console_on(place, tmp_path, helper_image=HELPER, kubeconfig=config) as console,
        ExitStack() as outage,
    ):
        console.ready(3)
        place.etcdctl("put", "color", "blue")
        file = saved(console, tmp_path / "saved")
        place.etcdctl("put", "color", "red")

        result = cancel_in(console.session, console.prepare("restore", snapshot=file), "data.shelve")
        assert (result.outcome, result.rollback) == (Outcome.CANCELLED, Rollback.UNDONE), result.message
        place.wait_ready(3)
        no_helper_is_left(place)
        assert place.etcdctl("get", "color", "--print-value-only").strip() == "red"

        console.from_now()
        console.ready(3)
        plan = console.prepare("restore", snapshot=file)
        cuts = [("run", "data.shelve"), ("guard", "node.restore")]

        def watch(report) -> None:
            if cuts and (report.phase, report.plan.steps[report.step_index].verb) == cuts[0]:
                del cuts[0]
                outage.enter_context(gate.shut())
            elif report.text.startswith("waiting for the connection"):
                outage.close()

        consent = Consent(waived=frozenset({"quorum-after-loss"}))
        done(console.session.execute(plan, consent=consent, progress=watch))
        assert not cuts
        assert place.etcdctl("get", "color", "--print-value-only").strip() == "blue"


@pytest.mark.long
def test_restore_is_prepared_beside_the_pods_or_else_after_their_stop(place: Place, tmp_path: Path) -> None:
    place.config_files(3, image=SHELL)
    place.wait_ready(3)
    pods = {name: pod["metadata"]["uid"] for name, pod in place.pods().items()}

    def entries() -> set[str]:
        return {name for pod in pods for name in place.run("exec", pod, "--", "ls", "/var/lib/etcd").split()}

    with console_on(place, tmp_path) as console:
        console.ready(3)
        place.etcdctl("put", "color", "blue")
        file = saved(console, tmp_path / "saved")
        place.etcdctl("put", "color", "red")

        result = cancel_in(console.session, console.prepare("restore", snapshot=file), "restore.stage-beside")
        assert (result.outcome, result.rollback) == (Outcome.CANCELLED, Rollback.UNDONE), result.message
        assert result.step_results[-1].text.count("the restored data is ready") == 3
        assert {name: pod["metadata"]["uid"] for name, pod in place.pods().items()} == pods
        assert entries() == {"data"}

        # At most one helper pod fits beside the three pods.
        place.run("create", "quota", "pods", "--hard=pods=4")
        place.wait_quota("pods")
        plan = console.prepare("restore", snapshot=file)
        result = done(console.session.execute(plan, override="test"))
        assert any("its data is prepared after the stop" in step.text for step in result.step_results)
        assert place.etcdctl("get", "color", "--print-value-only").strip() == "blue"
        no_helper_is_left(place)


@pytest.mark.long
def test_detected_data_dir_is_remembered_while_the_pods_are_stopped(place: Place, tmp_path: Path) -> None:
    """The path is set in a Secret, which etcdtui does not read, and the image has no shell."""
    made = objects(Shape(settings="variables"), place.name, place.kube.image())
    (container,) = made[-1]["spec"]["template"]["spec"]["containers"]
    container["env"] = [variable for variable in container["env"] if variable["name"] != "ETCD_DATA_DIR"]
    container["envFrom"] = [{"secretRef": {"name": "variables"}}]
    place.run("create", "secret", "generic", "variables", "--from-literal=ETCD_DATA_DIR=/var/lib/etcd/data")
    place.apply(made)
    place.wait_ready(3)
    place.etcdctl("put", "color", "blue")
    with console_on(place, tmp_path) as console:
        console.ready(3)
        file = saved(console, tmp_path / "saved")
        place.etcdctl("put", "color", "red")
        carried_out(console.session, console.session.prepare("stop-all"))
    with console_on(place, tmp_path, helper_image=HELPER) as later:
        later.until(lambda shot: len(shot.nodes) == 3)
        carried_out(later.session, later.prepare("restore", snapshot=file))
        no_helper_is_left(place)
    assert place.etcdctl("get", "color", "--print-value-only").strip() == "blue"
    assert "etcdtui/data-dir" not in place.get("statefulset", "etcd")["metadata"].get("annotations", {})


@pytest.mark.long
def test_interrupted_restore_of_self_registering_pods_is_undone_and_resumed(
    place: Place, tmp_path: Path
) -> None:
    place.self_managed(3)
    place.wait_ready(3)
    with console_on(place, tmp_path) as console:
        old = console.ready(3).cluster_id
        place.etcdctl("put", "color", "blue")
        file = saved(console, tmp_path / "saved")
        place.etcdctl("put", "color", "red")
        cut_off_restore(console.session, console.prepare("restore", snapshot=file), 1)
    with console_on(place, tmp_path) as later:
        later.until(lambda shot: len(shot.nodes) == 3)
        (left,) = later.session.changes.interrupted()
        carried_out(later.session, later.session.changes.undo(left))
        later.from_now()
        assert later.ready(3).cluster_id == old
        assert place.etcdctl("get", "color", "--print-value-only").strip() == "red"
        no_helper_is_left(place)
        plan = later.prepare("restore", snapshot=file)
        cut_off_restore(later.session, plan, 2)
    with console_on(place, tmp_path) as last:
        last.until(lambda shot: len(shot.nodes) == 3)
        (left,) = last.session.changes.interrupted()
        carried_out(last.session, last.session.changes.resume(left))
        assert last.session.fresh(5).cluster_id == plan.founds
        no_helper_is_left(place)
    for pod in ("etcd-0", "etcd-1", "etcd-2"):
        assert place.etcdctl("get", "color", "--print-value-only", pod=pod).strip() == "blue"


@pytest.mark.long
def test_quorum_is_recovered_from_a_running_pod_and_from_a_pvc(place: Place, tmp_path: Path) -> None:
    place.config_files(3, image=SHELL)
    place.wait_ready(3)
    with console_on(place, tmp_path) as console:
        console.ready(3)
        for number in range(3):
            place.etcdctl("put", "color", f"blue-{number}")
        whole = console.session.prepare("recover-quorum", None, {"node": "etcd-0"})
        assert "the cluster has its quorum" in console.session.execute(whole, override="test").message
        for pod in ("etcd-1", "etcd-2"):
            place.end_container(pod, "rm -rf /var/lib/etcd/data/member")

        def lost() -> bool:
            shot = console.session.fresh(5)
            failed = [n.name for n in shot.nodes if n.run_state is RunState.FAILED]
            return len(shot.answers) == 1 and failed == ["etcd-1", "etcd-2"]

        wait_until(lost, "two members are lost", 90, 0.5)
        wait_until(lambda: len(console.session.state().answers) == 1, "it is shown")
        plan = console.session.prepare("recover-quorum", None, {"directory": str(tmp_path / "saved")})
        assert [step.verb for step in plan.steps] == [
            "restore.rehearse", "nodes.stop", "data.salvage", "restore.stage",
            *["data.shelve"] * 3, *["node.restore"] * 3,
            "nodes.start", "wait", "dependents.wait", "alarm.clear", "hash.compare", "write.prove",
            "dependents.wait",
        ]  # fmt: skip
        assert note_lines(plan)[0] == "warning: only pod etcd-0 is ready, and this plan interrupts it"
        assert note_lines(plan)[1].startswith("writes that never reached etcd-0 will be lost")
        carried_out(console.session, plan)
        assert place.etcdctl("get", "color", "--print-value-only", pod="etcd-2").strip() == "blue-2"

        # Now all pods are stopped and one PVC is deleted.
        carried_out(console.session, console.session.prepare("stop-all"))
        place.run("delete", "pvc", "data-etcd-0")
        wait_until(lambda: all(n.run_state is RunState.STOPPED for n in console.session.state().nodes), "")
        with pytest.raises(GuardRefused, match="etcd-0 would start without data: the PVC is gone"):
            console.session.prepare("start-all")
        options = {"node": "etcd-1", "directory": str(tmp_path / "salvaged")}
        plan = console.session.prepare("recover-quorum", None, options)
        assert "data.salvage" in [step.verb for step in plan.steps]
        carried_out(console.session, plan)
        (note,) = (tmp_path / "salvaged").glob("*.json")
        assert json.loads(note.read_text())["member"] == "etcd-1"
        assert place.etcdctl("get", "color", "--print-value-only").strip() == "blue-2"
        assert names(place) == ["etcd-0", "etcd-1", "etcd-2"]
        no_helper_is_left(place)


@pytest.mark.long
def test_recovery_sees_newer_archives_on_the_volumes_of_failing_pods(place: Place, tmp_path: Path) -> None:
    place.config_files(3, image=SHELL)
    place.wait_ready(3)
    with console_on(place, tmp_path) as console:
        console.ready(3)
        console.do("stop-node", "etcd-2")
        place.etcdctl("put", "color", "late")
        archive = "../data.shelf-abcdef012345"
        for pod in ("etcd-0", "etcd-1"):
            place.end_container(
                pod, "cd /var/lib/etcd/data", f"mkdir {archive}", f"mv member {archive}", ": >member"
            )

        def have_failed() -> bool:
            return sum(node.run_state is RunState.FAILED for node in console.session.fresh(5).nodes) == 2

        wait_until(have_failed, "two pods fail", 90, 0.5)
        plan = console.prepare("recover-quorum", node="etcd-2", directory=str(tmp_path / "saved"))
        losses = [refusal.reason for refusal in plan.refusals if refusal.loses_data]
        assert any("in the archive" in reason for reason in losses), note_lines(plan)


@pytest.mark.long
def test_quorum_is_recovered_from_a_survivor_killed_by_its_liveness_probe(
    place: Place, tmp_path: Path
) -> None:
    """``/health`` fails without a quorum, so as a liveness probe it kills the member that has the data."""
    probe = {
        "httpGet": {"path": "/health", "port": 2379},
        "initialDelaySeconds": 15, "periodSeconds": 1, "timeoutSeconds": 1, "failureThreshold": 3,
    }  # fmt: skip
    place.config_files(3, image=SHELL, livenessProbe=probe)
    place.wait_ready(3)
    place.etcdctl("put", "color", "blue")
    for pod in ("etcd-1", "etcd-2"):
        # An empty pod that starts while the survivor is down would take its old ID and restore the quorum.
        # With a file in place of the directory, etcd cannot start.
        place.end_container(pod, "cd /var/lib/etcd/data", "rm -rf member", ": >member")

    def waits_to_start_again() -> bool:
        (status,) = place.pods()["etcd-0"]["status"]["containerStatuses"]
        return status["restartCount"] >= 2 and "waiting" in status["state"]

    wait_until(waits_to_start_again, "the survivor is in its back-off", 180, 0.5)
    with console_on(place, tmp_path) as console:
        console.until(lambda shot: len(shot.nodes) == 3)
        options = {"node": "etcd-0", "directory": str(tmp_path / "saved")}
        carried_out(console.session, console.session.prepare("recover-quorum", None, options))
        for pod in ("etcd-0", "etcd-2"):
            assert place.etcdctl("get", "color", "--print-value-only", pod=pod).strip() == "blue"
        no_helper_is_left(place)


@pytest.mark.long
def test_empty_pods_do_not_bootstrap_after_a_recovery_is_undone(place: Place, tmp_path: Path) -> None:
    """The recovery recreated their PVCs, so only their settings stop them from bootstrapping."""
    place.config_files(3, image=SHELL)
    place.wait_ready(3)
    place.etcdctl("put", "color", "blue")
    with console_on(place, tmp_path) as console:
        console.ready(3)
        carried_out(console.session, console.session.prepare("stop-all"))
        place.run("delete", "pvc", "data-etcd-0", "data-etcd-1")
        options = {"node": "etcd-2", "directory": str(tmp_path / "saved")}
        plan = console.session.prepare("recover-quorum", None, options)
        archived = [n for n, step in enumerate(plan.steps, 1) if step.verb == "data.shelve"]
        cut_off(console.session, plan, archived[-1], "test")
    with console_on(place, tmp_path) as later:
        later.until(lambda shot: len(shot.nodes) == 3)
        (left,) = later.session.changes.interrupted()
        later.session.execute(later.session.changes.undo(left), override="test")
        settings = [yaml.safe_load(text) for text in place.get("configmap", "etcd-config")["data"].values()]
        assert [setting["initial-cluster-state"] for setting in settings] == ["existing", "existing", "new"]
        plan = later.session.prepare("recover-quorum", None, options)
        carried_out(later.session, plan)
        assert place.etcdctl("get", "color", "--print-value-only", pod="etcd-0").strip() == "blue"


@pytest.mark.long
@pytest.mark.usefixtures("data_home")
def test_quorum_is_recovered_with_tls_and_auth_enabled(place: Place, tmp_path: Path) -> None:
    """Authentication is impossible without a quorum, so the recovery reads the survivor's files."""
    with session_for(place, tmp_path, Combination(3, Tls.GENERATED, SHELL, users=True)) as session:
        done(bring_up(session))
        session.writer(session.fresh(5).members[0].id).put(b"color", b"blue", 5)
        for pod in ("etcd-1", "etcd-2"):
            place.end_container(pod, "rm -rf /var/lib/etcd/data/member")

        def lost() -> bool:
            nodes = session.fresh(5).nodes
            return [node.name for node in nodes if node.run_state is RunState.FAILED] == ["etcd-1", "etcd-2"]

        wait_until(lost, "two members are lost", 90, 0.5)
        options = {"node": "etcd-0", "directory": str(tmp_path / "saved")}
        done(session.execute(session.prepare("recover-quorum", None, options), override="new"))
        members = session.fresh(5).members
        assert sorted(member.name for member in members) == ["etcd-0", "etcd-1", "etcd-2"]
        values = [session.writer(member.id).get(b"color", 5) for member in members]
        assert [pair.value for pair in values if pair is not None] == [b"blue"] * 3
        assert session.writer(members[0].id).auth_is_on(5)


@pytest.mark.long
@pytest.mark.parametrize(("restored", "color"), [(1, "red"), (3, "blue")])
def test_colleague_takes_over_half_a_restore(place: Place, tmp_path: Path, restored: int, color: str) -> None:
    place.config_files(3, image=SHELL)
    place.wait_ready(3)
    place.etcdctl("put", "color", "blue")
    with console_on(place, tmp_path) as console:
        console.ready(3)
        file = saved(console, tmp_path / "saved")
        place.etcdctl("put", "color", "red")
        plan = console.prepare("restore", snapshot=file)
        cut_off_restore(console.session, plan, restored)
    with console_on(place, tmp_path / "colleague") as colleague:
        first = ranked(colleague.session.diagnosis.run().findings)[0]
        assert (first.code, first.remedy) == ("operation-unfinished", "take-over")
        done(colleague.session.execute(colleague.prepare("take-over")))
    place.wait_ready(3)
    assert place.etcdctl("get", "color", "--print-value-only").strip() == color
    assert "etcdtui/operations" not in place.get("statefulset", "etcd")["metadata"].get("annotations", {})
    no_helper_is_left(place)


CRASHED = """
set -e; cd /var/lib/etcd/data; export ETCDCTL_API=3
cp member/snap/db older
for key in 1 2 3 later; do etcdctl put key$key x >/dev/null; done
cp -a member crashed; mv older crashed/snap/db
"""
"""Script that simulates a power failure: the last writes are only in the WAL."""


def test_recovery_replays_writes_that_are_only_in_the_wal(place: Place, tmp_path: Path) -> None:
    """Uses a helper image, so the etcd that replays the WAL is stopped through its terminal, not a shell."""
    place.config_files(1, image=SHELL)
    place.wait_ready(1)
    place.run("exec", "etcd-0", "--", "sh", "-c", CRASHED)
    with console_on(place, tmp_path, helper_image=HELPER) as console:
        console.ready(1)
        carried_out(console.session, console.session.prepare("stop-all"))
        provider = console.session.provider
        assert isinstance(provider, KubeProvider)
        pods = provider.own.data_dir._pods
        helper = pods.create("etcd-0")
        pods.script(helper, "cd /var/lib/etcd/data && mv member clean && mv crashed member")
        held = provider.inspector.inspect_data("etcd-0")
        assert held.replayed and held.revision == 1
        options = {"node": "etcd-0", "directory": str(tmp_path / "saved")}
        carried_out(console.session, console.session.prepare("recover-quorum", None, options))
        assert place.etcdctl("get", "key", "--prefix", "--keys-only").split()[:3] == ["key1", "key2", "key3"]
        no_helper_is_left(place)
