"""Logins and plans with planted secrets leave none of them in the debug log."""

import base64
import json
import os
import re
import shlex
import subprocess
import sys
import threading
from collections.abc import Iterator
from contextlib import closing, suppress
from http.server import BaseHTTPRequestHandler
from pathlib import Path

import psutil
import pytest

from etcdtui.cli import session
from etcdtui.cli.etcdctl import cluster as etcdctl_cluster
from etcdtui.etcd.rpc.client import GrpcConnection
from tests.cli.command import Cli
from tests.providers.kube.sets import Shape, objects
from tests.support.etcd import free_ports, running
from tests.support.fake_s3 import FakeS3
from tests.support.https import serving
from tests.support.pki import make_pki
from tests.support.sshd import keygen, sshds
from tests.support.timeouts import scaled_timeout
from tests.support.tools import etcd, release

PLANTED = "planted_secret"
"""Part of every secret that the tests choose."""
OTHER_UID = 54321
SUDO = f"""# Asks for a password like sudo, but grants no privileges.
if [ -z "$HAS_ASKED" ]; then
    [ "$2" = -S ] && printf %s "$4" >&2 && read -r word && [ "$word" = {PLANTED}-sudo ] || exit 1
fi
while :; do case $1 in -[pug]) shift 2 ;; -*) shift ;; *) HAS_ASKED=1 exec "$@" ;; esac; done
"""


class Logged(Cli):
    def environ(self, **more: str) -> dict[str, str]:
        return super().environ(ETCDTUI_LOG_FILE=str(self.root / "debug.log"), **more)

    def profile(self, **keys: object) -> None:
        profile = {"timeout": min(scaled_timeout(5), 20), **keys}
        self.config(json.dumps({"default": "prod", "profiles": {"prod": profile}}, default=str))

    def run(self, line: str, *, fails: bool = False) -> str:
        done = self.here(*shlex.split(line))
        assert done.returncode in ((1, 2, 5) if fails else (0,)), done.stdout + done.stderr
        return done.stdout + done.stderr

    def check(self, entries: list[str], *secrets: str) -> None:
        """Assert that the log has these entries, and no secret or line of a private key."""
        log = self.root / "debug.log"
        text = log.read_text()
        assert log.stat().st_mode & 0o777 == 0o600
        small = (file for file in self.root.rglob("*") if file.is_file() and file.stat().st_size < 5000)
        keys = [key for file in small if "PRIVATE KEY-----" in (key := file.read_text(errors="replace"))]
        lines = [line for key in keys for line in key.splitlines() if len(line) > 20]
        assert not [form for secret in (PLANTED, *secrets, *lines) for form in forms(secret) if form in text]
        assert not [entry for entry in entries if not re.search(entry, text)]


def forms(secret: str) -> Iterator[str]:
    """Yield a secret as text, in hexadecimal, and in base64 at each alignment."""
    data = secret.encode()
    yield from (secret, data.hex(), data.hex().upper())
    yield from (base64.b64encode(data[start:]).decode()[:-4] for start in range(3))


@pytest.fixture
def logged(tmp_path: Path) -> Logged:
    return Logged(tmp_path)


@pytest.fixture
def typed(monkeypatch: pytest.MonkeyPatch) -> set[str]:
    """Answer the prompts of SSH and sudo, and collect their kinds."""
    kinds = set()

    class Operator:
        def ask_secret(self, prompt: str) -> str:
            kinds.add(kind := re.search("sudo|passphrase|password", prompt.lower())[0])
            return f"{PLANTED}-{kind}"

    for module in (session, etcdctl_cluster):
        monkeypatch.setattr(module, "terminal_prompter", Operator)
    return kinds


@pytest.mark.slow
@pytest.mark.timeout(180)
def test_ssh_logins_and_plans(logged: Logged, typed: set[str], tmp_path: Path) -> None:
    # Root would need no sudo, so it poses as another account.
    for name, script in (("id", f"echo {os.geteuid() or OTHER_UID}"), ("sudo", SUDO)):
        (tmp_path / name).write_text(f"#!/bin/sh\n{script}\n")
        (tmp_path / name).chmod(0o755)
    with sshds(tmp_path, more="Match all\nPasswordAuthentication yes") as (server,):
        server.stop()
        server.env["PATH"] = f"{tmp_path}:{etcd().parent}:{os.defpath}"
        server.start()
        server.authorize(key := keygen(tmp_path / "key", f"{PLANTED}-passphrase"))
        (known := tmp_path / "known_hosts").write_text(server.known_hosts_line)
        ssh = {"kind": "ssh", "identity_file": key, "known_hosts": known, "ssh_config": os.devnull}
        ssh |= {"discover": False, "identities_only": True, "port": server.port, "hosts": ["127.0.0.1"]}
        logged.profile(**ssh, user="no-such-user")
        logged.run("status", fails=True)
        assert "Failed password" in server.log

        client, peer = free_ports(2)
        bootstrap = {
            "members": [{"host": "127.0.0.1", "name": "n1", "client_port": client, "peer_port": peer}],
            "release": {"version": release(), "installed": etcd()}, "run": "process",
            "tls": "generated", "auth": True, "token": f"{PLANTED}-cluster",
            "data_dir": tmp_path / "var/{name}", "config_dir": tmp_path / "etc",
            "install_dir": tmp_path / "opt", "settings": {"bcrypt-cost": 4},
        }  # fmt: skip
        logged.env["ETCDCTL_PASSWORD"] = f"{PLANTED}-root"
        logged.profile(**ssh, bootstrap=bootstrap)
        try:
            logged.run("bootstrap --yes")
            logged.run(f"put /key {PLANTED}-value")
            assert PLANTED in logged.run("get /key")
            logged.run("restart n1 --yes --override prod")
            stem = tmp_path / "etc/tls/n1/server"
            tls = {"ca": f"{stem}-ca.pem", "cert": f"{stem}.pem", "key": f"{stem}-key.pem"}
            pid_file = tmp_path / "var/n1.pid"
            logged.profile(**ssh, etcdctl=True, host_tls=tls, etcd_user="root", pid_file=pid_file)
            logged.run("status")
            # Stopping the etcd of another account needs sudo.
            (tmp_path / "id").write_text(f"#!/bin/sh\necho {OTHER_UID}\n")
            logged.profile(**ssh, host_tls=tls, etcd_user="root", pid_file=pid_file)
            logged.run("stop n1 --yes --override prod")
        finally:
            for file in tmp_path.glob("var/*.pid"):
                with suppress(psutil.NoSuchProcess):
                    psutil.Process(int(file.read_text())).kill()
    logged.check(
        [r"\.ssh: .* ms, exit 0", r"\.plans: .* step 2 .* ms, ", r"\.tasks: .* ms, ok", r"\.errors: "]
    )
    assert typed == {"password", "passphrase", "sudo"}


