"""A real cluster that is reachable only through `etcd gateway` (a load balancer) or `etcd grpc-proxy`."""

import contextlib
import socket
import subprocess

from tests.support.etcd import free_ports, make_cluster
from tests.support.tools import CURRENT
from tests.support.waiting import wait_until


@contextlib.contextmanager
def behind(kind, root, size=3, version=CURRENT):
    """Yield the cluster and the URL of the proxy. Nothing listens at the advertised client URLs."""
    cluster = make_cluster(root, size, version)
    port, *closed = free_ports(1 + size)
    for proc, advertised in zip(cluster.procs, closed, strict=True):
        proc.argv[proc.argv.index("--advertise-client-urls") + 1] = f"http://127.0.0.1:{advertised}"
    members = ",".join(url.removeprefix("http://") for url in cluster.urls)
    argv = [
        cluster.procs[0].binary,
        kind,
        "start",
        f"--endpoints={members}",
        f"--listen-addr=127.0.0.1:{port}",
    ]
    if kind == "grpc-proxy":
        argv += [f"--advertise-client-url=127.0.0.1:{port}", f"--data-dir={root}/proxy"]
    try:
        cluster.start()
        cluster.wait_healthy()
        with (root / "proxy.log").open("wb") as log, subprocess.Popen(argv, stdout=log, stderr=log) as proxy:
            try:
                wait_until(lambda: _listens(port), "the proxy listens")
                yield cluster, f"http://127.0.0.1:{port}"
            finally:
                proxy.kill()
    finally:
        cluster.close()


def _listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0
