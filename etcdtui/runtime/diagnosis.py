"""Findings that only `etcdtui diagnose` looks for: in logs, data, peer certificates and earlier revisions."""

from __future__ import annotations

import contextlib
import json
from collections.abc import Callable, Iterable
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING

from etcdtui import paths
from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import ClusterSnapshot, EndpointRow
from etcdtui.model.events import Severity
from etcdtui.model.health import Finding
from etcdtui.model.metric_findings import expiry
from etcdtui.model.quorum import quorum_status
from etcdtui.model.text import as_sentence, duration, sanitize
from etcdtui.ops.engine.data_checks import check_start
from etcdtui.providers.orchestrated import Orchestrated
from etcdtui.runtime.log_findings import LINES, complaints
from etcdtui.runtime.metrics import end_of
from etcdtui.runtime.worker import run_all

if TYPE_CHECKING:
    from etcdtui.runtime.open_cluster import OpenCluster

DIAGNOSIS_TIMEOUT = 5.0
"""Seconds that all of it may take; what is not found by then is left out."""
_CONNECT = 2.0
_DAY = 86_400.0


def gather(session: OpenCluster, snapshot: ClusterSnapshot) -> tuple[Finding, ...]:
    """Return the findings that a snapshot does not show; blocks for `DIAGNOSIS_TIMEOUT` seconds at most."""
    found: list[Finding] = []

    def read_for(
        read: Callable[[OpenCluster, ClusterSnapshot, EndpointRow], Iterable[Finding]], row: EndpointRow
    ) -> None:
        # What cannot be read is no fault of the cluster.
        with contextlib.suppress(EtcdtuiError):
            found.extend(read(session, snapshot, row))

    reads = (
        partial(read_for, read, row) for row in snapshot.rows for read in (_log, _data, _peer_certificate)
    )
    run_all(reads, "diagnose", DIAGNOSIS_TIMEOUT)
    return tuple(dict.fromkeys([*found, *_earlier_revision(snapshot)]))


def explained(found: Iterable[Finding], more: Iterable[Finding]) -> tuple[Finding, ...]:
    """Return the findings of a snapshot with those of `gather`: no node is to be started that must not."""
    more = tuple(more)
    lost = {finding.row for finding in more if finding.check == _LOST}
    follow = (
        replace(each, follows=_LOST, remedy="") if each.remedy == "start-node" and each.row in lost else each
        for each in found
    )
    return (*follow, *more)


_LOST = "lost data"


def _data(session: OpenCluster, snapshot: ClusterSnapshot, row: EndpointRow) -> Iterable[Finding]:
    """Find out whether a stopped node has what its member had; in Kubernetes that would take a pod."""
    node, stranger = row.node, snapshot.members_known and row.member is None
    if node is None or stranger or not node.run_state.has_ended or isinstance(session.provider, Orchestrated):
        return
    check = check_start(session.provider, snapshot, node.name)
    if check.problem:
        serves = quorum_status(snapshot).has_quorum
        severity, remedy = (Severity.WARNING, "replace-member") if serves else (Severity.CRITICAL, "")
        yield Finding(_LOST, severity, check.problem, remedy, row.key, as_sentence(check.hint))


def _log(session: OpenCluster, snapshot: ClusterSnapshot, row: EndpointRow) -> Iterable[Finding]:
    source = session.logs
    if source is None or row.node is None:
        return
    for finding in complaints(row.name, source.log_tail(row.node.name, LINES), snapshot.wall_time):
        # The finding about a member that is down already has the reason.
        if row.reading.answered or finding.check != "restarts":
            yield finding


def _peer_certificate(session: OpenCluster, snapshot: ClusterSnapshot, row: EndpointRow) -> Iterable[Finding]:
    urls = row.member.peer_urls if row.member is not None else ()
    for url in [url for url in urls if url.startswith("https:")][:1]:
        with contextlib.closing(session.provider.dial(url)) as reader:
            end = end_of(reader.certificate(_CONNECT))
        yield from expiry(end, snapshot.wall_time, f"the peer certificate of {sanitize(row.name, 60)}")


def _earlier_revision(snapshot: ClusterSnapshot) -> Iterable[Finding]:
    """Compare the revision with the highest one of the last day, and remember it.

    The raft index goes back, too, where a snapshot was restored; a leader that has just started only lags.
    """
    leader = snapshot.leader_row
    status = leader.reading.answer if leader is not None else None
    if status is None or snapshot.cluster_id is None:
        return
    file = paths.state_dir() / "revisions" / f"{snapshot.cluster_id:x}.json"
    with contextlib.suppress(OSError, ValueError, TypeError):
        revision, index, when = json.loads(file.read_bytes())
        ago = snapshot.wall_time - when
        if status.revision < revision and status.raft_index < index and ago < _DAY:
            before = f"{duration(ago)} ago" if ago >= 0 else "before"
            text = f"the revision is {status.revision}, and was {revision} {before}"
            yield Finding("restored data", Severity.WARNING, f"{text}: an older snapshot was restored")
            return
    with contextlib.suppress(OSError):
        file.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        text = json.dumps([status.revision, status.raft_index, snapshot.wall_time])
        paths.replace_file(file, text, durable=False)
