"""Groups findings for a reader: each cause once, with all its members. `diagnose` and the console show it."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from etcdtui.model.clues.clue import Clue, ClueKind
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.rules import Trait, advice, has_trait, ranked, unchecked
from etcdtui.model.findings.steps import has_general_step
from etcdtui.model.health import Finding, Instruction, Manual, Step
from etcdtui.model.state.events import Severity
from etcdtui.model.text import QUOTED, name_list, plural, sanitize

_STANDING_RISKS = (Code.NO_FAILURE_TOLERANCE, Code.EVEN_VOTERS, Code.VERSION_HAS_ISSUES)
"""These warnings explain no other problem, so they can wait until an incident is over."""
_MEMBER_IS_DEAD = (Code.MEMBER_DOWN, Code.MEMBER_UNREACHABLE, Code.MEMBER_FROZEN)


@dataclass
class FindingGroup:
    """Findings that have the same fault or the same fix, the most urgent first."""

    findings: list[Finding]
    consequences: list[Finding] = field(default_factory=list)

    @property
    def first(self) -> Finding:
        return self.findings[0]

    def messages(self) -> list[str]:
        """Return one sanitized message for each kind of fault, with the other members that have it."""
        kinds: list[list[Finding]] = []
        for finding in self.findings:
            for kind in kinds:
                if all(_is_alike(finding, other) for other in kind):
                    kind.append(finding)
                    break
            else:
                kinds.append([finding])

        messages = []
        for first, *others in kinds:
            message = sanitize(first.brief or first.message)
            if others:
                names = {name for other in others for name in other.members}
                message += f"; similar on {name_list(names)}"
            messages.append(message)
        return messages

    def fixes(self) -> list[Finding]:
        """Return one finding for each remedy that has to run."""
        fixes: list[Finding] = []
        for finding in self.findings:
            if finding.remedy and not any(_is_fixed_by(finding, other) for other in fixes):
                fixes.append(finding)
        return fixes

    def steps(self) -> Manual:
        """Return the manual steps for all members. A last step that they share comes once, at the end."""
        steps: list[Step] = []
        for manual in dict.fromkeys(_manual(finding) for finding in self.findings):
            if set(manual) <= set(steps):
                continue
            if steps and steps[-1] == manual[-1]:
                steps.pop()
            steps += manual
        return tuple(steps)

    @property
    def has_fix(self) -> bool:
        return bool(self.fixes() or self.steps())


class Overview(NamedTuple):
    """All findings of a diagnosis. Each is in exactly one of these lists."""

    causes: list[FindingGroup]
    risks: list[FindingGroup]
    """Warnings that can wait until the causes are fixed."""
    advice: list[FindingGroup]
    unchecked: list[Finding]
    passed: list[Finding]

    @property
    def is_incident(self) -> bool:
        return not all(_is_standing_risk(group.first) for group in self.causes)

    @property
    def folds_background(self) -> bool:
        """Whether the risks and the advice share one line, because a member is dead."""
        findings = (finding for group in self.causes for finding in (*group.findings, *group.consequences))
        return any(finding.code in _MEMBER_IS_DEAD for finding in findings)

    def background(self) -> str:
        """Count the risks and the advice, as in ``1 minor warning, 2 tips``. Empty without any."""
        counts = ((len(self.risks), "minor warning"), (len(self.advice), "tip"))
        return ", ".join(plural(count, noun) for count, noun in counts if count)

    @property
    def next_to_fix(self) -> FindingGroup | None:
        """Return the most urgent cause that has a fix. Advice is never the next step.

        Nor is a problem that explains no failure, unless it comes first because another fix waits for it.
        The general step for a symptom that is only a warning gives way to the fix of any other cause.
        """
        causes = (group for group in self.causes if group is self.causes[0] or not group.first.is_aside)
        fixable = (group for group in causes if group.has_fix)
        return min(fixable, key=lambda group: _is_vague(group.first), default=None)

    def useful_clues(self, clues: Sequence[Clue]) -> list[Clue]:
        """Return the evidence that may add something. It only repeats a cause that is already confirmed."""
        if not self.is_incident:
            return list(clues)

        cause = self.causes[0]
        if cause.first.errors:
            quoted = set(cause.first.members)
            clues = [clue for clue in clues if clue.kind is not ClueKind.CRASH or set(clue.members) - quoted]

        is_symptom = has_trait(cause.first, Trait.OUTAGE | Trait.SYMPTOM)
        is_settled = cause.first.certainty == "confirmed" and cause.has_fix and not is_symptom
        if cause.first.brief and cause.first.certainty == "confirmed" and cause.has_fix:
            # The others only log that they miss a member whose process has ended.
            clues = [clue for clue in clues if clue.kind is not ClueKind.LOG]
        # Beside a dead member or a critical problem, the news are mostly its effects.
        has_news = cause.first.severity is Severity.WARNING and not self.folds_background
        return [
            clue for clue in clues if not clue.is_minor and (not is_settled or (has_news and clue.is_news))
        ]


def as_shown(findings: Sequence[Finding]) -> tuple[Finding, ...]:
    """Return the problems by urgency, with the lost failure tolerance as a consequence of a dead voter.

    For JSON and alerts, it remains a problem of its own.
    """
    problems = _without_repeated_stops(ranked(findings))
    learners = {finding.row for finding in problems if finding.code is Code.LEARNER_NOT_PROMOTED}
    dead = next((f for f in problems if f.code in _MEMBER_IS_DEAD and f.row not in learners), None)
    if dead is None:
        return problems

    lost = [f for f in problems if f.code is Code.NO_FAILURE_TOLERANCE and not f.follows]
    others = [finding for finding in problems if finding not in lost]
    end = others.index(dead) + 1
    effects = (finding.caused_by(dead.follows or dead.check) for finding in lost)
    return (*others[:end], *effects, *others[end:])


def _without_repeated_stops(problems: tuple[Finding, ...]) -> tuple[Finding, ...]:
    """Leave out a stopped pod if the finding of its member already offers the start."""
    startable = {f.members for f in problems if f.code is Code.MEMBER_DOWN and f.remedy and f.brief}
    return tuple(f for f in problems if not (f.code is Code.POD_STOPPED and f.members in startable))


def overview_of(findings: Sequence[Finding]) -> Overview:
    problems = _grouped(as_shown(findings))
    causes = [group for group in problems if not _is_standing_risk(group.first)]
    risks = [group for group in problems if _is_standing_risk(group.first)]
    if not causes:
        causes = risks
        risks = []

    passed = [finding for finding in findings if finding.severity is Severity.OK]
    return Overview(causes, risks, _grouped(advice(findings)), list(unchecked(findings)), passed)


def commands_of(steps: Manual, target: Sequence[str]) -> list[str]:
    """Return the commands and settings of manual steps, for the clipboard."""
    commands: list[str] = []
    for step in steps:
        if isinstance(step, Instruction):
            commands += QUOTED.findall(step.text)
            commands += [command.line(target) for command in step.commands]
        else:
            commands += QUOTED.findall(step)
    return [sanitize(command) for command in dict.fromkeys(commands)]


def _grouped(findings: Sequence[Finding]) -> list[FindingGroup]:
    """Group findings in the order of `ranked`, which puts consequences right after their cause."""
    groups: list[FindingGroup] = []
    checks = {finding.check for finding in findings}
    current = None

    for finding in findings:
        if current is not None and finding.follows in checks:
            current.consequences.append(finding)
            continue

        current = next((group for group in groups if _belongs_to(finding, group)), None)
        if current is None:
            current = FindingGroup([])
            groups.append(current)
        current.findings.append(finding)

    return groups


def _belongs_to(finding: Finding, group: FindingGroup) -> bool:
    if _is_standing_risk(finding) != _is_standing_risk(group.first):
        return False
    if any(_is_fixed_by(finding, other) for other in group.findings):
        return True
    return _fault(finding) == _fault(group.first)


def _fault(finding: Finding) -> tuple[object, ...]:
    return finding.code, finding.severity, finding.certainty, finding.remedy, finding.waits_for


def _is_fixed_by(finding: Finding, other: Finding) -> bool:
    """Return whether the fix of `other` includes the fix of `finding`."""
    if finding.remedy == "start-node" and other.remedy == "start-all":
        return True
    if finding.remedy:
        return finding.remedies[:1] == other.remedies[:1]
    return bool(_manual(finding)) and _manual(finding) == _manual(other)


def _is_alike(finding: Finding, other: Finding) -> bool:
    """Return whether two findings report the same fault of different members."""
    if not (any(finding.members) and any(other.members)) or set(finding.members) & set(other.members):
        return False

    if _fault(finding) != _fault(other):
        return False
    if has_trait(finding, Trait.DATA_GONE):
        return True

    # The terms of a certificate have its path, which often differs between the members.
    return (finding.defects or finding.terms) == (other.defects or other.terms)


def _manual(finding: Finding) -> Manual:
    if finding.remedy:
        return ()
    return finding.manual or finding.refusals[:1]


def _is_vague(finding: Finding) -> bool:
    is_symptom = finding.severity is Severity.WARNING and has_trait(finding, Trait.OUTAGE | Trait.SYMPTOM)
    return is_symptom and not finding.remedy and has_general_step(finding)


def _is_standing_risk(finding: Finding) -> bool:
    return finding.severity is Severity.WARNING and finding.code in _STANDING_RISKS
