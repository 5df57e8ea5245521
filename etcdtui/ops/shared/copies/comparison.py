"""The one comparison of a copy with the data that is kept.

IDs, terms and revisions repeat after a restore or ``--force-new-cluster``, and so do the clients' values. So
only a `Proof` shows that nothing is lost. docs/decisions/0022-comparing-copies.md has the arguments.
"""

import math
from collections.abc import Callable, Collection
from dataclasses import replace
from enum import Enum

from etcdtui.errors import EtcdtuiError, StepCancelled
from etcdtui.etcd.storage.database import DAMAGED
from etcdtui.model.copies import OWN_ACCESS, Comparison, OwnWrites, Proof, Side
from etcdtui.model.text import si_bytes
from etcdtui.model.unknown import Unknown
from etcdtui.ops.shared.copies.logs import compare_logs
from etcdtui.ops.shared.copies.records import compare_access, compare_records
from etcdtui.ops.shared.copies.stores import Store
from etcdtui.providers.offline.raft_log import Effect
from etcdtui.providers.offline.recent_writes import DataCopy


class Effort(Enum):
    """The size up to which whole databases are fetched, if the raft logs and the sample do not decide."""

    QUICK = 0
    NORMAL = 32 << 20
    """Nobody should wait for gigabytes during an incident."""
    THOROUGH = math.inf


def compare(
    copy: Store, kept: Store | Unknown, own_keys: Collection[bytes], effort: Effort = Effort.NORMAL
) -> Comparison:
    """Compare in both directions. Changes of `own_keys` are not the clients'. Raises only StepCancelled."""
    writes = own_writes(copy, kept, own_keys, effort)
    if not isinstance(writes, OwnWrites) or isinstance(kept, Unknown):
        return Comparison(writes)
    return Comparison(writes, own_writes(kept, copy, own_keys, effort))


def own_writes(
    copy: Store, kept: Store | Unknown, own_keys: Collection[bytes], effort: Effort = Effort.NORMAL
) -> Side:
    """Return the writes of a copy that the kept data has never had. Raises only StepCancelled."""
    if isinstance(copy.copy, DataCopy) and copy.copy.is_blank:
        return Proof.NO_WRITES
    if isinstance(kept, Unknown):
        return kept
    # Start scripts create the same root user in every cluster that they found.
    if isinstance(copy.copy, DataCopy) and copy.copy.has_no_keys and has_access_of(kept, copy.copy):
        return Proof.NO_WRITES

    by_log = _attempt(lambda: _by_log(copy, kept))
    if isinstance(by_log, OwnWrites) and by_log.count is not None:
        return by_log

    # Members with the same log can still have different data, which a sample may show.
    lacks = isinstance(by_log, OwnWrites) or _attempt(lambda: kept.lacks(copy.last_writes()))
    is_lacking = lacks is True
    if isinstance(by_log, Proof) and not is_lacking and not _has_failed(lacks):
        return by_log

    # A mere count is not worth a large download.
    limit = min(effort.value, Effort.NORMAL.value) if is_lacking else effort.value
    by_keys = _attempt(lambda: _by_keys(copy, kept, own_keys, limit))
    if not isinstance(by_keys, Unknown):
        return by_keys
    if is_lacking:
        return by_log if isinstance(by_log, OwnWrites) else OwnWrites()

    has_failed = _has_failed(by_log) or _has_failed(lacks) or _has_failed(by_keys)
    if isinstance(copy.copy, DataCopy) and isinstance(by_log, Unknown) and by_log != by_keys:
        return replace(by_log, reason=f"{by_log.reason}, and {by_keys.reason}", has_failed=has_failed)
    return replace(by_keys, has_failed=has_failed)


def has_access_of(kept: Store, copy: DataCopy) -> bool:
    """Return whether the kept data is known to have the users and roles of a copy."""
    if copy.has_unapplied_access:
        return False
    if copy.sample.access.is_untouched:
        return True
    return isinstance(kept.copy, DataCopy) and not compare_access(copy.sample.access, kept.copy.sample.access)


def writes_since_restore(copy: DataCopy) -> Side:
    """Return the writes that a restored copy has beyond its snapshot."""
    if not (copy.data.start.is_restored and copy.is_whole_log):
        return Unknown("its raft log does not reach back to a restore")
    if copy.logged:
        return OwnWrites(len(copy.logged))
    if any(entry.effect is Effect.ACCESS for entry in copy.log):
        return OWN_ACCESS
    return Proof.ONLY_SNAPSHOT


def _has_failed(answer: object) -> bool:
    return isinstance(answer, Unknown) and answer.has_failed


def _by_log(copy: Store, kept: Store) -> Side:
    if isinstance(copy.copy, Unknown):
        return copy.copy
    log = kept.kept_log()
    if isinstance(log, Unknown):
        return log
    return compare_logs(copy.copy, log, lambda index: kept.read_log(index, log.committed))


def _by_keys(copy: Store, kept: Store, own_keys: Collection[bytes], limit: float) -> Side:
    size = max(copy.size, kept.size)
    if size > limit:
        return Unknown(f"{si_bytes(size)} of keys were not compared")

    kept_revision = kept.max_revision
    with copy.database() as database, kept.database() as kept_database:
        result = compare_records(database, kept_database, kept_revision, own_keys)
    if isinstance(result, Unknown):
        return result

    outside = copy.outside_database()
    if not outside:
        return result
    return OwnWrites() if isinstance(result, OwnWrites) else Unknown(outside)


def _attempt[T](read: Callable[[], T]) -> T | Unknown:
    try:
        return read()
    except StepCancelled:
        raise
    except EtcdtuiError as error:
        return Unknown.of(error)
    except DAMAGED as error:
        return Unknown(f"a database is damaged: {error}")
