"""Recognizes Kubernetes objects among the keys of two moments, and finds their owners."""

from functools import cache, lru_cache
from itertools import chain

from etcdtui.etcd.values import KeyValue
from etcdtui.model.kubernetes.keys import (
    CLAIMS,
    DEFINITIONS,
    NAMESPACES,
    VOLUMES,
    KubernetesKey,
    interpretations,
    is_built_in,
    parse_key,
    resource_of,
)
from etcdtui.model.kubernetes.objects import OwnerReference, is_known_kind, looks_like_object
from etcdtui.ops.shared.keys.compare import KeysAtTime
from etcdtui.ops.shared.keys.objects import body_of, describe, field, uid_of

_CACHED_VALUES = 512


class Catalog:
    """Looks objects up in an earlier moment and in the current one, which is None without a cluster."""

    def __init__(self, then: KeysAtTime, now: KeysAtTime | None) -> None:
        self.then = then
        self.now = now
        self.current = lru_cache(_CACHED_VALUES)(self._current)
        """Returns a key as it is now; None if it does not exist."""
        self.roots: tuple[bytes, ...] = ()
        """The detected values of the API server's ``--etcd-prefix``, the longest first."""
        self._custom_resources = cache(self._read_custom_resources)
        self._owners: dict[tuple[OwnerReference, bytes, str], bytes | None] = {}
        self._last_parsed: tuple[KeyValue | None, KubernetesKey | None] = None, None

    def _current(self, key: bytes) -> KeyValue | None:
        return None if self.now is None else self.now.get(key)

    def latest(self, key: bytes) -> KeyValue | None:
        """Return a key as it is now, or else as it was."""
        return self.current(key) or self.then.get(key)

    def parse(self, kv: KeyValue) -> KubernetesKey | None:
        """Return the parts of a key if it holds a Kubernetes object, under any ``--etcd-prefix``."""
        # Each stage of a selection asks about the same key again.
        last, parts = self._last_parsed
        if kv is not last:
            parts = self._parse(kv)
            self._last_parsed = kv, parts
        return parts

    def _parse(self, kv: KeyValue) -> KubernetesKey | None:
        if parts := parse_key(kv.key, self.roots):
            return parts
        if looks_like_object(kv.value) and (parts := self._detect_root(kv)):
            self.roots = tuple(sorted({*self.roots, parts.root}, key=len, reverse=True))
            return parts
        return parse_key(kv.key)

    def describe(self, key: bytes) -> str:
        """Return a key for messages."""
        return describe(key, self.parse_name(key))

    def parse_name(self, key: bytes) -> KubernetesKey | None:
        """Return the parts of a key below a default root or a root that `parse` has detected."""
        return parse_key(key, self.roots) or parse_key(key)

    def _detect_root(self, kv: KeyValue) -> KubernetesKey | None:
        """Return the interpretation of a key whose root also has namespaces."""
        candidates = [
            (parts, parts.key_of(NAMESPACES, name))
            for parts in interpretations(kv.key)
            for name in dict.fromkeys(("default", parts.namespace or "default"))
        ]
        for parts, namespace in candidates:
            if self.current(namespace):
                return parts
        for parts, namespace in candidates:
            if self.then.get(namespace, kv.mod_revision) or self.then.get(namespace, kv.create_revision):
                return parts
        kind = field(body_of(kv.value), "kind")
        for parts, _ in candidates:
            is_evident = parts.resource in (NAMESPACES, VOLUMES, CLAIMS)
            if is_evident and (kind is None or parts.resource == resource_of("", str(kind))):
                return parts
        # With --etcd-prefix, the namespace may have been deleted and its earlier revisions compacted.
        is_default_root = parse_key(kv.key) is not None
        return next((parts for parts, key in candidates if not is_default_root and self.then.get(key)), None)

    def find_owner(self, owner: OwnerReference, dependent: KubernetesKey) -> bytes | None:
        """Return the key of the object with an owner's API group, kind and name. Its UID may differ."""
        place = (owner, dependent.root, dependent.namespace)
        if place not in self._owners:
            group = owner.api_version.rpartition("/")[0]
            key = self._find(resource_of(group, owner.kind), owner, dependent)
            if key is None and not is_built_in(group):
                resource = self._custom_resources(dependent.root, group).get(owner.kind)
                key = self._find(resource, owner, dependent) if resource else None
            self._owners[place] = key
        return self._owners[place]

    def is_stored_here(self, owner: OwnerReference, root: bytes) -> bool:
        """Return whether this etcd holds the kind of an owner. An aggregated API server has its own store."""
        group = owner.api_version.rpartition("/")[0]
        if is_built_in(group):
            return is_known_kind(owner.api_version, owner.kind)
        return owner.kind in self._custom_resources(root, group)

    def _find(self, resource: str, owner: OwnerReference, dependent: KubernetesKey) -> bytes | None:
        keys = [dependent.key_of(resource, space, owner.name) for space in (dependent.namespace, "")]
        # The current state is asked first, because reading history is slow.
        matches = chain(map(self.current, keys), map(self.then.get, keys))
        other = None
        for kv in filter(None, matches):
            if uid_of(kv.value) in ("", owner.uid):
                return kv.key
            other = other or kv.key
        return other

    def _read_custom_resources(self, root: bytes, group: str) -> dict[str, str]:
        """Return the resource of each kind in an API group, from its CustomResourceDefinitions."""
        prefix = root + f"{DEFINITIONS}/".encode()
        resources = {}
        for kv in chain(self.then.keys(prefix), self.now.keys(prefix) if self.now else ()):
            plural, _, its_group = kv.key[len(prefix) :].decode(errors="replace").partition(".")
            if its_group == group:
                resources[str(field(body_of(kv.value), "spec", "names", "kind"))] = f"{group}/{plural}"
        return resources
