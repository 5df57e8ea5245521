"""The verdict's next step for missing members. The way that loses nothing always comes first."""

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
    Absence.UNREAD: "start or repair {}",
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
    if not missing:
        return NextStep()

    voters = presumed_voters(state)
    tolerated = len(voters) - quorum_of(len(voters))
    away = [entry for entry in missing if entry.absence not in _PRESENT]
    needed = len(away) - tolerated
    if needed <= 0:
        # Enough voters run, so they must be cut off from each other.
        return NextStep(lossless=("repair the network and the firewalls between the peer URLs",))

    gone = _rows(away, Absence.NO_DATA, Absence.NEVER_STARTED)
    doubtful = _rows(away, Absence.UNREACHABLE, Absence.UNREAD)
    some_voter_runs = len(away) < len(voters)
    if some_voter_runs and len(gone) + len(doubtful) <= tolerated:
        # The quorum depends on these members, and their start may fail.
        doubtful += _rows(away, Absence.STOPPED, Absence.SILENT)

    possibly_lost = gone + doubtful
    survivors = [row for row in voters if row not in possibly_lost]

    remedies = _starts(away, needed)
    is_loss_certain = len(gone) > tolerated and not doubtful
    if not remedies and is_loss_certain and survivors and state.nodes:
        # The precondition of this action assumes that every stopped node can be started.
        has_empty_node = bool(_rows(away, Absence.NO_DATA))
        remedies = (Remedy("recover-quorum", override=has_empty_node),)

    last_resort: Step = ""
    if len(possibly_lost) > tolerated:
        last_resort = _rebuild(state, possibly_lost, survivors)

    return NextStep(remedies, tuple(_lossless(away, needed)), last_resort, needed)


def _starts(away: Sequence[Missing], needed: int) -> tuple[Remedy, ...]:
    """Return the actions that start stopped voters, if those are enough for a quorum."""
    stopped = _rows(away, Absence.STOPPED)
    if len(stopped) < needed:
        return ()

    start_first = Remedy("start-node", stopped[0].key)
    all_can_start = not _rows(away, Absence.NO_DATA, Absence.BLOCKED)
    if len(stopped) > 1 and all_can_start:
        return (Remedy("start-all"), start_first)
    return (start_first,)


def to_end_operation(record: OperationRecord) -> NextStep:
    """Only the account that has the plan can resume or undo it."""
    if not record.is_own:
        take_over = Command.action("take-over")
        end = Instruction("unless the operation is still running, end it with", (take_over,))
        return NextStep(lossless=(end,))

    finish = Instruction("finish the operation with", (Command("resume", (record.plan,)),))
    if record.is_undo:
        return NextStep(lossless=(finish,))

    revert = Instruction("or revert it with", (Command("undo", (record.plan,)),))
    return NextStep(lossless=(finish, revert))


def to_regain_member(missing: Missing) -> NextStep:
    """Return the ways to get one member back while the others have a quorum."""
    row, absence = missing
    if absence is Absence.STOPPED:
        return NextStep(remedies=(Remedy("start-node", row.key),))
    if absence not in (Absence.UNREACHABLE, Absence.NO_DATA):
        return NextStep()

    lossless = tuple(_lossless([missing], needed=1))
    if row.member is None:
        return NextStep(lossless=lossless)

    # A pod can move to another machine. A host that is gone cannot run the new member.
    can_run_new_member = absence is Absence.NO_DATA or _pod_machine(row)
    action = "replace-member" if can_run_new_member else "remove-member"
    target = row.name if is_plain_word(row.name) else row.key
    last_resort = Instruction("if it is gone for good, run", (Command.action(action, target),))
    return NextStep(lossless=lossless, last_resort=last_resort)


