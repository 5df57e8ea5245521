"""The status of five members, and single commands.

A whole process is compared with a whole process, and a poll on open connections with the same gRPC requests
on open connections.
"""

import sys
import threading
import time
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

from bench.measure import ETCDTUI, IMPORT_ETCD3, Row, command, cpu_ms, etcdctl, interleave, seconds
from etcdtui.model.cluster import ClusterState
from etcdtui.providers.base import Provider
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.runtime.polling.poller import Poller
from tests.support.etcd import running

POLL_INTERVAL = 0.02
BARE_STATUS = f"""{IMPORT_ETCD3}
calls = [client.maintenancestub.Status.future(etcdrpc.StatusRequest(), 5) for client in clients]
calls.append(clients[0].clusterstub.MemberList.future(etcdrpc.MemberListRequest(), 5))
calls.append(clients[0].maintenancestub.Alarm.future(etcdrpc.AlarmRequest(), 5))
for call in calls:
    print(call.result())
"""
BARE_GET = f"{IMPORT_ETCD3}\nprint(clients[0].get('key')[0])"


class OurPoll:
    """The console's poller, triggered manually."""

    def __init__(self, provider: Provider, members: int) -> None:
        self._published = threading.Condition()
        self._last: ClusterState | None = None
        self._members = members
        self._poller = Poller(provider, self._receive, refresh=3600)
        self._poller.start()

    def _receive(self, state: ClusterState) -> None:
        with self._published:
            self._last = state
            self._published.notify()

    def _has_all_since(self, began: float) -> bool:
        readings = [row.reading for row in self._last.rows] if self._last else []
        return sum(r.answered and (r.read_at or 0) >= began for r in readings) == self._members

    def poll(self) -> float:
        """Return the milliseconds until a state with a new response of every member is published."""
        time.sleep(POLL_INTERVAL)
        began = time.monotonic()
        self._poller.configure(paused=False)
        with self._published:
            if not self._published.wait_for(lambda: self._has_all_since(began), 20):
                raise TimeoutError("not all members responded")
        return (time.monotonic() - began) * 1000

    def close(self) -> None:
        self._poller.close()


class BarePoll:
    """Parallel Status requests through etcd3's stub.

    Args:
        urls: ``http://host:port``, or ``unix:/path`` for the socket of a tunnel.
    """

    def __init__(self, urls: list[str]) -> None:
        import etcd3  # can be imported only after etcdtui.etcd.rpc

        self._request = etcd3.etcdrpc.StatusRequest()
        self._clients = [etcd3.client(*url.removeprefix("http://").split(":")) for url in urls]

    def poll(self) -> float:
        """Return the milliseconds until every member has responded."""
        time.sleep(POLL_INTERVAL)
        began = time.monotonic()
        for call in [client.maintenancestub.Status.future(self._request, 20) for client in self._clients]:
            call.result()
        return (time.monotonic() - began) * 1000

    def close(self) -> None:
        for client in self._clients:
            client.close()


def run(root: Path, quick: bool) -> Iterator[Row]:
    rounds = 3 if quick else 41
    with running(root, 5, heartbeat_ms=100, election_ms=1000) as cluster:
        urls, first = cluster.urls, cluster.urls[0]
        with closing(OurPoll(EndpointsProvider("bench", urls), 5)) as ours, closing(BarePoll(urls)) as bare:
            figures = interleave(ours.poll, bare.poll, rounds * 2, warm_up=True)
        yield Row("one poll of 5 members", "the same requests with etcd3", "ms", 1.3, *figures)

        status = (*ETCDTUI, "status", "--endpoints", ",".join(urls))
        figures = interleave(
            lambda: cpu_ms(*status),
            lambda: cpu_ms(sys.executable, "-c", BARE_STATUS, *urls),
            rounds,
            warm_up=True,
        )
        yield Row("CPU of `etcdtui status`", "a Python script with etcd3", "ms", 1.25, *figures)

        cluster.etcdctl("put", "key", "value")
        figures = interleave(
            lambda: cpu_ms(*ETCDTUI, "get", "key", "--endpoints", first),
            lambda: cpu_ms(sys.executable, "-c", BARE_GET, first),
            rounds,
            warm_up=True,
        )
        yield Row("CPU of `etcdtui get`", "a Python script with etcd3", "ms", 1.3, *figures)

        leader = cluster.leader()
        next(proc for proc in cluster.procs if proc is not leader).kill()
        figures = interleave(
            lambda: seconds(_print_status, *status),
            lambda: seconds(_print_status, *etcdctl(*urls), "endpoint", "status"),
            1 if quick else 3,
        )
        yield Row("`etcdtui status`, 1 of 5 members down", "`etcdctl endpoint status`", "s", 1, *figures)


def _print_status(*argv: str) -> None:
    output = command(*argv, exit_codes=(0, 1))
    assert output.count("127.0.0.1") >= 4, output
