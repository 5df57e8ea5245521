"""Saves a snapshot of a running cluster: chooses the member, names the file and reports the result."""

import os
import re
import secrets
import time
from collections.abc import Callable, Iterator
from dataclasses import replace
from email.utils import parsedate_to_datetime
from functools import cache, partial
from pathlib import Path
from typing import Any, NamedTuple

from etcdtui.config.profiles import Snapshots
from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdError, EtcdtuiError, ProviderError, UsageError
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.values import prefix_range
from etcdtui.model.cluster import Alarm, ClusterState, EndpointRow, EndpointStatus, State
from etcdtui.model.distributions import BOOTSTRAP_PREFIX
from etcdtui.model.identity import Identity
from etcdtui.model.state.quorum import is_healthy_voter, quorum_status
from etcdtui.model.state.space import time_for
from etcdtui.model.text import name_list, plural, sanitize
from etcdtui.ops.shared.backups import encryption, ownership, series, snapshots, v2_file
from etcdtui.ops.shared.backups.address import is_address, parse
from etcdtui.ops.shared.backups.snapshots import Origin, Saved, SeriesLink, SnapshotError, SnapshotStatus
from etcdtui.ops.shared.backups.store import Pruned, SnapshotStore
from etcdtui.user_files import user_path

_TRANSFER_TIMEOUT = 3600.0
_COUNT_TIMEOUT = 30.0
_CLOCK_TIMEOUT = 2.0
_READ_TIMEOUT = 5.0


def source(state: ClusterState, member: str = "") -> EndpointRow:
    """Return the voter to save from: a healthy follower, else the leader, else the one with the newest data.

    A member that is corrupt or has lost writes comes last, and one that a running plan changes is avoided.
    Raises ProviderError if no voter answers.

    Args:
        member: the only member to consider; empty for all.
    """
    answering = [row for row in state.voters if row.reading.answered]
    if not answering:
        raise ProviderError(f"{sanitize(state.name)}: no voter answers, so no snapshot can be saved")
    if member:
        if (chosen := state.find(member)) is None or chosen not in answering:
            hint = f"choose one of {name_list(row.name for row in answering)}"
            raise UsageError(f"{sanitize(member, 60)} is not a voter that answers", sanitize(hint))
        return chosen

    def rank(row: EndpointRow) -> tuple[bool, bool, int, bool, bool, str]:
        healthy = is_healthy_voter(state, row)
        newest = 0 if healthy else -status_of(row).revision
        may_stop = row.activity is not None
        return (
            bool(known_fault(state, row)),
            not healthy,
            newest,
            may_stop,
            row.state is State.LEADER,
            row.name,
        )

    return min(answering, key=rank)


def known_fault(state: ClusterState, row: EndpointRow) -> str:
    """Return the reason why the last poll speaks against a member's data; empty if it does not."""
    if Alarm(row.member_id or 0, "CORRUPT") in (state.alarms or ()):
        return f"a CORRUPT alarm names {sanitize(row.name)}"
    if any(gap.behind == row.member_id for gap in state.revision_gaps):
        return f"{sanitize(row.name)} has lost writes"
    return ""


def revisions_behind(state: ClusterState, row: EndpointRow, saved: int | None = None) -> int | None:
    """Return how many revisions a member is behind the cluster; None if that is unknown without quorum.

    Args:
        saved: the revision of a snapshot that was saved from the member after its last poll.
    """
    if not quorum_status(state).has_quorum or not is_healthy_voter(state, row):
        return None
    revision = max(status_of(row).revision, saved or 0)
    return max(0, max(status.revision for status in state.answers) - revision)


def describe_lag(behind: int | None) -> str:
    """Return the result of `revisions_behind` as text."""
    if behind is None:
        return "its lag is unknown without a quorum"
    return f"{plural(behind, 'revision')} behind the cluster" if behind else "up to date with the cluster"


def status_of(row: EndpointRow) -> EndpointStatus:
    """Return the last status of a member. Raises ProviderError if there is none."""
    if row.reading.status is None:
        raise ProviderError(f"{sanitize(row.name)} has not answered")
    return row.reading.status


