"""The reads of a host that the checks of one moment share; see `etcdtui.providers.moment`."""

from collections.abc import Callable
from functools import partial

from etcdtui.providers.moment import read_once
from etcdtui.providers.ssh.connection.commands.sudo import Root
from etcdtui.providers.ssh.host.detect.probe import ProbeResult
from etcdtui.providers.ssh.host.host import Host


def read_shared[T](host: Host, subject: str, read: Callable[[], T]) -> T:
    """Share a read, unless a later one could see more because the sudo password has been entered."""
    shell = host.shell
    lacks_password = shell.root is Root.PASSWORD and not shell.has_passwordless_root()
    if lacks_password or shell.root is Root.UNKNOWN:
        return read()
    return read_once((host, subject), read)


def full_probe(host: Host) -> ProbeResult:
    return read_shared(host, "full probe", partial(host.probe, full=True))
