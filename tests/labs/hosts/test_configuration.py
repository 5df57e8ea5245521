"""Certificates and settings on real hosts: findings, the check before a restart, and a crash-looping unit."""

from contextlib import contextmanager

import pytest

from etcdtui.errors import GuardRefused
from etcdtui.model.findings.rules import ranked
from etcdtui.providers.settings.facts import read_facts
from tests.labs.hosts.clusters import LabCluster
from tests.labs.hosts.opened import opened
from tests.support.authority import SERVER, Authority
from tests.support.notes import note_lines
from tests.support.pki import make_pki
from tests.support.waiting import wait_until

pytestmark = pytest.mark.timeout(480)
ENV_FILE, PEER = "/etc/default/etcd", "/etc/etcd-peer"


class PeerTlsCluster(LabCluster):
    """Debian's unit, a unit with flags and a static pod, with TLS on both ports."""

    def __init__(self, lab, directory):
        self.ca = Authority()
        make_pki(directory, ips=[machine.address for machine in lab.nodes])
        super().__init__(lab, ("systemd", "unit", "static"), directory)

    @property
    def initial(self):
        return super().initial.replace("http:", "https:")

    def settings(self, machine):
        url = f"https://{machine.address}:2380"
        return super().settings(machine) | {
            "listen-peer-urls": url,
            "initial-advertise-peer-urls": url,
            "peer-cert-file": f"{PEER}/peer.pem",
            "peer-key-file": f"{PEER}/key.pem",
            "peer-trusted-ca-file": f"{PEER}/ca.pem",
        }

    def issue(self, machine, **options):
        certificate, key = self.ca.issue(names=[machine.address], **options)
        # Some tools put the key into the certificate file too.
        machine.write(f"{PEER}/peer.pem", (certificate + key).decode(), 0o644)
        machine.write(f"{PEER}/key.pem", key.decode(), 0o644)
        machine.write(f"{PEER}/ca.pem", self.ca.pem.decode(), 0o644)


def refusal(seen, action, node=""):
    with pytest.raises(GuardRefused) as error:
        seen.session.prepare(action, seen.row(node) if node else None)
    return error.value.message


def messages(seen):
    return [
        f.message
        for f in ranked(seen.session.diagnosis.run().findings)
        if f.check in ("certificates", "settings")
    ]


@contextmanager
def with_peer_tls(hosts, root):
    cluster = PeerTlsCluster(hosts, root / "pki")
    for machine in hosts.nodes:
        cluster.issue(machine)
    cluster.up()
    with opened(hosts, root) as seen:
        seen.settled()
        yield cluster, seen


def test_restart_is_refused_while_files_or_settings_would_keep_a_member_out(hosts, tmp_path):
    n1, _, n3 = hosts.nodes
    with with_peer_tls(hosts, tmp_path) as (cluster, seen):
        assert read_facts(seen.provider, seen.session.state(), 60).unchecked == ()
        assert "PRIVATE" not in repr(seen.provider.inspector.node_config("n1"))

        cluster.issue(n3, days=-1)
        assert f"the peer certificate of n3 ({PEER}/peer.pem) expired" in refusal(seen, "restart-node", "n1")
        cluster.issue(n3)
        original = n1.run("cat", ENV_FILE)
        n1.write(ENV_FILE, f"{original}\nETCD_DATA_DIR=/var/lib/etcd/other\n")
        assert "has no member data" in refusal(seen, "rolling-restart")
        n1.write(ENV_FILE, original)
        assert "allow a restart" in " ".join(note_lines(seen.session.prepare("restart-node", seen.row("n1"))))


