"""The verdict's next step for missing members. The way that loses nothing always comes first."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.health import Instruction, Manual, Remedy, Step
from etcdtui.model.state.availability import Absence, presumed_voters
from etcdtui.model.state.quorum import quorum_of
from etcdtui.model.state.unfinished import OperationRecord
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.waivers import WAIVE_ABSENT_MEMBERS
from etcdtui.suggestions import Command, is_plain_word

_PRESENT = (Absence.LEADERLESS, Absence.WAITING)
_REPAIRS = {
    Absence.STOPPED: "start {}",
    Absence.FROZEN: "resume {} with SIGCONT",
    Absence.BLOCKED: "repair and start {}",
    Absence.SILENT: "start or repair {}",
    Absence.UNREACHABLE: "bring {} back",
    Absence.UNREAD: "check etcd on {}",
    Absence.NEVER_STARTED: "start etcd for {}",
    Absence.NO_DATA: "put the data of {} back",
}
"""The repairs that bring a member back with all its data, the easiest first."""
_OUT_OF_SERVICE = "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"


class Missing(NamedTuple):
    row: EndpointRow
    absence: Absence


class NextStep(NamedTuple):
    remedies: tuple[Remedy, ...] = ()
    """The actions to offer, the best first. One that loses data is here only if nothing else is left."""
    lossless: Manual = ()
    last_resort: Step = ""
    """The way that gives up data, with its condition."""
    needed: int = 0
    """The number of voters that must return for a quorum."""

    @property
    def manual(self) -> Manual:
        return (*self.lossless, self.last_resort) if self.last_resort else self.lossless


def _rows(missing: Sequence[Missing], *absences: Absence) -> list[EndpointRow]:
    return [row for row, absence in missing if absence in absences]


def to_regain_quorum(state: ClusterState, missing: Sequence[Missing]) -> NextStep:
    """Return the ways out of an outage. `missing` has only voters."""
    voters = presumed_voters(state)
    tolerated = len(voters) - quorum_of(len(voters))
    away = [entry for entry in missing if entry.absence not in _PRESENT]
    needed = max(0, len(away) - tolerated)
    if not needed:
        step = "check the network and the firewalls between the peer URLs"
        return NextStep(lossless=(step,) if missing else ())
    gone = _rows(away, Absence.NO_DATA, Absence.NEVER_STARTED)
    doubtful = _rows(away, Absence.UNREACHABLE, Absence.UNREAD)
    if len(away) < len(voters) and len(gone) + len(doubtful) <= tolerated:
        doubtful += _rows(away, Absence.STOPPED, Absence.SILENT)
    survivors = [row for row in voters if row not in (*gone, *doubtful)]
    remedies: tuple[Remedy, ...] = ()
    if len(stopped := _rows(away, Absence.STOPPED)) >= needed:
        all_can_start = not _rows(away, Absence.NO_DATA, Absence.BLOCKED)
        start_all = [Remedy("start-all")] if len(stopped) > 1 and all_can_start else []
        remedies = (*start_all, Remedy("start-node", stopped[0].key))
    elif len(gone) > tolerated and state.nodes and survivors and not doubtful:
        # The guard of this action assumes that every stopped node can be started.
        remedies = (Remedy("recover-quorum", override=bool(_rows(away, Absence.NO_DATA))),)
    may_be_final = len(gone) + len(doubtful) > tolerated
    return NextStep(
        remedies,
        tuple(_lossless(away, needed)),
        _rebuild(state, [*gone, *doubtful], survivors) if may_be_final else "",
        needed,
    )


def to_end_operation(record: OperationRecord) -> NextStep:
    """Only the account that has the plan can resume or undo it."""
    if not record.is_own:
        return NextStep(
            lossless=(
                Instruction(
                    "unless the operation is still running, end it with", (Command.action("take-over"),)
                ),
            )
        )
    finish = Instruction("finish the operation with", (Command("resume", (record.plan,)),))
    revert = Instruction("or revert it with", (Command("undo", (record.plan,)),))
    return NextStep(lossless=(finish,) if record.is_undo else (finish, revert))


def to_regain_member(missing: Missing) -> NextStep:
    """Return the ways to get one member back while the others have a quorum."""
    row, absence = missing
    if absence is Absence.STOPPED:
        return NextStep((Remedy("start-node", row.key),))
    if absence not in (Absence.UNREACHABLE, Absence.NO_DATA):
        return NextStep()
    # A pod can move to another machine. A host that is gone cannot run the new member.
    action = "replace-member" if absence is Absence.NO_DATA or _pod_machine(row) else "remove-member"
    command = Command.action(action, row.name if is_plain_word(row.name) else row.key)
    last_resort = Instruction("if it is gone for good, run", (command,))
    return NextStep((), tuple(_lossless([missing], 1)), last_resort if row.member else "")


def to_use_nodes(state: ClusterState, row: EndpointRow) -> NextStep:
    """Return the step for a node without a member. A recovery leaves one member beside stopped nodes."""
    idle = sum(node.run_state.has_ended for node in state.nodes)
    replace_member = Remedy("replace-member", row.key)
    if len(state.members) == 1 and 0 < idle == len(state.nodes) - 1:
        return NextStep((Remedy("scale", options=(("voters", str(len(state.nodes))),)), replace_member))
    return NextStep((replace_member,))


def _pod_machine(row: EndpointRow) -> str:
    return row.node.machine if row.node is not None and row.node.describe_command else ""


def _lossless(away: Sequence[Missing], needed: int) -> Iterator[str]:
    """Yield the easiest repairs that bring enough members back."""
    repairs = []
    machines: list[str] = []
    for absence, text in _REPAIRS.items():
        rows = _rows(away, absence)
        if not rows or needed <= 0:
            continue
        if absence is Absence.UNREACHABLE:
            machines = sorted(set(filter(None, map(_pod_machine, rows))))
        is_about_machines = absence is Absence.UNREACHABLE and machines
        repairs.append(text.format(_some_of(machines if is_about_machines else _names(rows), needed)))
        needed -= len(rows)
    yield f"{' and '.join(repairs)}, and nothing is lost"
    if machines and all(map(is_plain_word, machines)):
        yield (
            "if a node is off and its volume can be attached elsewhere, move the pod with its data: "
            f"`kubectl taint node {' '.join(machines)} {_OUT_OF_SERVICE}`"
        )


def _names(rows: Sequence[EndpointRow]) -> list[str]:
    return [sanitize(row.name, 60) for row in rows]


def _some_of(names: Sequence[str], count: int) -> str:
    if count >= len(names):
        return name_list(names)
    return " or ".join(map(sanitize, names)) if count == 1 else f"{count} of {name_list(names)}"


def _rebuild(state: ClusterState, lost: Sequence[EndpointRow], survivors: Sequence[EndpointRow]) -> Step:
    condition = f"if {name_list(_names(lost))} {'is' if len(lost) == 1 else 'are'} gone for good,"
    if not survivors:
        return f"{condition} restore a snapshot, which loses all later writes"
    if not any(row.node for row in survivors):
        return (
            f"{condition} stop all members, back up the data directory of the member with the highest raft "
            "index, and start it once with --force-new-cluster"
        )
    return Instruction(f"{condition} run", (recovery_command(state),))


def recovery_command(state: ClusterState) -> Command:
    """Return `recover-quorum` with the flags that confirm the loss of the members that are out of reach."""
    command = Command.action("recover-quorum")
    if pods := [node.name for node in state.nodes if node.unreachable and node.describe_command]:
        command = command.with_option("lost", ",".join(pods))
    return replace(command, flags=(*command.flags, WAIVE_ABSENT_MEMBERS))
