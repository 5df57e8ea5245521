"""Runs the benchmarks. A run without arguments, or with --save, updates the manual and the README."""

import argparse
import os
import signal
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from unittest import mock

import pytest

from bench import (
    console,
    keys,
    kube,
    mission,
    mission_kube,
    purge,
    purge_writer,
    restore,
    restore_kube,
    result,
    scale,
    snapshot,
    ssh,
    status,
    undelete,
    undelete_memory,
)
from bench.measure import Row, isolated_environment

PARTS: dict[str, tuple[str, Callable[[Path, bool], Iterator[Row]]]] = {
    "status": ("Status and single commands", status.run),
    "console": ("Console", console.run),
    "memory": ("Console", console.run_memory),
    "mission": ("Stop, start, restart and check", mission.run),
    "mission-kube": ("Stop, start, restart and check", mission_kube.run),
    "scale-kube": ("Stop, start, restart and check", mission_kube.run_scaling),
    "undelete": ("Undelete and snapshots", undelete.run),
    "snapshot-save": ("Undelete and snapshots", snapshot.run_save),
    "snapshot-read": ("Undelete and snapshots", snapshot.run_read),
    "restore": ("Restore and salvage", restore.run),
    "restore-link": ("Restore and salvage", restore.run_over_link),
    "restore-kube": ("Restore and salvage", restore_kube.run),
    "purge": ("Purge", purge.run),
    "purge-writer": ("Purge", purge_writer.run),
    "scale": ("Membership", scale.run),
    "keys": ("Key browser", keys.run),
    "bootstrap": ("SSH and Kubernetes", ssh.run_bootstrap),
    "ssh": ("SSH and Kubernetes", ssh.run),
    "kube": ("SSH and Kubernetes", kube.run),
    "undelete-memory": ("Undelete and snapshots", undelete_memory.run),
}
"""The topic of each part, and the function that takes a directory and whether to use small sizes."""
UNAVAILABLE = (pytest.skip.Exception, pytest.fail.Exception)
"""Raised by the test helpers if a binary or a lab is missing; the second one under ``CI=true``."""


def main(argv: Sequence[str]) -> int:
    """Return 0 if every measured goal is met, 1 if one is missed or a part failed, and 2 for bad usage."""
    parser = argparse.ArgumentParser(prog="python -m bench", description=__doc__)
    parser.add_argument("parts", nargs="*", metavar="PART", help=f"{', '.join(PARTS)} (default: all)")
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--quick", action="store_true", help="small sizes, to check that the parts work")
    mode.add_argument("--save", action="store_true", help="replace the saved results of these parts only")
    args = parser.parse_args(argv)
    if unknown := set(args.parts) - PARTS.keys():
        print(f"unknown part: {', '.join(sorted(unknown))} (use {', '.join(PARTS)})", file=sys.stderr)
        return 2
    run, began, has_failed = result.Run(), time.monotonic(), False
    names = args.parts or list(PARTS)
    for name in names:
        _, measure = PARTS[name]
        with (
            tempfile.TemporaryDirectory(prefix="etcdtui-bench-") as directory,
            mock.patch.dict(os.environ, isolated_environment(directory), clear=True),
        ):
            try:
                for row in measure(Path(directory), args.quick):
                    run.parts.setdefault(name, []).append(row)
                    run.loads.append(os.getloadavg()[0])
                    print(f"{time.monotonic() - began:3.0f} s {result.table_line(row)}", flush=True)
            except UNAVAILABLE as reason:
                run.skipped[name] = str(reason)
                print(f"{name}: skipped: {reason}", flush=True)
            except KeyboardInterrupt:
                has_failed = True
                run.skipped |= dict.fromkeys(names[names.index(name) :], "the run was stopped")
                break
            except Exception as error:  # noqa: BLE001  # the other parts can still be measured
                has_failed = True
                run.skipped[name] = f"it failed with {type(error).__name__}"
                print(f"{name}: failed: {type(error).__name__}: {error}", flush=True)
    run.seconds = time.monotonic() - began
    if args.save or not (args.parts or args.quick):
        earlier = result.load() if args.parts else []
        result.save([*earlier, run], list_topics())
    return int(has_failed or not all(row.is_met for rows in run.parts.values() for row in rows))


def list_topics() -> dict[str, str]:
    """Return the heading of each part, in the order of the page."""
    return {name: topic for name, (topic, _) in PARTS.items()}


if __name__ == "__main__":
    # Stop the members on SIGTERM, too. They run in their own sessions and would survive it.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    sys.exit(main(sys.argv[1:]))
