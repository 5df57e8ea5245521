"""Reaching etcd in a real Kubernetes: the displayed state matches kubectl, and tunnels are private."""

import base64
import contextlib
import json
import os
import stat
import subprocess
import sys
import threading
from pathlib import Path
from urllib.parse import quote, urlsplit

import pytest
import yaml

from etcdtui.errors import EtcdError, EtcdtuiError, ProviderError
from etcdtui.model.cluster import State
from etcdtui.model.monitoring.log_line import stamp_of
from etcdtui.providers.kube.provider import KubeProvider
from tests.cli.command import Cli
from tests.labs.kube.support import (
    as_somebody,
    console_on,
    documented_rules,
    provider_on,
    token_of,
    where,
)
from tests.support.kube import Place
from tests.support.proxy import PASSWORD, USER, proxied
from tests.support.waiting import wait_until

ALL_LOG_LINES = 5000
"""A line count large enough for the whole log of a test pod."""
LONG_POLL_INTERVAL = 600.0
"""A poll interval in seconds that is longer than any test waits."""

pytestmark = [pytest.mark.kube, pytest.mark.timeout(240)]


def test_pods_members_and_pvcs_match_kubectl(three: Place, tmp_path: Path) -> None:
    with console_on(three, tmp_path) as console:
        shot = console.ready(3)
        assert {m.id for m in shot.members} == {m["ID"] for m in three.members()}
        assert [r.name for r in shot.rows] == ["etcd-0", "etcd-1", "etcd-2"]
        assert [r.state for r in shot.rows].count(State.LEADER) == 1
        pods = three.pods()
        for row in shot.rows:
            assert row.node is not None and row.node.run.startswith(pods[row.name]["metadata"]["uid"])
            facts = dict(row.node.details)
            assert facts["PVC"] == f"data-{row.name} 1Gi"
            assert facts["Kubernetes node"] == pods[row.name]["spec"]["nodeName"]
        # The controllers update these statuses some time after the pods are ready.
        note = f"{three.name}/etcd 3/3 ready, PDB allows 1"
        console.until(lambda s: s.provider_note == note)
        report = console.session.diagnosis.check_health()
        assert [f.message for f in report.findings if f.check == "drift"] == [
            "replicas, pods, PVCs and members agree"
        ]


def test_healthy_statefulset_under_load_has_no_findings(three: Place, tmp_path: Path) -> None:
    cli = Cli(tmp_path, {"KUBECONFIG": three.kube.kubeconfig} if three.kube.kubeconfig else {})
    named = ("--context", three.kube.context, "-n", three.name)
    done, end = list[str](), threading.Event()

    def write() -> None:
        while not end.is_set():
            done.append(three.etcdctl("put", "busy", "x" * 1000))

    writer = threading.Thread(target=write, daemon=True)
    writer.start()
    try:
        output = cli("diagnose", *named, "--writes", "2s", "-o", "json")
    finally:
        end.set()
        writer.join(30)
    assert done
    assert (output.returncode, output.stderr) == (0, ""), output.stdout
    findings = [entry for entry in json.loads(output.stdout) if entry["check"] != "evidence"]
    # The walkthrough's StatefulSet has no TLS.
    expected = [("ok", "writes"), ("advice", "access")]
    assert [(entry["severity"], entry["check"]) for entry in findings] == expected


def test_port_forwards_use_private_sockets_and_clean_up(three: Place) -> None:
    with provider_on(three) as provider:
        url = provider.seeds()[0]
        endpoint = provider.dial(url)
        assert endpoint.status(5).version.startswith("3.")
        place = Path(endpoint.target.address.removeprefix("unix:"))
        assert stat.S_IMODE(place.parent.stat().st_mode) == 0o700
        assert stat.S_IMODE(place.stat().st_mode) == 0o600
        endpoint.close()
    assert not place.parent.exists()


