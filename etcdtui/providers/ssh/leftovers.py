"""The leftovers on hosts."""

import posixpath
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from functools import partial

from etcdtui.config.remote import HostTls
from etcdtui.errors import NodeError
from etcdtui.model.leftovers import RETIRED, Area, Leftover, Survey, Wanted, merge_surveys
from etcdtui.model.settings.arguments import parse_flags
from etcdtui.model.settings.config_file import settings_of
from etcdtui.model.settings.environment import parse_environment_file, parse_variables
from etcdtui.model.settings.tls import FILE_KINDS
from etcdtui.model.unknown import Unknown, attempt, split
from etcdtui.providers.leftovers.directory_search import (
    TIMEOUT,
    UsedPath,
    around_data,
    find_files,
    named_places,
    or_unread,
    remove_files,
)
from etcdtui.providers.leftovers.named_paths import paths_in_settings, paths_in_text
from etcdtui.providers.ssh.connection.commands.result import CommandResult
from etcdtui.providers.ssh.connection.commands.shell import checked
from etcdtui.providers.ssh.endpoint import tls_files
from etcdtui.providers.ssh.host.detect.containers import COMPOSE
from etcdtui.providers.ssh.host.detect.probe import ProbeResult, host_path, stopped_manifest
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.host import RECORDS
from etcdtui.providers.ssh.host.host import RETIRED as RETIREMENT_RECORD
from etcdtui.providers.ssh.host.join.retirement import forget_setup
from etcdtui.providers.ssh.host.releases.plain_binary import VERSIONS_DIR
from etcdtui.providers.ssh.host.releases.versions import TARBALL_DIR
from etcdtui.providers.ssh.host.service.image import CACHES
from etcdtui.providers.ssh.host.service.managers import manager_of
from etcdtui.providers.ssh.host.settings.source import SettingsSource
from etcdtui.providers.ssh.host.settings.sources import read
from etcdtui.tasks import parallel

_SCRATCH_DIRS = ("/tmp", "/var/tmp")  # noqa: S108  # only listed
_KUBELET_PKI = "/var/lib/kubelet/pki"


def find_on_hosts(
    hosts: Mapping[str, EtcdHost],
    node: str | None,
    host_tls: Callable[[EtcdHost], HostTls | None],
    only_archives: Wanted | None,
) -> Survey:
    """See `Leftovers.find`."""

    def places_of(host: EtcdHost) -> list[UsedPath]:
        probe = host.probe(full=not only_archives)
        if host.available:
            return _former_places(host)
        data = [*around_data(host.data_dir.data_files().path), UsedPath(Area.DATA, host.etcd.wal_dir)]
        return data if only_archives else data + _configured_places(host, probe, host_tls(host))

    def read_places(names: Sequence[str]) -> dict[str, list[UsedPath] | Unknown]:
        results = parallel("places", lambda name: attempt(partial(places_of, hosts[name])), names)
        return dict(zip(names, results, strict=True))

    names = [name for name in hosts if node in (None, name)]
    machines = {hosts[name].connection.hop.name for name in names}
    places = read_places([name for name, host in hosts.items() if host.connection.hop.name in machines])
    if any(hosts[name].available for name in names):
        # Only the account that has decommissioned a host has its paths. All hosts usually have the same.
        places |= read_places([name for name in hosts if name not in places])
    usual = [place for known in split(places)[0].values() for place in known]

    def search(name: str) -> Survey:
        known = places[name]
        if isinstance(known, Unknown):
            raise NodeError(known.reason)
        host = hosts[name]
        searched = [*(known or usual), *_account_places(host)]
        # The members of one machine may share files.
        for other, theirs in split(places)[0].items():
            if other != name and hosts[other].connection.hop.name == host.connection.hop.name:
                searched += named_places(place.path for place in theirs)
        if host.available:
            searched += [
                place._replace(area=Area.FORMER_DATA) for place in searched if place.area is Area.DATA
            ]
        found = find_files(
            name, searched, lambda argv: run_on(host, hosts.values(), argv).text, only_archives=only_archives
        )
        return found if only_archives else _with_previous_setup(host, found)

    return merge_surveys(parallel("leftovers", lambda name: or_unread(name, partial(search, name)), names))


