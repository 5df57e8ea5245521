"""A script stands in for journalctl, so this does not prove what systemd prints."""

import os
import subprocess
from unittest import mock

import pytest

from etcdtui.etcd.starts import READY, read_starts
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.service.systemd import Systemd

TIME = 1_800_000_000
JOURNALCTL = """#!/bin/sh
for last; do :; done
case $last in
--help) echo "{formats}";;
short-iso) echo "2027-01-15T08:00:00+0000 n1 etcd[7]: {text}";;
short-iso-precise) echo "2027-01-15T08:00:00.250000+0000 n1 etcd[7]: {text}";;
esac
"""


@pytest.mark.parametrize(
    ("formats", "ready_at"), [("short-iso, short-iso-precise", TIME + 0.25), ("short-iso", TIME + 1)]
)
def test_start_has_its_exact_time_if_journalctl_can_print_it(tmp_path, formats, ready_at):
    """In whole seconds, an edit just after the start would seem to be older than the start."""
    (tmp_path / "journalctl").write_text(JOURNALCTL.format(formats=formats, text=READY))
    (tmp_path / "journalctl").chmod(0o755)
    host = mock.Mock(etcd=DetectedService(ServiceManager.SYSTEMD, "etcd.service"))

    path = f"{tmp_path}:{os.environ['PATH']}"
    output = subprocess.check_output(Systemd(host).log_search(10), env={"PATH": path}, text=True)
    assert [start.ready_at for start in read_starts(output.splitlines())] == [ready_at]
