"""Searches a host for etcd's data, and for the logs and files that say how etcd was started.

Any account can write to some of these places, so a trace proves nothing. Shell history is never read.
"""

import base64
import posixpath
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from etcdtui.debug_log import suppress
from etcdtui.etcd.starts import RELEVANT_LINES, read_starts
from etcdtui.model.observed.evidence import Start
from etcdtui.model.settings.arguments import changed_flags, parse_flags
from etcdtui.model.settings.effective import read_settings
from etcdtui.model.settings.environment import parse_environment_file, parse_variables
from etcdtui.providers.offline.data_dir import ids_at_start
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.shell import checked
from etcdtui.providers.ssh.host.detect.shell_command import is_server, unwrap_command
from etcdtui.providers.ssh.host.host import Host

TIME_LIMIT = 5
"""Seconds for the usual places, and again for the deeper search. A longer request timeout extends them."""
MAX_FILES = 40
"""The number of logs and configuration files read in each round. Those in /etc and the newest go first."""
_ROUNDS = 3
"""A log names a configuration file, and that file names the data directory."""
_TIMEOUT = 20.0
_SEARCH = Script(
    script_file(__name__, "traces_search.sh"),
    needs="base64 date head readlink stat tr",
    optional="find timeout",
)
_READ = Script(script_file(__name__, "traces_read.sh"), needs="grep head tail tr")
_SHELL = ("/bin/sh", "-c")
"""Only for the parser. No script that is found is ever run."""
_LOGS = (".log", ".out")
_COMPUTES = re.compile(r"[$`]|(^|;)\s*(\.|source)\s", re.MULTILINE)


class Wal(NamedTuple):
    """A directory with WAL files."""

    path: str
    owner: int
    cluster_id: int
    member_id: int
    written: int = 0
    """The Unix time of the last write, by the host's clock."""


class TracedLaunch(NamedTuple):
    """A way to start etcd, according to one file."""

    path: str
    argv: tuple[str, ...]
    env: Mapping[str, str]
    start: Start | None = None
    """The run that a log describes."""
    is_complete: bool = True
    """Before 3.5, etcd logs only some of its settings. A script may compute some."""

    @property
    def config_file(self) -> str:
        return (parse_variables(self.env) | parse_flags(self.argv)).get("config-file", "")


@dataclass(slots=True)
class Traces:
    wals: dict[str, Wal] = field(default_factory=dict)
    """By inode, because a bind mount shows the same files twice."""
    databases: list[str] = field(default_factory=list)
    """The data directories that have a database."""
    binaries: list[str] = field(default_factory=list)
    texts: dict[str, str] = field(default_factory=dict, repr=False)
    launches: list[TracedLaunch] = field(default_factory=list, repr=False)
    real_paths: dict[str, str] = field(default_factory=dict)
    asked: set[str] = field(default_factory=set)
    """The paths that were looked at by name."""
    unread: list[str] = field(default_factory=list)
    """The errors of the places that could not be read. Untrusted text."""
    incomplete: str = ""
    """The reason why some places were left out."""
    skipped_files: set[str] = field(default_factory=set)
    """The logs and configuration files beyond `MAX_FILES`."""
    since: int = 0
    """Logs and configuration files that were last written before this Unix time are not read."""

    def real(self, path: str) -> str:
        return self.real_paths.get(path, path)

    def settings(self, launch: TracedLaunch, cwd: str) -> dict[str, str]:
        """Return the settings that etcd gets if it is started in this directory."""
        return read_settings(launch.argv, launch.env, lambda path: self.texts.get(path, ""), cwd)


def search(host: Host, likely: Iterable[str], since: int = 0) -> Traces:
    """Search these paths and the usual places. Never prompts. Raises ProviderError."""
    traces = Traces(since=since)
    _search(host, traces, "usual", likely)
    return traces


def search_deeper(host: Host, traces: Traces) -> None:
    """Add the data directories on all local file systems. The one in a usual place may only be a backup."""
    _search(host, traces, "deep", ())


