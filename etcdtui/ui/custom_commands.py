"""Runs user-defined commands in the terminal, without a shell."""

import asyncio
import os
import re
import select
import shlex
import signal
import sys
import termios
from collections.abc import Mapping
from typing import Any
from urllib.parse import urlsplit

from textual.app import App
from textual.worker import Worker

from etcdtui.config.profiles import OwnCommand
from etcdtui.debug_log import suppress
from etcdtui.errors import UsageError
from etcdtui.model.cluster import EndpointRow
from etcdtui.model.state.events import Severity
from etcdtui.model.text import sanitize
from etcdtui.polling import wait_until
from etcdtui.ui.console import Console

_SAFE = re.compile(r"[A-Za-z0-9_][A-Za-z0-9_.:@-]*")
"""Allowed placeholder values. Excludes options, paths and characters that a remote shell would interpret."""
_URL = re.compile(r"https?://[A-Za-z0-9_.:\[\]-]+")
"""Allowed values of the ``{endpoint}`` placeholder."""
_POLL_INTERVAL = 0.03
"""Interval in seconds for checking whether the command has exited or a key was pressed."""
_EXIT_GRACE = 0.5
"""Time in seconds that a command gets to exit before SIGKILL when the console quits."""
_RESET = "\x1b[!p\x1b(B\x0f\x1b[0m\x1b[r\x1b[?25h" + "".join(
    f"\x1b[?{mode}l" for mode in (1000, 1002, 1003, 1006, 2004)
)
"""Escape sequences that reset the colors, scroll region, mouse reporting and cursor after a command."""
_MAIN_SCREEN = "\x1b[?1049l"
"""Escape sequence that leaves the alternate screen, which a killed command may have left active."""
_DEFAULT_SIGNALS = (signal.SIGINT, signal.SIGQUIT, signal.SIGTERM, signal.SIGPIPE, signal.SIGTSTP,
                    signal.SIGTTIN, signal.SIGTTOU)  # fmt: skip
"""Signals that are reset to their default action in the command, regardless of the console's handlers."""


def placeholder_values(row: EndpointRow | None, cluster: str, namespace: str) -> dict[str, str]:
    """Return the placeholder values for the selected row. Some values may be empty."""
    values = {"cluster": cluster, "namespace": namespace}
    if row is not None:
        node = (
            (row.node.alias or row.node.name)
            if row.node is not None
            else urlsplit(row.endpoint).hostname or ""
        )
        values |= dict.fromkeys(("host", "pod", "node"), node)
        values |= {"member": row.member.name if row.member is not None else "", "endpoint": row.endpoint}
        values["id"] = "" if row.member_id is None else f"{row.member_id:x}"
    return values


def expand(command: OwnCommand, values: Mapping[str, str]) -> list[str]:
    """Return the arguments of a command with its placeholders replaced.

    Raises UsageError if a value is missing or is not a plain name. Member names come from the cluster and are
    untrusted: a name like `-oProxyCommand=…` would execute code on this machine.
    """

    def value(match: re.Match[str]) -> str:
        name = match[1]
        text = values.get(name, "")
        if not text:
            raise UsageError(f"{command.name}: the selected row has no {name}", "select another row")
        if not (_URL if name == "endpoint" else _SAFE).fullmatch(text):
            raise UsageError(
                f"{command.name}: refused: the {name} {sanitize(text, 60)!r} is not a plain name",
                "it could be interpreted as an option or a command",
            )
        return text

    return [re.sub(r"\{(\w+)\}", value, part) for part in command.run]


def start_own_command(app: Console, command: OwnCommand) -> Worker[None] | None:
    """Run a command for the selected row. Returns the worker, or None if the command is refused."""
    session = app.session
    if session.read_only and not command.read_only:
        app.say(f"{command.name} is not available in read-only mode", "warning")
        return None
    namespace = ""
    if any("{namespace}" in part for part in command.run):
        namespace = str(session.provider.observer.profile_keys().get("namespace", ""))
    try:
        argv = expand(command, placeholder_values(app.main.selected, session.profile, namespace))
    except UsageError as error:
        app.say(str(error), "error")
        return None

    async def run() -> None:
        _, status = await in_terminal(app, argv, wait=command.wait)
        session.note(Severity.OK, f"{command.name}: {status}", "provider")

    # A worker keeps the event loop running, so that a signal stops both the console and the command.
    return app.run_worker(run)


