"""A seeded mix of client writes, with the patterns that make two histories hard to tell apart."""

from random import Random

from tests.support.requests import Delete, Grant, Put, Revoke, Txn

SHORT_TTL = 1
"""Seconds. etcd raises it to 1.5 election timeouts."""
LONG_TTL = 7 * 86400
_VALUES = (b"a", b"b", b"")


class Workload:
    """Each method returns a burst: requests that must be sent in order.

    Args:
        prefix: all keys start with it.
        large: the size of a large value in bytes.
    """

    def __init__(self, seed, prefix=b"/", large=200_000):
        self.random = Random(seed)
        self.prefix = prefix
        self._large = large
        self._leases = []

    def fork(self, seed):
        """Return a workload that continues with this one's leases."""
        fork = Workload(seed, self.prefix, self._large)
        fork._leases = list(self._leases)
        return fork

    def burst(self, expiring=3):
        """Return any burst. `expiring` is the weight of a lease that expires, of about 100."""
        weights = {
            self.health: 22,
            self.repeated_value: 22,
            self.new_key: 12,
            self.delete_key: 6,
            self.delete_range: 4,
            self.delete_many: 3,
            self.temporary_key: 6,
            self.transaction: 14,
            self.leased_key: 5,
            self.revoke: 3,
            self.large_value: 1,
            self.expiring_keys: expiring,
        }
        (choice,) = self.random.choices(list(weights), list(weights.values()))
        return choice()

    def health(self):
        return [Put(self.prefix + b"health", b"ok")]

    def repeated_value(self):
        return [Put(self._common_key(), self.random.choice(_VALUES))]

    def new_key(self):
        return [Put(self._unique_key(b"new/"), self.random.randbytes(8).hex().encode())]

    def large_value(self):
        return [Put(self.prefix + b"large", self.random.randbytes(self._large))]

    def delete_key(self):
        """The key may not exist."""
        return [Delete(self._common_key())]

    def delete_range(self):
        return [self._delete_folder(self.random.choice((b"app/", b"new/", b"jobs/", b"none/")))]

    def many_keys(self):
        count = self.random.randint(17, 40)
        puts = tuple(Put(self.prefix + b"jobs/%02d" % number, b"queued") for number in range(count))
        return [Txn(self.prefix + b"none", None, puts)]

    def delete_jobs(self):
        return [self._delete_folder(b"jobs/")]

    def delete_many(self):
        return self.many_keys() + self.delete_jobs()

    def temporary_key(self):
        key = self._unique_key(b"tmp/")
        return [Put(key, b"x"), Delete(key)]

    def transaction(self):
        """The compare often fails, and a branch may change nothing."""
        first, second, third = (self._common_key(number) for number in self.random.sample(range(6), 3))
        value = self.random.choice(_VALUES)

        success = (Put(first, value), Put(second, value), Delete(third))[: self.random.randint(1, 3)]
        failure = self.random.choice(((), (), (Delete(first),), (Put(second, value), Put(third, value))))
        return [Txn(first, self.random.choice((None, *_VALUES)), success, failure)]

    def leased_key(self):
        lease = self._new_lease()
        self._leases.append(lease)
        return [Grant(lease, LONG_TTL), Put(self._unique_key(b"sessions/"), b"up", lease)]

    def revoke(self):
        if not self._leases:
            return self.leased_key() + self.revoke()
        return [Revoke(self._leases.pop(self.random.randrange(len(self._leases))))]

    def expiring_keys(self, ttl=SHORT_TTL):
        """No other request touches these keys, so its effect does not depend on the time of the expiry."""
        lease = self._new_lease()
        count = self.random.randint(1, 3)
        puts = tuple(Put(self._unique_key(b"expiring/"), b"up", lease) for _ in range(count))
        return [Grant(lease, ttl), Txn(self.prefix + b"none", None, puts)]

    def _common_key(self, number=None):
        return self.prefix + b"app/%d" % (self.random.randrange(6) if number is None else number)

    def _unique_key(self, folder):
        return self.prefix + folder + self.random.randbytes(5).hex().encode()

    def _delete_folder(self, folder):
        start = self.prefix + folder
        return Delete(start, start[:-1] + b"0")

    def _new_lease(self):
        return self.random.randrange(1, 1 << 62)
