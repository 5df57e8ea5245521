"""Stores the commit in the wheel and the source archive, for ``etcdtui --version``."""

import contextlib
import os
import subprocess
import tempfile
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


def _read_commit(root: Path) -> str:
    # Without this check, git would name the commit of any repository above an unpacked archive.
    if (root / ".git").exists():
        with contextlib.suppress(OSError, subprocess.CalledProcessError):
            argv = ["git", "describe", "--always", "--dirty", "--abbrev=8", "--exclude=*"]
            return subprocess.check_output(argv, cwd=root, text=True).strip()
    return ""


class CommitHook(BuildHookInterface):
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        commit = os.environ.get("ETCDTUI_COMMIT") or _read_commit(Path(self.root))
        # An editable installation follows its checkout, so a stored commit would soon be wrong.
        if commit and version != "editable":
            self._directory = tempfile.TemporaryDirectory()
            file = Path(self._directory.name, "commit.txt")
            file.write_text(commit)
            build_data["force_include"][str(file)] = "etcdtui/commit.txt"
