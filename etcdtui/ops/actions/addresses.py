"""Moves members to new addresses: their settings, their certificates and the member list."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from etcdtui.errors import AlreadyDone, CannotPlan, NodeError, UsageError
from etcdtui.model.bootstrap.plan import HostsBootstrap
from etcdtui.model.cluster import ClusterState, Node
from etcdtui.model.notes import Note, routine, task
from etcdtui.model.settings.effective import hosts_of, listen_addresses, with_hosts
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.state.advertised import parse_ip
from etcdtui.model.state.quorum import quorum_of, quorum_status
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import split
from etcdtui.model.waivers import Risk
from etcdtui.ops.actions.certs.renew import changes_adding_names
from etcdtui.ops.actions.members import steps as members_steps
from etcdtui.ops.actions.members.peer_urls import plan_update_peer_urls
from etcdtui.ops.actions.recovery.actions import (
    FencedOption,
    find_survivor,
    force_new_cluster,
    require_survivor_mounted,
)
from etcdtui.ops.actions.settings import set_unset as settings_actions
from etcdtui.ops.actions.settings.new_settings import read_settings
from etcdtui.ops.arguments.cluster import ClusterHealthy, HasQuorum
from etcdtui.ops.arguments.recovery import CheckNewestData, NoQuorum
from etcdtui.ops.arguments.settings import EndpointsStay, Reconfigure, Restart
from etcdtui.ops.engine.action import (
    Action,
    Kind,
    Reach,
    Request,
    Scope,
    WordList,
    as_notes,
    make_plan,
    option,
)
from etcdtui.ops.engine.answers import Lift, Pass, Refusal, refusal_of
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.node_data import read_data
from etcdtui.ops.engine.plan import Plan, Step, wait_step, with_guard
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.engine.safety.service import read_dependents
from etcdtui.ops.shared.ca_key import CaKeyOption
from etcdtui.ops.shared.checks.archived_data import require_finished
from etcdtui.ops.shared.clients.lockout import remote_api_servers
from etcdtui.ops.shared.maintenance.compare import compare_step
from etcdtui.ops.shared.reconfigure import NodeChange, change_steps
from etcdtui.ops.shared.recovery import steps as recovery_steps
from etcdtui.ops.shared.recovery.v2_keys import plan_transfer
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import has_hosts, on_hosts, settings_of
from etcdtui.providers.offline.data_dir import largest
from etcdtui.providers.parts.hosts import HostAccess
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.providers.settings.node_files import FileEdit

_PEER = "initial-advertise-peer-urls"
_CLIENT = "advertise-client-urls"
_LISTEN = ("listen-peer-urls", "listen-client-urls", "listen-client-http-urls", "listen-metrics-urls")
HEALTHY_TIMEOUT = 60.0


@dataclass(frozen=True, slots=True)
class _Move:
    """The new address of one node."""

    address: str
    advertised: Mapping[str, str]
    """New by old host, for advertised URLs."""
    listening: Mapping[str, str]
    """New by old IP address, for listen URLs."""
    has_lost_address: bool


def _requested(request: Request) -> dict[str, str]:
    """Return the new addresses by node. Raises UsageError."""
    state = request.state
    addresses = dict[str, str]()
    if not (words := AddressOptions.of(request).addresses.replace(",", " ").split()):
        raise UsageError("nothing to change was given")
    for word in words:
        name, _, address = word.partition("=")
        row = state.find(name)
        node = row.node if row else next((n for n in state.nodes if name in (n.name, n.member_name)), None)
        if node is None:
            known = ", ".join(sanitize(node.name) for node in state.nodes)
            raise UsageError(f"node {sanitize(name, 60)!r} not found", f"write NODE=ADDRESS; nodes: {known}")
        ip = parse_ip(address := address.strip("[]").lower())
        if (
            ip.is_unspecified or ip.is_multicast
            if ip
            else not re.fullmatch(r"(?![\d.]+$)\w[\w.-]*", address, re.ASCII)
        ):
            hint = f"write {sanitize(name, 60)}=ADDRESS, with an IP address or a DNS name and no port"
            raise UsageError(f"{sanitize(address, 80)!r} is not an address", hint)
        address = str(ip or address)
        if node.name in addresses or address in addresses.values():
            raise UsageError(f"{sanitize(word, 120)}: the node or the address is given twice")
        addresses[node.name] = address
    return addresses


def _move(
    hosts: HostAccess, node: str, address: str, settings: MemberSettings, listed: Sequence[str]
) -> _Move:
    """Determine the hosts in a node's URLs that the address replaces. Raises NodeError."""
    present = hosts.node_addresses(node)
    resolved = (address,) if parse_ip(address) else hosts.resolve_on(node, address)
    if not resolved:
        raise NodeError(f"{node}: the host cannot resolve {address}", "publish the name first")
    ip = next((ip for ip in resolved if ip in present or (parse_ip(address) and ip.startswith("127."))), "")
    if not ip:
        raise NodeError(
            f"{node}: the host does not have the address {address}",
            f"it has {sanitize(', '.join(present), 200) or 'none'}; configure its network first",
        )
    gone = [old for old in listen_addresses(settings) if old not in present]
    old_hosts = hosts_of([*listed, settings.get(_PEER)])
    if gone and parse_ip(address):
        # If only the address behind a DNS name has changed, the name stays.
        old_hosts = [old for old in old_hosts if parse_ip(old) or ip not in hosts.resolve_on(node, old)]
    behind_names = [old for name in old_hosts if not parse_ip(name) for old in hosts.resolve_on(node, name)]
    old_ips = [*gone, *(old for old in (*old_hosts, *behind_names) if old in listen_addresses(settings))]
    is_lost = bool(gone) or any(
        old not in present if parse_ip(old) else not hosts.resolve_on(node, old) for old in old_hosts
    )
    return _Move(address, dict.fromkeys((*old_hosts, *gone), address), dict.fromkeys(old_ips, ip), is_lost)


