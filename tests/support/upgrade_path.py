"""Helpers to upgrade and downgrade a cluster through etcd's minor versions, on any provider."""

import time
from collections.abc import Sequence

from etcdtui.runtime.session import Session
from tests.support.consoles import do, done
from tests.support.timeouts import scaled_timeout
from tests.support.tools import release
from tests.support.writer import ELECTIONS, Writer

UPGRADE_PATH = ("3.5", "3.6", "3.7", "3.6", "3.5")
"""The versions that a 3.4 cluster moves through, in order."""


def follow_upgrade_path(
    session: Session, steps: Sequence[str] = UPGRADE_PATH, override: str | None = None
) -> None:
    """Upgrade or downgrade to each version in `steps`, and assert that all members run it."""
    for minor in steps:
        runs = {status.version for status in session.fresh(20).answers}
        (now,) = runs
        action = "upgrade" if int(minor[2:]) > int(now.split(".")[1]) else "downgrade"
        began = time.monotonic()
        done(do(session, action, override=override, version=release(minor)))
        print(f"{action} from {now} to {release(minor)}: {time.monotonic() - began:.0f} s")
        assert {status.version for status in session.fresh(20).answers} == {release(minor)}


def assert_no_writes_lost(writer: Writer, urls: Sequence[str] | None = None) -> None:
    """Assert that every member has every acknowledged write, and that writes paused only for elections."""
    tally = writer.verify(urls)
    print(f"{tally.acknowledged} writes, longest gap {tally.longest_gap:.2f} s")
    assert tally.lost == ()
    assert tally.acknowledged > 100 / scaled_timeout(1)
    assert tally.longest_gap < scaled_timeout(ELECTIONS)
