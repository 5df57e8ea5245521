"""Write requests as plain data, and a model of their effect on the keys."""

from dataclasses import dataclass, field
from typing import NamedTuple

TIMEOUT = 10.0


@dataclass(frozen=True)
class Put:
    key: bytes
    value: bytes
    lease: int = 0


@dataclass(frozen=True)
class Delete:
    key: bytes
    end: bytes = b""

    def covers(self, key):
        return key == self.key or self.key <= key < self.end


@dataclass(frozen=True)
class Txn:
    """Runs `success` if `key` has the value `expected`. None expects that the key does not exist."""

    key: bytes
    expected: bytes | None
    success: tuple[Put | Delete, ...]
    failure: tuple[Put | Delete, ...] = ()


@dataclass(frozen=True)
class Grant:
    lease: int
    ttl: int


@dataclass(frozen=True)
class Revoke:
    lease: int


def send(api, request, timeout=TIMEOUT):
    """Send a request, and return the revision in etcd's response. Raises EtcdError."""
    match request:
        case Put():
            response = api.change("Put", timeout, **_fields(request))
        case Delete():
            response = api.change("DeleteRange", timeout, **_fields(request))
        case Txn():
            response = api.change("Txn", timeout, **_txn_fields(request))
        case Grant():
            response = api.change("LeaseGrant", timeout, ID=request.lease, TTL=request.ttl)
        case Revoke():
            response = api.change("LeaseRevoke", timeout, ID=request.lease)
    return response.header.revision


def _fields(request):
    if isinstance(request, Put):
        return {"key": request.key, "value": request.value, "lease": request.lease}
    return {"key": request.key, "range_end": request.end}


def _txn_fields(txn):
    if txn.expected is None:
        compare = {"key": txn.key, "target": "VERSION", "version": 0}
    else:
        compare = {"key": txn.key, "target": "VALUE", "value": txn.expected}

    names = {Put: "request_put", Delete: "request_delete_range"}
    return {
        "compare": [compare],
        "success": [{names[type(request)]: _fields(request)} for request in txn.success],
        "failure": [{names[type(request)]: _fields(request)} for request in txn.failure],
    }


class Change(NamedTuple):
    key: bytes
    value: bytes | None
    """None for a deletion."""
    lease: int = 0


class Item(NamedTuple):
    value: bytes
    revision: int
    """The key's mod revision."""
    lease: int = 0


@dataclass
class KeyModel:
    """The keys that etcd must have after a series of requests."""

    items: dict[bytes, Item] = field(default_factory=dict)

    def predict(self, request):
        """Return the changes that a request would make."""
        match request:
            case Put():
                return [Change(request.key, request.value, request.lease)]
            case Delete():
                return [Change(key, None) for key in sorted(self.items) if request.covers(key)]
            case Revoke():
                return [Change(key, None) for key, item in self.items.items() if item.lease == request.lease]
            case Txn():
                item = self.items.get(request.key)
                value = item.value if item else None
                branch = request.success if value == request.expected else request.failure
                return [change for part in branch for change in self.predict(part)]
        return []

    def apply(self, changes, revision):
        for key, value, lease in changes:
            if value is None:
                del self.items[key]
            else:
                self.items[key] = Item(value, revision, lease)
