"""A bootstrap that is refused or never becomes healthy reports the reason and applies nothing partially."""

import shlex
import threading
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
import yaml

from etcdtui.model.bootstrap.plan import PodAntiAffinity, Tls
from etcdtui.ops.engine.plan import Outcome
from etcdtui.ops.engine.running.progress import Progress, StepPhase
from etcdtui.providers.kube.bootstrap.manifests import Manifests
from tests.labs.kube.scenes import objects, plan_for, session_on
from tests.labs.kube.support import as_somebody, cli_on, documented_rules, hurried, prepared
from tests.support.consoles import bring_up
from tests.support.kube import Kube, Place, namespace

pytestmark = [pytest.mark.kube, pytest.mark.timeout(400)]


def quota(place: Place, **hard: str) -> dict[str, Any]:
    return {
        "apiVersion": "v1",
        "kind": "ResourceQuota",
        "metadata": {"name": "small"},
        "spec": {"hard": hard},
    }


def small_limit() -> dict[str, Any]:
    """Return a LimitRange that is below the memory that the containers request."""
    limit = {"type": "Container", "max": {"memory": "8Mi"}}
    return {
        "apiVersion": "v1",
        "kind": "LimitRange",
        "metadata": {"name": "few"},
        "spec": {"limits": [limit]},
    }


CASES: dict[str, tuple[dict[str, Any], str, tuple[str, ...]]] = {
    "image": (
        {"image": "localhost/no-such-etcd:v3.6.1"},
        "",
        (": image pull failed: ", "localhost/no-such-etcd:v3.6.1"),
    ),
    "claim": (
        {"storage_class": "no-such-class"},
        "",
        ("etcd-0, etcd-1, etcd-2: PVC data-etcd-0 is not bound: ", '"no-such-class" not found'),
    ),
    "resources": (
        {"memory": "900Gi"},
        "",
        (
            "etcd-0, etcd-1, etcd-2: Pending and cannot be scheduled: ",
            "0/1 nodes are available: 1 Insufficient memory",
        ),
    ),
    "spread": (
        {"pod_anti_affinity": PodAntiAffinity.REQUIRED},
        "",
        ("Pending and cannot be scheduled: 0/1 nodes are available", "anti-affinity"),
    ),
    "quota": ({}, "quota", ("no pod: ", "exceeded quota: small", "used: pods=2, limited: pods=2")),
    "admission": (
        {"memory_limit": "64Mi"},
        "limit",
        (': no pod: pods "etcd-0" is forbidden: ', "maximum memory usage per Container is 8Mi"),
    ),
}
"""For each case: the plan changes, the object to create first, and the expected message fragments."""


@pytest.mark.long
@pytest.mark.usefixtures("in_the_lab")
def test_unhealthy_bootstrap_reports_the_reason(kube: Kube, tmp_path: Path) -> None:
    """The cases run in parallel in separate namespaces, because most of their time is spent waiting."""
    with ThreadPoolExecutor(len(CASES)) as pool:
        failures = pool.map(lambda case: failure_of(kube, tmp_path / case, case), CASES)
        results = dict(zip(CASES, failures, strict=True))
    wrong = {
        case: results[case]
        for case, (_, _, words) in CASES.items()
        if not all(w in results[case] for w in words)
    }
    assert not wrong, "\n".join(wrong.values())
    for text in results.values():
        print(text)
    assert all("\n" not in text and len(text) < 900 for text in results.values())


def failure_of(kube: Kube, root: Path, case: str) -> str:
    """Run a case until its reason appears in the progress, then return the final failure message."""
    changes, before, words = CASES[case]
    notified = threading.Event()

    def watch(report: Progress) -> None:
        if report.phase is StepPhase.VERIFY and all(word in report.text for word in words):
            notified.set()

    root.mkdir()
    with namespace(kube) as place:
        made = {"quota": quota(place, pods="2"), "limit": small_limit()}
        if before:
            place.apply([made[before]])
        if before == "quota":
            place.wait_quota("small")
        every = {"verbs": ["*"], "resources": ["*"], "apiGroups": ["", "apps", "policy"]}
        file = as_somebody(place, root / "kubeconfig", [every])
        somebody = replace(place, kube=replace(kube, kubeconfig=str(file)))
        boot = replace(plan_for(place, Tls.NONE), **changes)
        with session_on(somebody, root, boot, case) as session:
            first = session.execute(prepared(session, "bootstrap"), progress=watch, cancel=notified)
            assert notified.is_set(), (case, first.message)
            result = session.execute(hurried(prepared(session, "bootstrap")))
        assert result.outcome is Outcome.FAILED, (case, result.message)
        return result.message


