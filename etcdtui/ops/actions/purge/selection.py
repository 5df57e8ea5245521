"""Selects the keys of a purge, and finds out what else their deletion would affect. Only reads."""

import sqlite3
from collections import Counter
from collections.abc import Iterator
from contextlib import closing
from dataclasses import dataclass

from etcdtui.errors import NotPermitted
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.values import KeyValue, prefix_range
from etcdtui.model.distributions import BOOTSTRAP_PREFIX
from etcdtui.model.kubernetes.keys import CLAIMS, DEFINITIONS, NAMESPACES, SERVICES, VOLUMES, KubernetesKey
from etcdtui.model.kubernetes.objects import Metadata, encryption, is_binary_object, read_metadata
from etcdtui.ops.actions.purge.filters import Filters
from etcdtui.ops.actions.purge.layout import Layout
from etcdtui.ops.arguments.base import Args
from etcdtui.ops.engine.executors import CALL_TIMEOUT, Scan
from etcdtui.ops.shared.keys.key_map import temporary_file_errors
from etcdtui.ops.shared.keys.names import to_text
from etcdtui.ops.shared.keys.objects import describe, kind_of

PROTECTED = (NAMESPACES, "minions", VOLUMES, CLAIMS, DEFINITIONS, SERVICES, "ranges", "volumeattachments")
"""Resources for which Kubernetes must clean up after a deletion, or whose deletion spreads."""
RISKS = {
    "bootstrap": "keys in which k3s and RKE2 keep their CAs and encryption keys; servers may not start",
    "protected": "objects that must be deleted through the API server",
    "finalizers": "objects with finalizers, which would not run",
    "dependents": "other objects owned by these; Kubernetes may delete them too, and they are not saved",
    "unreadable": "encrypted or unreadable objects, which cannot be checked for finalizers",
    "hidden dependents": "other encrypted objects, which cannot be checked for an owner among these",
}
_SAMPLES = 3
_MAX_GROUPS = 1000
_RBAC = ("roles", "rolebindings", "clusterroles", "clusterrolebindings")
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


