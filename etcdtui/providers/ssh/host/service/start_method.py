"""Describes how a host's etcd is started, in the same way while it runs and after it has stopped."""

from dataclasses import replace

from etcdtui.providers.operation import StartMethod
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.host import Detection, Host
from etcdtui.providers.ssh.host.service.manager import Control
from etcdtui.providers.start_method import with_command, with_settings


def start_method(host: Host, control: Control) -> StartMethod:
    """Return the start as of the last probe. `control` is its command. Does not contact the host."""
    detection = host.detection
    etcd = detection.etcd
    method = StartMethod(control.summary, str(etcd.manager))

    if etcd.server is not None:
        # The server of a distribution generates etcd's settings, and its manifest comes and goes.
        return StartMethod(control.summary, "service", etcd.server.service)
    if etcd.container is not None:
        # The ID also stands for the settings, because they cannot change.
        return StartMethod(control.summary, "container", etcd.container.id[:12])
    if etcd.manager is ServiceManager.SYSTEMD:
        return _of_unit(replace(method, service=etcd.unit), detection)
    if etcd.manager is ServiceManager.STATIC_POD:
        return replace(method, service=etcd.manifest, data_dir=etcd.data_dir)
    if etcd.manager is ServiceManager.SUPERVISED:
        return replace(method, service=etcd.service)
    return _of_process(method, host, detection)


def _of_unit(method: StartMethod, detection: Detection) -> StartMethod:
    """Use the unit's settings, which differ from its process after an edit that a restart applies."""
    etcd = detection.etcd
    if etcd.contained or detection.hidden_settings is not None:
        return replace(method, is_partial=True)
    if not etcd.next_settings:
        # They are in a configuration file, or in a script that the unit runs.
        return _with_detected_data(method, etcd)
    return with_settings(method, etcd.next_settings)


def _of_process(method: StartMethod, host: Host, detection: Detection) -> StartMethod:
    etcd = detection.etcd
    if host.configured.command:
        # The variables, the directory and the account are known only once it has run.
        return with_command(method, etcd.argv, {})

    method = with_command(method, etcd.argv, etcd.env, etcd.cwd)
    if etcd.config_file:
        method = _with_detected_data(method, etcd)

    # The same permission protects the link to a process's binary and its variables.
    hides_variables = detection.pid(host.configured) is not None and not etcd.binary
    uid = None if etcd.uid == -1 else etcd.uid
    return replace(method, uid=uid, is_partial=hides_variables, is_proposal=etcd.found is not None)


def _with_detected_data(method: StartMethod, etcd: DetectedService) -> StartMethod:
    """A relative path is left out, because it is resolved only if the working directory is known."""
    return replace(method, data_dir=etcd.data_dir) if etcd.data_dir.startswith("/") else method
