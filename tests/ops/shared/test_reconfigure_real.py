"""Tests the step that replaces a node's files, on a real local cluster."""

import itertools
import uuid

import pytest

from etcdtui.errors import NodeError
from etcdtui.ops.arguments.settings import Restart
from etcdtui.ops.engine.action import Request, make_plan
from etcdtui.ops.engine.plan import Outcome
from etcdtui.ops.engine.safety.starts import with_current_starts
from etcdtui.ops.engine.verifications import CheckResult
from etcdtui.ops.shared.reconfigure import NodeChange, change_steps, producer, verifier
from tests.support.consoles import cluster, console, done, ready


@producer("test.secret")
def _secret(node, _args, _context):
    return {f"{node}.key": b"top secret"}


@verifier("test.not-n2")
def _not_n2(node, _args, _context):
    return CheckResult(node != "n2", f"{node} was checked", lost=node == "n2")


_crashes = itertools.cycle((True, False))


@verifier("test.crash-loop")
def _crash_loop(node, _args, _context):
    """No state lasts, so only the number of crashes can end the wait before its timeout."""
    lost = next(_crashes)
    return CheckResult(not lost, f"{node} crashed", lost=lost, stable_for=60, counts_as_crash=True)


@verifier("test.raises")
def _raises(_node, _args, _context):
    raise NodeError("the handshake failed")


def _request(session):
    return Request(session.state(), session.provider, plan_id=uuid.uuid4().hex[:12])


@pytest.mark.slow
def test_failed_node_is_rolled_back_and_undo_restores_the_others(tmp_path):
    with cluster(tmp_path) as provider, console(provider, tmp_path) as session:
        names = [node.name for node in ready(session).nodes]
        files = [provider.directory / f"{name}.key" for name in names]
        for file in files:
            file.write_text("old")
        changes = [NodeChange(name, name, (f"{name}.key",), "test.secret", "test.not-n2") for name in names]
        request = _request(session)
        steps = change_steps(request, changes, Restart.NONE)
        result = session.execute(make_plan(request, "test", "test", steps, (), ()))
        assert result.outcome is Outcome.FAILED
        assert "n2 was checked; rolled back: restored n2.key" in result.message
        assert [file.read_text() for file in files] == ["top secret", "old", "old"]
        assert not [path for path in tmp_path.rglob("*.json*") if "top secret" in path.read_text()]
        done(session.execute(session.undo(*session.interrupted())))
        assert {file.read_text() for file in files} == {"old"}

        pid, request = session.fresh(5).node("n1").pid, _request(session)
        steps = change_steps(request, changes[:1], Restart.OFFLINE)
        done(session.execute(make_plan(request, "test", "test", steps, (), ())))
        assert session.fresh(5).node("n1").pid not in (None, pid)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("check", "timeout", "reason"),
    [("test.crash-loop", 30, "n1 crashed"), ("test.raises", 0.2, "after 0.2 s: the handshake failed")],
)
def test_change_is_rolled_back_if_its_check_never_passes(tmp_path, check, timeout, reason):
    with cluster(tmp_path, nodes=1) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        (file := provider.directory / "n1.key").write_text("old")
        request = _request(session)
        change = NodeChange("n1", "n1", ("n1.key",), "test.secret", check, timeout=timeout)
        steps = change_steps(request, [change], Restart.NONE)
        result = session.execute(make_plan(request, "test", "test", steps, (), ()))
        assert f"{reason}; rolled back: restored n1.key" in result.message
        assert "after 30 s" not in result.message
        assert file.read_text() == "old"


def test_failed_check_without_files_reports_no_rollback(tmp_path):
    with cluster(tmp_path, nodes=1) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        request, change = _request(session), NodeChange("n1", "n1", verifier="test.raises", timeout=0.1)
        steps = change_steps(request, [change], Restart.NONE)
        result = session.execute(make_plan(request, "test", "test", steps, (), ()))
        assert "the handshake failed" in result.message and "rolled back" not in result.message


@pytest.mark.slow
def test_edit_of_settings_names_neither_the_old_process_nor_its_command(tmp_path):
    with cluster(tmp_path) as provider, console(provider, tmp_path) as session:
        ready(session)
        request = _request(session)
        change = NodeChange("n1", "n1", settings={"max-wals": "6"}, settings_paths=("flags",))
        steps = change_steps(request, [change], Restart.OFFLINE)
        (step,) = with_current_starts(make_plan(request, "test", "test", steps, (), ()), provider).steps

        assert step.call == "send SIGTERM to etcd; back up and replace flags; start etcd"
        assert step.undo.call == "send SIGTERM to etcd; restore flags; start etcd"
        assert step.expects.start.settings["name"] == "n1"
