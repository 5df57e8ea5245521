"""Helpers to write many keys to an etcd quickly, in large transactions."""

from collections.abc import Iterable
from itertools import islice

from tests.support.etcd import EtcdCluster

OPERATIONS = 5000
QUICK = (f"--max-txn-ops={OPERATIONS}", "--unsafe-no-fsync")
"""Flags that etcd needs for `fill`."""


def fill(cluster: EtcdCluster, pairs: Iterable[tuple[bytes, bytes]]) -> int:
    """Write the key-value pairs and return their count. The cluster must run with the `QUICK` flags."""
    import etcdtui.etcd.rpc  # noqa: F401, I001  (sets what etcd3 needs before it is imported)
    import grpc
    from etcd3 import etcdrpc

    written, rest = 0, iter(pairs)
    with grpc.insecure_channel(cluster.urls[0].split("://")[-1]) as channel:
        stub = etcdrpc.KVStub(channel)
        while some := list(islice(rest, OPERATIONS)):
            puts = [etcdrpc.RequestOp(request_put=etcdrpc.PutRequest(key=k, value=v)) for k, v in some]
            stub.Txn(etcdrpc.TxnRequest(success=puts), timeout=30)
            written += len(some)
    return written


def objects(count: int, value: bytes = b"x" * 200) -> Iterable[tuple[bytes, bytes]]:
    """Yield Kubernetes-like keys: 90% are pods and events in many namespaces, the rest are other kinds."""
    for number in range(count):
        kind = ("pods", "events")[number % 2] if number % 10 else f"kind{number // 10 % 30:02}"
        yield b"/registry/%s/ns-%03d/object-%07d" % (kind.encode(), number % 200, number), value
