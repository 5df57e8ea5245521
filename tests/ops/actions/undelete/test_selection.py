"""The selection of keys that undelete restores or skips, and their description in the review."""

import pytest

from etcdtui.ops.shared.keys.names import matches
from etcdtui.ops.shared.keys.objects import describe
from tests.ops.actions.undelete.objects import ACCOUNT, JOB, POD, SECRET, SET, SHOP, WEB
from tests.ops.actions.undelete.store import Planned, Store, claim, stored, volume

CLAIM, VOLUME = "/registry/persistentvolumeclaims/shop/data", "/registry/persistentvolumes/pv"
WIDGET = "/registry/example.com/widgets/shop/one"
DEFINITIONS = "/registry/apiextensions.k8s.io/customresourcedefinitions"
DEFINITION = f"{DEFINITIONS}/widgets.example.com"
DEPLOYMENT = ("apps/v1", "Deployment", "web", "d")
EVERYTHING = {
    DEFINITION: stored(),
    SHOP: stored("Namespace", "n"),
    WIDGET: stored(),
    WEB: stored("Deployment", "d"),
    SET: stored("ReplicaSet", "r", DEPLOYMENT),
    POD: stored("Pod", "p", ("apps/v1", "ReplicaSet", "web", "r")),
}


def lost(keys, kept=None):
    """Return a store in which these keys were deleted in one revision. The namespace shop exists."""
    store = Store({SHOP: stored("Namespace", "n"), **(kept or {}), **keys})
    store.delete(*keys)
    return store


def encrypted(text):
    return b"k8s:enc:aescbc:v1:key:" + text.encode()


def test_dependencies_come_first_even_from_outside_of_the_prefix():
    store = lost(EVERYTHING)
    planned = Planned(store)
    assert planned.keys == [DEFINITION, SHOP, WIDGET, WEB, SET]
    assert planned.selection.short_lived == 1
    assert Planned(store, "/registry/pods/").keys == [SHOP, WEB, SET, POD]
    assert Planned(store, "/registry/example.com/").keys == [DEFINITION, SHOP, WIDGET]


@pytest.mark.parametrize(
    ("key", "value", "prefix", "reason"),
    [
        (SHOP, stored(terminating=True), WEB, "namespaces shop is still being deleted"),
        (DEFINITION, stored(terminating=True), WIDGET, "widgets.example.com is still being deleted"),
        (WEB, stored(uid="new"), SET, "deployments shop/web was recreated with another UID"),
    ],
)
def test_object_that_kubernetes_would_delete_again_is_left_out(key, value, prefix, reason):
    store = lost(EVERYTHING)
    store.put(key, value)
    planned = Planned(store, prefix)
    assert planned.keys == []
    assert reason in planned.warnings


def test_stuck_namespace_names_its_blockers():
    store = lost({SECRET: stored()}, {WIDGET: stored(metadata={"finalizers": ["example.com/hold"]})})
    condition = {"type": "NamespaceDeletionDiscoveryFailure", "status": "True", "message": "metrics is down"}
    store.put(SHOP, stored(terminating=True, status={"conditions": [condition]}))
    blockers = "blocked by: example.com/widgets shop/one (finalizer example.com/hold), metrics is down"
    assert blockers in Planned(store).warnings


def test_terminating_object_comes_back_as_it_was_before():
    store = Store({SHOP: stored(), WEB: stored(uid="old")})
    store.put(WEB, stored(uid="old", terminating=True))
    store.delete(WEB)
    assert Planned(store).chosen[WEB].value == stored(uid="old")
    assert "no earlier version is kept" in Planned(lost({WEB: stored(terminating=True)})).warnings


def test_missing_owner():
    assert "their owner Deployment web is gone" in Planned(lost({SET: EVERYTHING[SET]})).warnings
    aggregated = ("metrics.example.com/v1", "Probe", "a", "x")
    planned = Planned(lost({CLAIM: claim("c1", aggregated), VOLUME: volume()}))
    assert planned.keys == [CLAIM]
    assert "owner was not found, so Kubernetes may delete them again" in planned.warnings


