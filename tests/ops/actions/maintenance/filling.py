"""Fills a store."""

import time

from etcdtui.errors import EtcdError
from etcdtui.etcd.errors import is_transient
from etcdtui.providers.base import Provider
from tests.support.timeouts import scaled_timeout

BLOCK = b"x" * 400_000


def fill(provider: Provider, megabytes: int, *, until_full: bool = False) -> None:
    """Overwrite one key repeatedly to create history that a compaction can discard."""
    api = provider.dial(provider.seeds()[0])
    left = megabytes * 1_000_000 // len(BLOCK)
    deadline = time.monotonic() + scaled_timeout(40)
    try:
        while left:
            try:
                api.put(b"big", BLOCK, 10)
            except EtcdError as error:
                if until_full and "space exceeded" in error.message:
                    return
                # A transient error during an election. It does not matter here whether the write was applied.
                assert is_transient(error) and time.monotonic() < deadline, error
            else:
                left -= 1
    finally:
        api.close()