def path_for(state: ClusterState, row: EndpointRow, directory: str | Path | None) -> Path:
    """Return the path for a new snapshot. Its name has the cluster ID, the time and the member.

    The revision is not known before the snapshot has been read.
    """
    member = re.sub(r"[^A-Za-z0-9_-]", "_", row.name)[:40]
    return file_for(state, status_of(row).cluster_id, member, directory)


def file_for(state: ClusterState, cluster_id: int | None, label: str, directory: str | Path | None) -> Path:
    """Return a path such as ``c1-20260102T030405Z-<label>-5f3a09.db``.

    The last part is random, because several files can be saved within one second.

    Args:
        directory: None or empty for the cluster's default directory.
    """
    stamp = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime(state.wall_time))
    folder = user_path(directory) if directory else snapshots.directory_for(state.name)
    cluster = f"{cluster_id:x}" if cluster_id is not None else "unknown"
    return folder / f"{cluster}-{stamp}-{label}-{secrets.token_hex(3)}.db"


def is_own_location(location: str | Path, settings: Snapshots, cluster: str) -> bool:
    """Return whether a directory or address is the one for which the profile's ``keep`` is meant."""

    def spelled_out(place: str) -> str:
        return str(parse(place)) if is_address(place) else os.path.realpath(user_path(place))

    return spelled_out(str(location)) == spelled_out(snapshots.default_location(settings, cluster))


class SaveResult(NamedTuple):
    store: SnapshotStore
    name: str
    status: SnapshotStatus
    origin: Origin
    set_aside: str = ""
    """See `Stored.set_aside`."""
    omission: str = ""
    """Says which v2 keys may be missing; empty if the backup is complete."""

    def sentence(self) -> str:
        keys = f", {plural(self.origin.keys, 'key')}" if self.origin.keys is not None else ""
        if self.origin.v2 and self.origin.has_v2_file:
            keys += (
                f", and {plural(self.origin.v2.keys, 'v2 key')} in {sanitize(v2_file.name_for(self.name))}"
            )
        member = f"{sanitize(self.origin.member)} (etcd {sanitize(self.origin.version)})"
        return f"{self.store.location(self.name)}: {self.status.sentence()}{keys}; from {member}"

    def prune(self, keep: int, days: float = 0.0, now: float = 0.0) -> Pruned:
        """Apply retention to the snapshots of the cluster that was saved. Raises SnapshotError."""
        return self.store.prune(self.name, keep, days, now)

    def to_json(self, behind: int | None) -> dict[str, Any]:
        """Return the fields of ``snapshot save -o json``."""
        return {
            "file": f"{self.store.storage}{self.name}",
            "member": self.origin.member,
            "revision": self.status.revision,
            "behind": behind,
            "size": self.status.size,
            "sha256": self.status.sha256,
            "hash": self.status.hash,
            "keys": self.origin.keys,
            "v2_keys": self.origin.v2.keys if self.origin.v2 else None,
            "confirmed_by": list(self.origin.confirmed_by),
        }


class Destination(NamedTuple):
    """The place, name and retention of a new snapshot."""

    store: SnapshotStore
    cluster: str
    """The cluster's name, for the record."""
    name: str = ""
    """Of the file; empty to generate one."""
    recipient: str = ""
    """The public key to encrypt for; empty for no encryption."""
    keep: int = 0
    """With `days`, the retention that the caller applies afterwards, for the record."""
    days: float = 0
    spares_named: bool = False
    """See `SeriesLink.spares_named`."""


class Trust(NamedTuple):
    """The evidence on a member's data. See the same fields of `Origin`."""

    confirmed_by: tuple[str, ...] = ()
    suspicion: str = ""


