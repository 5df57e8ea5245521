"""Interpretation of third-party StatefulSets, checked against the rules of the Kubernetes controller."""

import random
from typing import Any

import pytest
import yaml

from etcdtui.config.remote import KubeProfile
from etcdtui.errors import NodeError, NotOffered, ProviderError
from etcdtui.model.cluster import ClusterState, RunState
from etcdtui.providers.kube.provider import KubeProvider
from etcdtui.providers.kube.statefulset.observe.resources import selector_text
from etcdtui.providers.kube.statefulset.observe.spec import EtcdSet, read_set
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState
from etcdtui.providers.kube.statefulset.ownership.owners import autoscaler_of
from etcdtui.providers.kube.statefulset.pods.budgets import min_pods_kept_by
from etcdtui.providers.kube.statefulset.pods.scaling import changed_file
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.suggestions import CURRENT_CONTEXT
from tests.ops.worlds import simple
from tests.providers.kube.drift import drift
from tests.providers.kube.sets import checked
from tests.providers.kube.statefulset.observe.objects import READY, FakeReader, manifest, member, pod


def controller_wants(spec: dict[str, Any]) -> list[int]:
    """The ordinals between getStartOrdinal and getEndOrdinal of stateful_set_utils.go."""
    start = (spec.get("ordinals") or {}).get("start", 0)
    return list(range(start, start + spec["replicas"]))


@pytest.mark.slow
def test_desired_pods_match_the_controller() -> None:
    chance = random.Random(7)
    for _ in range(200):
        start, replicas = chance.choice((0, 0, 1, 3, 10)), chance.randrange(0, 8)
        changes: dict[str, Any] = {"replicas": replicas, **({"ordinals": {"start": start}} if start else {})}
        stopped = {"annotations": {"etcdtui/stopped-from": str(replicas + chance.randrange(3))}}
        spec = read_set(manifest("config-files", metadata=stopped, **changes))
        wanted = [f"etcd-{ordinal}" for ordinal in controller_wants(changes)]
        assert list(spec.wanted) == wanted
        nodes = StatefulSetState(spec, {}).node_names
        assert list(nodes[:replicas]) == wanted and nodes[replicas:] == spec.stopped
        assert [spec.count_with(name) for name in nodes] == list(range(1, len(nodes) + 1))
        # Scaling up by one creates this pod.
        more = read_set(manifest("config-files", **{**changes, "replicas": replicas + 1}))
        assert more.wanted[-1] == spec.pod(spec.end)


@pytest.fixture
def provider() -> KubeProvider:
    return KubeProvider(KubeProfile(name="test"))


def seen(provider: KubeProvider, etcd: EtcdSet, **more: Any) -> StatefulSetState:
    """Set the provider's state to this StatefulSet, with every pod ready."""
    pods = {name: pod(name, conditions=READY) for name in etcd.wanted}
    provider._state = StatefulSetState(etcd, pods, **more)
    provider._reader = FakeReader(provider._state)  # type: ignore[assignment]
    return provider._state


def test_pods_are_counted_from_the_first_ordinal(provider: KubeProvider) -> None:
    """Regression test: with pods etcd-1 to etcd-3, stopping etcd-2 used to stop etcd-3."""
    seen(provider, read_set(manifest("config-files", ordinals={"start": 1})))
    assert "the highest ordinal first, and that is etcd-3" in provider.orchestration.pods.stop_blocked_reason(
        "etcd-2"
    )
    assert provider.orchestration.pods.stop_blocked_reason("etcd-3") == ""
    assert provider.orchestration.replicas.removal_order() == ("etcd-3", "etcd-2", "etcd-1")


def on_volume(kind: str, **volume: Any) -> dict[str, Any]:
    """Return a StatefulSet whose data is on a volume of this kind."""
    made = manifest("config-files")
    made["spec"].pop("volumeClaimTemplates")
    made["spec"]["template"]["spec"]["volumes"].append({"name": "data", kind: volume})
    return made


FILES = {f"etcd-{n}.yaml": "data-dir: /var/lib/etcd/data\n" for n in range(3)}


