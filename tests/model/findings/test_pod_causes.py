"""Causes from constructed pods. It does not prove what Kubernetes reports; tests/labs/kube does that."""

from dataclasses import replace

import pytest

from etcdtui.model.cluster import Alarm, ClusterState, RunState
from etcdtui.model.findings import findings
from etcdtui.model.findings.causes.incident import Incident
from etcdtui.model.findings.causes.links import peer_links
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.rules import manual_of
from etcdtui.model.kubernetes.pods import Service
from etcdtui.model.kubernetes.statefulset import HALTED_SUFFIX
from etcdtui.model.observed.evidence import NodeEvidence, Probe, Start
from etcdtui.model.observed.facts import ClusterFacts
from etcdtui.model.observed.network import Layer
from etcdtui.model.settings.effective import resolve, startup_problems
from etcdtui.model.settings.setting import Setting
from etcdtui.model.state.topology import join_rows
from etcdtui.model.unknown import Unknown
from etcdtui.providers.kube.statefulset.observe.pod_evidence import describe_pods, describe_workload
from etcdtui.providers.kube.statefulset.observe.spec import read_set
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState
from tests.model.build import down, up
from tests.model.findings.evidence import problems
from tests.providers.kube.drift import drift
from tests.providers.kube.statefulset.observe.objects import READY, manifest, member, pod

NOW, JUST_NOW, EARLIER = 1704070800.0, "2024-01-01T00:59:50Z", "2024-01-01T00:50:00Z"
NAMES = ("etcd-0", "etcd-1", "etcd-2")
RUNS = {"state": {"running": {"startedAt": EARLIER}}, "ready": True}
HEADLESS = Service("etcd", True, True, "app=etcd", True, 2379)
DELETE = "`kubectl -n shop delete pod etcd-2`"
DENIED = "cannot access data directory: open /var/lib/etcd/data: permission denied"


def waiting(reason, message="", code=None):
    ended = {"terminated": {"exitCode": code, "reason": "Error", "finishedAt": JUST_NOW}}
    last = {} if code is None else {"lastState": ended, "restartCount": 4}
    return {"container": {"state": {"waiting": {"reason": reason, "message": message}}, **last}}


def unscheduled(message):
    condition = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": message}
    return {"phase": "Pending", "conditions": [condition], "container": {}}


def event(reason, message, uid="etcd-2"):
    return {"involvedObject": {"uid": uid}, "reason": reason, "message": message, "lastTimestamp": JUST_NOW}


def diagnosed(*args, **options):
    return problems(incident_of(*args, **options))


def incident_of(statuses, events=(), *, edit=None, node=None, workload=None, alarms=(), serving=(), size=3):
    """`statuses` has the status of each failing pod, or None if it does not exist."""
    data = manifest("config-files", metadata={"uid": "set"})
    spec = data["spec"]["template"]["spec"]
    spec["containers"][0]["livenessProbe"] = {"httpGet": {"path": "/health", "port": "client"}}
    spec["containers"][0]["command"] = ["etcd", "--data-dir=/var/lib/etcd/data"]
    if edit:
        edit(data)
    statuses = {name: {"container": RUNS, "conditions": READY} for name in NAMES} | statuses
    pods = {
        name: {**pod(name, podIP="10.0.0.1", **status), "spec": spec}
        for name, status in statuses.items()
        if status is not None
    }
    objects = StatefulSetState(read_set(data), pods, {f"data-{name}": {} for name in NAMES})
    shared = replace(describe_workload(objects, data), **{"services": [HEADLESS], **(workload or {})})
    described = describe_pods(objects, data, shared, events)
    serves = [described[name].is_ready or name in serving for name in NAMES]
    members, nodes = tuple(map(member, range(size))), objects.nodes(tls=False)
    readings = {own.client_urls[0]: up(own.id) if serves[own.id - 1] else down() for own in members}
    members = members if any(serves) else ()
    rows = join_rows(members, nodes, readings)
    state = ClusterState("t", rows, members, bool(members), alarms=alarms, nodes=nodes, wall_time=NOW)
    evidence = {
        name: NodeEvidence(pod=described[name], is_pod=True, **({} if works else node or {}))
        for name, works in zip(NAMES, [own.is_ready for own in described.values()], strict=True)
    }
    given = {"data-dir": "/var/lib/etcd/data", "listen-client-urls": "http://0.0.0.0:2379"}
    settings = resolve(Setting(*item, "StatefulSet etcd") for item in given.items())
    others = [own for own in (*findings(state), *drift(objects, state)) if own.check != "known issues"]
    return Incident(state, ClusterFacts(settings=dict.fromkeys(NAMES, settings)), evidence, others)


