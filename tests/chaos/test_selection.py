"""A seeded subset of the trials that ``make chaos`` runs."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest

from tests.chaos.operations import OPERATIONS
from tests.chaos.trial import Fault, Point, attempt
from tests.support.timeouts import scaled_timeout
from tests.support.tools import CURRENT
from tests.support.writer import ELECTIONS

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
    # An election can take longer on a busy machine.
    assert outcome.without_quorum < scaled_timeout(ELECTIONS)
