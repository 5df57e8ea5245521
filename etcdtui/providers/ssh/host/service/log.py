"""Reads a host's etcd log from the journal, a container log or a file."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator

from etcdtui.errors import NodeError, ProviderError
from etcdtui.etcd.errors import EXIT_LOG_LINES, exit_reason
from etcdtui.model.text import sanitize
from etcdtui.providers.ssh.connection.shell import checked
from etcdtui.providers.ssh.host.detect.detection import ServiceManager
from etcdtui.providers.ssh.host.host import Host

# CRI runtimes prefix each line with the time, the stream and F (full) or P (partial).
_CRI = re.compile(r"^\S+ (?:stdout|stderr) [FP] ")
# Matches the messages that systemd itself writes to a unit's journal.
_MANAGER = re.compile(r"^(\S+\.service: |(Start|Stopp)(ing|ed) |Failed to start )")
_FIND = """
f=$(ls -t /var/log/pods/*_etcd-*/etcd/*.log 2>/dev/null | head -n 1)
if [ -z "$f" ]; then echo 'no log of an etcd container in /var/log/pods' >&2; exit 1; fi
"""
_POD_TAIL = _FIND + 'exec tail "$@" "$f"'
_POD_RUNS = _FIND + 'cd "${f%/*}" && tail -q -n "$1" $(ls -tr -- *.log)'
# Prints the first lines at or after a timestamp. A line without a timestamp belongs to the previous line.
_FROM = r"""
[ -r "$f" ] || { echo "$f cannot be read" >&2; exit 1; }
awk -v from="$1" '
found { print; next }
{
    line = $0
    if (match(line, /"ts":"[0-9]/)) line = substr(line, RSTART + 6)
    line = substr(line, 1, 19)
    sub(/T/, " ", line)
    if (line ~ /^[0-9][0-9][0-9][0-9]-/ && line >= from) { found = 1; print }
}' "$f" | head -n "$2"
"""
_JOURNAL_FROM = 'journalctl --no-pager -q -o cat -u "$1" --since "$2" | head -n "$3"'
# etcd logs to stderr, which docker and podman output separately from stdout.
_CONTAINER = 'exec "$@" 2>&1'
_CONTAINER_FROM = 'lines=$1; shift; "$@" 2>&1 | head -n "$lines"'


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
        return self._read(self._command(lines, follow=False))

    def matching(self, pattern: str, lines: int) -> list[str]:
        """Search the last lines with ``grep -E``. The journal's timestamps stay: etcd 3.4 logs none there."""
        argv = self._command(lines, follow=False)
        if self.host.etcd.manager is ServiceManager.SYSTEMD:
            argv += ["-o", "short-iso"]
        elif self.host.etcd.manager is ServiceManager.STATIC_POD:
            argv = ["sh", "-c", _POD_RUNS, "sh", str(lines)]
        script = 'pattern=$1; shift; "$@" | grep -aE -- "$pattern" | tail -n 5000'
        return self.host.shell.run_privileged(["sh", "-c", script, "sh", pattern, *argv]).text.splitlines()

    def since(self, moment: str, lines: int) -> tuple[str, ...]:
        """Return the first lines at or after a time on the host's clock. The text is untrusted."""
        host = self.host
        if not host.probed:
            host.probe()
        detected = host.etcd
        if detected.manager is ServiceManager.SYSTEMD:
            argv = [_JOURNAL_FROM, "sh", detected.unit, moment, str(lines)]
        elif detected.manager is ServiceManager.STATIC_POD:
            argv = [_FIND + _FROM, "sh", moment, str(lines)]
        elif tool := self._container_log():
            since = ["--since", moment.replace(" ", "T"), detected.service]
            argv = [_CONTAINER_FROM, "sh", str(lines), *tool, *since]
        else:
            argv = ["f=$3; " + _FROM, "sh", moment, str(lines), self._file()]
        return self._read(["sh", "-c", *argv])

    def follow(self, stop: Callable[[], bool], lines: int = 0) -> Iterator[str]:
        """Yield the last lines, then new lines until `stop()` returns True. The text is untrusted."""
        host = self.host
        root = host.shell.has_passwordless_root()
        for line in host.shell.lines(self._command(lines, follow=True), stop, root=root):
            yield self._plain(line)

    def last_error(self) -> str:
        """Return the log line that best explains why etcd exited, or an empty string."""
        try:
            lines = [line for line in self.tail(EXIT_LOG_LINES) if line.strip() and not _MANAGER.match(line)]
        except ProviderError:
            return ""
        return sanitize(exit_reason(lines) or (lines[-1] if lines else ""), 300)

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
        return tuple(self._plain(line) for line in text.splitlines())

    def _command(self, lines: int, *, follow: bool) -> list[str]:
        detected = self.host.etcd
        if detected.manager is ServiceManager.SYSTEMD:
            argv = ["journalctl", "--no-pager", "-q", "-o", "cat", "-u", detected.unit, "-n", str(lines)]
            return [*argv, "-f"] if follow else argv
        more = ["-n", str(lines), *(["-F"] if follow else [])]
        if detected.manager is ServiceManager.STATIC_POD:
            return ["sh", "-c", _POD_TAIL, "sh", *more]
        if tool := self._container_log():
            more = [*(["--follow"] if follow else []), "--tail", str(lines), detected.service]
            return ["sh", "-c", _CONTAINER, "sh", *tool, *more]
        return ["tail", *more, "--", self._file()]

    def _container_log(self) -> list[str]:
        """Return the container runtime's log command without options, or an empty list if there is none."""
        detected = self.host.etcd
        return detected.supervisor.log.split() if detected.supervisor is not None and detected.service else []

    def _file(self) -> str:
        host = self.host
        if host.etcd.log_file:
            return host.etcd.log_file
        raise NodeError(f"{host.name}: the path of its log is unknown", "set `log_file` in the profile")

    def _plain(self, line: str) -> str:
        return _CRI.sub("", line) if self.host.etcd.manager is ServiceManager.STATIC_POD else line
