"""A local etcd is started only with its reviewed command, while someone edits the cluster's file."""

import json

import pytest

from etcdtui.ops.engine.plan import Outcome
from etcdtui.ops.engine.running.progress import StepPhase
from etcdtui.providers.local.cluster_file import CLUSTER_FILE
from tests.support.consoles import cluster, console, done, prepare, ready

pytestmark = pytest.mark.timeout(120)
FLAG = "--snapshot-count=7777"
CHANGE = "n1 would start with snapshot-count=7777, which was not reviewed"


def add_flag(directory):
    file = directory / CLUSTER_FILE
    spec = json.loads(file.read_text())
    file.write_text(json.dumps({**spec, "options": [*spec.get("options", ()), FLAG]}))


def logged_commands(session):
    ends = (record for record in session.audit.read() if record["phase"] == "end")
    return [command for record in ends for command in record["commands"]]


def test_command_that_was_edited_after_the_review_is_not_run(tmp_path):
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        name = ready(session, 1).name
        plan = prepare(session, "restart-node", "n1")

        def edit_after_stop(progress):
            if (progress.step_index, progress.phase) == (0, StepPhase.DONE):
                add_flag(tmp_path / "c")

        result = session.execute(plan, override=name, progress=edit_after_stop)
        assert (result.outcome, result.can_resume) == (Outcome.FAILED, True)
        assert CHANGE in result.message
        assert session.fresh().node("n1").run_state.has_ended
        assert not logged_commands(session)

        rest = session.resume(*session.interrupted())
        assert FLAG in rest.steps[0].call
        assert "unlike in the interrupted plan" in rest.notes[0].text
        done(session.execute(rest))
        (command,) = logged_commands(session)
        assert FLAG in command


def test_restart_is_refused_before_its_stop_if_the_edit_is_known(tmp_path):
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        state = ready(session, 1)
        plan = prepare(session, "restart-node", "n1")
        add_flag(tmp_path / "c")

        result = session.execute(plan, override=state.name)
        assert result.outcome is Outcome.REFUSED
        assert CHANGE in result.message
        assert session.fresh().node("n1").pid == state.node("n1").pid
        done(session.execute(prepare(session, "restart-node", "n1"), override=state.name))
