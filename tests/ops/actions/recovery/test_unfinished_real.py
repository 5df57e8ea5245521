"""Interrupted restores, recoveries and replacements on real etcd: after a reboot, and for a colleague."""

import contextlib
import shutil
from dataclasses import replace

import pytest

from etcdtui.cli.output import verdict
from etcdtui.errors import GuardRefused, NodeError, Refused
from etcdtui.model.findings.rules import manual_of, ranked
from etcdtui.ops.engine.lock import holder_of
from etcdtui.ops.engine.plan import Outcome, Rollback
from etcdtui.ui.rendering.headline import headline
from tests.ops.actions.recovery.stores import NAME, saved, value
from tests.providers.local.support import etcdctl, node
from tests.support.consoles import cluster, console, cut_off, do, done, members, prepare, ready
from tests.support.tools import CURRENT
from tests.support.waiting import wait_until

pytestmark = pytest.mark.timeout(180)


def long(*values):
    return pytest.param(*values, marks=pytest.mark.long)


def cut_after(session, plan, verb, name):
    steps = [(step.verb, step.node) for step in plan.steps]
    cut_off(session, plan, steps.index((verb, name)) + 1, NAME)


def put(provider, name, color):
    with contextlib.closing(provider.dial(node(provider, name).client_urls[0])) as api:
        api.put(b"color", color.encode(), 20)


def reboot(provider, *names):
    """Start etcd as a service manager would, without the checks of a plan."""
    for name in names:
        with contextlib.suppress(NodeError):
            provider.lifecycle.plan_start(name).run()


def stop(provider, *names):
    for name in names:
        provider.lifecycle.plan_stop(name, 20).run()


def first_finding(session):
    return ranked(session.diagnosis.run().findings)[0]


def recovery(session):
    return prepare(session, "recover-quorum", options={"node": "n1"})


@pytest.mark.parametrize(
    ("verb", "name", "color"),
    [
        long("data.shelve", "n1", "red"),
        long("data.shelve", "n3", "red"),
        ("node.restore", "n2", "red"),
        long("node.restore", "n3", "blue"),
        long("node.start", "n1", "blue"),
    ],
)
def test_colleague_takes_over_half_a_restore(tmp_path, verb, name, color):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        plan = prepare(session, "restore", options={"snapshot": saved(session, tmp_path / "saved")})
        cut_after(session, plan, verb, name)
        assert f"etcdtui resume {plan.id}" in manual_of(first_finding(session))
        with console(provider, tmp_path / "colleague") as colleague:
            problems = ranked(colleague.diagnosis.run().findings)
            assert [finding.remedy for finding in problems if finding.remedy] == ["take-over"]
            assert f"aside/n3-{plan.id}" in problems[0].note
            state = colleague.settled()
            assert verdict.problems(state)[0].startswith("restore has not finished (started by ")
            assert "`etcdtui take-over prod`" in verdict.next_step(state, ["prod"])
            assert headline(state).remedy == "take-over"
            done(do(colleague, "take-over"))
            assert not ready(colleague).unfinished
        assert {value(provider, name) for name in provider.node_names()} == {color}
        if color == "red":
            # The stored plan is outdated now. Its undo must not archive the data that is back.
            put(provider, "n1", "green")
            session.fresh(5)
            session.execute(session.undo(*session.interrupted()), override=NAME, accept_data_loss=True)
            assert {value(provider, name) for name in provider.node_names()} == {"green"}


@pytest.mark.slow
def test_take_over_keeps_the_writes_of_a_new_cluster_that_ran_after_a_reboot(tmp_path):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        plan = prepare(session, "restore", options={"snapshot": saved(session, tmp_path / "saved")})
        cut_after(session, plan, "node.restore", "n2")
        reboot(provider, "n1", "n2", "n3")
        ready(session, answering=2)
        put(provider, "n1", "green")
        stop(provider, "n1", "n2")
        with console(provider, tmp_path / "colleague") as colleague:
            (tmp_path / "c/n2").rename(tmp_path / "away")
            with pytest.raises(GuardRefused, match="the new cluster has run, and only n1 has its data"):
                prepare(colleague, "take-over")
            (tmp_path / "away").rename(tmp_path / "c/n2")
            done(do(colleague, "take-over"))
        assert value(provider, "n2") == "green"


