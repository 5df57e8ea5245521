"""After etcd has replayed the WAL, only the new pages of its database are read."""

from contextlib import closing
from unittest.mock import Mock

import pytest

from etcdtui.etcd.salvage.pages import DamagedFile
from etcdtui.etcd.salvage.read_database import load_changes
from etcdtui.etcd.salvage.store import SalvageStore, revision_key
from etcdtui.model.wire import encode

LAST = 300


def put_keys(store, last):
    """Put a key in each revision. Two fit into a page, so the tree has three levels."""
    for main in range(2, last + 1):
        key = b"key-%d" % main
        store.add_record(
            main, 0, key, False, 0, encode((1, key), (2, main), (3, main), (4, 1), (5, b"v" * 1500))
        )


@pytest.fixture
def old(tmp_path):
    with closing(SalvageStore(tmp_path / "old")) as store:
        yield store


@pytest.fixture
def new(tmp_path):
    with closing(SalvageStore(tmp_path / "new")) as store:
        put_keys(store, LAST)
        store.add_record(LAST + 1, 0, b"key-2", True, 0, encode((1, b"key-2")))
        yield store


@pytest.mark.parametrize("known", [200, 201, LAST])
def test_only_later_pages_are_read(old, new, tmp_path, known):
    put_keys(old, known)
    old.put(b"lease", (7).to_bytes(8), encode((1, 7)))
    new.put(b"lease", (8).to_bytes(8), encode((1, 8)))
    new.write(tmp_path / "new.db")
    with (tmp_path / "new.db").open("rb") as stream:
        file = DamagedFile(stream)
        file.page = Mock(wraps=file.page)
        assert load_changes(file, old)
    assert file.page.call_count < file.pages / 2
    old.write(tmp_path / "old.db")
    assert (tmp_path / "old.db").read_bytes() == (tmp_path / "new.db").read_bytes()


def test_compacted_deletion_needs_a_full_read(old, new, tmp_path):
    put_keys(old, LAST)
    new.put(b"meta", b"scheduledCompactRev", revision_key(LAST + 2))
    new.write(tmp_path / "new.db")
    with (tmp_path / "new.db").open("rb") as stream:
        assert not load_changes(DamagedFile(stream), old)
    assert old.revision == LAST
