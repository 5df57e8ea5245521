"""The checks around a save: the member's data, the v2 keys and the disk. The members are fakes."""

import shutil
from contextlib import nullcontext
from types import SimpleNamespace

import pytest

from etcdtui.errors import NotPermitted, Refused, Unreachable
from etcdtui.etcd.v2_store import from_listing
from etcdtui.etcd.values import HashKv
from etcdtui.model.cluster import Alarm
from etcdtui.ops.shared.backups.save_snapshot import source
from etcdtui.ops.shared.backups.snapshots import SnapshotError
from etcdtui.ops.shared.saving import agreement, reserve
from etcdtui.ops.shared.saving.v2_source import read_v2_keys
from etcdtui.providers.endpoints import EndpointsProvider
from tests.model.build import node, snapshot, up, url


def answering(*answers):
    """Return a request that has these results, and then repeats the last. An error is raised."""
    left = list(answers)

    def request(*_args, **_options):
        answer = left.pop(0) if len(left) > 1 else left[0]
        if isinstance(answer, Exception):
            raise answer
        return answer

    return request


def judged(*hashes, blamed=None, member=""):
    """n1 is the leader. Each member has a list of answers, or one hash."""
    apis = {}
    for index, answers in enumerate(hashes, 1):
        listed = answers if isinstance(answers, list) else [answers]
        listed = [HashKv(one, -1, 10) if isinstance(one, int) else one for one in listed]
        apis[url(index)] = SimpleNamespace(hash_kv=answering(*listed))

    alarms = [] if blamed is None else [Alarm(blamed, "CORRUPT")]
    state = snapshot([up(index) for index in range(1, len(hashes) + 1)], alarms=alarms)
    row, trust = agreement.judge(apis.get, state, source(state, member), may_switch=not member)
    return "suspect" if trust.suspicion else " ".join((row.name, *trust.confirmed_by))


DOWN = Unreachable("no answer")


@pytest.mark.parametrize(
    ("hashes", "options", "result"),
    [
        pytest.param((7,), {}, "n1", id="single member"),
        pytest.param((7, 7, 7), {}, "n2 n3", id="all agree"),
        pytest.param((7, 8, 7), {}, "n3 n1", id="outvoted"),
        pytest.param((7, 7, 8), {}, "n2 n1", id="the witness is wrong"),
        pytest.param((7, 8, 7), {"member": "n2"}, "suspect", id="named and outvoted"),
        pytest.param((7, 8), {}, "suspect", id="tie"),
        pytest.param((DOWN, 7, 8), {}, "suspect", id="tie, as the third is down"),
        pytest.param((7, 7, DOWN), {}, "n2 n1", id="the witness is down"),
        pytest.param((DOWN, 7, DOWN), {}, "n2", id="no witness"),
        pytest.param((7, [HashKv(8, 5, 10), 7]), {}, "n2 n1", id="compacted on one member first"),
        pytest.param((7, [8, 7]), {}, "n2 n1", id="differs only once"),
        pytest.param((7, 7, 7), {"blamed": 2}, "n3 n2 n1", id="alarm"),
        pytest.param((8, 7, 7), {"blamed": 2}, "n3 n2", id="a corrupt leader blames a follower"),
        pytest.param((7, 7, 7), {"blamed": 2, "member": "n2"}, "suspect", id="named and blamed"),
        pytest.param((7,), {"blamed": 0}, "suspect", id="alarm without a member or a witness"),
    ],
)
def test_choice_of_the_member(hashes, options, result, monkeypatch):
    monkeypatch.setattr(agreement, "_ROUND_PAUSE", 0)
    assert judged(*hashes, **options) == result


STORE = from_listing({"dir": True, "nodes": [{"key": "/a", "value": "1"}]})


@pytest.mark.parametrize(
    ("stores", "has_users", "keys", "is_complete"),
    [
        pytest.param((None, None), False, (), True, id="turned off"),
        pytest.param((from_listing({"dir": True}),), False, (), True, id="unused"),
        pytest.param((None, STORE), False, ("/a",), True, id="served by another member"),
        pytest.param((STORE,), True, ("/a",), False, id="has users"),
        pytest.param((NotPermitted("401"),), False, (), False, id="needs a login"),
        pytest.param((Refused("no HTTP"),), False, (), False, id="cannot be asked"),
    ],
)
def test_v2_keys_are_read_or_reported_as_missing(stores, has_users, keys, is_complete):
    text = '{"enabled": true}' if has_users else "{}"
    apis = {
        url(index): SimpleNamespace(
            v2_store=answering(store), http_request=answering((200 if store else 404, text))
        )
        for index, store in enumerate(stores, 1)
    }
    state = snapshot([up(index, version="3.5.21") for index in range(1, len(stores) + 1)])
    result = read_v2_keys(apis.get, EndpointsProvider("prod", ["http://127.0.0.1:1"]), state, state.rows[0])
    assert (result.keys, not result.problem) == (keys, is_complete)


@pytest.mark.parametrize(
    ("free", "total", "is_scheduled", "has_etcd", "is_refused"),
    [
        (600, 50_000, True, False, True),
        (600, 50_000, False, True, True),
        (600, 50_000, False, False, False),
        (800, 50_000, True, True, False),
        (250, 1000, True, True, False),
    ],
)
def test_reserve_of_the_disk(tmp_path, monkeypatch, free, total, is_scheduled, has_etcd, is_refused):
    """The sizes are in megabytes, and the snapshot has 100."""
    usage = SimpleNamespace(free=free * 10**6, total=total * 10**6)
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: usage)
    monkeypatch.setattr(reserve, "_USUAL_DATA_DIR", "")
    state = snapshot([up(1)], nodes=[node(1, data_dir=str(tmp_path if has_etcd else tmp_path / "remote"))])

    with pytest.raises(SnapshotError, match="kept in reserve") if is_refused else nullcontext():
        reserve.require_reserve(tmp_path / "new", 10**8, state, is_scheduled=is_scheduled)
