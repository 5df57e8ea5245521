"""Tests against a fake API server that refuses, redirects or stalls. It is not a real Kubernetes."""

import contextlib
import re
import socket
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from typing import Any, cast

import pytest
import yaml

from etcdtui.config.remote import KubeProfile
from etcdtui.errors import ProviderError
from etcdtui.providers.kube.connection.api import Api
from etcdtui.providers.kube.connection.kubeconfig import open_access
from etcdtui.providers.kube.connection.websocket import ExecTarget, execute, open_websocket
from etcdtui.providers.kube.provider import KubeProvider
from etcdtui.providers.kube.statefulset.observe.reader import PodWatch
from etcdtui.tasks import Tasks
from tests.support.etcd import free_ports
from tests.support.https import serving
from tests.support.leaks import no_leaks
from tests.support.pki import make_pki
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until


@dataclass
class Server:
    """The fake server's behavior and the tokens that it received."""

    url: str = ""
    ca: Path = Path()
    good: str = "Bearer good"
    redirects_to: str = ""
    tokens: list[str] = field(default_factory=list)
    body: bytes = b"{}"
    """The response body. It is repeated endlessly unless it is ``{}``."""
    pause: float = 0
    together: threading.Barrier = field(default_factory=lambda: threading.Barrier(1))
    """Refusals are delayed until this barrier's number of requests has arrived."""

    def kubeconfig(self, file: Path, user: dict[str, Any]) -> Path:
        """Write a kubeconfig that points to this server."""
        cluster = {"server": self.url, "certificate-authority": str(self.ca)}
        content = {
            "clusters": [{"name": "c", "cluster": cluster}],
            "users": [{"name": "u", "user": user}],
            "contexts": [{"name": "x", "context": {"cluster": "c", "user": "u"}}],
            "current-context": "x",
        }
        file.write_text(yaml.safe_dump(content))
        return file


@contextlib.contextmanager
def server(root: Path) -> Iterator[Server]:
    pki, state = make_pki(root), Server()

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            token = self.headers.get("Authorization", "")
            state.tokens.append(token)
            if token != state.good:
                with contextlib.suppress(threading.BrokenBarrierError):
                    state.together.wait(scaled_timeout(20))
            status = 307 if state.redirects_to else 200 if token == state.good else 401
            self.send_response(status)
            if state.redirects_to:
                self.send_header("Location", f"{state.redirects_to}{self.path}")
            if state.body == b"{}":
                self.send_header("Content-Length", "2")
            self.end_headers()
            with contextlib.suppress(OSError):
                self.wfile.write(state.body)
                while state.body != b"{}":
                    time.sleep(state.pause)
                    self.wfile.write(state.body)

        def log_message(self, *args: object) -> None:
            """Suppress request logging."""

    with serving(Handler, pki) as url:
        state.url, state.ca = url, pki.ca
        yield state


def test_concurrent_refused_requests_share_one_token_renewal(tmp_path: Path) -> None:
    """A plugin may open a browser, and some tokens can be used only once."""
    runs = tmp_path / "runs"
    script = tmp_path / "plugin"
    script.write_text(
        f"""#!/bin/sh
echo run >> {runs}
if [ "$(grep -c run {runs})" = 1 ]; then token=old; else token=good; fi
echo '{{"status": {{"token": "'$token'"}}}}'
"""
    )
    script.chmod(0o755)
    user = {"exec": {"apiVersion": "client.authentication.k8s.io/v1", "command": str(script)}}
    with server(tmp_path / "pki") as asked:
        asked.together = threading.Barrier(6)
        api = Api(open_access("", asked.kubeconfig(tmp_path / "config", user), keys=tmp_path))
        with ThreadPoolExecutor(6) as pool:
            answers = list(pool.map(lambda _: api.get("/version", timeout=30), range(6)))
    assert answers == [{}] * 6
    assert runs.read_text().split() == ["run", "run"]


def test_token_is_never_sent_to_another_server(tmp_path: Path) -> None:
    """Covers both a redirect and a kubeconfig that has changed in the meantime."""
    with server(tmp_path / "a") as asked, server(tmp_path / "b") as other:
        file = asked.kubeconfig(tmp_path / "config", {"token": "good"})
        access = open_access("", file, keys=tmp_path)
        asked.redirects_to = other.url
        with pytest.raises(ProviderError, match="Redirect limit"):
            open_websocket(access, "/api/v1/namespaces/a/pods/b/portforward", [("ports", "2379")])
        with pytest.raises(ProviderError):
            Api(access).get("/version")
        assert not other.tokens
        asked.redirects_to, asked.good = "", "Bearer next"
        other.kubeconfig(file, {"token": "secret-of-the-other"})
        with pytest.raises(ProviderError, match="not authenticated"):
            Api(access).get("/version")
        assert "Bearer secret-of-the-other" not in asked.tokens


def test_idle_stream_is_closed_as_soon_as_it_is_unwanted(tmp_path: Path) -> None:
    """For example the log of a quiet pod, after its panel is closed."""
    unwanted = threading.Event()
    with server(tmp_path / "pki") as asked:
        api = Api(open_access("", asked.kubeconfig(tmp_path / "config", {"token": "good"}), keys=tmp_path))
        asked.body, asked.pause = b" ", 3000
        reader = threading.Thread(
            target=lambda: list(api.lines("/log", None, 3600, unwanted.is_set)), daemon=True
        )
        reader.start()
        reader.join(1)
        assert reader.is_alive()
        unwanted.set()
        reader.join(scaled_timeout(30))
        assert not reader.is_alive()
        asked.body = b"{}"


