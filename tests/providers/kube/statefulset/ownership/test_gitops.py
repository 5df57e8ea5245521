"""The policies of owners, on stored objects. It proves nothing about their controllers."""

import json
import shlex
from dataclasses import replace
from unittest.mock import Mock

import pytest

from etcdtui.model.notes import Topic
from etcdtui.model.unknown import Unknown
from etcdtui.ops.engine.action import Request, values
from etcdtui.ops.engine.plan import Mode
from etcdtui.ops.engine.preconditions import Moment
from etcdtui.ops.engine.review import summary
from etcdtui.ops.shared.statefulset.owner_plans import (
    check_not_reverted,
    check_owner_paused,
    with_owner_warnings,
)
from etcdtui.providers.kube.connection.api import ApiForbidden
from etcdtui.providers.kube.statefulset.ownership.gitops import read_manager
from etcdtui.providers.kube.statefulset.ownership.owners import owners_of
from etcdtui.providers.parts.orchestration import Drift
from etcdtui.suggestions import CURRENT_CONTEXT
from tests.ops.reviews import reviewed, with_reader
from tests.providers.kube.sets import Shape
from tests.providers.kube.statefulset.pods.offline import BY_ID, Objects, offline  # noqa: F401
from tests.providers.kube.statefulset.pods.planning import seen
from tests.support.releases import BUILT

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


def manager_of(labels, *responses, **meta):
    data = {"metadata": {"name": "etcd", "namespace": "shop", "labels": labels, **meta}}
    respond = Mock(side_effect=responses)
    return read_manager(
        Mock(get=respond, find=respond), owners_of(data["metadata"], CURRENT_CONTEXT)[0], data
    )


def detection(**target):
    return {
        "driftDetection": {"mode": "enabled", "ignore": [{"paths": ["/spec/replicas"], "target": target}]}
    }


