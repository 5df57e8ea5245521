"""Every recorded incident gives its first finding and its fix."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from functools import cache
from pathlib import Path
from unittest.mock import patch

import pytest

from etcdtui.model.findings import causes, stuck
from etcdtui.model.findings.causes import DETECTORS, disks, exits, network, odd_one, settings
from etcdtui.model.findings.causes.detectors import BY_PRIORITY, Priority
from etcdtui.model.findings.causes.links import hangs, peer_links
from etcdtui.model.findings.causes.search import CauseDetector, Search
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.metrics import MAX_AGE
from etcdtui.model.monitoring.measures import Measures
from etcdtui.model.observed.network import Layer
from tests.incidents.replay import FOLDER, Recording, incident_of, outcome_of, replay
from tests.incidents.trimming import PRIVATE

FILES = sorted(FOLDER.glob("*.yaml"))
NEVER_DECISIVE = {
    disks.denied_by_policy: "the labs' kernel enforces neither SELinux nor AppArmor",
    exits.rejoined_as_new: "it changes only the message and the proof, so it has its own test",
    odd_one.other_clocks: "the labs' hosts share one kernel, and no namespace has its own wall clock",
    settings.unusual_setting: "after an exit, it needs an error that no row knows, so it has its own test",
    settings.loopback_client_url: "it gives only advice, which is in no outcome, so it has its own test",
}
read = cache(Recording.read)


@pytest.mark.slow
@pytest.mark.parametrize("file", FILES, ids=lambda file: file.stem)
def test_recording_gives_its_findings(file: Path) -> None:
    recording = read(file)
    assert outcome_of(replay(recording)) == recording.expected, recording.about
    assert bool(recording.expected) != file.name.startswith("healthy-")


def test_exit_error_does_not_confirm_a_loss_of_data_that_was_not_read() -> None:
    recording = Recording.read(FOLDER / "one-wal-missing.yaml")
    for row in recording.incident.rows:
        recording.incident.node(row).data = None

    outcome = outcome_of(replay(replace(recording, of_sources=())))
    assert outcome["first"] == "critical member-data-lost likely" and not outcome.get("fix")


@pytest.mark.parametrize(("age", "is_frozen"), [(1, False), (MAX_AGE + 1, True)])
def test_pod_that_still_serves_its_metrics_is_not_frozen(age, is_frozen):
    incident = incident_of(read(FOLDER / "frozen-pod.yaml"))
    state = incident.state
    row = state.rows[2]
    measures = {row.endpoint: Measures(at=state.taken_at - age)}

    state = replace(state, measures=measures, metrics_errors={})
    assert hangs(replace(incident, state=state), row) is is_frozen


def test_slow_disk_explains_a_stuck_member():
    recording = Recording.read(FOLDER / "disk-too-slow-to-answer.yaml")
    is_stuck = tuple(stuck.hanging(recording.incident.state.find("n3"), (), b"", timed_out=True))

    assert outcome_of(replay(replace(recording, of_sources=is_stuck))) == recording.expected


@cache
def recordings_by_detector() -> dict[CauseDetector, list[Recording]]:
    """Only a recording in which a detector finds something can depend on it."""
    recordings = defaultdict(list)
    for recording in map(read, FILES):
        incident = incident_of(recording)
        search = Search(replace(incident, links=peer_links(incident)))
        for detector in DETECTORS:
            before = (list(search.causes), dict(search.known))
            search.run(detector)
            if before != (search.causes, search.known):
                recordings[detector].append(recording)
    return recordings


def is_noticed(detectors: Sequence[CauseDetector], changed: Sequence[CauseDetector]) -> bool:
    """Return whether a recording fails with another list of detectors."""
    recordings = [recording for detector in changed for recording in recordings_by_detector()[detector]]
    with patch.object(causes, "DETECTORS", detectors):
        return any(outcome_of(replay(recording)) != recording.expected for recording in recordings)


@pytest.mark.slow
def test_every_detector_decides_a_recording() -> None:
    idle = [
        detector.detect
        for detector in DETECTORS
        if not is_noticed([other for other in DETECTORS if other is not detector], [detector])
    ]
    assert set(idle) == set(NEVER_DECISIVE), f"record an incident for {set(idle) - set(NEVER_DECISIVE)}"


@pytest.mark.parametrize("priority", [p for p in Priority if p < Priority.SYMPTOMS], ids=lambda p: p.name)
def test_recordings_notice_swapped_groups_of_detectors(priority: Priority) -> None:
    following = Priority(priority + 1)
    groups = BY_PRIORITY | {priority: BY_PRIORITY[following], following: BY_PRIORITY[priority]}
    swapped = [detector for group in groups.values() for detector in group]
    assert is_noticed(swapped, BY_PRIORITY[priority])


def test_only_member_with_a_loopback_url_gets_advice() -> None:
    findings = replay(read(FOLDER / "healthy-pod-advertises-loopback.yaml"))
    assert Code.LOOPBACK_ADVERTISED in {finding.code for finding in findings}


def test_timeout_to_an_address_that_no_host_has_confirms_no_firewall() -> None:
    incident = incident_of(read(FOLDER / "moved-and-edited.yaml"))
    (cause,) = network.peer_causes(Layer.TCP, Search(replace(incident, links=peer_links(incident))))
    assert cause.verify and "old address" in cause.reason and "firewall" not in cause.reason


@pytest.mark.parametrize(
    ("name", "code", "is_true"),
    [
        ("metrics-url-of-another-host", Code.ADDRESS_CHANGED, False),
        ("host-has-a-new-address", Code.ADDRESS_CHANGED, True),
        ("mistyped-data-dir", Code.MEMBER_DATA_LOST, False),
        ("lost-data-beside-a-harmless-edit", Code.MEMBER_DATA_LOST, True),
    ],
)
def test_wrong_setting_is_neither_a_move_nor_a_loss(name: str, code: Code, is_true: bool) -> None:
    assert (code in {finding.code for finding in replay(read(FOLDER / f"{name}.yaml"))}) is is_true


@pytest.mark.parametrize("publishes_unready", [True, False])
def test_unready_pod_loses_only_the_services_that_wait_for_it(publishes_unready: bool) -> None:
    recording = Recording.read(FOLDER / "pod-has-a-wrong-readiness-probe.yaml")
    node = recording.incident.evidence["etcd-0"]
    services = tuple(s._replace(publishes_unready=publishes_unready) for s in node.pod.workload.services)
    node.pod = replace(node.pod, workload=replace(node.pod.workload, services=services))

    (finding,) = (finding for finding in replay(recording) if finding.code is Code.PROBE_FAILS)
    assert ("no clients from Service etcd" in finding.note) is not publishes_unready


def test_recordings_hold_nothing_private() -> None:
    assert not [file.name for file in FILES if PRIVATE.search(file.read_text(encoding="utf-8"))]


def test_unusable_quota_is_blamed_without_an_earlier_start_or_another_member_to_compare() -> None:
    recording = Recording.read(FOLDER / "tiny-quota.yaml")
    incident = incident_of(recording)
    row = next(row for row in incident.rows if row.name == "n2")
    incident.node(row).starts = []
    alone = replace(incident, facts=replace(incident.facts, settings={"n2": incident.settings(row)}))

    cause = settings.low_limit(alone, row)
    assert cause is not None and cause.remedies[0].options == (("names", "quota-backend-bytes"),)
