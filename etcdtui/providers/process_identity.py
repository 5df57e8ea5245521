"""Identifies the process that owns a plan, a lock or a helper pod, and finds out whether it still runs."""

import os
import socket
from collections.abc import Mapping
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

import psutil

_BOOT = Path("/proc/sys/kernel/random/boot_id")


@dataclass(frozen=True, slots=True)
class ProcessIdentity:
    """Identifies a process uniquely across hosts and reboots."""

    host: str
    place: str
    """Boot ID and PID namespace, within which a PID is unique. Empty if unknown."""
    pid: int
    started: str
    """Process start time, which distinguishes it from a later process with the same PID."""

    def to_json(self) -> dict[str, Any]:
        return asdict(self)

    @classmethod
    def from_json(cls, data: Mapping[str, Any]) -> ProcessIdentity:
        """Build an identity from JSON. Raises KeyError, TypeError or ValueError if the data is invalid."""
        return cls(str(data["host"]), str(data["place"]), int(data["pid"]), str(data["started"]))

    @property
    def is_here(self) -> bool:
        """Whether the process ran in the current boot and PID namespace, so that `alive` is reliable."""
        return bool(self.place) and self.place == _place() and self.host == socket.gethostname()

    @property
    def alive(self) -> bool:
        """Return whether the process is still running. Always False if it is from another machine or boot.

        If this user cannot read its start time, any process with the same PID is assumed to be it.
        """
        return self.is_here and _start_time(self.pid) in (self.started, HIDDEN)


def current() -> ProcessIdentity:
    return ProcessIdentity(socket.gethostname(), _place(), os.getpid(), _start_time(os.getpid()) or "")


def _place() -> str:
    try:
        return f"{_BOOT.read_text().strip()} {Path('/proc/self/ns/pid').readlink()}"
    except OSError:
        # Not Linux, so use the boot time as the boot ID.
        return f"{psutil.boot_time():.0f}"


def _exists(pid: int) -> bool:
    try:
        os.kill(pid, 0)
    except PermissionError:
        return True
    except ProcessLookupError, OverflowError:
        return False
    # kill(2) treats zero and negative PIDs as process groups.
    return pid > 0


HIDDEN = "hidden"
"""Placeholder for the start time of a process that this user is not allowed to inspect."""


def _start_time(pid: int) -> str | None:
    """Return a process's start time, or None if it does not exist or is a zombie.

    On Linux this is field 22 of ``/proc/PID/stat``, which is unaffected by clock changes (proc_pid_stat(5)).
    With the hidepid mount option (proc(5)), the result for other users' processes is `HIDDEN`.
    """
    try:
        fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
        return None if fields[0] in ("Z", "X") else fields[19]
    except FileNotFoundError, ProcessLookupError, PermissionError:
        if Path("/proc/self/stat").exists():
            return HIDDEN if _exists(pid) else None
    try:
        process = psutil.Process(pid)
        return None if process.status() == psutil.STATUS_ZOMBIE else f"{process.create_time():.0f}"
    except psutil.Error:
        return None
