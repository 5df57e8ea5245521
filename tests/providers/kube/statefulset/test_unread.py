"""Scale-downs and failing reads on a fake API. It does not prove how Kubernetes or etcd react."""

from dataclasses import replace

import pytest

from etcdtui.config.profiles import Snapshots
from etcdtui.errors import EtcdtuiError, NotOffered
from etcdtui.model.cluster import ClusterState, Member, Reading, State
from etcdtui.model.findings import combine, findings
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.rules import ranked, unchecked
from etcdtui.model.findings.safe_advice import RISKY_FIXES
from etcdtui.model.state.topology import join_rows
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.model.waivers import Risk
from etcdtui.ops.actions.nodes.start_all import check_start_all
from etcdtui.ops.engine.action import Request
from etcdtui.ops.shared.nodes.comeback import check_comeback
from etcdtui.ops.shared.statefulset.lost_pods import with_lost_pods
from etcdtui.providers.kube.connection.api import ApiError, ApiForbidden
from etcdtui.providers.kube.statefulset.bitnami import image_scripts
from etcdtui.providers.kube.statefulset.data.archive_marks import REBUILT
from etcdtui.providers.kube.statefulset.data.data_dir import DataDir
from etcdtui.providers.kube.statefulset.data.helper_pod import HelperPods
from etcdtui.providers.kube.statefulset.observe.reader import PodWatch
from etcdtui.providers.kube.statefulset.pods.machines import Machines
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.operation import Operation
from etcdtui.runtime.diagnosis.remedies import RemedyPlanner
from etcdtui.runtime.session import Session
from tests.model.build import up
from tests.ops.reviews import review, reviewed, with_reader
from tests.providers.kube.sets import Shape
from tests.providers.kube.statefulset.pods.offline import BY_ID, SPACE, Objects
from tests.providers.kube.statefulset.pods.offline import offline as offline
from tests.support.leaks import no_leaks

REAL_INSPECT, REAL_START = DataDir.inspect_data, PodWatch.start
CORE = f"/api/v1/namespaces/{SPACE}"
ERRORS = (ApiForbidden("forbidden", status=403), ApiError("unavailable", status=503), ApiError("timed out"))


class Cluster(Objects):
    """A StatefulSet that kubectl has scaled. Reading the path `failing` raises `error`."""

    failing, error = "", ERRORS[0]

    def __init__(self, size=3, replicas=3, *, lost=(), members=None, settings="files"):
        super().__init__(Shape(settings, sets={"etcd": size}), size - replicas)
        self.set = self.objects[f"/apis/apps/v1/namespaces/{SPACE}/statefulsets/etcd"]
        scaled = {"manager": "kubectl", "fieldsV1": {"f:spec": {"f:replicas": {}}}}
        self.set["metadata"] |= {"annotations": {}, "managedFields": [scaled]}
        self.container = self.set["spec"]["template"]["spec"]["containers"][0]
        for ordinal in lost:
            del self.objects[f"{CORE}/persistentvolumeclaims/data-etcd-{ordinal}"]
        self.members = (size if replicas else 0) if members is None else members
        self.running = [f"etcd-{n}" for n in range(replicas)]
        self.paths, self.log = set(), []

    def find(self, path):
        self.paths.add(path)
        if path == self.failing:
            raise self.error
        return super().find(path)

    def lines(self, path, *_):
        self.find(path)
        return self.log


@pytest.fixture
def poll(offline, monkeypatch):
    """Return a function that gives the provider and the state of a fake cluster."""
    monkeypatch.setattr(HelperPods, "require_shell", lambda _: None)

    def read(cluster):
        provider = offline(cluster)
        urls = [f"http://etcd-{n}.etcd.{SPACE}.svc.cluster.local" for n in range(cluster.members)]
        members = tuple(
            Member(n + 1, f"etcd-{n}", (f"{u}:2380",), (f"{u}:2379",)) for n, u in enumerate(urls)
        )
        attempt(provider.nodes)
        provider.discover(members)
        nodes, error = attempt(provider.nodes), ""
        if isinstance(nodes, Unknown):
            nodes, error = (), nodes.reason
        leader = int(2 * len(cluster.running) > len(members))
        readings = {
            m.client_urls[0]: up(m.id, leader) if m.name in cluster.running else Reading(State.DOWN)
            for m in members
        }
        rows = join_rows(members, nodes, readings)
        state = ClusterState("test", rows, members, bool(members), nodes=nodes, taken_at=100.0, refresh=1e9)
        return provider, replace(state, provider_error=error)

    return read


