"""Runs commands on a host: to completion, with streamed output, or in the background."""

import contextlib
import shlex
import threading
import time
from collections.abc import Callable, Generator, Iterator, Sequence
from concurrent.futures import Future
from contextvars import ContextVar
from dataclasses import dataclass, field
from functools import partial

import paramiko
from paramiko.ssh_exception import SSHException

from etcdtui.debug_log import suppress, timed
from etcdtui.errors import NodeError, OutcomeUnknown, ProviderError
from etcdtui.model.notes import StepResult
from etcdtui.model.text import sanitize
from etcdtui.model.untrusted import LineReader
from etcdtui.providers.operation import Operation
from etcdtui.providers.preludes import BECOME
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.launcher import OutputStream, launch
from etcdtui.providers.ssh.connection.commands.result import MAX_OUTPUT, CommandResult, last_line
from etcdtui.providers.ssh.connection.commands.sudo import Root, Sudo, logged_name, without_wrapper
from etcdtui.providers.ssh.connection.connection import Connection
from etcdtui.providers.ssh.connection.hop import SessionUse
from etcdtui.providers.ssh.connection.secrets import Secrets
from etcdtui.tasks import close_when_done

TIMEOUT = 10.0
MAX_DESCRIPTION = 4000
"""Maximum length of a command in a review. Users copy commands with a long `--initial-cluster`."""
TAKE = Script(
    r"""
take() {
    cat > "$1"
    [ "$(wc -c < "$1")" -eq "$2" ] || { rm -f -- "$1"; echo "only a part of it arrived" >&2; exit 1; }
}
""",
    needs="cat rm wc",
)
"""Shell prelude that defines ``take PATH BYTES``, which writes stdin to a file and verifies its size.

If the console dies, its remote commands see EOF and continue. Without the size check, a truncated file would
replace a good one.
"""

SAFELY = Script(BECOME, script_file(__name__, "shell_safely.sh"), needs="head id readlink sed stat")
"""Shell prelude for running binaries on the host safely. Anyone who can replace such a binary would gain our
privileges.

``trusted BINARY``: succeeds if only root and our own account can replace the binary.
``safely BINARY ARGS``: runs the binary. An untrusted one is run as ``nobody`` if we are root, else refused.
``version ETCD``: prints the version number of an etcd binary.
"""


class CommandLost(OutcomeUnknown):
    """A command was sent, but its exit status was not received.

    Args:
        ending: the rest of the message, after the host and the command.
    """

    def __init__(self, label: str, ending: str, hint: str = "") -> None:
        super().__init__(label + ending, hint)
        self.ending = ending


class Background:
    """A background command. Its stdin stays open until `close` is called or the connection is lost."""

    def __init__(self, name: str, channel: paramiko.Channel, out: OutputStream, err: OutputStream) -> None:
        self._name = name
        self._out = out
        self._err = err
        self._channel = channel

    def lines(self, last: str, timeout: float) -> list[str]:
        """Return the output lines up to the line `last` or EOF. The text is untrusted.

        Raises NodeError on a timeout, or if the command printed nothing on stdout.
        """
        deadline = time.monotonic() + timeout
        text = b""
        try:
            while f"{last}\n".encode() not in text:
                self._channel.settimeout(max(0.05, deadline - time.monotonic()))
                if not (data := self._out(4096)):
                    break
                text += data
        except OSError, EOFError:
            raise NodeError(f"{self._name}: no answer in time") from None
        if not text:
            reason = last_line(self._err(4096).decode("utf-8", "replace"))
            raise NodeError(f"{self._name}: {sanitize(reason or 'no answer', 160)}")
        return text.decode("utf-8", "replace").splitlines()

    def send_line(self) -> None:
        """Write an empty line to the command's stdin, unless the channel is closed or broken."""
        with suppress(ValueError, *_channel_errors()):
            self._channel.sendall(b"\n")

    def send(self, data: bytes) -> bool:
        """Write to the command's stdin. Return False if the channel is closed or broken, or stalls."""
        with suppress(ValueError, *_channel_errors()):
            self._channel.settimeout(6 * TIMEOUT)
            self._channel.sendall(data)
            return True
        return False

    def ended(self) -> bool:
        """Return whether the command is known to have exited."""
        return bool(self._channel.closed or self._channel.exit_status_ready())

    def close(self) -> None:
        """Close the command's stdin, which makes it exit."""
        self._channel.close()


