"""A member that stays in an old raft term. The session is a fake, so no disk is blocked here."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from etcdtui.model.observed.facts import ClusterFacts
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.setting import Setting
from etcdtui.model.state.events import Severity
from etcdtui.runtime.diagnosis import sources
from tests.ops.worlds import answer, member, node, picture, url


@pytest.mark.parametrize(
    ("timeout", "waits", "severity", "message"),
    [
        ("", [2.5], Severity.CRITICAL, "n1 is stuck: it stays in raft term 5"),
        ("1500", [3.5], Severity.CRITICAL, "n1 is stuck: it stays in raft term 5"),
        ("5000", [], Severity.WARNING, "n1 is stuck, or was cut off less than 10.5 s ago"),
    ],
)
def test_former_leader_gets_two_election_timeouts_to_step_down(timeout, waits, severity, message):
    readings = {url(1): answer(1, leader=1, term=5), **{url(n): answer(n, leader=2, term=6) for n in (2, 3)}}
    state = picture(tuple(map(member, (1, 2, 3))), tuple(map(node, (1, 2, 3))), readings)
    values = {"election-timeout": Setting("election-timeout", timeout, "unit")} if timeout else {}
    state = replace(state, facts=ClusterFacts(settings={"n1": MemberSettings(values)}))
    reader = SimpleNamespace(status=lambda _timeout: readings[url(1)].status)
    slept = []
    tasks = SimpleNamespace(closed=SimpleNamespace(wait=slept.append))

    (finding,) = sources._stale_term(
        SimpleNamespace(reader=lambda _url: reader, tasks=tasks), state, state.find("n1")
    )

    assert (slept, finding.severity) == (waits, severity)
    assert finding.message.startswith(message)
