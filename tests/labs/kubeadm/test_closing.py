"""Exit code 0 means that kubectl works, and changes that would lock the API servers out are refused."""

import contextlib
import json
import re
import shlex
import subprocess
import sys

import pytest

from tests.labs.kubeadm.cluster import MANIFEST
from tests.labs.kubeadm.commands import sizes
from tests.support.waiting import wait_until

YES = ("prod", "--yes", "--override", "prod")
API_MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml"


def is_broken(cluster, node):
    try:
        cluster.assert_works(node)
    except RuntimeError, AssertionError, TimeoutError:
        return True
    return False


def enable_auth_with_etcdctl(cluster, node):
    for line in ("user add root:secret123", "role add root", "user grant-role root root", "auth enable"):
        cluster.etcdctl(node, *line.split())


def first_finding(cli, text):
    """Return the first finding once it has this text. /readyz takes a moment to notice a fault."""
    findings = []

    def is_named():
        findings[:] = json.loads(cli("diagnose", "prod", "-o", "json").stdout)
        return findings and text in findings[0]["message"]

    wait_until(is_named, lambda: findings, timeout=30, pause=1)
    assert not any("restart it" in (finding["manual"] or "") for finding in findings), findings
    return findings[0]


def run_fix(cli, finding):
    words = shlex.split(finding["fix"])
    cli.done(*words[words.index("allow-api-servers") :], "--yes")


@pytest.fixture
def password(tmp_path):
    (file := tmp_path / "root.pw").write_text("secret123\n")
    return ("--password-file", str(file))


@sizes(1, 3)
def test_auth_lockout_is_refused_diagnosed_and_repaired(cluster, cli, password):
    refused = cli("auth-enable", *YES, *password)
    assert refused.returncode == 3 and "would lock out kube-apiserver on n1" in refused.stderr, refused.stderr
    cluster.assert_works()

    enable_auth_with_etcdctl(cluster, cluster["n1"])
    assert is_broken(cluster, cluster["n1"])
    run_fix(cli, first_finding(cli, "authentication is enabled"))
    cluster.assert_works()
    assert cli("diagnose", "prod").returncode in (0, 6)


@sizes(1)
def test_auth_can_be_enabled_once_the_api_server_has_a_user(cluster, cli, password):
    cli.done("allow-api-servers", *YES)
    cli.done("auth-enable", *YES, *password)
    cluster.assert_works()
    refused = cli("user", "delete", "kube-apiserver-etcd-client", "--profile", "prod")
    assert refused.returncode == 3, refused.stderr
    cli.done("auth-disable", *YES)
    cluster.assert_works()


@sizes(1)
def test_restore_of_a_snapshot_with_authentication_keeps_the_access(cluster, cli, tmp_path):
    node, file, root = cluster["n1"], str(tmp_path / "locked.db"), "--user=root:secret123"
    enable_auth_with_etcdctl(cluster, node)
    cluster.etcdctl(node, root, "snapshot", "save", file)
    cluster.etcdctl(node, root, "auth", "disable")
    cluster.wait_ready()
    cli.done("restore", file, *YES)
    cluster.assert_works()
    assert "true" in cluster.etcdctl(node, root, "auth", "status")


@sizes(1)
@pytest.mark.parametrize(
    ("old", "new", "named"),
    [
        ("=https://127.0.0.1:2379,", "=", "listen-client-urls"),
        ("- etcd\n", "- etcd\n    - --client-cert-allowed-hostname=other\n", "client-cert-allowed-hostname"),
    ],
    ids=["listen", "allowed-name"],
)
def test_setting_that_rejects_the_api_server_is_diagnosed_and_repaired(cluster, cli, old, new, named):
    node = cluster["n1"]
    manifest = node.root / MANIFEST.lstrip("/")
    cluster.reboot(node, lambda _: manifest.write_text(manifest.read_text().replace(old, new)))
    run_fix(cli, first_finding(cli, named))
    cluster.assert_works()


@sizes(1)
def test_harmful_settings_are_refused(cluster, cli):
    for changes in (
        ["max-request-bytes=64KiB"],
        ["max-concurrent-streams=1"],
        ["tls-max-version=TLS1.2", "cipher-suites=TLS_RSA_WITH_AES_128_GCM_SHA256"],
    ):
        refused = cli("settings", "set", *changes, *YES)
        assert refused.returncode and "nothing" not in refused.stdout, refused.stdout
        assert re.search("would lock out kube-apiserver|etcd rejects the settings", refused.stderr)
    assert "lock out" not in cli.done("settings", "set", "tls-min-version=TLS1.3", *YES)
    cluster.assert_works()


