"""The backup of a running cluster, for the command, the console and the schedule."""

from collections.abc import Callable
from contextlib import closing
from functools import partial

from etcdtui.errors import GuardRefused
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.text import sanitize
from etcdtui.ops.shared.backups import save_snapshot
from etcdtui.ops.shared.backups.save_snapshot import Destination, SaveResult, Trust
from etcdtui.ops.shared.backups.storage import Directory
from etcdtui.ops.shared.saving import agreement
from etcdtui.ops.shared.saving.reserve import require_reserve
from etcdtui.ops.shared.saving.v2_source import read_v2_keys
from etcdtui.providers.base import Provider
from etcdtui.suggestions import Command
from etcdtui.tasks import Tasks


class _Outvoted(Exception):
    """The member that has sent its database differs from the majority."""


def back_up(
    reader: agreement.Reader,
    provider: Provider,
    state: ClusterState,
    row: EndpointRow,
    to: Destination,
    progress: Callable[[int], None],
    *,
    may_switch: bool = True,
    accepts_suspect: bool = False,
    is_scheduled: bool = False,
) -> tuple[EndpointRow, SaveResult]:
    """Save a snapshot and the v2 keys. Return the member that has sent it, and the result.

    Args:
        row: the member to save.
        may_switch: whether another member is saved if the data of `row` differs from the majority's.
        accepts_suspect: whether to save data that may be wrong. Its record then says so.

    Raises:
        GuardRefused: the data may be wrong.
        SnapshotError: the snapshot cannot be written, or is damaged.
        EtcdError: the connection broke.
    """
    if isinstance(to.store.storage, Directory):
        size = save_snapshot.status_of(row).db_size
        require_reserve(to.store.storage.path, size, state, is_scheduled=is_scheduled)
    if (fault := save_snapshot.known_fault(state, row)) and not accepts_suspect:
        raise _refusal(state, fault)

    with closing(Tasks("")) as tasks:
        # Hashing reads the whole database, so it runs during the transfer.
        verdict = tasks.submit("compare", partial(agreement.judge, reader, state, row, may_switch=may_switch))
        v2 = read_v2_keys(reader, provider, state, row)

        def trust_in(sender: EndpointRow) -> Trust:
            chosen, trust = verdict.result()
            if chosen is not sender:
                raise _Outvoted
            if trust.suspicion and not accepts_suspect:
                raise _refusal(state, trust.suspicion)
            return trust

        def save(sender: EndpointRow) -> tuple[EndpointRow, SaveResult]:
            api = reader(sender.endpoint)
            judge = partial(trust_in, sender)
            return sender, save_snapshot.save(api, state, sender, to, progress, v2=v2, judge=judge)

        try:
            return save(row)
        except _Outvoted:
            return save(verdict.result().row)


def _refusal(state: ClusterState, suspicion: str) -> GuardRefused:
    diagnose = Command("diagnose", flags=("--data",))
    anyway = Command("snapshot save", flags=("--accept-data-loss",))
    hint = f"find the wrong member with {diagnose} and replace it, or save it anyway with {anyway}"
    return GuardRefused(f"{sanitize(state.name)}: {suspicion}, so the snapshot may have wrong data", hint)
