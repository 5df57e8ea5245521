"""Fixtures for the scripts that move data."""

import os
import shutil
import subprocess
from pathlib import Path

import pytest

TOOL = """#!/bin/sh
[ "$3" != --help ] || { echo "$USAGE"; exit 0; }
mkdir -p "$5/member" && cat "$3" >"$5/member/db"
"""


@pytest.fixture(params=["system", "busybox"])
def tools(request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Put a fake etcdutl on PATH, with either this machine's commands or only BusyBox's."""
    folder = tmp_path / "bin"
    folder.mkdir()
    (folder / "etcdutl").write_text(TOOL)
    (folder / "etcdutl").chmod(0o700)
    path = f"{folder}:{os.environ['PATH']}"
    if request.param == "busybox":
        if not (busybox := shutil.which("busybox")):
            pytest.skip("no busybox")
        subprocess.run([busybox, "--install", "-s", folder], check=True)
        path = str(folder)
    monkeypatch.setenv("PATH", path)