@pytest.mark.parametrize(
    ("made", "lost"),
    [
        (manifest("config-files"), ""),
        (on_volume("emptyDir"), "on emptyDir volume data: the data is lost with the pod"),
        (on_volume("emptyDir", medium="Memory"), "the data is lost with the pod"),
        (on_volume("ephemeral"), "on ephemeral volume data"),
        (on_volume("hostPath", path="/x"), "another machine does not have the data"),
        (on_volume("persistentVolumeClaim", claimName="one"), ""),
        (on_volume("nfs", server="a", path="/x"), ""),
    ],
)
@pytest.mark.parametrize("config", [FILES, {}], ids=["read", "unread"])
def test_non_persistent_data_volume_is_reported(
    provider: KubeProvider, made: dict[str, Any], lost: str, config: dict[str, str]
) -> None:
    state = seen(provider, read_set(made), config=config, budgets=({"metadata": {"name": "b"}},))
    assert lost in state.loss_with_pod("etcd-0")
    messages = [f.message for f in drift(state, ClusterState("t")) if "the data" in f.message]
    assert len(messages) == bool(lost)


@pytest.mark.parametrize(
    "made", [on_volume("hostPath", path="/x"), on_volume("persistentVolumeClaim", claimName="a")]
)
def test_replace_is_refused_if_the_new_pod_could_reuse_old_data(
    provider: KubeProvider, made: dict[str, Any]
) -> None:
    """The old member would be removed, and the new member would never start."""
    etcd = seen(provider, read_set(made), config=FILES).etcd
    with pytest.raises(NotOffered, match="a new pod may get the old data again"):
        provider.own.scaling._require_replaceable(etcd, "etcd-1")
    # The pod's log shows that its data is gone, so replacing it is allowed.
    provider.failures["etcd-1"] = ("run", "member 1 has already been bootstrapped")
    provider.own.scaling._require_replaceable(etcd, "etcd-1")


def test_ordered_ready_pod_waits_for_unready_lower_ordinals(provider: KubeProvider) -> None:
    made = manifest("config-files", podManagementPolicy="OrderedReady")
    state = seen(provider, read_set(made))
    assert state.waits_for("etcd-2") == ()
    state.pods["etcd-0"]["status"]["conditions"] = []
    assert state.waits_for("etcd-2") == ("etcd-0",) and state.waits_for("etcd-0") == ()
    made["spec"]["podManagementPolicy"] = "Parallel"
    assert StatefulSetState(read_set(made), state.pods).waits_for("etcd-2") == ()


def test_pod_actions_are_refused_in_a_terminating_namespace(provider: KubeProvider) -> None:
    state = seen(provider, read_set(manifest("config-files")), ending="namespace shop is being deleted")
    for plan in (
        provider.lifecycle.plan_restart,
        provider.lifecycle.plan_kill,
        provider.lifecycle.plan_start,
    ):
        with pytest.raises(ProviderError, match=r"^namespace shop is being deleted: "):
            checked(plan("etcd-2"))
    (only,) = drift(state, ClusterState("t"))
    assert only.remedy == "snapshot-save" and "namespace shop is being deleted" in only.message


def test_stop_is_refused_if_scaling_down_deletes_pvcs(provider: KubeProvider) -> None:
    policy = {"whenScaled": "Delete", "whenDeleted": "Retain"}
    seen(provider, read_set(manifest("config-files", persistentVolumeClaimRetentionPolicy=policy)))
    with pytest.raises(NodeError, match="set its whenScaled to Retain"):
        checked(provider.lifecycle.plan_stop("etcd-2"))


def test_immutable_config_map_is_refused_before_the_first_step(provider: KubeProvider) -> None:
    seen(provider, read_set(manifest("config-files")), immutable=True)
    new = NewNode("etcd-3", "http://a:2380", "http://a:2379")
    for describe in (
        lambda: checked(provider.provisioning.plan_prepare(new, {})),
        lambda: checked(provider.orchestration.volumes.plan_dry_run()),
    ):
        with pytest.raises(NotOffered, match="with the pods' files is immutable"):
            describe()


def test_pods_of_another_owner_or_namespace_are_excluded() -> None:
    etcd = read_set(manifest("config-files", metadata={"uid": "u1"}))
    mine, other = ({"controller": True, "uid": uid} for uid in ("u1", "u2"))
    pods = [pod("etcd-0"), pod("etcd-0"), pod("etcd-0"), pod("etcd-00"), pod("etcd-0-0")]
    pods[1]["metadata"]["ownerReferences"] = [mine]
    pods[2]["metadata"]["ownerReferences"] = [other]
    assert [etcd.owns(verdict) for verdict in pods] == [True, True, False, False, False]
    hosts = ("etcd-1", "etcd-1.etcd", "etcd-1.etcd.shop", "etcd-1.etcd.shop.svc.cluster.local")
    assert {etcd.pod_at(host) for host in hosts} == {"etcd-1"}
    others = ("etcd-1.etcd.other.svc.cluster.local", "etcd-1.web", "web-1.etcd", "", "etcd")
    assert {etcd.pod_at(host) for host in others} == {""}


