"""Every account sees the finished plans of all accounts."""

import json
import os
import subprocess
import time
from dataclasses import replace
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from etcdtui.errors import NodeError
from etcdtui.model.timeline.team import LINE_START, MAX_BYTES, MAX_LINES, FinishedPlan, merge
from etcdtui.ops.arguments.keys import PutKey
from etcdtui.ops.arguments.recovery import EndOperation
from etcdtui.ops.engine.plan import Outcome, Plan, Result, Step
from etcdtui.providers.local.history import LocalHistory
from etcdtui.providers.script import script
from etcdtui.providers.ssh.connection.commands.result import CommandResult
from etcdtui.providers.ssh.connection.hop import Status
from etcdtui.providers.ssh.host.data import history
from etcdtui.runtime import team_history
from etcdtui.runtime.monitoring.audited_work import team_work
from etcdtui.runtime.team_history import TeamHistory
from etcdtui.tasks import Tasks
from tests.cli.command import Cli
from tests.released.hosts import ADDRESSES, NAMESPACES, isolated
from tests.support.sshd import programs
from tests.support.tools import OLD, etcd
from tests.support.waiting import wait_until
from tests.ui.scripted import healthy

STOP = FinishedPlan("p1", "stop-node", "stop n2", "bob@jump", 100, 102, "done", 1, 1)


class Unreachable:
    name = "n9"

    def read(self, _):
        raise NodeError("n9: not connected")

    append = read


def team_of(*files):
    events = []
    return TeamHistory(SimpleNamespace(history_files=lambda: files), events.extend), events


def put_result(outcome, steps_done):
    step = Step.of(PutKey("secret", 0, "secret", 0), "put /secret/name", "")
    return Result(Plan("p2", "key-put", step.title, "demo", 1, (step,)), outcome, "it was secret", steps_done)


@pytest.mark.parametrize(
    "line",
    [
        STOP.line()[:-9],
        STOP.line().replace('"format":1', '"format":2'),
        STOP.line().replace('"ended":102', '"ended":1e300'),
        STOP.line().replace('"ended":102', '"ended":NaN'),
        STOP.line().replace("stop n2", r"\ud800"),
        replace(STOP, title="x" * 1000).line(),
        LINE_START + "[" * 900,
    ],
)
def test_bad_line_is_counted_and_hides_no_other(line):
    plans, unreadable = merge([f"{line}\n{STOP.line()}", STOP.line()])
    assert (list(plans.values()), unreadable) == ([STOP], 1)


def test_line_stays_text_on_a_terminal():
    assert "\x1b" not in replace(STOP, who="\x1b[2J", title="\x1b]0;x\a").sentence()


def test_failed_plan_is_shared_without_its_keys_and_a_new_node_catches_up(tmp_path):
    old, new = (LocalHistory(tmp_path / name) for name in ("old", "new"))
    for name in ("old", "new"):
        (tmp_path / name).mkdir()
    old.append([STOP.line()])
    team, events = team_of(old, new, Unreachable())

    team.record(put_result(Outcome.REFUSED, 0), time.time(), healthy())
    team.record(put_result(Outcome.FAILED, 0), time.time(), healthy())
    team.close()

    assert "secret" not in new.read(MAX_BYTES)
    plans = team_of(new)[0].read().plans
    assert [(plan.title, plan.outcome) for plan in plans] == [("stop n2", "done"), ("key-put", "failed")]
    assert not events


@pytest.mark.parametrize(
    ("title", "shared"),
    [
        ("set cors=https://a,https://b, max-wals=7", "set cors=***, max-wals=***"),
        ("undo: set auth-token=jwt,priv-key=/etc/jwt.key", "undo: set auth-token=***"),
        (
            "change the peer URLs of n2 to http://a:b@n2:2380",
            "change the peer URLs of n2 to http://***@n2:2380",
        ),
        ("restart n1, n2, one at a time", "restart n1, n2, one at a time"),
    ],
)
def test_shared_title_has_names_but_no_values(tmp_path, title, shared):
    step = Step.of(EndOperation("o1"), "a step", "its command")
    team, _ = team_of(LocalHistory(tmp_path))
    team.record(Result(Plan("p2", "any", title, "demo", 1, (step,)), Outcome.DONE, "", 1), 100, healthy())
    team.close()
    assert [plan.title for plan in team.read().plans] == [shared]


def test_line_that_no_node_takes_is_only_a_warning():
    team, events = team_of(Unreachable())
    team.record(put_result(Outcome.DONE, 1), time.time(), healthy())
    team.close()
    assert ["n9: not connected" in event.text for event in events] == [True]
    assert team.read().is_unread


def test_timeline_gets_each_recent_plan_of_another_account_once(tmp_path, monkeypatch):
    monkeypatch.setattr(team_history, "_FIRST_READ_DELAY", 0)
    monkeypatch.setattr(team_history, "_READ_INTERVAL", 0.01)
    file = LocalHistory(tmp_path)
    recent = replace(STOP, ended=time.time())
    file.append([STOP.line(), recent.line(), replace(recent, who=team_history.operator()).line()])
    team, events = team_of(file)
    with Tasks("test") as tasks:
        team.watch(tasks)
        wait_until(lambda: events, "the first plan is announced")
        file.append([replace(recent, title="start n2", ended=time.time() + 1e6).line()])
        wait_until(lambda: len(events) > 1, "the second plan is announced")
    assert [event.text for event in events] == [
        f"{verb} n2, run by bob@jump: done" for verb in ("stop", "start")
    ]
    assert events[1].wall_time <= time.time()


