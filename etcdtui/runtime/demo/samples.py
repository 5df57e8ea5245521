"""The sample keys of the demo, and a client that holds a lock and writes while the console is open."""

import itertools
import json
import time
from collections.abc import Mapping

from etcdtui.errors import EtcdError, EtcdtuiError, NotPermitted, Unreachable
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.state.events import Severity
from etcdtui.ops.shared.backups import save_snapshot as saving
from etcdtui.ops.shared.backups.snapshots import directory_for
from etcdtui.ops.shared.backups.store import SnapshotStore
from etcdtui.runtime.session import Session

TIMEOUT = 10.0
"""Seconds for one request."""
WRITE_INTERVAL = 0.5
LEASE_TTL = 20
WRITES_PER_RENEWAL = 12
"""etcd 3.5.1 counts some renewals as failed requests, so frequent ones would cause a finding."""
ORDERS = b"/demo/orders/"


def _json(**fields: object) -> bytes:
    return json.dumps(fields).encode()


def orders(numbers: range) -> dict[bytes, bytes]:
    items = ("kettle", "lamp", "chair", "teapot", "rug")
    return {
        ORDERS + b"%d" % number: _json(item=items[number % len(items)], count=1 + number % 3, state="paid")
        for number in numbers
    }


SAMPLES: Mapping[bytes, bytes] = {
    b"/demo/config/database": _json(host="db.example.net", port=5432, pool={"min": 2, "max": 20}),
    b"/demo/config/features": b"checkout: true\nsearch: true\nrecommendations: false\n",
    b"/demo/config/log-level": b"info",
    **{b"/demo/services/web/%d" % n: _json(address=f"192.0.2.{10 + n}:8080") for n in (1, 2, 3)},
    **orders(range(1001, 1021)),
}


def leader(session: Session) -> EtcdWriter:
    """Return write access to the leader. Raises Unreachable if there is none."""
    if (member := session.state().leader_id) is None:
        raise Unreachable("the cluster has no leader")
    return session.writer(member)


def add_keys(session: Session, keys: Mapping[bytes, bytes]) -> int:
    """Create the keys that do not exist, and return their number. Raises EtcdError."""
    return sum(leader(session).put_if(key, value, 0, TIMEOUT) for key, value in keys.items())


def save_snapshot(session: Session) -> None:
    """Save a snapshot where the console lists it. It is not a plan, so it does not block the operator."""
    state = session.settled(fresh=True)
    # A follower may not have applied the last writes yet.
    row = state.leader_row or saving.source(state)
    store = SnapshotStore.at(directory_for(state.name))
    saving.save(
        session.reader(row.endpoint), state, row, saving.Destination(store, state.name), lambda _: None
    )


def run_client(session: Session) -> None:
    """Add the sample keys, then hold a lock and write until the session closes. Existing keys are kept.

    All later writes have a lease, so etcd deletes them soon after the console has exited.
    """
    lease = 0
    added = 0
    has_samples = False
    for count in itertools.count(1):
        if session.tasks.closed.wait(WRITE_INTERVAL):
            return
        try:
            if not has_samples:
                added += add_keys(session, SAMPLES)
                if added:
                    save_snapshot(session)
                has_samples = True
            lease = _write(leader(session), lease, count)
        except EtcdtuiError as error:
            # The operator kills members, so only other errors end the client.
            if isinstance(error, NotPermitted) or not isinstance(error, EtcdError):
                session.note(Severity.WARNING, f"the sample client has stopped: {error}", "provider")
                return


def _write(api: EtcdWriter, lease: int, count: int) -> int:
    """Write one heartbeat, and return the lease. The lock is taken again if its lease has ended."""
    if not lease or (count % WRITES_PER_RENEWAL == 0 and not api.lease_keep_alive(lease, TIMEOUT)):
        lease = api.lease_grant(LEASE_TTL, TIMEOUT)
        api.put(b"/demo/locks/billing/%x" % lease, b"worker-1", TIMEOUT, lease=lease)
    heartbeat = _json(jobs_done=count, seen=time.strftime("%H:%M:%S"))
    api.put(b"/demo/workers/worker-%d" % (1 + count % 3), heartbeat, TIMEOUT, lease=lease)
    return lease
