"""Whether a pod comes back, in the review and in the diagnosis. It proves nothing about an API server."""

import copy
from datetime import UTC, datetime, timedelta

import pytest

from etcdtui.errors import GuardRefused
from etcdtui.model.findings.codes import Code
from etcdtui.model.state.comeback import Lack
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.members import ReplaceVolume
from etcdtui.ops.arguments.nodes import RestartNode, StopAll, StopNode
from etcdtui.ops.arguments.settings import Reconfigure, Restart
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.answers import Lift
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.shared.nodes.comeback import check_comeback
from etcdtui.providers.kube.connection.api import ApiError, ApiForbidden
from etcdtui.providers.kube.statefulset.pods import comebacks
from tests.ops.reviews import reviewed, with_reader
from tests.providers.kube.sets import Shape
from tests.providers.kube.statefulset.pods.offline import Objects
from tests.providers.kube.statefulset.pods.offline import offline as offline
from tests.providers.kube.statefulset.pods.planning import seen

CORE = "/api/v1/namespaces/shop"
RESTART = RestartNode("etcd-1", "")


def ago(seconds):
    return (datetime.now(UTC) - timedelta(seconds=seconds)).isoformat()


class Cluster(Objects):
    """Its pods keep their spec when the template changes. Reading a path in `errors` raises that error."""

    def __init__(self, settings="flags", **shape):
        super().__init__(Shape(settings, **shape))
        self.errors, self.log = {}, []
        self.set = self.objects["/apis/apps/v1/namespaces/shop/statefulsets/etcd"]
        self.pods = [self.objects[f"{CORE}/pods/{name}"] for name in self.shape.pods("etcd")]
        for pod in self.pods:
            pod["spec"] = {**copy.deepcopy(pod["spec"]), "nodeName": "m1", "subdomain": "etcd"}
            pod["status"]["containerStatuses"][0]["state"] = {"running": {"startedAt": ago(3600)}}
        self.template = self.set["spec"]["template"]["spec"]
        self.container = self.template["containers"][0]
        self.claim = self.objects.get(f"{CORE}/persistentvolumeclaims/data-etcd-1")
        self.service = self.objects[f"{CORE}/services/etcd"]["spec"]
        ready = {"conditions": [{"type": "Ready", "status": "True"}]}
        self.machine = self.objects["/api/v1/nodes/m1"] = {
            "metadata": {"name": "m1"},
            "spec": {},
            "status": ready,
        }

    def find(self, path):
        if path in self.errors:
            raise self.errors[path]
        return super().find(path)

    def lines(self, *_):
        return self.log

    def roll_out(self, *updated):
        self.set["status"] = {"updateRevision": "new"}
        for number, pod in enumerate(self.pods):
            revision = {"controller-revision-hash": "new" if number in updated else "old"}
            pod["metadata"]["labels"] = pod["metadata"]["labels"] | revision

    def crash(self, number):
        waiting = {"name": "etcd", "restartCount": 3, "state": {"waiting": {"reason": "CrashLoopBackOff"}}}
        self.pods[number]["status"] = {"phase": "Running", "containerStatuses": [waiting]}

    def set_flag(self, name, value):
        others = [word for word in self.container["command"] if not word.startswith(f"--{name}=")]
        self.container["command"] = [*others, f"--{name}={value}"] if value else others


@pytest.fixture
def review(offline):
    """Return a function that gives the reviewed plan with these steps, or the error that refuses it."""

    def ask(cluster, *steps):
        provider = offline(cluster)
        plan = Plan("p", "any", "", "test", 1, tuple(Step.of(args, "", "") for args in steps))
        try:
            return reviewed(
                plan, with_reader(Request(seen(provider, cluster.shape), provider)), check_comeback
            )
        except GuardRefused as error:
            return error

    return ask


def reasons(result):
    return (
        result.message if isinstance(result, GuardRefused) else "; ".join(r.reason for r in result.refusals)
    )


def change(node, **settings):
    return Reconfigure(node, Restart.ROLLING, "", (), (), settings=settings)


def on_empty_dir(cluster):
    cluster.pods[1]["spec"]["volumes"] = [{"name": "data", "emptyDir": {}}]


def on_other_claim(cluster):
    cluster.pods[1]["spec"]["volumes"][0]["persistentVolumeClaim"]["claimName"] = "old"


def erasing_hook(cluster):
    hook = {"preStop": {"exec": {"command": ["sh", "-c", "rm -rf /var/lib/etcd/*"]}}}
    cluster.pods[1]["spec"]["containers"][0]["lifecycle"] = hook


