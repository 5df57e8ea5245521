"""Examines a host on which nothing is known to run a member."""

import posixpath
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from typing import NamedTuple

from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.model.cluster import Member
from etcdtui.model.settings.urls import bracketed
from etcdtui.model.state.advertised import is_loopback, parse_ip
from etcdtui.model.text import plural
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.providers.ssh.host.detect.detection import DetectedService, Found, ServiceManager
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.join.new_host_files import adapt_path
from etcdtui.providers.ssh.host.join.provisioning import adapted_settings, substitutions
from etcdtui.providers.ssh.host.settings.addresses import host_addresses
from etcdtui.providers.ssh.host.tls.neighbors import neighbor_host
from etcdtui.providers.ssh.naming import addresses_of
from etcdtui.providers.ssh.stopped.copies import FoundCopy, Wanted, count_unread, find_copies, is_ahead
from etcdtui.providers.ssh.stopped.drafts import StartDraft, other_directory, own_drafts, sibling_draft
from etcdtui.providers.ssh.stopped.proposal import ProposalFacts, propose, without_command
from etcdtui.providers.ssh.stopped.traces import Traces, search, search_deeper

_USUAL_FILES = ("/etc/default/etcd", "/etc/sysconfig/etcd")
"""These have no suffix by which the search would know them."""
_FIRST_USER = 1000
"""Lower user IDs belong to services."""


class ExaminationResult(NamedTuple):
    service: DetectedService | None = None
    """None if the host has no member."""
    unsearched: str = ""
    """Without a service: the reason why the host may still have one. Untrusted text."""


class _Model(NamedTuple):
    """Another member's host, with the examined host's names and addresses substituted."""

    host: EtcdHost
    swaps: Mapping[str, str]

    def paths(self) -> Iterator[str]:
        etcd = self.host.etcd
        for path in (etcd.data_dir, etcd.wal_dir, etcd.config_file, etcd.log_file, etcd.binary, etcd.cwd):
            if path.startswith("/") and path != "/":
                yield from (adapt_path(path, self.swaps), path)


def siblings_among(hosts: Collection[EtcdHost]) -> list[EtcdHost]:
    """Return the hosts whose way to run a member is known, and not just proposed."""
    return [host for host in hosts if host.etcd.peer_urls and host.etcd.found is None]


