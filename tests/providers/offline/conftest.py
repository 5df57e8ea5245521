"""Fixtures for the scripts that move data."""

import os
import shutil
import subprocess
from pathlib import Path

import pytest

from etcdtui.etcd.salvage.pages import write_database
from etcdtui.etcd.salvage.store import revision_key

TOOL = """#!/bin/sh
[ "$3" != --help ] || { echo "$USAGE"; exit 0; }
mkdir -p "$5/member/snap" && cat "$3" >"$5/member/db" && cp "$DATABASE" "$5/member/snap/db"
"""


@pytest.fixture(params=["system", "busybox"])
def tools(request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Put a fake etcdutl on PATH, with either this machine's commands or only BusyBox's."""
    folder = tmp_path / "bin"
    folder.mkdir()
    (folder / "etcdutl").write_text(TOOL)
    (folder / "etcdutl").chmod(0o700)
    with (tmp_path / "restored.db").open("wb") as stream:
        write_database(stream, {b"key": [(revision_key(5), b"")], b"meta": []})
    monkeypatch.setenv("DATABASE", str(tmp_path / "restored.db"))
    path = f"{folder}:{os.environ['PATH']}"
    if request.param == "busybox":
        if not (busybox := shutil.which("busybox")):
            pytest.skip("no busybox")
        subprocess.run([busybox, "--install", "-s", folder], check=True)
        path = str(folder)
    monkeypatch.setenv("PATH", path)
