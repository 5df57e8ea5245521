"""Tests storing and loading the last seen status of members."""

import json
from dataclasses import replace

from etcdtui import paths
from etcdtui.ops.engine.records.last_seen import accept, last_seen, remember
from tests.ops.actions.rolling.planning import says
from tests.ops.shared.nodes.disks import full
from tests.ops.worlds import CLUSTER, simple

FILE = f"members/{CLUSTER:x}.json"


def test_large_member_id_round_trips() -> None:
    accept("n9", replace(full(9), member_id=0x8E9E05C52164694D))
    assert last_seen(CLUSTER)[0x8E9E05C52164694D].name == "n9"
    assert (paths.state_dir() / "members").stat().st_mode & 0o777 == 0o700


def test_file_from_an_older_version_has_no_accepted_time() -> None:
    """Such a file has no `accepted` field, which means that older data was never accepted."""
    remember(simple(3))
    file = paths.state_dir() / FILE
    kept = json.loads(file.read_text())
    for item in kept.values():
        del item["accepted"]
    file.write_text(json.dumps(kept))
    # Polled in the first second after this machine booted.
    early = says(simple(3), raft_index=120)
    rows = tuple(replace(row, reading=replace(row.reading, answered_at=0.5)) for row in early.rows)
    assert last_seen(CLUSTER, replace(early, rows=rows))[3].raft_index == 120


def test_latest_poll_time_is_kept_for_unchanged_data() -> None:
    """Messages can then show when a member was last healthy."""
    first = simple(3)
    remember(first)
    before = last_seen(CLUSTER)[2].when
    remember(replace(first, wall_time=first.wall_time + 60))
    assert last_seen(CLUSTER)[2].when > before
