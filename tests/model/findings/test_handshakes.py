"""The logs of a recorded incident are replaced: db-2 has no leader, and db-0 and db-1 serve."""

import json
from dataclasses import replace
from datetime import UTC, datetime

import pytest

from etcdtui.etcd.log_groups import group_warnings
from etcdtui.model.findings.causes import handshakes
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.rules import manual_of
from tests.incidents.replay import FOLDER, Recording, replay

UNKNOWN_CA = "x509: certificate signed by unknown authority"
PLAIN_TEXT = "tls: first record does not look like a TLS handshake"
PEER_PORT = "rejected connection on peer endpoint"


class Logs:
    def __init__(self):
        self.recording = Recording.read(FOLDER / "pod-has-a-new-ca.yaml")
        self.incident = self.recording.incident
        for node in self.incident.evidence.values():
            node.warnings, node.starts = (), ()

    def add(self, pod, message, error, fields, times=100, step=0.1, age=1.0):
        now = self.incident.state.wall_time
        stamps = (datetime.fromtimestamp(now - age - step * n, UTC) for n in reversed(range(times)))
        entry = {"msg": message, "error": error, **fields}
        lines = (
            json.dumps(
                {"level": "warn", "ts": stamp.strftime("%Y-%m-%dT%H:%M:%S.%fZ"), **entry}, separators=",:"
            )
            for stamp in stamps
        )
        self.incident.evidence[pod].warnings += group_warnings(lines)

    def accepts(self, pod, source, error, message=PEER_PORT, **timing):
        node = self.incident.evidence.get(source)
        self.add(pod, message, error, {"remote-addr": f"{node.pod.address if node else source}:41"}, **timing)

    def dials(self, pod, target, error):
        fields = {"remote-peer-id": self.incident.state.find(target).member.hex_id}
        self.add(pod, "prober detected unhealthy status", error, fields, times=4)

    def finding(self):
        return next((item for item in replay(self.recording) if item.code is Code.TLS_FAILS), None)


@pytest.fixture
def logs():
    return Logs()


@pytest.mark.parametrize(
    ("pod", "error", "advice", "restarts"),
    [
        ("db-2", UNKNOWN_CA, "certificate of db-0 to key ca.crt of secret/db-peer-tls", True),
        ("db-0", UNKNOWN_CA, "replace key tls.crt of secret/db-peer-tls", True),
        ("db-0", "transport: certificate serial 1f revoked", "key tls.crt of secret/db-peer-tls", False),
        ("db-0", "x509: certificate specifies an incompatible key usage", "serverAuth and clientAuth", False),
        ("db-0", "x509: too many intermediates for path length constraint", "reissue key tls.crt", False),
        ("db-0", 'tls: "10.0.0.1" does not match any of DNSNames ["a"]', "or remove the NAT", False),
        ("db-0", "tls: client didn't provide a certificate", "set peer-cert-file", True),
        (
            "db-0",
            "tls: client offered only unsupported versions: [303]",
            "agree with the other members",
            True,
        ),
        ("db-2", "client certificate authentication failed", "make peer-cert-allowed-cn", True),
    ],
)
def test_only_the_failing_pod_is_restarted_and_only_if_the_repair_needs_it(
    logs, pod, error, advice, restarts
):
    logs.accepts(pod, "db-0" if pod == "db-2" else "db-2", error)
    finding = logs.finding()
    manual = manual_of(finding)

    assert finding.certainty == "confirmed" and finding.message.endswith(error) and not finding.remedies
    assert advice in manual
    assert ("delete pod db-2`" in manual) == restarts == ("delete pod" in manual) and "restart" not in manual


def test_name_that_a_dialed_certificate_lacks_is_added(logs):
    logs.dials("db-0", "db-2", "x509: certificate is valid for a.example, not b.example")
    assert manual_of(logs.finding()).endswith("of secret/db-peer-tls with its current names and b.example")


def test_alert_without_a_reason_confirms_nothing(logs):
    logs.dials("db-2", "db-0", "remote error: tls: bad certificate")
    finding = logs.finding()

    assert finding.certainty == "likely" and "db-0" in str(finding.verify)
    assert "delete pod" not in manual_of(finding)


@pytest.mark.parametrize(
    ("source", "error", "options"),
    [
        pytest.param("db-0", UNKNOWN_CA, {"times": 9}, id="one probe"),
        pytest.param("db-0", UNKNOWN_CA, {"step": 5}, id="many diagnoses"),
        pytest.param("db-0", PLAIN_TEXT, {}, id="probes of a pod without a shell"),
        pytest.param("db-0", "EOF", {}, id="port check"),
        pytest.param("db-0", UNKNOWN_CA, {"age": handshakes.MAX_AGE + 5}, id="over"),
        pytest.param("203.0.113.9", UNKNOWN_CA, {}, id="no member"),
        pytest.param("db-0", UNKNOWN_CA, {"message": "rejected connection on client endpoint"}, id="client"),
        pytest.param("db-0", UNKNOWN_CA, {"message": "rejected connection"}, id="unknown port"),
    ],
)
def test_other_rejections_explain_no_member(logs, source, error, options):
    logs.accepts("db-2", source, error, **options)
    assert logs.finding() is None


def test_member_that_its_peers_reach_is_not_restarted(logs):
    state = logs.incident.state
    peers = frozenset(row.key for row in state.rows)
    measures = {url: replace(item, active_peers=peers) for url, item in state.measures.items()}
    incident = replace(logs.incident, state=replace(state, measures=measures))
    logs.recording = replace(logs.recording, incident=incident)
    logs.accepts("db-2", "db-0", UNKNOWN_CA)

    assert logs.finding() is None


def test_member_that_is_only_rejected_is_not_restarted_if_no_member_has_a_leader(logs):
    state = logs.incident.state
    rows = tuple(replace(row, reading=state.find("db-2").reading) for row in state.rows)
    logs.recording = replace(logs.recording, incident=replace(logs.incident, state=replace(state, rows=rows)))
    for row in rows:
        logs.add(row.name, "failed to publish local member to cluster through raft", "timed out", {})
    logs.dials("db-1", "db-0", UNKNOWN_CA)
    logs.dials("db-2", "db-0", UNKNOWN_CA)
    finding = logs.finding()

    assert finding.certainty == "confirmed" and "delete pod db-1 db-2`" in manual_of(finding)


def test_defect_of_a_presented_certificate_is_repaired_in_its_secret():
    recording = Recording.read(FOLDER / "pod-allows-another-common-name.yaml")
    for node in recording.incident.evidence.values():
        node.warnings = ()

    (finding,) = (item for item in replay(recording) if item.code is Code.CERTIFICATE_INVALID)
    assert "replace key tls.crt of secret/db-peer-tls" in manual_of(finding)
