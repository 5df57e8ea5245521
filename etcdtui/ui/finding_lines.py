"""Formats findings as lines of text for the health check and the main screen."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from etcdtui.model.events import Severity
from etcdtui.model.findings.rules import cause_of, in_brief, ranked
from etcdtui.model.health import Finding
from etcdtui.model.text import plural, sanitize
from etcdtui.ui.render import SIGN
from etcdtui.ui.spans import Line, Span, cut, fitted


def finding_lines(findings: Iterable[Finding], remedies: Mapping[str, str]) -> Iterator[Line]:
    """Yield the problems by urgency, each with its cause and consequences, followed by the passed checks.

    Args:
        remedies: the title and key of every available action, by ID.
    """
    all_findings, previous = tuple(findings), ""
    for finding in (*ranked(all_findings), *(item for item in all_findings if item.severity is Severity.OK)):
        if finding.follows:
            yield (Span(f"{'':<12}└ {sanitize(finding.check)}: {sanitize(finding.message)}", "dim"),)
            continue
        glyph, tone = SIGN[finding.severity]
        yield (
            Span(f"{glyph} {finding.severity.value:<8}  ", tone),
            Span(f"{cut(sanitize(finding.check), 20)}: ", "strong"),
            Span(sanitize(finding.message)),
            Span(f"  → {remedies[finding.remedy]}" if finding.remedy in remedies else "", "key"),
        )
        if (cause := cause_of(finding)) and cause != previous:
            yield (Span(f"{'':<12}{sanitize(cause)}", "dim"),)
        previous = cause


def first_lines(
    findings: Iterable[Finding], remedies: Mapping[str, str], width: int, height: int
) -> list[Line]:
    """Return as many finding lines as fit on the screen. The last line shows how many were left out."""
    all_findings = tuple(findings)
    brief = (*in_brief(all_findings), *(item for item in all_findings if item.severity is Severity.OK))
    lines = [(Span(" "), *fitted(line, width - 2)) for line in finding_lines(brief, remedies)]
    if len(lines) <= height:
        return lines
    missing = plural(len(lines) - height + 1, "more line")
    return [*lines[: height - 1], (Span(f" {missing}: c", "dim"),)]
