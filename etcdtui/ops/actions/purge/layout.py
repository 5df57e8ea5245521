"""Finds the kind and the namespace in the key of a Kubernetes object, under any root."""

from collections.abc import Iterator
from functools import lru_cache

from etcdtui.errors import NotPermitted
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.values import KeyValue, prefix_range
from etcdtui.model.kubernetes.keys import KubernetesKey, interpretations, parse_key, resource_of
from etcdtui.model.kubernetes.objects import decode, looks_like_object
from etcdtui.ops.engine.executors import CALL_TIMEOUT, Scan
from etcdtui.ops.shared.keys.catalog import Catalog

_OPENSHIFT_ROOT = b"/openshift.io/"
"""The root of OpenShift's own kinds. Their namespaces are below ``/kubernetes.io/``."""
_CACHED_KEYS = 512


class _LiveKeys:
    """Implements `etcdtui.ops.shared.keys.compare.KeysAtTime`. It has no history, which may be compacted."""

    is_whole = True

    def __init__(self, api: EtcdReader, scan: Scan) -> None:
        self._api = api
        self._scan = scan
        self._cached = lru_cache(_CACHED_KEYS)(self._read)

    def keys(self, prefix: bytes) -> Iterator[KeyValue]:
        return self._scan(*prefix_range(prefix), 0)

    def get(self, key: bytes, revision: int = 0) -> KeyValue | None:
        return None if revision else self._cached(key)

    def _read(self, key: bytes) -> KeyValue | None:
        try:
            return next(iter(self._api.read_range(key, b"", CALL_TIMEOUT).keys), None)
        except NotPermitted:
            # The search for a root also tries keys outside of the user's prefix.
            return None


class Layout:
    """Parses keys like `Catalog`, and also below roots that hold no namespaces."""

    def __init__(self, api: EtcdReader, scan: Scan) -> None:
        live = _LiveKeys(api, scan)
        self._catalog = Catalog(live, live)
        self._directory, self._root = b"", b""
        """The last object's key without its name, and its root. Detecting a root can be slow."""

    def parse(self, kv: KeyValue) -> KubernetesKey | None:
        """Return the parts of a key; None if it holds no object, or if its layout is not known."""
        directory = kv.key.rpartition(b"/")[0]
        if self._root and directory == self._directory:
            return parse_key(kv.key, (self._root,))
        parts = self._catalog.parse(kv)
        if looks_like_object(kv.value) and (parts := parts or self.parse_name(kv.key) or _parse_by_kind(kv)):
            self._directory, self._root = directory, parts.root
        return parts

    def parse_name(self, key: bytes) -> KubernetesKey | None:
        """Return the parts of a key below a well-known root, or a detected root that holds namespaces."""
        return self._catalog.parse_name(key) or parse_key(key, (_OPENSHIFT_ROOT,))

    def other_clusters(self, roots: set[bytes]) -> set[bytes]:
        """Return the roots that belong to other clusters than `roots`: each has its own namespaces."""
        clusters = set(self._catalog.roots)
        return clusters - roots if roots <= clusters else set()


def _parse_by_kind(kv: KeyValue) -> KubernetesKey | None:
    """Return the interpretation of a key whose resource is the plural of the object's kind."""
    if (stored := decode(kv.value)) is None:
        return None
    resource = resource_of("", stored.kind)
    return next((parts for parts in interpretations(kv.key) if parts.resource == resource), None)
