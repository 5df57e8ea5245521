"""The poller's connections and blocking reads. Each read becomes an `Observation`, even if it fails."""

import os
import threading
import time
from collections.abc import Callable
from functools import partial

from etcdtui.errors import CertificateRefused, EtcdtuiError, LoginRefused, NotPermitted, ProviderError
from etcdtui.etcd.api import EtcdReader
from etcdtui.model.cluster import NO_ANSWER
from etcdtui.providers.base import Provider
from etcdtui.runtime.monitoring.metrics import MetricsReader
from etcdtui.runtime.polling import cross_checks
from etcdtui.runtime.polling.readings import NobodyToAsk, best_endpoints, polled
from etcdtui.runtime.polling.refusals import Refusals
from etcdtui.runtime.polling.state import (
    AlarmList,
    MemberList,
    Metrics,
    MetricsOf,
    NodeList,
    Observation,
    Observed,
    PollerState,
    PollTopic,
    Source,
    Value,
)
from etcdtui.runtime.worker import report_internal_error

SESSION_CLOSED = "the connection to the cluster has been closed"


class ClusterReader:
    """Reads the sources of one cluster, each in one thread at a time."""

    def __init__(self, provider: Provider, on_disconnect: Callable[[], None]) -> None:
        self.provider = provider
        self._on_disconnect = on_disconnect
        self.refusals = Refusals(provider)
        self._scrapers: dict[str, MetricsReader] = {}
        self._lock = threading.Lock()
        self._apis: dict[str, EtcdReader] = {}
        self._is_closed = False

    def api(self, url: str) -> EtcdReader:
        """Return the connection to an endpoint. Raises ProviderError or ConfigError."""
        api = self._apis.get(url)
        if api is None and not self._is_closed:
            new_api = self.provider.dial(url)
            with self._lock:
                api = None if self._is_closed else self._apis.setdefault(url, new_api)
            if api is new_api:
                new_api.on_disconnect(self._on_disconnect)
            else:
                new_api.close()
        if api is None:
            raise ProviderError(SESSION_CLOSED)
        return api

    def disconnect(self, url: str) -> None:
        with self._lock:
            api = self._apis.pop(url, None)
        if api is not None:
            api.close()

    def close(self) -> None:
        with self._lock:
            self._is_closed, urls = True, list(self._apis)
        for url in urls:
            self.disconnect(url)

    def observe(self, source: Source, state: PollerState, started_at: float) -> Observation:
        waited = _cpu_wait_seconds()
        began = time.monotonic()
        try:
            value = self._read(source, state, started_at)
            return Observation(source, value, started_at, time.monotonic() - began)
        except EtcdtuiError as error:
            failure = error
        except Exception as error:  # noqa: BLE001  # without a result, the source would never be read again
            failure = ProviderError(report_internal_error("poll", error))
        value = NodeList(failure, state.known.members) if source is PollTopic.NODES else failure
        return Observation(source, value, started_at, time.monotonic() - began, _cpu_wait_seconds() - waited)

    def _read(self, source: Source, state: PollerState, started_at: float) -> Value:
        known = state.known
        timeout = state.settings.timeout
        match source:
            case str():
                return self._call(source, "status", lambda api: api.status(timeout))
            case PollTopic.MEMBERS:
                return self._ask(known, lambda url, api: MemberList(api.member_list(timeout), url))
            case PollTopic.ALARMS:
                return self._ask(known, lambda _url, api: AlarmList(api.alarms(timeout)))
            case PollTopic.NODES:
                observer = self.provider.observer
                observer.discover(known.members)
                nodes = observer.nodes_since(started_at)
                return NodeList(nodes, known.members, observer.search(polled(known)))
            case PollTopic.CROSS_CHECKS:
                compare_all = known.cross.all_compared_at < state.compare_all_after
                return cross_checks.run(known, self.api, timeout, compare_all=compare_all)
            case MetricsOf():
                return self._scrape(source.url, timeout, is_silent=known.readings[source.url].timed_out)

    def _scrape(self, url: str, timeout: float, *, is_silent: bool) -> Metrics:
        scraper = self._scrapers.setdefault(url, MetricsReader())
        scraper.read(url, self.api(url), timeout, is_silent=is_silent)
        return Metrics(scraper.measures().get(url), scraper.errors.get(url, ""))

    def _ask[T](self, known: Observed, call: Callable[[str, EtcdReader], T]) -> T:
        """Send a request to the most up-to-date endpoint that responds."""
        error: EtcdtuiError = NobodyToAsk(NO_ANSWER)
        for url in best_endpoints(known)[:3]:
            try:
                return self._call(url, "members", partial(call, url))
            except NotPermitted:
                raise
            except EtcdtuiError as problem:
                error = problem
        raise error

    def _call[T](self, url: str, purpose: str, call: Callable[[EtcdReader], T]) -> T:
        """Send a request, unless the endpoint just rejected our credentials. Retry if they were replaced."""
        key = f"{purpose} {url}"
        self.refusals.check(key)
        while True:
            try:
                answer = call(self.api(url))
            except (CertificateRefused, LoginRefused) as error:
                # The open connection would keep presenting the rejected credentials.
                self.disconnect(url)
                if not self.refusals.add(key, error):
                    raise
            else:
                self.refusals.accepted(key)
                return answer


def _cpu_wait_seconds() -> float:
    """Return the total seconds this thread has waited for a CPU, or 0 if the system does not report it."""
    try:
        # This runs for every poll of every member, and a file object would take twice as long.
        descriptor = os.open("/proc/thread-self/schedstat", os.O_RDONLY)
        try:
            return int(os.read(descriptor, 100).split()[1]) / 1e9
        finally:
            os.close(descriptor)
    except OSError:
        return 0.0
