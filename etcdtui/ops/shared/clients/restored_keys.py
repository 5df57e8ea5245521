"""Reads the keys that a restore brings back. They are known even if the cluster is down."""

from collections.abc import Callable, Collection
from contextlib import closing
from pathlib import Path
from typing import cast

from etcdtui.errors import EtcdtuiError
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.storage.snapshot_file import SnapshotFile
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.recovery import RestoreNode
from etcdtui.ops.engine.plan import Plan, all_args
from etcdtui.ops.shared.backups.snapshots import blocks
from etcdtui.providers.offline.snapshot_provider import SnapshotEndpoint


def read_restored[T](
    plan: Plan, words: Collection[bytes], read: Callable[[EtcdReader], T]
) -> T | Unknown | None:
    """Read from the plan's snapshot. None if it has none, or if no key in it can have one of the words.

    A search for the words takes a fraction of the time that the index of a large snapshot needs.
    """
    restores = all_args(plan.steps, RestoreNode)
    if not restores:
        return None

    path = Path(restores[0].snapshot)
    try:
        if not _contains(path, words):
            return None
        with closing(SnapshotFile(path)) as file:
            return read(cast("EtcdReader", SnapshotEndpoint(file)))
    except EtcdtuiError as error:
        return Unknown(error.message)


def _contains(path: Path, words: Collection[bytes]) -> bool:
    """Return whether the file has one of the words. Raises SnapshotError."""
    overlap = max(map(len, words))
    text = b""
    for block in blocks(path):
        text = text[-overlap:] + block
        if any(word in text for word in words):
            return True
    return False
