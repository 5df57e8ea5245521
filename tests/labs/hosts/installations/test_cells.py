"""Runs each cell on each installation. A cluster goes from cell to cell, and is rebuilt after a failure."""

import contextlib
from collections.abc import Callable, Iterator

import pytest

from tests.labs.hosts.installations import actions
from tests.labs.hosts.installations.cluster import without_package
from tests.labs.hosts.installations.faults import FAULTS
from tests.labs.hosts.installations.first_look import FIRST_LOOKS
from tests.labs.hosts.installations.matrix import INSTALLATIONS, Installation
from tests.labs.hosts.installations.site import TARGET, Site
from tests.labs.hosts.lab import Lab

pytestmark = [pytest.mark.discovery, pytest.mark.timeout(900)]

Cell = Callable[[Site], None]
IN_CI = {
    "c07": ("health", "replace", "rejected_value"),
    "c10": ("restore", "permissions"),
    "c12": ("killed_unseen",),
    "c14": ("start",),
    "c15": ("health",),
}
"""The other cells are `long`."""


class Sites:
    """Keeps the cluster of the last cell, unless that cell failed."""

    def __init__(self, lab: Lab, folders: pytest.TempPathFactory) -> None:
        self._lab, self._folders = lab, folders
        self._kept: Site | None = None

    @contextlib.contextmanager
    def use(self, installation: Installation) -> Iterator[Site]:
        site, self._kept = self._kept, None
        if site is None or site.installation != installation:
            site = Site(self._lab, installation, self._folders.mktemp(installation.name))
            # The faults are repaired with the command that etcdtui has seen running.
            site.shell.run("etcdtui status prod", tuple(range(7)))

        yield site
        self._kept = site


@pytest.fixture(scope="module")
def sites(lab: Lab, standing, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Sites]:
    standing.gone()
    with without_package(lab):
        yield Sites(lab, tmp_path_factory)


def _cells() -> Iterator:
    for installation in INSTALLATIONS:
        for cell in (*actions.ACTIONS, *FAULTS, *FIRST_LOOKS):
            name = f"{installation.name}-{cell.__name__}"
            marks = [] if cell.__name__ in IN_CI.get(installation.name, ()) else [pytest.mark.long]
            yield pytest.param(installation, cell, id=name, marks=marks)


@pytest.mark.parametrize(("installation", "cell"), list(_cells()))
def test_cell(sites: Sites, installation: Installation, cell: Cell) -> None:
    print(installation)
    with sites.use(installation) as site:
        if cell is not actions.start and not site.cluster.pid(TARGET):
            site.cluster.start(TARGET)
            site.assert_serves()

        cell(site)
        if cell is not actions.stop:
            site.assert_is_as_installed()
