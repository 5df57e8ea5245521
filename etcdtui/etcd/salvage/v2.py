"""Recovers the keys of etcd's v2 API. They are only in the ``.snap`` files and the WAL."""

import hashlib
import json
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from etcdtui.errors import EtcdtuiError, NodeError
from etcdtui.etcd.salvage import requests
from etcdtui.etcd.salvage.pages import write_database
from etcdtui.etcd.salvage.position import LogPosition
from etcdtui.etcd.salvage.read_wal import MEMBERSHIP, Wal
from etcdtui.etcd.salvage.scratch import Entry, FindEtcd, ScratchEtcd, absent_url, apply_entries, database_in
from etcdtui.etcd.storage.raft_snapshot import (
    RaftSnapshot,
    SnapshotSearch,
    search_snapshots,
)
from etcdtui.etcd.storage.wal import CONF_CHANGE
from etcdtui.etcd.v2_store import V2Store, nodes_below
from etcdtui.model.releases.versions import may_have_v2_api
from etcdtui.model.text import sanitize
from etcdtui.model.wire import decode, encode

_KINDS = (requests.V2, MEMBERSHIP, requests.CLUSTER_VERSION, requests.MEMBER_ATTRIBUTES)


class V2Data(NamedTuple):
    """The v2 store of a member."""

    keys: tuple[str, ...]
    """Without a `store`, keys that have expired or were rejected may be included."""
    store: V2Store | None
    position: LogPosition
    is_whole: bool
    """Whether there is a `store` that includes every entry up to the last readable one."""
    problem: str = ""
    """The reason why there is no `store`, or why it may be outdated."""


def recover_v2(search: SnapshotSearch, wal: Wal, find_etcd: FindEtcd, work: Path) -> V2Data | None:
    """Return the v2 store at the end of the WAL; None if there is no trace of a client in it."""
    start = search.snapshot
    after = start.raft_index if start else 0
    paths = _written_paths(start, wal)
    is_whole = wal.last >= max(after, wal.committed, 1) and not wal.count_missing(after, wal.last)
    is_skipped = search.too_large and not is_whole
    if not paths and not is_skipped and not (search.has_keys and start is None):
        return None
    internal = {node["Path"]: node["Value"] for node in nodes_below(start.store, "0")} if start else {}
    removed = (path.removeprefix("/0/removed_members/") for path in internal)
    position = wal.position(start.raft_term if start else 0, after, removed)
    if is_skipped:
        return V2Data(_key_names(paths), None, position, is_whole=False, problem=sanitize(search.too_large))
    try:
        etcd = find_etcd(wal.version or internal.get("/0/version", ""))
        if not may_have_v2_api(etcd.version):
            raise NodeError(f"etcd {sanitize(etcd.version)} has no v2 API")
        with tempfile.TemporaryDirectory(dir=work) as directory:
            store = _replay(etcd, Path(directory), start, wal, is_whole=is_whole)
    except EtcdtuiError as error:
        return V2Data(_key_names(paths), None, position, is_whole=False, problem=error.message)
    problem = "" if is_whole and not wal.is_cut_off else "the WAL or a .snap file is damaged"
    return V2Data(_key_names(_paths_in(store)), store, position, is_whole, problem)


def _paths_in(store: V2Store) -> set[str]:
    """Return the paths that clients have stored. A directory ends with a slash."""
    nodes = (*nodes_below(store, "1"), *nodes_below(store, "2"))
    return {node["Path"] if node["Children"] is None else node["Path"] + "/" for node in nodes}


def _key_names(paths: set[str]) -> tuple[str, ...]:
    return tuple(sorted(path[2:] for path in paths if path.startswith("/1/") and not path.endswith("/")))


def _written_paths(start: RaftSnapshot | None, wal: Wal) -> set[str]:
    """Return every path that the store may have, without a replay."""
    paths = _paths_in(start.store) if start else set()
    for _, data in wal.entries_of((requests.V2,), start.raft_index if start else 0):
        request = decode(requests.parse_request(data)[1])
        if request.get(2) in (b"PUT", b"POST") and not _is_internal(request):
            suffix = "/" if request.get(5) else ""
            paths.add(request.get(3, b"").decode(errors="replace") + suffix)
    return paths


def _is_internal(request: requests.Message) -> bool:
    return bool(request.get(3, b"").startswith(b"/0/"))


def _replay(
    etcd: ScratchEtcd, directory: Path, start: RaftSnapshot | None, wal: Wal, *, is_whole: bool
) -> V2Store:
    after = start.raft_index if start else 0
    if start:
        for node in nodes_below(start.store, "0"):
            if node["Path"].endswith("/raftAttributes"):
                node["Value"] = _isolated(node["Value"])
    # As after a restart, the database is up to date, and etcd applies the entries only to the v2 store.
    applied = after + sum(1 for _ in _entries(wal, after, is_whole))
    with database_in(directory).open("wb") as stream:
        write_database(stream, {b"key": (), b"meta": [(b"consistent_index", applied.to_bytes(8))]})
    apply_entries(etcd, directory, _entries(wal, after, is_whole), start)
    result = search_snapshots(list(directory.glob("member/snap/*.snap"))).snapshot
    if result is None or result.raft_index < applied:
        raise NodeError("etcd did not write its v2 store")
    return result.store


def _entries(wal: Wal, after: int, is_whole: bool) -> Iterator[Entry]:
    """Yield the entries that change the v2 store.

    Changes of members count, because they raise the index that a compare-and-swap refers to. They are left
    out if entries are missing, because etcd panics on an unknown member.
    """
    for kind, data in wal.entries_of(_KINDS if is_whole else (requests.V2,), after):
        if kind == MEMBERSHIP:
            change = decode(data)
            if change.get(4):
                change[4] = _isolated(change[4]).encode()
            yield CONF_CHANGE, encode(*change.items())
        elif is_whole or not _is_internal(decode(requests.parse_request(data)[1])):
            yield 0, data


def _isolated(member_json: str | bytes) -> str:
    """Replace a member's peer URLs, so that etcd does not connect to it. Equal URLs stay equal."""
    member = json.loads(member_json)
    names = (hashlib.sha256(url.encode()).hexdigest()[:16] for url in member.get("peerURLs") or ())
    return json.dumps({**member, "peerURLs": [absent_url(name) for name in names]})
