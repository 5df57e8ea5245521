"""Keeps a snapshot under another name if a save to its name may lack its data.

The evidence comes from the file and its record, because a job in a new container has no other memory.
"""

import os
import secrets
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from etcdtui.debug_log import suppress
from etcdtui.errors import os_errors
from etcdtui.etcd.storage.database import DAMAGED, read_file
from etcdtui.model.identity import Relation
from etcdtui.ops.shared.backups.ownership import HashAt, find_break
from etcdtui.ops.shared.backups.snapshots import Break, Origin, SnapshotError, origin_of
from etcdtui.ops.shared.backups.v2_file import all_files

_REASONS = {
    Break.LOSS: "the cluster has lost data since",
    Break.OTHER_DATA: "the cluster has other data",
    Break.RESTORE: "the cluster was restored or rebuilt since",
}


@dataclass(slots=True)
class FormerFile:
    """The snapshot that had the name of a new one."""

    path: Path
    origin: Origin | None
    is_kept: bool = True

    def judge(self, new: Origin, read_hash: HashAt) -> str:
        """Decide whether the file is kept. Return the reason, or an empty string."""
        reason = _lack(self.origin, new, read_hash) if self.origin else self._lack_without_record(new)
        self.is_kept = bool(reason)
        return reason

    def _lack_without_record(self, new: Origin) -> str:
        with suppress(OSError, *DAMAGED):
            if read_file(self.path).revision > max(1, new.store_revision or 0):
                return "it has a higher revision"
            return "the new data may be wrong" if new.suspicion else ""
        return ""


def _lack(former: Origin, new: Origin, read_hash: HashAt) -> str:
    if new.identity.relation(former.identity) is Relation.OTHER:
        return "it is of another cluster, or from before a restore"
    if found := find_break(former, new, read_hash):
        return _REASONS[found]
    if new.store_revision is not None and (former.store_revision or 0) > new.store_revision:
        return "it has a higher revision"
    if new.suspicion and not former.suspicion:
        return "the new data may be wrong"

    had_all_v2_keys = former.has_v2_file and former.v2 is not None and former.v2.is_complete
    has_all_v2_keys = new.has_v2_file and new.v2 is not None and new.v2.is_complete
    return "the new one lacks its v2 keys" if had_all_v2_keys and not has_all_v2_keys else ""


@contextmanager
def held(path: Path) -> Iterator[FormerFile | None]:
    """Give an existing snapshot a second name while it is replaced. After an error, it is moved back."""
    if not os.path.isfile(path):  # noqa: PTH113  # never raises
        yield None
        return

    with os_errors(SnapshotError, path):
        stamp = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime(path.stat().st_mtime))
        aside = path.with_stem(f"{path.stem}.{stamp}-{secrets.token_hex(3)}")
    former = FormerFile(aside, origin_of(path))
    pairs = [pair for pair in zip(all_files(path), all_files(aside), strict=True) if pair[0].is_file()]

    try:
        with os_errors(SnapshotError, path):
            for file, other_name in pairs:
                _link_or_move(file, other_name)
        yield former
    except BaseException:
        for file, other_name in pairs:
            with suppress(OSError):
                other_name.replace(file)
                # Renaming does nothing if both names are links to one file.
                other_name.unlink(missing_ok=True)
        raise

    for file, other_name in pairs:
        with suppress(OSError):
            if file != path and file.exists() and file.samefile(other_name):
                # The new snapshot has no v2 keys.
                file.unlink()
            if not former.is_kept:
                other_name.unlink()


def _link_or_move(file: Path, other_name: Path) -> None:
    try:
        other_name.hardlink_to(file)
    except OSError:
        # Some file systems have no links.
        file.replace(other_name)