@sizes(1)
def test_api_server_that_breaks_during_a_plan_fails_it(cluster, cli):
    node = cluster["n1"]
    manifest = node.run("cat", API_MANIFEST)
    argv = [sys.executable, "-m", "etcdtui", "defrag-member", "n1", "--pause", "10s", *YES]
    with subprocess.Popen(argv, env=cli.environ(), text=True, stdout=-1, stderr=-1, stdin=-3) as plan:
        assert any("run:" in line for line in plan.stdout)
        node.write(API_MANIFEST, manifest.replace("--etcd-cafile=", "--etcd-cafile=/nowhere"))
        node.run("pkill", "-KILL", "-x", "kube-apiserver")
        output, errors = plan.communicate()
    print(output, errors)
    assert plan.returncode == 1 and is_broken(cluster, node)
    assert "failed: kube-apiserver on n1 is not ready" in errors

    # Now the problem was there before. It is named, and the exit code still is not 0.
    again = cli("compact", "--keep", "0", *YES)
    assert again.returncode == 6 and "warning: kube-apiserver on n1 is not ready" in again.stdout
    assert "next: on n1, read its log" in again.stdout
    assert cli("resume", *YES).returncode == 1

    node.write(API_MANIFEST, manifest)
    cluster.wait_ready()
    cli.done("resume", *YES)
    assert cli("plans", "prod").returncode == 0


@pytest.fixture
def judged(cluster, cli):
    """Run a plan, and let kubectl judge every API server at once, unless the review announces its outage."""

    def run(*words, outage=()):
        review = cli(*words, "prod", "--dry-run").stdout
        announced = re.findall(r"kube-apiserver on ([\w, ]+) has no other etcd endpoint", review)
        assert set(outage) == {name for names in announced for name in names.split(", ")}, review
        assert "summary: " in cli.done(*words, *YES), "no plan has run"
        for node in cluster.nodes:
            if node.name not in outage:
                cluster.assert_works(node)

    return run


@sizes(3)
def test_kubectl_works_right_after_actions_on_nodes(cluster, cli, judged):
    rows = json.loads(cli("status", "prod", "-o", "json").stdout)
    judged("move-leader", next(row["name"] for row in rows if not row["is_leader"]))
    judged("stop", "n2", outage=["n2"])
    judged("start", "n2")
    judged("restart", "n3")
    judged("kill", "n3", outage=["n3"])
    cluster.wait_ready()
    judged("rolling-restart")
    judged("settings", "set", "quota-backend-bytes=3GiB")
    judged("settings", "unset", "quota-backend-bytes")
    judged("harden", "--restart")


@sizes(3)
def test_kubectl_works_right_after_actions_on_access(judged, password):
    judged("certs", "renew")
    judged("certs", "renew-kubeadm")
    judged("certs", "rotate-ca")
    judged("certs", "rotate-ca", "--clients-have-bundle")
    judged("certs", "rotate-ca", "--clients-have-certs")
    judged("allow-api-servers")
    judged("auth-enable", *password)
    judged("auth-disable")


@sizes(3)
def test_kubectl_works_right_after_actions_on_data(cli, judged, tmp_path):
    cli.done("snapshot", "save", "prod", "--file", file := str(tmp_path / "saved.db"))
    judged("compact", "--keep", "0")
    judged("defrag", "--min-free-percent", "0", "--min-free-bytes", "0", "--pause", "0")
    judged("defrag-member", "n1", "--pause", "0")
    judged("free-space", "--before-alarm", "--pause", "0")
    judged("purge", "/registry/events/")
    judged("stop", "n2", outage=["n2"])
    judged("replace-member", "n2")
    judged("remove-member", "n3", outage=["n3"])
    judged("scale", "3")
    judged("restore", file)
    judged("stop-all", outage=["n1", "n2", "n3"])
    judged("start-all")


@sizes(1)
def test_kubectl_works_right_after_small_repairs(cluster, judged):
    node = cluster["n1"]
    cluster.kubectl(node, "create", "configmap", "deleted")
    cluster.kubectl(node, "delete", "configmap", "deleted")
    judged("undelete", "/registry/configmaps/default/")
    assert "deleted" in cluster.kubectl(node, "get", "configmaps")
    judged("update-peer-urls", "n1", f"https://{node.address}:2380,https://localhost:2380")

    def has_alarm():
        with contextlib.suppress(RuntimeError):
            return "NOSPACE" in cluster.etcdctl(node, "alarm", "list")

    # The alarm outlives the small quota, and the API server boots under it.
    manifest = node.root / MANIFEST.lstrip("/")
    original = manifest.read_text()
    for text in (original.replace("- etcd\n", "- etcd\n    - --quota-backend-bytes=4096\n"), original):
        cluster.reboot(node, lambda _, text=text: manifest.write_text(text))
        wait_until(has_alarm, timeout=90, pause=1)
    assert is_broken(cluster, node)
    judged("disarm-alarm")
