"""Plans to patch and reboot all hosts or one, with the leader's host last."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from etcdtui.errors import AlreadyDone, CannotPlan, UsageError
from etcdtui.model.cluster import ClusterState, Node, State
from etcdtui.model.notes import Note, effect, routine, warning
from etcdtui.model.state.quorum import transferee
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.ops.actions.reboot import executors  # noqa: F401  # registers the verbs of these steps
from etcdtui.ops.actions.reboot.checks import read_identities
from etcdtui.ops.arguments.nodes import MemberDown, MemberHealthy
from etcdtui.ops.arguments.reboot import CaughtUp, RebootHost, RunCommand
from etcdtui.ops.arguments.rolling import OthersHealthy
from etcdtui.ops.engine.action import Action, Kind, Reach, Request, Scope, make_plan, option
from etcdtui.ops.engine.plan import Plan, Step, wait_step, with_guard
from etcdtui.ops.shared.nodes.steps import loss, start_step, stop_step
from etcdtui.ops.shared.planners.choice import planner_for
from etcdtui.ops.shared.rolling.installations import require_storable
from etcdtui.ops.shared.rolling.options import MIN_HEALTHY_PERIOD, PauseOption
from etcdtui.ops.shared.rolling.reboots import rebooted_nodes
from etcdtui.ops.shared.rolling.steps import (
    SETTLE_TIMEOUT,
    Pair,
    RollingPlan,
    Turn,
    order_notes,
    plan_order,
    turns,
)
from etcdtui.providers.capabilities import has_hosts, has_pods, on_hosts
from etcdtui.suggestions import Option

BOOT_TIMEOUT = 900.0


class RebootOptions(PauseOption):
    node = option(
        "Node",
        Kind.TEXT,
        "empty for all hosts",
        is_argument=True,
        flag_help="reboot only the host of this node (default: all hosts)",
    )
    run = option(
        "Command",
        Kind.TEXT,
        "runs as root before each reboot, such as dnf -y upgrade",
        flag_help="run this shell command as root on each host before its reboot; it must not prompt",
    )
    boot_timeout = option(
        "Time for a reboot",
        Kind.DURATION,
        default=BOOT_TIMEOUT,
        flag_help="stop the plan if a host is not back after this long",
    )


def plan_reboot(request: Request) -> Plan:
    """Plan for each host to run the command, stop its members, reboot, and start them again."""
    if has_pods(request.provider):
        _refuse_pods(request.state)
    options = RebootOptions.of(request)
    require_storable(RebootOptions.declared["run"].label, options.run)
    if not options.boot_timeout:
        raise UsageError(f"{Option('boot_timeout')} must be more than 0")

    rolling = plan_order(request.state, options.pause or MIN_HEALTHY_PERIOD)
    boots = _boot_ids(request, rolling, options.node)
    rolling = _by_host(request.state, rolling, boots)
    hosts: dict[str, list[Turn]] = {}
    for turn in turns(rolling):
        hosts.setdefault(boots[turn.node.name], []).append(turn)

    steps: list[Step] = []
    for boot, members in hosts.items():
        steps += _host_steps(request, boot, members)
    # A review shows only the preconditions of the first step, and a shared host may hold the quorum.
    for number, members in enumerate(hosts.values()):
        if number == 0 or len(members) > 1:
            steps = list(with_guard(steps, loss(_pairs(members), "rebooting")))

    names = ", ".join(sanitize(node.name) for _, node in rolling.pairs)
    names += ", one at a time" if len(hosts) > 1 else ""
    return make_plan(
        request,
        REBOOT.id,
        f"{'patch and reboot' if options.run else 'reboot'} {names}",
        tuple(steps),
        _notes(request, rolling, list(hosts.values())),
        tuple(row for row, _ in rolling.pairs),
        dangerous=True,
        closing=f"{'Patched and rebooted' if options.run else 'Rebooted'} {names}",
    )


def _refuse_pods(state: ClusterState) -> None:
    node = next((node for node in state.nodes if node.machine), Node("", machine="NODE"))
    drain = node.kubectl.line("drain", node.machine, "--ignore-daemonsets")
    raise CannotPlan(
        f"{sanitize(state.name)} runs in pods, whose machines belong to Kubernetes",
        sanitize(f"for each machine, run `{drain}`, reboot and uncordon it, and wait for a healthy cluster"),
    )


def _boot_ids(request: Request, rolling: RollingPlan, word: str) -> dict[str, str]:
    """Return the boot ID of each node to reboot. The nodes of one machine have the same."""
    state = request.state
    chosen = state.find(word) if word else None
    if word and not any(row == chosen for row, _ in rolling.pairs):
        available = name_list(node.name for _, node in rolling.pairs)
        raise UsageError(
            f"{sanitize(state.name)}: node {sanitize(word)!r} not found", f"available: {available}"
        )

    boots = {}
    identities = read_identities(request.provider, state)
    for row, node in rolling.pairs:
        if not isinstance(identity := identities[node.name], Unknown):
            boots[node.name] = identity.boot
        elif chosen in (None, row) or row.reading.answered:
            # A member that serves could be on the chosen host too.
            raise CannotPlan(sanitize(f"{node.name} does not respond: {identity.reason}"), "check that host")
    if chosen is not None and chosen.node is not None:
        boots = {name: boot for name, boot in boots.items() if boot == boots[chosen.node.name]}

    for name in rebooted_nodes(request.reviewed, request.provider):
        if (finished := state.node(name)) is not None and finished.run_state.has_ended:
            raise CannotPlan(f"{sanitize(name)} has rebooted, and is stopped", "start it first")
        boots.pop(name, None)
    if not boots:
        raise AlreadyDone("the hosts have rebooted since the plan was made")
    return boots


def _by_host(state: ClusterState, rolling: RollingPlan, boots: Mapping[str, str]) -> RollingPlan:
    """Keep the nodes to reboot, with those of one host together, and find a new leader on another host."""
    pairs = [(row, node) for row, node in rolling.pairs if node.name in boots]
    leading = next((boots[node.name] for row, node in pairs if row.state is State.LEADER), None)
    order = [boots[node.name] for _, node in pairs]
    pairs.sort(key=lambda pair: (boots[pair[1].name] == leading, order.index(boots[pair[1].name])))

    elsewhere = [
        row.member_id for row in state.voters if not row.node or boots.get(row.node.name, "") != leading
    ]
    target = transferee(state, prefer=elsewhere)
    left_out = rolling.broken - {row.member_id for row, _ in pairs}
    return replace(
        rolling,
        pairs=tuple(pairs),
        exclude=rolling.exclude | left_out,
        transferee=target if target is not None and target.member_id in elsewhere else None,
    )


def _pairs(members: Sequence[Turn]) -> list[Pair]:
    return [(turn.row, turn.node) for turn in members]


def _host_steps(request: Request, boot: str, members: Sequence[Turn]) -> Iterator[Step]:
    provider = request.provider
    options = RebootOptions.of(request)
    first, last = members[0], members[-1]
    apart = {*first.exclude, *(turn.row.member_id or 0 for turn in members)}
    guards = (loss(_pairs(members), "rebooting"), OthersHealthy(tuple(sorted(apart))))
    job = request.plan_id

    for turn in members:
        yield from turn.transfer

    if options.run:
        name = first.node.name
        call = on_hosts(provider).machine(name).plan_command(options.run, job)
        is_healthy = first.row.member_id not in first.exclude
        healthy = MemberHealthy(name, first.row.member_id) if is_healthy else None
        run = RunCommand(name, options.run, job)
        title = f"run the command on {sanitize(name)}"
        yield Step.of(run, title, call, guards=guards, verify=healthy, verify_timeout=SETTLE_TIMEOUT)

    for turn in members:
        # After the first stop, the other members may have lost their leader.
        stop = stop_step(provider, turn.row, turn.node, guards if turn is first else guards[:1])
        # The command may give etcd another PID.
        yield replace(stop, verify=MemberDown(turn.node.name, turn.row.member_id))

    nodes = tuple(turn.node.name for turn in members)
    for name in nodes:
        reboot = RebootHost(name, boot, job, options.boot_timeout or BOOT_TIMEOUT, nodes)
        title = (
            f"reboot {sanitize(name)}" if name == nodes[0] else f"check that {sanitize(name)} has rebooted"
        )
        yield Step.of(reboot, title, on_hosts(provider).machine(name).plan_reboot(boot, job, reboot.timeout))

    for turn in members:
        start = start_step(provider, turn.row, turn.node, wait=False, guard=False)
        yield (
            replace(start, verify=turn.settled(""), verify_timeout=SETTLE_TIMEOUT) if turn is last else start
        )

    for turn in members:
        title = f"wait until {sanitize(turn.node.name)} has caught up"
        yield wait_step(title, CaughtUp(turn.node.name, turn.row.member_id), SETTLE_TIMEOUT)


def _notes(request: Request, rolling: RollingPlan, hosts: Sequence[Sequence[Turn]]) -> Iterator[Note]:
    options = RebootOptions.of(request)
    if options.run:
        yield effect(f"`{options.run}` runs as root before each reboot, while etcd serves; it cannot prompt")
    yield from order_notes(rolling)
    for members in hosts:
        if len(members) > 1:
            yield warning(f"{name_list(turn.node.name for turn in members)} share a host, and stop together")

    planner = planner_for(request.provider)
    if undrained := [
        node.name for _, node in rolling.pairs if node.server or planner.restarts_in_place(node)
    ]:
        yield warning(f"the pods on {name_list(undrained)} stop with the host: nothing is drained")
    if not options.node and (
        others := [row.name for row in request.state.rows if row.member and not row.node]
    ):
        yield warning(f"{name_list(others)} will not be rebooted: the profile has no host for that")
    yield routine("if the command fails or a host does not return, the plan stops before the next host")


REBOOT = Action(
    id="reboot",
    title="Patch and reboot hosts",
    help="Patch and reboot the hosts, one at a time, the leader last",
    examples=("reboot prod --run 'dnf -y upgrade'", "reboot n2 prod"),
    scope=Scope.CLUSTER,
    offered=lambda provider: has_hosts(provider) or has_pods(provider),
    plan=plan_reboot,
    fields=RebootOptions.fields,
    group="rolling",
    reach=Reach.ALL_HOSTS,
)
