"""Selects the keys of a purge, and finds out what else their deletion would affect. Only reads."""

from __future__ import annotations

import re
import sqlite3
from collections import Counter
from collections.abc import Iterator
from contextlib import closing
from dataclasses import dataclass

from etcdtui.errors import GuardRefused, StoreError, UsageError
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.values import KeyValue, prefix_range
from etcdtui.model.kubernetes.keys import CLAIMS, DEFINITIONS, NAMESPACES, SERVICES, VOLUMES, KubernetesKey
from etcdtui.model.kubernetes.objects import Metadata, encryption, read_metadata
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.executors import CALL_TIMEOUT, Scan
from etcdtui.ops.engine.plan import Args
from etcdtui.ops.keys import to_bytes, to_text
from etcdtui.ops.undelete.catalog import Catalog
from etcdtui.ops.undelete.objects import describe, kind_of
from etcdtui.ops.undelete.scope import UndeleteFilter

PROTECTED = (NAMESPACES, "minions", VOLUMES, CLAIMS, DEFINITIONS, SERVICES, "ranges", "volumeattachments")
"""Resources for which Kubernetes must clean up after a deletion, or whose deletion spreads."""
RISKS = {
    "protected": "objects that must be deleted through the API server",
    "finalizers": "objects with finalizers, which would not run",
    "dependents": "other objects owned by these; Kubernetes may delete them too, and they are not saved",
    "unreadable": "encrypted or unreadable objects, which cannot be checked for finalizers",
    "hidden dependents": "other encrypted objects, which cannot be checked for an owner among these",
}
_SAMPLES = 3
_MAX_GROUPS = 1000
_LABEL = re.compile(r"(!?)([\w./-]+)|([\w./-]+)\s*(==?|!=)\s*([\w.-]*)", re.ASCII)
_CLUSTER_SCOPE = "namespace:"


@dataclass(slots=True)
class Tally:
    """The number and size of some keys, and the names of the first ones."""

    keys: int = 0
    size: int = 0
    samples: tuple[str, ...] = ()

    def add(self, kv: KeyValue, parts: KubernetesKey | None) -> None:
        self.keys, self.size = self.keys + 1, self.size + len(kv.key) + len(kv.value)
        if len(self.samples) < _SAMPLES:
            self.samples += (describe(kv.key, parts),)


@dataclass(frozen=True, slots=True)
class _LiveKeys:
    """Implements `etcdtui.ops.undelete.compare.Moment`. It has no history, which may be compacted."""

    api: EtcdReader
    scan: Scan
    is_whole = True

    def keys(self, prefix: bytes) -> Iterator[KeyValue]:
        return self.scan(*prefix_range(prefix), 0)

    def get(self, key: bytes, revision: int = 0) -> KeyValue | None:
        return None if revision else next(iter(self.api.read_range(key, b"", CALL_TIMEOUT).keys), None)


def _split(options: Args, name: str) -> tuple[str, ...]:
    words = tuple(word.strip() for word in options[name].split(",")) if name in options else ()
    if not all(words):
        raise UsageError(f"--{name.replace('_', '-')}: empty item in {sanitize(options[name], 80)!r}")
    return words


def _parse_label(text: str) -> tuple[str, str | None, bool]:
    """Return the name, the value (None for any) and whether an object must have that label."""
    if (match := _LABEL.fullmatch(text)) is None:
        hint = "use NAME=VALUE, NAME!=VALUE, NAME or !NAME"
        raise UsageError(f"--label: cannot parse {sanitize(text, 80)!r}", hint)
    return (match[2], None, not match[1]) if match[2] else (match[3], match[5], match[4] != "!=")


