"""Each problem ends in a step that repairs it, wherever it was found."""

from dataclasses import replace
from pathlib import Path

import pytest

import etcdtui.model.findings
from etcdtui.model.cluster import RunState
from etcdtui.model.findings import combine
from etcdtui.model.findings.base import warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.metrics import odd_clocks
from etcdtui.model.findings.rules import manual_of
from etcdtui.model.findings.steps import with_step
from etcdtui.model.observed.evidence import NodeEvidence
from etcdtui.model.settings.effective import resolve
from etcdtui.model.settings.setting import Setting
from etcdtui.model.views.diagnosis import overview_of
from tests.incidents.screens import only_looks
from tests.model.build import down, node, snapshot, up
from tests.model.findings.evidence import CONFIG, NAMES, incident, problems

HEALTHY = snapshot([up(1), up(2), up(3)])


@pytest.mark.parametrize("code", Code)
def test_every_code_has_a_step(code):
    assert not only_looks(with_step(warning(code, "", about=["n1"])).manual)


def test_no_finding_sends_the_operator_back_to_the_diagnosis():
    files = Path(etcdtui.model.findings.__file__).parent.rglob("*.py")
    assert not [file.name for file in files if "diagnose again" in file.read_text(encoding="utf-8")]


def test_finding_of_any_source_gets_the_step_of_its_code_unless_it_has_its_own():
    general = warning(Code.SLOW_DISK, "", about=["n2"])
    exact = warning(Code.SLOW_DISK, "", about=["n2"], manual="stop the backup")
    effect = warning(Code.SLOW_DISK, "", about=["n2"], follows="limits")

    assert [manual_of(finding) for finding in combine(HEALTHY, [general, exact, effect])] == [
        "on n2, stop other workloads on its data disk, or move its data to a faster disk",
        "stop the backup",
        "",
    ]


@pytest.mark.parametrize(
    ("code", "first"), [(Code.PEER_LATENCY, Code.CLOCK_SKEW), (Code.SLOW_DISK, Code.SLOW_DISK)]
)
def test_general_step_of_a_symptom_gives_way_to_another_cause(code, first):
    found = combine(HEALTHY, [warning(code, "", about=["n1"]), warning(Code.CLOCK_SKEW, "", about=["n3"])])
    assert overview_of(found).next_to_fix.first.code is first


def test_step_that_two_findings_share_is_listed_once():
    manuals = ("replace the file", "then start it"), ("replace the file",)
    found = [warning(Code.CERTIFICATE_INVALID, "", about=["n1"], manual=manual) for manual in manuals]
    assert overview_of(found).next_to_fix.steps() == manuals[0]


@pytest.mark.parametrize(
    ("offsets", "expected"),
    [
        ((0, 0, -60), ["the clock of n3 is 59s behind the time on n1, n2"]),
        ((0, 30), ["the clock of n2 is 29s ahead of the time on n1"]),
        ((90, 90, 90), []),  # Only this machine is wrong.
        ((90, 90, 0), []),  # Two against two.
    ],
)
def test_clock_is_blamed_only_against_a_majority(offsets, expected):
    clocks = [(row, (offset - 0.5, offset + 0.5)) for row, offset in zip(HEALTHY.rows, offsets, strict=False)]
    assert [text for _, text in odd_clocks(clocks, 1)] == expected


def steps_for_new_cluster(names, listed):
    """No member has ever started. Return the first finding's message and steps."""
    urls = [f"http://10.0.0.{n}:2380" for n in (1, 2, 3)]
    cluster = ",".join(map("=".join, zip(listed, urls, strict=True)))
    state = snapshot([down()] * 3, nodes=[node(n, RunState.FAILED) for n in (1, 2, 3)])
    rows = tuple(replace(row, member=None) for row in state.rows)
    case = replace(incident(), state=replace(state, members=(), members_known=False, rows=rows), findings=[])
    error = "--initial-cluster has x but missing from --initial-advertise-peer-urls"
    for host, name, url in zip(NAMES, names, urls, strict=True):
        values = {"name": name, "initial-cluster": cluster, "initial-advertise-peer-urls": url}
        case.facts.settings[host] = resolve(Setting(*item, CONFIG) for item in values.items())
        case.evidence[host] = NodeEvidence(exit_error=error, log=[error])
    return " ".join(f"{finding.message}: {manual_of(finding)}" for finding in problems(case))


def test_members_with_one_name_each_get_their_own():
    text = steps_for_new_cluster(["etcd"] * 3, ["etcd"] * 3)
    assert text.count("n1, n2, n3 have the same name, etcd") == 1
    assert "on n1, n2, n3, set `initial-cluster=etcd-1=http://10.0.0.1:2380,etcd-2=http://10.0.0.2:23" in text
    assert all(f"on n{n}, set `name=etcd-{n}`" in text for n in (1, 2, 3))


def test_copied_name_is_taken_from_the_initial_cluster():
    text = steps_for_new_cluster("aac", "abc")
    assert "n1, n2 have the same name, a" in text and "on n2, set `name=b`" in text
    assert "set `initial-cluster" not in text
    assert "same name" not in steps_for_new_cluster("abc", "abc")
