"""Reads the TTLs and keys of leases in the background, at a bounded rate.

etcd lists only the IDs of its leases. Everything else takes a request for each lease, and a cluster may have
100,000 of them. So only the visible leases are read, unless the operator asks for all.
"""

import threading
import time
from collections.abc import Callable, Sequence
from typing import NamedTuple

from etcdtui.errors import EtcdError, EtcdtuiError, NotPermitted
from etcdtui.etcd.errors import is_response_too_large
from etcdtui.etcd.lease_uses import Use, UseFinder
from etcdtui.runtime.lookups.leader import TIMEOUT, leader_api
from etcdtui.runtime.open_cluster import OpenCluster

VISIBLE_RATE, SCAN_RATE = 100, 500
"""Maximum requests per second for the visible leases, and while all leases are read."""
MIN_AGE, MAX_AGE = 5.0, 60.0
"""A visible lease may have been renewed. It is read again after half of its TTL, within these seconds."""
SAMPLE_KEYS = 20
"""The number of names that are retained of a lease's keys."""
MAX_REREAD_KEYS = 100
"""Of a lease with more keys, only the TTL is read again."""
_KEYS_PER_REQUEST = 200
"""For the rate limit, a response counts as one more request for each this many keys."""
_RETRY_INTERVAL = 2.0
_REPORT_INTERVAL = 0.2


class LeaseStatus(NamedTuple):
    """A lease as it was last read."""

    read_at: float
    """The time of the response, by `time.monotonic`."""
    ttl: int = -1
    granted_ttl: int = 0
    """0 if the lease does not exist."""
    key_count: int | None = 0
    """None if the keys are too many for one response, or this user may not read them."""
    keys: Sequence[bytes] = ()
    """The first keys. Those with a known purpose come first."""
    use: Use | None = None

    @property
    def exists(self) -> bool:
        return self.granted_ttl > 0

    @property
    def remaining(self) -> int:
        """The seconds that are left now, unless the lease was renewed."""
        return max(0, self.ttl - int(time.monotonic() - self.read_at))

    @property
    def due_at(self) -> float:
        """The time at which to read it again."""
        return self.read_at + min(max(self.ttl / 2, MIN_AGE), MAX_AGE) if self.exists else float("inf")


class LeaseReader:
    """Fills `known` while `run` runs in a thread. The other methods do not block."""

    def __init__(self, session: OpenCluster) -> None:
        self._session = session
        self.known: dict[int, LeaseStatus] = {}
        self.problem = ""
        """The error of the last request; empty if it succeeded."""
        self._visible: Sequence[int] = ()
        self._unread: list[int] = []
        """The leases that a scan still has to read, the next one last."""
        self._wake = threading.Event()
        self._closed = threading.Event()
        self._next_request_at = 0.0

    def follow(self, visible: Sequence[int]) -> None:
        """Keep these leases up to date."""
        if visible != self._visible:
            self._visible = visible
            self._wake.set()

    def scan(self, leases: Sequence[int]) -> None:
        """Read each of these leases that is not known yet. This replaces an earlier scan."""
        self._unread = [lease for lease in reversed(leases) if lease not in self.known]
        self._wake.set()

    @property
    def unread(self) -> int:
        """The number of leases that the scan still has to read."""
        return len(self._unread)

    def forget(self, leases: Sequence[int]) -> None:
        """Drop what is known about leases, so that they are read again."""
        for lease in leases:
            self.known.pop(lease, None)
        self._wake.set()

    def close(self) -> None:
        self._closed.set()
        self._wake.set()

    def run(self, lock_key: str, changed: Callable[[], object]) -> None:
        """Read leases until `close` is called, and call `changed` a few times per second meanwhile."""
        finder = UseFinder(lock_key, TIMEOUT, self._pace)
        reported_at = 0.0
        has_news = False
        while not self._closed.is_set():
            self._wake.clear()
            delay = self._read_next(finder)
            has_news = has_news or not delay
            if has_news and (delay or self.problem or time.monotonic() - reported_at > _REPORT_INTERVAL):
                reported_at = time.monotonic()
                has_news = False
                changed()
            if delay:
                self._wake.wait(delay)
            elif self.problem:
                self._closed.wait(_RETRY_INTERVAL)

    def _read_next(self, finder: UseFinder) -> float:
        """Read the most urgent lease and return 0, or return the seconds until one is due."""
        unread = self._unread
        due = {lease: old.due_at if (old := self.known.get(lease)) else 0.0 for lease in self._visible}
        lease = min(due, key=due.__getitem__, default=0)
        delay = min(due.get(lease, float("inf")) - time.monotonic(), MAX_AGE)
        if delay > 0 and not unread:
            return delay
        try:
            if delay <= 0:
                self.known[lease] = self._read(lease, finder)
            else:
                if unread[-1] not in self.known:
                    self.known[unread[-1]] = self._read(unread[-1], finder)
                unread.pop()
            self.problem = ""
        except EtcdtuiError as error:
            self.problem = str(error)
        return 0.0

    def _read(self, lease_id: int, finder: UseFinder) -> LeaseStatus:
        api = leader_api(self._session)
        old = self.known.get(lease_id, LeaseStatus(0.0))
        with_keys = old.key_count is not None and old.key_count <= MAX_REREAD_KEYS
        self._pace()
        try:
            lease = api.lease(lease_id, TIMEOUT, keys=with_keys)
        except EtcdError as error:
            if not (isinstance(error, NotPermitted) or is_response_too_large(error)):
                raise
            self._pace()
            lease, old, with_keys = api.lease(lease_id, TIMEOUT), LeaseStatus(0.0, key_count=None), False
        now = time.monotonic()
        if lease is None:
            return LeaseStatus(now, keys=old.keys)
        if not with_keys:
            return old._replace(read_at=now, ttl=lease.ttl, granted_ttl=lease.granted_ttl)
        self._next_request_at += len(lease.keys) / _KEYS_PER_REQUEST / SCAN_RATE
        uses = finder.find(api, lease)
        keys = tuple(dict.fromkeys((*uses, *lease.keys[:SAMPLE_KEYS])))[:SAMPLE_KEYS]
        use = next(iter(uses.values()), None)
        return LeaseStatus(now, lease.ttl, lease.granted_ttl, len(lease.keys), keys, use)

    def _pace(self) -> None:
        """Wait until the next request may be sent."""
        self._closed.wait(max(0.0, self._next_request_at - time.monotonic()))
        self._next_request_at = time.monotonic() + 1 / (SCAN_RATE if self._unread else VISIBLE_RATE)
