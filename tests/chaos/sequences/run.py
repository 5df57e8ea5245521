"""Selects the sequences of a run, plays them and prints the results."""

import argparse
import os
import time
from collections import Counter
from collections.abc import Iterable, Iterator
from concurrent.futures import ProcessPoolExecutor, as_completed
from dataclasses import replace
from multiprocessing import get_context

from tests.chaos.operations import OPERATIONS
from tests.chaos.selection import fits, isolate_network
from tests.chaos.sequences.play import Report, play
from tests.chaos.sequences.script import MAIN, OTHERS, RESTORE, Script, script_of, with_colleague
from tests.chaos.trial import Staging


def run_sequences(args: argparse.Namespace, staging: Staging) -> int:
    """Print a line for each sequence, and the history of each failure. Return 1 if any has failed."""
    began = time.monotonic()
    # These settings save CPU time in each etcd and etcdctl.
    os.environ.update(GOMAXPROCS="1", GOGC="400")
    reports = []
    scripts = _scripts(args, staging)
    if args.colleague:
        scripts = [
            with_colleague(script, has_kubectl=args.provider == "kube", aims_kill=not args.every_step)
            for script in scripts
        ]
    for report in _play_all(scripts, args, staging):
        reports.append(report)
        script = report.script
        step = f", step {script.kill.index + 1}" if args.every_step and script.kill else ""
        result = f"FAIL {report.violation}: {report.problem}" if report.violation else "ok"
        title = f"seed {script.seed}{step}, {script.operation}, {script.version}"
        print(f"{title}, {report.seconds:.0f} s: {result}")
        history = report.history if report.violation or args.verbose else ()
        print("".join(f"    {line}\n" for line in history), end="", flush=True)
    counts = Counter(report.violation or "ok" for report in reports)
    print(
        f"{len(reports)} sequences in {(time.monotonic() - began) / 60:.1f} min:",
        ", ".join(f"{count} {name}" for name, count in counts.most_common()) + ";",
        f"{sum(report.writes for report in reports)} acknowledged writes;",
        f"{sum(report.has_accepted_loss for report in reports)} needed --accept-data-loss",
    )
    return 0 if counts.keys() == {"ok"} else 1


def _scripts(args: argparse.Namespace, staging: Staging) -> list[Script]:
    versions = args.versions.split(",")
    wanted = MAIN if args.every_step or args.colleague else (*MAIN, *OTHERS)
    names = [
        o.name for o in OPERATIONS if o.name in wanted and args.only in o.name and fits(o, args.provider)
    ]
    if not names:
        raise SystemExit(f"no sequence has an operation with {args.only!r}")
    seeds = range(args.seed, args.seed + (args.sequences or 1))
    if not args.every_step:
        if args.colleague and RESTORE in names:
            # Half of these sequences are restores.
            names.append(RESTORE)
        return [script_of(seed, names, versions) for seed in seeds]
    undisturbed = [replace(script_of(0, [name], versions), kill=None, rounds=()) for name in names]
    scripts = []
    for report in _play_all(undisturbed, args, staging):
        name = report.script.operation
        if report.violation:
            raise SystemExit("\n".join((f"{name}, undisturbed: {report.problem}", *report.history)))
        scripts += [script_of(seed, [name], versions, n + 1) for seed in seeds for n in range(report.steps)]
    return scripts


def _play_all(scripts: Iterable[Script], args: argparse.Namespace, staging: Staging) -> Iterator[Report]:
    deadline = time.monotonic() + args.minutes * 60
    if args.provider != "local":
        yield from (play(script, staging) for script in scripts if time.monotonic() < deadline)
        return
    with ProcessPoolExecutor(args.jobs, get_context("spawn"), isolate_network) as pool:
        futures = [pool.submit(play, script) for script in scripts]
        for future in as_completed(futures):
            if not future.cancelled():
                yield future.result()
            for other in futures if time.monotonic() > deadline else ():
                other.cancel()
