"""HTTP, HTTPS and SOCKS proxies in a kubeconfig, for requests and websockets, compared with kubectl."""

import contextlib
import socket
import ssl
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from urllib.parse import quote

import pytest
import yaml

from etcdtui.errors import ProviderError
from etcdtui.providers.kube.connection.api import Api
from etcdtui.providers.kube.connection.kubeconfig import open_access
from etcdtui.providers.kube.connection.websocket import open_websocket
from tests.providers.kube.kubectl import Kubectl, api_server
from tests.support.etcd import TlsFiles
from tests.support.pki import make_pki
from tests.support.proxy import PASSWORD, USER, Proxy, proxied


@pytest.fixture
def kubectl(tmp_path_factory: pytest.TempPathFactory) -> Kubectl:
    return Kubectl(tmp_path_factory.mktemp("elsewhere"))


@contextlib.contextmanager
def proxied_with_tls(pki: TlsFiles) -> Iterator[Proxy]:
    """Run an HTTP proxy that accepts TLS connections."""
    context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    context.load_cert_chain(pki.server_cert, pki.server_key)
    with proxied("http") as proxy:
        accept = proxy.server.get_request

        def with_tls() -> tuple[socket.socket, Any]:
            near, address = accept()
            return context.wrap_socket(near, server_side=True), address

        proxy.server.get_request = with_tls  # type: ignore[method-assign]
        yield proxy


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["http", "https", "socks5"])
def test_proxy_is_used_like_kubectl(tmp_path: Path, kubectl: Kubectl, kind: str) -> None:
    pki = make_pki(tmp_path / "pki")
    file = tmp_path / "config"
    way = proxied_with_tls(pki) if kind == "https" else proxied(kind)
    with api_server(pki) as (url, seen), way as proxy:
        cluster = {
            "server": url,
            "certificate-authority": str(pki.ca),
            "proxy-url": f"{kind}://{USER}:{quote(PASSWORD, '')}@127.0.0.1:{proxy.port}",
        }
        content = {
            "clusters": [{"name": "c", "cluster": cluster}],
            "users": [{"name": "u", "user": {"token": "t"}}],
            "contexts": [{"name": "x", "context": {"cluster": "c", "user": "u"}}],
            "current-context": "x",
        }
        file.write_text(yaml.safe_dump(content))
        done = kubectl(str(file), "get", "--raw", "/version")
        assert done.returncode == 0, done.stderr
        access = open_access("", file, keys=tmp_path)
        assert Api(access).get("/version") == {}
        with pytest.raises(ProviderError):
            open_websocket(access, "/version", ())
        # Some kubectl versions request the server version first.
        assert len(proxy.asked) == len(seen) >= 3
        assert set(proxy.asked) == {url.removeprefix("https://")}
