"""Works out when keys were deleted, and which of them belong to the same deletion.

Kubernetes deletes a namespace in thousands of revisions. Everything that it removed because of the namespace,
a CustomResourceDefinition or an owner counts as one deletion.
"""

from collections.abc import Callable, Iterable, Iterator
from datetime import datetime
from typing import NamedTuple

from etcdtui.debug_log import suppress
from etcdtui.etcd.values import KeyValue
from etcdtui.model.kubernetes.keys import NAMESPACES, VOLUMES, KubernetesKey
from etcdtui.model.kubernetes.objects import identity
from etcdtui.ops.shared.keys.catalog import Catalog
from etcdtui.ops.shared.keys.compare import OldValueSource
from etcdtui.ops.shared.keys.key_map import KeyMap
from etcdtui.ops.shared.keys.objects import body_of, field, is_terminating, read_volume

_NOT_YET = 1 << 62
"""A placeholder for the future revision that will remove a terminating object."""
_CONDITIONS_SIZE = 500
"""A namespace grows by more bytes than this when the namespace controller adds its conditions."""


class Deletion(NamedTuple):
    """The deletion of one key. The revisions are 0 if they are not known."""

    revision: int = 0
    """The revision that removed the key."""
    began: int = 0
    """The revision that made the object terminating; otherwise the same as `revision`."""
    group: int = 0
    """The revision at which the whole deletion began. Keys with the same value belong to one deletion."""
    cause: bytes = b""
    """The namespace, definition or owner whose deletion led to this one."""
    time: float | None = None
    """The time of the deletion, in Unix seconds."""


_UNKNOWN = Deletion()


class Group(NamedTuple):
    """The summary of one deletion."""

    first: int
    last: int
    cause: bytes
    time: float | None
    size: int
    """The number of keys."""


def group_deletions(deletions: Iterable[Deletion]) -> list[Group]:
    """Group the deletions of keys, the newest first. Keys with an unknown revision are the last group."""
    groups: dict[int, Group] = {}
    for revision, _, first, cause, time in deletions:
        old = groups.get(first) or Group(first, 0, b"", None, 0)
        earliest = min(filter(None, (old.time, time)), default=None)
        groups[first] = Group(first, max(old.last, revision), max(old.cause, cause), earliest, old.size + 1)
    return sorted(groups.values(), reverse=True)


def format_time(at: float | None, pattern: str = "%Y-%m-%d %H:%M:%S") -> str:
    """Return a time in the local time zone; empty for None."""
    return "" if at is None else datetime.fromtimestamp(at).astimezone().strftime(pattern)


def deletion_json(deletion: Deletion) -> dict[str, object]:
    """Return the JSON fields that describe how a key was deleted."""
    at = deletion.time and datetime.fromtimestamp(deletion.time).astimezone().isoformat(timespec="seconds")
    return {
        "deleted_revision": deletion.revision or None,
        "deleted_at": at,
        "deletion": deletion.group or None,
    }


def before_terminating(
    kv: KeyValue, get: Callable[[bytes, int], KeyValue | None]
) -> tuple[KeyValue | None, int]:
    """Return the last version of an object without a deletionTimestamp, and the revision that set it.

    The version is None if it was compacted. The revision is 0 if the object is not terminating.
    """
    version: KeyValue | None = kv
    began = 0
    while version is not None and is_terminating(version.value):
        began = version.mod_revision
        version = get(kv.key, began - 1) if version.version > 1 else None
    return version, began


