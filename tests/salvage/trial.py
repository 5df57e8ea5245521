"""Salvages damaged copies of aged stores. Real etcd restores and serves each result.

``python -m tests.salvage.trial --stores DIR`` prints the table in its README.md. It fails if a
"complete" is wrong, a result is worse than the database alone, etcd cannot serve it, or salvage crashes.
``--case NUMBER`` repeats one case on the same stores, and leaves its files in DIR.
"""

import argparse
import contextlib
import faulthandler
import itertools
import pickle
import random
import shutil
import struct
import subprocess
import sys
import tempfile
import traceback
from collections import Counter, defaultdict
from pathlib import Path
from statistics import mean
from typing import NamedTuple

from etcdtui.errors import EtcdtuiError
from etcdtui.etcd.storage.snapshot_file import SnapshotFile
from etcdtui.ops.actions.recovery.salvage_file import salvage_files, save_snapshot
from tests.aged.judge import DAMAGE, NOTHING, Judgment, damage_member, judge
from tests.salvage.damage import KINDS, PAGE
from tests.salvage.samples import copy_data
from tests.support.aged import make_aged, steps_of
from tests.support.sparse import reserve_nothing
from tests.support.timeouts import scaled_timeout

VERSIONS = ("3.4", "3.5", "3.6", "3.7")
STORES = 24
"""Each version twice with each start of the WAL. It has no common divisor with the number of damage kinds."""
THREE_MEMBERS = (1, 3, 6, 10, 13, 15, 20, 23)
"""The seeds of the stores with three members. One member's files cannot prove completeness there."""
COLUMNS = ("`salvage`, WAL from index 1", "`salvage`, partial WAL", "database alone", "`bbolt surgery`")


class Run(NamedTuple):
    verdict: str
    values: dict[bytes, bytes]
    is_exact: bool


def read_values(path):
    with contextlib.closing(SnapshotFile(path)) as file:
        return {kv.key: kv.value for kv in file.keys(b"/")}


def damaged_copy(sample, kind, seed, work):
    data_dir = copy_data(sample.data_dir, work / "data")
    KINDS[kind](data_dir, random.Random(seed))
    return data_dir


def salvage(sample, data_dir, work):
    """Salvage a directory into ``rescued.db``, and compare it with the writer's log."""
    try:
        verdict = str(salvage_files(data_dir, work / "plain.db").verdict)
    except EtcdtuiError:
        return Run(NOTHING, {}, False)
    save_snapshot(work / "plain.db", work / "rescued.db")
    values = read_values(work / "rescued.db")
    return Run(verdict, values, values == sample.writer.values)


def share_of(state, values):
    """Return the share of the acknowledged keys that have the right value."""
    return mean(values.get(key) == record.value for key, record in state.keys.items())


def bbolt_share(bbolt, state, intact, data_dir, work):
    """Return the best share: unchanged, at the previous meta page, or with the damaged pages emptied."""

    def surgery(source, *argv):
        output = work / f"surgery-{next(numbers)}.db"
        subprocess.run(
            [bbolt, "surgery", *map(str, argv), source, "--output", output], capture_output=True, check=False
        )
        return output if output.exists() else source

    def share(path):
        with contextlib.suppress(EtcdtuiError, ValueError, RuntimeError):
            return share_of(state, read_values(path))
        return 0.0

    numbers, database = itertools.count(), data_dir / "member/snap/db"
    if not database.exists():
        return 0.0
    # The operator knows exactly which pages are damaged, and replaces each with an emptied copy of a leaf.
    original, damaged = (intact / "member/snap/db").read_bytes(), database.read_bytes()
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


