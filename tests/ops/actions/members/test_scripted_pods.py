"""Tests that the disruption budget protects quorum from any drain while the voters change."""

import itertools

import pytest

from etcdtui.model.state.quorum import quorum_of
from etcdtui.ops.actions.members.pods import DisruptionBudget
from etcdtui.ops.actions.members.scale import plan_scale
from etcdtui.ops.arguments.members import SetMinAvailable
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.plan import Step
from tests.ops.stored_args import step_args
from tests.ops.worlds import OrchestratedProvider, shown, simple


class Told(OrchestratedProvider):
    """A provider with a given minAvailable."""

    def __init__(self, kept: int | None) -> None:
        self.kept = kept

    def min_available(self) -> int | None:
        return self.kept

    def plan_min_available(self, nodes):
        return shown(f"keep {nodes}")

    def budget_notes(self, nodes):
        return ()


def step(word: str) -> Step:
    return Step(step_args(word), word, "")


JOIN = [step("runs"), step("votes")]
LEAVE = [step("removed"), step("gone")]


def planned(provider: Told, start: int, end: int) -> list[Step]:
    keeper = DisruptionBudget(provider)
    steps: list[Step] = []
    for size in range(start, end):
        steps += keeper.around_addition(size, JOIN)
    for size in range(start, end, -1):
        steps += keeper.around_removal(size, LEAVE)
    return [*steps, *keeper.sized_for(end)]


@pytest.mark.parametrize(("start", "end"), [*itertools.permutations(range(1, 8), 2)])
def test_drain_can_never_break_quorum_during_scaling(start: int, end: int) -> None:
    kept, voters, running = quorum_of(start), start, start
    undone: list[int] = []
    for event in planned(Told(kept), start, end):
        if isinstance(event.args, SetMinAvailable):
            assert event.args.keep != kept, "a step that changes nothing"
            if event.undo is not None:
                undone.append(event.undo.args.keep)
                assert undone[-1] == kept
            kept = event.args.keep
        running += {"runs": 1, "gone": -1}.get(event.verb, 0)
        voters += {"votes": 1, "removed": -1}.get(event.verb, 0)
        # The pods that survive a drain may include members that do not vote.
        assert kept - (running - voters) >= quorum_of(voters)
        assert kept <= quorum_of(voters) + 1, "stricter than the change asks for"
    assert (kept, voters, running) == (quorum_of(end), end, end)


def test_unmanaged_or_already_correct_budget_needs_no_step() -> None:
    assert [s for s in planned(Told(None), 3, 5) if isinstance(s.args, SetMinAvailable)] == []
    assert [s.args.keep for s in planned(Told(2), 3, 5) if isinstance(s.args, SetMinAvailable)] == [3, 4, 3]
    assert [s.args.keep for s in planned(Told(3), 5, 3) if isinstance(s.args, SetMinAvailable)] == [4, 3, 2]
    assert DisruptionBudget(Told(2)).sized_for(3) == []
    assert [s.args.keep for s in DisruptionBudget(Told(1)).sized_for(3)] == [2]


class SelfRegistering(Told):
    """Pods whose scripts remove their own members, starting with the last pod."""

    def removal_order(self) -> tuple[str, ...]:
        return ("n4", "n3", "n2", "n1")

    def registers_itself(self, node: str) -> bool:
        return True

    def plan_size(self, size):
        return shown(f"{size} replicas")

    def plan_resize(self, members):
        return None

    def resize_notes(self, nodes):
        return ()


def test_each_removal_expects_the_voter_count_after_the_previous_one() -> None:
    request = Request(simple(4), SelfRegistering(None), None, {"voters": 2})
    guards = [guard for step in plan_scale(request).steps for guard in step.guards]
    assert [guard.voters for guard in guards if guard.name == "voters-as-planned"] == [4, 3]
