"""Recognizes the cluster that a stored comparison was made with."""

import time

from msgspec import Struct

from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import EndpointStatus
from etcdtui.model.unknown import Unknown
from etcdtui.ops.shared.copies.stores import Serving


class ClusterMark(Struct, frozen=True):
    """The position of a cluster at one time. A cluster that has been rebuilt since does not continue it."""

    time: float
    cluster_id: int
    raft_term: int
    raft_index: int
    revision: int
    founded: int = 0
    """`LogStart.founded` of the leader."""

    @classmethod
    def of(cls, cluster: Serving) -> ClusterMark:
        """Raises EtcdError."""
        founded = 0 if isinstance(cluster.copy, Unknown) else cluster.copy.data.start.founded
        return cls.at(cluster.status(), founded)

    @classmethod
    def at(cls, status: EndpointStatus, founded: int = 0) -> ClusterMark:
        return cls(
            time.time(), status.cluster_id, status.raft_term, status.raft_index, status.revision, founded
        )

    def fits(self, leader: EndpointStatus) -> bool:
        """Return whether the status alone allows that the cluster has simply gone on."""
        return (
            leader.cluster_id == self.cluster_id
            and leader.raft_term >= self.raft_term
            and leader.raft_index >= self.raft_index
            and leader.revision >= self.revision
        )

    def is_continued_by(self, cluster: Serving | Unknown) -> bool:
        """Like `fits`, and the raft log must not have been started again. False if that cannot be read."""
        try:
            if isinstance(cluster, Unknown) or not self.fits(cluster.status()):
                return False
        except EtcdtuiError:
            return False
        if isinstance(cluster.copy, Unknown):
            return False

        start = cluster.copy.data.start
        if not start.founded:
            # etcd has purged the start, or the leader has joined with a snapshot.
            return True
        if self.founded:
            return start.founded == self.founded
        return cluster.copy.has_started_before(start.founder, start.founded, self.time)
