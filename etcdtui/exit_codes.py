"""All exit codes of etcdtui. ``docs/exit-codes.md`` describes them for users.

`etcdtui.errors` assigns a code to each error, and `etcdtui.cli.entrypoint` exits with it. The
etcdctl-compatible commands use etcdctl's codes; see `etcdtui.cli.etcdctl.lines`.
"""

from __future__ import annotations

import signal

DONE = 0
"""The cluster is healthy, the action succeeded, or there was nothing to do."""
FAILED = 1
"""The cluster is unhealthy, or a step failed."""
INVALID = 2
"""Invalid usage or configuration, or the action was not confirmed. Nothing was changed."""
REFUSED = 3
UNKNOWN = 4
"""A change was sent but no response arrived, so its outcome is unknown."""
NO_QUORUM = 5
"""The cluster has no quorum, or no endpoint responds."""
WARNINGS = 6
"""`diagnose` found only warnings, or a plan has finished but a client of the cluster does not work."""
CRASHED = 70
"""Internal error; EX_SOFTWARE of sysexits.h."""
DEADLINE = 124
"""The deadline was reached. Same code as timeout(1)."""
INTERRUPTED = 130
"""Ctrl+C, or a plan was cancelled between two steps."""
BROKEN_PIPE = 141
"""The process reading our output closed the pipe."""

OF_OUTCOME = {
    "done": DONE,
    "failed": FAILED,
    "refused": REFUSED,
    "unknown": UNKNOWN,
    "cancelled": INTERRUPTED,
}
"""Exit code for each `etcdtui.ops.engine.plan.Outcome`."""


def after_signal(number: int) -> int:
    """Return 128 plus the signal number, or `DEADLINE` for SIGALRM."""
    return DEADLINE if number == signal.SIGALRM else 128 + number
