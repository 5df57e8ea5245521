"""A few days of ``make routine``."""

from pathlib import Path

import pytest

from tests.labs.hosts.lab import Lab
from tests.ops.actions.certs.support import Authority
from tests.routine.hosts import on_hosts
from tests.routine.month import Month
from tests.routine.run import Run

DAYS = ("tunnel", "reboot", "colleague", "profile", "outage")


@pytest.mark.timeout(600)
@pytest.mark.long
def test_only_the_outage_alerts_and_backups_rotate(hosts: Lab, tmp_path: Path) -> None:
    ca = Authority()
    with on_hosts(hosts, tmp_path, ca) as world:
        month = Month(world, tmp_path, ca, is_patient=True)
        assert Run(month, seed=1).play(DAYS) == []
