"""The options of `start` for a member that was started manually: its command and its data directory."""

import shlex

from etcdtui.errors import UsageError
from etcdtui.model.cluster import EndpointRow
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.nodes import SaveCommand
from etcdtui.ops.engine.action import Kind, Options, Request, option
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.plan import Step
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import has_hosts
from etcdtui.providers.operation import Operation
from etcdtui.providers.parts.hosts import HostAccess
from etcdtui.suggestions import Option


def _proposed_line(request: Request) -> str:
    node = request.row.node if request.row is not None else None
    proposal = _hosts(request.provider).proposal(node.name) if node is not None else None
    return shlex.join(proposal.argv) if proposal is not None else ""


def _found_directories(request: Request) -> tuple[str, ...]:
    node = request.row.node if request.row is not None else None
    return _hosts(request.provider).found_directories(node.name) if node is not None else ()


class StartOptions(Options):
    command = option(
        "Command",
        Kind.TEXT,
        "the full path of etcd, and its flags",
        offered=has_hosts,
        proposal=_proposed_line,
        is_long=True,
        flag_help="for a manually started member: its command, instead of the proposed or remembered one",
    )
    data_dir = option(
        "Data directory",
        Kind.TEXT,
        "its full path on the host; not needed with a command",
        offered=has_hosts,
        choices=_found_directories,
        flag_help="for a manually started member: its data directory, if none or several were found",
    )
    save_command = option(
        "Save in the profile",
        Kind.BOOL,
        offered=lambda provider: provider.host_access is not None and provider.host_access.has_profile(),
        flag_help="save the proposed or given command in the profile, once the member is healthy",
    )


def is_manual(provider: Provider, row: EndpointRow | None) -> bool:
    """Return whether the options apply: the row has no node, or its command is remembered or proposed."""
    return (
        has_hosts(provider) and row is not None and (row.node is None or row.node.remembered_at is not None)
    )


def locate(request: Request) -> bool:
    """See `Action.locate`."""
    options, row = StartOptions.of(request), request.row
    if row is None:
        return False
    if row.node is not None and row.node.run_state.has_process:
        if options.save_command:
            raise UsageError(f"{sanitize(row.name)} is running, and only a start saves a command")
        return False

    is_given = bool(options.command or options.data_dir)
    if not is_given and (row.reading.answered or not is_manual(request.provider, row)):
        return False
    return _hosts(request.provider).locate(request.state, row, options.data_dir, options.command)


def saving_steps(request: Request, node: str) -> tuple[Step, ...]:
    if not StartOptions.of(request).save_command:
        return ()

    hosts = _hosts(request.provider)
    if hosts.proposal(node) is None:
        raise UsageError(
            f"{sanitize(node)} has no proposed command to save", f"give one with {Option('command')}"
        )
    return (Step.of(SaveCommand(node), "save the command in the profile", hosts.plan_save_command(node)),)


@executor(SaveCommand)
def _save(args: SaveCommand, context: Context) -> Operation:
    return _hosts(context.provider).plan_save_command(args.node)


def _hosts(provider: Provider) -> HostAccess:
    if provider.host_access is None:
        raise UsageError(f"{provider.name}: only a member on a host is started with a command")
    return provider.host_access
