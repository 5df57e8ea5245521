"""A fake websocket that never answers. It does not prove how a real kubelet hangs; the kubeadm lab does."""

from unittest.mock import Mock

import pytest
from websocket import WebSocketTimeoutException

from etcdtui.errors import DeadlineExceeded
from etcdtui.model.cluster import Reading, State
from etcdtui.providers.kube.connection import websocket
from etcdtui.runtime.polling.readings import lost


def test_exec_timeout_leaves_the_member_unknown(monkeypatch):
    silent = Mock(**{"recv_data_frame.side_effect": WebSocketTimeoutException})
    monkeypatch.setattr(websocket, "open_websocket", lambda *_: silent)
    # For a write, DeadlineExceeded means that the outcome is unknown.
    with pytest.raises(DeadlineExceeded) as raised:
        websocket.execute(Mock(), ["etcdctl"], 0.01)
    assert lost(Reading(), raised.value, 0).state is State.UNKNOWN
    assert lost(Reading(), DeadlineExceeded("reported by etcdctl"), 0).state is State.DOWN
