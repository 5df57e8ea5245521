"""Data directories that all salvage tests share. A test damages only a copy."""

import functools

import pytest

from tests.cli.command import Cli
from tests.salvage.samples import make_sample
from tests.support.tools import CURRENT


@pytest.fixture(scope="session")
def samples(tmp_path_factory):
    @functools.cache
    def sample(age, version=CURRENT):
        return make_sample(tmp_path_factory.mktemp(age), version, age, writes=200)

    return sample


@pytest.fixture
def cli(tmp_path):
    return Cli(tmp_path / "home", {"XDG_CACHE_HOME": str(tmp_path / "cache")}, apart=False)
