"""Connections that make no call and tell, by their end, that a member has ended."""

from __future__ import annotations

import selectors
import threading
from collections.abc import Callable

from etcdtui.etcd.access import Target
from etcdtui.etcd.rpc.http2 import GOAWAY, PREFACE, SETTINGS, Http2Connection, frame

_CONNECT_TIMEOUT = 5.0
"""Seconds for each part of connecting."""


class IdleConnection(Http2Connection):
    """Says no more than its greeting. Blocks; raises OSError or ValueError."""

    def __init__(self, target: Target) -> None:
        # Nothing secret is sent, and no answer is trusted.
        super().__init__(target, _CONNECT_TIMEOUT, verify=False)
        self._greeted = False

    def is_greeted(self) -> bool:
        """Greet the server and return whether it answers as one."""
        self.socket.sendall(PREFACE + frame(SETTINGS))
        while not self._greeted:
            if not self._take():
                return False
        self.socket.setblocking(False)
        return True

    def goes_on(self) -> bool:
        """Take what has arrived, without waiting; return False at the end of the connection."""
        try:
            while self._take():
                pass
        except BlockingIOError:
            return True
        except OSError as error:
            import ssl

            return isinstance(error, ssl.SSLWantReadError)
        return False

    def _take(self) -> bool:
        """Receive once; return whether the connection goes on."""
        frames = self.receive()
        kinds = {each.kind for each in frames or ()}
        self._greeted = self._greeted or SETTINGS in kinds
        return frames is not None and GOAWAY not in kinds


class _Watcher:
    """Waits for the ends of all idle connections in one thread."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._selector: selectors.BaseSelector | None = None

    def watch(self, connection: IdleConnection, ended: Callable[[], None]) -> None:
        """Call `ended` once the connection has ended, and close it; `ended` must not block."""
        with self._lock:
            if self._selector is None:
                self._selector = selectors.DefaultSelector()
                threading.Thread(target=self._run, name="etcdtui-ends", daemon=True).start()
        # TLS may hold back what it has read already, and the socket says nothing of it.
        if connection.goes_on():
            self._selector.register(connection.socket, selectors.EVENT_READ, (connection, ended))
        else:
            connection.socket.close()
            ended()

    def _run(self) -> None:
        assert self._selector is not None  # noqa: S101  # made before this thread
        while True:
            for key, _ in self._selector.select():
                connection, ended = key.data
                if not connection.goes_on():
                    self._selector.unregister(connection.socket)
                    connection.socket.close()
                    ended()


WATCHER = _Watcher()
