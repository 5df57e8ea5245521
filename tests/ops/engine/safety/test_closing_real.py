"""The closing check on real etcd: its test write, and the way back from a plan that it has failed."""

import pytest

from etcdtui.model.notes import warning
from etcdtui.ops.engine.plan import Outcome
from etcdtui.ops.engine.safety.service import check_service
from tests.providers.local.support import etcdctl
from tests.support.consoles import cluster, console, do, done, prepare, ready
from tests.support.etcd import raise_alarm
from tests.support.tools import OLD_TOO


@pytest.mark.parametrize("version", OLD_TOO)
def test_test_write_changes_no_key_and_notices_both_alarms(tmp_path, version):
    with cluster(tmp_path / "c", 1, version) as provider, console(provider, tmp_path) as session:
        state = ready(session, 1)
        assert all(own.works for own in check_service(session, state, 10).values())
        assert session.fresh(10).answers[0].revision == state.answers[0].revision
        for kind in ("NOSPACE", "CORRUPT"):
            raise_alarm(provider.seeds()[0], state.members[0].id, kind)
            (writes,) = (own for own in check_service(session, state, 10).values() if not own.works)
            assert writes.problem == f"the cluster rejects writes: the alarm {kind} is active"
            etcdctl(provider, "alarm", "disarm")


@pytest.mark.slow
@pytest.mark.timeout(120)
def test_failed_closing_check_offers_the_undo_and_is_repeated_by_resume(tmp_path):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        state = ready(session)
        follower = next(row for row in state.rows if row.member_id != state.leader_id)
        plan = prepare(session, "stop-node", follower.name)

        def fill(progress):
            if progress.phase == "run":
                raise_alarm(state.leader_row.endpoint, state.leader_id, "NOSPACE")

        result = session.execute(plan, progress=fill)
        assert (result.outcome, result.exit_code) == (Outcome.FAILED, 1)
        assert result.summary.changed.startswith(f'Failed: after "{plan.title}", the cluster rejects')
        way_back, fix, again = result.summary.to_json(["p"])["next_steps"]
        assert f"`etcdtui undo {plan.id} p`" in way_back and "free-space" in fix and "resume" in again

        # The resumed plan is still judged by what worked before the first one.
        rest = session.changes.resume(session.changes.interrupted()[0])
        assert [step.verb for step in rest.steps] == ["closing.check"]
        assert session.execute(rest).outcome is Outcome.FAILED

        undone = done(session.execute(session.changes.undo(session.changes.interrupted()[0])))
        assert undone.summary.warnings == (
            warning("the cluster rejects writes: the alarm NOSPACE is active"),
        )
        assert len(ready(session).answers) == 3 and session.changes.interrupted() == ()
        assert done(do(session, "disarm-alarm")).summary.warnings == ()
