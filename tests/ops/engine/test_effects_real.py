"""Plans on real etcd that are interrupted before and after each of their steps."""

import pytest

from tests.support.consoles import cluster, console, do, done, members, prepare, ready
from tests.support.stumbling import stumble_through

pytestmark = [pytest.mark.slow, pytest.mark.timeout(180)]


@pytest.fixture
def session(tmp_path):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as opened:
        opened.writer(ready(opened).leader_id).put(b"/kept", b"yes", 5)
        yield opened
        state = opened.fresh()
        assert opened.reader(state.leader_row.endpoint).get(b"/kept", 5).value == b"yes"


def test_members_are_replaced_and_removed(session):
    done(do(session, "kill-node", "n3"))
    verbs = stumble_through(session, prepare(session, "replace-member", "n3"))
    assert {"member.remove", "node.set-aside", "member.add", "node.start", "member.promote"} <= verbs
    ready(session)

    assert "node.retire" in stumble_through(session, prepare(session, "remove-member", "n3"))
    assert members(session) == ["n1", "n2"]


def test_quorum_is_recovered(session):
    for name in ("n2", "n3"):
        done(do(session, "kill-node", name, override="demo"))
    plan = prepare(session, "recover-quorum", options={"node": "n1"})
    assert {"node.stop", "data.shelve", "data.copy"} <= stumble_through(session, plan)
    assert members(session) == ["n1"]
