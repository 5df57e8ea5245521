"""Plays the drills and the demo in the real console, in tmux at 80x24. etcdctl judges the result."""

import base64
import json
import os
import re
import signal
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import psutil
import pytest

from etcdtui.cli.parsing import parser
from etcdtui.polling import wait_until
from etcdtui.providers.local.demo import attach_demo
from etcdtui.runtime.demo.drills import ALL_KEYS, DRILLS
from etcdtui.runtime.demo.samples import SAMPLES
from tests.cli.command import Cli, one_line
from tests.support.timeouts import scaled_timeout
from tests.support.tmux import Console
from tests.support.tools import etcd

Open = Callable[..., Console]
MAIN_SCREEN = r"q quit\s*\Z"


@pytest.fixture
def console(cli: Cli, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Open]:
    """Opens `etcdtui demo` with the tests' etcd version as the only one."""
    opened: list[Console] = []
    temporary = cli.root / "tmp"
    temporary.mkdir()
    cli.env |= {"PATH": f"{etcd().parent}:{os.environ['PATH']}", "XDG_CACHE_HOME": str(cli.root / "cache")}

    def open_console(*args: str) -> Console:
        environ = cli.environ(TMPDIR=str(temporary), LANG="C.UTF-8")
        opened.append(Console(tmp_path_factory.mktemp("tmux"), "demo", ["demo", *args], environ))
        opened[-1].resize(80, 24)
        return opened[-1]

    yield open_console
    for one in opened:
        if not one.ended:
            one.process.kill()
        one.close()
    for file in cli.root.rglob("cluster.json"):
        attach_demo(file.parent).shutdown(everything=True)


def drill_directory(cli: Cli) -> Path:
    (directory,) = cli.root.glob("tmp/etcdtui-drill-*/drill")
    return directory


def etcdctl(urls: str, *args: str) -> subprocess.CompletedProcess[str]:
    timeout = f"--command-timeout={scaled_timeout(20):.0f}s"
    argv = [str(etcd(tool="etcdctl")), f"--endpoints={urls}", timeout, *args]
    return subprocess.run(argv, capture_output=True, text=True, check=False)


def keys_at(url: str) -> dict[bytes, bytes]:
    page = json.loads(etcdctl(url, "get", "--prefix", "/demo/", "-w", "json").stdout)
    return {base64.b64decode(kv["key"]): base64.b64decode(kv.get("value", "")) for kv in page.get("kvs", ())}


def insist(screen: Console, keys: tuple[str, ...], is_done: Callable[[], object]) -> None:
    """A review discards keys that arrive too early for anyone to have read it, so repeat them."""
    for _ in range(20):
        time.sleep(0.5)
        screen.press(*keys)
        if wait_until(is_done, scaled_timeout(3), 0.1):
            return
    raise AssertionError(f"{keys} had no effect:\n{screen.picture}")


def start(screen: Console, step: str) -> None:
    """Do what a step of the hint says, such as ``press R on n2`` or ``:scale 3``."""
    if typed := re.fullmatch(r"`:(.*)`", step):
        screen.press(":")
        screen.wait_for("Enter: run")
        screen.press(typed[1], "Enter")
        return
    _, key, *on = step.split()
    if on:
        screen.press("g", *"j" * (int(on[1][1:]) - 1))
        screen.wait_for(f"node {on[1]} ")
    screen.press(key)


def run_plan(screen: Console) -> int:
    """Answer each panel with the keys that its last line offers, and return to the main screen.

    Returns the number of keys that start the plan. Keys that were repeated for being too early count once.
    """
    keys = 0
    review = "y: run|type the cluster name"
    screen.wait_for(f"Enter: review|a: mark all|{review}")
    if "a: mark all" in screen.picture:
        screen.wait_for(r"Deleted keys .* 25 deleted\s*\n")
        screen.press("a", "Enter")
        keys += 2
    elif "Enter: review" in screen.picture:
        screen.press("Enter")
        keys += 1

    screen.wait_for(review)
    if name := re.search(r"type the cluster name \((\w+)\)", screen.picture):
        insist(screen, ("C-u", name[1]), lambda: re.search(rf"\):\s+{name[1]}\s", screen.picture))
        insist(screen, ("Enter",), lambda: "type the cluster name" not in screen.picture)
        keys += len(name[1]) + 1
    else:
        insist(screen, ("y",), lambda: "y: run" not in screen.picture)
        keys += 1

    screen.wait_for(r"\bDone\b", 120)
    insist(
        screen, ("Escape",), lambda: "Done" not in screen.picture and re.search(MAIN_SCREEN, screen.picture)
    )
    return keys


