"""Third-party StatefulSet variants on a real Kubernetes under write load. No write may be lost."""

import contextlib
from collections.abc import Iterator, Mapping
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from etcdtui.errors import EtcdtuiError
from etcdtui.ops.engine.plan import Outcome
from etcdtui.providers.kube.provider import KubeProvider
from etcdtui.providers.kube.statefulset.observe.spec import read_set
from tests.labs.kube.support import (
    Console,
    as_somebody,
    console_on,
    documented_rules,
    names,
    setting_back,
)
from tests.providers.kube.sets import Shape, objects
from tests.support.kube import Place, image, namespace
from tests.support.waiting import wait_until
from tests.support.writer import Writer

pytestmark = [pytest.mark.kube, pytest.mark.timeout(580)]


def by_flags(
    place: Place,
    *pods: str,
    name: str = "etcd",
    start: int = 0,
    replicas: int = 3,
    volume: dict[str, Any] | None = None,
    spaces: Mapping[str, str] | None = None,
    **spec: Any,
) -> None:
    """Apply a StatefulSet whose pods get all etcd settings from flags.

    Args:
        pods: the initial members, which may be in several StatefulSets.
        volume: a volume that holds the data instead of PVCs.
        spaces: namespace by StatefulSet name, for sets in other namespaces.
        spec: additional fields of the StatefulSet spec.
    """
    objects = {o["kind"]: o for o in place.manifests("config-files")}
    service, made = objects["Service"], objects["StatefulSet"]
    pods = pods or tuple(f"{name}-{ordinal}" for ordinal in range(start, start + replicas))

    def host(pod: str) -> str:
        owner = pod.rpartition("-")[0]
        return f"{pod}.{owner}.{(spaces or {}).get(owner, place.name)}.svc.cluster.local"

    own = f"$(POD_NAME).{name}.{place.name}.svc.cluster.local"
    command = [
        "etcd", "--name=$(POD_NAME)", "--data-dir=/var/lib/etcd/data", "--listen-peer-urls=http://0.0.0.0:2380",
        "--listen-client-urls=http://0.0.0.0:2379", f"--advertise-client-urls=http://{own}:2379",
        f"--initial-advertise-peer-urls=http://{own}:2380", "--initial-cluster-state=new",
        f"--initial-cluster={','.join(f'{pod}=http://{host(pod)}:2380' for pod in pods)}",
    ]  # fmt: skip
    template = made["spec"]["template"]
    (container,) = template["spec"]["containers"]
    container |= {"command": command, "image": place.kube.image()}
    container["volumeMounts"] = container["volumeMounts"][:1]
    template["spec"]["volumes"] = [{"name": "data", **volume}] if volume else []
    if volume:
        del made["spec"]["volumeClaimTemplates"]
    labels = {"app": name}
    template["metadata"]["labels"] = service["spec"]["selector"] = labels
    made["spec"] |= {"replicas": replicas, "serviceName": name, "selector": {"matchLabels": labels}, **spec}
    made["spec"] |= {"ordinals": {"start": start}} if start else {}
    for item in (service, made):
        item["metadata"]["name"] = name
    place.apply([service, made])


@contextlib.contextmanager
def written(console: Console) -> Iterator[None]:
    """Write continuously, then verify that no acknowledged write was lost."""
    provider = console.session.provider
    assert isinstance(provider, KubeProvider)

    with Writer(console.endpoints(), current=console.endpoints, reach=provider.dial, pause=0.1) as writer:
        yield
        writer.wait_for(1, 60)
        writer.stop()
        tally = writer.verify(console.endpoints()[:1])
    assert tally.acknowledged and not tally.lost, tally


def lose_data(place: Place, console: Console, pod: str) -> None:
    """Delete a pod and its PVC, and wait until etcd fails on the new empty volume."""
    place.run("delete", "pvc", f"data-{pod}", "--wait=false")
    place.delete_pods(pod)
    console.from_now()
    wanted = "already been bootstrapped"
    console.until(lambda shot: any(n.name == pod and wanted in n.detail for n in shot.nodes), 120)


