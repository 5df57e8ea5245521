"""Decides which keys the operator means: by prefix, pattern, namespace and time of deletion."""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache

from etcdtui.etcd.values import KeyValue
from etcdtui.model.kubernetes.keys import ENDPOINTS, NAMESPACES, SERVICES, VOLUMES, KubernetesKey
from etcdtui.model.kubernetes.objects import identity
from etcdtui.ops.actions.undelete.deletions import Deletions
from etcdtui.ops.shared.keys import undelete_flags as flags
from etcdtui.ops.shared.keys.catalog import Catalog
from etcdtui.ops.shared.keys.compare import KeysAtTime, OldValueSource
from etcdtui.ops.shared.keys.names import OWN_PREFIX, matches, to_text
from etcdtui.ops.shared.keys.objects import body_of, field, read_volume, uid_of

_ALWAYS_SHORT_LIVED = ("events", "leases", "masterleases", "peerserverleases", "ipaddresses")
_MAX_OWNER_DEPTH = 8


@dataclass(frozen=True, slots=True)
class UndeleteFilter:
    """The options that select keys."""

    prefix: bytes
    only: tuple[str, ...] = ()
    """A key must match one of these patterns; see `matches`."""
    excluded: tuple[str, ...] = ()
    changed: bool = False
    """Whether keys that exist get their old value, too."""
    short_lived: bool = False
    """Whether to include the objects that Kubernetes recreates automatically."""
    marked: Mapping[bytes, int] | None = None
    """Only these keys, each with the mod revision that was shown (0 if it was missing); None for all."""
    namespaces: tuple[str, ...] = ()
    since: int = 0
    """The earliest revision of a deletion; 0 for no limit."""
    until: int = 0
    """The latest revision at which a deletion began; 0 for no limit."""
    leased: bool = False
    """Whether keys whose lease has expired are restored without a lease."""
    lock_key: bytes = b""
    """The key of the profile's change lock."""
    is_chosen: bool = False
    """Whether the operator has picked the keys one by one, or has named the moment to go back to."""

    def matches(self, key: bytes) -> bool:
        """Return whether the name of a key is selected."""
        if self.marked is not None:
            return key in self.marked
        is_named = not self.only or _matches_any(key, self.only)
        return key.startswith(self.prefix) and is_named and not self.excludes(key)

    def excludes(self, key: bytes) -> bool:
        """Return whether a key is etcdtui's own, or is ruled out by ``--except``."""
        is_own = key.startswith(OWN_PREFIX) or (self.lock_key != b"" and key == self.lock_key)
        return is_own or (bool(self.excluded) and _matches_any(key, self.excluded))


def _matches_any(key: bytes, patterns: tuple[str, ...]) -> bool:
    return any(matches(to_text(key), pattern) for pattern in patterns)


