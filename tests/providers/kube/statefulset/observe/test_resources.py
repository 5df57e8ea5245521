"""Parsing of StatefulSets and pods, and drift findings.

Uses the lab's manifests and API server status objects.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime
from types import SimpleNamespace
from typing import Any

import pytest

from etcdtui.config.remote import KubeProfile
from etcdtui.errors import NodeError, ProviderError
from etcdtui.model.cluster import ClusterState, EndpointRow, Member, Reading, RunState, State
from etcdtui.model.findings.rules import manual_of
from etcdtui.model.kubernetes.statefulset import STOPPED_SUFFIX
from etcdtui.model.settings.versions import ignored, refused
from etcdtui.model.state.events import Severity
from etcdtui.providers.kube.bootstrap.steps import explain_apply_error
from etcdtui.providers.kube.connection import permissions
from etcdtui.providers.kube.connection.api import ApiError
from etcdtui.providers.kube.provider import KubeProvider
from etcdtui.providers.kube.statefulset.observe.events import KubernetesEvents
from etcdtui.providers.kube.statefulset.observe.resources import matches, runs_etcd
from etcdtui.providers.kube.statefulset.observe.spec import read_set
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState, pod_state
from etcdtui.providers.kube.statefulset.pods.lifecycle import Lifecycle
from etcdtui.providers.kube.statefulset.pods.scaling import Scaling
from etcdtui.suggestions import CURRENT_CONTEXT
from tests.labs.kube.support import documented_rules
from tests.providers.kube.drift import drift
from tests.providers.kube.sets import checked
from tests.providers.kube.statefulset.observe.objects import READY, FakeReader, manifest, member, pod


def test_self_managed_statefulset_is_detected_with_its_initial_size() -> None:
    spec = read_set(manifest("self-managed"))
    assert (spec.scripted, spec.initial_size, spec.container) == (True, 3, "etcd")
    assert (spec.client_port, spec.peer_port, spec.service) == (2379, 2380, "etcd")
    assert spec.host("etcd-3") == "etcd-3.etcd.shop.svc.cluster.local"
    assert spec.pvc_names("etcd-3") == ("datadir-etcd-3",)
    assert spec.config_map == ""


@pytest.mark.parametrize(("tls_port", "scheme"), [(2380, "https"), (2379, "http")])
def test_self_registering_pod_is_expected_at_the_scheme_of_its_peers(tls_port: int, scheme: str) -> None:
    resource = manifest("self-managed")
    command = resource["spec"]["template"]["spec"]["containers"][0]["command"]
    command[-1] = re.sub(rf"http(://\S+:{tls_port})", r"https\1", command[-1])
    state = StatefulSetState(read_set(resource), {})
    client = SimpleNamespace(state=lambda: state, refresh=lambda: state, ordinal_of=state.etcd.ordinal)

    (node,) = Scaling(client, Lifecycle(client)).next_nodes(1)
    assert node.peer_url == f"{scheme}://etcd-3.etcd.shop.svc.cluster.local:2380"


def test_pod_whose_prestop_hook_removes_its_member_cannot_be_restarted_or_stopped() -> None:
    """If the scripts define no initial size, this applies to every pod."""
    resource = manifest("self-managed")
    assert read_set(resource).moves_from == 3
    container = resource["spec"]["template"]["spec"]["containers"][0]
    container["env"] = []
    assert read_set(resource).moves_from == 0
    container["command"], hook = ["/opt/bitnami/scripts/etcd/run.sh"], container.pop("lifecycle")
    assert (read_set(resource).scripted, read_set(resource).moves_from) == (False, None)
    hook["preStop"]["exec"]["command"] = ["sh", "-c", "etcdctl member remove $ID"]
    container["lifecycle"] = hook
    provider = KubeProvider(KubeProfile(name="test"))
    running = {**pod(), "spec": {"containers": [container]}}
    provider._state = StatefulSetState(read_set(resource), {"etcd-0": running})
    provider._reader = FakeReader(provider._state)  # type: ignore[assignment]
    assert (
        "its preStop script removes its member: stopping is refused"
        in provider.orchestration.pods.stop_blocked_reason("etcd-2")
    )
    way = "remove the preStop hook from its template first"
    with pytest.raises(ProviderError, match=way):
        checked(provider.lifecycle.plan_restart("etcd-0"))
    with pytest.raises(ProviderError, match=way):
        checked(provider.orchestration.pods.plan_stop_all())
    provider.close()


def test_unlistable_pvcs_are_not_assumed_to_be_deleted() -> None:
    """Uses a fake reader with a preset state instead of an API server."""
    provider = KubeProvider(KubeProfile(name="test"))
    unread = StatefulSetState(read_set(manifest("config-files", replicas=1)), {})
    provider._state, provider._reader = unread, FakeReader(unread)  # type: ignore[assignment]
    with pytest.raises(ProviderError, match="its PVCs could not be read"):
        provider.orchestration.replicas.plan_discard("etcd-1").run()
    provider._state, provider._reader = None, None
    provider.close()


def test_per_pod_config_files_are_detected() -> None:
    spec = read_set(manifest("config-files"))
    assert (spec.config_map, spec.config_file, spec.scripted) == ("etcd-config", "{pod}.yaml", False)


def test_peer_urls_come_from_scripts_and_config_files() -> None:
    scripted = StatefulSetState(read_set(manifest("self-managed")), {}).nodes(tls=False)
    assert scripted[1].peer_urls == ("http://etcd-1.etcd.shop.svc.cluster.local:2380",)
    files = {"etcd-1.yaml": "name: etcd-1\ninitial-advertise-peer-urls: https://etcd-1.etcd:2380\n"}
    plain = StatefulSetState(read_set(manifest("config-files")), {}, config=files).nodes(tls=False)
    assert plain[1].peer_urls == ("https://etcd-1.etcd:2380",)
    assert [url.partition(":")[0] for url in plain[0].peer_urls] == ["http", "https"]


def test_stop_is_refused_if_when_scaled_policy_is_delete() -> None:
    policy = {"whenScaled": "Delete", "whenDeleted": "Retain"}
    dropping = read_set(manifest("config-files", persistentVolumeClaimRetentionPolicy=policy))
    with pytest.raises(NodeError, match=r"deletes the PVCs of pods that are stopped.*whenScaled to Retain"):
        Lifecycle.require_kept_pvcs(dropping)
    Lifecycle.require_kept_pvcs(read_set(manifest("config-files")))


def test_stopped_nodes_are_remembered_by_the_annotation() -> None:
    spec = read_set(
        manifest("config-files", replicas=1, metadata={"annotations": {"etcdtui/stopped-from": "3"}})
    )
    assert (spec.replicas, spec.size) == (1, 3)
    names = [(n.name, n.run_state) for n in StatefulSetState(spec, {}).nodes(tls=False)]
    assert names == [(f"etcd-{i}", RunState.STOPPED) for i in range(3)]


def test_only_sets_that_run_etcd_are_candidates() -> None:
    other = manifest("config-files")
    containers = [{"name": "web", "image": "example/nginx:1"}]
    other["spec"]["template"]["spec"]["containers"] = containers
    assert runs_etcd(manifest("config-files"))
    assert not runs_etcd(other)
    containers.append({"name": "db", "image": "registry:5000/a/etcd:v3.6.1"})
    assert runs_etcd(other)


WAITING: dict[str, str] = {}
UNSCHEDULED = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": "no room"}


@pytest.mark.parametrize(
    ("made", "state", "words"),
    [
        (pod(conditions=READY), RunState.RUNNING, "Running, ready"),
        (pod(), RunState.RUNNING, "Running, not ready"),
        (pod(deleted=True), RunState.RUNNING, "terminating (Running)"),
        (
            pod(container={"state": {"waiting": {"reason": "CrashLoopBackOff", "message": "back-off 10s"}}}),
            RunState.FAILED,
            "CrashLoopBackOff",
        ),
        (
            pod(container={"state": {"waiting": {"reason": "ImagePullBackOff", "message": "Back-off x:1"}}}),
            RunState.FAILED,
            "image pull failed: ImagePullBackOff: Back-off x:1",
        ),
        (
            pod(container={"state": {"terminated": {"exitCode": 137, "reason": "OOMKilled"}}}),
            RunState.FAILED,
            "exited: OOMKilled 137",
        ),
        (
            pod(
                phase="Failed", reason="Evicted", message="The node was low on memory.", containerStatuses=[]
            ),
            RunState.FAILED,
            "Failed Evicted The node was low on memory.",
        ),
        (pod(phase="Pending", containerStatuses=[]), RunState.STARTING, "Pending"),
        (
            pod(
                phase="Pending",
                containerStatuses=[],
                conditions=[
                    {
                        "type": "PodScheduled",
                        "status": "False",
                        "reason": "Unschedulable",
                        "message": "pod has unbound immediate PersistentVolumeClaims",
                    }
                ],
            ),
            RunState.STARTING,
            "Pending and cannot be scheduled: pod has unbound immediate PersistentVolumeClaims",
        ),
    ],
)
def test_pod_status_is_mapped_to_run_state_and_summary(
    made: dict[str, Any], state: RunState, words: str
) -> None:
    found = pod_state(made, "etcd")
    assert (found.run_state, found.summary) == (state, words)


def picture(replicas: int, pods: list[dict[str, Any]], pvcs: list[str]) -> StatefulSetState:
    etcd = read_set(manifest("self-managed", replicas=replicas))
    budget = {"metadata": {"name": "etcd-pdb"}, "spec": {"minAvailable": 2}}
    return StatefulSetState(
        etcd, {p["metadata"]["name"]: p for p in pods}, {pvc: {} for pvc in pvcs}, (budget,)
    )


def drifts(picture: StatefulSetState, members: list[Member]) -> list[str]:
    shot = ClusterState("t", members=tuple(members), members_known=True)
    return [finding.message for finding in drift(picture, shot)]


def test_drift_names_each_mismatch_with_its_remedy() -> None:
    pods, pvcs = [pod(f"etcd-{i}") for i in range(3)], [f"datadir-etcd-{i}" for i in range(3)]
    members = [member(i) for i in range(3)]
    assert drifts(picture(3, pods, pvcs), members) == ["replicas, pods, PVCs and members agree"]
    (ghost,) = drifts(picture(3, pods, pvcs), [*members, member(3)])
    assert "member etcd-3 (4) has no pod" in ghost and "remove the member" in ghost
    (stale,) = drifts(picture(3, pods, [*pvcs, "datadir-etcd-3"]), members)
    assert "datadir-etcd-3 has no pod and no member" in stale and "scaling up deletes it" in stale
    broken = {"restartCount": 5, "state": {"waiting": {"reason": "CrashLoopBackOff"}}}
    looping = pod("etcd-3", container=broken)
    shot = ClusterState("t", members=tuple(members), members_known=True)
    loop, *_ = drift(picture(4, [*pods, looping], [*pvcs, "datadir-etcd-3"]), shot)
    assert "etcd-3 keeps failing (5 restarts" in loop.message and loop.remedy == "replace-member"
    stranger, *_ = drifts(picture(4, [*pods, pod("etcd-3")], pvcs), members)
    assert "pod etcd-3 is running but is not a member" in stranger
    assert any("keeps 2 of 5 pods, quorum is 3" in text for text in drifts(picture(5, pods, pvcs), members))


@pytest.mark.parametrize(
    ("restarts", "reading", "remedy"),
    [(2, State.DOWN, "replace-member"), (1, State.DOWN, ""), (9, State.FOLLOWER, "")],
)
def test_crash_loop_is_reported_while_the_start_script_runs(restarts, reading, remedy):
    unready = pod("etcd-0", container={"restartCount": restarts, "state": {"running": {}}})
    unready["status"]["conditions"] = []
    state = replace(picture(1, [unready], ["datadir-etcd-0"]), budgets=None)
    state = replace(state, etcd=replace(state.etcd, joins_itself=True))
    row = EndpointRow("", member=member(0), node=state.nodes(tls=False)[0], reading=Reading(reading))
    assert drift(state, ClusterState("t", members=(row.member,), rows=(row,)))[0].remedy == remedy


def test_voter_with_a_recreated_pvc_is_reported_immediately() -> None:
    """Two of three voters with new PVCs would form a majority that has no data."""
    pods, members = [pod(f"etcd-{i}") for i in range(3)], [member(i) for i in range(3)]
    days = ("2026-01-01", "2026-03-01", "2026-01-01")
    pvcs = {
        f"datadir-etcd-{i}": {"metadata": {"creationTimestamp": f"{day}T00:00:00Z"}}
        for i, day in enumerate(days)
    }
    state = replace(picture(3, pods, []), pvcs=pvcs)
    rows = tuple(EndpointRow(m.client_urls[0], member=m) for m in members)
    shot = ClusterState("t", members=tuple(members), members_known=True, rows=rows)
    then = datetime(2026, 3, 1, 0, 3, tzinfo=UTC).timestamp()
    (only,) = drift(state, shot, now=then)
    assert "PVC datadir-etcd-1 was created 3m" in only.message and only.remedy == "replace-member"
    # Much later, the recreated PVC is no longer blamed for the failure.
    assert "agree" in drift(state, shot, now=then + 1e6)[0].message


@pytest.mark.parametrize(
    ("pvc", "said"),
    [
        (None, "etcd-1 runs without PVC datadir-etcd-1"),
        ({"status": {"phase": "Lost"}}, "PVC datadir-etcd-1 has lost its volume"),
        ({"status": {"phase": "Pending"}}, "PVC datadir-etcd-1 is not bound"),
        (
            {"metadata": {"deletionTimestamp": "2024-01-01T00:00:00Z"}},
            "its data will be lost when pod etcd-1 terminates, unless the reclaim policy is Retain",
        ),
    ],
)
def test_missing_lost_pending_or_terminating_pvc_is_reported(pvc: dict[str, Any] | None, said: str) -> None:
    pods, names = [pod(f"etcd-{i}") for i in range(3)], ("datadir-etcd-0", "datadir-etcd-2")
    state = picture(3, pods, list(names))
    pvcs = {**(state.pvcs or {}), **({"datadir-etcd-1": pvc} if pvc is not None else {})}
    (text,) = drifts(replace(state, pvcs=pvcs), [member(i) for i in range(3)])
    assert said in text


@pytest.mark.parametrize(
    ("made", "why", "said"),
    [
        (WAITING | {"reason": "ImagePullBackOff", "message": "Back-off x:1"}, "", "use an image"),
        (
            WAITING | {"reason": "CreateContainerConfigError", "message": "no Secret"},
            "",
            "in the StatefulSet",
        ),
        (
            WAITING | {"reason": "CrashLoopBackOff"},
            "member 2 has already been bootstrapped",
            "replace the member (replace-member)",
        ),
        (
            WAITING | {"reason": "CrashLoopBackOff"},
            "tocommit(23) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?",
            "replace the member (replace-member)",
        ),
        (WAITING | {"reason": "CrashLoopBackOff"}, "write: no space left on device", "expand its PVC"),
        (
            WAITING | {"reason": "CrashLoopBackOff"},
            "the member has been permanently removed from the cluster",
            "replace the member (replace-member)",
        ),
    ],
)
def test_pod_start_failure_finding_has_a_remedy(made: dict[str, str], why: str, said: str) -> None:
    pvcs, members = [f"datadir-etcd-{i}" for i in range(3)], [member(i) for i in range(3)]
    restarts = 3 if why else 0
    broken = pod("etcd-2", container={"restartCount": restarts, "state": {"waiting": made}})
    state = picture(3, [pod("etcd-0"), pod("etcd-1"), broken], pvcs)
    shot = ClusterState("t", members=tuple(members), members_known=True)
    (finding,) = drift(state, shot, {"etcd-2": why})
    remedy = f" ({finding.remedy})" if finding.remedy else ""
    assert finding.message.startswith("etcd-2 ") and said in manual_of(finding.offering()) + remedy, finding


def test_unschedulable_and_stuck_terminating_pods_are_reported() -> None:
    pvcs, members = [f"datadir-etcd-{i}" for i in range(3)], [member(i) for i in range(3)]
    homeless = pod("etcd-1", phase="Pending", containerStatuses=[], conditions=[UNSCHEDULED])
    state = picture(3, [pod("etcd-0"), homeless, pod("etcd-2", deleted=True)], pvcs)
    shot = ClusterState("t", members=tuple(members), members_known=True)
    ended = 1704067200.0
    (only,) = drift(state, shot, now=ended + 30)
    assert only.message.startswith("etcd-1 is Pending ")
    _, hung = drift(state, shot, now=ended + 600)
    assert hung.message.startswith("etcd-2 should have terminated 10m00s ago") and not hung.remedy


def test_pod_status_has_a_short_form_for_the_table() -> None:
    crashing = {"restartCount": 3, "state": {"waiting": {"reason": "CrashLoopBackOff"}}}
    crashing |= {"lastState": {"terminated": {"exitCode": 137, "reason": "OOMKilled"}}}
    pods = [
        pod(conditions=READY),
        pod("etcd-1"),
        pod("etcd-2", deleted=True, conditions=READY),
        pod("etcd-3", phase="Pending", containerStatuses=[], conditions=[UNSCHEDULED]),
        pod("etcd-4", container=crashing),
    ]
    bound = {"datadir-etcd-4": {"status": {"phase": "Bound", "capacity": {"storage": "1Gi"}}}}
    state = replace(picture(5, pods, []), pvcs=bound)
    nodes = state.nodes(tls=False)
    briefs = ["ready", "not ready", "terminating", "Unschedulable", "CrashLoopBackOff ↻3"]
    assert [node.brief for node in nodes] == briefs
    assert [node.was_oom_killed for node in nodes] == [False, False, False, False, True]
    cells = dict(nodes[4].cells)
    assert (cells["restarts"], cells["PVC"]) == ("3 (OOMKilled 137)", "datadir-etcd-4 1Gi")
    assert state.note() == "shop/etcd 0/5 ready, 0 updated, PDB allows 0"


def test_events_are_limited_to_the_statefulset_and_its_objects() -> None:
    state = picture(3, [pod()], [])
    ours = [
        ("Pod", "etcd-0"),
        ("Pod", "etcd-4"),
        ("StatefulSet", "etcd"),
        ("PodDisruptionBudget", "etcd-pdb"),
    ]
    ours += [("PersistentVolumeClaim", "datadir-etcd-1")]
    others = [
        ("Pod", "etcd-backup-7"),
        ("Pod", "my-etcd-0"),
        ("StatefulSet", "my-etcd"),
        ("Deployment", "etcd"),
    ]
    others += [("PersistentVolumeClaim", "old-etcd-1"), ("PersistentVolumeClaim", "datadir-my-etcd-1")]
    assert [state.owns(*one) for one in (*ours, *others)] == [True] * len(ours) + [False] * len(others)


@pytest.mark.parametrize(
    ("suffix", "reason", "severity"),
    [
        (STOPPED_SUFFIX, "BackOff", Severity.OK),
        (STOPPED_SUFFIX, "Evicted", Severity.WARNING),
        ("", "BackOff", Severity.WARNING),
    ],
)
def test_events_of_an_intended_stop_are_no_warnings(suffix: str, reason: str, severity: Severity) -> None:
    stopped = pod("etcd-0")
    stopped["spec"]["containers"] = [{"name": "etcd", "image": f"etcd:v3.6.17{suffix}"}]
    item = {"metadata": {"uid": "1"}, "involvedObject": {"kind": "Pod", "name": "etcd-0"}, "type": "Warning"}
    item |= {"reason": reason, "lastTimestamp": "2999-01-01T00:00:00Z"}

    event = KubernetesEvents().take_in(item, picture(1, [stopped], []))

    assert event is not None and event.severity is severity


def test_failed_create_reason_is_cleared_once_the_pod_is_created() -> None:
    state, chronicle = picture(3, [pod()], []), KubernetesEvents()

    def told(uid: str, reason: str, message: str, minute: int, name: str = "etcd") -> str:
        about = {"kind": "StatefulSet", "name": name}
        item = {"metadata": {"uid": uid}, "involvedObject": about, "reason": reason, "message": message}
        chronicle.take_in({**item, "lastTimestamp": f"2024-01-01T00:0{minute}:00Z"}, state)
        return chronicle.not_created_reason("etcd-2")

    failed = "create Pod etcd-2 in StatefulSet etcd failed error: exceeded quota: few"
    assert told("a", "FailedCreate", failed, 1, "my-etcd") == ""
    assert told("b", "FailedCreate", failed, 1) == "exceeded quota: few"
    made = "create Pod etcd-2 in StatefulSet etcd successful"
    assert told("c", "SuccessfulCreate", made, 2) == ""
    assert (
        told("d", "FailedCreate", failed.replace("quota: few", "quota: other"), 3) == "exceeded quota: other"
    )


def test_missing_and_outdated_pods_are_reported() -> None:
    pvcs, members = [f"datadir-etcd-{i}" for i in range(3)], [member(i) for i in range(3)]
    state, shot = picture(3, [pod("etcd-0"), pod("etcd-1")], pvcs), ClusterState("t", members_known=True)
    shot = replace(shot, members=tuple(members))
    (absent,) = [f.message for f in drift(state, shot, {"etcd-2": "exceeded quota: few"})]
    assert absent.startswith("etcd-2 has no pod (exceeded quota: few)")
    old, new = pod("etcd-0"), pod("etcd-1")
    old["metadata"]["labels"], new["metadata"]["labels"] = (
        {"controller-revision-hash": f"etcd-{word}"} for word in ("1", "2")
    )
    state = picture(3, [old, new, pod("etcd-2")], pvcs)
    (outdated,) = drift(replace(state, etcd=replace(state.etcd, revision="etcd-2")), shot)
    assert outdated.message.startswith("etcd-0 has an older template of StatefulSet etcd")
    assert "rolling-restart" in str(outdated)


@pytest.mark.parametrize(
    ("spec", "kept"),
    [
        ({"minAvailable": 2}, ""),
        ({"minAvailable": "50%"}, ""),
        ({"maxUnavailable": 1}, ""),
        ({"maxUnavailable": 2}, "keeps 1 of 3 pods, quorum is 2"),
        ({"minAvailable": "30%"}, "keeps 1 of 3 pods, quorum is 2"),
        ({"maxUnavailable": "100%"}, "keeps 0 of 3 pods, quorum is 2"),
    ],
)
def test_budget_that_lets_a_drain_break_quorum_is_reported(spec: dict[str, Any], kept: str) -> None:
    state = picture(3, [pod(f"etcd-{i}") for i in range(3)], [f"datadir-etcd-{i}" for i in range(3)])
    state = replace(state, budgets=({"metadata": {"name": "etcd-pdb"}, "spec": spec},))
    messages = [text for text in drifts(state, [member(i) for i in range(3)]) if "keeps" in text]
    assert [kept in text for text in messages] == ([True] if kept else [])


@pytest.mark.parametrize(
    ("kind", "manager", "way"),
    [
        ("StatefulSet", "etcdtui", "etcdtui changed this"),
        ("StatefulSet", "kubectl-edit", "set the same value in the profile, or change it"),
        ("Service", "argocd", "to take it over: etcdtui render prod --only service/etcd | kubectl apply"),
    ],
)
def test_conflict_error_names_object_field_manager_and_fix(kind: str, manager: str, way: str) -> None:
    causes = ((".spec.replicas", f'conflict with "{manager}" using apps/v1'),)
    error = ApiError("Apply failed with 1 conflict", "", 409, causes)
    explained = explain_apply_error(
        {"kind": kind, "metadata": {"name": "etcd"}}, error, "prod", CURRENT_CONTEXT
    )
    assert explained.message == f"{kind} etcd: this would change .spec.replicas, managed by {manager}"
    assert way in explained.hint and ("force" in explained.hint) is (kind == "Service")


def test_budget_selector_is_matched_against_pod_labels() -> None:
    labels = {"app": "etcd", "tier": "data"}

    def takes(**selector: Any) -> bool:
        return matches(selector, labels)

    def rule(key: str, operator: str, *values: str) -> list[dict[str, Any]]:
        return [{"key": key, "operator": operator, "values": list(values)}]

    assert (
        takes()
        and not matches(None, labels)
        and takes(matchLabels={"app": "etcd"})
        and not takes(matchLabels={"app": "web"})
    )
    assert takes(matchExpressions=rule("app", "In", "etcd", "db")) and takes(
        matchExpressions=rule("x", "NotIn", "y")
    )
    assert not takes(matchLabels={"app": "etcd"}, matchExpressions=rule("tier", "NotIn", "data"))
    assert takes(matchExpressions=rule("tier", "Exists")) and not takes(
        matchExpressions=rule("app", "DoesNotExist")
    )


def test_documented_roles_match_the_permissions_used() -> None:
    def said(rules: list[dict[str, Any]]) -> set[tuple[str, str, str]]:
        return {
            (verb, group, resource)
            for rule in rules
            for verb in rule["verbs"]
            for group in rule["apiGroups"]
            for resource in rule["resources"]
        }

    def used(*lists: Sequence[permissions.RbacPermission]) -> set[tuple[str, str, str]]:
        return {(right.verb, right.group, right.resource) for members in lists for right in members}

    reading, acting = documented_rules()
    files = {("get", "", "configmaps")}
    assert said(reading) == used(permissions.READING) | files
    assert said(acting) == used(permissions.ACTING, permissions.RESTORING) - files


class _Objects:
    """A fake reader whose API server returns these objects."""

    name, set_path, core = "etcd", "set", "core"

    def __init__(self, objects: Mapping[str, Any]) -> None:
        self.api, self.get, self.find = self, objects.__getitem__, objects.get


def test_settings_are_read_from_the_template_and_the_pod_config_file() -> None:
    """This is how settings that the next version rejects are found before an upgrade."""
    resource = manifest("config-files")
    container = resource["spec"]["template"]["spec"]["containers"][0]
    container["command"].append("--experimental-memory-mlock")
    etcd = read_set(resource)
    files = {"data": {etcd.config_file.format(pod="etcd-1"): "name: etcd-1\ndiscovery: x\n"}}
    provider = KubeProvider(KubeProfile(name="test"))
    provider._state = StatefulSetState(etcd, {})
    provider._reader = _Objects({"set": resource, f"core/configmaps/{etcd.config_map}": files})  # type: ignore[assignment]
    settings = provider.settings.node_settings("etcd-1")
    assert refused(settings, (3, 7)) == ("--experimental-memory-mlock (StatefulSet etcd)",)
    assert ignored(settings, (3, 7)) == (f"discovery (ConfigMap {etcd.config_map})",)
    provider._state, provider._reader = None, None
