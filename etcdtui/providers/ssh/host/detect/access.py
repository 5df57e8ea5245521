"""Gives the diagnosis access to a host; see `etcdtui.providers.inspection`."""

from __future__ import annotations

import posixpath
from collections.abc import Sequence
from functools import partial

from etcdtui.etcd.starts import RELEVANT_LINES
from etcdtui.model.settings.arguments import parse_flags
from etcdtui.providers.inspection import NodeAccess
from etcdtui.providers.ssh.host.detect.detection import ServiceManager
from etcdtui.providers.ssh.host.detect.shell_command import is_server
from etcdtui.providers.ssh.host.detect.unit import environment_files, working_directory
from etcdtui.providers.ssh.host.etcd_host import EtcdHost


def host_access(host: EtcdHost) -> NodeAccess:
    """Raises ProviderError if the host is unreachable."""
    unit, service = host.probe().unit, host.etcd
    is_unit = service.manager is ServiceManager.SYSTEMD
    is_contained = service.contained or service.manager is ServiceManager.STATIC_POD
    cwd, sources = working_directory(unit) if is_unit else service.cwd, [service.manifest]
    if (config := parse_flags(service.argv).get("config-file")) and not is_contained:
        sources.append(posixpath.join(cwd, config))
    if is_unit:
        sources += *environment_files(unit), unit.get("FragmentPath", "")
        sources += unit.get("DropInPaths", "").split()

    def run(argv: Sequence[str], timeout: float) -> str:
        result = host.shell.run_privileged(argv, timeout=timeout)
        return result.text + result.err

    return NodeAccess(
        run,
        partial(host.log.matching, RELEVANT_LINES),
        host.latest.pid,
        cwd,
        account=(unit.get("User") or "root") if is_unit else "",
        binary="" if is_contained else next(filter(_is_binary, service.argv), ""),
        sources=tuple(filter(None, sources)),
        is_contained=is_contained,
    )


def _is_binary(word: str) -> bool:
    """The command line may begin with a wrapper, such as ``nice`` or ``setpriv``."""
    return word.startswith("/") and is_server(word)
