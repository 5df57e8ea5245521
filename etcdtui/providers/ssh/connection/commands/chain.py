"""Runs several changes of a host in one script, each only if the one before it has succeeded."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import NamedTuple

from etcdtui.errors import EtcdtuiError, NodeError
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.launcher import escaped
from etcdtui.providers.ssh.connection.commands.result import CommandResult
from etcdtui.providers.ssh.connection.commands.shell import HostCommand, checked, watching_output

_CHAIN = Script(script_file(__name__, "chain.sh"))
_DONE = b"done\n"


class Link(NamedTuple):
    command: HostCommand
    error: Callable[[CommandResult], EtcdtuiError] | None = None
    """Explains its failure. By default, that is a NodeError with its last line."""


class Chain:
    """Commands that all run with the privilege of the first.

    Args:
        on_done: may be called once they have succeeded, while the read that follows them still runs.
    """

    def __init__(self, links: Sequence[Link], on_done: Callable[[], None] = lambda: None) -> None:
        self._links = links
        self._on_done = on_done
        self.is_done = False
        """Whether all commands are known to have succeeded."""

    def send(
        self, then: Sequence[str] = ("true",), stdin: bytes = b"", timeout: float = 0.0
    ) -> CommandResult:
        """Run the commands and then a read, whose result is returned. Raises like `HostCommand.run`."""
        commands = [link.command for link in self._links]
        words: list[str] = []
        for command in commands:
            words += (str(len(command.argv)), "1" if command.stdin else "", *command.argv)
        # Every account can read arguments, so the inputs stay on stdin.
        inputs = b"".join(escaped(command.stdin) + b"\n" for command in commands if command.stdin)
        timeout += sum(command.timeout for command in commands)

        whole = replace(commands[0], argv=script(_CHAIN, *words, "0", *then), stdin=inputs + stdin)
        with watching_output(self._note_output):
            result = replace(whole, timeout=timeout).call()
        if result.out.startswith(_DONE):
            self.is_done = True
            return replace(result, out=result.out.removeprefix(_DONE))

        failed = {f"{number}\n": link for number, link in enumerate(self._links)}.get(result.text)
        if failed is not None and failed.error is not None:
            raise failed.error(result)
        checked(replace(result, out=b""), whole.shell.name)
        raise NodeError(f"{whole.shell.name}: its shell has not run the command")

    def _note_output(self, first: bytes) -> None:
        if first.startswith(_DONE):
            self._on_done()