@pytest.mark.long
def test_set_with_flags_start_ordinal_ordered_ready_and_pvc_deletion(place: Place, tmp_path: Path) -> None:
    """Combines four deviations from the default StatefulSet."""
    retention = {"whenScaled": "Delete", "whenDeleted": "Retain"}
    by_flags(
        place, start=1, podManagementPolicy="OrderedReady", persistentVolumeClaimRetentionPolicy=retention
    )
    place.wait_ready(3)
    with console_on(place, tmp_path) as console:
        assert [node.name for node in console.ready(3).nodes] == ["etcd-1", "etcd-2", "etcd-3"]
        with written(console):
            for refused in (("stop-node", "etcd-3"), ("stop-all", "")):
                with pytest.raises(EtcdtuiError, match="set its whenScaled to Retain"):
                    console.prepare(*refused)
            lose_data(place, console, "etcd-2")
            console.do("replace-member", "etcd-2")
            # The state is back to "new", so a pod that loses its data fails instead of voting again.
            command = place.get("statefulset", "etcd")["spec"]["template"]["spec"]["containers"][0]["command"]
            assert "--initial-cluster-state=new" in command
            console.do("scale", voters=4)
            assert names(place, "etcd-1") == ["etcd-1", "etcd-2", "etcd-3", "etcd-4"]
            console.do("scale", voters=3)
            console.do("restart-node", "etcd-1")
        assert names(place, "etcd-1") == ["etcd-1", "etcd-2", "etcd-3"] == sorted(place.pods())
        wait_until(lambda: len(place.get("pvc")["items"]) == 3, "the PVC of etcd-4 is gone", 60)


@pytest.mark.long
def test_pod_with_ephemeral_data_is_not_stopped_without_an_override(place: Place, tmp_path: Path) -> None:
    by_flags(place, volume={"emptyDir": {}})
    place.wait_ready(3)
    with console_on(place, tmp_path) as console:
        console.ready(3)
        before = {name: pod["metadata"]["uid"] for name, pod in place.pods().items()}
        for action in ("stop-all", "rolling-restart"):
            verdicts = console.session.verdicts(console.prepare(action))
            (refusal,) = (
                verdict for verdict in verdicts if "the data is lost with the pod" in verdict.reason
            )
            assert not refusal.yields_to_consent
        for action, node in (("restart-node", "etcd-0"), ("kill-node", "etcd-1"), ("stop-node", "etcd-2")):
            result = console.session.execute(console.prepare(action, node))
            assert (result.outcome, result.overridable) == (Outcome.REFUSED, True), result.message
        assert {name: pod["metadata"]["uid"] for name, pod in place.pods().items()} == before
        with written(console):
            result = console.session.execute(console.prepare("replace-member", "etcd-1"), override="test")
            assert result.outcome is Outcome.DONE, result.message
        # With the third voter gone, another restart would leave fewer than a quorum with data.
        place.run("scale", "statefulset/etcd", "--replicas=2")
        console.from_now()
        console.until(lambda shot: len(shot.answers) == 2)
        result = console.session.execute(console.prepare("restart-node", "etcd-0"), override="test")
        assert (result.outcome, result.overridable) == (Outcome.REFUSED, False), result.message


@pytest.mark.long
def test_cluster_can_span_two_statefulsets(place: Place, tmp_path: Path) -> None:
    members = ("a-0", "a-1", "b-0")
    by_flags(place, *members, name="a", replicas=2)
    by_flags(place, *members, name="b", replicas=1)
    place.wait_ready(3)
    with console_on(place, tmp_path, statefulset="a") as console:
        assert [node.name for node in console.ready(3).nodes] == list(members)
        drift = [
            f.message for f in console.session.diagnosis.check_health().findings if "remove" in f.message
        ]
        assert drift == []
        with written(console):
            console.do("stop-node", "b-0")
            place.run("delete", "pvc", "data-b-0")
            with pytest.raises(EtcdtuiError, match="b-0 has lost its data"):
                console.prepare("start-node", "b-0")
            console.do("replace-member", "b-0")
            console.do("rolling-restart")
            console.do("scale", voters=4)
            assert names(place, "a-0") == ["a-0", "a-1", "a-2", "b-0"]
        result = console.session.execute(console.prepare("stop-all"), override="test")
        assert result.outcome is Outcome.DONE and not place.pods()
        console.do("start-all")
        console.ready(4)


@pytest.mark.long
def test_cluster_can_span_two_namespaces(place: Place, tmp_path: Path) -> None:
    members = ("a-0", "a-1", "b-0")
    with namespace(place.kube) as other:
        spaces = {"a": place.name, "b": other.name}
        by_flags(place, *members, name="a", replicas=2, spaces=spaces)
        by_flags(other, *members, name="b", replicas=1, spaces=spaces)
        place.wait_ready(2)
        other.wait_ready(1)
        with console_on(place, tmp_path, statefulset="a") as console:
            assert [node.name for node in console.ready(3).nodes] == list(members)
            with written(console):
                console.do("stop-node", "b-0")
                assert not other.pods() and len(place.pods()) == 2
                console.do("start-node", "b-0")
                console.do("restart-node", "b-0")
                lose_data(other, console, "b-0")
                console.do("replace-member", "b-0")
                console.do("scale", voters=4)
                assert names(place, "a-0") == ["a-0", "a-1", "a-2", "b-0"]
                console.do("scale", voters=3)
                lose_data(place, console, "a-1")
                console.do("replace-member", "a-1")
        with console_on(place, tmp_path, statefulset="a") as later:
            assert [node.name for node in later.ready(3).nodes] == list(members)
            result = later.session.execute(later.prepare("stop-all"), override="test")
            assert result.outcome is Outcome.DONE and not place.pods() and not other.pods()
            later.do("start-all")
            later.from_now()
            later.ready(3)


