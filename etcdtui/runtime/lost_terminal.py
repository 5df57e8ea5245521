"""Lets running plans outlive the terminal, and keeps their unseen results for the next launch."""

import contextlib
import errno
import os
import select
import threading
import time
from collections.abc import Iterator, Sequence
from copy import replace
from pathlib import Path
from typing import TYPE_CHECKING, ClassVar

from msgspec import Struct

from etcdtui import paths
from etcdtui.config.state_file import IfUnreadable, StateFile
from etcdtui.debug_log import suppress
from etcdtui.model.redaction import without_secrets
from etcdtui.model.text import sanitize

if TYPE_CHECKING:
    from etcdtui.ops.engine.plan import Result


class MissedResult(Struct, frozen=True):
    """The summary of a plan that has ended without a terminal."""

    cluster: str
    title: str
    outcome: str
    ended_at: str
    lines: tuple[str, ...]

    @property
    def heading(self) -> str:
        return f"{self.outcome} at {self.ended_at}, after the terminal was lost: {self.title}"


class _Process:
    """Signal handlers use this state, so it has no lock."""

    has_hung_up = False
    cancels: ClassVar[list[threading.Event | None]] = []
    """For each running plan, the event that cancels it."""
    unseen: ClassVar[dict[str, tuple[str, MissedResult]]] = {}
    """For each cluster, the last plan's ID and result, until the operator presses a key."""


def hang_up() -> None:
    """Record that the terminal is gone, and discard further output. Safe in a signal handler."""
    _Process.has_hung_up = True
    poll = select.poll()
    for descriptor in (1, 2):
        poll.register(descriptor, 0)
    for descriptor, events in poll.poll(0):
        if events & (select.POLLHUP | select.POLLERR):
            nowhere = os.open(os.devnull, os.O_WRONLY)
            os.dup2(nowhere, descriptor)
            os.close(nowhere)


def has_hung_up() -> bool:
    return _Process.has_hung_up


def explains(error: OSError) -> bool:
    """Return whether a write has failed because the terminal is gone."""
    # The write can fail before SIGHUP arrives. A `tee` dies of the same signal.
    return error.errno == errno.EIO or _Process.has_hung_up


@contextlib.contextmanager
def running_plan(cancel: threading.Event | None) -> Iterator[None]:
    _Process.cancels.append(cancel)
    try:
        yield
    finally:
        _Process.cancels.remove(cancel)


def has_running_plan() -> bool:
    return bool(_Process.cancels)


def cancel_plans() -> None:
    """Stop each running plan at the next step that leaves no node down."""
    for cancel in filter(None, tuple(_Process.cancels)):
        cancel.set()


def plan_ended(result: Result, target: Sequence[str]) -> None:
    """Keep a result in case it is not seen. sshd may notice a dead link only after the plan has ended."""
    summary = result.summary
    lines = (
        *([] if result.outcome == "done" else [result.message]),
        summary.sentence(),
        *summary.details,
        *(note.labelled(target) for note in (*summary.warnings, *summary.tasks)),
    )
    now = time.strftime("%Y-%m-%d %H:%M %Z")
    missed = MissedResult(result.plan.cluster_name, result.plan.title, result.outcome.value, now, lines)
    _Process.unseen[missed.cluster] = (result.plan.id, missed)
    store_unseen()


def mark_seen() -> None:
    _Process.unseen.clear()


def store_unseen() -> None:
    """After a hangup, store the results of the plans that have ended."""
    with contextlib.suppress(KeyError):
        while _Process.has_hung_up:
            _, unseen = _Process.unseen.popitem()
            _store(*unseen)


def take_missed(cluster: str) -> list[MissedResult]:
    """Return a cluster's stored results, oldest first, and delete them. Their texts are safe to print."""
    results = []
    with suppress(OSError):
        for path in _directory().glob("*.json"):
            result = _file(path).load()
            if result is not None and result.cluster == cluster:
                title, outcome, ended_at = map(sanitize, (result.title, result.outcome, result.ended_at))
                lines = tuple(map(sanitize, result.lines))
                results.append(MissedResult(cluster, title, outcome, ended_at, lines))
                path.unlink(missing_ok=True)
    return sorted(results, key=lambda result: result.ended_at)


def _directory() -> Path:
    return paths.state_dir() / "results"


def _file(path: Path) -> StateFile[MissedResult]:
    return StateFile(path, MissedResult, IfUnreadable.IGNORED, is_durable=True)


def _store(plan_id: str, result: MissedResult) -> None:
    """Disk errors are ignored, because the audit log has the outcome too."""
    public = replace(result, lines=tuple(map(without_secrets, result.lines)))
    _file(_directory() / f"{plan_id}.json").save(public)
