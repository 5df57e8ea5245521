"""Runs the `Finder` beside the polls."""

import time
from collections.abc import Callable
from concurrent.futures import Future

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError
from etcdtui.providers.parts.reading import NodeSearch, Polled
from etcdtui.providers.ssh.connection.hop import CONNECT_TIMEOUT
from etcdtui.providers.ssh.inventory import HostInventory
from etcdtui.providers.ssh.stopped.doubts import is_in_doubt
from etcdtui.tasks import Tasks
lazy from etcdtui.providers.ssh.host.etcd_host import EtcdHost
lazy from etcdtui.providers.ssh.stopped.finder import Finder


class StoppedMembers:
    """The poller calls `begin_listing`, lists the nodes, and calls `search`."""

    def __init__(
        self,
        inventory: HostInventory,
        tasks: Tasks,
        make_finder: Callable[[], Finder],
        on_change: Callable[[], None],
    ) -> None:
        self._inventory = inventory
        self._tasks = tasks
        self._make_finder = make_finder
        self._on_change = on_change
        self._finder: Finder | None = None
        self._run: Future[None] | None = None
        """Stays until a list of nodes has begun after its end. An earlier list may lack its result."""
        self._has_member_list = False

    def begin_listing(self, *, has_member_list: bool) -> None:
        self._has_member_list = has_member_list
        if self._run is not None and self._run.done():
            self._run = None

    def search(self, polled: Polled) -> NodeSearch:
        if self._run is None and self._may_have_work(polled) and self._load().has_work(polled):
            self._run = self._tasks.spawn("search", lambda: self._work(polled))

        if self._run is not None:
            return NodeSearch.RUNNING
        return NodeSearch.DONE if polled.members or polled.lacks_member_list else NodeSearch.IF_SILENT

    def examine_now(self, host: EtcdHost) -> None:
        """Search one host without a member list, and wait for the result."""
        self._load().examine(host)
        host.wait(CONNECT_TIMEOUT, time.monotonic())

    def identify_now(self) -> bool:
        """Decide whether an etcd on loopback is the cluster, and return whether there was one. Blocks."""
        hosts = self._inventory.confirmed()
        has_doubt = any(host.is_unconfirmed and not host.etcd.client_urls for host in hosts)
        if not has_doubt or any(host.etcd.peer_urls for host in hosts):
            return False

        self._load().run(Polled(lacks_member_list=True))
        return True

    def retry(self) -> None:
        """Repeat the searches that have found nothing, for example after a declined password."""
        if self._finder is not None:
            self._finder.forget_failures()

    def unseen_members(self) -> tuple[str, ...] | None:
        """See `Node.unseen_members`."""
        if self._has_member_list:
            return ()
        return self._finder.others.unseen_members() if self._finder is not None else None

    def _may_have_work(self, polled: Polled) -> bool:
        if not polled.members:
            return polled.lacks_member_list

        hosts = self._inventory.confirmed()
        is_missing = any(member.id not in polled.answering for member in polled.members)
        if any(host.etcd.found or (is_missing and host.is_vacant) for host in hosts):
            return True
        return any(is_in_doubt(host, hosts, polled) for host in hosts)

    def _load(self) -> Finder:
        self._finder = self._finder or self._make_finder()
        return self._finder

    def _work(self, polled: Polled) -> None:
        # The provider may be closed meanwhile.
        with suppress(EtcdtuiError):
            self._load().run(polled)
        self._on_change()
