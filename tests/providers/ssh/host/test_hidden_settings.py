"""When only root can read etcd's settings. Canned probes and a mock shell prove nothing about sudo."""

from dataclasses import replace
from unittest import mock

import pytest

from etcdtui.config.remote import SshHost
from etcdtui.errors import NodeError
from etcdtui.providers.ssh.host import host as host_module
from etcdtui.providers.ssh.host.detect.probe import ProbedProcess, ProbeResult

WITH_VARIABLES = ProbedProcess(pid=7, uid=0, argv=("/bin/etcd",))
WITH_FILE = replace(WITH_VARIABLES, argv=("/bin/etcd", "--config-file=/etc/etcd.yml"))
WITH_FLAGS = replace(WITH_VARIABLES, argv=("/bin/etcd", "--advertise-client-urls=http://n1:2379"))


def hidden(process: ProbedProcess, *, has_root: bool = False, is_readable: bool = False) -> str:
    host = host_module.Host("n1", mock.Mock(), mock.MagicMock(), SshHost())
    host.shell.has_passwordless_root = lambda: has_root
    host.kept = lambda what="": {}
    error = None if is_readable else NodeError("n1: /etc/etcd.yml: Permission denied")
    host.usual_files = mock.Mock(read=mock.Mock(return_value=b"name: n1", side_effect=error))

    with mock.patch.object(
        host_module._Detector, "_run_probe", return_value=ProbeResult(processes=[process])
    ):
        host.probe(full=True)
    unknown = host.detection.hidden_settings
    return "" if unknown is None else unknown.reason


def test_variables_of_another_account_are_hidden():
    assert "variables" in hidden(WITH_VARIABLES)
    assert not hidden(replace(WITH_VARIABLES, exe="/bin/etcd"))


def test_unreadable_configuration_file_is_hidden():
    assert "/etc/etcd.yml" in hidden(WITH_FILE)
    assert not hidden(WITH_FILE, is_readable=True)


def test_flags_need_no_password():
    assert not hidden(WITH_FLAGS)


@pytest.mark.parametrize("process", [WITH_VARIABLES, WITH_FILE])
def test_no_password_helps_an_account_that_has_root(process):
    assert not hidden(process, has_root=True)
