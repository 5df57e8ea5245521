"""Lock on the hosts of a cluster, held by a command there that ends with the console's connection."""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from typing import TYPE_CHECKING

from etcdtui.errors import NodeError, NodesLocked, ProviderError
from etcdtui.providers.ssh.host.detect import ServiceManager

if TYPE_CHECKING:
    from etcdtui.providers.ssh.connection.shell import Background
    from etcdtui.providers.ssh.host.etcd_host import EtcdHost

TIMEOUT = 8.0
"""Seconds a host may take to say who holds it."""
_SCRIPT = r"""
if [ "$(id -u)" = 0 ]; then dir=/run/etcdtui; else dir=${HOME:?}/.local/state/etcdtui; fi
lock=$dir/$3.lock
[ "$1" != look ] || [ -e "$lock" ] || { echo free; exit; }
command -v flock > /dev/null || { echo "there is no flock" >&2; exit 1; }
umask 077
mkdir -p "$dir" && exec 9>> "$lock" || exit 1
# The host may have another name in the same profile, and is locked by this very plan then.
for _ in 1 2 3 4 5; do
    flock -n 9 && break
    [ "$(sed -n 2p "$lock")" != "$2" ] || { echo ours; exit; }
    sleep 0.1
done
if [ "$1" = force ] && ! flock -n 9; then
    pid=$(sed -n 1p "$lock")
    [ "$(readlink "/proc/$pid/fd/9")" != "$lock" ] || kill "$pid"
    flock -w 5 9
fi
flock -n 9 || { echo taken; sed -n 2p "$lock"; exit; }
[ "$1" != look ] || { echo free; exit; }
printf '%s\n%s\n' "$$" "$2" > "$lock"
echo held
exec cat > /dev/null
"""


@dataclass(frozen=True, slots=True)
class NodeLock:
    """The hosts that are locked, each by a command that runs there."""

    commands: tuple[Background, ...]

    def lost(self) -> bool:
        """Return whether no host is locked any more: one may have been restarted."""
        return all(command.ended() for command in self.commands)

    def release(self) -> None:
        """End the commands that hold the locks."""
        for command in self.commands:
            command.close()


def lock_hosts(data_dirs: Mapping[EtcdHost, str], holder: str, *, force: bool) -> NodeLock:
    """Lock all hosts that can be reached: two consoles that reach one of them in common exclude each other.

    Raises NodesLocked, or ProviderError where none can be locked.

    Args:
        data_dirs: where the data of each host's member is; members of several clusters may run there.
    """
    mode = "force" if force else "take"
    found = _on_all(data_dirs, lambda host: _ask(host, data_dirs[host], mode, holder))
    held = NodeLock(tuple(command for command, words in found if words[0] == "held"))
    if taken := _taken(found):
        held.release()
        raise taken
    return held


def who_locked(data_dirs: Mapping[EtcdHost, str]) -> NodesLocked | None:
    """Return who has locked a host; None for nobody. Raises ProviderError where no host can tell."""
    found = _on_all(data_dirs, lambda host: _ask(host, data_dirs[host], "look", ""))
    for command, _ in found:
        command.close()
    return _taken(found)


_Answer = tuple["Background", list[str]]


def _taken(found: Sequence[_Answer]) -> NodesLocked | None:
    holders = [words[1] if len(words) > 1 else "" for _, words in found if words[0] == "taken"]
    return NodesLocked(holders[0], forcible=True) if holders else None


def _on_all(hosts: Iterable[EtcdHost], call: Callable[[EtcdHost], _Answer]) -> list[_Answer]:
    """Return the answers of all hosts that answer. Raises the first ProviderError if none does."""
    found: list[_Answer] = []
    errors: list[ProviderError] = []

    def ask(host: EtcdHost) -> None:
        try:
            found.append(call(host))
        except ProviderError as error:
            errors.append(error)

    there = tuple(hosts)
    with ThreadPoolExecutor(max(1, len(there))) as pool:
        list(pool.map(ask, there))
    if not found:
        raise errors[0] if errors else ProviderError("there is no host to lock")
    return found


def _ask(host: EtcdHost, data_dir: str, mode: str, holder: str) -> _Answer:
    if not data_dir:
        raise NodeError(f"{host.name}: its data directory is unknown, so it cannot be locked")
    name = f"plan-{hashlib.sha256(data_dir.encode()).hexdigest()[:16]}"
    if mode != "look" and host.etcd.manager is not ServiceManager.UNKNOWN and host.files.need_root:
        # The lock is root's where root is needed, so that consoles of all accounts share it.
        host.shell.unlock()
    command = host.shell.start(["sh", "-c", _SCRIPT, "sh", mode, holder, name], timeout=TIMEOUT)
    try:
        return command, command.lines("held", TIMEOUT)
    except NodeError:
        command.close()
        raise
