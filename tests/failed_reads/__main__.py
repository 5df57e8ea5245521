"""python -m tests.failed_reads PLATFORM [--story NAME] [--situation PATTERN] [--read PATTERN]"""

import argparse
import contextlib
import itertools
import os
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from tests.failed_reads import hosts, pods, units
from tests.failed_reads.changes import carry_out, changed, check_by_hand
from tests.failed_reads.judge import Scope, judge
from tests.failed_reads.situation import Site, Situation
from tests.labs.hosts.lab import ready
from tests.released.hosts import NAMESPACES
from tests.support.kube import lab_up

_INSIDE = "FAILED_READS_INSIDE"
_STORIES = {"hosts": hosts.STORIES, "units": units.STORIES, "pods": pods.STORIES}
_CHANGES = {"hosts": (), "units": units.CHANGES, "pods": pods.CHANGES}


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("platform", choices=_STORIES)
    parser.add_argument("--story", default="", help="stage only the stories and changes that match")
    parser.add_argument("--situation", default="", help="judge only the situations that match")
    parser.add_argument("--first", action="store_true", help="end after the first of these situations")
    parser.add_argument("--read", default="", help="repeat only for the reads and faults that match")
    parser.add_argument("--changes", action="store_true", help="only carry out the plans after the changes")
    parser.add_argument("--by-hand", action="store_true", help="only try the changes, without etcdtui")
    parser.add_argument("--all", action="store_true", help="take none of the shortcuts")
    parser.add_argument("--run", metavar="COMMAND", help="run this in each situation instead, such as bash")
    parser.add_argument("--etcd", default="3.5", help="the version on the hosts without systemd")
    parser.add_argument(
        "--jobs", type=int, default=5, help="most repetitions wait, so use more than the cores"
    )
    return parser.parse_args()


def open_site(args: argparse.Namespace, stack: contextlib.ExitStack) -> Site:
    root = Path(stack.enter_context(tempfile.TemporaryDirectory(ignore_cleanup_errors=True)))
    if args.platform == "hosts":
        return hosts.Hosts(root, args.etcd)
    if args.platform == "units":
        return units.Units(root, stack.enter_context(ready()), stack)
    return pods.Pods(root, stack.enter_context(lab_up()), stack)


def situations(args: argparse.Namespace, site: Site) -> Iterator[Situation]:
    """Stage and yield the selected situations."""
    for story in _STORIES[args.platform]:
        if re.search(args.story, story.__name__):
            yield from (found for found in story(site) if re.search(args.situation, found.name))


def sweep(args: argparse.Namespace, site: Site) -> int:
    faults = 0
    for situation in itertools.islice(situations(args, site), 1 if args.first else None):
        if args.run:
            subprocess.call(["sh", "-c", args.run], env=site.environ)
        else:
            faults += judge(site, situation, Scope(args.jobs, args.read, args.all))
    return faults


def try_changes(args: argparse.Namespace, site: Site) -> int:
    faults = 0
    for change in _CHANGES[args.platform]:
        if not re.search(args.story, change.name):
            continue

        if args.run:
            with changed(site, change):
                subprocess.call(["sh", "-c", args.run], env=site.environ)
        elif args.by_hand:
            faults += check_by_hand(site, change)
        else:
            faults += carry_out(site, change)
    return faults


def main() -> int:
    args = parse()
    if _INSIDE not in os.environ:
        # The labs keep the machine's processes.
        isolation = NAMESPACES if args.platform == "hosts" else ("unshare", "--net")
        argv = [*isolation, *hosts.INIT, sys.executable, "-m", __package__, *sys.argv[1:]]
        return subprocess.call(argv, env={**os.environ, _INSIDE: "yes"})

    began = time.monotonic()
    faults = 0
    with contextlib.ExitStack() as stack:
        site = open_site(args, stack)
        if not (args.changes or args.by_hand):
            faults += sweep(args, site)
        if not (args.situation or args.read or args.first):
            faults += try_changes(args, site)

    print(f"{args.platform}: {faults} faults in {time.monotonic() - began:.0f} s")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
