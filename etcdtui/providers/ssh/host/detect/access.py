"""Gives the diagnosis access to a host; see `etcdtui.providers.inspection`."""

from __future__ import annotations

import posixpath
import shlex
from collections.abc import Sequence
from functools import partial

from etcdtui.etcd.starts import RELEVANT_LINES
from etcdtui.model.observed.surroundings import public_variables
from etcdtui.model.settings.arguments import parse_flags
from etcdtui.providers.inspection import NodeAccess
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.detect.shell_command import is_server, unwrap_command
from etcdtui.providers.ssh.host.detect.unit import environment_files, shown_commands, working_directory
from etcdtui.providers.ssh.host.etcd_host import EtcdHost


def host_access(host: EtcdHost) -> NodeAccess:
    """Raises ProviderError if the host is unreachable."""
    probe, service = host.probe(), host.etcd
    unit = probe.unit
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

    written = next(shown_commands(unit.get("ExecStart", "")), service.argv) if is_unit else service.argv
    last_pid = unit.get("ExecMainPID", "") if is_unit else str(probe.pidfile)
    return NodeAccess(
        run,
        partial(host.log.matching, RELEVANT_LINES),
        host.latest.pid,
        cwd,
        account=(unit.get("User") or "root") if is_unit else "",
        binary="" if is_contained else next(filter(_is_binary, service.argv), ""),
        sources=tuple(filter(None, sources)),
        is_contained=is_contained,
        last_pid=int(last_pid) if last_pid.isdecimal() and not is_contained else None,
        unit=service.unit if is_unit and not is_contained else "",
        command=tuple(written),
        variables=public_variables(unwrap_command(service.argv, service.env, lambda _: "").env),
        log_command=_log_command(service),
    )


def _log_command(service: DetectedService) -> str:
    if service.supervisor is not None and service.supervisor.log and service.service:
        return f"{service.supervisor.log} --tail 100 {shlex.quote(service.label or service.service)}"
    if service.log_file:
        return f"tail -n 100 {shlex.quote(service.log_file)}"
    if service.manager is ServiceManager.STATIC_POD:
        return "crictl logs --tail 100 $(crictl ps -a -q --latest --name etcd)"
    return f"journalctl -n 100 -u {shlex.quote(service.unit)}" if service.unit else ""


def _is_binary(word: str) -> bool:
    """The command line may begin with a wrapper, such as ``nice`` or ``setpriv``."""
    return word.startswith("/") and is_server(word)
