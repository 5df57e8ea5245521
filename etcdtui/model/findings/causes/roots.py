"""Turns causes into findings, each with one fix, and chooses their consequences."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from etcdtui.model.cluster import EndpointRow, State
from etcdtui.model.findings.base import names, problem, run
from etcdtui.model.findings.causes.incident import Cause, Incident, is_running
from etcdtui.model.findings.causes.outcomes import fits
from etcdtui.model.findings.causes.pods.common import replace_pods
from etcdtui.model.findings.causes.search import Search
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.folding import Claim, claims_of, fold
from etcdtui.model.findings.notes import REASON_IS_CAUSE
from etcdtui.model.findings.rules import Effects, Trait, has_trait, ranked, rule_for
from etcdtui.model.findings.startup_errors import MAX_ERROR_LENGTH, common_form
from etcdtui.model.findings.steps import with_step
from etcdtui.model.health import Finding, Instruction, Step
from etcdtui.model.observed.facts import DAY
from etcdtui.model.state.events import Severity
from etcdtui.model.state.quorum import quorum_of, quorum_status
from etcdtui.model.text import duration, sanitize
from etcdtui.model.waivers import WAIVE_OLDER_DATA, WAIVE_OUTAGE
from etcdtui.suggestions import Command

_EFFECT = Trait.OUTAGE | Trait.SYMPTOM
_REBUILDS = frozenset({"recover-quorum", "restore", "salvage"})
_KEEPS_CLUSTER = frozenset({"start-node", "start-all", "replace-member", "remove-member", "scale"})


def with_roots(search: Search) -> tuple[Finding, ...]:
    """Return the causes as findings, and all other findings with their cause, if they have one."""
    tree = _Tree(search)
    findings = list(tree.roots)
    consequences: dict[Finding, list[Finding]] = {}
    critical_roots = set()
    for finding in search.incident.findings:
        if (root := tree.root_of(finding)) is None:
            findings.append(tree.completed(finding))
        elif finding.message in (root.message, *(cause.message for cause in tree.roots.get(root, ()))):
            continue
        elif not _is_refuted(search.incident, finding, root):
            findings.append(finding)
            consequences.setdefault(root, []).append(finding)
        if finding.severity is Severity.CRITICAL:
            critical_roots.add(root.identity if root else finding.root)
    claims = [claim for claim in claims_of(findings) if claim.effects.is_final]
    effects = Effects(None, lambda _state, root, finding: finding in consequences[root], is_final=True)
    claims += (Claim(root, effects) for root in consequences)
    return tuple(
        replace(finding, severity=Severity.CRITICAL) if finding.identity in critical_roots else finding
        for finding in fold(search.incident.state, findings, claims)
    )


class _Tree:
    """The root cause of each member, and of the outage as a whole."""

    def __init__(self, search: Search) -> None:
        self._incident = incident = search.incident
        self._known = search.known
        self._failing = [row for row in incident.rows if incident.is_member(row) and not incident.serves(row)]
        groups: dict[tuple[str, str], list[Cause]] = {}
        for cause in search.causes:
            groups.setdefault((cause.code.check, cause.topic), []).append(cause)
        self.roots = {_finding(incident, group): group for group in groups.values()}
        pairs = [(root, cause) for root, group in self.roots.items() for cause in group]
        self._listed = {finding: root for root, cause in pairs for finding in cause.explains}
        by_name = {row.name: root for root, cause in pairs for row in (*cause.rows, *cause.held_back)}
        by_name |= search.known
        waits = search.others_wait
        main = _main_cause(incident, [by_name[row.name] for row in self._failing if row.name in by_name])
        if waits and main is not None:
            # A liveness probe can kill the members that wait for the others.
            by_name = {row.name: main for row in self._failing if incident.killing_probe(row)} | by_name
        self._by_name = by_name
        is_complete = all(row.name in by_name or (waits and is_running(row)) for row in self._failing)
        self._main = main if is_complete else None

    def root_of(self, finding: Finding) -> Finding | None:
        if finding in self._listed or not finding.is_problem or finding in self._known.values():
            return self._listed.get(finding)
        rows = [] if has_trait(finding, Trait.OF_CLUSTER) else _rows(self._incident, finding)
        for row in (row for row in rows if row.name in self._by_name):
            if _is_second_fault(finding, self._by_name[row.name]):
                return None
            if self._follows_from_member(finding, row, is_only_row=len(rows) == 1):
                return self._by_name[row.name]
        if self._main is None or not has_trait(finding, _EFFECT) or any(map(self._incident.serves, rows)):
            return None
        # Only the finding about the quorum can offer to recover it.
        needs_recovery = finding.severity is Severity.CRITICAL and rule_for(self._main).needs_quorum
        return None if needs_recovery else self._main

    def _follows_from_member(self, finding: Finding, row: EndpointRow, *, is_only_row: bool) -> bool:
        root = self._by_name[row.name]
        serves = self._incident.serves(row)
        if finding.code is Code.API_SERVER_DISCONNECTED and not finding.follows:
            return root.check == "network" or not serves
        if has_trait(finding, _EFFECT):
            return True
        has_own_repair = has_trait(finding, Trait.OWN_REPAIR)
        is_alternative = bool(finding.row) and fits(self._incident, row, finding)
        if row.name not in self._known:
            gives_way = has_trait(finding, Trait.GUESS) or (has_own_repair and is_alternative)
        elif finding.check == root.check and is_only_row and not has_own_repair:
            return True
        else:
            gives_way = has_trait(finding, Trait.WEAK)
        return gives_way and not serves and (bool(finding.row) or not is_running(row))

    def completed(self, finding: Finding) -> Finding:
        """Add the start after a repair, and the changes on the nodes, to the finding of another check."""
        rows = [row for row in self._failing if self._known.get(row.name) == finding]
        if finding.repair and (stopped := [row for row in rows if not is_running(row)]):
            finding = replace(finding, manual=(finding.repair, *_restart(self._incident, stopped)))
        if rows and finding.code is Code.START_FAILED:
            finding = replace(finding, severity=Severity.CRITICAL)
        if finding.is_problem and finding.check == "members" and not finding.follows:
            rows = [row for row in self._failing if row.key == finding.row]
        finding = replace(finding, changes=_changes(self._incident, rows))
        return _with_errors(self._incident, finding, rows)


def _is_refuted(incident: Incident, finding: Finding, root: Finding) -> bool:
    """Return whether a check has taken a wrong setting for a loss of data, or for a move of the host."""
    if finding.code is Code.ADDRESS_CHANGED:
        return root.check == "settings" and not any(map(incident.has_moved, _rows(incident, finding)))
    return finding.code is Code.MEMBER_DATA_LOST and root.code is Code.DATA_DIR_CHANGED


def _is_second_fault(finding: Finding, root: Finding) -> bool:
    """Return whether a setting would still keep a member from starting after another one is corrected."""
    is_read = finding.code is Code.SETTING_BLOCKS_START and finding.is_observed
    return is_read and (
        root.code in (Code.SETTING_BREAKS_MEMBER, Code.POD_CONTAINER_FAILS)
        or (root.is_observed and root.code is finding.code)
    )


def _main_cause(incident: Incident, causes: Sequence[Finding]) -> Finding | None:
    """Choose among the causes, one for each failing member. A repair is preferred to a recovery."""
    repairable = [cause for cause in causes if not rule_for(cause).needs_quorum]
    voters = len(incident.state.voters if incident.state.members_known else incident.rows)
    is_enough = voters - len(causes) + len(repairable) >= quorum_of(voters)
    is_outage = not quorum_status(incident.state).has_quorum
    return next(iter(ranked(repairable if repairable and is_enough and is_outage else causes)), None)


def _rows(incident: Incident, finding: Finding) -> list[EndpointRow]:
    rows = [row for row in incident.rows if finding.row in (row.key, row.name)]
    return rows or [row for row in incident.rows if row.name in finding.members]


def _changes(incident: Incident, rows: Iterable[EndpointRow]) -> tuple[str, ...]:
    return tuple(sanitize(line, 500) for row in rows for line in _changes_on(incident, row))


def _changes_on(incident: Incident, row: EndpointRow) -> Iterator[str]:
    """Yield a line with the proven changes since the last good start. All times are from the node's clock."""
    good = incident.good_start(row)
    if good is None or not good.ready_at:
        return
    by_time: dict[str, list[str]] = {}
    for subject, time in sorted(incident.change_times(row).items(), key=lambda item: item[1]):
        if time > good.ready_at:
            by_time.setdefault(_clock(time, incident), []).append(subject)
    if by_time:
        listed = "; ".join(f"{', '.join(subjects)} at {time}" for time, subjects in by_time.items())
        yield f"{row.name}: {listed} (last good start: {_clock(good.ready_at, incident)})"


