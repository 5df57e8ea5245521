"""Reunites the state files of a cluster that an earlier version has split, because its address was new."""

from copy import replace
from functools import partial
from typing import Any

from etcdtui import paths
from etcdtui.config.reunion import FileOf, Merger, copy_state, newer_record
from etcdtui.config.routes import Route, numbered
from etcdtui.config.state_file import IfUnreadable, StateFile
from etcdtui.model.identity import Relation


def reunite(shared: str, stored: list[Route]) -> list[Route]:
    """Merge the clusters that were split without evidence, and return the checked routes."""
    routes = [replace(route, is_checked=True) for route in stored]
    for number in sorted({route.number for route in stored if not route.is_checked}):
        try:
            changes: dict[str, Any] = {"number": _merge_into_lower(shared, routes, number)}
        except OSError:
            # The next call tries again.
            changes = {"is_checked": False}
        routes = [replace(route, **changes) if route.number == number else route for route in routes]
    return routes


def _merge_into_lower(shared: str, routes: list[Route], number: int) -> int:
    """Move a cluster's files to the first number that means the same cluster, and return its number."""
    ours = [route.cluster for route in routes if route.number == number]
    source = numbered(shared, number)
    for lower in sorted({route.number for route in routes if route.number < number}):
        theirs = [route.cluster for route in routes if route.number == lower]
        relations = {one.relation(other) for one in ours for other in theirs}
        if Relation.SAME not in relations or Relation.OTHER in relations:
            continue

        target = numbered(shared, lower)
        if len({_cluster_id(source), _cluster_id(target)} - {0}) <= 1:
            for file in copy_state(source, target, _MERGERS):
                file.unlink(missing_ok=True)
            return lower
    return number


def _file(directory: str, name: str) -> StateFile[Any]:
    return StateFile(paths.of_profile(directory, name, ".json"), object, IfUnreadable.KEPT, is_durable=True)


def _cluster_id(name: str) -> object:
    """Return 0 without a record. Each unreadable record differs from all others."""
    match _file("held", name).read():
        case None:
            return 0
        case {"cluster_id": int(cluster_id), "revisions": dict()}:
            return cluster_id
        case _:
            return name


def _with_more_data(older: Any, newer: Any) -> Any:
    """The split may have hidden a loss."""
    return max(newer, older, key=lambda held: max(held["revisions"].values(), default=0))


def _union(older: Any, newer: Any) -> Any:
    if not isinstance(older, dict) or not isinstance(newer, dict):
        return newer
    return older | {key: _union(older.get(key), value) for key, value in newer.items()}


_MERGERS: dict[FileOf, Merger] = {
    partial(_file, "findings"): _union,
    partial(_file, "members"): _union,
    partial(_file, "held"): _with_more_data,
    partial(_file, "requests"): newer_record,
    partial(_file, "revisions"): newer_record,
    partial(_file, "snapshots"): newer_record,
}
