"""Chooses the `Manager` for a detected service."""

from collections.abc import Mapping

from etcdtui.providers.ssh.host.detect.detection import ServiceManager
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.service.container import InContainer
from etcdtui.providers.ssh.host.service.distribution import SERVERS
from etcdtui.providers.ssh.host.service.manager import (
    Manager,
)
from etcdtui.providers.ssh.host.service.process import PlainProcess, Supervised
from etcdtui.providers.ssh.host.service.static_pod import StaticPod
from etcdtui.providers.ssh.host.service.systemd import Systemd
from etcdtui.providers.ssh.host.service.unit_log_file import UnitWithLogFile, has_log_file

_MANAGERS: Mapping[ServiceManager, type[Manager]] = {
    ServiceManager.UNKNOWN: Manager,
    ServiceManager.SYSTEMD: Systemd,
    ServiceManager.STATIC_POD: StaticPod,
    ServiceManager.PROCESS: PlainProcess,
    ServiceManager.SUPERVISED: Supervised,
}


def manager_type(kind: ServiceManager) -> type[Manager]:
    """Return the class for a `SettingsSource` or a stored record, which may describe another host."""
    return _MANAGERS[kind]


def manager_of(host: Host) -> Manager:
    """Return the manager of a host's etcd, as of its last probe."""
    detected = host.etcd
    if detected.server is not None:
        return SERVERS[detected.manager](host, detected.server)
    if detected.container is not None:
        return InContainer(host, detected.container)
    if detected.manager is ServiceManager.SYSTEMD and has_log_file(host):
        return UnitWithLogFile(host)
    return manager_type(detected.manager)(host)
