"""Upgrades a local cluster from 3.4 to 3.7 and downgrades it to 3.5 under write load, plus a shorter path."""

from pathlib import Path

import pytest

from tests.providers.local.support import demo, wait_healthy
from tests.support.consoles import console, ready
from tests.support.upgrade_path import assert_no_writes_lost, follow_upgrade_path
from tests.support.writer import Writer


@pytest.mark.long
@pytest.mark.timeout(900)
def test_upgrade_from_34_to_37_and_downgrade_to_35_lose_no_writes(tmp_path: Path) -> None:
    with demo(tmp_path / "c", 3, version="3.4") as provider, console(provider, tmp_path) as session:
        ready(session)
        with Writer(provider.seeds()) as writer:
            follow_upgrade_path(session)
            assert_no_writes_lost(writer)


@pytest.mark.long
@pytest.mark.timeout(150)
def test_one_member_goes_to_36_and_back_by_the_downgrade_api(tmp_path: Path) -> None:
    with demo(tmp_path / "c", 1, version="3.5") as provider, console(provider, tmp_path) as session:
        wait_healthy(provider)
        follow_upgrade_path(session, ("3.6", "3.5"), override="demo")
