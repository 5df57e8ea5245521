"""Root causes from constructed evidence. It does not prove how etcd fails; tests/faults does that."""

from dataclasses import replace
from itertools import permutations

import pytest

from etcdtui.errors import CertificateRefused
from etcdtui.model.cluster import RunState
from etcdtui.model.findings import api_servers, startup, startup_errors
from etcdtui.model.findings.base import critical, observed, warning
from etcdtui.model.findings.causes.network import shapes
from etcdtui.model.findings.causes.odd_one import DEFAULT_MEMBER_ID, sides
from etcdtui.model.findings.causes.roots import without_conflicts
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.consistency import replace_manually
from etcdtui.model.findings.rules import condensed, manual_of
from etcdtui.model.health import Remedy
from etcdtui.model.observed.evidence import FileStatus, Probe, Start
from etcdtui.model.observed.network import Layer, Link, matrix
from etcdtui.model.settings.effective import resolve
from etcdtui.model.settings.setting import Setting
from etcdtui.model.state.dependents import Dependent, Readiness
from etcdtui.runtime.polling.readings import lost
from tests.model.build import down, member, snapshot, up
from tests.model.findings.evidence import CONFIG, NAMES, NOW, file, incident, problems


@pytest.mark.parametrize(
    ("broken", "shape"),
    [
        ("12 13 21 23 31 32", "1, 2, 3 cannot reach each other"),
        ("13 23", "no peer reaches 3"),
        ("31 32", "3 reaches no peer"),
        ("13 23 31 32", "3 is cut off in both directions"),
        ("12", "1 cannot reach 2"),
    ],
)
def test_shape_of_the_matrix_is_one_finding(broken, shape):
    links = [Link(a, b, "", Layer.TCP if a + b in broken else None) for a, b in permutations("123", 2)]
    assert [text for text, *_ in shapes(links, Layer.TCP)] == [shape]


def test_matrix_of_five_long_names_fits_80_columns_and_is_sanitized():
    names = [f"\x1b[2Jcontrol-plane-{n}.example.com" for n in range(5)]
    rows = matrix([Link(a, b, "", Layer.PROCESS) for a in names for b in names])
    lines = ["".join(text for text, _ in row) for row in rows]
    assert len(lines) == 6 and all(len(line) <= 80 and line.isprintable() for line in lines)


def test_unknown_failure_lists_the_layers_and_the_most_frequent_error():
    line = '{"level":"warn","msg":"failed to frobnicate","error":"code %d"}'
    log = [*(line % n for n in range(7)), '{"level":"error","msg":"another failure"}']
    first, *others = problems(incident(log=log, starts=[Start()]))
    assert first.check == "unknown cause" and '"failed to frobnicate: code 6" (7 times)' in first.message
    assert first.note == "These layers work: host, process, DNS, TCP, MTU, identity. Not checked: socket."
    assert others and all(other.root is first.identity and not other.manual for other in others)


def test_quoted_error_is_neither_a_symptom_nor_an_error_that_has_stopped():
    line = '{"level":"warn","ts":"2001-09-09T01:%d:00Z","msg":"%s","error":"bad"}'
    log = [line % (30, "failed earlier")] * 9 + [line % (46, "failed to publish local member")] * 5
    log += [line % (46, "failed now")] * 2
    first = problems(incident(log=log, last_logged=NOW, starts=[Start()]))[0]
    assert '"failed now: bad" (2 times)' in first.message


@pytest.mark.parametrize("edited", [NOW - 60, NOW - 9000])
def test_unusual_setting_is_blamed_only_if_its_file_is_newer_than_the_last_good_start(edited):
    case = incident(RunState.FAILED, {"pre-vote": "0"}, files={CONFIG: file(edited)}, exit_error="bad")
    first = problems(case)[0]
    if edited > NOW - 7200:
        assert manual_of(first, ["prod"]) == (
            f"on n3, remove `pre-vote` from {CONFIG}; then run `etcdtui start n3 prod`"
        )
        assert first.changes == (f"n3: {CONFIG} at 01:45:40 UTC (last good start: 23:46:40 UTC, 2h00m ago)",)
    else:
        assert "pre-vote" not in first.message and not first.changes