def _clock(time: float, incident: Incident) -> str:
    (day, second), now = divmod(int(time), int(DAY)), incident.state.wall_time
    clock = f"{second // 3600:02}:{second // 60 % 60:02}:{second % 60:02} UTC"
    return clock if day >= now // DAY else f"{clock}, {duration(now - time)} ago"


def _finding(incident: Incident, group: Sequence[Cause]) -> Finding:
    first = group[0]
    rows = [row for cause in group for row in cause.rows]
    steps = [*dict.fromkeys(step for cause in group for step in cause.steps)]
    restarted = [row for cause in group if cause.needs_restart for row in cause.rows]
    steps += _restart(incident, restarted, is_edited=first.edits_settings)
    others = names(row for cause in group if cause.message != first.message for row in cause.rows)
    severity = Severity.WARNING if all(cause.is_warning for cause in group) else Severity.CRITICAL
    details = (*first.facts, *first.details, *(other.message for other in group[1:]))
    finding = problem(
        Severity.ADVICE if first.is_advice else severity,
        first.code,
        sanitize(first.message, 2 * MAX_ERROR_LENGTH) + (others and f"; likewise {others}"),
        *first.remedies,
        row=rows[0].key if len(rows) == 1 else "",
        about=rows,
        cause=sanitize(first.reason) if first.code in REASON_IS_CAUSE else "",
        note="" if first.code in REASON_IS_CAUSE else sanitize(first.reason),
        manual=_merged(steps),
        details=(sanitize(line, 700) for line in details),
    )
    verify = next((cause.verify for cause in group if cause.verify), "")
    proof = "" if verify else sanitize(first.proof, 400)
    finding = replace(with_step(finding), proof=proof, verify=verify, shown_details=len(first.facts))
    return _with_errors(incident, replace(finding, changes=_changes(incident, rows)), rows)


