"""The policies of Argo CD and Flux, on stored objects. It proves nothing about their controllers."""

from __future__ import annotations

from dataclasses import replace
from unittest.mock import Mock

import pytest

from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.nodes import OwnerPaused
from etcdtui.ops.engine.action import Request, values
from etcdtui.ops.engine.plan import Mode
from etcdtui.ops.engine.preconditions import Moment
from etcdtui.ops.engine.review import summary
from etcdtui.ops.statefulset.owner_plans import check_not_reverted, check_owner_paused, with_owner_warnings
from etcdtui.providers.kube.connection.api import ApiForbidden
from etcdtui.providers.kube.statefulset.ownership.gitops import read_manager
from etcdtui.providers.kube.statefulset.ownership.owners import owners_of
from etcdtui.providers.parts.orchestration import Drift
from tests.ops.reviews import reviewed, with_reader
from tests.providers.kube.sets import Shape
from tests.providers.kube.statefulset.pods.offline import BY_ID, Objects, offline  # noqa: F401
from tests.providers.kube.statefulset.pods.planning import seen

SET = "/apis/apps/v1/namespaces/shop/statefulsets/etcd"
ARGO = {"argocd.argoproj.io/instance": "db"}
KUSTOMIZE = {"kustomize.toolkit.fluxcd.io/name": "db"}
HELM = {"helm.toolkit.fluxcd.io/name": "db"}
HEALS = {"automated": {"selfHeal": True, "prune": True}}
IGNORED = [{"group": "apps", "kind": "*", "jsonPointers": ["/spec/replicas"]}]
RESPECTS = {**HEALS, "syncOptions": ["RespectIgnoreDifferences=true"]}
ALL = ~Drift.NONE


def resource(spec, **meta):
    return {"metadata": {"name": "db", "namespace": "argocd", **meta}, "spec": spec}


def manager_of(labels, *responses):
    data = {"metadata": {"name": "etcd", "namespace": "shop", "labels": labels}}
    return read_manager(Mock(get=Mock(side_effect=responses)), owners_of(data["metadata"])[0], data)


def detection(**target):
    return {
        "driftDetection": {"mode": "enabled", "ignore": [{"paths": ["/spec/replicas"], "target": target}]}
    }


@pytest.mark.parametrize(
    ("labels", "spec", "expected"),
    [
        (ARGO, {}, Drift.NONE),
        (ARGO, {"syncPolicy": {"automated": {}}}, Drift.NONE),
        (ARGO, {"syncPolicy": {"automated": {"selfHeal": True, "enabled": False}}}, Drift.NONE),
        (ARGO, {"syncPolicy": HEALS}, ALL),
        (ARGO, {"syncPolicy": HEALS, "ignoreDifferences": IGNORED}, ALL),
        (ARGO, {"syncPolicy": RESPECTS, "ignoreDifferences": IGNORED}, Drift.SETTINGS),
        (ARGO, {"syncPolicy": RESPECTS, "ignoreDifferences": [{**IGNORED[0], "name": "web"}]}, ALL),
        (ARGO, {"syncPolicy": 7}, Unknown("it has an unknown format")),
        (KUSTOMIZE, {}, ALL),
        (KUSTOMIZE, {"suspend": True}, Drift.NONE),
        ({**KUSTOMIZE, "kustomize.toolkit.fluxcd.io/ssa": "IfNotPresent"}, {}, Drift.NONE),
        (HELM, {"driftDetection": {"mode": "warn"}}, Drift.NONE),
        (HELM, detection(kind="Deployment"), ALL),
        (HELM, detection(kind="StatefulSet", name="etcd"), Drift.SETTINGS),
    ],
)
def test_policy_decides_what_is_reverted(labels, spec, expected):
    first = {"items": [resource(spec)], "preferredVersion": {"version": "v1"}}
    assert manager_of(labels, first, resource(spec)).reverts == expected


def test_application_is_found_without_permission_to_list():
    denied = ApiForbidden("no", "", 403)
    assert manager_of(ARGO, denied, resource({"syncPolicy": HEALS})).reverts == ALL
    assert isinstance(manager_of(ARGO, *[denied] * 5).reverts, Unknown)


def test_parent_application_is_paused_first_and_resumed_last():
    child = resource({"syncPolicy": HEALS}, labels={"argocd.argoproj.io/instance": "argocd_root"})
    manager = manager_of(ARGO, {"items": [child]}, {"items": [resource({"syncPolicy": HEALS})]})
    assert manager.pause == tuple(
        f"`argocd app set {app} --sync-policy none`" for app in ("argocd/root", "db")
    )
    assert manager.resume[0] == "`argocd app set db --sync-policy automated --self-heal --auto-prune`"


def with_owner(plan, provider, state):
    request = with_reader(Request(state, provider))
    return reviewed(with_owner_warnings(plan, provider, state), request, check_owner_paused)


def planned(open_provider, action, node="", **options):
    api = Objects(Shape())
    api.objects[SET]["metadata"]["labels"] = ARGO
    api.objects["/apis/argoproj.io/v1alpha1/applications/db"] = resource({"syncPolicy": HEALS})
    provider = open_provider(api)
    state = seen(provider, api.shape)
    request = Request(state, provider, state.row_of_node(node), values(BY_ID[action], options), "p")
    return with_owner(BY_ID[action].plan(request), provider, state), provider, state


def is_guarded(plan):
    return any(refusal.check == OwnerPaused.check for refusal in plan.refusals)


@pytest.mark.parametrize(
    ("action", "options", "needs_override"),
    [
        ("scale", {"voters": 5}, True),
        ("scale", {"voters": 1}, True),
        ("replace-member", {"node": "etcd-1"}, True),
        ("stop-all", {}, False),
        ("restart-node", {"node": "etcd-1"}, False),
    ],
)
def test_owner_is_named_and_only_harm_is_guarded(offline, action, options, needs_override):  # noqa: F811
    plan, _, _ = planned(offline, action, **options)
    assert is_guarded(plan) == needs_override
    assert any(
        "Argo CD application db" in remark.text for remark in summary(plan, ()) if not remark.is_detail
    )


def test_resumed_plan_sees_that_the_owner_was_paused(offline):  # noqa: F811
    plan, provider, state = planned(offline, "scale", voters=5)
    plan = replace(plan, mode=Mode.RESUMED)
    assert is_guarded(with_owner(plan, provider, state))
    provider.api().objects["/apis/argoproj.io/v1alpha1/applications/db"]["spec"] = {}
    plan = with_owner(plan, provider, state)
    assert not is_guarded(plan)
    assert "automated sync is off" in summary(plan, ())[0].text


def test_only_a_revert_of_the_plans_own_fields_ends_it(offline):  # noqa: F811
    def reverts():
        return reviewed(plan, Request(state, provider), check_not_reverted, moment=Moment.STEP).refusals

    plan, provider, state = planned(offline, "scale", voters=5)
    spec = provider.api().objects[SET]["spec"]
    provider.api().on_patch(SET, {"spec": {"replicas": 3}}, {"spec": {**spec, "template": {}}})
    assert not list(reverts())
    spec["replicas"] = 1
    (check,) = reverts()
    assert "overwritten the replicas of StatefulSet etcd" in check.reason and not check.overridable
