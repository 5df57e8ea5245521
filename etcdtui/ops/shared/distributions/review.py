"""The side effects of steps on k3s, RKE2 and k0s, as notes and as preconditions."""

import shlex
from collections.abc import Iterator, Sequence
from dataclasses import replace

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.distributions import Distribution, Server
from etcdtui.model.notes import Note, effect, harm, task, warning
from etcdtui.model.text import sanitize
from etcdtui.model.waivers import Risk
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.maintenance import Defragment, DisarmAlarm
from etcdtui.ops.arguments.members import AddMember, RemoveMember
from etcdtui.ops.arguments.nodes import KillNode, StartNode, StopNode
from etcdtui.ops.engine.answers import Lift, Pass, Refusal
from etcdtui.ops.engine.plan import Plan, Step, all_args
from etcdtui.ops.engine.preconditions import Answers, Facts


def with_distribution(plan: Plan, state: ClusterState) -> Plan:
    """Return the plan with the notes for the cluster's distribution, if it has one."""
    if (server := state.server) is None or not plan.steps:
        return plan
    name = server.distribution
    steps = plan.steps
    notes = list[Note]()
    if _disarms_alarms(steps, name):
        notes.append(effect(f"whenever {name} starts, it defragments its member and disarms all alarms"))
    notes += _outages(plan, state, name)
    if name.is_rancher and any(isinstance(step.args, AddMember) for step in steps):
        notes.append(warning(f"{name} promotes a learner by itself, and removes it after 5 stalled minutes"))
    for removal in all_args(steps, RemoveMember):
        if removal.member is not None and (row := state.row_of_member(removal.member)) is not None:
            notes += _after_removal(row, server)
    return replace(plan, notes=(*plan.notes, *notes))


def _disarms_alarms(steps: Sequence[Step], name: Distribution) -> bool:
    # k3s is one process, so killing etcd restarts all of it. RKE2 exits when it loses its leader lease.
    return name.is_rancher and any(isinstance(step.args, (StartNode, KillNode)) for step in steps)


def check_no_corrupt_alarm(facts: Facts) -> Answers:
    """Refuse a start that would disarm the alarm, after which the diverged member serves again."""
    state = facts.state
    if state.server is None or not _disarms_alarms(facts.steps, state.server.distribution):
        return
    if any(isinstance(step.args, DisarmAlarm) for step in facts.steps):
        return

    name = state.server.distribution
    reported = any("CORRUPT" in error for status in state.answers for error in status.errors)  # text of etcd
    if reported or any(alarm.kind == "CORRUPT" for alarm in state.alarms or ()):
        text = f"{name} disarms the CORRUPT alarm when it starts, although the data still differs"
        yield Refusal(f"{text}: find and remove the diverged member first", Lift.WAIVER)
    else:
        yield Pass("no CORRUPT alarm is known that a start would hide")


def check_has_member(facts: Facts) -> Answers:
    """Refuse to start the server of a removed member."""
    state = facts.state
    if state.server is None or not state.members_known:
        return

    name = state.server.distribution
    for start in all_args(facts.steps, StartNode):
        if (row := state.row_of_node(start.node)) is not None and row.member is None:
            text = f"{sanitize(start.node)} has no member: {name} may discard its data"
            text += ", and found a second cluster unless it is set up to join this one"
            yield Refusal(text, Lift.WAIVER)


def _outages(plan: Plan, state: ClusterState, name: Distribution) -> Iterator[Note]:
    """Describe the effect on Kubernetes. Each API server uses only the member on its own host."""
    stopped = [step.node for step in plan.steps if isinstance(step.args, StopNode)]
    if servers := {node.name: node.server for node in map(state.node, stopped) if node and node.server}:
        services = " and ".join(dict.fromkeys(server.service for server in servers.values()))
        kubelet = " and the kubelet" if name.is_rancher else ""
        text = f"stopping {services} also stops the Kubernetes API server{kubelet} on {', '.join(servers)}"
        yield warning(sanitize(f"{text}; running pods are not stopped"))
    if names := sanitize(", ".join(step.node for step in plan.steps if step.has(Trait.MAY_RESTART))):
        if name is Distribution.K3S:
            yield warning(f"etcd is part of the k3s process, so the API server on {names} is killed too")
        else:
            yield warning(f"the Kubernetes API server on {names} fails until its etcd is back")
    if any(isinstance(step.args, Defragment) for step in plan.steps):
        text = "the Kubernetes API server on a member's host stalls during its defragmentation"
        restart = f"; after about 10 s, {name} can lose its leader lease and restart"
        yield warning(text + (restart if name.is_rancher else ""))


def _after_removal(row: EndpointRow, other: Server) -> Iterator[Note]:
    """The host of a removed member still has its service, which starts when the host comes back."""
    own = row.node.server if row.node else None
    server = own or other
    name = server.distribution
    host = sanitize(row.node.name if row.node else row.name)
    service = shlex.quote(server.service_name)
    disable = f"rc-update del {service}" if server.is_openrc else f"systemctl disable {service}"
    if name.is_rancher:
        risk = f"if {host} comes back, {name} discards its etcd data and rejoins or founds a new cluster"
    else:
        risk = f"if {host} comes back without its data and a join token, k0s founds a second cluster"
    yield harm(Risk.SECOND_CLUSTER, f"{risk}: make sure that its service cannot start again")
    text = f"before {host} is on the network again, run there: `{disable}; {server.full_stop()}`"
    yield task(text if own else f"{text} (its unit and paths may differ)")
    if name.is_rancher:
        # A member is named after its Kubernetes node, with eight random digits.
        node = (row.member.name.rpartition("-")[0] if row.member else "") or "NAME"
        yield task(
            f"delete its Kubernetes node, on another server: `{other.kubectl('delete', 'node', node)}`"
        )
        yield task(f"to let {host} rejoin, first set `server:` and `token:` in its {server.config}")
    else:
        member = sanitize(row.member.name.lower()) if row.member else ""
        delete = other.command("kubectl", "delete", "etcdmember", member or "NAME")
        yield task(f"k0s still lists it as joined: on another controller, run `{delete}`")
        yield task(
            f"to let {host} rejoin, give its service a new token in --token-file, and move {server.root} away"
        )
