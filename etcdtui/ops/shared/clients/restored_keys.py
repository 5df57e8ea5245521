"""Reads the keys that a restore brings back. They are known even if the cluster is down."""

import mmap
from collections.abc import Callable, Iterable
from contextlib import closing
from pathlib import Path
from typing import cast

from etcdtui.errors import EtcdtuiError, NodeError, os_errors
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.storage.snapshot_file import SnapshotFile
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.recovery import RestoreNode
from etcdtui.ops.engine.plan import Plan, all_args
from etcdtui.providers.offline.snapshot_provider import SnapshotEndpoint


def read_restored[T](
    plan: Plan, words: Iterable[bytes], read: Callable[[EtcdReader], T]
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


def _contains(path: Path, words: Iterable[bytes]) -> bool:
    with os_errors(NodeError, f"{path}: cannot be read"), path.open("rb") as stream:
        if not path.stat().st_size:
            return False
        with mmap.mmap(stream.fileno(), 0, access=mmap.ACCESS_READ) as content:
            return any(content.find(word) >= 0 for word in words)