@dataclass(frozen=True, slots=True)
class HostCommand:
    """A command that changes a host. A review shows `line`, and `run` sends the same arguments."""

    shell: Shell
    argv: Sequence[str]
    root: bool = True
    timeout: float = TIMEOUT
    stdin: bytes = field(default=b"", repr=False)
    """The default input. It is never shown."""

    @property
    def line(self) -> str:
        """The exact command line, after ``sudo`` if it needs that. It may have control characters."""
        return ("sudo " if self.root and self.shell.uses_sudo else "") + shlex.join(self.argv)

    def call(self, stdin: bytes = b"") -> CommandResult:
        """Run the command without checking its exit code."""
        send = self.shell.sudo if self.root else self.shell.run
        return send(self.argv, stdin=stdin or self.stdin, timeout=self.timeout)

    def run(self, stdin: bytes = b"") -> str:
        """Run the command and return its output, stripped and untrusted. Raises NodeError if it fails."""
        return checked(self.call(stdin), self.shell.name).text.strip()


class _Series(threading.local):
    """A thread's state within `Shell.series`."""

    is_active = False
    next_session: Future[paramiko.Channel] | None = None


_on_output = ContextVar[Callable[[bytes], None] | None]("on_output", default=None)


@contextlib.contextmanager
def watching_output(callback: Callable[[bytes], None]) -> Iterator[None]:
    """Within the block, pass on the first output of each command as soon as it arrives."""
    token = _on_output.set(callback)
    try:
        yield
    finally:
        _on_output.reset(token)


