"""Real etcd clusters for tests. The processes listen on free loopback ports and are stopped by PID."""

import contextlib
import json
import os
import signal
import subprocess
import time
import urllib.request
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from http.client import HTTPException
from pathlib import Path

from etcdtui.providers.local.ports import choose_ports
from tests.support.isolation import SERVER_PORTS, reserve
from tests.support.timeouts import scaled_timeout
from tests.support.tools import CURRENT
from tests.support.tools import etcd as etcd_binary
from tests.support.waiting import wait_until

FLUSH_EVERY_WRITE = "--backend-batch-limit=1"
"""By default etcd flushes its database every 100 ms. Until then its size and the quota check lag behind."""


def free_ports(count: int) -> list[int]:
    """Return random free loopback ports, preferring ports that were not returned before."""
    return choose_ports(reserve(SERVER_PORTS), count)


@dataclass
class TlsFiles:
    """Paths of a CA and of server and client pairs; see `tests.support.pki`."""

    ca: Path
    server_cert: Path
    server_key: Path
    client_cert: Path
    client_key: Path


@dataclass
class Proc:
    """One etcd process."""

    name: str
    binary: Path
    data_dir: Path
    client_url: str
    peer_url: str
    argv: list[str] = field(default_factory=list)
    process: subprocess.Popen[bytes] | None = None

    @property
    def pid(self) -> int:
        assert self.process is not None
        return self.process.pid

    @property
    def log(self) -> Path:
        return self.data_dir.with_suffix(".log")

    def start(self) -> None:
        with self.log.open("ab") as log:
            env = {k: v for k, v in os.environ.items() if not k.startswith("ETCD")}
            self.process = subprocess.Popen(
                self.argv, stdout=log, stderr=log, stdin=subprocess.DEVNULL, env=env, start_new_session=True
            )

    def alive(self) -> bool:
        return self.process is not None and self.process.poll() is None

    def signal(self, number: int) -> None:
        assert self.process is not None
        self.process.send_signal(number)

    def kill(self) -> None:
        """Send SIGKILL and wait for the process to exit."""
        if self.alive():
            assert self.process is not None
            self.process.kill()
            self.process.wait(scaled_timeout(10))

    def freeze(self) -> None:
        """Send SIGSTOP and wait until every thread has stopped."""
        freeze(self.pid)

    def thaw(self) -> None:
        self.signal(signal.SIGCONT)


def freeze(pid: int) -> None:
    """Send SIGSTOP and wait until every thread has stopped, since signal delivery is asynchronous."""
    os.kill(pid, signal.SIGSTOP)
    tasks = Path(f"/proc/{pid}/task")
    deadline = time.monotonic() + scaled_timeout(10)
    while tasks.is_dir() and time.monotonic() < deadline:
        # A thread may exit between listing the tasks and reading their state.
        with contextlib.suppress(OSError):
            states = [(task / "stat").read_text().rpartition(")")[2].split()[0] for task in tasks.iterdir()]
            if all(state in "tT" for state in states):
                return
        time.sleep(0.001)


def etcdctl(urls: Sequence[str], *args: str, version: str = CURRENT) -> str:
    """Run the real etcdctl against these endpoints and return its stdout. Raises CalledProcessError."""
    argv = [str(etcd_binary(version, "etcdctl")), "--endpoints", ",".join(urls), *args]
    env = {**{k: v for k, v in os.environ.items() if not k.startswith("ETCD")}, "ETCDCTL_API": "3"}
    limit = scaled_timeout(30)
    try:
        return subprocess.run(argv, capture_output=True, text=True, timeout=limit, env=env, check=True).stdout
    except subprocess.CalledProcessError as error:
        error.add_note(error.stderr)
        raise


