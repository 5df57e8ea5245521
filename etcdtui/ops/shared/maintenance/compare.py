"""Compares the data of all voters: by hash, or by the number of keys."""

import time
from collections.abc import Mapping, Sequence
from contextlib import closing
from pathlib import Path

from etcdtui.errors import EtcdError, NotPermitted, Refused, Unreachable
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.errors import is_compacted
from etcdtui.etcd.storage.snapshot_file import SnapshotFile
from etcdtui.etcd.values import HashKv, prefix_range
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.state.space import largest_database, time_for
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.arguments.maintenance import CompareHashes, CountKeys
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.plan import Step

HASH_TIMEOUT = 300.0
"""Timeout in seconds for hashing or counting all keys of a small database."""
_ROUNDS = 5


class DataDiffers(Refused):
    """The members' data differs, so comparing it again cannot help."""

    final = True


def compare_step(*, joined: bool = False) -> Step:
    """Return the step that compares the data of all voters; see `CompareHashes`."""
    call = "Maintenance.HashKV of every voter, up to one revision"
    return Step.of(CompareHashes(joined), "compare the members' data", call)


def compare_others_step(row: EndpointRow) -> Step:
    """Return the step that proves that the other voters agree, before a diverged member is replaced."""
    return Step.of(
        CompareHashes(joined=True, without=row.member_id),
        f"check that the members other than {sanitize(row.name)} have the same data",
        "Maintenance.HashKV of every other voter, up to one revision",
    )


@executor(CompareHashes)
def _compare(args: CompareHashes, context: Context) -> str:
    """Compare HashKV of all voters up to their lowest revision. Raises DataDiffers."""
    try:
        revision, hashes = hash_data(context, partial=args.joined, without=args.without)
    except NotPermitted as error:
        if not args.joined:
            raise
        return f"the members' data was not compared: {error.message}"
    if len(set(hashes.values())) > 1:
        listed = ", ".join(f"{sanitize(name)} {value:x}" for name, value in hashes.items())
        raise DataDiffers(
            f"the members' data differs at revision {revision}: {listed}", "replace the member that differs"
        )
    state = context.state()
    for gap in state.revision_gaps:
        if args.without not in (gap.behind, gap.ahead):
            behind = sanitize(state.label(gap.behind))
            ahead = sanitize(state.label(gap.ahead))
            text = f"the data differs: {behind} is at revision {gap.revision}, {ahead} at {gap.expected}"
            raise DataDiffers(text, "replace the member that differs")
    if len(hashes) == 1:
        return f"there is no other member to compare with at revision {revision}"
    return f"{plural(len(hashes), 'member')} hold the same data up to revision {revision}"


def hash_data(
    context: Context, *, partial: bool = False, without: int | None = None
) -> tuple[int, Mapping[str, int]]:
    """Return the lowest revision of all voters, and each voter's hash up to that revision, by name.

    Raises EtcdError if a voter does not respond or a compaction is in progress.

    Args:
        partial: whether to skip voters that do not respond.
        without: the ID of a member to skip.
    """
    for attempt in range(_ROUNDS):
        readers = _readers(context.fresh(), context, partial=partial)
        readers = [(row, api) for row, api in readers if row.member_id != without] or readers
        revision = min(row.reading.status.revision for row, _ in readers if row.reading.status)
        timeout = HASH_TIMEOUT + time_for(largest_database(context.state()))
        # For the revision of a compaction, a member returns the hash that it computed while compacting,
        # unless it has restarted or joined since. The latest revision is always hashed anew.
        hash_of = _latest_hash if attempt == _ROUNDS - 1 else _hash
        answers = {row.name: answer for row, api in readers if (answer := hash_of(api, revision, timeout))}
        if (
            len(answers) == len(readers)
            and len({answer.compact_revision for answer in answers.values()}) == 1
        ):
            return revision, {name: answer.hash for name, answer in answers.items()}
        # Hashes can only be compared once a compaction has reached all members.
        time.sleep(0.2)
    raise Refused("the members are being compacted, so their hashes cannot be compared", "try again")


