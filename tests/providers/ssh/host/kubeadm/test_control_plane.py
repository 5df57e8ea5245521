"""Checks a fake API server through a real sshd. Only the kubeadm lab proves how the real one responds."""

import contextlib
import random
import shutil
import ssl
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
import yaml

from etcdtui.model.state.dependents import Readiness
from etcdtui.providers.ssh.host.detect.detection import DetectedService
from etcdtui.providers.ssh.host.kubeadm import control_plane
from etcdtui.providers.ssh.host.kubeadm.control_plane import ControlPlane, readyz_url, uses_etcd
from etcdtui.providers.ssh.host.kubeadm.readyz import parse_response
from tests.providers.ssh.providers import provider
from tests.support.pki import make_pki
from tests.support.sshd import sshds
from tests.support.tools import missing


@pytest.fixture(params=["yes", "no"], ids=["forwarding", "curl"])
def check(request, tmp_path, monkeypatch):
    """Return a function that reads the dependents of an etcd with a URL that no other test uses."""
    if request.param == "no" and not shutil.which("curl"):
        missing("curl", "apt-get install curl")
    monkeypatch.setattr(control_plane, "_KUBELET_CERT", str(tmp_path / "absent.pem"))
    with (
        sshds(tmp_path, 1, f"AllowTcpForwarding {request.param}") as (server,),
        provider(server, tmp_path, pid_file=str(tmp_path / "pid")) as ssh,
    ):
        (host,) = ssh.hosts().values()

        def read():
            settings = {"listen-client-urls": read.url}
            host.forget(DetectedService(manifest=f"{tmp_path}/manifests/etcd.yaml", settings=settings))
            return ControlPlane(host, ()).dependents()

        read.url = f"https://etcd.invalid:{server.port}"
        yield read


@contextlib.contextmanager
def api_server(pki, etcd, status, body, *flags):
    """Serve /readyz. A status of 401 applies only to clients without a certificate."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200 if self.connection.getpeercert() else status)
            self.end_headers()
            self.wfile.write(body)

    context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=pki.ca)
    context.load_cert_chain(pki.server_cert, pki.server_key)
    context.verify_mode, context.verify_flags = ssl.CERT_OPTIONAL, ssl.VERIFY_DEFAULT
    script = "import sys; open('/proc/self/comm', 'w').write('kube-apiserver'); print(); sys.stdin.read()"
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        argv = [sys.executable, "-uc", script, "--etcd-servers", etcd, f"--secure-port={server.server_port}"]
        with subprocess.Popen([*argv, *flags], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
            process.stdout.readline()
            try:
                yield
            finally:
                server.shutdown()


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="needs /proc")
def test_readiness_of_a_process(check, tmp_path):
    pki, expired = make_pki(tmp_path / "pki"), make_pki(tmp_path / "expired", days=-0.001)
    login = (f"--kubelet-client-certificate={pki.client_cert}", f"--kubelet-client-key={pki.client_key}")
    for files, answer, readiness, detail in [
        (pki, (200, b"ok"), Readiness.READY, ""),
        (pki, (500, b"[+]log ok\n[-]etcd failed: reason withheld\n"), Readiness.NOT_READY, "checks: etcd"),
        (pki, (401, b""), Readiness.UNKNOWN, "HTTP 401"),
        (pki, (401, b"", *login), Readiness.READY, ""),
        (expired, (200, b"ok"), Readiness.NOT_READY, "expired"),
    ]:
        with api_server(files, check.url, *answer):
            (dependent,) = check()
        assert (dependent.readiness, dependent.can_restart) == (readiness, False), dependent
        assert detail in dependent.detail
    with api_server(pki, "https://other.invalid:2379", 200, b"ok"):
        assert check() == ()


@pytest.mark.parametrize("check", ["yes"], indirect=True)
def test_crashed_api_server_is_found_by_its_manifest(check, tmp_path):
    (tmp_path / "manifests").mkdir()
    (tmp_path / "manifests/a.yaml").write_text("[ --etcd-servers")
    assert check() == ()
    pod = {"spec": {"containers": [{"command": ["kube-apiserver", f"--etcd-servers={check.url}"]}]}}
    (tmp_path / "manifests/any name.yaml").write_text(yaml.safe_dump(pod))
    (dependent,) = check()
    assert (dependent.readiness, dependent.run, dependent.can_restart) == (Readiness.NOT_READY, "", True)


@pytest.mark.parametrize(
    ("flags", "expected"),
    [
        ({"etcd-servers": "https://127.0.0.1:2379"}, True),
        ({"etcd-servers": "https://10.0.0.9:2379,10.0.0.1:2379"}, True),
        ({"etcd-servers": "https://127.0.0.1:2383"}, False),
        ({"etcd-servers": "https://10.0.0.9:2379"}, False),
        ({"etcd-servers-overrides": "/events#https://10.0.0.9:2379;https://[::1]:2379"}, True),
        ({}, False),
    ],
)
def test_only_clients_of_this_etcd_count(flags, expected):
    assert uses_etcd(flags, ["https://0.0.0.0:2379", "https://10.0.0.1:2379"]) is expected


def test_parsers_accept_any_input():
    rng = random.Random(1)
    parts = [
        "//",
        ":",
        "[",
        "]",
        "::1",
        "99999",
        "²",
        ",",
        "#",
        "\n",
        "HTTP/1.1 ",
        "500",
        "[-]",
        " failed",
        "@",
    ]
    for _ in range(2000):
        text = "".join(rng.choices(parts, k=rng.randrange(7)))
        flags = dict.fromkeys(("etcd-servers", "etcd-servers-overrides", "bind-address", "secure-port"), text)
        assert not uses_etcd(flags, ["https://10.0.0.1:2379"])
        assert readyz_url(flags).endswith("/readyz")
        assert parse_response(text.encode(), None).status != 200
