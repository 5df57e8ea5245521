"""When an open console reads the members' data again. The reads themselves are tested on real etcd."""

from dataclasses import replace
from unittest.mock import Mock

from etcdtui.runtime.diagnosis.data_loss import RETRY_INTERVAL, DataLossWatcher
from etcdtui.runtime.diagnosis.only_copy import Evidence
from tests.ops.worlds import simple


def watching(*, is_remote):
    """Return a watcher, and the mock of its background worker."""
    provider = Mock(observer=Mock(is_remote=is_remote))
    watcher = DataLossWatcher(Mock(), provider, Mock(), Mock(), Mock(), Mock())
    watcher._worker = Mock()
    return watcher, watcher._worker


def test_data_is_read_again_when_the_status_of_a_stopped_node_changes():
    watcher, worker = watching(is_remote=True)
    stopped = simple(down=(3,))
    *running, last = stopped.nodes
    wiped = replace(stopped, nodes=(*running, replace(last, detail="its data directory is missing")))

    for state, checks in ((stopped, 1), (stopped, 1), (wiped, 2), (wiped, 2)):
        watcher.on_poll(state)
        assert worker.wake.call_count == checks


def test_only_local_data_of_a_stopped_node_is_read_again_soon(monkeypatch):
    stopped = simple(down=(3,))
    monkeypatch.setattr("etcdtui.runtime.diagnosis.data_loss.time", Mock(monotonic=lambda: stopped.taken_at))

    for is_remote, checks in ((False, 2), (True, 1)):
        watcher, worker = watching(is_remote=is_remote)
        watcher.on_poll(stopped)
        watcher._find_emptied(Mock(Evidence, state=stopped, unread={}, emptied=list))
        watcher.on_poll(replace(stopped, taken_at=stopped.taken_at + RETRY_INTERVAL))
        assert worker.wake.call_count == checks
