"""The clusters of `make installations` cover all pairs of their values."""

from itertools import combinations, product

from tests.labs.hosts.installations.matrix import PAIRWISE, VALUES


def test_every_pair_of_values_is_installed() -> None:
    for first, second in combinations(VALUES, 2):
        installed = {(getattr(item, first), getattr(item, second)) for item in PAIRWISE}
        assert installed == set(product(VALUES[first], VALUES[second])), (first, second)
