"""Runs several reads as the sections of one script. Each has its own output, error and exit code."""

import os
import shlex
from collections.abc import Callable, Iterable, Sequence
from functools import partial
from itertools import batched
from typing import NamedTuple

from etcdtui.errors import NodeError
from etcdtui.model.text import sanitize
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.connection.commands.result import CommandResult
from etcdtui.providers.ssh.connection.commands.shell import TIMEOUT, Shell
from etcdtui.providers.ssh.connection.commands.sudo import logged_name

_MAX_ARGUMENTS = 21_000
"""Characters that still fit into the request for a command. Stdin arrives a round trip later."""
_MAX_ROUNDS = 12
"""A reader that needs more scripts is left to send its commands itself, because each repeats its work."""
_MAX_READERS = 8
"""For `read_each`. The output of a command is limited."""
_SECTIONS = Script(
    r"""
end=$1
section() {
    error=$(exec "$@" 2>&1 >&3 3>&-)
    printf '%s%s %s%s' "$end" "$?" "$error" "$end"
}
exec 3>&1
eval "$2" </dev/null
[ -z "$3" ] || eval "$(cat)"
""",
    needs="cat",
)


class Command(NamedTuple):
    """A command that changes nothing."""

    argv: tuple[str, ...]
    stdin: bytes = b""
    is_privileged: bool = True
    """See `Shell.run_privileged`. Otherwise it runs as the login user."""


Results = dict[Command, CommandResult]
Send = Callable[[Sequence[str], bytes, float], CommandResult]
"""Takes a command, its stdin and its timeout, and runs it like `Shell.run_privileged`."""


class Batch:
    """The script for some commands. The first are in its arguments, and run while stdin brings the rest."""

    def __init__(self, shell: Shell, commands: Sequence[Command], *, has_stdin: bool = True) -> None:
        self._name = shell.name
        self._count = len(commands)
        # The separator is random, so that no output can contain it.
        self._end = os.urandom(16).hex()
        self.argv: Sequence[str] = commands[0].argv
        self.stdin = commands[0].stdin
        if len(commands) > 1:
            self._join(commands, has_stdin=has_stdin)

    def _join(self, commands: Sequence[Command], *, has_stdin: bool) -> None:
        positions: dict[str, int] = {}
        first: list[str] = []
        rest: list[str] = []
        for command in commands:
            size = sum(map(len, {*positions, *command.argv}))
            if command.stdin:
                text = shlex.quote(command.stdin.decode("utf-8", "surrogateescape"))
                rest.append(f"printf %s {text} | section {shlex.join(command.argv)}")
            elif rest or (has_stdin and size > _MAX_ARGUMENTS):
                rest.append(f"section {shlex.join(command.argv)}")
            else:
                # A reference to an argument needs no further quoting, which would make a script much longer.
                numbers = (positions.setdefault(word, len(positions) + 4) for word in command.argv)
                first.append("section " + " ".join(f'"${{{number}}}"' for number in numbers))

        text = Script(_SECTIONS)
        text.name = "+".join(dict.fromkeys(logged_name(command.argv) for command in commands))
        self.argv = script(text, self._end, "; ".join(first), "more" if rest else "", *map(str, positions))
        # The braces keep a truncated script from running.
        self.stdin = "\n".join(("{", *rest, "}")).encode("utf-8", "surrogateescape") if rest else b""

    def split(self, result: CommandResult) -> list[CommandResult]:
        """Return the result of each command. Raises NodeError if the script has ended early."""
        if self._count == 1:
            return [result]

        *parts, _ = result.out.split(self._end.encode())
        if len(parts) != 2 * self._count:
            reason = sanitize(result.last_error, 200) or f"exit code {result.code}"
            raise NodeError(f"{self._name}: its probe has failed: {reason}")

        results = []
        for out, status in batched(parts, 2, strict=True):
            code, _, error = status.decode("utf-8", "replace").partition(" ")
            results.append(CommandResult(int(code) if code.isdecimal() else 1, out, error))
        return results