def save(
    api: EtcdReader,
    state: ClusterState,
    row: EndpointRow,
    to: Destination,
    progress: Callable[[int], None],
    *,
    v2: v2_file.V2Keys | None = None,
    judge: Callable[[], Trust] = Trust,
) -> SaveResult:
    """Save a member's database to a store.

    Args:
        progress: called with the bytes received so far.
        judge: called after the transfer. If it raises, nothing is stored.

    Raises:
        SnapshotError: the snapshot cannot be written, or is damaged.
        EtcdError: the connection broke.
    """
    member = status_of(row)
    name = to.name or path_for(state, row, None).name + (encryption.SUFFIX if to.recipient else "")
    read_hash = cache(partial(ownership.hash_at, api))
    trust = cache(judge)

    def chunks() -> Iterator[bytes]:
        yield from api.snapshot(_TRANSFER_TIMEOUT + time_for(member.db_size))
        trust()

    def describe(status: SnapshotStatus) -> Origin:
        higher = ownership.read_store_revision(api, member.revision, status.revision)
        revision = higher or status.revision
        keys = _count_keys(api, revision) if quorum_status(state).has_quorum else None
        origin = status.origin(
            to.cluster, f"{member.cluster_id:x}", row.name, member.version, keys, Identity.of(state).location
        )
        witness = replace(ownership.read_witness(api, state, row, revision), revision=higher)
        confirmed_by, suspicion = trust()
        return replace(origin, witness=witness, confirmed_by=confirmed_by, suspicion=suspicion)

    def link(origin: Origin, earlier: list[Saved]) -> SeriesLink:
        found = series.link_to(earlier, origin, read_hash)
        return replace(found, keep=to.keep, days=to.days, spares_named=to.spares_named)

    stored = to.store.save(
        name, chunks(), member.db_size, describe, progress, to.recipient, link, v2=v2, read_hash=read_hash
    )
    return SaveResult(to.store, name, *stored, omission=v2.problem if v2 else "")


def restore_needs(api: EtcdReader, state: ClusterState) -> str:
    """Return a note on the other files that a restore of k3s, RKE2 or k0s needs, or an empty string."""
    server = state.server
    name = "k3s or RKE2"
    token = "server/token in its data directory"  # noqa: S105
    if server is not None and not server.distribution.is_rancher:
        backup = server.command("backup", "--save-path=DIRECTORY")
        return sanitize(f"a restore of k0s also needs {server.root}/pki: back it up, or run `{backup}`")
    if server is not None:
        name = server.distribution
        token = sanitize(server.token_file)
    elif not _has_bootstrap_key(api):
        return ""
    return f"a restore of {name} also needs the server token of this time: back up {token}"


def _has_bootstrap_key(api: EtcdReader) -> bool:
    """Recognize k3s and RKE2 without access to their hosts. The key ends with a hash of the token."""
    with suppress(EtcdtuiError):
        page = api.read_range(
            *prefix_range(BOOTSTRAP_PREFIX), _READ_TIMEOUT, limit=1, serializable=True, keys_only=True
        )
        return any(re.fullmatch(BOOTSTRAP_PREFIX + b"[0-9a-f]{12}", kv.key) for kv in page.keys)
    return False


def _count_keys(api: EtcdReader, revision: int | None) -> int | None:
    """Return the number of keys at a revision; None if that is unknown."""
    # The count is optional. It fails after a compaction, during an election or without permission.
    with suppress(EtcdError):
        if revision:
            start, end = prefix_range(b"")
            return api.read_range(start, end, _COUNT_TIMEOUT, revision=revision, count_only=True).count
    return None


def apply_retention(api: EtcdReader, saved: SaveResult, keep: int, days: float) -> Pruned:
    """Delete older snapshots of the same cluster. Raises SnapshotError."""
    now = _earliest_clock(api) if days else 0.0
    try:
        return saved.prune(keep, days, now)
    except SnapshotError as error:
        text = f"{saved.store.location(saved.name)} was saved, but retention failed: {error.message}"
        raise SnapshotError(text, error.hint) from None


def _earliest_clock(api: EtcdReader) -> float:
    """Return the earlier of this machine's and the member's time. A fast clock would expire everything."""
    now = time.time()
    with suppress(EtcdError, ValueError):
        now = min(now, parsedate_to_datetime(api.metrics(_CLOCK_TIMEOUT).date).timestamp())
    return now  # noqa: RET504  # `suppress` may skip the assignment