class Shell:
    """Runs commands on one host.

    Args:
        name: the node name, used in messages.
        may_sudo: whether sudo may be used.
    """

    def __init__(self, name: str, connection: Connection, secrets: Secrets, *, may_sudo: bool = True) -> None:
        self.name = name
        self.connection = connection
        self.tools: frozenset[str] = frozenset()
        """The programs that are known to be installed."""
        self._series = _Series()
        self._sudo = Sudo(name, connection.hop, secrets, self.run, allowed=may_sudo)
        self.has_passwordless_root = self._sudo.is_passwordless
        self.unlock = self._sudo.unlock
        self.forget_root = self._sudo.forget

    @property
    def root(self) -> Root:
        """The method by which the login user becomes root, if it has been detected."""
        return self._sudo.root

    @property
    def uid(self) -> int:
        """The login user's UID, or -1 until it has been detected."""
        return self._sudo.uid

    @contextlib.contextmanager
    def series(self) -> Iterator[None]:
        """Within the block, open each command's session while the previous command runs.

        This halves the round trips. Use it only for reads: for a change, opening the session shows that the
        connection is alive, and a failure there means that nothing was sent.
        """
        series = self._series
        was_active = series.is_active
        series.is_active = True
        try:
            yield
        finally:
            series.is_active = was_active
            if not was_active and (unused := series.next_session) is not None:
                series.next_session = None
                close_when_done(unused)

    def _prepare_session(self, timeout: float) -> Future[paramiko.Channel] | None:
        connection = self.connection
        if connection.is_local:
            return None
        return connection.tasks.submit("session", partial(connection.session, timeout, use=SessionUse.IDLE))

    def _session(self, timeout: float) -> paramiko.Channel:
        """Return the session for a command. Raises ProviderError."""
        series = self._series
        connection = self.connection
        prepared, series.next_session = series.next_session, None
        # It fails, for example, if sshd's MaxSessions is reached.
        channel = (
            prepared.result() if prepared and not (prepared.cancelled() or prepared.exception()) else None
        )
        if channel is None or not connection.sessions.claim(channel):
            channel = connection.session(timeout, must_finish=True)
        if series.is_active and series.next_session is None:
            series.next_session = self._prepare_session(timeout)
        return channel

    # -- as the login user -----------------------------------------------------------------------

    def run(
        self, argv: Sequence[str], *, stdin: bytes = b"", timeout: float = TIMEOUT, secret: bytes = b""
    ) -> CommandResult:
        """Run a command and return its result.

        Args:
            secret: the password that sudo reads before the command starts.

        Raises:
            ProviderError: the host is unreachable.
            OutcomeUnknown: the command was sent, but no exit status was received.
        """
        with self._logged("run", argv) as entry:
            result = self._run(argv, stdin, timeout, secret)
            entry.outcome = f"exit {result.code}"
        return result

    def _logged(self, verb: str, argv: Sequence[str]) -> timed:
        return self.connection.hop.logged(f"{verb} {logged_name(argv)}")

    def _run(self, argv: Sequence[str], stdin: bytes, timeout: float, secret: bytes) -> CommandResult:
        timeout *= self.connection.time_factor
        channel = self._session(timeout)
        deadline = time.monotonic() + timeout
        label = f"{self.name}: `{shown(argv)}`"
        try:
            stdout, stderr = self._sudo.launch(channel, argv, secret)
            channel.settimeout(max(0.1, deadline - time.monotonic()))
            channel.sendall(stdin)
            channel.shutdown_write()
            out = _read_all(stdout, channel, deadline, label, _on_output.get())
            err = _read_all(stderr, channel, deadline, label)
            if not channel.status_event.wait(max(0.0, deadline - time.monotonic())):
                raise TimeoutError
            code = channel.recv_exit_status()
        except TimeoutError:
            raise CommandLost(
                label, " was sent but timed out", "check the host before trying again"
            ) from None
        except _channel_errors() as error:
            raise CommandLost(label, f": the connection broke: {sanitize(str(error), 80)}") from None
        finally:
            channel.close()
        if code == -1:
            raise CommandLost(
                label, ": the connection was lost before it finished", "check the host before trying again"
            )
        if not code and not stdout.has_started:
            why = sanitize(last_line((out + err).decode("utf-8", "replace")), 120) or "it printed nothing"
            hint = "check the account's shell and its startup files, and ForceCommand in sshd_config"
            raise NodeError(f"{self.name}: the login shell does not run commands: {why}", hint)
        return CommandResult(code, out, err.decode("utf-8", "replace"))

    def lines(self, argv: Sequence[str], stop: Callable[[], bool], *, root: bool = False) -> Iterator[str]:
        """Yield a command's output lines until it exits or `stop()` is true. The text is untrusted.

        Raises ProviderError if the connection is lost.
        """
        argv, secret = self._sudo.command(argv, ask=False) if root else (argv, b"")
        with self._logged("follow", argv) as entry:
            channel = self.connection.session(TIMEOUT, use=SessionUse.LASTING)
            try:
                stdout, _ = self._sudo.launch(channel, argv, secret)
                channel.settimeout(0.3)
                channel.shutdown_write()
                reader = LineReader()
                while not stop():
                    try:
                        data = stdout(262144)
                    except TimeoutError:
                        continue
                    if not data:
                        break
                    yield from (line.decode("utf-8", "replace") for line in reader.feed(data))
                # The exit status follows soon after EOF. No status means a lost connection.
                has_exited = not stop() and channel.status_event.wait(TIMEOUT)
                entry.outcome = f"exit {channel.recv_exit_status()}" if has_exited else "stopped"
                lost = has_exited and channel.recv_exit_status() < 0
            except _channel_errors():
                lost = not stop()
            finally:
                channel.close()
            if lost:
                raise ProviderError(f"{self.name}: the connection was lost")

    def stream(
        self, argv: Sequence[str], *, root: bool, stdin: bytes = b"", timeout: float
    ) -> Generator[bytes, None, CommandResult]:
        """Yield a command's output in chunks, and return its result.

        Raises ProviderError if the host is unreachable, the connection breaks or `timeout` expires.
        """
        argv, secret = self._sudo.command(argv, ask=False) if root else (argv, b"")
        deadline = time.monotonic() + timeout
        with self._logged("stream", argv) as entry:
            channel = self.connection.session(timeout)
            try:
                stdout, stderr = self._sudo.launch(channel, argv, secret)
                channel.settimeout(max(0.1, timeout))
                channel.sendall(stdin)
                channel.shutdown_write()
                while data := stdout(262144):
                    yield data
                    channel.settimeout(max(0.05, deadline - time.monotonic()))
                err = _read_all(stderr, channel, deadline, f"{self.name}: `{shown(argv)}`")
                code = channel.recv_exit_status()
                entry.outcome = f"exit {code}"
                return CommandResult(code, b"", err.decode("utf-8", "replace"))
            except _channel_errors() as error:
                raise ProviderError(
                    f"{self.name}: `{shown(argv)}` was interrupted: "
                    f"{sanitize(str(error), 80) or 'no answer in time'}"
                ) from None
            finally:
                channel.close()

    def start(self, argv: Sequence[str], *, timeout: float = TIMEOUT) -> Background:
        """Start a command in the background, as root if that is possible without a prompt.

        Raises ProviderError.
        """
        root = self.has_passwordless_root()
        argv, secret = self._sudo.command(argv, ask=False) if root else (argv, b"")
        channel = self.connection.session(timeout, use=SessionUse.LASTING)
        try:
            with self._logged("start", argv):
                stdout, stderr = self._sudo.launch(channel, argv, secret)
        except NodeError:
            channel.close()
            raise
        except _channel_errors() as error:
            channel.close()
            raise ProviderError(f"{self.name}: the connection broke: {sanitize(str(error), 80)}") from None
        return Background(self.name, channel, stdout, stderr)

    # -- as root ---------------------------------------------------------------------------------

    def sudo(
        self, argv: Sequence[str], *, stdin: bytes = b"", timeout: float = TIMEOUT, ask: bool = True
    ) -> CommandResult:
        """Run a command as root.

        Args:
            ask: whether the user may be prompted for the sudo password.

        Raises NodeError if sudo is not allowed, or if the password is wrong or missing.
        """
        sudo_argv, secret = self._sudo.command(argv, ask=ask)
        return self.run(sudo_argv, stdin=stdin, timeout=timeout, secret=secret)

    def run_privileged(
        self, argv: Sequence[str], *, stdin: bytes = b"", timeout: float = TIMEOUT
    ) -> CommandResult:
        """Run a command as root if that is possible without a prompt, otherwise as the login user."""
        if self.has_passwordless_root():
            return self.sudo(argv, stdin=stdin, timeout=timeout, ask=False)
        return self.run(argv, stdin=stdin, timeout=timeout)

    def run_both(
        self, unprivileged: Sequence[str], privileged: Sequence[str], timeout: float
    ) -> tuple[str, CommandResult]:
        """Return the output of a command of the login user, and the result of `run_privileged` for another.

        On a new connection, both share one session with the detection of sudo.
        """
        return self._sudo.detect_between(unprivileged, privileged, timeout + TIMEOUT) or (
            self.run(unprivileged).text,
            self.run_privileged(privileged, timeout=timeout),
        )

    @property
    def uses_sudo(self) -> bool:
        return self.root is not Root.IS and self._sudo.allowed

    def operation(
        self, summary: str, perform: Callable[[], StepResult | str], *commands: HostCommand, outline: str = ""
    ) -> Operation:
        """Return an operation on this host. `perform` makes its changes by running `commands`."""

        def on_host(text: str) -> str:
            return f"{self.connection.hop.label}: {sanitize(text, MAX_DESCRIPTION)}"

        lines = tuple(command.line for command in commands)
        return Operation(on_host(summary), perform, lines, outline=outline and on_host(outline))

    # -- files -------------------------------------------------------------------------------------

    def read(self, path: str) -> bytes:
        """Read a file on the host, as root if that is possible without a prompt. Raises NodeError."""
        result = self.run_privileged(["cat", "--", path])
        if result.code:
            reason = result.last_error.removeprefix(f"cat: {path}: ")  # text of cat
            raise NodeError(f"{self.name}: {sanitize(path)}: {sanitize(reason, 120)}")
        return result.out