def test_stopped_member_is_started_whatever_its_settings_and_the_reboot_is_reported():
    case = incident(RunState.STOPPED, {"pre-vote": "0"}, files={CONFIG: file(NOW - 90)}, booted=NOW - 60)
    first = problems(case)[0]
    assert first.remedy == "start-node" and "host rebooted at 01:45:40 UTC" in first.changes[0]


def test_wrong_data_directory_is_corrected_instead_of_replacing_the_member():
    starts, files = [Start({"data-dir": "/old"}, NOW - 7200), Start()], {"/old/member/wal/0.wal": file(1)}
    case = incident(RunState.FAILED, {"data-dir": "/new"}, starts=starts, files=files)
    case.findings.append(critical("lost data", "n3: its data is gone", Remedy("replace-member", "3")))
    results = problems(case)
    assert "set `data-dir=/old`" in manual_of(results[0]) and not any(own.remedy for own in results)


@pytest.mark.parametrize(
    ("repeats_command", "last_step"), [(False, "etcdtui start n3"), (True, "then restart etcd on n3")]
)
def test_corrected_setting_is_not_followed_by_a_start_with_the_old_command(repeats_command, last_step):
    starts, files = [Start({"data-dir": "/old"}, NOW - 7200), Start()], {"/old/member/wal/0.wal": file(1)}
    case = incident(RunState.FAILED, {"data-dir": "/new"}, starts=starts, files=files)
    case.evidence["n3"].repeats_command = repeats_command

    manual = manual_of(problems(case)[0])
    assert last_step in manual and ("`etcdtui" in manual) is not repeats_command


@pytest.mark.parametrize("earlier", [{}, {"data-dir": "/old"}])
def test_data_directory_that_has_the_data_is_never_changed(earlier):
    files = dict.fromkeys(("/old/member/wal/0.wal", "/new/member/wal/0.wal", CONFIG), file(NOW - 60))
    starts, error = [Start(earlier, NOW - 7200), Start()], "cannot open /new/member/snap/db"
    case = incident(RunState.FAILED, {"data-dir": "/new"}, starts=starts, files=files, exit_error=error)
    assert (results := problems(case)) and not any("`data-dir" in str(own.manual) for own in results)


def test_side_with_the_data_is_the_reference_even_against_a_quorum():
    case = incident()
    assert [row.name for row in sides(case, lambda row: 1 + (row.name == "n3"))[1]] == ["n3"]
    for name in NAMES[:2]:
        case.evidence[name].starts = [Start({}, NOW - 7200), Start({}, NOW - 60, had_data=False)]
    assert [row.name for row in sides(case, lambda row: 1 + (row.name == "n3"))[1]] == ["n1", "n2"]


@pytest.mark.parametrize(
    ("changed", "failed", "is_blamed"),
    [(NOW - 60, Layer.TLS, True), (NOW - 9000, Layer.TLS, False), (NOW - 60, None, False)],
)
def test_ca_file_newer_than_a_process_that_rejects_itself_needs_a_restart(changed, failed, is_blamed):
    case = incident(
        settings={"peer-trusted-ca-file": "/ca.crt"},
        files={"/ca.crt": file(changed)},
        started=NOW - 7200,
        probes={member(3).peer_urls[0]: Probe(Layer.TCP, failed)},
        log=["x509: certificate signed by unknown authority"],
    )
    first = problems(case)[0]
    assert (first.code is Code.CA_DIFFERS and "etcdtui restart n3" in manual_of(first)) == is_blamed


def test_directory_of_the_binary_is_opened_and_keeps_its_owner():
    files = {"/opt": FileStatus(True, 1, 0o750, "root", "root", 1), "/opt/etcd": file(1)}
    error = "env: '/opt/etcd': Permission denied"
    case = incident(RunState.FAILED, files=files, binary="/opt/etcd", account="etcd", exit_error=error)
    assert "`chmod a+x /opt && chmod a+rx /opt/etcd`" in manual_of(problems(case)[0])