@pytest.mark.long
@pytest.mark.usefixtures("in_the_lab")
def test_root_owned_volume_error_suggests_run_as_user(place: Place, tmp_path: Path) -> None:
    """With that setting in the profile, the same bootstrap then succeeds."""
    notified = threading.Event()

    def watch(report: Progress) -> None:
        if report.phase is StepPhase.VERIFY and "permission denied" in report.text:
            notified.set()

    boot = plan_for(place, Tls.NONE)
    with session_on(place, tmp_path, replace(boot, run_as_user=1000)) as session:
        result = session.execute(prepared(session, "bootstrap"), progress=watch, cancel=notified)
    assert "as user 1000: set `run_as_user: 0` where volumes belong to root" in result.message, result.message
    with session_on(place, tmp_path, replace(boot, run_as_user=0)) as session:
        result = bring_up(session)
    assert result.outcome is Outcome.DONE, result.message


@pytest.mark.long
def test_conflicts_and_missing_permissions_apply_nothing(place: Place, tmp_path: Path) -> None:
    """A conflict with another manager's Service names the field and its manager, and the
    suggested fix works.
    """
    boot = plan_for(place, Tls.NONE)
    ours = Manifests(boot, "etcd", place.name).labels
    service: dict[str, Any] = {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": "etcd-client"},
        "spec": {
            "selector": {"app": "other"},
            "ports": [{"name": "client", "port": 2379, "protocol": "TCP", "targetPort": 2379}],
        },
    }
    place.run("apply", "--server-side", "--field-manager=argocd", "-f", "-", stdin=yaml.safe_dump(service))
    before = objects(place)
    # Their selector label would remain next to ours, so the Service would match none of our pods.
    with session_on(place, tmp_path, boot) as session:
        result = bring_up(session)
    assert result.outcome is Outcome.FAILED and objects(place) == before
    assert (
        "Service etcd-client: it belongs to another application and selects pods with app=other"
        in result.message
    )
    service["spec"] = {**service["spec"], "selector": ours}
    place.run("apply", "--server-side", "--field-manager=argocd", "-f", "-", stdin=yaml.safe_dump(service))
    before = objects(place)
    with session_on(place, tmp_path, boot) as session:
        result = bring_up(session)
    assert result.outcome is Outcome.FAILED and result.steps_done == 0
    print(result.message)
    message = "nothing was applied: Service etcd-client: "
    field = '.spec.ports[port=2379,protocol="TCP"].targetPort'
    assert f"{message}this would change {field}, managed by argocd (set the same" in result.message
    assert objects(place) == before
    # Run the commands from the hint exactly as printed.
    etcdtui, kubectl = (
        shlex.split(text) for text in result.message.partition("take it over: ")[2].split("|")
    )
    one = cli_on(place, tmp_path, boot)(*etcdtui[1:])
    place.run(*" ".join(kubectl[1:]).rstrip(")").split(), stdin=one.stdout)
    with session_on(place, tmp_path, boot) as session:
        session.fresh(5)
        assert "nothing was applied" not in session.provider.plan_step("check").run().text  # type: ignore[attr-defined]
    # A missing permission is also detected before anything is written.
    reading, acting = documented_rules()
    few = {"verbs": ["get", "create", "patch"], "resources": ["services", "configmaps"], "apiGroups": [""]}
    file = as_somebody(place, tmp_path / "kubeconfig", [*reading, *acting, few])
    place.run("delete", "service", "etcd-client")
    somebody = replace(place, kube=replace(place.kube, kubeconfig=str(file)))
    with session_on(somebody, tmp_path, boot) as session:
        result = bring_up(session)
    print(result.message)
    assert result.outcome is Outcome.FAILED and objects(place) == []
    assert "PodDisruptionBudget etcd: not permitted" in result.message
