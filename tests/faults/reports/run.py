"""Runs one incident, as the first process of new namespaces. Arguments: NAME RESULT."""

import json
import re
import shlex
import sys
from pathlib import Path

from tests.faults import advice
from tests.faults.harm import populate
from tests.faults.layout import LOG, NODES
from tests.faults.reports import certificates, clients, data, membership, settings  # noqa: F401
from tests.faults.reports.by_hand import BY_HAND
from tests.faults.reports.incident import INCIDENTS
from tests.faults.world import World
from tests.support.sparse import reserve_nothing


def _follow(world: World, name: str, finding: dict) -> str:
    """Carry out a finding's advice and return its output. Return "" if the advice needs human judgment."""
    words, carry_out = BY_HAND.get(name, ("", None))
    if carry_out and words in (finding["fix"] or finding["manual"] or ""):
        carry_out(world)
        return words
    if command := finding.get("fix"):
        result = world.etcdtui(*shlex.split(command.removeprefix("etcdtui ")), "--yes")
        if scale := re.search(r"^next: .*`etcdtui (scale \d)`", result.stdout + result.stderr, re.M):
            result = world.etcdtui(*scale[1].split(), "--yes")
        return f"{result.stdout}{result.stderr}exit code {result.returncode}"
    manual = finding.get("manual")
    return manual if manual and advice.follow(world, manual) else ""


def run(world: World, name: str, result: dict) -> None:
    incident = INCIDENTS[name]
    world.start(*NODES)
    populate(world)
    incident.stage(world)
    result["before"] = incident.symptom(world)
    diagnosis = world.etcdtui("diagnose")
    result["diagnosis"] = diagnosis.stdout + diagnosis.stderr
    result["findings"] = json.loads(world.etcdtui("diagnose", "-o", "json").stdout or "[]")
    result["fix"] = _follow(world, name, result["findings"][0]) if result["findings"] else ""
    result["after"] = incident.symptom(world) if result["fix"] else result["before"]


def main(name: str, path: str) -> None:
    result: dict = {}
    # Open the file first, because the world's mounts may hide its directory.
    with Path(path).open("w") as file:
        reserve_nothing()
        world = World(0, INCIDENTS[name].layout)
        try:
            run(world, name, result)
        finally:
            result["logs"] = {node: world.read(node, LOG).splitlines()[-40:] for node in NODES}
            json.dump(result, file, indent=1)


if __name__ == "__main__":
    main(*sys.argv[1:])
