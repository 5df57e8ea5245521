"""Decisions after a failure in a helper pod. The pods are mocks, so this proves nothing about Kubernetes."""

import contextlib
from unittest.mock import MagicMock, Mock

import pytest

from etcdtui.errors import NodeError, NotOffered
from etcdtui.model.cluster import RunState
from etcdtui.providers.kube.statefulset.data import data_dir, fence
from etcdtui.providers.kube.statefulset.data.helper_pod import HelperPods, ReadFailed
from etcdtui.providers.offline.data_dir import StoredData


@pytest.fixture
def data():
    directory = data_dir.DataDir(Mock(), Mock(), Mock())
    directory._pods = MagicMock()
    return directory


@pytest.mark.parametrize(
    ("run_state", "reason"), [(RunState.STARTING, "has not started"), (RunState.FAILED, "ReadWriteOncePod")]
)
def test_volume_that_cannot_be_fenced_is_a_warning(monkeypatch, run_state, reason):
    monkeypatch.setattr(fence, "pod_state", lambda *_: Mock(run_state=run_state))
    monkeypatch.setattr(HelperPods, "can_share", lambda *_: False)
    client = Mock()
    client.refresh_all().pods = {"etcd-0": {}}

    (note,) = fence._fence(client, "etcd-0").notes
    assert note.text.startswith("not checked: whether etcd-0 could bootstrap") and reason in note.text


@pytest.mark.parametrize(
    ("error", "raised"), [(NodeError("quota"), NotOffered), (ReadFailed("dd"), ReadFailed)]
)
def test_unreadable_volume_differs_from_a_missing_helper_pod(data, error, raised):
    data._inspect_beside = Mock(side_effect=error)
    with pytest.raises(raised):
        data._inspect_stopped_in_place("etcd-0", Mock())


def test_replay_without_a_flush_is_repeated_on_a_new_copy(data):
    data._pods.apply_log.side_effect = [False, True]
    data._replay(Mock(), StoredData("/data"))
    assert [call.args[1] for call in data._pods.script.call_args_list].count(data_dir._COPY) == 2

    data._pods.apply_log = Mock(return_value=False)
    with pytest.raises(NodeError, match="before it had flushed"):
        data._replay(Mock(), StoredData("/data"))


@pytest.mark.parametrize(
    ("is_ready", "exits", "pods"),
    [
        (False, False, ["etcd-0", "etcd-0"]),
        (False, True, ["etcd-0", "etcd-0", "helper"]),
        (True, True, ["etcd-0", "etcd-0"]),
    ],
    ids=["without quorum", "crash loop", "ready"],
)
def test_read_continues_in_a_helper_pod_only_after_a_crash(data, monkeypatch, is_ready, exits, pods):
    monkeypatch.setattr(data_dir, "pod_state", lambda *_: Mock(run_state=RunState.RUNNING, ready=is_ready))
    monkeypatch.setattr(data_dir.Machines, "obstacle", lambda *_, **__: None)
    state = data._client.refresh_all.return_value = MagicMock(pods={"etcd-0": {}}, node_names=())
    state.etcd.pvc_names.return_value = ()
    data._client.profile.helper_image = ""
    data._pods.place.return_value = Mock(data_dir="/data", wal_dir="")
    data._pods.beside.return_value.__enter__.return_value.pod = "helper"
    data._pods.beside.return_value.__exit__.return_value = False
    listing = [b"0\n4096 0 /data/member/snap/db\n"]
    data._pods.stream.side_effect = [listing, NodeError("container not found") if exits else listing, listing]

    expected = pytest.raises(NodeError) if is_ready else contextlib.nullcontext()
    with expected, data.open_files("etcd-0") as files:
        assert files.list() == files.list() == {"snap/db": (4096, 0)}
    assert [call.args[0].pod for call in data._pods.stream.call_args_list] == pods
