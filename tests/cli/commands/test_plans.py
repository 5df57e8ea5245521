"""Resuming and undoing plans whose process was killed with SIGKILL, and saving plans to files."""

import json
import os
import shlex
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path
from unittest.mock import Mock, patch

import pytest

from etcdtui.errors import NodeError
from etcdtui.providers.local.lifecycle import LocalLifecycle
from tests.cli.command import Cli, one_line
from tests.support.timeouts import scaled_timeout


def _stored(cli: Cli) -> list[list[str]]:
    """Return the step marks of every plan in the store."""
    items = []
    for file in sorted((cli.root / "state" / "etcdtui" / "plans").glob("*.json")):
        try:
            items.append([state["mark"] for state in json.loads(file.read_text())["states"]])
        except FileNotFoundError:
            continue
    return items


def kill_when(cli: Cli, test: Callable[[list[str]], bool], *args: str) -> None:
    """Run a command and SIGKILL it as soon as its stored step marks satisfy `test`.

    A step takes about 50 ms, so a busy machine can miss the moment. In that case this retries.
    """
    for _ in range(5):
        process = subprocess.Popen(
            [sys.executable, "-m", "etcdtui", *args],
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            stdin=subprocess.DEVNULL,
            env=cli.environ(),
        )
        try:
            deadline = time.monotonic() + scaled_timeout(30)
            while not _met(cli, test) and process.poll() is None:
                assert time.monotonic() < deadline
                time.sleep(0.002)
        finally:
            process.send_signal(signal.SIGKILL)
            process.wait(scaled_timeout(10))
        if _met(cli, test):
            return
        for left in json.loads(cli("plans", "demo", "-o", "json").stdout):
            assert cli("resume", left["id"], "demo", "--yes").returncode == 0
        cli("start-all", "demo", "--yes")
    raise AssertionError("it never stood where it was to be killed")


def _met(cli: Cli, test: Callable[[list[str]], bool]) -> bool:
    return any(test(marks) for marks in _stored(cli))


def only(cli: Cli) -> dict[str, object]:
    plans = json.loads(cli("plans", "demo", "-o", "json").stdout)
    assert len(plans) == 1
    entry = plans[0]
    assert isinstance(entry, dict)
    return entry


@pytest.mark.slow
def test_failed_plan_names_the_resume_command_that_finishes_it(demo: Cli) -> None:
    def fail(*args: str, final: bool = False) -> str:
        with patch.object(
            LocalLifecycle, "_start_node", Mock(side_effect=NodeError("no start", final=final))
        ):
            return demo.here(*args, "demo", "--yes").stderr

    assert 0 < (error := fail("restart", "n2")).index("`etcdtui resume ") < error.index("to undo")
    assert f"Continue it with `etcdtui resume {only(demo)['id']} demo`" in demo.here("plans", "demo").stdout
    assert "etcdtui resume" not in fail("resume", final=True)
    command = shlex.split(fail("resume").split("`")[1])
    assert command[-1] == "demo" and demo(*command[1:], "--yes").returncode == 0
    assert demo("plans", "demo").returncode == 0


@pytest.mark.slow
def test_finished_plan_is_not_listed_as_interrupted(demo: Cli) -> None:
    assert demo("restart", "n1", "demo", "--yes").returncode == 0
    done = demo("plans", "demo")
    assert (done.returncode, done.stdout.strip()) == (0, "no interrupted operations")
    assert (
        one_line(demo("resume", "abc", "demo", "--yes"))
        == "no interrupted plan 'abc' (no interrupted operations)"
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("moment", "where"),
    [
        pytest.param(lambda marks: marks[0] == "begun", "during step 1 of 2", marks=pytest.mark.slow),
        pytest.param(lambda marks: marks[0] == "done", "step", marks=pytest.mark.slow),
        (lambda marks: marks[1] == "begun", "during step 2 of 2"),
    ],
    ids=["in the middle of stopping", "between", "in the middle of starting"],
)
def test_killed_restart_is_resumed(demo: Cli, moment: Callable[[list[str]], bool], where: str) -> None:
    kill_when(demo, moment, "restart", "n2", "demo", "--yes")
    left = only(demo)
    assert left["title"] == "restart n2"
    assert where in str(left["why"])
    done = demo("resume", str(left["id"]), "demo", "--yes")
    assert done.returncode == 0, done.stderr
    assert demo("status", "demo").returncode == 0
    assert demo("plans", "demo").returncode == 0
    lines = [json.loads(line) for line in demo.audit.read_text().splitlines()]
    assert any(line.get("origin") == left["id"] for line in lines)


