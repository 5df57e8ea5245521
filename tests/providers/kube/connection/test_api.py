"""Tests lost responses and retries of API server requests, over real connections."""

import contextlib
import threading
import time
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import ClassVar

import pytest
import yaml

from etcdtui.errors import OutcomeUnknown, ProviderError
from etcdtui.providers.kube.connection.api import Api
from etcdtui.providers.kube.connection.kubeconfig import open_access
from etcdtui.providers.kube.connection.websocket import open_websocket
from etcdtui.providers.timeouts import extended_timeouts
from tests.support.timeouts import scaled_timeout


class Forgetful(BaseHTTPRequestHandler):
    """Reads each request and closes the connection without responding."""

    def handle_one_request(self) -> None:
        self.rfile.readline()
        self.close_connection = True


@contextlib.contextmanager
def served_by(handler: type[BaseHTTPRequestHandler], folder: Path) -> Iterator[Api]:
    server = ThreadingHTTPServer(("127.0.0.1", 0), handler)
    threading.Thread(target=server.serve_forever, args=(0.1,), daemon=True).start()
    file = folder / "kubeconfig"
    content = {
        "clusters": [{"name": "c", "cluster": {"server": f"http://127.0.0.1:{server.server_port}"}}],
        "users": [{"name": "c", "user": {}}],
        "contexts": [{"name": "c", "context": {"cluster": "c", "user": "c"}}],
    }
    file.write_text(yaml.safe_dump(content))
    yield Api(open_access("c", file, keys=folder))
    server.shutdown()
    server.server_close()


@pytest.fixture
def api(tmp_path: Path) -> Iterator[Api]:
    with served_by(Forgetful, tmp_path) as found:
        yield found


def test_write_with_lost_response_has_unknown_outcome(api: Api) -> None:
    path = "/apis/apps/v1/namespaces/etcd/statefulsets/etcd"
    changes: list[Callable[[], object]] = [
        lambda: api.patch(path, {}), lambda: api.delete(path), lambda: api.post(path, {}),
    ]  # fmt: skip
    for change in changes:
        with pytest.raises(OutcomeUnknown):
            change()
    looks: list[Callable[[], object]] = [
        lambda: api.get(path), lambda: api.apply(path, {}, "etcdtui", dry_run=True),
    ]  # fmt: skip
    for harmless in looks:
        with pytest.raises(ProviderError) as caught:
            harmless()
        assert not isinstance(caught.value, OutcomeUnknown)


class Slow(BaseHTTPRequestHandler):
    """Responds once the `told` event is set."""

    told: ClassVar[threading.Event]

    def do_GET(self) -> None:
        self.told.wait(scaled_timeout(60))
        self.send_response(200)
        self.send_header("Content-Length", "2")
        self.end_headers()
        self.wfile.write(b"{}")

    def log_message(self, *args: object) -> None:
        """Suppress request logging."""


def test_plan_step_uses_a_longer_timeout(tmp_path: Path) -> None:
    Slow.told = threading.Event()
    with served_by(Slow, tmp_path) as api:
        with pytest.raises(ProviderError, match="no answer in time"):
            api.get("/x", timeout=0.1)
        threading.Timer(0.5, Slow.told.set).start()
        with extended_timeouts():
            assert api.get("/x", timeout=0.1) == {}


def test_write_that_was_never_sent_is_a_plain_failure(api: Api) -> None:
    api.access.configuration.host = "http://127.0.0.1:1"
    with pytest.raises(ProviderError) as caught:
        api.delete("/api/v1/namespaces/etcd/pods/etcd-0")
    assert not isinstance(caught.value, OutcomeUnknown)


class Busy(BaseHTTPRequestHandler):
    """Responds with the queued statuses and Retry-After values, then with 200."""

    protocol_version = "HTTP/1.1"
    answers: ClassVar[list[tuple[int, str]]] = []
    asked: ClassVar[list[str]] = []

    def do_GET(self) -> None:
        self.asked.append(self.command)
        self.rfile.read(int(self.headers.get("Content-Length") or 0))
        status, wait = self.answers.pop(0) if self.answers else (200, "")
        self.send_response(status)
        if wait:
            self.send_header("Retry-After", wait)
        self.send_header("Content-Length", "2")
        self.end_headers()
        self.wfile.write(b"{}")

    do_PATCH = do_POST = do_DELETE = do_GET

    def log_message(self, *args: object) -> None:
        """Suppress request logging."""


@pytest.fixture
def busy(tmp_path: Path) -> Iterator[Api]:
    with served_by(Busy, tmp_path) as found:
        Busy.answers.clear()
        Busy.asked.clear()
        yield found


def test_request_is_retried_after_retry_after(busy: Api) -> None:
    Busy.answers += [(429, "1"), (429, "0")]
    began = time.monotonic()
    assert busy.patch("/x", {}) == {}
    assert time.monotonic() - began >= 1 and Busy.asked == ["PATCH"] * 3
    Busy.answers += [(503, "0"), (500, "0")]
    assert busy.get("/x") == {}
    assert Busy.asked[3:] == ["GET"] * 3


@pytest.mark.parametrize(("status", "wait"), [(503, "0"), (500, "0"), (504, "0"), (429, ""), (429, "3600")])
def test_write_is_not_retried_if_it_may_have_applied_or_retry_after_is_unusable(
    busy: Api, status: int, wait: str
) -> None:
    Busy.answers.append((status, wait))
    with pytest.raises(ProviderError):
        busy.post("/x", {})
    assert Busy.asked == ["POST"]


def test_retries_stop_after_as_many_attempts_as_kubectl_makes(busy: Api) -> None:
    Busy.answers += [(429, "0")] * 20
    with pytest.raises(ProviderError, match="API server"):
        busy.get("/x")
    assert len(Busy.asked) == 11


def test_websocket_is_retried_when_server_is_busy(busy: Api) -> None:
    Busy.answers += [(429, "0"), (404, "")]
    with pytest.raises(ProviderError):
        open_websocket(busy.access, "/x", ())
    assert len(Busy.asked) == 2
