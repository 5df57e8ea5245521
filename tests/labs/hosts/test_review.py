"""The commands in the details of a review are the commands that reach the hosts."""

import json
import re
import shlex
from collections import defaultdict

import pytest

from etcdtui.ops.arguments.members import RemoveMember
from etcdtui.ops.arguments.nodes import StopNode
from etcdtui.ops.arguments.recovery import StageRestore
from etcdtui.ops.engine.plan import Outcome
from etcdtui.ops.engine.running.progress import StepPhase
from etcdtui.providers.offline.archive import MOVE
from etcdtui.providers.ssh.connection.commands.shell import Shell
from tests.labs.hosts.clusters import LabCluster
from tests.labs.hosts.opened import opened
from tests.support.chains import commands_in

pytestmark = pytest.mark.timeout(600)
CHANGES = re.compile(r'systemctl (\S+ )*(start|stop|kill|disable) |snapshot restore (?!--help)|move "\$')
"""Matches the commands that start or stop a unit, restore a snapshot, or move a member's data."""


def test_reviewed_commands_reach_the_hosts_and_no_others_change_them(hosts, tmp_path, monkeypatch):
    LabCluster(hosts, ("systemd", "systemd", "static")).up()
    sent, running, run = defaultdict(list), [None], Shell.run

    def record(shell, argv, **options):
        sent[running[0]] += ((shell.name, shlex.join(words)) for words in commands_in(argv))
        return run(shell, argv, **options)

    def follow(progress):
        running[0] = progress.step_index if progress.phase is StepPhase.RUN else None

    def compare(action, node="", **options):
        seen.settled()
        plan = seen.session.prepare(action, seen.row(node) if node else None, options)
        sent.clear()
        result = seen.session.execute(plan, override="lab", progress=follow)
        assert result.outcome is Outcome.DONE, result.message
        for index, step in enumerate(plan.steps):
            reviewed = tuple(command.removeprefix("sudo ") for command in step.commands)
            # All hosts prepare a restore at once, so only each host's own commands have an order.
            calls = (
                sorted(sent[index], key=lambda call: call[0])
                if isinstance(step.args, StageRestore)
                else sent[index]
            )
            lines = [line for _, line in calls]
            # The iterator is shared, so the commands must arrive in the reviewed order.
            arriving = iter(lines)
            has_arrived = all(any(line.endswith(own) for line in arriving) for own in reviewed)
            # The etcd of a removed member usually exits before its stop, which then sends nothing.
            assert has_arrived or (
                isinstance(step.args, StopNode) and isinstance(plan.steps[index - 1].args, RemoveMember)
            ), step.title
            others = [line for line in lines if not line.endswith(reviewed)]
            assert not [line for line in others if CHANGES.search(line.replace(MOVE, ""))], step.title
        return plan, result

    monkeypatch.setattr(Shell, "run", record)
    # One step at a time, so that each command can be attributed to its step.
    monkeypatch.setattr("etcdtui.ops.engine.running.execution.companions", lambda *_: [])
    with opened(hosts, tmp_path) as seen:
        compare("snapshot-save", directory=str(tmp_path / "saved"))
        (file,) = (tmp_path / "saved").glob("*.db")
        plan, result = compare("restore", snapshot=str(file))
        review = "\n".join(command for step in plan.steps for command in step.commands)
        assert "--bump-revision 1000000000" in review
        archives = [own.archive for own in result.step_results if own.archive]
        assert len(archives) == 3 and all(archive in review for archive in archives)
        plan, result = compare("replace-member", "n2", diverged=True)
        (archive,) = [own.archive for own in result.step_results if own.archive]
        assert any(archive in step.call for step in plan.steps)


def restart_with(seen, node, change):
    """Restart a node, and call `change` once it has stopped."""

    def follow(progress):
        if (progress.step_index, progress.phase) == (0, StepPhase.DONE):
            change()

    seen.settled()
    return seen.session.execute(seen.session.prepare("restart-node", seen.row(node)), progress=follow)


def started_commands(seen):
    ends = (record for record in seen.session.audit.read() if record["phase"] == "end")
    return [command for record in ends for command in record["commands"]]


def test_start_that_has_changed_since_the_review_waits_for_a_new_one(hosts, tmp_path):
    LabCluster(hosts, ("unit", "systemd", "process")).up()
    n1, _, n3 = hosts.nodes

    def edit_unit(count):
        edit = f"s|^ExecStart=.*|& --snapshot-count={count}|"
        n1.run("sh", "-ec", f"sed -i '{edit}' /etc/systemd/system/kvstore.service; systemctl daemon-reload")

    def edit_remembered_command():
        (file,) = n3.run("sh", "-c", "ls /home/op/.local/state/etcdtui/*.json").split()
        record = json.loads(n3.run("cat", file))
        text = json.dumps({**record, "argv": [*record["argv"], "--snapshot-count=7777"]})
        n3.run("sh", "-c", 'printf %s "$1" > "$2"', "sh", text, file)

    with opened(hosts, tmp_path) as seen:
        # A restart applies an edit that the console has not seen before its review.
        seen.settled()
        edit_unit(5555)
        seen.done("restart-node", "n1")
        assert started_commands(seen) == ["sudo systemctl start --no-block kvstore.service"]

        for machine, change in ((n1, lambda: edit_unit(7777)), (n3, edit_remembered_command)):
            before = started_commands(seen)
            result = restart_with(seen, machine.name, change)
            assert result.outcome is Outcome.FAILED, result.message
            assert "would start with snapshot-count=7777, which was not reviewed" in result.message
            assert not machine.run("pgrep", "-x", "etcd", check=False)
            assert started_commands(seen) == before

            result = seen.session.execute(seen.session.resume(*seen.session.interrupted()))
            assert result.outcome is Outcome.DONE, result.message
            assert "--snapshot-count=7777" in machine.run("pgrep", "-ax", "etcd")
        assert "--snapshot-count=7777" in started_commands(seen)[-1]
