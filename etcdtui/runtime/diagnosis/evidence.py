"""Collects the evidence on all nodes in parallel. Only a diagnosis does that, never a poll."""

import contextlib
import posixpath
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from http import HTTPStatus

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, Refused
from etcdtui.etcd.elections import read_leaders
from etcdtui.etcd.exit_reason import EXIT_LOG_LINES
from etcdtui.etcd.log_groups import group_warnings
from etcdtui.etcd.starts import read_starts
from etcdtui.model.cluster import ClusterState, EndpointRow, Member, Node, State
from etcdtui.model.findings import startup_errors
from etcdtui.model.findings.causes.incident import (
    client_urls,
    distinct_rows,
    is_running,
    is_serving,
    peer_urls,
    without_row,
)
from etcdtui.model.findings.causes.paths import parts_of, paths_in
from etcdtui.model.findings.logs import LINES
from etcdtui.model.findings.rules import rule_for
from etcdtui.model.leftovers import LATCH_NAME, Area, kind_of_name
from etcdtui.model.observed.evidence import DataSummary, Evidence, NodeEvidence, Start, parse_address
from etcdtui.model.observed.facts import DAY, ClusterFacts
from etcdtui.model.observed.network import Layer
from etcdtui.model.redaction import without_secrets
from etcdtui.model.releases.versions import minor_version
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.state.advertised import is_loopback
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.providers.inspection import TIMEOUT, NodeAccess
from etcdtui.providers.inspection.node import read_data_beside, read_files, read_firewall, read_node
from etcdtui.providers.inspection.peers import PROBE_TIMEOUT, probe_urls
from etcdtui.providers.offline.data_dir import DataDamaged
from etcdtui.providers.settings.node_config import tls_paths
from etcdtui.runtime.diagnosis.logs import (
    exit_error,
    has_crashed,
    is_dated,
    last_logged,
    relevant_run,
    was_shut_down,
)
from etcdtui.runtime.open_cluster import OpenCluster
from etcdtui.tasks import run_all

SEARCHED_LINES = 50_000
"""The number of log lines in which the last good start of a failing member is searched."""
RESTARTED_LINES = 10_000
"""The same for the previous start of a member that serves, and has started within a day."""
STOPPED_TIMEOUT = 4 * TIMEOUT
"""Seconds for a node whose etcd does not run. Its fix depends on these reads, which a busy host delays."""
_NO_ACCESS = "probes need access to the nodes: connect with --this-host, --ssh or --context"
_HTTP_READ = b'{"key": "aGVhbHRo", "serializable": true, "count_only": true}'
"""Counts the key ``health``, which needs no quorum."""
_MISMATCH = "cluster ID mismatch"
_PODS = "pods"
_UNKNOWN_SETTINGS = MemberSettings({}, is_complete=False)


def collect(session: OpenCluster, state: ClusterState, facts: ClusterFacts) -> Evidence:
    """Never raises: a node that cannot be inspected has `NodeEvidence.unchecked`."""
    nodes = [_Node(session, state, row, facts) for row in distinct_rows(state)]

    def run(tasks: Iterable[Callable[[], None]]) -> None:
        run_all((partial(_attempt, task) for task in tasks), "evidence", state.scaled(TIMEOUT))

    urls = _urls(state, state.members)
    read_pods = partial(run, [partial(_read_pods, session, nodes)])
    reads = [read_pods, *(partial(node.read, urls) for node in nodes)]
    run_all(reads, "evidence", state.scaled(STOPPED_TIMEOUT))
    probes = [probe for node in nodes for probe in node.evidence.probes.values()]
    # If no client port answers, only the peer ports know the member list.
    members = state.members or max((probe.members for probe in probes), key=len, default=())
    if not members:
        run(node.read_stored_urls for node in nodes)
    listed = _urls(state, members) | {url: True for node in nodes for url in node.evidence.stored_peer_urls}
    if more := {url: is_peer for url, is_peer in listed.items() if url not in urls}:
        run(partial(node.probe, more) for node in nodes)
    if any(probe.failed is Layer.TCP for node in nodes for probe in node.evidence.probes.values()):
        run(node.read_firewall for node in nodes)
    run(node.read_error_paths for node in nodes if node.evidence.exit_error)
    # Threads that are overdue must not change the results any more.
    return {node.row.name: node.result() for node in nodes}


