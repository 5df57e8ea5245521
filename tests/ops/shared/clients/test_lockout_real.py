"""Lockouts on real etcd, whose keys stand in for Kubernetes. The kubeadm lab has real API servers."""

import json
from subprocess import CalledProcessError
from types import SimpleNamespace

import pytest

from etcdtui.errors import GuardRefused, Refused
from etcdtui.model.notes import Topic
from etcdtui.ops.arguments.access import ClientsKeepAccess
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.shared.clients import lockout
from etcdtui.providers.endpoints import EndpointsProvider
from tests.cli.command import Cli
from tests.providers.local.support import etcdctl
from tests.support.consoles import cluster, console, cut_off, prepare, ready, session_on
from tests.support.etcd import etcdctl as run_etcdctl
from tests.support.etcd import running
from tests.support.pki import make_pki
from tests.support.tools import OLD_TOO
from tests.support.waiting import wait_until

NAMESPACE, ROOT = "/registry/namespaces/default", "root:secret123"


def profile(tmp_path, store, more=""):
    cli, files = Cli(tmp_path, apart=False), store.tls
    tls = f"tls: {{ca: {files.ca}, cert: {files.client_cert}, key: {files.client_key}}}"
    (tmp_path / "root.pw").write_text("secret123\n")
    (tmp_path / "root.pw").chmod(0o600)
    cli.config(f"profiles: {{p: {{kind: endpoints, endpoints: [{store.urls[0]!r}], {tls}{more}}}}}\n")
    return cli


@pytest.fixture(params=OLD_TOO)
def store(request, tmp_path):
    (tmp_path / "pki").mkdir()
    tls = make_pki(tmp_path / "pki")
    with running(tmp_path / "kv", 1, request.param, tls=tls, extra=("--bcrypt-cost=4",)) as started:
        started.etcdctl("put", NAMESPACE, "k8s")
        yield started


@pytest.mark.slow
def test_auth_enable_is_refused_unless_a_user_may_be_the_api_server(store, tmp_path):
    cli = profile(tmp_path, store)
    enable = ("auth-enable", "p", "--yes", "--password-file", str(tmp_path / "root.pw"))
    for more in ((), ("--override", "p")):
        refused = cli(*enable, *more)
        assert refused.returncode == 3 and "would lock out the Kubernetes API servers" in refused.stderr
    assert store.etcdctl("user", "list") == ""

    for line in ("user add api --no-password", "role add root", "user grant-role api root"):
        store.etcdctl(*line.split())
    assert "may lock out" in cli(*enable).stderr
    forced = cli(*enable, "--override", "p")
    assert forced.returncode == 0 and "warning: this may lock out" in forced.stderr

    cli = profile(tmp_path, store, f", user: root, password_file: {tmp_path / 'root.pw'}")
    for line in ("user delete api", "user revoke-role api root"):
        assert cli(*line.split(), "--profile", "p").returncode == 3
    assert cli("user", "delete", "api", "--profile", "p", "--override=p").returncode == 0


@pytest.mark.slow
def test_diagnose_names_the_lockout_and_its_fix_works(store, tmp_path):
    for line in (f"user add {ROOT}", "role add root", "user grant-role root root", "auth enable"):
        store.etcdctl(*line.split())
    files = store.tls
    as_api = (f"--cacert={files.ca}", f"--cert={files.server_cert}", f"--key={files.server_key}")
    with pytest.raises(CalledProcessError):
        run_etcdctl(store.urls, *as_api, "get", NAMESPACE)
    # The profile's certificate is for root.
    cli = profile(tmp_path, store)
    first = json.loads(cli("diagnose", "p", "-o", "json").stdout)[0]
    assert (first["check"], first["fix"].split()[-2:]) == ("client access", ["auth-disable", "p"])
    assert cli("auth-disable", "p", "--yes").returncode == 0
    assert "k8s" in run_etcdctl(store.urls, *as_api, "get", NAMESPACE)


