"""Damages copies of real data directories, salvages them, and compares the result with the writer's log.

``python -m tests.salvage.trial [--runs 500] [--bbolt PATH]`` prints the table in docs/salvage.md.
"""

from __future__ import annotations

import argparse
import contextlib
import faulthandler
import itertools
import random
import shutil
import struct
import subprocess
import tempfile
from collections import Counter, defaultdict
from pathlib import Path
from statistics import mean
from typing import NamedTuple

from etcdtui.errors import EtcdtuiError
from etcdtui.etcd.storage.snapshot_file import SnapshotFile
from etcdtui.ops.recovery.salvage_file import salvage_files, save_snapshot
from tests.salvage.damage import KINDS, PAGE
from tests.salvage.samples import AGES, Writer, copy_data, make_sample, serving

VERSIONS = ("3.4", "3.5", "3.6", "3.7")
NOTHING = "nothing saved"


class Run(NamedTuple):
    verdict: str
    values: dict[bytes, bytes]
    share: float
    """Of the acknowledged keys, those with the right value."""
    is_exact: bool


def read_values(path):
    with contextlib.closing(SnapshotFile(path)) as file:
        return {kv.key: kv.value for kv in file.keys(b"/")}


def share_of(sample, values):
    return mean(values.get(key) == value for key, value in sample.writer.values.items())


def damaged_copy(sample, kind, seed, work):
    data_dir = copy_data(sample.data_dir, work / "data")
    KINDS[kind](data_dir, random.Random(seed))
    return data_dir


def salvage(sample, data_dir, work):
    """Salvage a directory into ``rescued.db``, and compare it with the writer's log."""
    try:
        verdict = str(salvage_files(data_dir, work / "plain.db").verdict)
    except EtcdtuiError:
        return Run(NOTHING, {}, 0.0, False)
    save_snapshot(work / "plain.db", work / "rescued.db")
    values = read_values(work / "rescued.db")
    return Run(verdict, values, share_of(sample, values), values == sample.writer.values)


def served_values(sample, work):
    """Restore ``rescued.db`` with the real tool, and return the keys that the real etcd then serves."""
    shutil.rmtree(work / "restored", ignore_errors=True)
    with serving(work / "restored", sample.version, work / "rescued.db") as cluster:
        reader = Writer(cluster.urls[0], random.Random()).connect()
        with contextlib.closing(reader.channel):
            return reader.read_values()


def bbolt_share(bbolt, sample, data_dir, work):
    """Return the best share: unchanged, at the previous meta page, or with the damaged pages emptied."""

    def surgery(source, *argv):
        output = work / f"surgery-{next(numbers)}.db"
        subprocess.run(
            [bbolt, "surgery", *map(str, argv), source, "--output", output], capture_output=True, check=False
        )
        return output if output.exists() else source

    def share(path):
        with contextlib.suppress(EtcdtuiError, ValueError, RuntimeError):
            return share_of(sample, read_values(path))
        return 0.0

    numbers, database = itertools.count(), data_dir / "member/snap/db"
    if not database.exists():
        return 0.0
    # The operator knows exactly which pages are damaged, and replaces each with an emptied copy of a leaf.
    original, damaged = (sample.data_dir / "member/snap/db").read_bytes(), database.read_bytes()
    healthy, broken, cleared = [], [], database
    for page in range(2, len(damaged) // PAGE):
        number, kind, _, overflow = struct.unpack_from("<QHHI", original, page * PAGE)
        span = slice(page * PAGE, (page + overflow + 1) * PAGE)
        if number == page and kind in (1, 2) and original[span] != damaged[span]:
            broken.append(page)
        elif (number, kind, overflow) == (page, 2, 0):
            healthy.append(page)
    for page in broken if healthy else ():
        cleared = surgery(cleared, "copy-page", "--from-page", healthy[0], "--to-page", page)
        cleared = surgery(cleared, "clear-page", "--pageId", page)
    best = max(map(share, {database, cleared, surgery(database, "revert-meta-page")}))
    for path in work.glob("surgery-*"):
        path.unlink()
    return best


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--runs", type=int, default=500)
    parser.add_argument("--bbolt", help="the bbolt binary to compare with")
    args = parser.parse_args()
    shares, verdicts = defaultdict(list), Counter()
    with tempfile.TemporaryDirectory() as directory:
        work = Path(directory)
        samples = [
            make_sample(work / f"{version}-{age}", version, age) for version in VERSIONS for age in AGES
        ]
        for seed in range(args.runs):
            # The numbers of samples and kinds have no common divisor, so every pair occurs.
            sample, kind = samples[seed % len(samples)], list(KINDS)[seed % len(KINDS)]
            data_dir = damaged_copy(sample, kind, seed, work)
            faulthandler.dump_traceback_later(120, exit=True)
            run = salvage(sample, data_dir, work)
            verdicts[run.verdict, "exact" if run.is_exact else "NOT exact"] += 1
            if not run.is_exact and run.verdict in ("complete", "no loss found"):
                print(f"seed {seed}: {sample.version} {sample.age}, {kind}: {run.verdict}, {run.share:.1%}")
            if seed % 11 == 0 and run.verdict != NOTHING:
                assert served_values(sample, work) == run.values, seed
                verdicts["restored and served by etcd", ""] += 1
            shares[kind, "complete WAL" if sample.age == "young" else "partial WAL"].append(run.share)
            if args.bbolt:
                shares[kind, "bbolt surgery"].append(bbolt_share(args.bbolt, sample, data_dir, work))
    for kind in KINDS:
        columns = (shares[kind, column] for column in ("complete WAL", "partial WAL", "bbolt surgery"))
        print(f"| {kind} |", " | ".join(f"{100 * mean(values):.1f} %" for values in columns if values), "|")
    print(*(f"{count} {' '.join(key)}" for key, count in sorted(verdicts.items())), sep="\n")
    return verdicts["complete", "NOT exact"]


if __name__ == "__main__":
    raise SystemExit(main())
