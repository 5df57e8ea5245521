"""Each error with which etcd rejects its settings has a row, and its finding names the setting."""

from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.model.cluster import Member, RunState
from etcdtui.model.findings.base import critical
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.rules import manual_of
from etcdtui.model.findings.startup_errors import REJECTIONS, common_form, recognize, shortened
from etcdtui.model.settings.effective import startup_problems
from etcdtui.model.settings.urls import valid_urls
from tests.model.findings.evidence import CONFIG, NOW, file, incident, problems
from tests.support.etcd_sources import startup_errors

OF_SETTINGS, OF_OTHERS = (
    [line for line in part.splitlines() if not line.startswith("#")]
    for part in Path(__file__).with_name("startup_errors.txt").read_text().split("\n\n")
)
BAD_RETENTION = 'discovery failed: error parsing CompactionRetention: time: unknown unit "d" in duration "3d"'


@pytest.mark.parametrize("error", OF_SETTINGS)
def test_error_has_a_row(error):
    assert recognize(error.replace("%v", "x")) in REJECTIONS or "verifying flags" in error


def test_list_has_every_error_of_the_sources():
    if not (errors := startup_errors()):
        pytest.skip("Go has not cached etcd's sources")
    assert errors - {*OF_SETTINGS, *OF_OTHERS} == set()


def test_error_of_a_later_version_is_still_a_rejection():
    assert recognize("failed to verify flags: --novelty must be blue").settings == ()


def test_only_the_dump_of_members_is_left_out():
    dump = "{ClusterID:c1 Members:[&{ID:1 RaftAttributes:{PeerURLs:[http://a:2380]}}] RemovedMemberIDs:[]}"
    error = f"error validating peerURLs {dump}: member count is unequal"
    assert shortened(error) == "error validating peerURLs: member count is unequal"
    assert shortened(long := "x" * 900) == long


def test_members_share_an_error_that_differs_only_in_addresses():
    first, second = (f"listen tcp {address}:2380: bind: in use" for address in ("10.0.0.1", "10.0.0.22"))
    assert common_form(first) == common_form(second) != common_form(BAD_RETENTION)


@pytest.mark.parametrize("url", ["http://2001:db8::1:2380", "10.0.0.1:2380", "http://a", "http://a:1/"])
def test_nothing_is_taken_from_a_list_with_an_invalid_url(url):
    assert valid_urls(f"http://[::1]:1, {url}") == ()
    assert valid_urls("http://[::1]:1, unix:/run/etcd") == ("http://[::1]:1", "unix:/run/etcd")


def rejecting(error, settings, **evidence):
    """n3 has exited with the error, and the settings of the others are unknown."""
    case = incident(RunState.FAILED, settings, exit_error=error, log=[error], starts=[], **evidence)
    own = case.facts.settings["n3"]
    own = replace(own, problems=tuple(startup_problems(own)))
    return replace(case, facts=replace(case.facts, settings={"n3": own}))


def test_setting_is_named_without_a_member_to_compare_with():
    first, *_ = problems(rejecting(BAD_RETENTION, {"auto-compaction-retention": "3d"}))
    assert first.message == f"n3 does not start: {BAD_RETENTION}" and first.certainty == "confirmed"
    assert f"auto-compaction-retention=3d ({CONFIG})" in first.details[0]
    assert f"on n3, correct auto-compaction-retention in {CONFIG}" in manual_of(first)


def test_corrected_setting_leads_to_a_start():
    edited = {"files": {CONFIG: file(NOW - 10)}, "last_logged": NOW - 60}
    first, *_ = problems(rejecting(BAD_RETENTION, {"auto-compaction-retention": "72h"}, **edited))
    assert (first.remedy, first.certainty) == ("start-node", "likely")


@pytest.mark.parametrize(
    ("wrong", "edit"),
    [
        ({"name": "default"}, "`name=n3`"),
        (
            {"initial-advertise-peer-urls": "http://localhost:2380"},
            "`initial-advertise-peer-urls=http://10.0.0.3:2380`",
        ),
    ],
)
def test_new_cluster_takes_the_identity_from_the_entry_with_the_hosts_address(wrong, edit):
    listed = ",".join(f"n{n}=http://10.0.0.{n}:2380" for n in (1, 2, 3))
    right = {"initial-cluster": listed, "initial-advertise-peer-urls": "http://10.0.0.3:2380"}
    case = rejecting("couldn't find local name", right | wrong, addresses=("10.0.0.3",))
    rows = tuple(replace(row, member=None) for row in case.state.rows)
    case = replace(
        case, state=replace(case.state, members=(), members_known=False, rows=rows[2:]), findings=[]
    )
    assert any(f"set {edit} in {CONFIG}" in manual_of(finding) for finding in problems(case))


def test_added_member_takes_its_peer_url_from_the_member_list():
    case = rejecting("member count is unequal", {"initial-advertise-peer-urls": "http://10.0.0.9:2380"})
    added = Member(3, "", ("http://10.0.0.3:2380",))
    rows = (*case.state.rows[:2], replace(case.state.rows[2], member=added))
    state = replace(case.state, members=(*case.state.members[:2], added), rows=rows)
    case.facts.settings[rows[2].name] = case.facts.settings["n3"]
    case.evidence[rows[2].name] = case.evidence["n3"]
    first, *_ = problems(replace(case, state=state))
    assert "set `initial-advertise-peer-urls=http://10.0.0.3:2380`" in manual_of(first)


@pytest.mark.parametrize("has_member_list", [True, False])
def test_member_that_has_lost_its_data_is_not_told_to_correct_its_initial_cluster(has_member_list):
    case = rejecting(
        "error validating peerURLs: member count is unequal", {"initial-cluster": "n3=http://h:1"}
    )
    case.findings.append(critical(Code.MEMBER_DATA_LOST, "n3: its data is gone", row=case.rows[2]))
    if not has_member_list:
        rows = (replace(case.state.rows[2], member=None),)
        lost = critical(Code.MEMBER_DATA_LOST, "n3: its data is gone", row=rows[0])
        state = replace(case.state, members=(), members_known=False, rows=rows)
        case = replace(case, state=state, findings=[lost])

    results = problems(case)
    assert results[0].code is Code.MEMBER_DATA_LOST
    assert not any("correct initial-cluster" in manual_of(finding) for finding in results)
