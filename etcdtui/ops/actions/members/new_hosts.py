"""Chooses the hosts of new members, and keeps the profile's list of hosts in step with a plan."""

from collections.abc import Sequence

from etcdtui.errors import OptionNeeded, UsageError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.arguments.members import AddHost, AddMember, DropHost
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import Context, Done, executor
from etcdtui.ops.engine.node_text import node_detail
from etcdtui.ops.engine.plan import Step, all_args
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import on_hosts, provisioning_of
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.suggestions import Option


def choose_nodes(request: Request, typed: str, count: int) -> list[NewNode]:
    """Return `count` nodes: first the hosts in `typed`, and then the profile's available ones.

    Logs in to a host that the profile does not list, which may prompt. Raises UsageError or ProviderError.
    """
    provider = request.provider
    texts = typed.replace(",", " ").split()
    if not texts:
        return list(provisioning_of(provider).propose_nodes(count))
    if provider.host_access is None:
        raise UsageError(
            f"{sanitize(provider.name)}: nodes are named automatically", f"leave out {Option('node')}"
        )
    if len(texts) > count:
        raise UsageError(f"{Option('node')} names {len(texts)} hosts, but the plan needs {count}")

    names = provider.host_access.take_hosts(texts)
    if len(set(names)) < len(names):
        raise UsageError(f"{Option('node')} names one host twice", "each member needs a host of its own")
    available = {node.name: node for node in provider.host_access.available_nodes()}
    for text, name in zip(texts, names, strict=True):
        if name not in available:
            raise _unavailable(request.state, text, name)

    chosen = [available[name] for name in names]
    if len(chosen) < count:
        chosen += (node for node in provisioning_of(provider).propose_nodes(count) if node not in chosen)
    return chosen[:count]


def _unavailable(state: ClusterState, text: str, name: str) -> OptionNeeded:
    row = state.row_of_node(name)
    subject = sanitize(text if text == name else f"{text} is the host {name}, which")
    if row is not None and row.member is not None:
        reason = f"already runs the member {sanitize(row.member.label)}"
    elif row is not None and row.node is not None:
        reason = f"is not free{node_detail(row.node)}"
    else:
        reason = "has the peer URL of a member"
    return OptionNeeded(f"{subject} {reason}", f"name another host in {Option('node')}")


def available_names(request: Request) -> tuple[str, ...]:
    """Return the names of the available hosts; empty if the provider cannot list them."""
    access = request.provider.host_access
    nodes = attempt(access.available_nodes) if access is not None else ()
    return () if isinstance(nodes, Unknown) else tuple(node.name for node in nodes)


def take_planned_hosts(provider: Provider, steps: Sequence[Step]) -> bool:
    """Log in again to the hosts of a stored plan that are in no profile. Return whether there were any."""
    texts = [add.host for add in all_args(steps, AddHost)]
    if provider.host_access is None or not texts:
        return False
    provider.host_access.take_hosts(
        texts, [url for add in all_args(steps, AddMember) for url in add.peer_urls]
    )
    return True


def add_host_steps(provider: Provider, node: str) -> list[Step]:
    """Return the step that adds a node's host to the profile, unless that has it."""
    access = on_hosts(provider)
    if not (text := access.unlisted_entry(node)):
        return []
    title = f"add {sanitize(text)} to the {'profile' if access.has_profile() else 'hosts of this session'}"
    return [Step.of(AddHost(node, text), title, access.plan_add_host(text))]


def drop_host_steps(provider: Provider, node: str) -> list[Step]:
    """Return the step that takes a replaced member's host out of the profile, unless it has to stay."""
    access = on_hosts(provider)
    if (operation := access.plan_drop_host(node)) is None:
        return []
    title = (
        f"remove {sanitize(node)} from the {'profile' if access.has_profile() else 'hosts of this session'}"
    )
    return [Step.of(DropHost(node), title, operation)]


@executor(AddHost)
def _add_host(args: AddHost, context: Context) -> Done:
    return on_hosts(context.provider).plan_add_host(args.host)


@executor(DropHost)
def _drop_host(args: DropHost, context: Context) -> Done:
    return on_hosts(context.provider).plan_drop_host(args.node) or ""
