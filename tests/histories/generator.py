"""Plays the two histories of a seed: a common prefix, a way to part, and each side's own activity.

Both sides may have the same URLs, so they run one after the other.
"""

from random import Random

from tests.histories import activity, members
from tests.histories.ledger import Ledger
from tests.histories.side import Side
from tests.histories.ways import choose_way
from tests.support.workload import Workload

PARTING_TTL = 2
"""Seconds. A lease with this TTL is still alive when the sides part."""


class Generator:
    def __init__(self, seed, version, directory):
        self._seed = seed
        self._version = version
        self._directory = directory
        self._workload = Workload(f"{seed} prefix")
        self._sides = []
        self.notes = []

        random = self._random = Random(seed)
        self.way = choose_way(random, version)
        self._copy_is_branch = not self.way.branch_runs or random.random() < 0.25
        self._copy_writes = self.way.branch_runs and random.random() < 0.66
        self._copy_is_killed = random.random() < 0.35

        self._relation = "independent"
        if self._copy_writes:
            (self._relation,) = random.choices(("independent", "identical", "same ending"), (65, 12, 23))
        self._same_ending = (random.choice((1, 2, 20)), random.choice((1, 1, 3, 20)), seed % 3 == 0)

        (self._purged,) = random.choices(("", "prefix", "copy", "kept"), (86, 3, 4, 7))
        self._snapshot_count = 20 if self._purged else random.choice((20, 100_000, 100_000))

    def play(self):
        """Return the stopped copy and the serving kept side."""
        original = self._play_prefix()
        branch, details = self.way.part(original, self._random, self._workload, self._version)
        self._sides.append(branch)
        role = "branch" if self._copy_is_branch else "original"
        self._note(self.way.name, [details, f"the copy is the {role}"])

        if self._copy_is_branch:
            self._play_branch_as_copy(original, branch)
            copy, kept = branch, original
        else:
            self._play_copy(original)
            branch.start()
            copy, kept = original, branch

        self._play_kept(kept)
        return copy, kept

    def close(self):
        for side in self._sides:
            side.close()

    def _play_prefix(self):
        procs = members.create(self._directory, self.way.size, self._version, self._snapshot_count)
        ledger = Ledger(keeps_last_tombstone=not self._version.startswith("3.4"))
        original = Side(procs, ledger)
        self._sides.append(original)
        original.start()
        if not self.way.has_prefix:
            return original

        random = self._random
        notes = activity.write_mix(original, random, self._workload, may_be_empty=True)
        if random.random() < 0.3:
            original.write(self._workload.many_keys())
        notes += activity.write_ending(original, random, self._workload)
        notes += self._purge(original, "prefix") + activity.maintain(original, random)

        if self.way.size == 1 and random.random() < 0.1:
            original.write(self._workload.expiring_keys(PARTING_TTL))
            notes.append("a lease is about to expire")
        self._note("prefix", notes)
        return original

    def _play_branch_as_copy(self, original, branch):
        has_files = branch.member.data_dir.exists()
        is_left_alone = not self._copy_writes and has_files and self._random.random() < 0.3
        if not self.way.branch_runs or is_left_alone:
            self._note("copy", ["not started"])
            return

        original.stop()
        branch.start()
        self._play_copy(branch)
        original.start()

    def _play_copy(self, side):
        random = Random(f"{self._seed} copy")
        notes = []
        if side.expiring and (self._copy_writes or random.random() < 0.5):
            side.await_expiry()
            notes.append("expiry")
        if self._copy_writes:
            notes += self._write(side, "copy")

        if not side.expiring:
            notes += self._purge(side, "copy")
            if not self._copy_is_killed or random.random() < 0.4:
                notes += activity.maintain(side, random)
        side.verify()

        if self._copy_is_killed and self._copy_writes and self._relation == "independent":
            side.write(Workload(f"{self._seed} last").burst(expiring=0))
            notes.append("1 burst")
        if self._copy_is_killed:
            side.kill()
        else:
            side.stop()
        self._note("copy", [*notes, "killed" if self._copy_is_killed else "stopped"])

    def _play_kept(self, side):
        random = Random(f"{self._seed} kept")
        notes = []
        if side.expiring:
            if self._relation == "independent" and random.random() < 0.5:
                side.write(self._workload.health())
                notes.append("health")
            side.await_expiry()
            notes.append("expiry")

        if self._relation != "independent" or random.random() < 0.8:
            notes += self._write(side, "kept")
        notes += self._purge(side, "kept") + activity.maintain(side, random)

        side.use(members.leader_of(side.members))
        side.verify()
        self._note("kept", notes or ["idle"])

    def _write(self, side, name):
        seed = f"{self._seed} writes of {'both' if self._relation == 'identical' else name}"
        random, workload = Random(seed), self._workload.fork(f"{seed} workload")
        if self._relation == "same ending":
            return activity.write_same_ending(side, workload, name, *self._same_ending)

        notes = activity.write_mix(side, random, workload) + activity.write_ending(side, random, workload)
        return ["identical writes", *notes] if self._relation == "identical" else notes

    def _purge(self, side, name):
        if self._purged != name:
            return []
        side.purge_wal()
        return ["WAL purged"]

    def _note(self, title, notes):
        self.notes.append(f"{title}: {', '.join(filter(None, notes))}")