@pytest.mark.long
@pytest.mark.usefixtures("in_the_lab")
def test_start_all_finds_all_statefulsets_after_a_restore(place: Place, tmp_path: Path) -> None:
    """After a restore each pod's configuration lists only itself, and stopped members cannot be queried."""
    shape = Shape(sets={"etcd": 1, "more": 1, "other": 1})
    place.apply(objects(shape, place.name, image()))
    place.wait_ready(3)
    with console_on(place, tmp_path, statefulset="etcd") as console:
        console.ready(3)
        console.do("snapshot-save", directory=str(tmp_path / "saved"))
        (file,) = (tmp_path / "saved").glob("*.db")
        for action, options in (("restore", {"snapshot": str(file)}), ("stop-all", {})):
            result = console.session.execute(console.prepare(action, **options), override="test")
            assert result.outcome is Outcome.DONE, result.message
    assert not place.pods()
    with console_on(place, tmp_path, statefulset="etcd") as later:
        later.until(lambda shot: len(shot.nodes) == 3)
        later.do("start-all")
        later.from_now()
        later.ready(3)


@pytest.mark.long
def test_plan_fails_early_if_an_operator_reverts_the_replicas(place: Place, tmp_path: Path) -> None:
    place.config_files(3)
    place.wait_ready(3)
    with console_on(place, tmp_path) as console:
        console.ready(3)
        for action, node, options in (("stop-node", "etcd-2", {}), ("scale", "", {"voters": 4})):
            with setting_back(place, 3):
                result = console.session.execute(console.prepare(action, node, **options))
            assert result.outcome is Outcome.FAILED, result.message
            assert "the replicas were set to 3 by db-operator" in result.message
            assert " s later" not in result.message, "it has waited in vain"
            (left,) = console.session.interrupted()
            undone = console.session.execute(console.session.undo(left), override="test")
            assert undone.outcome is Outcome.DONE, undone.message
            place.wait_ready(3)
            console.from_now()
            console.ready(3)
            assert names(place) == ["etcd-0", "etcd-1", "etcd-2"]


def test_documented_read_only_role_is_enough_to_watch(place: Place, tmp_path: Path) -> None:
    place.config_files(1)
    place.wait_ready(1)
    reading, _ = documented_rules()
    rights = as_somebody(place, tmp_path / "kubeconfig", reading)
    with console_on(place, tmp_path, kubeconfig=rights) as console:
        console.ready(1)
        assert not [text for text in console.told() if "may not" in text]
        assert console.row("etcd-0").node is not None
        for action, node in (("restart-node", "etcd-0"), ("stop-all", ""), ("scale", "")):
            with pytest.raises(EtcdtuiError, match="may not"):
                console.prepare(action, node, **({"voters": 3} if action == "scale" else {}))


@pytest.mark.usefixtures("in_the_lab")
@pytest.mark.parametrize("policy", ["Parallel", "OrderedReady"])
def test_expected_pod_names_match_the_statefulset_controller(place: Place, policy: str) -> None:
    """The pods only run pause, because only their names matter."""
    labels = {"app": "idle"}
    idle = {"name": "idle", "image": "localhost/pause:lab", "imagePullPolicy": "Never"}
    pod = {"containers": [idle], "terminationGracePeriodSeconds": 0}
    spec = {
        "replicas": 2,
        "ordinals": {"start": 3},
        "podManagementPolicy": policy,
        "serviceName": "idle",
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": pod},
    }
    made = {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "idle"}, "spec": spec}
    place.apply([made])
    for replicas in (2, 3, 1):
        place.run("scale", "statefulset/idle", f"--replicas={replicas}")
        wanted = list(read_set(place.get("statefulset", "idle")).wanted)
        wait_until(partial(_run_alone, place, wanted), f"{wanted} run", 120)


def _run_alone(place: Place, wanted: list[str]) -> bool:
    return sorted(place.pods()) == wanted == sorted(place.ready())
