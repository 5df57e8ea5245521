"""Only the leader's auto-compaction setting counts. n1 is the leader."""

from dataclasses import replace

import pytest

from etcdtui.model.findings.settings import compaction
from etcdtui.model.monitoring.measures import Measures
from etcdtui.model.observed.facts import ClusterFacts
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.setting import Setting
from etcdtui.model.state.events import Severity
from tests.ops.worlds import answer, member, picture, url


def judge(members, revision, kubernetes=False):
    """Each member is ``RETENTION [MODE]``, or None if its settings could not be read."""
    readings, settings = {}, {}
    for number, text in enumerate(members, 1):
        reading = answer(number)
        readings[url(number)] = replace(reading, status=replace(reading.status, revision=revision))
        if text is not None:
            pairs = zip(("auto-compaction-retention", "auto-compaction-mode"), text.split(), strict=False)
            settings[f"n{number}"] = MemberSettings({k: Setting(k, v, "unit") for k, v in pairs})
    state = picture((member(1), member(2)), (), readings)
    measures = {url(1): Measures(state.taken_at, compact_revision=0, keys=1)}
    facts = ClusterFacts(settings=settings, kubernetes_compacts=kubernetes)
    return list(compaction(replace(state, measures=measures, facts=facts)))


@pytest.mark.parametrize(
    ("members", "revision", "message"),
    [
        (("", "2h"), 200_000, "on the leader n1, auto-compaction is off"),
        (("0h", "0h"), 200_000, "auto-compaction is off"),
        (("1000", "2h"), 200_000, "means 1000 hours"),
        ((None, ""), 200_000, "it has never been compacted"),
        (("2h", ""), 200_000, "never runs while n2 is the leader"),
        (("", "2h"), 5, "never runs while n1 is the leader"),
        (("1h revision", "1h revision"), 5, "is a duration"),
        (("2h", "5m"), 5, "2h (n1), 5m (n2)"),
        (("1", "60m periodic"), 200_000, None),
        (("2h", None), 200_000, None),
        ((None, "2h"), 200_000, None),
        (("", ""), 5, None),
    ],
)
def test_compaction_depends_on_the_leader(members, revision, message):
    messages = [finding.message for finding in judge(members, revision)]
    assert len(messages) == bool(message)
    assert all(message in text for text in messages)


def test_remedy_copies_the_setting_that_works():
    (finding,) = judge(("", "5000 revision"), 5)
    expected = "auto-compaction-retention=5000 auto-compaction-mode=revision"
    assert finding.remedies[0].options == (("settings", expected),)


def test_failed_read_of_the_kubernetes_key_is_not_a_verdict():
    assert judge(("", ""), 200_000, kubernetes=True) == []
    assert [f.severity for f in judge(("", ""), 200_000, kubernetes=None)] == [Severity.NOT_CHECKED]
