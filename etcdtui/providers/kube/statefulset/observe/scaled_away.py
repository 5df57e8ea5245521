"""Finds the pods that another client has stopped, as with ``kubectl scale``. Their members still count."""

from collections.abc import Sequence
from itertools import count, takewhile

from etcdtui.model.cluster import Member
from etcdtui.model.state.quorum import quorum_of
from etcdtui.model.unknown import Unknown
from etcdtui.providers.kube.statefulset.observe.spec import EtcdSet, host_of
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState

_MAX_MISSING_PVCS = 6
"""All but one of seven voters. A PVC with a higher ordinal is not taken for a member's."""


class ScaledAway:
    """Derives `EtcdSet.scaled_away` from the member list, or else from the PVCs and the pods' settings."""

    def __init__(self) -> None:
        self.own_replicas: int | None = None
        """The replicas that this console has set. The member list can be older than that change."""
        self.members: Sequence[Member] = ()
        self._have_run: frozenset[str] = frozenset()

    def find(self, state: StatefulSetState) -> tuple[str, ...]:
        etcd = state.etcd
        if etcd.stopped or etcd.replicas == self.own_replicas:
            return ()
        pods = self._of_members(etcd) if self.members else _guess(state)
        # From this ordinal up, a pod's script adds a new member at every start, so the old one cannot return.
        return pods[: max(0, etcd.moves_from - etcd.end)] if etcd.moves_from else pods

    def _of_members(self, etcd: EtcdSet) -> tuple[str, ...]:
        members = {_pod_of(etcd, member): member for member in self.members}
        # A pod stays stopped while its member is replaced, although the new member has not started.
        self._have_run |= {pod for pod, member in members.items() if member.started}
        pods = map(etcd.pod, count(etcd.end))
        return tuple(takewhile(lambda pod: pod in members and pod in self._have_run, pods))


def _pod_of(etcd: EtcdSet, member: Member) -> str:
    hosts = map(host_of, (*member.peer_urls, *member.client_urls))
    return next(filter(None, map(etcd.pod_at, hosts)), "")


def _guess(state: StatefulSetState) -> tuple[str, ...]:
    """Return the pods up to the last pod that has a PVC and settings, if the quorum needs them."""
    etcd = state.etcd
    if etcd.replicas and not etcd.scaled_by:
        return ()
    listed = set(filter(None, map(etcd.pod_at, state.peers)))
    pods = listed if isinstance(state.pvcs, Unknown) else set(state.pods_with_pvcs())
    # Removed members leave their PVCs behind.
    if etcd.own_file and state.config:
        pods = {pod for pod in pods if etcd.config_file.format(pod=pod) in state.config}
    elif listed:
        pods &= listed
    size = max(map(etcd.count_with, pods), default=0)
    if etcd.replicas >= quorum_of(size) or size > len(pods) + _MAX_MISSING_PVCS:
        return ()
    return tuple(map(etcd.pod, range(etcd.end, etcd.start + size)))
