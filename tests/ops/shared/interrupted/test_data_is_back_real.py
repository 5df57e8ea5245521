"""Undoing a restore after someone else has moved the old data back."""

import shutil
from pathlib import Path

import pytest

from etcdtui.errors import NodeError
from etcdtui.providers.local.cluster_file import CLUSTER_FILE
from tests.ops.actions.recovery.stores import NAME, saved, value
from tests.providers.local.support import node
from tests.support.consoles import cluster, console, cut_off, done, prepare, ready

pytestmark = pytest.mark.timeout(120)


def interrupt_restore(session, root, before):
    plan = prepare(session, "restore", options={"snapshot": saved(session, root / "saved")})
    cut_off(session, plan, [step.verb for step in plan.steps].index(before), NAME)
    return plan


def move_back(provider, name, plan):
    """Move only the data, as the text of a fence advises."""
    member = provider.directory / name / "member"
    shutil.rmtree(member, ignore_errors=True)
    member.parent.mkdir(exist_ok=True)
    Path(provider.data.archive_path(name, plan.id), "member").rename(member)
    provider.lifecycle.plan_start(name).run()


def stopped_by(plan):
    return {step.node for step in plan.steps if step.verb == "node.stop"}


@pytest.mark.slow
def test_undo_stops_a_member_only_if_its_archive_cannot_be_read(tmp_path, monkeypatch):
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        settings = (provider.directory / CLUSTER_FILE).read_text()
        plan = interrupt_restore(session, tmp_path, "node.restore")
        move_back(provider, "n1", plan)
        ready(session, 1)
        pid = node(provider, "n1").pid

        def fail(*_):
            raise NodeError("n1: Input/output error")

        with monkeypatch.context() as patch:
            patch.setattr(type(session.provider.data), "archive_files", fail)
            assert stopped_by(session.undo(*session.interrupted())) == {"n1"}

        done(session.execute(session.undo(*session.interrupted())))
        assert (node(provider, "n1").pid, value(provider, "n1")) == (pid, "red")
        assert (session.interrupted(), provider.data.known_records()) == ((), ())
        assert (provider.directory / CLUSTER_FILE).read_text() == settings
        assert not list(provider.directory.glob("*etcdtui-part"))


@pytest.mark.slow
def test_undo_stops_only_the_member_that_still_has_the_new_data(tmp_path):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        old = ready(session).cluster_id
        plan = interrupt_restore(session, tmp_path, "alarm.clear")
        for name in ("n1", "n2"):
            provider.lifecycle.plan_stop(name, 20).run()
        for name in ("n1", "n2"):
            move_back(provider, name, plan)
        assert value(provider, "n1") == "red"
        pids = [node(provider, name).pid for name in ("n1", "n2")]

        undo = session.undo(*session.interrupted())
        assert stopped_by(undo) == {"n3"}
        done(session.execute(undo))
        assert (ready(session).cluster_id, value(provider, "n3")) == (old, "red")
        assert [node(provider, name).pid for name in ("n1", "n2")] == pids
