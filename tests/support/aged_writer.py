"""The client traffic of an aged cluster."""

import contextlib
import json

import grpc

from tests.salvage.samples import Writer, pb
from tests.support.aged_state import HIDDEN_V2_KEY

NAMESPACES = ("shop", "ci")
UNKNOWN_LEASE = 404
_EXPECTED_ERRORS = ("denied", "not found", "space exceeded", "compacted", "future revision", "already exists")
_V2_TTL = 10 * 365 * 86400
"""v2 keys expire by the clock, also while a stored cluster is not running."""


@contextlib.contextmanager
def may_be_rejected():
    """Ignore rejections and elections. The expected state is read from etcd, so any outcome is valid."""
    try:
        yield
    except grpc.RpcError as error:
        is_election = error.code() is grpc.StatusCode.UNAVAILABLE and "etcdserver:" in error.details()
        if not is_election and not any(text in error.details() for text in _EXPECTED_ERRORS):
            raise


def _object(kind, name, data=None, **metadata):
    metadata |= {"name": name, "uid": f"{metadata.get('namespace')}-{name}"}
    return json.dumps({"apiVersion": "v1", "kind": kind, "metadata": metadata, "data": data}).encode()


class AgingWriter(Writer):
    """Adds repeated values, Kubernetes objects and more rejected requests to the mix of `Writer`."""

    def create_namespaces(self):
        for name in NAMESPACES:
            self.put(
                pb.PutRequest(key=f"/registry/namespaces/{name}".encode(), value=_object("Namespace", name))
            )

    def repeat_value(self):
        key, value = b"/app/leader%d" % self.random.randrange(3), self.random.choice((b"a", b"b", b""))
        self.put(pb.PutRequest(key=key, value=value))

    def update_object(self):
        """Compare and swap. After one wrong revision in a replay, all later updates of the key fail."""
        namespace, number = self.random.choice(NAMESPACES), self.random.randrange(12)
        key = f"/registry/configmaps/{namespace}/c{number}".encode()
        data, labels = {"count": str(self.random.randrange(4))}, {"app": ("web", "runner")[number % 2]}
        value = _object("ConfigMap", f"c{number}", data, namespace=namespace, labels=labels)
        current = self.call(self.kv.Range, pb.RangeRequest(key=key)).kvs
        revision = current[0].mod_revision if current else 0
        request = pb.TxnRequest(
            compare=[pb.Compare(key=key, target=pb.Compare.MOD, mod_revision=revision)],
            success=[pb.RequestOp(request_put=pb.PutRequest(key=key, value=value))],
            failure=[pb.RequestOp(request_range=pb.RangeRequest(key=key))],
        )
        self.call(self.kv.Txn, request)

    def _share_lease(self):
        """The etcd version decides whether a user may use a lease that also has forbidden keys."""
        put = self._new_put(self.random.choice(self.leases or [0]))
        self.call(self.kv.Txn, pb.TxnRequest(success=[pb.RequestOp(request_put=put)]), "app")

    def _send_invalid(self):
        """Send a request that is written to the WAL, and rejected only when it is applied."""
        put = pb.RequestOp(request_put=pb.PutRequest(key=b"/app/leader0", value=b"rejected"))
        # A read at an invalid revision would make the members diverge: only the client's member checks it.
        invalid = pb.PutRequest(key=b"/app/leader1", value=b"a", lease=UNKNOWN_LEASE)
        requests = (
            (self.kv.Put, invalid),
            (self.kv.Put, pb.PutRequest(key=b"/app/absent", ignore_value=True)),
            (self.kv.Txn, pb.TxnRequest(success=[put, pb.RequestOp(request_put=invalid)])),
            (self.kv.Compact, pb.CompactionRequest(revision=1 << 50)),
            (self.lease.LeaseRevoke, pb.LeaseRevokeRequest(ID=UNKNOWN_LEASE)),
        )
        self.call(*self.random.choice(requests))

    def write_mix(self, count):
        operations = (
            lambda: self.write(1),
            self.update_object,
            self.repeat_value,
            self._send_invalid,
            self._share_lease,
        )
        for operation in self.random.choices(operations, (60, 17, 13, 6, 4), k=count):
            with may_be_rejected():
                operation()


def write_v2(gateway, random):
    """Write v2 keys of every kind: plain, hidden, ordered, with a TTL, swapped, deleted, and a directory."""
    value = str(random.randrange(10**6))
    gateway.v2("PUT", "/service/pg/status", value=f'{{"optime": {value}, "note": "é & +\n"}}')
    gateway.v2("PUT", HIDDEN_V2_KEY, value=value)
    gateway.v2("PUT", "/service/empty", dir="true", prevExist="false")
    gateway.v2("POST", "/queue", value=value)
    gateway.v2("PUT", "/service/pg/leader", value="a", prevExist="false")
    gateway.v2("PUT", "/service/pg/leader", value=random.choice("ab"), prevValue=random.choice("ab"))
    gateway.v2("DELETE", f"/service/pg/members/{random.randrange(4)}")
    gateway.v2("PUT", f"/service/pg/members/{random.randrange(4)}", value=value, ttl=_V2_TTL)
