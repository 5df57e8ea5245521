"""A peer that etcd marks as inactive is critical, unless its heartbeats show that the link works."""

import contextlib
import socket
import subprocess
import sys
from dataclasses import replace
from urllib.parse import urlsplit
from urllib.request import urlopen

import pytest
from prometheus_client.parser import text_string_to_metric_families

from etcdtui.model.findings.metrics import performance
from etcdtui.model.monitoring.metrics import ACTIVE_PEERS, PEER_BYTES, STARTED, Scrape, measure
from tests.support.etcd import CURRENT, free_ports, make_cluster
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until
from tests.ui.scripted import healthy

BROKEN = [("peers-disconnected", "critical")]
STALE = [("peer-marked-inactive", "warning")]


@pytest.mark.parametrize(
    ("seconds", "received", "was_active", "expected"),
    [(20, 960, False, STALE), (20, 520, False, BROKEN), (10, 960, False, BROKEN), (20, 960, True, BROKEN)],
    ids=["all heartbeats", "one peer is silent", "too early to tell", "it has just failed"],
)
def test_only_heartbeats_show_that_the_link_works(seconds, received, was_active, expected):
    state = healthy()
    n1, n2, n3 = state.rows

    def scrape(age, received, *peers):
        families = {
            STARTED: {("",): state.wall_time - 600},
            ACTIVE_PEERS: {("", "own", peer.key): 1 for peer in peers},
            PEER_BYTES: {("", "0"): received, ("", n3.key): 0 if age else 50_000},
        }
        return Scrape(state.taken_at - age, families)

    before = (n2, n3) if was_active else (n3,)
    measures = {
        n1.endpoint: measure([scrape(seconds, 0, *before), scrape(0, received, n3)]),
        n2.endpoint: measure([scrape(seconds, 0, n1, n3), scrape(0, 1040, n1, n3)]),
    }
    findings = performance(replace(state, measures=measures))
    assert [(finding.code, finding.severity.value) for finding in findings] == expected


def unanswered_message(sender, receiver):
    """Start the sender, and return the connection of its raft message to the receiver, which is down."""
    with socket.create_server(("127.0.0.1", urlsplit(receiver.peer_url).port)) as listener:
        listener.settimeout(scaled_timeout(30))
        sender.start()
        while True:
            connection, _ = listener.accept()
            if connection.recv(100).startswith(b"POST /raft "):
                return connection
            connection.close()


@pytest.mark.long
@pytest.mark.timeout(300)
@pytest.mark.parametrize("version", ["3.4", CURRENT])
def test_late_error_of_a_message_is_a_warning_until_a_restart(tmp_path, version):
    (port,) = free_ports(1)

    def network_findings():
        with urlopen(f"http://127.0.0.1:{port}/metrics", timeout=scaled_timeout(10)) as response:
            families = text_string_to_metric_families(response.read().decode())
        samples = {family.name: family.samples for family in families}
        return [
            (sample.labels["code"], sample.labels["severity"])
            for sample in samples.get("etcdtui_findings", ())
            if sample.value and sample.labels["check"] == "network"
        ]

    with contextlib.closing(make_cluster(tmp_path, 3, version, election_ms=2000)) as cluster:
        n1, n2, n3 = cluster.procs
        with unanswered_message(n1, n2):
            n2.start()
            n3.start()
            cluster.wait_healthy()
            (listed,) = (
                line for line in cluster.etcdctl("member", "list").splitlines() if n3.peer_url in line
            )
            cluster.etcdctl("move-leader", listed.split(",")[0])

        argv = [sys.executable, "-m", "etcdtui", "record", "--endpoints", ",".join(cluster.urls)]
        with subprocess.Popen([*argv, "--listen", str(port)]) as recorder:
            try:
                wait_until(lambda: network_findings() == STALE, "record warns", 60, 0.5, ignore=OSError)
                with pytest.raises(subprocess.CalledProcessError, match="unhealthy cluster"):
                    cluster.etcdctl(
                        "member", "add", "x", "--peer-urls=http://127.0.0.1:1", endpoints=[n1.client_url]
                    )

                n1.kill()
                n1.start()
                cluster.wait_healthy()
                wait_until(lambda: not network_findings(), "the warning has ended", 60, 0.5)
            finally:
                recorder.kill()