class Selection:
    """Applies the filters of a purge. Its memory use does not depend on the number of keys.

    Args:
        options: see `Filters`.
        reviewed: keys written after this revision are not selected. 0 for the current revision.
    """

    def __init__(self, api: EtcdReader, scan: Scan, options: Args, reviewed: int = 0) -> None:
        self._scan = scan
        self._layout = Layout(api, scan)
        self.filters = Filters(options)
        self._read_at = api.read_range(self.filters.prefix, b"", CALL_TIMEOUT, count_only=True).revision
        self.revision = reviewed or self._read_at
        self.total = Tally()
        self.kept = 0
        self.leased = 0
        self.groups: dict[str, Tally] = {}
        """By kind and namespace, or by the next segment of the key."""
        self.writers = Counter[str]()
        self.risks: dict[str, Tally] = {}
        """The affected keys for each risk in `RISKS`."""
        self.kinds = Counter[str]()
        self.longer_names = Tally()
        """The keys in which the last word of the prefix is only the start of a segment."""
        self.rbac = Tally()
        self.helm = Tally()
        self.has_objects = False
        """Whether a Kubernetes object is selected."""
        self.is_partly_checked = False
        """Whether missing permissions limited the search for dependents."""

    def read(self) -> Iterator[KeyValue]:
        """Yield the selected keys. The attributes are complete afterwards. Raises CannotPlan."""
        # An empty name opens a temporary file. It holds UIDs and key names, but no values.
        with temporary_file_errors(), closing(sqlite3.connect("")) as database:
            database.execute("CREATE TABLE selected (uid TEXT PRIMARY KEY) WITHOUT ROWID")
            database.execute("CREATE TABLE owned (key BLOB, owner TEXT, risk TEXT)")
            yield from self._select(database)

    def _select(self, database: sqlite3.Connection) -> Iterator[KeyValue]:
        owner_roots = set[bytes]()
        for kv in self._scan(*prefix_range(self.filters.prefix), self._read_at):
            parts = self._layout.parse(kv)
            metadata = read_metadata(kv.value)
            if kv.mod_revision > self.revision or not self.filters.selects(kv, parts, metadata):
                self.kept += 1
                self._record_owners(database, kv, metadata)
                continue
            self._count(kv, parts, metadata)
            can_own = parts.resource != "events" if parts else metadata is not None and metadata.uid != ""
            if can_own:
                owner_roots.add(parts.root if parts else self.filters.prefix)
                scope = _CLUSTER_SCOPE + (parts.namespace if parts else "")
                uids = [scope, *([metadata.uid] if metadata else [])]
                database.executemany("INSERT OR IGNORE INTO selected VALUES (?)", ((ascii(u),) for u in uids))
            yield kv
        if owner_roots:
            self._find_dependents(database, owner_roots)

    def _find_dependents(self, database: sqlite3.Connection, owner_roots: set[bytes]) -> None:
        """Search the whole store, because OpenShift and aggregated API servers use several roots."""
        try:
            self._read_other_keys(database, b"")
        except NotPermitted:
            self.is_partly_checked = True
            for root in owner_roots:
                self._read_other_keys(database, root)
        other_clusters = self._layout.other_clusters(owner_roots)
        for key, risk in database.execute("SELECT DISTINCT key, risk FROM owned WHERE owner IN selected"):
            parts = self._layout.parse_name(key)
            if risk == "dependents" or parts is None or parts.root not in other_clusters:
                self._add_risk(risk, KeyValue(key, b"", 0, 0, 0, 0), parts)

    def _read_other_keys(self, database: sqlite3.Connection, root: bytes) -> None:
        """Record the owners of the objects that are below a root, but not below the prefix."""
        (root_start, root_end), (start, end) = prefix_range(root), prefix_range(self.filters.prefix)
        ranges = [(root_start, start)] if root_start < start else []
        if end != b"\0" and (root_end == b"\0" or end < root_end):
            ranges.append((end, root_end))
        for first, last in ranges:
            for kv in self._scan(first, last, self._read_at):
                self._record_owners(database, kv, read_metadata(kv.value))

    def _record_owners(self, database: sqlite3.Connection, kv: KeyValue, metadata: Metadata | None) -> None:
        """Record the possible owners of an object that is not selected."""
        if metadata is not None:
            owners = metadata.owner_uids
            risk = "dependents"
        elif encryption(kv.value):
            # An owner is either cluster-scoped or in the same namespace, which precedes the name in a key.
            parts = self._layout.parse(kv)
            namespace = parts.namespace if parts else to_text(kv.key).rpartition("/")[0].rpartition("/")[2]
            owners = (_CLUSTER_SCOPE, _CLUSTER_SCOPE + namespace)
            risk = "hidden dependents"
        else:
            return
        rows = ((kv.key, ascii(uid), risk) for uid in owners)
        database.executemany("INSERT INTO owned VALUES (?, ?, ?)", rows)

    def _count(self, kv: KeyValue, parts: KubernetesKey | None, metadata: Metadata | None) -> None:
        self.total.add(kv, parts)
        self.leased += bool(kv.lease)
        end = len(self.filters.prefix)
        if to_text(self.filters.prefix)[-1].isalnum() and kv.key[end : end + 1] not in (b"", b"/"):
            self.longer_names.add(kv, parts)
        if kv.key.startswith(BOOTSTRAP_PREFIX):
            self._add_risk("bootstrap", kv, parts)
        if parts is None:
            group = to_text(kv.key[: kv.key.find(b"/", len(self.filters.prefix)) + 1] or self.filters.prefix)
        else:
            group = kind_of(parts) + (f" in {parts.namespace}" if parts.namespace else "")
            self._count_kind(kv, parts, metadata)
        if parts is not None or metadata is not None or is_binary_object(kv.value):
            self.has_objects = True
            if metadata is None:
                self._add_risk("unreadable", kv, parts)
            elif metadata.has_finalizers:
                self._add_risk("finalizers", kv, parts)
        if group in self.groups or len(self.groups) < _MAX_GROUPS:
            self.groups.setdefault(group, Tally()).add(kv, parts)
        if metadata is not None and len(self.writers) < _MAX_GROUPS:
            self.writers.update(set(metadata.managers))

    def _count_kind(self, kv: KeyValue, parts: KubernetesKey, metadata: Metadata | None) -> None:
        if (kind := kind_of(parts)) in self.kinds or len(self.kinds) < _MAX_GROUPS:
            self.kinds[kind] += 1
        if parts.resource in PROTECTED:
            self._add_risk("protected", kv, parts)
        elif parts.resource in _RBAC:
            self.rbac.add(kv, parts)
        elif _is_helm_release(parts, metadata):
            self.helm.add(kv, parts)

    def _add_risk(self, name: str, kv: KeyValue, parts: KubernetesKey | None) -> None:
        self.risks.setdefault(name, Tally()).add(kv, parts)


def _is_helm_release(parts: KubernetesKey, metadata: Metadata | None) -> bool:
    """Return whether Helm stores a release in an object. The name also shows that for an encrypted one."""
    labels = metadata.labels if metadata else {}
    is_labelled = labels.get("owner") == "helm" or labels.get("OWNER") == "TILLER"
    is_named = parts.name.startswith("sh.helm.release.")
    return parts.resource in ("secrets", "configmaps") and (is_named or is_labelled)
