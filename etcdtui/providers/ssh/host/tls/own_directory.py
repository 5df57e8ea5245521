"""The directory on a host for the certificates that `certs enable` installs."""

import posixpath

from etcdtui.providers.certs.layout import OWN_DIRECTORY
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.host.detect.detection import ServiceManager
from etcdtui.providers.ssh.host.etcd_host import EtcdHost

_CREATE = Script(script_file(__name__, "own_directory.sh"), needs="awk chown id mkdir")


def tls_directory(host: EtcdHost) -> str:
    """See `HostAccess.tls_directory`."""
    etcd = host.etcd
    if etcd.has_image or (etcd.supervisor is not None and etcd.supervisor.certificates):
        return ""

    host.shell.unlock()
    parent = "/etc"
    if etcd.manager is ServiceManager.PROCESS and posixpath.isabs(etcd.data_dir):
        # It may have been started by an account without root, which keeps everything in one place.
        parent = posixpath.dirname(etcd.data_dir.rstrip("/"))
        if host.files.call(["test", "-w", parent]).code:
            parent = host.data_dir.home
    return posixpath.join(parent, OWN_DIRECTORY, etcd.member_name.replace("/", "_").lstrip(".") or "default")


def create_tls_directory(host: EtcdHost, path: str, pid: int | None) -> None:
    """See `HostAccess.create_tls_directory`."""
    host.files.run(script(_CREATE, path, str(pid or "")))
