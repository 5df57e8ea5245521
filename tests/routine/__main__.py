"""``python -m tests.routine``: play a seeded month of routine work under `record` and a writer."""

import argparse
import contextlib
import shutil
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from tests.labs.hosts.lab import ready
from tests.ops.actions.certs.support import Authority
from tests.routine.events import EVENTS, calendar
from tests.routine.hosts import on_hosts
from tests.routine.kube import on_kube
from tests.routine.month import Month
from tests.routine.run import Run
from tests.routine.world import World
from tests.support.kube import lab_up

LABS = ("hosts", "kube")


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.routine", description=__doc__)
    parser.add_argument("--provider", choices=LABS, help="default: both, one after the other")
    parser.add_argument(
        "--seed", type=int, default=1, help="of the events' order, their members and the writes"
    )
    parser.add_argument(
        "--events", nargs="+", choices=EVENTS, metavar="EVENT", help="only these, in this order: %(choices)s"
    )
    parser.add_argument("--keep-files", action="store_true", help="keep the logs and state of a good run too")
    args = parser.parse_args()

    providers = [args.provider] if args.provider else LABS
    passed = [_play(provider, args) for provider in providers]
    return 0 if all(passed) else 1


def _play(provider: str, args: argparse.Namespace) -> bool:
    began = time.monotonic()
    names = args.events or calendar(args.seed)
    root = Path(tempfile.mkdtemp(prefix="routine-"))
    print(f"--provider {provider} --seed {args.seed} --events {' '.join(names)}")
    print(f"logs and state: {root}", flush=True)

    ca = Authority()
    with _world(provider, root, ca) as world:
        month = Month(world, root, ca, seed=args.seed)
        problems = Run(month, args.seed).play(names)

    writes = sum(writer.count for writer in month.writers)
    minutes = (time.monotonic() - began) / 60
    print(f"{provider}: {len(names)} events, {writes} writes, {len(problems)} problems in {minutes:.1f} min")
    if not problems and not args.keep_files:
        shutil.rmtree(root)
    return not problems


@contextlib.contextmanager
def _world(provider: str, root: Path, ca: Authority) -> Iterator[World]:
    if provider == "kube":
        with lab_up() as kube, on_kube(kube, root, ca) as world:
            yield world
    else:
        with ready() as lab, on_hosts(lab, root, ca) as world:
            yield world


if __name__ == "__main__":
    sys.exit(main())