@pytest.mark.parametrize(
    ("labels", "spec", "expected"),
    [
        (ARGO, {}, Drift.NONE),
        (ARGO, {"syncPolicy": {"automated": {}}}, ALL),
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
        (HELM, {"chart": {"spec": {"reconcileStrategy": "Revision"}}}, ALL),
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


def restores(app, automated):
    patch = json.dumps({"spec": {"syncPolicy": {"automated": automated}}}, separators=(",", ":"))
    return f"`argocd app patch {app} --type merge --patch {shlex.quote(patch)}`"


@pytest.mark.parametrize(
    "automated",
    [{}, {"selfHeal": True, "rollbackAware": True}, {"rollbackAware": False, "enabled": True, "later": [1]}],
)
def test_sync_policy_is_restored_whole(automated):
    manager = manager_of(ARGO, listed({"syncPolicy": {"automated": automated}}))
    assert manager.resume == ("`argocd app get db --refresh`", restores("db", automated))


def test_disabled_policy_keeps_its_options_when_it_is_resumed():
    manager = manager_of(ARGO, listed({"syncPolicy": {"automated": {"enabled": False, "prune": True}}}))
    assert manager.resume[-1] == restores("db", {"enabled": True, "prune": True})


def test_deleted_policy_is_not_guessed():
    step = manager_of(ARGO, listed({})).resume[-1]
    assert "had before the pause" in step and "`" not in step


def test_parent_application_is_paused_first_and_syncs_before_anything_resumes():
    child = resource({"syncPolicy": HEALS}, labels={"argocd.argoproj.io/instance": "argocd_root"})
    manager = manager_of(ARGO, {"items": [child]}, {"items": [resource({"syncPolicy": HEALS})]})
    assert manager.pause == tuple(
        f"`argocd app set {app} --sync-policy none`" for app in ("argocd/root", "db")
    )
    # The parent's sync resumes the child, which must have seen the commit by then.
    assert manager.resume == (
        "`argocd app get db --refresh`",
        "`argocd app sync argocd/root`",
        restores("argocd/root", HEALS["automated"]),
        restores("db", HEALS["automated"]),
    )


ROOT = {"argocd.argoproj.io/instance": "root"}
TOP = {"argocd.argoproj.io/instance": "top"}
DENIED = ApiForbidden("no", "", 403)
DISABLED = {"syncPolicy": {"automated": {"enabled": False}}}
LEAVES_POLICY = {"group": "*", "kind": "Application", "jsonPointers": ["/spec/syncPolicy"]}


def listed(spec, status=None, **meta):
    return {"items": [{**resource(spec, **meta), "status": status}]}


def applied(spec):
    return {"kubectl.kubernetes.io/last-applied-configuration": json.dumps({"spec": spec})}


def with_child(status):
    return {"resources": [{"kind": "Application", "namespace": "argocd", "name": "db", "status": status}]}


ACTIVE = listed({"syncPolicy": HEALS})


@pytest.mark.parametrize(
    ("child", "annotations", "parents", "expected"),
    [
        ({}, {}, [ACTIVE], ALL),
        ({}, {}, [listed({"syncPolicy": {"automated": {}}})], ALL),
        ({}, {}, [listed({})], Drift.NONE),
        ({}, {}, [listed({}, labels={"argocd.argoproj.io/instance": "top"}), ACTIVE], ALL),
        ({}, {}, [listed({}, labels=ARGO)], Drift.NONE),
        ({}, applied({"syncPolicy": HEALS}), [ACTIVE], ALL),
        ({}, applied({}), [ACTIVE], Drift.NONE),
        (DISABLED, applied({"syncPolicy": HEALS}), [ACTIVE], Drift.NONE),
        (DISABLED, applied({"syncPolicy": {"automated": {"enabled": True}}}), [ACTIVE], ALL),
        ({"syncPolicy": HEALS}, {"argocd.argoproj.io/skip-reconcile": "true"}, [ACTIVE], Drift.NONE),
        ({}, {}, [listed({"syncPolicy": HEALS}, with_child("OutOfSync"))], ALL),
        ({}, {}, [listed({"syncPolicy": HEALS}, with_child("Synced"))], Drift.NONE),
        (
            {},
            {},
            [listed({"syncPolicy": HEALS, "ignoreDifferences": [LEAVES_POLICY]}, with_child("Synced"))],
            ALL,
        ),
        ({}, {}, [listed({"syncPolicy": RESPECTS, "ignoreDifferences": [LEAVES_POLICY]})], Drift.NONE),
    ],
)
def test_paused_application_reverts_if_a_parent_resumes_it(child, annotations, parents, expected):
    manager = manager_of(ARGO, listed(child, labels=ROOT, annotations=annotations), *parents)
    assert manager.reverts == expected
    assert bool(manager.pause) == (expected == ALL)


def test_unreadable_parent_makes_only_a_paused_child_unknown():
    assert manager_of(ARGO, listed({"syncPolicy": HEALS}, labels=ROOT), *[DENIED] * 5).reverts == ALL
    assert "root may resume it" in manager_of(ARGO, listed({}, labels=ROOT), *[DENIED] * 5).reverts.reason


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        ({}, ALL),
        ({"template": {"spec": {}}}, Drift.NONE),
        ({"syncPolicy": {"applicationsSync": "create-only"}}, Drift.NONE),
        ({"ignoreApplicationDifferences": [{"jqPathExpressions": [".spec.syncPolicy"]}]}, Drift.NONE),
        ({"ignoreApplicationDifferences": [{"name": "web", "jsonPointers": ["/spec/syncPolicy"]}]}, ALL),
    ],
)
def test_application_set_resumes_its_application(spec, expected):
    child = listed({}, ownerReferences=[{"kind": "ApplicationSet", "name": "all"}])
    parent = resource({"template": {"spec": {"syncPolicy": HEALS}}, **spec})
    assert manager_of(ARGO, child, parent).reverts == expected