def _with_errors(incident: Incident, finding: Finding, rows: Iterable[EndpointRow]) -> Finding:
    """Quote each distinct error with which the members have exited, unless the message has it whole."""
    members: dict[str, list[EndpointRow]] = {}
    for row in filter(incident.exit_error, rows):
        members.setdefault(common_form(incident.exit_error(row).replace(row.name, "")), []).append(row)

    lines = []
    for first, *others in members.values():
        error = sanitize(incident.exit_error(first))
        if error not in finding.message:  # text of etcd
            likewise = f"; likewise {names(others)}" if others else ""
            lines.append(f"{names([first])}: {error}{likewise}")
    return replace(finding, errors=tuple(lines))


def _merged(steps: Iterable[Step]) -> Iterator[Step]:
    """Join the steps that differ only in their node."""
    nodes: dict[Instruction, list[str]] = {}
    for step in (Instruction(item) if isinstance(item, str) else item for item in steps):
        nodes.setdefault(step._replace(nodes=()), []).extend(step.nodes)
    return (step._replace(nodes=tuple(step_nodes)) for step, step_nodes in nodes.items())


def _restart(incident: Incident, rows: Sequence[EndpointRow], *, is_edited: bool = False) -> list[Step]:
    """Return the step that brings the members back. A restart needs a quorum, and a start does not."""
    nodes = [row.node for row in rows if row.node]
    if not nodes:
        return []
    if (steps := replace_pods(incident, rows)) is not None:
        return steps
    commands = [
        Command.action("start" if node.run_state.has_ended else "restart", node.name) for node in nodes
    ]
    are_names_safe = all(re.fullmatch(r"\w[\w.:@-]*", node.name, re.ASCII) for node in nodes)
    is_new_cluster = len(rows) > 1 and all(map(incident.started_empty, rows))
    quorum = quorum_status(incident.state)
    # Members that etcdtui cannot reach may still serve other clients.
    may_serve = not quorum.has_quorum and all(
        is_running(row) and row.state is not State.NO_LEADER and _has_joined(incident, row) for row in rows
    )
    manually = f"then restart etcd on {names(rows)}"
    if len(rows) > 1:
        manually += ", one at a time"
    if not are_names_safe or (may_serve and not is_new_cluster):
        return [f"then restart etcd on {names(rows)}, one at a time"]
    if is_new_cluster or not quorum.has_quorum:
        # The cluster is out of service, so the precondition of the quorum cannot pass.
        stop_all = Command("stop-all", (WAIVE_OUTAGE,), options=())
        commands = [] if all(node.run_state.has_ended for node in nodes) else [stop_all]
        # The new cluster has the IDs of the old one, whose data may look older by now.
        is_replaced = is_new_cluster and len(rows) == len(incident.rows)
        commands.append(Command("start-all", (WAIVE_OLDER_DATA,) if is_replaced else (), options=()))
        manually = "then stop etcd on all members, and start them together"
    elif len(incident.members) == 1:
        commands = [replace(command, flags=(WAIVE_OUTAGE,)) for command in commands]

    if is_edited and any(incident.node(row).repeats_command for row in rows):
        return [f"{manually} (etcdtui would repeat the old command)"]
    return [run("then run", *commands, otherwise=manually)]


