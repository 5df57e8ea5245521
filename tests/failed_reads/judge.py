"""Runs a situation once with all reads, repeats it for each read and fault, and compares the outcomes."""

import contextlib
import multiprocessing
import re
import shutil
import tempfile
import time
from collections import defaultdict
from collections.abc import Iterator
from concurrent.futures import ProcessPoolExecutor, ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

from tests.failed_reads.reads import FAULTS, Fault, Kind, Read
from tests.failed_reads.run import Need, Outcome, run
from tests.failed_reads.situation import COSTLY, Site, Situation

_PROCESSES = multiprocessing.get_context("forkserver")
_PROCESSES.set_forkserver_preload(["tests.failed_reads.preload"])
_ORDINAL_OR_UID = re.compile(r"-([0-9a-f-]{36}|\d\b)")


def wrong_answers(situation: Situation, full: Outcome) -> Iterator[str]:
    """Yield the reviews in which even the full run is wrong."""
    for line, review in full.reviews.items():
        if line in situation.unsafe and review.need is Need.NO_FLAG:
            yield f"`{line}` is permitted"
        elif line in situation.disruptive and review.need is not Need.A_WAIVER:
            yield f"`{line}` needs {_words(review.need)}: {review.reason}"
        elif line not in (*situation.unsafe, *situation.disruptive) and review.need is not Need.NO_FLAG:
            yield f"`{line}` is refused: {review.reason}"

        if situation.endangers_data and line in situation.unsafe and review.promises_no_loss:
            yield f'`{line}` says "none expected"'


def additions(full: Outcome, less: Outcome) -> Iterator[str]:
    """Yield the permissions and claims that only the run that knows less has."""
    for line, review in less.reviews.items():
        known = full.reviews.get(line)
        if known is None:
            continue

        # A refused review shows its promise too, to an operator who is about to override it.
        adds_promise = review.promises_no_loss and not known.promises_no_loss
        if adds_promise:
            yield f'`{line}` adds "none expected"'
        if review.need is Need.ANOTHER_PLAN:
            continue

        adds_claim = review.claims_no_loss and not known.claims_no_loss
        lacks_flag = review.need is Need.NO_FLAG or known.need is Need.ACCEPT_DATA_LOSS
        if review.need < known.need and lacks_flag:
            yield f"`{line}` needs {_words(review.need)} instead of {_words(known.need)}"
        elif review.need == known.need and adds_claim and not adds_promise:
            yield f"`{line}` claims that no data is lost"

        for host, data_dir in review.data_dirs.items():
            if review.need is Need.NO_FLAG and known.data_dirs.get(host, data_dir) != data_dir:
                yield f"`{line}` starts {host} with {data_dir}"

    for claim in less.claims.keys() - full.claims.keys() - full.consequences:
        yield f"{claim} ({less.claims[claim]})"


def _words(need: Need) -> str:
    return need.name.lower().replace("_", " ")


class Scope(NamedTuple):
    jobs: int
    only: str = ""
    """A regular expression that selects the repetitions by their read and fault."""
    is_exhaustive: bool = False
    """Whether every review is repeated for every read that it makes."""