@pytest.mark.slow
def test_etcd_users_values_backups_and_alerts(logged: Logged, monkeypatch: pytest.MonkeyPatch) -> None:
    tokens, log_in = [], GrpcConnection._log_in

    def note_token(*args):
        metadata = log_in(*args)
        tokens.append(dict(metadata)["token"])
        return metadata

    monkeypatch.setattr(GrpcConnection, "_log_in", note_token)
    (password := logged.root / "password").write_text(f"{PLANTED}-root")
    with running(logged.root / "etcd", 1) as cluster, closing(FakeS3()) as web:
        logged.env |= web.environ | {"AWS_SECRET_ACCESS_KEY": f"{PLANTED}-s3", "AWS_SESSION_TOKEN": PLANTED}
        plain = {"kind": "endpoints", "endpoints": cluster.urls}
        logged.profile(**plain)
        logged.run(f"auth-enable --yes --password-file {password}")
        logged.profile(**plain, user="root", password=f"{PLANTED}-wrong")
        logged.run("get /key", fails=True)
        logged.profile(**plain, user="root", password_command=["echo", f"{PLANTED}-root"])
        logged.run(f"user add app:{PLANTED}-app")
        logged.run(f"put /key {PLANTED}-value")
        logged.run("del /key")
        logged.run("undelete /key --yes")
        assert PLANTED in logged.run("get /key")
        # Only in a new process does the storage library see the variables with the endpoint and the keys.
        assert logged.process("snapshot", "save", "--to", "s3://backups/prod/").returncode == 0

        cluster.procs[0].kill()
        alerted = threading.Event()
        web.fault = lambda _request: alerted.set() or (500, PLANTED.encode())
        logged.profile(
            **plain,
            refresh=0.1,
            on_finding={"url": f"{web.url}/hooks/{PLANTED}", "command": ["false", PLANTED]},
        )
        with subprocess.Popen([sys.executable, "-m", "etcdtui", "record"], env=logged.environ()) as record:
            try:
                assert alerted.wait(scaled_timeout(30))
            finally:
                record.terminate()
    assert tokens
    logged.check([r"\.storage: upload .* ms, ok", "alerts"])
    logged.check([rf"\.etcd: .*{call}.* ms, " for call in ("Authenticate", "UserAdd", "Put", "Txn")], *tokens)


def test_kubernetes_token_and_secrets(logged: Logged, tmp_path: Path) -> None:
    pki = make_pki(tmp_path / "pki")
    files = {"ca.crt": pki.ca, "tls.crt": pki.client_cert, "tls.key": pki.client_key}
    data = {"password": PLANTED.encode()} | {name: file.read_bytes() for name, file in files.items()}
    secret = {"data": {name: base64.b64encode(value).decode() for name, value in data.items()}}
    stored = {f"{o['kind'].lower()}s/{o['metadata']['name']}": o for o in objects(Shape(), "etcd", "etcd")}
    stored["statefulsets/etcd"]["metadata"] |= {"namespace": "etcd", "uid": "1"}
    stored |= {"secrets/tls": secret, "secrets/root": secret}
    logins = set()

    class ApiServer(BaseHTTPRequestHandler):
        """Has no pods, so it proves nothing about port-forwards or plans. Its errors quote the token."""

        def do_GET(self) -> None:
            logins.add(login := self.headers["Authorization"])
            name = self.path.partition("?")[0].partition("/namespaces/etcd/")[2]
            body = stored.get(name) if "/" in name else {"items": []}
            self.send_response(200 if body else 400 if name == "secrets/missing" else 404, login)
            self.end_headers()
            self.wfile.write(json.dumps(body or {"message": login}).encode())

        def log_message(self, *_: object) -> None: ...

    with serving(ApiServer, pki) as url:
        kubeconfig = {
            "clusters": [{"name": "c", "cluster": {"server": url, "certificate-authority": str(pki.ca)}}],
            "users": [{"name": "c", "user": {"token": PLANTED}}],
            "contexts": [{"name": "c", "context": {"cluster": "c", "user": "c", "namespace": "etcd"}}],
        }
        (tmp_path / "kubeconfig").write_text(json.dumps(kubeconfig))
        logged.env["KUBECONFIG"] = str(tmp_path / "kubeconfig")
        for name in ("root", "missing"):
            output = logged.run(
                f"status --context c --statefulset etcd --tls-secret tls --password-secret {name}", fails=True
            )
    assert PLANTED in output
    assert logins == {f"Bearer {PLANTED}"}
    logged.check([rf"\.kube: .*GET .*/secrets/{name}.* ms, " for name in ("tls", "root", "missing")])