def only_cause(results):
    """Return the first finding and its advice. All others must be its effects."""
    first, *others = results
    assert all(other.root is first.identity and not other.remedy for other in others), others
    return first, manual_of(first)


@pytest.mark.parametrize(
    ("status", "events", "code", "advice"),
    [
        (None, [event("FailedCreate", "create Pod etcd-2 failed error: exceeded quota: few", "set")],
         Code.POD_REJECTED, "`kubectl -n shop edit quota few`"),
        (unscheduled("1 node(s) had untolerated taint {x: }, 2 Insufficient memory. preemption: none"), [],
         Code.POD_UNSCHEDULABLE, f"memory` (now unset), unless you free or add a node; then run {DELETE}"),
        (unscheduled("1 node(s) didn't match pod anti-affinity rules."), [],
         Code.POD_UNSCHEDULABLE, "podAntiAffinity"),
        (waiting("ImagePullBackOff"), [], Code.POD_IMAGE_UNAVAILABLE, "the `image` of container etcd"),
        (waiting("CreateContainerConfigError", "couldn't find key pw in Secret shop/db"), [],
         Code.POD_CONTAINER_INVALID, "add the key pw to Secret db"),
        (waiting("ContainerCreating"),
         [event("FailedMount", 'secret "tls" not found'), event("FailedMount", "timed out")],
         Code.POD_MOUNT_FAILS, "create Secret tls in namespace shop"),
        (waiting("CrashLoopBackOff", code=127), [], Code.POD_CONTAINER_FAILS, "correct the `command`"),
    ],
)  # fmt: skip
def test_reason_of_kubernetes_is_the_cause_and_the_outage_its_effect(status, events, code, advice):
    first, manual = only_cause(diagnosed({"etcd-2": status}, events))
    assert first.code is code and advice in manual and not first.remedy


def test_event_of_an_earlier_pod_with_the_same_name_is_ignored():
    events = [event("FailedMount", 'secret "tls" not found', "old")]
    assert not [
        own for own in diagnosed({"etcd-2": waiting("ContainerCreating")}, events) if own.check == "pods"
    ]


def kills(error):
    messages = (
        ("Unhealthy", f"Liveness probe failed: {error}"),
        ("Killing", "Container etcd failed liveness probe"),
    )
    return [event(*own) for own in messages]


@pytest.mark.parametrize(
    ("error", "starts", "advice"),
    [
        ("HTTP probe failed with statuscode: 404", [Start({}, NOW - 60)], "port: 2379, scheme: HTTP"),
        ("connection refused", [Start()], "`livenessProbe.initialDelaySeconds`"),
    ],
)
def test_killed_container_has_not_crashed(error, starts, advice):
    status = {"etcd-2": waiting("CrashLoopBackOff", code=137)}
    first, manual = only_cause(diagnosed(status, kills(error), node={"starts": starts}))
    assert first.code is Code.PROBE_KILLS and error in first.message and advice in manual


def test_probe_that_fails_because_of_an_alarm_is_not_the_cause():
    status, node = {"etcd-2": waiting("CrashLoopBackOff", code=0)}, {"starts": [Start({}, NOW - 60)]}
    results = diagnosed(status, kills("statuscode: 503"), node=node, alarms=(Alarm(1, "NOSPACE"),))
    assert results[0].code is Code.ALARM_NOSPACE and all(own.check != "pods" for own in results)


