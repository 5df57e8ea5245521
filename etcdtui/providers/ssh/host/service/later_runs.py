"""Looks for traces of an etcd that has run on a host after its command was remembered."""

import posixpath

from etcdtui.etcd.starts import RELEVANT_LINES, read_starts
from etcdtui.model.leftovers import Area, kind_of_name
from etcdtui.model.observed.evidence import Start
from etcdtui.model.settings.arguments import parse_flags
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.shell import checked
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.service.process_log import log_command
from etcdtui.providers.ssh.host.shared_reads import read_shared

_TIMEOUT = 30.0
_SEARCHED_LINES = 200_000
_STARTS = Script('pattern=$1; shift; "$@" | grep -aE -- "$pattern" | tail -n 500', needs="grep tail")
_NEWER = Script(script_file(__name__, "later_runs.sh"))
_URLS = ("listen-client-urls", "listen-peer-urls", "advertise-client-urls", "initial-advertise-peer-urls")


def changed_urls(host: EtcdHost) -> tuple[str, ...]:
    """See `HostAccess.changed_settings`.

    A configuration file is read again, and etcdtui may have changed the command after the last start.
    """
    detected = host.etcd
    start = last_start(host)
    if "config-file" in parse_flags(detected.argv) or start.began_at <= (detected.recorded_at or 0):
        return ()
    given = ((name, start.given.get(name), detected.settings.get(name)) for name in _URLS)
    return tuple(f"{name}={logged}" for name, logged, remembered in given if logged not in (None, remembered))


def later_directories(host: EtcdHost, logged: str = "") -> list[str]:
    """Return the data directories in the nearest places that were written later. Raises ProviderError."""
    detected = host.etcd
    argv = script(_NEWER, detected.data_dir, logged and posixpath.join(detected.cwd or "/", logged))
    found = checked(host.shell.run_privileged(argv, timeout=_TIMEOUT), host.name).text.splitlines()
    return [path for path in dict.fromkeys(found) if not is_ours(path)]


def last_start(host: EtcdHost) -> Start:
    """Return the last start in the log of a manually started member. Raises ProviderError."""
    return read_shared(host, "last start", lambda: _last_start(host))


def _last_start(host: EtcdHost) -> Start:
    """Several etcds can share a log."""
    search = script(_STARTS, RELEVANT_LINES, *log_command(host, _SEARCHED_LINES))
    output = host.files.run(search, timeout=_TIMEOUT).text
    name = host.etcd.member_name or "default"
    starts = [start for start in read_starts(output.splitlines()) if start.settings.get("name") == name]
    return starts[-1] if starts else Start()


def is_ours(path: str) -> bool:
    """Return whether a directory is an archive or a work directory of etcdtui."""
    name = posixpath.basename(path)
    endings = (name.split(".", dots)[-1] for dots in range(name.count(".") + 1))
    return any(kind_of_name(Area.DATA, ending) for ending in endings)
