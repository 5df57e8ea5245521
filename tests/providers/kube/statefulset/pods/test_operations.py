"""Compares the requests in a review with the requests that reach a fake API."""

import copy
from collections.abc import Callable
from functools import partial
from typing import Any

import pytest

from etcdtui.errors import FactsChanged, ProviderError
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.arguments.cluster import WaitForDependents
from etcdtui.ops.arguments.nodes import StartNode
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.shared.clients.dependent_plans import with_dependents
from etcdtui.providers.kube.connection.api import ApiRequest
from etcdtui.providers.kube.provider import KubeProvider
from etcdtui.providers.operation import Operation
from tests.providers.kube.sets import SIZE, checked, shape_of
from tests.providers.kube.statefulset.pods.offline import Json, Objects
from tests.providers.kube.statefulset.pods.offline import offline as offline
from tests.providers.kube.statefulset.pods.planning import seen

Planner = Callable[[KubeProvider], Operation]
IMAGE = "example.org/other/etcd:v3.6.5-r1"


class Recorder(Objects):
    """Records write requests without their preconditions and annotations, and does not apply them."""

    def __init__(self, stopped: int) -> None:
        super().__init__(shape_of("in-order"), stopped)
        self.sent: list[str] = []

    def patch(self, path: str, body: Json, query: object = None, kind: str = "") -> None:
        change = {key: value for key, value in body.items() if key != "metadata"}
        self.sent.append(str(ApiRequest("PATCH", path, change)))

    def delete(self, path: str, uid: str = "", **options: Any) -> None:
        assert uid == self.objects[path]["metadata"]["uid"]
        self.sent.append(str(ApiRequest("DELETE", path, options)))


@pytest.mark.parametrize(
    ("stopped", "plan"),
    [
        pytest.param(1, lambda kube: kube.lifecycle.plan_start("etcd-2"), id="start"),
        pytest.param(0, lambda kube: kube.lifecycle.plan_stop("etcd-2"), id="stop"),
        pytest.param(0, lambda kube: kube.lifecycle.plan_restart("etcd-1"), id="restart"),
        pytest.param(0, lambda kube: kube.lifecycle.plan_kill("etcd-1"), id="kill"),
        pytest.param(SIZE, lambda kube: kube.orchestration.pods.plan_start_all(), id="start-all"),
        pytest.param(0, lambda kube: kube.orchestration.pods.plan_stop_all(), id="stop-all"),
        pytest.param(0, lambda kube: kube.lifecycle.plan_switch("etcd-1", IMAGE), id="switch"),
        pytest.param(0, lambda kube: kube.orchestration.replicas.plan_size(SIZE + 1), id="size"),
        pytest.param(0, lambda kube: kube.provisioning.plan_decommission("etcd-2"), id="decommission"),
    ],
)
def test_reviewed_requests_are_sent(
    offline: Any, monkeypatch: pytest.MonkeyPatch, stopped: int, plan: Planner
) -> None:
    provider = offline(api := Recorder(stopped))
    for name in ("wait_until_gone", "wait_for_scale_down", "delete_helpers_if"):
        monkeypatch.setattr(provider, name, lambda *_: None)
    operation = checked(plan(provider))
    assert api.sent == []
    operation.run()
    assert tuple(api.sent) == operation.commands != ()


@pytest.mark.parametrize(
    "plan",
    [
        lambda kube: kube.lifecycle.plan_start("etcd-2"),
        lambda kube: kube.lifecycle.plan_stop("etcd-2"),
        lambda kube: kube.orchestration.pods.plan_start_all(),
        lambda kube: kube.orchestration.pods.plan_stop_all(),
        lambda kube: kube.orchestration.pods.plan_upgrade("etcd-2", IMAGE),
        lambda kube: kube.orchestration.pods.plan_halt("etcd-2"),
        lambda kube: kube.provisioning.plan_decommission("etcd-2"),
        lambda kube: kube.orchestration.replicas.plan_discard("etcd-2"),
        lambda kube: kube.orchestration.replicas.plan_replace_volume("etcd-2", {}),
    ],
)
def test_requests_do_not_depend_on_which_nodes_are_stopped(offline: Any, plan: Planner) -> None:
    (commands,) = {plan(offline(Recorder(stopped))).commands for stopped in (0, 1, SIZE)}
    assert commands


def test_start_out_of_order_is_refused_when_it_is_planned_and_when_it_runs(offline: Any) -> None:
    operation = offline(api := Recorder(SIZE)).lifecycle.plan_start("etcd-2")
    for call in (operation.check, operation.run):
        with pytest.raises(ProviderError, match="starts its pods in order"):
            call()
    assert api.sent == []


CREATING, RUNNING = {"waiting": {"reason": "ContainerCreating"}}, {"running": {}}
EXITED, REJECTED = {"terminated": {"exitCode": 1}}, {"waiting": {"reason": "InvalidImageName"}}