class Deletions:
    """Describes the deletions in the log of a source."""

    def __init__(self, source: OldValueSource, catalog: Catalog) -> None:
        self._log = source.log
        self._time_of = source.time_of
        self._catalog = catalog
        self._known = KeyMap[Deletion]()
        self._terminating: dict[tuple[bytes, int], int] = {}

    def of(self, key: bytes) -> Deletion:
        """Return the last deletion of a key."""
        if (deletion := self._known.get(key)) is None:
            # This entry ends the recursion if owners form a cycle.
            self._known[key] = _UNKNOWN
            self._known[key] = deletion = self._read(key)
        return deletion

    def of_container(self, key: bytes) -> Deletion:
        """Return the last deletion of a namespace or definition, even if it has not finished yet."""
        current = self._catalog.current(key)
        if current is None or not (began := self._terminating_since(current)):
            return self.of(key)
        return Deletion(_NOT_YET, began, began, b"", _deletion_time(current))

    def last_value(self, key: bytes) -> KeyValue | None:
        """Return a key as it was just before it was removed; None if that is not known."""
        return self._log.get(key) if self._log and self._log.deleted_at(key) else None

    def _read(self, key: bytes) -> Deletion:
        if self._log is None or not (revision := self._log.deleted_at(key)):
            return Deletion()
        last = self._log.get(key)
        if last is None or (parts := self._catalog.parse(last)) is None:
            return Deletion(revision, revision, revision, b"", self._time_of(revision))
        began = before_terminating(last, self._log.get)[1] or self._guess_began(last, parts) or revision
        time = self._time_of(began) or _deletion_time(last)
        for parent, deletion in self._parents(last, parts, began):
            if 0 < deletion.began <= began:
                return Deletion(
                    revision, began, deletion.group, deletion.cause or parent, time or deletion.time
                )
        return Deletion(revision, began, began, b"", time)

    def _guess_began(self, last: KeyValue, parts: KubernetesKey) -> int:
        """Return when an encrypted namespace became terminating; 0 for other objects, or without a clue.

        There are two clues, and the earlier one is the safe one: the first status update of the namespace
        controller, and the deletion of the default ServiceAccount.
        """
        if self._log is None or parts.resource != NAMESPACES or identity(last.value) is not None:
            return 0
        removed = self._log.deleted_at(parts.key_of("serviceaccounts", parts.name, "default"))
        is_same_deletion = last.create_revision < removed < self._log.deleted_at(last.key)
        version = self._log.get(last.key, removed) if is_same_deletion else None
        by_account = version.mod_revision if version is not None and version.version > 1 else 0
        return min(filter(None, (by_account, _before_conditions(last, self._log.get))), default=0)

    def is_terminating(self, current: KeyValue) -> bool:
        """Return whether an existing object is being deleted. For an encrypted namespace this is a guess."""
        return self._terminating_since(current) > 0

    def _terminating_since(self, current: KeyValue) -> int:
        now = self._catalog.now
        if (current.key, current.mod_revision) not in self._terminating and now is not None:
            _, began = before_terminating(current, now.get)
            parts = self._catalog.parse(current) if identity(current.value) is None else None
            if parts is not None and parts.resource == NAMESPACES:
                # Kubernetes recreates this ServiceAccount in every active namespace.
                account = self._catalog.current(parts.key_of("serviceaccounts", parts.name, "default"))
                began = 0 if account else _before_conditions(current, now.get)
            self._terminating[current.key, current.mod_revision] = began
        return self._terminating.get((current.key, current.mod_revision), 0)

    def _parents(self, last: KeyValue, parts: KubernetesKey, began: int) -> Iterator[tuple[bytes, Deletion]]:
        """Yield the deletions that may have caused the deletion of an object."""
        for key in parts.containers:
            if not self.has_survived(key, began) and began <= (deletion := self.of_container(key)).revision:
                yield key, deletion
        stored = identity(last.value)
        owners = stored.owners if stored else ()
        keys = [self._catalog.find_owner(owner, parts) for owner in owners]
        if parts.resource == VOLUMES and (volume := read_volume(last.value)) and volume.is_released:
            keys.append(volume.claim_key(last.key))
        yield from ((key, self.of(key)) for key in keys if key and not self.has_survived(key, began))

    def has_survived(self, key: bytes, revision: int) -> bool:
        """Return whether an object has existed since before a revision. Then its history need not be read."""
        current = self._catalog.current(key)
        return current is not None and current.create_revision < revision and not self.is_terminating(current)


def _before_conditions(namespace: KeyValue, get: Callable[[bytes, int], KeyValue | None]) -> int:
    """Return the revision of the version that preceded a namespace's deletion conditions; 0 if there is none.

    That version has the deletionTimestamp. Encryption hides the conditions, but not their size.
    """
    revision = 0
    later = namespace
    while later.version > 2 and (earlier := get(later.key, later.mod_revision - 1)) is not None:
        if len(later.value) - len(earlier.value) > _CONDITIONS_SIZE:
            revision = earlier.mod_revision
        later = earlier
    return revision


def _deletion_time(kv: KeyValue) -> float | None:
    """Return when the API server was asked to delete a terminating object."""
    metadata = field(body_of(kv.value), "metadata") if is_terminating(kv.value) else None
    with suppress(TypeError, ValueError, OverflowError):
        deadline = datetime.fromisoformat(field(metadata, "deletionTimestamp")).timestamp()
        at = deadline - int(field(metadata, "deletionGracePeriodSeconds") or 0)
        return at if 0 < at < 1 << 33 else None
    return None