class Selection:
    """Applies the filters of a purge. Its memory use does not depend on the number of keys.

    Args:
        options: the action's fields, and ``created_before`` in Unix seconds instead of ``older_than``.
        reviewed: keys written after this revision are not selected. 0 for the current revision.
    """

    def __init__(self, api: EtcdReader, scan: Scan, options: Args, reviewed: int = 0) -> None:
        live = _LiveKeys(api, scan)
        self._scan, self._catalog = scan, Catalog(live, live)
        self._prefix = to_bytes(options["prefix"])
        self._names = UndeleteFilter(self._prefix, _split(options, "only"), _split(options, "except"))
        self._namespaces, self._writers = _split(options, "in_namespace"), _split(options, "writer")
        self._labels = [_parse_label(text) for text in _split(options, "label")]
        self._created_before: float | None = options.get("created_before")
        self._read_at = api.read_range(self._prefix, b"", CALL_TIMEOUT, count_only=True).revision
        self.revision = reviewed or self._read_at
        self.total, self.kept, self.leased = Tally(), 0, 0
        self.groups: dict[str, Tally] = {}
        """By kind and namespace, or by the next segment of the key."""
        self.writers = Counter[str]()
        self.risks: dict[str, Tally] = {}
        """The affected keys for each risk in `RISKS`."""
        self.roots = set[bytes]()
        """The Kubernetes roots of the selected objects."""

    def read(self) -> Iterator[KeyValue]:
        """Yield the selected keys. The attributes are complete afterwards. Raises GuardRefused."""
        try:
            # An empty name opens a temporary file. It holds UIDs and key names, but no values.
            with closing(sqlite3.connect("")) as database:
                database.execute("CREATE TABLE selected (uid TEXT PRIMARY KEY) WITHOUT ROWID")
                database.execute("CREATE TABLE owned (key BLOB, owner TEXT, risk TEXT)")
                yield from self._select(database)
        except sqlite3.Error as error:
            raise StoreError(f"cannot write a temporary file: {error}", "free space, or set TMPDIR") from None

    def _select(self, database: sqlite3.Connection) -> Iterator[KeyValue]:
        start, end = prefix_range(self._prefix)
        owner_roots = set[bytes]()
        for kv in self._scan(start, end, self._read_at):
            parts = self._catalog.parse(kv)
            metadata = read_metadata(kv.value) if parts else None
            if kv.mod_revision > self.revision or not self._matches(kv, parts, metadata):
                self.kept += 1
                _record_owners(database, kv, parts, metadata)
                continue
            self._count(kv, parts, metadata)
            if parts is not None and parts.resource != "events":
                owner_roots.add(parts.root)
                uids = [_CLUSTER_SCOPE + parts.namespace, *([metadata.uid] if metadata else [])]
                database.executemany("INSERT OR IGNORE INTO selected VALUES (?)", ((ascii(u),) for u in uids))
            yield kv
        for root_start, root_end in map(prefix_range, owner_roots):
            for first, last in ((root_start, start), (end, root_end)):
                for kv in self._scan(first, last, self._read_at) if b"\0" != first < last else ():
                    _record_owners(database, kv, self._catalog.parse(kv), read_metadata(kv.value))
        for key, risk in database.execute("SELECT DISTINCT key, risk FROM owned WHERE owner IN selected"):
            self._add_risk(risk, KeyValue(key, b"", 0, 0, 0, 0), self._catalog.parse_name(key))

    def _matches(self, kv: KeyValue, parts: KubernetesKey | None, metadata: Metadata | None) -> bool:
        if not self._names.matches(kv.key):
            return False
        if self._namespaces:
            if parts is None:
                raise _cannot_evaluate("--in-namespace", kv)
            if parts.namespace not in self._namespaces:
                return False
        if not (self._labels or self._writers or self._created_before is not None):
            return True
        if metadata is None or (self._created_before is not None and not metadata.created):
            flag = "--label" if self._labels else "--writer" if self._writers else "--older-than"
            raise _cannot_evaluate(flag if metadata is None else "--older-than", kv)
        return (
            (self._created_before is None or metadata.created < self._created_before)
            and (not self._writers or any(manager in self._writers for manager in metadata.managers))
            and all(
                (name in metadata.labels if value is None else metadata.labels.get(name) == value) == wanted
                for name, value, wanted in self._labels
            )
        )

    def _count(self, kv: KeyValue, parts: KubernetesKey | None, metadata: Metadata | None) -> None:
        self.total.add(kv, parts)
        self.leased += bool(kv.lease)
        if parts is None:
            group = to_text(kv.key[: kv.key.find(b"/", len(self._prefix)) + 1] or self._prefix)
        else:
            group = kind_of(parts) + (f" in {parts.namespace}" if parts.namespace else "")
            self.roots.add(parts.root)
            if parts.resource in PROTECTED:
                self._add_risk("protected", kv, parts)
            if metadata is None:
                self._add_risk("unreadable", kv, parts)
            elif metadata.has_finalizers:
                self._add_risk("finalizers", kv, parts)
        if group in self.groups or len(self.groups) < _MAX_GROUPS:
            self.groups.setdefault(group, Tally()).add(kv, parts)
        if metadata is not None and len(self.writers) < _MAX_GROUPS:
            self.writers.update(set(metadata.managers))

    def _add_risk(self, name: str, kv: KeyValue, parts: KubernetesKey | None) -> None:
        self.risks.setdefault(name, Tally()).add(kv, parts)


def _record_owners(
    database: sqlite3.Connection, kv: KeyValue, parts: KubernetesKey | None, metadata: Metadata | None
) -> None:
    """Record the possible owners of an object that is not selected."""
    if metadata is not None:
        owners, risk = metadata.owner_uids, "dependents"
    elif parts is not None and encryption(kv.value):
        # An owner is either cluster-scoped or in the same namespace.
        owners, risk = (_CLUSTER_SCOPE, _CLUSTER_SCOPE + parts.namespace), "hidden dependents"
    else:
        return
    database.executemany("INSERT INTO owned VALUES (?, ?, ?)", ((kv.key, ascii(uid), risk) for uid in owners))


def _cannot_evaluate(flag: str, kv: KeyValue) -> GuardRefused:
    if encryption(kv.value):
        reason, hint = "its value is encrypted", "select by prefix, --in-namespace, --only or --except"
    else:
        reason, hint = "it has no such Kubernetes metadata", "use a longer prefix, --only or --except"
    return GuardRefused(f"{flag} cannot be evaluated for {sanitize(to_text(kv.key), 200)}: {reason}", hint)