def _read_pods(session: OpenCluster, nodes: Sequence[_Node]) -> None:
    if (read := session.provider.inspector.pods) is None or not nodes:
        return
    unread = nodes[0].evidence.unread
    unread[_PODS] = Unknown("no answer in time")
    if isinstance(pods := attempt(read), Unknown):
        unread[_PODS] = pods
        return
    for node in nodes:
        node.evidence.pod = pods.get(node.row.node.name) if node.row.node else None
    del unread[_PODS]
    for pod in pods.values():
        if pod.workload.unread and not pod.is_healthy:
            unread[_PODS] = Unknown(pod.workload.unread)


def _attempt(task: Callable[[], None]) -> None:
    with suppress(EtcdtuiError, OSError):
        task()


def _urls(state: ClusterState, members: Sequence[Member]) -> dict[str, bool]:
    """Return the URLs of the members that may run, and whether each is a peer URL."""
    rows = [row for row in state.rows if not (row.node and row.node.run_state.cannot_answer)]
    clients = [url for row in rows for url in client_urls(row)[:1] if not is_loopback(url)]
    peers = [url for row in rows for url in peer_urls(row, members)]
    peers += (url for member in without_row(state, members) for url in member.peer_urls)
    return dict.fromkeys(clients, False) | dict.fromkeys(peers, True)


def _is_retired(path: str) -> bool:
    """Return whether etcdtui has taken a directory out of service, also for another member on the host."""
    words = posixpath.basename(path).split(".")
    suffixes = (".".join(words[at:]) for at in range(1, len(words)))
    return "destroyed" in words or any(kind_of_name(Area.DATA, suffix) for suffix in suffixes)