LOSSES = {
    "is being deleted": lambda c: c.claim["metadata"].update(deletionTimestamp=ago(5)),
    "runs without PVC": lambda c: c.objects.pop(f"{CORE}/persistentvolumeclaims/data-etcd-1"),
    "has lost its volume": lambda c: c.claim["status"].update(phase="Lost"),
    "was created again": lambda c: c.claim["metadata"].update(creationTimestamp=ago(60)),
    "is owned by pod": lambda c: c.claim["metadata"].update(ownerReferences=[{"kind": "Pod"}]),
    "only the template has a persistent volume": on_empty_dir,
    "uses /data on PVC old": on_other_claim,
    "would use /other on PVC": lambda c: c.set_flag("data-dir", "/var/lib/etcd/other"),
    "would use /sub/data on PVC": lambda c: c.container["volumeMounts"][0].update(subPath="sub"),
    "in the next pod, /tmp/data is in its container": lambda c: c.set_flag("data-dir", "/tmp/data"),
    "no longer sets data-dir": lambda c: c.set_flag("data-dir", ""),
    "another wal-dir": lambda c: c.set_flag("wal-dir", "/var/lib/etcd/wal"),
    "preStop hook deletes files": erasing_hook,
}
FAILURES = {
    "Service etcd does not exist": lambda c: c.objects.pop(f"{CORE}/services/etcd"),
    "Service etcd selects app=other": lambda c: c.service.update(selector={"app": "other"}),
    "serviceName is now peers": lambda c: c.set["spec"].update(serviceName="peers"),
    "force-new-cluster": lambda c: c.container["command"].append("--force-new-cluster"),
    "changes name from etcd-": lambda c: c.set_flag("name", "all"),
    "Secret gone does not exist": lambda c: c.container.update(envFrom=[{"secretRef": {"name": "gone"}}]),
    "m1 is cordoned": lambda c: c.machine["spec"].update(unschedulable=True),
    "m1 is tainted with gpu": lambda c: c.machine["spec"].update(
        taints=[{"key": "gpu", "effect": "NoSchedule"}]
    ),
}


@pytest.mark.parametrize("reason", [*LOSSES, *FAILURES])
def test_review_and_diagnosis_name_the_same_obstacle(review, offline, reason):
    cluster = Cluster()
    (LOSSES | FAILURES)[reason](cluster)
    assert reason in reasons(review(cluster, RESTART))
    assert reason in reasons(review(cluster, StopAll()))
    provider = offline(cluster)
    assert reason in str([finding.message for finding in provider.findings(seen(provider, cluster.shape))])


@pytest.mark.parametrize("reason", LOSSES)
def test_loss_is_not_promised_away_but_the_member_can_be_replaced(review, reason):
    cluster = Cluster()
    LOSSES[reason](cluster)
    (assurance,) = review(cluster, RESTART).assurances
    assert isinstance(assurance.basis, Unknown)
    assert not review(cluster, ReplaceVolume("etcd-1", {}, ())).refusals


def moved_mount(cluster):
    cluster.container["volumeMounts"][0]["mountPath"] = "/store"
    cluster.set_flag("data-dir", "/store/data/")


def tolerated_taint(cluster):
    cluster.machine["spec"]["taints"] = [{"key": "db", "value": "yes", "effect": "NoSchedule"}]
    cluster.template["tolerations"] = [{"key": "db", "operator": "Exists"}]


@pytest.mark.parametrize(
    "harmless",
    [
        lambda c: None,
        moved_mount,
        tolerated_taint,
        lambda c: c.claim["metadata"].update(creationTimestamp=ago(3601)),
        lambda c: c.container["command"].append("--force-new-cluster=false"),
        lambda c: c.service.update(publishNotReadyAddresses=False),
        lambda c: c.errors.update({"/api/v1/nodes": ApiForbidden("forbidden", status=403)}),
    ],
)
def test_ordinary_stop_has_a_proof(review, offline, harmless):
    cluster = Cluster()
    harmless(cluster)
    plan = review(cluster, StopAll())
    assert not plan.refusals and not plan.notes
    assert {assurance.basis for assurance in plan.assurances} == {"the data stays on the PVCs"}
    provider = offline(cluster)
    assert [finding.code for finding in provider.findings(seen(provider, cluster.shape))] == [
        Code.BUDGET_MISSING
    ]


@pytest.mark.parametrize(("steps", "lift"), [([RESTART], Lift.WAIVER), ([StopAll()], Lift.DATA_LOSS)])
@pytest.mark.parametrize("is_read", [True, False])
def test_loss_of_a_quorum_needs_more_than_a_waiver(review, steps, lift, is_read):
    cluster = Cluster()
    for number in range(3):
        cluster.objects[f"{CORE}/persistentvolumeclaims/data-etcd-{number}"]["metadata"][
            "deletionTimestamp"
        ] = ago(1)
    if not is_read:
        cluster.errors[f"{CORE}/persistentvolumeclaims"] = ApiError("timed out")
    (refusal,) = review(cluster, *steps).refusals
    assert (refusal.lift, refusal.check) == (lift, "keeps-data")


