"""The settings of an etcd that a shell wraps. The host is a mock, so this proves nothing about systemd."""

from unittest import mock

from etcdtui.model.settings.effective import Launch
from etcdtui.model.settings.environment import of_environment
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.detect.probe import ProbeResult
from etcdtui.providers.ssh.host.settings import node_config

FILE = "/etc/etcd/etcd.conf"


def test_observed_setting_names_the_file_that_has_its_value():
    observed = {"heartbeat-interval": "1000", "name": "from-the-script", "max-wals": "9"}
    host = mock.Mock(etcd=DetectedService(ServiceManager.SYSTEMD, "etcd.service", settings=observed))
    variables = of_environment({"ETCD_HEARTBEAT_INTERVAL": "1000", "ETCD_NAME": "n1"}, FILE)

    with mock.patch.object(node_config, "read_launch", return_value=Launch(variables, is_complete=False)):
        settings = node_config.read_config(host, ProbeResult()).settings

    assert {name: (setting.value, setting.where) for name, setting in settings.values.items()} == {
        "heartbeat-interval": ("1000", FILE),
        "name": ("from-the-script", "running process"),
        "max-wals": ("9", "running process"),
    }