@pytest.mark.parametrize(
    ("machine", "states", "is_halted"),
    [
        ("m1", [CREATING, RUNNING, REJECTED], True),
        ("m1", [EXITED, RUNNING, EXITED, REJECTED], True),
        ("m1", [RUNNING, CREATING], False),
        ("m1", [EXITED, EXITED], False),
        ("", [CREATING, CREATING], True),
    ],
)
def test_halt_does_not_trust_a_status_that_may_be_outdated(offline, monkeypatch, machine, states, is_halted):
    provider, left = offline(api := Recorder(0)), list(states)
    pod = next(each for path, each in api.objects.items() if path.endswith("/pods/etcd-1"))
    pod["spec"] = {**pod["spec"], "nodeName": machine}

    def changes(_timeout):
        while left:
            pod["status"]["containerStatuses"][0]["state"] = left.pop(0)
            yield

    monkeypatch.setattr(provider, "pod_changes", changes)
    monkeypatch.setattr(api, "patch", lambda _path, body, **_: [pod[key].update(body[key]) for key in body])
    assert not provider.orchestration.pods.halt_doubt("etcd-1")
    result = attempt(provider.orchestration.pods.plan_halt("etcd-1").perform)
    assert result == (
        "halted etcd-1" if is_halted else Unknown(provider.orchestration.pods.halt_doubt("etcd-1"))
    )
    assert not left
    pod["status"]["containerStatuses"][0]["state"] = {"waiting": {"reason": "CrashLoopBackOff"}}
    assert bool(provider.orchestration.pods.halt_doubt("etcd-1")) != is_halted
    pod["status"]["containerStatuses"][0]["restartCount"] = 99
    assert bool(provider.orchestration.pods.halt_doubt("etcd-1")) == bool(machine)


def test_confirmed_halt_does_not_count_after_the_image_was_restored_manually(offline, monkeypatch):
    provider = offline(api := Recorder(0))
    pod = next(each for path, each in api.objects.items() if path.endswith("/pods/etcd-1"))
    original, status = {**pod["spec"], "nodeName": "m1"}, pod["status"]["containerStatuses"][0]
    monkeypatch.setattr(provider, "pod_changes", lambda _timeout: range(3))
    monkeypatch.setattr(api, "patch", lambda _path, body, **_: [pod[key].update(body[key]) for key in body])
    pod["spec"], status["state"] = dict(original), REJECTED
    assert provider.orchestration.pods.plan_halt("etcd-1").perform() == "halted etcd-1"

    pod["spec"], status["state"] = dict(original), {"waiting": {"reason": "CrashLoopBackOff"}}
    with pytest.raises(ProviderError, match="has not confirmed"):
        provider.orchestration.pods.plan_halt("etcd-1").perform()


def delete_claim(api: Recorder) -> None:
    claim = next(data for path, data in api.objects.items() if path.endswith("/data-etcd-2"))
    claim["metadata"] = {**claim["metadata"], "deletionTimestamp": "2026-01-01T00:00:00Z"}


def replace_pod(api: Recorder) -> None:
    pod = next(data for path, data in api.objects.items() if path.endswith("/pods/etcd-2"))
    pod["metadata"] = {**pod["metadata"], "uid": "another"}


def change_set(api: Recorder, **meta: object) -> None:
    data = next(data for path, data in api.objects.items() if path.endswith("/statefulsets/etcd"))
    data["metadata"] = {**data["metadata"], **meta}


@pytest.mark.parametrize("verb", ["stop", "restart", "kill"])
@pytest.mark.parametrize(
    ("change", "is_checked_again"),
    [
        pytest.param(delete_claim, True, id="PVC"),
        pytest.param(replace_pod, True, id="pod"),
        pytest.param(partial(change_set, generation=99), True, id="spec"),
        pytest.param(partial(change_set, resourceVersion="99"), False, id="status"),
    ],
)
def test_pod_is_stopped_only_with_the_objects_that_were_checked(
    offline, monkeypatch, verb, change, is_checked_again
):
    provider = offline(api := Recorder(0))
    monkeypatch.setattr(provider, "wait_until_gone", lambda *_: None)
    monkeypatch.setattr(api, "get", lambda *args, get=api.get: copy.deepcopy(get(*args)))
    check = partial(provider.comebacks, ["etcd-2"], seen(provider, api.shape))
    plan = getattr(provider.lifecycle, f"plan_{verb}")
    provider.refresh_all()
    check()

    change(api)
    if is_checked_again:
        with pytest.raises(FactsChanged):
            plan("etcd-2").run()
        assert api.sent == []
        check()
    plan("etcd-2").run()
    assert api.sent


@pytest.mark.parametrize(("is_other_ready", "waits"), [(True, False), (False, True)])
def test_start_waits_for_the_readiness_probe_only_if_another_pod_is_unready(offline, is_other_ready, waits):
    api = Recorder(1)
    template = next(data for path, data in api.objects.items() if path.endswith("/statefulsets/etcd"))
    template["spec"]["template"]["spec"]["containers"][0]["readinessProbe"] = {"tcpSocket": {"port": 2379}}
    other = next(data for path, data in api.objects.items() if path.endswith("/pods/etcd-1"))
    other["status"]["conditions"] = [{"type": "Ready", "status": str(is_other_ready), "reason": "probe"}]
    template["spec"]["podManagementPolicy"] = "Parallel"

    provider = offline(api)
    plan = Plan("p", "any", "", "test", 1, (Step.of(StartNode("etcd-2"), "", ""),))
    steps = with_dependents(plan, provider, seen(provider, api.shape)).steps
    assert isinstance(steps[-1].args, WaitForDependents) == waits


def test_start_waits_for_the_readiness_that_ordered_pods_depend_on(offline):
    api = Recorder(0)
    template = next(data for path, data in api.objects.items() if path.endswith("/statefulsets/etcd"))
    template["spec"]["template"]["spec"]["containers"][0]["readinessProbe"] = {"tcpSocket": {"port": 2379}}
    stopped = next(data for path, data in api.objects.items() if path.endswith("/pods/etcd-1"))
    stopped["status"] = {"phase": "Pending"}

    provider = offline(api)
    plan = Plan("p", "any", "", "test", 1, (Step.of(StartNode("etcd-1"), "", ""),))
    steps = with_dependents(plan, provider, seen(provider, api.shape)).steps
    assert isinstance(steps[-1].args, WaitForDependents)
