"""The real cluster of one trial: its nodes, its consoles, and its true state as etcdctl reports it."""

import contextlib
import json
import os
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from random import Random
from typing import Any

from etcdtui.errors import ProviderError
from etcdtui.model.cluster import Node, RunState
from etcdtui.providers.base import Provider
from etcdtui.providers.local.demo import open_demo
from tests.cli.command import Cli
from tests.providers.local.support import QUICK
from tests.support.etcd import etcdctl, free_ports
from tests.support.tools import etcd
from tests.support.varied_writer import VariedWriter
from tests.support.waiting import wait_until
from tests.support.writer import PREFIX, Writer

NAME = "demo"
CLOCK = """\
import sys, time
right = time.time
def off():
    # gRPC's deadlines are compared with the right time, outside of Python.
    return right() + (0 if sys._getframe(1).f_globals["__name__"].startswith("grpc") else {off})
time.time = off
"""
"""Template for a sitecustomize module that skews the clock of a Python process."""
CONSOLE_TIMEOUT = 280.0
"""A console that has not exited after this many seconds is considered hung."""


@dataclass
class Stage:
    """A demo cluster in its own directory, with the newest etcd available for upgrades."""

    cli: Cli
    provider: Provider
    version: str
    size: int
    profile: str = NAME
    notes: dict[str, Any] = field(default_factory=dict)
    """Values that an operation's preparation saves for later."""
    clocks: Random | None = None
    """Random source for each console's clock skew, up to a day. None disables the skew."""
    boot_time = 2.5
    """Seconds in which rebooted members usually serve again."""

    def reconnect(self) -> None:
        """Connect with the current profile. Only the profile of hosts can change."""

    # -- querying etcd ---------------------------------------------------------------------

    def etcdctl(self, *args: str, urls: list[str] | None = None) -> str:
        """Run the real etcdctl and return its stdout. Raises CalledProcessError."""
        return etcdctl(urls or self.urls(), *args)

    def urls(self) -> list[str]:
        """Return the client URLs of the running nodes."""
        return [node.client_urls[0] for node in self.provider.nodes() if node.pid]

    def listening(self) -> list[str]:
        """Return the client URLs at which an etcd may respond, even one that the provider has not seen."""
        return self.urls()

    def members(self) -> list[dict[str, Any]]:
        """Return the member list from the first member that responds."""
        last: Exception | None = None
        for url in self.urls():
            try:
                parsed: list[dict[str, Any]] = json.loads(
                    self.etcdctl("member", "list", "-w", "json", urls=[url])
                )["members"]
            except subprocess.SubprocessError as error:
                last = error
            else:
                return parsed
        raise AssertionError(f"no member answers: {last}")

    def statuses(self) -> list[dict[str, Any]]:
        """Return ``endpoint status`` for every running node."""
        parsed: list[dict[str, Any]] = json.loads(self.etcdctl("endpoint", "status", "-w", "json"))
        return parsed

    def leader(self) -> str:
        """Return the leader's node name, waiting for any election to finish."""
        results: list[tuple[int, str]] = []

        def preflight() -> bool:
            with contextlib.suppress(subprocess.SubprocessError):
                for item in self.statuses():
                    if item["Status"]["leader"] == item["Status"]["header"]["member_id"]:
                        results.append((item["Status"]["raftTerm"], self.node_at(item["Endpoint"])))
            return bool(results)

        wait_until(preflight, "a leader")
        return max(results)[1]

    def follower(self) -> str:
        """Return the name of the last running node that is not the leader."""
        leader = self.leader()
        return next(n.name for n in reversed(self.provider.nodes()) if n.name != leader and n.pid)

    def node(self, name: str) -> Node:
        """Return the current state of a node."""
        return next(n for n in self.provider.nodes() if n.name == name)

    def node_at(self, url: str) -> str:
        """Return the name of the node that has this client URL."""
        return next(n.name for n in self.provider.nodes() if n.client_urls[0] == url)

    def save(self, file: Path) -> None:
        """Save a snapshot with etcdctl."""
        self.etcdctl("snapshot", "save", str(file), urls=self.urls()[:1])

    def another_peer_url(self, node: str) -> str:
        """Return an unused peer URL for the node."""
        del node
        return f"http://127.0.0.1:{free_ports(1)[0]}"

    def unsound(self, allowed: set[int], *, one_node: bool = False, dead: str = "") -> str:
        """Describe the first problem with the cluster's membership, or return an empty string.

        Args:
            allowed: the acceptable member counts.
            one_node: consider only running nodes.
            dead: name of a node that is allowed to be down.
        """
        members = self.members()
        nodes = [n for n in self.provider.nodes() if n.pid or not (one_node or n.name == dead)]
        names = {m.get("name", "") for m in members}
        stray = [f"{m['ID']:x}" for m in members if not m.get("name")]
        learners = [m["name"] for m in members if m.get("isLearner") and m.get("name")]
        still = [n.name for n in nodes if not n.pid]
        unowned = [n.name for n in nodes if n.member_name not in names]
        for what, which in (
            ("unstarted members", stray), ("learners", learners), ("nodes that do not run", still),
            ("nodes without a member", unowned),
        ):  # fmt: skip
            if which:
                return f"{what}: {', '.join(which)}"
        if len(members) not in allowed:
            return f"{len(members)} members, expected {' or '.join(map(str, sorted(allowed)))}"
        return ""

    # -- faults ----------------------------------------------------------------------------

    def signal(self, node: str, number: int) -> bool:
        """Send a signal to a node's etcd, and return whether the process existed."""
        # A delayed SIGCONT may run after the trial has finished and its directory is gone.
        with contextlib.suppress(ProcessLookupError, ProviderError):
            pid = next((n.pid for n in self.provider.nodes() if n.name == node), None)
            if pid is not None:
                os.kill(pid, number)
                return True
        return False

    def kill_for_good(self, node: str) -> None:
        """Kill a node's etcd so that it does not restart automatically."""
        self.signal(node, signal.SIGKILL)
        wait_until(lambda: not self.node(node).pid, "killed")

    def halt(self, node: str) -> None:
        """Kill a node's etcd, and keep its data."""
        self.kill_for_good(node)

    def reboot(self, nodes: list[str]) -> None:
        """Kill etcd on these nodes, and start it on whatever data it has, like an enabled service."""
        for node in nodes:
            self.halt(node)
        for node in nodes:
            with contextlib.suppress(ProviderError):
                self.provider.lifecycle.plan_start(node).run()

    def stays_down(self) -> bool:
        """Return whether it is pointless to wait for a quorum."""
        return False

    def sync_owner(self) -> bool:
        """Let the cluster's owner apply its source again. Return False if it has none."""
        return False

    def lose_data(self, node: str) -> None:
        """Delete a node's data to simulate a disk failure."""
        shutil.rmtree(Path(self.node(node).data_dir) / "member")

    def keep_data(self) -> None:
        """Copy the data of all nodes to simulate a disk snapshot."""
        for node in self.provider.nodes():
            with frozen(node.pid):
                # Skip the preallocated WAL segment (*.tmp), which contains no data.
                shutil.copytree(node.data_dir, self._kept(node.name), ignore=shutil.ignore_patterns("*.tmp"))

    def set_data_back(self, node: str) -> None:
        """Kill a node and roll it back to the saved copy. Does nothing if it has no copy or no data."""
        if self._kept(node).exists() and (Path(self.node(node).data_dir) / "member").exists():
            self.kill_for_good(node)
            # A plan that removes the node or archives its data may move the directory at the same time.
            with contextlib.suppress(shutil.Error, FileNotFoundError):
                self.lose_data(node)
                shutil.copytree(self._kept(node), self.node(node).data_dir, dirs_exist_ok=True)

    def _kept(self, node: str) -> Path:
        return self.cli.root / "kept" / node

    def power(self, node: str, on: bool) -> bool:
        """Power a node's machine off or on. Return whether the node has its own machine."""
        del node, on
        return False

    # -- consoles --------------------------------------------------------------------------

    def console(self, *args: str) -> subprocess.Popen[str]:
        """Start an etcdtui command in a separate process."""
        return subprocess.Popen(
            [sys.executable, "-m", "etcdtui", *args],
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            stdin=subprocess.DEVNULL,
            text=True,
            env=self.cli.environ() | self._clock(),
        )

    def _clock(self) -> dict[str, str]:
        """Return environment variables that skew `time.time` in a console."""
        if self.clocks is None:
            return {}
        folder = self.cli.root / "clock"
        folder.mkdir(exist_ok=True)
        off = self.clocks.randint(-86400, 86400)
        (folder / "sitecustomize.py").write_text(CLOCK.format(off=off))
        return {"PYTHONPATH": str(folder)}

    def run(self, *args: str) -> tuple[int, str]:
        """Run a command without faults, and return its exit code and stderr."""
        process = self.console(*args)
        try:
            _, output = process.communicate(timeout=CONSOLE_TIMEOUT)
        except subprocess.TimeoutExpired:
            process.kill()
            process.communicate()
            return -1, "it hangs"
        return process.returncode, output.strip()

    def audit_lines(self) -> list[dict[str, Any]]:
        """Return every complete line of the audit log."""
        try:
            raw = self.cli.audit.read_bytes()
        except FileNotFoundError:
            return []
        return [json.loads(line) for line in raw.splitlines(keepends=True) if line.endswith(b"\n")]

    def last_words(self) -> list[str]:
        """Return the state of each node, plus the last log lines of nodes that are not running."""
        items = []
        for node in self.provider.nodes():
            items.append(f"{node.name} {node.run_state} {node.detail}")
            if node.run_state is not RunState.RUNNING and self.provider.inspector.logs is not None:
                with contextlib.suppress(ProviderError):
                    items += self.provider.inspector.logs.log_tail(node.name, 6)
        return items

    def await_line(self, process: subprocess.Popen[str], phase: str, step: int, skip: int = 0) -> bool:
        """Wait for an audit log line (steps start at 1). Return False if the console exits first."""
        deadline, size = time.monotonic() + CONSOLE_TIMEOUT, -1
        while time.monotonic() < deadline:
            ended, before = process.poll() is not None, size
            size = self.cli.audit.stat().st_size if self.cli.audit.exists() else 0
            if size != before and any(
                x["phase"] == phase and x["step"] == step for x in self.audit_lines()[skip:]
            ):
                return True
            if ended:
                return False
            time.sleep(0.002)
        raise TimeoutError(f"no {phase} of step {step} within {CONSOLE_TIMEOUT:g} s")