def test_renewed_ca_is_reloaded(tmp_path: Path) -> None:
    with server(tmp_path / "pki") as asked:
        right, asked.ca = asked.ca, make_pki(tmp_path / "old").ca
        file = asked.kubeconfig(tmp_path / "config", {"token": "good"})
        api = Api(open_access("", file, keys=tmp_path))
        asked.ca = right
        asked.kubeconfig(file, {"token": "good"})
        assert api.get("/version") == {}


@pytest.mark.parametrize("is_same_cluster", [True, False])
def test_new_address_is_followed_only_with_the_same_ca(tmp_path: Path, is_same_cluster: bool) -> None:
    with server(tmp_path / "pki") as new:
        ca = new.ca if is_same_cluster else make_pki(tmp_path / "other").ca
        old = Server(f"https://127.0.0.1:{free_ports(1)[0]}", ca)
        file = old.kubeconfig(tmp_path / "config", {"token": "old"})
        api = Api(open_access("", file, keys=tmp_path))
        new.kubeconfig(file, {"token": "good"})
        with pytest.raises(ProviderError, match="refused"):
            api.get("/version")

        if is_same_cluster:
            assert api.get("/version") == {}
            assert new.tokens == ["Bearer good"]
        else:
            with pytest.raises(ProviderError, match=f"now at {new.url}: restart etcdtui"):
                api.get("/version")
            assert not new.tokens


def test_endless_response_is_aborted(tmp_path: Path) -> None:
    """Covers both a fast response and one that arrives byte by byte."""
    with server(tmp_path / "pki") as asked:
        api = Api(open_access("", asked.kubeconfig(tmp_path / "config", {"token": "good"}), keys=tmp_path))
        asked.body = b" " * (1 << 20)
        with pytest.raises(ProviderError, match="sent more than 16 MiB"):
            api.get("/version", timeout=60)
        asked.body, asked.pause = b" ", 0.02
        with pytest.raises(ProviderError, match="timed out while reading the response"):
            api.get("/version", timeout=0.5)
        asked.body = b"{}"


class EndsAtOnce:
    """A fake API server, or a proxy in front of it, that closes every watch immediately."""

    def __init__(self, event: bytes = b"") -> None:
        self.lists = self.watches = 0
        self._event = event

    def get(self, path: str, query: dict[str, str]) -> dict[str, Any]:
        del path, query
        self.lists += 1
        return {"metadata": {"resourceVersion": "1"}, "items": []}

    def lines(self, path: str, query: dict[str, str], timeout: float) -> Iterator[bytes]:
        del path, query, timeout
        self.watches += 1
        return iter([self._event] if self._event else [])


@pytest.mark.slow
@pytest.mark.parametrize("event", [b"", b'{"type": "ERROR", "object": {"code": 410}}'])
def test_watch_that_closes_immediately_is_reopened_after_a_delay(event: bytes) -> None:
    api = EndsAtOnce(event)
    with Tasks("") as tasks:
        PodWatch(cast(Api, api), "/api/v1/pods", "app=etcd", lambda *_: None, tasks).start()
        time.sleep(1.5)
    assert 1 <= api.watches <= 3
    assert api.lists <= api.watches + 1


@pytest.mark.parametrize("hangs", ["plugin", "handshake", "response"])
def test_close_ends_a_connection_attempt_that_hangs(tmp_path, hangs):
    started = tmp_path / "started"
    plugin = {"exec": {"command": "sh", "args": ["-c", f": >{started}; exec sleep 600"]}}
    with no_leaks(), socket.create_server(("127.0.0.1", 0)) as silent, contextlib.ExitStack() as stack:
        url = f"{'http' if hangs == 'response' else 'https'}://127.0.0.1:{silent.getsockname()[1]}"
        file = Server(url, make_pki(tmp_path).ca).kubeconfig(
            tmp_path / "config", plugin if hangs == "plugin" else {}
        )
        provider = KubeProvider(KubeProfile(name="test", kubeconfig=file, timeout=600))
        connecting = Tasks("").submit("connect", provider.connect)
        if hangs == "plugin":
            wait_until(started.exists, timeout=20, pause=0.01)
        else:
            assert stack.enter_context(silent.accept()[0]).recv(1)
        provider.close()
        assert isinstance(connecting.exception(scaled_timeout(3)), ProviderError)


def test_log_has_requests_but_no_credentials_or_arguments(tmp_path, caplog):
    caplog.set_level("DEBUG", "etcdtui")
    user = {"exec": {"command": "echo", "args": ['{"status": {"token": "planted"}}']}}
    with server(tmp_path) as asked:
        asked.good, asked.url = "Bearer planted", asked.url.replace("//", "//user:planted@")
        access = open_access("", asked.kubeconfig(tmp_path / "config", user), keys=tmp_path)
        Api(access).get("/version", {"query": "planted"})
        with pytest.raises(ProviderError):
            execute(ExecTarget(access, "x", "etcd-0", "etcd"), ["etcdctl", "put", "planted"], 5)
    for line in ("echo: .* exit 0", "GET /version: .* HTTP 200", "pods/etcd-0/exec: .* HTTP 200"):
        assert re.search(line, caplog.text)
    assert "planted" not in caplog.text


def test_log_tells_a_dry_run_from_a_change(tmp_path, caplog):
    caplog.set_level("DEBUG", "etcdtui")
    with server(tmp_path) as asked:
        api = Api(open_access("", asked.kubeconfig(tmp_path / "config", {"token": "t"}), keys=tmp_path))
        for request in (
            lambda: api.delete("/a", dryRun=["All"]),
            lambda: api.patch("/b", {}, {"dryRun": "All"}),
            lambda: api.delete("/c"),
        ):
            with pytest.raises(ProviderError):
                request()
    logged = set(re.findall(r":\d+ ([^:]* /\w): started", caplog.text))
    assert logged == {"dry run of DELETE /a", "dry run of PATCH /b", "DELETE /c"}