def _changes(settings: MemberSettings, move: _Move | None, moves: Mapping[str, _Move]) -> dict[str, str]:
    """Return the settings of a node that the moves change."""
    everyone = {old: new for other in moves.values() for old, new in other.advertised.items()}
    hosts: dict[str, Mapping[str, str]] = {"initial-cluster": everyone}
    if move is not None:
        hosts |= dict.fromkeys((_PEER, _CLIENT), move.advertised) | dict.fromkeys(_LISTEN, move.listening)
    new = {name: with_hosts(settings.get(name), mapping) for name, mapping in hosts.items()}
    return {name: value for name, value in new.items() if value != settings.get(name)}


def _listed_urls(state: ClusterState, node: Node) -> tuple[str, ...]:
    row = state.row_of_node(node.name)
    return row.member.peer_urls if row is not None and row.member is not None else ()


def _stored_urls(provider: Provider, nodes: Sequence[str]) -> dict[str, tuple[str, ...]]:
    """Return the peer URLs that each node's data has for its member. Its settings may have been edited."""
    held = split(read_data(provider, nodes))[0]
    return {name: dict(data.peers).get(data.member_id, ()) for name, data in held.items()}


def plan_change_address(request: Request) -> Plan:
    """Plan to move members one at a time, or to recover on the new addresses if there is no quorum."""
    provider = request.provider
    state = request.state
    hosts = on_hosts(provider)
    for node in state.nodes:
        if node.unreachable:
            hint = "if its SSH address has changed too, correct it in the profile first"
            raise CannotPlan(f"{sanitize(node.name)} is unreachable: {sanitize(node.detail)}", hint)
    addresses = _requested(request)
    nodes = {node.name: node for node in state.nodes if node.peer_urls or _listed_urls(state, node)}
    if free := sorted(addresses.keys() - nodes.keys()):
        raise UsageError(f"{sanitize(free[0])} runs no member")
    current = {name: read_settings(provider, name) for name in nodes}
    stored = {} if state.members_known else _stored_urls(provider, list(addresses))
    moves = {
        name: _move(hosts, name, address, current[name], stored.get(name) or _listed_urls(state, nodes[name]))
        for name, address in addresses.items()
    }
    changes = {name: _changes(settings, moves.get(name), moves) for name, settings in current.items()}
    edits = {
        name: settings_of(provider).preview_settings(name, changed)
        for name, changed in changes.items()
        if changed
    }
    node_changes = {
        name: NodeChange(
            name,
            f"move {sanitize(name)} to {addresses[name]}"
            if name in moves
            else f"update initial-cluster on {sanitize(name)}",
            settings=changes[name],
            settings_paths=tuple(edit.path for edit in edits.get(name, ())),
        )
        for name in nodes
        if name in moves or edits.get(name)
    }
    # A peer checks the source address of a connection against the certificate, so it needs the IP address.
    names = {
        name: list(dict.fromkeys((move.address, *move.listening.values()))) for name, move in moves.items()
    }
    certificates = change_steps(request, changes_adding_names(request, names), Restart.NONE, tag="-names")
    if state.members_known and quorum_status(state).has_quorum:
        plan = _with_quorum(request, moves, node_changes, edits, has_more=bool(certificates))
    else:
        urls = {
            name: NewNode(
                name, *(changes[name].get(key, settings.get(key)).split(",")[0] for key in (_PEER, _CLIENT))
            )
            for name, settings in current.items()
        }
        unedited = [change for change in node_changes.values() if change.settings]
        plan = _without_quorum(request, moves, unedited, urls)
    in_profile = _profile_changes(provider, moves, current[next(iter(moves))].get("initial-cluster-token"))
    profile_steps, profile_notes = settings_actions.profile_step(provider, in_profile)
    first = [
        replace(step, guards=(*plan.steps[0].guards, *step.guards)) for step in certificates[:1] if plan.steps
    ]
    notes: tuple[Note | str, ...] = (
        *plan.notes,
        *settings_actions.review_lines(provider, edits),
        *(["the certificates are reissued with the new names; the old names stay"] if certificates else []),
        *profile_notes,
        "update the endpoints of all clients, such as --etcd-servers of kube-apiserver",
        *_control_plane_tasks(provider, nodes, moves),
    )
    change = sanitize(", ".join(f"{name} to {address}" for name, address in addresses.items()))
    steps = (*first, *certificates[len(first) :], *plan.steps, *profile_steps)
    steps = _with_endpoint_check(steps, tuple(nodes), moves)
    return replace(
        plan, title=f"move {change}", closing=f"Moved {change}", steps=steps, notes=as_notes(notes)
    )


