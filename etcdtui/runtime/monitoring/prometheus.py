"""Loads chart data from an existing Prometheus server, which usually has a longer history than etcdtui."""

import json
import math
import re
from collections.abc import Iterator
from dataclasses import dataclass
from urllib.parse import urlsplit

from etcdtui.errors import ProviderError
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.redaction import without_secrets
from etcdtui.model.text import sanitize
from etcdtui.model.untrusted import read_json
from etcdtui.model.views.charts import CHARTS, Values
from etcdtui.providers import http_client

_TIMEOUT = 10.0
_MAX_RESPONSE_BYTES = 4 << 20
_MIN_RATE_WINDOW = 300
"""Minimum window for ``rate()`` in seconds. It covers four samples at a one-minute scrape interval."""


def _queries(labels: str, member: int | None, window: int) -> dict[str, str]:
    """Return the PromQL query for each chart of a member, by chart key.

    Other processes on the same machine can export metrics with the same names, so each query is joined with
    the member's ``etcd_server_id`` series.
    """
    ours = labels if member is None else f'{labels}, server_id="{member:x}"'
    cluster_filter = f"and on (job, instance, pod, namespace) etcd_server_id{{{ours}}}"

    def now(metric: str) -> str:
        return f"({metric}{{{labels}}} {cluster_filter})"

    def rate(metric: str) -> str:
        return f"(rate({metric}{{{labels}}}[{window}s]) {cluster_filter})"

    def p99(metric: str) -> str:
        return f"histogram_quantile(0.99, sum by (le) ({rate(f'{metric}_duration_seconds_bucket')}))"

    trips = "etcd_network_peer_round_trip_time_seconds"
    return {
        "fsync": p99("etcd_disk_wal_fsync"),
        "db_commit": p99("etcd_disk_backend_commit"),
        "round_trip": f"max({rate(f'{trips}_sum')} / {rate(f'{trips}_count')})",
        "proposals": f"sum({rate('etcd_server_proposals_committed_total')})",
        "size": f"max({now('etcd_mvcc_db_total_size_in_bytes')})",
        "memory": f"max({now('process_resident_memory_bytes')})",
        "received": f"sum({rate('etcd_network_client_grpc_received_bytes_total')})",
        "watchers": f"max({now('etcd_debugging_mvcc_watcher_total')})",
    }


@dataclass(frozen=True, slots=True)
class Prometheus:
    """Client for the Prometheus HTTP API, which Thanos, Mimir and VictoriaMetrics also implement."""

    url: str
    """Base URL, without ``/api/v1``."""
    namespace: str = ""
    """Namespace of the members' pods, if they run in Kubernetes."""

    def charts(
        self, state: ClusterState, row: EndpointRow, until: float, seconds: float, count: int
    ) -> dict[str, Values]:
        """Return `count` evenly spaced samples per chart for a member; see `History.charts`.

        Raises ProviderError if Prometheus does not respond or has no metrics for the member.
        """
        window = round(max(_MIN_RATE_WINDOW, 2 * seconds / count))
        for labels in _labels(state, row, self.namespace):
            queries = _queries(labels, row.member_id, window)
            samples = {chart.key: self._range(queries[chart.key], until, seconds, count) for chart in CHARTS}
            if any(value is not None for values in samples.values() for value in values):
                return samples
        raise ProviderError(
            f"{self._public_url} has no metrics for {sanitize(row.name, 60)}",
            "check that the member is a scrape target",
        )

    def _range(self, query: str, until: float, seconds: float, count: int) -> Values:
        step = seconds / count
        first = until - seconds + step
        answer = self._query_range({"query": query, "start": first, "end": until, "step": step})
        values: list[float | None] = [None] * count
        for moment, value in answer:
            place = round((moment - first) / step)
            if 0 <= place < count and math.isfinite(value):
                values[place] = value
        return values

    @property
    def _public_url(self) -> str:
        return without_secrets(self.url)

    def _query_range(self, query: dict[str, object]) -> list[tuple[float, float]]:
        url = f"{self.url.rstrip('/')}/api/v1/query_range"
        try:
            answer = http_client.send(url, form=query, timeout=_TIMEOUT, max_bytes=_MAX_RESPONSE_BYTES)
            if not answer.is_ok:
                raise ProviderError(f"{self._public_url}: HTTP status {answer.status}: {_reason(answer)}")
            result = read_json(answer.body)["data"]["result"]
            return [(float(moment), float(value)) for series in result for moment, value in series["values"]]
        except (OSError, ValueError, KeyError, TypeError) as error:
            reason = sanitize(str(error), 200)
            raise ProviderError(f"{self._public_url} returned no metrics: {reason}") from None


def _labels(state: ClusterState, row: EndpointRow, namespace: str) -> Iterator[str]:
    """Yield label selectors that may identify a member: first by instance address, then by pod name.

    The port is ignored if no other member has the same host.
    """
    host = urlsplit(row.endpoint).hostname or ""
    netloc = urlsplit(row.endpoint).netloc
    alone = sum(urlsplit(other.endpoint).hostname == host for other in state.rows) == 1
    address = re.escape(host) + "(:.*)?" if alone else re.escape(netloc)
    yield f"instance=~{json.dumps(address)}"
    if row.node is not None:
        pod = f"pod={json.dumps(sanitize(row.node.name, 253))}"
        yield f"{pod}, namespace={json.dumps(namespace)}" if namespace else pod


def _reason(answer: http_client.HttpAnswer) -> str:
    try:
        return sanitize(str(read_json(answer.body)["error"]), 200)
    except ValueError, KeyError, TypeError:
        return sanitize(answer.reason, 200)