def test_member_that_is_killed_for_lack_of_a_quorum_follows_the_cause_of_that():
    statuses = dict.fromkeys(NAMES, waiting("ImagePullBackOff")) | {
        "etcd-2": waiting("CrashLoopBackOff", code=2)
    }
    first, _ = only_cause(diagnosed(statuses, kills("statuscode: 503"), node={"starts": [Start()]}))
    assert first.code is Code.POD_IMAGE_UNAVAILABLE


def in_order(data):
    data["spec"]["podManagementPolicy"] = "OrderedReady"


@pytest.mark.parametrize(
    ("status", "code"),
    [
        ({"container": RUNS | {"ready": False}}, Code.PODS_WAIT_IN_ORDER),
        (waiting("ErrImagePull"), Code.POD_IMAGE_UNAVAILABLE),
    ],
)
def test_pods_that_wait_in_order_are_not_started(status, code):
    first, _ = only_cause(diagnosed({"etcd-0": status, "etcd-1": None, "etcd-2": None}, edit=in_order))
    assert first.code is code and not first.remedy


def as_subchart(data):
    data["metadata"]["annotations"] = {"meta.helm.sh/release-name": "db"}
    data["spec"]["template"]["spec"]["containers"][0]["env"].append({"name": "ETCD_ON_K8S", "value": "yes"})


def test_advice_for_a_chart_names_its_value():
    status = {"etcd-2": waiting("CrashLoopBackOff", code=1)}
    _, manual = only_cause(diagnosed(status, edit=as_subchart, node={"exit_error": DENIED}))
    assert (
        manual.startswith("in the values of Helm release db") and "`volumePermissions.enabled=true`" in manual
    )


@pytest.mark.parametrize("is_ephemeral", [False, True])
def test_pod_is_deleted_only_if_its_data_outlasts_it(is_ephemeral):
    def edit(data):
        if is_ephemeral:
            data["spec"]["volumeClaimTemplates"] = []
            data["spec"]["template"]["spec"]["volumes"].append({"name": "data", "emptyDir": {}})

    status = {"etcd-2": waiting("CrashLoopBackOff", code=1)}
    first = diagnosed(status, edit=edit, node={"exit_error": DENIED})[0]
    assert first.code is Code.PERMISSION_DENIED and (DELETE in manual_of(first)) != is_ephemeral


def unresolved(domain="cluster.local", starts=(Start(),), **workload):  # noqa: B008
    log = [f"dial tcp: lookup etcd-1.etcd.shop.svc.{domain} on 10.0.0.10:53: no such host"]
    statuses = {name: {"container": RUNS | {"ready": False}} for name in NAMES}
    return diagnosed(statuses, node={"log": log, "starts": starts}, workload=workload)


@pytest.mark.parametrize(
    ("services", "advice"),
    [
        ([], "create Service etcd"),
        ([HEADLESS._replace(selects_pods=False)], "`selector` to `app=etcd`"),
        ([HEADLESS._replace(publishes_unready=False)], "`publishNotReadyAddresses: true`"),
    ],
)
def test_name_that_does_not_resolve_is_explained_by_the_service(services, advice):
    first, manual = only_cause(unresolved(services=services))
    assert first.code is Code.POD_NAMES_UNRESOLVED and advice in manual and "delete" not in manual


def test_services_that_could_not_be_read_are_not_missing():
    assert all(own.check != "pods" for own in unresolved(services=Unknown("may not list services")))


@pytest.mark.parametrize("has_served", [False, True])
def test_wrong_domain_never_costs_the_volumes_of_a_cluster_that_has_served(has_served):
    starts = [Start({}, NOW - 9000), Start()] if has_served else [Start()]
    first, manual = only_cause(unresolved("corp.test", starts, cluster_domain="cluster.local"))
    assert "the cluster domain is cluster.local" in first.message and "CoreDNS" in manual
    assert ("delete pvc" in manual) != has_served


def test_wrong_domain_is_only_likely_if_the_real_one_is_unknown():
    assert unresolved("corp.test")[0].certainty == "likely"