@pytest.mark.parametrize(("way", "color"), [("resume", "blue"), long("undo", "red")])
def test_restore_continues_after_the_emptied_nodes_have_rebooted(tmp_path, way, color):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        plan = prepare(session, "restore", options={"snapshot": saved(session, tmp_path / "saved")})
        cut_after(session, plan, "data.shelve", "n3")
        reboot(provider, "n1", "n2", "n3")
        wait_until(lambda: all(own.run_state.has_ended for own in session.fresh(5).nodes), "all exit")
        with pytest.raises(GuardRefused, match="restore was interrupted"):
            prepare(session, "start-all")
        done(session.execute(getattr(session, way)(*session.interrupted()), override=NAME))
        assert value(provider, "n3") == color
        assert not provider.data.known_records()


def test_old_members_cannot_start_once_the_survivor_is_rewritten(tmp_path):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        put(provider, "n1", "blue")
        stop(provider, "n2", "n3")
        plan = recovery(session)
        assert any(note.text.startswith("the revision is") for note in plan.notes)
        cut_after(session, plan, "data.copy", "n1")
        reboot(provider, "n2", "n3")
        wait_until(lambda: all(own.run_state.has_ended for own in session.fresh(5).nodes), "both exit")
        with pytest.raises(GuardRefused, match="recover-quorum was interrupted"):
            prepare(session, "start-all")
        with console(provider, tmp_path / "colleague") as colleague:
            done(do(colleague, "take-over"))
            assert (members(colleague), value(provider, "n1")) == (["n1"], "blue")


@pytest.mark.parametrize(
    ("version", "way"), [(CURRENT, "take-over"), long(CURRENT, "undo"), long("3.4", "undo")]
)
def test_half_recovered_member_is_not_started_against_the_returned_majority(tmp_path, version, way):
    with cluster(tmp_path / "c", 3, version) as provider, console(provider, tmp_path) as session:
        ready(session)
        stop(provider, "n2", "n3")
        # This is the plan that unreachable hosts would get.
        plan = recovery(session)
        plan = replace(plan, steps=tuple(step for step in plan.steps if step.node not in ("n2", "n3")))
        cut_after(session, plan, "data.copy", "n1")
        with pytest.raises(GuardRefused, match=r"two clusters would start: one on n1 .* one on n2, n3"):
            prepare(session, "start-all")
        reboot(provider, "n2", "n3")
        ready(session, answering=2)
        put(provider, "n2", "green")
        for action, name in (("start-all", ""), ("start-node", "n1")):
            with pytest.raises(GuardRefused, match="would evict n2, n3"):
                prepare(session, action, name)
        if way == "undo":
            done(session.execute(session.undo(*session.interrupted())))
        else:
            with console(provider, tmp_path / "colleague") as colleague:
                done(do(colleague, "take-over"))
        assert not ready(session).unfinished
        assert value(provider, "n1") == "green"


def test_repeated_recovery_does_not_settle_for_a_stale_node(tmp_path):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        stop(provider, "n3")
        ready(session, answering=2)
        put(provider, "n1", "green")
        stop(provider, "n2")
        shutil.rmtree(tmp_path / "c/n2")
        plan = recovery(session)
        cut_after(session, plan, "data.shelve", "n1")
        with pytest.raises(GuardRefused, match=f"may be in its archives.*resume {plan.id}"):
            prepare(session, "recover-quorum")
        # Earlier releases left no record, and had not archived n3 yet.
        session.dismiss(*session.interrupted())
        assert not provider.data.known_records()
        provider.data.plan_unarchive("n3", plan.id).run()
        refused = do(session, "recover-quorum", override=NAME)
        assert (refused.outcome, refused.loses_data) == (Outcome.REFUSED, True)
        assert "n1 has 1 write in the archive" in refused.message


@pytest.mark.slow
def test_node_that_cannot_be_archived_does_not_prevent_a_recovery(tmp_path):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        stop(provider, "n2", "n3")
        plan = recovery(session)
        (tmp_path / "c/aside").mkdir()
        (tmp_path / f"c/aside/n2-{plan.id}").touch()
        result = done(session.execute(plan, override=NAME))
        assert any(note.text.startswith("n2 keeps its old data") for note in result.summary.warnings)
        with pytest.raises(GuardRefused, match="which the cluster has removed"):
            prepare(session, "start-node", "n2")


