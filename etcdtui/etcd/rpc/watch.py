"""Watch streams for the key browser.

etcd waits for open streams when it shuts down, so they are cancelled as soon as the member begins to stop
(see `etcdtui.etcd.rpc.disconnects`).
"""

import threading
from collections.abc import Iterator
from typing import Any

import grpc
from etcd3 import etcdrpc

from etcdtui.errors import Unreachable
from etcdtui.etcd.errors import explain
from etcdtui.etcd.rpc.client import Client, GrpcConnection
from etcdtui.etcd.rpc.messages import key_value
from etcdtui.etcd.values import KeyEvent, KeyEvents

_COMPACTED = "etcdserver: mvcc: required revision has been compacted"
_DELETE = 1
"""``Event.DELETE`` of etcd's API."""


def watch_method(client: Client) -> Any:
    """Return the gRPC method Watch, for which etcd3's client has no public stub."""
    return etcdrpc.WatchStub(client.channel).Watch


class Watches:
    """The open watch streams of one endpoint."""

    def __init__(self, connection: GrpcConnection) -> None:
        self._connection = connection
        self._open: set[StreamedWatch] = set()
        self._lock = threading.Lock()
        connection.disconnects.add(self._interrupt)

    def open(self, **fields: Any) -> StreamedWatch:
        """Start a watch with the fields of WatchCreateRequest."""
        request = etcdrpc.WatchCreateRequest(**fields)
        watch = StreamedWatch(self._connection, request, self._forget)
        with self._lock:
            self._open.add(watch)
        return self._connection.tasks.own(watch, StreamedWatch.interrupt)

    def _forget(self, watch: StreamedWatch) -> None:
        with self._lock:
            self._open.discard(watch)

    def _interrupt(self) -> None:
        with self._lock:
            watches = tuple(self._open)
        for watch in watches:
            watch.interrupt()


class StreamedWatch:
    """One watch stream. Implements `etcdtui.etcd.api.Watch`."""

    def __init__(self, connection: GrpcConnection, request: Any, on_close: Any) -> None:
        self._connection = connection
        self._on_close = on_close
        self._ended = threading.Event()
        self._interrupted = False
        self._call = connection.open(watch_method, self._requests(request))

    def _requests(self, request: Any) -> Iterator[Any]:
        yield etcdrpc.WatchRequest(create_request=request)
        # Keep the request stream open, because a gRPC proxy stops the watch when it closes.
        self._ended.wait()

    def __iter__(self) -> Iterator[KeyEvents]:
        try:
            with self._connection.logged("Watch/Watch"):
                for answer in self._call:
                    if answer.canceled:
                        reason = _COMPACTED if answer.compact_revision else answer.cancel_reason
                        raise explain("UNKNOWN", reason, self._connection.target, 0)
                    events = tuple(map(_event, answer.events))
                    yield KeyEvents(answer.header.revision, events, answer.fragment)
        except grpc.RpcError as exc:
            if self._interrupted:
                raise Unreachable(f"{self._connection.target.url} closed the watch") from None
            if not self._ended.is_set():
                raise self._connection.error(exc, 0) from None
        finally:
            self.close()

    def interrupt(self) -> None:
        """Cancel the watch because its member stops or its connection closes. The consumer gets an error."""
        self._interrupted = True
        self.close()

    def close(self) -> None:
        self._ended.set()
        self._call.cancel()
        self._on_close(self)


def _event(event: Any) -> KeyEvent:
    previous = key_value(event.prev_kv) if event.HasField("prev_kv") else None
    return KeyEvent(event.type == _DELETE, key_value(event.kv), previous)
