"""Formats groups of findings as lines, for the health check and the main screen."""

from collections.abc import Callable, Sequence

from etcdtui.model.findings import PLANNED_WORK
from etcdtui.model.findings.notes import note_of
from etcdtui.model.findings.rules import cause_of, certainty_of
from etcdtui.model.health import Finding, sentence_of
from etcdtui.model.state.events import Severity
from etcdtui.model.text import QUOTED, plural, sanitize
from etcdtui.model.views.diagnosis import FindingGroup, Overview, overview_of
from etcdtui.ui.rendering.cluster import SIGN
from etcdtui.ui.rendering.spans import Line, Span, cut, fitted

LABEL_WIDTH = 12
_ALWAYS_LISTED = (PLANNED_WORK, "data")
"""Passed checks that are not folded. The operator asks for the data comparison with a key."""

FixLabel = Callable[[Finding], str]
"""Returns the name of a finding's remedy, such as ``Start n2 (s)``. Empty if it is not available."""


def heading_line(finding: Finding, message: str) -> Line:
    glyph, tone = SIGN[finding.severity]
    return (
        Span(f"{glyph} {finding.severity.value:<8}  ", tone),
        Span(f"{cut(sanitize(finding.check), 20)}: ", "strong", hangs=True),
        Span(sanitize(message)),
    )


def fact_lines(label: str, texts: Sequence[str], tone: str = "") -> list[Line]:
    """Return a line for each text that is not empty, with the label before the first."""
    lines: list[Line] = []
    for text in filter(None, texts):
        spans = [Span(f"  {'' if lines else label}".ljust(LABEL_WIDTH), "dim")]
        for number, part in enumerate(QUOTED.split(sanitize(text))):
            is_quoted = number % 2 == 1
            spans.append(Span(f"`{part}`", "key") if is_quoted else Span(part, tone, hangs=True))
        lines.append(tuple(spans))
    return lines


def fix_lines(group: FindingGroup, fix_label: FixLabel, target: Sequence[str]) -> list[Line]:
    fixes = [fix_label(finding) for finding in group.fixes()]
    steps = [sentence_of((step,), target) for step in group.steps()]
    return [*fact_lines("fix", fixes, "key"), *fact_lines("manual", steps)]


def certainty_lines(finding: Finding, target: Sequence[str]) -> list[Line]:
    basis = certainty_of(finding, target)
    if basis and finding.verify:
        basis = f"to check, {basis}"
    return fact_lines(finding.certainty, [basis])


def summary_lines(group: FindingGroup, fix_label: FixLabel, target: Sequence[str]) -> list[Line]:
    """Return the heading of a group, its cause and its fix."""
    message, *other_messages = group.messages()
    lines = [heading_line(group.first, message), *fact_lines("error", group.first.errors)]
    lines += fact_lines("cause", [cause_of(group.first)])
    lines += fact_lines("note", [note_of(group.first)])
    if group.first.verify:
        lines += certainty_lines(group.first, target)

    lines += fact_lines("also", other_messages)
    return lines + fix_lines(group, fix_label, target)


def listed_groups(overview: Overview) -> list[FindingGroup]:
    """Return the problems and the advice, and the passed checks that have a line of their own."""
    passed = [FindingGroup([finding]) for finding in overview.passed if finding.check in _ALWAYS_LISTED]
    if overview.folds_background:
        return [*overview.causes, *passed]
    return [*overview.causes, *overview.risks, *passed, *overview.advice]


def background_lines(overview: Overview) -> list[Line]:
    """Return the line that counts the risks and the advice, if `listed_groups` leaves them out."""
    text = overview.background() if overview.folds_background else ""
    return [(Span(f"· later     {text}", "dim"),)] if text else []


def passed_line(overview: Overview) -> Line:
    glyph, tone = SIGN[Severity.OK]
    return (Span(f"{glyph} {plural(len(overview.passed), 'check')} passed", tone),)


def unchecked_line(overview: Overview) -> Line:
    first, *others = overview.unchecked
    if not (others or overview.folds_background):
        return heading_line(first, first.message)

    checks = ", ".join(dict.fromkeys(finding.check for finding in overview.unchecked))
    return (Span("? not checked  ", "dim"), Span(sanitize(checks), hangs=True))


def finding_lines(
    findings: Sequence[Finding],
    fix_label: FixLabel,
    target: Sequence[str] = (),
    others: Sequence[Finding] = (),
    key: str = "c",
) -> list[Line]:
    """Return the main screen's findings. Only the causes have more than one line.

    Args:
        others: findings of the health check. Its problems are named if `findings` lacks their check.
        key: the key of the health check.
    """
    overview = overview_of(findings)
    lines: list[Line] = []
    for group in listed_groups(overview):
        if group in overview.causes:
            lines += summary_lines(group, fix_label, target)
        else:
            lines.append(heading_line(group.first, group.messages()[0]))

    lines += background_lines(overview)
    if overview.unchecked:
        lines.append(unchecked_line(overview))
    if overview.passed and not overview.is_incident:
        lines.append(_outcome_line(overview, findings, others, key or "the health check"))
    return lines


def _outcome_line(overview: Overview, polled: Sequence[Finding], others: Sequence[Finding], key: str) -> Line:
    """The polls run only some of the checks, so their success must not stand for all."""
    shown = {finding.check for finding in polled}
    problems = [f for f in others if f.severity in (Severity.CRITICAL, Severity.WARNING)]
    if more := [finding for finding in problems if finding.check not in shown]:
        checks = ", ".join(dict.fromkeys(sanitize(finding.check) for finding in more))
        return Span("▲ the health check has found more: ", "warn"), Span(checks), Span(f" ({key})", "key")

    passed = Span(f"✔ {plural(len(overview.passed), 'live check')} passed", "ok")
    return passed, Span(f" · {key} also checks the nodes, logs and links", "dim")


def first_lines(lines: Sequence[Line], width: int, height: int, key: str) -> list[Line]:
    """Return the lines that fit. The last line counts the others, and names the key of the health check."""
    shown = [(Span(" "), *fitted(line, width - 2)) for line in lines]
    if len(shown) <= height:
        return shown

    missing = plural(len(shown) - height + 1, "more line")
    last = Span(f" {missing}: {key}" if key else f" {missing}", "dim", "app.health")
    return [*shown[: height - 1], (last,)]