def _has_joined(incident: Incident, row: EndpointRow) -> bool:
    """True if that is unknown."""
    return all(start.ready_at is not None for start in incident.node(row).starts[-1:])


def without_conflicts(findings: Sequence[Finding]) -> tuple[Finding, ...]:
    """Choose among the planned fixes of all findings, so that the first finding has a fix that works now.

    A fix that contradicts a more urgent one is withdrawn, such as a start beside a recovery.
    """
    if any(finding.code is Code.QUORUM_LOST and finding.remedy for finding in findings):
        # Nearly all actions are refused without a quorum.
        findings = [
            replace(finding, waits_for="quorum") if finding.refused else finding for finding in findings
        ]
    first = next(
        (finding for finding in ranked(findings) if finding.remedy in _REBUILDS | _KEEPS_CLUSTER), None
    )
    if first is None:
        return tuple(findings)
    conflicting = _REBUILDS | _KEEPS_CLUSTER if first.remedy in _REBUILDS else _REBUILDS

    def settle(finding: Finding) -> Finding:
        # The reason for refusing a single start stays useful beside a recovery.
        refused = _KEEPS_CLUSTER.intersection(finding.refused) - {"start-node"}
        is_refused = first.remedy in _REBUILDS and refused
        if not is_refused and (finding.remedy not in conflicting or finding.remedies == first.remedies):
            return finding
        step = f"use the fix `{first.remedy.removesuffix('-node')}` first"
        return replace(finding.offering(), manual=(step,), waits_for=first.check)

    return tuple(map(settle, findings))
