"""A systemd unit whose etcd logs to a file. systemd's messages, and often a panic, stay in the journal."""

import re
import shlex
from collections.abc import Iterable, Iterator
from itertools import takewhile

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError
from etcdtui.model.settings.urls import split_urls
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.host.detect.unit import shown_commands
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.service.journal import JOURNAL_BEGINS
from etcdtui.providers.ssh.host.service.manager import Manager
from etcdtui.providers.ssh.host.service.systemd import Systemd

_WITH_FILE = Script(script_file(__name__, "unit_log_file.sh"), needs="awk date tail", optional="journalctl")
_FILE_MODES = ("append", "file", "truncate")
_STREAMS = ("/dev/null", "/dev/stdout", "/dev/stderr")
_REDIRECTION = re.compile(r""">\s*["']?(/[^\s"';&|]+)""")


def has_log_file(host: Host) -> bool:
    """Return whether the unit's etcd is set up to log to a file. Runs no command."""
    return bool(_named_file(host) or _redirected_stream(host))


def _named_file(host: Host) -> str:
    """Return the file that the profile, etcd's settings or the unit's shell command names."""
    if host.configured.log_file or host.etcd.contained:
        return host.configured.log_file

    command = next(shown_commands(host.unit_property("ExecStart")), ())
    outputs = [
        *split_urls(host.etcd.settings.get("log-outputs", "")),
        *_REDIRECTION.findall(" ".join(command))[-1:],
    ]
    return next((output for output in outputs if output.startswith("/") and output not in _STREAMS), "")


def _redirected_stream(host: Host) -> str:
    """Return the directive that sends etcd's standard error to a file, or an empty string."""
    directive = "StandardOutput" if host.unit_property("StandardError") == "inherit" else "StandardError"
    return directive if host.unit_property(directive) in _FILE_MODES else ""


def _find_file(host: Host) -> str:
    """Return the path of the log, or an empty string if the unit's files cannot be read."""
    if named := _named_file(host):
        return named

    # `systemctl show` leaves out the path.
    directive = re.compile(rf"^\s*{_redirected_stream(host)}\s*=\s*\w+:(/.*\S)", re.MULTILINE)
    definitions = f"{host.unit_property('FragmentPath')} {host.unit_property('DropInPaths')}".split()
    for path in reversed(definitions):
        with suppress(NodeError):
            if files := directive.findall(host.usual_files.read(path).decode("utf-8", "replace")):
                return str(files[-1])
    return ""


class UnitWithLogFile(Systemd):
    """Its log is the file, followed by the journal's later entries. Only the file is followed."""

    def log_file(self) -> str:
        return _find_file(self.host) or super().log_file()

    def _with_file(self, lines: int, journal: list[str]) -> list[str]:
        unit = self.host.etcd.unit
        return script(_WITH_FILE, _find_file(self.host), str(lines), JOURNAL_BEGINS, unit, *journal)

    def log_tail(self, lines: int, *, follow: bool = False) -> list[str]:
        if follow:
            return Manager.log_tail(self, lines, follow=True)
        return self._with_file(lines, super().log_tail(lines))

    def log_history(self, lines: int) -> list[str]:
        return self._with_file(lines, super().log_history(lines))

    def log_search(self, lines: int) -> list[str]:
        return self._with_file(lines, super().log_search(lines))

    def log_since(self, moment: str) -> list[str] | None:
        return None

    def plain_lines(self, lines: Iterable[str]) -> Iterator[str]:
        remaining = iter(lines)
        yield from takewhile(lambda line: line != JOURNAL_BEGINS, remaining)
        yield from super().plain_lines(remaining)

    def dated_lines(self, lines: Iterable[str]) -> Iterator[str]:
        remaining = iter(lines)
        yield from takewhile(lambda line: line != JOURNAL_BEGINS, remaining)
        yield from super().dated_lines(remaining)

    def log_advice(self) -> str:
        file = _find_file(self.host)
        return f"tail -n 100 {shlex.quote(file)}" if file else super().log_advice()
