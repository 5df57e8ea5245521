"""Runs salvage on aged clusters, offline and as a plan."""

import pytest

from tests.aged.commands import CONFIRMED, assert_serves, succeed
from tests.aged.judge import ROLLED_BACK, damage_member, judge
from tests.salvage.samples import copy_data

pytestmark = pytest.mark.timeout(240)


def salvage(cli, aged, name, kind, work, *flags):
    data_dir = copy_data(aged.data_dir(name), work / "data")
    damage_member(aged, name, data_dir, kind, aged.seed)
    result = cli.json("salvage", str(data_dir), "--to", str(work / "rescued.db"), "-o", "json", *flags)
    assert "verdict" in result, result
    judgment = judge(aged, data_dir, result["verdict"], work / "rescued.db")
    assert not judgment.faults, (kind, judgment.differences)
    return judgment


def test_every_write_is_saved_if_the_wal_continues_the_database(aged, cli, tmp_path):
    for number, kind in enumerate(("none", ROLLED_BACK)):
        assert not salvage(cli, aged, aged.current_names[0], kind, tmp_path / str(number)).differences, kind


def test_damaged_wal_never_spoils_an_intact_database(aged, cli, tmp_path):
    for number, kind in enumerate(("WAL: zeroed pages", "WAL: truncated")):
        judgment = salvage(cli, aged, aged.current_names[0], kind, tmp_path / str(number))
        assert judgment.database_alone
        assert judgment.verdict == "may be incomplete" or not judgment.differences, kind


def test_missing_writes_are_reported(aged, cli, tmp_path):
    """Either the member missed the last writes, or its WAL lacks the first ones."""
    # Without the database, the settings of authentication may be lost too.
    judgment = salvage(cli, aged, aged.deposed or "n1", "database: missing", tmp_path, "--waive=access-kept")
    assert judgment.verdict == "may be incomplete" or not judgment.differences


def test_plan_rebuilds_the_cluster_with_every_write_and_the_v2_keys(aged, cli):
    with aged.local_cluster(cli.demo, launch=False):
        for name in aged.names:
            damage_member(aged, name, cli.demo / name, ROLLED_BACK, aged.seed)
        succeed(cli, "salvage", aged.deposed or "n1", *CONFIRMED)
        assert_serves(aged.urls, aged.state)
        assert "data loss" not in succeed(cli, "status", "demo")