def load_store(directory, seed, versions):
    """Return an aged store, and generate it unless an earlier run has."""
    version = versions[seed // 3 % len(versions)]
    root = directory / f"store-{seed}-{version}"
    record = root / "aged.pickle"
    if not record.exists():
        shutil.rmtree(root, ignore_errors=True)
        members = 3 if seed % STORES in THREE_MEMBERS else 1
        record.write_bytes(pickle.dumps(make_aged(root, seed, version, members)))
    aged = pickle.loads(record.read_bytes())
    aged.root = root
    return aged


def salvage_and_judge(aged, data_dir, work):
    """Return the judgment, and what salvage reported."""
    faulthandler.dump_traceback_later(scaled_timeout(300), exit=True)
    try:
        report = salvage_files(data_dir, work / "plain.db")
        save_snapshot(work / "plain.db", work / "rescued.db")
        verdict = str(report.verdict)
    except EtcdtuiError as error:
        verdict, report = NOTHING, error.message
    except Exception:  # noqa: BLE001  # a crash fails this case, and the trial continues
        return Judgment("crashed", None, None, ["no result"], [traceback.format_exc()]), ""
    finally:
        faulthandler.cancel_dump_traceback_later()
    return judge(aged, data_dir, verdict, work / "rescued.db"), report


def run_case(number, args, shares):
    """Run and print one case, add its shares to the table, and return its judgment."""
    seed = args.series * STORES + number % STORES
    aged, kind = load_store(args.stores, seed, args.versions), DAMAGE[number % len(DAMAGE)]
    name, work = aged.names[number // STORES % len(aged.names)], args.stores / f"case-{number}"
    print(f"case {number}: {name} of ({aged}); {kind}: ", end="", file=sys.stderr, flush=True)
    shutil.rmtree(work, ignore_errors=True)
    data_dir = copy_data(aged.data_dir(name), work / "data")
    damage_member(aged, name, data_dir, kind, f"{args.series} {number}")
    judgment, report = salvage_and_judge(aged, data_dir, work)
    lines = [f"{judgment.verdict}, {'not exact' if judgment.differences else 'exact'}"]
    lines += [f"FAILED: {fault}" for fault in judgment.faults]
    if args.case or judgment.faults or judgment.verdict == "no loss found":
        lines += judgment.differences
    if args.case:
        lines += [f"steps: {', '.join(steps_of(aged.seed))}", str(report), f"files: {work}"]
    print(*lines, sep="\n    ", file=sys.stderr)
    # A deposed leader lacks writes even without damage.
    if name != aged.deposed:
        for column, state in (
            (0 if aged.has_whole_wal else 1, judgment.result),
            (2, judgment.database_alone),
        ):
            values = {key: record.value for key, record in state.keys.items()} if state else {}
            shares[kind, column].append(share_of(aged.state, values))
        if args.bbolt:
            shares[kind, 3].append(bbolt_share(args.bbolt, aged.state, aged.data_dir(name), data_dir, work))
    if not args.case:
        shutil.rmtree(work)
    return judgment


def print_table(shares, columns):
    print("| damage |", " | ".join(columns), "|")
    print("|---" * (len(columns) + 1) + "|")
    for kind in sorted({kind for kind, _ in shares}, key=str.lower):
        cells = (shares[kind, column] for column in range(len(columns)))
        print(f"| {kind} |", " | ".join(f"{100 * mean(cell):.1f} %" if cell else "-" for cell in cells), "|")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=500)
    parser.add_argument("--series", type=int, default=0, help="selects other seeds for stores and damage")
    parser.add_argument("--case", type=int, nargs="+", help="run only these cases, and keep their files")
    parser.add_argument("--stores", type=Path, help="a private directory that keeps the stores between runs")
    parser.add_argument("--versions", nargs="+", default=VERSIONS)
    parser.add_argument("--bbolt", help="the bbolt binary to compare with")
    args = parser.parse_args()
    if args.case and not args.stores:
        parser.error("--case needs the --stores of the earlier run")
    reserve_nothing()
    shares, verdicts, wrong, failed = defaultdict(list), Counter(), defaultdict(list), []
    with tempfile.TemporaryDirectory() as directory:
        args.stores = (args.stores or Path(directory)).resolve()
        for number in args.case or range(args.runs):
            judgment = run_case(number, args, shares)
            verdicts[judgment.verdict] += 1
            if judgment.differences:
                wrong[judgment.verdict].append(number)
            if judgment.faults:
                failed.append(number)
    print_table(shares, COLUMNS if args.bbolt else COLUMNS[:-1])
    print()
    for verdict, count in sorted(verdicts.items()):
        print(f"{verdict}: {count}, of which {count - len(wrong[verdict])} are exact")
    for verdict in ("complete", "no loss found"):
        print(f'wrong "{verdict}": {len(wrong[verdict])} {wrong[verdict]}')
    print(f"failed: {len(failed)} {failed}")
    return int(bool(failed))


if __name__ == "__main__":
    raise SystemExit(main())