def test_partition_keeps_pods_on_the_old_template() -> None:
    strategy = {"type": "RollingUpdate", "rollingUpdate": {"partition": 2}}
    made = manifest("config-files", updateStrategy=strategy)
    made["status"] = {"updateRevision": "new"}
    pods = {name: pod(name) for name in ("etcd-0", "etcd-1", "etcd-2")}
    for each in pods.values():
        each["metadata"]["labels"] = {"controller-revision-hash": "old"}
    results = drift(StatefulSetState(read_set(made), pods), ClusterState("t"))
    kept, renewed = (f for f in results if "older template" in f.message)
    assert kept.message.startswith("etcd-0, etcd-1 have ") and "partition 2" in kept.message
    assert kept.remedy == "" and renewed.message.startswith("etcd-2 has") and renewed.remedy


@pytest.mark.parametrize(
    ("spec", "expected", "kept"),
    [
        ({"minAvailable": 2}, 3, 2),
        ({"minAvailable": 6}, 8, 1),
        ({"minAvailable": "50%"}, 8, 0),
        ({"maxUnavailable": 1}, 8, 2),
        ({"maxUnavailable": "50%"}, 8, 0),
    ],
)
def test_budget_that_also_covers_other_pods_protects_fewer_etcd_pods(
    spec: dict[str, Any], expected: int, kept: int
) -> None:
    assert min_pods_kept_by({"spec": spec, "status": {"expectedPods": expected}}, 3, 3) == kept


def test_selector_is_formatted_in_kubernetes_syntax() -> None:
    rules = [
        {"key": "tier", "operator": "In", "values": ["a", "b"]},
        {"key": "x", "operator": "Exists"},
        {"key": "y", "operator": "DoesNotExist"},
        {"key": "z", "operator": "NotIn", "values": ["c"]},
    ]
    text = selector_text({"matchLabels": {"app": "etcd"}, "matchExpressions": rules})
    assert text == "app=etcd,tier in (a,b),x,!y,z notin (c)"


def fields(manager: str, when: str) -> dict[str, Any]:
    return {"manager": manager, "time": when, "fieldsV1": {"f:spec": {"f:replicas": {}}}}


@pytest.mark.parametrize(
    ("meta", "owner", "way"),
    [
        (
            {"ownerReferences": [{"controller": True, "kind": "EtcdCluster", "name": "db", "uid": "u"}]},
            "EtcdCluster db",
            "kubectl -n shop edit etcdcluster db",
        ),
        (
            {"annotations": {"argocd.argoproj.io/tracking-id": "shop:apps/StatefulSet:shop/etcd"}},
            "Argo CD application shop",
            "argocd app set shop --sync-policy none",
        ),
        (
            {"managedFields": [fields("argocd-controller", "2026")], "labels": {}},
            "Argo CD application",
            "argocd app set",
        ),
        (
            {
                "labels": {
                    "kustomize.toolkit.fluxcd.io/name": "db",
                    "kustomize.toolkit.fluxcd.io/namespace": "flux-system",
                }
            },
            "Flux Kustomization db",
            "flux -n flux-system suspend kustomization db",
        ),
        ({"annotations": {"meta.helm.sh/release-name": "db"}}, "Helm release db", "change its values too"),
        ({}, "", ""),
    ],
)
def test_other_managers_are_named_with_advice(
    provider: KubeProvider, meta: dict[str, Any], owner: str, way: str
) -> None:
    seen(provider, read_set(manifest("config-files", metadata=meta)))
    output = " ".join(map(str, provider.orchestration.owner.managers(with_policy=False)))
    assert (owner in output and way in output) if owner else output == ""


def test_scaling_outside_the_autoscaler_range_is_refused(provider: KubeProvider) -> None:
    target = {"kind": "StatefulSet", "name": "etcd"}
    result: dict[str, Any] = {
        "metadata": {"name": "hpa", "namespace": "shop"},
        "spec": {"scaleTargetRef": target, "minReplicas": 3, "maxReplicas": 4},
    }
    other = {**result, "spec": {"scaleTargetRef": {**target, "kind": "Deployment"}}}
    assert autoscaler_of([other], "etcd", CURRENT_CONTEXT) is None
    scaler = autoscaler_of([other, result], "etcd", CURRENT_CONTEXT)
    state = seen(provider, read_set(manifest("config-files")), autoscaler=scaler)
    for replicas in (2, 5):
        with pytest.raises(ProviderError, match=f"it would revert scaling to {replicas} .*delete hpa hpa"):
            provider.orchestration.owner.resize_notes(replicas)
    assert provider.orchestration.owner.resize_notes(4) == ()
    assert any("ignores etcd membership" in f.message for f in drift(state, ClusterState("t")))


