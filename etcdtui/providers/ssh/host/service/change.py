"""Starts or ends etcd with one script, which compares, acts, waits for the event, and surveys the host."""

import contextlib
import time
from collections.abc import Iterator, Sequence
from itertools import groupby

from etcdtui.errors import FactsChanged, NodeError, OutcomeUnknown, ProviderError
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.chain import Chain, Link
from etcdtui.providers.ssh.connection.commands.shell import TIMEOUT, CommandLost, HostCommand
from etcdtui.providers.ssh.connection.commands.sudo import Root
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.survey import Failure
from etcdtui.providers.transaction import current_transaction

PROBE_WAIT = 15.0
"""Timeout in seconds for a probe during a change. It is long so that a busy host does not abort it."""
_COMPARE = Script('before=$1; shift; [ "$("$@")" = "$before" ]')
_WAIT = Script(script_file(__name__, "change_wait.sh"), needs="grep sleep")


def start_etcd(host: Host, command: HostCommand, timeout: float) -> None:
    """Run a start command, wait for a new process, and detect the host again."""
    known = host.detection.probe.pids if host.detection.probe else ()
    _change(host, "the start", [Link(command)], timeout, ["start", *map(str, known)])


def end_etcd(host: Host, links: Sequence[Link], pid: int | None, timeout: float) -> None:
    """Run commands, wait until a process has exited, and detect the host again."""
    _change(host, "the signal", links, timeout, ["exit", str(pid or 0)])


def _change(host: Host, what: str, links: Sequence[Link], timeout: float, event: Sequence[str]) -> None:
    """Raises FactsChanged, before any change, if the host differs from the survey of the running step."""
    shell = host.shell
    transaction = current_transaction()
    if (stamp := transaction.stamp) is not None:
        compare = HostCommand(shell, script(_COMPARE, stamp.text, *stamp.argv), shell.has_passwordless_root())
        changed = FactsChanged(f"{host.name}: its etcd, its files or its data have changed since the checks")
        links = [Link(compare, lambda _: changed), *links]

    def needs_sudo(link: Link) -> bool:
        return link.command.root and shell.root is not Root.IS

    # Root must not run the commands of the login user, so each change of the account begins another script.
    *earlier, last = (list(group) for _, group in groupby(links, needs_sudo))
    for group in earlier:
        Chain(group).send()

    def poll_beside_survey() -> None:
        host.acted_at = transaction.acted_at = time.monotonic()
        host.on_start()

    wait = HostCommand(shell, script(_WAIT, str(round(timeout * 100)), *event), timeout=timeout + TIMEOUT)
    chain = Chain([*last, Link(wait)], poll_beside_survey)
    try:
        if shell.root is Root.IS or needs_sudo(last[0]) == shell.has_passwordless_root():
            transaction.after = transaction.survey(send=chain.send, expects_exit=event[0] == "exit")
        if not chain.is_done:
            chain.send()
    except (ProviderError, OutcomeUnknown) as error:
        if isinstance(error, CommandLost) and not chain.is_done:
            raise _lost(host, what, f"its script{error.ending}") from None
        if not chain.is_done:
            raise

    if transaction.after is None or isinstance(transaction.after.settings, Failure):
        with unknown_if_disconnected(host, what):
            host.probe(PROBE_WAIT, full=True)


@contextlib.contextmanager
def unknown_if_disconnected(host: Host, what: str) -> Iterator[None]:
    """Raise OutcomeUnknown if the connection to the host is lost after a command was sent."""
    try:
        yield
    except NodeError:
        raise
    except ProviderError as error:
        raise _lost(host, what, error.message) from None


def _lost(host: Host, what: str, reason: str) -> OutcomeUnknown:
    return OutcomeUnknown(
        f"{host.name}: {what} was sent, then the connection to the host was lost: {reason}",
        "check the host before trying again",
    )