@pytest.mark.parametrize(("kind", "plural"), [("Service", "services"), ("Redis", "redis")])
def test_owner_is_found_by_its_api_group(kind, plural):
    owner_key = f"/registry/serving.knative.dev/{plural}/shop/web"
    kept = {
        "/registry/services/specs/shop/web": stored("Service", "core"),
        f"{DEFINITIONS}/{plural}.serving.knative.dev": stored(spec={"names": {"kind": kind}}),
    }
    dependent = stored("Deployment", "d", ("serving.knative.dev/v1", kind, "web", "k"))
    store = lost({owner_key: stored(kind, "k"), WEB: dependent}, kept)
    assert Planned(store, WEB).keys == [owner_key, WEB]


def delete_namespace(store, keys, root="/registry/", terminating=None):
    """Delete keys as the namespace controller does, and return the revision at which that began."""
    namespace = f"{root}namespaces/shop"
    began = store.put(namespace, terminating or stored("Namespace", "n", terminating=True))
    for key in keys:
        store.delete(key)
    store.put(namespace, terminating or stored("Namespace", "n", terminating=True))
    store.delete(namespace)
    return began


@pytest.mark.parametrize("source", ["history", "snapshot"])
def test_in_namespace_restores_only_the_deletion_of_the_namespace(source):
    owned, namesake = "/registry/clusterroles/shop-reader", "/registry/rolebindings/other/shop"
    store = Store({
        SHOP: stored("Namespace", "n"), "/registry/namespaces/other": stored(), namesake: stored(),
        JOB: stored("Job"), SECRET: stored(), CLAIM: claim(), VOLUME: volume(policy="Retain"),
        owned: stored("ClusterRole", "r", ("v1", "Namespace", "shop", "n")),
    })  # fmt: skip
    source = getattr(store, source)()
    cancelled = store.delete(JOB)
    began = delete_namespace(store, [SECRET, namesake, CLAIM, VOLUME])
    store.delete(owned)
    planned = Planned(store, source=source, namespaces=("shop",))
    assert set(planned.keys) == {SHOP, SECRET, CLAIM, VOLUME, owned}
    assert f"namespace shop began at revision {began}" in planned.warnings
    assert f"jobs shop/migrate (revision {cancelled})" in planned.warnings
    assert JOB in Planned(store, source=source, namespaces=("shop",), since=cancelled).keys


def test_second_deletion_of_a_namespace_does_not_exclude_the_objects_of_the_first():
    store = Store({SHOP: stored("Namespace", "first"), SECRET: stored()})
    snapshot = store.snapshot()
    store.delete(SHOP, SECRET)
    store.put(SHOP, stored("Namespace", "second"))
    store.delete(SHOP)
    planned = Planned(store, source=snapshot, namespaces=("shop",))
    assert planned.keys == [SHOP, SECRET]
    assert "objects deleted earlier come back too: shop" in planned.warnings


def test_separate_deletions_are_separate_groups():
    store = Store({SHOP: stored("Namespace", "n"), JOB: stored("Job"), SECRET: stored(), WEB: stored()})
    cancelled = store.delete(JOB)
    began = delete_namespace(store, [SECRET, WEB])
    lines = [note.text for note in Planned(store).review.deletions(with_keys=False)]
    assert lines[0].startswith("2 separate deletions")
    assert lines[1].startswith(f"revisions {began}-{store.revision} (2026-12-2")
    assert "with namespaces shop: 3 keys" in lines[1]
    assert lines[2] == f"revision {cancelled}: 1 key (jobs: 1)"
    assert set(Planned(store, since=began).keys) == {SHOP, SECRET, WEB}
    store.put(SHOP, stored("Namespace", "n"))
    assert Planned(store, until=cancelled).keys == [JOB]


def test_many_single_deletions_do_not_hide_a_large_one():
    store = Store({f"/app/{kind}/{number}": b"" for kind in "ab" for number in range(100)})
    large = store.delete(*(f"/app/a/{number}" for number in range(100)))
    for number in range(100):
        store.delete(f"/app/b/{number}")
    lines = [note.text for note in Planned(store).review.deletions(with_keys=False)]
    assert len(lines) == 13
    assert lines[-1] == f"revision {large}: 100 keys"


