"""Chooses the member for requests about leases, users and roles."""

from etcdtui.errors import Unreachable
from etcdtui.etcd.api import EtcdReader
from etcdtui.model.cluster import State
from etcdtui.runtime.open_cluster import OpenCluster

TIMEOUT = 10.0


def leader_api(session: OpenCluster, *, needs_leader: bool = True) -> EtcdReader:
    """Return the leader's client, because other members forward these requests to it; or else a voter's.

    Raises Unreachable, instead of sending a request that would wait for a leader until its deadline.
    """
    state = session.state()
    # A user who can read leases may lack permission for Status.
    rows = [row for row in state.rows if row.reading.answered or row.state is State.NOT_PERMITTED]
    if not rows:
        raise Unreachable("no member answers", "wait until one does")
    if needs_leader and all(row.state is State.NO_LEADER for row in rows):
        raise Unreachable("the cluster has no leader", "TTLs, users and roles cannot be read without one")
    row = min(rows, key=lambda r: (r.state is not State.LEADER, r.state is State.NO_LEADER, not r.is_voter))
    return session.reader(row.endpoint)
