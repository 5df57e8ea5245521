"""Bootstrap of a StatefulSet with TLS in a real Kubernetes, including interruption after every step."""

import json
import time
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from etcdtui.model.bootstrap.plan import Tls
from etcdtui.ops.engine.plan import Outcome
from tests.labs.kube.scenes import objects, plan_for, session_on
from tests.labs.kube.support import cli_on, specs
from tests.support.consoles import bring_up, cut_off, done, ready
from tests.support.kube import Place
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.kube, pytest.mark.timeout(500)]


@pytest.mark.usefixtures("data_home")
@pytest.mark.long
def test_bootstrap_completes_after_interruption_at_every_step(place: Place, tmp_path: Path) -> None:
    plan = replace(plan_for(place), is_tls_implied=True)
    with session_on(place, tmp_path, plan) as session:
        steps = len(session.prepare("bootstrap").steps)
    for count in range(1, steps):
        with session_on(place, tmp_path, plan) as session:
            result = bring_up(session, stop_after=count)
            assert result.outcome is Outcome.CANCELLED, result.message
    with session_on(place, tmp_path, plan) as session:
        result = bring_up(session)
        assert result.outcome is Outcome.DONE, result.message
        names = {member.name for member in session.fresh(5).members}
        assert names == {"etcd-0", "etcd-1", "etcd-2"}
        files = place.get("configmap", "etcd-config")["data"]
        states = [yaml.safe_load(text)["initial-cluster-state"] for text in files.values()]
        assert states == ["existing"] * 3
        pods = {name: pod["metadata"]["uid"] for name, pod in place.pods().items()}
        # The completed bootstrap supersedes the interrupted plans.
        assert session.interrupted() == ()
        # Running it again changes nothing and replaces no pod.
        result = bring_up(session)
        assert result.outcome is Outcome.DONE, result.message
        assert {name: pod["metadata"]["uid"] for name, pod in place.pods().items()} == pods
    # A profile with another image changes nothing either, because an upgrade needs more than a new image.
    with session_on(place, tmp_path, replace(plan, image="localhost/etcd:v9.9.9")) as session:
        result = bring_up(session)
        assert result.outcome is Outcome.DONE, result.message
        assert place.get("statefulset", "etcd")["metadata"]["generation"] == 1


@pytest.mark.long
@pytest.mark.usefixtures("data_home")
def test_interrupted_bootstrap_can_be_undone_at_any_step(place: Place, tmp_path: Path) -> None:
    """Undo deletes the objects that the bootstrap created. A pre-existing Service and the PVCs are kept."""
    plan = plan_for(place)
    port = {"name": "client", "port": 2379, "targetPort": "client", "protocol": "TCP"}
    labels = {"app.kubernetes.io/name": "etcd", "app.kubernetes.io/instance": "etcd"}
    service = {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": "etcd-client"},
        "spec": {"selector": labels, "ports": [port]},
    }
    place.apply([service])
    before = objects(place)
    for count in (2, 3, 4):
        with session_on(place, tmp_path, plan) as session:
            result = bring_up(session, stop_after=count)
            assert result.outcome is Outcome.CANCELLED, result.message
            made = objects(place)
        with session_on(place, tmp_path, plan) as session:
            session.fresh(5)
            (left,) = session.interrupted()
            result = session.execute(session.undo(left), override="new")
            assert result.outcome is Outcome.DONE, result.message
            assert session.interrupted() == ()
        assert objects(place) == before != made
    pvcs = place.get("pvc")["items"]
    assert [pvc["metadata"]["name"] for pvc in pvcs] == [f"data-etcd-{n}" for n in range(3)]


def test_leftover_pvc_blocks_the_bootstrap(place: Place, tmp_path: Path) -> None:
    pvc = {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": {"name": "data-etcd-1"},
        "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
    }
    place.apply([pvc])
    with session_on(place, tmp_path, plan_for(place, Tls.NONE)) as session:
        result = bring_up(session)
    assert result.outcome is Outcome.FAILED
    assert f"--context {place.kube.context} -n {place.name} delete pvc data-etcd-1" in result.message
    assert place.get("statefulsets")["items"] == []


