"""All exit codes of etcdtui. `make docs` copies their docstrings into ``docs/exit-codes.md``.

`etcdtui.errors` assigns a code to each error, and `etcdtui.cli.entrypoint` exits with it. The
etcdctl-compatible commands use etcdctl's codes; see `etcdtui.cli.etcdctl.lines`.
"""

import signal

DONE = 0
"""The cluster is healthy, the command succeeded, or there was nothing to do."""
FAILED = 1
"""The cluster is unhealthy, or a step failed."""
INVALID = 2
"""Nothing was changed: invalid usage or configuration, an unsupported action, or no confirmation."""
REFUSED = 3
"""A precondition refused the change, or the plan was made for another cluster."""
UNKNOWN = 4
"""A change was sent, but its outcome is unknown. Check `etcdtui status` before you repeat it."""
NO_QUORUM = 5
"""The cluster has no quorum in reach (`status`, `health`, `diagnose`), or no endpoint answers."""
WARNINGS = 6
"""`diagnose` found only warnings, or an action is done, but a node, a client or saved keys need attention."""
CRASHED = 70  # EX_SOFTWARE of sysexits.h
"""Internal error. The message names the crash report."""
DEADLINE = 124  # as timeout(1)
"""The `--deadline` was reached. Nodes that were stopped for a restart are running again."""
INTERRUPTED = 130
"""Ctrl+C was pressed, or a plan was cancelled between two steps."""
BROKEN_PIPE = 141
"""The output pipe was closed."""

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
