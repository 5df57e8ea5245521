"""The fix is chosen from all findings together. Constructed states; they do not prove how etcd fails."""

from dataclasses import replace

import pytest

from etcdtui.model.cluster import Member, RevisionGap, RunState
from etcdtui.model.findings import combine, consistency, findings, settings
from etcdtui.model.findings.base import critical
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.rules import condensed, manual_of, ranked
from etcdtui.model.health import Remedy
from etcdtui.model.observed.evidence import Start
from etcdtui.model.settings.effective import startup_problems
from tests.model.findings.evidence import NOW, incident, problems
from tests.model.findings.states import snapshot


def diverged(*revisions):
    numbered = list(enumerate(revisions, 1))
    gaps = [RevisionGap(a, b, low, high) for a, low in numbered for b, high in numbered if low < high]
    (finding,) = consistency.revisions(snapshot(len(revisions), revision_gaps=tuple(gaps)))
    return finding


@pytest.mark.parametrize(
    ("revisions", "remedy"),
    [((5, 9, 9), "replace-member"), ((5, 7, 9), ""), ((5, 5, 9), ""), ((5, 7, 9, 9, 9), "remove-member")],
)
def test_member_is_replaced_only_if_all_others_agree(revisions, remedy):
    assert diverged(*revisions).remedy == remedy


def test_without_a_majority_the_newest_member_is_offered_for_a_restore():
    manual = manual_of(diverged(5, 7, 9), ["prod"])
    assert "`etcdtui snapshot save prod --member=n3 --file=n3.db --accept-data-loss`" in manual
    assert manual.endswith(
        "`etcdtui restore n3.db prod --waive=quorum-after-loss --waive=snapshot-is-intact`"
    )


@pytest.mark.parametrize(
    ("hashes", "remedy"), [({"n2": 1, "n3": 1}, "replace-member"), ({"n2": 1, "n3": 2}, "")]
)
def test_equal_revisions_of_the_others_are_not_enough(hashes, remedy):
    assert consistency.with_hashes_of_others(diverged(5, 9, 9), 9, hashes).remedy == remedy


def test_fix_that_needs_a_quorum_is_listed_after_the_quorum():
    leaderless = {n: {"leader": 0} for n in (1, 2)}
    state = snapshot(3, leaderless, down=(3,), also=[Member(4, "", ("http://h4:2380",))])
    lost = critical(Code.MEMBER_DATA_LOST, "n3 has lost its data", Remedy("replace-member", "3"), row="3")
    roots = [own for own in ranked(combine(state, (*findings(state), lost))) if not own.follows]
    assert [own.code for own in roots[:2]] == [Code.QUORUM_LOST, Code.MEMBER_DATA_LOST]
    assert "(http://h4:2380) was added but never started" in roots[0].cause


@pytest.mark.parametrize("has_good_start", [True, False])
def test_second_wrong_setting_is_shown_with_its_own_step(has_good_start):
    wrong = {"listen-peer-urls": "http://n3:2380", "listen-client-urls": "http://n3:2379"}
    good = {name: url.replace("n3", "192.0.2.3") for name, url in wrong.items()}
    case = incident(RunState.FAILED, wrong, starts=[Start(good, NOW - 7200)] * has_good_start)
    own = case.facts.settings["n3"]
    case.facts.settings["n3"] = replace(own, problems=tuple(startup_problems(own)))
    case.findings.extend(settings.settings(replace(case.state, facts=case.facts)))
    roots = [own for own in condensed(problems(case)) if not own.follows and manual_of(own)]
    assert all(any(name in own.message for own in roots) for name in wrong)
    assert not has_good_start or all(f"`{name}={url}`" in manual_of(roots[0]) for name, url in good.items())
