"""Upgrades pod images from 3.4 to 3.7 and downgrades them to 3.5 under write load."""

from pathlib import Path

import pytest

from tests.labs.kube.support import console_on
from tests.support.kube import Place
from tests.support.releases import DEBIAN
from tests.support.upgrade_path import assert_no_writes_lost, follow_upgrade_path
from tests.support.writer import Writer

pytestmark = [
    pytest.mark.kube,
    pytest.mark.long,
    pytest.mark.timeout(1500),
    pytest.mark.usefixtures("in_the_lab", "data_home"),
]


def test_upgrade_from_34_to_37_and_downgrade_to_35_lose_no_writes(place: Place, tmp_path: Path) -> None:
    place.config_files(3, image=f"localhost/etcd:v{DEBIAN}")
    place.wait_ready(3)
    with console_on(place, tmp_path) as console:
        console.ready(3)
        provider = console.session.provider
        with Writer(provider.seeds(), reach=provider.dial, pause=0.05) as writer:
            follow_upgrade_path(console.session)
            assert_no_writes_lost(writer)