@pytest.mark.slow
def test_plan_killed_after_its_last_step_is_not_listed_as_interrupted(demo: Cli) -> None:
    assert demo.process("restart", "n1", "demo", "--yes").returncode == 0
    plans = demo.root / "state" / "etcdtui" / "plans"
    (kept,) = (plans / "finished").glob("*.json")
    entry = json.loads(kept.read_text())
    # Recreate the state between the end of the last step and the end of the plan.
    (plans / kept.name).write_text(json.dumps({**entry, "outcome": None, "message": ""}))
    kept.unlink()
    done = demo("plans", "demo")
    assert (done.returncode, done.stdout.strip()) == (0, "no interrupted operations")
    assert kept.exists()


@pytest.mark.slow
def test_killed_stop_plan_can_be_undone(demo: Cli) -> None:
    kill_when(demo, lambda marks: marks[0] == "done" or marks[0] == "begun", "stop", "n3", "demo", "--yes")
    left = only(demo)
    shown = demo("undo", str(left["id"]), "demo", "--dry-run")
    assert "start n3" in shown.stdout
    demo.config("default: demo\n")
    for line in ((), ("--local",), (str(left["id"]), "--timeout=5s", "demo")):
        assert "start n3" in demo("undo", "--dry-run", *line).stdout
    done = demo("undo", "demo", "--yes")
    assert done.returncode == 0, done.stderr
    assert demo("status", "demo").returncode == 0
    assert demo("plans", "demo").returncode == 0
    assert one_line(demo("undo", "demo", "--yes")) == "no interrupted operations"


@pytest.mark.slow
def test_saved_plan_runs_and_a_tampered_file_is_refused(demo: Cli, tmp_path: Path) -> None:
    file = tmp_path / "plan.json"
    assert demo("restart", "n1", "demo", "--save", str(file)).returncode == 0
    assert file.stat().st_mode & 0o777 == 0o600
    again = one_line(demo("restart", "n1", "demo", "--save", str(file)))
    assert "cannot save the plan: File exists (choose another name" in again
    unnamed = demo("run", str(file), "--yes")
    assert unnamed.returncode == 2 and one_line(unnamed).endswith(f"(run `etcdtui run {file} demo`)")
    done = demo("run", str(file), "demo", "--yes")
    assert done.returncode == 0, done.stderr

    def changed(**fields: object) -> str:
        saved = json.loads(file.read_text())
        saved["plan"] |= fields
        (tmp_path / "changed.json").write_text(json.dumps(saved))
        return one_line(demo("run", str(tmp_path / "changed.json"), "demo", "--yes"))

    steps = json.loads(file.read_text())["plan"]["steps"]
    assert "cluster ID mismatch" in changed(cluster_id=7)
    # The plan is rebuilt from the action and its options, and the file's steps must match it.
    harmless = {"verb": "store.compact", "args": {"revision": 1, "physical": False}, "guards": []}
    assert "the steps have changed since the plan was saved: stop n1, start n1" in changed(
        steps=[steps[0] | harmless, steps[1]]
    )
    assert "damaged: the arguments of store.compact" in changed(steps=[steps[0] | {"verb": "store.compact"}])
    assert "the steps have changed since the plan was saved: kill -9 n1" in changed(action="kill-node")
    file.chmod(0o620)
    assert "others may write it" in one_line(demo("run", str(file), "demo", "--yes"))
    if os.geteuid() == 0:
        os.chown(file, 65534, -1)
        assert "it belongs to another user" in one_line(demo("run", str(file), "demo", "--yes"))
    (tmp_path / "bad.json").write_text('{"format": 2, "plan": {}}')
    assert "damaged" in one_line(demo("run", str(tmp_path / "bad.json"), "demo", "--yes"))