def diagnose(provider, state):
    results = combine(state, (*findings(state), *provider.findings(state)))
    return RemedyPlanner(state, provider, Snapshots()).choose_all(results)


def plan(provider, state, action, node=""):
    request = Request(state, provider, state.row_of_node(node), {}, "p")
    return reviewed(BY_ID[action].plan(request), with_reader(request), check_comeback, check_start_all)


def is_refused(provider, state, *action):
    try:
        return not all(verdict.ok for verdict in review(plan(provider, state, *action), state))
    except EtcdtuiError:
        return True


@pytest.mark.slow
@pytest.mark.parametrize("settings", ["files", "flags", "script"])
@pytest.mark.parametrize(("size", "replicas", "members"), [(3, 1, 3), (3, 1, 0), (3, 0, 0), (5, 2, 5)])
def test_scaling_back_is_the_fix_for_a_scale_down(poll, size, replicas, members, settings):
    provider, state = poll(Cluster(size, replicas, members=members, settings=settings))
    first, *others = ranked(diagnose(provider, state))
    assert (first.code, first.remedy, bool(first.proof)) == (Code.SCALED_DOWN, "start-all", bool(members))
    assert not any(finding.remedy for finding in others)
    assert f"to {size} replicas" in provider.orchestration.pods.plan_start_all().summary
    assert is_refused(provider, state, "recover-quorum")


@pytest.mark.parametrize(
    ("replicas", "lost", "remedy"),
    [
        (1, [1, 2], "recover-quorum"),
        (1, [2], "start-node"),
        (1, [1], ""),
        (2, [], "start-all"),
        (2, [2], "scale"),
    ],
)
def test_fix_for_a_scale_down_depends_on_the_remaining_volumes(poll, replicas, lost, remedy):
    results = diagnose(*poll(Cluster(3, replicas, lost=lost)))
    assert [own.remedy for own in results if own.code in (Code.SCALED_DOWN, Code.MEMBER_WITHOUT_NODE)] == [
        remedy
    ]


def test_majority_with_emptied_volumes_is_not_started(poll, monkeypatch):
    inspect = DataDir.inspect_data
    monkeypatch.setattr(
        DataDir,
        "inspect_data",
        lambda own, pod: inspect(own, pod) if pod == "etcd-0" else StoredData("/data"),
    )
    with pytest.raises(EtcdtuiError, match="could form an empty cluster"):
        plan(*poll(Cluster(3, 0)), "start-all")


def test_rebuild_mounts_no_volume_of_a_lost_pod(poll):
    provider, state = poll(Cluster(3, 1, lost=[2]))
    recovery = plan(provider, state, "recover-quorum")
    recovery = with_lost_pods(recovery, provider, state, "etcd-2", may_probe=False)
    steps = {step.verb: step for step in recovery.steps}
    assert steps["nodes.stop"].args.stored() == {"hold": True, "fence": ["etcd-1"]}
    assert "restore.stage" not in steps
    assert recovery.steps[recovery.undone_before].verb == "nodes.start"