def run_first_fix(screen: Console) -> int:
    """Run whatever the health check offers first, and return the number of keys. It covers the hint."""
    screen.press("c")
    screen.wait_for(r"(?s)last run.*f: fix", 60)
    assert "Hint" not in screen.picture

    screen.press("f")
    return len(("c", "f", "Escape")) + run_plan(screen)


def hint(screen: Console) -> list[str]:
    screen.wait_for(r"(?s)Not repaired: (?!checking).*Hint: .*\[1\]", 120)
    steps = re.search(r"Hint: (.*?)──", screen.picture, re.S)
    assert steps
    return " ".join(steps[1].split()).split(", then ")


def leave(screen: Console, cli: Cli) -> int:
    """Quit, and check that nothing is left of the drill."""
    nodes = [psutil.Process(node.pid) for node in attach_demo(drill_directory(cli)).nodes() if node.pid]
    screen.quit()
    assert not list(cli.root.glob("tmp/etcdtui-drill-*"))
    assert not (cli.root / "state").exists() and not (cli.root / "data").exists()
    assert not [node for node in nodes if node.is_running() and node.status() != psutil.STATUS_ZOMBIE]
    return screen.exit_code()


PROBLEMS = {
    "full-database": "the alarm NOSPACE is active",
    "lost-disk": "2 of 3 voters healthy",
    "lost-quorum": "no quorum",
    "deleted-prefix": "25 keys are missing",
    "restore": "26 values are wrong",
}


KEYS_WITHOUT_HINT = {"full-database": [4], "lost-disk": [4], "lost-quorum": [4, 5]}
"""The drills whose cluster fails, with the number of keys for each fix."""


@pytest.mark.slow
@pytest.mark.timeout(300)
@pytest.mark.parametrize("name", KEYS_WITHOUT_HINT)
def test_drill_is_repaired_by_the_health_check_alone(name: str, cli: Cli, console: Open) -> None:
    screen = console("--drill", name)
    screen.wait_for(f"Not repaired: {PROBLEMS[name]}", 120)
    keys = [run_first_fix(screen) for _ in KEYS_WITHOUT_HINT[name]]

    check_repair(name, cli, screen)
    assert keys == KEYS_WITHOUT_HINT[name]


@pytest.mark.timeout(300)
@pytest.mark.parametrize(
    "name",
    [
        pytest.param(name, marks=pytest.mark.long if name in KEYS_WITHOUT_HINT else pytest.mark.slow)
        for name in DRILLS
    ],
)
def test_drill_is_repaired_by_following_the_screen(name: str, cli: Cli, console: Open) -> None:
    screen = console("--drill", name)
    screen.wait_for(f"Not repaired: {PROBLEMS[name]}", 120)
    for step in hint(screen):
        assert "Not repaired" in screen.picture
        start(screen, step)
        run_plan(screen)
    check_repair(name, cli, screen)


def check_repair(name: str, cli: Cli, screen: Console) -> None:
    screen.wait_for("✔ Repaired", 60)
    urls = attach_demo(drill_directory(cli)).seeds()
    members = json.loads(etcdctl(",".join(urls), "member", "list", "-w", "json").stdout)["members"]
    assert len(members) == 3 and not any(member.get("isLearner") for member in members)
    expected = SAMPLES if name == "restore" else ALL_KEYS
    for (url,) in (member["clientURLs"] for member in members):
        assert keys_at(url).items() >= expected.items()
        assert etcdctl(url, "put", "written", "x" * 100_000).returncode == 0
        assert etcdctl(url, "alarm", "list").stdout == ""
    assert leave(screen, cli) == 0


@pytest.mark.slow
@pytest.mark.timeout(300)
def test_lost_disks_get_the_same_advice_everywhere(cli: Cli, console: Open) -> None:
    screen = console("--drill", "lost-quorum")
    screen.wait_for("No quorum .* n2, n3 are without data", 120)
    screen.wait_for(r"\n :recover-quorum  c health")
    assert not re.search("stop|restart", screen.picture.splitlines()[-1])
    # The demo selects the leader, and n1 may still have named a lost one in the first poll.
    screen.press("g")
    screen.press("Down")
    screen.wait_for("▸ n2 has no usable data.*recover the quorum")
    assert "start" not in screen.picture.splitlines()[-1]
    other = Cli(cli.root / "other", cli.env)
    found = other("diagnose", "--local", "--dir", str(drill_directory(cli)), "--watch=0.6s", "-o", "json")
    assert json.loads(found.stdout)[0]["remedy"] == "recover-quorum"
    start(screen, "`:recover-quorum`")
    run_plan(screen)
    screen.wait_for("S: scale")
    assert leave(screen, cli) == 1