@pytest.mark.parametrize(
    ("spec", "writer", "parent", "expected", "to_pause"),
    [
        ({"suspend": True}, "flux", {}, Drift.NONE, []),
        ({"suspend": True}, "kubectl-patch", {}, ALL, ["root`"]),
        ({"suspend": True}, "kubectl-patch", {"suspend": True}, Drift.NONE, []),
        ({"suspend": False}, "kustomize-controller", {}, ALL, ["root`", "db`"]),
        ({}, "kustomize-controller", {}, ALL, ["db`"]),
    ],
)
def test_flux_parent_counts_only_if_it_resets_suspend(spec, writer, parent, expected, to_pause):
    fields = [{"manager": writer, "fieldsV1": {"f:spec": {f"f:{name}": {} for name in spec}}}]
    child = resource(spec, labels={"kustomize.toolkit.fluxcd.io/name": "root"}, managedFields=fields)
    group = {"preferredVersion": {"version": "v1"}}

    manager = manager_of(KUSTOMIZE, group, child, group, resource(parent))
    assert manager.reverts == expected
    assert [step.split()[-1] for step in manager.pause] == to_pause


CHART = {"syncPolicy": HEALS, "source": {"chart": "etcd"}}
RESUME_CHART = restores("db", HEALS["automated"])


def test_parent_that_needs_no_pause_only_syncs():
    parent = listed({"syncPolicy": RESPECTS, "ignoreDifferences": [LEAVES_POLICY]}, labels=TOP)
    manager = manager_of(ARGO, listed(CHART, labels=ROOT), parent, ACTIVE)
    assert manager.pause == ("`argocd app set db --sync-policy none`",)
    assert manager.resume == ("`argocd app sync top`", "`argocd app sync root`", RESUME_CHART)


def test_application_in_the_middle_is_refreshed_before_the_top_resumes_it():
    parent = listed({"syncPolicy": HEALS, "source": {"repoURL": "git", "path": "apps"}}, labels=TOP)
    manager = manager_of(ARGO, listed(CHART, labels=ROOT), parent, ACTIVE)
    assert [" ".join(step.strip("`").split()[2:4]) for step in manager.resume] == [
        "get root", "sync top", "patch top", "sync root", "patch root", "patch db",
    ]  # fmt: skip
    assert manager.source == "its Helm values in git apps"


@pytest.mark.parametrize("parents", [[listed({})], [DENIED] * 5], ids=["paused", "unreadable"])
def test_parent_without_a_known_policy_still_syncs_first(parents):
    steps = manager_of(ARGO, listed(CHART, labels=ROOT), *parents).resume
    assert (steps[0], steps[-1]) == ("`argocd app sync root`", RESUME_CHART)


def test_application_set_passes_the_values_on_before_it_resumes_its_application():
    child = listed(CHART, ownerReferences=[{"kind": "ApplicationSet", "name": "all"}])
    parent = resource({"template": {"spec": CHART}}, labels=ROOT)
    sync, wait, restore, resume = manager_of(ARGO, child, parent, ACTIVE).resume
    assert (sync, resume) == ("`argocd app sync root`", RESUME_CHART)
    assert wait.startswith("wait until ApplicationSet all") and "ignoreApplicationDifferences" in restore


GROUP = {"preferredVersion": {"version": "v1"}}
DETECTS = {"driftDetection": {"mode": "enabled"}}


def under(parent, spec):
    return GROUP, resource(spec, labels={"kustomize.toolkit.fluxcd.io/name": parent} if parent else {})


def from_git(name, **spec):
    return {"sourceRef": {"kind": "GitRepository", "name": name}, **spec}


def flux_verbs(steps):
    return [" ".join(step.strip("`").split()[3:]) for step in steps]