def _with_endpoint_check(
    steps: tuple[Step, ...], nodes: tuple[str, ...], moves: Mapping[str, _Move]
) -> tuple[Step, ...]:
    """List the check on the last step that moves a node, so that a resumed plan still has it."""
    closed = {old: new for move in moves.values() for old, new in move.listening.items() if old != new}
    moving = [
        index for index, step in enumerate(steps) if isinstance(step.args, Reconfigure) and step.node in moves
    ]
    if not closed or not moving:
        return steps
    last = moving[-1]
    return (*steps[:last], *with_guard(steps[last:], EndpointsStay(nodes, closed)))


def check_endpoints_stay(facts: Facts) -> Answers:
    """Refuse if etcd would stop listening on every endpoint of a working dependent, or if that is unknown."""
    args = facts.arguments(EndpointsStay)
    closed = args.closed
    resolve = on_hosts(facts.provider).resolve_on

    dependents = read_dependents(facts.provider, args.nodes)
    way = f"first add {', '.join(closed.values())} to the --etcd-servers of every API server"
    for node, unknown in dependents.unread.items():
        text = f"it is unknown whether an API server depends on {node} ({unknown.reason})"
        yield refusal_of(Risk.LOCKOUT, f"{sanitize(text, 400)}: {way}")

    may_cut_off = not dependents.known and not dependents.unread and _serves_on(facts.state, closed)
    if may_cut_off and not facts.is_diagnosis and (client := remote_api_servers(facts.request)):
        cause = client.unknown.reason if client.unknown else "their endpoints cannot be read"
        yield refusal_of(Risk.LOCKOUT, f"this may lock out {client.label} ({cause}): {way}")

    for dependent in dependents.known:
        hosts = hosts_of(dependent.endpoints)
        moved = {
            host: closed[ip]
            for host in hosts
            for ip in ((host,) if parse_ip(host) else resolve(dependent.node, host))
            if ip in closed and ip not in closed.values()
        }
        if dependent.is_ready and moved and len(moved) == len(hosts):
            urls = sanitize(",".join(dependent.endpoints))
            yield Refusal(
                f"{dependent.label} would lose its connection to etcd, because it only uses {urls}",
                hint=f"first add {with_hosts(urls, moved)} to its --etcd-servers",
            )


def _serves_on(state: ClusterState, addresses: Collection[str]) -> bool:
    """Return whether clients may be using these addresses now. A member that is down has none to lose."""
    advertising = [
        row
        for row in state.rows
        if row.member and any(host in addresses for host in hosts_of(row.member.client_urls))
    ]
    return any(row.reading.answered for row in advertising or state.rows)