@pytest.mark.slow
@pytest.mark.timeout(300)
def test_repair_that_loses_keys_is_not_confirmed(cli: Cli, console: Open) -> None:
    screen = console("--drill", "deleted-prefix")
    hint(screen)
    start(screen, "`:restore`")
    run_plan(screen)
    screen.wait_for("Not repaired: 5 keys are missing")
    assert keys_at(attach_demo(drill_directory(cli)).seeds()[0]) == SAMPLES
    assert leave(screen, cli) == 1
    assert "not repaired" in screen.wide_picture()


@pytest.mark.long
@pytest.mark.timeout(300)
def test_disarming_the_alarm_does_not_repair_a_full_database(cli: Cli, console: Open) -> None:
    screen = console("--drill", "full-database")
    screen.wait_for("Not repaired: the alarm NOSPACE", 120)
    url = attach_demo(drill_directory(cli)).seeds()[0]
    assert "NOSPACE" in etcdctl(url, "alarm", "disarm").stdout
    # Only the console's test write can raise the alarm again.
    assert wait_until(lambda: etcdctl(url, "alarm", "list").stdout, scaled_timeout(30), 0.5), screen.picture
    assert leave(screen, cli) == 1


@pytest.mark.long
@pytest.mark.timeout(300)
@pytest.mark.parametrize("moment", ["Preparing the drill", "Not repaired"])
def test_drill_is_removed_after_a_hang_up(moment: str, cli: Cli, console: Open) -> None:
    screen = console("--drill", "lost-disk")
    screen.wait_for(moment, 120)
    assert wait_until(lambda: list(cli.root.rglob("n3.run.json")), scaled_timeout(60), 0.05)
    directory = drill_directory(cli)
    screen.process.send_signal(signal.SIGHUP)
    assert screen.exit_code() == 129 and not directory.parent.exists()
    assert not [p for p in psutil.process_iter(["cmdline"]) if str(directory) in str(p.info["cmdline"])]


@pytest.mark.slow
@pytest.mark.timeout(300)
def test_sample_data_keeps_existing_keys_and_its_lock_is_real(demo: Cli, console: Open) -> None:
    url = demo.rows()[0]["endpoint"]
    assert etcdctl(url, "put", "/demo/config/log-level", "mine").returncode == 0
    screen = console("--sample-data")
    assert wait_until(lambda: b"/demo/workers/worker-3" in keys_at(url), scaled_timeout(60), 0.5)
    assert keys_at(url).items() >= {**SAMPLES, b"/demo/config/log-level": b"mine"}.items()
    assert len(demo.json("snapshot", "list", "demo", "-o", "json")) == 1
    argv = [str(etcd(tool="etcdctl")), f"--endpoints={url}", "lock", "/demo/locks/billing", "echo", "got it"]
    with subprocess.Popen(argv, stdout=subprocess.PIPE, text=True) as waiter:
        try:
            assert wait_until(
                lambda: sum(b"/locks/" in key for key in keys_at(url)) == 2, scaled_timeout(30), 0.2
            )
            screen.wait_for("c health  x stop  S scale")
            assert waiter.poll() is None
            screen.quit()
            assert "got it" in waiter.communicate(timeout=scaled_timeout(60))[0]
        finally:
            waiter.kill()
    assert not [key for key in keys_at(url) if key.startswith(b"/demo/workers/")]


@pytest.mark.parametrize("flag", ["--dir=lab", "--nodes=5", "--keep-running", "--stop", "--read-only"])
def test_drill_refuses_flags_for_another_cluster(flag: str, cli: Cli) -> None:
    done = cli("demo", "--drill", "restore", flag)
    assert done.returncode == 2 and f"cannot be combined with {flag.partition('=')[0]}" in one_line(done)


def test_every_drill_is_a_choice_of_the_flag() -> None:
    assert tuple(DRILLS) == parser.DRILLS
