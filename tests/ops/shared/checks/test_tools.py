"""Which nodes are asked for which tools. The provider is a fake, which proves nothing about scripts."""

from types import SimpleNamespace

import pytest

from etcdtui.errors import GuardRefused, ProviderError
from etcdtui.model.cluster import Node
from etcdtui.ops.arguments.nodes import StartAll, StopNode
from etcdtui.ops.arguments.recovery import ArchiveData
from etcdtui.ops.engine.answers import Refusal
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.shared.checks.tools import check_plan_tools
from etcdtui.providers.tools import Work

NODES = {name: Node(name, unreachable=name == "lost") for name in ("n1", "n2", "lost", "silent")}
STATE = SimpleNamespace(nodes=NODES.values(), node=NODES.get, scaled=lambda seconds: seconds)


class WithoutDd:
    def __init__(self):
        self.asked, self.host_access, self.bootstrap = set(), self, None

    def require_channels(self, node):
        pass

    def missing_tools(self, node, work):
        self.asked.add(node)
        if node == "silent":
            raise ProviderError("no answer")
        return ("dd",) if Work.DATA in work else ()


def check(*steps):
    provider = WithoutDd()
    plan = SimpleNamespace(steps=[Step.of(args, "", "") for args in steps])
    for answer in check_plan_tools(plan, provider, STATE):
        if isinstance(answer, Refusal) and not answer.overridable:
            raise answer.as_error()
    return provider.asked


def test_tool_for_a_later_step_refuses_the_plan():
    with pytest.raises(GuardRefused) as refusal:
        check(StopNode("n1", timeout=1), StopNode("n2", timeout=1), ArchiveData("n2", "id"))
    assert (refusal.value.message, refusal.value.overridable) == ("n2 lacks dd", False)


def test_only_the_reachable_nodes_of_the_plan_are_asked():
    assert check(StopNode("n1", timeout=1)) == {"n1"}
    assert check(StartAll()) == {"n1", "n2", "silent"}
    assert check(ArchiveData("lost", "id"), ArchiveData("silent", "id")) == {"silent"}