@dataclass
class EtcdCluster:
    """A cluster of real etcd processes."""

    root: Path
    procs: list[Proc]
    tls: TlsFiles | None = None

    @property
    def urls(self) -> list[str]:
        return [p.client_url for p in self.procs]

    def start(self) -> None:
        for proc in self.procs:
            proc.start()

    def close(self) -> None:
        for proc in self.procs:
            with contextlib.suppress(ProcessLookupError):
                proc.kill()

    def etcdctl(
        self, *args: str, endpoints: Sequence[str] | None = None, user: str = "", version: str = CURRENT
    ) -> str:
        """Run the real etcdctl and return its stdout. Raises CalledProcessError."""
        flags: list[str] = []
        if self.tls:
            flags += [
                "--cacert",
                str(self.tls.ca),
                "--cert",
                str(self.tls.client_cert),
                "--key",
                str(self.tls.client_key),
            ]
        if user:
            flags += ["--user", user]
        return etcdctl(endpoints or self.urls, *flags, *args, version=version)

    def wait_healthy(self, count: int | None = None, timeout: float = 30) -> None:
        """Wait until `count` members (default: all) serve linearizable reads and know each other's names.

        A member starts serving once its name is committed. The others have applied the name by their next
        linearizable read, so every member is checked twice.
        """
        wanted = len(self.procs) if count is None else count

        def log() -> str:
            return self.procs[0].log.read_text(errors="replace")[-2000:]

        wait_until(
            lambda: all(sum(map(self._healthy, self.procs)) >= wanted for _ in range(2)),
            lambda: f"{log()}\n{wanted} healthy members",
            timeout,
            0.05,
        )

    def _healthy(self, proc: Proc) -> bool:
        if not proc.alive():
            return False
        if self.tls:
            with contextlib.suppress(subprocess.SubprocessError):
                self.etcdctl("endpoint", "health", endpoints=[proc.client_url])
                return True
            return False
        with (
            # The member may exit in the middle of its response.
            contextlib.suppress(OSError, ValueError, HTTPException),
            urllib.request.urlopen(f"{proc.client_url}/health", timeout=1) as answer,
        ):
            return json.load(answer).get("health") in ("true", True)
        return False

    def leader(self, timeout: float = 20) -> Proc:
        """Return the leader's process according to etcdctl, waiting for any election to finish."""
        deadline = time.monotonic() + scaled_timeout(timeout)
        while time.monotonic() < deadline:
            alive = {p.client_url: p for p in self.procs if p.alive()}
            parsed = json.loads(self.etcdctl("endpoint", "status", "-w", "json", endpoints=list(alive)))
            leading = [
                (item["Status"]["raftTerm"], item["Endpoint"])
                for item in parsed
                if item["Status"].get("leader") == item["Status"]["header"]["member_id"]
            ]
            if leading:
                # A partitioned leader may not know about its successor yet, so use the highest term.
                return alive[max(leading)[1]]
            time.sleep(0.05)
        raise AssertionError("no leader")

    def change(self, *args: str) -> None:
        """Run ``etcdctl member`` against the running members."""

        def run(*words: str) -> str:
            return self.etcdctl(*words, endpoints=[p.client_url for p in self.procs if p.alive()])

        change_members(run, *args)


NOT_APPLIED_ERRORS = ("unhealthy cluster", "no leader")
"""Errors after which the change was not applied. etcd rejects membership changes for 5 s after a peer
connection breaks, and it briefly counts a killed member as active.
"""
UNKNOWN_OUTCOME_ERRORS = ("deadline exceeded", "request timed out", "leader changed", "code = Unavailable")
"""Errors after which the change may have been applied: the proposal or its response was lost."""
ALREADY_APPLIED_ERRORS = ("member not found", "Peer URLs already exists")
"""Errors from retrying a removal or addition that was already applied."""


def change_members(run: Callable[..., str], *args: str, timeout: float = 30) -> None:
    """Run ``etcdctl member`` with `args`, retrying until the change is applied. Raises CalledProcessError.

    Args:
        run: runs etcdctl against the current members.
    """
    deadline, unknown = time.monotonic() + scaled_timeout(timeout), False
    while True:
        try:
            run("member", *args)
        except subprocess.CalledProcessError as error:
            # A member that removes itself stops before it can respond.
            if _stderr_contains(error, "server stopped") or (
                unknown and _stderr_contains(error, *ALREADY_APPLIED_ERRORS)
            ):
                return
            if time.monotonic() > deadline or not _stderr_contains(
                error, *NOT_APPLIED_ERRORS, *UNKNOWN_OUTCOME_ERRORS
            ):
                raise
            unknown = unknown or _stderr_contains(error, *UNKNOWN_OUTCOME_ERRORS)
            time.sleep(0.2)
        else:
            return