def _search(host: Host, traces: Traces, reach: str, likely: Iterable[str]) -> None:
    limit = round(TIME_LIMIT * host.connection.time_factor)
    for _ in range(_ROUNDS):
        paths = [path for path in dict.fromkeys(likely) if path.startswith("/") and path not in traces.asked]
        if not paths and reach == "named":
            return

        result = host.shell.run_privileged(
            script(_SEARCH, reach, str(limit), *paths), timeout=_TIMEOUT + limit
        )
        files = parse_listing(checked(result, host.name).text, traces)
        _read_files(host, files, traces)

        traces.asked.update(paths)
        likely = list(_leads(traces))
        reach = "named"


def parse_listing(text: str, traces: Traces) -> list[str]:
    """Add the output of the search to `traces`, and return the files that are still to be read."""
    files: dict[str, int] = {}
    for line in text.split("\n"):
        kind, _, rest = line.partition(" ")
        if kind == "wal":
            _add_wal(rest, traces)
        elif kind == "db" and rest not in traces.databases:
            traces.databases.append(rest)
        elif kind == "file":
            written, _, path = rest.partition(" ")
            if posixpath.basename(path) == "etcd" and not path.startswith("/etc/"):
                traces.binaries.append(path)
            elif path not in traces.texts:
                files[path] = int(written) if written.isdecimal() else traces.since
        elif kind == "real":
            named, _, real = rest.partition("\t")
            traces.real_paths[named] = real
        elif kind == "unread":
            traces.unread.append(rest)
        elif kind == "incomplete":
            traces.incomplete = rest

    recent = [path for path, written in files.items() if written >= traces.since]
    recent.sort(key=lambda path: (not path.startswith("/etc/"), -files[path]))
    traces.skipped_files = (traces.skipped_files | set(recent)) - set(recent[:MAX_FILES])
    return recent[:MAX_FILES]


def _add_wal(line: str, traces: Traces) -> None:
    with suppress(ValueError):
        owner, inode, written, start, path = line.split(" ", 4)
        if start == "-":
            traces.unread.append(f"{path} cannot be read")
            return

        cluster_id, member_id = ids_at_start(base64.b64decode(start))
        if member_id and all(wal.path != path for wal in traces.wals.values()):
            traces.wals.setdefault(inode, Wal(path, int(owner), cluster_id, member_id, int(written)))


def _read_files(host: Host, paths: Sequence[str], traces: Traces) -> None:
    if not paths:
        return

    result = host.shell.run_privileged(script(_READ, RELEVANT_LINES, *paths), timeout=_TIMEOUT)
    texts = dict(zip(paths, checked(result, host.name).text.split("\0"), strict=False))
    traces.texts |= texts
    for path, text in texts.items():
        traces.launches += launches_in(path, text) if text else ()


def launches_in(path: str, text: str) -> Iterator[TracedLaunch]:
    """Yield the starts of etcd that a log, a script, an environment file or a configuration file has."""
    if path.endswith(_LOGS):
        # The newest comes first, but a start that has failed is a poor model.
        starts = sorted(read_starts(text.splitlines()), key=lambda start: start.ready_at is not None)
        yield from (_logged(path, start) for start in reversed(starts))
    elif path.endswith(".sh"):
        argv, env, is_contained = unwrap_command((*_SHELL, text), {}, lambda _: "")
        if is_server(argv[0]) and not is_contained:
            yield TracedLaunch(path, argv, env, is_complete=not _COMPUTES.search(text))
    elif variables := parse_environment_file(text):
        yield TracedLaunch(path, ("etcd",), variables)
    else:
        yield TracedLaunch(path, ("etcd", f"--config-file={path}"), {})


def _logged(path: str, start: Start) -> TracedLaunch:
    flags = dict(start.given)
    if not start.logs_flags:
        kept = ("name", "-dir", "-file", "cert-auth", "-urls", "quota-backend-bytes")
        flags = {name: value for name, value in start.logged.items() if value and name.endswith(kept)} | flags
    return TracedLaunch(
        path, tuple(changed_flags([start.program or "etcd"], flags)), {}, start, start.logs_flags
    )


def _leads(traces: Traces) -> Iterator[str]:
    """Yield the paths that the traces point to."""
    for wal in traces.wals.values():
        yield posixpath.dirname(wal.path.removesuffix("/member/wal"))

    for launch in traces.launches:
        cwd = posixpath.dirname(launch.path)
        settings = traces.settings(launch, cwd)
        yield from (settings.get(name, "") for name in ("data-dir", "wal-dir"))
        if launch.config_file:
            yield posixpath.join(cwd, launch.config_file)
