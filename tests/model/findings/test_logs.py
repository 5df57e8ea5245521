"""Findings from member logs, in the formats of etcd 3.4, newer etcd versions and systemd."""

import json
from dataclasses import replace
from datetime import UTC, datetime

import pytest

from etcdtui.model.cluster import ClusterState, EndpointRow, Member, Node, RunState
from etcdtui.model.findings.logs import log_findings
from etcdtui.model.monitoring.measures import Measures
from etcdtui.model.observed.facts import ClusterFacts
from etcdtui.model.state.events import Severity
from etcdtui.runtime.diagnosis.logs import HOUR, read_log
from tests.model.build import down, node, snapshot
from tests.ops.worlds import simple

NOW = 1_800_000_000.0


def judge(lines, facts=None, row=None, members=()):
    row = row or simple(1).rows[0]
    state = ClusterState("c", (row,), members, wall_time=NOW, facts=facts)
    return log_findings(state, row, read_log(state, row, lines))


def line(message: str, ago: float = 60, level: str = "warn", **more: str) -> str:
    stamp = datetime.fromtimestamp(NOW - ago, UTC).strftime("%Y-%m-%dT%H:%M:%S.123456Z")
    return json.dumps({"level": level, "ts": stamp, "msg": message, **more}, separators=(",", ":"))


def old(message: str) -> str:
    return datetime.fromtimestamp(NOW - 60, UTC).strftime(f"%Y-%m-%d %H:%M:%S.123456 {message}")


@pytest.mark.parametrize(
    ("lines", "check", "told"),
    [
        ([line("slow fdatasync", took="1.2s")] * 3, "disk latency", "over 1 s 3 times"),
        ([old("W | wal: sync duration of 1.2s, expected less than 1s")] * 3, "disk latency", "last 59s ago"),
        ([line("apply request took too long", response="range_response_count:9 size:26214400")] * 200,
         "slow requests", "the largest response had 25 MB"),
        ([line("panic", level="panic", error="nil pointer")] * 2, "restarts", "nil pointer"),
        ([old("C | etcdserver: publish error")] * 2, "restarts", "publish error"),
        (["etcd.service: A process of this unit has been killed by the OOM killer."], "memory", "of memory"),
        ([line("rejected connection on peer endpoint", error="tls: certificate has expired")] * 3,
         "certificates", "a certificate has expired"),
        ([line("peer became inactive (message send to peer failed)")] * 10, "network", "to a peer"),
    ],
)  # fmt: skip
def test_repeated_log_warnings_in_the_last_hour_become_a_finding(
    lines: list[str], check: str, told: str
) -> None:
    (finding,) = judge(lines)
    assert finding.check == check
    assert told in finding.message
    assert finding.severity is not Severity.OK


@pytest.mark.parametrize(("started", "count"), [(NOW - 30, 0), (NOW - 900, 1)])
def test_lost_connections_without_a_reason_count_only_since_the_last_start(started, count):
    lines = [old("I | rafthttp: peer 9 became inactive (message send to peer failed)")] * 10
    row = simple(1).rows[0]
    state = ClusterState("c", (row,), wall_time=NOW, measures={row.endpoint: Measures(0, started=started)})
    assert len(list(log_findings(state, row, read_log(state, row, lines)))) == count


def test_old_or_rare_log_warnings_are_ignored() -> None:
    lines = [line("slow fdatasync", ago=HOUR + 60)] * 9
    lines += ["panic: of the same moment, without a time of its own"]
    lines += [
        line("slow fdatasync"),
        line("apply request took too long"),
        line("ready to serve", level="info"),
    ]
    # These are logged when a peer is stopped cleanly, for example during an upgrade.
    for why in (
        "stream MsgApp v2 (context canceled)",
        "(peer 9 failed to find local node 8)",
        "unexpected EOF",
    ):
        lines += [
            line("peer became inactive (message send to peer failed)", error=f"failed to read 9 on {why}")
        ] * 9
    assert list(judge(lines)) == []


def test_certificate_errors_count_only_since_all_known_certificates_are_valid():
    lines = [
        line("rejected connection", error="certificate has expired", **{"remote-addr": "10.0.0.7:41"})
    ] * 3
    for valid_since, count in ((None, 0), (NOW - 30, 0), (NOW - 90, 1)):
        findings = list(judge(lines, ClusterFacts(certificate_count=1, valid_since=valid_since)))
        assert ["from 10.0.0.7" in finding.message for finding in findings] == [True] * count


