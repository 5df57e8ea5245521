"""A logged error is checked against the present, and a finding has only values that were read."""

from dataclasses import replace

import pytest

from etcdtui.model.clues.changes import retention_clues
from etcdtui.model.cluster import Alarm, RunState
from etcdtui.model.findings import findings
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.notes import note_of
from etcdtui.model.observed.evidence import LogGroup, LogTopic, Probe
from etcdtui.model.observed.network import Layer
from etcdtui.model.observed.surroundings import FileSystem, Surroundings
from tests.model.build import member, snapshot, up
from tests.model.findings.evidence import CONFIG, NOW, failed, file, incident, problems

CANNOT_BIND = "listen tcp 10.0.0.3:2380: bind: cannot assign requested address"
DATA = {"data-dir": "/data"}


def exited(error, settings=None, **evidence):
    """Return the first finding for n3, which has exited with this error a minute ago."""
    case = incident(RunState.FAILED, settings, exit_error=error, failed_at=NOW - 60, **evidence)
    state = replace(failed(error), wall_time=NOW)
    others = [finding for finding in findings(state) if finding.check != "known issues"]
    return problems(replace(case, state=state, findings=others))[0]


def test_address_that_the_host_has_again_is_not_missing():
    first = exited(CANNOT_BIND, addresses=("10.0.0.3",), loopbacks=("127.0.0.1",))
    assert "does not have" not in first.message and "has 10.0.0.3 now" in note_of(first)
    assert first.remedy == "start-node"


def test_error_that_cannot_be_checked_is_quoted_with_its_age():
    first = exited(CANNOT_BIND)
    assert (first.code, first.certainty, first.remedy) == (Code.ADDRESS_UNAVAILABLE, "likely", "")
    assert "suggested" in first.message and CANNOT_BIND in first.message and "1m00s ago" in first.message


@pytest.mark.parametrize(("free", "code"), [(0, Code.DISK_FULL), (5 << 30, Code.START_FAILED)])
def test_disk_is_full_only_if_it_has_no_space_now(free, code):
    disk = FileSystem("/data", frozenset({"rw"}), free, 10 << 30, 900, 1000)
    surroundings = Surroundings(file_systems={"/data": disk})
    assert exited("no space left on device", DATA, surroundings=surroundings).code == code


@pytest.mark.parametrize(
    ("evidence", "proof"),
    [
        ({"damage": "record 7 has a wrong CRC"}, "record 7"),
        ({"files": {"/data/member/wal/0.wal": file(NOW - 90)}}, "1m00s ago"),
        ({"files": {"/data/member/wal/0.wal": file(NOW - 5)}}, ""),
    ],
)
def test_damage_is_confirmed_only_by_the_files(evidence, proof):
    first = exited("walpb: crc mismatch", **evidence)
    assert proof in first.proof and bool(first.proof) == bool(proof)
    assert (first.remedy == "replace-member") == bool(proof) == ("suggested" not in first.message)


@pytest.mark.parametrize(("times", "remedy"), [(1, "start-node"), (3, "")])
def test_start_is_not_advised_if_each_run_has_crashed(times, remedy):
    crash = LogGroup("panic", LogTopic.CRASH, "panic: novel", "", "", times, NOW - 300, NOW - 60)
    first = exited("panic: novel", has_crashed=True, warnings=(crash,), files={CONFIG: file(NOW - 9000)})
    assert (first.code, first.remedy) == (Code.CRASHED, remedy)


def test_firewall_is_not_blamed_unless_etcd_is_known_to_listen():
    urls = {"listen-peer-urls": member(3).peer_urls[0], "listen-client-urls": member(3).client_urls[0]}
    case = incident(settings=urls)
    for evidence in case.evidence.values():
        evidence.probes = evidence.probes | {member(3).peer_urls[0]: Probe(Layer.DNS, Layer.TCP, "timeout")}

    first = next(finding for finding in problems(case) if finding.code is Code.TCP_FAILS)
    assert first.certainty == "likely" and "firewall" not in first.cause


@pytest.mark.parametrize(
    ("sizes", "remedy", "told"),
    [
        ((1.2, 1.2, 1.2), "disarm-alarm", "1.2 MB of 24 MB"),
        ((1.2, 25, 1.2), "free-space", "n2 has 25 MB of 24 MB"),
        ((1.2, 1.2), "free-space", "1.2 MB of 24 MB"),
    ],
)
def test_alarm_has_the_sizes_and_is_only_disarmed_if_all_have_room(sizes, remedy, told):
    readings = [up(n) for n in (1, 2, 3)]
    for at, size in enumerate(sizes):
        status = replace(readings[at].status, db_size=int(size * 1e6), db_size_quota=24_000_000)
        readings[at] = replace(readings[at], status=status)

    state = replace(snapshot(readings), alarms=(Alarm(member(1).id, "NOSPACE"),))
    (alarm,) = (finding for finding in findings(state) if finding.code is Code.ALARM_NOSPACE)
    assert alarm.remedy == remedy and told in alarm.cause


@pytest.mark.parametrize(("retention", "is_shown"), [("30s", True), ("5m", False), ("8", False), ("", False)])
def test_short_retention_is_evidence(retention, is_shown):
    facts = incident(settings={"auto-compaction-retention": retention}).facts
    assert any(clue.is_news for clue in retention_clues(facts)) == is_shown
