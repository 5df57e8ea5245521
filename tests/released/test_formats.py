"""Tests that small records are read without a format number, and ignored or refused with a newer one."""

import json
from pathlib import Path

import pytest

from etcdtui import paths
from etcdtui.config.profiles import UiSettings
from etcdtui.errors import NodeError
from etcdtui.model.cluster import BackupState
from etcdtui.model.views.column_choice import ColumnChoice
from etcdtui.ops.engine.records import last_seen
from etcdtui.runtime.monitoring.backups import last_state, state_file
from etcdtui.ui.widgets import column_store
from tests.ops.worlds import CLUSTER, simple
from tests.providers.ssh.conftest import release, stage
from tests.providers.ssh.stage import Stage, run_to_its_end
from tests.support.consoles import done, ready

__all__ = ["release", "stage"]


def number(file: Path, value: int) -> None:
    """Set the format number of a record."""
    file.write_text(json.dumps({**json.loads(file.read_text()), "format": value}))


def test_column_choice_in_a_newer_format_is_ignored() -> None:
    choice = ColumnChoice(("name", "id"), "id")
    column_store.remember(choice, UiSettings())
    assert column_store.remembered(UiSettings()) == choice
    number(paths.state_dir() / "columns.json", 2)
    assert column_store.remembered(UiSettings()) is None


def test_last_seen_record_in_a_newer_format_is_reported() -> None:
    last_seen.remember(simple(3))
    assert len(last_seen.last_seen(CLUSTER)) == 3
    number(paths.state_dir() / f"members/{CLUSTER:x}.json", 2)
    assert last_seen.last_seen(CLUSTER) == {}
    assert "written by a newer etcdtui" in last_seen.unreadable(CLUSTER)[0].reason


def test_backup_state_is_read_in_format_1_and_ignored_in_a_newer_one() -> None:
    file = state_file("prod").path
    file.parent.mkdir(parents=True)
    file.write_text('{"format": 1, "saved_at": 1700000000.5, "trouble": "the storage is full"}')
    assert last_state("prod", 3600) == BackupState(3600, 1700000000.5, "the storage is full")
    number(file, 2)
    assert last_state("prod", 3600) is None


@pytest.mark.long
@pytest.mark.timeout(240)
def test_archive_note_in_a_newer_format_is_refused(stage: Stage) -> None:
    session = stage.session(stage.boot)
    run_to_its_end(session)
    row = ready(session, 3).find("m2")
    done(session.execute(session.prepare("stop-node", row)))
    provider = session.provider
    assert provider.data is not None and row is not None and row.node is not None
    provider.data.plan_archive(row.node.name, "a").run()
    (note,) = stage.root.glob("data/*shelf-a/node.json")
    number(note, 2)
    with pytest.raises(NodeError, match=r"node\.json: written by a newer etcdtui"):
        provider.data.plan_unarchive(row.node.name, "a").run()
    assert (stage.root / "data/m2/member").is_file(), "the fence stays"
    assert (note.parent / "member/wal").is_dir()
    number(note, 1)
    provider.data.plan_unarchive(row.node.name, "a").run()
    assert (stage.root / "data/m2/member").is_dir()
    session.close()
