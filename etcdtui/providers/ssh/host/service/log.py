"""Reads a host's etcd log from the journal, a container log or a file."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, ProviderError
from etcdtui.etcd.errors import EXIT_LOG_LINES, exit_reason, last_run
from etcdtui.etcd.log_formats import OTHER_COMPONENTS, container_lines, in_wrapped_lines, k0s_lines, k3s_lines
from etcdtui.model.distributions import Distribution
from etcdtui.model.monitoring.log_line import stamp_of
from etcdtui.model.text import sanitize
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.shell import checked
from etcdtui.providers.ssh.host.detect.detection import ServiceManager, member_process
from etcdtui.providers.ssh.host.detect.pod_name import POD_LOGS
from etcdtui.providers.ssh.host.host import FULL_PROBE_TIMEOUT, Host

# Matches the messages that systemd itself writes to a unit's journal.
_MANAGER = re.compile(r"^(\S+\.service: |(Start|Stopp)(ing|ed) |Failed to start )")
_MAX_MATCHES = 5000
_SHARED_LOG_LINES = 20_000
"""The lines of other components that may follow etcd's last line, in the log of k3s or k0s."""
_POD_FILES = Script('ls -td -- "$1/$2_$3"-*/"$4"/*.log 2>/dev/null', needs="ls")
# Prints the lines from a timestamp on. A line without a timestamp belongs to the previous line.
_FROM = Script(script_file(__name__, "log_from.sh"), needs="awk head")
_FIRST = Script('lines=$1; shift; "$@" | head -n "$lines"', needs="head")
_MATCHING = Script(
    'pattern=$1 lines=$2; shift 2; "$@" | grep -aE -- "$pattern" | tail -n "$lines"', needs="grep tail"
)
_WITHOUT = Script('pattern=$1; shift; "$@" | grep -avE -- "$pattern"', needs="grep")
_LAST = Script('lines=$1; shift; "$@" | tail -n "$lines"', needs="tail")
# etcd logs to stderr, which docker and podman output separately from stdout.
_CONTAINER = Script('exec "$@" 2>&1')


