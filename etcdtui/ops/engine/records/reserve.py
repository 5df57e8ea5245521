"""Keeps disk space for the records of a plan, so that a full disk does not stop it halfway."""

import errno
import json
import os
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from etcdtui.errors import AuditError, StoreError
from etcdtui.model.text import si_bytes
from etcdtui.ops.engine.plan import Plan

PORTION_BYTES = 64 << 10
"""The space that is released at a time. The process that has filled the disk would take any surplus."""
_MIN_BYTES = 512 << 10
_STEP_BYTES = 16 << 10
_PLAN_COPIES = 6
"""A plan and its undo each have a file, a temporary file, and their commands in the audit log."""


@dataclass(frozen=True, slots=True)
class Reserve:
    """A file that only occupies space. It outlasts the plan, so that `resume` and `start-all` can use it."""

    path: Path

    def fill(self, plan: Plan) -> None:
        """Reserve the space for a plan and its undo. Raises StoreError."""
        size = _MIN_BYTES + _STEP_BYTES * len(plan.steps) + _PLAN_COPIES * len(json.dumps(plan.to_json()))
        try:
            self.path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
            flags = os.O_WRONLY | os.O_CREAT | os.O_APPEND | os.O_NOFOLLOW
            with os.fdopen(os.open(self.path, flags, 0o600), "ab") as file:
                if (missing := size - file.tell()) > 0:
                    # Zeros would take no space on a file system with compression.
                    file.write(os.urandom(missing))
        except OSError as error:
            text = f"cannot reserve {si_bytes(size)} for the plan's records in {self.path.parent}"
            hint = "free some space, or set XDG_STATE_HOME; nothing was changed"
            raise StoreError(f"{text}: {error.strerror or error}", hint) from error

    def spend_on[T](self, write: Callable[[], T]) -> T:
        """Call `write`, and release space as long as it fails for the lack of it. Raises AuditError."""
        while True:
            try:
                return write()
            except AuditError as error:
                cause = error.__cause__
                is_full = isinstance(cause, OSError) and cause.errno in (errno.ENOSPC, errno.EDQUOT)
                if not (is_full and self._release()):
                    raise

    def _release(self) -> bool:
        try:
            with os.fdopen(os.open(self.path, os.O_WRONLY | os.O_NOFOLLOW), "ab") as file:
                size = file.tell()
                file.truncate(max(0, size - PORTION_BYTES))
        except OSError:
            return False
        return size > 0