class Examination:
    """One search of one host. Methods raise ProviderError, and may ask for the sudo password.

    Args:
        others: the other hosts of the profile.
    """

    def __init__(self, host: EtcdHost, others: Collection[EtcdHost], wanted: Wanted) -> None:
        self._host = host
        self._wanted = wanted
        self._siblings = siblings_among(others)
        self._resolved: dict[str, str] = {}

    def run(self) -> ExaminationResult:
        """Search the usual places."""
        if self._wanted.members:
            self._wanted = self._wanted._replace(members=list(filter(self.is_here, self._wanted.members)))
            if not self._wanted.members:
                return ExaminationResult()

        traces = self._search()
        copies = self._own_copies(traces)
        if copies or self._wanted.members:
            known = set(traces.wals)
            search_deeper(self._host, traces)
            copies = copies if set(traces.wals) == known else self._own_copies(traces)

        if copies:
            return ExaminationResult(self._service(self._likeliest(copies), traces))
        return ExaminationResult(unsearched=self._gap(traces))

    def finds_other_data(self) -> bool:
        """Return whether a member has used data on this host, apart from the detected etcd's data."""
        host = self._host
        in_use = host.etcd.data_dir
        traces = search(host, [in_use, *_USUAL_FILES, *self._model_paths()])
        if self._wanted.members:
            search_deeper(host, traces)

        host.unsearched = self._gap(traces)
        copies = [copy for copy in self._own_copies(traces) if copy.path != traces.real(in_use)]
        if self._wanted.members:
            return bool(copies)
        # Any account can leave data in /tmp, and the data of a standalone etcd belongs to no other host.
        return any(self._is_trusted(copy) and copy.stored.data.members > 1 for copy in copies)

    def _own_copies(self, traces: Traces) -> list[FoundCopy]:
        return [copy for copy in find_copies(self._host, traces, self._wanted) if self.is_here(copy.member)]

    def of_directory(self, path: str) -> DetectedService | None:
        """Return the service of the data that the operator has named; None if it is not a wanted member's."""
        traces = self._search(path)
        search_deeper(self._host, traces)
        copies = find_copies(self._host, traces, self._wanted)
        copies += find_copies(self._host, traces, self._wanted, only=[traces.real(path)])
        chosen = [copy for copy in copies if copy.path == traces.real(path)]
        if not chosen:
            return None

        service = self._service(chosen[:1], traces, is_chosen=True)
        if service.found is None:
            return service
        directories = tuple(dict.fromkeys(copy.path for copy in copies if copy.member == chosen[0].member))
        return replace(service, found=replace(service.found, directories=directories))

    # -- the search ----------------------------------------------------------------------------------

    def _search(self, *named: str) -> Traces:
        host = self._host
        if (self._wanted.members or named) and self._unlock():
            self._check_still_vacant()

        likely = [*named, *_USUAL_FILES, *self._model_paths()]
        likely += (path for unit in self._units for path in (unit.data_dir, unit.wal_dir))
        traces = search(host, likely)

        # On a host without a trace of etcd, a password would reveal nothing.
        if any("etcd" in error for error in traces.unread) and self._unlock():  # text of find
            self._check_still_vacant()
            del self._units
            return self._search(*named)
        return traces

    def _model_paths(self) -> list[str]:
        return [path for model in self._models for path in model.paths()]

    def _unlock(self) -> bool:
        return not self._host.shell.has_passwordless_root() and self._host.shell.unlock()

    def _check_still_vacant(self) -> None:
        if self._host.probe(full=True).processes:
            raise ProviderError(f"{self._host.name}: etcd is running")

    def _gap(self, traces: Traces) -> str:
        if not self._host.shell.has_passwordless_root():
            return "other accounts' files can be searched only with root"
        return traces.incomplete or "".join(traces.unread[:1])

    @cached_property
    def _units(self) -> list[DetectedService]:
        host = self._host
        names = host.probe(full=True).candidates
        if list(names) == [host.etcd.unit]:
            return [host.etcd]
        return [neighbor_host(host, name).etcd for name in names]

    @cached_property
    def _models(self) -> list[_Model]:
        return [model for member in self._wanted.members[:1] for model in self._models_for(member)]

    def _models_for(self, member: Member) -> Iterator[_Model]:
        for sibling in self._siblings[:2]:
            with suppress(ProviderError):
                yield _Model(sibling, substitutions(self._host, sibling, member.name, self._node(member)))

    def _node(self, member: Member) -> NewNode:
        return NewNode(self._host.name, member.peer_urls[0], "".join(member.client_urls[:1]), member.name)

    # -- whose host it is ----------------------------------------------------------------------------

    def is_here(self, member: Member) -> bool:
        """Return whether the member's peers look for it on this host. A copy elsewhere is only a backup."""
        peer = replace(member, client_urls=())
        peer_hosts = addresses_of(peer)
        return bool(peer_hosts) and (self._host.is_address_of(peer) or any(map(self._address, peer_hosts)))

    def _address(self, name: str) -> str:
        """Return the IP address of this host that a name stands for; empty if it stands for another host."""
        if is_loopback(f"//{bracketed(name)}"):
            return name

        if name not in self._resolved:
            addresses = (name,) if parse_ip(name) else self._host.reconfiguration.resolve(name)
            self._resolved[name] = next((own for own in addresses if own in self._own_addresses), "")
        return self._resolved[name]

    @cached_property
    def _own_addresses(self) -> tuple[str, ...]:
        return host_addresses(self._host)

    # -- the result ----------------------------------------------------------------------------------

    def _likeliest(self, copies: Sequence[FoundCopy]) -> Sequence[FoundCopy]:
        """Without a member list, leave out a package's unused etcd, and the experiments of other users."""
        if self._wanted.members:
            return copies

        copies = list(filter(self._is_trusted, copies)) or copies
        return [copy for copy in copies if copy.stored.data.has_writes or copy.stored.data.empty] or copies

    def _is_trusted(self, copy: FoundCopy) -> bool:
        return copy.wal.owner < _FIRST_USER or copy.wal.owner == self._host.shell.uid

    def _place(self, copies: Sequence[FoundCopy], traces: Traces) -> str:
        """Return `Found.place`."""
        usual = {traces.real(path) for path in self._model_paths()}
        places = [copy.path for copy in copies if copy.path in usual]
        places += (copy.path for copy in copies if any(own_drafts(copy, traces, {})))
        return places[0] if places else ""

    def _service(
        self, copies: Sequence[FoundCopy], traces: Traces, *, is_chosen: bool = False
    ) -> DetectedService:
        copy = copies[0]
        found = Found(
            copy.member,
            copy.wal.cluster_id,
            tuple(other.path for other in copies),
            copy.stored,
            is_chosen=is_chosen,
            place=self._place(copies, traces),
        )

        paths = {traces.real(posixpath.normpath(unit.data_dir)): unit for unit in self._units}
        in_use = [paths[other.path] for other in copies if other.path in paths]
        if len(in_use) == 1:
            # Somebody has set up that unit for its data, so the other copies are backups.
            return DetectedService(ServiceManager.SYSTEMD, in_use[0].unit)

        # The real data may be missing beside its backups, so being the newest copy is not enough.
        placed = next((other for other in copies if other.path == found.place), None)
        if placed and all(is_ahead(placed, other) for other in copies if other is not placed):
            copy = placed
            found = replace(found, member=copy.member, stored=copy.stored)
        elif len(copies) > 1:
            listed = "; ".join(other.sentence() for other in copies)
            if unread := count_unread(traces, self._wanted):
                listed = f"{plural(unread, 'older one')} not listed; {listed}"
            is_one_cluster = len({other.wal.cluster_id for other in copies}) == 1
            problem = "its data is in several places" if is_one_cluster else "it has data of several clusters"
            return _undecided(copy, found, f"{problem}: {listed}")
        if not is_chosen and (other := other_directory(copy, traces)):
            return _undecided(copy, found, f"{other}, but its only data is in {copy.sentence()}")

        found = replace(found, warnings=tuple(self._warnings(traces)))
        return propose(self._host, copy, found, self._surroundings(copy, traces))

    def _warnings(self, traces: Traces) -> Iterator[str]:
        if traces.skipped_files:
            yield f"of the logs and configuration files, the {len(traces.skipped_files)} oldest were not read"
        for sibling in self._siblings:
            if unit := sibling.etcd.unit:
                yield f"unlike {unit} on {sibling.name}, this process will not return after a crash or reboot"
                return

    def _surroundings(self, copy: FoundCopy, traces: Traces) -> ProposalFacts:
        addresses = {name: address for name in addresses_of(copy.member) if (address := self._address(name))}
        settings = [sibling.etcd.settings for sibling in self._siblings]
        return ProposalFacts(traces, addresses, list(self._sibling_drafts(copy)), settings)

    def _sibling_drafts(self, copy: FoundCopy) -> Iterator[StartDraft]:
        for sibling, swaps in self._models or self._models_for(copy.member):
            if sibling.etcd.has_image or sibling.etcd.server is not None:
                continue

            with suppress(ProviderError):
                settings = adapted_settings(self._host, sibling, sibling.etcd.settings, swaps)
                # Without root, the binary of another account's process is hidden.
                binary = sibling.etcd.binary or "".join(sibling.etcd.argv[:1])
                folder = adapt_path(posixpath.dirname(binary), swaps)
                program = posixpath.join(folder, "etcd") if folder.startswith("/") else ""
                cwd = adapt_path(sibling.etcd.cwd, swaps)
                yield sibling_draft(sibling.name, {**sibling.etcd.settings, **settings}, program, cwd, copy)


def _undecided(copy: FoundCopy, found: Found, reason: str) -> DetectedService:
    """Return a service without a data directory. Only the operator knows which copy is a backup."""
    service = without_command(copy, replace(found, missing=reason))
    settings = {name: value for name, value in service.settings.items() if not name.endswith("-dir")}
    return replace(service, settings=settings)