@pytest.mark.parametrize(
    ("lost", "empty", "policy", "annotations", "is_harm"),
    [
        (["etcd-2"], [], "Delete", {}, False),
        (["etcd-2"], [1], "Delete", {}, True),
        (["etcd-2"], [], "Delete", {REBUILT: "pvc-etcd-2"}, True),
        (["etcd-2"], [], "Delete", {REBUILT: "pvc-etcd-0"}, False),
        (["etcd-1", "etcd-2"], [], "Delete", {}, True),
        (["etcd-1", "etcd-2"], [], None, {}, True),
        (["etcd-1", "etcd-2"], [], "Retain", {REBUILT: "pvc-etcd-2"}, False),
    ],
)
def test_lost_pvc_needs_consent_if_it_may_have_writes_of_its_own(
    poll, monkeypatch, lost, empty, policy, annotations, is_harm
):
    monkeypatch.setattr(Machines, "plan_placement", lambda *_: Operation("", str))
    cluster = Cluster(3, 1, lost=empty)
    cluster.set["metadata"]["annotations"] |= annotations
    volume = {"spec": {"persistentVolumeReclaimPolicy": policy}, "status": {"phase": "Bound"}}
    cluster.objects["/api/v1/persistentvolumes/disk"] = volume
    cluster.failing = "" if policy else "/api/v1/persistentvolumes/disk"
    for pod in lost:
        cluster.objects[f"{CORE}/persistentvolumeclaims/data-{pod}"]["spec"] = {"volumeName": "disk"}

    provider, state = poll(cluster)
    recovery = plan(provider, state, "recover-quorum", "etcd-0")
    recovery = with_lost_pods(recovery, provider, state, ",".join(lost), may_probe=False)
    assert (Risk.DATA_LOSS in {note.risk for note in recovery.notes}) == is_harm


@pytest.mark.parametrize(("lost", "is_harm"), [(["etcd-2"], False), (["etcd-1", "etcd-2"], True)])
def test_lost_quorum_is_force_deleted_only_with_a_waiver(poll, monkeypatch, lost, is_harm):
    monkeypatch.setattr(Machines, "plan_placement", lambda *_: Operation("", str))
    provider, state = poll(Cluster(3, 1))
    recovery = plan(provider, state, "recover-quorum", "etcd-0")
    nodes = tuple(replace(node, unreachable=node.name in lost) for node in state.nodes)
    recovery = with_lost_pods(
        recovery, provider, replace(state, nodes=nodes), ",".join(lost), may_probe=False
    )
    assert (Risk.SECOND_CLUSTER in {note.risk for note in recovery.notes}) == is_harm


def test_volumes_of_removed_members_are_not_started_but_archived_by_a_rebuild(poll):
    provider, state = poll(Cluster(5, 1, members=3))
    assert "to 3 replicas" in provider.orchestration.pods.plan_start_all().summary
    steps = plan(provider, state, "recover-quorum").steps
    assert [step.node for step in steps if step.verb == "node.restore"] == ["etcd-0", "etcd-1", "etcd-2"]
    assert [step.node for step in steps if step.verb == "data.shelve-former"] == ["etcd-3", "etcd-4"]


def data_outside_the_volume():
    cluster = Cluster()
    files = cluster.objects[f"{CORE}/configmaps/etcd-config"]["data"]
    files |= {name: text.replace("/var/lib/etcd/", "/scratch/") for name, text in files.items()}
    return cluster


def foreign_volume():
    cluster = Cluster()
    cluster.set["metadata"]["annotations"] = {"etcdtui/foreign-volumes": "pvc-etcd-2"}
    return cluster


def failing_start_script():
    cluster = Cluster()
    cluster.container["env"].append({"name": "ETCD_ON_K8S", "value": "yes"})
    status = cluster.objects[f"{CORE}/pods/{cluster.running.pop()}"]["status"]
    status["conditions"], status["containerStatuses"][0]["restartCount"] = [], 5
    cluster.log = [b'{"level":"fatal","msg":"failed to start","error":"no space left on device"}']
    return cluster


@pytest.mark.slow
@pytest.mark.parametrize(
    ("make", "actions"),
    [
        (lambda: Cluster(3, 1), ["recover-quorum"]),
        (lambda: Cluster(3, 0), ["recover-quorum"]),
        (lambda: Cluster(3, 1, lost=[1]), ["start-all", "start-node etcd-1", "recover-quorum"]),
        (data_outside_the_volume, ["restart-node etcd-2", "stop-node etcd-2", "rolling-restart"]),
        (foreign_volume, ["replace-member etcd-2"]),
        (failing_start_script, []),
    ],
)
def test_no_failed_read_confirms_a_cause_or_passes_a_guard(poll, make, actions):
    def judge(cluster):
        provider, state = poll(cluster)
        results = diagnose(provider, state)
        assert not [own for own in results if own.remedy in RISKY_FIXES], cluster.failing
        for action in actions:
            assert is_refused(provider, state, *action.split()), (action, cluster.failing)
        if cluster.failing.endswith(("claims", "budgets", "-config", "/pods", "/etcd")):
            assert {"drift", "nodes"} & {own.check for own in unchecked(results)}, cluster.failing
        return {own.code for own in ranked(results) if own.proof or own.check == "drift"}

    causes = judge(readable := make())
    assert len(readable.paths) >= 7
    for path in sorted(readable.paths):
        for error in ERRORS:
            cluster = make()
            cluster.failing, cluster.error = path, error
            assert judge(cluster) <= causes, path


