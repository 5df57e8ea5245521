"""A few of the pairs of ``make histories``."""

import pytest

from tests.histories.report import describe
from tests.histories.trial import run_trial
from tests.support.releases import USUAL
from tests.support.tools import CURRENT, OLD, release

PAIRS = [
    (1, OLD, "member killed"),
    (4, CURRENT, "lagging member forced"),
    (9, OLD, "restored"),
    (10, CURRENT, "restored"),
    (20, CURRENT, "bootstrapped again"),
    (26, USUAL, "restored with bump"),
]


@pytest.mark.parametrize(("seed", "version", "way"), PAIRS)
def test_etcd_and_the_comparison_agree_with_the_ledger(seed, version, way, tmp_path):
    release(version)

    result = run_trial(seed, version, tmp_path, verify_copy=True)

    assert not result.problems, describe(result)
    assert result.way == way
