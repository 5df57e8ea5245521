"""Runs snapshot save, restore and recover-quorum on aged clusters."""

import random
import shutil

import pytest

from tests.aged.commands import CONFIRMED, assert_serves, succeed
from tests.support.aged import served_state
from tests.support.aged_state import Gateway, agreed_state
from tests.support.aged_writer import write_v2

pytestmark = pytest.mark.timeout(240)


def test_snapshot_has_everything_and_the_v2_keys_beside_it(aged, cli, tmp_path):
    with aged.local_cluster(cli.demo):
        output = succeed(cli, "snapshot", "save", "demo", "--file", tmp_path / "saved.db")
    served = served_state(tmp_path / "served", aged.version, tmp_path / "saved.db")
    assert not aged.state.differences(served, ignore=["v2"])
    assert (" v2 " in output) == bool(aged.state.v2), output
    assert (tmp_path / "saved.db.v2").exists() == bool(aged.state.v2)


def test_restore_returns_to_the_snapshot_and_keeps_the_current_v2_keys(aged, cli, tmp_path):
    with aged.local_cluster(cli.demo):
        succeed(cli, "snapshot", "save", "demo", "--file", tmp_path / "saved.db")
        gateway = Gateway(aged.urls[0])
        gateway.call("kv/deleterange", key=b"/app/", range_end=b"/app0")
        gateway.call("kv/put", key=b"/later", lease=gateway.call("lease/grant", TTL=7200)["ID"])
        gateway.call("auth/role/delete", role="app")
        if aged.state.v2:
            write_v2(gateway, random.Random(1))
        v2 = {**aged.state.v2, **agreed_state(aged.urls).v2}
        succeed(cli, "restore", tmp_path / "saved.db", *CONFIRMED)
        assert_serves(aged.urls, aged.state, v2=v2)


@pytest.mark.long
def test_archive_needs_consent_only_if_it_has_later_writes(aged, cli, tmp_path):
    cleanup = ("cleanup", "demo", "--remove=archive", "--yes")
    with aged.local_cluster(cli.demo):
        succeed(cli, "snapshot", "save", "demo", "--file", tmp_path / "saved.db")
        succeed(cli, "restore", tmp_path / "saved.db", *CONFIRMED)
        succeed(cli, *cleanup)

        gateway = Gateway(aged.urls[0])
        gateway.call("kv/put", key=b"/later")
        succeed(cli, "restore", tmp_path / "saved.db", *CONFIRMED)
        refused = cli(*cleanup)
        assert refused.returncode == 3 and "has 1 revision that the restore of" in refused.stderr


def test_recover_quorum_keeps_all_data_of_the_newest_survivor(aged_trio, cli):
    """A deposed leader keeps its disk too, and must not be chosen."""
    with aged_trio.local_cluster(cli.demo, launch=False) as provider:
        *lost, survivor = aged_trio.current_names
        for name in lost:
            shutil.rmtree(cli.demo / name)
        provider.lifecycle.plan_start(survivor).run()
        succeed(cli, "recover-quorum", *CONFIRMED)
        assert_serves([aged_trio.spec.node(survivor).client_url], aged_trio.state)
