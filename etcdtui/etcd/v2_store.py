"""The store of etcd's v2 API, as the tree in JSON that a ``member/snap/*.snap`` file has.

``/0`` holds the members, ``/1`` the keys, and ``/2`` the users.
"""

import copy
from collections.abc import Iterator
from typing import Any

V2Store = dict[str, Any]
V2Node = dict[str, Any]

MALFORMED = (KeyError, TypeError, AttributeError, RecursionError)
"""The errors of these functions for a tree that does not come from etcd."""
_NEVER = "0001-01-01T00:00:00Z"
_INDEX_BUMP = 1_000_000_000


def nodes_below(store: V2Store, directory: str) -> Iterator[V2Node]:
    """Yield the keys and directories below ``/0``, ``/1`` or ``/2``. The ``Children`` of a key are None."""
    stack = [store["Root"]["Children"].get(directory) or {}]
    while stack:
        children = list((stack.pop().get("Children") or {}).values())
        stack += children
        yield from children


def keys_in(store: V2Store) -> tuple[str, ...]:
    """Return the names of the keys as clients see them, without directories."""
    return tuple(sorted(node["Path"][2:] for node in nodes_below(store, "1") if node["Children"] is None))


def is_unused(store: V2Store) -> bool:
    return not any(nodes_below(store, "1")) and not any(nodes_below(store, "2"))


def from_listing(root: dict[str, Any]) -> V2Store:
    """Return the store with the result of a recursive GET. That has neither hidden keys nor users."""

    def convert(listed: dict[str, Any]) -> V2Node:
        children = {child["key"].rpartition("/")[2]: convert(child) for child in listed.get("nodes", ())}
        return {
            "Path": "/1" + listed.get("key", "").rstrip("/"),
            "CreatedIndex": int(listed.get("createdIndex", 0)),
            "ModifiedIndex": int(listed.get("modifiedIndex", 0)),
            "ExpireTime": listed.get("expiration", _NEVER),
            "Value": listed.get("value", ""),
            "Children": children if listed.get("dir") else None,
        }

    store: V2Store = {"Root": {**convert({"dir": True}), "Path": "/", "Children": {"1": convert(root)}}}
    store["CurrentIndex"] = max((node["ModifiedIndex"] for node in nodes_below(store, "1")), default=0)
    return store


def with_missing(current: V2Store | None, saved: V2Store) -> V2Store:
    """Return a store with the keys and users of both. Those of `current` keep their values.

    If anything is added, the index jumps ahead and the history ends, so that watchers read again.
    """
    if current is None:
        merged = copy.deepcopy(saved)
    else:
        merged = copy.deepcopy(current)
        of_clients = {name: node for name, node in saved["Root"]["Children"].items() if name != "0"}
        if not _add_missing(merged["Root"], {"Children": of_clients}):
            return current

    index = max(merged["CurrentIndex"], saved["CurrentIndex"]) + _INDEX_BUMP
    history = {"StartIndex": index + 1, "LastIndex": index}
    return {**merged, "CurrentIndex": index, "WatcherHub": {"EventHistory": history}}


def _add_missing(directory: V2Node, other: V2Node) -> int:
    """Add the entries that only the other directory has, and return their number."""
    entries = directory["Children"]
    if entries is None or other["Children"] is None:
        return 0

    added = 0
    for name, node in other["Children"].items():
        if name in entries:
            added += _add_missing(entries[name], node)
        else:
            entries[name] = node
            added += 1
    return added
