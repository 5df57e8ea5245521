"""Runs one seed, as the first process of new namespaces. Arguments: SEED REPORT [--no-fixes]."""

import json
import shlex
import sys
import traceback
from dataclasses import asdict
from pathlib import Path
from random import Random

from tests.faults import advice
from tests.faults.environment import wrong_variable
from tests.faults.fault import Fault
from tests.faults.files import broken_file
from tests.faults.harm import Health, measure, populate
from tests.faults.layout import LOG, NODES, VERSIONS, Layout
from tests.faults.limits import exhausted, low_limit
from tests.faults.mounts import wrong_mount
from tests.faults.network import blocked_port, lost_large_packets, wrong_name
from tests.faults.old_data import older_copy
from tests.faults.settings import wrong_setting
from tests.faults.world import World
from tests.support.sparse import reserve_nothing

KINDS = {
    "setting": wrong_setting,
    "file": broken_file,
    "port": blocked_port,
    "name": wrong_name,
    "limit": low_limit,
}
WEIGHTS = (40, 27, 13, 10, 10)
SURROUNDINGS = {
    "environment": wrong_variable,
    "exhaustion": exhausted,
    "mount": wrong_mount,
    "packet size": lost_large_packets,
    "old data": older_copy,
}
FIRST_SURROUNDINGS_SEED = 10_000
"""Lower seeds draw from `KINDS`. A kind that is added to a table changes the faults of that table's seeds."""


def choose(seed: int) -> tuple[str, Layout, Fault]:
    random = Random(seed)
    kinds, weights = (KINDS, WEIGHTS) if seed < FIRST_SURROUNDINGS_SEED else (SURROUNDINGS, None)
    (kind,) = random.choices(list(kinds), weights)
    layout = Layout(random.choice(VERSIONS), random.random() < 0.65, kind == "name" or random.random() < 0.4)
    nodes = (random.choice(NODES),) if random.random() < 0.7 else NODES
    return kind, layout, kinds[kind](random, layout, nodes)


def _tail_logs(world: World) -> dict[str, list[str]]:
    return {node: world.sh(node, f"tail -n 15 {LOG}").stdout.splitlines() for node in NODES}


def _repair(world: World, finding: dict, before: Health) -> dict:
    if command := finding.get("fix"):
        result = world.etcdtui(*shlex.split(command.removeprefix("etcdtui ")), "--yes")
        fix = {"command": command, "code": result.returncode, "output": result.stdout + result.stderr}
    elif (manual := finding.get("manual")) and advice.follow(world, manual):
        fix = {"manual": manual}
    else:
        return {"outcome": "not applied"}
    after = measure(world)
    if after.is_worse_than(before):
        after = measure(world)  # Rule out a slow recovery under CPU load.
    outcome = "worse" if after.is_worse_than(before) else "unchanged" if after.problems else "repaired"
    return {"outcome": outcome, "fix": fix, "after": asdict(after), "logs_after": _tail_logs(world)}


def run(seed: int, report: dict, applies_fixes: bool) -> None:
    """Fill in the report step by step, so that an exception keeps the earlier results."""
    kind, layout, fault = choose(seed)
    report["world"] = asdict(layout)
    report["fault"] = {"kind": kind, "nodes": fault.nodes, "change": fault.description, "words": fault.words}
    if kind != "limit":
        # Limits and a full disk must meet etcd's real preallocation.
        reserve_nothing()
    world = World(seed, layout)
    try:
        world.start(*NODES)
        populate(world)
        fault.inject(world)
        health = measure(world)
    finally:
        report["logs"] = _tail_logs(world)
    report |= {"harmful": bool(health.problems), "harm": asdict(health)}
    if not health.problems:
        return
    result = world.etcdtui("diagnose", "-o", "json")
    report["diagnose"] = {"code": result.returncode, "stderr": result.stderr}
    try:
        findings = json.loads(result.stdout)
    except ValueError:
        findings, report["diagnose"]["stdout"] = [], result.stdout
    first = findings[0] if findings else {}
    named = fault.judge(first)
    report |= {"findings": findings, "named": named, "right": all(named.values())}
    if applies_fixes:
        report |= _repair(world, first, health)


def main(seed: str, path: str, *flags: str) -> None:
    report = {"seed": int(seed)}
    # Open the report first, because the world's mounts may hide its directory.
    with Path(path).open("w") as file:
        try:
            run(int(seed), report, "--no-fixes" not in flags)
        except Exception:  # noqa: BLE001
            report["error"] = traceback.format_exc()
        json.dump(report, file, indent=1)


if __name__ == "__main__":
    main(*sys.argv[1:])
