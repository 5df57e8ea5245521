"""The file beside a snapshot that has the keys of etcd's v2 API, which the database lacks."""

import json
from pathlib import Path
from typing import NamedTuple

from etcdtui.etcd.v2_store import MALFORMED, V2Store, keys_in
from etcdtui.model.formats import newer
from etcdtui.model.text import sanitize
from etcdtui.model.untrusted import read_json
from etcdtui.ops.shared.backups.snapshots import SnapshotError, origin_file

_FORMAT = 1


class V2Keys(NamedTuple):
    """The v2 store of a cluster at the time of a snapshot."""

    store: V2Store | None = None
    """None if there is nothing to save or to restore."""
    problem: str = ""
    """Names the keys that may be missing, and the reason."""

    @property
    def keys(self) -> tuple[str, ...]:
        return keys_in(self.store) if self.store else ()


def name_for(snapshot: str) -> str:
    return f"{snapshot}.v2"


def all_files(snapshot: Path) -> tuple[Path, Path, Path]:
    """Return the paths of a snapshot, its v2 keys and its record."""
    return snapshot, snapshot.with_name(name_for(snapshot.name)), origin_file(snapshot)


def encode(store: V2Store, sha256: str) -> bytes:
    """Return the file's content. It names its snapshot, so that the two can be copied without the record."""
    return json.dumps({"format": _FORMAT, "snapshot": sha256, "store": store}).encode()


def decode(content: bytes, sha256: str, location: str) -> V2Store | None:
    """Return the store in a file; None if it belongs to another snapshot. Raises SnapshotError."""
    try:
        saved = read_json(content)
        if reason := newer(saved):
            raise ValueError(reason)
        store: V2Store = saved["store"]
        keys_in(store)
        int(store["CurrentIndex"])
        return store if saved["snapshot"] == sha256 else None
    except (ValueError, *MALFORMED) as error:
        raise SnapshotError(f"{location}: cannot be read: {sanitize(str(error), 200)}") from None
