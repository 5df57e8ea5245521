"""Decisions of a stop, on a mock host. It does not prove what systemd does with the command."""

from unittest import mock

import pytest

from etcdtui.config.remote import SshHost
from etcdtui.errors import GuardRefused
from etcdtui.providers.operation import Operation
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.detect.probe import ProbeResult
from etcdtui.providers.ssh.host.detect.supervision import HostAction
from etcdtui.providers.ssh.host.service.control import ServiceControl
from etcdtui.providers.ssh.host.service.process import PlainProcess


@pytest.mark.parametrize(("state", "is_stopped"), [("active", True), ("inactive", False)])
def test_active_unit_is_stopped_before_its_etcd_has_started(state, is_stopped):
    host = mock.Mock(etcd=DetectedService(ServiceManager.SYSTEMD, "etcd.service"), configured=SshHost())
    host.shell = mock.MagicMock()
    host.detection.probe = host.probe.return_value = ProbeResult(unit={"ActiveState": state})
    host.unit_property.return_value = ""
    service = ServiceControl(host, mock.Mock(), lambda: None)
    with mock.patch("etcdtui.providers.ssh.host.service.manager.end_etcd") as end:
        service.stop(1)
    assert end.called == is_stopped


def test_masked_unit_is_not_stopped_for_a_restart():
    host = mock.Mock(etcd=DetectedService(ServiceManager.SYSTEMD, "etcd.service"), configured=SshHost())
    host.unit_property = lambda name: "masked" if name == "LoadState" else ""
    host.shell.operation.return_value = Operation("", str)
    with pytest.raises(GuardRefused, match=r"would not start again: .* as masked"):
        ServiceControl(host, mock.Mock(), lambda: 7).plan_start().check()


@pytest.mark.parametrize(("uid", "account"), [(0, "root"), (1000, ""), (-1, "")])
def test_stopped_process_of_root_keeps_its_account(uid, account):
    host = mock.Mock(etcd=DetectedService(ServiceManager.PROCESS, uid=uid))
    assert PlainProcess(host).definition(ProbeResult()).account == account


def test_outlines_of_a_process_have_no_pid_and_no_command_line():
    etcd = DetectedService(
        ServiceManager.PROCESS, argv=("./etcd", "--name=n1"), cwd="/srv", log_file="/srv/log"
    )
    host = mock.Mock(etcd=etcd, configured=SshHost())
    start, stop = (PlainProcess(host).command(action, 7) for action in (HostAction.START, HostAction.STOP))
    assert (stop.summary, stop.outline) == ("send SIGTERM to etcd (pid 7)", "send SIGTERM to etcd")
    assert start.summary == "start `./etcd --name=n1` in /srv, with its output in /srv/log"
    assert start.outline == "start etcd in /srv, with its output in /srv/log"
