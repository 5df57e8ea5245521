"""python -m tests.failed_reads [hosts | pods] [--story NAME] [--situation PATTERN] [--read PATTERN]"""

import argparse
import contextlib
import os
import re
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from tests.failed_reads import hosts, pods
from tests.failed_reads.judge import Scope, judge
from tests.released.hosts import NAMESPACES
from tests.support.kube import lab_up

_INSIDE = "FAILED_READS_INSIDE"


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("platform", choices=("hosts", "pods"))
    parser.add_argument("--story", default="", help="stage only the stories that match")
    parser.add_argument("--situation", default="", help="judge only the situations that match")
    parser.add_argument("--read", default="", help="repeat only for the reads and faults that match")
    parser.add_argument("--all", action="store_true", help="take none of the shortcuts")
    parser.add_argument("--run", metavar="COMMAND", help="run this in each situation instead, such as bash")
    parser.add_argument("--etcd", default="3.5", help="the version on the hosts")
    parser.add_argument(
        "--jobs", type=int, default=5, help="most repetitions wait, so use more than the cores"
    )
    return parser.parse_args()


def main() -> int:
    args = parse()
    if _INSIDE not in os.environ:
        # The lab keeps the machine's processes.
        isolation = NAMESPACES if args.platform == "hosts" else ("unshare", "--net")
        argv = [*isolation, *hosts.INIT, sys.executable, "-m", __package__, *sys.argv[1:]]
        return subprocess.call(argv, env={**os.environ, _INSIDE: "yes"})

    began = time.monotonic()
    faults = 0
    with contextlib.ExitStack() as stack:
        root = Path(stack.enter_context(tempfile.TemporaryDirectory(ignore_cleanup_errors=True)))
        if args.platform == "hosts":
            site, stories = hosts.Hosts(root, args.etcd), hosts.STORIES
        else:
            site, stories = pods.Pods(root, stack.enter_context(lab_up()), stack), pods.STORIES

        for story in stories:
            for situation in story(site) if re.search(args.story, story.__name__) else ():
                if not re.search(args.situation, situation.name):
                    continue
                if args.run:
                    subprocess.call(["sh", "-c", args.run], env=site.environ)
                else:
                    faults += judge(site, situation, Scope(args.jobs, args.read, args.all))

    print(f"{args.platform}: {faults} faults in {time.monotonic() - began:.0f} s")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
