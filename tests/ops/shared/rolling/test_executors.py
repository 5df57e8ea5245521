"""The steps that change a node's version, on a scripted cluster. They prove nothing about real hosts."""

import threading
from types import SimpleNamespace

import pytest

from etcdtui import polling
from etcdtui.errors import GuardRefused, NodeError, OutcomeUnknown, Refused
from etcdtui.ops.arguments.rolling import CancelDowngrade, RestartWithVersion, SwitchVersion
from etcdtui.ops.engine.executors import cancellable_by, execute, reporting_to
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.shared.rolling import executors
from etcdtui.providers.operation import Operation
from tests.ops.actions.rolling.planning import says
from tests.ops.scripted import clock, cluster
from tests.ops.worlds import simple

__all__ = ["clock", "cluster"]

INSTALL = RestartWithVersion("n2", "3.6.17", command="apt install etcd")


def do(args, context):
    return execute(Step.of(args, "", ""), context).text


@pytest.fixture
def hosts(cluster, monkeypatch):
    """The scripted cluster, with the moments ``switch``, ``install`` and ``check settings``."""

    def change(moment, text):
        with cluster.call(moment, text):
            return text

    def plan_command(_command, _version, waiting):
        return Operation("", lambda: waiting("downloading") or change("install", "install"))

    installation = SimpleNamespace(plan_command=plan_command, runs_installed_binary=lambda: False)
    provider = SimpleNamespace(
        installation=lambda _node: installation,
        plan_switch=lambda _node, to: Operation("", lambda: change("switch", f"switch to {to}")),
        plan_start=cluster.lifecycle.plan_start,
        plan_stop=cluster.lifecycle.plan_stop,
    )
    monkeypatch.setattr(executors, "lifecycle_of", lambda _: provider)
    monkeypatch.setattr(executors, "on_hosts", lambda _: provider)
    monkeypatch.setattr(executors, "check_restart", lambda *_: change("check settings", ""))
    monkeypatch.setattr(polling, "time", cluster.clock)
    return cluster


@pytest.mark.parametrize(("image", "target"), [("", "3.6.17"), ("etcd:new", "etcd:new")])
def test_switch_prefers_the_image(hosts, image, target):
    assert do(SwitchVersion("n2", "3.6.17", image=image), hosts) == f"switch to {target}"


@pytest.mark.parametrize(("start", "sent"), [(True, ["start n2"]), (False, [])])
def test_node_that_was_stopped_for_a_failed_switch_is_started_again(hosts, start, sent):
    hosts.crash(2).fail("switch", NodeError("no space"))
    with pytest.raises(NodeError, match="no space"):
        do(SwitchVersion("n2", "3.6.17", start=start), hosts)
    assert hosts.sent == sent


def test_node_is_restarted_after_its_install_command(hosts):
    reports = []
    with reporting_to(lambda text, _: reports.append(text)):
        do(INSTALL, hosts)
    assert (hosts.sent, reports) == (["install", "stop n2", "start n2"], ["downloading"])


@pytest.mark.parametrize(
    "trouble",
    [lambda c: c.on("install", lambda: c.crash(3)), lambda c: c.fail("check settings", GuardRefused("typo"))],
    ids=["another voter fails", "the command breaks a setting"],
)
def test_node_keeps_running_if_a_restart_has_become_unsafe_during_the_install(hosts, trouble):
    trouble(hosts)
    with pytest.raises(GuardRefused):
        do(INSTALL, hosts)
    assert hosts.sent == ["install"]


def test_overridden_quorum_guard_is_not_asked_again_after_the_install(hosts):
    hosts.crash(3).fresh()
    do(INSTALL, hosts)
    assert hosts.sent == ["install", "stop n2", "start n2"]


def test_cancelled_install_has_an_unknown_outcome(hosts):
    (cancel := threading.Event()).set()
    with cancellable_by(cancel), pytest.raises(OutcomeUnknown, match="keeps running on n2"):
        do(INSTALL, hosts)


@pytest.mark.parametrize(
    ("aware", "leader", "asked"), [((1, 3), 3, 3), ((2,), 1, 2), ((2, 3), 0, 2), ((), 1, 1)]
)
def test_downgrade_is_cancelled_on_a_member_that_knows_of_it(monkeypatch, aware, leader, asked):
    state = says(simple(3, leader=leader), downgrade_enabled=False)
    state, members = says(state, *aware, downgrade_enabled=True) if aware else state, []
    context = SimpleNamespace(state=lambda: state)
    context.writer = lambda member: SimpleNamespace(downgrade=lambda *_: members.append(member))
    monkeypatch.setattr(executors, "_enabled_downgrade", lambda _: "3.5")
    do(CancelDowngrade(), context)
    assert members == [asked]
    state = says(state, leader=0, downgrade_enabled=False)
    with pytest.raises(Refused, match="no leader"):
        do(CancelDowngrade(), context)
