"""A seeded subset of the trials that ``make chaos`` runs."""

from pathlib import Path
from random import Random

import pytest

from tests.chaos.operations import OPERATIONS, Operation
from tests.chaos.trial import Fault, Point, attempt
from tests.support.tools import CURRENT

LONG = pytest.mark.long
SELECTED = (
    ("restart the leader", 3, CURRENT, Point(Fault.CONSOLE, 1, "begin", 0.05)),
    pytest.param("restart a follower", 3, "3.4", Point(Fault.NODE_KILLED, 2, "begin", 0.1), marks=LONG),
    pytest.param("rolling restart", 3, CURRENT, Point(Fault.CONSOLE, 5, "end"), marks=LONG),
)
BY_NAME = {operation.name: operation for operation in OPERATIONS}


@pytest.mark.timeout(150)
@pytest.mark.parametrize(("name", "size", "version", "point"), SELECTED, ids=lambda value: str(value))
@pytest.mark.slow
def test_no_writes_are_lost_after_a_fault(
    name: str, size: int, version: str, point: Point, tmp_path: Path
) -> None:
    outcome = attempt(tmp_path, BY_NAME[name], size, version, point, Random(1))
    assert outcome.hit, "the plan ended before the fault came"
    assert (outcome.problem, outcome.lost, outcome.stray) == ("", 0, 0), outcome
    assert outcome.quorum_losses == []


@pytest.mark.timeout(150)
@pytest.mark.slow
def test_step_that_takes_the_quorum_away_fails_the_trial(tmp_path: Path) -> None:
    argv = ["stop", "n2", "--override", "demo"]
    reckless = Operation("stop a second voter", lambda _: argv, lambda s: s.kill_for_good("n3"), stops=True)
    outcome = attempt(tmp_path, reckless, 3, CURRENT, Point(), Random(1))
    assert (outcome.problem, outcome.quorum_losses) == ("", ["n2, n3 down, of 3 voters"])
    assert not outcome.ok