def test_only_the_odd_clock_is_reported():
    (finding,) = problems(incident(readings=[up(1), up(2), up(3)], clock=(601, 602)))
    assert finding.message.startswith("the clock of n3 is 10m00s ahead of the time on n1, n2")


def test_text_folds_consequences_that_json_keeps():
    results = problems(incident(readings=[down(), down(), down()]))
    (line,) = (finding.message for finding in condensed(results) if finding.check == "members")
    assert (
        line.endswith("(also affected: n2, n3)")
        and sum(finding.check == "members" for finding in results) == 3
    )


def test_start_is_withdrawn_beside_a_recovery():
    both = warning("members", "", Remedy("start-node", "2")), critical("quorum", "", Remedy("recover-quorum"))
    assert [finding.remedy for finding in without_conflicts(both)] == ["", "recover-quorum"]


def test_manual_replacement_has_no_command_with_a_missing_argument():
    (row,) = snapshot([down()], members=[]).rows
    assert "member add" not in replace_manually(row) and "member remove" not in replace_manually(row)


@pytest.mark.parametrize(("last_used", "check"), [("192.0.2.3", "peer URLs"), ("192.0.2.9", "settings")])
def test_host_has_moved_only_if_etcd_has_used_the_missing_address(last_used, check):
    name, url = "advertise-client-urls", "http://192.0.2.3:2379"
    starts = [Start({name: f"http://{host}:2379"}, NOW - 60) for host in ("192.0.2.9", last_used)]
    case = incident(settings={name: url}, starts=starts, probes={url: Probe(None, Layer.TCP)})
    case.facts.settings["n3"] = replace(case.facts.settings["n3"], moved=("192.0.2.3", "192.0.2.9"))
    moved = critical("peer URLs", "the host's address has changed", Remedy("change-address"))
    first, *others = problems(replace(case, findings=[*case.findings, moved]))
    assert first.check == check
    assert all(other.follows for other in others)


@pytest.mark.parametrize("leader", [1, 0])
def test_api_server_and_failed_read_follow_a_blocked_peer_port(leader):
    case, url = incident(readings=[up(1), up(2), up(3, leader)]), member(3).peer_urls[0]
    for name in ("n1", "n2"):
        case.evidence[name].probes = case.evidence[name].probes | {
            url: Probe(Layer.DNS, Layer.TCP, "timeout")
        }
    server = Dependent("kube-apiserver", "n3", run="7", readiness=Readiness.NOT_READY, is_disconnected=True)
    failed_read = critical(Code.READ_FAILED, "n3: deadline exceeded", about=["n3"])
    symptoms = [api_servers.readiness(case.rows[2], server), failed_read]
    first, *others = problems(replace(case, findings=symptoms))
    assert first.message.startswith("no peer reaches n3") and "still work" not in first.cause
    assert [(other.follows, other.manual) for other in others] == [("network", ())] * 2


@pytest.mark.parametrize(
    ("reading", "refuses_clients"),
    [
        (up(3, 0), False),
        (replace(down(), was_refused=True), True),
        (replace(down(), was_refused=True, tls_error="bad certificate"), False),
    ],
)
def test_pod_that_refuses_all_connections_does_not_prove_a_firewall(reading, refuses_clients):
    listeners = {"listen-peer-urls": member(3).peer_urls[0], "listen-client-urls": member(3).client_urls[0]}
    case = incident(settings=listeners, readings=[up(1), up(2), reading], is_pod=True)
    refusal = {member(3).peer_urls[0]: Probe(Layer.DNS, Layer.TCP, "connection refused")}
    for evidence in case.evidence.values():
        evidence.probes = evidence.probes | refusal

    finding = problems(case)[0]
    assert finding.code == Code.TCP_FAILS, finding.message
    assert finding.certainty == ("likely" if refuses_clients else "confirmed")
    assert ("firewall" in finding.cause) is not refuses_clients


