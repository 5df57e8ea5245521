"""Takes the data directory or the command that the operator gives for a manually started member."""

import posixpath
import re
import shlex
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from etcdtui.errors import OptionNeeded, UsageError
from etcdtui.model.cluster import ClusterState, EndpointRow, Member
from etcdtui.model.releases.versions import minor_version
from etcdtui.model.settings.arguments import FORCE_NEW_CLUSTER, parse_flags
from etcdtui.model.settings.effective import read_settings
from etcdtui.model.settings.secret_values import is_credential
from etcdtui.model.text import sanitize
from etcdtui.providers.offline.data_dir import stored_ids
from etcdtui.providers.ssh.host.detect.detection import Found, ServiceManager, is_configured
from etcdtui.providers.ssh.host.detect.shell_command import is_server
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.stopped.copies import Wanted, files_at
from etcdtui.providers.ssh.stopped.drafts import unserved_urls
from etcdtui.providers.ssh.stopped.examination import Examination
from etcdtui.providers.ssh.stopped.proposal import check_binary, choose_binary
from etcdtui.suggestions import Option

_SHELL_OPERATOR = re.compile(r"\d?[<>]|[&|;]")


def locate(
    hosts: Mapping[str, EtcdHost], state: ClusterState, row: EndpointRow, data_dir: str, line: str
) -> bool:
    """See `HostAccess.locate`."""
    member = row.member
    host = hosts.get(row.node.name) if row.node is not None else None
    if host is None and member is not None:
        host = _host_of(member, hosts.values())
    if host is None:
        return False

    wanted = Wanted((member,), state.cluster_id) if member and state.cluster_id else Wanted()
    others = [other for other in hosts.values() if other is not host]
    if data_dir or line:
        _use_given(host, others, wanted, data_dir, line)
        return True

    if host.etcd.found is not None and host.etcd.found.is_chosen:
        # The choice was for a review that has been cancelled.
        host.refresh()
        if host.etcd.argv and not host.is_vacant:
            return True

    # Since the last search, the operator may have mounted a disk or changed a file's owner.
    host.unused_copies = ()
    service, host.unsearched = Examination(host, others, wanted).run()
    if service is not None:
        host.refresh(service)
    elif member is not None and row.node is None:
        raise _no_data_found(host, member)
    return service is not None


def _host_of(member: Member, hosts: Collection[EtcdHost]) -> EtcdHost | None:
    """Return the host at a member's address on which nothing is set up to run it."""
    for host in hosts:
        if host.is_vacant and Examination(host, (), Wanted()).is_here(member):
            return host
    return None


def _no_data_found(host: EtcdHost, member: Member) -> OptionNeeded:
    reason = f" ({sanitize(host.unsearched, 200)})" if host.unsearched else ""
    return OptionNeeded(
        f"{host.name}: no unit, process or data of {sanitize(member.label)} was found{reason}",
        f"name its data with {Option('data_dir', placeholder='DIR')}; if that is lost, replace the member",
    )


def _use_given(
    host: EtcdHost, others: Collection[EtcdHost], wanted: Wanted, data_dir: str, line: str
) -> None:
    _require_manual(host)
    cwd = host.etcd.cwd
    argv = _parse(line) if line else ()
    settings = _read_settings(host, argv, cwd)
    path = posixpath.normpath(_directory(host, data_dir, settings.get("data-dir", "") if argv else data_dir))

    wanted = wanted if wanted.members else _own_member(host)
    service = Examination(host, others, wanted).of_directory(path)
    if service is None:
        whose = f"member {sanitize(wanted.members[0].label)}" if wanted.members else "a member"
        raise OptionNeeded(
            f"{host.name}: {sanitize(path)} holds no data of {whose}",
            f"name its directory with {Option('command' if argv else 'data_dir')}",
        )

    if argv and service.found is None:
        raise UsageError(f"{host.name}: {sanitize(service.unit)} runs etcd on this data", "give no command")
    if argv and service.found is not None:
        _require_wal(host, settings, service.found)
        warnings = (
            *_check_binary(host, argv[0], service.uid, service.found),
            *_unserved(settings, service.found),
        )
        found = replace(service.found, source="", warnings=warnings, missing="")
        service = replace(service, argv=argv, binary=argv[0], settings=settings, cwd=cwd, found=found)
    host.refresh(service)


def _read_settings(host: EtcdHost, argv: Sequence[str], cwd: str) -> dict[str, str]:
    config_file = parse_flags(argv).get("config-file", "")
    if config_file and not posixpath.join(cwd, config_file).startswith("/"):
        raise UsageError(f"{Option('command')} needs the full path of {sanitize(config_file)}")

    settings = read_settings(argv, {}, host.text, cwd)
    if config_file and not settings:
        raise UsageError(f"{host.name}: {sanitize(config_file)} is missing, empty or invalid")
    return settings


