"""Lets running plans outlive the terminal, and keeps their unseen results for the next launch."""

import contextlib
import errno
import json
import os
import select
import threading
import time
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any, ClassVar, NamedTuple

from etcdtui import paths
from etcdtui.config.state_file import read_record
from etcdtui.debug_log import suppress
from etcdtui.model.redaction import without_secrets
from etcdtui.model.text import sanitize

if TYPE_CHECKING:
    from etcdtui.ops.engine.plan import Result


class MissedResult(NamedTuple):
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
        for file in _directory().glob("*.json"):
            result = read_record(file, _parse, None)
            if isinstance(result, MissedResult) and result.cluster == cluster:
                results.append(result)
                file.unlink(missing_ok=True)
    return sorted(results, key=lambda result: result.ended_at)


def _directory() -> Path:
    return paths.state_dir() / "results"


def _store(plan_id: str, result: MissedResult) -> None:
    record = {"format": 1, **result._asdict(), "lines": [without_secrets(line) for line in result.lines]}
    # The audit log has the outcome too.
    with suppress(OSError):
        _directory().mkdir(mode=0o700, parents=True, exist_ok=True)
        paths.replace_file(_directory() / f"{plan_id}.json", json.dumps(record))


def _parse(data: Any) -> MissedResult | None:
    title, outcome, ended_at = (sanitize(str(data[key])) for key in ("title", "outcome", "ended_at"))
    lines = tuple(sanitize(str(line)) for line in data["lines"])
    return MissedResult(data["cluster"], title, outcome, ended_at, lines)
