"""A colleague repairs a real cluster with etcd's own tools, and no plan discards writes unannounced."""

import contextlib
import shutil
import threading

import psutil
import pytest

from etcdtui.errors import EtcdError
from etcdtui.model.findings.rules import ranked
from etcdtui.ops.engine.impact import promises_no_loss
from etcdtui.ops.engine.plan import Mode
from tests.ops.actions.recovery.stores import NAME, saved, value
from tests.ops.shared.copies.by_hand import command_of, loses, put, restore_by_hand, run_by_hand
from tests.providers.local.support import node
from tests.support.consoles import cluster, console, cut_off, do, done, prepare, ready
from tests.support.notes import note_lines
from tests.support.tools import CURRENT, OLD

pytestmark = pytest.mark.timeout(240)
VERSIONS = [CURRENT, pytest.param(OLD, marks=pytest.mark.long, id="old")]


def interrupt_restore(session, tmp_path, before):
    snapshot = saved(session, tmp_path / "saved")
    plan = prepare(session, "restore", options={"snapshot": snapshot})
    cut_off(session, plan, [step.verb for step in plan.steps].index(before), NAME)
    return snapshot


@pytest.mark.parametrize("version", VERSIONS)
def test_writes_after_a_manual_restore_survive_resume_and_undo(tmp_path, version):
    with cluster(tmp_path / "c", 1, version) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        command = command_of(provider, "n1")
        restore_by_hand(command, interrupt_restore(session, tmp_path, "node.restore"), version)
        with run_by_hand(provider, "n1", command):
            put(provider, "n1", "late", 20)

        (interrupted,) = session.interrupted()
        plan = session.resume(interrupted)
        assert plan.changed_since == ("n1 has the data of another cluster",)
        loses(session.execute(plan, override=NAME), "n1 has 20 writes")
        loses(session.execute(session.undo(interrupted), override=NAME), "n1 has 20 revisions")

        with run_by_hand(provider, "n1", command):
            ready(session, 1)
            result = done(session.execute(session.resume(interrupted)))
            assert "has been restored with the data of the snapshot" in result.summary.changed
            assert (session.interrupted(), provider.data.known_records()) == ((), ())
            assert value(provider, "n1", b"late/19") == "x"


@pytest.mark.parametrize("has_writes", [False, pytest.param(True, marks=pytest.mark.long)])
@pytest.mark.slow
def test_take_over_does_not_keep_a_cluster_that_started_empty(tmp_path, has_writes):
    with cluster(tmp_path / "c", 1) as provider:
        with console(provider, tmp_path) as session:
            ready(session, 1)
            command = command_of(provider, "n1")
            interrupt_restore(session, tmp_path, "node.restore")

        with run_by_hand(provider, "n1", command), console(provider, tmp_path / "colleague") as colleague:
            put(provider, "n1", "late", 5 * has_writes)
            ready(colleague, 1)
            loses(
                do(colleague, "take-over", override=NAME, dismiss=True),
                "in an archive that the cluster lacks",
            )
            if has_writes:
                with console(provider, tmp_path) as session:
                    ready(session, 1)
                    for plan in (
                        session.resume(*session.interrupted()),
                        session.undo(*session.interrupted()),
                    ):
                        loses(session.execute(plan, override=NAME), "etcd has started without data, so")
                loses(do(colleague, "take-over", override=NAME), " 5 writes that the old data lacks")
            done(
                colleague.execute(prepare(colleague, "take-over"), override=NAME, accept_data_loss=has_writes)
            )
            assert value(provider, "n1") == "red"


