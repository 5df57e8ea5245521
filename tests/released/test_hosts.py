"""Compares today's JSON values on SSH hosts with the newest release's, and runs the plans of all releases."""

import json
import os
import subprocess
from urllib.parse import urlsplit

import pytest

from etcdtui.cli.parsing.parser import build_parser
from etcdtui.cli.session import opened
from etcdtui.errors import EtcdtuiError, PlanStale
from etcdtui.model.views.tables import member_objects, status_objects
from etcdtui.ops.engine.records.store import read_file
from etcdtui.ops.shared.backups import snapshots
from tests.cli.command import Cli, environment
from tests.released.hosts import ADDRESSES, ALIASES, HOME, NAMESPACES, OUTPUTS, PROFILES, comparable, isolated
from tests.released.records import INTERFACE, RELEASES
from tests.support.sshd import programs
from tests.support.tools import OLD, etcd

ADDRESS_OF = {
    name: address
    for names in (ADDRESSES, ALIASES, ("n1", "n2", "n3"))
    for name, address in zip(names, ADDRESSES, strict=True)
}


@pytest.mark.timeout(300)
@pytest.mark.parametrize(
    "profiles",
    [
        pytest.param("seed-address swapped", marks=pytest.mark.slow),
        pytest.param("seed-alias addresses aliases", marks=pytest.mark.long),
    ],
)
def test_released_values_and_plans_hold_on_ssh_hosts(profiles):
    programs()
    etcd(OLD)
    if subprocess.call([*NAMESPACES, "true"]):
        pytest.skip("this account cannot create namespaces")
    breaks = isolated(find_breaks, *profiles.split())
    assert not breaks, "\n".join(breaks)


def find_breaks(hosts, *profiles):
    """Return a line for each difference from the recordings."""
    records = [
        {"release": release.name, **json.loads(line.replace(HOME, str(hosts.root)))}
        for release in (*RELEASES, INTERFACE)
        for line in (release / "hosts.jsonl").read_text().splitlines()
    ]
    hosts.configure("swapped", ALIASES, aliases=ALIASES[::-1])
    cli, parser, breaks = Cli(hosts.root, apart=False), build_parser(), []
    for situation in hosts.situations():
        for profile in profiles:
            args = parser.parse_args(["status", *hosts.target(profile)])
            with environment(cli.environ()), opened(args, read_only=False) as session:
                replay = Replay(hosts, session, profile, situation, records)
                lines = [*replay.values(), *replay.saved(), *replay.interrupted(), *replay.other_member()]
            breaks += [f"{profile}, {situation}: {line}" for line in lines]
        if "seed-address" in profiles:
            run_to_the_end(hosts, cli, situation, records)
    return breaks


def run_to_the_end(hosts, cli, situation, records):
    """Stop the seed by its address in a saved plan, and start it by its member name in a resumed plan."""
    seed = [record for record in records if record["profile"] == "seed-address"]
    if situation == "up":
        saved = next(r["saved"] for r in seed if r["release"] == "f19b4703" and "saved" in r)
        (file := hosts.root / "stop.json").write_text(json.dumps(saved))
        words = "run", str(file)
    elif situation == "n1 down":
        stored = next(r["interrupted"] for r in seed if r["release"] == "3a9ec6c3" and "interrupted" in r)
        (cli.audit.parent / f"plans/{stored['plan']['id']}.json").write_text(json.dumps(stored))
        words = "resume", stored["plan"]["id"]
    else:
        return
    log = hosts.root / f"{words[0]}.log"
    result = cli(*words, *hosts.target("seed-address"), "--yes", f"--log-file={log}")
    is_done = result.returncode == 0 and hosts.is_running(1) == (words[0] == "resume")
    # A failed plan stays in the store, so the next situation would fail with an unrelated error.
    logs = (file.read_text()[-4000:] for file in (*sorted(hosts.root.glob("n?.log")), log))
    assert is_done, "\n".join((*logs, result.stdout, result.stderr))