def _channel_errors() -> tuple[type[Exception], ...]:
    """paramiko raises SSHException if a channel closes while its command is being sent."""
    return SSHException, EOFError, OSError


def _read_all(
    receive: Callable[[int], bytes],
    channel: paramiko.Channel,
    deadline: float,
    command: str,
    on_first: Callable[[bytes], None] | None = None,
) -> bytes:
    """Read a command's output until EOF. Raises TimeoutError at the deadline, even while output arrives."""
    parts: list[bytes] = []
    size = 0
    while (left := deadline - time.monotonic()) > 0:
        channel.settimeout(left)
        data = receive(65536)
        if not data:
            return b"".join(parts)
        if on_first is not None and not parts:
            on_first(data)
        size += len(data)
        if size > MAX_OUTPUT:
            raise CommandLost(command, f" printed more than {MAX_OUTPUT >> 20} MiB", "check the host")
        parts.append(data)
    raise TimeoutError


def checked(done: CommandResult, what: str) -> CommandResult:
    """Return the result if the command succeeded, otherwise raise NodeError with its error output."""
    if done.code:
        raise NodeError(
            f"{what}: {sanitize(done.last_error or last_line(done.text) or f'exit code {done.code}', 240)}"
        )
    return done


def shown(argv: Sequence[str]) -> str:
    """Format a command for display, replacing multi-line scripts with an ellipsis."""
    words = ["…" if "\n" in word.strip() else " ".join(word.split()) for word in without_wrapper(argv)]
    return sanitize(shlex.join(words).replace("'…'", "…"), 300)


