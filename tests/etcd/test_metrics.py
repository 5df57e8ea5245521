"""Tests that the time and memory spent on a hostile member's `/metrics` are bounded."""

import contextlib
import socket
import threading
import time
from collections.abc import Callable, Iterator
from functools import partial
from http.client import HTTPException

import pytest

from etcdtui.errors import Refused
from etcdtui.etcd.access import ClientTls, Target
from etcdtui.etcd.rpc import dial
from etcdtui.etcd.rpc.metrics import MetricsConnection
from etcdtui.etcd.sockets import IoTasks
from etcdtui.model.monitoring import metrics
from etcdtui.tasks import Tasks
from tests.support.leaks import no_leaks
from tests.support.timeouts import scaled_timeout


@contextlib.contextmanager
def member(answer: Callable[[socket.socket], None]) -> Iterator[str]:
    """Yield the address of a server that handles every connection with `answer`."""

    def serve() -> None:
        with contextlib.suppress(OSError):
            while True:
                with contextlib.suppress(ConnectionError), listener.accept()[0] as connection:
                    connection.recv(4096)
                    answer(connection)

    with socket.create_server(("127.0.0.1", 0)) as listener:
        threading.Thread(target=serve, daemon=True).start()
        yield f"127.0.0.1:{listener.getsockname()[1]}"


def without_end(connection: socket.socket) -> None:
    """Send "100 Continue" forever."""
    while True:
        connection.sendall(b"HTTP/1.1 100 Continue\r\n\r\n" * 100)


def byte_by_byte(connection: socket.socket) -> None:
    """Send a header that never ends."""
    connection.sendall(b"HTTP/1.1 200 OK\r\nX-Header: ")
    while True:
        connection.sendall(b"x")
        time.sleep(0.1)


@pytest.mark.timeout(20)
@pytest.mark.parametrize("answer", [without_end, byte_by_byte])
def test_endless_response_times_out(answer: Callable[[socket.socket], None]) -> None:
    with member(answer) as address:
        began = time.monotonic()
        with pytest.raises((OSError, HTTPException, ValueError)):
            MetricsConnection(Target(f"http://{address}", address), IoTasks("")).read(1)
        assert time.monotonic() - began < scaled_timeout(3)


def test_values_that_overflow_are_ignored() -> None:
    lines = "".join(f'process_open_fds{{n="{n}"}} 1.7e308\n' for n in range(3))
    scrape = metrics.parse(f"\n# TYPE process_open_fds gauge\n{lines}".encode(), 1.0)
    assert metrics.measure([scrape]).files == 0


def test_too_many_series_are_rejected() -> None:
    lines = "".join(f'etcd_server_proposals_committed_total{{n="{n}"}} 1\n' for n in range(20_000))
    with pytest.raises(ValueError, match="too many"):
        metrics.parse(f"\n# TYPE etcd_server_proposals_committed_total counter\n{lines}".encode(), 1.0)


@pytest.mark.parametrize(
    "reply",
    [b"\0\0\6\4\0\0\0\0\0\0\5\0\0@\0\n", b"HTTP/\x80\x01 200\n", b"HTTP/1.0 400 Bad\r\n\r\n\0\1\xff\xfe"],
)
def test_bytes_of_another_protocol_are_not_shown(reply: bytes) -> None:
    with (
        member(lambda connection: connection.sendall(reply)) as address,
        contextlib.closing(dial(Target(f"http://{address}", address))) as api,
    ):
        for call in (api.metrics, api.v2_keys, partial(api.http_request, "/version", None)):
            try:
                text = str(call(scaled_timeout(5)))
            except Refused as error:
                text = str(error)
            assert text.isascii() and text.isprintable() and "\\x" not in text, text


@pytest.mark.parametrize("tls", [None, ClientTls(verify=False)])
def test_close_ends_a_request_to_a_frozen_member(tls):
    with no_leaks(), socket.create_server(("127.0.0.1", 0)) as frozen:
        address = f"127.0.0.1:{frozen.getsockname()[1]}"
        etcd = dial(Target(address, address, tls))
        reading = Tasks("").submit("metrics", lambda: etcd.metrics(600))
        with frozen.accept()[0] as accepted:
            assert accepted.recv(1)
            etcd.close()
            assert isinstance(reading.exception(scaled_timeout(3)), Refused)
