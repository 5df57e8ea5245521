"""Constructors for findings, shared by all checks."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from functools import partial, wraps
from typing import cast

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding, Instruction, Remedy, Step
from etcdtui.model.observed.facts import Problem
from etcdtui.model.state.events import Severity
from etcdtui.model.text import sanitize
from etcdtui.suggestions import Command

_UNREAD = (Code.QUORUM_UNKNOWN, Code.LEADER_UNKNOWN, Code.MEMBER_UNREACHABLE, Code.CHECK_FAILED)
"""Problems that only say that something could not be read."""


def run(text: str, *commands: Command, otherwise: str = "") -> Instruction:
    return Instruction(text, commands, otherwise=otherwise)


def on_node(node: str, text: str) -> Instruction:
    return Instruction(text, nodes=(node,))


def problem(
    severity: Severity,
    code: Code | str,
    message: str,
    *candidates: Remedy,
    check: str = "",
    row: EndpointRow | str = "",
    about: Iterable[EndpointRow | str] = (),
    cause: str = "",
    note: str = "",
    follows: str = "",
    manual: Step | Iterable[Step] = (),
    repair: str = "",
    details: Iterable[str] = (),
    terms: Iterable[str] = (),
    defects: Iterable[Problem] = (),
) -> Finding:
    """Return a finding with its candidate remedies, the best first. See `Finding` for the other arguments.

    Args:
        code: or the name of a check that has no codes.
        check: replaces the check of the code.
        row: the affected member, which the message names, or its key.
        about: other members and nodes that the message names.
    """
    best = candidates[0] if candidates else Remedy("")
    check, code = (check or code.check, code) if isinstance(code, Code) else (code, "")
    if isinstance(row, EndpointRow):
        row, about = row.key, (row, *about)
    steps = [manual] if isinstance(manual, Step) else manual
    return Finding(
        check, severity, message, best.action, row or best.row, cause, follows,
        candidates=candidates, manual=tuple(filter(None, steps)), details=tuple(details), code=code,
        members=tuple(member if isinstance(member, str) else member.name for member in about),
        terms=tuple(terms), defects=tuple(defects), repair=repair, note=note,
    )  # fmt: skip


warning = partial(problem, Severity.WARNING)
critical = partial(problem, Severity.CRITICAL)


def observed(finding: Finding) -> Finding:
    """Mark a problem whose message is a fact that was read. Any other is only likely until it has a proof."""
    return (
        replace(finding, is_observed=True) if finding.is_problem and finding.code not in _UNREAD else finding
    )


def observing[**P, R: Finding | Iterator[Finding] | tuple[Finding, ...]](
    check: Callable[P, R],
) -> Callable[P, R]:
    """Decorate a check whose findings are all `observed`."""

    @wraps(check)
    def mark(*args: P.args, **kwargs: P.kwargs) -> R:
        result: Finding | Iterable[Finding] = check(*args, **kwargs)
        if isinstance(result, Finding):
            return cast(R, observed(result))
        marked = map(observed, result)
        return cast(R, tuple(marked) if isinstance(result, tuple) else marked)

    return mark


def ok(check: str, message: str) -> Finding:
    return Finding(check, Severity.OK, message)


def not_checked(check: str, reason: str, row: str = "") -> Finding:
    """Return the result of a check that could not run. It is neither a problem nor a pass."""
    return Finding(check, Severity.NOT_CHECKED, sanitize(reason, 300), row=row)


def failed_check(check: str, reason: object) -> Finding:
    """Like `not_checked`, but a warning: the user asked for this check, so the exit code must show it."""
    note = "The requested check could not run."
    return warning(Code.CHECK_FAILED, f"not checked: {reason}", check=check, note=note)


def names(rows: Iterable[EndpointRow]) -> str:
    return ", ".join(sanitize(row.name, 60) for row in rows)
