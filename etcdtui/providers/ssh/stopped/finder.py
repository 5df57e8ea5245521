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
from etcdtui.providers.ssh.stopped.doubts import is_in_doubt
from etcdtui.providers.ssh.stopped.examination import Examination, siblings_among
from etcdtui.providers.ssh.stopped.identity import identify, may_stand_alone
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
        self._identified: set[tuple[object, ...]] = set()
        """The `_etcd_key` of each etcd whose IDs were read."""
        self._considered: set[tuple[object, ...]] = set()
        """The same for each standalone etcd that was considered as the whole cluster."""

    def forget_failures(self) -> None:
        self._searched = {}
        self._identified = set()
        self._considered = set()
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
        others = self._other_hosts(host)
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

    def _other_hosts(self, host: EtcdHost) -> list[EtcdHost]:
        return [other for other in self._inventory.confirmed() if other is not host]

    def _identify(self, host: EtcdHost, polled: Polled) -> None:
        self._identified.add(_etcd_key(host, polled))
        with suppress(ProviderError, OutcomeUnknown):
            identify(host, self._other_hosts(host), polled)
        if host.is_vacant:
            # An earlier search has not seen the host as it is now.
            self._searched.pop(host.id, None)

    def _consider(self, host: EtcdHost, polled: Polled) -> None:
        self._considered.add(_etcd_key(host, polled))
        if may_stand_alone(host, self._other_hosts(host)):
            host.confirm()

    def _next_jobs(self, polled: Polled) -> list[Job]:
        all_hosts = self._inventory.confirmed()
        hosts = [host for host in all_hosts if host.probed and not host.probe_failed]
        in_doubt = [host for host in hosts if is_in_doubt(host, all_hosts, polled)]
        if unidentified := [host for host in in_doubt if _etcd_key(host, polled) not in self._identified]:
            return [partial(self._identify, host, polled) for host in unidentified]

        if jobs := self._search_jobs(hosts, polled):
            return jobs

        standalone = [host for host in in_doubt if host.is_unconfirmed]
        new = [host for host in standalone if _etcd_key(host, polled) not in self._considered]
        return [partial(self._consider, host, polled) for host in new]

    def _search_jobs(self, hosts: list[EtcdHost], polled: Polled) -> list[Job]:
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
        vacant = [host for host in hosts if host.is_vacant and not host.unused_copies]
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


def _etcd_key(host: EtcdHost, polled: Polled) -> tuple[object, ...]:
    """Return a value that changes if the host has another etcd, or there is more to compare it with."""
    etcd = host.etcd
    missing = frozenset(member.id for member in polled.members) - polled.answering
    return host.id, etcd.unit, etcd.data_dir, host.probed_pid, polled.cluster_id, missing