def host_with(plan, *, is_readable):
    """Return a host whose etcd belongs to another account."""
    found = CommandResult(0, f"{plan.line()}\n".encode(), "")
    host = Mock(etcd=SimpleNamespace(data_dir="/var/lib/etcd/n1", container=None))
    host.connection.status = Status.UP
    host.files.need_root = True
    host.shell = Mock(spec=["run", "run_privileged"])
    host.shell.run.return_value = found if is_readable else CommandResult(1, b"", "Permission denied")
    host.shell.run_privileged.return_value = found
    return host


@pytest.mark.parametrize(("is_readable", "sudos"), [(True, 0), (False, 2)])
def test_read_uses_sudo_only_where_it_is_needed(is_readable, sudos):
    host = host_with(STOP, is_readable=is_readable)
    team, _ = team_of(history.HostHistory(host))
    assert team.read() == ((STOP,), (), False)
    assert team.of_colleagues() == [STOP]
    assert host.shell.run_privileged.call_count == sudos


def test_bootstrap_from_a_fast_clock_does_not_begin_the_timeline():
    (work,) = team_work([], [replace(STOP, action="bootstrap")], now=50)
    assert (work.ended, work.creates_cluster) == (50, False)


def test_file_on_a_host_is_bounded_and_follows_no_symlink(tmp_path):
    def append(*lines):
        paths = (f"{tmp_path}/missing/history", f"{tmp_path}/history")
        argv = script(history._SCRIPT, "append", str(MAX_BYTES), str(MAX_LINES), LINE_START, *paths)
        return subprocess.run(argv, input="\n".join(lines), text=True, capture_output=True, check=True).stdout

    (tmp_path / "private").write_text(f"{LINE_START}secret\n")
    (tmp_path / "history").symlink_to("private")
    assert append(STOP.line()) == f"{STOP.line()}\n"
    assert (tmp_path / "private").read_text() == f"{LINE_START}secret\n"

    lines = [replace(STOP, plan=str(n)).line() for n in range(MAX_LINES)]
    assert append(*lines).splitlines() == (tmp_path / "history").read_text().splitlines() == lines
    assert {path.name for path in tmp_path.iterdir()} == {"history", "private"}


@pytest.mark.skipif(os.getuid() != 0, reason="needs root")
def test_root_writes_as_the_owner_of_the_directory(tmp_path):
    (folder := tmp_path / "etcd").mkdir()
    os.chown(folder, 1234, 1234)
    argv = script(history._SCRIPT, "append", str(MAX_BYTES), str(MAX_LINES), LINE_START, f"{folder}/history")
    subprocess.run(argv, input=STOP.line(), text=True, capture_output=True, check=True)
    assert (folder / "history").stat().st_uid == 1234


@pytest.mark.slow
def test_two_accounts_see_one_history_on_ssh_hosts():
    programs()
    etcd(OLD)
    if subprocess.call([*NAMESPACES, "true"]):
        pytest.skip("this account cannot create namespaces")
    isolated(two_accounts)


def two_accounts(hosts):
    hosts.start()
    ana, bob = (Cli(hosts.root / name, {"LOGNAME": name}, apart=False) for name in ("ana", "bob"))
    target = hosts.target("addresses")
    files = [hosts.root / f"n{n}.etcdtui-history" for n in (1, 2, 3)]

    assert ana("restart", ADDRESSES[0], *target, "--yes").returncode == 0
    assert [len(file.read_text().splitlines()) for file in files] == [1, 1, 1]
    (seen,) = bob.json("audit", *target, "-o", "json")
    assert (seen["phase"], seen["action"], seen["outcome"]) == ("summary", "restart-node", "done")
    assert seen["who"]["user"].startswith("ana@")
    assert "summary" not in {record["phase"] for record in ana.json("audit", *target, "-o", "json")}

    report = bob.json("report", *target, "-o", "json")
    assert [entry["cause"][:11] for entry in report["timeline"] if entry["kind"] == "plan"] == ["run by ana@"]
    (evidence,) = (
        row["evidence"] for row in bob.json("diagnose", *target, "-o", "json") if "evidence" in row
    )
    kinds = [clue["kind"] for clue in evidence]
    assert "plan" in kinds and "restart" not in kinds, evidence

    files[1].unlink()
    assert bob("move-leader", ADDRESSES[0], *target, "--yes").returncode == 0
    assert {json.loads(line)["who"][:3] for line in files[1].read_text().splitlines()} == {"ana", "bob"}

    config = hosts.root / "addresses.yaml"
    config.write_text(config.read_text().replace("2222", "2223"))
    done = bob("audit", *target)
    assert done.returncode == 6
    assert "CLUSTER" not in done.stdout and "CLUSTER" in bob("audit").stdout
    assert "move-leader" in done.stdout and "other accounts are missing" in done.stderr
