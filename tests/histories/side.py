"""One side of a pair: its members, and the ledger of everything that they have acknowledged."""

import contextlib
import threading
import time

from tests.histories import members
from tests.histories.ledger import Ledger
from tests.support.requests import TIMEOUT, Grant, Put, Revoke, Txn, send
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until
from tests.support.workload import LONG_TTL

LOCK = b"/etcdtui/lock"
_PADDING = Txn(LOCK, b"never", (Put(LOCK, bytes(1_000_000)),))
_NO_CHANGE = Txn(LOCK, b"never", (Put(LOCK, b""),))
_EVERYTHING = (b"\0", b"\0")


class Disturbed(Exception):
    """A lease may have expired at an unplanned moment, so the ledger is uncertain."""


class Side:
    def __init__(self, procs, ledger: Ledger):
        self.members = list(procs)
        self._all_members = tuple(procs)
        self.member = self.members[0]
        """The member that receives the requests, and whose data directory represents this side."""
        self.ledger = ledger
        self.api = None
        self.first_flags = ()
        """Flags for the next start only."""
        self.is_bumped = False
        """Whether the next start finds a bumped revision."""
        self.expiring = None
        """The `Grant` of the lease that is about to expire."""
        self._renewed_at = 0.0

    def fork(self, member):
        """Return a side for a member that has all requests so far."""
        self._check_not_expired()
        fork = Side([member], self.ledger.fork())
        fork.expiring = self.expiring
        return fork

    # -- processes -------------------------------------------------------------------------

    def start(self, *flags):
        # A new leader renews all leases.
        self._renewed_at = time.monotonic()
        for member in self.members:
            members.start(member, *self.first_flags, *flags)
        self.first_flags = ()
        self.use(members.leader_of(self.members))

        if self.is_bumped:
            self.ledger.revision = self.ledger.compacted = self.api.status(TIMEOUT).revision
            self.is_bumped = False
            self._check_not_expired()

    def use(self, member):
        self.disconnect()
        self.member = member
        self.api = members.connect(member)

    def disconnect(self):
        if self.api is not None:
            self.api.close()
            self.api = None

    def stop(self):
        """Stop the member that represents this side last, so that it has no peer to hand over to."""
        self.disconnect()
        for member in sorted(self.members, key=lambda member: member is self.member):
            members.stop(member)
        self._check_not_expired()

    def kill(self):
        for member in sorted(self.members, key=lambda member: member is not self.member):
            member.kill()
        self.disconnect()
        self._check_not_expired()

    def close(self):
        """Kill all members, including any that have left."""
        self.disconnect()
        for member in self._all_members:
            member.kill()

    def restart(self, *flags):
        self.stop()
        self.start(*flags)

    # -- requests --------------------------------------------------------------------------

    def write(self, requests, *, is_client_request=True):
        for request in requests:
            if isinstance(request, Grant) and request.ttl < LONG_TTL:
                assert self.expiring is None
                self.expiring, self._renewed_at = request, time.monotonic()

            revision = send(self.api, request)
            self._check_not_expired()
            assert revision == self.ledger.next_revision(request), f"revision {revision} after {request}"
            self.ledger.record(request, is_client_request=is_client_request)

    def await_expiry(self):
        """Watch until the expiring lease's keys are deleted, if there is such a lease."""
        if self.expiring is None:
            return

        known = self.ledger.revision
        self.ledger.record(Revoke(self.expiring.lease), is_client_request=False)
        self.expiring = None
        self._verify_history(known)

    def lock(self, lease, *, release):
        """Take etcdtui's lock as a plan does. A killed console does not release it."""
        take = Txn(LOCK, None, (Put(LOCK, b'{"holder": "operator"}', lease),))
        requests = [Grant(lease, LONG_TTL), take]
        if release:
            requests.append(Revoke(lease))
        self.write(requests, is_client_request=False)

    def _check_not_expired(self):
        if self.expiring is not None and time.monotonic() >= self._renewed_at + self.expiring.ttl:
            raise Disturbed

    # -- maintenance -----------------------------------------------------------------------

    def compact(self, keep):
        revision = self.ledger.revision - keep
        if revision > self.ledger.compacted:
            self.api.compact(revision, TIMEOUT, physical=True)
            self.ledger.compacted = revision

    def defragment(self):
        self.api.defragment(TIMEOUT)

    def purge_wal(self):
        """Fill a WAL segment with failed attempts at the lock, and let etcd purge it at its next start."""
        while len(members.wal_segments(self.member)) < 2:
            self.write([_PADDING], is_client_request=False)

        def is_released():
            self.write([_NO_CHANGE], is_client_request=False)
            return members.has_released_first_segment(self.member)

        wait_until(is_released, "a raft snapshot releases the first WAL segment", pause=0)
        filled = self.member
        self.restart("--max-wals=1")
        wait_until(lambda: len(members.wal_segments(filled)) == 1, "etcd purges the first WAL segment")

    def save_snapshot(self, file):
        with file.open("wb") as stream:
            stream.writelines(self.api.snapshot(TIMEOUT))
        return file

    # -- the check of the ledger -----------------------------------------------------------

    def verify(self):
        """Assert that etcd has the ledger's revision, keys and uncompacted history."""
        page = self.api.read_range(*_EVERYTHING, TIMEOUT)
        self._check_not_expired()
        assert page.revision == self.ledger.revision, f"revision {page.revision}, not {self.ledger.revision}"

        items = {item.key: (item.value, item.mod_revision, item.lease) for item in page.keys}
        assert items == self.ledger.keys.items, "etcd's keys differ from the ledger"
        self._verify_history(self.ledger.compacted)

    def _verify_history(self, after):
        expected = {effect for effect in self.ledger.effects() if effect[0] > after}
        if not expected:
            return

        observed = set()
        with contextlib.closing(self.api.watch(*_EVERYTHING, TIMEOUT, revision=after + 1)) as watch:
            deadline = threading.Timer(scaled_timeout(30), watch.close)
            deadline.start()
            try:
                for response in watch:
                    for deleted, item, _ in response.events:
                        observed.add((item.mod_revision, item.key, None if deleted else item.value))
                    if len(observed) >= len(expected):
                        break
            finally:
                deadline.cancel()
        assert observed == expected, f"etcd's history after revision {after} differs from the ledger"