@pytest.mark.parametrize(
    ("release", "parent", "to_pause", "verb"),
    [
        (DETECTS, {}, ["helmrelease db"], "reconcile"),
        (DETECTS | {"suspend": True}, {}, [], "reconcile"),
        (DETECTS | {"suspend": True}, {"suspend": True}, [], "resume"),
        (DETECTS | {"suspend": False}, {}, ["kustomization apps", "helmrelease db"], "resume"),
        ({"suspend": False}, {}, ["helmrelease db"], "reconcile"),
    ],
)
def test_kustomization_applies_the_commit_before_its_release_resumes(release, parent, to_pause, verb):
    manager = manager_of(HELM, *under("apps", release), *under("", from_git("fleet", **parent)))
    assert flux_verbs(manager.pause) == [f"suspend {name}" for name in to_pause]
    assert flux_verbs(manager.resume) == [
        "reconcile source git fleet", f"{verb} kustomization apps", "resume helmrelease db",
    ]  # fmt: skip
    assert manager.source == "its spec.values in GitRepository fleet"


def test_unreadable_kustomization_is_fetched_and_resumed_before_its_release():
    fetch, *resumes = manager_of(HELM, *under("apps", DETECTS), DENIED).resume
    assert "source of Flux Kustomization apps" in fetch
    assert flux_verbs(resumes) == ["resume kustomization apps", "resume helmrelease db"]


def test_release_without_a_parent_is_only_resumed():
    manager = manager_of(HELM, *under("", DETECTS))
    assert (flux_verbs(manager.resume), manager.source) == (["resume helmrelease db"], "its spec.values")


def test_chain_is_reconciled_from_the_top_and_fetches_a_shared_source_once():
    chain = (*under("apps", DETECTS), *under("top", from_git("fleet", suspend=False)))
    manager = manager_of(HELM, *chain, *under("", from_git("fleet")))
    assert flux_verbs(manager.pause) == ["suspend helmrelease db"]
    assert flux_verbs(manager.resume) == [
        "reconcile source git fleet", "reconcile kustomization top", "reconcile kustomization apps",
        "resume helmrelease db",
    ]  # fmt: skip


@pytest.mark.parametrize(
    ("spec", "parent", "position"),
    [({"suspend": False}, {}, 0), ({"suspend": True}, {"suspend": True}, 0), ({}, {}, 2)],
)
def test_child_fetches_its_source_before_its_parent_only_if_that_may_resume_it(spec, parent, position):
    manager = manager_of(
        KUSTOMIZE, *under("apps", from_git("own", **spec)), *under("", from_git("fleet", **parent))
    )
    assert flux_verbs(manager.resume).index("reconcile source git own") == position


def test_release_fetches_a_chart_from_git():
    manager = manager_of(HELM, *under("", {"chart": {"spec": from_git("charts")}}))
    assert flux_verbs(manager.resume) == ["reconcile source git charts", "resume helmrelease db"]


def controlled_by(group, *, controller=True):
    return [{"apiVersion": f"{group}/v1alpha1", "kind": "Etcd", "name": "db", "controller": controller}]


KINDS = {"resources": [{"kind": "Etcd", "name": "etcds", "namespaced": True}]}
DRUID_PAUSE = {"druid.gardener.cloud/suspend-etcd-spec-reconcile": ""}


@pytest.mark.parametrize(
    ("group", "responses", "expected", "pause"),
    [
        ("operator.etcd.io", [listed({"replicas": 1})], ALL, "scale deployment db --replicas=0"),
        ("operator.etcd.io", [listed({"replicas": 0})], Drift.NONE, ""),
        ("operator.etcd.io", [listed({"replicas": 0}, labels=ROOT), ACTIVE], ALL, "argocd app set root"),
        ("operator.etcd.io", [{"items": []}], ALL, "--waive owner-paused"),
        ("druid.gardener.cloud", [KINDS, resource({})], ALL, "annotate etcd db"),
        ("druid.gardener.cloud", [KINDS, resource({}, annotations=DRUID_PAUSE)], Drift.NONE, ""),
        ("example.org", [KINDS, resource({"paused": False})], ALL, "stop its operator"),
        ("example.org", [KINDS, resource({"paused": True})], Drift.NONE, ""),
        ("../..", [], Unknown("it is not a custom resource"), ""),
    ],
)
def test_operator_reverts_until_it_is_seen_to_be_paused(group, responses, expected, pause):
    manager = manager_of({}, *responses, ownerReferences=controlled_by(group))
    assert manager.reverts == expected
    assert pause in " ".join(manager.pause)


