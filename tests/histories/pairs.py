"""A stopped copy of the data and a serving cluster, with the truth about their differences."""

import contextlib
import shutil
import signal
from collections.abc import Iterator
from pathlib import Path

from etcdtui.errors import EtcdError
from tests.histories import members
from tests.histories.generator import Generator
from tests.histories.ledger import truth_of
from tests.histories.side import Disturbed, Side
from tests.histories.ways import remove_member

ATTEMPTS = 4


class Pair:
    def __init__(self, seed, version, generator: Generator, copy: Side, kept: Side):
        self.seed = seed
        self.version = version
        self.way = generator.way.name
        self.description = "; ".join(generator.notes)
        self.copy = copy
        self.kept = kept
        self._has_peers = generator.way.size > 1
        self._was_removed = generator.way.part is remove_member

        self.copy_dir: Path = copy.member.data_dir
        self.kept_dir: Path = kept.member.data_dir
        self.kept_url: str = kept.member.client_url
        self.copy_truth = truth_of(copy.ledger, kept.ledger)
        self.kept_truth = truth_of(kept.ledger, copy.ledger)

    def kept_snapshot(self) -> Path:
        """Return a snapshot file of the kept data, also after `stop_kept`."""
        file = self.kept_dir.with_name("kept.db")
        return file if file.exists() else self.kept.save_snapshot(file)

    def stop_kept(self):
        """Stop the kept cluster with SIGTERM. Idempotent."""
        self.kept_snapshot()
        self.kept.stop()

    def verify_copy(self):
        """Stop the kept cluster, and assert that an etcd on the copy's files has the ledger's data.

        A member of three needs ``--force-new-cluster``. That does not work for a removed member, and drops
        the entries whose commit a killed member has not persisted, so those two are left out.
        """
        self.stop_kept()
        member = self.copy.member
        was_killed = member.process is not None and member.process.returncode == -signal.SIGKILL
        if self._was_removed or (was_killed and self._has_peers):
            return

        clone = Side([members.cloned(member, self.copy_dir.with_name("clone"))], self.copy.ledger.fork())
        clone.expiring, clone.is_bumped = self.copy.expiring, self.copy.is_bumped
        clone.first_flags = ("--force-new-cluster",) if self._has_peers else ()
        try:
            clone.start()
            clone.await_expiry()
            clone.verify()
        finally:
            clone.close()


@contextlib.contextmanager
def pair(seed, version, directory) -> Iterator[Pair]:
    """Yield the pair of a seed. Its files stay in `directory`.

    An election or an early expiry leaves the outcome of a request unknown. The seed is then played again.
    """
    root = Path(directory) / "pair"
    for attempt in range(1, ATTEMPTS + 1):
        shutil.rmtree(root, ignore_errors=True)
        with contextlib.closing(Generator(seed, version, root)) as generator:
            try:
                copy, kept = generator.play()
            except Disturbed, EtcdError:
                if attempt == ATTEMPTS:
                    raise
                continue

            yield Pair(seed, version, generator, copy, kept)
            return