def to_use_nodes(state: ClusterState, row: EndpointRow) -> NextStep:
    """Return the step for a node without a member. A recovery leaves one member beside stopped nodes."""
    replace_member = Remedy("replace-member", row.key)
    stopped = [node for node in state.nodes if node.run_state.has_ended]
    only_one_runs = len(stopped) == len(state.nodes) - 1

    if len(state.members) == 1 and stopped and only_one_runs:
        voters = len(state.nodes)
        if voters > 2 and voters % 2 == 0 and not _pod_machine(row):
            # The last voter would add no failure tolerance, so its node is probably a spare.
            voters -= 1
        scale = Remedy("scale", options=(("voters", str(voters)),))
        return NextStep(remedies=(scale, replace_member))
    return NextStep(remedies=(replace_member,))


def to_use_unreachable_node(row: EndpointRow) -> Manual:
    """Return the steps for a node without a member whose machine does not respond."""
    target = row.name if is_plain_word(row.name) else row.key
    command = Command.action("replace-member", target)
    rejoin = Instruction("to use it again, once it responds, run", (command,))
    if _pod_machine(row):
        return (rejoin,)
    return rejoin, "if it is gone for good, take it out of the profile"


def _pod_machine(row: EndpointRow) -> str:
    """Return the Kubernetes node of a pod; empty for any other kind of node."""
    if row.node is None or not row.node.describe_command:
        return ""
    return row.node.machine


def _lossless(away: Sequence[Missing], needed: int) -> Iterator[str]:
    """Yield the easiest repairs that bring enough members back."""
    repairs = []
    machines: list[str] = []
    is_data_unknown = False
    for absence, template in _REPAIRS.items():
        rows = _rows(away, absence)
        if not rows or needed <= 0:
            continue

        subjects = _names(rows)
        if absence is Absence.UNREACHABLE:
            # A pod comes back with its machine.
            machines = sorted({_pod_machine(row) for row in rows} - {""})
            subjects = machines or subjects

        repairs.append(template.format(_some_of(subjects, needed)))
        needed -= len(rows)
        is_data_unknown |= absence in (Absence.SILENT, Absence.UNREAD)

    # Only the review of a start compares a remembered command with its host.
    is_sure = all(row.node is None or row.node.remembered_at is None for row in _rows(away, Absence.STOPPED))
    yield " and ".join(repairs) + (", and nothing is lost" if is_sure else "")
    if is_data_unknown:
        # Without its data, etcd panics or forms a new cluster.
        yield "do not start a member that has lost its data"

    if machines and all(is_plain_word(machine) for machine in machines):
        kubectl = next(row.node.kubectl for row in _rows(away, Absence.UNREACHABLE) if row.node)
        yield (
            "if a node is off and its volume can be attached elsewhere, move the pod with its data: "
            f"`{kubectl.line('taint', 'node', *machines, _OUT_OF_SERVICE)}`"
        )


def _names(rows: Sequence[EndpointRow]) -> list[str]:
    return [sanitize(row.name, 60) for row in rows]


def _some_of(names: Sequence[str], count: int) -> str:
    if count >= len(names):
        return name_list(names)
    if count == 1:
        return " or ".join(sanitize(name) for name in names)
    return f"{count} of {name_list(names)}"


def _rebuild(state: ClusterState, lost: Sequence[EndpointRow], survivors: Sequence[EndpointRow]) -> Step:
    verb = "is" if len(lost) == 1 else "are"
    condition = f"if {name_list(_names(lost))} {verb} gone for good,"

    if not survivors:
        return f"{condition} restore a snapshot, which loses all later writes"

    can_control_survivor = any(row.node for row in survivors)
    if not can_control_survivor:
        return (
            f"{condition} stop all members, back up the data directory of the member with the highest raft "
            "index, and start it once with --force-new-cluster"
        )

    return Instruction(f"{condition} run", (recovery_command(state),))


def recovery_command(state: ClusterState) -> Command:
    """Return `recover-quorum` with the flags that confirm the loss of the members that are out of reach."""
    command = Command.action("recover-quorum")

    lost_pods = [node.name for node in state.nodes if node.unreachable and node.describe_command]
    if lost_pods:
        command = command.with_option("lost", ",".join(lost_pods))

    return replace(command, flags=(*command.flags, WAIVE_ABSENT_MEMBERS))
