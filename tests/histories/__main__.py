"""``python -m tests.histories``: judge the comparison of copies on seeded pairs of histories."""

import argparse
import functools
import multiprocessing
import os
import sys
import time
from concurrent.futures import ProcessPoolExecutor

from tests.histories import report
from tests.histories.trial import SUBJECT, run_seed
from tests.support.sparse import reserve_nothing
from tests.support.tools import BOTH


def main() -> int:
    """Return 1 if an answer is wrong, or a pair could not be generated."""
    parser = argparse.ArgumentParser(prog="python -m tests.histories", description=__doc__)
    parser.add_argument("--pairs", type=int, default=300, help="each has the next seed")
    parser.add_argument("--seed", type=int, default=1, help="of the first pair")
    parser.add_argument("--jobs", type=int, default=2, help="pairs at a time")
    parser.add_argument("--versions", default=",".join(BOTH), help="of etcd; the seed selects one")
    parser.add_argument("--subject", default=SUBJECT, help="the module under test; empty for none")
    parser.add_argument("--verify-copy", action="store_true", help="also start etcd on each copy's files")
    parser.add_argument("--keep", metavar="DIR", help="leave the files of each pair in DIR/SEED")
    parser.add_argument("--verbose", action="store_true", help="print every pair")
    args = parser.parse_args()

    reserve_nothing()
    os.environ.update(GOMAXPROCS="1", GOGC="400")
    began = time.monotonic()

    results = []
    seeds = range(args.seed, args.seed + args.pairs)
    # gRPC does not survive a fork.
    with ProcessPoolExecutor(args.jobs, multiprocessing.get_context("spawn")) as pool:
        for result in pool.map(functools.partial(run_seed, args), seeds):
            results.append(result)
            if result.problems or args.verbose:
                print(report.describe(result), flush=True)

    for state in ("serving", "stopped", "snapshot"):
        print(f"\n{report.table(results, state)}")
    failed = [result.seed for result in results if result.problems]
    print(f"\n{len(results)} pairs in {time.monotonic() - began:.0f} s; failed seeds: {failed or 'none'}")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
