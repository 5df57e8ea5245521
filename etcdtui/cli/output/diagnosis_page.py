"""Lays out a diagnosis for a terminal: the impact, each cause once, and the next step beside the prompt."""

import shutil
from collections import Counter
from collections.abc import Callable, Sequence
from enum import IntEnum, auto

from etcdtui.cli.output.diagnosis import Diagnosis, matrix_lines
from etcdtui.cli.output.page import Page, Style, has_color
from etcdtui.model.findings.notes import note_of
from etcdtui.model.findings.rules import cause_of, certainty_of, rule_of
from etcdtui.model.health import Finding, sentence_of
from etcdtui.model.state.events import Severity
from etcdtui.model.text import plural
from etcdtui.model.views.client_impact import client_impact
from etcdtui.model.views.diagnosis import FindingGroup, overview_of
from etcdtui.ops.command_lines import remedy_line

AddTable = Callable[[Page], None]
"""Adds a table below the impact."""
PROMPT_ROWS = 2
_STYLES = {
    Severity.CRITICAL: Style.RED,
    Severity.WARNING: Style.YELLOW,
    Severity.OK: Style.GREEN,
    Severity.ADVICE: Style.LABEL,
    Severity.NOT_CHECKED: Style.LABEL,
}


class Length(IntEnum):
    """Each length leaves out more than the one before. None shortens the next step."""

    VERBOSE = auto()
    NORMAL = auto()
    SHORT = auto()
    """Later causes have only their message and fix."""
    SHORTER = auto()
    """Later causes have only one line. Without a problem, so has the scope."""
    SHORTEST = auto()
    """The first cause has no changed files, and there is no evidence. Without an incident, the news stay."""
    FIRST_CAUSE = auto()
    """Beside a critical cause, warnings without the next step are only counted, and there is no proof."""


_MAX_CLUES = {Length.NORMAL: 4, Length.SHORT: 2, Length.SHORTER: 1}
_MAX_CLUES_WITHOUT_INCIDENT = 2
_MAX_CLUE_LINES = 3


def print_page(
    result: Diagnosis, target: Sequence[str], *, verbose: bool, add_table: AddTable | None = None
) -> None:
    size = shutil.get_terminal_size()
    diagnosis_page(result, target, size, verbose=verbose, color=has_color(), add_table=add_table).print()


def diagnosis_page(
    result: Diagnosis,
    target: Sequence[str],
    size: tuple[int, int],
    *,
    verbose: bool = False,
    color: bool = False,
    add_table: AddTable | None = None,
) -> Page:
    """Return the longest layout that fits a terminal of this size, or else the shortest."""
    columns, rows = size
    length = Length.VERBOSE if verbose else Length.NORMAL

    while True:
        page = Page(columns, color=color)
        _Writer(result, target, length, page).write(add_table)
        if verbose or length is Length.FIRST_CAUSE or page.rows + PROMPT_ROWS <= rows:
            return page
        length = Length(length + 1)


