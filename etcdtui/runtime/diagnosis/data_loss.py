"""Collects the evidence for `only_copy`. It reads no data directory while all voters agree."""

import time
import zlib
from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from functools import partial
from typing import Literal

from etcdtui.config.record_names import has_other_routes
from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, NotPermitted
from etcdtui.etcd.api import EtcdReader
from etcdtui.imports import resolve_lazy_imports
from etcdtui.model.cluster import ClusterState, DataLoss, EndpointRow, Route, RunState
from etcdtui.model.unknown import Unknown, split
from etcdtui.providers.base import UNATTENDED, Provider
from etcdtui.runtime.diagnosis import held_before
from etcdtui.runtime.diagnosis.only_copy import Evidence, voting_rows
from etcdtui.runtime.polling.unfinished import OperationWatcher
from etcdtui.runtime.worker import Worker
from etcdtui.tasks import Tasks, run_all
lazy from etcdtui.etcd.values import prefix_range
lazy from etcdtui.model.copies import Side
lazy from etcdtui.ops.engine.node_data import stored_data
lazy from etcdtui.ops.shared.copies.comparison import Effort
lazy from etcdtui.ops.shared.copies.reading import CopyReader
lazy from etcdtui.ops.shared.nodes.data_checks import unmounted
lazy from etcdtui.providers.offline.data_dir import StoredData
lazy from etcdtui.providers.offline.raft_log import short_id
lazy from etcdtui.providers.survey import Surveys
lazy from etcdtui.runtime.identify import note_process

CHECK_INTERVAL = 300.0
"""Seconds between two checks in the background while nothing changes. Hosts log each sudo."""
RETRY_INTERVAL = 30.0
REQUEST_TIMEOUT = 3.0
YOUNG = 10_000
"""The revision up to which a cluster's first writes are compared, which is cheap in a small store."""

Depth = Literal["quiet", "thorough", "planning"]
"""When a check reads data directories. ``quiet``: on suspicion, and never with a password prompt.
``thorough``: also in a young cluster that looks healthy. ``planning``: also through helper pods."""
DISK_TIMEOUT = 10.0
"""Seconds to wait for the data directories if a member is merely down, because its disk may hang."""
SUSPICION_TIMEOUT = 120.0
"""Seconds to wait for them before a change, or if there are signs of a loss."""


def will_read_disks(state: ClusterState) -> bool:
    """Return whether a check that is not quiet is likely to read the data of all voters."""
    is_young = any(status.is_leader and status.revision < YOUNG for status in state.answers)
    return is_young or not all(row.reading.answered for row in voting_rows(state).values())


