"""The start, stop, restart and kill commands on a real cluster: guards, exit codes and audit records."""

import json

import pytest

from tests.cli.command import Cli, one_line


def states(cli: Cli) -> dict[str, str]:
    return {row["name"]: row["state"] for row in cli.rows()}


def leader(cli: Cli) -> str:
    """Return the leader's name, waiting for any election to finish."""
    for _ in range(30):
        if names := [name for name, state in states(cli).items() if state == "leader"]:
            return names[0]
    raise AssertionError("no leader")


@pytest.mark.slow
@pytest.mark.timeout(150)
def test_move_leader_and_rolling_restart(demo: Cli) -> None:
    first = leader(demo)
    wanted = next(name for name in states(demo) if name != first)
    done = demo("move-leader", wanted, "demo", "--yes")
    assert done.returncode == 0, done.stderr
    assert leader(demo) == wanted
    assert "leads already" in demo("move-leader", wanted, "demo", "--yes").stdout
    before = {row["name"]: row["pid"] for row in demo.rows()}
    rolled = demo("rolling-restart", "demo", "--yes")
    assert rolled.returncode == 0, rolled.stderr
    # Without a terminal, each reason for waiting is printed once, not at every poll.
    assert rolled.stdout.count(" verify: ") < 30
    after = {row["name"]: row["pid"] for row in demo.rows()}
    assert all(before[name] != after[name] for name in before)
    assert demo("status", "demo").returncode == 0


@pytest.mark.parametrize(
    ("name", "hint"),
    [("quorum-loss", "did you mean quorum-"), ("", "--dry-run names"), ("name-typed", "use --override")],
)
def test_invalid_check_name_gets_one_line(cli: Cli, name: str, hint: str) -> None:
    result = cli("stop-all", "demo", "--yes", "--waive", name)
    assert result.returncode == 2
    assert hint in one_line(result)


@pytest.mark.slow
def test_stop_that_breaks_quorum_is_refused_unless_overridden(demo: Cli) -> None:
    done = demo.process("stop", "n1", "demo", "--yes", "-o", "json")
    assert (done.returncode, done.stderr) == (0, "")
    assert json.loads(done.stdout)["outcome"] == "done"
    assert states(demo)["n1"] == "down"

    refused = demo("stop", "n2", "demo", "--yes")
    assert refused.returncode == 3
    assert "--override demo" in one_line(refused)
    assert demo("stop", "n2", "demo", "--dry-run").returncode == 3
    assert demo("stop", "n2", "demo", "--yes", "--override", "wrong").returncode == 3
    assert "--waive quorum-after-loss" in one_line(refused)
    assert demo("stop", "n2", "demo", "--yes", "--waive", "owner-paused").returncode == 3
    review = demo("stop", "n2", "demo", "--dry-run", "--waive", "settled,quorum-after-loss", "-o", "json")
    assert review.returncode == 0
    assert [waiver["check"] for waiver in json.loads(review.stdout)["waived"]] == ["quorum-after-loss"]
    assert states(demo)["n2"] != "down"

    overridden = demo("stop", "n2", "demo", "--yes", "--override", "demo")
    assert overridden.returncode == 0
    assert "waived quorum-after-loss: stopping n2 would leave" in overridden.stdout
    assert states(demo)["n2"] == "down"

    back = demo("start-all", "demo", "--yes")
    assert back.returncode == 0, back.stderr
    assert demo("status", "demo").returncode == 0

    phases = [json.loads(line)["phase"] for line in demo.audit.read_text().splitlines()]
    assert {"plan", "begin", "end", "refused", "override"} <= set(phases)
    table = demo("audit", "--last", "3").stdout
    assert "| PHASE" in table
    assert len(demo.json("audit", "--last", "3", "-o", "json")) == 3


@pytest.mark.slow
def test_kill_the_leader_then_restart_and_start(demo: Cli) -> None:
    first = leader(demo)
    killed = demo("kill", first, "demo", "--yes")
    assert killed.returncode == 0, killed.stderr
    done, summary, task = killed.stdout.splitlines()[-3:]
    assert done.startswith("[1/1] done: ") and killed.stdout.count("done: ") == 1
    assert summary.startswith(f"summary: Killed {first}. 2 of 3 voters ") and f"leader {first}" not in summary
    assert task == f"next: start it again: `etcdtui start {first} demo`"
    assert states(demo)[first] == "down"
    assert leader(demo) != first
    assert demo("start", first, "demo", "--yes").returncode == 0
    assert demo("status", "demo").returncode == 0
    follower = next(name for name, state in states(demo).items() if state == "follower")
    before = {r["name"]: r["pid"] for r in demo.rows()}
    assert demo("restart", follower, "demo", "--yes").returncode == 0
    after = {r["name"]: r["pid"] for r in demo.rows()}
    assert after[follower] != before[follower]
    assert demo("status", "demo").returncode == 0


@pytest.mark.slow
def test_unconfirmed_action_changes_nothing(demo: Cli) -> None:
    done = demo("stop", "n1", "demo")
    assert done.returncode == 2
    assert "1. " in done.stderr
    assert "send SIGTERM" in done.stderr
    assert done.stderr.splitlines()[-1].startswith("etcdtui: no terminal for the prompt")
    dry = demo.json("stop", "n1", "demo", "--dry-run", "-o", "json")
    assert dry["refused"] is False
    assert dry["plan"]["action"] == "stop-node"
    assert all(verdict["ok"] for verdict in dry["verdicts"])
    assert states(demo)["n1"] != "down"
    assert not demo.audit.exists()

    unknown = demo("stop", "n9", "demo", "--yes")
    assert unknown.returncode == 2
    assert "available: n1, n2, n3" in one_line(unknown)

    demo.config(f"profiles: {{mine: {{kind: local, directory: {demo.demo}, read_only: true}}}}")
    barred = demo("stop", "n1", "mine", "--yes")
    assert (barred.returncode, "read-only" in one_line(barred)) == (2, True)


@pytest.mark.slow
def test_demo_stop_stops_all_running_nodes(demo: Cli) -> None:
    done = demo("demo", "--stop")
    assert (done.returncode, done.stdout) == (0, "stopped 3 nodes: n1, n2, n3\n")
    assert set(states(demo).values()) == {"down"}
    assert demo("demo", "--stop").stdout == "no demo cluster is running\n"
    assert demo("start-all", "demo", "--yes").returncode == 0
    refused = demo("stop-all", "demo", "--yes")
    assert refused.returncode in (0, 3)
