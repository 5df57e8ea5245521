"""The node lock in Kubernetes, which is a Lease. Tested with two consoles and a real StatefulSet."""

from unittest.mock import Mock

import pytest

from etcdtui.errors import NodesLocked, ProviderError
from etcdtui.providers.kube.statefulset import node_lock
from tests.labs.kube.support import provider_on
from tests.support.kube import Place
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.kube, pytest.mark.timeout(200)]


def test_lease_is_exclusive_until_it_is_released_or_expires(
    three: Place, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(node_lock, "LEASE_DURATION", 4.0)
    with provider_on(three) as first, provider_on(three) as second:
        assert second.locking.nodes_locked() is None
        lock = first.locking.lock_nodes("the first")
        taken = second.locking.nodes_locked()
        assert taken is not None and taken.holder == "the first"
        with pytest.raises(NodesLocked):
            second.locking.lock_nodes("the second")
        with pytest.raises(NodesLocked):
            second.locking.lock_nodes("the second", force=True)
        with monkeypatch.context() as disconnected:
            disconnected.setattr(lock._lease, "write", Mock(side_effect=ProviderError("no connection")))
            other = second.locking.lock_nodes("the second", force=True)
        wait_until(lock.lost, "the first has lost it", 10, 0.1)
        other.release()
        assert first.locking.nodes_locked() is None
        # A console that has crashed stops renewing its Lease.
        monkeypatch.setattr(node_lock.LeaseNodeLock, "_renew", lambda _self: None)
        first.locking.lock_nodes("a dead one")
        monkeypatch.undo()
        monkeypatch.setattr(node_lock, "LEASE_DURATION", 4.0)
        second.locking.lock_nodes("the second").release()
        # A console whose clock is years behind still keeps its lock.
        renewed = node_lock._renewal_spec

        def late(name: str) -> dict[str, str]:
            spec = renewed(name)
            return {**spec, "renewTime": f"2020{spec['renewTime'][4:]}"}

        monkeypatch.setattr(node_lock, "_renewal_spec", late)
        lock = first.locking.lock_nodes("the first")
        with pytest.raises(NodesLocked):
            second.locking.lock_nodes("the second")
        lock.release()
    owner = three.get("lease", "etcdtui-etcd")["metadata"]["ownerReferences"][0]
    assert owner["uid"] == three.get("statefulset", "etcd")["metadata"]["uid"]


def test_lease_that_has_changed_since_its_release_is_read_again(three: Place) -> None:
    with provider_on(three) as first, provider_on(three) as second:
        first.locking.lock_nodes("the first").release()
        lock = second.locking.lock_nodes("the second")
        with pytest.raises(NodesLocked):
            first.locking.lock_nodes("the first")
        assert not lock.lost()
        lock.release()

        three.run("delete", "lease", "etcdtui-etcd")
        second.locking.lock_nodes("the second").release()
