"""Responses and WAL files that are encoded by hand."""

from collections.abc import Iterator
from concurrent import futures
from contextlib import contextmanager
from typing import Any

import google_crc32c
import grpc

from etcdtui.etcd.access import Target
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.rpc import dial
from etcdtui.etcd.storage.wal import METADATA, frame_of
from etcdtui.model.wire import encode


def _varint(value: int) -> bytes:
    out = b""
    while value > 0x7F:
        out += bytes([value & 0x7F | 0x80])
        value >>= 7
    return out + bytes([value])


def number(field: int, value: int) -> bytes:
    """Encode a varint field manually, so that our message definitions are not tested against themselves."""
    return _varint(field << 3) + _varint(value)


def text(field: int, value: bytes) -> bytes:
    return _varint(field << 3 | 2) + _varint(len(value)) + value


HEADER = text(1, number(1, 11) + number(2, 22) + number(3, 33) + number(4, 44))


class _Server(grpc.GenericRpcHandler):  # type: ignore[misc]
    def __init__(self, answers: dict[str, bytes]) -> None:
        self.answers = answers
        self.asked: dict[str, bytes] = {}

    def service(self, details: Any) -> Any:
        name = details.method.rsplit("/", 1)[1]
        if name not in self.answers:
            return None

        def answer(request: bytes, _context: Any) -> bytes:
            self.asked[name] = request
            return self.answers[name]

        return grpc.unary_unary_rpc_method_handler(answer)


@contextmanager
def serving(**answers: bytes) -> Iterator[tuple[EtcdWriter, _Server]]:
    handler = _Server(answers)
    server = grpc.server(futures.ThreadPoolExecutor(2), handlers=[handler])
    port = server.add_insecure_port("127.0.0.1:0")
    server.start()
    etcd = dial(Target(f"http://127.0.0.1:{port}", f"127.0.0.1:{port}"))
    try:
        yield etcd, handler
    finally:
        etcd.close()
        server.stop(0).wait()


def wal_of(records):
    content, checksum = b"", 0
    for kind, data in [(METADATA, encode((1, 7), (2, 9))), *records]:
        checksum = google_crc32c.extend(checksum, data)
        content += frame_of(kind, data, checksum)
    return content
