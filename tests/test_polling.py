"""Waiting for conditions and file locks."""

import os
from pathlib import Path

import pytest

from etcdtui.polling import open_locked, wait_until


def test_condition_is_checked_once_even_without_time() -> None:
    assert wait_until(lambda: True, 0, 600)
    assert not wait_until(lambda: False, 0, 600)


def test_wait_ends_at_the_first_success() -> None:
    answers = iter((False, False, True, "unread"))
    assert wait_until(lambda: next(answers), 600, 0)
    assert list(answers) == ["unread"]


def test_flock_is_acquired_only_after_its_release(tmp_path: Path) -> None:
    first = open_locked(tmp_path, 0)
    with pytest.raises(BlockingIOError):
        open_locked(tmp_path, 0.02)
    os.close(first)
    os.close(open_locked(tmp_path, 10))
