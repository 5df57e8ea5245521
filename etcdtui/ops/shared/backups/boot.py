"""Proves that a snapshot restores: a temporary etcd must serve the keys that its record describes."""

import tempfile
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from pathlib import Path
from typing import NamedTuple

from etcdtui import paths
from etcdtui.errors import NodeError, ProviderError, UsageError, os_errors
from etcdtui.etcd.storage.admin_data import read_admin_data
from etcdtui.etcd.storage.database import DAMAGED, bucket_items, local_file, read_database, read_root
from etcdtui.model.cluster import ClusterState
from etcdtui.model.releases.versions import minor_version, version_key
from etcdtui.model.text import plural, sanitize, si_bytes
from etcdtui.ops.shared.backups.snapshots import Origin, SnapshotError, blocks
from etcdtui.ops.shared.backups.store import SnapshotStore
from etcdtui.providers.base import Provider
from etcdtui.providers.local.binaries import find_releases
from etcdtui.providers.offline.boot import Booted, BootFailed, BootSite, boot, on_this_machine
from etcdtui.providers.progress import report_progress

OpenNodes = Callable[[], AbstractContextManager[tuple[Provider, ClusterState]]]
"""Opens the cluster whose nodes may run the temporary etcd. Raises UsageError if there is none."""
_USE_ANOTHER = "use another snapshot"


class BootProof(NamedTuple):
    where: str
    version: str
    revision: int
    keys: int
    hash: int | None
    """The result of HashKV."""
    compared: tuple[str, ...]
    """Which of `keys` and `hash` the record has confirmed."""
    warning: str = ""

    def sentence(self) -> str:
        served = f"{plural(self.keys, 'key')} at revision {self.revision}"
        verdicts = {
            ("keys", "hash"): "their number and hash match the record",
            ("keys",): "their number matches the record, which has no comparable hash",
            ("hash",): "their hash matches the record",
        }
        verdict = verdicts.get(self.compared, "no record has their number or hash")
        return sanitize(
            f"restored into a temporary etcd {self.version} on {self.where}, which served {served}; {verdict}"
        )


def verify_by_boot(
    store: SnapshotStore, name: str, identity: Path | None, record: Origin | None, open_nodes: OpenNodes
) -> BootProof:
    """Boot a snapshot whose checksum is verified.

    Raises SnapshotError if the snapshot is at fault, and UsageError if it could not be tried.
    """
    location = store.location(name)
    try:
        with ExitStack() as stack:
            path = stack.enter_context(_plain(store, name, identity))
            revision, stored_version = _read_versions(path, location)
            alarms = read_admin_data(path).alarms
            version = record.version if record and minor_version(record.version) else stored_version
            site = _local_site(version) or _node_site(version, open_nodes, stack)
            size = path.stat().st_size
            report_progress(f"restoring {si_bytes(size)} into a temporary etcd {site.version} on {site.name}")
            booted = boot(site, blocks(path), size, revision)
    except BootFailed as error:
        raise SnapshotError(f"{location}: {error.message}", _USE_ANOTHER) from None
    except ProviderError as error:
        raise UsageError(f"{location} was not booted: {error.message}", error.hint) from None

    compared = _compare(booted, revision, record, f"{location}: etcd {site.version}")
    is_suspect = "CORRUPT" in alarms and not (record and record.confirmed_by)
    warning = "it has a CORRUPT alarm, and may be of the corrupt member" if is_suspect else ""
    return BootProof(site.name, site.version, revision, booted.keys, booted.hash, compared, warning)


@contextmanager
def _plain(store: SnapshotStore, name: str, identity: Path | None) -> Iterator[Path]:
    """A downloaded or decrypted copy has no name, so that a kill leaves no keys behind."""
    if store.is_local and not name.endswith(".age"):
        yield Path(f"{store.storage}{name}")
        return

    folder = paths.cache_dir()
    with os_errors(NodeError, folder, "a copy of the snapshot must fit there"):
        folder.mkdir(parents=True, exist_ok=True, mode=0o700)
        with tempfile.TemporaryFile(dir=folder) as copy:
            store.download(name, lambda data: copy.writelines([data]), identity)
            copy.flush()
            yield Path(f"/dev/fd/{copy.fileno()}")


def _read_versions(path: Path, location: str) -> tuple[int, str]:
    """Return the revision and the cluster version of a snapshot."""
    try:
        with os_errors(NodeError, location), local_file(path) as file:
            cluster = dict(bucket_items(read_root(file)[0], b"cluster"))
            return read_database(file).revision, cluster.get(b"clusterVersion", b"").decode(errors="replace")
    except DAMAGED as error:
        raise SnapshotError(f"{location}: the database is damaged: {error}", _USE_ANOTHER) from None


def _fits(version: str, wanted: str) -> bool:
    return minor_version(wanted) in ((), minor_version(version))


def _local_site(version: str) -> BootSite | None:
    """Prefer the very version, then the newest of its minor version."""
    binaries = [binary for binary in find_releases(paths.cache_dir()) if _fits(binary.version, version)]
    binaries.sort(key=lambda binary: (binary.version == version, version_key(binary.version)), reverse=True)
    return next(
        filter(None, (on_this_machine(Path(binary.path), binary.version) for binary in binaries)), None
    )


def _node_site(version: str, open_nodes: OpenNodes, stack: ExitStack) -> BootSite:
    """The leader comes last, because a busy disk there would slow down every write."""
    wanted = f"etcd {'.'.join(map(str, minor_version(version)))}".strip()
    reasons = [f"this machine has no {wanted} with its etcdctl and etcdutl"]
    try:
        provider, state = stack.enter_context(open_nodes())
        for row in sorted(state.rows, key=lambda row: (row is state.leader_row, not row.reading.answered)):
            if row.node is None or row.node.unreachable:
                continue
            try:
                if _fits((site := provider.boot_site(row.node.name)).version, version):
                    return site
                reasons.append(f"{site.name} has etcd {site.version}")
            except ProviderError as error:
                reasons.append(error.message)
    except (ProviderError, UsageError) as error:
        reasons.append(error.message)
    hint = f"unpack a release of {wanted} into a directory in {paths.cache_dir() / 'etcd'}"
    raise NodeError(sanitize("; ".join(dict.fromkeys(reasons)), 500), hint)


def _compare(booted: Booted, revision: int, record: Origin | None, subject: str) -> tuple[str, ...]:
    """Return the figures that match. Raises SnapshotError if one differs."""
    # Old releases have recorded the figures of a later revision.
    if record is None or record.revision != revision:
        return ()

    witness = record.witness
    # The hash leaves out compacted revisions, and the cluster may have compacted just after the snapshot.
    has_hash = booted.hash is not None and witness.compacted == booted.compacted
    figures = {
        "keys": (booted.keys, record.keys),
        "hash": (booted.hash, witness.history if has_hash else None),
    }
    for figure, (actual, recorded) in figures.items():
        if recorded not in (None, actual):
            served = f"{actual} keys" if figure == "keys" else f"keys with the hash {actual}"
            raise SnapshotError(f"{subject} serves {served}, but the record says {recorded}", _USE_ANOTHER)
    return tuple(figure for figure, (_, recorded) in figures.items() if recorded is not None)
