"""Runs purge, undelete and diff on aged clusters."""

import json

import pytest

from tests.aged.commands import assert_serves, succeed
from tests.support.aged_state import Gateway

pytestmark = pytest.mark.timeout(240)


@pytest.fixture
def gateway(aged, cli):
    with aged.local_cluster(cli.demo):
        yield Gateway(aged.urls[0])


def assert_written_back(aged, gateway, records):
    """Assert that these keys have their values and leases again, and that nothing else has changed."""
    assert records
    written = {key: record for key, record in gateway.keys().items() if key in records}
    assert {key: (new.value, new.lease) for key, new in written.items()} == {
        key: (old.value, old.lease) for key, old in records.items()
    }
    assert_serves(aged.urls, aged.state, keys=aged.state.keys | written)


def test_purge_deletes_only_the_selection_and_its_file_restores_it(aged, cli, gateway):
    prefix = "/registry/configmaps/"
    selected = {
        key: record
        for key, record in aged.state.keys.items()
        if key.startswith(f"{prefix}ci/".encode())
        and json.loads(record.value)["metadata"]["labels"]["app"] == "runner"
    }
    succeed(cli, "purge", prefix, "demo", "--in-namespace", "ci", "--label", "app=runner", "--yes")
    assert_serves(
        aged.urls,
        aged.state,
        keys={key: aged.state.keys[key] for key in aged.state.keys.keys() - selected.keys()},
    )
    gateway.call("kv/compaction", revision=gateway.revision(), physical=True)
    (saved,) = cli.root.glob("state/etcdtui/deleted/**/*.keys")
    succeed(cli, "undelete", prefix, "demo", "--from", saved, "--yes")
    assert_written_back(aged, gateway, selected)


def test_undelete_restores_the_last_version_of_each_key_in_the_history(aged, cli, gateway):
    gateway.call("kv/deleterange", key=b"/app/", range_end=b"/app0")
    last = {key: record for key, versions in aged.history.items() for _, record in versions if record}
    succeed(cli, "undelete", "/app/", "demo", "--since", "1", "--yes")
    leases = {0, *aged.state.leases}
    expected = {
        key: record for key, record in last.items() if key.startswith(b"/app/") and record.lease in leases
    }
    assert_written_back(aged, gateway, expected)


def test_diff_lists_the_changes_since_the_compaction(aged, cli, gateway, tmp_path):
    then, now = gateway.keys(aged.compacted), aged.state.keys
    expected = dict.fromkeys(then.keys() - now.keys(), "deleted") | dict.fromkeys(
        now.keys() - then.keys(), "created"
    )
    for key in then.keys() & now.keys():
        if then[key].value != now[key].value:
            expected[key] = "changed"
    assert {"created", "changed"} <= set(expected.values())
    succeed(cli, "snapshot", "save", "demo", "--file", tmp_path / "now.db")
    for source in ((), ("--from", str(tmp_path / "now.db"))):
        rows = cli.json(
            "diff", "/", "demo", *source, "--at", str(aged.compacted), "--short-lived", "-o", "json"
        )
        assert {row["key"].encode(): row["change"] for row in rows} == expected
