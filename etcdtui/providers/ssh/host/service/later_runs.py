"""Looks for traces of an etcd that has run on a host after its command was remembered."""

import posixpath

from etcdtui.debug_log import suppress
from etcdtui.etcd.starts import RELEVANT_LINES, read_starts
from etcdtui.model.leftovers import Area, kind_of_name
from etcdtui.model.observed.evidence import Start
from etcdtui.model.settings.arguments import parse_flags
from etcdtui.providers.offline.data_dir import DataDamaged, ShellFiles, StoredData, inspect
from etcdtui.providers.parts.hosts import LaterRuns
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.service.process_log import log_command

_TIMEOUT = 30.0
_SEARCHED_LINES = 200_000
_STARTS = Script('pattern=$1; shift; "$@" | grep -aE -- "$pattern" | tail -n 500', needs="grep tail")
_NEWER = Script(script_file(__name__, "later_runs.sh"))
_URLS = ("listen-client-urls", "listen-peer-urls", "advertise-client-urls", "initial-advertise-peer-urls")


def read_traces(host: EtcdHost) -> LaterRuns:
    """Raises ProviderError."""
    detected = host.etcd
    start = _last_start(host)
    logged = start.settings.get("data-dir", "")
    argv = script(_NEWER, detected.data_dir, logged and posixpath.join(detected.cwd or "/", logged))
    directories = dict.fromkeys(host.files.run(argv, timeout=_TIMEOUT).text.splitlines())
    if detected.found is not None:
        directories |= dict.fromkeys(path for path in detected.found.directories if path != detected.data_dir)

    others = (_inspect(host, path) for path in directories if not is_ours(path))
    return LaterRuns(_changed_urls(host, start), tuple(data for data in others if not data.empty))


def _last_start(host: EtcdHost) -> Start:
    """Several etcds can share a log."""
    search = script(_STARTS, RELEVANT_LINES, *log_command(host, _SEARCHED_LINES))
    output = host.files.run(search, timeout=_TIMEOUT).text
    name = host.etcd.member_name or "default"
    starts = [start for start in read_starts(output.splitlines()) if start.settings.get("name") == name]
    return starts[-1] if starts else Start()


def _changed_urls(host: EtcdHost, start: Start) -> tuple[str, ...]:
    """A configuration file is read again, and etcdtui may have changed the command after that start."""
    detected = host.etcd
    if "config-file" in parse_flags(detected.argv) or start.began_at <= (detected.recorded_at or 0):
        return ()
    given = ((name, start.given.get(name), detected.settings.get(name)) for name in _URLS)
    return tuple(f"{name}={logged}" for name, logged, remembered in given if logged not in (None, remembered))


def is_ours(path: str) -> bool:
    """Return whether a directory is an archive or a work directory of etcdtui."""
    name = posixpath.basename(path)
    endings = (name.split(".", dots)[-1] for dots in range(name.count(".") + 1))
    return any(kind_of_name(Area.DATA, ending) for ending in endings)


def _inspect(host: EtcdHost, path: str) -> StoredData:
    # The files of another etcd that is running can look damaged.
    with suppress(DataDamaged):
        return inspect(host.name, ShellFiles(path, lambda argv: host.files.run(argv).out))
    return StoredData(path)