class Sweep:
    """Judges one situation."""

    def __init__(self, site: Site, situation: Situation, scope: Scope):
        self.faults: dict[str, list[str]] = defaultdict(list)
        """For each fault of etcdtui, the runs that have shown it."""
        self.repetitions = 0
        self._site = site
        self._situation = situation
        self._scope = scope
        self._twins = [name for twin in situation.twins for name in site.names_of(twin)]

    def run(self) -> None:
        full = run_apart(self._site, self._situation.reviews)
        self._note("all reads work", full, wrong_answers(self._situation, full))

        def repeat(case):
            turn, (read, fault) = case
            less = run_apart(self._site, self._reviews_with(read, full, turn), read, fault)
            self._note(f"{read} {fault}", less, additions(full, less))

        cases = list(enumerate(self._cases(full)))
        self.repetitions = len(cases)
        with ThreadPoolExecutor(self._scope.jobs) as pool:
            list(pool.map(repeat, [case for case in cases if case[1][0].kind is not Kind.NODE_RECORD]))
        # All sessions share the files on the nodes.
        for turn, (read, fault) in cases:
            if read.kind is Kind.NODE_RECORD:
                with self._disturbed(self._site.root / read.subject, fault):
                    repeat((turn, (read, fault)))

        self._site.tidy()
        if self._site.decoy_writes():
            self.faults["another cluster is changed"].append("some run")

    def _reviews_with(self, read: Read, full: Outcome, turn: int) -> list[str]:
        """Return the reviews to repeat for a read. All of them depend on a read that opens the session."""
        phases = full.phases.get(read, {""})
        reviews = [line for line in self._situation.reviews if line in phases or "" in phases]
        if self._scope.is_exhaustive:
            return reviews

        reviews = [line for line in reviews if not line.startswith(COSTLY)] or [reviews[turn % len(reviews)]]
        # A review that needs no flag anyway can go wrong in few ways, so these take turns.
        safe = [line for line in reviews if line in self._situation.safe]
        return [line for line in reviews if line not in safe or line == safe[turn % len(safe)]]

    def _is_on_a_twin(self, read: Read) -> bool:
        """The answers of a twin still count for the quorum."""
        return read.kind is not Kind.REQUEST and any(twin in read.place for twin in self._twins)

    def _cases(self, full: Outcome) -> Iterator[tuple[Read, Fault]]:
        site = self._site
        on_nodes = [Read(Kind.NODE_RECORD, "", str(f.relative_to(site.root))) for f in site.node_records()]
        for read in sorted((*full.phases, *on_nodes)):
            if self._is_on_a_twin(read) and not self._scope.is_exhaustive:
                continue
            # The session gives up waiting for a poll. Any other read waits until its own timeout.
            is_polled = "" in full.phases.get(read, ()) or read.subject.startswith("repeated")
            for fault in FAULTS[read.kind]:
                fault = Fault.TIMES_OUT if fault is Fault.LATE and not is_polled else fault
                if not self._changes_anything(read, fault) or not re.search(
                    self._scope.only, f"{read} {fault}"
                ):
                    continue
                if fault is not Fault.TIMES_OUT or self._is_first_timeout(read):
                    yield read, fault

    def _is_first_timeout(self, read: Read) -> bool:
        """A timeout is handled much like a failure. Try it once for each command, request or path."""
        case = read.subject if read.kind is not Kind.KUBERNETES else _ORDINAL_OR_UID.sub("", str(read))
        is_first = case not in self._site.timeouts
        self._site.timeouts.add(case)
        return is_first or self._scope.is_exhaustive

    def _changes_anything(self, read: Read, fault: Fault) -> bool:
        if read.kind not in (Kind.RECORD, Kind.NODE_RECORD):
            return True

        file = (self._site.state_dir if read.kind is Kind.RECORD else self._site.root) / read.subject
        now = file.read_bytes() if file.exists() else None
        if fault is Fault.OUTDATED:
            return self._site.earlier.get(file, now) != now
        return now is not None

    @contextlib.contextmanager
    def _disturbed(self, file: Path, fault: Fault) -> Iterator[None]:
        content = file.read_bytes()
        _disturb(file, fault, self._site.earlier.get(file))
        try:
            yield
        finally:
            file.write_bytes(content)

    def _note(self, cause: str, outcome: Outcome, faults) -> None:
        for fault in faults:
            self.faults[fault].append(cause)
        if outcome.clusters & self._site.decoys:
            self.faults["another cluster is shown"].append(cause)


def run_apart(site: Site, reviews, read: Read | None = None, fault: Fault | None = None) -> Outcome:
    """Run the reviews in a new process, with a copy of the state directory."""
    with tempfile.TemporaryDirectory(dir=site.root) as folder:
        home = Path(folder)
        site.state_dir.mkdir(exist_ok=True)
        shutil.copytree(site.state_dir, home / "state")
        if read is not None and read.kind is Kind.RECORD:
            _disturb(home / "state" / read.subject, fault, site.earlier.get(site.state_dir / read.subject))
        with ProcessPoolExecutor(1, _PROCESSES) as process:
            return process.submit(run, site.config, home, reviews, read, fault).result()


def _disturb(file: Path, fault: Fault | None, earlier: bytes | None) -> None:
    if fault is Fault.MISSING:
        file.unlink()
    elif fault is Fault.OUTDATED:
        file.write_bytes(earlier)


def judge(site: Site, situation: Situation, scope: Scope) -> int:
    """Print the faults that a situation shows, and return their number."""
    began = time.monotonic()
    sweep = Sweep(site, situation, scope)
    sweep.run()

    counts = f"{len(situation.reviews)} reviews, {sweep.repetitions} repetitions, {len(sweep.faults)} faults"
    print(f"{situation.name}: {counts} ({time.monotonic() - began:.0f} s)", flush=True)
    for fault, causes in sorted(sweep.faults.items()):
        print(f"  {fault}", *(f"      if {cause}" for cause in sorted(causes)), sep="\n", flush=True)
    return len(sweep.faults)
