"""Fixtures for the hosts lab. It starts once per session, and stops at the end unless it was already up."""

from collections.abc import Iterator

import pytest

from tests.labs.hosts.base import can_run, is_isolated
from tests.labs.hosts.by_hand import ByHand
from tests.labs.hosts.clusters import MIXED, LabCluster
from tests.labs.hosts.lab import Lab, ready
from tests.support.tools import missing

DISCOVERING = {
    "test_access",
    "test_any_host",
    "test_attacks",
    "test_backups",
    "test_examples",
    "test_first_look",
    "test_large_store",
    "test_other_etcd",
    "test_outages",
    "test_purge",
    "test_salvage",
    "test_single_seed",
    "test_slow_discovery",
    "test_v2_keys",
}
"""The files in which etcdtui discovers hosts from the member list, or uses object storage."""


def pytest_runtest_setup(item: pytest.Item) -> None:
    """If discovery regresses, it dials private addresses directly. Those must not leave this machine."""
    if item.get_closest_marker("discovery") and not is_isolated():
        missing("a network namespace without a default route", "run make test-discovery")


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Group the tests that share a cluster, so that the cluster is created only once."""
    places = [at for at, item in enumerate(items) if "/labs/hosts/" in str(item.path)]
    ours = sorted((items[at] for at in places), key=_shares)
    for at, item in zip(places, ours, strict=True):
        item.add_marker(pytest.mark.hosts)
        if item.path.stem in DISCOVERING:
            item.add_marker(pytest.mark.discovery)
        items[at] = item


def _shares(item: pytest.Item) -> int:
    names = getattr(item, "fixturenames", ())
    return next((n for n, name in enumerate(("cluster", "mixed")) if name in names), 2)


@pytest.fixture(scope="session")
def lab() -> Iterator[Lab]:
    """Yield the lab, with a jump host and three nodes, for exclusive use by this test run."""
    if reason := can_run():
        missing("the lab of hosts", reason)
    with ready() as machines:
        yield machines


class Standing:
    """The lab's current cluster, which is recreated only if a test needs a different one."""

    def __init__(self, lab: Lab) -> None:
        self._lab = lab
        self._cluster: LabCluster | None = None

    def of(self, kinds: tuple[str, ...]) -> LabCluster:
        """Return a healthy cluster whose nodes run etcd in these ways."""
        stands = self._cluster
        if stands is None or tuple(stands.kinds.values()) != kinds or not stands.is_well():
            self._cluster = None
            made = LabCluster(self._lab, kinds)
            made.up()
            self._cluster = made
            return made
        return stands

    def gone(self) -> None:
        """Forget the cluster, because a test is creating its own."""
        self._cluster = None


@pytest.fixture(scope="session")
def standing(lab: Lab) -> Standing:
    return Standing(lab)


@pytest.fixture
def cluster(standing: Standing) -> LabCluster:
    """Return a healthy cluster that uses Debian's etcd.service. The test must leave it healthy."""
    return standing.of(("systemd",) * 3)


@pytest.fixture
def mixed(standing: Standing) -> LabCluster:
    """Return a healthy cluster of a unit, a static pod and a process. The test must leave it healthy."""
    return standing.of(MIXED)


@pytest.fixture
def hosts(lab: Lab, standing: Standing) -> Lab:
    """Return the lab for a test that creates its own cluster."""
    standing.gone()
    return lab


@pytest.fixture
def by_hand(hosts: Lab) -> Iterator[ByHand]:
    """Yield the walkthrough's cluster, which is not started yet."""
    cluster = ByHand(hosts)
    cluster.clear()
    yield cluster
    cluster.clear()