@pytest.mark.parametrize(("hook", "is_safe"), [("/hooks/leave.sh", False), ("/bin/sleep 5", True)])
def test_unreadable_prestop_script_may_remove_the_member(poll, monkeypatch, hook, is_safe):
    def forbidden(*_):
        raise ERRORS[0]

    monkeypatch.setattr(image_scripts, "execute", forbidden)
    cluster = Cluster()
    cluster.container["lifecycle"] = {"preStop": {"exec": {"command": ["/bin/sh", "-c", hook]}}}
    assert is_refused(*poll(cluster), "restart-node", "etcd-2") is not is_safe


@pytest.mark.parametrize("members", [2, 3])
def test_pod_that_cannot_be_halted_is_replaced_only_with_an_override(poll, monkeypatch, members):
    provider, state = poll(Cluster(members=members))
    monkeypatch.setattr(provider.own.scaling, "manages_members", lambda: True)
    monkeypatch.setattr(provider.own.lifecycle, "halt_doubt", lambda _: "no confirmation")
    made = plan(provider, state, "replace-member", "etcd-2")
    (refusal,) = (verdict for verdict in review(made, state) if not verdict.ok)
    assert refusal.overridable and "etcd-2 cannot be halted" in refusal.reason
    assert not any(step.verb == "node.halt" or step.args.stored().get("halt") for step in made.steps)


def test_read_only_session_inspects_data_without_creating_a_pod(poll, monkeypatch):
    monkeypatch.setattr(DataDir, "inspect_data", REAL_INSPECT)
    provider, _ = poll(Cluster(replicas=1, lost=(2,)))
    reading = Session(provider, profile="test", read_only=True).provider
    assert reading.inspector.needs_helper_pod and reading.inspector.inspect_data("etcd-2").empty
    with pytest.raises(NotOffered, match="helper pod"):
        reading.inspector.inspect_data("etcd-1")


def test_idle_poll_reads_only_the_statefulset_and_its_pods(poll):
    provider, _ = poll(cluster := Cluster())
    cluster.paths.clear()
    provider.nodes()
    assert cluster.paths == {provider.reader().set_path, f"{CORE}/pods"}


def test_changes_are_seen_without_an_event_of_the_watch(poll):
    provider, _ = poll(cluster := Cluster())
    del cluster.objects[f"{CORE}/pods/etcd-2"]
    assert provider.nodes()[2].run_state.has_ended
    del cluster.objects[f"{CORE}/persistentvolumeclaims/data-etcd-2"]
    assert not provider.refresh().existing_pvcs("etcd-2")


def test_slow_read_does_not_replace_a_later_one(poll, monkeypatch):
    provider, _ = poll(cluster := Cluster())
    reader, old = provider.reader(), provider.state()

    def overtaken():
        monkeypatch.delattr(reader, "refresh")
        del cluster.objects[f"{CORE}/pods/etcd-2"]
        provider.refresh()
        return old

    monkeypatch.setattr(reader, "refresh", overtaken)
    provider.refresh()
    assert "etcd-2" not in provider.state().pods


def test_provider_that_is_closed_while_it_connects_stops_its_watches(offline, monkeypatch):
    provider = offline(Cluster())
    monkeypatch.setattr(PodWatch, "start", lambda watch: provider.close() or REAL_START(watch))
    with no_leaks(), pytest.raises(EtcdtuiError, match="the connection is closed"):
        provider.reader()
