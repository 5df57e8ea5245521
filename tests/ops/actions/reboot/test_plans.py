"""Reboot plans on fake machines, which run nothing. `tests/labs/hosts/test_reboot.py` reboots real ones."""

from dataclasses import dataclass, field
from types import SimpleNamespace

import pytest

from etcdtui.errors import CannotPlan, GuardRefused, NodeError, ProviderError, UsageError
from etcdtui.model.cluster import ClusterState
from etcdtui.ops.actions.reboot.action import REBOOT
from etcdtui.ops.actions.reboot.checks import check_files_survive, check_same_minor, check_session_survives
from etcdtui.ops.arguments.reboot import CaughtUp, RebootHost
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.answers import Lift
from etcdtui.ops.engine.executors import execute
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.engine.verifications import run_check
from etcdtui.ops.shared.rolling.reboots import without_finished_reboots
from etcdtui.providers.operation import Operation
from etcdtui.providers.parts.hosts import HostAccess
from etcdtui.providers.parts.machines import MachineIdentity, RebootLoss
from tests.ops.actions.rolling.planning import says
from tests.ops.reviews import review, reviewed
from tests.ops.worlds import ManagingProvider, OrchestratedProvider, shown, simple, stubs

CHECKS = (check_session_survives, check_files_survive, check_same_minor)


@dataclass
class FakeMachine:
    found: MachineIdentity
    lost: tuple[RebootLoss, ...] = ()
    version: str = "3.5.1"
    is_off: bool = False
    has_root: bool = True
    requests: list[str] = field(default_factory=list)

    def identity(self):
        if self.is_off:
            raise ProviderError("connection timed out")
        return self.found

    def losses(self):
        if not self.has_root:
            raise NodeError("root is needed")
        return self.lost

    def installed_version(self):
        return self.version

    def has_rebooted(self, boot, job):
        return self.identity().boot != boot

    def plan_command(self, command, job, waiting=None):
        return shown(command)

    def plan_reboot(self, boot, job, timeout):
        return Operation("reboot", lambda: self.requests.append(boot) or "")


class Hosts(ManagingProvider, stubs(HostAccess)):
    """Each letter of `boots` is the boot ID of one node."""

    def __init__(self, boots="abc"):
        self.machines = {
            f"n{number}": FakeMachine(MachineIdentity(boot, addresses=frozenset({f"10.0.0.{number}"})))
            for number, boot in enumerate(boots, 1)
        }

    def machine(self, node):
        return self.machines[node]

    def change(self, node, **facts):
        self.machines[node].found = self.machines[node].found._replace(**facts)


def request_for(hosts, state=None, earlier=(), **options):
    return Request(state or simple(len(hosts.machines)), hosts, None, options, "p1", reviewed=earlier)


def planned(hosts, state=None, **options):
    request = request_for(hosts, state, **options)
    return reviewed(REBOOT.plan(request), request, *CHECKS)


def outline(steps):
    changes = (step for step in steps if step.verb != "wait")
    return ", ".join(f"{step.verb.partition('.')[2]} {step.node or step.args.target}" for step in changes)


def refusals(plan: Plan, state: ClusterState):
    return [answer.check for answer in review(plan, state) if not answer.ok]


def test_each_host_is_patched_while_it_serves_and_the_leader_comes_last():
    plan = planned(Hosts(), run="dnf -y upgrade")
    turn = "run {0}, stop {0}, reboot {0}, start {0}".format
    assert outline(plan.steps) == f"{turn('n2')}, {turn('n3')}, move 2, {turn('n1')}"
    assert plan.title == "patch and reboot n2, n3, n1, one at a time"
    assert plan.steps[4].verify == CaughtUp("n2", 2)
    assert not refusals(plan, simple(3))
    assert Plan.from_json(plan.to_json()) == plan


def test_one_node_is_rebooted_although_the_host_of_a_dead_member_is_off():
    hosts = Hosts("abcde")
    hosts.machine("n5").is_off = True
    state = simple(5, down=(5,))
    plan = planned(hosts, state, node="n2")
    assert outline(plan.steps) == "stop n2, reboot n2, start n2"
    assert not refusals(plan, state)

    with pytest.raises(CannotPlan, match="n5 does not respond"):
        planned(hosts, state)
    with pytest.raises(CannotPlan, match="n5 does not respond"):
        planned(hosts, simple(5), node="n2")
    with pytest.raises(UsageError, match="'n9' not found"):
        planned(hosts, state, node="n9")


def test_members_of_one_host_go_down_together_and_hand_leadership_to_another_host():
    plan = planned(Hosts("aabcd"), node="n2")
    assert outline(plan.steps) == "move 3, stop n2, stop n1, reboot n2, reboot n1, start n2, start n1"
    assert not refusals(plan, simple(5))


