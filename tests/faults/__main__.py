"""Inject one fault for each seed into a real etcd cluster, and score the diagnosis. Needs root."""

import argparse
import itertools
import json
import os
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import FIRST_COMPLETED, ThreadPoolExecutor, wait
from pathlib import Path

from tests.faults.hosts import UNSHARE

REQUIRED_PERCENT, RUN_TIMEOUT, MAX_ERRORS = 95, 1200, 10


def parse_seeds(text: str) -> list[int]:
    ranges = [part.split("-") for part in text.split(",")]
    return sorted({seed for ends in ranges for seed in range(int(ends[0]), int(ends[-1]) + 1)})


def run_seed(seed: int, options: argparse.Namespace) -> dict:
    path = options.out.resolve() / f"{seed}.json"
    # The parent-death signal removes the world even if this process is killed.
    argv = [
        "setpriv",
        "--pdeathsig=KILL",
        *UNSHARE,
        sys.executable,
        "-m",
        "tests.faults.run",
        str(seed),
        path,
    ]
    argv += ["--no-fixes"] if options.no_fixes else []
    try:
        subprocess.run(argv, stdin=subprocess.DEVNULL, timeout=RUN_TIMEOUT, check=True)
    except subprocess.SubprocessError as error:
        path.write_text(json.dumps({"seed": seed, "error": str(error)}))
    return json.loads(path.read_text())


def run_seeds(options: argparse.Namespace) -> Iterator[dict]:
    seeds = itertools.chain(options.seeds, itertools.count(options.seeds[-1] + 1) if options.harmful else ())
    running, missing, errors = set(), options.harmful or sys.maxsize, 0
    with ThreadPoolExecutor(options.jobs) as pool:
        while True:
            free = min(options.jobs, missing) - len(running) if errors < MAX_ERRORS else 0
            running |= {pool.submit(run_seed, seed, options) for seed in itertools.islice(seeds, free)}
            if not running:
                return
            done, running = wait(running, return_when=FIRST_COMPLETED)
            for report in (future.result() for future in done):
                missing -= report.get("harmful", False)
                errors += "error" in report
                yield report


def describe(report: dict) -> str:
    if "error" in report:
        return f"ERROR {report['error'].strip().splitlines()[-1]}"
    world, fault = report["world"], report["fault"]
    missed = "+".join(part for part, is_named in report.get("named", {}).items() if not is_named)
    verdict = f"MISSED {missed}" if missed else "right" if report["harmful"] else "harmless"
    setup = (
        f"{world['version']} {'TLS' if world['tls'] else 'plain':5} {'names' if world['names'] else 'IPs':5}"
    )
    nodes = "all" if len(fault["nodes"]) > 1 else fault["nodes"][0]
    return (
        f"{verdict:17} {report.get('outcome', ''):11} {setup} {fault['kind']:11} {nodes:3} {fault['change']}"
    )


def summarize(reports: list[dict]) -> bool:
    """Print the totals, and return whether they pass."""
    harmful = [report for report in reports if report.get("harmful")]
    kinds = Counter(report["fault"]["kind"] for report in harmful)
    right = Counter(report["fault"]["kind"] for report in harmful if report.get("right"))
    outcomes = Counter(report.get("outcome") for report in harmful)
    errors = sum("error" in report for report in reports)
    print(f"\nnamed right: {right.total()} of {len(harmful)} harmful ({len(reports)} runs, {errors} errors)")
    for kind, count in sorted(kinds.items()):
        print(f"  {kind}: {right[kind]} of {count}")
    print(
        ", ".join(f"{name}: {outcomes[name]}" for name in ("repaired", "unchanged", "not applied", "worse"))
    )
    return 100 * right.total() >= REQUIRED_PERCENT * len(harmful) and not outcomes["worse"] and not errors


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.faults", description=__doc__)
    parser.add_argument(
        "--seeds",
        type=parse_seeds,
        default="1-50",
        help="such as 1-50 or 3,17; from 10000, they change etcd's surroundings",
    )
    parser.add_argument("--harmful", type=int, metavar="N", help="add seeds until N runs have shown harm")
    parser.add_argument("--jobs", type=int, default=4, help="parallel runs")
    parser.add_argument("--out", type=Path, required=True, help="directory for SEED.json")
    parser.add_argument("--no-fixes", action="store_true", help="only diagnose")
    options = parser.parse_args()
    if not options.seeds or options.jobs < 1:
        parser.error("needs at least one seed and one job")
    if os.geteuid():
        parser.error("needs root to create namespaces")
    if "/" in os.environ.get("ETCDTUI", ""):
        os.environ["ETCDTUI"] = str(Path(os.environ["ETCDTUI"]).absolute())
    options.out.mkdir(parents=True, exist_ok=True)
    reports = []
    for report in run_seeds(options):
        print(f"{report['seed']:5} {describe(report)}", flush=True)
        reports.append(report)
    return 0 if summarize(reports) else 1


if __name__ == "__main__":
    sys.exit(main())