def run_together(
    shell: Shell, commands: Sequence[Command], timeout: float, send: Send | None = None
) -> Results:
    """Run commands in one script. With sudo, those of the login user run in a second one meanwhile.

    Raises ProviderError or OutcomeUnknown if a script fails as a whole.
    """

    def run(group: Sequence[Command], send: Send) -> Results:
        batch = Batch(shell, group)
        return dict(zip(group, batch.split(send(batch.argv, batch.stdin, timeout)), strict=True))

    def through(method: Callable[..., CommandResult]) -> Send:
        return lambda argv, stdin, seconds: method(argv, stdin=stdin, timeout=seconds)

    unprivileged = [command for command in commands if not command.is_privileged]
    if not (unprivileged and shell.has_passwordless_root() and shell.uses_sudo):
        return run(commands, send or through(shell.run_privileged))
    if len(unprivileged) == len(commands):
        return run(commands, through(shell.run))

    beside = shell.connection.tasks.submit("login user", partial(run, unprivileged, through(shell.run)))
    privileged = [command for command in commands if command.is_privileged]
    results = run(privileged, send or through(shell.run_privileged))
    if beside.cancelled() or beside.exception():
        # sshd may allow no second session.
        return results | run(unprivileged, through(shell.run))
    return results | beside.result()


class _Unanswered(BaseException):
    """Ends a reader that needs the result of another command. No handler of errors may take it for one."""


class BatchShell(Shell):
    """Lets ordinary readers share their round trips. It never prompts.

    A reader is a function that changes nothing, and whose commands depend only on earlier results. It is
    interrupted at the first command without a result, and called again after the next script.

    Args:
        timeout: for each script, in place of the timeouts of its commands.
    """

    def __init__(self, shell: Shell, timeout: float) -> None:
        vars(self).update(vars(shell))
        self.unlock = shell.has_passwordless_root
        self.results: Results = {}
        self._shell = shell
        self._timeout = timeout
        self._wanted: list[Command] = []
        self._rounds = 0

    def run(
        self, argv: Sequence[str], *, stdin: bytes = b"", timeout: float = TIMEOUT, secret: bytes = b""
    ) -> CommandResult:
        del timeout, secret
        return self._answer(Command(tuple(argv), stdin, is_privileged=False))

    def sudo(
        self, argv: Sequence[str], *, stdin: bytes = b"", timeout: float = TIMEOUT, ask: bool = True
    ) -> CommandResult:
        del ask
        if not self.has_passwordless_root():
            # This raises the reason.
            return self._shell.sudo(argv, stdin=stdin, timeout=timeout, ask=False)
        return self._answer(Command(tuple(argv), stdin))

    def _answer(self, command: Command) -> CommandResult:
        if command not in self.results:
            self._wanted.append(command)
            if self._rounds < _MAX_ROUNDS:
                raise _Unanswered
            self.send()
        return self.results[command]

    def collect(self, readers: Iterable[Callable[[], None]]) -> list[Callable[[], None]]:
        """Call each reader, and return those that wait for the next script."""
        waiting = []
        for read in readers:
            try:
                read()
            except _Unanswered:
                waiting.append(read)
        return waiting

    def send(self, first: Sequence[Command] = (), send: Send | None = None) -> None:
        """Run the commands that the readers wait for. See `run_together`."""
        commands = list(dict.fromkeys((*first, *self._wanted)))
        self._wanted = []
        self._rounds += 1
        self.results |= run_together(self._shell, commands, self._timeout, send)

    def finish(self, readers: Iterable[Callable[[], None]]) -> None:
        """Send scripts until all readers have ended."""
        with self._shell.series():
            while readers := self.collect(readers):
                self.send()


def read_each[T, R](shell: Shell, read: Callable[[Shell, T], R], items: Sequence[T]) -> list[R]:
    """Call a reader for each item, in about as many round trips as one needs. See `BatchShell`."""
    values: dict[int, R] = {}

    def store(shell: Shell, index: int) -> None:
        values[index] = read(shell, items[index])

    for indexes in batched(range(len(items)), _MAX_READERS, strict=False):
        shared = shell if isinstance(shell, BatchShell) else BatchShell(shell, 3 * TIMEOUT)
        readers = [partial(store, shared, index) for index in indexes]
        if shared is not shell:
            shared.finish(readers)
        elif shared.collect(readers):
            raise _Unanswered
    return [values[index] for index in range(len(items))]