def test_leases():
    store = Store()
    store.put("/pg/leader", b"pg1", lease=1)
    store.put("/pg/member", b"pg2", lease=2)
    store.delete("/pg/leader", "/pg/member")
    store.live_leases.add(2)
    planned = Planned(store)
    assert {key: chosen.lease for key, chosen in planned.chosen.items()} == {"/pg/member": 2}
    assert "lease has expired (--leased restores them without a lease): /pg/leader" in planned.warnings
    planned = Planned(store, leased=True)
    assert planned.chosen["/pg/leader"].lease == 0
    assert "never expire: /pg/leader" in planned.warnings


def test_every_risk_is_named():
    def service(**spec):
        return stored("Service", spec=spec)

    binding = stored(roleRef={"name": "admin"}, subjects=[{"kind": "User", "name": "eve"}])
    store = lost(
        {
            **{f"/registry/jobs/shop/job-{number}": stored("Job") for number in range(60)},
            "/registry/jobs/shop/done": stored(
                status={"conditions": [{"type": "Complete", "status": "True"}]}
            ),
            "/registry/rolebindings/shop/admin": binding,
            POD: stored("Pod", spec={"restartPolicy": "Never", "nodeName": "n1"}),
            "/registry/services/specs/shop/ip": service(clusterIP="10.0.0.7"),
            "/registry/services/specs/shop/port": service(clusterIP="10.0.0.8", ports=[{"nodePort": 30080}]),
            "/registry/services/specs/shop/headless": service(clusterIP="None"),
            CLAIM: claim(),
            SECRET: stored(uid="old"),
        },
        {
            "/registry/services/specs/other/a": service(clusterIPs=["10.0.0.7"], ports=[{"nodePort": 30080}]),
            "/registry/services/specs/other/b": service(clusterIP="None"),
        },
    )
    store.put(SECRET, stored(uid="new"))
    planned = Planned(store)
    for text in (
        "shop/job-59", "shop/job-9", "rolebindings shop/admin (role admin for User eve)",
        "persistentvolumeclaims shop/data (persistentvolumes pv is missing)",
        "services shop/ip (ClusterIP 10.0.0.7 belongs to services other/a)", "node port 30080",
        "(--changed replaces them): secrets shop/db", "pods shop/web (fails instead",
    ):  # fmt: skip
        assert text in planned.warnings
    assert "shop/done" not in planned.warnings
    assert [key for key in planned.keys if "services" in key] == ["/registry/services/specs/shop/headless"]
    assert Planned(store, SECRET, changed=True).chosen[SECRET].value == stored(uid="old")


def test_recreated_owner_of_a_claim_is_not_replaced():
    store = lost({WEB: stored(uid="old")})
    store.put(WEB, stored(uid="d"))
    store.put(CLAIM, claim("c1", DEPLOYMENT))
    planned = Planned(store, changed=True)
    assert planned.keys == []
    assert "owns claims" in planned.warnings


def test_default_service_account_shares_the_transaction_of_its_namespace():
    others = {f"/registry/configmaps/shop/{number}": stored() for number in range(150)}
    store = lost({SHOP: stored(), ACCOUNT: stored(), **others})
    assert Planned(store, "/registry/configmaps/").keys[:2] == [SHOP, ACCOUNT]


def test_objects_that_kubernetes_does_not_recreate_are_restored():
    managed = {"labels": {"endpointslice.kubernetes.io/managed-by": "endpointslice-controller.k8s.io"}}
    manual = {
        "/registry/pods/shop/bare": stored("Pod"),
        "/registry/endpointslices/shop/manual": stored(),
        "/registry/services/specs/shop/external": stored(spec={}),
        "/registry/services/endpoints/shop/external": stored(),
        "/registry/services/specs/shop/web": stored(spec={"selector": {"app": "web"}}),
    }
    automatic = {
        POD: EVERYTHING[POD],
        "/registry/endpointslices/shop/web": stored(metadata=managed),
        "/registry/services/endpoints/shop/web": stored(),
    }
    assert set(Planned(lost(manual | automatic)).keys) == set(manual)


@pytest.mark.parametrize("root", ["/prod/", "/registry/tenant/", "/a/b.example/c/"])
def test_another_etcd_prefix_is_detected(root):
    keys = {key.replace("/registry/", root): value for key, value in EVERYTHING.items()}
    store = Store(keys)
    delete_namespace(store, [key for key in keys if "/shop/" in key], root)
    planned = Planned(store, namespaces=("shop",))
    assert planned.keys == [key.replace("/registry/", root) for key in (SHOP, WIDGET, WEB, SET)]
    assert planned.chosen[f"{root}namespaces/shop"].value == EVERYTHING[SHOP]


