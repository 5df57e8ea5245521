"""Samples every API server from the jump host, more often than kubectl could be started."""

import base64
import contextlib
import ctypes
import http.client
import ssl
import tempfile
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from itertools import pairwise
from pathlib import Path

import yaml

from tests.labs.hosts.machines import Machine
from tests.labs.kubeadm.cluster import ADMIN, Kubeadm

READY = "/readyz"
READ = "/api/v1/namespaces/default"
"""A read that the API server passes on to etcd."""


@dataclass
class Availability:
    samples: list[tuple[float, str, bool]] = field(default_factory=list)
    """The time of each response or timeout, the node, and whether the request succeeded."""

    @property
    def fewest_ready(self) -> int:
        """The lowest number of API servers whose latest request had succeeded."""
        latest = {node: True for _, node, _ in self.samples}
        fewest = len(latest)
        for _, node, ok in sorted(self.samples):
            latest[node] = ok
            fewest = min(fewest, sum(latest.values()))
        return fewest

    @property
    def outage(self) -> float:
        """The total of all gaps of more than a second between successful requests."""
        times = sorted(at for at, _, ok in self.samples if ok)
        return sum(after - before for before, after in pairwise(times) if after - before > 1)


@contextlib.contextmanager
def watched(
    cluster: Kubeadm, path: str = READY, interval: float = 0.5, timeout: float = 5
) -> Iterator[Availability]:
    """Request a path from each API server as the administrator, again and again, while the block runs."""
    availability, stop, tls = Availability(), threading.Event(), _admin_tls(cluster.nodes[0])

    def watch(node: Machine) -> None:
        with Path(f"/proc/{cluster.lab.jump.init()}/ns/net").open() as namespace:
            assert ctypes.CDLL(None).setns(namespace.fileno(), 0) == 0  # for this thread only
        connection = http.client.HTTPSConnection(node.address, 6443, timeout=timeout, context=tls)
        with contextlib.closing(connection):
            while True:
                is_last, ok = stop.is_set(), _succeeds(connection, path)
                availability.samples.append((time.monotonic(), node.name, ok))
                if is_last:
                    return
                stop.wait(interval)

    with ThreadPoolExecutor(len(cluster.nodes)) as pool:
        watchers = [pool.submit(watch, node) for node in cluster.nodes]
        try:
            yield availability
        finally:
            stop.set()
    for watcher in watchers:
        watcher.result()


def _succeeds(connection: http.client.HTTPSConnection, path: str) -> bool:
    try:
        connection.request("GET", path)
        response = connection.getresponse()
        response.read()
    except OSError, http.client.HTTPException:
        connection.close()
        return False
    return response.status == 200


def _admin_tls(node: Machine) -> ssl.SSLContext:
    user = yaml.safe_load(node.run("cat", ADMIN))["users"][0]["user"]
    tls = ssl.create_default_context(cafile=node.root / "etc/kubernetes/pki/ca.crt")
    with tempfile.NamedTemporaryFile(buffering=0) as file:
        file.write(b"".join(base64.b64decode(user[f"client-{part}-data"]) for part in ("certificate", "key")))
        tls.load_cert_chain(file.name)
    return tls