def _stderr_contains(error: subprocess.CalledProcessError, *words: str) -> bool:
    return any(word in error.stderr for word in words)


def make_cluster(
    root: Path,
    size: int = 3,
    version: str = CURRENT,
    tls: TlsFiles | None = None,
    names: Sequence[str] = (),
    extra: Sequence[str] = (),
    heartbeat_ms: int = 50,
    election_ms: int = 500,
) -> EtcdCluster:
    """Return a statically bootstrapped cluster without starting it."""
    root.mkdir(parents=True, exist_ok=True)
    binary = etcd_binary(version)
    ports = free_ports(2 * size)
    scheme = "https" if tls else "http"
    procs = []
    for i in range(size):
        name = names[i] if i < len(names) else f"n{i + 1}"
        procs.append(
            Proc(
                name,
                binary,
                root / f"m{i + 1}",
                f"{scheme}://127.0.0.1:{ports[2 * i]}",
                f"http://127.0.0.1:{ports[2 * i + 1]}",
            )
        )
    initial = ",".join(f"{p.name}={p.peer_url}" for p in procs)
    for proc in procs:
        proc.argv = member_argv(proc, initial, "new", tls, heartbeat_ms, election_ms) + list(extra)
    return EtcdCluster(root, procs, tls)


def member_argv(
    proc: Proc,
    initial: str,
    state: str,
    tls: TlsFiles | None = None,
    heartbeat_ms: int = 50,
    election_ms: int = 500,
) -> list[str]:
    """Return the etcd command line for one member."""
    argv = [
        str(proc.binary), "--name", proc.name, "--data-dir", str(proc.data_dir),
        "--listen-client-urls", proc.client_url, "--advertise-client-urls", proc.client_url,
        "--listen-peer-urls", proc.peer_url, "--initial-advertise-peer-urls", proc.peer_url,
        "--initial-cluster", initial, "--initial-cluster-token", proc.data_dir.parent.name,
        "--initial-cluster-state", state,
        "--heartbeat-interval", str(heartbeat_ms), "--election-timeout", str(election_ms),
    ]  # fmt: skip
    if tls:
        argv += [
            "--cert-file",
            str(tls.server_cert),
            "--key-file",
            str(tls.server_key),
            "--trusted-ca-file",
            str(tls.ca),
            "--client-cert-auth",
        ]
    return argv


def joining(cluster: EtcdCluster, name: str) -> Proc:
    """Add a process to `cluster` without starting it. The caller must run ``member add`` first."""
    client, peer = free_ports(2)
    scheme = "https" if cluster.tls else "http"
    proc = Proc(
        name,
        cluster.procs[0].binary,
        cluster.root / f"m{len(cluster.procs) + 1}",
        f"{scheme}://127.0.0.1:{client}",
        f"http://127.0.0.1:{peer}",
    )
    initial = ",".join(f"{p.name}={p.peer_url}" for p in [*cluster.procs, proc])
    proc.argv = member_argv(proc, initial, "existing", cluster.tls)
    cluster.procs.append(proc)
    return proc


@contextlib.contextmanager
def running(root: Path, size: int = 3, version: str = CURRENT, **kwargs: object) -> Iterator[EtcdCluster]:
    """Yield a running, healthy cluster, and stop it afterwards."""
    cluster = make_cluster(root, size, version, **kwargs)  # type: ignore[arg-type]
    try:
        cluster.start()
        cluster.wait_healthy()
        yield cluster
    finally:
        cluster.close()


def raise_alarm(url: str, member: int, kind: str) -> None:
    """Activate an alarm, as a member does on corruption or a full quota. etcdtui has no call for this."""
    import etcdtui.etcd.rpc  # noqa: F401, I001  (sets what etcd3 needs before it is imported)
    import grpc
    from etcd3 import etcdrpc

    with grpc.insecure_channel(url.split("://")[-1]) as channel:
        request = etcdrpc.AlarmRequest(
            action=etcdrpc.AlarmRequest.ACTIVATE, memberID=member, alarm=etcdrpc.AlarmType.Value(kind)
        )
        etcdrpc.MaintenanceStub(channel).Alarm(request, timeout=30)
