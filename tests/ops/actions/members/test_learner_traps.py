"""Workarounds for etcd versions with learner bugs: join as a voter, and refuse to change a learner's peer
URLs.
"""

import pytest

from etcdtui.errors import GuardRefused, UsageError
from etcdtui.model.settings.arguments import of_argv
from tests.ops.actions.members.planning import JOIN, make, said, verbs, world
from tests.ops.actions.rolling.planning import ReleasesProvider
from tests.ops.reviews import evaluate


@pytest.mark.parametrize("version", ["3.6.0", "3.6.3"])
def test_members_join_as_voters_on_versions_with_the_removed_learner_bug(version: str) -> None:
    for plan in (
        make("scale", world(1, version=version), voters=3),
        make("replace-member", world(3, 2, version=version), "n2"),
        make("add-member", world(3, version=version), voter=True),
    ):
        added = [step for step in plan.steps if step.verb == "member.add"]
        assert added and not any(step.args.learner for step in added)
        assert "member.promote" not in [step.verb for step in plan.steps]
        assert "once a member that joined as a learner was removed (fixed in 3.6.4)" in said(plan)
    with pytest.raises(UsageError, match=r"fixed in 3\.6\.4\) \(add a voter: --voter\)"):
        make("add-member", world(3, version=version))


def test_fixed_versions_join_as_learners() -> None:
    assert verbs(make("add-member", world(1, version="3.6.4")))[: len(JOIN)] == list(JOIN)


@pytest.mark.parametrize("version", ["3.4.45", "3.5.30", "3.6.11"])
def test_learner_peer_url_update_is_refused_if_etcd_would_promote_it(version: str) -> None:
    with pytest.raises(
        GuardRefused, match=r"would immediately make it a voter, .* remove it and add it again"
    ):
        make("update-peer-urls", world(3, version=version, learner=4), "n4", peer_urls="http://h:2380")
    assert make("update-peer-urls", world(3, version=version), "n3", peer_urls="http://h:2380").steps


@pytest.mark.parametrize("version", ["3.5.31", "3.6.12", "3.7.4"])
def test_learner_peer_url_update_is_allowed_on_fixed_versions(version: str) -> None:
    assert make(
        "update-peer-urls", world(3, version=version, learner=4), "n4", peer_urls="http://h:2380"
    ).steps


@pytest.mark.parametrize(
    ("flag", "version", "allowed"),
    [("", "3.6.17", False), ("--max-learners=2", "3.6.17", True), ("--max-learners=2", "3.5.36", False)],
)
def test_learner_limit_follows_max_learners(flag: str, version: str, allowed: bool) -> None:
    provider, state = ReleasesProvider(), world(3, version=version, learner=4)
    provider.declared = of_argv(["etcd", flag], "x")
    plan = make("add-member", state, provider=provider, peer_urls="http://h:2380")
    verdicts = [evaluate(guard, state).ok for step in plan.steps for guard in step.guards[:1]]
    assert verdicts == [allowed] * 2