def _control_plane_tasks(
    provider: Provider, nodes: Iterable[str], moves: Mapping[str, _Move]
) -> Iterator[Note]:
    """Yield the tasks that update Kubernetes' own files, starting with the moved nodes."""
    addresses = {
        old: new
        for move in moves.values()
        for old, new in {**move.advertised, **move.listening}.items()
        if old != new and (ip := parse_ip(old)) and not ip.is_loopback and parse_ip(new)
    }
    if addresses and provider.control_planes is not None:
        for node in dict.fromkeys((*moves, *nodes)):
            yield from map(task, provider.control_planes.tasks_after_move(node, addresses))


def _profile_changes(provider: Provider, moves: Mapping[str, _Move], token: str) -> dict[str, str]:
    """Return the new values for the `bootstrap` section of the profile, if it has one."""
    boot = settings_actions.bootstrap_of(provider)
    if not isinstance(boot, HostsBootstrap):
        return {}
    changes = {
        f"members.{index}.address": move.address
        for index, member in enumerate(boot.members)
        for move in moves.values()
        if member.dialed.strip("[]").lower() in move.advertised
    }
    # A bootstrap recognizes its cluster by the token, whose default depends on the addresses.
    return {"token": token, **changes} if changes and token and not boot.token else changes


def _with_quorum(
    request: Request,
    moves: Mapping[str, _Move],
    changes: Mapping[str, NodeChange],
    edits: Mapping[str, Sequence[FileEdit]],
    *,
    has_more: bool,
) -> Plan:
    """Restart each member on its new address, and then update the member list.

    In between, the member still works, because it dials its peers. If it does not come back, the rollback
    therefore leaves nothing to undo in the member list.
    """
    state = request.state
    updates = {}
    for name, move in moves.items():
        row = state.row_of_node(name)
        if row is None or row.member is None:
            hint = "if a recovery has removed it, let it join again with replace-member"
            raise UsageError(f"{sanitize(name)} runs no member of this cluster", hint)
        urls = with_hosts(",".join(row.member.peer_urls), move.advertised)
        if urls != ",".join(row.member.peer_urls):
            update = plan_update_peer_urls(replace(request, row=row, options={"peer_urls": urls})).steps[0]
            # The member already listens there, so it cannot be cut off.
            updates[name] = replace(update, guards=update.guards[:1])
    if not updates and not any(edits.values()) and not has_more:
        raise AlreadyDone(f"{sanitize(', '.join(moves))}: the address is in use already")
    # Only etcd without data reads initial-cluster, so the other members are not restarted for it if possible.
    restarted = [c for n, c in changes.items() if n in moves or any(edit.needs_stop for edit in edits[n])]
    steps: list[Step] = []
    for step in change_steps(request, restarted, Restart.ROLLING):
        steps += [step, *([updates[step.node]] if step.node in updates else [])]
    steps += change_steps(request, [c for c in changes.values() if c not in restarted], Restart.NONE)
    steps.append(wait_step("check the quorum", HasQuorum(), HEALTHY_TIMEOUT))
    notes = (
        f"restarted one at a time: {sanitize(', '.join(change.node for change in restarted))}; "
        "the members keep their IDs and data",
        routine("if a member does not come back, its files are restored and the plan stops"),
    )
    rows = tuple(row for row in map(state.row_of_node, moves) if row is not None)
    return make_plan(
        request, CHANGE_ADDRESS.id, "", tuple(steps), notes, rows, dangerous=len(state.voters) < 3
    )