@pytest.mark.parametrize("kind", ["http", "socks5"])
def test_all_requests_use_the_kubeconfig_proxy(
    three: Place, tmp_path: Path, kind: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    # As in kubectl, NO_PROXY only applies to proxies from the environment.
    monkeypatch.setenv("NO_PROXY", "*")
    file = tmp_path / "kubeconfig"
    config = json.loads(three.kube.run("config", "view", "--minify", "--flatten", "-o", "json"))
    with proxied(kind) as proxy:
        for login in (f"{quote(USER, '')}:{quote(PASSWORD, '')}@", "jane:wrong@"):
            config["clusters"][0]["cluster"]["proxy-url"] = f"{kind}://{login}127.0.0.1:{proxy.port}"
            file.write_text(yaml.safe_dump(config))
            if "wrong" in login:
                with pytest.raises(ProviderError) as refused, provider_on(three, kubeconfig=file):
                    pass
                assert "\n" not in str(refused.value) and "wrong" not in str(refused.value)
                continue
            with provider_on(three, kubeconfig=file) as provider:
                endpoint = provider.dial(provider.seeds()[0])
                assert endpoint.status(5).version.startswith("3.")
                endpoint.close()
            server = urlsplit(config["clusters"][0]["cluster"]["server"]).netloc
            # At least the REST requests, the watch and the port-forwards.
            assert set(proxy.asked) == {server} and len(proxy.asked) >= 4 and not proxy.refused
        assert proxy.refused


IN_A_POD = """
mount -t tmpfs tmpfs /run && mkdir -p /run/secrets/kubernetes.io
cp -r "$1" /run/secrets/kubernetes.io/serviceaccount && shift && exec "$@"
"""


def test_in_cluster_service_account_is_used(three: Place, tmp_path: Path) -> None:
    """Simulates a pod by mounting the service account files and setting the environment variables."""
    if os.geteuid() != 0:
        pytest.skip("mounts the account's files where a pod has them: as root")
    three.run("create", "serviceaccount", "console")
    three.run(
        "create", "rolebinding", "console", "--clusterrole=admin", f"--serviceaccount={three.name}:console"
    )
    config = json.loads(three.kube.run("config", "view", "--minify", "--flatten", "-o", "json"))
    cluster = config["clusters"][0]["cluster"]
    account, server = tmp_path / "account", urlsplit(cluster["server"])
    account.mkdir()
    (account / "token").write_text(token_of(three, "console"))
    (account / "namespace").write_text(three.name)
    (account / "ca.crt").write_bytes(base64.b64decode(cluster["certificate-authority-data"]))
    cli = Cli(tmp_path / "home")
    cli.config("profiles:\n  here:\n    kind: kube\n")
    service = {
        "KUBECONFIG": "",
        "HOME": str(tmp_path),
        "KUBERNETES_SERVICE_HOST": server.hostname or "",
        "KUBERNETES_SERVICE_PORT": str(server.port or 443),
    }
    command = [sys.executable, "-m", "etcdtui", "status", "here", "-o", "json", "--timeout", "10s"]
    done = subprocess.run(
        ["unshare", "--mount", "sh", "-ec", IN_A_POD, "sh", str(account), *command],
        capture_output=True,
        text=True,
        timeout=120,
        env=cli.environ(**service),
        check=False,
    )
    assert done.returncode == 0, done.stderr
    assert [row["name"] for row in json.loads(done.stdout)] == ["etcd-0", "etcd-1", "etcd-2"]


def test_url_that_matches_no_pod_is_refused(three: Place) -> None:
    with provider_on(three) as provider, pytest.raises(ProviderError, match="not a pod of StatefulSet etcd"):
        provider.dial("http://localhost:2379")


def test_pod_deletion_is_detected_immediately_and_the_new_pod_is_reconnected(
    three: Place, tmp_path: Path
) -> None:
    with console_on(three, tmp_path) as console:
        before = {r.name: r.node.run for r in console.ready(3).rows if r.node}
        uid = three.pods()["etcd-2"]["metadata"]["uid"]

        def gone() -> bool:
            pod = three.pods().get("etcd-2")
            return pod is None or bool(pod["metadata"]["uid"] != uid)

        def renewed() -> bool:
            row = console.session.state().find("etcd-2")
            return row is not None and row.node is not None and row.node.run != before["etcd-2"]

        def seen() -> bool:
            row = console.session.state().find("etcd-2")
            return row is None or not row.reading.answered or renewed()

        # With polling effectively off, the change can only come from the watch or a closed connection.
        console.session.refresh = LONG_POLL_INTERVAL
        three.run("delete", "pod", "etcd-2", "--grace-period=0", "--force", "--wait=false")
        wait_until(gone, "kubectl sees it go", 20, 0.02)
        wait_until(seen, "the console sees it go", 20, 0.01)
        console.session.refresh = 0.5
        three.wait_ready(3)
        console.from_now()
        console.ready(3)
        assert renewed()
        wait_until(lambda: any("etcd-2: Started" in t for t in console.told()), "Kubernetes' own events", 60)


def test_only_statefulset_is_selected_automatically(three: Place) -> None:
    with provider_on(three) as provider:
        assert provider.reader().name == "etcd"
    text = _refused(three, statefulset="db")
    assert text == f"no StatefulSet 'db' in namespace {three.name} (available: etcd)"


def test_several_candidates_are_listed_in_one_line(place: Place) -> None:
    objects = [o for o in place.manifests("config-files") if o["kind"] == "StatefulSet"]
    for name in ("one", "two"):
        objects[0]["metadata"]["name"] = name
        objects[0]["spec"]["replicas"] = 0
        place.apply(objects)
    text = _refused(place)
    words = "StatefulSet, 0 of 0 ready, etcd"
    assert text.startswith(f"found several etcd clusters: {place.name}/one ({words}")
    assert f"; {place.name}/two ({words}" in text
    assert (
        f"choose one, for example -n {place.name} --statefulset one or -n {place.name} --statefulset two"
        in text
    )


def _refused(place: Place, **more: str) -> str:
    provider = KubeProvider(where(place, **more))
    try:
        with pytest.raises(EtcdtuiError) as refused:
            provider.connect()
        return str(refused.value)
    finally:
        provider.close()


def test_log_tail_follow_and_previous_container(three: Place) -> None:
    with provider_on(three) as provider:
        assert any("etcd-version" in line for line in provider.log_tail("etcd-0", ALL_LOG_LINES))
        (etcd,) = three.pods()["etcd-0"]["status"]["containerStatuses"]
        assert bool(provider.log_previous("etcd-0", 10)) == bool(etcd["restartCount"])
        stamps = [stamp_of(line) for line in provider.log_tail("etcd-0", ALL_LOG_LINES)]
        assert stamp_of(provider.log_from("etcd-0", stamps[0], 3)[0]) == stamps[0]
        assert len(provider.log_from("etcd-0", stamps[0], 3)) == 3
        assert provider.log_from("etcd-0", "2999-01-01 00:00:00", 3) == ()
        got: list[str] = []
        follower = threading.Thread(
            target=lambda: got.extend(provider.log_follow("etcd-0", lambda: bool(got))), daemon=True
        )
        follower.start()
        endpoint = provider.dial(provider.seeds()[0])
        # Each compaction logs a line. Repeat it, because following may start after the first one.
        for _ in range(150):
            with contextlib.suppress(EtcdError):
                endpoint.compact(endpoint.put(b"k", b"v", 5), 5)
            follower.join(0.2)
            if not follower.is_alive():
                break
        assert not follower.is_alive() and got
        endpoint.close()
        # Following must stop when asked, even if no new lines arrive.
        closed = threading.Event()
        quiet = threading.Thread(
            target=lambda: list(provider.log_follow("etcd-1", closed.is_set)), daemon=True
        )
        quiet.start()
        quiet.join(3)
        assert quiet.is_alive()
        closed.set()
        quiet.join(30)
        assert not quiet.is_alive()


# -- permissions -------------------------------------------------------------------------------


def test_missing_permissions_are_reported_and_monitoring_continues(three: Place, tmp_path: Path) -> None:
    rules: list[dict[str, object]] = [
        {"apiGroups": ["apps"], "resources": ["statefulsets"], "verbs": ["get", "list"]},
        {"apiGroups": [""], "resources": ["pods"], "verbs": ["list"]},
        {"apiGroups": [""], "resources": ["pods/portforward"], "verbs": ["get", "create"]},
    ]
    file = as_somebody(three, tmp_path / "kubeconfig", rules)
    with console_on(three, tmp_path, kubeconfig=file) as console:
        shot = console.ready(3)
        assert "may not list persistentvolumeclaims" in shot.provider_note
        with pytest.raises(EtcdtuiError, match=r"not permitted: .*cannot delete resource"):
            provider = console.session.provider
            assert isinstance(provider, KubeProvider)
            provider.lifecycle.plan_restart("etcd-1").run()
        # A plan that would lack a permission halfway through is refused up front.
        for action, row, lacking in (
            (
                "scale",
                "",
                r"may not patch statefulsets .*; may not patch configmaps .*per-pod configuration files",
            ),
            ("restart-node", "etcd-1", "may not delete pods .*restart and kill nodes"),
            ("stop-node", "etcd-2", "may not patch statefulsets"),
        ):
            with pytest.raises(EtcdtuiError, match=lacking):
                console.prepare(action, row, **({} if row else {"voters": 5}))
    cli = Cli(tmp_path / "home", {"KUBECONFIG": str(file)})
    done = cli("doctor", "--context", three.kube.context, "-n", three.name)
    assert done.returncode == 0, done.stderr
    lines = done.stdout.splitlines()
    assert f"ok: rights: may list pods in namespace {three.name}" in lines
    wanted = f"may not watch pods in namespace {three.name}: needed to detect failed pods at once"
    assert f"warning: rights: {wanted}" in lines
    # With no permissions at all, each one is still listed.
    as_somebody(three, file, [])
    bare = cli("doctor", "--context", three.kube.context, "-n", three.name)
    assert bare.returncode == 1, bare.stderr
    for needed in ("get statefulsets", "list pods", "create pods/portforward"):
        assert f"critical: rights: may not {needed} in namespace {three.name}" in bare.stdout


def test_missing_port_forward_permission_is_reported_as_the_reason(three: Place, tmp_path: Path) -> None:
    rules: list[dict[str, object]] = [
        {"apiGroups": ["apps"], "resources": ["statefulsets"], "verbs": ["get"]},
        {"apiGroups": [""], "resources": ["pods"], "verbs": ["list", "watch"]},
    ]
    file = as_somebody(three, tmp_path / "kubeconfig", rules)
    cli = Cli(tmp_path / "home", {"KUBECONFIG": str(file)})
    name = ("--context", three.kube.context, "-n", three.name, "--statefulset", "etcd")
    done = cli("status", *name, "--timeout", "10s")
    assert done.returncode == 1
    assert "not permitted" in done.stdout and "pods/portforward" in done.stdout
    assert "? unknown" in done.stdout and "down" not in done.stdout
    doctor = cli("doctor", *name)
    assert doctor.returncode == 1
    assert "critical: rights: may not create pods/portforward" in doctor.stdout


@pytest.mark.long
def test_etcdctl_in_the_pod_is_used_if_only_exec_is_permitted(three: Place, tmp_path: Path) -> None:
    rules: list[dict[str, object]] = [
        {"apiGroups": ["apps"], "resources": ["statefulsets"], "verbs": ["get"]},
        {"apiGroups": [""], "resources": ["pods"], "verbs": ["list", "watch"]},
        {"apiGroups": [""], "resources": ["pods/exec"], "verbs": ["get", "create"]},
    ]
    file = as_somebody(three, tmp_path / "kubeconfig", rules)
    cli = Cli(tmp_path / "home", {"KUBECONFIG": str(file)})
    name = ("--context", three.kube.context, "-n", three.name, "--statefulset", "etcd")
    rows = cli.json("status", *name, "-o", "json", "--timeout", "10s")
    assert {row["id"] for row in rows} == {f"{m['ID']:x}" for m in three.members()}
    for follower in (row["name"] for row in rows if row["state"] == "follower"):
        done = cli("move-leader", follower, *name, "--yes", "--timeout", "10s")
        # Try the other follower if this one has been elected in the meantime.
        if "leads already" not in done.stdout:
            break
    assert done.returncode == 0 and f"{follower} leads in term" in done.stdout, done.stderr
    doctor = cli("doctor", *name)
    assert doctor.returncode == 0
    assert f"ok: rights: may create pods/exec in namespace {three.name}" in doctor.stdout


def test_documented_roles_are_sufficient(three: Place, tmp_path: Path) -> None:
    reading, acting = documented_rules()
    cli = Cli(tmp_path / "home")
    name = ("--context", three.kube.context, "-n", three.name)
    for rules, words in ((reading, ("doctor", "--read-only")), ([*reading, *acting], ("doctor",))):
        cli.env["KUBECONFIG"] = str(as_somebody(three, tmp_path / "kubeconfig", rules))
        done = cli(*words, *name)
        assert done.returncode == 0 and "may not" not in done.stdout, done.stdout + done.stderr
    with console_on(three, tmp_path, kubeconfig=tmp_path / "kubeconfig") as console:
        console.ready(3)
        console.do("restart-node", "etcd-1")