def test_changed_file_is_compared_with_the_log(review):
    cluster = Cluster("files")
    cluster.log = [b'{"data-dir":"/var/lib/etcd/data"}']
    assert not review(cluster, RESTART).refusals
    files = cluster.objects[f"{CORE}/configmaps/etcd-config"]["data"]
    files["etcd-1.yaml"] = files["etcd-1.yaml"].replace("etcd/data", "etcd/new")
    assert "would use /new on PVC" in reasons(review(cluster, RESTART))


def test_stuck_rollout_lets_only_its_repair_through(review):
    cluster = Cluster()
    cluster.roll_out(2)
    cluster.crash(2)
    for steps in ([StopAll(hold=True)], [RESTART], [change("etcd-1"), change("etcd-2")]):
        assert "with which etcd-2 fails" in reasons(review(cluster, *steps))
    for steps in ([RestartNode("etcd-2", "")], [change("etcd-2"), change("etcd-1")], [StopNode("etcd-1", 1)]):
        assert not reasons(review(cluster, *steps))


@pytest.mark.parametrize(("updated", "is_tried"), [((), True), ((2,), False)])
def test_etcd_is_asked_about_a_template_that_no_pod_runs(review, monkeypatch, updated, is_tried):
    monkeypatch.setattr(comebacks, "try_settings", lambda *_: "flag provided but not defined")
    cluster = Cluster(strategy={"type": "OnDelete"})
    cluster.roll_out(*updated)
    assert ("not defined" in reasons(review(cluster, StopAll()))) == is_tried


@pytest.mark.parametrize(("setting", "is_repair"), [("force-new-cluster", True), ("log-level", False)])
def test_setting_can_be_corrected(review, setting, is_repair):
    cluster = Cluster()
    FAILURES["force-new-cluster"](cluster)
    assert bool(reasons(review(cluster, change("etcd-1", **{setting: None})))) != is_repair


@pytest.mark.parametrize(("updated", "is_refused"), [((), True), ((2,), False)])
def test_scheduling_gate_must_have_let_a_pod_through(review, updated, is_refused):
    cluster = Cluster(strategy={"type": "OnDelete"})
    cluster.template["schedulingGates"] = [{"name": "queue"}]
    cluster.roll_out(*updated)
    assert ("scheduling gate queue" in reasons(review(cluster, RESTART))) == is_refused


def test_only_voter_needs_no_service(review):
    cluster = Cluster(sets={"etcd": 1})
    del cluster.objects[f"{CORE}/services/etcd"]
    assert not reasons(review(cluster, RestartNode("etcd-0", "")))


def test_unready_pods_must_find_each_other_after_a_stop_of_all(review):
    cluster = Cluster()
    cluster.service["publishNotReadyAddresses"] = False
    cluster.container["readinessProbe"] = {"httpGet": {"path": "/health", "port": 2379}}
    assert "publishes only ready pods" in reasons(review(cluster, StopAll()))
    assert not reasons(review(cluster, RESTART))


@pytest.mark.parametrize(("age", "counts"), [(30, True), (1800, False)])
def test_recent_event_stands_in_for_a_forbidden_secret(review, age, counts):
    cluster = Cluster()
    cluster.template["volumes"].append({"name": "t", "secret": {"secretName": "token"}})
    cluster.errors[f"{CORE}/secrets/token"] = ApiForbidden("forbidden", status=403)
    cluster.objects[f"{CORE}/events/e"] = {
        "involvedObject": {"uid": "pod-etcd-0"},
        "reason": "FailedMount",
        "message": 'MountVolume.SetUp failed for volume "t" : secret "token" not found',
        "lastTimestamp": ago(age),
    }
    assert ('secret "token" not found' in reasons(review(cluster, RESTART))) == counts


def test_volume_that_is_being_deleted_may_not_be_attached_again(offline):
    cluster = Cluster()
    cluster.claim["spec"] = {"volumeName": "disk"}
    cluster.objects["/api/v1/persistentvolumes/disk"] = {
        "metadata": {"name": "disk", "deletionTimestamp": ago(1)}
    }
    provider = offline(cluster)
    found = provider.comebacks(["etcd-0", "etcd-1"], seen(provider, cluster.shape))
    assert [[obstacle.lack for obstacle in each.obstacles] for each in found.values()] == [[], [Lack.START]]


@pytest.mark.parametrize(
    ("strategy", "is_stuck", "stopping"),
    [
        ({"type": "RollingUpdate"}, False, ["etcd-1"]),
        ({"type": "RollingUpdate"}, True, []),
        ({"type": "RollingUpdate", "rollingUpdate": {"partition": 2}}, False, []),
        ({"type": "OnDelete"}, False, []),
    ],
)
def test_next_pod_of_a_rollout_does_not_count(offline, strategy, is_stuck, stopping):
    cluster = Cluster(strategy=strategy)
    cluster.roll_out(2)
    if is_stuck:
        cluster.crash(2)
    assert [node.name for node in offline(cluster).nodes() if node.is_stopping] == stopping