class Log:
    """Reads the etcd log of one host.

    Methods raise ProviderError if the host is unreachable.
    """

    def __init__(self, host: Host) -> None:
        self.host = host

    def tail(self, lines: int) -> tuple[str, ...]:
        """Return the last lines, oldest first. The text is untrusted."""
        host = self.host
        if not host.probed:
            host.probe()
        if not self._noise:
            return self._read(self._command(lines, follow=False))
        whole = self._command(lines + _SHARED_LOG_LINES, follow=False)
        # Some of the remaining lines are dropped here.
        found = self._read(script(_LAST, str(lines + EXIT_LOG_LINES), *script(_WITHOUT, self._noise, *whole)))
        return found[max(0, len(found) - lines) :]

    def matching(self, pattern: str, lines: int) -> list[str]:
        """Search the last lines with ``grep -E``. The journal's timestamps stay: etcd 3.4 logs none there."""
        is_pod = self.host.etcd.manager is ServiceManager.STATIC_POD
        if is_pod:
            argv = ["tail", "-q", "-n", str(lines), "--", *self._pod_files()]
        else:
            argv = self._command(lines + _SHARED_LOG_LINES * bool(self._noise), follow=False)
        if self.host.etcd.manager is ServiceManager.SYSTEMD and not self._noise:
            argv += ["-o", "short-iso"]
        search = script(_MATCHING, in_wrapped_lines(pattern), str(_MAX_MATCHES), *argv)
        found = self.host.shell.run_privileged(search).text.splitlines()
        if is_pod:
            return [f"{time}: {text}" for time, text in container_lines(found)]
        return list(self._plain(found))

    def since(self, moment: str, lines: int) -> tuple[str, ...]:
        """Return the first lines at or after a time on the host's clock. The text is untrusted."""
        host = self.host
        if not host.probed:
            host.probe()
        detected = host.etcd
        count = str(lines + _SHARED_LOG_LINES * bool(self._noise))
        if detected.manager is ServiceManager.SYSTEMD:
            argv = script(_FIRST, count, *self._journal(), "--since", moment)
        elif tool := self._container_log():
            since = ["--since", moment.replace(" ", "T"), detected.service]
            argv = script(_FIRST, count, *script(_CONTAINER, *tool, *since))
        else:
            argv = script(_FROM, moment, self._file(), count)
        if self._noise:
            argv = script(_FIRST, str(lines + EXIT_LOG_LINES), *script(_WITHOUT, self._noise, *argv))
        return self._read(argv)[:lines]

    def follow(self, stop: Callable[[], bool], lines: int = 0) -> Iterator[str]:
        """Yield the last lines, then new lines until `stop()` returns True. The text is untrusted."""
        host = self.host
        root = host.shell.has_passwordless_root()
        if not (noise := self._noise):
            yield from self._plain(host.shell.lines(self._command(lines, follow=True), stop, root=root))
            return
        yield from self.tail(lines) if lines else ()
        # grep would hold back lines until its buffer is full.
        new = host.shell.lines(self._command(0, follow=True), stop, root=root)
        yield from self._plain(line for line in new if not re.search(noise, line))

    def last_error(self) -> str:
        """Return the log line that best explains why etcd exited, or an empty string."""
        try:
            lines = [line for line in self.tail(EXIT_LOG_LINES) if line.strip() and not _MANAGER.match(line)]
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
        text = self.host.shell.run_privileged([*self._journal(), "-n", "50"]).text
        lines = [line for line in text.splitlines() if not _MANAGER.match(line)]
        return sanitize(exit_reason(lines, fatal_only=True) or "".join(lines[-1:]), 300)

    @property
    def _noise(self) -> str:
        """The pattern of other components' lines, if etcd shares its log with them."""
        server = self.host.etcd.server
        return OTHER_COMPONENTS.get(server.distribution, "") if server is not None else ""

    def _read(self, argv: list[str]) -> tuple[str, ...]:
        host = self.host
        text = checked(host.shell.run_privileged(argv), f"{host.name}: its log").text
        if (
            not text.strip()
            and host.etcd.manager is ServiceManager.SYSTEMD
            and not host.shell.has_passwordless_root()
        ):
            raise NodeError(
                f"{host.name}: {host.connection.hop.user} may not read the journal of {host.etcd.unit}",
                "add the account to the systemd-journal group, or give it passwordless sudo",
            )
        return tuple(self._plain(text.splitlines()))

    def _command(self, lines: int, *, follow: bool) -> list[str]:
        detected = self.host.etcd
        if detected.manager is ServiceManager.SYSTEMD:
            return [*self._journal(), "-n", str(lines), *(["-f"] if follow else [])]
        if tool := self._container_log():
            more = [*(["--follow"] if follow else []), "--tail", str(lines), detected.service]
            return script(_CONTAINER, *tool, *more)
        return ["tail", "-n", str(lines), *(["-F"] if follow else []), "--", self._file()]

    def _journal(self) -> list[str]:
        return ["journalctl", "--no-pager", "-q", "-o", "cat", "-u", self.host.etcd.unit]

    def _container_log(self) -> list[str]:
        """Return the container runtime's log command without options, or an empty list if there is none."""
        detected = self.host.etcd
        return detected.supervisor.log.split() if detected.supervisor is not None and detected.service else []

    def _file(self) -> str:
        host = self.host
        if host.etcd.manager is ServiceManager.STATIC_POD:
            return self._pod_files()[-1]
        if host.etcd.log_file:
            return host.etcd.log_file
        raise NodeError(f"{host.name}: the path of its log is unknown", "set `log_file` in the profile")

    def _pod_files(self) -> list[str]:
        """Return the logs of the runs of the static pod's container, oldest first. Raises NodeError."""
        host = self.host
        process = member_process(host.probe(FULL_PROBE_TIMEOUT), host.configured, host.etcd)
        pod = host.etcd.pod
        listing = host.shell.run_privileged(
            script(_POD_FILES, POD_LOGS, pod.namespace, pod.name, pod.container)
        )
        if files := pod.current_logs(listing.text.splitlines(), process.pod_uid if process else ""):
            return files
        name = sanitize(f"{pod.namespace}/{pod.name}", 200)
        raise NodeError(f"{host.name}: {POD_LOGS} has no readable log of the static pod {name}")

    def _plain(self, lines: Iterable[str]) -> Iterable[str]:
        if self.host.etcd.manager is ServiceManager.STATIC_POD:
            return (text for _, text in container_lines(lines))
        if (server := self.host.etcd.server) is not None:
            return k0s_lines(lines) if server.distribution is Distribution.K0S else k3s_lines(lines)
        return lines
