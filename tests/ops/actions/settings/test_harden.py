"""Plans of `harden` on fake hosts. They prove nothing about real files; the hosts lab does."""

import pytest

from etcdtui.errors import UsageError
from etcdtui.model.notes import Topic
from etcdtui.model.settings.arguments import changed_flags, of_argv
from etcdtui.model.settings.effective import resolve
from etcdtui.ops.actions.settings.harden import plan_harden
from etcdtui.ops.engine.action import Request
from etcdtui.providers.settings.node_config import NodeConfig
from etcdtui.providers.settings.node_files import FileEdit
from tests.ops.reviews import evaluate
from tests.ops.shared.nodes.disks import never_started
from tests.ops.worlds import ManagingProvider, simple
from tests.support.notes import note_lines


class Hosts(ManagingProvider):
    def __init__(self, flags="--initial-advertise-peer-urls=http://peer:2380", needs_stop=False):
        self.flags, self.needs_stop = flags, needs_stop

    def argv(self, node):
        return ["etcd", f"--name={node}", "--discovery-password=hunter2", self.flags]

    def node_config(self, node):
        return NodeConfig(resolve(of_argv(self.argv(node), "unit")))

    def preview_settings(self, node, changes):
        argv = self.argv(node)
        return (FileEdit("unit", " ".join(argv), " ".join(changed_flags(argv, changes)), self.needs_stop),)


def test_member_that_has_not_joined_keeps_its_member_list():
    plan = plan_harden(Request(never_started(simple(3, down=(3,))), Hosts()))
    assert plan.title == "harden n1, n2"
    assert "n3 may still need its initial-cluster" in note_lines(plan)[0]
    assert plan.notes[0].topic is Topic.INCOMPLETE


def test_plan_that_skips_no_member_is_complete():
    assert Topic.INCOMPLETE not in {note.topic for note in plan_harden(Request(simple(3), Hosts())).notes}


def test_removed_discovery_password_is_not_in_the_plan():
    stored = str(plan_harden(Request(simple(3), Hosts())).to_json())
    assert "--discovery-password=(hidden)" in stored and "hunter2" not in stored


def test_state_is_not_changed_if_the_member_list_cannot_be_reduced():
    with pytest.raises(UsageError, match="initial-advertise-peer-urls is not set"):
        plan_harden(Request(simple(3), Hosts("--initial-cluster=a=http://a:2380,b=http://b:2380")))


def test_static_pod_is_changed_and_restored_only_while_it_is_stopped():
    stopped = simple(3, down=(3,))
    (step,) = plan_harden(Request(stopped, Hosts(needs_stop=True))).steps
    for (guard,) in (step.guards, step.undo.guards):
        assert evaluate(guard, stopped).ok and not evaluate(guard, simple(3)).ok
