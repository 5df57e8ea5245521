"""Findings that only `etcdtui diagnose` looks for: in logs, data, peer certificates and earlier revisions."""

from __future__ import annotations

import contextlib
import json
from collections.abc import Callable, Iterable
from functools import partial
from typing import TYPE_CHECKING, NamedTuple

from etcdtui import paths
from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import ClusterSnapshot, EndpointRow
from etcdtui.model.events import Severity
from etcdtui.model.findings.base import not_checked
from etcdtui.model.findings.certificates import expiry
from etcdtui.model.health import Finding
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
"""Seconds for all sources together. A source that takes longer is reported as not checked."""
_CONNECT_TIMEOUT = 2.0
_DAY = 86_400.0


class Source(NamedTuple):
    """Reads facts that polling does not, and judges them. `SOURCES` lists them all."""

    check: str
    """The name under which a failure is reported as not checked."""
    read: Callable[..., Iterable[Finding]]
    """Takes the session, the snapshot and, with `per_row`, a row. May block and raise EtcdtuiError."""
    per_row: bool = True


def gather(session: OpenCluster, snapshot: ClusterSnapshot) -> tuple[Finding, ...]:
    """Run all sources in parallel, for at most `DIAGNOSIS_TIMEOUT` seconds."""
    jobs = [(source, row) for source in SOURCES for row in (snapshot.rows if source.per_row else (None,))]
    results: list[list[Finding]] = [[] for _ in jobs]
    errors = dict.fromkeys(range(len(jobs)), f"no result within {DIAGNOSIS_TIMEOUT:g} s")

    def run(index: int) -> None:
        source, row = jobs[index]
        try:
            results[index].extend(source.read(session, snapshot, *([row] if row else [])))
        except (EtcdtuiError, OSError) as error:
            errors[index] = str(error)
        else:
            del errors[index]

    run_all((partial(run, index) for index in range(len(jobs))), "diagnose", DIAGNOSIS_TIMEOUT)
    findings = [finding for result in results for finding in result]
    for index, error in errors.copy().items():
        source, row = jobs[index]
        reason = f"{row.name}: {error}" if row else error
        findings.append(not_checked(source.check, reason, row.key if row else ""))
    return tuple(dict.fromkeys(findings))


def _data(session: OpenCluster, snapshot: ClusterSnapshot, row: EndpointRow) -> Iterable[Finding]:
    """Find out whether a stopped node has what its member had; in Kubernetes that would take a pod."""
    node, stranger = row.node, snapshot.members_known and row.member is None
    if node is None or stranger or not node.run_state.has_ended or isinstance(session.provider, Orchestrated):
        return
    check = check_start(session.provider, snapshot, node.name)
    if check.problem:
        serves = quorum_status(snapshot).has_quorum
        severity, remedy = (Severity.WARNING, "replace-member") if serves else (Severity.CRITICAL, "")
        yield Finding("lost data", severity, check.problem, remedy, row.key, as_sentence(check.hint))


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
            end = end_of(reader.certificate(_CONNECT_TIMEOUT))
        yield from expiry(end, snapshot.wall_time, f"the peer certificate of {sanitize(row.name, 60)}")


def _earlier_revision(_: OpenCluster, snapshot: ClusterSnapshot) -> Iterable[Finding]:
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


SOURCES = (
    Source("logs", _log),
    Source("lost data", _data),
    Source("certificates", _peer_certificate),
    Source("restored data", _earlier_revision, per_row=False),
)