def test_unknown_startup_error_does_not_hide_the_remedy_for_a_pod():
    case = incident(RunState.FAILED)
    error = startup.unknown_failure(case.state, case.rows[2], "member not found")
    drift = warning("drift", "n3 keeps failing", Remedy("replace-member", "n3"))
    first, *others = problems(replace(case, findings=[*case.findings, error, observed(drift)]))
    assert first.remedy == "replace-member"
    assert all(other.follows == "drift" for other in others)


def test_finding_without_a_proof_is_likely_and_replaces_no_data():
    case = incident(RunState.FAILED)
    for row in (case.rows[2], ""):
        guess = critical("new check", "n3 looks broken", Remedy("restore"), row=row)
        assert (guess.certainty, observed(guess).certainty) == ("likely", "confirmed")
        (judged,) = (own for own in problems(replace(case, findings=[guess])) if own.check == "new check")
        assert (judged.certainty, judged.remedies) == ("likely", ())


@pytest.mark.parametrize(
    "tls_error",
    [
        "",
        "SSL routines:OPENSSL_internal:TLSV1_ALERT_CERTIFICATE_REQUIRED",
        "Delayed close due to in-progress write",
    ],
)
def test_missing_client_certificate_is_not_blamed_on_a_setting(tls_error):
    refused = lost(down(), CertificateRefused("TLS failed", details=tls_error), NOW)
    log = ["embed: rejected connection: tls: client didn't provide a certificate"]
    case = incident(
        settings={"max-wals": "1"}, readings=[up(1), up(2), refused], files={CONFIG: file(NOW)}, log=log
    )
    assert "settings" not in [finding.check for finding in problems(case)]


def test_expired_certificate_in_a_handshake_is_recognized_by_the_error_of_the_tls_library():
    reading = lost(down(), CertificateRefused("it is too old", details="certificate has expired"), NOW)
    first = problems(incident(readings=[up(1), up(2), reading]))[0]
    assert (first.code, first.message) == (
        "tls-expiry-error",
        "n3: its last error suggested at the time that a certificate has expired (it is too old)",
    )


def test_fix_of_a_stopped_member_ends_with_the_command_that_starts_it():
    case = incident(RunState.FAILED)
    error = "listen tcp: bind: address already in use"
    (finding,) = startup.explain(case.state, case.rows[2], startup_errors.recognize(error), error)
    assert manual_of(finding) == "stop that process (`ss -ltnp` shows it), then start the member"
    first = problems(replace(case, findings=[finding]))[0]
    assert manual_of(first, ["p"]) == "stop that process (`ss -ltnp` shows it); then run `etcdtui start n3 p`"


def test_port_in_use_is_not_blamed_on_a_usual_url_in_a_file_that_was_saved():
    error = "listen tcp 127.0.0.1:20003: bind: address already in use"
    case = incident(RunState.FAILED, files={CONFIG: file(NOW - 60)}, exit_error=error)
    settings = {
        own.name: resolve(
            Setting(f"listen-{side}-urls", url, CONFIG)
            for side, (url,) in (("client", own.client_urls), ("peer", own.peer_urls))
        )
        for own in case.members
    }
    findings = list(startup.explain(case.state, case.rows[2], startup_errors.recognize(error), error))
    case = replace(case, findings=findings, facts=replace(case.facts, settings=settings))
    assert problems(case)[0].code == Code.PORT_IN_USE


@pytest.mark.parametrize("revision", [1, 5])
def test_member_with_the_default_id_is_replaced_only_if_the_others_have_data(revision):
    alone = up(DEFAULT_MEMBER_ID, DEFAULT_MEMBER_ID, cluster_id=0xC2)
    readings = [up(1, revision=revision), up(2, revision=revision), alone]
    first = problems(incident(settings={"initial-cluster": "n1=a,n2=b,n3=c"}, readings=readings))[0]
    assert first.message.startswith("n3 is a separate cluster of one member")
    assert ("member remove" in manual_of(first)) == (revision > 1)


