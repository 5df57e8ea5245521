"""An HTTP/2 connection that sends no requests, and the thread that waits for such connections to close.

Only the part of HTTP/2 (RFC 9113) that keeps a gRPC server from closing the connection is implemented.
"""

from __future__ import annotations

import selectors
import ssl
import threading
from collections.abc import Callable

from etcdtui.etcd.access import Target
from etcdtui.etcd.rpc.tls import connect

_PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
_SETTINGS, _PING, _GOAWAY = 4, 6, 7
_ACK = 1
_FRAME_HEADER_SIZE = 9


def _frame(kind: int, flags: int = 0, payload: bytes = b"") -> bytes:
    return len(payload).to_bytes(3) + bytes((kind, flags)) + bytes(4) + payload


class IdleConnection:
    """Sends the HTTP/2 preface and acknowledges settings and pings. Raises OSError or ValueError."""

    def __init__(self, target: Target) -> None:
        # The certificate is not verified because no secret is sent and no response is trusted.
        self.socket = connect(target)
        self._buffer = b""
        self._has_settings = False

    def handshake(self) -> bool:
        """Send the preface and wait for the server's settings. Return False if it closes the connection."""
        self.socket.sendall(_PREFACE + _frame(_SETTINGS))
        while not self._has_settings:
            if not self._receive():
                return False
        self.socket.setblocking(False)
        return True

    def is_open(self) -> bool:
        """Process pending frames without blocking, and return whether the connection is still open."""
        try:
            while self._receive():
                pass
        except OSError as error:
            return isinstance(error, BlockingIOError | ssl.SSLWantReadError)
        return False

    def _receive(self) -> bool:
        """Read from the socket once. Return False after EOF or GOAWAY."""
        data = self.socket.recv(1 << 16)
        self._buffer += data
        while len(self._buffer) >= (end := _FRAME_HEADER_SIZE + int.from_bytes(self._buffer[:3])):
            kind, flags, payload = self._buffer[3], self._buffer[4], self._buffer[_FRAME_HEADER_SIZE:end]
            self._buffer = self._buffer[end:]
            if kind == _GOAWAY:
                return False
            if kind in (_SETTINGS, _PING) and not flags & _ACK:
                self.socket.sendall(_frame(kind, _ACK, payload if kind == _PING else b""))
            self._has_settings |= kind == _SETTINGS
        return bool(data)


class _Watcher:
    """Watches all idle connections in one thread."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._selector: selectors.BaseSelector | None = None

    def watch(self, connection: IdleConnection, on_close: Callable[[], None]) -> None:
        """Call `on_close`, which must not block, when the server closes the connection."""
        with self._lock:
            if self._selector is None:
                self._selector = selectors.DefaultSelector()
                threading.Thread(
                    target=self._run, args=(self._selector,), name="etcdtui-ends", daemon=True
                ).start()
        # OpenSSL may have buffered data already, in which case the socket would not become readable.
        if connection.is_open():
            self._selector.register(connection.socket, selectors.EVENT_READ, (connection, on_close))
        else:
            connection.socket.close()
            on_close()

    @staticmethod
    def _run(selector: selectors.BaseSelector) -> None:
        while True:
            for key, _ in selector.select():
                connection, on_close = key.data
                if not connection.is_open():
                    selector.unregister(connection.socket)
                    connection.socket.close()
                    on_close()


WATCHER = _Watcher()
