"""Raising the revision in a database file. Real etcd judges it in the tests of restores."""

import pytest

from etcdtui.etcd.salvage.pages import write_database
from etcdtui.etcd.salvage.store import revision_key
from etcdtui.etcd.storage.database import bucket_items, local_file, read_file, read_root
from etcdtui.etcd.storage.revision_bump import bump_writes


@pytest.mark.parametrize("count", [0, 3, 5000], ids=["empty", "one leaf", "three levels"])
def test_bump_adds_only_its_mark(tmp_path, count):
    records = [(revision_key(main), bytes(500)) for main in range(2, count + 2)]
    path = tmp_path / "db"
    with path.open("wb") as stream:
        write_database(stream, {b"key": records, b"meta": [(b"term", b"2")], b"members": [(b"a", b"{}")]})

    with local_file(path) as file:
        writes = bump_writes(file, 1000)
    with path.open("r+b") as stream:
        for page, page_size, content in writes:
            stream.seek(page * page_size)
            stream.write(content)

    database = read_file(path)
    bumped = (count + 1 if count else 0) + 1000
    assert (database.revision, database.compacted, database.members) == (bumped, bumped, 1)
    assert database.size == path.stat().st_size
    with local_file(path) as file:
        top, _ = read_root(file)
        assert list(bucket_items(top, b"key")) == [*records, (revision_key(bumped), b"")]
        assert dict(bucket_items(top, b"meta"))[b"term"] == b"2"