@pytest.mark.parametrize(("target", "is_wrong"), [(2379, False), (4001, True), ("grpc", True)])
def test_service_for_clients_must_lead_to_etcd(target, is_wrong):
    service = Service("etcd-client", False, False, "app=etcd", True, target)
    results = diagnosed({}, workload={"services": [HEADLESS, service]})
    assert [own.code for own in results] == [Code.SERVICE_MISSES_PODS] * is_wrong


def test_polled_findings_do_not_send_the_operator_to_a_machine():
    etcd = read_set(manifest("config-files"))
    nodes = StatefulSetState(etcd, {"etcd-0": pod(**unscheduled("no nodes"))}).nodes(tls=False)[:1]
    assert nodes[0].run_state is RunState.STARTING
    rows = join_rows((), nodes, {nodes[0].client_urls[0]: down()})
    (own,) = (x for x in findings(ClusterState("t", rows, nodes=nodes)) if x.code is Code.MEMBER_DOWN)
    assert "no nodes" in own.cause and "`kubectl -n shop describe pod etcd-0`" in manual_of(own)


def test_rejected_setting_of_all_pods_is_one_finding():
    error = "failed to verify flags: expected IP in URL for binding (http://etcd-0.etcd:2380)"
    statuses = dict.fromkeys(NAMES, waiting("CrashLoopBackOff", code=1))
    _, manual = only_cause(diagnosed(statuses, node={"exit_error": error}))
    assert "listen-peer-urls" in manual and "delete pod etcd-0 etcd-1 etcd-2`" in manual


@pytest.mark.parametrize(("listed", "is_of_pod"), [("10.0.3.7", True), ("10.96.0.7", False)])
def test_address_of_an_earlier_pod_is_told_from_that_of_a_service(listed, is_of_pod):
    url = f"http://{listed}:2380"
    probes = {url: Probe(failed=Layer.TCP, members=(replace(member(2), peer_urls=(url,)),))}
    statuses = {name: {"container": RUNS | {"ready": False}} for name in NAMES}
    results = diagnosed(statuses, node={"probes": probes})
    assert any(own.code is Code.PEER_URL_MISMATCH for own in results) == is_of_pod


def test_setting_that_etcd_rejects_after_a_failed_lookup_is_not_the_cause():
    error = "but missing from --initial-advertise-peer-urls (lookup etcd-0.etcd on 10.0.0.1:53: no such host)"
    statuses = dict.fromkeys(NAMES, waiting("CrashLoopBackOff", code=1))
    first, _ = only_cause(diagnosed(statuses, node={"exit_error": error}, workload={"services": []}))
    assert first.code is Code.POD_NAMES_UNRESOLVED


@pytest.mark.parametrize("code", [0, 1])
def test_command_is_not_blamed_for_the_failure_of_an_etcd_that_it_has_started(code):
    """In a restart loop, the log can be read before etcd has repeated its error. Code 0 is `etcd &`."""
    results = diagnosed({"etcd-2": waiting("CrashLoopBackOff", code=code)}, node={"starts": [Start({})]})
    assert results and any("`command`" in manual_of(finding) for finding in results) == (code == 0)


@pytest.mark.parametrize(
    ("starts", "is_offered"),
    [
        pytest.param((), False, id="its log was not read"),
        pytest.param((Start(had_data=True, highest_revision=40),), False, id="it has started with data"),
        pytest.param((Start(had_data=False),), True, id="it has started empty"),
    ],
)
def test_running_pod_without_a_member_is_replaced_only_if_it_has_no_writes(starts, is_offered):
    results = diagnosed({"etcd-2": {"container": {**RUNS, "ready": False}}}, node={"starts": starts}, size=2)
    assert any(finding.code is Code.POD_WITHOUT_MEMBER for finding in results)
    assert any(finding.remedy == "replace-member" for finding in results) == is_offered


def exited(code, reason="Error", **more):
    ended = {"terminated": {"exitCode": code, "reason": reason, "finishedAt": JUST_NOW}}
    return {
        "state": {"waiting": {"reason": "CrashLoopBackOff"}},
        "lastState": ended,
        "restartCount": 4,
    } | more


def beside(field, **spec):
    def edit(data):
        data["spec"]["template"]["spec"].setdefault(field, []).append({"name": "aid", "image": "aid", **spec})

    return edit