@contextlib.contextmanager
def staged(root: Path, size: int, version: str, options: tuple[str, ...] = ()) -> Iterator[Stage]:
    """Run a healthy cluster with this size and etcd version, and shut it down afterwards."""
    cli = Cli(root, {"PATH": f"{etcd().parent}:{os.environ['PATH']}"})
    provider = open_demo(cli.demo, nodes=size, binary=etcd(version), options=(*QUICK, *options))
    try:
        stage = Stage(cli, provider, version, size)
        wait_until(lambda: _well(stage), "all members healthy", 40)
        yield stage
    finally:
        for node in provider.nodes():
            stage_signal(node.pid, signal.SIGCONT)
        provider.shutdown(everything=True)


@contextlib.contextmanager
def frozen(pid: int | None) -> Iterator[None]:
    """Suspend a process for the duration of the context."""
    stage_signal(pid, signal.SIGSTOP)
    try:
        yield
    finally:
        stage_signal(pid, signal.SIGCONT)


def stage_signal(pid: int | None, number: int) -> None:
    """Send a signal to a process that may already have exited."""
    if pid is not None:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, number)


def _well(stage: Stage) -> bool:
    try:
        stage.etcdctl("endpoint", "health")
    except subprocess.SubprocessError:
        return False
    return True


def writing(stage: Stage, seed: str, prefix: bytes = PREFIX, *, compacts: bool = True) -> Writer:
    """Return a writer that follows the nodes as they are added and removed."""

    def current() -> list[str]:
        return stage.urls() or [n.client_urls[0] for n in stage.provider.nodes()]

    return VariedWriter(
        current(),
        seed=seed,
        compacts=compacts,
        current=current,
        reach=stage.provider.dial,
        pause=0.05,
        prefix=prefix,
    )
