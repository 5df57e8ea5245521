"""Detects that a member crashed or stopped without waiting for the next poll.

An idle HTTP/2 connection to the member closes at that moment. It sends no requests, so it needs no
permission, quorum or leader, and it does not delay etcd's shutdown. See
docs/decisions/0003-idle-connection.md.
"""

from __future__ import annotations

import contextlib
import socket
import threading
import time
from collections.abc import Callable

from etcdtui.etcd.access import Target
from etcdtui.etcd.rpc.idle_connection import WATCHER, IdleConnection
from etcdtui.shared_threads import SHARED

_MIN_RECONNECT_DELAY, _MAX_RECONNECT_DELAY = 0.2, 600.0
"""The delay doubles after each failed attempt, because etcd logs every failed handshake."""


class Disconnects:
    """Runs callbacks in a shared thread whenever an established connection to an endpoint is lost."""

    def __init__(self, target: Target) -> None:
        self._target = target
        self._lock = threading.Lock()
        self._callbacks: tuple[Callable[[], None], ...] = ()
        self._answered = False
        self._closed = False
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
        if (connection := self._connection) is not None:
            with contextlib.suppress(OSError):
                # This wakes the watcher thread. SSLSocket.shutdown would free TLS state that the thread uses.
                socket.socket.shutdown(connection, socket.SHUT_RDWR)

    def close(self) -> None:
        """Stop watching, without waiting for a running callback."""
        self._closed = True
        self.broken()

    def _watch(self) -> None:
        with self._lock:
            if self._watching or self._closed or not (self._answered and self._callbacks):
                return
            self._watching = True
        SHARED.run(self._connect)

    def _connect(self) -> None:
        idle = None
        with contextlib.suppress(OSError, ValueError):
            idle = IdleConnection(self._target)
            # Store the socket before checking `_closed`, so that a concurrent `close` cannot miss it.
            self._connection = idle.socket
            if not self._closed and idle.handshake():
                WATCHER.watch(idle, lambda: SHARED.run(lambda: self._disconnected(_MIN_RECONNECT_DELAY)))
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
            if self._closed:
                return
            callback()
        self._delay = delay
        SHARED.run_at(time.monotonic() + delay, self._reconnect)

    def _reconnect(self) -> None:
        with self._lock:
            self._watching = False
        self._watch()