@pytest.mark.parametrize(("scheme", "count"), [("http", 0), ("https", 1)])
def test_certificate_errors_are_over_once_tls_is_turned_off(scheme, count):
    lines = [line("rejected connection", error="certificate has expired")] * 3
    member = Member(1, "n1", (f"{scheme}://h1:2380",), ("http://h1:2379",))
    assert len(list(judge(lines, ClusterFacts(), members=(member,)))) == count


FAULT = ["fatal error: fault", "", "goroutine 9 [running]:", "go.etcd.io/bbolt.(*DB).loadFreelist()"]


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        (FAULT, [("damaged data", "fatal error: fault")]),
        ([line("ready to serve client requests"), *FAULT], []),
        ([line("discovery failed", level="fatal", error="news")], [("startup", "discovery failed: news")]),
        ([line("walpb: crc mismatch", level="fatal"), line("Running: ", level="info")], []),
    ],
)
def test_only_an_error_of_the_last_start_explains_a_stopped_member(lines, expected):
    row = EndpointRow("http://n1:2379", node=Node("n1", RunState.STOPPED))
    findings = list(judge(lines, row=row))
    assert [finding.check for finding in findings] == [check for check, _ in expected]
    assert all(text in finding.message for finding, (_, text) in zip(findings, expected, strict=True))


@pytest.mark.parametrize(("name", "remedy"), [("n1", "replace-member"), ("", "start-node")])
def test_failure_to_join_means_lost_data_only_if_the_member_has_run_before(name, remedy):
    member = Member(1, name, ("http://n1:2380",), ("http://n1:2379",) if name else ())
    row = EndpointRow("http://n1:2379", member=member, node=Node("n1", RunState.FAILED))
    error = "could not retrieve cluster information from the given URLs"
    lines = [line("discovery failed", level="fatal", error=error)]
    (finding,) = judge(lines, row=row)
    assert finding.remedy == remedy


@pytest.mark.parametrize(("run_state", "is_reported"), [(RunState.FAILED, True), (RunState.RUNNING, False)])
def test_restart_loop_is_explained_by_the_last_run_that_has_ended(run_state, is_reported):
    row = snapshot([down()], nodes=[node(1, run_state)]).rows[0]
    start = line("Running: ", level="info")
    findings = judge([start, line("novel failure", level="fatal"), start], row=row)
    assert any("novel failure" in finding.message for finding in findings) == is_reported


def refusals(lines, peer_scheme="http"):
    world = simple(1)
    member = replace(world.members[0], peer_urls=(f"{peer_scheme}://10.0.0.1:2380",))
    return list(judge(lines, row=world.rows[0], members=(member,)))


def rejected(error: str, port: str = "client", times: int = 30) -> list[str]:
    message = f"rejected connection on {port} endpoint"
    return [line(message, 1, error=error, **{"remote-addr": "10.0.0.7:41"})] * times


@pytest.mark.parametrize(
    ("error", "advice"),
    [
        ("transport: certificate serial 1f revoked", "that client-crl-file does not revoke"),
        ("tls: client didn't provide a certificate", "give a client certificate and its key"),
        ("x509: certificate signed by unknown authority", "from a CA in etcd's trusted-ca-file"),
        ("remote error: tls: unknown certificate authority", "give the CA of the cluster"),
        ("local error: tls: bad record MAC", "check the CA and the server name"),
        ("x509: certificate specifies an incompatible key usage", "with the usage clientAuth"),
        ("client certificate authentication failed", "client-cert-allowed-hostname"),
        ("tls: client offered only unsupported versions: [302]", "tls-min-version"),
        ("tls: first record does not look like a TLS handshake", "use https://"),
    ],
)
def test_refused_handshakes_of_a_client_get_the_advice_for_their_error(error, advice):
    (finding,) = refusals(rejected(error), "https")
    assert finding.message.endswith(error) and "10.0.0.7" in finding.message
    assert advice in str(finding.manual)


def test_each_kind_of_refused_handshake_is_counted_apart():
    lines = rejected("transport: certificate serial 1f revoked") + rejected("bad", times=9)
    (finding,) = refusals(lines + rejected("tls: client didn't provide a certificate", times=2))
    assert "refused 30 TLS handshakes" in finding.message and "revoked" in finding.message


def test_probes_and_port_checks_are_no_refused_handshakes():
    plain = "tls: first record does not look like a TLS handshake"
    stamp = datetime.fromtimestamp(NOW - 1, UTC).strftime("%Y-%m-%d %H:%M:%S.123456")
    of_3_4 = [
        f'{stamp} I | embed: rejected connection from "10.0.0.7:41" (error "{plain}", ServerName "")'
    ] * 30

    assert not refusals(rejected("EOF") + rejected(plain, "peer") + of_3_4, "https")
    assert refusals(of_3_4, "http")