class DataLossWatcher:
    """Checks one cluster on request, or in the background while `on_poll` is called.

    Args:
        reader_of: returns the open connection to an endpoint.
        publish: receives the result of every check.
        failed: receives the text of an unexpected exception in the background.
        operations: looks for the repair of unfinished operations in every check.
    """

    def __init__(
        self,
        tasks: Tasks,
        provider: Provider,
        reader_of: Callable[[str], EtcdReader],
        publish: Callable[[DataLoss | None], None],
        failed: Callable[[str], None],
        operations: OperationWatcher,
    ) -> None:
        self._operations = operations
        self._provider = provider
        self._reader_of = reader_of
        self._publish = publish
        self._closed = tasks.closed
        self._worker = Worker(tasks, "data check", lambda: self.check(self._state, "quiet"), failed)
        self._state = ClusterState(provider.name)
        self._timeout = REQUEST_TIMEOUT
        self._outline: object = None
        self.unread: Mapping[str, Unknown] = {}
        """The silent voters whose data the last check for a plan could not compare, by node."""
        self.emptied_nodes: frozenset[str] | None = None
        """See `ClusterState.emptied_nodes`. It is set before each call of `publish`."""
        self._due_at = self._valid_from = self._checked_at = 0.0

    def on_poll(self, state: ClusterState) -> None:
        """Start a background check if the members have changed. Does not block."""
        if state.as_planned or state.paused or state.pending:
            return
        rows = [(row.key, row.reading.answered, row.node and row.node.run_state) for row in state.rows]
        plans = {record.plan for record in (*state.unfinished, *state.outdated_records)}
        # The status of a stopped node changes when its data directory disappears.
        stopped = [node.detail for node in state.nodes if node.run_state is RunState.STOPPED]
        outline = rows, stopped, state.leadership, bool(state.revision_gaps), state.history[:1], plans
        if outline != self._outline or state.taken_at >= self._due_at:
            self._state, self._outline, self._due_at = state, outline, state.taken_at + CHECK_INTERVAL
            self._worker.wake(again=True)

    def _retry_soon(self) -> None:
        self._due_at = min(self._due_at, time.monotonic() + RETRY_INTERVAL)

    def forget(self, state: ClusterState) -> None:
        """Take the cluster's current data as intended."""
        self._valid_from = time.monotonic()
        self._outline = None
        held_before.forget(state)
        self.emptied_nodes = frozenset()
        self._publish(None)

    def remember(self, state: ClusterState) -> None:
        """Store the members' revisions without a check."""
        if state.taken_at >= self._valid_from:
            held_before.advance(state, held_before.load(state))

    def check(self, state: ClusterState, depth: Depth, surveys: Surveys | None = None) -> DataLoss | None:
        """Return the loss, and store and publish it. Never raises. Surveyed data is not read again."""
        has_clone = any(row.reading.route is Route.CLONE for row in state.rows)
        if has_clone or sum(status.is_leader for status in state.answers) > 1:
            # Both sides of a split brain accept writes. It has its own finding.
            return state.data_loss
        self._timeout = state.scaled(REQUEST_TIMEOUT)
        if depth == "thorough" or has_other_routes(state):
            note_process(state, self._reader_of)
        evidence = self._collect(state, depth, surveys or {})
        loss = evidence.loss()
        emptied = self._find_emptied(evidence)
        if depth == "planning":
            self.unread = evidence.unread
        if self._closed.is_set():
            # The close may have cut the reads short, and they must not replace the stored record.
            return loss or state.data_loss
        # A slow check may have read more than a later one, so it can report a loss, but not end one.
        if state.taken_at >= self._valid_from and (loss or state.taken_at >= self._checked_at):
            self._checked_at = max(self._checked_at, state.taken_at)
            _store(evidence, loss)
            self.emptied_nodes = emptied
            self._publish(loss)
            self._check_operations(replace(state, data_loss=loss), depth)
        return loss

    def _check_operations(self, state: ClusterState, depth: Depth) -> None:
        def check() -> None:
            UNATTENDED.set(depth != "planning")
            self._operations.check(state)

        if state.unfinished or state.outdated_records:
            timeout = SUSPICION_TIMEOUT if depth == "planning" else DISK_TIMEOUT
            _run_all([check], "repair", state.scaled(timeout))

    def _find_emptied(self, evidence: Evidence) -> frozenset[str]:
        # A node that is stopped and could not be read again is as empty as it was.
        stopped = {node.name for node in evidence.state.nodes if node.run_state.has_ended}
        unread = stopped.intersection(self.emptied_nodes or (), evidence.unread)
        names = evidence.emptied()
        if stopped and not self._provider.observer.is_remote:
            # No poll shows that local data was deleted, and reading it again costs nothing.
            self._retry_soon()
        if not (names or unread):
            return frozenset()
        # No poll shows that the operator has put the data back.
        self._retry_soon()
        return frozenset(names - unmounted(self._provider, names).keys() | unread)

    def _collect(self, state: ClusterState, depth: Depth, surveys: Surveys) -> Evidence:
        # Behind a load balancer, a follower may be the only member that responds.
        led = [(row.endpoint, status) for row, status in state.answering if status.leader and row.is_voter]
        url, status = max(led, key=lambda pair: pair[1].is_leader, default=("", None))
        is_young = status is not None and status.revision < YOUNG
        first_write = self._first_write(url) if status and is_young and status.revision > 1 else 0
        absent = frozenset(member.id for member in state.members if member.never_joined)
        evidence = self._confirm(
            Evidence(state, held_before.load(state), {}, status, first_write, absent), url
        )
        if (
            evidence.before.lost_at
            or evidence.loss()
            or state.revision_gaps
            or not all(row.reading.answered for row in voting_rows(state).values())
            or (is_young and (depth != "quiet" or self._has_stuck_member(state)))
        ):
            is_patient = depth == "planning" or absent or evidence.loss()
            timeout = state.scaled(SUSPICION_TIMEOUT if is_patient else DISK_TIMEOUT)
            disks, unread = split(self._read_disks(state, depth, timeout, surveys))
            silent = {
                name: why for name, why in unread.items() if not voting_rows(state)[name].reading.answered
            }
            evidence = self._confirm(replace(evidence, disks=_on_our_clock(disks), unread=silent), url)
            return replace(evidence, compared=self._compare(evidence, depth, timeout))
        return evidence

    def _compare(self, evidence: Evidence, depth: Depth, timeout: float) -> dict[str, Side]:
        """Compare the suspects with the cluster. Pods would need another helper pod each."""
        suspects = evidence.suspects()
        if not suspects or self._provider.data is None or self._provider.inspector.needs_helper_pod:
            return {}
        compared: dict[str, Side] = {}
        reader = CopyReader(self._provider, evidence.state)

        def compare() -> None:
            UNATTENDED.set(depth != "planning")
            with reader.serving() as cluster:
                for name in suspects:
                    compared[name] = reader.own_writes(reader.directory(name), cluster, Effort.QUICK)

        _run_all([compare], "data", timeout)
        return dict(compared)

    def _confirm(self, evidence: Evidence, url: str) -> Evidence:
        """Read the leader again if it seems to lack something, because its status may just be older."""
        now = evidence.current
        if now is None or not (evidence.loss() or now.revision < evidence.before.revision(evidence.state)):
            return evidence
        try:
            api = self._reader_of(url)
            # After a linearizable read, even a denied one, a member has applied all committed entries.
            with suppress(NotPermitted):
                api.get(b"health", self._timeout)
            members = api.member_list(self._timeout) if evidence.absent else ()
            later = api.status(self._timeout)
        except EtcdtuiError:
            members = ()
            later = None
        if later is None or (later.cluster_id, later.member_id) != (now.cluster_id, now.member_id):
            self._retry_soon()
            return replace(evidence, current=None)
        return replace(evidence, current=later, absent=frozenset(m.id for m in members if m.never_joined))

    def _has_stuck_member(self, state: ClusterState) -> bool:
        """Return whether the slowest member is behind and makes no progress."""
        row, slowest = min(state.answering, key=lambda pair: pair[1].raft_index)
        if state.nodes and any(status.raft_index > slowest.raft_index for status in state.answers):
            with suppress(EtcdtuiError):
                return self._reader_of(row.endpoint).status(self._timeout).raft_index == slowest.raft_index
        return False

    def _first_write(self, url: str) -> int:
        with suppress(EtcdtuiError):
            page = self._reader_of(url).read_range(
                *prefix_range(b""), self._timeout, revision=2, limit=1, keys_only=True, serializable=True
            )
            return sum(zlib.crc32(item.key) for item in page.keys)
        return 0

    def _read_disks(
        self, state: ClusterState, depth: Depth, timeout: float, surveys: Surveys
    ) -> dict[str, StoredData | Unknown]:
        if not state.nodes:
            return {}
        disks: dict[str, StoredData | Unknown] = {}
        names = []
        has_pods = self._provider.inspector.needs_helper_pod
        for name, row in voting_rows(state).items():
            if row.node is None:
                continue
            if name in surveys and (data := surveys[name].data) is not None:
                disks[name] = data
            elif row.node.unreachable or row.node.run_state is RunState.UNKNOWN:
                disks[name] = Unknown(row.node.detail or "its node does not respond")
            elif not has_pods or _is_pod_worth_reading(state, row, depth):
                disks[name] = Unknown(f"no answer within {timeout:g} s")
                names.append(name)

        def read(name: str) -> None:
            UNATTENDED.set(depth == "quiet" or voting_rows(state)[name].reading.answered)
            disks[name] = stored_data(self._provider, name)

        deadline = time.monotonic() + timeout
        _run_all((partial(read, name) for name in names), "data", timeout)
        if time.monotonic() >= deadline:
            self._retry_soon()
        return dict(disks)


