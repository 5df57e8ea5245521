"""The `endpoint` and `version` commands."""

import argparse
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from typing import Any
from urllib.parse import urlsplit

import etcdtui
from etcdtui.cli.etcdctl.cluster import SelectedCluster, explained, opened, reason
from etcdtui.cli.etcdctl.go_text import go_duration_text, quoted, truth
from etcdtui.cli.etcdctl.lines import ERROR, LineError, pick
from etcdtui.cli.etcdctl.output import Texts, form_of, header, plain, show, write
from etcdtui.config.profiles import EndpointsProfile
from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdError, EtcdtuiError, ProviderError
from etcdtui.etcd.errors import is_permission_denied
from etcdtui.model.state.advertised import is_loopback
from etcdtui.model.text import si_bytes
from etcdtui.tasks import parallel

API = "3.6"
"""The etcd API version that this client implements."""
Asked = list[tuple[str, Any]]
"""(endpoint, response) pairs."""


def version(_args: argparse.Namespace) -> int:
    write([f"etcdtui version: {etcdtui.__version__}", f"API version: {API}"])
    return 0


def endpoint(args: argparse.Namespace) -> int:
    run, _ = pick(_VERBS, "endpoint", args.words)
    form_of(args)
    with opened(args) as cluster:
        return run(cluster, args)


def urls(cluster: SelectedCluster, args: argparse.Namespace) -> Sequence[str]:
    """Return the selected endpoints, or with ``--cluster`` all client URLs in the member list.

    Raises LineError.
    """
    if not args.cluster:
        return cluster.detected_endpoints()
    with explained("failed to fetch endpoints from etcd cluster member list: {}"):
        response = cluster.first(lambda api: api.ask("MemberList", cluster.timeout, linearizable=True))
    listed = [url for member in response.members for url in member.clientURLs]
    shared = {url for url in listed if listed.count(url) > 1 and is_loopback(url)}
    if not shared or isinstance(cluster.profile, EndpointsProfile):
        return listed

    # All members advertise one loopback URL, as on k0s. It would lead to the same member each time.
    by_member = _endpoints_by_member(cluster)
    return [
        by_member.get(member.ID) or _at_peer_host(url, member.peerURLs) if url in shared else url
        for member in response.members
        for url in member.clientURLs
    ]


def _endpoints_by_member(cluster: SelectedCluster) -> dict[int, str]:
    def member_id(url: str) -> int:
        with suppress(EtcdError, ProviderError):
            return int(cluster.at(url).ask("Status", cluster.timeout).header.member_id)
        return 0

    endpoints = cluster.detected_endpoints()
    return dict(zip(parallel("endpoint", member_id, endpoints), endpoints, strict=True))


def _at_peer_host(url: str, peer_urls: Sequence[str]) -> str:
    """Return a client URL with the host of the member's peer URL."""
    parts = urlsplit(url)
    host = urlsplit(peer_urls[0]).netloc.rpartition(":")[0]
    return parts._replace(netloc=f"{host}:{parts.port}").geturl()


def _query_all(
    cluster: SelectedCluster, args: argparse.Namespace, what: str, call: str, **fields: Any
) -> tuple[Asked, str]:
    """Query all endpoints in parallel. Return the responses in endpoint order, and the last error."""

    def ask(url: str) -> Any:
        try:
            return cluster.at(url).ask(call, cluster.timeout, **fields)
        except (EtcdError, ProviderError) as error:
            return error

    endpoints = urls(cluster, args)
    responses = []
    last = ""
    for url, answer in zip(endpoints, parallel("endpoint", ask, endpoints), strict=True):
        if isinstance(answer, EtcdtuiError):
            last = reason(answer)
            print(f"Failed to get the {what} of endpoint {url} ({last})", file=sys.stderr)
        else:
            responses.append((url, answer))
    return responses, last


def _status(cluster: SelectedCluster, args: argparse.Namespace) -> int:
    responses, error = _query_all(cluster, args, "status", "Status")
    show(
        args,
        None,
        lambda: [", ".join(_status_cells(url, answer)) for url, answer in responses],
        lambda: (line for url, answer in responses for line in _status_lines(url, answer, args)),
        lambda: (_STATUS, [_status_cells(url, answer) for url, answer in responses]),
        lambda: [{"Endpoint": url, "Status": plain(answer)} for url, answer in responses] or None,
    )
    return ERROR if error else 0


_STATUS = (
    "endpoint", "ID", "version", "storage version", "db size", "in use", "percentage not in use", "quota",
    "is leader", "is learner", "raft term", "raft index", "raft applied index", "errors",
    "downgrade target version", "downgrade enabled",
)  # fmt: skip


