"""The node lock of a local cluster excludes any other `flock`, and names its holder."""

import fcntl

import pytest

from etcdtui.errors import NodesLocked, ProviderError
from etcdtui.providers.local.node_lock import LOCK_FILE, LocalNodeLock, who_locked


def test_holder_is_named_until_it_releases_the_lock(tmp_path):
    lock = LocalNodeLock(tmp_path, "first")
    with pytest.raises(NodesLocked) as refusal:
        LocalNodeLock(tmp_path, "second")
    assert refusal.value.holder == who_locked(tmp_path).holder == "first"
    assert (tmp_path / LOCK_FILE).stat().st_mode & 0o777 == 0o600

    lock.release()
    lock.release()
    assert lock.lost() and who_locked(tmp_path) is None


def test_plain_flock_of_another_release_excludes_it(tmp_path):
    (tmp_path / LOCK_FILE).write_text("other")
    with (tmp_path / LOCK_FILE).open() as other:
        fcntl.flock(other, fcntl.LOCK_EX)
        with pytest.raises(NodesLocked) as refusal:
            LocalNodeLock(tmp_path, "ours")
    assert refusal.value.holder == "other"


def test_deleted_directory_is_not_created(tmp_path):
    with pytest.raises(ProviderError, match="cannot be locked"):
        LocalNodeLock(tmp_path / "gone", "ours")
    assert not (tmp_path / "gone").exists()