@pytest.mark.parametrize("version", VERSIONS)
def test_only_a_former_member_with_newer_writes_is_protected(tmp_path, version):
    """n1 becomes a cluster of its own, and overtakes the revision of the others. n2 is as stale as n1."""
    with cluster(tmp_path / "c", 3, version) as provider, console(provider, tmp_path) as session:
        ready(session)
        command = command_of(provider, "n1")
        put(provider, "n1", "before", 30, b"x" * 50_000)
        put(provider, "n1", "early", 3)
        assert value(provider, "n2", b"early/2") == "x"
        provider.lifecycle.plan_stop("n2", 20).run()
        shutil.copytree(tmp_path / "c/n2", tmp_path / "stale")
        provider.lifecycle.plan_start("n2").run()
        ready(session)
        provider.lifecycle.plan_stop("n1", 20).run()
        ready(session, answering=2)
        put(provider, "n3", "orders", 5)
        provider.lifecycle.plan_kill("n2").run()
        provider.lifecycle.plan_stop("n3", 20).run()
        shutil.rmtree(tmp_path / "c/n2")
        (tmp_path / "stale").rename(tmp_path / "c/n2")

        with run_by_hand(provider, "n1", [*command, "--force-new-cluster"]):
            put(provider, "n1", "other", 30)
            ready(session, 1)
            loses(do(session, "replace-member", "n3", NAME), "n3 has 5 writes that the cluster lacks")
            loses(do(session, "remove-member", "n3", NAME), "n3 has 5 writes")
            assert ranked(session.diagnosis.run().findings)[0].message.startswith("newer data is on n3:")
            assert not prepare(session, "replace-member", "n2").refusals

            put(provider, "n1", "before", 30)
            put(provider, "n1", "early", 3)
            # The leader's WAL gets so long that it has to be searched.
            put(provider, "n1", "large", 40, b"x" * 50_000)
            done(do(session, "compact", override=NAME, revision=100))
            loses(do(session, "replace-member", "n3", NAME), "n3 has 5 writes")
            assert promises_no_loss(prepare(session, "replace-member", "n2"), (), session.state())


@pytest.mark.slow
def test_uncommitted_entries_of_a_deposed_leader_are_no_loss(tmp_path):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        leader = ready(session).leader_row
        put(provider, leader.name, "early", 1)
        others = set(provider.node_names()) - {leader.name}
        with contextlib.closing(provider.dial(leader.endpoint)) as api:
            api.status(20)
            for process in [psutil.Process(node(provider, name).pid) for name in others]:
                process.kill()
            with pytest.raises(EtcdError):
                api.put(b"never", b"x", 1)
        provider.lifecycle.plan_kill(leader.name).run()
        for name in others:
            provider.lifecycle.plan_start(name).run()
        state = ready(session, answering=2)

        assert all(
            verdict.ok for verdict in session.verdicts(prepare(session, "replace-member", leader.name))
        )
        session.writer(state.leader_id).member_remove(leader.member_id, 20)
        ready(session, 2)
        plan = prepare(session, "replace-member", leader.name)
        assert not plan.refusals
        assert promises_no_loss(plan, (), session.state())


@pytest.mark.slow
def test_restore_under_a_busy_writer_is_resumed_without_consent(tmp_path):
    stop = threading.Event()

    def write(url):
        with contextlib.closing(provider.dial(url)) as api:
            while not stop.wait(0.01):
                with contextlib.suppress(EtcdError):
                    api.put(b"busy", b"x", 1)

    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        writer = threading.Thread(target=write, args=[ready(session).leader_row.endpoint])
        writer.start()
        try:
            interrupt_restore(session, tmp_path, "data.shelve")
            plan = session.resume(*session.interrupted())
            assert plan.mode is Mode.RESUMED
            assert any("will be lost: the old data is at revision" in text for text in note_lines(plan))
            done(session.execute(plan))
        finally:
            stop.set()
            writer.join()
        assert value(provider, "n1") == "blue"


@pytest.mark.slow
def test_resumed_removal_keeps_a_node_from_which_the_cluster_was_recovered(tmp_path):
    with cluster(tmp_path / "c") as provider:
        with console(provider, tmp_path) as session:
            ready(session)
            command = command_of(provider, "n3")
            put(provider, "n3", "early", 1)
            provider.lifecycle.plan_stop("n3", 20).run()
            ready(session, answering=2)
            plan = prepare(session, "remove-member", "n3")
            cut_off(session, plan, [step.verb for step in plan.steps].index("node.retire"), NAME)
        provider.shutdown(everything=True)

        with console(provider, tmp_path) as session:
            assert not session.resume(*session.interrupted()).refusals
        with run_by_hand(provider, "n3", [*command, "--force-new-cluster"]):
            put(provider, "n3", "late", 5)
        with console(provider, tmp_path) as session:
            (refusal,) = session.resume(*session.interrupted()).refusals
            assert refusal.loses_data and "n3 has 5 writes" in refusal.reason
