"""Recognizes a store of Kubernetes by its keys."""

from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.values import prefix_range
from etcdtui.model.kubernetes.keys import ROOTS

COMPACTION_KEY = b"compact_rev_key"
"""kube-apiserver writes it every five minutes, whatever its ``--etcd-prefix`` is."""
_RESOURCES = (b"namespaces/", b"masterleases/", b"ranges/", b"pods/")
"""Service registries use ``/registry/`` too, so that prefix alone proves nothing."""
KEY_PARTS = (COMPACTION_KEY, *_RESOURCES)
"""`holds_kubernetes` is false for a file without any of them."""
_MAX_SERVERS = 100


def holds_kubernetes(api: EtcdReader, timeout: float) -> bool:
    """Return whether Kubernetes stores its objects in a cluster. Needs no quorum. Raises EtcdError."""
    ranges = [(COMPACTION_KEY, b""), *(prefix_range(root + name) for root in ROOTS for name in _RESOURCES)]
    return any(
        api.read_range(*key_range, timeout, serializable=True, count_only=True).count for key_range in ranges
    )


def has_live_api_server(api: EtcdReader, timeout: float) -> bool:
    """Return whether an API server has written its key, whose lease expires after 15 s. Raises EtcdError."""
    pages = (
        api.read_range(*prefix_range(root + b"masterleases/"), timeout, limit=_MAX_SERVERS) for root in ROOTS
    )
    return any(key.lease for page in pages for key in page.keys)
