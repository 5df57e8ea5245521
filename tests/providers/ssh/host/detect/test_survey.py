"""When the full probe asks the container engines. Podman is a stub, so its output is not proven."""

import os
import shutil
import subprocess

import pytest

from etcdtui.providers.script import script_file
from etcdtui.providers.ssh.host.detect import survey


@pytest.mark.parametrize("has_exited", [False, True])
def test_engines_are_asked_if_the_etcd_process_exits_during_the_probe(tmp_path, has_exited):
    (tmp_path / "podman").symlink_to(shutil.which("true"))
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as process:
        if has_exited:
            process.kill()
            os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOWAIT)
        text = script_file(survey.__name__, "survey.sh")
        # The tests themselves may run in a container.
        text = text.replace("case $group in", "case none in")
        environ = {"PATH": str(tmp_path), "processes": str(process.pid)}
        done = subprocess.run(["/bin/sh", "-c", text], env=environ, input="", capture_output=True, text=True)

    assert ("podman" in done.stdout.splitlines()) is has_exited