def _without_quorum(
    request: Request, moves: Mapping[str, _Move], changes: Sequence[NodeChange], urls: Mapping[str, NewNode]
) -> Plan:
    """Stop all members, make the newest one the only member, and let the others join it again."""
    provider = request.provider
    state = request.state
    kept = [name for name in urls if name not in moves or not moves[name].has_lost_address]
    if len(kept) >= quorum_of(max(len(urls), len(state.voters))):
        raise CannotPlan(
            f"there is no quorum, but {sanitize(', '.join(kept))} can form one on their current addresses",
            "start them first, or name every member whose address has changed",
        )
    if absent := recovery_steps.unmanaged_members(request):
        raise CannotPlan(f"{', '.join(absent)} has no node in this profile", "add its host first")
    require_finished(request)
    pairs = recovery_steps.pairs_of(request)
    held = recovery_steps.held_data(provider, pairs)
    indexes = {name: data.committed for name, data in held.items()}
    indexes |= {
        n.name: row.reading.status.raft_index
        for row, n in pairs
        if row and row.reading.answered and row.reading.status
    }
    if unread := sorted(urls.keys() - indexes.keys()):
        raise NodeError(
            f"{sanitize(', '.join(unread))}: its data cannot be read, so the newest member is unknown"
        )
    if held.keys() >= urls.keys() and all(data.empty for data in held.values()):
        raise CannotPlan(
            "no node has member data, so there is no cluster to move",
            "mount the data, or for a new cluster correct the URLs in etcd's settings and start it",
        )
    # Elections without a quorum raise the term, so only the commit index shows who has every write.
    survivor = max(sorted(indexes), key=indexes.__getitem__)
    if held.keys() >= indexes.keys():
        # The last acknowledged write may be in some logs without being marked as committed in any.
        survivor = max(sorted(held), key=lambda name: held[name].progress)
    require_survivor_mounted(provider, pairs, survivor)
    name = sanitize(survivor)
    chosen = find_survivor(pairs, held, survivor)
    v2 = plan_transfer(request, [survivor], is_recovery=True)
    recovery = force_new_cluster(request, pairs, chosen, held, v2)
    steps = [
        # Without its old address a member cannot start as it was, so stopping has no undo.
        *(replace(stop, undo=None) for stop in recovery.stops),
        Step.of(
            CheckNewestData(survivor, tuple(urls)),
            f"check that {name} has the newest data",
            "read the commit index of every member's WAL",
        ),
        *change_steps(request, changes, Restart.STOPPED),
        *recovery.steps,
        recovery_steps.peer_urls_step(survivor, (urls[survivor].peer_url,)),
    ]
    for other in (node for node in urls.values() if node.name != survivor):
        steps += members_steps.join_steps(provider, other, learner=members_steps.learners(state))
    steps.append(wait_step("wait until all members are healthy", ClusterHealthy(), HEALTHY_TIMEOUT))
    steps.append(compare_step(joined=True))
    keys = "its v3 keys" if v2.loss else "all of its keys"
    rejoining = []
    if len(urls) > 1:
        rejoining.append("the other members' data is archived, and they join again with new member IDs")
    notes = v2.around(
        f"there is no quorum: all members are stopped, and {name} continues alone with {keys}",
        f"{name} has the newest data (raft index {indexes[survivor]}); this is checked again after the stop",
        *rejoining,
        task("restart all clients with watches"),
    )
    steps[0] = replace(steps[0], guards=(NoQuorum(), *steps[0].guards))
    size = max(recovery.size, largest(held.values()))
    plan = make_plan(
        request, CHANGE_ADDRESS.id, "", tuple(steps), notes, recovery.rows, dangerous=True, size=size
    )
    return replace(plan, founds=recovery.new_cluster_id, clusters=recovery_steps.held_clusters(pairs, held))


def check_no_quorum(facts: Facts) -> Answers:
    if facts.state.members_known and quorum_status(facts.state).has_quorum:
        yield Refusal("the cluster has a quorum again: make a new plan", Lift.NEW_PLAN)
    else:
        yield Pass()


@executor(CheckNewestData)
def _check_newest(args: CheckNewestData, context: Context) -> str:
    """A running etcd may not have flushed its commit index, so the choice at planning time can be wrong."""
    held, unread = split(read_data(context.provider, args.nodes))
    indexes = {name: data.committed for name, data in held.items()}
    if unread:
        raise NodeError(f"the data of {', '.join(unread)} cannot be read")
    newest = max(indexes, key=indexes.__getitem__)
    # As in an election, the most up-to-date log has every committed entry.
    has_best_log = held[args.node].progress == max(data.progress for data in held.values())
    if indexes[newest] > indexes[args.node] and not has_best_log:
        raise NodeError(f"{newest} has newer data than {args.node}", "run change-address again", final=True)
    return f"{args.node} has raft index {indexes[newest]}"


class AddressOptions(CaKeyOption, FencedOption):
    addresses = option(
        "Addresses",
        Kind.TEXT,
        "NODE=ADDRESS, such as n2=10.0.1.12",
        required=True,
        flag_help="the nodes and their new addresses, such as n2=10.0.1.12",
    )


CHANGE_ADDRESS = Action(
    id="change-address",
    title="Change addresses",
    help="Move members to new addresses: their URLs, their certificates and the member list",
    examples=("change-address n2=10.0.1.12 prod",),
    scope=Scope.CLUSTER,
    offered=has_hosts,
    plan=plan_change_address,
    fields=AddressOptions.fields,
    group="members",
    resumable=True,
    word_list=WordList("NODE=ADDRESS"),
    reach=Reach.ALL_HOSTS,
)
