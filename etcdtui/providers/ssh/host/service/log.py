"""Reads a host's etcd log from the journal, a container log or a file."""

import re
from collections.abc import Callable, Iterator

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, ProviderError
from etcdtui.etcd.exit_reason import EXIT_LOG_LINES, exit_reason, last_run
from etcdtui.etcd.log_formats import in_wrapped_lines
from etcdtui.model.monitoring.log_line import is_from_systemd, stamp_of
from etcdtui.model.text import sanitize
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.result import CommandResult
from etcdtui.providers.ssh.connection.commands.shell import checked
from etcdtui.providers.ssh.host.detect.unit import journal
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.service.manager import Manager
from etcdtui.providers.ssh.host.service.managers import manager_of

_MAX_MATCHES = 20_000
_SHARED_LOG_LINES = 20_000
"""The lines of other components that may follow etcd's last line, in the log of k3s or k0s."""
# Prints the lines from a timestamp on. A line without a timestamp belongs to the previous line.
_FROM = Script(script_file(__name__, "log_from.sh"), needs="awk head")
_FIRST = Script('lines=$1; shift; "$@" | head -n "$lines"', needs="head")
_MATCHING = Script(
    'pattern=$1 lines=$2; shift 2; "$@" | grep -aE -- "$pattern" | tail -n "$lines"', needs="grep tail"
)
_WITHOUT = Script('pattern=$1; shift; "$@" | grep -avE -- "$pattern"', needs="grep")
_LAST = Script('lines=$1; shift; "$@" | tail -n "$lines"', needs="tail")


class HostLog:
    """Reads the etcd log of one host.

    Methods raise ProviderError if the host is unreachable.
    """

    def __init__(self, host: Host) -> None:
        self.host = host

    @property
    def _manager(self) -> Manager:
        return manager_of(self.host)

    def tail(self, lines: int) -> tuple[str, ...]:
        """Return the last lines, oldest first. The text is untrusted."""
        host = self.host
        if not host.probed:
            host.probe()
        if not self._noise:
            return self._read(self._manager.log_tail(lines))
        whole = self._manager.log_tail(lines + _SHARED_LOG_LINES)
        # Some of the remaining lines are dropped here.
        found = self._read(script(_LAST, str(lines + EXIT_LOG_LINES), *script(_WITHOUT, self._noise, *whole)))
        return found[max(0, len(found) - lines) :]

    def matching(self, pattern: str, lines: int) -> list[str]:
        """Search the last lines with ``grep -E``."""
        others = _SHARED_LOG_LINES if self._noise else 0
        return self._search(pattern, self._manager.log_search(lines + others))

    def _search(self, pattern: str, argv: list[str]) -> list[str]:
        search = script(_MATCHING, in_wrapped_lines(pattern), str(_MAX_MATCHES), *argv)
        found = self._run(search).text.splitlines()
        return list(self._manager.dated_lines(found))

    def history(self, lines: int) -> list[str]:
        """Like `tail`, but with a pod's earlier containers, and the times of the journal or the runtime."""
        return list(self.tail(lines)) if self._noise else self._search(".", self._manager.log_history(lines))

    def since(self, moment: str, lines: int) -> tuple[str, ...]:
        """Return the first lines at or after a time on the host's clock. The text is untrusted."""
        host = self.host
        if not host.probed:
            host.probe()
        # The journal's output may begin with a header.
        count = str(lines + (_SHARED_LOG_LINES if self._noise else 1))
        if since := self._manager.log_since(moment):
            argv = script(_FIRST, count, *since)
        else:
            argv = script(_FROM, moment, self._manager.log_file(), count)
        if self._noise:
            argv = script(_FIRST, str(lines + EXIT_LOG_LINES), *script(_WITHOUT, self._noise, *argv))
        return self._read(argv)[:lines]

    def follow(self, stop: Callable[[], bool], lines: int = 0) -> Iterator[str]:
        """Yield the last lines, then new lines until `stop()` returns True. The text is untrusted."""
        host = self.host
        root = self._manager.reads_log_as_root() and host.shell.has_passwordless_root()
        if not (noise := self._noise):
            is_empty = True
            output = host.shell.lines(self._manager.log_tail(lines, follow=True), stop, root=root)
            for line in self._manager.plain_lines(output):
                is_empty = False
                yield line
            if is_empty and not stop():
                self._manager.require_log_access()
            return
        yield from self.tail(lines) if lines else ()
        # grep would hold back lines until its buffer is full.
        new = host.shell.lines(self._manager.log_tail(0, follow=True), stop, root=root)
        yield from self._manager.plain_lines(line for line in new if not re.search(noise, line))

    def last_error(self) -> str:
        """Return the log line that best explains why etcd exited, or an empty string."""
        try:
            lines = [line for line in self.tail(EXIT_LOG_LINES) if line.strip() and not is_from_systemd(line)]
        except ProviderError:
            return ""
        return sanitize(exit_reason(lines) or (lines[-1] if lines else ""), 300)

    def last_run(self) -> list[str]:
        """Return the lines since etcd's last start. Empty if the log cannot be read."""
        with suppress(NodeError):
            return last_run(self.tail(EXIT_LOG_LINES))
        return []

    def fatal_error(self, *, unless_in: list[str]) -> str:
        """Return the fatal error of the last run, unless that is still an earlier result of `last_run`."""
        run = self.last_run()
        # Only a line with a timestamp is unique. A panic is the same in every run.
        if (last := next(filter(stamp_of, reversed(unless_in)), "")) and last in run:
            run = run[run.index(last) + len(unless_in) - unless_in.index(last) :]
        return sanitize(exit_reason(run, fatal_only=True), 300)

    def service_error(self) -> str:
        """Return the last line that the unit itself has logged. RKE2's is not etcd's log."""
        text = self.host.shell.run_privileged([*journal(self.host.etcd.unit), "-n", "50"]).text
        lines = [line for line in text.splitlines() if not is_from_systemd(line)]
        return sanitize(exit_reason(lines, fatal_only=True) or "".join(lines[-1:]), 300)

    @property
    def _noise(self) -> str:
        """The pattern of other components' lines, if etcd shares its log with them."""
        return self._manager.log_noise()

    def _run(self, argv: list[str]) -> CommandResult:
        shell = self.host.shell
        return shell.run_privileged(argv) if self._manager.reads_log_as_root() else shell.run(argv)

    def _read(self, argv: list[str]) -> tuple[str, ...]:
        host = self.host
        text = checked(self._run(argv), f"{host.name}: its log").text
        if not text.strip():
            self._manager.require_log_access()
        return tuple(self._manager.plain_lines(text.splitlines()))