def test_quorum_is_not_recovered_if_a_repair_brings_it_back():
    case = incident(
        RunState.FAILED, readings=[up(1, 0), down(), down()], binary="/etcd", files={"/etcd": None}
    )
    case.findings.append(critical(Code.MEMBER_DATA_LOST, "n2: its data is gone", row=case.rows[1]))
    (quorum,) = (own for own in problems(case) if own.check == "quorum")
    assert (quorum.follows, quorum.remedy, quorum.manual) == ("files", "", ())


def test_force_new_cluster_is_removed_before_the_members_are_replaced():
    case = incident(settings={"force-new-cluster": "true"}, readings=[down(), down(), up(3, 3)])
    removed = critical(Code.MEMBER_REMOVED, "n1 was removed", Remedy("replace-member", "1"))
    first, *others = problems(
        replace(case, state=replace(case.state, members=(member(3),)), findings=[removed])
    )
    assert first.code == "forced-new-cluster" and others and not any(own.remedy for own in others)


@pytest.mark.parametrize(
    ("error", "code"),
    [("PeerURLs: no match found for existing member", "member-not-added"), ("novel", "member-not-added")],
)
def test_node_without_a_member_is_not_started_into_the_same_error(error, code):
    case = incident(RunState.FAILED, exit_error=error)
    state = snapshot([up(1), up(2)], nodes=case.state.nodes)
    first, *others = problems(
        replace(case, state=state, findings=[startup.unknown_failure(state, state.rows[2], error)])
    )
    assert first.code == code and not any(own.remedy == "start-node" for own in (first, *others))


@pytest.mark.parametrize("address", ["192.0.2.3", "192.0.2.1"])
def test_loopback_peer_url_is_a_cause_only_between_machines(address):
    url = "http://192.0.2.3:2380"
    case = incident(settings={"initial-advertise-peer-urls": url}, addresses=(address,))
    case.evidence["n1"].addresses = ("192.0.2.1",)
    members = (member(1, peer_urls=("http://192.0.2.1:2380",)), member(2), member(3))
    rows = (replace(case.rows[0], member=members[0]), *case.rows[1:])
    first = problems(replace(case, state=replace(case.state, members=members, rows=rows)))[0]
    assert (f"member update 3 --peer-urls={url}" in manual_of(first)) == (address == "192.0.2.3")


def test_members_that_all_try_to_join_are_not_just_started():
    case = incident(
        RunState.FAILED, {"initial-cluster": "n3=a"}, exit_error="cannot fetch cluster info", starts=[]
    )
    state = replace(case.state, rows=case.state.rows[2:])
    first, *others = problems(replace(case, state=state, findings=[]))
    assert "initial-cluster-state=new" in manual_of(first) and not any(own.remedy for own in (first, *others))


def test_joining_member_is_not_started_while_its_handshakes_fail():
    probes = {member(n).peer_urls[0]: Probe(Layer.TCP, Layer.TLS, "bad certificate") for n in (1, 2)}
    results = problems(incident(RunState.FAILED, probes=probes, exit_error="cannot fetch cluster info"))
    assert "bad certificate" in results[0].note and not any(own.remedy for own in results)


def test_slow_disk_explains_a_member_that_does_not_respond():
    case = incident()
    case.findings.append(observed(warning(Code.SLOW_DISK, "n3 has a slow disk", about=[case.rows[2]])))
    first, *others = problems(case)
    assert (first.code, first.certainty) == (Code.SLOW_DISK, "likely")
    assert others and all(other.root is first.identity for other in others)


@pytest.mark.parametrize("is_closed", [True, False])
def test_client_port_is_named_if_it_is_blocked_like_the_peer_port(is_closed):
    case = incident(readings=[up(1), up(2), up(3, 0)])
    blocked = [*member(3).peer_urls, *member(3).client_urls[:is_closed]]
    for name in ("n1", "n2"):
        failures = dict.fromkeys(blocked, Probe(Layer.DNS, Layer.TCP, "timeout"))
        case.evidence[name].probes = case.evidence[name].probes | failures

    first = problems(case)[0]
    assert first.code is Code.TCP_FAILS and ("from the clients" in manual_of(first)) is is_closed