def test_unreadable_operator_and_plain_reference_are_no_proof_of_a_revert():
    assert isinstance(manager_of({}, DENIED, ownerReferences=controlled_by("example.org")).reverts, Unknown)
    assert manager_of({}, ownerReferences=controlled_by("example.org", controller=False)).advice


def with_owner(plan, provider, state):
    request = with_reader(Request(state, provider))
    return reviewed(with_owner_warnings(plan, provider, state), request, check_owner_paused)


def planned(open_provider, action, node="", meta=None, **options):
    api = Objects(Shape())
    api.objects[SET]["metadata"].update(meta or {"labels": ARGO})
    api.objects["/apis/argoproj.io/v1alpha1/applications/db"] = resource({"syncPolicy": HEALS})
    provider = open_provider(api)
    state = seen(provider, api.shape)
    request = Request(state, provider, state.row_of_node(node), values(BY_ID[action], options), "p")
    return with_owner(BY_ID[action].plan(request), provider, state), provider, state


def is_guarded(plan):
    return any(refusal.check == "owner-paused" for refusal in plan.refusals)


@pytest.mark.parametrize(
    ("action", "options", "needs_override"),
    [
        ("scale", {"voters": 5}, True),
        ("scale", {"voters": 1}, True),
        ("replace-member", {"node": "etcd-1"}, True),
        ("stop-node", {"node": "etcd-1"}, False),
        ("restart-node", {"node": "etcd-1"}, False),
    ],
)
@pytest.mark.parametrize(
    ("name", "meta"),
    [("Argo CD application db", None), ("Etcd db", {"ownerReferences": controlled_by("operator.etcd.io")})],
)
def test_owner_is_named_and_only_harm_is_guarded(offline, action, options, needs_override, name, meta):  # noqa: F811
    plan, _, _ = planned(offline, action, meta=meta, **options)
    assert is_guarded(plan) == needs_override
    assert any(name in remark.text for remark in summary(plan, ()) if not remark.is_detail)


@pytest.mark.parametrize(
    ("action", "options", "needs_override"),
    [
        ("scale", {"voters": 5}, True),
        ("replace-member", {"node": "etcd-1"}, True),
        ("stop-all", {}, False),
        ("restart-node", {"node": "etcd-1"}, False),
    ],
)
def test_owner_that_cannot_be_read_counts_as_active(offline, action, options, needs_override):  # noqa: F811
    elsewhere = {"labels": {"argocd.argoproj.io/instance": "hub_db"}}
    plan, provider, _ = planned(offline, action, meta=elsewhere, **options)
    (manager,) = provider.orchestration.owner.managers(with_policy=True)
    assert isinstance(manager.reverts, Unknown)
    assert is_guarded(plan) == needs_override


ETCD_CLUSTER = {
    "ownerReferences": [
        {"apiVersion": "operator.etcd.io/v1alpha1", "kind": "EtcdCluster", "name": "db", "controller": True}
    ]
}
PATCH = "kubectl --context x -n shop patch etcdcluster db --type=merge -p"


def texts(notes):
    return " | ".join(note.text for note in notes)


STOPS = pytest.mark.parametrize(("action", "node"), [("stop-all", ""), ("stop-node", "etcd-2")])


@STOPS
def test_stop_under_argo_cd_is_not_refused(offline, action, node):  # noqa: F811
    plan, _, _ = planned(offline, action, node)
    assert not is_guarded(plan)


