"""Constructors for findings, shared by all checks."""

from __future__ import annotations

from collections.abc import Iterable
from functools import partial

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.events import Severity
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.text import sanitize


def problem(
    severity: Severity,
    check: str,
    message: str,
    *candidates: Remedy,
    row: str = "",
    cause: str = "",
    follows: str = "",
    manual: str = "",
    details: Iterable[str] = (),
) -> Finding:
    """Return a finding with its candidate remedies, the best first. See `Finding` for the arguments."""
    best = candidates[0] if candidates else Remedy("")
    return Finding(
        check, severity, message, best.action, row or best.row, cause, follows,
        candidates=candidates, manual=manual, details=tuple(details),
    )  # fmt: skip


warning = partial(problem, Severity.WARNING)
critical = partial(problem, Severity.CRITICAL)


def ok(check: str, message: str) -> Finding:
    """Return the result of a check that ran and passed."""
    return Finding(check, Severity.OK, message)


def not_checked(check: str, reason: str, row: str = "") -> Finding:
    """Return the result of a check that could not run. It is neither a problem nor a pass."""
    return Finding(check, Severity.NOT_CHECKED, sanitize(reason, 300), row=row)


def failed_check(check: str, reason: object) -> Finding:
    """Like `not_checked`, but a warning: the user asked for this check, so the exit code must show it."""
    return warning(check, f"not checked: {reason}", cause="The requested check could not run.")


def names(rows: Iterable[EndpointRow]) -> str:
    return ", ".join(sanitize(row.name, 60) for row in rows)