def _status_cells(url: str, m: Any) -> list[str]:
    free = 100 - m.dbSizeInUse * 100 // m.dbSize if m.dbSize else 0
    leads = m.leader == m.header.member_id
    return [
        url, f"{m.header.member_id:x}", m.version, m.storageVersion, si_bytes(m.dbSize),
        si_bytes(m.dbSizeInUse), f"{free}%", si_bytes(m.dbSizeQuota), truth(leads), truth(m.isLearner),
        str(m.raftTerm), str(m.raftIndex), str(m.raftAppliedIndex), ", ".join(m.errors),
        m.downgradeInfo.targetVersion, truth(m.downgradeInfo.enabled),
    ]  # fmt: skip


def _status_lines(url: str, m: Any, args: argparse.Namespace) -> Iterator[str]:
    yield from header(m, args)
    yield f'"Version" : {quoted(m.version)}'
    yield f'"StorageVersion" : {quoted(m.storageVersion)}'
    yield f'"DBSize" : {m.dbSize}'
    yield f'"DBSizeInUse" : {m.dbSizeInUse}'
    yield f'"DBSizeQuota" : {m.dbSizeQuota}'
    yield f'"Leader" : {m.leader}'
    yield f'"IsLearner" : {truth(m.isLearner)}'
    yield f'"RaftIndex" : {m.raftIndex}'
    yield f'"RaftAppliedIndex" : {m.raftAppliedIndex}'
    yield f'"Errors" : [{" ".join(m.errors)}]'
    yield f'"Endpoint" : {quoted(url)}'
    yield f'"DowngradeTargetVersion" : {quoted(m.downgradeInfo.targetVersion)}'
    yield f'"DowngradeEnabled" : {truth(m.downgradeInfo.enabled)}'
    yield ""


def _hashkv(cluster: SelectedCluster, args: argparse.Namespace) -> int:
    responses, error = _query_all(cluster, args, "hash", "HashKV", revision=args.rev or 0)

    def lines() -> Texts:
        for url, m in responses:
            yield from header(m, args)
            yield f'"Endpoint" : {quoted(url)}'
            yield f'"Hash" : {m.hash}'
            yield f'"HashRevision" : {m.hash_revision}'
            yield ""

    cells = [[url, str(m.hash), str(m.hash_revision)] for url, m in responses]
    show(
        args,
        None,
        lambda: map(", ".join, cells),
        lines,
        lambda: (("endpoint", "hash", "hash_revision"), cells),
        lambda: [{"Endpoint": url, "HashKV": plain(answer)} for url, answer in responses] or None,
    )
    if error:
        raise LineError(error, ERROR)
    return 0


def _health(cluster: SelectedCluster, args: argparse.Namespace) -> int:
    endpoints = urls(cluster, args)
    checked = sorted(
        parallel("endpoint", lambda url: (url, *_check(cluster, url)), endpoints),
        key=lambda result: result[1],
    )
    results = [(url, go_duration_text(took), error) for url, took, error in checked]
    if form_of(args) == "simple":
        healthy = [(url, took) for url, took, error in results if not error]
        write(f"{u} is healthy: successfully committed proposal: took = {t}" for u, t in healthy)
        for url, _, error in results:
            if error:
                print(f"{url} is unhealthy: failed to commit proposal: {error}", file=sys.stderr)
    else:
        _show_health(args, results)
    if any(error for _, _, error in results):
        raise LineError("unhealthy cluster", ERROR)
    return 0


def _check(cluster: SelectedCluster, url: str) -> tuple[float, str]:
    """Return the duration of a linearizable read, and an error message if the endpoint is unhealthy."""
    began = time.monotonic()
    try:
        cluster.at(url).ask("Range", cluster.timeout, key=b"health")
    except (EtcdError, ProviderError) as error:
        # A permission error also requires consensus, so it proves that the endpoint is healthy.
        if not (isinstance(error, EtcdError) and is_permission_denied(error)):
            return time.monotonic() - began, reason(error)
    took = time.monotonic() - began
    try:
        alarms = cluster.at(url).ask("Alarm", cluster.timeout).alarms
    except EtcdError, ProviderError:
        return took, "Unable to fetch the alarm list"
    kinds = "".join(f"{ALARMS.get(alarm.alarm, 'UNKNOWN')} " for alarm in alarms)
    return took, f"Active Alarm(s): {kinds}" if kinds else ""


ALARMS = {1: "NOSPACE", 2: "CORRUPT"}


def _show_health(args: argparse.Namespace, results: Sequence[tuple[str, str, str]]) -> None:
    def lines() -> Texts:
        for url, took, error in results:
            yield f'"Endpoint" : {quoted(url)}'
            yield f'"Health" : {truth(not error)}'
            yield f'"Took" : {took}'
            yield f'"Error" : {error}'
            yield ""

    show(
        args,
        None,
        list,
        lines,
        lambda: (("endpoint", "health", "took", "error"), [[u, truth(not e), t, e] for u, t, e in results]),
        lambda: [
            {"endpoint": url, "health": not error, "took": took, **({"error": error} if error else {})}
            for url, took, error in results
        ],
    )


_VERBS: dict[str, Callable[[SelectedCluster, argparse.Namespace], int]] = {
    "status": _status,
    "health": _health,
    "hashkv": _hashkv,
}
