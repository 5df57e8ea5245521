"""The expiry of snapshots. The records are built, so no file is read or deleted."""

from pathlib import Path

import pytest

from etcdtui.ops.shared.backups.retention import decide
from etcdtui.ops.shared.backups.snapshots import Origin, Saved, SeriesLink

DAY = 86400.0
NOW = 100 * DAY


def deleted(revisions, *, keep=1, days=0, ages=None, keys=1, written=None):
    """Return the numbers of the expired snapshots. They count from 1, and the last one was just written."""
    saved = tuple(
        Saved(
            Path(f"{n}.db"),
            Origin("c", "c1", "n1", "3.6", NOW - age * DAY, 1, "", None, rev, 1, keys, number=n),
        )
        for n, (rev, age) in enumerate(zip(revisions, ages or [0] * len(revisions), strict=True), 1)
    )
    own = Path(f"{written or len(saved)}.db")
    return [int(path.stem) for path in decide(saved, own, keep, days, NOW).expired]


@pytest.mark.parametrize(
    ("options", "numbers"),
    [
        ({"keep": 0}, []),
        ({"keep": 1}, [1, 2, 3]),
        ({"keep": 3}, [1]),
        ({"keep": 9}, []),
        ({"keep": 0, "days": 2, "ages": [3, 2, 1, 0]}, [1]),
        ({"keep": 0, "days": 2, "ages": [9, 9, 9, 9]}, [1, 2, 3]),
        ({"keep": 3, "days": 2, "ages": [9, 9, 9, 0]}, [1]),
        # The clock was behind when the third snapshot was saved.
        ({"keep": 0, "days": 2, "ages": [9, 1, 50, 0]}, [1]),
        # Another job has saved two snapshots since, and prunes for itself.
        ({"written": 2}, [1]),
        # The new snapshot is not listed yet, so nothing is known to replace the others.
        ({"keep": 2, "written": 5}, []),
    ],
)
def test_snapshots_expire_by_count_and_by_age(options, numbers):
    assert deleted([10, 20, 30, 40], **options) == numbers


@pytest.mark.parametrize(
    ("revisions", "keys", "numbers"),
    [
        ([10, 10, 10, 10], 1, [1, 2, 3]),
        # The snapshots before a loss stay, and so does the first one after it.
        ([10, 20, 19, 30, 40], 1, [4]),
        ([10, 20, 5, 30, 6, 40, 50], 1, [6]),
        # Without a quorum, a member may lag, so only a drop by more than half counts as a loss.
        ([10, 20, 10, 30, 40], None, [1, 2, 3, 4]),
        ([10, 20, 9, 30, 40], None, [4]),
        # The highest revision stays even if it is not the latest.
        ([10, 20, 15, 16], None, [1, 3]),
        ([10, None, 5, 6], 1, [2, 3]),
        ([1, None, None], 1, [2]),
    ],
)
def test_snapshots_with_data_that_later_ones_lack_never_expire(revisions, keys, numbers):
    assert deleted(revisions, keys=keys) == numbers


@pytest.mark.parametrize(
    ("name", "is_deleted"),
    [
        ("c1-20260102T030405Z-r10-5f3a09.db", True),
        ("unknown-20260102T030405Z-etcd-0-5f3a09.db.age", True),
        ("db-20260102T030405Z-before-upgrade.db", False),
        ("c1-20260102T030405Z-r10-5f3a09-keep.db", False),
    ],
)
def test_given_name_may_begin_like_a_generated_one(name, is_deleted):
    link = SeriesLink(("series",), spares_named=True)
    old, new = (
        Saved(path, Origin("c", "c1", "n1", "3.6", NOW, 1, "", None, 10, 1, 1, number=n, link=link))
        for n, path in enumerate((Path(name), Path("new.db")), 1)
    )
    assert decide((old, new), new.path, 1, 0, NOW).expired == ((old.path,) if is_deleted else ())
