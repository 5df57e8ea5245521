"""Fills a store before a snapshot."""

import random

from etcdtui.etcd.api import EtcdWriter


def write_some(api: EtcdWriter, chance: random.Random, count: int) -> None:
    """Randomly write, overwrite and delete keys and ranges, some with a lease."""
    lease = api.lease_grant(600, 20)
    for _ in range(count):
        key = chance.choice((b"/a/", b"/b/", b"\xff")) + str(chance.randrange(40)).encode()
        if chance.random() < 0.25:
            api.delete(key, 5, end=chance.choice((b"", key + b"\xff")))
        else:
            # Include empty values and values that are larger than a database page.
            value = chance.randbytes(chance.choice((0, 10, 900, 20_000)))
            api.put(key, value, 5, lease=chance.choice((0, 0, lease)))
