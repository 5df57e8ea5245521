"""Detects that a member crashed or stopped without waiting for the next poll.

An idle HTTP/2 connection to the member closes at that moment. It sends no requests, so it needs no
permission, quorum or leader, and it does not delay etcd's shutdown. See
docs/decisions/0003-idle-connection.md.
"""

import selectors
import socket
import ssl
import threading
from collections.abc import Callable
from functools import partial

from etcdtui.debug_log import suppress
from etcdtui.etcd.access import Target
from etcdtui.etcd.rpc.tls import connect
from etcdtui.etcd.sockets import IoTasks, shut_down
from etcdtui.tasks import Tasks

_PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
_SETTINGS = 4
_PING = 6
_GOAWAY = 7
_ACK = 1
_FRAME_HEADER_SIZE = 9


def _frame(kind: int, flags: int = 0, payload: bytes = b"") -> bytes:
    return len(payload).to_bytes(3) + bytes((kind, flags)) + bytes(4) + payload


class IdleConnection:
    """Just enough HTTP/2 (RFC 9113) to keep a connection open. Raises OSError or ValueError."""

    def __init__(self, target: Target, tasks: IoTasks) -> None:
        # The certificate is not verified because no secret is sent and no response is trusted.
        self.socket = connect(target, tasks)
        self._buffer = b""
        self._has_settings = False

    def handshake(self) -> bool:
        """Send the preface and wait for the server's settings. Return False if it closes the connection."""
        self.socket.sendall(_PREFACE + _frame(_SETTINGS))
        while not self._has_settings:
            if not self._receive():
                return False
        self.socket.setblocking(False)  # noqa: FBT003  (takes no keyword)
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
            kind = self._buffer[3]
            flags = self._buffer[4]
            payload = self._buffer[_FRAME_HEADER_SIZE:end]
            self._buffer = self._buffer[end:]
            if kind == _GOAWAY:
                return False
            if kind in (_SETTINGS, _PING) and not flags & _ACK:
                self.socket.sendall(_frame(kind, _ACK, payload if kind == _PING else b""))
            self._has_settings |= kind == _SETTINGS
        return bool(data)


class _Watcher:
    """Watches all idle connections in one task, which exits with the last connection."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._tasks = Tasks("etcd")
        self._selector: selectors.BaseSelector | None = None

    def watch(self, connection: IdleConnection, on_close: Callable[[], object]) -> None:
        """Call `on_close`, which must not block, when the server closes the connection."""
        # OpenSSL may have buffered data already, in which case the socket would not become readable.
        if not connection.is_open():
            connection.socket.close()
            on_close()
            return
        with self._lock:
            is_first = self._selector is None
            self._selector = selector = self._selector or selectors.DefaultSelector()
            selector.register(connection.socket, selectors.EVENT_READ, (connection, on_close))
        if is_first:
            self._tasks.spawn("disconnects", partial(self._run, selector))

    def _run(self, selector: selectors.BaseSelector) -> None:
        while True:
            for key, _ in selector.select():
                connection, on_close = key.data
                if not connection.is_open():
                    selector.unregister(connection.socket)
                    connection.socket.close()
                    on_close()
            with self._lock:
                if not selector.get_map():
                    self._selector = None
                    selector.close()
                    return


WATCHER = _Watcher()


_MIN_RECONNECT_DELAY, _MAX_RECONNECT_DELAY = 0.2, 600.0
"""The delay doubles after each failed attempt, because etcd logs every failed handshake."""


class Disconnects:
    """Runs callbacks in a shared thread whenever an established connection to an endpoint is lost."""

    def __init__(self, target: Target, tasks: IoTasks) -> None:
        self._target = target
        self._tasks = tasks
        self._lock = threading.Lock()
        self._callbacks: tuple[Callable[[], None], ...] = ()
        self._answered = False
        self._watching = False
        """True while the idle connection is open or connecting, and during the reconnect delay."""
        self._connection: socket.socket | None = None
        self._delay = _MIN_RECONNECT_DELAY

    def add(self, callback: Callable[[], None]) -> None:
        """Register a callback for every future disconnect. It must not raise."""
        with self._lock:
            self._callbacks = (*self._callbacks, callback)
        self._watch()

    def established(self) -> None:
        """Record that the endpoint answered a request, and open the idle connection if necessary."""
        if not self._answered:
            self._answered = True
            self._watch()

    def broken(self) -> None:
        """Record that a request lost its connection, and close the idle connection, which may be dead too."""
        shut_down(self._connection)

    def _watch(self) -> None:
        with self._lock:
            if self._watching or not (self._answered and self._callbacks):
                return
            self._watching = True
        self._tasks.schedule("idle connection", self._connect)

    def _connect(self) -> None:
        idle = None
        with suppress(OSError, ValueError):
            idle = IdleConnection(self._target, self._tasks)
            self._connection = idle.socket
            if idle.handshake():
                report = partial(self._disconnected, _MIN_RECONNECT_DELAY)
                WATCHER.watch(idle, partial(self._tasks.schedule, "disconnected", report))
                return
        if idle is not None:
            idle.socket.close()
        # The member answered a moment ago, so a failed attempt counts as a disconnect too.
        self._disconnected(min(2 * self._delay, _MAX_RECONNECT_DELAY))

    def _disconnected(self, delay: float) -> None:
        """Run the callbacks, and allow a new idle connection after `delay` seconds."""
        self._connection = None
        self._answered = False
        for callback in self._callbacks:
            if self._tasks.closed.is_set():
                return
            callback()
        self._delay = delay
        self._tasks.schedule("reconnect", self._reconnect, delay)

    def _reconnect(self) -> None:
        with self._lock:
            self._watching = False
        self._watch()