def _require_wal(host: EtcdHost, settings: Mapping[str, str], found: Found) -> None:
    """Without its WAL, etcd would start as a new member beside its old database."""
    files = files_at(host, settings["data-dir"], settings.get("wal-dir", ""))
    if stored_ids(files) != (found.cluster_id, found.member.id):
        raise UsageError(f"{Option('command')} does not lead to the member's WAL", "check its wal-dir")


def _check_binary(host: EtcdHost, path: str, account: int, found: Found) -> list[str]:
    """Return the warnings about a binary. Raises UsageError if it is missing, or does not fit the data."""
    binary = check_binary(host, account, path)
    if not binary.exists:
        raise UsageError(f"{host.name}: {sanitize(path)} does not exist")
    if not binary.is_trusted:
        return [f"another account could have written {path}, so its version was not checked"]

    cluster = found.stored.version
    if choose_binary({path: binary}, [path], cluster) is None:
        version = f"etcd {sanitize(binary.version)}" if binary.version else "not etcd"
        raise UsageError(
            f"{host.name}: {sanitize(path)} is {version}", f"its data needs {minor_version(cluster)}"
        )
    if minor_version(cluster) not in ((), (3, 0), minor_version(binary.version)):
        return [f"etcd {binary.version} is an upgrade from {minor_version(cluster)}"]
    return []


def _unserved(settings: Mapping[str, str], found: Found) -> list[str]:
    return [f"the command does not listen for {url}" for url in unserved_urls(settings, found.member)]


def takes_other_data(host: EtcdHost) -> bool:
    """Return whether the operator may name the data. An enabled unit would return to its own at boot."""
    etcd = host.etcd
    if host.configured.command:
        return False
    is_replaceable = has_disabled_unit(host) and not is_configured(host.configured)
    return host.is_vacant or (etcd.is_plain and (etcd.manager is ServiceManager.PROCESS or is_replaceable))


def has_disabled_unit(host: EtcdHost) -> bool:
    probe = host.detection.probe
    state = probe.unit.get("UnitFileState") if probe and host.etcd.unit else None
    return state in ("disabled", "masked")


def _require_manual(host: EtcdHost) -> None:
    etcd = host.etcd
    if host.configured.command:
        raise UsageError(f"{host.name}: its command is set in the profile", "change it there")
    if not takes_other_data(host):
        raise UsageError(f"{host.name}: its etcd is not started manually, but is a {etcd.manager}")
    host.require_stopped("started")


def _parse(line: str) -> tuple[str, ...]:
    option = Option("command")
    try:
        argv = tuple(shlex.split(line))
    except ValueError as error:
        raise UsageError(f"{option}: {error}") from None

    if not (argv and argv[0].startswith("/") and is_server(argv[0])):
        raise UsageError(f"{option} must begin with the full path of a binary named etcd")
    if operator := next(filter(_SHELL_OPERATOR.match, argv), ""):
        raise UsageError(f"{option} is not run by a shell", f"remove {sanitize(operator)} and what follows")
    if FORCE_NEW_CLUSTER in parse_flags(argv):
        raise UsageError(
            f"{option}: {FORCE_NEW_CLUSTER} would split the cluster", "recover the quorum instead"
        )
    for name, value in parse_flags(argv).items():
        if is_credential(name, value):
            raise UsageError(
                f"{option} is stored in the plan, so it cannot have the secret --{sanitize(name)}",
                "use a --config-file on the host, or start etcd there yourself",
            )
    return argv


def _directory(host: EtcdHost, named: str, used: str) -> str:
    if not used.startswith("/"):
        raise UsageError(f"{host.name}: the full path of the data directory is needed")
    if named and posixpath.normpath(named) != posixpath.normpath(used):
        raise UsageError(
            f"{Option('command')} uses {sanitize(used)}, not {sanitize(named)}", "leave one of them out"
        )
    return used


def _own_member(host: EtcdHost) -> Wanted:
    """Without a member list, only the host's earlier data shows which member it has."""
    found = host.etcd.found
    if not host.etcd.data_dir:
        return Wanted()
    if found is not None:
        return Wanted((found.member,), found.cluster_id)

    cluster_id, member_id = stored_ids(host.data_dir.data_files())
    etcd = host.etcd
    member = Member(
        member_id, etcd.member_name, etcd.peer_urls or ("http://localhost:2380",), etcd.client_urls
    )
    return Wanted((member,), cluster_id) if member_id else Wanted()