@pytest.mark.long
def test_bootstrap_and_destroy_from_the_command_line(place: Place, tmp_path: Path) -> None:
    """``bootstrap --dry-run`` lists the steps and changes nothing. ``--yes`` creates a healthy cluster."""
    plan = plan_for(place, Tls.NONE)
    cli = cli_on(place, tmp_path, plan)
    done = cli("bootstrap", "new", "--dry-run")
    assert done.returncode == 0, done.stderr
    assert "apply the StatefulSet" in done.stdout
    assert place.get("all")["items"] == []
    began = time.monotonic()
    done = cli("bootstrap", "new", "--yes")
    print(f"healthy and settled after {time.monotonic() - began:.1f} s")
    assert done.returncode == 0, done.stderr
    # From here on the profile names no `tls`, and the cluster stays as it is.
    cli = cli_on(place, tmp_path, replace(plan, is_tls_implied=True))
    assert cli("status", "new", "--timeout", "10s").returncode == 0
    before = specs(place)
    done = cli("bootstrap", "new", "--yes")
    assert (done.returncode, specs(place)) == (0, before), done.stderr
    assert "open-to-network" in cli("diagnose", "new", "--timeout", "10s", "-o", "json").stdout
    # Applying the rendered manifests, as GitOps would, changes nothing.
    rendered = cli("render", "new", "--existing").stdout
    place.run("apply", "--server-side", "--field-manager=etcdtui", "-f", "-", stdin=rendered)
    assert specs(place) == before and len(before) == 5

    # Teardown requires the cluster name, and keeps the PVCs by default.
    done = cli("destroy", "new", "--yes")
    assert (done.returncode, "type the cluster name, new" in done.stderr) == (3, True)
    assert len(place.pods()) == 3
    done = cli("destroy", "new", "--yes", "--override", "new")
    assert done.returncode == 0, done.stderr
    assert place.get("all")["items"] == []
    assert len(place.get("pvc")["items"]) == 3
    done = cli("bootstrap", "new", "--yes")
    assert "3 PVCs of an earlier cluster" in done.stderr
    done = cli("destroy", "new", "--data", "delete", "--yes", "--override", "new")
    assert done.returncode == 0, done.stderr
    wait_until(lambda: place.get("pvc")["items"] == [], "PVCs gone", 60)


def test_teardown_deletes_only_its_own_objects(place: Place, tmp_path: Path) -> None:
    """It keeps objects managed by Helm, objects of a later bootstrap, and older PVCs."""
    pvc = {
        "apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data-etcd-7"},
        "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
    }  # fmt: skip
    place.run("apply", "-f", "-", stdin=json.dumps(pvc))
    time.sleep(1.1)  # Kubernetes timestamps have one-second resolution.
    plan = plan_for(place, Tls.NONE)
    with session_on(place, tmp_path, plan) as session:
        done(bring_up(session))
        first = ready(session).cluster_id
        place.run("label", "statefulset", "etcd", "app.kubernetes.io/managed-by=Helm", "--overwrite")
        refused = session.execute(session.prepare("destroy", None, {"data": "delete"}), override="new")
        assert refused.outcome is Outcome.FAILED
        assert "nothing was deleted; not created by this profile: StatefulSet etcd" in refused.message
        assert len(place.pods()) == 3
        place.run("label", "statefulset", "etcd", "app.kubernetes.io/managed-by=etcdtui", "--overwrite")
        teardown = session.prepare("destroy", None, {"data": "delete"})
        assert "data-etcd-7" not in teardown.steps[-1].call
        cut_off(session, teardown, 3, override="new")
        place.run("delete", "pvc", *(f"data-etcd-{n}" for n in range(3)))
        done(bring_up(session))
        assert ready(session).cluster_id != first
        # Resuming the old teardown must not delete the new cluster's data.
        for left in session.interrupted():
            result = session.execute(session.resume(left), override="new")
            assert result.outcome is not Outcome.DONE, result.message
        claims = {claim["metadata"]["name"] for claim in place.get("pvc")["items"]}
        assert claims == {"data-etcd-7", *(f"data-etcd-{n}" for n in range(3))}
        session.fresh(5)
        last = session.execute(session.prepare("destroy", None, {"data": "delete"}), override="new")
        assert last.outcome is Outcome.DONE, last.message
        assert "data-etcd-7" in last.message or place.get("pvc", "data-etcd-7")
