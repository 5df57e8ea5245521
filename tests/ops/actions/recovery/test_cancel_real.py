"""Cancelling a restore or a recovery on real etcd."""

import pytest

from etcdtui.ops.arguments.recovery import CheckSnapshot, CopyData
from etcdtui.ops.engine.plan import Outcome, Rollback
from tests.ops.actions.recovery.stores import saved, value
from tests.support.consoles import cancel_in, cluster, console, done, prepare, ready

pytestmark = [pytest.mark.timeout(240), pytest.mark.slow]


@pytest.mark.parametrize(
    "verbs",
    [
        (CheckSnapshot.verb, "node.stop"),
        pytest.param(("data.shelve", "node.restore"), marks=pytest.mark.long),
    ],
)
def test_cancelled_restore_keeps_the_old_data(tmp_path, verbs):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        old = ready(session).cluster_id
        options = {"snapshot": saved(session, tmp_path / "saved")}

        for verb in verbs:
            result = cancel_in(session, prepare(session, "restore", options=options), verb)
            assert result.outcome is Outcome.CANCELLED, result.message
            assert "stopped now" not in result.message
            assert ready(session).cluster_id == old
            assert value(provider, "n1") == "red"
            assert not session.interrupted()
            assert not session.settled(fresh=True).unfinished


def test_late_cancel_says_so_and_offers_the_undo(tmp_path):
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        plan = prepare(session, "restore", options={"snapshot": saved(session, tmp_path / "saved")})

        result = cancel_in(session, plan, "node.start")
        assert result.summary.changed.startswith("Too late to cancel")
        assert result.offers_undo and result.can_resume
        assert ready(session, 1).cluster_id == plan.founds

        done(session.execute(session.undo(*session.interrupted()), override=plan.cluster_name))
        ready(session, 1)
        assert value(provider, "n1") == "red"


@pytest.mark.long
@pytest.mark.parametrize("verb", ["node.stop", CopyData.verb])
def test_cancelled_recovery_keeps_all_members(tmp_path, verb):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        old = ready(session).cluster_id
        for name in ("n2", "n3"):
            provider.lifecycle.plan_stop(name, 20).run()

        result = cancel_in(session, prepare(session, "recover-quorum", options={"node": "n1"}), verb)
        assert (result.outcome, result.rollback) == (Outcome.CANCELLED, Rollback.UNDONE), result.message

        for name in ("n2", "n3"):
            provider.lifecycle.plan_start(name).run()
        assert ready(session).cluster_id == old
