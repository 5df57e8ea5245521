"""The log of a unit that writes to a file. A script stands in for journalctl, and proves nothing about it."""

import os
import subprocess
import sys
from unittest import mock

import pytest

from etcdtui.config.remote import SshHost
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.service.managers import manager_of

SHELL = "{{ path=/bin/sh ; argv[]=/bin/sh -c /usr/bin/etcd {} ; ignore_errors=no }}"
FILES = {
    "/unit": b"[Service]\nStandardOutput=append:/log/out\nStandardError=append:/log/err\n",
    "/drop-in": b"[Service]\n#StandardError=file:/log/old\nStandardError = file:/log/new\n",
}
JOURNALCTL = """#!/bin/sh
case $* in *PACKAGE=*) exit ;; *"--since @1000"*) ;; *) echo "older entry" ;; esac
echo "panic: later entry"
"""
LIMITING_JOURNALCTL = """#!{python} -S
# The journal has one entry for each second. Before version 254, -n counts from --since on.
import sys
if "--help" in sys.argv or "PACKAGE=etcdmain" in sys.argv:
    sys.exit()
options = dict(zip(sys.argv, sys.argv[1:]))
times = [time for time in range(990, {end}) if time >= float(options.get("--since", "@0")[1:])]
limit = int(options.get("-n", len(times)))
for time in times[:limit] if "--since" in options and {version} < 254 else times[-limit:]:
    print(time)
"""


def manager(settings=None, profile_file="", **properties):
    detected = DetectedService(ServiceManager.SYSTEMD, "etcd.service", settings=settings or {})
    host = mock.Mock(etcd=detected, configured=SshHost(log_file=profile_file))
    host.unit_property = lambda name: {"FragmentPath": "/unit", **properties}.get(name, "")
    host.usual_files.read = FILES.__getitem__
    return manager_of(host)


@pytest.mark.parametrize(
    ("unit", "file"),
    [
        ({"settings": {"log-outputs": "stderr,/log/zap"}}, "/log/zap"),
        ({"StandardError": "append"}, "/log/err"),
        ({"StandardError": "inherit", "StandardOutput": "append"}, "/log/out"),
        ({"StandardError": "file", "DropInPaths": "/drop-in"}, "/log/new"),
        ({"ExecStart": SHELL.format(">> /log/shell 2>&1")}, "/log/shell"),
        ({"profile_file": "/log/own", "StandardError": "append"}, "/log/own"),
    ],
)
def test_log_file_of_a_unit_is_found(unit, file):
    assert manager(**unit).log_advice() == f"tail -n 100 {file}"
    assert manager(**unit).log_tail(5, follow=True)[-3:] == ["-F", "--", file]


@pytest.mark.parametrize(
    "unit",
    [
        {"StandardError": "inherit", "StandardOutput": "journal"},
        {"StandardError": "journal", "StandardOutput": "append"},
        {"settings": {"log-outputs": "systemd/journal,/dev/stderr"}},
        {"ExecStart": SHELL.format("> /dev/null")},
    ],
)
def test_other_units_keep_the_journal(unit):
    assert manager(**unit).log_advice() == "journalctl -n 100 -u etcd.service"


def test_file_is_followed_by_the_later_entries_of_the_journal(tmp_path):
    (tmp_path / "journalctl").write_text(JOURNALCTL)
    (tmp_path / "journalctl").chmod(0o755)
    file = tmp_path / "etcd.log"
    unit = manager({"log-outputs": str(file)})

    def read():
        env = {"PATH": f"{tmp_path}:{os.environ['PATH']}"}
        output = subprocess.check_output(unit.log_tail(2), env=env, text=True)
        return list(unit.plain_lines(output.splitlines()))

    assert read() == ["older entry", "panic: later entry"]

    file.write_text("first\nsecond\nthird")
    os.utime(file, (1000, 1000))
    assert read() == ["second", "third", "panic: later entry"]


def read_with_entries(tmp_path, command, count, version=252):
    """Return the lines of a log whose file was written at the time 1000, with `count` later entries."""
    journalctl = LIMITING_JOURNALCTL.format(python=sys.executable, end=1000 + count, version=version)
    (tmp_path / "journalctl").write_text(journalctl)
    (tmp_path / "journalctl").chmod(0o755)
    file = tmp_path / "etcd.log"
    file.write_text("in the file\n")
    os.utime(file, (1000, 1000))

    unit = manager({"log-outputs": str(file)})
    env = {"PATH": f"{tmp_path}:{os.environ['PATH']}"}
    output = subprocess.check_output(getattr(unit, command)(3), env=env, text=True)
    return list(unit.plain_lines(output.splitlines()))


@pytest.mark.parametrize("version", [252, 254])
@pytest.mark.parametrize("command", ["log_tail", "log_history", "log_search"])
def test_long_restart_loop_shows_the_latest_entries(tmp_path, command, version):
    assert read_with_entries(tmp_path, command, 50, version) == ["in the file", "1047", "1048", "1049"]


@pytest.mark.parametrize("count", [0, 2, 3])
@pytest.mark.parametrize("command", ["log_tail", "log_search"])
def test_entries_from_before_the_last_write_are_left_out(tmp_path, command, count):
    later = [str(1000 + number) for number in range(count)]
    assert read_with_entries(tmp_path, command, count) == ["in the file", *later]
