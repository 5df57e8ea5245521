"""Fixture with a snapshot of a real member."""

import lzma
from pathlib import Path

import pytest


@pytest.fixture(scope="session")
def saved(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return an etcdctl snapshot of a member with 40 keys. A copy of its database is next to it."""
    root = tmp_path_factory.mktemp("saved")
    for name in ("saved.db", "copy.db"):
        (root / name).write_bytes(lzma.decompress(Path(__file__).with_name(f"{name}.xz").read_bytes()))
    return root / "saved.db"