def test_unknown_layout():
    planned = Planned(lost({"/app/manifests/web": stored(), "/elsewhere/secrets/a/b": encrypted("1")}))
    assert len(planned.keys) == 2
    assert planned.warnings.endswith("the --etcd-prefix was not detected: /elsewhere/secrets/a/b")


@pytest.mark.parametrize("is_namespace_encrypted", [False, True])
def test_encrypted_objects_come_back_as_they_were_before_the_deletion_began(is_namespace_encrypted):
    namespace = encrypted("active") if is_namespace_encrypted else stored("Namespace", "n")
    terminating = encrypted("terminating") if is_namespace_encrypted else stored(uid="n", terminating=True)
    store = Store({SHOP: namespace, ACCOUNT: stored(), WEB: stored(), SECRET: encrypted("intact")})
    store.put(SHOP, terminating)
    store.put(SECRET, encrypted("terminating"))
    store.delete(ACCOUNT, WEB)
    delete_namespace(store, [SECRET], terminating=terminating)
    planned = Planned(store, namespaces=("shop",))
    assert (planned.chosen[SHOP].value, planned.chosen[SECRET].value) == (namespace, encrypted("intact"))
    assert planned.keys.index(WEB) < planned.keys.index(SECRET), "the Deployment may be its owner"
    assert "cannot be decoded" in planned.warnings


def test_encrypted_namespace_is_recognized_as_terminating_by_its_size():
    """Kubernetes 1.34 adds the conditions after it has deleted the pods, and before everything else."""
    store = Store({SHOP: encrypted("active"), ACCOUNT: encrypted(""), SECRET: encrypted("")})
    store.put(SHOP, encrypted("terminating"))
    store.put(SHOP, encrypted("conditions" * 100))
    store.delete(ACCOUNT, SECRET)
    assert "namespaces shop is still being deleted" in Planned(store).warnings
    store.delete(SHOP)
    assert Planned(store).chosen[SHOP].value == encrypted("active")


def test_encrypted_volume_comes_back_only_with_all_claims():
    store = lost({VOLUME: encrypted("volume"), CLAIM: encrypted("claim")})
    assert Planned(store).keys == [CLAIM, VOLUME]
    assert Planned(store, VOLUME).keys == []
    store.put(CLAIM, encrypted("new claim"))
    assert "could erase their disks" in Planned(store).warnings


def test_own_keys_are_never_offered():
    store = lost({"/etcdtui/lock": b"", "/etcdtui/probe": b"", "/locks/etcd": b""})
    planned = Planned(store, lock_key=b"/locks/etcd")
    assert (planned.keys, planned.warnings) == ([], "")


@pytest.mark.parametrize(
    ("key", "pattern", "expected"),
    [
        ("/registry/configmaps/shop/web", "configmaps/shop", True),
        ("/registry/configmaps/shop/web", "shop", True),
        ("/registry/configmaps/shop/web", "w*", True),
        ("/registry/configmaps/shop/web", "/registry/configmaps/shop/*", True),
        ("/registry/configmaps/shop/web", "/registry/configmaps/shop/web", True),
        ("/registry/configmaps/shop-old/web", "shop", False),
        ("a.b", "a?b", True),
        ("a", "b", False),
    ],
)
def test_patterns(key, pattern, expected):
    assert matches(key, pattern) is expected


def test_keys_are_described_by_resource_and_name():
    assert describe(b"/registry/services/specs/shop/web") == "services shop/web"
    assert describe(DEFINITION.encode()) == "customresourcedefinitions widgets.example.com"
    assert describe(WIDGET.encode()) == "example.com/widgets shop/one"
    assert describe(b"/registry/minions/n1") == "minions n1"
    assert describe(b"/app/\x80\n") == "/app/� "


def test_bootstrap_key_of_k3s_is_a_risk():
    store = Store()
    store.put("/bootstrap/5f3a09c15f3a", b"encrypted")
    store.delete("/bootstrap/5f3a09c15f3a")
    assert "servers may not start: /bootstrap/5f3a09c15f3a" in Planned(store).warnings
