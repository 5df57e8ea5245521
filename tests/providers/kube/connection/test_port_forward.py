"""Errors of an endpoint behind a port-forward when a request gets no response. Runs without Kubernetes."""

import socket
import threading
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from etcdtui.errors import ProviderError, Unreachable
from etcdtui.etcd.access import Target
from etcdtui.providers.kube.connection import port_forward
from etcdtui.providers.kube.connection.port_forward import ForwardFailure, PortForward, PortForwards, tunneled
from tests.support.timeouts import scaled_timeout


class Silent:
    """A fake endpoint that runs a callback and then fails on every request.

    Does not prove real gRPC errors.
    """

    target = Target("http://etcd-0:2379", "etcd-0:2379")

    def __init__(self, meets: Callable[[], None]) -> None:
        self._meets = meets

    def __getattr__(self, name: str) -> Callable[..., Any]:
        return self._fail

    def _fail(self, *args: object) -> None:
        self._meets()
        raise Unreachable("connection reset")


BROKEN = ForwardFailure("the port-forward broke: reset", is_route_lost=True)
REFUSED = ForwardFailure("connection refused", is_route_lost=False)


@pytest.fixture
def forward(tmp_path: Path) -> Iterator[PortForward]:
    with closing(PortForward(None, "/pods/etcd-0", 2379, tmp_path / "0.sock")) as forward:  # type: ignore[arg-type]
        yield forward


def receive_data(forward: PortForward) -> None:
    remote = SimpleNamespace(recv_data_frame=lambda **_: (2, SimpleNamespace(data=b"\0answer")))
    near: Any = SimpleNamespace(sendall=lambda _: None)
    forward._receive(near, remote, {})


@pytest.mark.parametrize("mended", [False, True])
def test_broken_port_forward_is_not_reported_as_a_dead_member(forward: PortForward, mended: bool) -> None:
    def broken() -> None:
        forward.failure = BROKEN
        if mended:
            receive_data(forward)

    with pytest.raises(ProviderError, match=BROKEN.message):
        tunneled(Silent(broken), forward, None, lambda: "").status(1.0)


def test_lost_route_explains_errors_until_grpc_has_reconnected(
    forward: PortForward, monkeypatch: pytest.MonkeyPatch
) -> None:
    endpoint = tunneled(Silent(lambda: None), forward, None, lambda: "")
    forward.failure = BROKEN
    receive_data(forward)

    monkeypatch.setattr(port_forward, "RECONNECT_TIME", 3600)
    with pytest.raises(ProviderError, match=BROKEN.message):
        endpoint.status(1.0)

    monkeypatch.setattr(port_forward, "RECONNECT_TIME", 0)
    with pytest.raises(Unreachable, match="connection reset"):
        endpoint.status(1.0)


def test_member_that_dies_right_after_a_lost_route_is_reported(forward: PortForward) -> None:
    forward.failure = BROKEN
    receive_data(forward)
    forward.failure = REFUSED

    with pytest.raises(Unreachable, match=REFUSED.message):
        tunneled(Silent(lambda: None), forward, None, lambda: "").status(1.0)


def test_unused_prepared_connection_is_closed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """etcd cannot shut down while a connection that has sent no data is still open."""
    ended = threading.Event()

    class Websocket:
        def shutdown(self) -> None:
            ended.set()

    monkeypatch.setattr(port_forward, "PREPARED_CONNECTION_TTL", 0.05)
    monkeypatch.setattr(port_forward, "open_websocket", lambda *_: Websocket())
    forward = PortForward(None, "/api/v1/namespaces/x/pods/etcd-0", 2379, tmp_path / "0.sock")  # type: ignore[arg-type]
    try:
        forward.prepare()
        assert ended.wait(scaled_timeout(10))
    finally:
        forward.close()


def test_suspended_port_forward_opens_no_connection_to_the_pod(monkeypatch: pytest.MonkeyPatch) -> None:
    attempts = []

    def refuse(_access: object, path: str, _query: object) -> None:
        attempts.append(path)
        raise ProviderError("no API server")

    def connect() -> None:
        with socket.socket(socket.AF_UNIX) as client:
            client.connect(str(forward.address))
            assert client.recv(1) == b""

    monkeypatch.setattr(port_forward, "open_websocket", refuse)
    access: Any = SimpleNamespace(tasks=SimpleNamespace(own=lambda owned, _close: owned))
    with closing(PortForwards()) as forwards, closing(forwards.to(access, "x", "etcd-0", 2379)) as forward:
        with forwards.suspended("etcd-0"):
            connect()
        assert not attempts and forward.failure and not forward.failure.is_route_lost

        connect()
        assert attempts == ["/api/v1/namespaces/x/pods/etcd-0/portforward"]


def test_only_the_first_answer_after_an_error_is_reported(forward: PortForward) -> None:
    reports = []
    forward.on_recovery = lambda: reports.append("recovered")
    receive_data(forward)
    assert not reports

    forward.failure = REFUSED
    receive_data(forward)
    receive_data(forward)
    assert reports == ["recovered"]
