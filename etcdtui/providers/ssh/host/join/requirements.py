"""Checks a host's binary, ports, disk space and permissions before a member is added."""

from collections.abc import Iterable
from urllib.parse import urlsplit

from etcdtui.errors import NodeError
from etcdtui.model.releases.versions import minor_version
from etcdtui.model.state.advertised import parse_ip
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.providers.offline.wal_dir import is_separate
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.host.data.wal_dir import join_obstacles
from etcdtui.providers.ssh.host.detect.mounts import require_mounted
from etcdtui.providers.ssh.host.detect.tools import PROGRAM
from etcdtui.providers.ssh.host.etcd_host import EtcdHost

MIN_FREE_BYTES = 300_000_000
"""The disk space that a new member allocates immediately."""
_VERSION = Script(PROGRAM, 'if command -v -- "$1" >/dev/null; then version "$1"; else echo none; fi')
_PLACE = Script(
    r"""
place=$1; shift
while [ ! -d "$place" ]; do place=$(dirname "$place") || exit; done
[ -w "$place" ] || echo "closed $place"
df -Pk "$place" 2>/dev/null | awk 'NR == 2 { print "space " $4 }'
""",
    needs="awk df dirname",
)
_LISTENING = Script(
    r"""cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | awk '$4 == "0A" { print $2 }'""", needs="awk cat"
)


def check_host(
    host: EtcdHost, sibling: EtcdHost, binary: str, data_dir: str, urls: Iterable[str], wal_dir: str = "",
    account: str = "",
) -> None:  # fmt: skip
    """Check that a host can run a member configured like a sibling's.

    Args:
        binary: the path of etcd; empty if it comes from a container image.
        data_dir: the future data directory; empty if unknown.
        urls: the URLs to listen on; empty if the previous member is still running.
        account: the owner of the future data, as an argument of chown. Only a `wal_dir` needs it.

    Raises NodeError with all unmet requirements, or GuardRefused if the data disk is not mounted.
    """
    require_mounted(host, data_dir, wal_dir)
    problems = [*_binary_faults(host, sibling, binary)] if binary else []
    problems += [*(_data_dir_faults(host, data_dir) if data_dir else ()), *port_faults(host, urls)]
    if is_separate(data_dir, wal_dir):
        problems += join_obstacles(host.files, wal_dir, account, sibling.etcd)
    if problems:
        hint = "correct this first; the membership has not been changed"
        raise NodeError(f"{host.name}: {'; '.join(problems)}", hint)


def _binary_faults(host: EtcdHost, sibling: EtcdHost, binary: str) -> Iterable[str]:
    version = _version(host, binary)
    if version == "none":
        yield f"there is no {sanitize(binary)}: install it as on {sibling.name}"
        return
    mine = minor_version(version)
    theirs = minor_version(_version(sibling, binary))
    if mine and theirs and not theirs <= mine <= (theirs[0], theirs[1] + 1):
        yield f"{sanitize(binary)} is etcd {sanitize(version, 40)}, and {sibling.name} runs {theirs}"


def _version(host: EtcdHost, binary: str) -> str:
    return host.shell.run(script(_VERSION, binary)).text.strip()


def _data_dir_faults(host: EtcdHost, data_dir: str) -> Iterable[str]:
    for line in host.files.run(script(_PLACE, data_dir)).text.splitlines():
        word, _, rest = line.partition(" ")
        if word == "closed":
            yield f"{sanitize(rest)} cannot be written to"
        elif word == "space" and rest.isdecimal() and int(rest) * 1024 < MIN_FREE_BYTES:
            yield f"only {si_bytes(int(rest) * 1024)} free for {sanitize(data_dir)}"


def port_faults(host: EtcdHost, urls: Iterable[str]) -> Iterable[str]:
    """Yield an error for each URL whose port is already in use on its address."""
    taken = [line.partition(":") for line in host.shell.run(script(_LISTENING)).text.split()]
    for url in dict.fromkeys(urls):
        parts = urlsplit(url)
        if any(
            port == f"{parts.port or 0:04X}" and _overlap(at, parts.hostname or "") for at, _, port in taken
        ):
            yield f"port {parts.port} is in use"


def _overlap(listening: str, wanted: str) -> bool:
    """Return whether a listening address in /proc/net/tcp format conflicts with a URL's host."""
    if (address := parse_ip(wanted)) is None:
        return True
    groups = (address.packed[at : at + 4][::-1].hex().upper() for at in range(0, len(address.packed), 4))
    return not listening.strip("0") or address.is_unspecified or listening.endswith("".join(groups))
