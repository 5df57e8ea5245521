"""Keeps the state files of clusters apart that share a profile name or a cluster ID.

The first cluster uses the plain name. Others get ``2~NAME`` and so on. A file in ``clusters/`` lists the
routes over which the clusters of each name were seen.
"""

import contextlib
import os
from collections.abc import Iterator
from copy import replace
from pathlib import Path

from etcdtui import paths
from etcdtui.config.record_names_migration import reunite
from etcdtui.config.routes import Route, Routes, numbered
from etcdtui.config.state_file import IfUnreadable, StateFile
from etcdtui.debug_log import suppress
from etcdtui.model.cluster import ClusterState
from etcdtui.model.identity import Identity, share_address, share_site
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.polling import open_locked

SPLIT_EVENT = "identity"
"""The kind of the event with the text of `take_announcement`."""
_LOCK_TIMEOUT = 0.5
_MAX_ROUTES = 20
"""For each cluster. A tunnel may have a new port every time."""


def record_name(shared: str, state: ClusterState | None) -> str:
    """Return the name of a cluster's state files. It is the shared name if `unreadable_owners`.

    Args:
        shared: the profile's name or the cluster ID.
    """
    if state is None or not state.location:
        return shared

    with _locked(_file(shared).path.parent):
        if isinstance(stored := _read(shared), Unknown):
            return shared
        routes = reunite(shared, stored)
        number = _enter(routes, Identity.of(state))
        if routes != stored:
            _file(shared).save(Routes(routes))
    return numbered(shared, number)


def take_announcement(name: str) -> str:
    """Return the message that a profile has led to a second cluster. Later calls return an empty string."""
    if not is_shared(name):
        return ""

    with _locked(_file(name).path.parent):
        routes = _read(name)
        if isinstance(routes, Unknown) or not (news := [route.news for route in routes if route.news]):
            return ""
        _file(name).save(Routes([replace(route, news="") for route in routes]))
        if _read(name) == routes:
            # The disk is full or read-only, so the message would never end.
            return ""
    return sanitize(f"two clusters are named {name}: {news[-1]}. Each has its own history and alerts")


def is_shared(name: str) -> bool:
    """Return whether several clusters were seen under a name, so that only a poll finds the right files."""
    return not isinstance(routes := _read(name), Unknown) and any(route.number > 1 for route in routes)


def has_other_routes(state: ClusterState) -> bool:
    """Return whether the cluster's name has also been used with other addresses."""
    if isinstance(routes := _read(state.name), Unknown):
        return False
    return any(not share_address(state.location, route.cluster.location) for route in routes)


def unreadable_owners(shared: str) -> Unknown | None:
    """Return the error from reading the list of the clusters with this name, if any."""
    return routes if isinstance(routes := _read(shared), Unknown) else None


def _enter(routes: list[Route], cluster: Identity) -> int:
    """Add or update the route of a cluster, and return the cluster's number."""
    chosen = _choose(routes, cluster)
    same = [at for at, route in enumerate(routes) if route.number == chosen.number]
    at = next((at for at in same if _is_same_route(cluster, routes[at].cluster)), None)

    if at is not None:
        known = routes[at].cluster
        cluster = Identity(
            cluster.name,
            cluster.cluster_id or known.cluster_id,
            known.location.updated(cluster.location),
            processes=cluster.processes or known.processes,
        )
        routes[at] = Route.of(chosen.number, cluster, routes[at].news, is_checked=routes[at].is_checked)
    elif same and not (cluster.cluster_id or cluster.location.sites):
        # Nothing has answered on this route yet, so the number is a guess.
        return chosen.number
    else:
        if len(same) >= _MAX_ROUTES:
            del routes[same[0]]
        at = len(routes)
        routes.append(chosen)

    _split_twins(routes, at)
    return routes[at].number


def _is_same_route(one: Identity, other: Identity) -> bool:
    if not one.location.addresses:
        return one.name == other.name
    return one.name == other.name and share_address(one.location, other.location)


def _choose(routes: list[Route], cluster: Identity) -> Route:
    """Return a route with the number of the known cluster that fits best, or with a new number."""
    ranks = {}
    evidence = ""
    for number in sorted({route.number for route in routes}):
        known = [route.cluster for route in routes if route.number == number]
        # A restore changes the ID, and `_split_twins` compares the processes.
        same = [one for one in known if cluster.owns(Identity(one.name, location=one.location))]
        rank = (
            any(share_site(cluster.location, one.location) for one in same),
            any(cluster.shares_process(one) and cluster.owns(one) for one in known),
            any(share_address(cluster.location, one.location) for one in same),
        )

        ids = {one.cluster_id for one in known if one.cluster_id}
        if any(rank):
            ranks[number] = rank
        elif any(map(cluster.has_unrelated_site, known)):
            evidence = "they run in different places"
        elif ids and cluster.cluster_id and cluster.cluster_id not in ids:
            evidence = "they have different cluster IDs and addresses"
        elif same:
            ranks[number] = rank

    if ranks:
        return Route.of(max(ranks, key=ranks.__getitem__), cluster)
    return Route.of(_free_number(routes), cluster, evidence)


def _free_number(routes: list[Route]) -> int:
    return max((route.number for route in routes), default=0) + 1


def _split_twins(routes: list[Route], changed: int) -> None:
    """If two routes of a cluster prove to lead to two clusters, give the later route a new number."""
    for at, route in enumerate(routes):
        if route.number == routes[changed].number and route.cluster.ran_beside(routes[changed].cluster):
            later = max(at, changed)
            routes[later] = Route.of(_free_number(routes), routes[later].cluster, "both ran at the same time")


def _read(shared: str) -> list[Route] | Unknown:
    stored = _file(shared).read() or Routes([])
    return stored if isinstance(stored, Unknown) else stored.clusters


def _file(shared: str) -> StateFile[Routes]:
    return StateFile(paths.of_profile("clusters", shared, ".json"), Routes, IfUnreadable.KEPT)


@contextlib.contextmanager
def _locked(directory: Path) -> Iterator[None]:
    """Keep two new clusters from taking one number. A file system without locks is used all the same."""
    with contextlib.ExitStack() as stack:
        with suppress(OSError):
            directory.mkdir(parents=True, exist_ok=True, mode=0o700)
            # A suspended console must not block the others.
            stack.callback(os.close, open_locked(directory, _LOCK_TIMEOUT))
        yield
