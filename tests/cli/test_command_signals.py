"""Signals, deadlines and closed streams on a real cluster. Started work is either finished or reported."""

import json
import os
import re
import signal
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

from etcdtui.cli import command_signals
from etcdtui.etcd.rpc.endpoint import Endpoint
from tests.cli.command import Cli, one_line
from tests.cli.processes import ended, started
from tests.support.etcd import etcdctl, running
from tests.support.waiting import wait_until


def until(process: subprocess.Popen[str], word: str) -> None:
    """Read stdout until a line contains `word`."""
    assert process.stdout is not None
    assert any(word in line for line in process.stdout), word


def down(cli: Cli) -> list[str]:
    return [row["name"] for row in cli.rows() if row["state"] == "down"]


@pytest.mark.timeout(150)
@pytest.mark.slow
def test_first_signal_finishes_the_node_and_second_signal_prints_how_to_resume(demo: Cli) -> None:
    """Also checks that another console is shown the lock holder in the meantime."""
    with started(demo, "rolling-restart", "demo", "--yes") as process:
        until(process, "[1/7] run")
        refused = demo("restart", "n2", "demo", "--yes")
        assert refused.returncode == 3
        assert re.search(r"has locked the cluster: restart n\d, n\d, n\d, one at a time", refused.stderr)
        process.send_signal(signal.SIGTERM)
        code, _, err = ended(process)
    assert code == 143, err
    # On a busy machine, the plan may already have reached the next node.
    assert re.search(r"terminated: stopping after step \d of 7", err)
    assert re.search(r"cancelled before step \d of 7", err)
    assert down(demo) == []

    with started(demo, "restart", "n2", "demo", "-y") as process:
        until(process, "[1/2] run")
        # SIGTSTP must be ignored, because Ctrl+Z would leave n2 stopped.
        status = Path(f"/proc/{process.pid}/status").read_text()
        ignored = int(status.split("SigIgn:")[1].split()[0], 16)
        assert ignored >> (signal.SIGTSTP - 1) & 1
        process.send_signal(signal.SIGTERM)
        assert process.stderr is not None and "after step 2 of 2" in process.stderr.readline()
        process.send_signal(signal.SIGINT)
        code, _, err = ended(process)
    assert code == 130, err
    left = next(line for line in err.splitlines() if "`etcdtui resume " in line)
    assert "interrupted in step" in left
    assert demo("resume", *left.split("`etcdtui resume ")[1].split("`")[0].split(), "-y").returncode == 0
    assert down(demo) == []

    with started(demo, "restart", "n2", "demo", "-y") as process:
        until(process, "[1/2] guard")
        assert process.stdout is not None
        process.stdout.close()
        assert process.wait(100) in (0, 1, 141)
    assert down(demo) == []


@pytest.mark.slow
def test_lock_holder_is_reported_instead_of_the_node_it_has_stopped(demo: Cli) -> None:
    """While another console restarts n2, both "start n2" and "already stopped" would mislead."""
    assert demo("stop", "n2", "demo", "--yes").returncode == 0
    elsewhere = {"host": "bastion", "place": "bastion", "pid": 1, "started": "1"}
    holder = {"who": "ops@bastion", "process": elsewhere, "plan": "p", "title": "restart n2", "since": 1}
    others = [n for n in json.loads((demo.demo / "cluster.json").read_text())["nodes"] if n["name"] != "n2"]
    urls = [node["client_url"] for node in others]
    etcdctl(urls, "put", "/etcdtui/lock", json.dumps(holder))
    for verb in ("restart", "stop"):
        done = demo(verb, "n2", "demo", "--yes")
        assert done.returncode == 3, done.stderr
        assert "ops@bastion has locked the cluster: restart n2" in one_line(done)
    etcdctl(urls, "del", "/etcdtui/lock")
    assert "is not running" in demo("restart", "n2", "demo", "--yes").stderr
    assert demo("start", "n2", "demo", "--yes").returncode == 0


@pytest.mark.slow
def test_deadline_applies_to_the_whole_command(demo: Cli) -> None:
    done = demo.process("restart", "n1", "demo", "--yes", "--deadline", "10ms", "-o", "json")
    assert done.returncode == 124
    assert json.loads(done.stdout)["outcome"] == "cancelled"
    assert down(demo) == []


@pytest.mark.slow
def test_every_outcome_prints_one_json_object_with_string_ids(demo: Cli) -> None:
    def object_of(code: int, *args: str) -> dict[str, Any]:
        done = demo(*args, "-w", "json")
        assert done.returncode == code, done.stderr
        parsed: dict[str, Any] = json.loads(done.stdout)
        return parsed

    member = demo.rows()[0]["id"]
    for args in (
        ("start", "n1", "demo", "-y"),
        ("start-all", "demo", "-y"),
        ("scale", "3", "demo", "-y"),
        ("defrag", "demo", "-y"),
        ("disarm-alarm", "demo", "-y"),
        ("free-space", "demo", "-y"),
    ):
        parsed = object_of(0, *args)
        assert (parsed["outcome"], parsed["cluster"], parsed["plan"]) == ("unchanged", "demo", None)
    dry = object_of(0, "restart", "n1", "demo", "--dry-run")
    assert (dry["outcome"], dry["refused"], dry["plan"]["member_ids"]) == ("planned", False, [member])
    assert dry["plan"]["steps"][0]["verify"]["args"]["member"] == member
    file = str(demo.root / "plan.json")
    saved = object_of(0, "restart", "n1", "demo", "--save", file)
    assert (saved["outcome"], saved["file"]) == ("saved", file)
    done = object_of(0, "run", file, "demo", "-y")
    assert done["outcome"] == "done" and done["plan"]["steps"] == saved["plan"]["steps"]
    assert object_of(2, "restart", "n9", "demo", "-y")["outcome"] == "invalid"
    assert object_of(2, "restart")["action"] == "restart"
    assert json.loads(demo("restart", "-w=json").stdout)["outcome"] == "invalid"
    assert {*saved} - {"file"} == {*dry} - {"verdicts", "refused"} == {*done} == {*parsed}


