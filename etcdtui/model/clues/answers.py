"""Unexpected responses: to etcdtui's own probes, and to the requests of applications."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from http import HTTPStatus

from etcdtui.model.clues.clue import Clue, ClueKind
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.codes import Code
from etcdtui.model.monitoring.traffic import DATA_METHODS, STREAMS, Traffic
from etcdtui.model.observed.evidence import Evidence
from etcdtui.model.observed.network import Layer
from etcdtui.model.text import duration, plural, si_bytes

MAX_PERIOD = 3600.0
MIN_ERRORS = 3
LARGE_RESPONSE = 1e6
_METHODS = (
    DATA_METHODS | STREAMS | {"Lock", "Campaign", "MemberAdd", "MemberPromote", "MemberRemove", "Defragment"}
)
_HTTP_CODES = {
    Code.HTTP_API_FAILS,
    Code.HTTP_API_HANGS,
    Code.HTTP_API_DISABLED,
    Code.CERTIFICATE_BREAKS_GATEWAY,
}
_REQUEST_CODES = {Code.REQUESTS_REFUSED, Code.REQUESTS_FAILING, Code.REQUESTS_TOO_LARGE, Code.QUORUM_LOST}
_LAYER_CODES = {
    Layer.DNS: Code.DNS_FAILS,
    Layer.TCP: Code.TCP_FAILS,
    Layer.MTU: Code.LARGE_PACKETS_LOST,
    Layer.TLS: Code.TLS_FAILS,
}
_NEEDS_LOGIN = ("etcdserver: user name is empty", "etcdserver: permission denied")
"""The probe has no user, so these responses show that the HTTP API works."""


def http_clues(evidence: Evidence, codes: Collection[str]) -> Iterator[Clue]:
    members: dict[tuple[str, str], list[str]] = {}
    for name, node in evidence.items():
        status, body = node.http_api or (HTTPStatus.OK, "")
        if node.http_error:
            members.setdefault(("fails:", node.http_error), []).append(name)
        elif status != HTTPStatus.OK and not any(refusal in body for refusal in _NEEDS_LOGIN):
            members.setdefault((f"returns {status}", body.strip()), []).append(name)
    if _HTTP_CODES.isdisjoint(codes):
        for (result, body), names in members.items():
            yield Clue(
                ClueKind.PROBE, tuple(names), f'a read through the HTTP API {result} "{body}"', example=body
            )


def probe_clues(evidence: Evidence, codes: Collection[str]) -> Iterator[Clue]:
    paths: dict[tuple[Layer, str], list[tuple[str, str, str]]] = {}
    for name, node in evidence.items():
        for url, probe in node.probes.items():
            if probe.failed and _LAYER_CODES.get(probe.failed) not in codes:
                paths.setdefault((probe.failed, re.sub(r"\d+", "", probe.error)), []).append(
                    (name, url, probe.error)
                )
    for (layer, _), failures in paths.items():
        sources, urls, (error, *_) = (tuple(dict.fromkeys(column)) for column in zip(*failures, strict=True))
        text = f'a probe fails at the {layer} layer with "{error}", for {", ".join(sorted(urls))}'
        yield Clue(ClueKind.PROBE, sources, text, example=error)


def request_clues(state: ClusterState, codes: Collection[str]) -> Iterator[Clue]:
    """Show the errors and the large responses that are below the thresholds of the findings."""
    errors: dict[str, int] = {}
    seconds: dict[str, float] = {}
    for row in state.rows:
        measures = state.measures.get(row.endpoint)
        traffic = measures.traffic if measures else ()
        periods = [period.of_others() for period in traffic if period.seconds < MAX_PERIOD]
        large = max(periods, key=_response_size, default=Traffic())
        if _response_size(large) >= LARGE_RESPONSE and Code.LARGE_READS not in codes:
            size = si_bytes(round(_response_size(large)))
            calls = (
                f"{plural(large.calls('Range').count, 'Range call')} in {duration(max(1.0, large.seconds))}"
            )
            text = f"large responses, {size} on average for {calls}; many gRPC clients accept at most 4 MiB"
            yield Clue(ClueKind.REQUESTS, (row.name,), text)
        for period in periods[-1:]:
            for method in sorted(_METHODS & period.methods.keys()):
                for code, count in period.errors(method).items():
                    if count >= MIN_ERRORS:
                        errors[f"{method} {code}"] = errors.get(f"{method} {code}", 0) + count
                        seconds[row.name] = max(1.0, period.seconds)
    if errors and _REQUEST_CODES.isdisjoint(codes):
        counts = ", ".join(
            f"{count:,} {kind}" for kind, count in sorted(errors.items(), key=lambda pair: -pair[1])
        )
        yield Clue(
            ClueKind.REQUESTS,
            tuple(seconds),
            f"gRPC errors in the last {duration(max(seconds.values()))}: {counts}",
        )


def _response_size(period: Traffic) -> float:
    """Return the mean size of a Range response; 0 if streams may have sent the bytes."""
    reads = period.calls("Range").count
    has_streams = period.methods.keys() & {"Snapshot", "RangeStream"} or period.events >= 10 * reads
    return 0.0 if has_streams or not reads else period.sent / reads
