"""The audit log. A JSON line is written and fsynced before and after every step, with secrets removed."""

import errno
import getpass
import json
import os
import socket
import sys
import time
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from enum import StrEnum
from pathlib import Path
from typing import Any

from etcdtui.errors import AuditError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.redaction import without_secrets
from etcdtui.model.text import plural
from etcdtui.polling import open_locked

LOCK_TIMEOUT = 3.0
"""Timeout in seconds for acquiring the file lock from another writer."""


class Phase(StrEnum):
    PLAN = "plan"
    LOCK = "lock"
    """Records whether the plan holds the change lock, and the reason if it does not."""
    LINK = "link"
    """The connection to the nodes was lost, or has returned."""
    OVERRIDE = "override"
    BEGIN = "begin"
    """A step is about to run. If no `END` follows, the console exited during the step."""
    END = "end"
    REFUSED = "refused"
    CANCELLED = "cancelled"


def who() -> dict[str, str | None]:
    """Identify the operator: the process's user, the sudo user, the terminal and the SSH client address.

    A user without a passwd entry, as in a container with an arbitrary user ID, is recorded by UID.
    """
    try:
        user = getpass.getuser()
    except KeyError, OSError:
        user = str(os.getuid())
    try:
        tty: str | None = os.ttyname(sys.__stdin__.fileno()) if sys.__stdin__ is not None else None
    except OSError, ValueError:
        tty = None
    return {
        "user": f"{user}@{socket.gethostname()}",
        "sudo_user": os.environ.get("SUDO_USER"),
        "tty": tty,
        "client": (os.environ.get("SSH_CONNECTION") or "").split(" ")[0] or None,
    }


def members_of(state: ClusterState | None) -> list[dict[str, Any]] | None:
    """Return the hex ID, name, role and state of all members; None if they are unknown."""
    if state is None or not state.members_known:
        return None
    rows = {row.member.id: row for row in state.rows if row.member is not None}
    return [
        {
            "id": member.hex_id,
            "name": member.name,
            "learner": member.is_learner,
            "state": str(rows[member.id].state) if member.id in rows else None,
        }
        for member in state.members
    ]


@dataclass(frozen=True, slots=True)
class Record:
    """One line of the audit log. No other data is written to the log."""

    phase: Phase
    profile: str
    provider: str
    cluster: str
    cluster_id: int | None
    plan: str
    action: str
    total: int
    step: int = 0
    """1-based; 0 for the plan as a whole."""
    call: str = ""
    outcome: str | None = None
    """An `etcdtui.ops.engine.plan.Outcome` value. Only set when a step or plan has finished."""
    result: str = ""
    """Description of the result, or the reason why nothing was done."""
    duration: float | None = None
    """Time in seconds from the start of the step to the end of its verification."""
    origin: str = ""
    """ID of the plan that this one resumes or undoes."""
    members_before: list[dict[str, Any]] | None = None
    members_after: list[dict[str, Any]] | None = None
    who: Mapping[str, str | None] = field(default_factory=who)
    commands: tuple[str, ...] = ()
    """Before a step: its reviewed commands. After it: any that it ran instead, and its starts of etcd."""
    waived: tuple[str, ...] = ()
    """For `Phase.OVERRIDE`: the names of the checks that have refused."""

    def to_json(self) -> dict[str, Any]:
        """Return the record as JSON values, with the time of writing (RFC 3339, UTC)."""
        return {
            "time": datetime.fromtimestamp(time.time(), UTC).isoformat(timespec="milliseconds"),
            "who": dict(self.who),
            "profile": self.profile,
            "site": self.provider,
            "cluster": self.cluster,
            "cluster_id": None if self.cluster_id is None else f"{self.cluster_id:x}",
            "plan": self.plan,
            "origin": self.origin or None,
            "action": self.action,
            "step": self.step,
            "total": self.total,
            "phase": str(self.phase),
            "call": without_secrets(self.call),
            "commands": [without_secrets(command) for command in self.commands],
            "waived": list(self.waived),
            "outcome": self.outcome,
            "result": without_secrets(self.result),
            "duration": None if self.duration is None else round(self.duration, 3),
            "members_before": self.members_before,
            "members_after": self.members_after,
        }


class AuditLog:
    """An append-only file of JSON lines that supports concurrent writers.

    The file is created with mode 0600, and a missing directory with mode 0700.
    """

    def __init__(self, path: Path) -> None:
        self.path = path
        self.problem = ""
        """Describes the lines that the last `read` had to skip; empty if there were none."""

    def write(self, record: Mapping[str, Any] | Record) -> None:
        """Append one record and force it to disk before returning. Raises AuditError."""
        values = record.to_json() if isinstance(record, Record) else dict(record)
        line = json.dumps(values, separators=(",", ":")).encode() + b"\n"
        try:
            created = not self.path.exists()
            self.path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
            handle = open_locked(self.path, LOCK_TIMEOUT, os.O_RDWR | os.O_CREAT | os.O_APPEND)
            try:
                self._append(handle, line)
            finally:
                os.close(handle)
            if created:
                sync_directory(self.path.parent)
        except OSError as error:
            raise self._error("cannot be written", error) from error

    def _append(self, handle: int, line: bytes) -> None:
        size = os.fstat(handle).st_size
        # If a previous writer crashed mid-line, start a new line so that our record stays parsable.
        if size and os.pread(handle, 1, size - 1) != b"\n":
            line = b"\n" + line
        if os.write(handle, line) != len(line):
            os.ftruncate(handle, size)
            raise OSError(errno.ENOSPC, "no space left on the device")
        os.fsync(handle)

    def read(self) -> Iterator[dict[str, Any]]:
        """Yield the records, oldest first; see also `problem`. Raises AuditError."""
        self.problem = ""
        skipped = []
        try:
            if not self.path.exists():
                return
            with self.path.open("rb") as lines:
                for number, line in enumerate(lines, 1):
                    try:
                        value = json.loads(line)
                    except ValueError, RecursionError:
                        value = None
                    if isinstance(value, dict):
                        yield value
                    elif line.strip():
                        skipped.append(number)
                        self.problem = (
                            f"{plural(len(skipped), 'unreadable line')}, first at line {skipped[0]}"
                        )
        except OSError as error:
            raise self._error("cannot be read", error) from error

    def _error(self, what: str, error: OSError) -> AuditError:
        return AuditError(
            f"the audit log {self.path} {what}: {error.strerror or error}",
            "changes are refused until the audit log works",
        )


def sync_directory(directory: Path) -> None:
    """Force a directory to disk, so that a new file in it survives a power failure."""
    handle = os.open(directory, os.O_RDONLY)
    try:
        os.fsync(handle)
    finally:
        os.close(handle)
