"""Locks a cluster's hosts. A remote command holds each lock and exits when the SSH connection closes."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, NodesLocked, ProviderError
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.tasks import parallel

if TYPE_CHECKING:
    from etcdtui.providers.ssh.connection.commands.shell import Background

TIMEOUT = 8.0
"""Timeout in seconds for a host to report the state of its lock."""
RENEWAL_INTERVAL = 2.0
SILENCE_LIMIT = 15
"""Seconds without a renewal, by the host's clock, after which the lock can be taken over."""
_SCRIPT = Script(
    script_file(__name__, "node_lock.sh"), needs="date id mkdir readlink sed sleep stat", optional="flock"
)


class _HostLock:
    """One host's answer to a request for its lock, and the remote command that holds the lock."""

    def __init__(self, host: EtcdHost, data_dir: str, mode: str, holder: str) -> None:
        if mode != "look" and host.etcd.is_known and host.files.need_root:
            # Take the lock as root if the member needs root, so that all users' consoles share the lock.
            host.shell.unlock()
        self._connection = host.connection
        self._reconnects = host.connection.reconnects
        self._take = partial(_ask, host, data_dir, "take", holder)
        self._is_released = False
        self.command, self.words = _ask(host, data_dir, mode, holder)
        if self.is_held:
            self._renew()

    @property
    def is_held(self) -> bool:
        return self.words[0] == "held"

    def _renew(self) -> None:
        """Show that this console is alive, until the lock is released."""
        if self._is_released:
            return
        if not self.command.ended():
            self.command.send_line()
        elif (reconnects := self._connection.reconnects) > self._reconnects:
            # A reboot of the host ends its lock.
            with suppress(ProviderError):
                self._take_again()
                self._reconnects = reconnects
        self._connection.tasks.schedule("lock renewal", self._renew, RENEWAL_INTERVAL)

    def _take_again(self) -> None:
        command, words = self._take()
        if words[0] == "held":
            self.command = command
        if words[0] != "held" or self._is_released:
            command.close()

    def release(self) -> None:
        self._is_released = True
        self.command.close()


@dataclass(frozen=True, slots=True)
class SshNodeLock:
    """The locks on a cluster's hosts, each held by a remote command."""

    locks: tuple[_HostLock, ...]

    def lost(self) -> bool:
        """Return whether all host locks are lost. Losing only some is normal when a host reboots."""
        return all(lock.command.ended() for lock in self.locks)

    def release(self) -> None:
        for lock in self.locks:
            lock.release()


def lock_hosts(data_dirs: Mapping[EtcdHost, str], holder: str, *, force: bool) -> SshNodeLock:
    """Lock all reachable hosts. Two consoles exclude each other if they both reach at least one host.

    Raises NodesLocked if a host is already locked, or ProviderError if no host can be locked.

    Args:
        data_dirs: each host's data directory. It names the lock, because a host can run several clusters.
    """
    answers = _ask_all(data_dirs, "force" if force else "take", holder)
    held = SshNodeLock(tuple(answer for answer in answers if answer.is_held))
    if taken := _taken(answers):
        held.release()
        raise taken
    return held


def who_locked(data_dirs: Mapping[EtcdHost, str]) -> NodesLocked | None:
    """Return the lock holder as an error; None if unlocked. Raises ProviderError if no host responds."""
    answers = _ask_all(data_dirs, "look", "")
    for answer in answers:
        answer.release()
    return _taken(answers)


def _taken(answers: Sequence[_HostLock]) -> NodesLocked | None:
    refusals = [answer.words for answer in answers if answer.words[0] in ("taken", "renewed")]
    if not refusals:
        return None
    return NodesLocked("".join(refusals[0][1:2]), forcible=all(words[0] == "taken" for words in refusals))


def _ask_all(data_dirs: Mapping[EtcdHost, str], mode: str, holder: str) -> list[_HostLock]:
    """Ask all hosts in parallel and return their answers. Raises the first error if all fail."""
    answers: list[_HostLock] = []
    errors: list[ProviderError] = []

    def ask(host: EtcdHost) -> None:
        try:
            answers.append(_HostLock(host, data_dirs[host], mode, holder))
        except ProviderError as error:
            errors.append(error)

    parallel("lock", ask, data_dirs)
    if not answers:
        raise errors[0] if errors else ProviderError("there is no host to lock")
    return answers


def _ask(host: EtcdHost, data_dir: str, mode: str, holder: str) -> tuple[Background, list[str]]:
    if not data_dir:
        raise NodeError(f"{host.name}: its data directory is unknown, so it cannot be locked")
    name = f"plan-{hashlib.sha256(data_dir.encode()).hexdigest()[:16]}"
    command = host.shell.start(script(_SCRIPT, mode, holder, name, str(SILENCE_LIMIT)), timeout=TIMEOUT)
    try:
        words = command.lines("held", TIMEOUT)
    except NodeError:
        command.close()
        raise
    return command, words