def _run_all(functions: Iterable[Callable[[], object]], name: str, seconds: float) -> None:
    """Like `run_all`. In a quick session, the main thread has yet to import the code of these reads."""
    resolve_lazy_imports("etcdtui.runtime.diagnosis", "etcdtui.runtime.polling")
    run_all(functions, name, seconds)


def _on_our_clock(disks: Mapping[str, StoredData]) -> dict[str, StoredData]:
    """Correct the start of each raft log by the measured clock of the member that has dated it."""
    if not disks:
        return {}
    offsets = {short_id(data.member_id): data.clock_offset for data in disks.values() if not data.empty}
    corrected = dict(disks)
    for name, data in disks.items():
        if data.start.founded and (offset := offsets.get(data.start.founder)):
            start = replace(data.start, founded=data.start.founded - round(offset * 1000))
            corrected[name] = replace(data, start=start)
    return corrected


def _is_pod_worth_reading(state: ClusterState, row: EndpointRow, depth: Depth) -> bool:
    """Return whether to read a pod's data. That needs pods/exec, and a helper pod if the pod does not run."""

    def is_suspect(voter: EndpointRow) -> bool:
        return state.leader_id is None or (voter.member is not None and voter.member.never_joined)

    if row.node is not None and row.node.run_state.has_ended:
        return depth == "planning" and is_suspect(row)
    return depth != "quiet" and (
        bool(state.revision_gaps) or any(map(is_suspect, voting_rows(state).values()))
    )


def _store(evidence: Evidence, loss: DataLoss | None) -> None:
    state = evidence.state
    before = evidence.before
    now = evidence.current
    if now is None:
        return
    if loss is not None:
        keepers = {loss.keeper: loss.revision} if loss.is_verified else evidence.likely_keepers()
        leadership = (now.raft_term, now.leader) if loss.current else ()
        revisions = before.revisions or {0: loss.revision}
        lost = replace(
            before, revisions=revisions, lost_at=loss.since, leadership=leadership, keepers=keepers
        )
        held_before.save(state, lost)
        return
    if before.lost_at or now.revision < before.revision(state):
        before = held_before.NOTHING_HELD
    held_before.advance(state, replace(before, first_write=evidence.first_write))
