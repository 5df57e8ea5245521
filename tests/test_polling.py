"""Waiting for conditions and file locks."""

from pathlib import Path

from etcdtui.polling import acquire_flock, wait_until


def test_condition_is_checked_once_even_without_time() -> None:
    assert wait_until(lambda: True, 0, 600)
    assert not wait_until(lambda: False, 0, 600)


def test_wait_ends_at_the_first_success() -> None:
    answers = iter((False, False, True, "unread"))
    assert wait_until(lambda: next(answers), 600, 0)
    assert list(answers) == ["unread"]


def test_flock_is_acquired_only_after_its_release(tmp_path: Path) -> None:
    with (tmp_path / "lock").open("w") as first, (tmp_path / "lock").open("w") as second:
        assert acquire_flock(first.fileno(), 0)
        assert not acquire_flock(second.fileno(), 0.02)
        first.close()
        assert acquire_flock(second.fileno(), 10)
