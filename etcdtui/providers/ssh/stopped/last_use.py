"""Collects the signs that a member has run on other data than its node has. The caller judges them."""

import posixpath
from collections.abc import Callable, Iterable, Sequence
from functools import partial

from etcdtui.debug_log import suppress
from etcdtui.model.observed.evidence import Start
from etcdtui.model.settings.urls import split_urls
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.providers.offline.data_dir import DataDamaged, ShellFiles, StoredData, inspect, inspect_survivor
from etcdtui.providers.parts.hosts import LastUse, Origin
from etcdtui.providers.ssh.host.detect.detection import ServiceManager
from etcdtui.providers.ssh.host.detect.mounts import missing_mounts
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.service.later_runs import last_start, later_directories
from etcdtui.providers.ssh.stopped.copies import directories_of, read_directories
from etcdtui.providers.ssh.stopped.given import has_disabled_unit, takes_other_data
from etcdtui.providers.ssh.stopped.traces import Traces, Wal, search, search_deeper

MAX_COMPARED = 100
"""The most directories that are read. Only a copy's content shows that it is older."""


def read_last_use(host: EtcdHost, *, is_thorough: bool) -> LastUse:
    """See `HostAccess.last_use`."""
    if is_thorough:
        return _searched(host, partial(_search_all, host))
    return read_nearby_use(host, host.data_dir.inspect)


def read_nearby_use(host: EtcdHost, read_own: Callable[[], StoredData]) -> LastUse:
    """Search only the nearest places, for a manually started member."""
    return _searched(host, partial(_search_nearby, host, read_own))


def _searched(host: EtcdHost, search: Callable[[LastUse], LastUse]) -> LastUse:
    known = LastUse(_origin(host), takes_other_data=takes_other_data(host))
    read = attempt(partial(search, known))
    return known._replace(unread=read) if isinstance(read, Unknown) else read


def _origin(host: EtcdHost) -> Origin:
    etcd = host.etcd
    if etcd.found is not None:
        return Origin.COMMAND if etcd.found.is_chosen else Origin.SEARCH
    if has_disabled_unit(host):
        return Origin.DISABLED_UNIT
    return Origin.COMMAND if etcd.manager is ServiceManager.PROCESS else Origin.SERVICE


def _search_nearby(host: EtcdHost, read_own: Callable[[], StoredData], known: LastUse) -> LastUse:
    # The log rarely names another directory, so the search does not wait for it.
    later = later_directories(host)
    if logged := last_start(host).settings.get("data-dir", ""):
        later = later_directories(host, logged)
    if (found := host.etcd.found) is not None and found.is_chosen:
        later = {path: (0, 0) for path in found.directories if path != host.etcd.data_dir} | later
    if not later:
        return known

    own = read_own()
    places = [
        (path, "") for path, ids in later.items() if not is_fellow_member(ids, own, host.etcd.peer_urls)
    ]
    others = tuple(data for data in read_directories(host, places, _inspect) if not data.empty)
    return known._replace(own=own, other_data=others) if others else known


def is_fellow_member(ids: tuple[int, int], own: StoredData, peer_urls: Sequence[str]) -> bool:
    """Return whether a node's data lists these IDs as those of another member, at another address."""
    cluster_id, member_id = ids
    urls = dict(own.peers).get(member_id)
    is_other = cluster_id == own.cluster_id and member_id != own.member_id
    return is_other and urls is not None and set(urls).isdisjoint(peer_urls)


def _search_all(host: EtcdHost, known: LastUse) -> LastUse:
    etcd = host.etcd
    if host.latest.run_state.has_process:
        own = inspect_survivor(host.name, host.data_dir.data_files())
    else:
        own = host.data_dir.inspect()
    own_mounts, missing_disks = missing_mounts(host)

    is_remembered = host.latest.remembered_at is not None
    start = last_start(host) if is_remembered else Start()
    # These are read even if the time runs out.
    nearby = later_directories(host, start.settings.get("data-dir", ""))
    found = etcd.found.directories if etcd.found is not None else ()
    traces = search(host, [etcd.data_dir, etcd.wal_dir, *nearby, *found], since=own.modified)
    search_deeper(host, traces)

    pairs = candidates(traces, own, etcd.wal_dir)
    cut = traces.incomplete
    if len(pairs) > MAX_COMPARED:
        cut = f"only {MAX_COMPARED} of {len(pairs)} data directories were read"
        pairs = pairs[:MAX_COMPARED]
    contents = read_directories(host, [(path, wal.path) for path, wal in pairs], _inspect)

    damaged = (
        f"its data in {path} was written later, but is damaged"
        for (path, wal), data in zip(pairs, contents, strict=True)
        if data.empty and _is_same_member(wal, own) and wal.written > own.modified
    )
    # The paths in a container's log are not those of the host.
    logged = "" if etcd.has_image else vanished_run(traces, own, etcd.peer_urls, start)
    return known._replace(
        own=own,
        other_data=tuple(data for data in contents if not data.empty),
        later_run=next(damaged, logged),
        own_mounts=own_mounts,
        missing_disks=missing_disks,
        cut=cut,
        lacks_root=not host.shell.has_passwordless_root(),
    )


def candidates(traces: Traces, own: StoredData, wal_dir: str = "") -> list[tuple[str, Wal]]:
    """Return the member's other directories, and all that were written later: a restore changes the IDs."""
    own_wal = traces.real(wal_dir) if wal_dir else f"{traces.real(own.path)}/member/wal"
    wals = [
        wal
        for wal in traces.wals.values()
        if wal.path != own_wal and (_is_same_member(wal, own) or wal.written > own.modified)
    ]
    return [(path, wal) for path, wal in directories_of(traces, wals) if path != traces.real(own.path)]


def _is_same_member(wal: Wal, own: StoredData) -> bool:
    return (wal.cluster_id, wal.member_id) == (own.cluster_id, own.member_id)


def vanished_run(traces: Traces, own: StoredData, peer_urls: Sequence[str], last: Start) -> str:
    """Describe a logged run of the member that began after its last write here, on data that is gone."""
    logged = [(launch.path, launch.start) for launch in traces.launches if launch.start is not None]
    present = {traces.real(path) for path in (own.path, *traces.databases)}
    for log, start in (*logged, ("its log", last)):
        path = posixpath.normpath(start.settings.get("data-dir", ""))
        is_gone = path.startswith("/") and traces.real(path) not in present
        # The time of a write is rounded down.
        has_served_later = start.ready_at is not None and start.began_at > own.modified + 1
        if is_gone and has_served_later and _advertises(start, peer_urls):
            return f"{log} shows a later run on {path}, which has no data now"
    return ""


def _advertises(start: Start, peer_urls: Iterable[str]) -> bool:
    return not set(peer_urls).isdisjoint(split_urls(start.settings.get("initial-advertise-peer-urls", "")))


def _inspect(node: str, files: ShellFiles) -> StoredData:
    # The files of another etcd that is running can look damaged.
    with suppress(DataDamaged):
        return inspect(node, files)
    return StoredData(files.path)