async def in_terminal(app: App[Any], argv: list[str], *, wait: bool = False) -> tuple[int, str]:
    """Run a command in the terminal. Return its exit code and a description of it.

    Args:
        wait: whether to wait for Enter afterwards, even if the command succeeds.
    """
    fd = sys.__stdin__.fileno() if sys.__stdin__ is not None else 0
    with app.suspend():
        group = _foreground_group(fd)
        attributes = termios.tcgetattr(fd)
        _write(f"$ {sanitize(shlex.join(argv))}\r\n")
        environment = {**os.environ, "NO_COLOR": "1"} if app.no_color else os.environ
        pid = code = 0
        try:
            pid = os.posix_spawnp(argv[0], argv, environment, setpgroup=0, setsigdef=_DEFAULT_SIGNALS)
            _set_foreground_group(fd, pid)
            code = await _exit_code(fd, pid)
            pid = 0
            status = f"killed by {signal.Signals(-code).name}" if code < 0 else f"exit status {code}"
        except (OSError, ValueError) as error:
            code, status = 1, f"{sanitize(argv[0])}: {getattr(error, 'strerror', None) or error}"
        finally:
            if pid:
                _terminate(pid)
            _set_foreground_group(fd, group)
            # This fails if the terminal is gone, in which case the console exits anyway.
            with suppress(termios.error):
                termios.tcsetattr(fd, termios.TCSANOW, attributes)
            _write(_RESET + (_MAIN_SCREEN if code < 0 or pid else ""))
        if wait or code:
            await _wait_for_enter(fd, f"\r\n[{status}] Enter: back to etcdtui ")
    return code, status


def _write(text: str) -> None:
    """Write to the terminal, unless that would block the event loop."""
    fd = sys.__stdout__.fileno() if sys.__stdout__ is not None else 1
    if select.select([], [fd], [], 0)[1]:
        with suppress(OSError):
            os.write(fd, text.encode())


def _foreground_group(fd: int) -> int:
    """Return the foreground process group of the terminal; 0 if this process has no controlling terminal."""
    try:
        return os.tcgetpgrp(fd)
    except OSError:
        return 0


def _set_foreground_group(fd: int, group: int) -> None:
    # Ignore SIGTTOU, which stops a background process that calls tcsetpgrp.
    before = signal.signal(signal.SIGTTOU, signal.SIG_IGN)
    try:
        with suppress(OSError):
            os.tcsetpgrp(fd, group)
    finally:
        signal.signal(signal.SIGTTOU, before)


async def _exit_code(fd: int, pid: int) -> int:
    """Wait for a process; return its exit code, negative for a signal."""
    while True:
        changed_pid, status = os.waitpid(pid, os.WNOHANG | os.WUNTRACED)
        if changed_pid and not os.WIFSTOPPED(status):
            return os.waitstatus_to_exitcode(status)
        if changed_pid:
            # The command was stopped by Ctrl+Z, or by reading from the terminal before it was in the
            # foreground. There is no shell to resume it, so resume it here.
            _set_foreground_group(fd, pid)
            os.killpg(pid, signal.SIGCONT)
        await asyncio.sleep(_POLL_INTERVAL)


def _terminate(pid: int) -> None:
    """Terminate a command because the console is exiting."""
    with suppress(ProcessLookupError, ChildProcessError):
        for number in (signal.SIGHUP, signal.SIGTERM, signal.SIGCONT):
            os.killpg(pid, number)
        if not wait_until(lambda: os.waitpid(pid, os.WNOHANG)[0], _EXIT_GRACE, 0.01):
            os.killpg(pid, signal.SIGKILL)


async def _wait_for_enter(fd: int, prompt: str) -> None:
    """Wait for Enter or a hang-up. Input typed before the prompt is discarded."""
    with suppress(termios.error):
        termios.tcflush(fd, termios.TCIFLUSH)
    _write(prompt)
    while not select.select([fd], [], [], 0)[0]:
        await asyncio.sleep(_POLL_INTERVAL)
    with suppress(OSError):
        os.read(fd, 1024)