@pytest.mark.parametrize(("boots", "node"), [("a", ""), ("ab", ""), ("ab", "n1"), ("aba", "")])
def test_review_shows_a_reboot_that_costs_the_quorum(boots, node):
    assert refusals(planned(Hosts(boots), node=node), simple(len(boots))) == ["quorum-after-loss"]


@pytest.mark.parametrize("command", ["curl -u me:secret https://x | sh", "TOKEN=abc123 patch", "a\nb"])
def test_command_that_the_audit_log_must_not_have_is_rejected(command):
    with pytest.raises(UsageError):
        planned(Hosts(), run=command)


def test_statefulset_is_refused_with_the_way_to_drain():
    with pytest.raises(CannotPlan, match="kubectl drain"):
        REBOOT.plan(Request(simple(3), OrchestratedProvider()))


@pytest.mark.parametrize(
    ("node", "facts", "reason"),
    [
        ("n3", {"runs_etcdtui": True}, "etcdtui runs on n3"),
        ("n1", {"route": frozenset({"10.0.0.3"})}, "n3 is a jump host on the way to n1"),
    ],
)
def test_host_that_the_session_needs_is_refused_but_the_others_are_not(node, facts, reason):
    hosts = Hosts()
    hosts.change(node, **facts)
    with pytest.raises(GuardRefused, match=reason):
        planned(hosts)
    assert not planned(hosts, node="n2").refusals


def test_route_that_cannot_be_read_may_lead_through_the_host():
    hosts = Hosts()
    request = request_for(hosts, node="n2")
    plan = REBOOT.plan(request)
    hosts.machine("n1").is_off = True
    assert [found.check for found in reviewed(plan, request, *CHECKS).refusals] == ["session-survives"]


def test_certain_loss_cannot_be_waived_and_a_doubt_can():
    hosts = Hosts()
    loss = RebootLoss("data", "/data/db", "/data is in memory", "move it", is_data=True)
    hosts.machine("n3").lost = (loss,)
    with pytest.raises(GuardRefused, match="a reboot of n3 would erase its data /data/db"):
        planned(hosts)

    hosts.machine("n3").lost = (loss._replace(is_certain=False),)
    assert [(found.check, found.lift) for found in planned(hosts).refusals] == [("keeps-data", Lift.WAIVER)]

    hosts.machine("n3").has_root = False
    assert [(found.check, found.lift) for found in planned(hosts).refusals] == [
        ("files-survive", Lift.REPAIR)
    ]


@pytest.mark.parametrize(("version", "checks"), [("3.5.32", []), ("3.6.0", ["same-minor-version"])])
def test_reboot_may_start_a_patch_release_but_no_other_minor_version(version, checks):
    hosts = Hosts()
    hosts.machine("n2").version = version
    assert [found.check for found in planned(hosts).refusals] == checks


@pytest.mark.parametrize(("applied", "is_done"), [(99, False), (4500, True)])
def test_member_has_caught_up_once_it_has_applied_the_leaders_entries(applied, is_done):
    state = says(says(simple(3), raft_index=5000), 2, raft_applied_index=applied)
    assert run_check(CaughtUp("n2", 2), state).done == is_done


def test_resume_keeps_a_rebooted_member_running_unless_its_command_is_still_due():
    hosts = Hosts()
    run, *rest = planned(hosts, node="n2", run="patch").steps
    assert without_finished_reboots(rest, hosts) == tuple(rest)

    hosts.change("n2", boot="new")
    assert outline(without_finished_reboots(rest, hosts)) == "reboot n2, start n2"
    assert without_finished_reboots((run, *rest), hosts) == (run, *rest)

    hosts.machine("n2").is_off = True
    assert without_finished_reboots(rest, hosts) == tuple(rest)


def test_new_plan_in_place_of_a_stale_one_skips_only_the_hosts_that_are_finished():
    hosts = Hosts()
    run, *rest = planned(hosts, run="patch").steps
    hosts.change("n2", boot="planned")
    hosts.change("n3", boot="power cut")
    again = planned(hosts, earlier=(run.with_fields(is_done=True), *rest), run="patch")
    assert [step.node for step in again.steps if isinstance(step.args, RebootHost)] == ["n3", "n1"]


def test_host_is_not_rebooted_under_a_member_that_someone_has_started():
    hosts = Hosts()
    step = next(step for step in planned(hosts).steps if isinstance(step.args, RebootHost))

    def run_in(state):
        execute(step, SimpleNamespace(provider=hosts, state=lambda: state, fresh=lambda: state))

    with pytest.raises(GuardRefused, match="n2 is not stopped"):
        run_in(simple(3))
    assert not hosts.machine("n2").requests

    run_in(simple(3, down=(2,)))
    assert hosts.machine("n2").requests == ["b"]
