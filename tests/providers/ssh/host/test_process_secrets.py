"""A process gets its secrets, and nothing else does. A local shell proves nothing about SSH or sudo."""

import subprocess
from unittest import mock

import pytest

from etcdtui.config.remote import SshHost
from etcdtui.errors import UsageError
from etcdtui.ops.engine.plan_migration import interrupted_plan
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.join.new_host_files import command_like
from etcdtui.providers.ssh.host.service.process import _start_process
from etcdtui.providers.ssh.host.settings.source import SettingsSource, command_of
from etcdtui.providers.ssh.stopped.given import _parse
from tests.providers.local.support import wait_until

SECRET = "a 'b\"\n$s3cret"


@pytest.fixture
def control(tmp_path):
    binary = tmp_path / "etcd"
    binary.write_text('#!/bin/sh\nprintf "%s|%s|end" "$1" "$ETCD_S3_SK"\n')
    binary.chmod(0o755)
    argv = (str(binary), f"--discovery-password={SECRET}")
    etcd = DetectedService(argv=argv, env={"ETCD_S3_SK": SECRET}, log_file=str(tmp_path / "log"))
    return _start_process(mock.Mock(etcd=etcd, configured=SshHost()))


def test_secrets_reach_the_process_only_on_stdin(control, tmp_path):
    command = control.command
    assert "s3cret" not in repr(control) + control.summary + command.line

    subprocess.run(command.argv, input=command.stdin, check=True, capture_output=True)
    log = tmp_path / "log"
    wait_until(lambda: log.exists() and log.read_text().endswith("|end"), "the process has run")
    assert log.read_text() == f"--discovery-password={SECRET}|{SECRET}|end"


@pytest.mark.parametrize("size", [0, -3])
def test_truncated_command_is_not_run(control, size):
    command = control.command
    done = subprocess.run(command.argv, input=command.stdin[:size], check=False, capture_output=True)
    assert done.returncode and not done.stdout


def test_secret_variable_becomes_no_flag_here_or_on_a_new_host():
    settings = {"data-dir": "/d/etcd", "backup-secret-key": "s3cret"}
    source = SettingsSource(ServiceManager.PROCESS, ("/bin/etcd",), "/bin/etcd", settings=settings)
    assert command_of(source, {}) == command_like(source, {}, "n4") == ["/bin/etcd", "--data-dir=/d/etcd"]


def test_given_command_has_no_secret():
    assert _parse("/bin/etcd --initial-cluster-token=prod")
    with pytest.raises(UsageError) as raised:
        _parse("/bin/etcd --discovery-password=s3cret")
    assert "s3cret" not in raised.value.message


def test_plan_of_0_4_0_loses_its_secrets():
    call = "start `ETCD_S3_SK=s3cret /bin/etcd --discovery-password=s3cret --name=n1`"
    start = {"verb": "node.start", "call": call, "undo": None}
    steps = [{"verb": "node.stop", "call": "", "undo": start}, start]
    migrated = repr(
        interrupted_plan({"format": 5, "plan": {"action": "restart-node", "steps": steps}, "before": steps})
    )
    assert "s3cret" not in migrated and "--name=n1" in migrated