def with_init(status, etcd=None):
    etcd = etcd or waiting("PodInitializing")["container"]
    ready = {"container": RUNS, "conditions": READY, "initContainerStatuses": [{"name": "aid", **RUNS}]}
    return dict.fromkeys(NAMES, ready) | {
        "etcd-2": {"container": etcd, "initContainerStatuses": [{"name": "aid", **status}]}
    }


def of_pods(results):
    return [finding for finding in results if finding.check == "pods"]


@pytest.mark.parametrize(
    ("code", "meaning"),
    [(126, "not executable"), (127, "not found"), (132, "SIGILL"), (137, "SIGKILL"), (139, "SIGSEGV"),
     (143, "SIGTERM"), (170, "a signal")],
)  # fmt: skip
def test_exit_code_gets_its_meaning(code, meaning):
    served = {"starts": [Start({}, NOW - 60)]} if code > 128 else {}
    of_etcd, manual = only_cause(diagnosed({"etcd-2": {"container": exited(code)}}, node=served))
    of_init, _ = only_cause(diagnosed(with_init(exited(code)), edit=beside("initContainers")))
    assert all(f"Error, exit code {code} (" in x.message and meaning in x.message for x in (of_etcd, of_init))
    assert of_init.message.startswith("init container aid") and ("`command`" in manual) == (code < 128)


@pytest.mark.parametrize(
    ("status", "quoted"),
    [
        (waiting("NewReason", "x" * 500), f"NewReason: {'x' * 500}"),
        ({"container": exited(3, "NewReason")}, "NewReason, exit code 3"),
        ({"phase": "Failed", "reason": "NewReason", "message": "why", "container": {}}, "NewReason: why"),
    ],
    ids=["waiting", "terminated", "pod"],
)
def test_reason_without_a_row_is_quoted_whole_and_gets_no_edit(status, quoted):
    first, manual = only_cause(diagnosed({"etcd-2": status}))
    assert quoted in first.message and "describe pod etcd-2" in manual
    assert "edit" not in manual and "delete" not in manual


def test_pods_that_share_a_reason_get_one_finding_and_one_step():
    statuses = {name: waiting("PreCreateHookError", f"no CPUs for {name}") for name in NAMES}
    first, manual = only_cause(diagnosed(statuses))
    assert first.members == NAMES and manual.count("kubectl") == 1


def test_reason_without_a_row_comes_before_the_lost_quorum():
    first, _ = only_cause(diagnosed(dict.fromkeys(NAMES, waiting("NewReason", "why"))))
    assert "NewReason: why; likewise" in first.message


def test_command_that_is_missing_after_etcd_has_failed_is_not_the_cause():
    node = {"starts": [Start({})], "exit_error": DENIED}
    assert diagnosed({"etcd-2": {"container": exited(127)}}, node=node)[0].code is Code.PERMISSION_DENIED


def test_pods_with_different_reasons_are_not_merged():
    statuses = {name: waiting("CreateContainerConfigError", f'secret "{name}" not found') for name in NAMES}
    assert len(of_pods(diagnosed(statuses))) == 3


@pytest.mark.parametrize(
    ("statuses", "events"),
    [
        ({"etcd-2": waiting("ContainerCreating")}, []),
        ({"etcd-2": waiting("PodInitializing")}, []),
        ({"etcd-2": {"container": exited(255, "Unknown")}}, []),
        ({"etcd-2": waiting("ContainerCreating")},
         [event("FailedCreatePodSandBox", "no address") | {"lastTimestamp": EARLIER},
          event("Pulling", "etcd")]),
        ({"etcd-2": waiting("ContainerCreating")},
         [event("OutOfcpu", "too little") | {"involvedObject": {"uid": "old", "name": "etcd-2"}}]),
        ({}, [event("TaintManagerEviction", "Cancelling deletion of Pod shop/etcd-2")]),
    ],
    ids=["creating", "initializing", "rebooted", "got past an error", "admitted at last", "not evicted"],
)  # fmt: skip
def test_pod_that_starts_normally_stays_quiet(statuses, events):
    assert not of_pods(diagnosed(statuses, events))


