"""Decides which hosts to search for a stopped member, and keeps the results in step with the member list."""

from collections.abc import Callable, Sequence
from functools import partial

from etcdtui.debug_log import suppress
from etcdtui.errors import OutcomeUnknown, ProviderError
from etcdtui.model.cluster import Member
from etcdtui.providers.parts.reading import Polled
from etcdtui.providers.ssh.connection.hop import HostId
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.inventory import HostInventory
from etcdtui.providers.ssh.stopped.copies import Wanted
from etcdtui.providers.ssh.stopped.examination import Examination, siblings_among
from etcdtui.providers.ssh.stopped.other_hosts import OtherHosts
from etcdtui.tasks import parallel

Job = Callable[[], None]
ANY_CLUSTER = Wanted()


class Finder:
    """One thread at a time calls `run`."""

    def __init__(self, inventory: HostInventory, others: OtherHosts) -> None:
        self._inventory = inventory
        self.others = others
        self._searched: dict[HostId, Wanted] = {}
        """The hosts that were searched in vain, with the members that were wanted then."""
        self._unconfirmed: set[HostId] = set()
        """The hosts whose found member has not been compared with a member list."""
        self._without_model: set[HostId] = set()
        """The hosts whose command was proposed before any other member's was known."""

    def forget_failures(self) -> None:
        self._searched = {}
        self.others.forget_failures()

    def has_work(self, polled: Polled) -> bool:
        return bool(self._next_jobs(polled))

    def run(self, polled: Polled) -> None:
        """Work until nothing is left to do."""
        try:
            while jobs := self._next_jobs(polled):
                parallel("search", lambda job: job(), jobs)
        finally:
            # From here on a plan may show a proposal, which must not change before it runs.
            self._without_model = set()

    def examine(self, host: EtcdHost, wanted: Wanted = ANY_CLUSTER) -> None:
        before = host.etcd
        others = [other for other in self._inventory.confirmed() if other is not host]
        self._searched[host.id] = wanted
        self._without_model.discard(host.id)

        try:
            service, host.unsearched = Examination(host, others, wanted).run()
            is_unchanged = host.is_vacant or (before.found is not None and host.etcd.found is before.found)
            if service is not None and is_unchanged and (service.found or service.unit != before.unit):
                host.take_found(service)
        except (ProviderError, OutcomeUnknown) as error:
            host.unsearched = error.message
            return

        if host.etcd.found is not None:
            self._searched.pop(host.id, None)
            self._unconfirmed.add(host.id)
            if not siblings_among(others):
                self._without_model.add(host.id)

    def _next_jobs(self, polled: Polled) -> list[Job]:
        hosts = [host for host in self._inventory.confirmed() if host.probed and not host.probe_failed]
        if polled.members:
            doubtful = [host for host in hosts if self._is_doubtful(host, polled)]
            missing = [member for member in polled.members if member.id not in polled.answering]
            checks: list[Job] = [partial(self._check_found, host, polled) for host in doubtful]
            return checks or self._search_for(hosts, missing, polled.cluster_id)

        if not polled.lacks_member_list:
            return []

        # The unit of an unused package has data too, so a vacant host is searched before it is believed.
        sources = [host for host in hosts if not host.is_vacant or host.id in self._searched]
        if jobs := self.others.next_jobs(sources):
            return jobs

        jobs = self._second_proposals(hosts)
        hint = self.others.newest
        hosts = [host for host in hosts if not (host.is_vacant and self.others.has_read(host))]
        if hint.cluster_id:
            return jobs + self._search_for(hosts, hint.members, hint.cluster_id)
        return jobs + self._searches(hosts, ANY_CLUSTER)

    def _second_proposals(self, hosts: Sequence[EtcdHost]) -> list[Job]:
        """The named host is examined first, and only its data leads to the members that it can imitate."""
        if not siblings_among(hosts):
            return []

        found = [(host, host.etcd.found) for host in hosts if host.id in self._without_model]
        return [
            partial(self.examine, host, Wanted((own.member,), own.cluster_id)) for host, own in found if own
        ]

    def _search_for(self, hosts: Sequence[EtcdHost], members: Sequence[Member], cluster_id: int) -> list[Job]:
        placed = {url for host in hosts for url in host.etcd.peer_urls}
        # A member that has never run has no data.
        wanted = tuple(
            member for member in members if member.client_urls and placed.isdisjoint(member.peer_urls)
        )
        return self._searches(hosts, Wanted(wanted, cluster_id)) if wanted and cluster_id else []

    def _searches(self, hosts: Sequence[EtcdHost], wanted: Wanted) -> list[Job]:
        vacant = [host for host in hosts if host.is_vacant]
        return [partial(self.examine, host, wanted) for host in vacant if self._is_new(host, wanted)]

    def _is_new(self, host: EtcdHost, wanted: Wanted) -> bool:
        earlier = self._searched.get(host.id)
        if earlier is None:
            return True
        return earlier.cluster_id != wanted.cluster_id or not set(wanted.members) <= set(earlier.members)

    def _is_doubtful(self, host: EtcdHost, polled: Polled) -> bool:
        found = host.etcd.found
        if found is None or not polled.cluster_id:
            return False

        answers = found.member.id in polled.answering and host.id not in self._searched
        return answers or host.id in self._unconfirmed

    def _check_found(self, host: EtcdHost, polled: Polled) -> None:
        """Drop a found member that the member list does not have, or that runs somewhere else."""
        self._unconfirmed.discard(host.id)
        if (found := host.etcd.found) is None:
            return

        listed = {member.id for member in polled.members}
        if found.cluster_id == polled.cluster_id and found.member.id in listed:
            if found.member.id not in polled.answering:
                return
            self._searched[host.id] = ANY_CLUSTER

        with suppress(ProviderError, OutcomeUnknown):
            # It may just have been started here.
            if not host.probe(full=True).processes:
                host.refresh()
