"""Tests the search for etcdutl with stand-in tools. They do not prove the output of the real tools."""

import shutil
import subprocess

import pytest

from etcdtui.providers.ssh.host.detect.tools import FIND_TOOL


@pytest.mark.parametrize(
    ("name", "body", "answer"),
    [
        ("etcdutl", "echo '  --data-dir string'", "tool DIR/etcdutl"),
        (
            "etcdutl",
            "echo 'out of memory' >&2; exit 2",
            "why DIR/etcdutl fails with exit code 2: out of memory",
        ),
        ("etcdctl", "kill -9 $$", "why DIR/etcdctl fails with exit code 137:"),
        ("etcdctl", "echo 'unknown command' >&2; exit 1", "why"),
    ],
    ids=["works", "fails", "is killed", "lacks the command"],
)
def test_tool_that_fails_is_not_reported_as_absent(tmp_path, name, body, answer):
    (tmp_path / name).write_text(f"#!/bin/sh\n{body}\n")
    (tmp_path / name).chmod(0o755)
    for command in ("dirname", "head", "readlink"):
        (tmp_path / command).symlink_to(shutil.which(command))
    report = 'if [ -n "$tool" ]; then echo "tool $tool"; else echo "why $why"; fi'
    # The test's folder is below /tmp, which other accounts can write to.
    search = str(FIND_TOOL).replace('! trusted "$each"', "false")

    argv = ["/bin/sh", "-c", f"{search}\n{report}", "sh", str(tmp_path / "etcd"), ""]
    done = subprocess.run(argv, env={"PATH": str(tmp_path)}, capture_output=True, text=True, check=True)

    assert done.stdout.replace(str(tmp_path), "DIR").replace("Killed", "").strip() == answer