class _Node:
    """Collects the evidence of one row."""

    def __init__(
        self, session: OpenCluster, state: ClusterState, row: EndpointRow, facts: ClusterFacts
    ) -> None:
        self._session = session
        self._state = state
        self.row = row
        self._settings = facts.settings.get(row.name, _UNKNOWN_SETTINGS)
        self._all_settings = facts.settings
        self._access: NodeAccess | None = None
        self._timeout = state.scaled(TIMEOUT if is_running(row) else STOPPED_TIMEOUT)
        self._zone = "Z"
        self._whole_log: Sequence[str] = ()
        self.evidence = NodeEvidence(unchecked=_NO_ACCESS)

    def result(self) -> NodeEvidence:
        time = last_logged(log := self.evidence.log, self._zone)
        failed_at = time if is_dated(log) else 0.0
        unread = dict(self.evidence.unread)
        # The last hour of a member that is down ends with its last line.
        now = self._state.wall_time + self.evidence.clock_offset if self.row.reading.answered else None
        warnings = group_warnings(self._whole_log or log, self._zone, now)
        evidence = replace(self.evidence, leaders=read_leaders(self._whole_log or log, self._zone))
        return replace(evidence, last_logged=time, failed_at=failed_at, unread=unread, warnings=warnings)

    @contextlib.contextmanager
    def _reading(self, check: str) -> Iterator[None]:
        """List a probe in `NodeEvidence.unread` until it has succeeded. A failing pod runs no command."""
        unread = {} if self._session.provider.inspector.needs_helper_pod else self.evidence.unread
        unread[check] = Unknown("no answer in time")
        try:
            yield
        except (EtcdtuiError, OSError) as error:
            unread[check] = Unknown(str(error))
            raise
        del unread[check]

    def read(self, urls: Mapping[str, bool]) -> None:
        tasks = partial(self.inspect, urls), self.read_log, self.ask_directly
        run_all((partial(_attempt, task) for task in tasks), "evidence", self._timeout)

    def inspect(self, urls: Mapping[str, bool]) -> None:
        node = self.row.node
        provider = self._session.provider
        if node is None or provider.inspector.node_access is None:
            return
        self.evidence.unchecked = f"{self.row.name} cannot be inspected"
        if not node.unreachable:
            with self._reading("files"):
                self._access = provider.inspector.node_access(node.name)
            read = self._reading("files")(partial(self._read_node, self._access))
            tasks = (
                partial(self.probe, urls),
                partial(_attempt, read),
                partial(_attempt, self._read_whole_log),
            )
            run_all(tasks, "evidence", self._timeout)

    def probe(self, urls: Mapping[str, bool]) -> None:
        if self._access is None:
            return
        try:
            probes = probe_urls(self._access, self._settings, urls, self._state.scaled(1))
        except (EtcdtuiError, OSError) as error:
            self.evidence.unchecked = str(error)
        else:
            self.evidence.probes = self.evidence.probes | probes
            self.evidence.unchecked = ""

    def _read_whole_log(self) -> None:
        if self._access is not None and self._access.read_whole_log is not None:
            self._whole_log = self._access.read_whole_log(LINES)

    def _searched_lines(self) -> int:
        if not is_serving(self._state, self.row):
            return SEARCHED_LINES
        measures = self._state.measures.get(self.row.endpoint)
        return LINES if measures and (measures.uptime or 0) > DAY else RESTARTED_LINES

    def _read_node(self, access: NodeAccess) -> None:
        evidence = self.evidence
        lines = list[str]()
        evidence.account, evidence.binary, evidence.sources = access.account, access.binary, access.sources
        evidence.log_command, evidence.is_pod = access.log_command, access.is_pod
        evidence.launched_at, evidence.repeats_command = access.launched_at, access.repeats_command
        evidence.surroundings.variables = dict(access.variables)
        with suppress(EtcdtuiError):
            lines += access.read_log(self._searched_lines())
        if access.read_whole_log is None:
            self._whole_log = lines[-LINES:]
        evidence.starts = read_starts(lines)
        paths = () if access.is_pod else self._paths(access, evidence.starts)
        directories = *map(self._settings.get, ("data-dir", "wal-dir")), access.binary
        self._zone = read_node(access, paths, evidence, directories)
        evidence.starts = read_starts(lines, self._zone)
        if access.is_contained:
            evidence.files = {path: status for path, status in evidence.files.items() if status}

    def _paths(self, access: NodeAccess, starts: Iterable[Start]) -> Iterator[str]:
        for path in (access.binary, *access.sources, *tls_paths(self._settings).values()):
            yield from (path, posixpath.dirname(path))
        current = {name: setting.value for name, setting in self._settings.values.items()}
        earlier = [start.settings for start in starts if start.ready_at is not None][-3:]
        if not earlier:
            # Without a log, the other members show where the WAL may have been.
            earlier = [current | {"wal-dir": other.get("wal-dir")} for other in self._all_settings.values()]
        if access.is_contained:
            return

        for settings in (current, *earlier):
            if data := re.sub("/+$", "", settings.get("data-dir", "")):
                wal = settings.get("wal-dir") or f"{data}/member/wal"
                yield from (data + part for part in ("", "/member", "/member/snap", "/member/snap/db"))
                yield from (wal, f"{wal}/*")
                if settings.get("wal-dir"):
                    yield f"{data}/{LATCH_NAME}"

    def read_log(self) -> None:
        node = self.row.node
        logs = self._session.logs
        if not node or not logs or node.unreachable or is_serving(self._state, self.row):
            return
        evidence = self.evidence
        lines = logs.log_tail(node.name, EXIT_LOG_LINES)
        evidence.log = run = relevant_run(self.row, list(map(without_secrets, lines)))
        evidence.exit_error = error = exit_error(run)
        evidence.has_crashed, evidence.was_shut_down = has_crashed(run, error), was_shut_down(run)
        if self._session.provider.inspector.needs_helper_pod:
            # The data and the binary of a pod that does not run would need a helper pod.
            return
        failure = startup_errors.recognize(
            error or next((line for line in run[-200:] if _MISMATCH in line), "")
        )
        may_be_settings = failure is None or failure.check == "settings" or failure.is_in_facts
        if failure and rule_for(failure.code).needs_quorum:
            self._read_data(node.name)
        elif error and node.run_state.has_ended and may_be_settings:
            self._try_settings(node)

    def _read_data(self, node: str) -> None:
        if (provider := self._session.provider).inspector.inspect_data is None:
            return
        with self._reading("lost data"):
            try:
                data = provider.inspector.inspect_data(node)
            except DataDamaged as error:
                self.evidence.damage = error.message
                return

            numbers = data.cluster_id, data.member_id, data.raft_index, data.latest_revision
            self.evidence.data = DataSummary(*numbers, data.has_writes, data.ahead)

    def read_stored_urls(self) -> None:
        """After a move, the certificates can lack the new addresses, so that no peer port can be asked."""
        inspector = self._session.provider.inspector
        if (
            self.row.node
            and is_running(self.row)
            and inspector.inspect_data
            and not inspector.needs_helper_pod
        ):
            data = inspector.inspect_data(self.row.node.name)
            self.evidence.stored_peer_urls = dict(data.peers).get(data.member_id, ())

    def _try_settings(self, node: Node) -> None:
        """Ask etcd whether it still rejects its settings. A trial has its own directory and ports."""
        provider = self._session.whole_provider
        settings = self._settings
        is_needed = settings.is_verified and not settings.problems and not self.evidence.has_crashed
        if is_needed and not self._session.changes_forbidden and provider.inspector.try_settings is not None:
            self.evidence.trial = without_secrets(provider.inspector.try_settings(node.name, {}))

    def read_error_paths(self) -> None:
        """Read the paths that a failed start names, and search for data next to an empty data directory."""
        access = self._access
        evidence = self.evidence
        if access is None or access.is_pod or access.is_contained or is_running(self.row):
            return

        if parts := [part for path in paths_in(evidence.exit_error) for part in parts_of(path)]:
            evidence.error_paths = read_files(access, dict.fromkeys(parts))

        data_dir = self._settings.get("data-dir").rstrip("/")
        is_empty = evidence.files.get(f"{data_dir}/member", Unknown("not read")) is None
        if is_empty and data_dir.startswith("/"):
            with self._reading("other data directories"):
                found = read_data_beside(access, data_dir)
            evidence.data_beside = {path: file for path, file in found.items() if not _is_retired(path)}

    def read_firewall(self) -> None:
        if self._access is not None and not self._access.is_pod:
            self.evidence.firewall = read_firewall(self._access)

    def _read_over_http(self, timeout: float) -> bool:
        """Store the response or the error of the HTTP API. Return False after a timeout."""
        status = self.row.reading.status
        is_3_3 = status is not None and minor_version(status.version) == (3, 3)
        path = "/v3beta/kv/range" if is_3_3 else "/v3/kv/range"

        reader = self._session.reader(self.row.endpoint)
        try:
            self.evidence.http_api = reader.http_request(path, _HTTP_READ, timeout)
        except Refused as error:
            self.evidence.http_error = str(error.__context__ or "")
            return not isinstance(error.__context__, TimeoutError)

        self.evidence.http_error = ""
        return True

    def ask_directly(self) -> None:
        """Ask the HTTP API of a member that responds, or the peer port of a silent member without a node."""
        row = self.row
        timeout = self._state.scaled(PROBE_TIMEOUT)
        if row.reading.answered:
            if not self._read_over_http(timeout):
                # If /version times out too, the path or the machine is slow, and the error ends this task.
                self._session.reader(row.endpoint).http_request("/version", None, timeout)
                self.evidence.http_hangs = not self._read_over_http(2 * timeout)
        elif row.node is None and row.member is not None and row.state is State.DOWN:
            for url in filter(parse_address, row.member.peer_urls[:1]):
                # The loopback address of a remote member would lead to this machine.
                if not is_loopback(url) or is_loopback(row.endpoint):
                    with contextlib.closing(self._session.provider.dial(url)) as peer:
                        status, body = peer.http_request("/version", None, timeout)
                    self.evidence.peer_port_answers = status == HTTPStatus.OK and "etcdserver" in body
