"""The preconditions of a reboot, and the verification that a member has caught up afterwards."""

from collections.abc import Iterator
from functools import partial

from etcdtui.model.cluster import ClusterState
from etcdtui.model.releases.upgrade import lowest
from etcdtui.model.releases.versions import parse_version
from etcdtui.model.state.quorum import TRANSFER_LAG
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown, attempt, split
from etcdtui.ops.arguments.reboot import CaughtUp, RebootHost
from etcdtui.ops.engine.answers import KEEPS_DATA, Lift, Refusal
from etcdtui.ops.engine.assurances import Assurance, Stake
from etcdtui.ops.engine.plan import all_args
from etcdtui.ops.engine.preconditions import Answers, Facts, required
from etcdtui.ops.engine.verifications import CheckResult, verification
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import on_hosts
from etcdtui.providers.parts.machines import MachineIdentity, RebootLoss
from etcdtui.suggestions import Command
from etcdtui.tasks import parallel


def read_identities(provider: Provider, state: ClusterState) -> dict[str, MachineIdentity | Unknown]:
    names = [node.name for node in state.nodes]
    found = parallel("boot", lambda name: attempt(on_hosts(provider).machine(name).identity), names)
    return dict(zip(names, found, strict=True))


def _to_reboot(facts: Facts) -> list[str]:
    return [reboot.node for reboot in all_args(facts.steps, RebootHost) if not reboot.is_done]


def check_session_survives(facts: Facts) -> Answers:
    """Refuse to reboot the machine that etcdtui runs on, or one through which it reaches a host."""
    identities, unread = split(read_identities(facts.provider, facts.state))
    for name in _to_reboot(facts):
        if (machine := identities.get(name)) is None:
            reason = unread[name].reason if name in unread else "it is not in the profile"
            yield Refusal(
                sanitize(f"{name} does not respond: {reason}"), hint="check the host, and try again"
            )
        elif machine.runs_etcdtui:
            problem = f"etcdtui runs on {sanitize(name)}, and would end with its reboot"
            yield Refusal(problem, hint="run it on a machine outside the cluster")
        elif behind := [other for other, found in identities.items() if found.route & machine.addresses]:
            problem = sanitize(f"{name} is a jump host on the way to {behind[0]}, which its reboot would cut")
            yield Refusal(problem, hint="use another jump host, or reboot only the other hosts, by name")

    for row, _ in facts.state.answering:
        if row.node is not None and row.node.name in unread:
            yield required(unread[row.node.name].about(f"the jump hosts of {row.node.name}"))


def check_files_survive(facts: Facts) -> Answers:
    """Refuse if a member would not find its data, binary, certificates or settings after the reboot."""
    names = _to_reboot(facts)
    found = parallel("reboot", lambda name: attempt(on_hosts(facts.provider).machine(name).losses), names)
    for name, losses in zip(names, found, strict=True):
        if isinstance(losses, Unknown):
            unknown = losses.about(f"whether the files of {name} outlast a reboot")
            yield Assurance(Stake.STOP, name, unknown)
            yield required(unknown, Lift.REPAIR)
        else:
            yield from map(partial(_refuse_loss, name), losses)


def _refuse_loss(node: str, loss: RebootLoss) -> Refusal:
    verb = "would erase" if loss.is_certain else "may take away"
    text = sanitize(f"a reboot of {node} {verb} its {loss.what} {loss.path}: {loss.cause}", 600)
    if loss.is_certain:
        return Refusal(text, hint=f"the host was not rebooted; {loss.remedy}")
    check = KEEPS_DATA if loss.is_data else ""
    return Refusal(f"{text}; {loss.remedy}", Lift.WAIVER, check=check, subjects=(node,))


def check_same_minor(facts: Facts) -> Answers:
    for name in _to_reboot(facts):
        yield from other_minor(facts.provider, facts.state, name)


def other_minor(provider: Provider, state: ClusterState, node: str) -> Iterator[Refusal]:
    """Refuse a binary that would change the cluster's minor version without the checks of an upgrade."""
    text = attempt(on_hosts(provider).machine(node).installed_version)
    if isinstance(text, Unknown):
        yield required(text.about(f"the version of etcd on {node}"))
    elif (
        (installed := parse_version(text)) and (running := lowest(state)) and installed.minor != running.minor
    ):
        problem = f"{sanitize(node)} has etcd {installed} installed, and the cluster runs {running}"
        change = Command("upgrade" if installed > running else "downgrade", (str(installed),))
        yield Refusal(f"{problem}: first use {change}, or reinstall {running}", Lift.WAIVER, subjects=(node,))


@verification(CaughtUp)
def _caught_up(args: CaughtUp, state: ClusterState) -> CheckResult:
    """A member knows the leader long before it has received and applied what it has missed."""
    name = sanitize(args.node)
    row, leader = state.row_of_node(args.node), state.leader_row
    status, leading = row and row.reading.answer, leader and leader.reading.answer
    if not status or not leading:
        return CheckResult(done=False, text=f"{name} or the leader does not answer")

    behind = leading.raft_index - (status.raft_applied_index or status.raft_index)
    if behind > TRANSFER_LAG:
        return CheckResult(done=False, text=f"{name} is {behind} raft entries behind the leader")
    return CheckResult(done=True, text=f"{name} has caught up with the leader")