@pytest.mark.long
def test_further_faults_of_files_and_settings_are_named(hosts, tmp_path):
    n1, n2, n3 = hosts.nodes
    with with_peer_tls(hosts, tmp_path) as (cluster, seen):
        assert messages(seen) == []
        cluster.issue(n3, usages=[SERVER])
        assert "clientAuth" in refusal(seen, "rolling-restart")
        cluster.issue(n3)
        n2.write(f"{PEER}/key.pem", cluster.ca.issue()[1].decode(), 0o644)
        assert messages(seen) == [
            f"the peer certificate of n2 ({PEER}/peer.pem) does not match its key {PEER}/key.pem"
        ]
        cluster.issue(n2)
        n1.run("chmod", "600", f"{PEER}/key.pem")
        assert "is not readable for etcd's account" in refusal(seen, "restart-node", "n1")
        n1.run("chmod", "644", f"{PEER}/key.pem")

        original = n1.run("cat", ENV_FILE)
        for line, text in (
            ("ETCD_QUOTA_BACKEND_BYTES=8GB", f"quota-backend-bytes=8GB ({ENV_FILE}) is not an integer"),
            ("ETCD_LISTEN_METRICS_URLS=http://192.0.2.1:2382", "does not have the address 192.0.2.1"),
            (f"ETCD_PEER_TRUSTED_CA_FILE={PEER}/gone.pem", "gone.pem) does not exist"),
        ):
            n1.write(ENV_FILE, f"{original}\n{line}\n")
            assert text in refusal(seen, "rolling-restart")
        n1.write(ENV_FILE, f"{original}\nETCD_ELECTION_TIMEOUT=3000\n")
        assert messages(seen) == [
            "the members have different values of election-timeout: 3000 ms (n1), 1000 ms (n2, n3)"
        ]
        n1.write(ENV_FILE, original)
        unit = "/etc/systemd/system/kvstore.service"
        n2.run("sh", "-c", f"sed -i 's/--heartbeat-interval/--heartbeat/' {unit}; systemctl daemon-reload")
        assert "flag provided but not defined: -heartbeat" in refusal(seen, "restart-node", "n2")
        # The fault of another member does not block this restart.
        assert "allow a restart" in " ".join(note_lines(seen.session.prepare("restart-node", seen.row("n1"))))
        seen.done("restart-node", "n1")


def test_recovery_stops_a_looping_unit_and_uses_the_current_peer_url(hosts, tmp_path):
    """The survivor's peer port has changed, and the WAL of another member is damaged."""
    cluster, (n1, n2, n3) = LabCluster(hosts, ("unit",) * 3), hosts.nodes
    cluster.up()
    cluster.etcdctl(n1, "put", "color", "blue")
    unit = "/etc/systemd/system/kvstore.service"
    for machine in (n3, n2, n1):
        cluster.stays_dead(machine)
    n1.run("sh", "-c", f"sed -i -E 's/(peer-urls=[^ ]*):2380/\\1:2390/g' {unit}; systemctl daemon-reload")
    n2.run("sh", "-c", f"sed -i 's/RestartSec=1s/RestartSec=20s/' {unit}; systemctl daemon-reload")
    n2.run("sh", "-c", "printf XXXXXXXX | dd of=$(ls /srv/kv/member/wal/*.wal) bs=1 seek=300 conv=notrunc")
    n2.run("systemctl", "start", "--no-block", "kvstore")

    def state():
        return n2.run("systemctl", "show", "-P", "SubState", "kvstore").strip()

    wait_until(lambda: state() == "auto-restart", "the unit waits for its next attempt", 30)
    with opened(hosts, tmp_path) as seen:
        seen.until(lambda s: len(s.nodes) == 3 and s.nodes[1].run_state == "failed")
        assert "damaged data" in [finding.check for finding in ranked(seen.session.diagnosis.run().findings)]
        seen.until(lambda s: s.nodes[1].run_state == "failed", 40)
        plan = seen.session.prepare("recover-quorum", None, {"node": "n1"})
        assert plan.steps[0].title == "stop n2"
        result = seen.session.execute(plan, override="lab")
        assert result.outcome == "done", result.message
    assert state() in ("dead", "failed")
    assert f"http://{n1.address}:2390" in cluster.etcdctl(n1, "member", "list")
    assert "blue" in cluster.etcdctl(n1, "get", "color")
