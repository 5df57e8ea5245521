"""A TCP relay that adds a round-trip time. It does not limit the bandwidth or lose packets."""

from __future__ import annotations

import contextlib
import socket
import socketserver
import threading
import time
from collections.abc import Iterator
from queue import SimpleQueue


@contextlib.contextmanager
def slow_link(port: int, round_trip: float) -> Iterator[int]:
    """Yield a loopback port that leads to another one. `round_trip` is in seconds."""

    class Handler(socketserver.BaseRequestHandler):
        def handle(self) -> None:
            # The TCP handshake.
            time.sleep(round_trip)
            with socket.create_connection(("127.0.0.1", port)) as far:
                back = threading.Thread(target=_copy, args=(far, self.request, round_trip / 2))
                back.start()
                _copy(self.request, far, round_trip / 2)
                back.join()

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler) as server:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield server.server_address[1]
        finally:
            server.shutdown()


def _copy(source: socket.socket, target: socket.socket, delay: float) -> None:
    chunks = SimpleQueue[tuple[float, bytes] | None]()

    def receive() -> None:
        with contextlib.suppress(OSError):
            while data := source.recv(65536):
                # A delayed ACK of the relay would add to the round-trip time.
                source.setsockopt(socket.IPPROTO_TCP, socket.TCP_QUICKACK, 1)
                chunks.put((time.monotonic() + delay, data))
        chunks.put(None)

    threading.Thread(target=receive).start()
    with contextlib.suppress(OSError):
        target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        for due, data in iter(chunks.get, None):
            time.sleep(max(0.0, due - time.monotonic()))
            target.sendall(data)
        target.shutdown(socket.SHUT_WR)
