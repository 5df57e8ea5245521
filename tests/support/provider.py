"""Providers for the real processes of `EtcdCluster`, and a Context that polls them without a session."""

import contextlib
import signal
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field, replace

import psutil

from etcdtui.errors import EtcdError, NodeError, NotPermitted, Unreachable
from etcdtui.etcd.access import Target
from etcdtui.etcd.api import EtcdReader, EtcdWriter
from etcdtui.model.cluster import ClusterState, Member, Node, Reading, RunState, State
from etcdtui.model.state.topology import join_rows
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.providers.base import Provider
from etcdtui.providers.operation import Operation
from tests.support.etcd import EtcdCluster, Proc
from tests.support.fake import FakeLifecycle, FakeProvider

READ_TIMEOUT = 2.0
"""Seconds until a member counts as down. On a busy machine, a healthy member can be slow to respond."""


class EndpointProvider(FakeProvider):
    """A provider without capabilities, like plain endpoints."""

    kind = "endpoints"

    def __init__(self, cluster: EtcdCluster, name: str = "lab") -> None:
        self.cluster = cluster
        self.name = name

    def seeds(self) -> tuple[str, ...]:
        return tuple(self.cluster.urls)

    def dial(self, url: str) -> EtcdWriter:
        from etcdtui.etcd.rpc import dial

        return dial(Target(url, url.split("://")[-1]))


class ProcProvider(EndpointProvider, FakeLifecycle):
    """Lists, starts, stops and kills real processes."""

    kind = "processes"

    def _proc(self, node: str) -> Proc:
        for proc in self.cluster.procs:
            if proc.name == node:
                return proc
        raise NodeError(f"{node}: there is no such node")

    def nodes(self) -> tuple[Node, ...]:
        return tuple(_node(proc) for proc in self.cluster.procs)

    def describe_start(self, node: str) -> str:
        return " ".join(self._proc(node).argv)

    def describe_stop(self, node: str) -> str:
        return f"kill -TERM the etcd of {node}"

    def start_node(self, node: str) -> str:
        proc = self._proc(node)
        if proc.alive():
            return f"{node} runs already (pid {proc.pid})"
        try:
            proc.start()
        except OSError as error:
            raise NodeError(f"{node}: {error.strerror}: {proc.argv[0]}") from error
        return f"{node} started (pid {proc.pid})"

    def stop_node(self, node: str, timeout: float) -> str:
        proc = self._proc(node)
        if not proc.alive():
            return f"{node} was not running"
        assert proc.process is not None
        proc.signal(signal.SIGTERM)
        proc.signal(signal.SIGCONT)
        try:
            proc.process.wait(timeout)
        except subprocess.TimeoutExpired as error:
            raise NodeError(f"{node}: still there {timeout:g} s after SIGTERM") from error
        return f"{node} stopped"

    def plan_kill(self, node: str) -> Operation:
        return Operation(
            f"kill -KILL the etcd of {node}", lambda: self._proc(node).kill() or f"{node} killed"
        )


def _node(proc: Proc) -> Node:
    pid, detail = None, "never started"
    if proc.alive():
        pid, detail, state = proc.pid, f"pid {proc.pid}", RunState.RUNNING
        with contextlib.suppress(psutil.NoSuchProcess):
            if psutil.Process(proc.pid).status() == psutil.STATUS_STOPPED:
                state = RunState.FROZEN
    elif proc.process is None:
        state = RunState.STOPPED
    else:
        code = proc.process.returncode
        ended_by_us = code in (0, -signal.SIGTERM, -signal.SIGKILL)
        state, detail = RunState.STOPPED if ended_by_us else RunState.FAILED, f"exited with {code}"
    return Node(
        proc.name, state, detail, pid, proc.name, (proc.peer_url,), (proc.client_url,), str(proc.data_dir)
    )


@dataclass
class DirectContext:
    """An `etcdtui.ops.engine.executors.Context` that calls the API directly, without a poller or session.

    Like a session, it keeps the last member list and the last responses.
    """

    provider: Provider
    audit: AuditLog
    profile: str = "lab"
    read_timeout: float = READ_TIMEOUT
    """The timeout of each request. Tests with a frozen member lower it, because every poll waits for it."""
    _apis: dict[str, EtcdWriter] = field(default_factory=dict)
    _latest: ClusterState = field(default_factory=lambda: ClusterState("lab"))

    def state(self) -> ClusterState:
        return self._latest

    def settled(self, *, fresh: bool = False) -> ClusterState:
        return self.fresh() if fresh else self.state()

    def wait_for_change(self, timeout: float) -> None:
        time.sleep(timeout)

    def fresh(self, timeout: float = 6, *, not_before: float | None = None) -> ClusterState:
        urls = list(
            dict.fromkeys([*self.provider.seeds(), *(r.endpoint for r in self._latest.rows if r.endpoint)])
        )
        with ThreadPoolExecutor(len(urls)) as pool:
            readings = dict(zip(urls, pool.map(self._read, urls), strict=True))
        members, error = self._members(readings)
        nodes = list_nodes() if (list_nodes := self.provider.observer.nodes) else ()
        self._latest = ClusterState(
            name=self.provider.name,
            rows=join_rows(members or self._latest.members, nodes, readings),
            members=members or self._latest.members,
            members_known=bool(members) or self._latest.members_known,
            members_error=error,
            nodes=nodes,
            taken_at=time.monotonic(),
            wall_time=time.time(),
            seq=self._latest.seq + 1,
        )
        return self._latest

    def writer(self, member_id: int) -> EtcdWriter:
        row = self._latest.row_of_member(member_id)
        if row is None or not row.endpoint:
            raise Unreachable(f"member {member_id:x} has no endpoint")
        return self._api(row.endpoint)

    def reader(self, url: str) -> EtcdReader:
        return self._api(url)

    def close(self) -> None:
        for api in self._apis.values():
            api.close()

    def _api(self, url: str) -> EtcdWriter:
        if url not in self._apis:
            self._apis[url] = self.provider.dial(url)
        return self._apis[url]

    def _read(self, url: str) -> Reading:
        before = next((r.reading for r in self._latest.rows if r.endpoint == url), Reading())
        began = time.monotonic()
        try:
            status = self._api(url).status(self.read_timeout)
        except EtcdError as error:
            outcome = State.NOT_PERMITTED if isinstance(error, NotPermitted) else State.DOWN
            return replace(
                before,
                outcome=outcome,
                reason=error.message,
                rtt=None,
                read_at=time.monotonic(),
                answering_since=None,
            )
        ended = time.monotonic()
        since = before.answering_since if before.answered and before.answering_since else ended
        return Reading(None, status, "", ended - began, ended, ended, answering_since=since)

    def _members(self, readings: dict[str, Reading]) -> tuple[tuple[Member, ...], str]:
        error = "no endpoint answers"
        for url, reading in readings.items():
            if reading.answered:
                try:
                    return self._api(url).member_list(self.read_timeout), ""
                except EtcdError as failure:
                    error = failure.message
        return (), error