@pytest.mark.slow
def test_restore_that_may_lock_out_an_api_server_is_incomplete(tmp_path):
    with (
        cluster(tmp_path / "c", 1, options=("--bcrypt-cost=4",)) as provider,
        console(provider, tmp_path) as session,
    ):
        ready(session, 1)
        for line in (f"user add {ROOT}", "user grant-role root root", "auth enable"):
            etcdctl(provider, *line.split())
        for name, key in (("plain", "/app/pods/1"), ("kubernetes", NAMESPACE)):
            etcdctl(provider, f"--user={ROOT}", "put", key, "x")
            etcdctl(provider, f"--user={ROOT}", "snapshot", "save", str(tmp_path / f"{name}.db"))
        provider.lifecycle.plan_kill("n1").run()
        wait_until(lambda: not session.fresh(20).answers, "no member responds")

        for name, is_incomplete in (("plain", False), ("kubernetes", True)):
            plan = prepare(session, "restore", options={"snapshot": str(tmp_path / f"{name}.db")})
            assert any(note.topic is Topic.INCOMPLETE for note in plan.notes) is is_incomplete


@pytest.mark.slow
def test_limits_that_break_kubernetes_are_refused_only_on_its_store(tmp_path):
    options = {"settings": "max-request-bytes=512KiB"}
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        etcdctl(provider, "put", "/registry/some-service/1", "not Kubernetes")
        assert prepare(session, "settings-set", options=options).steps
        etcdctl(provider, "put", NAMESPACE, "k8s")
        with pytest.raises(GuardRefused, match="would lock out the Kubernetes API servers"):
            prepare(session, "settings-set", options=options)


@pytest.mark.slow
def test_auth_enable_is_not_resumed_once_kubernetes_uses_the_store(tmp_path):
    options = {"password": "secret123", "again": "secret123"}
    with (
        running(tmp_path / "kv", 1, extra=("--bcrypt-cost=4",)) as plain,
        session_on(EndpointsProvider("lab", plain.urls), tmp_path) as session,
    ):
        ready(session, 1)
        cut_off(session, prepare(session, "auth-enable", options=options), 1)
        assert not session.resume(*session.interrupted()).refusals

        plain.etcdctl("put", NAMESPACE, "k8s")
        with pytest.raises(GuardRefused, match="would lock out the Kubernetes API servers"):
            session.resume(*session.interrupted())


@pytest.mark.slow
def test_every_change_that_narrows_a_client_needs_an_override(store, tmp_path):
    for line in (
        f"user add {ROOT}", "role add root", "user grant-role root root",
        "put /service/pg/initialize 7", "put /service/pg/config {}", "user add api --no-password",
        *(f"role add {name}" for name in ("kube", "reader", "viewer", "pg")),
        "role grant-permission kube readwrite /registry/pods/ --prefix",
        "role grant-permission kube readwrite /other/ --prefix",
        "role grant-permission reader read /registry/ --prefix",
        "role grant-permission viewer read /registry/ --prefix",
        "role grant-permission pg readwrite /service/ --prefix",
        "user grant-role api kube", "user grant-role api reader", "auth enable",
    ):  # fmt: skip
        store.etcdctl(*line.split())
    cli, password = profile(tmp_path, store), tmp_path / "root.pw"
    new_user = f"--new-user kube --new-password-file {password} --access read --prefix /registry/pods/"
    refused = cli(*f"auth-enable p --yes --password-file {password} {new_user}".split())
    assert refused.returncode == 3 and "narrows the role kube" in refused.stderr, refused.stderr
    for line, code in (
        ("role grant-permission kube read /registry/pods/ --prefix", 3),
        ("role grant-permission kube write /registry/pods/ /registry/pods0", 3),
        ("role revoke-permission kube /registry/pods/ --prefix", 3),
        ("user revoke-role api reader", 3),
        ("role grant-permission pg read /service/ --prefix", 3),
        ("role grant-permission kube read /registry/ --prefix", 0),
        ("role grant-permission kube read /other/ --prefix", 0),
        ("role delete viewer", 0),
        ("role delete missing", 1),
        ("role grant-permission kube read /registry/pods/ --prefix --override=p", 0),
    ):
        assert cli(*line.split(), "--profile", "p").returncode == code, line


@pytest.mark.slow
def test_unreadable_keys_do_not_pass_the_guard(tmp_path, monkeypatch):
    def fail(*_args, **_options):
        raise Refused("too many requests")

    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        monkeypatch.setattr(lockout, "leader_reader", lambda _request: SimpleNamespace(read_range=fail))
        for setting in ("max-request-bytes=512KiB", "enable-grpc-gateway=false"):
            plan = prepare(session, "settings-set", options={"settings": setting})
            assert "too many requests" in plan.notes[0].text
            check = ClientsKeepAccess.name
            assert Refusal(plan.notes[0].text, Lift.WAIVER, check=check) in plan.refusals
