"""Decisions of the full probe. Podman and systemctl are stubs, so their output is not proven."""

import os
import re
import shutil
import subprocess

import pytest

from etcdtui.providers.script import script_file
from etcdtui.providers.ssh.host.detect import survey
from etcdtui.providers.ssh.host.detect.probe import parse_probe, probe_arguments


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


SYSTEMCTL = """#!/bin/sh
# Stands in for systemctl, and proves nothing about it.
for name; do
    case $name in kv.service) program=etcd ;; web.service) program=nginx ;; *) continue ;; esac
    echo "Id=$name"; echo "ExecStart={ path=/bin/$program ; argv[]=/bin/$program ; ignore_errors=no }"; echo
done
"""


def test_stopped_unit_that_only_root_can_read_is_found(tmp_path):
    (tmp_path / "systemctl").write_text(SYSTEMCTL)
    (tmp_path / "systemctl").chmod(0o755)
    for name in ("kv.service", "web.service"):
        (tmp_path / name).touch(mode=0)
    # This PATH has no container engine.
    for tool in ("awk", "grep", "sed", "setpriv", "sh", "sort"):
        (tmp_path / tool).symlink_to(shutil.which(tool))

    text = re.sub(r"for d in /etc/systemd/system [^;]*", f"for d in {tmp_path}", survey.FULL_PROBE)
    argv = ["sh", "-c", text, "sh", *probe_arguments("", "", "", "", "", full=True)]
    if os.geteuid() == 0:
        argv = ["setpriv", "--bounding-set=-dac_override,-dac_read_search", *argv]
    environ = {"PATH": str(tmp_path)}
    done = subprocess.run(argv, env=environ, input="", capture_output=True, text=True, check=False)

    assert list(parse_probe(done.stdout).candidates) == ["kv.service"]
