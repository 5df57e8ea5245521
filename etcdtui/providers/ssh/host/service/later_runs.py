"""Looks for traces of an etcd that has run on a host after its command was remembered."""

import posixpath
import re

from etcdtui.etcd.starts import RELEVANT_LINES, read_starts
from etcdtui.model.leftovers import Area, kind_of_name
from etcdtui.model.observed.evidence import Start
from etcdtui.model.settings.arguments import parse_flags
from etcdtui.providers.offline.data_dir import ids_at_start
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.shell import checked
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.service.process_log import log_command

_TIMEOUT = 30.0
_SEARCHED_LINES = 200_000
_STARTS = Script('pattern=$1; shift; "$@" | grep -aE -- "$pattern" | tail -n 500', needs="grep tail")
_NEWER = Script(script_file(__name__, "later_runs.sh"), optional="od")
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


def later_directories(host: EtcdHost, logged: str = "") -> dict[str, tuple[int, int]]:
    """Return the data directories in the nearest places that were written later. Raises ProviderError.

    Each has the cluster and member IDs in its WAL, or zeros.
    """
    detected = host.etcd
    logged = logged and posixpath.join(detected.cwd or "/", logged)
    argv = script(_NEWER, detected.data_dir, "" if logged == detected.data_dir else logged)

    found = {}
    for line in checked(host.shell.run_privileged(argv, timeout=_TIMEOUT), host.name).text.splitlines():
        head, _, path = line.partition(":")
        if path and not is_ours(path):
            is_hex = re.fullmatch("( [0-9a-f]{2})*", head)
            found[path] = ids_at_start(bytes.fromhex(head) if is_hex else b"")
    return found


def last_start(host: EtcdHost) -> Start:
    """Return the last start in the log of a manually started member, which other etcds can share.

    Raises ProviderError.
    """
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
