"""Gives the diagnosis access to a host; see `etcdtui.providers.inspection`."""

import posixpath
from collections.abc import Sequence
from functools import partial

from etcdtui.etcd.starts import RELEVANT_LINES
from etcdtui.model.observed.surroundings import public_variables
from etcdtui.model.observed.unit_results import UNIT_RESULTS
from etcdtui.model.settings.arguments import parse_flags
from etcdtui.providers.inspection import NodeAccess
from etcdtui.providers.ssh.host.detect.dependencies import Dependencies, read_dependencies
from etcdtui.providers.ssh.host.detect.shell_command import is_server, unwrap_command
from etcdtui.providers.ssh.host.detect.status import is_service_down
from etcdtui.providers.ssh.host.detect.unit_failure import read_failure
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.service.managers import manager_of


def host_access(host: EtcdHost) -> NodeAccess:
    """Raises ProviderError if the host is unreachable."""
    probe = host.probe()
    service = host.etcd
    is_contained = service.has_image
    manager = manager_of(host)
    definition = manager.definition(probe)
    cwd = manager.working_directory(probe)
    sources = [service.manifest]
    if (config := parse_flags(service.argv).get("config-file")) and not is_contained:
        sources.append(posixpath.join(cwd, config))
    sources += definition.files

    def run(argv: Sequence[str], timeout: float) -> str:
        result = host.shell.run_privileged(argv, timeout=timeout)
        return result.text + result.err

    unit = "" if is_contained else definition.unit
    failure = None
    is_steady = probe.unit.get("ActiveState") == "active" and probe.unit.get("NRestarts") == "0"
    # The unit of k3s or k0s also fails for reasons that have nothing to do with etcd.
    if unit and service.server is None and not is_steady:
        failure = read_failure(unit, run)
    elif service.found is not None and len(units := list(host.probe(full=True).candidates)) == 1:
        # A masked unit has no settings, so the member looks as if it had data and no unit.
        failure = read_failure(units[0], run)
        failure = failure if failure and "masked" in UNIT_RESULTS[failure.kind].results.split() else None
    # A start that fails for a dependency leaves no trace in the unit's own state.
    is_down = bool(unit) and host.latest.pid is None and is_service_down(probe)
    dependencies = read_dependencies(unit, run) if is_down else Dependencies()

    last_pid = definition.last_pid
    is_stopped_process = manager.keeps_command and not is_contained and host.latest.pid is None
    return NodeAccess(
        run,
        partial(host.log.matching, RELEVANT_LINES),
        host.latest.pid,
        cwd,
        account=definition.account,
        binary="" if is_contained else next(filter(_is_binary, service.argv), ""),
        sources=tuple(filter(None, sources)),
        repeats_command=manager.keeps_command and not config and not host.configured.command,
        is_contained=is_contained,
        last_pid=int(last_pid) if last_pid.isdecimal() and not is_contained else None,
        unit=unit,
        unit_failure=failure,
        failed_dependencies=dependencies.failed,
        dependency_started=dependencies.last_start,
        unread_dependencies=dependencies.unread,
        command=definition.command,
        variables=public_variables(unwrap_command(service.argv, service.env, lambda _: "").env),
        log_command=manager.log_advice(),
        read_whole_log=host.log.history,
        manual_uid=service.uid if is_stopped_process and service.uid > 0 else None,
    )


def _is_binary(word: str) -> bool:
    """The command line may begin with a wrapper, such as ``nice`` or ``setpriv``."""
    return word.startswith("/") and is_server(word)