class _Writer:
    """Writes a diagnosis at one length, and counts the parts that it leaves out."""

    def __init__(self, result: Diagnosis, target: Sequence[str], length: Length, page: Page) -> None:
        self._result = result
        self._overview = overview_of(result.findings)
        self._target = target
        self._length = length
        self._is_verbose = length is Length.VERBOSE
        self._page = page
        self._omitted = Counter[str]()

    def write(self, add_table: AddTable | None) -> None:
        self._write_impact()
        if add_table:
            self._page.gap()
            add_table(self._page)

        self._write_summary()
        for group in self._overview.causes:
            if self._is_dispensable(group):
                self._omitted["warning"] += 1
            else:
                self._write_group(group)

        self._write_evidence()
        self._write_requested()
        self._write_background()
        self._write_omitted()
        self._write_next_step()

    def _is_dispensable(self, group: FindingGroup) -> bool:
        """Return whether a warning must give way, so that the first cause does not scroll off the screen."""
        if self._length < Length.FIRST_CAUSE or group is self._overview.next_to_fix:
            return False
        first = self._overview.causes[0].first
        return first.severity is Severity.CRITICAL and group.first.severity is Severity.WARNING

    def _write_impact(self) -> None:
        impact = client_impact(self._result.state, self._result.findings)
        self._page.paragraph(impact.text, _STYLES[impact.severity])

    def _write_summary(self) -> None:
        if self._result.summary:
            self._page.gap()
            self._page.paragraph(self._result.summary, Style.BOLD)
            max_lines = 1 if self._length >= Length.SHORTER else 0
            # The last line has the gaps, which the summary must not hide.
            scope = self._result.scope if self._is_verbose else self._result.scope[-1:]
            self._omitted["detail"] += len(self._result.scope) - len(scope)
            for line in scope:
                self._page.paragraph(line, Style.DIM, indent=2, max_lines=max_lines)

    def _write_group(self, group: FindingGroup) -> None:
        is_later = group in self._overview.causes[1:]
        message, *other_messages = group.messages()
        if not self._is_verbose:
            self._omitted["consequence"] += len(group.consequences)

        if is_later and self._length >= Length.SHORTER:
            if group is self._overview.causes[1]:
                self._page.gap()
            self._write_heading(group.first, message, max_lines=1)
            self._omitted["detail"] += 1
            return

        self._page.gap()
        if self._is_verbose:
            self._write_in_full(group)
        else:
            self._write_heading(group.first, message)
            is_tip = group.first.severity is Severity.ADVICE and bool(group.fixes())
            if is_tip or (is_later and self._length >= Length.SHORT):
                self._omitted["detail"] += 1
            else:
                self._write_explanation(group.first)
            for other in other_messages:
                self._write_fact("also:", other)

        if group is not self._overview.next_to_fix:
            self._write_later_fix(group)

    def _write_in_full(self, group: FindingGroup) -> None:
        for finding in group.findings:
            self._write_heading(finding, finding.message)
            self._write_explanation(finding)

        for finding in group.consequences:
            self._write_fact("therefore:", finding.message)
        if rule := rule_of(group.first):
            self._write_fact("see:", rule.link)

    def _write_heading(self, finding: Finding, message: str, max_lines: int = 0) -> None:
        self._page.paragraph(
            f"{finding.check}: {message}",
            Style.BOLD if finding.is_problem else Style.PLAIN,
            label=f"{finding.severity.value}:",
            label_style=_STYLES[finding.severity],
            max_lines=max_lines,
        )

    def _write_explanation(self, finding: Finding) -> None:
        for error in finding.errors:
            self._write_fact("error:", error)
        if cause := cause_of(finding):
            self._page.paragraph(cause, indent=2)
        if note := note_of(finding):
            self._write_fact("note:", note)

        basis = certainty_of(finding, self._target)
        if basis and (finding.verify or self._length < Length.FIRST_CAUSE):
            if finding.verify:
                basis = f"to check, {basis}"
            self._write_fact(f"{finding.certainty}:", basis)

        changes = finding.changes
        if self._length >= Length.SHORTEST:
            changes = ()
        elif not self._is_verbose:
            changes = changes[:1]
        for change in changes:
            self._write_fact("changed:", change)
        self._omitted["detail"] += len(finding.changes) - len(changes)

        # The details of `--clients` are its result.
        if self._is_verbose or finding.check == "clients":
            for detail in (*finding.details, *finding.refusals):
                self._write_fact("-", detail)
        else:
            shown = () if self._length >= Length.SHORTEST else finding.details[: finding.shown_details]
            for detail in shown:
                self._page.paragraph(detail, label="-", indent=2, max_lines=2)
            self._omitted["detail"] += len(finding.details) - len(shown)

    def _write_fact(self, label: str, text: str) -> None:
        self._page.paragraph(text, label=label, indent=2)

    def _write_later_fix(self, group: FindingGroup) -> None:
        for command in self._commands(group):
            self._write_fact("fix:", f"`{command}`")

        steps = group.steps()
        if not self._is_verbose:
            # All members' steps are listed once this cause is the next to fix.
            steps = FindingGroup([group.first]).steps()
            if steps != group.steps():
                self._omitted["detail"] += len(group.steps()) - len(steps)
                steps += ("the other members have their own steps",)
        if steps:
            self._write_fact("manual:", sentence_of(steps, self._target))

    def _commands(self, group: FindingGroup) -> list[str]:
        return [remedy_line(finding, self._result.state, self._target) for finding in group.fixes()]

    def _write_evidence(self) -> None:
        clues = list(self._result.clues)
        max_lines = 0
        if not self._is_verbose:
            keeps_news = not self._overview.is_incident
            limit = _MAX_CLUES.get(self._length, 0)
            if keeps_news:
                limit = min(limit, _MAX_CLUES_WITHOUT_INCIDENT)
            clues = [
                clue
                for at, clue in enumerate(self._overview.useful_clues(clues))
                if at < limit or (keeps_news and clue.is_news)
            ]
            max_lines = _MAX_CLUE_LINES
        self._omitted["observation"] += len(self._result.clues) - len(clues)

        if clues:
            self._page.gap()
        for clue in clues:
            text = clue.line(self._result.read_at, whole=self._is_verbose)
            self._page.paragraph(text, label="evidence:", max_lines=max_lines)

    def _write_requested(self) -> None:
        """Write the results of flags such as `--data` and `--network`."""
        for finding in self._overview.passed:
            self._write_group(FindingGroup([finding]))

        if self._result.links:
            self._page.gap()
            for line in matrix_lines(self._result.links):
                self._page.verbatim(line)

    def _write_background(self) -> None:
        overview = self._overview
        if overview.is_incident and not self._is_verbose:
            self._omitted["minor warning"] += len(overview.risks)
            self._omitted["tip"] += len(overview.advice)
            self._omitted["skipped check"] += len(overview.unchecked)
            return

        if self._length >= Length.SHORTEST:
            self._omitted["tip"] += len(overview.advice)
        else:
            for group in (*overview.risks, *overview.advice):
                self._write_group(group)

        if overview.unchecked:
            self._page.gap()
        for finding in overview.unchecked:
            self._write_heading(finding, finding.message)

    def _write_omitted(self) -> None:
        counts = [plural(count, noun) for noun, count in self._omitted.items() if count]
        if counts:
            self._page.gap()
            self._page.paragraph(f"--verbose adds {', '.join(counts)}", Style.DIM)

    def _write_next_step(self) -> None:
        if not self._overview.causes:
            return

        first = self._overview.causes[0]
        group = self._overview.next_to_fix
        self._page.gap()
        if group is None:
            text = "etcdtui has no fix for this."
            if rule := rule_of(first.first):
                text += f" See {rule.link}"
            self._page.paragraph(text, label="Next step:", label_style=Style.GREEN)
            return

        title = "Next step:" if group is first else f"Next step, for {group.first.check}:"
        self._page.paragraph(title, Style.GREEN)
        for command in self._commands(group):
            self._page.command(f"  {command}")
        for step in group.steps():
            self._write_fact("-", sentence_of((step,), self._target))