@pytest.mark.parametrize("status", [None, {"phase": "Pending", "container": {}}], ids=["absent", "new"])
def test_rejection_of_the_previous_pod_is_the_cause(status):
    rejection = event("OutOfcpu", "too little") | {"involvedObject": {"uid": "old", "name": "etcd-2"}}
    first, manual = only_cause(diagnosed({"etcd-2": status}, [rejection]))
    assert first.code is Code.POD_REJECTED and "`resources.requests`" in manual and "delete" not in manual


def test_reason_of_the_pod_comes_before_the_exit_of_its_container():
    status = {"phase": "Failed", "reason": "Terminated", "message": "node shutdown", "container": exited(137)}
    first, _ = only_cause(diagnosed({"etcd-2": status}))
    assert first.code is Code.POD_EVICTED and "SIGKILL" not in first.message


@pytest.mark.parametrize(("error", "is_blamed"), [("", True), (DENIED, False)])
def test_hook_is_blamed_only_if_etcd_has_not_failed_first(error, is_blamed):
    status = {"etcd-2": waiting("PostStartHookError", "exited with 1", code=1 if error else 143)}
    assert ("postStart" in manual_of(diagnosed(status, node={"exit_error": error})[0])) == is_blamed


@pytest.mark.parametrize("has_etcd_run", [False, True])
def test_native_sidecar_holds_up_only_the_first_start_of_etcd(has_etcd_run):
    statuses = with_init(exited(1), exited(1) if has_etcd_run else None)
    node = {"exit_error": DENIED} if has_etcd_run else {}
    first = diagnosed(statuses, edit=beside("initContainers", restartPolicy="Always"), node=node)[0]
    assert first.message.startswith("sidecar aid") != has_etcd_run


def test_sidecar_gets_the_remedy_of_its_reason():
    statuses = with_init(waiting("ErrImagePull", "not found")["container"], RUNS)
    edit = beside("initContainers", restartPolicy="Always")
    (finding,) = of_pods(diagnosed(statuses, edit=edit, serving=NAMES))
    assert finding.code is Code.POD_IMAGE_UNAVAILABLE and "`image` of sidecar aid" in manual_of(finding)


def test_pod_that_etcdtui_has_halted_has_no_fault_of_its_own():
    def halt(data):
        data["spec"]["template"]["spec"]["containers"][0]["image"] += HALTED_SUFFIX

    assert not of_pods(diagnosed({"etcd-2": {"container": exited(143)}}, edit=halt))


@pytest.mark.parametrize(("ended_at", "is_blocked"), [(JUST_NOW, False), (EARLIER, True)])
def test_port_of_a_container_that_has_just_ended_is_not_blocked(ended_at, is_blocked):
    ended = {"terminated": {"exitCode": 137, "reason": "Error", "finishedAt": ended_at}}
    refused = {member(2).peer_urls[0]: Probe(Layer.DNS, Layer.TCP, "connection refused")}
    case = incident_of({"etcd-2": {"container": {**RUNS, "lastState": ended}}})
    for evidence in case.evidence.values():
        evidence.probes = refused

    links = [link for link in peer_links(case) if link.target == "etcd-2" != link.source]
    assert {link.failed for link in links} == {Layer.TCP if is_blocked else Layer.PROCESS}


@pytest.mark.parametrize(("error", "is_rejected"), [("", False), ('invalid value "6GB" for flag -x', True)])
def test_setting_is_not_blamed_if_etcd_has_never_run(error, is_rejected):
    node = {"log": [error or "entrypoint.sh: illegal option --"], "exit_error": error}
    case = incident_of({"etcd-2": waiting("CrashLoopBackOff", code=2)}, node=node)
    wrong = resolve([Setting("quota-backend-bytes", "6GB", "StatefulSet etcd")])
    wrong = replace(wrong, problems=tuple(startup_problems(wrong)))
    case = replace(case, facts=ClusterFacts(settings={**case.facts.settings, "etcd-2": wrong}))

    first = problems(case)[0]
    assert first.check == ("settings" if is_rejected else "pods")
