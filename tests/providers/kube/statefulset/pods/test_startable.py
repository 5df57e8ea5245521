"""The checks before a pod is deleted or promoted. It proves nothing about an API server."""

from contextlib import nullcontext

import pytest

from etcdtui.errors import GuardRefused
from etcdtui.model.findings.codes import Code
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.nodes import RestartNode
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.shared.nodes.comeback import check_comeback
from etcdtui.providers.kube.connection.api import ApiError, ApiForbidden
from etcdtui.providers.kube.statefulset.pods.admission import judge_refusal
from tests.ops.reviews import reviewed, with_reader
from tests.providers.kube.sets import Shape
from tests.providers.kube.statefulset.pods.offline import Objects, offline  # noqa: F401
from tests.providers.kube.statefulset.pods.planning import seen

PODS = "/api/v1/namespaces/shop/pods"
SET = "/apis/apps/v1/namespaces/shop/statefulsets/etcd"
QUOTA = (
    "exceeded quota: q, requested: limits.memory={},pods=1, used: limits.memory=3Gi,pods=3, "
    "limited: limits.memory={},pods=3"
)


def plan_of(args):
    return Plan("p", "any", "", "test", 1, (Step.of(args, "", ""),))


@pytest.mark.parametrize(
    ("status", "response", "expected"),
    [
        (409, "already exists", None),
        (403, QUOTA.format("1Gi", "3Gi"), None),
        (403, QUOTA.format("1Gi", "3G"), "certain"),
        (403, QUOTA.format("1536Mi", "4Gi"), "certain"),
        (403, QUOTA.format("x", "4Gi"), "unknown"),
        (403, 'User "a" cannot create resource "pods"', "unknown"),
        (400, 'admission webhook "w" does not support dry run', "unknown"),
        (0, "", "unknown"),
        (400, 'admission webhook "w" denied the request', "likely"),
        (500, 'failed calling webhook "w"', "likely"),
    ],
)
def test_dry_run_for_three_pods_is_judged(status, response, expected):
    error = ApiError("failed", "", status)
    error.response = response
    pod = {"spec": {"containers": [{"resources": {"limits": {"memory": "512Mi"}}}] * 2}}
    found = judge_refusal(error, [pod] * 3)
    if expected in ("certain", "likely"):
        assert (response in found.reason, found.is_certain) == (True, expected == "certain")
    else:
        assert found == (expected and Unknown("failed"))


@pytest.mark.parametrize(("reason", "is_guarded"), [("ImagePullBackOff", True), ("ContainerCreating", False)])
def test_working_pods_keep_their_template_while_the_new_one_fails(offline, reason, is_guarded):  # noqa: F811
    api = Objects(Shape())
    api.objects[SET]["status"] = {"updateRevision": "new"}
    for number, revision in enumerate(("old", "old", "new")):
        meta = api.objects[f"{PODS}/etcd-{number}"]["metadata"]
        meta["labels"] = {**meta["labels"], "controller-revision-hash": revision}
    waiting = {"name": "etcd", "state": {"waiting": {"reason": reason}}}
    api.objects[f"{PODS}/etcd-2"]["status"] = {"phase": "Pending", "containerStatuses": [waiting]}
    provider = offline(api)
    state = seen(provider, api.shape)
    findings = provider.findings(state)
    assert [finding.remedies for finding in findings if finding.code is Code.POD_OUTDATED] == [()]
    for node, expected in (("etcd-0", is_guarded), ("etcd-2", False)):
        plan = reviewed(plan_of(RestartNode(node, "")), Request(state, provider), check_comeback)
        assert any(refusal.check == "pod-returns" for refusal in plan.refusals) == expected


def test_terminating_and_scaled_away_pods_are_stopping(offline):  # noqa: F811
    api = Objects(Shape())
    api.objects[f"{PODS}/etcd-1"]["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z"
    api.objects[SET]["spec"]["replicas"] = 2
    assert [node.is_stopping for node in offline(api).nodes()] == [False, True, True]


KEY = {"name": "token", "key": "jwt"}


@pytest.mark.parametrize(
    ("volume", "container", "problem"),
    [
        ({"secret": {"secretName": "token"}}, {}, ""),
        ({"secret": {"secretName": "gone"}}, {}, "Secret gone does not exist"),
        ({"secret": {"secretName": "gone", "optional": True}}, {}, ""),
        ({"secret": {"secretName": "token", "items": [{"key": "ca"}]}}, {}, "Secret token has no key ca"),
        ({"projected": {"sources": [{"configMap": {"name": "gone"}}]}}, {}, "ConfigMap gone does not exist"),
        ({"emptyDir": {}}, {"envFrom": [{"secretRef": {"name": "gone"}}]}, "Secret gone does not exist"),
        ({"emptyDir": {}}, {"env": [{"name": "A", "valueFrom": {"secretKeyRef": KEY}}]}, ""),
        (
            {"emptyDir": {}},
            {"env": [{"name": "A", "valueFrom": {"configMapKeyRef": KEY}}]},
            "ConfigMap token",
        ),
    ],
)
def test_pod_is_not_deleted_if_it_needs_an_object_that_is_gone(offline, volume, container, problem):  # noqa: F811
    api = Objects(Shape())
    api.objects["/api/v1/namespaces/shop/secrets/token"] = {"metadata": {}, "data": {"jwt": ""}}
    spec = api.objects[SET]["spec"]["template"]["spec"]
    spec["volumes"].append({"name": "extra", **volume})
    spec["initContainers"] = [{"name": "init", **container}]
    provider = offline(api)
    request = with_reader(Request(seen(provider, api.shape), provider))
    with pytest.raises(GuardRefused, match=problem) if problem else nullcontext():
        assert not reviewed(plan_of(RestartNode("etcd-1", "")), request, check_comeback).refusals


@pytest.mark.parametrize(("error", "needs_waiver"), [(ApiForbidden, False), (ApiError, True)])
def test_secret_that_fails_to_be_read_needs_a_waiver(offline, monkeypatch, error, needs_waiver):  # noqa: F811
    def find(path):
        if "/secrets/" in path:
            raise error("no Secret for you")
        return api.objects.get(path)

    api = Objects(Shape())
    api.objects[SET]["spec"]["template"]["spec"]["volumes"].append(
        {"name": "t", "secret": {"secretName": "t"}}
    )
    monkeypatch.setattr(api, "find", find)
    provider = offline(api)
    request = with_reader(Request(seen(provider, api.shape), provider))
    plan = reviewed(plan_of(RestartNode("etcd-1", "")), request, check_comeback)
    shown = [refusal.reason for refusal in plan.refusals if refusal.overridable] or plan.notes
    assert (bool(plan.refusals), "no Secret for you" in str(shown)) == (needs_waiver, True)
