"""The search for words in a snapshot, which avoids indexing its keys."""

import subprocess
import sys

import pytest

from etcdtui.ops.shared.backups import snapshots
from etcdtui.ops.shared.clients.restored_keys import _contains

SEARCH = """
import re, sys
from pathlib import Path
from etcdtui.ops.shared.clients.restored_keys import _contains

def peak():
    return int(re.search(r"VmHWM:\\s+(\\d+)", Path("/proc/self/status").read_text())[1]) * 1024

before = peak()
assert not _contains(Path(sys.argv[1]), [b"/leader"])
print(peak() - before)
"""


@pytest.mark.parametrize("offset", range(16))
def test_word_is_found_across_blocks(tmp_path, monkeypatch, offset):
    monkeypatch.setattr(snapshots, "_READ_BYTES", 5)
    file = tmp_path / "snapshot.db"
    file.write_bytes(bytes(offset) + b"/leader")
    assert _contains(file, [b"/a", b"/leader"])
    assert not _contains(file, [b"/a", b"/leaders"])


@pytest.mark.skipif(sys.platform != "linux", reason="needs /proc")
def test_memory_does_not_grow_with_the_snapshot(tmp_path):
    file = tmp_path / "snapshot.db"
    with file.open("wb") as stream:
        stream.truncate(200_000_000)
    assert int(subprocess.check_output([sys.executable, "-c", SEARCH, file])) < 50_000_000
