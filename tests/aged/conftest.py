"""The aged clusters that these tests share."""

import functools

import pytest

from tests.cli.command import Cli
from tests.support.aged import make_aged
from tests.support.tools import CURRENT, OLD

STORES = [
    # Together, the first three have every start of the WAL, a deposed leader and v2 keys.
    # Each worker ages its own stores, so the tests of one store run on one worker.
    *(
        pytest.param(store, marks=[pytest.mark.slow, pytest.mark.xdist_group(f"seed{store[0]}")])
        for store in ((3, OLD, 3), (16, "3.5", 1), (20, CURRENT, 3))
    ),
    pytest.param((23, "3.5", 3), marks=pytest.mark.long),
    pytest.param((18, "3.6", 1), marks=pytest.mark.long),
    pytest.param((13, "3.7", 3), marks=pytest.mark.long),
]
"""The seed, the etcd version and the number of members."""


def _name(store):
    return "seed{}-{}-of{}".format(*store)


@pytest.fixture(scope="session")
def stores(tmp_path_factory):
    @functools.cache
    def store(seed, version, members):
        return make_aged(tmp_path_factory.mktemp("aged"), seed, version, members, may_require_login=False)

    return store


@pytest.fixture(params=STORES, ids=_name)
def aged(request, stores):
    return stores(*request.param)


@pytest.fixture(params=[store for store in STORES if store.values[0][2] == 3], ids=_name)
def aged_trio(request, stores):
    return stores(*request.param)


@pytest.fixture
def cli(tmp_path):
    return Cli(tmp_path / "home", apart=False)