class UndeleteScope:
    """Applies a filter to the keys of a source. It only reads. `now` is None without a cluster."""

    def __init__(self, options: UndeleteFilter, source: OldValueSource, now: KeysAtTime | None) -> None:
        self.options = options
        self.source = source
        self.catalog = Catalog(source.then, now)
        self.deletions = Deletions(source, self.catalog)
        self._namespace_began = cache(self._read_namespace_began)
        self._dated_namespaces = set[str]()
        self.undated_namespaces = set[str]()
        """Deleted namespaces of the filter for which the start of the deletion is not known."""
        self._first_revision = source.log.first if source.log else 0

    def lost_history(self) -> str:
        """Return a warning if a compaction has taken deleted keys from the source while it was read."""
        log = self.source.log
        if log is None or self.source.then.is_whole or log.first <= self._first_revision:
            return ""
        return (
            f"etcd compacted its history while it was read, so keys deleted up to revision {log.first} "
            f"may be missing (use {flags.FROM})"
        )

    def names_deletions(self) -> bool:
        """Return whether the filter says how far back to go. Ask after all keys were considered."""
        options = self.options
        has_namespaces = bool(options.namespaces) and self._dated_namespaces.issuperset(options.namespaces)
        return options.is_chosen or bool(options.since) or has_namespaces

    def includes(self, kv: KeyValue) -> bool:
        """Return whether the patterns and namespaces select a key."""
        if not self.options.matches(kv.key):
            return False
        return not self.options.namespaces or self.namespace_of(kv) in self.options.namespaces

    def namespace_of(self, kv: KeyValue, depth: int = 0) -> str:
        """Return the namespace that holds or owns an object; empty if there is none."""
        if (parts := self.catalog.parse(kv)) is None:
            return ""
        if parts.namespace or parts.resource == NAMESPACES:
            return parts.namespace or parts.name
        if parts.resource == VOLUMES and (volume := read_volume(kv.value)):
            return volume.claim_namespace
        stored = identity(kv.value)
        if not stored or depth >= _MAX_OWNER_DEPTH:
            return ""

        for owner in stored.owners:
            key = self.catalog.find_owner(owner, parts)
            owner_kv = self.catalog.latest(key) if key else None
            if owner_kv is not None and (namespace := self.namespace_of(owner_kv, depth + 1)):
                return namespace
        return ""

    def is_short_lived(self, kv: KeyValue) -> bool:
        """Return whether an object is left out because Kubernetes recreates it."""
        if self.options.short_lived or (parts := self.catalog.parse(kv)) is None or parts.is_custom:
            return False
        resource = parts.resource.rpartition("/")[2]
        patterns = (to_text(self.options.prefix), *self.options.only)
        is_named = any(resource in pattern.split("/") for pattern in patterns)
        return not is_named and self._is_recreated_automatically(kv, parts)

    def _is_recreated_automatically(self, kv: KeyValue, parts: KubernetesKey) -> bool:
        if parts.resource == "pods":
            stored = identity(kv.value)
            return stored is None or bool(stored.owners)
        if parts.resource == "endpointslices":
            metadata = field(body_of(kv.value), "metadata")
            manager = field(metadata, "labels", "endpointslice.kubernetes.io/managed-by")
            if manager:
                return str(manager).endswith("controller.k8s.io")
            return metadata is None or bool(field(metadata, "ownerReferences"))
        if parts.resource == ENDPOINTS:
            # Nothing maintains the Endpoints of a Service without a selector.
            service = self.catalog.latest(parts.key_of(SERVICES, parts.namespace, parts.name))
            body = body_of(service.value) if service else None
            return body is None or bool(field(body, "spec", "selector"))
        return parts.resource in _ALWAYS_SHORT_LIVED

    def other_deletion(self, kv: KeyValue) -> str:
        """Return a reason if a key was removed by a deletion that was not selected; otherwise ""."""
        options = self.options
        log = self.source.log
        if not (options.since or options.until or options.namespaces):
            return ""
        deletion = self.deletions.of(kv.key)
        # The log knows no deletion that is older than its first revision.
        latest_possible = log.first if log else 0
        if options.until and deletion.group > options.until:
            return f"deleted after revision {options.until} ({flags.UNTIL})"
        if options.since:
            is_earlier = 0 < (deletion.revision or latest_possible) < options.since
            return f"deleted before revision {options.since} ({flags.SINCE})" if is_earlier else ""
        namespace = self.namespace_of(kv)
        parts = self.catalog.parse(kv)
        if parts is None or namespace not in options.namespaces:
            return ""
        key = parts.key_of(NAMESPACES, namespace)
        if self.deletions.has_survived(key, deletion.began or latest_possible):
            return ""
        if began := self._namespace_began(key):
            self._dated_namespaces.add(namespace)
        elif self.catalog.now is not None and self.catalog.current(key) is None:
            self.undated_namespaces.add(namespace)
        if 0 < (deletion.began or latest_possible) < began:
            return (
                f"deleted before the deletion of namespace {namespace} began at revision {began}"
                f" (an earlier {flags.SINCE} includes them)"
            )
        return ""

    def _read_namespace_began(self, key: bytes) -> int:
        """Return the revision at which the deletion of the source's namespace began; 0 if it is not known."""
        began = self.deletions.of_container(key).began
        log = self.source.log
        old = self.source.then.get(key)
        last = self.deletions.last_value(key)
        # The namespace may have been recreated and deleted a second time.
        is_another = old is not None and last is not None and uid_of(old.value) != uid_of(last.value)
        return 0 if is_another or log is None or began <= log.first else began
