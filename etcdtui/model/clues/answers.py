"""Unexpected responses: to etcdtui's own probes, and to the requests of applications."""

import re
from collections import Counter
from collections.abc import Collection, Iterator
from http import HTTPStatus

from etcdtui.model.clues.clue import Clue, ClueKind
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.grpc_causes import GAVE_UP
from etcdtui.model.findings.requests import RECENT, Errors, errors_of
from etcdtui.model.monitoring.traffic import Traffic
from etcdtui.model.observed.evidence import Evidence
from etcdtui.model.observed.network import Layer
from etcdtui.model.text import duration, plural, si_bytes

MAX_PERIOD = 3600.0
MIN_ABANDONED = 3
"""Healthy clients cancel a request now and then."""
LARGE_RESPONSE = 1e6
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
    if _REQUEST_CODES.isdisjoint(codes):
        yield from _error_clues(state)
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


def _error_clues(state: ClusterState) -> Iterator[Clue]:
    """Sum up the errors of all members. The counters have no times, so the text names the period."""
    shown = [
        (row.name, errors, period)
        for row in state.rows
        for errors in errors_of(state, row)
        if (period := _period_to_show(errors))
    ]
    if not shown:
        return

    def quiet(errors: Errors) -> float:
        return errors.quiet.seconds if errors.quiet else 0.0

    counts = Counter[tuple[str, str]]()
    reasons: dict[tuple[str, str], set[str]] = {}
    for _, errors, period in sorted(shown, key=lambda item: (quiet(item[1]) > 0, -item[1].count(item[2]))):
        counts[errors.method, errors.code] += errors.count(period)
        messages = (message for reason in errors.reasons for message in (reason.error, *reason.also))
        reasons.setdefault((errors.method, errors.code), set()).update(messages)

    kinds = []
    for (method, code), count in counts.items():
        error, *others = reasons[method, code] or {""}
        is_known = error and not others and code != "Unknown"
        kinds.append(f"{count:,} {method} {code}" + (f' ("{error}")' if is_known else ""))

    longest = max(period.seconds for _, _, period in shown)
    text = f"gRPC errors in the last {duration(max(1.0, longest))}"
    if all(period is errors.periods[-1] for _, errors, period in shown):
        text = f"gRPC errors since etcd started, {duration(max(1.0, longest))} ago"
    if (silence := min(quiet(errors) for _, errors, _ in shown)) >= 1:
        text += f" (none in the last {duration(silence)})"
    members = tuple(dict.fromkeys(name for name, _, _ in shown))
    is_old = longest > MAX_PERIOD and silence > 0
    yield Clue(ClueKind.REQUESTS, members, f"{text}: {', '.join(kinds)}", is_minor=is_old)


def _period_to_show(errors: Errors) -> Traffic | None:
    """Return the shortest period that covers all recent errors. None if they are normal or over."""
    period = None
    for candidate in errors.periods:
        # Every member that has run for long has seen elections and timeouts.
        if candidate.seconds < MAX_PERIOD or not errors.passes:
            period = candidate
        if candidate.seconds >= RECENT:
            break
    excuses = [errors.excuse(candidate) for candidate in errors.periods if errors.count(candidate)]
    if period is None or all(excuse and not excuse.is_shown for excuse in excuses):
        return None
    needed = MIN_ABANDONED if errors.passes and GAVE_UP in errors.reasons else 1
    return period if errors.count(period) >= needed else None


def _response_size(period: Traffic) -> float:
    """Return the mean size of a Range response; 0 if streams may have sent the bytes."""
    reads = period.calls("Range").count
    has_streams = period.methods.keys() & {"Snapshot", "RangeStream"} or period.events >= 10 * reads
    return 0.0 if has_streams or not reads else period.sent / reads
