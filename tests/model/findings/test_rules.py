"""The table of rules is complete, ranked by urgency, and identical in the documentation."""

import re
from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.model.findings import findings
from etcdtui.model.findings.base import ok, warning
from etcdtui.model.findings.causes import DETECTORS, proofs
from etcdtui.model.findings.causes.detectors import BY_PRIORITY, Priority
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.metrics import performance
from etcdtui.model.findings.resolution import Sighting
from etcdtui.model.findings.rules import RULES, ranked, rule_of
from etcdtui.model.health import Finding
from etcdtui.model.observed.facts import Defect
from etcdtui.model.state.events import Severity
from tests.ui.scripted import healthy

ROOT = Path(__file__).parents[3]
OWN = {"clients", "evidence", "performance"}
"""Checks without a rule, because they only report success."""


def test_every_check_has_a_rule() -> None:
    sources = [p.read_text(encoding="utf-8") for p in (ROOT / "etcdtui/model/findings").rglob("*.py")]
    pattern = r'(?:\bFinding|\b_?ok|\b_?warning|\b_?critical)\(\s*"([a-zA-Z ]+)"'
    names = {name for text in sources for name in re.findall(pattern, text)}
    names |= {code.check for code in Code} - {""}
    assert names - OWN <= {rule.name for rule in RULES}


def test_every_proof_belongs_to_a_rule_or_a_code() -> None:
    assert proofs.PROOFS.keys() <= {*Code, *(rule.name for rule in RULES)}


def test_detectors_run_once_in_the_order_of_their_table() -> None:
    assert list(BY_PRIORITY) == list(Priority)
    assert len(set(DETECTORS)) == len(DETECTORS)


def test_most_urgent_finding_comes_first() -> None:
    items = [
        Finding("version skew", Severity.WARNING, ""),
        Finding("fragmentation", Severity.CRITICAL, ""),
        Finding("leader agreement", Severity.OK, ""),
        Finding("alarms", Severity.WARNING, ""),
        Finding("a provider's own", Severity.CRITICAL, ""),
    ]
    order = [finding.check for finding in ranked(items)]
    assert order == ["fragmentation", "a provider's own", "alarms", "version skew"]
    assert rule_of(items[0]) is not None
    assert rule_of(items[-1]) is None


def test_result_that_is_no_problem_does_not_tie_an_alert_to_the_metrics() -> None:
    state = healthy()
    state = replace(state, metrics_errors={state.rows[0].endpoint: "refused"})
    (result,) = performance(state)
    assert not result.is_problem
    assert not Sighting.of(state, replace(result, severity=Severity.CRITICAL)).is_from_metrics


def documented_checks() -> list[list[str]]:
    """Return the cells of the table of checks."""
    page = (ROOT / "docs" / "findings.md").read_text(encoding="utf-8")
    table = page.partition("| check | reported when | codes |\n")[2].partition("\n\n")[0]
    return [line.strip("| ").split(" | ") for line in table.splitlines()[1:]]


def test_documented_table_matches_the_rules() -> None:
    linked = [(check, limit) for check, limit, _ in documented_checks() if check.startswith("[")]
    assert linked == [(f"[{rule.name}]({rule.link})", rule.limit) for rule in RULES if rule.page]


def test_documented_codes_match_the_enum() -> None:
    documented = [
        (code, check.lstrip("[").partition("]")[0])
        for check, _, codes in documented_checks()
        for code in re.findall(r"`([a-z-]+)`", codes)
    ]
    assert sorted(documented) == sorted((code.value, code.check or "any") for code in Code)


def test_every_code_is_used() -> None:
    sources = "".join(file.read_text(encoding="utf-8") for file in (ROOT / "etcdtui").rglob("*.py"))
    used = {Code[name] for name in re.findall(r"\bCode\.([A-Z_]+)\b", sources)}
    assert used | set(map(Code, Defect)) == set(Code)


def test_finding_without_a_code_is_named_after_its_check() -> None:
    items = ok("cluster ID", ""), warning("my check", ""), Finding("elections", Severity.WARNING, "")
    assert [finding.code for finding in items] == ["cluster-id", "my-check", "elections"]


@pytest.mark.parametrize(
    ("free", "found"),
    [(90, (Severity.CRITICAL, "n1: disk full: 90 MB free of 20 GB; etcd exits when it is full")),
     (1500, (Severity.WARNING, "n1: disk almost full: 1.5 GB free of 20 GB; etcd exits when it is full")),
     (3000, (Severity.OK, "the data disks have enough free space"))],
)  # fmt: skip
def test_low_disk_space_is_reported(free: int, found: tuple[Severity, str]) -> None:
    shot = healthy()
    first, *others = shot.rows
    assert first.node is not None
    node = replace(first.node, disks=((free * 10**6, 20 * 10**9),))
    results = findings(replace(shot, rows=(replace(first, node=node), *others)))
    assert [(f.severity, f.message) for f in results if f.check == "disk space"] == [found]