def _hash(api: EtcdReader, revision: int, timeout: float) -> HashKv | None:
    """Return a member's hash up to a revision; None if that revision can no longer be hashed."""
    try:
        return api.hash_kv(timeout, revision=revision)
    except EtcdError as error:
        if not is_compacted(error):
            raise
    # Older versions of etcd hash the revision of the last compaction only if it is requested as the latest.
    return _latest_hash(api, revision, timeout)


def _latest_hash(api: EtcdReader, revision: int, timeout: float) -> HashKv | None:
    """Return a member's hash of all its data; None if its latest revision is another one."""
    latest = api.hash_kv(timeout)
    return latest if latest.revision == revision else None


def _readers(
    state: ClusterState, context: Context, *, partial: bool = False
) -> list[tuple[EndpointRow, EtcdReader]]:
    """Return the responding voters with their connections.

    Raises Unreachable if any voter does not respond or, with `partial`, if none responds.
    """
    silent = [sanitize(row.name) for row in state.voters if not row.reading.answered]
    answering = [row for row in state.voters if row.reading.answered]
    if not answering or (silent and not partial):
        raise Unreachable(f"cannot compare members that do not answer: {', '.join(silent) or 'all'}")
    return [(row, context.reader(row.endpoint)) for row in answering]


def count_step(cluster_id: int, keys: int | None, revisions: list[int], file: Path | None = None) -> Step:
    """Return the step that compares the number of keys of all voters; see `CountKeys`."""
    return Step.of(
        CountKeys(cluster_id, keys, tuple(revisions), str(file or "")),
        "count the keys",
        "KV.Range(count_only) of every key, on every voter, at the snapshot's revision",
    )


@executor(CountKeys)
def _count(args: CountKeys, context: Context) -> str:
    state = context.fresh()
    counts = {}
    belong = f"all members belong to cluster {args.cluster_id:x}"
    for row, api in _readers(state, context):
        if row.reading.status is None or row.reading.status.cluster_id != args.cluster_id:
            raise Refused(f"{sanitize(row.name)} does not belong to cluster {args.cluster_id:x}")
        try:
            keys = _keys(api, args.revisions)
        except NotPermitted as error:
            return f"{belong}; keys not counted: {error.message}"
        if keys is None:
            # This happens if the plan is resumed later, because Kubernetes compacts every five minutes.
            return f"{belong}; keys not counted: clients have compacted the snapshot's revision"
        counts[sanitize(row.name)] = keys
    wanted = args.keys
    if wanted is not None and set(counts.values()) != {wanted} and args.file:
        # The number in the snapshot's record may be wrong, so the file decides. Counting there is slow.
        with closing(SnapshotFile(Path(args.file))) as file:
            wanted = file.page(*prefix_range(b""), 0).count
    listed = ", ".join(f"{name} {keys}" for name, keys in counts.items())
    if len(set(counts.values())) > 1 or (wanted is not None and set(counts.values()) != {wanted}):
        raise DataDiffers(
            f"the numbers of keys differ: {listed}" + (f", expected {wanted}" if wanted else "")
        )
    as_saved = ", the same as the snapshot" if wanted is not None else ""
    count = plural(next(iter(counts.values())), "key")
    if len(counts) == 1:
        return f"the only member belongs to cluster {args.cluster_id:x} and holds {count}{as_saved}"
    return f"all {len(counts)} members belong to cluster {args.cluster_id:x} and hold {count}{as_saved}"


def _keys(api: EtcdReader, revisions: Sequence[int]) -> int | None:
    """Return the number of keys at the first of these revisions that exists; None if it was compacted.

    Raises EtcdError.
    """
    error: EtcdError = Refused("no common revision for counting keys")
    compacted = False
    for revision in revisions:
        try:
            return api.read_range(*prefix_range(b""), HASH_TIMEOUT, revision=revision, count_only=True).count
        except NotPermitted:
            raise
        except Refused as refusal:
            error, compacted = refusal, compacted or is_compacted(refusal)
    if compacted:
        return None
    raise error
