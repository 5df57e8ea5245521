"""Collects and compares the evidence on whether one snapshot continues another.

Equal names and locations are no proof. A port-forward can be reused, a clone has the name and the ID of its
machine, and a wiped member keeps all of them. See docs/decisions/0019-cluster-identity.md.
"""

import binascii
from collections.abc import Callable
from dataclasses import replace
from email.utils import parsedate_to_datetime

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.values import HashKv, prefix_range
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.identity import may_be_forwarded, share_address, share_uid, sites_differ
from etcdtui.model.monitoring import metrics
from etcdtui.model.state.quorum import is_healthy_voter, quorum_status
from etcdtui.model.state.space import largest_database
from etcdtui.ops.shared.backups.snapshots import Break, Origin, Witness
from etcdtui.providers.machine import this_hardware

_METRICS_TIMEOUT = 5.0
_READ_TIMEOUT = 60.0
_CHEAP_HASH_BYTES = 128 << 20
"""HashKV reads the whole database. A larger one is hashed only if its route may be a port-forward."""
_FIRST_KEYS = 16
_EMPTY_REVISION = 1

HashAt = Callable[[int | None], HashKv | None]
"""`hash_at` for the cluster of the later snapshot."""


def read_store_revision(api: EtcdReader, polled: int, newest_key: int | None) -> int | None:
    """Return `Witness.revision`.

    Args:
        polled: the member's revision before the snapshot was sent.
        newest_key: the highest revision in the snapshot.
    """
    if newest_key is None or polled <= max(newest_key, _EMPTY_REVISION):
        return None

    # The member may have lost its data since the poll.
    with suppress(EtcdtuiError):
        if api.status(_METRICS_TIMEOUT).revision >= polled:
            return polled
    return None


def read_witness(api: EtcdReader, state: ClusterState, row: EndpointRow, revision: int | None) -> Witness:
    """Collect the evidence for the record of a snapshot. Unreadable values are left out."""
    is_direct = not may_be_forwarded(state, row)
    witness = Witness(this_hardware(), f"{row.member_id or 0:x}", is_direct=is_direct)
    witness = replace(witness, first_keys=_read_first_keys(api, revision))

    needs_hash = not is_direct or largest_database(state) < _CHEAP_HASH_BYTES
    if needs_hash and (history := hash_at(api, revision)):
        witness = replace(witness, history=history.hash, compacted=max(0, history.compact_revision))

    status = row.reading.status
    if status and quorum_status(state).has_quorum and is_healthy_voter(state, row):
        witness = replace(witness, raft=(status.raft_term, status.raft_index))

    with suppress(EtcdtuiError, ValueError):
        response = api.metrics(_METRICS_TIMEOUT)
        started = metrics.parse(response.metrics, 0.0).value(metrics.STARTED)
        return replace(witness, started=started, seen=parsedate_to_datetime(response.date).timestamp())
    return witness


def _read_first_keys(api: EtcdReader, revision: int | None) -> tuple[tuple[int, int, int], ...] | None:
    """The checksums have 16 bits, because the record of an encrypted snapshot must not reveal names."""
    with suppress(EtcdtuiError):
        if revision:
            start, end = prefix_range(b"")
            page = api.read_range(
                start,
                end,
                _READ_TIMEOUT,
                revision=revision,
                limit=_FIRST_KEYS,
                keys_only=True,
                serializable=True,
            )
            return tuple(
                (binascii.crc_hqx(kv.key, 0), kv.create_revision, kv.mod_revision) for kv in page.keys
            )
    return None


def hash_at(api: EtcdReader, revision: int | None) -> HashKv | None:
    """Return the hash of all writes up to a revision; None if there are none, or they cannot be read."""
    with suppress(EtcdtuiError):
        if revision:
            return api.hash_kv(_READ_TIMEOUT, revision=revision)
    return None


def no_hash(_revision: int | None) -> None:
    """The `HashAt` for comparing two records without their cluster."""


def find_break(earlier: Origin, later: Origin, read_hash: HashAt = no_hash) -> Break | None:
    """Return the evidence that the later snapshot's data has not grown out of the earlier one's, if any."""
    if _revision_went_back(earlier, later):
        return Break.LOSS
    if _keys_differ(earlier, later) or has_same_history(earlier, later, read_hash) is False:
        return Break.OTHER_DATA
    if _raft_went_back(earlier, later):
        return Break.RESTORE
    return None


def has_same_history(earlier: Origin, later: Origin, read_hash: HashAt) -> bool | None:
    """Compare the writes up to the earlier revision. None if that is not possible, as after a compaction."""
    before = earlier.witness
    if before.history is None:
        return None

    if earlier.store_revision == later.store_revision and later.witness.history is not None:
        history = later.witness.history
        compacted = later.witness.compacted
    elif answer := read_hash(earlier.store_revision):
        history = answer.hash
        compacted = max(0, answer.compact_revision)
    else:
        return None

    if history == before.history:
        return True
    # A compaction changes the hash. If the earlier record does not say, compare only uncompacted data.
    return False if compacted == (before.compacted or 0) else None


def is_same_installation(earlier: Origin, later: Origin) -> bool:
    """Return whether both came from one StatefulSet, or over one route that cannot lead to a twin."""
    if share_uid(earlier.location, later.location):
        return True
    if sites_differ(earlier.location, later.location) or earlier.witness.saver != later.witness.saver:
        return False
    if not later.witness.saver:
        # Neither record says how the cluster was reached, so only the name is left.
        return earlier.cluster == later.cluster

    is_same_address = not later.location or share_address(earlier.location, later.location)
    return is_same_address and earlier.witness.is_direct and later.witness.is_direct


def _revision_went_back(earlier: Origin, later: Origin) -> bool:
    """Return whether the revision went back by more than the lag of a member explains."""
    if earlier.store_revision is None or later.store_revision is None:
        return False
    # Keys are only counted with a quorum, and not in a store that was never written to.
    if later.keys is None:
        # The count can also be missing for other reasons, and one process never goes back.
        if later.identity.shares_process(earlier.identity):
            return False
        return 2 * later.store_revision < earlier.store_revision
    return later.store_revision < earlier.store_revision


def _raft_went_back(earlier: Origin, later: Origin) -> bool:
    """A restore starts a new raft log, even if it keeps the IDs and raises the revision."""
    if not earlier.witness.raft or not later.witness.raft or later.identity.shares_process(earlier.identity):
        return False

    term_before, index_before = earlier.witness.raft
    term, index = later.witness.raft
    if earlier.witness.member != later.witness.member:
        # Another member may lag.
        index *= 2
    return term < term_before or index < index_before


def _keys_differ(earlier: Origin, later: Origin) -> bool:
    """Return whether a key is older than the earlier snapshot, but not in it. This survives compactions."""
    if (
        not earlier.store_revision
        or not later.store_revision
        or later.store_revision < earlier.store_revision
    ):
        return False
    if (
        earlier.store_revision == later.store_revision
        and None not in (earlier.keys, later.keys)
        and earlier.keys != later.keys
    ):
        return True

    before = earlier.witness.first_keys
    now = later.witness.first_keys
    if before is None or now is None:
        return False
    if earlier.store_revision == later.store_revision:
        return before != now

    creations = {(name, created) for name, created, _ in before}
    # The earlier list covers a key if it is complete, or has one that sorts after it.
    is_covered = len(before) < _FIRST_KEYS
    for name, created, modified in reversed(now):
        if (name, created) in creations:
            is_covered = True
            if modified <= earlier.store_revision and (name, created, modified) not in before:
                return True
        elif is_covered and 0 < created <= earlier.store_revision:
            return True
    return False
