"""Tests that HTTPS trusts the same CAs as kubectl and curl, on any Python version."""

import hashlib
import io
import json
import tarfile
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler
from pathlib import Path

import pytest
import yaml

from etcdtui.errors import ProviderError
from etcdtui.model.bootstrap.plan import BinarySource, ReleasePlan
from etcdtui.providers.kube.connection.access import Access
from etcdtui.providers.kube.connection.api import Api
from etcdtui.providers.kube.connection.kubeconfig import open_access
from etcdtui.providers.kube.connection.websocket import open_websocket
from etcdtui.providers.ssh.host.releases.versions import local_tarball
from tests.support.etcd import TlsFiles
from tests.support.https import serving
from tests.support.pki import make_pki


class Handler(BaseHTTPRequestHandler):
    """Responds with JSON or with a release tarball."""

    def do_GET(self) -> None:
        self.send_response(200)
        self.end_headers()
        self.wfile.write(RELEASE if self.path.endswith(".tar.gz") else json.dumps({"kind": "List"}).encode())

    def log_message(self, *args: object) -> None:
        """Suppress request logging."""


def _release() -> bytes:
    file = io.BytesIO()
    with tarfile.open(fileobj=file, mode="w:gz") as tar:
        tar.addfile(tarfile.TarInfo("etcd-v3.5.1/etcd"))
    return file.getvalue()


RELEASE = _release()


@pytest.fixture(params=["a CA that signed itself", "a CA that another has signed"])
def served(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[tuple[str, TlsFiles]]:
    pki = make_pki(tmp_path / "pki", issued="another" in request.param)
    with serving(Handler, pki) as url:
        yield url, pki


def access(folder: Path, url: str, **cluster: object) -> Access:
    file = folder / "kubeconfig"
    content = {
        "clusters": [{"name": "c", "cluster": {"server": url, **cluster}}],
        "users": [{"name": "c", "user": {"token": "t"}}],
        "contexts": [{"name": "c", "context": {"cluster": "c", "user": "c"}}],
    }
    file.write_text(yaml.safe_dump(content))
    return open_access("c", file, keys=folder)


@pytest.mark.slow
def test_api_server_certificate_is_verified_against_the_kubeconfig_ca(
    served: tuple[str, TlsFiles], tmp_path: Path
) -> None:
    url, pki = served
    stranger = make_pki(tmp_path / "stranger")
    for cluster in ({"certificate-authority": str(pki.ca)}, {"insecure-skip-tls-verify": True}):
        way = access(tmp_path, url, **cluster)
        assert Api(way).get("/api") == {"kind": "List"}
        with pytest.raises(ProviderError, match=r"^HTTP 200|List"):
            open_websocket(way, "/api", ())
    for cluster in ({"certificate-authority": str(stranger.ca)}, {}):
        way = access(tmp_path, url, **cluster)
        for ask in (lambda way=way: Api(way).get("/api"), lambda way=way: open_websocket(way, "/api", ())):
            with pytest.raises(ProviderError, match="certificate verify failed"):
                ask()


def test_release_download_trusts_the_system_cas(
    served: tuple[str, TlsFiles], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A company's mirror or proxy typically has its CA in the system's trust store."""
    url, pki = served
    digest = hashlib.sha256(RELEASE).hexdigest()
    plan = ReleasePlan("3.5.1", BinarySource.URL, f"{url}/etcd-v3.5.1.tar.gz", digest)
    with pytest.raises(ProviderError, match="certificate verify failed"):
        local_tarball(plan, tmp_path / "cache")
    monkeypatch.setenv("SSL_CERT_FILE", str(pki.ca))
    assert local_tarball(plan, tmp_path / "cache")[0].is_file()
