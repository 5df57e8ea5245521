"""A TCP relay that adds a round-trip time, and can limit the bandwidth. It loses no packets."""

import contextlib
import math
import socket
import socketserver
import threading
import time
from collections.abc import Iterator
from queue import SimpleQueue


class _Direction:
    """One direction of the link. All connections share its bandwidth."""

    def __init__(self, delay: float, bits_per_second: float) -> None:
        self._delay = delay
        self._bits_per_second = bits_per_second
        self._busy_until = 0.0
        self._lock = threading.Lock()

    def arrival(self, size: int) -> float:
        """Queue some bytes, and return the time at which they arrive."""
        with self._lock:
            self._busy_until = max(self._busy_until, time.monotonic()) + 8 * size / self._bits_per_second
            return self._busy_until + self._delay


@contextlib.contextmanager
def slow_link(port: int, round_trip: float, bits_per_second: float = math.inf) -> Iterator[int]:
    """Yield a loopback port that leads to another one. `round_trip` is in seconds."""
    up = _Direction(round_trip / 2, bits_per_second)
    down = _Direction(round_trip / 2, bits_per_second)

    class Handler(socketserver.BaseRequestHandler):
        def handle(self) -> None:
            # The TCP handshake.
            time.sleep(round_trip)
            with socket.create_connection(("127.0.0.1", port)) as far:
                back = threading.Thread(target=_copy, args=(far, self.request, down))
                back.start()
                _copy(self.request, far, up)
                back.join()

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler) as server:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield server.server_address[1]
        finally:
            server.shutdown()


def _copy(source: socket.socket, target: socket.socket, direction: _Direction) -> None:
    chunks = SimpleQueue[tuple[float, bytes] | None]()

    def receive() -> None:
        with contextlib.suppress(OSError):
            while data := source.recv(65536):
                # A delayed ACK of the relay would add to the round-trip time.
                source.setsockopt(socket.IPPROTO_TCP, socket.TCP_QUICKACK, 1)
                chunks.put((direction.arrival(len(data)), data))
        chunks.put(None)

    threading.Thread(target=receive).start()
    with contextlib.suppress(OSError):
        target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        for due, data in iter(chunks.get, None):
            time.sleep(max(0.0, due - time.monotonic()))
            target.sendall(data)
        target.shutdown(socket.SHUT_WR)
