"""Derives the events of a sequence from its seed."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from random import Random

from etcdtui.ops.arguments.nodes import StopAll, StopNode
from etcdtui.ops.arguments.recovery import ArchiveData
from tests.chaos.sequences.console import MOMENTS, Kill

RESTORE = "restore a snapshot"
RECOVERIES = ("recover from a lost quorum", "recover all from a lost quorum")
REPLACE = "replace a dead member"
MAIN = (RESTORE, *RECOVERIES, REPLACE)
OTHERS = (
    "restart the leader", "rolling restart", "upgrade 3.4 to 3.5", "add a member", "shrink by two",
    "remove a follower", "change settings", "salvage damaged members",
)  # fmt: skip


class Change(StrEnum):
    NOTHING = "nothing happens"
    REBOOT_ONE = "one host reboots"
    REBOOT_ALL = "all hosts reboot"
    MAJORITY = "the majority returns"
    MAJORITY_BRIEFLY = "the majority returns, and fails again"
    STOP = "someone stops a member"
    REMOVE = "someone removes the member that is joining"


class Way(StrEnum):
    RESUME = "resume"
    UNDO = "undo"
    AGAIN = "the same command"
    START_ALL = "start-all"
    ADVICE = "the printed advice"
    COLLEAGUE = "the printed advice, from another account"
    TAKE_OVER = "take-over"


_WAYS = (Way.RESUME, Way.UNDO, Way.AGAIN, Way.START_ALL, Way.ADVICE, Way.COLLEAGUE, Way.RESUME, Way.UNDO)


class Repair(StrEnum):
    """The work of a colleague who does not use etcdtui."""

    RESTORE = "restores a snapshot with etcd's own tool"
    FORCE_NEW = "recovers with force-new-cluster, and adds the other members"
    PUT_BACK = "puts the configuration back, and starts etcd"
    SCALE = "scales the StatefulSet back"
    RECREATE = "deletes the StatefulSet, and applies it again"


@dataclass(frozen=True)
class Round:
    change: Change
    way: Way
    clients_write: bool = True
    kill: Kill | None = None
    repair: Repair | None = None
    """Comes before `change`."""
    stops_again: bool = False
    """Whether all members stop after the repair, the writes and `change`."""


@dataclass(frozen=True)
class Script:
    seed: int
    operation: str
    version: str
    kill: Kill | None
    rounds: tuple[Round, ...]


def script_of(seed: int, operations: Sequence[str], versions: Sequence[str], step: int = 0) -> Script:
    """Return the sequence of a seed. With `step`, the first command is interrupted at that step."""
    random = Random(f"{seed} {step}")

    def kill(index: int) -> Kill:
        return Kill(index, random.choice(MOMENTS), random.uniform(0, 0.1))

    def one_round(is_last: bool) -> Round:
        way = random.choice(_WAYS)
        again = None if is_last or random.random() < 0.3 else kill(random.randrange(1000))
        return Round(random.choice((*Change, Change.MAJORITY)), way, random.random() < 0.7, again)

    (operation,) = random.choices(operations, [8 if name in MAIN else 1 for name in operations])
    version = random.choice(versions)
    first = kill(step - 1 if step else random.randrange(1000))
    count = random.choice((1, 2, 2, 3))
    return Script(seed, operation, version, first, tuple(one_round(n == count - 1) for n in range(count)))


def with_colleague(script: Script, *, has_kubectl: bool, aims_kill: bool = True) -> Script:
    """Let a colleague repair the cluster after the first interruption, which `aims_kill` may move."""
    random = Random(f"{script.seed} colleague")
    repairs = [Repair.RESTORE, Repair.RESTORE, Repair.FORCE_NEW, Repair.PUT_BACK, Repair.PUT_BACK]
    if has_kubectl:
        repairs += [Repair.SCALE, Repair.RECREATE]

    repair = random.choice(repairs)

    # A rebuild is most at risk from a plan that has yet to archive the data, and a start from one that has.
    if repair in (Repair.RESTORE, Repair.FORCE_NEW):
        verb = StopAll.verb if has_kubectl else StopNode.verb
        stops_again = random.random() < 0.7
        likely_way = Way.RESUME
    else:
        verb = ArchiveData.verb
        stops_again = random.random() < 0.3
        likely_way = Way.TAKE_OVER

    kill = script.kill
    if aims_kill and random.random() < 0.6:
        kill = Kill(-1, verb=verb)

    ways = (Way.RESUME, Way.UNDO, Way.TAKE_OVER, Way.ADVICE, Way.COLLEAGUE, likely_way, likely_way)
    first = replace(
        script.rounds[0],
        repair=repair,
        change=random.choice((Change.NOTHING, Change.NOTHING, Change.NOTHING, Change.STOP)),
        stops_again=stops_again,
        way=random.choice(ways),
    )
    return replace(script, kill=kill, rounds=(first, *script.rounds[1:2]))