def test_pod_scaled_away_by_another_client_stays_listed(provider: KubeProvider) -> None:
    """This lets a plan stop waiting for the pod and report the reason."""
    managed = [fields("etcdtui", "2026-01-01"), fields("argocd-controller", "2026-01-02")]
    etcd = read_set(manifest("config-files", metadata={"managedFields": managed}))
    provider.remember(["etcd-2", "etcd-3"])
    *_, away = StatefulSetState(etcd, {}).nodes(tls=False, more=provider.scaled_away())
    assert (away.name, away.run_state) == ("etcd-3", RunState.STOPPED)
    assert away.detail == "the replicas were set to 3 by argocd-controller"


def test_peers_in_another_statefulset_are_found_from_pod_settings() -> None:
    """This makes them known even while no member returns a member list."""
    text = "etcd-0=http://etcd-0.etcd.shop.svc:2380,b-0=https://b-0.b.shop.svc.cluster.local:2380"
    made = manifest("config-files")
    by_file = StatefulSetState(read_set(made), {}, config={"etcd-0.yaml": f"initial-cluster: {text}\n"})
    made["spec"]["template"]["spec"]["containers"][0]["command"] = ["etcd", f"--initial-cluster={text}"]
    for state in (by_file, StatefulSetState(read_set(made), {})):
        assert state.peers == ("etcd-0.etcd.shop.svc", "b-0.b.shop.svc.cluster.local")
    healthy = ClusterState("t", members_known=True, members=(member(0, pod="other-0"),))
    assert not [f for f in drift(by_file, healthy) if "remove the member" in f.message]


def test_peers_are_remembered_when_each_config_lists_only_its_own_member() -> None:
    """The config files look like this after a restore."""
    others = "b-0=http://b-0.b.elsewhere.svc:2380"
    for more, item in ((others, ["b-0.b.elsewhere.svc"]), ("etcd-1=http://etcd-1.etcd.shop.svc:2380", [])):
        own = "etcd-0=http://etcd-0.etcd.shop.svc:2380"
        text = f"name: etcd-0\ninitial-cluster: {own},{more}\n"
        for _ in range(2):
            text = changed_file("etcd-0", text, {"initial-cluster": own})
        state = StatefulSetState(read_set(manifest("config-files")), {}, config={"etcd-0.yaml": text})
        assert state.peers == ("etcd-0.etcd.shop.svc", *item)


def test_budgets_of_several_statefulsets_are_evaluated_together() -> None:
    """Two budgets that each allow one disruption let a drain evict two of three voters."""

    def part(name: str, replicas: int, *budgets: str) -> StatefulSetState:
        made = manifest("config-files", replicas=replicas, metadata={"name": name})
        spec = {"maxUnavailable": 1}
        found = tuple({"metadata": {"name": budget}, "spec": spec} for budget in budgets)
        return StatefulSetState(read_set(made), {}, budgets=found)

    def told(*states: StatefulSetState) -> list[str]:
        findings = drift(states[0], simple(3), siblings=states[1:])
        return [finding.message for finding in findings if "PodDisruptionBudget" in finding.message]

    assert told(part("a", 2, "one"), part("b", 1, "one")) == []
    for states in ((part("a", 2, "one"), part("b", 1, "two")), (part("a", 2), part("b", 1, "two"))):
        (text,) = told(*states)
        assert "voters in all StatefulSets, and quorum is 2" in text


def test_single_pod_statefulset_rejoins_using_its_own_config_file(provider: KubeProvider) -> None:
    text = "name: etcd-0\ninitial-cluster: etcd-0=http://etcd-0:2380\ninitial-cluster-state: new\n"
    state = seen(provider, read_set(manifest("config-files", replicas=1)), config={"etcd-0.yaml": text})
    members = {"etcd-0": "http://etcd-0:2380", "b-0": "http://b-0:2380"}
    made = yaml.safe_load(provider.own.scaling._file_of(state, "etcd-0", members))
    assert made["initial-cluster"] == "etcd-0=http://etcd-0:2380,b-0=http://b-0:2380"
    assert (made["name"], made["initial-cluster-state"]) == ("etcd-0", "existing")