def _configured_places(host: EtcdHost, probe: ProbeResult, configured: HostTls | None) -> list[UsedPath]:
    """Return the places apart from the data that follow from etcd's configuration. Raises ProviderError."""
    detected = host.etcd
    places: list[UsedPath] = []
    files: list[str] = []
    source = None
    if not detected.contained:
        source = read(host, probe)
        files += (source.config_file, *source.files, *manager_of(host).definition_files(probe))
        if source.unit:
            files.append(source.drop_in_path)
        if source.program.startswith("/"):
            places.append(UsedPath(Area.VERSIONS, source.program))
            places.append(UsedPath(Area.VERSIONS, f"{posixpath.dirname(source.program)}/{VERSIONS_DIR}", "/"))

    client = tls_files(host, configured) or HostTls()
    certificates = [path for path in (client.ca, client.cert, client.key) if path]
    configured_paths = filter(None, map(detected.settings.get, FILE_KINDS))
    certificates += (
        detected.file_on_host(posixpath.join(detected.cwd or "/", path)) for path in configured_paths
    )

    # A renewal also replaces the files of clients and of the CA.
    folders = [posixpath.dirname(path) for path in certificates]
    if detected.manifest:
        kubernetes = posixpath.dirname(stopped_manifest(detected.manifest))
        folders += (kubernetes, f"{kubernetes}/pki", _KUBELET_PKI)
        files += (detected.manifest, "/root/.kube/config", f"{host.data_dir.home}/.kube/config")

    places += (UsedPath(Area.CONFIGURATION, path, ".") for path in (*files, *certificates))
    places += (UsedPath(Area.CONFIGURATION, path, "/") for path in folders)
    return places + named_places(_named_paths(host, probe, source))


def _named_paths(host: EtcdHost, probe: ProbeResult, source: SettingsSource | None) -> list[str]:
    """Return the paths with which etcd was started, and with which it starts next. Raises NodeError."""
    detected = host.etcd
    if detected.unit and not probe.unit:
        raise NodeError(f"systemctl does not show {detected.unit}")

    sets = [
        detected.settings,
        detected.next_settings,
        parse_flags(detected.argv),
        parse_variables(detected.env),
    ]
    sets += (parse_flags(process.argv) for process in probe.processes)
    texts = [*detected.argv[:1], *host.configured.command]
    if source is not None:
        sets += (source.given, parse_variables(source.environment), settings_of(source.config_text))
        sets += (parse_variables(parse_environment_file(text)) for text in source.files.values())
        texts += (*source.argv, source.manifest_text)

    settings = [setting for values in sets for setting in values.items()]
    container = detected.container
    cwds = {container.cwd} if container else {detected.cwd, manager_of(host).working_directory(probe)}
    paths = [path for cwd in sorted(cwds) for path in paths_in_settings(settings, cwd)]
    paths += (path for text in texts for path in paths_in_text(text))

    if container:
        # The Compose files define its next start, and are searched like a wrapper script.
        paths += container.labels.get(f"{COMPOSE}project.config_files", "").split(",")

    mounts = container.mounts if container else detected.mounts
    return [*paths, *mounts.values(), *(host_path(path, mounts) for path in paths)]


def remove_on_host(host: EtcdHost, hosts: Collection[EtcdHost], leftovers: Sequence[Leftover]) -> None:
    if any(leftover.kind is RETIRED for leftover in leftovers):
        forget_setup(host)
    files = [leftover for leftover in leftovers if not _is_retirement_record(host, leftover)]
    remove_files(files, lambda argv: run_on(host, hosts, argv).text)


def _with_previous_setup(host: EtcdHost, found: Survey) -> Survey:
    """List the record of a removed member as retired, while it can set the host up again."""
    if not (host.available and host.kept(RETIREMENT_RECORD).get("runs")):
        return found

    leftovers = (
        replace(leftover, kind=RETIRED) if _is_retirement_record(host, leftover) else leftover
        for leftover in found.leftovers
    )
    return found._replace(leftovers=tuple(leftovers))


def _is_retirement_record(host: EtcdHost, leftover: Leftover) -> bool:
    return leftover.name == f"{host.record_name}.{RETIREMENT_RECORD}.json"


def _former_places(host: EtcdHost) -> list[UsedPath]:
    """Return the places of the etcd that this account has decommissioned on a host."""
    record = host.kept(RETIREMENT_RECORD)
    if not record.get("data_dir"):
        return []

    places = around_data(str(record["data_dir"]))
    places += (UsedPath(Area.CONFIGURATION, str(path), ".") for path in record.get("files", ()))
    for path in filter(None, map(record.get("settings", {}).get, FILE_KINDS)):
        places.append(UsedPath(Area.CONFIGURATION, posixpath.dirname(str(path)), "/"))
    return places


def _account_places(host: EtcdHost) -> list[UsedPath]:
    home = host.data_dir.home
    return [
        UsedPath(Area.SAVED_COMMANDS, f"{home}/{RECORDS}/{host.record_name}", "."),
        UsedPath(Area.STATE, f"{home}/{RECORDS}", "/"),
        *(UsedPath(Area.SCRATCH, path, "/") for path in _SCRATCH_DIRS),
        *(UsedPath(Area.CACHE, path, "/") for path in (f"{home}/{TARBALL_DIR}", *CACHES)),
    ]


def run_on(host: EtcdHost, hosts: Collection[EtcdHost], argv: Sequence[str]) -> CommandResult:
    """Run a command with access to etcd's files. A host without etcd needs root only if the others do."""
    if host.available and not any(other.files.need_root for other in hosts if not other.available):
        return checked(host.shell.run_privileged(argv, timeout=TIMEOUT), host.name)
    return host.files.run(argv, timeout=TIMEOUT)
