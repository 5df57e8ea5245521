"""An in-memory store with history. It proves nothing about etcd or about Kubernetes controllers."""

import json
from contextlib import closing

from etcdtui.etcd.values import KeyValue
from etcdtui.ops.actions.undelete.chosen import ChosenKeys
from etcdtui.ops.actions.undelete.review import UndeleteReview
from etcdtui.ops.actions.undelete.scope import UndeleteFilter, UndeleteScope
from etcdtui.ops.actions.undelete.selection import Selector
from etcdtui.ops.shared.keys.compare import OldValueSource


def stored(kind="Any", uid="u", *owners, terminating=False, metadata=None, **fields):
    """Return an object as JSON. An owner is (apiVersion, kind, name, uid)."""
    references = [dict(zip(("apiVersion", "kind", "name", "uid"), owner, strict=True)) for owner in owners]
    metadata = {"uid": uid, "ownerReferences": references, **(metadata or {})}
    if terminating:
        metadata["deletionTimestamp"] = "2026-12-24T05:00:00Z"
    return json.dumps({"apiVersion": "v1", "kind": kind, "metadata": metadata, **fields}).encode()


def claim(uid="c1", *owners, volume="pv"):
    return stored("PersistentVolumeClaim", uid, *owners, spec={"volumeName": volume})


def volume(claim_uid="c1", claim_name="data", policy="Delete", phase="Bound"):
    reference = {"namespace": "shop", "name": claim_name, "uid": claim_uid}
    spec = {"claimRef": reference, "persistentVolumeReclaimPolicy": policy}
    return stored("PersistentVolume", f"volume-of-{claim_uid}", spec=spec, status={"phase": phase})


class Store:
    """The current keys. Every put and every delete is one revision."""

    is_whole = True

    def __init__(self, keys=None):
        self.revision, self.versions, self.live_leases = 1, {}, set()
        for key, value in (keys or {}).items():
            self.put(key, value)

    def put(self, key, value, lease=0):
        self.revision += 1
        old = self.get(key.encode())
        created, version = (old.create_revision, old.version + 1) if old else (self.revision, 1)
        kv = KeyValue(key.encode(), value, created, self.revision, version, lease)
        self.versions.setdefault(kv.key, []).append((self.revision, kv))
        return self.revision

    def delete(self, *keys):
        self.revision += 1
        for key in keys:
            self.versions[key.encode()].append((self.revision, None))
        return self.revision

    def get(self, key, revision=0):
        versions = [kv for at, kv in self.versions.get(key, ()) if at <= (revision or self.revision)]
        return versions[-1] if versions else None

    def keys(self, prefix):
        return filter(None, [self.get(key) for key in sorted(self.versions) if key.startswith(prefix)])

    def search(self, prefix, text):
        return (kv.key for kv in self.keys(prefix) if text in kv.key)

    def is_lease_alive(self, lease):
        return lease in self.live_leases

    def history(self):
        log = History(self)
        return OldValueSource(log, "the history", log)

    def snapshot(self):
        """Return a copy as a source whose deletions are dated by this store."""
        copy = Store()
        copy.revision, copy.versions = self.revision, {key: [*kvs] for key, kvs in self.versions.items()}
        return OldValueSource(copy, "the snapshot", History(self))


class History:
    """The deleted keys of a store."""

    is_whole, first = False, 1

    def __init__(self, store):
        self._store = store

    def deleted_at(self, key):
        return max((at for at, kv in self._store.versions.get(key, ()) if kv is None), default=0)

    def get(self, key, revision=0):
        at = revision or self.deleted_at(key) - 1
        return self._store.get(key, at) if at > 0 else None

    def keys(self, prefix):
        return filter(None, [self.get(key) for key in sorted(self._store.versions) if key.startswith(prefix)])


class Planned:
    """The transactions and the review for a store."""

    def __init__(self, store, prefix="/", source=None, **options):
        scope = UndeleteScope(UndeleteFilter(prefix.encode(), **options), source or store.history(), store)
        with closing(ChosenKeys("test", new=True)) as chosen:
            self.selection = Selector(scope, store, chosen).select()
            chosen.save()
            self.transactions = []
            while batch := chosen.next_batch():
                self.transactions.append(batch)
                chosen.remove(batch)
            chosen.delete()
        self.chosen = {key.key.decode(): key for batch in self.transactions for key in batch}
        self.keys = list(self.chosen)
        self.review = UndeleteReview(self.selection, scope.catalog)
        self.warnings = "\n".join(self.review.warnings())