def test_write_with_a_lost_response_exits_with_4(
    tmp_path: Path, cli: Cli, monkeypatch: pytest.MonkeyPatch
) -> None:
    with running(tmp_path, 3) as cluster:
        for value in range(5):
            cluster.etcdctl("put", "a", str(value))
        compact = Endpoint.compact

        def cut(self: Endpoint, revision: int, timeout: float, *, physical: bool = False) -> None:
            for proc in cluster.procs:
                if proc.client_url != self.target.url:
                    proc.freeze()
            compact(self, revision, timeout, physical=physical)

        monkeypatch.setattr(Endpoint, "compact", cut)
        try:
            done = cli("compact", "--keep", "1", "--endpoints", ",".join(cluster.urls), "-y", "-w=json")
        finally:
            for proc in cluster.procs:
                proc.thaw()
    assert (done.returncode, json.loads(done.stdout)["outcome"]) == (4, "unknown")


@pytest.mark.slow
@pytest.mark.parametrize("closed", ["<&-", ">&-", "2>&-", "<&- >&- 2>&-"])
def test_closed_standard_streams_do_not_cause_a_crash(cli: Cli, closed: str) -> None:
    done = subprocess.run(
        [
            "sh",
            "-c",
            f'exec "$0" -m etcdtui status --endpoints 127.0.0.1:1 {closed}',
            sys.executable,
        ],
        capture_output=True,
        text=True,
        env=cli.environ(),
        timeout=60,
        check=False,
    )
    assert done.returncode == 5, done.stderr
    assert "internal error" not in done.stderr


def _has_recorded_outage(demo: Cli) -> bool:
    return any(event["kind"] == "down" for event in demo.json("report", "demo", "-o", "json")["events"])


@pytest.mark.slow
def test_record_runs_until_sigterm_and_its_history_feeds_report(demo: Cli) -> None:
    with started(demo, "record", "demo") as process:
        until(process, "recording demo in ")
        wait_until(lambda: "Watched from " in demo("report", "demo").stdout, "the first poll is recorded", 60)
        # Not `etcdtui stop`, because a planned stop is not recorded as an outage.
        os.kill(next(row["pid"] for row in demo.rows() if row["name"] == "n2"), signal.SIGKILL)
        # Wait, because on a busy machine a short outage can fall between two polls.
        wait_until(lambda: _has_recorded_outage(demo), "the outage is recorded", 60)
        assert demo("start", "n2", "demo", "-y").returncode == 0
        process.send_signal(signal.SIGTERM)
        code, out, err = ended(process)
    assert (code, err) == (0, ""), err
    assert out.startswith("recorded: ")
    assert (demo.root / "state/etcdtui/history/demo.sqlite").stat().st_size > 0
    (row,) = (line for line in demo("report", "demo").stdout.splitlines() if "member n2 was out" in line)
    assert " | etcd on n2 was not running" in row and row.endswith(" | start n2 |")
    document = demo.json("report", "demo", "--since", "1h", "-o", "json")
    assert any(finding["message"].startswith("n2 is down: ") for finding in document["findings"])
    assert any(e["severity"] == "critical" and e["text"].startswith("n2 down: ") for e in document["events"])
    (demo.root / "state/etcdtui/history/demo.sqlite").write_text("damaged" * 1000)
    with started(demo, "record", "demo") as process:
        until(process, "no history is kept: ")
        process.send_signal(signal.SIGTERM)
        code, _, err = ended(process)
    assert code == 2 and "file is not a database" in err


def test_signal_is_deferred_inside_held_back() -> None:
    """Regression test: an exception while protobuf was building etcd's message types crashed the process."""
    built = False
    handled = command_signals.handling(command_signals.stop_at_once)
    with handled, pytest.raises(command_signals.Stopped, match="deadline reached"):
        with command_signals.deferred_signals():
            signal.raise_signal(command_signals.DEADLINE)
            built = True
        pytest.fail("it is handled at the end")
    assert built


SIGNAL_DURING_COMMAND = """
import signal, sys, threading
from etcdtui.cli import main
from etcdtui.cli.commands import offline

class Hook:
    def {method}(self, *args):
        signal.raise_signal(signal.{name})

def command(args):
    {statement}
    threading.Event().wait(30)

offline.themes = command
sys.exit(main(["themes"]))
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("method", "statement"), [("__del__", "Hook()"), ("__set_name__", "class Owner: hook = Hook()")]
)
@pytest.mark.parametrize(
    ("name", "code", "text"), [("SIGALRM", 124, "deadline reached"), ("SIGTERM", 143, "terminated")]
)
def test_signal_stops_the_command_where_python_drops_or_wraps_exceptions(
    tmp_path, method, statement, name, code, text
):
    """Every import runs such code."""
    script = SIGNAL_DURING_COMMAND.format(method=method, statement=statement, name=name)
    done = subprocess.run(
        [sys.executable, "-c", script],
        capture_output=True,
        text=True,
        env=Cli(tmp_path).environ(),
        check=False,
    )
    assert (done.returncode, done.stderr) == (code, f"etcdtui: {text}\n")