@STOPS
def test_lower_replicas_are_refused_until_etcd_operator_is_stopped(offline, action, node):  # noqa: F811
    plan, provider, state = planned(offline, action, node, ETCD_CLUSTER)
    assert is_guarded(plan)

    stopped = resource({"replicas": 0}, name="manager", namespace="operators")
    provider.api().objects["/apis/apps/v1/deployments/manager"] = stopped
    plan = with_owner(plan, provider, state)
    assert not is_guarded(plan)
    assert "resume it only when all pods run again" in texts(plan.notes)


@STOPS
@pytest.mark.parametrize("is_suspended", [False, True])
def test_lower_replicas_are_refused_until_flux_is_suspended(offline, action, node, is_suspended):  # noqa: F811
    plan, provider, state = planned(offline, action, node, {"labels": KUSTOMIZE})
    group = "/apis/kustomize.toolkit.fluxcd.io"
    provider.api().objects |= {
        group: {"preferredVersion": {"version": "v1"}},
        f"{group}/v1/namespaces/shop/kustomizations/db": resource({"suspend": is_suspended}),
    }
    assert is_guarded(with_owner(plan, provider, state)) != is_suspended


def test_stop_in_place_needs_no_pause(offline):  # noqa: F811
    plan, _, _ = planned(offline, "stop-node", "etcd-1", ETCD_CLUSTER)
    assert [note.text for note in plan.notes if note.topic is Topic.OWNER] == [
        "EtcdCluster db manages this StatefulSet"
    ]


def test_change_is_printed_in_the_fields_of_an_etcd_cluster(offline):  # noqa: F811
    plan, provider, _ = planned(offline, "scale", meta=ETCD_CLUSTER, voters=5)
    assert f"""`{PATCH} '{{"spec":{{"size":5}}}}'`""" in texts(plan.notes)

    provider.api().objects[SET]["spec"]["replicas"] = 5
    tasks = texts(provider.orchestration.owner.tasks_to_keep())
    assert f"""`{PATCH} '{{"spec":{{"size":5,"version":"v{BUILT["3.5"]}"}}}}'`""" in tasks
    assert "replicas" not in tasks


def test_operator_is_not_asked_to_grow_onto_an_old_pvc(offline):  # noqa: F811
    _, provider, _ = planned(offline, "scale", meta=ETCD_CLUSTER, voters=5)
    pvc = {"metadata": {"name": "data-etcd-3", "uid": "old"}, "status": {"phase": "Bound"}}
    provider.api().objects["/api/v1/namespaces/shop/persistentvolumeclaims/data-etcd-3"] = pvc
    provider.refresh_all()
    assert PATCH not in texts(provider.orchestration.owner.revert_warnings(["etcd-3"], [], ""))


@pytest.mark.parametrize(
    ("reference", "fetch"),
    [
        ({"kind": "GitRepository", "name": "app"}, ["`flux -n shop reconcile source git app`"]),
        (
            {"kind": "OCIRepository", "name": "app", "namespace": "sources"},
            ["`flux -n sources reconcile source oci app`"],
        ),
        ({"kind": "ExternalArtifact", "name": "app"}, []),
    ],
)
def test_flux_fetches_the_commit_before_it_resumes(reference, fetch):
    kustomization = resource({"suspend": True, "sourceRef": reference})
    manager = manager_of(KUSTOMIZE, {"preferredVersion": {"version": "v1"}}, kustomization)
    assert manager.resume == (*fetch, "`flux -n shop resume kustomization db`")


def test_template_patch_keeps_the_order_of_the_variables(offline):  # noqa: F811
    api = Objects(Shape())
    variables = [{"name": name, "value": "x"} for name in ("B", "A")]
    api.objects[SET]["spec"]["template"]["spec"]["containers"][0]["env"] += variables

    request = offline(api).template_patch({"env": variables[::-1]})
    assert request.body["spec"]["template"]["spec"]["containers"][0]["env"] == variables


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