class Replay:
    """Judges the recordings in one session. Each method yields the breaks that it finds."""

    def __init__(self, hosts, session, profile, situation, records):
        self.root, self.session, self.profile, self.situation = hosts.root, session, profile, situation
        self.records = records
        self.state = session.settled()
        self.results = {}
        self.saw_one_host = len(PROFILES.get(profile, ())) == 1 and situation != "up"
        """If the only named host was stopped, releases before 0.5.0 wrongly took it for the whole cluster."""

    def values(self):
        if self.profile == "swapped":
            return
        state = self.state
        outputs = (
            status_objects(state),
            member_objects(state),
            self.session.diagnosis.check_health(state).objects(),
        )
        for command, rows in zip(OUTPUTS, outputs, strict=True):
            outputs_then = {(r["situation"], r["command"]): r["output"] for r in self.own("output")}
            today, released = by_address(comparable(rows)), by_address(outputs_then[self.situation, command])
            if today.keys() != released.keys():
                yield f"{command}: had rows for {list(released)}, now for {list(today)}"
            for address in today.keys() & released.keys():
                expected, row = released[address], today[address]
                if "node" in expected:
                    found = state.find(expected["host"])
                    if found is None or not found.node.is_named(expected["node"]):
                        yield f"{expected['host']} is not accepted as an argument"
                for key in (key for key, value in expected.items() if row.get(key, "gone") != value):
                    yield f"{command} {address} .{key}: was {expected[key]!r}, is {row.get(key, 'gone')!r}"

    def saved(self):
        for record in (record for record in self.records if "saved" in record):
            action, nodes = record["saved"]["plan"]["action"], nodes_of(record["saved"])
            is_own = (record["profile"], record["situation"]) == (self.profile, self.situation)
            # These plans must also survive a rewritten profile, and the loss or return of the member list.
            is_portable = action == ("stop-node" if self.situation == "up" else "start-node")
            if not is_own and not (is_portable and self.profile in ("aliases", "seed-address", "swapped")):
                continue
            # In a user namespace, / has an unknown owner, so etcdtui trusts no binary for a recovery.
            if action == "recover-quorum" and os.geteuid():
                continue
            # Without a member list, format 1 stored only the host's name, so nothing can show a swap.
            if self.profile == "swapped" and record["saved"].get("members", "format 2") is None:
                continue
            # An alias is unknown to a profile that does not list it, and means another host in "swapped".
            is_valid = nodes & set(ALIASES) <= set(PROFILES.get(self.profile, ()))
            # Before 0.5.0, a plan for all nodes could lack the unnamed hosts. That needs a new review.
            is_partial = action in ("start-all", "recover-quorum") and len(nodes) == 1
            is_valid &= not (self.saw_one_host and is_partial)
            result = self.replan(record["saved"])
            if (
                result != {ADDRESS_OF[node] for node in nodes}
                if is_valid
                else not isinstance(result, PlanStale)
            ):
                origin = "{release}, {profile}, {situation}".format(**record)
                yield f"`{record['command']}` ({origin}): {result}"

    def other_member(self):
        """Give n1 the data of n2. Without a member list, only that data shows the change."""
        if self.situation != "down" or self.profile != "seed-address":
            return
        for old, new in (("n1", "spare"), ("n2", "n1")):
            (self.root / old).rename(self.root / new)
        self.results.clear()
        for record in (record for record in self.records if record["profile"] == "addresses"):
            is_start = (record.get("situation"), record["command"]) == ("n1 down", f"start {ADDRESSES[0]}")
            if is_start and not isinstance(self.replan(record["saved"]), PlanStale):
                yield f"the plan of {record['release']} for n1 would start n2"
        for old, new in (("n1", "n2"), ("spare", "n1")):
            (self.root / old).rename(self.root / new)

    def interrupted(self):
        """Resume a restart of n1, once for each format and name."""
        changes, records = self.session.changes, self.own("interrupted") if self.situation != "down" else ()
        kinds = {(r["interrupted"]["format"], *nodes_of(r["interrupted"])): r for r in records}
        for record in kinds.values():
            file = changes.store.directory / f"{record['interrupted']['plan']['id']}.json"
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(json.dumps(record["interrupted"]))
            (plan,) = changes.interrupted()
            # If n1 is up, only a verification is left to resume.
            rest = plan.entry.plan if self.situation == "up" else changes.resume(plan)
            if self.addresses(rest) != {ADDRESSES[0]}:
                yield f"`{record['command']}` ({record['release']}) is not resumed on its host"
            # The runner would report today's scripts as other commands than the reviewed ones.
            if any(step.commands for step in plan.entry.plan.steps):
                yield f"`{record['command']}` ({record['release']}) expects the scripts of its release"
            file.unlink()

    def own(self, kind):
        return [record for record in self.records if kind in record and record["profile"] == self.profile]

    def replan(self, saved):
        """Return the addresses that a saved plan would act on, or its refusal. Equal plans are tried once."""
        for step in saved["plan"]["steps"]:
            # The snapshots were not recorded, so this run's file stands in for the reviewed one.
            if step["verb"] == "snapshot.check":
                step["args"]["sha256"] = snapshots.check(self.root / "snapshot.db")[1]
        (file := self.root / "plan.json").write_text(json.dumps(saved))
        plan = read_file(file)
        steps = [(step.verb, step.node or None, step.member) for step in plan.steps]
        key = repr((plan.action, plan.target, plan.options, steps))
        if key not in self.results:
            try:
                self.results[key] = self.addresses(self.session.changes.replan(plan))
            except EtcdtuiError as error:
                self.results[key] = error
        return self.results[key]

    def addresses(self, plan):
        at = {node.name: urlsplit(node.client_urls[0]).hostname for node in self.state.nodes}
        return {at.get(name) for name in nodes_of({"plan": plan.to_json()})}


def nodes_of(stored):
    return {step["args"]["node"] for step in stored["plan"]["steps"] if step["args"].get("node")}


def by_address(rows):
    return {urlsplit(row.get("endpoint") or row["client_addrs"][0]).hostname: row for row in rows}
