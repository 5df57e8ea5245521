"""Every recorded incident gives its first finding and its fix."""

from __future__ import annotations

from dataclasses import replace
from functools import cache
from pathlib import Path

import pytest

from etcdtui.model.findings import causes
from etcdtui.model.findings.causes import network
from etcdtui.model.findings.causes.links import peer_links
from etcdtui.model.findings.causes.search import Search
from etcdtui.model.observed.network import Layer
from tests.incidents.replay import FOLDER, Recording, incident_of, outcome_of, replay
from tests.incidents.trimming import PRIVATE

FILES = sorted(FOLDER.glob("*.yaml"))
read = cache(Recording.read)


@pytest.mark.parametrize("file", FILES, ids=lambda file: file.stem)
def test_recording_gives_its_findings(file: Path) -> None:
    recording = read(file)
    assert outcome_of(replay(recording)) == recording.expected, recording.about
    assert bool(recording.expected) != file.name.startswith("healthy-")


@pytest.mark.parametrize("part", [slice(2, 35), slice(35, None)], ids=["facts", "symptoms"])
def test_recordings_notice_a_reversed_order_of_causes(part: slice, monkeypatch: pytest.MonkeyPatch) -> None:
    entries = list(causes.DETECTORS)
    entries[part] = reversed(entries[part])
    monkeypatch.setattr(causes, "DETECTORS", entries)
    assert any(outcome_of(replay(recording)) != recording.expected for recording in map(read, FILES))


def test_timeout_to_an_address_that_no_host_has_confirms_no_firewall() -> None:
    incident = incident_of(read(FOLDER / "moved-and-edited.yaml"))
    (cause,) = network.peer_causes(Layer.TCP, Search(replace(incident, links=peer_links(incident))))
    assert cause.verify and "old address" in cause.reason and "firewall" not in cause.reason


def test_recordings_hold_nothing_private() -> None:
    assert not [file.name for file in FILES if PRIVATE.search(file.read_text(encoding="utf-8"))]
