"""All known issues of a version are shown, and new clusters default to a version without any."""

import pytest

from etcdtui.model.bootstrap.plan import KubeBootstrap, planned_version, problems
from etcdtui.model.findings import findings
from etcdtui.model.releases.upgrade import upgrade_notes
from etcdtui.model.releases.versions import (
    Version,
    first_fixed,
    force_new_cluster_is_safe,
    known_defect,
    known_issues,
    learner_fault,
    parse_version,
)
from tests.model.releases.states import running
from tests.support.releases import BUILT


def issues(text: str) -> str:
    version = parse_version(text)
    assert version is not None
    return "\n".join(known_issues(version))


@pytest.mark.parametrize(
    ("words", "bad", "good"),
    [
        ("killed under load (fixed in 3.5.3)", ("3.5.0", "3.5.2"), ("3.4.9", "3.5.3")),
        ("killed while it is defragmented (fixed in 3.5.6)", ("3.5.0", "3.5.5"), ("3.5.6",)),
        ("if authentication is enabled", ("3.4.21", "3.5.5"), ("3.4.19", "3.4.22", "3.5.4", "3.5.6")),
        ("as the only member", ("3.4.20", "3.5.4"), ("3.4.21", "3.5.5", "3.6.0")),
        ("crashes in a compaction", ("3.4.31", "3.5.13"), ("3.4.32", "3.5.14", "3.6.0")),
        ("joined as a learner was removed", ("3.6.0", "3.6.3"), ("3.5.36", "3.6.4", "3.7.0")),
        ("peer URLs are changed", ("3.4.45", "3.5.30", "3.6.11"), ("3.3.27", "3.5.31", "3.6.12", "3.7.0")),
        ("CVE-2026-33413", ("3.4.41", "3.5.27", "3.6.8"), ("3.4.42", "3.5.28", "3.6.9", "3.7.0")),
        ("CVE-2026-33343", ("3.4.41", "3.5.27", "3.6.8"), ("3.4.42", "3.5.28", "3.6.9", "3.7.0")),
        ("CVE-2026-44283", ("3.4.43", "3.5.29", "3.6.10"), ("3.4.44", "3.5.30", "3.6.11", "3.7.0")),
        ("GHSA-xg4h-6gfc-h4m8", ("3.4.45", "3.5.32", "3.6.13", "3.7.0"), ("3.5.33", "3.6.14", "3.7.1")),
        ("GHSA-6vch-q96h-7gc3", ("3.4.45", "3.5.32", "3.6.13", "3.7.0"), ("3.5.33", "3.6.14", "3.7.1")),
        ("GHSA-3wh4-j44w-pg92", ("3.4.45", "3.5.31", "3.6.12"), ("3.4.24", "3.5.32", "3.6.13", "3.7.0")),
    ],
)
def test_issue_is_listed_only_for_affected_versions(
    words: str, bad: tuple[str, ...], good: tuple[str, ...]
) -> None:
    assert [text for text in bad if words not in issues(text)] == []
    assert [text for text in good if words in issues(text)] == []


def test_all_known_issues_of_a_version_are_shown() -> None:
    version = parse_version("3.5.5")
    assert version
    expected = known_issues(version)
    assert len(expected) > 10 and known_defect(version) == expected[0]
    issues = [f for f in findings(running("3.5.5", "3.5.5", "3.6.17")) if f.check == "known issues"]
    (finding,) = issues
    assert (
        finding.message == f"etcd 3.5.5 (n1, n2) has {len(expected)} known issues: upgrade to 3.6.17 or newer"
    )
    assert finding.details == tuple(f"etcd 3.5.5 {issue}" for issue in expected)
    line = f"etcd 3.5.5 {'; '.join(expected)}"
    assert upgrade_notes(running("3.5.4"), version) == (line,)
    assert [problem.text for problem in problems(KubeBootstrap(version="3.5.5"))] == [line]


@pytest.mark.parametrize(
    ("version", "target"),
    [("3.4.23", "3.5.33"), ("3.5.1", "3.5.33"), ("3.6.0", "3.6.14"), ("3.7.4", "3.7.4")],
)
def test_recommended_version_has_no_known_issues(version, target):
    assert str(first_fixed(parse_version(version))) == target


def test_new_clusters_get_a_release_without_known_issues() -> None:
    """If this fails, update the default version in model/bootstrap.py."""
    version = planned_version(KubeBootstrap())
    assert version is not None
    assert known_issues(version) == ()
    for built in BUILT.values():
        assert issues(built) == "", "take a newer release for the tests, too"


def test_members_join_as_learners_only_where_that_is_safe() -> None:
    def fault(*texts: str) -> str:
        return learner_fault(version for text in texts if (version := parse_version(text)))

    assert fault() == fault("3.4.23") == fault("3.5.1", "3.6.4") == fault("3.7.4") == ""
    assert "learners require etcd 3.4" in fault("3.4.23", "3.3.27")
    assert "was removed (fixed in 3.6.4)" in fault("3.6.17", "3.6.3")


def test_force_new_cluster_is_safe_only_in_fixed_versions() -> None:
    sound = {"3.4.45": False, "3.5.24": False, "3.5.25": True, "3.6.5": False, "3.6.6": True, "3.7.0": True}
    assert {text: force_new_cluster_is_safe(Version(map(int, text.split(".")))) for text in sound} == sound