@pytest.mark.slow
def test_recovery_is_undone_if_a_quorum_keeps_its_old_data_unless_it_is_fenced(tmp_path):
    def recover(**options):
        plan = prepare(session, "recover-quorum", options={"node": "n1", **options})
        for name in ("n2", "n3"):
            (tmp_path / f"c/aside/{name}-{plan.id}").touch()
        return session.execute(plan, override=NAME)

    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        stop(provider, "n2", "n3")
        (tmp_path / "c/aside").mkdir()
        result = recover()
        assert result.rollback is Rollback.UNDONE, result.message
        assert "could start again with the data of n2, n3" in result.message
        assert provider.inspector.inspect_data("n1").members == 3
        done(recover(fenced=True))


@pytest.mark.slow
def test_take_over_leaves_a_running_plan_alone_and_notices_that_it_has_continued(tmp_path):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        plan = prepare(session, "restore", options={"snapshot": saved(session, tmp_path / "saved")})
        cut_after(session, plan, "data.shelve", "n3")
        with console(provider, tmp_path / "colleague") as colleague:
            lock = provider.locking.lock_nodes(holder_of(plan).encode().decode())
            with pytest.raises(GuardRefused, match="has locked the cluster: restore"):
                prepare(colleague, "take-over")
            lock.release()
            going_back = prepare(colleague, "take-over")
            cut_after(session, session.resume(*session.interrupted()), "node.restore", "n3")
            result = colleague.execute(going_back, override=NAME, accept_data_loss=True)
            assert result.outcome is Outcome.REFUSED
            assert "the data of n1, n2, n3 has changed since the review" in result.message
            assert colleague.settled().unfinished


@pytest.mark.slow
@pytest.mark.parametrize(
    ("verb", "fix"),
    [
        long("member.remove", "replace-member"),
        ("member.add", "replace-member"),
        long("node.start", "promote"),
    ],
)
def test_printed_fix_finishes_the_replacement_of_another_operator(tmp_path, verb, fix):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        etcdctl(provider, "put", "color", "blue")
        stop(provider, "n3")
        ready(session, answering=2)
        cut_after(session, prepare(session, "replace-member", "n3"), verb, "n3")
        with console(provider, tmp_path / "colleague") as colleague:
            if fix == "promote":
                ready(colleague)
            finding = first_finding(colleague)
            assert (finding.code, finding.remedy) == ("operation-unfinished", fix)
            done(colleague.execute(colleague.prepare(fix, colleague.state().row_by_key(finding.row))))
            assert not ready(colleague).unfinished
            assert (members(colleague), value(provider, "n3")) == (["n1", "n2", "n3"], "blue")


def crash(provider, name):
    provider.lifecycle.plan_kill(name).run()
    reboot(provider, name)


@pytest.mark.slow
def test_last_member_survives_a_crash_right_after_the_removal(tmp_path):
    with cluster(tmp_path / "c", 2) as provider, console(provider, tmp_path) as session:
        follower = next(row for row in ready(session, 2).rows if not row.reading.status.is_leader)
        (last,) = set(provider.node_names()) - {follower.name}

        def crash_after_removal(progress):
            if progress.phase == "done" and plan.steps[progress.step_index].verb == "member.remove":
                crash(provider, last)

        plan = prepare(session, "remove-member", follower.name)
        session.execute(plan, override=NAME, progress=crash_after_removal)
        wait_until(lambda: session.fresh(5).leader_id, "the last member elects itself", 30)


@pytest.mark.long
def test_last_member_that_waits_for_a_removed_one_is_recovered(tmp_path):
    """etcd had not written the removal's commit index to its WAL."""
    with cluster(tmp_path / "c", 2) as provider:
        with console(provider, tmp_path) as session:
            state = ready(session, 2)
            # The removed member comes first, and its raft log is as long.
            removed, last = sorted(state.rows, key=lambda row: row.name)
            session.writer(state.leader_id).move_leader(last.member_id, 20)
        put(provider, last.name, "blue")

        def remove():
            with contextlib.closing(provider.dial(last.endpoint)) as api, contextlib.suppress(Refused):
                api.member_remove(removed.member_id, 20)
                return True

        wait_until(remove, "the removal", 30)
        wait_until(lambda: node(provider, removed.name).run_state.has_ended, "its exit", 30)
        crash(provider, last.name)
        reboot(provider, removed.name)
        wait_until(lambda: node(provider, removed.name).run_state.has_ended, "its second exit", 30)
        with console(provider, tmp_path) as session:
            assert session.settled().leader_id is None
            finding = first_finding(session)
            done(do(session, "recover-quorum", override=NAME))
            assert value(provider, last.name) == "blue"
            assert finding.remedy == "recover-quorum", finding