_END = b"\x04\n"


def repeated(text: str) -> Script:
    """Return a script that runs another at once, to save a round trip, and then for each line of stdin."""
    return Script("while (", text, "\n); printf '\\004\\n'; IFS= read -r _; do :; done")


class ShellWatch:
    """A long-lived remote shell that runs a script on each request. Not thread-safe.

    Starting a new command for each probe would cost a dozen packets and a login shell. This costs two
    packets.

    Args:
        text: a shell script that does not read stdin.
        args: the script's arguments.
    """

    def __init__(self, name: str, connection: Connection, text: str, args: Sequence[str]) -> None:
        self.args = tuple(args)
        self._name = name
        self._connection = connection
        self._logged_name = logged_name(["sh", text])
        self._argv = script(repeated(text), *args)
        self._channel: paramiko.Channel | None = None

    def ask(self, timeout: float) -> str:
        """Run the script and return its output, which is untrusted.

        Raises ProviderError if the host is unreachable or does not respond in time.
        """
        deadline = time.monotonic() + timeout
        try:
            with self._connection.hop.logged(f"repeat {self._logged_name}"):
                return self._ask(deadline)
        except TimeoutError:
            self.close()
            raise ProviderError(f"{self._name}: no answer within {timeout:g} s") from None
        except _channel_errors():
            self.close()
            raise ProviderError(f"{self._name}: the connection broke") from None

    def _ask(self, deadline: float) -> str:
        sessions = self._connection.sessions
        channel = self._channel
        data = b""
        if channel is None or channel.eof_received or not sessions.claim(channel):
            self.close()
            channel = self._channel = self._connection.session(max(0.1, deadline - time.monotonic()))
            channel.settimeout(max(0.1, deadline - time.monotonic()))
            self._out, _ = launch(channel, self._argv)
        else:
            channel.settimeout(max(0.1, deadline - time.monotonic()))
            channel.sendall(b"\n")
        while not data.endswith(_END):
            channel.settimeout(max(0.05, deadline - time.monotonic()))
            part = self._out(65536)
            if not part:
                raise EOFError
            data += part
            if len(data) > MAX_OUTPUT:
                raise OSError
        sessions.release(channel)
        return data.removesuffix(_END).decode("utf-8", "replace")

    def close(self) -> None:
        """Stop the remote shell."""
        channel = self._channel
        self._channel = None
        if channel is not None:
            channel.close()
