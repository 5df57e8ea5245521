"""``python -m tests.chaos``: run every operation with seeded faults at every point, and print a summary."""

import argparse
import contextlib
import json
import os
import sys
import time
from collections.abc import Iterator
from dataclasses import asdict
from pathlib import Path
from random import Random

from tests.chaos.selection import at_a_time, trials
from tests.chaos.sequences.run import run_sequences
from tests.chaos.stage import staged
from tests.chaos.trial import Fault, Outcome, Point, Staging
from tests.labs.hosts.wal_cluster import LAYOUTS
from tests.support.tools import BOTH

KEPT = "also append each outcome to this file; with --jobs, cases already in the file are skipped"


def main() -> int:
    """Run the selected trials. Return 1 if any of them failed."""
    parser = argparse.ArgumentParser(prog="python -m tests.chaos", description=__doc__)
    parser.add_argument("--seed", type=int, default=1, help="of the delays and choices")
    parser.add_argument("--share", type=float, default=1.0, help="share of the points to try, 0 to 1")
    parser.add_argument("--only", default="", help="operations whose name contains this")
    parser.add_argument("--provider", choices=("local", "hosts", "kube"), default="local", help="in its lab")
    parser.add_argument("--sizes", default="3,5", help="sizes of the cluster; in a lab 3")
    parser.add_argument("--versions", default=",".join(BOTH), help="versions of etcd")
    parser.add_argument("--jobs", type=int, default=1, help="trials at a time, on local nodes only")
    parser.add_argument("--minutes", type=float, default=600.0, help="with --jobs: begin none after these")
    parser.add_argument("--clocks", action="store_true", help="set each console's clock off, up to a day")
    parser.add_argument("--json", metavar="FILE", help=KEPT)
    parser.add_argument("--sequences", type=int, default=0, metavar="N", help="play the sequences of N seeds")
    parser.add_argument("--every-step", action="store_true", help="a sequence for each step of a repair")
    parser.add_argument("--owner", action="store_true", help="on kube: Argo CD syncs after each interruption")
    parser.add_argument("--colleague", action="store_true", help="someone also repairs without etcdtui")
    parser.add_argument("--wal", choices=(*LAYOUTS, "any"), default="", help="on hosts: the place of wal-dir")
    parser.add_argument("--verbose", action="store_true", help="print the history of every sequence")
    args = parser.parse_args()
    if args.wal and args.provider != "hosts":
        parser.error("--wal needs --provider hosts")
    with staging_of(args) as staging:
        return (run_sequences if args.sequences or args.every_step else carry_out)(args, staging)


@contextlib.contextmanager
def staging_of(args: argparse.Namespace) -> Iterator[Staging]:
    """Yield the cluster factory for the selected provider, starting its lab if needed."""
    if args.provider == "local":
        yield staged
        return
    if args.provider == "kube":
        from tests.chaos.kube import KubeStaging
        from tests.support.kube import lab_up

        with lab_up() as kube:
            yield KubeStaging(kube, has_owner=args.owner)
        return
    from tests.chaos.hosts import HostStaging
    from tests.labs.hosts.lab import ready

    with ready() as lab:
        yield HostStaging(lab, Random(args.seed), ("unit",) * 3 if args.colleague else (), args.wal)


def carry_out(args: argparse.Namespace, staging: Staging) -> int:
    """Run all trials and print one line for each. Return 1 if any of them failed."""
    began, keep = time.monotonic(), Path(args.json or os.devnull)
    several = args.jobs > 1 and args.provider == "local"
    outcomes = _load_outcomes(keep) if several else []
    if not several:
        keep.write_text("")
    for outcome in at_a_time(args, tuple(outcomes)) if several else trials(args, staging):
        outcomes.append(outcome)
        with keep.open("a", encoding="utf-8") as file:
            file.write(json.dumps(asdict(outcome)) + "\n")
        sign = "ok  " if outcome.ok else "FAIL"
        message = outcome.problem or "; ".join(outcome.quorum_losses) or outcome.settled
        if not outcome.ok and outcome.history:
            message += f" [{'; '.join(outcome.history)}]"
        print(
            f"{sign} {outcome.operation}, {outcome.size} x {outcome.version}, {outcome.point}: {message}",
            flush=True,
        )
    print(table(outcomes))
    print(f"seed {args.seed}, {len(outcomes)} trials in {(time.monotonic() - began) / 60:.1f} min")
    return 0 if all(o.ok for o in outcomes) else 1


def _load_outcomes(file: Path) -> list[Outcome]:
    """Load the outcomes that an earlier run saved."""
    if not file.is_file():
        return []
    kept = [json.loads(line) for line in file.read_text().splitlines()]
    return [
        Outcome(**{**o, "point": Point(**{**o["point"], "fault": Fault(o["point"]["fault"])})}) for o in kept
    ]


def table(found: list[Outcome]) -> str:
    """Format one row per operation. The columns lost, stray and "s without quorum" must be 0."""
    head = ("operation", "trials", "kill points", "hit", "done", "finished", "undone", "writes", "lost",
            "stray", "s without quorum", "failed")  # fmt: skip
    rows: list[tuple[object, ...]] = [head]
    for name in dict.fromkeys(o.operation for o in found):
        mine = [o for o in found if o.operation == name]
        rows.append(
            (
                name, len(mine), sum(o.point.fault is not Fault.NONE for o in mine), sum(o.hit for o in mine),
                sum(o.settled == "done" for o in mine), sum(o.settled == "finished" for o in mine),
                sum(o.settled == "undone" for o in mine), sum(o.written for o in mine),
                sum(o.lost for o in mine), sum(o.stray for o in mine),
                round(sum(o.without_quorum for o in mine), 1), sum(not o.ok for o in mine),
            )
        )  # fmt: skip
    widths = [max(len(str(row[i])) for row in rows) for i in range(len(head))]
    return "\n".join("  ".join(str(v).ljust(w) for v, w in zip(row, widths, strict=True)) for row in rows)


if __name__ == "__main__":
    sys.exit(main())
